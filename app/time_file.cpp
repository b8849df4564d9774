#include "app/time_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Each save overwrites the same bytes, so it needs no free space and leaves no half file.
constexpr std::size_t file_bytes = 64;

/// A damaged file would move the time of the whole cluster for good, so it has a check value.
std::string text_of(const saved_time& x) {
  auto time = to_ms(x.time);
  auto lead = to_ms(x.lead);
  auto text = std::to_string(time) + ' ' + std::to_string(lead) + ' ' + std::to_string(time ^ lead);
  text.resize(file_bytes - 1, ' ');
  return text + '\n';
}

std::optional<saved_time> read_saved(const std::filesystem::path& file) {
  std::int64_t time = 0;
  std::int64_t lead = 0;
  std::int64_t both = 0;
  if (!(std::ifstream(file) >> time >> lead >> both) || both != (time ^ lead) || lead < 0
      || lead > time)
    return std::nullopt;
  return saved_time{wall_time(milliseconds(time)), milliseconds(lead)};
}

} // namespace

time_file::time_file(node_context_ptr node)
  : node_(std::move(node)), file_(node_->options.data_dir / "time") {
  if (auto saved = read_saved(file_)) {
    if (!node_->cluster)
      saved->lead = {}; // no other node has continued meanwhile
    node_->clock.common.restore(*saved, node_->clock.steady());
  }
  save();
}

/// Doesn't wait for the disk: an older save is as good, unless the clocks go back at the same time.
void time_file::save() {
  node_->next_ref_time(); // a standalone node only follows its wall clock here
  auto now = node_->clock.common.saved(node_->clock.steady());
  if (!now)
    return;
  auto text = text_of(*now);
  auto file = ::open(file_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  bool fails = file < 0 || ::write(file, text.data(), text.size()) != std::ssize(text);
  if (!std::exchange(fails_, fails) && fails)
    logs::node.warn("time-not-saved {}: {}", file_.string(),
                    std::generic_category().message(errno));
  if (file >= 0)
    ::close(file);
}

} // namespace nacre
