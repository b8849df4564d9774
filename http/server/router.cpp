#include "http/server/router.hpp"

#include "actors/access/remote_callers.hpp"
#include "actors/tables/missing_content.hpp"
#include "config/config_error.hpp"
#include "http/server/audit.hpp"
#include "http/server/compression.hpp"
#include "http/server/delayed_errors.hpp"
#include "http/server/filters.hpp"
#include "http/server/kept_request.hpp"
#include "http/server/live_reads.hpp"
#include "http/server/missing_calls.hpp"
#include "http/server/observe_caller.hpp"
#include "http/server/relay.hpp"
#include "http/server/request_body.hpp"
#include "http/server/web_pages.hpp"
#include "logging/logs.hpp"
#include "protocol/ai/error.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view not_found_page =
  "<!doctype html><html lang=\"en\"><head><title>HTTP Status 404 – Not Found</title></head>"
  "<body><h1>HTTP Status 404 – Not Found</h1></body></html>";

/// @param path without the context path. Nothing if the request is outside of it
reply not_found(const http_call& c, std::optional<std::string_view> path) {
  if (auto missing = path ? answer_missing_call(*path) : std::nullopt)
    return std::move(*missing);
  if (path)
    return container_error(404, "No message available", c.request.uri);
  reply x;
  x.status = 404;
  x.content_type = "text/html;charset=utf-8";
  x.shared[0] = not_found_page;
  return x;
}

/// 405 with the methods that the path supports (RFC 9110 §15.5.6).
reply method_not_allowed(const http_request& request, const path_calls& found) {
  auto x = container_error(
    405, "Method '" + std::string(request.method_name) + "' is not supported.", request.uri);
  x.more_headers = "Allow: ";
  std::string_view separator;
  for (auto method : {http_method::get, http_method::head, http_method::post, http_method::put,
                      http_method::del, http_method::patch})
    if (found.of(method)) {
      x.more_headers.append(separator).append(name_of(method));
      separator = ", ";
    }
  x.more_headers += "\r\n";
  return x;
}

reply refuse_indirect_caller(const http_call& c) {
  note_remote_caller(c.context(),
                     printable(c.source_ip()) + " with the host " + in_quotes(c.request.host));
  return text_error(503, only_own_machine_text());
}

bool is_naming_v1(std::string_view path) { return path.starts_with("/v1/ns/") || path == "/v1/ns"; }

bool is_same(const credentials& a, const credentials& b) {
  return a.token == b.token && a.user == b.user && a.password == b.password;
}

bool wants_confirmation(const http_call& c) {
  return c.row->more.is_confirmed
         || (is_read(c.request.method) && c.optional("consistency") == "linearizable");
}

std::optional<reply> run_handler(http_call& c) {
  parameters::watch reads(c.params, c.row);
  return c.row->handle(c);
}

call_cost cost_of(const http_call& c, bool is_for_other_node) {
  if (is_for_other_node)
    return cost::survey; // the nodes that answer apply the row's cost
  auto x = c.row->costs.of(c);
  // The asking node holds a slot for this request. If it needed another one here, two nodes could
  // wait for each other.
  bool has_slot = x.queue == queue_kind::survey && c.internal() && c.internal()->is_relayed;
  return has_slot ? cost::small : x;
}

/// Uses the row's path, because all users can see stalls and a request's path can contain anything.
std::string name_for_stall(const http_call& c) {
  if (!c.row)
    return "an unknown call";
  auto path = c.row->shown_path();
  return std::string(name_of(c.row->method)) + ' '
         + (path.starts_with("/nacre/") ? "" : c.context().options.http.context_path)
         + std::string(path);
}

} // namespace

/// A request that an actor has to prepare. Afterwards, it is handled like any other.
class router::waiting_request : public ticket {
public:
  /// @param then the steps that will be done
  /// @param memory of the copied request
  /// @param audit records it if the preparation fails
  waiting_request(const router& owner, const http_call& c, detours then,
                  address_budget::share memory, audited_call audit = {})
    : owner_(owner),
      request_(std::make_shared<const kept_request>(c.request)),
      speaks_(c.speaks),
      sink_(c.sink()),
      memory_(std::move(memory)),
      then_(then),
      audit_(std::move(audit)) {}
  ~waiting_request() override { complete_if_dropped(); }

private:
  void deliver(outcome result) override {
    if (result.code == ec::login_refused) {
      then_.login = login_result::wrong;
    } else if (!result.ok()) {
      audit_.finish(result);
      return sink_->post(done_reply(speaks_, result));
    }
    memory_ = {}; // a handler that keeps a copy of the request reserves it again
    // Handle the request on the connection's thread, not in the actor.
    sink_->run_there([&owner = owner_, request = request_, sink = sink_, then = then_] {
      owner.resume(request->get(), sink, then);
    });
  }

