#include "actors/access/first_admin.hpp"

#include <fstream>
#include <system_error>

#include "actors/access/local_credential.hpp"
#include "actors/base/joined_tickets.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "config/config_error.hpp"
#include "config/secret_file.hpp"
#include "logging/logs.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/access/password.hpp"
#include "protocol/text/file_text.hpp"

namespace nacre {

namespace {

/// A write takes no longer, unless it fails.
constexpr milliseconds creation_timeout{3'000};

/// Without the byte order mark and the line end that editors and `echo` add.
std::optional<std::string> first_line_of(const std::string& file) {
  constexpr std::streamsize bytes_max = 1024;
  std::string bytes(bytes_max, '\0');
  std::ifstream in(file, std::ios::binary);
  bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), bytes_max).gcount()));
  auto text = !in.is_open() || in.bad() ? std::nullopt : file_text(std::move(bytes));
  if (!text)
    return std::nullopt;
  auto line = without_byte_order_mark(*text);
  return std::string(line.substr(0, line.find_first_of("\r\n")));
}

} // namespace

bool first_admin_code_matches(const node_context& node, std::string_view code) {
  if (code.empty() || node.access.table.now().view.has_admin())
    return false;
  return same_secret(code, node.access.first_admin_code.get()) || is_local_credential(node, code);
}

std::string first_admin_password(const access_options& options) {
  if (!options.has_first_admin())
    return {};
  auto password = options.first_admin_password;
  std::string key = "nacre.auth.admin-password";
  if (auto& file = options.first_admin_password_file; !file.empty()) {
    if (!password.empty())
      throw config_error("set only one of " + key + " and " + key + "-file");
    key += "-file";
    auto line = first_line_of(file);
    if (!line)
      throw config_error(key + ": " + printable(file) + " can't be read as text");
    password = std::move(*line);
  }
  if (auto complaint = check_password(password))
    throw config_error(key + ": " + *complaint);
  return password;
}

bool awaits_first_admin(const node_context& node) {
  return node.options.access.has_first_admin() && !node.access.table.now().view.has_admin();
}

void first_admin::update() {
  auto& access = node_->access.table;
  auto now = node_->clock.steady();
  // A node that lists only itself may be listed by a cluster, which it can only join without data.
  bool may_be_called = node_->cluster && node_->cluster->now()->members().size() == 1
                       && awaits_first_admin(*node_) && now - started_ < creation_timeout;
  bool is_shown = node_->store.is_shown && !may_be_called;
  bool knows_users = is_shown && !node_->store.awaits_import();
  bool is_awaited = awaits_first_admin(*node_);
  if (!access.is_enabled() || access.now().view.has_admin() || is_awaited)
    remove_file();
  else if (knows_users && node_->access.first_admin_code.get().empty())
    create_file();
  if (is_awaited && knows_users && access.is_complete())
    propose();
  if (is_awaited && is_shown && missed_ == never)
    missed_ = now;
  is_settled_ = is_settled_ || (is_shown && (!is_awaited || now - missed_ >= creation_timeout));
}

/// All nodes may do this, as only the first proposal has an effect.
void first_admin::propose() {
  auto now = node_->clock.steady();
  if (now - proposed_ < creation_timeout)
    return;
  proposed_ = now;
  auto answer = ticket_for([](const outcome& done) {
    if (done.ok())
      logs::auth.info("admin-created {} with the password from the options", admin_name);
  });
  caf::anon_send(
    node_->access.keeper.get(),
    set_password{
      set_password::kind::first_admin, std::string(admin_name), password_, {}, std::move(answer)});
}

void first_admin::create_file() {
  auto code = random_secret();
  try {
    write_secret_file(file_, code + '\n');
  } catch (const std::system_error& failed) {
    if (std::exchange(can_write_, false))
      logs::auth.error("first-admin-code-failed: {}; retrying", failed.what());
    return;
  }
  may_exist_ = can_write_ = true;
  node_->access.first_admin_code.set(std::move(code));
  logs::auth.warn("admin-missing: run nacre password nacos, or use the code in {}", file_.string());
}

void first_admin::remove_file() {
  if (!std::exchange(may_exist_, false))
    return;
  node_->access.first_admin_code.set({});
  std::error_code failed; // the code is useless now
  std::filesystem::remove(file_, failed);
}

} // namespace nacre
