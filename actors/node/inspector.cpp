#include "actors/node/inspector.hpp"

#include <algorithm>
#include <deque>
#include <set>
#include <tuple>

#include "actors/connections/connection_client.hpp"
#include "actors/naming/service.hpp"
#include "actors/node/node.hpp"
#include "actors/xds/xds_stream.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// An actor that does not respond within this time is listed without its summary.
constexpr auto patience = 1s;

/// Maximum number of members of a numerous kind in an outline.
constexpr std::size_t members_max = 8;

/// An outline shows members that failed since then, before others.
constexpr auto recently = 10min;

/// The messages of all members of a numerous kind since the start of the node.
std::uint64_t handled_by_all(const work_part& node, const actor_kind& kind) {
  if (&kind == &kind_of<xds_stream_state>)
    return node.handled_by_xds_streams.total();
  return (&kind == &kind_of<service_state> ? node.handled_by_services : node.handled_by_connections)
    .total();
}

/// The members that failed recently, then the busiest ones, up to the limit for each parent.
std::vector<const actor_status*> most_interesting(std::vector<const actor_status*> members,
                                                  steady_time now) {
  auto interest = [now](const actor_status& x) {
    auto seconds = 1 + static_cast<double>(x.age_ms) / 1e3;
    return std::tuple(now - x.last_failure_at < recently,
                      static_cast<double>(x.mailbox_length)
                        + static_cast<double>(x.messages_handled) / seconds);
  };
  std::stable_sort(members.begin(), members.end(),
                   [&](auto* a, auto* b) { return interest(*a) > interest(*b); });
  std::map<std::uint64_t, std::size_t> listed;
  std::erase_if(members, [&](auto* x) { return ++listed[x->parent] > members_max; });
  return members;
}

