#include "app/member_check.hpp"

#include <system_error>

#include "actors/cluster/cluster_context.hpp"
#include "net/choose_mode.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

constexpr auto interval = 3s;

/// Such a node doesn't run alone, so there is nothing to look up.
bool knows_others(const node_context& node) {
  return node.cluster && node.cluster->now()->members().size() > 1;
}

} // namespace

member_check::member_check(node_context_ptr node, bool mode_is_set)
  : context_(std::move(node)), mode_is_set_(mode_is_set) {}

void member_check::update() {
  if (!running_.valid())
    return start();
  if (running_.wait_for(0s) != std::future_status::ready)
    return;
  next_ = clock::now() + interval;
  auto found = running_.get();
  if (found == context_->ignores_members.get())
    return;
  if (found)
    log_ignored_members(*found);
  context_->ignores_members.set(std::move(found));
}

void member_check::start() {
  if (clock::now() < next_)
    return;
  if (knows_others(*context_)) {
    next_ = clock::now() + interval;
    return context_->ignores_members.set({});
  }
  try {
    running_ = std::async(std::launch::async, [node = context_, mode_is_set = mode_is_set_] {
      return find_ignored_members(node->options, mode_is_set);
    });
  } catch (const std::system_error&) { // the system has no thread left
    next_ = clock::now() + interval;
  }
}

} // namespace nacre
