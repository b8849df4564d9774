// Long polling over HTTP, and lists of listening clients (Nacos `ConfigController.listener`,
// `ListenerController`).
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/server/observe_caller.hpp"
#include "http/server/poll_patience.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/phrases.hpp"
#include "protocol/request_sizes.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t lines_max = 10'000;

[[noreturn]] void refuse_poll() {
  throw refusal{text_error(400, complaint_v1("invalid probeModify"))};
}

/// Lines end with 0x01, and their words are separated by 0x02: data id, group, md5 and maybe the
/// namespace.
std::vector<config_and_version> read_lines(const http_call& c, std::string_view text) {
  std::vector<config_and_version> result;
  while (!text.empty()) {
    auto end = text.find('\1');
    if (end == text.npos || result.size() == lines_max)
      refuse_poll();
    auto words = split(text.substr(0, end), '\2');
    text.remove_prefix(end + 1);
    if (words.size() < 3 || words.size() > 4)
      refuse_poll();
    auto tenant = words.size() == 4 ? words[3] : std::string_view();
    if (check_config_names(tenant, words[1], words[0], c.context().checks))
      refuse_poll();
    result.push_back({{normal_namespace(tenant), std::string(words[1]), std::string(words[0])},
                      std::string(tenant),
                      std::string(words[2])});
  }
  return result;
}

/// Each configuration needs a permission, not only one of them.
void require_permissions(const http_call& c, const std::vector<config_and_version>& lines) {
  bool is_refused = false;
  for (auto& x : lines) {
    auto& key = x.key;
    bool may_read = may_access(c, key, access_action::read);
    if (!may_read || !c.caller)
      observe_need(c,
                   {needs_config, access_action::read, key.namespace_id, key.group, key.data_id});
    is_refused = is_refused || !may_read;
  }
  if (!is_refused)
    return;
  c.context().access.refused_reads.add(c.context().clock.steady());
  throw refusal{container_error(403, phrases::no_permission, c.request.uri)};
}

/// The memory that a poll needs beyond the free amount.
std::size_t counted_bytes(const poll_configs& poll) {
  constexpr std::size_t bytes_of_entry = 320; // with the indexes of `config_polls`
  auto bytes = poll.tag.size();
  for (auto& x : poll.configs)
    bytes += bytes_of_entry + x.md5.size() + x.tenant.size()
             + 2 * (x.key.namespace_id.size() + x.key.group.size() + x.key.data_id.size());
  return bytes - std::min(bytes, free_request_bytes);
}

std::optional<reply> poll_call(http_call& c) {
  c.audit = audited::nothing;
  auto lines = c.params.find("Listening-Configs");
  if (!lines || is_blank(*lines))
    refuse_poll();
  // Java encodes the value twice.
  auto text = !lines->contains('%') ? std::string(*lines) : url_decoded(*lines).value_or("");
  auto configs = read_lines(c, text);
  require_permissions(c, configs);
  http_config_reader reader(c);
  poll_configs poll{reader.ip, std::string(reader.who.tag), std::move(configs),
                    poll_patience(c.request), nullptr};
  poll.memory = c.context().memory.hold_request(c.request.remote_ip, counted_bytes(poll));
  if (!poll.memory)
    return failure_v1({ec::limit_reached, "too many requests in flight, try again later"});
  poll.answer = c.later([](const outcome& result) {
    if (!result.ok())
      return failure_v1(result);
    auto x = json_reply(result.text.empty() ? std::string() : result.text + '\n');
    x.more_headers = "Cache-Control: no-cache,no-store\r\n";
    return x;
  });
  caf::anon_send(c.context().configs.listeners.get(), std::move(poll));
  return std::nullopt;
}

// --- who listens ---

/// Asks for the clients that listen to `key`, or for what the client `ip` listens to.
/// @param start the answer up to the list
std::optional<reply> answer_listeners(http_call& c, config_key key, std::string_view ip,
                                      std::string start) {
  auto answer = c.later([how = c.speaks, start = std::move(start)](const outcome& result) {
    return done_reply(how, result, start + result.text + '}');
  });
  caf::anon_send(
    c.context().configs.listeners.get(),
    list_config_listeners{std::move(key), std::string(ip), std::move(answer), read_permission(c)});
  return std::nullopt;
}

/// The misspelt name is Nacos'.
constexpr auto start_v1 = R"({"collectStatus":200,"lisentersGroupkeyStatus":)";

std::optional<reply> list_listeners(http_call& c) {
  return answer_listeners(c, required_config(c), {},
                          c.row->is_v3() ? R"({"queryType":"config","listenersStatus":)"
                                         : start_v1);
}

std::optional<reply> list_listened(http_call& c) {
  auto ip = c.optional("ip");
  if (ip.empty())
    refuse_missing(c, "ip");
  return answer_listeners(c, {}, ip,
                          c.row->is_v3() ? R"({"queryType":"ip","listenersStatus":)" : start_v1);
}

/// Nacos nodes collect the lists above from each other with this call.
std::optional<reply> list_watchers(http_call& c) {
  return answer_listeners(c, required_config(c), {}, R"({"lisentersGroupkeyStatus":)");
}

/// The configuration in the parameter `key`. Without it, all of the namespace.
config_key config_in_key(const http_call& c) {
  auto found = named_service(c, "key");
  if (!found)
    return all_in_namespace(c);
  return {normal_namespace(found->namespace_id), found->group, found->name};
}

/// `GET /nacre/admin/configs?key=group@@dataId`
std::optional<reply> describe_config_call(http_call& c) {
  auto key = config_in_key(c);
  if (key.data_id.empty())
    return text_error(400, "Param 'key' is required.");
  caf::anon_send(c.context().configs.listeners.get(),
                 describe_config{std::move(key), c.later(report_or_error)});
  return std::nullopt;
}

} // namespace

std::vector<api_call> config_listener_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto one = uncached(named_config);
  constexpr auto all = uncached(all_in_namespace);
  constexpr call_details cached{.config = named_config};
  constexpr call_details polls{.config = named_config, .only_reads = true};
  constexpr call_details by_key{.config = config_in_key};
  constexpr auto listeners = "Lists the clients that listen to a configuration";
  constexpr auto listened = "Lists the configurations that a client listens to";
  return {
    // `poll_call` checks the permission for each configuration.
    {post, "/v1/cs/configs/listener", main_api, poll_call, v1, needs_login(reveals::permitted),
     cost::small, "Waits until one of the listed configurations changes", polls},

    {get, "/v1/cs/configs/listener", main_api, list_listeners, v1, needs_config, cost::report,
     listeners, cached},
    {get, "/v1/cs/communication/configWatchers", main_api, list_watchers, v1, needs_config,
     cost::report, listeners, one},
    {get, "/v3/admin/cs/config/listener", admin_api, list_listeners, result, needs_config,
     cost::report, listeners, one},
    {get, "/v3/console/cs/config/listener", console_api, list_listeners, result, needs_config,
     cost::report, listeners, one},
    {get, "/nacre/admin/configs", main_api, describe_config_call, own, needs_config, cost::report,
     "Who listens to a configuration, and which version each client has", by_key},

    {get, "/v1/cs/listener", main_api, list_listened, v1, needs_config, cost::report, listened,
     all},
    {get, "/v1/cs/communication/watcherConfigs", main_api, list_listened, v1, needs_config,
     cost::report, listened, all},
    {get, "/v3/admin/cs/listener", admin_api, list_listened, result, needs_config, cost::report,
     listened, all},
    {get, "/v3/console/cs/config/listener/ip", console_api, list_listened, result, needs_config,
     cost::report, listened, all},
  };
}

} // namespace nacre