bool matches(const named_child& x, const children_query& wanted) {
  return (!wanted.id || *wanted.id == x.actor->id())
         && (wanted.kind.empty() || wanted.kind == x.kind->name)
         && x.key.find(wanted.key) != std::string::npos;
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
  std::function<void()> at_end;

  std::map<std::string, std::size_t> by_kind;
  std::size_t matching = 0;
  std::vector<listed> rows;

  /// The children of a numerous kind that one supervisor has.
  struct group {
    std::uint64_t parent;
    const actor_kind* kind;
    std::size_t count;
  };
  /// Only in outlines.
  std::vector<group> groups;

  /// The root has no supervisor.
  void add_root(const named_child& root) {
    ++matching;
    if (wanted.offset > 0) {
      --wanted.offset;
    } else if (wanted.limit > 0) {
      --wanted.limit;
      rows.push_back({root, 0});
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
  walk->supervisors.push_back({{root, &kind_of<node_state>, ""}, 0});
  return walk;
}

void inspector_state::walk_on(const walk_ptr& walk) {
  if (walk->supervisors.empty() || walk->is_found())
    return walk->at_end();
  auto next = std::move(walk->supervisors.front());
  walk->supervisors.pop_front();
  bool names_rows = !walk->parent || *walk->parent == next.child.actor->id();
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
      [this, walk](const caf::error&) { walk_on(walk); });
}

void inspector_state::take_children(tree_walk& walk, const listed& supervisor,
                                    children_report report) {
  auto parent = supervisor.child.actor->id();
  for (auto& [kind, count] : report.by_kind)
    walk.by_kind[kind] += count;
  walk.matching += report.matching;
  walk.wanted.offset -= std::min(walk.wanted.offset, report.matching);
  walk.wanted.limit -= report.named.size();
  for (auto& x : report.named)
    walk.rows.push_back({std::move(x), parent});
  for (auto& x : report.supervisors)
    walk.supervisors.push_back({std::move(x), parent});
  for (auto& [kind, count] : report.numerous)
    walk.groups.push_back({parent, kind, count});
}

template <class F>
void inspector_state::ask(const listed& who, bool detailed, F use) {
  auto finish = [use, who](actor_status status) {
    status.parent = who.parent;
    use(std::move(status));
  };
  status_request request;
  request.detailed = detailed;
  request.children.in_brief = true; // otherwise, a supervisor would visit all its children
  if (who.child.actor->id() == self->id())
    return finish(
      status_of(static_cast<inspector_actor::stateful_pointer<inspector_state>>(self), request));
  self->request(caf::actor_cast<status_actor>(who.child.actor), patience, std::move(request))
    .then([finish](actor_status& status) { finish(std::move(status)); },
          [this, finish, who](const caf::error& err) {
            actor_status status;
            status.id = who.child.actor->id();
            status.kind = who.child.kind->name;
            status.key = who.child.key;
            status.summary = "no response: " + self->system().render(err);
            finish(std::move(status));
          });
}

void inspector_state::on(const inspect& msg) {
  auto walk = begin_walk();
  walk->parent = msg.parent;
  walk->wanted = {msg.kind, msg.key, msg.id, msg.offset, msg.id ? 1 : msg.limit};
  if (msg.may_see)
    walk->wanted.may_see = [may_see = msg.may_see](const actor_kind* kind, const std::string& key) {
      return may_see({nullptr, kind, key});
    };
  auto& root = walk->supervisors.front().child;
  ++walk->by_kind[root.kind->name];
  if (!walk->parent && matches(root, walk->wanted))
    walk->add_root(root);
  if (msg.id)
    walk->at_end = [this, walk = std::weak_ptr<tree_walk>(walk), msg] {
      show_one(walk.lock(), msg);
    };
  else
    walk->at_end = [this, walk = std::weak_ptr<tree_walk>(walk), answer = msg.answer] {
      gather(walk.lock(), answer);
    };
  walk_on(walk);
}

void inspector_state::show_one(const walk_ptr& walk, const inspect& msg) {
  if (walk->rows.empty())
    return complete(msg.answer,
                    {ec::no_such_actor, "no actor has the id " + std::to_string(*msg.id)});
  auto& found = walk->rows.front();
  ask(found, !msg.may_see || found.child.kind->is_numerous,
      [this, answer = msg.answer](const actor_status& status) {
        json_writer out;
        write(out, status);
        complete(answer, {ec::none, out.take()});
      });
}

void inspector_state::ask_all(const std::vector<listed>& rows,
                              std::function<void(const std::vector<actor_status>&)> use) {
  struct report {
    std::vector<actor_status> rows;
    std::size_t missing;
    std::function<void(const std::vector<actor_status>&)> use;
  };
  if (rows.empty())
    return use({});
  auto gathered = std::make_shared<report>(
    report{std::vector<actor_status>(rows.size()), rows.size(), std::move(use)});
  for (std::size_t i = 0; i < rows.size(); ++i)
    ask(rows[i], false, [gathered, i](actor_status status) {
      gathered->rows[i] = std::move(status);
      if (--gathered->missing == 0)
        gathered->use(gathered->rows);
    });
}

/// Asks all actors of a search for their status, and writes the report after the last response.
void inspector_state::gather(const walk_ptr& walk, const ticket_ptr& answer) {
  ask_all(walk->rows, [this, walk, answer](const std::vector<actor_status>& rows) {
    json_writer out;
    out.begin_object().field("count", walk->matching).key("kinds").begin_object();
    for (auto& [kind, count] : walk->by_kind)
      out.field(kind, count);
    out.end_object().key("actors").begin_array();
    for (auto& row : rows)
      write(out, row);
    out.end_array().end_object();
    complete(answer, {ec::none, out.take()});
  });
}

void inspector_state::write(json_writer& out, const actor_status& x) const {
  out.begin_object()
    .field("id", x.id)
    .field("kind", x.kind)
    .field("key", x.key)
    .field("parent", x.parent)
    .field("summary", x.summary)
    .field("mailboxLength", x.mailbox_length)
    .field("messagesHandled", x.messages_handled)
    .field("restarts", x.restarts)
    .field("lastFailure", x.last_failure)
    .key("lastFailureAt");
  if (x.last_failure_at == never)
    out.null();
  else
    out.integer(to_ms(context->clock.wall(x.last_failure_at)));
  out.field("ageMs", x.age_ms);
  if (!x.details.empty())
    out.key("details").raw(x.details);
  out.end_object();
}

void inspector_state::on(const outline_actors& msg) {
  auto walk = begin_walk();
  walk->wanted.limit = SIZE_MAX;
  walk->wanted.in_brief = true;
  auto& root = walk->supervisors.front().child;
  ++walk->by_kind[root.kind->name];
  walk->add_root(root);
  walk->at_end = [this, walk = std::weak_ptr<tree_walk>(walk), msg] {
    show_outline(walk.lock(), msg);
  };
  walk_on(walk);
}

void inspector_state::show_outline(const walk_ptr& walk, const outline_actors& msg) {
  auto& rows = walk->rows;
  std::erase_if(
    rows, [&](const listed& x) { return x.child.kind->is_numerous && !msg.may_see(x.child); });
  std::set<std::uint64_t> known;
  for (auto& x : rows)
    known.insert(x.child.actor->id());
  for (auto& group : walk->groups)
    for (auto& x : msg.active)
      if (x.kind == group.kind && known.insert(x.actor->id()).second)
        rows.push_back({x, group.parent});
  ask_all(rows, [this, walk, answer = msg.answer](const std::vector<actor_status>& found) {
    complete(answer, {ec::none, outline(*walk, found)});
  });
}

/// @param found the status of each row
std::string inspector_state::outline(const tree_walk& walk,
                                     const std::vector<actor_status>& found) const {
  json_writer out;
  std::size_t count = 0;
  for (auto& [kind, members] : walk.by_kind)
    count += members;
  out.begin_object()
    .field("at", to_ms(context->clock.wall()))
    .field("count", count)
    .key("actors")
    .begin_array();
  std::vector<const actor_status*> members;
  for (std::size_t i = 0; i < found.size(); ++i)
    if (!walk.rows[i].child.kind->is_numerous)
      write(out, found[i]);
    else if (found[i].messages_handled > 0) // otherwise, it has ended since then
      members.push_back(&found[i]);
  for (auto* x : most_interesting(std::move(members), context->clock.steady()))
    write(out, *x);
  out.end_array().key("groups").begin_array();
  for (auto& x : walk.groups)
    out.begin_object()
      .field("parent", x.parent)
      .field("kind", x.kind->name)
      .field("count", x.count)
      .field("messagesHandled", handled_by_all(context->work, *x.kind))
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

caf::result<found_actor> inspector_state::on(const find_actor& msg) {
  auto walk = begin_walk();
  auto& root = walk->supervisors.front().child.actor;
  if (root->id() == msg.id)
    return found_actor{root};
  auto promise = self->make_response_promise<found_actor>();
  walk->wanted = {"", "", msg.id, 0, 1};
  walk->at_end = [promise, walk = std::weak_ptr<tree_walk>(walk)]() mutable {
    auto ended = walk.lock();
    auto& rows = ended->rows;
    promise.deliver(found_actor{rows.empty() ? nullptr : rows.front().child.actor});
  };
  walk_on(walk);
  return promise;
}

inspector_actor::behavior_type inspector(inspector_actor::stateful_pointer<inspector_state> self,
                                         node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
