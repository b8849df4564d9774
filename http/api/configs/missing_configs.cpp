// /nacre/admin/configs/missing: the configurations that clients wait for, with the likely cause.
#include <algorithm>
#include <set>
#include <unordered_set>

#include "actors/base/joined_tickets.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

struct missing_query {
  node_context_ptr node;
  std::function<bool(const config_key&)> may_read;
  /// Only those that are asked for or meant in this namespace. Empty: all.
  std::string namespace_id;
  std::shared_ptr<std::vector<missing_config>> found =
    std::make_shared<std::vector<missing_config>>();
};

/// The namespace of the query, and its name, which clients may have in place of the id.
std::vector<std::string> asked_namespaces(const missing_query& x) {
  if (x.namespace_id.empty())
    return {};
  auto record = x.node->naming.metadata.find_namespace(x.namespace_id);
  if (!record || record->name == x.namespace_id)
    return {x.namespace_id};
  return {x.namespace_id, record->name};
}

void explain(const missing_query& x) {
  std::map<std::string, std::string> ids;
  for (auto& record : x.node->naming.metadata.namespaces())
    ids.try_emplace(record.name, record.id);
  std::unordered_set<std::string_view> stems;
  std::set<std::string> namespaces;
  for (auto& one : *x.found) {
    stems.insert(config_stem(one.key.data_id));
    namespaces.insert(one.key.namespace_id);
    if (auto id = ids.find(one.key.namespace_id); id != ids.end())
      namespaces.insert(id->second);
  }
  auto& table = x.node->configs.table;
  if (!std::ranges::all_of(*x.found, &missing_config::has_any))
    for (auto& id : table.namespaces())
      namespaces.insert(id);
  config_list similar;
  for (const auto& id : namespaces)
    std::ranges::copy_if(*table.unsorted(id), std::back_inserter(similar), [&](auto& entry) {
      return stems.contains(config_stem(entry->key.data_id)) && x.may_read(entry->key);
    });
  sort_by_creation(similar);
  std::vector<config_key> existing;
  for (auto& entry : similar)
    existing.push_back(entry->key);
  explain_missing(*x.found, existing, ids);
}

void write_missing(json_writer& out, missing_config x) {
  constexpr std::string_view causes[] = {"", "namespace-name", "group", "extension", "namespace"};
  for (auto* text : {&x.key.namespace_id, &x.key.group, &x.key.data_id, &x.ip, &x.app})
    make_valid_utf8(*text);
  out.begin_object();
  write_key(out, x.key, true);
  out.field("clients", x.clients).field("ip", x.ip).field("app", x.app);
  if (x.why != missing_config::cause::unknown) {
    out.field("cause", causes[static_cast<std::size_t>(x.why)]).key("meant").begin_object();
    write_key(out, x.meant, true);
    out.end_object();
  }
  out.end_object();
}

std::string missing_json(const missing_query& x) {
  constexpr std::size_t listed_max = 1'000;
  auto& all = *x.found;
  if (!all.empty())
    explain(x);
  std::erase_if(all, [&](auto& one) {
    return !x.namespace_id.empty() && one.key.namespace_id != x.namespace_id
           && one.meant.namespace_id != x.namespace_id;
  });
  std::ranges::stable_partition(
    all, [](auto& one) { return one.why != missing_config::cause::unknown; });
  json_writer out;
  out.begin_object().field("total", all.size()).key("configs").begin_array();
  for (std::size_t i = 0; i < std::min(all.size(), listed_max); ++i)
    write_missing(out, std::move(all[i]));
  return out.end_array().end_object().take();
}

std::optional<reply> list_missing(http_call& c) {
  auto named = c.params.find("namespaceId");
  missing_query query{c.env.context, read_permission(c), named ? normal_namespace(*named) : ""};
  auto answer = c.later(report_or_error);
  // The comparison with all configurations must not delay notifications.
  auto at_end = [query, answer, env = c.env,
                 ip = std::string(c.request.remote_ip)](const outcome& listed) {
    auto finish = [query, answer](auto&) { complete(answer, {ec::none, missing_json(query)}); };
    if (auto taken = listed.ok() ? env.enqueue(queue_kind::scan, ip, 0, finish) : listed;
        !taken.ok())
      complete(answer, std::move(taken));
  };
  caf::anon_send(c.context().configs.listeners.get(),
                 list_awaited_configs{query.found, asked_namespaces(query), query.may_read,
                                      ticket_for(std::move(at_end))});
  return std::nullopt;
}

answer_joiner join_missing(const http_call&) {
  return [](json_writer& out, const peer_answers& nodes) {
    // Those with a likely cause come first.
    std::map<std::tuple<bool, std::string, std::string, std::string>,
             std::pair<json_value, std::int64_t>>
      all;
    std::int64_t unlisted = 0;
    for (const auto& [node, json] : nodes.answered) {
      unlisted += json["total"].integer() - std::ssize(json["configs"].elements());
      for (auto& x : json["configs"].elements()) {
        auto& [example, clients] =
          all[{!x["cause"], x["namespaceId"].text(), x["groupName"].text(), x["dataId"].text()}];
        example = x;
        clients += x["clients"].integer();
      }
    }
    out.field("unlisted", unlisted).key("configs").begin_array();
    for (auto& [key, x] : all) {
      out.begin_object().field("clients", x.second);
      for (auto& [name, value] : x.first.members())
        if (name != "clients")
          copy_json(out.key(name), value);
      out.end_object();
    }
    out.end_array();
  };
}

} // namespace

std::vector<api_call> missing_config_calls() {
  constexpr call_details more{.config = all_in_namespace, .join = join_missing};
  return {{http_method::get, "/nacre/admin/configs/missing", main_api, list_missing, api_style::own,
           needs_login(reveals::permitted), cost::report,
           "Configurations that clients wait for, but that don't exist", more}};
}

} // namespace nacre
