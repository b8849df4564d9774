#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of the root actor: starts its children in order, restarts failed ones after a growing
/// delay, and stops them in reverse order.
struct node_state : supervising_state<std::size_t> {
  static constexpr const char* name = "node";

  explicit node_state(node_actor::pointer me) : supervising_state(me), self(me) {}

  void start(node_context_ptr context);

  void on(const respawn_child& msg);
  void on(const cluster_changed& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;
  /// The name of a child. Shards have numbers, all other children exist only once.
  std::string shown(std::size_t place) const { return places[place].key; }

private:
  /// A child and how to replace it.
  struct place {
    std::string key;
    /// Spawns the child and stores its handle in the context.
    std::function<void(start_info_ptr)> spawn;
    /// Takes over the child of a failed root actor. @returns false if there is none
    std::function<bool()> take_over;
    std::function<caf::actor()> present;
  };

  /// @param function returns the actor's behaviour. It gets the context, `args` and the start info.
  /// If the state sets `has_own_thread`, the actor runs on its own thread, except in virtual time.
  template <class State, class Cell, class Function, class... Args>
  void add(Cell& cell, Function function, Args... args);
  void add_children();
  /// Starts and ends the warm-up, and sets the alarm until it is over.
  void tend_warm_up();
  void on_down(const caf::down_msg& msg);
  void on_exit(const caf::exit_msg& msg);
  /// Stops the last child that still runs. After the last one, stops the actors that the children
  /// supervised, then itself.
  void stop_next();

  node_actor::pointer self;
  node_context_ptr context;
  alarm timer;
  std::vector<place> places;
  bool stopping = false;
};

/// The root actor of a node. If it replaces a failed one, it takes over the children, which are in
/// the context.
node_actor::behavior_type node(node_actor::stateful_pointer<node_state> self,
                               node_context_ptr context, start_info_ptr origin);

/// Spawns the root actor and stores its handle in the context.
node_actor spawn_node(caf::actor_system& system, const node_context_ptr& context);

/// Number of client shards for these options.
std::size_t client_shards(const options& opts, std::size_t actor_threads);

} // namespace nacre
