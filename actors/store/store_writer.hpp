#pragma once

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/store/store_disk.hpp"

namespace nacre {

/// State of the `store_writer` actor, which writes to the disk so that the `store` never has to
/// wait. It reports failures to the `store`, which decides when to retry.
struct store_writer_state : actor_state {
  static constexpr const char* name = "store-writer";
  static constexpr bool has_own_thread = true;

  explicit store_writer_state(store_writer_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const load_store& msg);
  void on(const found_store& msg);
  void on(const write_round& msg);
  void on(const write_state_part& msg);
  void on(const write_level& msg);
  void on(const write_configs& msg);
  void on(const trim_history& msg);
  void on(const read_config_rows& msg);
  void on(const verify_contents& msg);
  void on(const write_history& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Calls `work` with the disk, and reports a failure.
  template <class Work>
  void try_to(Work work);
  void tell(auto message);
  void report_archive();
  void send_contents(store_disk& disk);

  store_writer_actor::pointer self;
  node_context_ptr context;
  std::uint64_t rounds = 0;
  std::uint64_t failures = 0;
};

store_writer_actor::behavior_type
store_writer(store_writer_actor::stateful_pointer<store_writer_state> self,
             node_context_ptr context, start_info_ptr origin);

} // namespace nacre
