#include "grpc/sdk/request_service.hpp"

#include <set>

#include "actors/cluster/readiness.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/naming_response.hpp"

namespace nacre {

namespace {

/// Requests between Nacos nodes, which the SDK port rejects (Nacos `RequestFilters`).
const std::set<std::string_view> cluster_only{"ServerLoaderInfoRequest", "ServerReloadRequest",
                                              "DistroDataRequest", "MemberReportRequest",
                                              "ConfigChangeClusterSyncRequest"};

/// Maximum number and size of requests that wait for the setup of their connection.
constexpr int held_max = 10'000;
constexpr std::size_t held_bytes_max = 16 * 1024;

rpc_reply unregistered() {
  return error_response(500, rpc_error::unregistered, "Connection is unregistered.");
}

/// The request for the id of a connection. It has no handler, because connections without a setup
/// may send it too.
constexpr std::string_view server_check_request = "ServerCheckRequest";

rpc_handlers all_handlers() {
  rpc_handlers table;
  add_core_handlers(table);
  add_naming_handlers(table);
  add_config_handlers(table);
  add_watch_handlers(table);
  add_ai_handlers(table);
  return table;
}

} // namespace

std::vector<std::string_view> rpc_request_types() {
  std::vector<std::string_view> types{server_check_request};
  for (auto& [type, handler] : all_handlers())
    types.push_back(type);
  return types;
}

/// A request whose sender has sent a password. It is handled again when the password is checked.
struct request_service::waiting_request final : posted {
  waiting_request(request_service& owner, const rpc_handler& h, client_channel_ptr x,
                  const wire::Payload& payload, unary_answer_ptr to, address_budget::share bytes)
    : service(owner),
      context(owner.env_.api.context),
      handler(h),
      from(std::move(x)),
      in(payload),
      answer(std::move(to)),
      share(std::move(bytes)) {}

  void on_posted() override { service.invoke(handler, from, in, answer); }

  request_service& service;
  /// Must outlive `share`.
  const node_context_ptr context;
  const rpc_handler& handler;
  const client_channel_ptr from;
  const wire::Payload in;
  const unary_answer_ptr answer;
  const address_budget::share share;
};

/// Takes the result of the check to the thread of the connection.
class request_service::password_ticket final : public ticket {
public:
  explicit password_ticket(std::shared_ptr<waiting_request> x) : request_(std::move(x)) {}
  ~password_ticket() override { complete_if_dropped(); }

private:
  void deliver(outcome result) override {
    if (result.ok() || result.code == ec::login_refused) // now `authenticate` knows the password
      request_->from->inbox()->post(request_);
    else
      request_->answer->send(error_response(503, rpc_error::over_threshold, result.text));
  }

