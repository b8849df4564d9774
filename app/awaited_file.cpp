#include "app/awaited_file.hpp"

#include <fstream>
#include <string>
#include <utility>

#include "actors/store/durable_files.hpp"
#include "logging/logs.hpp"

namespace nacre {

awaited_file::awaited_file(node_context_ptr node)
  : node_(std::move(node)), file_(node_->options.data_dir / "members-with-data") {
  std::ifstream in(file_);
  std::string address;
  for (std::uint64_t group = 0; in >> address >> group;)
    saved_[address] = group;
  node_->store.awaited_before = saved_;
}

void awaited_file::save() {
  auto view = node_->store.view.get();
  if (!view || view->awaited == saved_)
    return;
  std::string text;
  for (auto& [address, group] : view->awaited)
    text += address + ' ' + std::to_string(group) + '\n';
  try {
    if (text.empty())
      std::filesystem::remove(file_);
    else
      replace_durably(file_, text);
    saved_ = view->awaited;
    fails_ = false;
  } catch (const std::exception& error) {
    if (!std::exchange(fails_, true))
      logs::store.warn("members-with-data-not-saved: {}", error.what());
  }
}

} // namespace nacre