  const router& owner_;
  const std::shared_ptr<const kept_request> request_;
  const dialect speaks_;
  const std::shared_ptr<reply_sink> sink_;
  address_budget::share memory_;
  detours then_;
  audited_call audit_;
};

router::router(api_environment environment, api_table calls, std::vector<std::string> context_paths,
               access_scope port)
  : env_(std::move(environment)),
    port_(port),
    calls_(std::move(calls)),
    context_paths_(std::move(context_paths)),
    live_(std::make_shared<live_reads>(env_.context)) {
  for (auto& x : console_file_calls(env_))
    calls_.add(x);
}

router::router(api_environment environment, void (*more)(api_table&))
  : router(environment, api_table(all_calls()), {environment.context->options.http.context_path},
           main_api) {
  if (more)
    more(calls_);
}

router router::for_console(api_environment environment) {
  std::vector<std::string> paths = {"/nacos",
                                    environment.context->options.http.console_context_path};
  // The longer one first, because it may be below the other.
  if (paths[1].size() > paths[0].size())
    std::swap(paths[0], paths[1]);
  return {environment, api_table(console_calls()), std::move(paths), console_api};
}

std::optional<reply> router::enqueue(const http_call& c, detours made, queue_kind queue) const {
  auto job = [this, made, sink = c.sink(), speaks = c.speaks, since = c.context().clock.steady(),
              kept = std::make_shared<kept_request>(c.request)](const work_slot& slot) {
    if (env_.context->clock.steady() - since > queue_backlog && sink->client_has_left())
      sink->post(done_reply(speaks, {ec::unavailable, "the client has closed its connection"}));
    else
      resume(kept->get(), sink, made, &slot);
  };
  if (auto taken = env_.enqueue(queue, c.request.remote_ip, c.request.size(), job); !taken.ok())
    return done_reply(c.speaks, taken);
  return std::nullopt;
}

std::optional<reply> router::confirm(http_call& c, detours made, bool audits_failure) const {
  auto memory = bodies().take(c.request.remote_ip, c.request.size());
  if (!memory)
    return done_reply(c.speaks, {ec::unavailable, "too many requests wait for a confirmation"});
  made.confirmed = true;
  if (audits_failure)
    c.audit = audited::everything;
  auto audit = audits_failure ? audited_request(c) : audited_call();
  caf::anon_send(env_.context->store.raft.get(),
                 confirm_reads{std::make_shared<waiting_request>(*this, c, made, std::move(memory),
                                                                 std::move(audit))});
  return std::nullopt;
}

std::optional<reply> router::call(http_call& c, const api_call& found, detours made) const {
  bool is_relayed = found.style == api_style::own && names_other_node(c);
  if (found.more.direct && (is_relayed || c.internal()))
    return own_error(400, "this call only answers requests that are sent to the node itself");
  if (is_relayed)
    made.confirmed = true; // the nodes that answer take this step
  if (!made.confirmed && found.can_be_confirmed() && wants_confirmation(c))
    return confirm(c, made, found.more.is_confirmed);
  auto costs = c.slot || !env_.queues ? cost::small : cost_of(c, is_relayed);
  if (costs.always_waits)
    return enqueue(c, made, costs.queue);
  c.may_defer = costs.queue != queue_kind::none;
  // Strangers must not add entries that count as changes.
  if (c.audit != audited::nothing && !c.internal() && found.needs.what != protection::kind::open)
    c.audit = audited::everything;
  try {
    auto answer = is_relayed ? relay(c) : run_handler(c);
    return answer ? std::move(answer) : c.end();
  } catch (const deferred_call&) {
    return enqueue(c, made, costs.queue);
  } catch (const ai::not_in_memory&) {
    return enqueue(c, made, costs.queue);
  } catch (const ai::error& x) {
    if (x.status == 404)
      require_current_data(c);
    throw refusal{
      explained_error(static_cast<unsigned>(x.status), static_cast<result_code>(x.code), x.text)};
  } catch (const missing_content& lacking) {
    c.refuse(result_code::resource_conflict, lacking.what(), 409);
  }
}

