#pragma once

#include "actors/node/actor_row.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `inspector`: finds all actors by asking each supervisor for its children, starting
/// at the root, and asks the requested ones for their status. Actors without a supervisor are not
/// listed.
struct inspector_state : actor_state {
  static constexpr const char* name = "inspector";
  /// It must answer while another actor blocks the shared threads.
  static constexpr bool has_own_thread = true;
  /// Looking at the figures of messages doesn't change them.
  static constexpr bool is_unmetered = true;

  explicit inspector_state(inspector_actor::pointer me) : self(me) {}

  void start(node_context_ptr ctx);

  void on(const inspect& msg);
  void on(const outline_actors& msg);
  void on(const measure_actors& msg);
  void on(const restart_actor& msg);
  void on(const await_successor& msg);
  caf::result<found_actor> on(const find_actor& msg);

  std::string summary() const { return "creating this report"; }
  void details(json_writer&) const {}

private:
  /// A child and its supervisor.
  struct listed {
    named_child child;
    std::uint64_t parent = 0;
    std::uint64_t id = 0;
    /// Only for actors in trouble, whose `child.actor` may be null.
    start_info_ptr failures = nullptr;
  };

  struct tree_walk;
  using walk_ptr = std::shared_ptr<tree_walk>;

  walk_ptr begin_walk();
  /// Finds the actors in trouble, and all that aren't of a numerous kind.
  void walk_briefly(std::function<void(const walk_ptr&)> use);
  /// Finds one actor. Passes null if there is none.
  void find(std::uint64_t id, std::function<void(const listed*)> use);
  /// Asks the next supervisor. Completes the search when there is none left, or enough was found.
  void walk_on(const walk_ptr& walk);
  void take_children(tree_walk& walk, const listed& supervisor, children_report report);
  void show_list(const walk_ptr& walk, const inspect& msg);
  void show_one(const tree_walk& walk, const inspect& msg);
  std::string outline(const tree_walk& walk, std::vector<actor_row> found, bool sees_all) const;
  /// Writes the field `actors`, with those in trouble first.
  void write_rows(json_writer& out, std::vector<actor_row> rows, bool sees_all) const;
  /// Calls `use` after the last response. Leaves out actors that have ended.
  void ask_all(const std::vector<listed>& rows, std::function<void(std::vector<actor_row>)> use);
  /// Builds the row for an actor that hasn't responded.
  actor_row silent_row(const listed& who, bool has_timed_out) const;
  /// Asks one actor, and passes its row to `use`.
  template <class F>
  void ask(const listed& who, bool detailed, F use);

  void restart(const restart_actor& msg, const listed& who, bool is_looping);
  void report_restart(const await_successor& msg, const listed& supervisor,
                      const listed& successor);

  /// Asks an actor for the length of its mailbox, unless it has not answered the last question yet.
  void measure(const named_child& x);

  inspector_actor::pointer self;
  node_context_ptr context;
};

inspector_actor::behavior_type inspector(inspector_actor::stateful_pointer<inspector_state> self,
                                         node_context_ptr context, start_info_ptr origin);

} // namespace nacre
