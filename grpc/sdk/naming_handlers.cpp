// Naming over gRPC (Nacos `naming.remote.rpc.handler`).
#include "actors/cluster/readiness.hpp"
#include "actors/naming/commands.hpp"
#include "actors/tables/service_info.hpp"
#include "grpc/sdk/rpc_handler.hpp"
#include "protocol/nacos/dubbo_queries.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view instance_response = "InstanceResponse";
constexpr std::string_view batch_response = "BatchInstanceResponse";
constexpr std::string_view query_response = "QueryServiceResponse";
constexpr std::string_view subscribe_response = "SubscribeServiceResponse";
constexpr std::string_view list_response = "ServiceListResponse";
constexpr std::string_view register_type = "registerInstance";
constexpr std::string_view deregister_type = "deregisterInstance";
constexpr std::string_view batch_type = "batchRegisterInstance";

/// How Nacos words an exception that carries a code.
std::string exception_text(std::string_view text) {
  return "errCode: 400, errMsg: " + std::string(text) + " ";
}

[[noreturn]] void refuse_parameter(const rpc_call& call, std::string_view response_type,
                                   std::string_view complaint) {
  auto text = "Param check invalid:" + std::string(complaint);
  call.refuse(failure(response_type, rpc_error::invalid_parameter, text), text);
}

void check_names_of(const rpc_call& call, std::string_view response_type,
                    const named_request& request, std::string_view clusters = {}) {
  auto& node = call.context();
  if (auto complaint = check_clusters_size(clusters, node.options.limits.query_clusters_max))
    refuse_parameter(call, response_type, *complaint);
  checked_names names;
  names.namespace_id = request.namespace_id;
  names.group = request.group;
  names.service_name = request.service_name;
  names.clusters = clusters;
  if (auto complaint = node.checks.names(names))
    refuse_parameter(call, response_type, *complaint);
}

void require_service(const rpc_call& call, const named_request& request) {
  if (is_blank(request.service_name))
    call.refuse(500, "Param 'serviceName' is illegal, serviceName is blank");
}

/// @param legal whether lease terms and cluster name are checked
instance make_or_refuse_instance(const rpc_call& call, std::string_view response_type,
                                 instance_fields x, bool legal) {
  auto made = make_instance(std::move(x), call.context().checks, {.weight = false, .legal = legal});
  if (!made) {
    if (made.error().why == rejected::reason::illegal)
      call.refuse(400, exception_text(made.error().detail));
    refuse_parameter(call, response_type, made.error().detail);
  }
  return *std::move(made);
}

void choose_id(const rpc_call& call, instance& x) {
  auto& node = call.context();
  if (x.generator != id_generator::given
      && !set_instance_id(x, [&] { return node.naming.instance_ids.next(node.clock.wall()); }))
    call.refuse(500, "The InstanceIdGenerator type is not found ");
}

service_ref shared_service(const rpc_call& call, const named_request& request) {
  return call.context().naming.directory.shared_key(request.key());
}

/// The author of a change to the connection's own instances. As over HTTP, the history shows the
/// client's address only together with a user.
shared_text caller_with_user(const rpc_call& call) {
  if (call.user.empty())
    return {};
  return asked_by(call.user, call.client->info.client_ip);
}

/// The response to a write. It contains the `Type` of the request.
template <const std::string_view& Response, const std::string_view& Type>
rpc_reply write_answer(const outcome& done) {
  static const auto success = success_body("\"type\":\"" + std::string(Type) + "\"");
  if (done.ok())
    return {Response, success};
  if (done.code == ec::kind_conflict) {
    auto text = done.text;
    if (auto at = text.find("can't register"); Type == batch_type && at != text.npos)
      text.insert(at + std::string_view("can't ").size(), "batch ");
    return error_response(400, 400, exception_text(text));
  }
  auto code = done.code == ec::limit_reached ? rpc_error::over_threshold : rpc_error::server_error;
  return failure(Response, code, done.text);
}

ticket_ptr register_ticket(const rpc_call& call) {
  return call.later(write_answer<instance_response, register_type>);
}

ticket_ptr deregister_ticket(const rpc_call& call) {
  return call.later(write_answer<instance_response, deregister_type>);
}

/// Checks an InstanceRequest or a PersistentInstanceRequest and returns its instance, if any.
/// @param legal see `make_or_refuse_instance`
std::optional<instance> checked_instance(const rpc_call& call, instance_request& request,
                                         bool legal) {
  check_names_of(call, instance_response, request);
  std::optional<instance> x;
  if (request.instance)
    x = make_or_refuse_instance(call, instance_response, std::move(*request.instance), legal);
  require_service(call, request);
  if (request.type != register_type && request.type != deregister_type)
    call.refuse(400, "Unsupported request type " + shortened(request.type, 128));
  return x;
}

