#include "app/services_file.hpp"

#include <cerrno>
#include <fstream>
#include <string>
#include <system_error>
#include <utility>

#include "actors/store/durable_files.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

constexpr auto file_name = "services";

/// Each save visits all services, so the pause between saves grows with their number.
constexpr std::size_t services_per_ms_of_pause = 10;

std::string read_services(const std::filesystem::path& file) {
  auto size = std::filesystem::file_size(file);
  if (size > remembered_services::bytes_max)
    throw std::system_error(std::make_error_code(std::errc::file_too_large));
  std::string bytes(size, '\0');
  if (!std::ifstream(file, std::ios::binary).read(bytes.data(), std::ssize(bytes)))
    throw std::system_error(errno, std::generic_category());
  return bytes;
}

} // namespace

services_file::services_file(node_context_ptr node)
  : node_(std::move(node)), file_(node_->options.data_dir / file_name) {
  try {
    if (std::filesystem::exists(file_))
      services_.restore(*node_, read_services(file_));
  } catch (const std::exception& error) {
    logs::node.warn("services-unreadable {}: {}; the warm-up waits for all services",
                    file_.string(), error.what());
  }
}

void services_file::remove_if_empty(const std::filesystem::path& folder) {
  std::error_code missing;
  if (std::filesystem::file_size(folder / file_name, missing)
      == remembered_services().to_bytes().size())
    std::filesystem::remove(folder / file_name);
}

void services_file::save_if_due() {
  if (node_->clock.steady() < due_)
    return;
  save();
  due_ = node_->clock.steady() + milliseconds(services_.size() / services_per_ms_of_pause);
}

void services_file::save() {
  is_outdated_ = services_.update(*node_) || is_outdated_;
  if (!is_outdated_)
    return;
  try {
    replace_durably(file_, services_.to_bytes());
    is_outdated_ = fails_ = false;
  } catch (const std::exception& error) {
    if (!std::exchange(fails_, true))
      logs::node.warn("services-not-saved {}: {}", file_.string(), error.what());
  }
}

} // namespace nacre
