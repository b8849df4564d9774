// /nacre/admin/limits: each limit of the node, its current use and its largest user.
#include <utility>

#include "actors/limit_figures.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"

namespace nacre {

namespace {

/// The largest user of a limited resource.
struct top_user {
  std::string name;
  std::int64_t use = 0;

  void consider(const std::string& other, std::int64_t its) {
    if (its > use) {
      name = other;
      use = its;
    }
  }
};

void write(json_writer& out, const limit_figures& x, const top_user& largest) {
  out.begin_object()
    .field("name", x.name)
    .field("key", x.key)
    .field("max", x.max)
    .field("use", x.use);
  if (x.peak)
    out.field("peak", *x.peak);
  if (x.refused)
    out.field("refused", *x.refused);
  if (x.drops_oldest)
    out.field("dropsOldest", true);
  if (!largest.name.empty())
    out.key("largest")
      .begin_object()
      .field("who", largest.name)
      .field("use", largest.use)
      .end_object();
  out.end_object();
}

void write(json_writer& out, const port_counters& x) {
  auto n = [](auto& number) { return static_cast<std::int64_t>(number.load()); };
  out.begin_object()
    .field("accepted", n(x.accepted))
    .field("floods", n(x.floods))
    .field("broken", n(x.broken))
    .field("late", n(x.late))
    .field("idle", n(x.idle))
    .field("stalled", n(x.stalled))
    .field("partialRefused", n(x.partial_refused))
    .field("answersUnasked", n(x.answers_unasked))
    .end_object();
}

/// The largest services by several measures, found in one pass over the directory.
struct largest_services {
  top_user instances, subscribers, stored;
};

largest_services find_largest(const node_context& node, const read_rights& rights) {
  largest_services x;
  std::vector<service_ref> with_stored;
  node.naming.directory.for_each_view([&](const service_view_ptr& view) {
    auto consider = [&](top_user& top, std::size_t use) {
      if (std::cmp_greater(use, top.use) && rights.may_read(view->key->view()))
        top = {view->key->full_name(), static_cast<std::int64_t>(use)};
    };
    consider(x.instances, view->instances);
    consider(x.subscribers, view->subscribers.size());
    if (view->metadata || view->overrides)
      with_stored.push_back(view->key);
  });
  for (const auto& service : with_stored)
    if (rights.may_read(service->view()))
      x.stored.consider(service->full_name(),
                        static_cast<std::int64_t>(node.naming.metadata.bytes_of(service->view())));
  return x;
}

top_user busiest_address(const node_context& node) {
  std::map<std::string, std::int64_t> counts;
  node.connections.table.for_each([&](const connection_ptr& x) { ++counts[x->info.remote_ip]; });
  top_user most;
  for (auto& [address, count] : counts)
    most.consider(address, count);
  return most;
}

top_user largest_user(const address_budget& x) {
  auto now = x.now();
  return {now.largest_user, static_cast<std::int64_t>(now.largest_use)};
}

/// By the name of the limit.
std::map<std::string_view, top_user> largest_users(const node_context& node,
                                                   const read_rights& rights) {
  auto services = find_largest(node, rights);
  std::map<std::string_view, top_user> all{{"instances", services.instances},
                                           {"subscribers", services.subscribers},
                                           {"bytes stored by operators", services.stored}};
  if (rights.may_read_all_namespaces()) // a client can belong to any of them
    all.insert({{"bytes of unsent responses", largest_user(node.memory.answers)},
                {"bytes of incomplete requests", largest_user(node.memory.bodies)},
                {"gRPC connections", busiest_address(node)}});
  return all;
}

std::optional<reply> show_limits(http_call& c) {
  auto& node = c.context();
  auto n = [](auto x) { return static_cast<std::int64_t>(x); };
  auto rights = rights_of(c);
  auto largest = largest_users(node, rights);
  json_writer out;
  out.begin_object().key("limits").begin_array();
  for (auto& x : limits_of(node))
    write(out, x, largest[x.name]);
  out.end_array()
    .field("descriptorsScarce", node.connections.descriptors_scarce.load())
    .key("grpcPort");
  write(out, node.connections.grpc_port);
  out.field("threadsHeld", n(node.runtime.stalls.count())).key("threadsHeldLately").begin_array();
  for (auto& x : node.runtime.stalls.recent())
    out.begin_object()
      .field("at", to_ms(x.at))
      .field("by", rights.may_read_all_namespaces() ? x.what : "") // paths contain names
      .field("ms", to_ms(x.lasted))
      .end_object();
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> limit_calls() {
  return {{http_method::get, "/nacre/admin/limits", main_api, show_limits, api_style::own,
           needs_login(reveals::permitted), cost::scan, "Each limit, its use and its peak"}};
}

} // namespace nacre
