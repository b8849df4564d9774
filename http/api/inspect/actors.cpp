// Calls that show what this node is doing: its actors, and the history of its services.
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/inspect/active_actors.hpp"
#include "http/server/internal_read.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::uint64_t actor_id(std::string_view text) {
  auto id = parse_int64(text);
  if (!id || *id < 0)
    refuse_parameter("the actor id must be a number");
  return static_cast<std::uint64_t>(*id);
}

inspect inspection_for(const http_call& c) {
  inspect request;
  request.may_see = visible_members(c);
  return request;
}

std::optional<reply> list_actors(http_call& c) {
  auto request = inspection_for(c);
  request.kind = c.optional("kind");
  std::ranges::replace(request.kind, '_', '-');
  request.key = c.optional("key");
  if (auto parent = c.optional("parent"); !parent.empty())
    request.parent = actor_id(parent);
  request.offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  request.limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 1'000), 0, 10'000));
  request.answer = c.later(report_or_error);
  caf::anon_send(c.context().work.inspector.get(), std::move(request));
  return std::nullopt;
}

/// All actors, whatever their number. Asks only a few of the services and connections.
std::optional<reply> show_tree(http_call& c) {
  outline_actors request;
  request.may_see = visible_members(c);
  request.active = active_actors(c.context(), request.may_see);
  request.answer = c.later(report_or_error);
  caf::anon_send(c.context().work.inspector.get(), std::move(request));
  return std::nullopt;
}

std::optional<reply> list_messages(http_call& c) {
  auto micros = [](auto x) { return std::chrono::ceil<std::chrono::microseconds>(x).count(); };
  auto& node = c.context();
  json_writer out;
  out.begin_object()
    .field("at", to_ms(node.clock.wall()))
    .field("uptimeMs", to_ms(node.clock.steady() - node.started.load()))
    .key("messages")
    .begin_array();
  for (auto& x : node.runtime.messages.totals()) {
    out.begin_object().field("kind", x.type->kind.name).field("message", x.type->name());
    if (x.type->event)
      out.field("event", x.type->event);
    out.field("count", x.count)
      .field("busyMicros", micros(x.busy))
      .field("slowestMicros", micros(x.slowest))
      .end_object();
  }
  out.end_array().end_object();
  return json_reply(out.take());
}

std::uint64_t id_at_end_of(std::string_view path) {
  return actor_id(path.substr(path.rfind('/') + 1));
}

std::optional<reply> show_actor(http_call& c) {
  auto request = inspection_for(c);
  request.id = id_at_end_of(c.request.uri);
  request.answer = c.later(report_or_error);
  caf::anon_send(c.context().work.inspector.get(), std::move(request));
  return std::nullopt;
}

std::optional<reply> order_restart(http_call& c) {
  auto path = c.request.uri;
  auto id = id_at_end_of(path.substr(0, path.rfind("/restart")));
  bool is_relayed = c.internal() && c.internal()->is_relayed;
  caf::anon_send(c.context().work.inspector.get(),
                 restart_actor{id, is_relayed, c.later(report_or_error)});
  return std::nullopt;
}

/// The value of `why`. Programs compare it, so it keeps old words where `to_string` has better
/// ones.
std::string_view code_of(change_reason x) {
  switch (x) {
    case change_reason::beats_stopped:
      return "beats stopped";
    case change_reason::peer_lost:
      return "peer lost";
    case change_reason::persistent_agreed:
      return "a persistent instance was agreed on";
    default:
      return to_string(x);
  }
}

void write(json_writer& out, const change_event& x) {
  out.begin_object()
    .field("at", to_ms(x.at))
    .field("what", to_string(x.what))
    .field("why", code_of(x.why))
    .field("reason", to_string(x.why))
    .field("client", x.who ? x.who->client.to_string() : std::string());
  if (x.what == change_kind::cluster_changed) {
    out.field("cluster", x.about);
  } else if (auto instances = instances_of(x); !instances.empty()) {
    out.key("instances").begin_array();
    for (auto address : split(instances, ','))
      out.string(address);
    out.end_array();
  }
  if (!x.by.empty())
    out.field("by", x.by.str());
  out.end_object();
}

std::optional<reply> show_history(http_call& c) {
  auto service = service_in_path(c);
  json_writer out;
  out.begin_object()
    .field("namespaceId", service->namespace_id)
    .field("service", service->grouped_name())
    .key("events")
    .begin_array();
  for (auto& x : c.context().naming.history.events(service->view()))
    write(out, x);
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> actor_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/actors", main_api, list_actors, own, needs_login(reveals::permitted),
     cost::report, "Actors of this node"},
    {get, "/nacre/admin/actors/*", main_api, show_actor, own, needs_login(reveals::permitted),
     cost::report, "One actor, with its details",
     call_details{.shown_as = "/nacre/admin/actors/{id}"}},
    {post, "/nacre/admin/actors/*/restart", user_api, order_restart, own, needs_admin, cost::report,
     "Makes an actor fail, so that its supervisor restarts it",
     call_details{.for_any_node = true, .shown_as = "/nacre/admin/actors/{id}/restart"}},
    {get, "/nacre/admin/actors/tree", main_api, show_tree, own, needs_login(reveals::permitted),
     cost::report, "All actors of this node at a glance, with totals for services and connections"},
    {get, "/nacre/admin/actors/messages", main_api, list_messages, own,
     needs_login(reveals::nothing), cost::small,
     "Count and time of each type of message, by kind of actor"},
    {get, "/nacre/admin/services/*/history", main_api, show_history, own, needs_naming, cost::small,
     "Recent changes of a service, with their causes",
     call_details{.service = service_in_path,
                  .shown_as = "/nacre/admin/services/{group@@name}/history"}},
  };
}

} // namespace nacre