  const std::shared_ptr<waiting_request> request_;
};

request_service::request_service(grpc_environment& env) : env_(env), handlers_(all_handlers()) {}

std::shared_ptr<const void>
request_service::share_for_answer(const client_channel& to, const message_body& body,
                                  bool takes_gzip, address_budget::waiter* otherwise) const {
  address_budget::amount bytes = body.text.size() + body.rest.size();
  if (body.shared)
    bytes = {bytes.own,
             (takes_gzip && body.is_deflated() ? body.shared->deflated : body.shared)->text};
  auto share =
    env_.api.context->memory.answers.take(to.ip(), bytes, std::to_string(to.port()), otherwise);
  return share ? std::make_shared<address_budget::share>(std::move(share)) : nullptr;
}

/// Checks in the same order as Nacos (`GrpcRequestAcceptor`).
void request_service::handle(const client_channel_ptr& from, const wire::Payload& in,
                             const unary_answer_ptr& answer) {
  auto& type = type_of(in);
  if (cluster_only.contains(type))
    return answer->send(
      error_response(500, rpc_error::bad_gateway, " invoke " + type + " from sdk is forbidden"));
  // An application that starts has no copies of its configurations, and should use another node.
  bool is_new_client = type == server_check_request;
  auto& node = *env_.api.context;
  if (is_new_client
        ? why_no_connections(node, from->ip()) != obstacle::none || node.store.loads_contents
        : why_not_serving(node) != obstacle::none)
    return answer->send(
      error_response(500, rpc_error::starting, "Server is starting,please try later."));
  if (is_new_client) {
    answer->request_type = server_check_request;
    return answer->send(server_check(*from));
  }
  auto handler = handlers_.find(type);
  if (handler == handlers_.end())
    return answer->send(error_response(500, rpc_error::no_handler, "RequestHandler Not Found"));
  answer->request_type = handler->first;
  if (client_of(*from, type))
    return invoke(handler->second, from, in, answer);
  if (!from->is_expected())
    return refuse_unknown(type, answer);
  hold(from, handler->second, in, answer);
}

/// A client that moves to another node may still send requests here, and would report a refusal to
/// its user. Only its health checks must fail, so that it notices that its stream has ended.
const connection_ptr& request_service::client_of(const client_channel& from,
                                                 const std::string& type) const {
  static const connection_ptr none;
  if (from.live())
    return from.live();
  auto& moved = from.moved();
  bool is_known = moved && env_.api.context->connections.table.find(moved->info.id);
  return is_known && type != "HealthCheckRequest" ? moved : none;
}

rpc_reply request_service::server_check(client_channel& from) {
  return {"ServerCheckResponse", success_body(json_field("connectionId", from.id())
                                              + ",\"supportAbilityNegotiation\":true")};
}

/// Answers a connection without a setup, for example when a gRPC library has reconnected after a
/// restart of this node. Health checks must fail: some SDKs take any 3xx response for healthy and
/// would never receive pushes again.
void request_service::refuse_unknown(const std::string& type, const unary_answer_ptr& answer) {
  if (type == "HealthCheckRequest")
    return answer->fail(status_code::unavailable, "connection is unregistered");
  answer->send(unregistered());
}

void request_service::invoke(const rpc_handler& handler, const client_channel_ptr& from,
                             const wire::Payload& in, const unary_answer_ptr& answer) {
  auto client = client_of(*from, type_of(in));
  if (!client)
    return answer->send(unregistered());
  client->active = env_.api.context->clock.steady();
  rpc_call call(env_, client, in, answer);
  work_timer timer;
  try {
    handler.handle(call);
  } catch (const refused_call&) { // already answered
  } catch (const unchecked_login& login) {
    check_password(login, handler, from, in, answer);
  } catch (const unreadable_request& unreadable) {
    answer->send(error_response(500, rpc_error::bad_gateway,
                                "errCode: 101, errMsg: Nacos deserialize failed.  "
                                  + std::string(unreadable.reason)));
  } catch (const std::exception& failure) {
    logs::api.error("request-failed {}: {}", loggable(type_of(in), 64), failure.what());
    answer->send(error_response(500, rpc_error::server_error, "server error"));
  }
  auto& node = *env_.api.context;
  if (timer.is_stall())
    node.runtime.stalls.note(loggable(type_of(in), 64), timer.elapsed(), node.clock.wall());
}

/// Waits for the setup, because clients send their first request after a fixed time, even if the
/// setup is still under way.
void request_service::hold(const client_channel_ptr& from, const rpc_handler& handler,
                           const wire::Payload& in, const unary_answer_ptr& answer) {
  if (in.ByteSizeLong() > held_bytes_max || held_ >= held_max)
    return answer->send(unregistered());
  ++held_;
  auto kept = std::make_shared<const wire::Payload>(in);
  from->when_set_up(env_.api.context->options.connections.setup_patience,
                    [this, channel = from.get(), &handler, kept, answer] {
                      --held_;
                      invoke(handler, channel->shared_from_this(), *kept, answer);
                    });
}

void request_service::check_password(const unchecked_login& login, const rpc_handler& handler,
                                     const client_channel_ptr& from, const wire::Payload& in,
                                     const unary_answer_ptr& answer) {
  auto& node = *env_.api.context;
  auto share = node.memory.bodies.take(from->ip(), in.ByteSizeLong(), std::to_string(from->port()));
  if (!share)
    return answer->send(error_response(503, rpc_error::over_threshold,
                                       "too many requests wait for a password check"));
  auto request =
    std::make_shared<waiting_request>(*this, handler, from, in, answer, std::move(share));
  request_check(node, login.login.get(), from->ip(),
                std::make_shared<password_ticket>(std::move(request)));
}

} // namespace nacre
