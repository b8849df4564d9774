// /nacre/admin/drain: takes this node out of service before it is stopped, and back.
#include "actors/cluster/cluster_context.hpp"
#include "actors/connections/draining.hpp"
#include "http/api/api_topics.hpp"

namespace nacre {

namespace {

std::optional<reply> show_progress(http_call& c) {
  auto& node = c.context();
  auto since = node.draining_since.load();
  auto [awaited, blocked_by, obstacles] = progress_of_drain(node);
  json_writer out;
  out.begin_object().field("node", c.own_address()).field("draining", since != never);
  if (since != never)
    out.field("since", to_ms(node.clock.wall(since)));
  out.field("clients", node.connections.table.size()).key("waitsFor").begin_array();
  for (auto& x : awaited)
    out.string(x);
  out.end_array().field("blockedBy", blocked_by).key("silentNodes").begin_array();
  if (auto view = node.cluster ? node.cluster->now() : nullptr)
    for (auto& x : view->members())
      if (x.address != view->self() && !x.is_connected())
        out.string(x.address);
  auto& certificate = node.connections.cluster_port.certificate;
  out.end_array().field("certificateInvalid",
                        certificate.is_invalid(to_ms(node.clock.wall()) / 1'000));
  write_obstacles(out, obstacles);
  out.field("canStop", since != never && awaited.empty()).end_object();
  return json_reply(out.take());
}

std::optional<reply> drain(http_call& c) {
  auto problem = start_draining(c.context(), c.form_bool_or("force", false));
  if (problem.empty())
    return show_progress(c);
  json_writer out;
  out.begin_object()
    .field("error", problem + "; to drain it anyway, use --force, or force=true over HTTP")
    .end_object();
  auto x = json_reply(out.take());
  x.status = 409;
  return x;
}

std::optional<reply> undo(http_call& c) {
  stop_draining(c.context(), "as an operator wants");
  return show_progress(c);
}

} // namespace

std::vector<api_call> drain_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/drain", main_api, show_progress, own, needs_login(reveals::nothing),
     cost::small, "What a drained node waits for until it can be stopped"},
    {post, "/nacre/admin/drain", main_api, drain, own, needs_admin, cost::small,
     "Takes this node out of service", call_details{.for_any_node = true}},
    {del, "/nacre/admin/drain", main_api, undo, own, needs_admin, cost::small,
     "Puts this node back into service", call_details{.for_any_node = true}},
  };
}

} // namespace nacre
