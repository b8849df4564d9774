#include "actors/node/inspector.hpp"

#include <algorithm>
#include <deque>
#include <set>
#include <tuple>

#include "actors/node/node.hpp"
#include "actors/node/restart_rules.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// An actor that does not respond within this time is unresponsive.
constexpr auto patience = 1s;

/// Maximum number of members of a numerous kind in an outline.
constexpr std::size_t members_max = 8;

/// How long the answer to a restart waits for the new actor.
constexpr auto restart_patience = 3s;
constexpr auto restart_check_interval = 20ms;

using condition = actor_row::condition;

/// The messages of all actors of a kind since the start of the node.
std::uint64_t handled_by_all(const runtime_context& node, const actor_kind& kind) {
  std::uint64_t sum = 0;
  for (auto& x : node.messages.totals())
    sum += &x.type->kind == &kind ? x.count : 0;
  return sum;
}

/// The members in trouble, then the busiest ones, up to the limit for each parent.
void keep_most_interesting(std::vector<actor_row>& members, steady_time now) {
  auto interest = [now](const actor_row& x) {
    auto seconds = 1 + static_cast<double>(x.age_ms) / 1e3;
    return std::tuple(x.urgency(now), static_cast<double>(x.mailbox_length)
                                        + static_cast<double>(x.messages_handled) / seconds);
  };
  std::ranges::stable_sort(members, std::greater(), interest);
  std::map<std::uint64_t, std::size_t> listed;
  std::erase_if(members, [&](auto& x) { return ++listed[x.parent] > members_max; });
}

bool is_visible(const named_child& x, const member_filter& may_see) {
  return !may_see || !x.kind->is_numerous || may_see(x);
}

} // namespace

/// One search through all supervisors, parents first.
struct inspector_state::tree_walk {
  /// The requested rows. The offset shrinks by the rows that were skipped.
  children_query wanted;
  /// If set, only children of this supervisor are listed.
  std::optional<std::uint64_t> parent;
  /// Supervisors that have not been asked yet.
  std::deque<listed> supervisors;
  /// The ids of supervisors that have not answered.
  std::set<std::uint64_t> silent;
  std::function<void(const walk_ptr&)> at_end;

  std::map<std::string, std::size_t> by_kind;
  std::size_t matching = 0;
  std::vector<listed> rows;
  /// Only in brief walks. Those that are stuck come first, then those that wait for a restart.
  std::vector<listed> troubled;

  /// The children of a numerous kind that one supervisor has.
  struct group {
    std::uint64_t parent;
    const actor_kind* kind;
    std::size_t count;
  };
  /// Only in outlines.
  std::vector<group> groups;

  bool is_requested(const listed& x) const {
    bool has_id = !wanted.id || *wanted.id == x.id;
    bool has_parent = !parent || (*parent == x.parent && x.parent != 0);
    bool has_kind = wanted.kind.empty() || wanted.kind == x.child.kind->name;
    return has_id && has_parent && has_kind && x.child.key.contains(wanted.key);
  }

  /// Adds an actor that no supervisor lists, if it is requested.
  void add(const listed& x) {
    if (!is_requested(x) || !wanted.skipped.insert(x.id).second)
      return;
    ++matching;
    if (wanted.offset > 0) {
      --wanted.offset;
    } else if (wanted.limit > 0) {
      --wanted.limit;
      rows.push_back(x);
    }
  }

  bool is_found() const { return wanted.id && !rows.empty(); }
};

void inspector_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  context->work.loads.cancel_all(); // a failed inspector may have asked them
}

inspector_state::walk_ptr inspector_state::begin_walk() {
  auto walk = std::make_shared<tree_walk>();
  auto root = caf::actor_cast<caf::strong_actor_ptr>(context->work.root.get());
  walk->supervisors.push_back({{root, &kind_of<node_state>, ""}, 0, root->id()});
  ++walk->by_kind[node_state::name];
  return walk;
}