void instance_of_connection(const rpc_call& call, instance_request& request) {
  bool registers = request.type == register_type;
  auto x = checked_instance(call, request, registers);
  auto owner = call.client->actor.get();
  instance_list instances;
  if (x)
    instances.push_back(std::move(*x));
  if (!registers) {
    // As in Nacos, removes whatever the connection published for this service.
    caf::anon_send(owner, withdraw_instances{shared_service(call, request), deregister_ticket(call),
                                             caller_with_user(call), std::move(instances)});
    return;
  }
  if (instances.empty())
    call.refuse(400, "Instance can not be null.");
  choose_id(call, instances.front());
  caf::anon_send(owner, publish_instances{shared_service(call, request), std::move(instances),
                                          register_ticket(call), caller_with_user(call)});
}

void batch_of_connection(const rpc_call& call, instance_request& request) {
  check_names_of(call, batch_response, request);
  instance_list instances;
  if (request.batch)
    for (auto& x : *request.batch)
      instances.push_back(make_or_refuse_instance(call, batch_response, std::move(x), false));
  require_service(call, request);
  if (request.type != batch_type)
    call.refuse(400, "Unsupported request type " + shortened(request.type, 128));
  if (!request.batch)
    call.refuse(500, "instances can not be null");
  for (auto& x : instances)
    choose_id(call, x);
  caf::anon_send(call.client->actor.get(),
                 publish_instances{shared_service(call, request), std::move(instances),
                                   call.later(write_answer<batch_response, batch_type>),
                                   caller_with_user(call)});
}

void persistent_instance(const rpc_call& call, instance_request& request) {
  auto x = checked_instance(call, request, false);
  if (!x)
    call.refuse(500, "Instance can not be null.");
  x->ephemeral = false;
  change_cause cause{change_reason::request, asked_by(call.user, call.client->info.client_ip)};
  if (request.type == deregister_type) {
    naming::deregister_instance(call.context(), shared_service(call, request), *x, std::move(cause),
                                deregister_ticket(call));
    return;
  }
  choose_id(call, *x);
  naming::register_instance(call.context(), shared_service(call, request), std::move(*x),
                            std::move(cause), register_ticket(call));
}

/// Null if the client is no subscriber.
const subscriber* subscriber_in(const service_view* view, const connection& client) {
  if (!view || view->subscribed_connections == 0)
    return nullptr;
  auto found = view->subscribers.find(client_id{client.info.id, 0, client_kind::connection});
  return found ? found->get() : nullptr;
}

/// `"serviceInfo":{…}` of a service. @param view null if it doesn't exist
message_body list_of(const node_context& context, const connection& client,
                     const service_key_view& key, const service_view* view,
                     const instance_selection& wanted, std::int64_t cache_millis,
                     wall_time least_ref_time = {}) {
  if (!view || view->instances == 0)
    context.bridges.missing.note(key);
  auto* who = subscriber_in(view, client);
  if (!who)
    return list_for_grpc(view, key, wanted, cache_millis,
                         view ? least_ref_time : context.next_ref_time());
  // A subscriber gets the time of the last change, as it would ignore a push that seems older.
  list_id id;
  auto list = list_for_grpc(view, key, wanted, cache_millis, {}, &id);
  if (!wanted.healthy_only)
    who->confirm(wanted.clusters, id, context.clock.steady());
  return list;
}

/// Stands for a withheld list where an error would stop the start of an application.
message_body placeholder_list(const node_context& node, const service_key_view& key,
                              std::string_view clusters, const connection& client) {
  node.bridges.missing.note(key);
  if (auto* row = find_warm_up_caller(client.as_caller());
      row && row->gets == substitute::unnamed_list)
    return message_body(R"("serviceInfo":{"hosts":[]})");
  auto cache_millis = node.naming.metadata.switches()->default_push_cache_millis;
  return service_info_field({key, clusters, cache_millis, nullptr, 0, false, false});
}

void withhold_list(const rpc_call& call, const list_request& request, obstacle why) {
  auto& node = call.context();
  if (why == obstacle::warming_up || is_query_of_starting_dubbo(request.service_name))
    return call.reply(query_response, success_body(placeholder_list(
                                        node, request.key(), request.clusters, *call.client)));
  node.bridges.missing.note(request.key());
  call.reply(failure(query_response, rpc_error::over_threshold, withheld_list_text(why, node)));
}

