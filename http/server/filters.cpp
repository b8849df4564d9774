#include "http/server/filters.hpp"

#include "actors/access/authenticate.hpp"
#include "http/server/server_status.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string unready_text(const http_call& c, const status_now& status, obstacle why) {
  return "server is " + std::string(status.name) + "now, "
         + (status.overridden ? "please try again later!"
                              : "detailed error message: " + describe(why, c.context()));
}

} // namespace

std::optional<reply> revise_traffic(const http_call& c) {
  auto& switches = c.switches();
  if (!switches->limited_urls.empty()) {
    auto target = std::string(c.request.uri) + '?'
                  + std::string(c.request.query.empty() ? "null" : c.request.query);
    for (auto& [prefix, status] : switches->limited_urls)
      if (target.starts_with(prefix)) {
        reply x;
        x.status = static_cast<unsigned>(status);
        return x;
      }
  }
  auto status = server_status(c);
  if (status.up() || c.agent().starts_with("Nacos-Server"))
    return std::nullopt;
  bool reads = is_read(c.request.method);
  if ((status.name == "READ_ONLY" && reads) || (status.name == "WRITE_ONLY" && !reads))
    return std::nullopt;
  reply x;
  x.status = 503;
  x.body = unready_text(c, status, why_no_requests(c.context()));
  return x;
}

std::optional<reply> refuse_unready(const http_call& c) {
  bool lists_access = c.row->scope == user_api && c.row->needs.what == protection::kind::admin
                      && is_read(c.request.method);
  if (lists_access && !knows_users(c.context()))
    return container_error(503, users_unknown, c.request.uri);
  bool needs_configs = c.row->more.config || c.row->more.ai;
  if (c.row->style != api_style::naming && !needs_configs)
    return std::nullopt;
  auto why = why_no_requests(c.context());
  if (why == obstacle::none && needs_configs)
    why = why_no_configs(c.context());
  if (why == obstacle::none)
    return std::nullopt;
  return result_error(503, result_code::server_error, unready_text(c, {"STARTING", false}, why));
}

void require_current_data(const http_call& c) {
  if (may_be_outdated(c.context()))
    throw refusal{result_error(503, result_code::server_error, existence_unknown)};
}

std::optional<reply> read_service_name(http_call& c) {
  auto given = c.params.find("serviceName");
  if (!given || given->empty())
    return std::nullopt; // the handler reports the missing parameter
  auto name = trim(*given);
  if (name.empty())
    return text_error(
      400, "Param 'serviceName' is illegal, it should be format as 'groupName@@serviceName'");
  if (!name.contains("@@")) {
    c.v1_service = {c.optional("groupName", default_group), name};
    return std::nullopt;
  }
  if (auto complaint = check_grouped_name(name))
    return container_error(400, "Service name filter error,caused: " + *complaint + ";",
                           c.request.uri);
  auto at = name.find("@@");
  c.v1_service = {name.substr(0, at), name.substr(at + 2)};
  return std::nullopt;
}

std::optional<reply> check_parameters(const http_call& c, const api_call& found) {
  bool v1 = found.style == api_style::naming_v1;
  auto raw = [&](std::string_view key) { return c.params.find(key).value_or(""); };
  auto& checks = c.context().checks;
  for (auto key : {"clusters", "clusterName", "cluster"})
    if (auto clusters = c.params.joined(key))
      if (auto complaint =
            check_clusters_size(*clusters, c.context().options.limits.query_clusters_max))
        return param_check_error(*complaint);
  auto either = [&](std::string_view a, std::string_view b) {
    auto x = raw(a);
    return x.empty() ? raw(b) : x;
  };
  checked_names names;
  names.namespace_id = raw("namespaceId");
  names.namespace_show_name = either("namespaceName", "namespaceShowName");
  if (v1) {
    names.service_name = c.v1_service.name.empty() ? raw("serviceNameParam") : c.v1_service.name;
    names.group = c.v1_service.group.empty() ? raw("groupName") : c.v1_service.group;
    names.clusters = raw("clusters");
  } else {
    auto service = raw("serviceName");
    auto at = service.find("@@");
    names.service_name = at == std::string_view::npos ? service : service.substr(at + 2);
    names.group = at == std::string_view::npos ? raw("groupName") : service.substr(0, at);
  }
  // Configurations can be searched by a part of their group.
  if (found.more.config && c.request.method == http_method::get && raw("search") == "blur")
    names.group = {};
  // In v2 and v3, this parameter can contain a list of clusters.
  (v1 ? names.cluster : names.clusters) = either("clusterName", "cluster");
  names.ip = raw("ip");
  names.port = either("port", "checkPort");
  if (auto complaint = checks.names(names))
    return param_check_error(*complaint);
  return std::nullopt;
}

} // namespace nacre