void inspector_state::walk_briefly(std::function<void(const walk_ptr&)> use) {
  auto walk = begin_walk();
  walk->wanted.limit = SIZE_MAX;
  walk->wanted.in_brief = true;
  walk->wanted.trouble = {context->clock.steady(), {}};
  for (auto& [id, handler] : context->runtime.messages.running_for(patience))
    walk->wanted.trouble->stuck.insert(id);
  walk->add(walk->supervisors.front());
  walk->at_end = [this, use = std::move(use)](const walk_ptr& done) {
    auto stuck = context->runtime.messages.running_for(patience);
    auto& troubled = done->troubled;
    // A stuck actor may block the thread that its supervisor needs.
    for (auto& [id, handler] : stuck)
      if (!done->silent.empty() && std::ranges::count(troubled, id, &listed::id) == 0)
        troubled.push_back({{nullptr, &handler.type->kind, ""}, 0, id});
    std::ranges::stable_sort(troubled, std::greater(), [&](const listed& x) {
      return std::pair(stuck.contains(x.id), !x.child.actor);
    });
    use(done);
  };
  walk_on(walk);
}

void inspector_state::walk_on(const walk_ptr& walk) {
  if (walk->supervisors.empty() || walk->is_found())
    return walk->at_end(walk);
  auto next = std::move(walk->supervisors.front());
  walk->supervisors.pop_front();
  if (walk->silent.contains(next.id))
    return walk_on(walk);
  bool names_rows = !walk->parent || *walk->parent == next.id;
  status_request request{false, walk->wanted};
  if (!names_rows)
    request.children.limit = 0;
  self->request(caf::actor_cast<status_actor>(next.child.actor), patience, std::move(request))
    .then(
      [this, walk, next, names_rows](actor_status& status) {
        if (!names_rows)
          status.children.matching = 0;
        take_children(*walk, next, std::move(status.children));
        walk_on(walk);
      },
      [this, walk, id = next.id](const caf::error&) {
        walk->silent.insert(id);
        walk_on(walk);
      });
}

void inspector_state::take_children(tree_walk& walk, const listed& supervisor,
                                    children_report report) {
  auto parent = supervisor.id;
  for (auto& [kind, count] : report.by_kind)
    walk.by_kind[kind] += count;
  walk.matching += report.matching;
  walk.wanted.offset -= std::min(walk.wanted.offset, report.matching);
  walk.wanted.limit -= report.named.size();
  for (auto& x : report.named)
    walk.rows.push_back({x, parent, x.actor->id()});
  for (auto& x : report.supervisors)
    walk.supervisors.push_back({x, parent, x.actor->id()});
  for (auto& x : report.troubled)
    walk.troubled.push_back({x.child, parent, x.id, x.failures});
  for (auto& [kind, count] : report.numerous)
    walk.groups.push_back({parent, kind, count});
}

actor_row inspector_state::silent_row(const listed& who, bool has_timed_out) const {
  actor_row row;
  row.id = who.id;
  row.kind = who.child.kind->name;
  row.key = who.child.key;
  row.parent = who.parent;
  if (who.failures) {
    row.restarts = who.failures->restarts;
    row.last_failure = who.failures->last_failure;
    row.last_failure_at = who.failures->last_failure_at;
  }
  auto stuck = context->runtime.messages.running_for(patience);
  if (auto handler = stuck.find(who.id); handler != stuck.end())
    row.set_silent(condition::unresponsive, handler->second);
  else if (has_timed_out)
    row.set_silent(condition::unresponsive);
  else
    row.set_silent(row.restarts > 0 ? condition::restarting : condition::ended);
  return row;
}

template <class F>
void inspector_state::ask(const listed& who, bool detailed, F use) {
  if (!who.child.actor)
    return use(silent_row(who, false));
  auto finish = [use, parent = who.parent](actor_status status) {
    status.parent = parent;
    use(actor_row{std::move(status)});
  };
  status_request request;
  request.detailed = detailed;
  request.children.in_brief = true; // otherwise, a supervisor would visit all its children
  if (who.id == self->id())
    return finish(
      status_of(static_cast<inspector_actor::stateful_pointer<inspector_state>>(self), request));
  self->request(caf::actor_cast<status_actor>(who.child.actor), patience, std::move(request))
    .then([finish](actor_status& status) { finish(std::move(status)); },
          [this, use, who](const caf::error& err) {
            use(silent_row(who, err == caf::sec::request_timeout));
          });
}

void inspector_state::on(const inspect& msg) {
  walk_briefly([this, msg](const walk_ptr& brief) {
    auto walk = begin_walk();
    walk->silent = brief->silent;
    walk->parent = msg.parent;
    walk->wanted = {msg.kind, msg.key, msg.id, msg.offset, msg.id ? 1 : msg.limit};
    if (msg.may_see)
      walk->wanted.may_see = [may_see = msg.may_see](auto* kind, const std::string& key) {
        return may_see({nullptr, kind, key});
      };
    for (auto& x : brief->troubled)
      if (is_visible(x.child, msg.may_see))
        walk->add(x);
    walk->add(walk->supervisors.front());
    walk->at_end = [this, msg](const walk_ptr& done) {
      msg.id ? show_one(*done, msg) : show_list(done, msg);
    };
    walk_on(walk);
  });
}

