// Limits of groups and namespaces (Nacos `CapacityController`), and calls that only Nacos' own
// scripts use.
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::uint64_t default_aggregates = 10'000;
constexpr std::uint64_t default_aggregate_bytes = 1'024;

/// A group or a namespace.
struct capacity_owner {
  bool is_group = false;
  std::string name;

  std::string key() const { return (is_group ? "group|" : "namespace|") + name; }
};

/// In v1, errors of these calls are `RestResult`s.
[[noreturn]] void refuse_capacity(const http_call& c, std::string_view why) {
  if (c.speaks == dialect::result)
    refuse_value(c, why);
  auto refused = message_reply(400, why, "null");
  refused.status = 400;
  throw refusal{std::move(refused)};
}

capacity_owner owner_of(const http_call& c) {
  auto group = c.first_of({"group", "groupName"}, "");
  auto space = c.first_of({"tenant", "namespaceId"}, "");
  if (group.empty() && space.empty())
    refuse_capacity(c, "The parameter group and tenant cannot be empty at the same time");
  return {!group.empty(), std::string(group.empty() ? space : group)};
}

std::optional<reply> get_capacity(http_call& c) {
  auto of = owner_of(c);
  auto& node = c.context();
  auto& defaults = node.options.configs;
  auto own = node.configs.table.capacity(of.key()).value_or(config_capacity());
  auto either = [](std::uint64_t x, std::uint64_t otherwise) { return x != 0 ? x : otherwise; };
  bool is_v3 = c.row->is_v3();
  json_writer out;
  out.begin_object()
    .field("id", std::to_string(own.id))
    .field(of.is_group ? (is_v3 ? "groupName" : "group") : (is_v3 ? "namespaceId" : "tenant"),
           of.name)
    .field("quota",
           either(own.quota, of.is_group ? defaults.group_quota : defaults.namespace_quota))
    .field("usage", of.is_group ? node.configs.table.size_of_group(of.name)
                                : node.configs.table.size_of(of.name))
    .field("maxSize", either(own.bytes_max, defaults.capacity_bytes_max))
    .field("maxAggrCount", either(own.aggregates_max, default_aggregates))
    .field("maxAggrSize", either(own.aggregate_bytes_max, default_aggregate_bytes))
    .null_field("gmtCreate")
    .null_field("gmtModified")
    .end_object();
  return c.value(out);
}

std::optional<reply> set_capacity(http_call& c) {
  auto of = owner_of(c);
  auto number = [&](std::string_view key) {
    auto text = c.optional(key);
    auto value = text.empty() ? std::optional<std::int64_t>(0) : parse_int64(text);
    if (!value || *value < 0)
      c.refuse_number(text);
    return static_cast<std::uint64_t>(*value);
  };
  config_capacity limits{0, number("quota"), number("maxSize"), number("maxAggrCount"),
                         number("maxAggrSize")};
  if (limits.quota + limits.bytes_max + limits.aggregates_max + limits.aggregate_bytes_max == 0)
    refuse_capacity(c,
                    "The parameters quota, maxSize, maxAggrCount, maxAggrSize cannot be empty at "
                    "the same time");
  auto answer = c.later([how = c.speaks](const outcome& result) {
    return message_reply(how, result, "the limits have changed", "true");
  });
  send_change(c, configs::set_capacity{of.key(), limits}, std::move(answer));
  return std::nullopt;
}

/// In Nacos, these calls read the database again and set log levels. Queries of nacre always return
/// the stored version.
std::optional<reply> nothing_to_do(http_call& c) {
  return c.speaks != dialect::result ? text_reply("200") : result_reply("\"200\"");
}

std::optional<reply> config_health(http_call& c) {
  return text_reply(c.context().store.fails ? "DOWN:the store can't write to its disk" : "UP");
}

/// Nacos can be asked to run SQL on its embedded database.
std::optional<reply> refuse_sql(http_call&) {
  return result_error(200, result_code::server_error, "nacre runs no SQL of callers");
}

} // namespace

std::vector<api_call> config_capacity_calls() {
  using enum http_method;
  using enum api_style;
  constexpr call_details fresh{.headers = never_cached};
  constexpr auto show = "Shows the limits of a group or a namespace, and their use";
  constexpr auto change = "Sets the limits of a group or a namespace";
  constexpr auto nothing = "Does nothing, because only Nacos needs this call";
  return {
    {get, "/v1/cs/capacity", main_api, get_capacity, rest_result, needs_admin, cost::small, show},
    {get, "/v3/admin/cs/capacity", admin_api, get_capacity, result, needs_admin, cost::small, show,
     fresh},
    {post, "/v1/cs/capacity", main_api, set_capacity, rest_result, needs_admin, cost::small,
     change},
    {post, "/v3/admin/cs/capacity", admin_api, set_capacity, result, needs_admin, cost::small,
     change, fresh},

    {post, "/v1/cs/ops/localCache", main_api, nothing_to_do, v1, needs_admin, cost::small, nothing},
    {post, "/v3/admin/cs/ops/localCache", admin_api, nothing_to_do, result, needs_admin,
     cost::small, nothing},
    {put, "/v1/cs/ops/log", main_api, nothing_to_do, v1, needs_admin, cost::small, nothing},
    {put, "/v3/admin/cs/ops/log", admin_api, nothing_to_do, result, needs_admin, cost::small,
     nothing},
    {get, "/v3/admin/cs/ops/derby", admin_api, refuse_sql, result, needs_admin, cost::small,
     "Refuses to run SQL"},
    {get, "/v1/cs/health", main_api, config_health, v1, open_to_all, cost::small,
     "Says whether the store can write to its disk"},
  };
}

} // namespace nacre
