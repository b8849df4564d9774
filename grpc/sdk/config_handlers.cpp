// Configurations over gRPC (Nacos `config.server.remote`).
#include "actors/access/authenticate.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/configs/checked_publish.hpp"
#include "actors/configs/read_config.hpp"
#include "grpc/sdk/rpc_handler.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view config_query_response = "ConfigQueryResponse";
constexpr std::string_view config_query_defaults = "\"lastModified\":0,\"beta\":false";
constexpr std::string_view config_listen_response = "ConfigChangeBatchListenResponse";
constexpr std::string_view config_listen_defaults = "\"changedConfigs\":[]";
constexpr std::string_view config_publish_response = "ConfigPublishResponse";
constexpr std::string_view config_remove_response = "ConfigRemoveResponse";

/// Nacos' label for the tag of a client.
constexpr std::string_view tag_label = "Vipserver-Tag";

[[noreturn]] void refuse(const rpc_call& call, std::string_view response, int code,
                         std::string_view why, std::string_view defaults = {}) {
  call.refuse(failure(response, code, why, defaults), why);
}

std::string name_complaint(const std::string& text) { return "Param check invalid:" + text; }

void check_names_of(const rpc_call& call, std::string_view response, const config_request& x,
                    std::string_view defaults = {}) {
  if (auto complaint = check_config_names(x.tenant, x.group, x.data_id, call.context().checks))
    refuse(call, response, rpc_error::invalid_parameter, name_complaint(*complaint), defaults);
}

/// The tag in a header of the request, otherwise that of the connection.
std::string_view tag_of(const rpc_call& call) {
  if (auto tag = call.header(std::string(tag_label)); !tag.empty())
    return tag;
  auto* label = find_metadata(call.client->info.labels, "app_" + std::string(tag_label));
  return label ? std::string_view(*label) : std::string_view();
}

// --- queries ---

rpc_reply not_found(const config_request& x) {
  std::string more(config_query_defaults);
  if (x.tag && !x.tag->empty()) // Go and Python expect a boolean here
    more += ',' + json_field("tag", *x.tag);
  return failure(config_query_response, 300, "config data not exist", more);
}

/// The client already has the current content, and keeps it.
rpc_reply not_modified(const config_entry& entry, const config_version& version) {
  return failure(config_query_response, 304, "config is not modified",
                 std::string(config_query_defaults) + ',' + json_field("md5", version.md5) + ','
                   + json_field("contentType", entry.formal ? entry.formal.type() : "text"));
}

/// @param content as JSON. Nothing if the node doesn't have it yet
rpc_reply found(const config_entry& entry, const visible_config& visible,
                std::optional<message_body> content) {
  if (!content)
    return failure(config_query_response, 400, content_is_missing, config_query_defaults);
  auto& version = *visible.version;
  content->text.insert(0, "\"content\":");
  auto& fields = content->end();
  fields += ',' + json_field("contentType", entry.formal ? entry.formal.type() : "text") + ','
            + json_field("md5", version.md5)
            + ",\"lastModified\":" + std::to_string(version.modified_ms);
  bool is_beta = visible.gray && visible.gray->name == beta_name;
  fields += is_beta ? ",\"beta\":true" : ",\"beta\":false";
  bool has_tag = visible.gray && !visible.gray->tag().empty();
  // Nacos leaves out an empty key for these versions.
  if (!version.encrypted_key.empty() || (!is_beta && !has_tag))
    fields += ',' + json_field("encryptedDataKey", version.encrypted_key);
  if (has_tag) // some SDKs can't read a text here, so only with tags
    fields += ',' + json_field("tag", visible.gray->tag());
  return {config_query_response, success_body(std::move(*content))};
}

void query_config(const rpc_call& call, const config_request& request) {
  if (!request.has_data_id)
    refuse(call, config_query_response, rpc_error::server_error, "dataId is missing",
           config_query_defaults);
  check_names_of(call, config_query_response, request, config_query_defaults);
  auto& node = call.context();
  config_reader who{.ip = call.client->info.client_ip,
                    .tag = tag_of(call),
                    .wanted_tag = request.tag ? std::string_view(*request.tag) : "",
                    .labels = &call.client->info.labels};
  auto entry = node.configs.table.find(request.key());
  auto visible = visible_to(who, entry.get());
  if (!visible.version && may_be_outdated(node))
    return call.reply(
      failure(config_query_response, 400, existence_unknown, config_query_defaults));
  if (!visible.version) {
    node.bridges.missing.note(request.key());
    return call.reply(not_found(request));
  }
  if (visible.version->md5 == request.local_md5)
    return call.reply(not_modified(*entry, *visible.version));
  if (auto content = ready_content(node, *visible.version, content_form::json))
    return call.reply(found(*entry, visible, std::move(content)));
  if (call.may_defer())
    return call.defer(400);
  call.reply(found(*entry, visible, prepare_content(node, *visible.version, content_form::json)));
}