std::optional<reply> router::check_password(const http_call& c, const credentials& login,
                                            detours made) const {
  auto memory = bodies().take(c.request.remote_ip, c.request.size());
  if (!memory)
    return done_reply(c.speaks, {ec::unavailable, "too many requests wait for a password check"});
  made.login = login_result::right;
  request_check(*env_.context, login, std::string(c.request.remote_ip),
                std::make_shared<waiting_request>(*this, c, made, std::move(memory)));
  return std::nullopt;
}

std::optional<reply> router::check_and_call(http_call& c, const api_call& found,
                                            detours made) const {
  c.more_headers = found.more.headers;
  c.audit = audited_before_handler(c.request, found.needs);
  if (!is_read(c.request.method))
    if (auto refused = refuse_foreign_page(c.request, c.context().options.http.allowed_origins))
      return refused;
  bool is_open = found.needs.what == protection::kind::open;
  if (found.needs.depends_on_caller() && is_protected(c, found)) {
    auto login = login_of(c, found);
    auto who = sender_of(c, login, made.login);
    if (who.what == authenticated::state::unchecked)
      return check_password(c, login, made);
    if (auto refused = check_access(c, found, login, who))
      return refused;
  } else if (!is_open) {
    observe_open(c, found);
  }
  if (found.style != api_style::own)
    if (auto refused = check_parameters(c, found))
      return refused;
  return call(c, found, made);
}

std::optional<reply> router::filter_and_call(http_call& c, std::string_view path,
                                             detours made) const {
  if (is_naming_v1(path)) {
    if (auto refused = revise_traffic(c))
      return refused;
    if (auto refused = read_service_name(c))
      return refused;
  }
  if (auto refused = find_row(c, path))
    return refused;
  // "There is no such configuration" would make clients delete their own copy.
  if (auto refused = refuse_unready(c))
    return refused;
  return check_and_call(c, *c.row, made);
}

std::optional<reply> router::find_row(http_call& c, std::string_view path) const {
  bool naming_v1 = is_naming_v1(path);
  auto calls = calls_.find(path);
  if (!c.slot && c.sink())
    c.sink()->route_path = calls ? calls->counted_path() : std::string_view();
  // Nacos supports no HEAD requests under /v1/ns.
  bool has_method = !(naming_v1 && c.request.method == http_method::head);
  c.row = calls && has_method ? calls->of(c.request.method) : nullptr;
  if (!c.row && naming_v1)
    return container_error(
      501, "no such api:" + std::string(c.request.method_name) + ":" + std::string(c.request.uri),
      c.request.uri);
  if (!calls)
    return not_found(c, path);
  if (!c.row)
    return answer_missing_method(path).value_or(method_not_allowed(c.request, *calls));
  c.speaks = c.row->speaks();
  return std::nullopt;
}

std::optional<reply> router::answer_long(http_call& c, std::string_view path, detours made) const {
  if (auto refused = find_row(c, path))
    return refused;
  auto& row = *c.row;
  c.more_headers = row.more.headers;
  c.audit = audited_before_handler(c.request, row.needs);
  std::optional<kept_credentials> checked;
  if (row.needs.what == protection::kind::open) {
    if (c.context().access.table.is_enabled())
      return container_error(413, "the body is too long for this call", c.request.uri);
  } else if (is_protected(c, row)) {
    read_login_parameters(c);
    auto login = login_of(c, row);
    auto who = sender_of(c, login, made.login);
    if (who.what == authenticated::state::unchecked)
      return check_password(c, login, made);
    if (!may_be_allowed(who.user, row.needs, row.action())) {
      observe_checked(c, row, login, who, access_result::refused_unread);
      return refuse_access(c, row, who);
    }
    checked.emplace(login);
    c.params = {};
  }
  if (auto refused = refuse_unready(c))
    return refused;
  if (auto costs = row.costs.fixed(); costs.always_waits && !c.slot && env_.queues) {
    // In the queue, the confirmation would need the memory of the body a second time.
    if (row.more.is_confirmed && !made.confirmed)
      return confirm(c, made, false);
    return enqueue(c, made, costs.queue);
  }
  if (!c.slot) // a queue handles one request at a time, and must not keep I/O threads waiting
    c.turn = c.context().memory.turn_for(c.request.body.size());
  if (auto refused = read_parameters(c))
    return refused;
  // `made.login` is the result for the login above, and must not count for another one.
  if (checked && !is_same(checked->get(), login_of(c, row)))
    return container_error(400, "the request has several logins", c.request.uri);
  return filter_and_call(c, path, made);
}