void query_service(const rpc_call& call, const list_request& request) {
  check_names_of(call, query_response, request, request.clusters);
  auto& node = call.context();
  auto least_time = node.least_ref_time();
  auto view = node.naming.directory.find(request.key());
  auto cache_millis = node.naming.metadata.switches()->default_push_cache_millis;
  instance_selection wanted{request.clusters, request.healthy_only, true};
  bool is_slow = view && view->is_slow_to_render(wanted, cache_millis);
  if (is_slow)
    query_rounds::share(view, least_time, node.clock);
  if (auto why =
        why_withheld(node, call.client->as_caller(), request.key(), view.get(), request.clusters);
      why != obstacle::none)
    return withhold_list(call, request, why);
  if (is_slow && call.may_defer())
    return call.defer(rpc_error::over_threshold);
  call.reply(query_response, success_body(list_of(node, *call.client, request.key(), view.get(),
                                                  wanted, cache_millis, least_time)));
}

void subscribe_to_service(const rpc_call& call, list_request& request) {
  check_names_of(call, subscribe_response, request, request.clusters);
  require_service(call, request);
  auto service = shared_service(call, request);
  auto answer = call.later([context = call.env.api.context, service, client = call.client,
                            clusters = request.clusters](const outcome& done) -> rpc_reply {
    if (!done.ok())
      return failure(subscribe_response, rpc_error::over_threshold, done.text);
    auto view = context->naming.directory.find(service->view());
    auto why = why_withheld(*context, client->as_caller(), service->view(), view.get(), clusters);
    auto list = why != obstacle::none
                  ? placeholder_list(*context, service->view(), clusters, *client)
                  : list_of(*context, *client, service->view(), view.get(), {clusters, false, true},
                            context->naming.metadata.switches()->default_push_cache_millis);
    list.text.insert(0, "\"message\":\"success\",");
    return {subscribe_response, success_body(std::move(list))};
  });
  auto owner = call.client->actor.get();
  if (request.subscribe) {
    auto app = call.header("app");
    caf::anon_send(owner,
                   subscribe_service{std::move(service), std::move(request.clusters),
                                     app.empty() ? call.client->info.app : shortened(app, 128),
                                     std::move(answer)});
  } else {
    caf::anon_send(owner, unsubscribe_service{std::move(service), std::move(request.clusters),
                                              std::move(answer)});
  }
}

rpc_reply names_reply(const node_context& context, const service_list_request& request) {
  std::size_t total = 0;
  auto names =
    context.naming.directory.names(request.namespace_id, request.group,
                                   directory::page::of(request.page_no, request.page_size), total);
  json_writer out;
  out.begin_array();
  for (auto& name : names)
    out.string(name);
  out.end_array();
  return {list_response,
          success_body("\"count\":" + std::to_string(total) + ",\"serviceNames\":" + out.take())};
}

void list_services(const rpc_call& call, const service_list_request& request) {
  check_names_of(call, list_response, request);
  if (request.page_size < 0)
    call.refuse(500, "pageSize must not be negative");
  auto page = directory::page::of(request.page_no, request.page_size);
  if (call.may_defer()
      && call.context().naming.directory.is_long_page(request.namespace_id, request.group, page))
    return call.defer(rpc_error::server_error);
  call.reply(names_reply(call.context(), request));
}

} // namespace

void add_naming_handlers(rpc_handlers& table) {
  constexpr auto read = access_action::read;
  constexpr auto write = access_action::write;
  table.try_emplace("InstanceRequest", needs_naming, write, cost::small, instance_response,
                    rpc_steps<parse_instance_request, instance_of_connection>{});
  table.try_emplace("BatchInstanceRequest", needs_naming, write, cost::small, batch_response,
                    rpc_steps<parse_instance_request, batch_of_connection>{});
  table.try_emplace("PersistentInstanceRequest", needs_naming, write, cost::small,
                    instance_response, rpc_steps<parse_instance_request, persistent_instance>{});
  table.try_emplace("ServiceQueryRequest", needs_naming, read, cost::if_slow(cost::list),
                    query_response, rpc_steps<parse_list_request, query_service>{});
  table.try_emplace("SubscribeServiceRequest", needs_naming, read, cost::small, subscribe_response,
                    rpc_steps<parse_list_request, subscribe_to_service>{});
  table.try_emplace("ServiceListRequest", needs_naming, read, cost::if_slow(cost::scan),
                    list_response, rpc_steps<parse_service_list_request, list_services>{},
                    "\"count\":0");
}

} // namespace nacre