void inspector_state::show_one(const tree_walk& walk, const inspect& msg) {
  outcome missing{ec::no_such_actor, "no actor has the id " + std::to_string(*msg.id)};
  if (walk.rows.empty())
    return complete(msg.answer, missing);
  auto& found = walk.rows.front();
  ask(found, !msg.may_see || found.child.kind->is_numerous,
      [this, msg, missing](const actor_row& x) {
        json_writer out;
        x.write(out, context->clock, !msg.may_see);
        complete(msg.answer, x.state == condition::ended ? missing : outcome{ec::none, out.take()});
      });
}

void inspector_state::ask_all(const std::vector<listed>& rows,
                              std::function<void(std::vector<actor_row>)> use) {
  struct report {
    std::vector<actor_row> rows;
    std::size_t missing;
    std::function<void(std::vector<actor_row>)> use;
  };
  if (rows.empty())
    return use({});
  auto gathered = std::make_shared<report>(
    report{std::vector<actor_row>(rows.size()), rows.size(), std::move(use)});
  for (std::size_t i = 0; i < rows.size(); ++i)
    ask(rows[i], false, [gathered, i](actor_row row) {
      gathered->rows[i] = std::move(row);
      if (--gathered->missing > 0)
        return;
      std::erase_if(gathered->rows, [](auto& x) { return x.state == condition::ended; });
      gathered->use(std::move(gathered->rows));
    });
}

void inspector_state::show_list(const walk_ptr& walk, const inspect& msg) {
  ask_all(walk->rows, [this, walk, msg](std::vector<actor_row> rows) {
    auto ended = walk->rows.size() - rows.size();
    json_writer out;
    out.begin_object().field("count", walk->matching - ended).key("kinds").begin_object();
    for (auto& [kind, count] : walk->by_kind)
      out.field(kind, count);
    out.end_object();
    write_rows(out, std::move(rows), !msg.may_see);
    out.end_object();
    complete(msg.answer, {ec::none, out.take()});
  });
}

void inspector_state::write_rows(json_writer& out, std::vector<actor_row> rows,
                                 bool sees_all) const {
  std::ranges::stable_sort(rows, std::greater(),
                           [now = context->clock.steady()](auto& x) { return x.urgency(now); });
  out.key("actors").begin_array();
  for (auto& x : rows)
    x.write(out, context->clock, sees_all);
  out.end_array();
}

void inspector_state::on(const outline_actors& msg) {
  walk_briefly([this, msg](const walk_ptr& walk) {
    auto rows = walk->troubled;
    rows.append_range(walk->rows);
    for (auto& group : walk->groups)
      for (auto& x : msg.active)
        if (x.kind == group.kind)
          rows.push_back({x, group.parent, x.actor->id()});
    std::set<std::uint64_t> known;
    std::erase_if(rows, [&](const listed& x) {
      return !is_visible(x.child, msg.may_see) || !known.insert(x.id).second;
    });
    ask_all(rows, [this, walk, msg](std::vector<actor_row> found) {
      complete(msg.answer, {ec::none, outline(*walk, std::move(found), !msg.may_see)});
    });
  });
}

std::string inspector_state::outline(const tree_walk& walk, std::vector<actor_row> found,
                                     bool sees_all) const {
  std::vector<actor_row> rows;
  std::vector<actor_row> members;
  for (auto& x : found) {
    auto is_its_group = [&](auto& group) { return x.kind == group.kind->name; };
    (std::ranges::any_of(walk.groups, is_its_group) ? members : rows).push_back(std::move(x));
  }
  keep_most_interesting(members, context->clock.steady());
  rows.append_range(members);
  std::size_t count = 0;
  for (auto& [kind, of_kind] : walk.by_kind)
    count += of_kind;
  json_writer out;
  out.begin_object().field("at", to_ms(context->clock.wall())).field("count", count);
  write_rows(out, std::move(rows), sees_all);
  out.key("groups").begin_array();
  for (auto& x : walk.groups)
    out.begin_object()
      .field("parent", x.parent)
      .field("kind", x.kind->name)
      .field("count", x.count)
      .field("messagesHandled", handled_by_all(context->runtime, *x.kind))
      .end_object();
  out.end_array().end_object();
  return out.take();
}