// --- changes ---

/// Nacos' codes for a failed change. Java's API then returns false.
template <const std::string_view& Response>
rpc_reply change_reply(const outcome& done) {
  if (done.ok())
    return {Response, success_body()};
  if (done.code == ec::review_refused)
    return failure(Response, 403, done.text);
  auto code =
    done.code == ec::illegal_value ? rpc_error::invalid_parameter : rpc_error::server_error;
  return failure(Response, code, done.text);
}

void require_key(const rpc_call& call, std::string_view response, const config_request& x) {
  check_names_of(call, response, x);
  if (auto complaint = check_config_key(x.key()))
    refuse(call, response, rpc_error::invalid_parameter, *complaint);
}

std::string user_of(const rpc_call& call, std::string_view claimed) {
  return call.user.empty() ? std::string(claimed) : call.user;
}

[[noreturn]] void refuse(const rpc_call& call, const configs::rejected_publish& rejected) {
  using reason = configs::rejected_publish::reason;
  auto text = rejected.why == reason::name ? name_complaint(rejected.detail) : rejected.detail;
  refuse(call, config_publish_response,
         rejected.why == reason::tag ? rpc_error::server_error : rpc_error::invalid_parameter,
         text);
}

void publish_config(const rpc_call& call, config_publish_request& request) {
  auto more = [&](std::string_view name) {
    auto i = request.more.find(name);
    return i == request.more.end() ? std::string() : i->second;
  };
  configs::publish_fields x{.key = request.key(),
                            .content = std::move(request.content),
                            .beta_ips = more("betaIps"),
                            .tag = more("tag"),
                            .expected_md5 = std::move(request.expected_md5),
                            .encrypted_key = more("encryptedDataKey"),
                            .user = user_of(call, more("src_user")),
                            .ip = call.client->info.client_ip};
  for (auto* name : detail_names)
    if (auto value = more(name); !value.empty())
      x.details[name] = std::move(value);
  if (auto message = more(message_detail); !message.empty())
    x.details[message_detail] = std::move(message);
  if (!request.type.empty())
    x.details["type"] = std::move(request.type);
  auto made = make_publish(std::move(x), call.context().checks);
  if (!made)
    refuse(call, made.error());
  propose change{replicated::change_config{*std::move(made)},
                 asked_by(call.user, call.client->info.client_ip),
                 call.later(change_reply<config_publish_response>)};
  send_checked(call.env.api, {std::move(change), call.client->info.remote_ip, request.is_forced});
}

void remove_config(const rpc_call& call, const config_request& request) {
  require_key(call, config_remove_response, request);
  auto entry = call.context().configs.table.find(request.key());
  auto x = configs::make_removal(request.key(), gray_name(request.tag.value_or(""), entry.get()),
                                 user_of(call, {}), call.client->info.client_ip);
  send_change(call.context(), {replicated::change_config{std::move(x)},
                               asked_by(call.user, call.client->info.client_ip),
                               call.later(change_reply<config_remove_response>)});
}

// --- listening ---

void listen_to_configs_of(const rpc_call& call, config_listen_request& request) {
  if (request.configs.empty())
    return call.reply(config_listen_response, success_body(config_listen_defaults));
  listen_to_configs msg{call.client, request.starts, std::string(tag_of(call)), {}, nullptr};
  for (auto& x : request.configs) {
    check_names_of(call, config_listen_response, x, config_listen_defaults);
    msg.configs.push_back({x.key(), std::move(x.tenant), std::move(x.md5)});
  }
  msg.answer = call.later([](const outcome& done) -> rpc_reply {
    if (!done.ok())
      return failure(config_listen_response, rpc_error::server_error, done.text,
                     config_listen_defaults);
    return {config_listen_response, success_body("\"changedConfigs\":" + done.text)};
  });
  caf::anon_send(call.context().configs.listeners.get(), std::move(msg));
}

} // namespace

void add_config_handlers(rpc_handlers& table) {
  constexpr auto read = access_action::read;
  constexpr auto write = access_action::write;
  table.try_emplace("ConfigQueryRequest", needs_config, read, cost::if_slow(cost::content),
                    config_query_response, rpc_steps<parse_config_request, query_config>{},
                    config_query_defaults);
  table.try_emplace(
    "ConfigBatchListenRequest", needs_config, read, cost::small, config_listen_response,
    rpc_steps<parse_config_listen_request, listen_to_configs_of>{}, config_listen_defaults);
  table.try_emplace("ConfigPublishRequest", needs_config, write, cost::small,
                    config_publish_response,
                    rpc_steps<parse_config_publish_request, publish_config>{});
  table.try_emplace("ConfigRemoveRequest", needs_config, write, cost::small, config_remove_response,
                    rpc_steps<parse_config_request, remove_config>{});
}

} // namespace nacre
