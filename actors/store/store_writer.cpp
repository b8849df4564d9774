#include "actors/store/store_writer.hpp"

#include "actors/runtime/batch_threads.hpp"
#include "actors/store/config_archive.hpp"
#include "actors/store/sqlite_statement.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

void store_writer_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (context->has_threads_for_disk)
    set_batch_work(false);
  if (is_restart(origin))
    self->send(context->store.raft.get(), ask_disk_again{});
}

/// Answers the sender, as the context may still have the handle of a `store` that has failed.
void store_writer_state::tell(auto message) {
  self->send(caf::actor_cast<store_actor>(self->current_sender()), std::move(message));
}

template <class Work>
void store_writer_state::try_to(Work work) {
  auto& disk = *context->store.disk;
  try {
    try {
      work(disk);
    } catch (const disk_full&) {
      disk.make_room();
      report_archive();
      work(disk);
    }
  } catch (const store_error& failed) {
    ++failures;
    tell(disk_failed{failed.what()});
  }
}

void store_writer_state::report_archive() {
  auto& archive = context->store.disk->configs();
  context->configs.history_bytes = archive.counted_bytes();
  if (archive.is_damaged() && !context->store.is_damaged.exchange(true))
    logs::store.error("store-damaged: pages of store.db are unreadable; see nacre status");
}

void store_writer_state::send_contents(store_disk& disk) {
  auto found = disk.load();
  tell(store_loaded{found ? std::make_shared<stored_contents>(std::move(*found)) : nullptr});
}

void store_writer_state::on(const load_store&) {
  if (auto known = std::exchange(context->store.read_from_disk, nullptr))
    return tell(store_loaded{std::move(known)});
  try_to([this](store_disk& disk) { send_contents(disk); });
}

void store_writer_state::on(const found_store& msg) {
  try_to([&](store_disk& disk) {
    disk.found({msg.self, msg.group}, msg.members, msg.left);
    context->configs.history_bytes = 0;
    context->store.is_damaged = false;
    send_contents(disk);
  });
}

void store_writer_state::on(const write_round& msg) {
  try_to([&](store_disk& disk) {
    auto began = context->clock.steady();
    disk.write(*msg.what);
    ++rounds;
    tell(round_written{msg.what->number, context->clock.steady() - began});
  });
}

void store_writer_state::on(const write_state_part& msg) {
  try_to([&](store_disk& disk) {
    disk.write_state_part(*msg.state, msg.part);
    tell(state_part_written{msg.state->last.index, msg.part,
                            msg.part + 1 == disk.state_parts(*msg.state)});
  });
}

void store_writer_state::on(const write_level& msg) {
  try {
    context->store.disk->write_level(msg.level);
  } catch (const store_error&) {
    // No write depends on it. The `store` repeats it together with the next one that fails.
  }
}

void store_writer_state::on(const write_configs& msg) {
  try_to([&](store_disk& disk) {
    disk.configs().add(*msg.changes);
    report_archive();
    tell(configs_written{msg.batch});
  });
}

void store_writer_state::on(const trim_history& msg) {
  try_to([&](store_disk& disk) {
    disk.configs().remove_before(msg.before_ms);
    report_archive();
  });
}

void store_writer_state::on(const read_config_rows& msg) {
  try {
    auto found = context->store.disk->configs().rows(msg.gap);
    tell(config_rows_read{msg.to, msg.gap, std::move(found.rows), std::move(found.damaged)});
  } catch (const store_error&) {
    // Without an answer, the other node asks elsewhere. Writes may still work.
    context->configs.contents.suspect(config_archive::first_in(msg.gap));
  }
}

void store_writer_state::on(const verify_contents& msg) {
  auto& archive = context->store.disk->configs();
  contents_verified result{msg.step, {}, {}};
  for (auto& x : msg.contents)
    if (msg.reads ? !archive.content(x.version()) : !archive.has_content(x.version()))
      result.lacking.push_back(x);
    else if (msg.reads)
      result.intact.push_back(x.number);
  tell(std::move(result));
}

void store_writer_state::on(const write_history& msg) {
  try_to([&](store_disk& disk) {
    disk.configs().add_rows(msg.rows, msg.left);
    report_archive();
    tell(history_written{msg.gap, msg.left});
  });
}

std::string store_writer_state::summary() const {
  return counted(rounds, "disk write") + ", " + counted(failures, "failure");
}

void store_writer_state::details(json_writer& out) const {
  out.field("rounds", rounds)
    .field("failures", failures)
    .field("bytes", context->store.disk->size());
}

store_writer_actor::behavior_type
store_writer(store_writer_actor::stateful_pointer<store_writer_state> self,
             node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
