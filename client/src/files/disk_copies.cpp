#include "files/disk_copies.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "core/hash.hpp"
#include "files/checked_file.hpp"
#include "messages/names.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sdk {

namespace {

namespace fs = std::filesystem;

/// Of Nacos' Java client.
constexpr const char* switch_file = "00-00---000-VIPSRV_FAILOVER_SWITCH-000---00-00";

/// Names of files have at most 255 bytes.
constexpr std::size_t name_max = 200;

std::string file_name(const std::string& name) {
  auto encoded = url_encoded(name);
  if (encoded.size() <= name_max)
    return encoded;
  return encoded.substr(0, name_max / 2) + "-" + std::to_string(hash_of(name));
}

bool is_file_name(const std::string& x) {
  return !x.empty() && x != "." && x != ".." && x.find('/') == x.npos;
}

/// Changes if a file in the folder is added, removed or written.
std::uint64_t state_of(const fs::path& folder) {
  std::uint64_t state = 0;
  std::error_code failed;
  for (fs::recursive_directory_iterator i(folder, failed), end; !failed && i != end;
       i.increment(failed)) {
    std::error_code ignored;
    auto time = i->last_write_time(ignored).time_since_epoch().count();
    state += hash_of(i->path().native() + " " + std::to_string(static_cast<std::uint64_t>(time)));
  }
  return state;
}

/// A folder has the name of one server, so that a list that gains another one keeps its copies.
fs::path folder_of_copies(const fs::path& folder, const std::string& namespace_id,
                          std::vector<std::string> servers) {
  auto start = (folder / "copies" / ("namespace-" + file_name(namespace_id))).string();
  auto folder_for = [&](std::string_view x) {
    return start + "-server-" + std::to_string(hash_of(x));
  };
  std::sort(servers.begin(), servers.end());
  fs::path chosen = folder_for(servers.empty() ? "" : servers.front());
  auto newest = fs::file_time_type::min();
  std::error_code failed;
  for (auto& x : servers)
    if (auto time = fs::last_write_time(folder_for(x), failed); !failed && time > newest) {
      newest = time;
      chosen = folder_for(x);
    }
  // The client of 0.2.0 names no server. Its copies move, so that only one cluster gets them.
  if (newest == fs::file_time_type::min())
    fs::rename(start, chosen, failed);
  return chosen;
}

class disk_copies : public copies {
public:
  using log_writer = std::function<void(log_level, std::string_view)>;

  disk_copies(const fs::path& folder, const std::string& namespace_id,
              const std::vector<std::string>& servers, log_writer log)
    : copies_(folder_of_copies(folder, namespace_id, servers)),
      service_failover_(folder / "naming" / file_name(namespace_id) / "failover"),
      config_failover_(folder / "config" / "data"),
      tenant_(namespace_id == "public" ? "" : namespace_id),
      log_(std::move(log)) {
    read_failover();
  }

  std::string load(const service_key& x) override { return load(service_file(x)); }
  std::string load(const config_key& x) override { return load(config_file(x)); }
  void save(const service_key& x, const std::string& json) override { save(service_file(x), json); }
  void save(const config_key& x, const std::string& json) override { save(config_file(x), json); }

  bool read_failover() override;
  std::string failover(const service_key& x) override;
  std::string failover(const config_key& x) override;

private:
  fs::path service_file(const service_key& x) const {
    return copies_ / ("service-" + file_name(text_of(x)));
  }
  fs::path config_file(const config_key& x) const {
    return copies_ / ("config-" + file_name(text_of(x)));
  }

  std::string load(const fs::path& file);
  void save(const fs::path& file, const std::string& json);

  const fs::path copies_;
  const fs::path service_failover_;
  const fs::path config_failover_;
  const std::string tenant_;
  const log_writer log_;
  bool is_unwritable_ = false;
  bool is_failover_on_ = false;
  std::uint64_t failover_state_ = 0;
};

std::string disk_copies::load(const fs::path& file) {
  auto found = read_checked(file);
  if (found && found->is_damaged)
    log_(log_level::warning, "ignored the damaged file " + file.string());
  return found ? std::move(found->text) : std::string();
}

void disk_copies::save(const fs::path& file, const std::string& json) {
  std::error_code ignored;
  if (json.empty()) {
    fs::remove(file, ignored);
    return;
  }
  if (!fs::exists(copies_, ignored) && fs::create_directories(copies_, ignored))
    fs::permissions(copies_, fs::perms::owner_all, ignored);
  auto problem = write_checked(file, json);
  if (!problem.empty() && !std::exchange(is_unwritable_, true))
    log_(log_level::warning, "can't write " + file.string() + ": " + problem);
}

bool disk_copies::read_failover() {
  auto state = state_of(service_failover_) + 31 * state_of(config_failover_);
  if (std::exchange(failover_state_, state) == state)
    return false;
  bool was_on = is_failover_on_;
  is_failover_on_ = trim(read_file(service_failover_ / switch_file)) == "1";
  if (was_on != is_failover_on_)
    log_(log_level::warning, is_failover_on_ ? "failover files replace the lists of servers"
                                             : "failover files are switched off");
  return true;
}

std::string disk_copies::failover(const service_key& x) {
  return is_failover_on_ ? read_file(service_failover_ / url_encoded(text_of(x))) : std::string();
}

std::string disk_copies::failover(const config_key& x) {
  auto folder = config_failover_ / "config-data";
  if (!tenant_.empty())
    folder = config_failover_ / "config-data-tenant" / file_name(tenant_);
  return is_file_name(x.group) && is_file_name(x.data_id) ? read_file(folder / x.group / x.data_id)
                                                          : std::string();
}

} // namespace

std::unique_ptr<copies> make_disk_copies(std::string folder, std::string namespace_id,
                                         const std::vector<std::string>& servers,
                                         std::function<void(log_level, std::string_view)> log) {
  return std::make_unique<disk_copies>(
    folder, namespace_id.empty() ? "public" : std::move(namespace_id), servers, std::move(log));
}

} // namespace nacre::sdk