/// Only the root's children. There may be very many services and connections.
void inspector_state::on(const measure_actors&) {
  status_request request;
  request.children.limit = 1'000;
  self->request(caf::actor_cast<status_actor>(context->work.root.get()), patience, request)
    .then(
      [this](actor_status& root) {
        for (auto& x : root.children.named)
          measure(x);
      },
      [](const caf::error&) {});
}

void inspector_state::measure(const named_child& x) {
  if (x.actor->id() == self->id())
    return;
  auto name = x.key.empty() ? std::string(x.kind->name) : x.kind->name + ('-' + x.key);
  if (!context->work.loads.start(name, context->clock.steady()))
    return;
  auto finish = [this, name](std::size_t mailbox_length) {
    context->work.loads.finish(name, mailbox_length, context->clock.steady());
  };
  status_request request;
  request.numbers_only = true;
  self->request(caf::actor_cast<status_actor>(x.actor), caf::infinite, request)
    .then([finish](const actor_status& status) { finish(status.mailbox_length); },
          [finish](const caf::error&) { finish(0); });
}

void inspector_state::find(std::uint64_t id, std::function<void(const listed*)> use) {
  auto walk = begin_walk();
  walk->wanted = {"", "", id, 0, 1};
  walk->add(walk->supervisors.front());
  walk->at_end = [use = std::move(use)](const walk_ptr& done) {
    use(done->rows.empty() ? nullptr : &done->rows.front());
  };
  walk_on(walk);
}

caf::result<found_actor> inspector_state::on(const find_actor& msg) {
  auto promise = self->make_response_promise<found_actor>();
  find(msg.id, [promise](const listed* x) mutable {
    promise.deliver(found_actor{x ? x->child.actor : nullptr});
  });
  return promise;
}

void inspector_state::on(const restart_actor& msg) {
  find(msg.id, [this, msg](const listed* x) {
    if (!x)
      return complete(msg.answer,
                      {ec::no_such_actor, "no running actor has the id " + std::to_string(msg.id)});
    ask(*x, false, [this, msg, who = *x](const actor_row& row) {
      restart(msg, who, context->clock.steady() < row.loops_until);
    });
  });
}

void inspector_state::restart(const restart_actor& msg, const listed& who, bool is_looping) {
  auto& [actor, kind, key] = who.child;
  if (auto why = why_no_restart({kind->name, msg.is_relayed, is_looping}); !why.empty())
    return complete(msg.answer, {ec::not_restartable, std::move(why)});
  self->send_exit(actor, requested_failure());
  auto until = context->clock.steady() + restart_patience;
  self->send(self, await_successor{msg, kind, key, who.parent, until});
}

/// A supervisor lists its failed children as troubled, also once they run again.
void inspector_state::on(const await_successor& msg) {
  walk_briefly([this, msg](const walk_ptr& walk) {
    auto supervisor = std::ranges::find(walk->rows, msg.parent, &listed::id);
    auto next = std::ranges::find_if(walk->troubled, [&](const listed& x) {
      return x.parent == msg.parent && x.child.kind == msg.kind && x.child.key == msg.key
             && x.child.actor && x.id != msg.order.id;
    });
    if (supervisor != walk->rows.end() && next != walk->troubled.end())
      report_restart(msg, *supervisor, *next);
    else if (context->clock.steady() < msg.until)
      self->delayed_send(self, restart_check_interval, msg);
    else
      complete(msg.order.answer,
               {ec::unavailable,
                "the actor was told to fail, but its supervisor has not reported a restart yet"});
  });
}

void inspector_state::report_restart(const await_successor& msg, const listed& supervisor,
                                     const listed& successor) {
  ask_all({supervisor, successor}, [this, msg](const std::vector<actor_row>& rows) {
    json_writer out;
    out.begin_object().field("failedId", msg.order.id);
    for (auto& x : rows)
      x.write(out.key(x.id == msg.parent ? "supervisor" : "actor"), context->clock, true);
    out.end_object();
    complete(msg.order.answer, {ec::none, out.take()});
  });
}

inspector_actor::behavior_type inspector(inspector_actor::stateful_pointer<inspector_state> self,
                                         node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