std::optional<std::string_view> router::context_of(std::string_view path) const {
  for (std::string_view x : context_paths_)
    if (path.starts_with(x) && (path.size() == x.size() || path[x.size()] == '/'))
      return x;
  return std::nullopt;
}

std::optional<reply> router::answer(http_call& c, detours made) const {
  auto& request = c.request;
  if (auto& opts = c.context().options;
      opts.access.is_unset && may_be_from_elsewhere(request, opts.http.allowed_origins))
    return refuse_indirect_caller(c);
  auto path = request.uri;
  bool own = path.starts_with("/nacre/") || path == "/";
  auto context = own ? std::string_view() : context_of(path);
  if (!context)
    return not_found(c, std::nullopt);
  path.remove_prefix(context->size());
  if (path.size() > 1 && path.ends_with('/'))
    path.remove_suffix(1);
  if (auto allowed = answer_preflight(request, c.context().options.http.allowed_origins))
    return allowed;
  if (has_long_body(request))
    return answer_long(c, path, made);
  if (auto refused = read_parameters(c))
    return refused;
  return filter_and_call(c, path, made);
}

std::optional<reply> router::handle(const http_request& request, std::shared_ptr<reply_sink> sink,
                                    detours made, const work_slot* slot) const {
  http_call c(env_, request, std::move(sink));
  c.slot = slot;
  c.routes = this;
  if (env_.requests && c.sink() && !c.sink()->logged && !c.internal())
    c.sink()->logged = std::make_unique<logged_request>(logged_request{
      c.source_ip(), "", std::string(request.method_name), std::string(request.uri)});
  work_timer timer;
  std::optional<reply> result;
  try {
    result = answer(c, made);
  } catch (refusal& refused) {
    result = std::move(refused.answer);
  } catch (const std::exception& failure) {
    logs::api.error("handler-failed {} {}: {}", request.method_name,
                    printable(shortened(request.uri, 200)), failure.what());
    result =
      container_error(500, "the server failed to handle the request, see its log", request.uri);
  }
  if (result) {
    add_headers(*result, c.more_headers);
    audit(c, *result);
    if (result->long_part && c.context().options.http.compression && !c.internal())
      compress_for(request, *result);
    delay_error_of_poll(c, result);
  }
  // The thread of a queue delays no other connection.
  if (timer.is_stall() && !slot)
    c.context().runtime.stalls.note(name_for_stall(c), timer.elapsed(), c.context().clock.wall());
  return result;
}

std::optional<reply> router::handle(const http_request& request,
                                    std::shared_ptr<reply_sink> sink) const {
  return handle(request, std::move(sink), {}, nullptr);
}

void router::resume(const http_request& request, const std::shared_ptr<reply_sink>& sink,
                    detours made, const work_slot* slot) const {
  auto& clock = env_.context->clock;
  auto began = clock.steady();
  auto answer = handle(request, sink, made, slot);
  sink->note_work(began, clock.steady());
  if (answer)
    sink->post(std::move(*answer));
}

void router::read(internal_request x, internal_read::receiver done) const {
  auto uri = x.path.starts_with("/nacre/") ? x.path : context_paths_.front() + x.path;
  auto sink =
    std::make_shared<internal_read>(std::move(x), std::move(uri), env_.context, std::move(done));
  resume(sink->request(), sink, {});
}

const api_call* router::row_of_read(std::string_view path) const {
  auto* found = calls_.find(path);
  return found ? found->of(http_method::get) : nullptr;
}

} // namespace nacre
