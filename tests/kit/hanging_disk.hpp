#pragma once

#include <utility>
#include <vector>

#include <caf/all.hpp>

#include "actors/node_context.hpp"

namespace nacre::test {

/// Blocks the disk of a node while this object exists: requests to its `store_writer` wait.
class hanging_disk {
public:
  hanging_disk(caf::actor_system& system, node_context_ptr node)
    : node_(std::move(node)),
      writer_(node_->store.writer.get()),
      holder_(system.spawn(hold_all, waiting_)) {
    node_->store.writer.set(caf::actor_cast<store_writer_actor>(holder_));
  }
  hanging_disk(const hanging_disk&) = delete;
  hanging_disk& operator=(const hanging_disk&) = delete;
  ~hanging_disk() {
    if (node_->store.writer.get() == holder_)
      node_->store.writer.set(writer_);
    caf::anon_send_exit(holder_, caf::exit_reason::user_shutdown);
    for (auto& [from, what] : *waiting_)
      caf::actor_cast<caf::strong_actor_ptr>(writer_)->enqueue(from, caf::make_message_id(),
                                                               std::move(what), nullptr);
  }

  /// The requests that wait never reach the disk, as after a power failure.
  void drop_requests() { waiting_->clear(); }

private:
  using requests = std::vector<std::pair<caf::strong_actor_ptr, caf::message>>;

  static caf::behavior hold_all(caf::event_based_actor* self, std::shared_ptr<requests> waiting) {
    auto hold = [self, waiting](auto& x) {
      waiting->emplace_back(self->current_sender(), caf::make_message(x));
    };
    return {
      [=](const load_store& x) { hold(x); },       [=](const found_store& x) { hold(x); },
      [=](const write_round& x) { hold(x); },      [=](const write_state_part& x) { hold(x); },
      [=](const write_configs& x) { hold(x); },    [=](const trim_history& x) { hold(x); },
      [=](const read_config_rows& x) { hold(x); }, [=](const verify_contents& x) { hold(x); },
      [=](const write_history& x) { hold(x); },    [=](const write_level& x) { hold(x); }};
  }

  const node_context_ptr node_;
  const store_writer_actor writer_;
  const std::shared_ptr<requests> waiting_ = std::make_shared<requests>();
  const caf::actor holder_;
};

} // namespace nacre::test
