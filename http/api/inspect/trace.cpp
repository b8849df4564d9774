// The call that shows how the changes of a service went through the actors, and which subscribers
// have its current list.
#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/inspect/departures.hpp"
#include "http/api/inspect/trace_join.hpp"
#include "http/server/internal_read.hpp"
#include "http/server/relay.hpp"

namespace nacre {

namespace {

constexpr std::int32_t traced_steps_max = 1'000;
constexpr std::int32_t traced_changes_max = 200;
constexpr std::size_t traced_subscribers_max = 20'000;

void write_subject(json_writer& out, const trace_step& x) {
  auto client = x.client.str() + (x.has_port ? ':' + std::to_string(x.port) : "");
  if (!client.empty())
    out.field("client", client);
  if (x.what)
    out.field("what", to_string(*x.what)).field("reason", to_string(x.why));
  if (!x.instance.empty())
    out.field("instance", x.instance.str()).field("instances", x.count);
  else if (x.what && x.has_port)
    out.field("instance", client).field("instances", 1);
}

void write_step(json_writer& out, const trace_step& x) {
  out.begin_object()
    .field("atMicros", x.at.count())
    .field("actor", x.type->actor)
    .field("event", x.type->event)
    .field("action", to_string(x.type->action));
  write_subject(out, x);
  if (!x.peer.empty())
    out.field("peer", x.peer.str());
  if (x.type->action == step_action::pushed)
    out.field("subscribers", x.count);
  if (x.type->action == step_action::loaded)
    out.field("what", "snapshot loaded").field("records", x.count);
  // A text, because a version has more digits than JavaScript keeps.
  if (x.change.state)
    out.field("version", std::to_string(x.change.number))
      .field("state", to_string(*x.change.state));
  else if (x.change.number != 0)
    out.field("commit", x.change.number);
  if (x.list != wall_time())
    out.field("list", to_ms(x.list));
  out.end_object();
}

void write_steps(json_writer& out, const node_context& node, const service_key& service,
                 std::size_t limit) {
  auto found = node.naming.trace.find(service, limit);
  auto lost_until = wall_time(std::chrono::ceil<milliseconds>(found.lost_until));
  out.field("completeSince", to_ms(std::max(lost_until, node.clock.wall(node.started))))
    .key("steps")
    .begin_array();
  for (auto& x : found.steps)
    write_step(out, x);
  out.end_array();
}

void write_offline(json_writer& out, const override_table_ptr& overrides) {
  out.key("offline").begin_array();
  if (overrides)
    for (auto& [id, x] : *overrides)
      if (!x->enabled)
        out.begin_object().field("instance", id).field("setAt", x->set_ms).end_object();
  out.end_array();
}

/// The confirmation state of one list, or of all lists of a subscriber.
struct list_standing {
  bool is_current = true;
  bool has_acknowledged = true;
  /// The lowest confirmed revision, or 0 while a new list is unconfirmed.
  std::uint32_t revision = UINT32_MAX;
};

struct subscriber_standing : list_standing {
  const subscriber* who = nullptr;
  bool has_empty_list = false;
  /// In the order of its `clusters`.
  std::vector<list_standing> lists;
};

/// The late ones first.
std::vector<subscriber_standing> standings_in(const service_view& view) {
  struct current_list {
    std::uint32_t digest = 0;
    bool is_empty = false;
  };
  std::map<std::string_view, current_list> lists;
  std::vector<subscriber_standing> all;
  view.subscribers.for_each([&](const subscriber_ptr& who) {
    auto& x = all.emplace_back();
    x.who = who.get();
    for (std::size_t i = 0; i < who->clusters.size(); ++i) {
      auto& clusters = who->clusters[i];
      auto& list = lists[clusters];
      if (list.digest == 0)
        list = {view.hosts_of({clusters})->digest(), static_cast<bool>(view.loss_of(clusters))};
      auto receipt = who->receipts.confirmed(i);
      list_standing one{receipt.digest == list.digest, static_cast<bool>(receipt.is_acknowledged),
                        receipt.digest == 0 ? 0 : receipt.revision};
      x.lists.push_back(one);
      x.is_current = x.is_current && one.is_current;
      x.has_acknowledged = x.has_acknowledged && one.has_acknowledged;
      x.revision = std::min(x.revision, one.revision);
      x.has_empty_list = x.has_empty_list || list.is_empty;
    }
  });
  std::ranges::stable_sort(all, {}, &list_standing::is_current);
  return all;
}

void write_list_standing(json_writer& out, const list_standing& x) {
  out.field("current", x.is_current)
    .field("acknowledged", x.has_acknowledged)
    .field("revision", x.revision);
}

/// A client that polls may have each of its lists from another node.
void write_polled_lists(json_writer& out, const subscriber_standing& x) {
  auto& clusters = x.who->clusters;
  if (is_connection(x.who->lease->client.kind) || (clusters.size() == 1 && clusters[0].empty()))
    return;
  out.key("lists").begin_array();
  for (std::size_t i = 0; i < x.lists.size(); ++i) {
    out.begin_object().field("clusters", clusters[i]);
    write_list_standing(out, x.lists[i]);
    out.end_object();
  }
  out.end_array();
}

void write_standing(json_writer& out, const subscriber_standing& x, const node_clock& clock) {
  auto& who = *x.who;
  out.begin_object()
    .field("client", who.lease->client.to_string())
    .field("address", who.address())
    .field("protocol", is_connection(who.lease->client.kind) ? "gRPC" : "UDP")
    .field("app", who.app.str())
    .field("agent", who.agent.str());
  write_list_standing(out, x);
  write_polled_lists(out, x);
  out.key("confirmedAt");
  auto confirmed = who.receipts.confirmed_at();
  confirmed ? out.integer(to_ms(clock.wall(*confirmed))) : out.null();
  if (auto now = clock.steady(); !x.is_current)
    out.field("lateMs", to_ms(now - who.receipts.due_since().value_or(now)));
  if (x.has_empty_list)
    out.field("emptyList", true);
  out.end_object();
}

/// Equal on all nodes once Distro has replicated the last change.
std::uint32_t ephemeral_digest(const service_view& view) {
  std::set<std::uint32_t> all; // two connections may publish the same instance
  view.publications.for_each([&](const publication_ptr& published) {
    for (auto& x : published->instances) {
      auto text = x.metadata_id() + ' ' + std::to_string(x.weight) + (x.healthy ? 'h' : '-')
                  + (x.enabled ? 'e' : '-');
      for (auto& [key, value] : x.metadata.map())
        text.append(key).append(value);
      if (x.ephemeral)
        all.insert(static_cast<std::uint32_t>(std::hash<std::string>()(text)));
    }
  });
  return std::accumulate(all.begin(), all.end(), std::uint32_t{0});
}

std::string trace_of_node(const http_call& c, const service_key& service, std::size_t limit) {
  auto& node = c.context();
  auto view = node.naming.directory.find(service.view());
  json_writer out;
  out.begin_object()
    .field("namespaceId", service.namespace_id)
    .field("service", service.grouped_name())
    .field("at", to_ms(node.clock.wall()))
    .field("commit", node.store.is_shown ? node.store.published_index.load() : 0)
    .field("exists", view != nullptr)
    .field("revision", view ? static_cast<std::uint32_t>(view->revision) : 0);
  if (read_flag(c, "joined")) // only for the node that joins the parts
    out.field("digest", view ? ephemeral_digest(*view) : 0)
      .field("changedAt", view ? to_ms(view->changed_at) : 0)
      .field("commonTime", to_ms(node.next_ref_time()));
  write_steps(out, node, service, limit);
  write_offline(out, view ? view->overrides : node.naming.metadata.overrides(service.view()));
  auto standings = view ? standings_in(*view) : std::vector<subscriber_standing>();
  out.field("subscriberCount", standings.size()).key("subscribers").begin_array();
  for (std::size_t i = 0; i < std::min(standings.size(), traced_subscribers_max); ++i)
    write_standing(out, standings[i], node.clock);
  out.end_array();
  write_departures(out, node, c.own_address());
  out.end_object();
  return out.take();
}

/// The nodes get the same parameters when they are asked for their parts.
bool joins_traces(const http_call& c) {
  return read_flag(c, "joined") && !(c.internal() && c.internal()->is_relayed);
}

call_cost cost_of_trace(const http_call& c) { return joins_traces(c) ? cost::survey : cost::scan; }

std::optional<reply> show_trace(http_call& c) {
  auto service = service_in_path(c);
  auto limit = [&](std::int32_t usual, std::int32_t max) {
    return static_cast<std::size_t>(std::clamp(c.int_or("limit", usual), 0, max));
  };
  if (!read_flag(c, "joined"))
    return json_reply(trace_of_node(c, *service, limit(traced_steps_max, traced_steps_max)));
  if (!joins_traces(c))
    return json_reply(trace_of_node(c, *service, traced_steps_max));
  auto changes = limit(10, traced_changes_max);
  auto answer = c.later(report_or_error);
  ask_all_in_queue(c, {}, answer,
                   [service, changes, answer](const std::vector<node_answer>& parts) {
                     complete(answer, {ec::none, join_traces(*service, parts, changes)});
                   });
  return std::nullopt;
}

} // namespace

std::vector<api_call> trace_calls() {
  return {
    {http_method::get, "/nacre/admin/services/*/trace", main_api, show_trace, api_style::own,
     needs_naming, cost_of_trace,
     "How recent changes went through the actors, and which subscribers have the current list",
     call_details{.service = service_in_path,
                  .shown_as = "/nacre/admin/services/{group@@name}/trace"}},
  };
}

} // namespace nacre
