#include "actors/bridge/nacos_inventory.hpp"

#include <algorithm>
#include <memory>

#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/page_text.hpp"

namespace nacre {

namespace {

using inventory_ptr = std::shared_ptr<nacos_inventory>;

void add_searched(nacos_inventory& found, std::string_view space) {
  if (!std::ranges::contains(found.searched, space))
    found.searched.emplace_back(space);
}

nacos_query namespaces_query(nacos_api api, const std::string&, std::size_t) {
  return {api == nacos_api::v3 ? "/v3/admin/core/namespace/list" : "/v1/console/namespaces"};
}

page_end take_namespaces(nacos_inventory& found, const nacos_page& x) {
  json_answer document(x.body);
  auto all = document.root()["data"];
  found.api = x.api;
  for (auto& one : all.elements()) {
    auto id = one["namespace"].as_text();
    found.namespaces.push_back({id.empty() ? std::string(default_namespace) : id,
                                one["namespaceShowName"].scalar_text().value_or(id),
                                one["namespaceDesc"].as_text()});
    add_searched(found, found.namespaces.back().id);
  }
  return all.is_array() ? page_end::last : page_end::unreadable;
}

/// Reads a list into `found`, and then calls `next` unless that has failed.
void read_part(const page_source& from, paged_list list, const inventory_ptr& found,
               const inventory_user& done, std::function<void()> next = {}) {
  read_list(from, std::move(list), [=, next = std::move(next)](const std::string& problem) {
    found->problem = problem;
    problem.empty() && next ? next() : done(*found);
  });
}

inventory_ptr inventory_of(std::vector<std::string> namespaces) {
  auto found = std::make_shared<nacos_inventory>();
  found->searched = std::move(namespaces);
  return found;
}

paged_list namespaces_in(const inventory_ptr& found) {
  return {{""}, namespaces_query, [found](const nacos_page& x, auto&) {
            return take_namespaces(*found, x);
          }};
}

// --- services ---

void add_service_name(nacos_inventory& found, std::string_view space, const grouped_parts& x) {
  if (!x.name.empty())
    found.services.push_back(make_service_ref({space, x.group, x.name}));
}

page_end take_all_service_names(nacos_inventory& found, const nacos_page& x) {
  json_answer document(x.body);
  auto all = document.root()["META-INF/services"];
  if (!all)
    all = document.root()["services"];
  for (auto& [space, names] : all.members()) {
    add_searched(found, space);
    for (auto& name : names.elements())
      add_service_name(found, space, split_grouped_name(name.string().value_or("")));
  }
  return all.is_object() ? page_end::complete : page_end::unreadable;
}

/// Only Nacos 2 lists the names of all namespaces with their groups.
bool lists_all_names(nacos_api x) { return x == nacos_api::v2_0 || x == nacos_api::v2; }

nacos_query service_names_query(nacos_api api, const std::string& space, std::size_t page) {
  if (lists_all_names(api))
    return {"/v1/ns/service/names"};
  nacos_query x{api == nacos_api::v3 ? "/v3/admin/ns/service/list" : "/v1/ns/service/list",
                {{"namespaceId", space},
                 {"pageNo", std::to_string(page)},
                 {"pageSize", std::to_string(items_per_page)}}};
  if (api != nacos_api::v3)
    x.parameters.emplace_back("groupName", "*");
  return x;
}

page_end take_service_names(nacos_inventory& found, const nacos_page& x, const std::string& space) {
  json_answer document(x.body);
  bool is_v3 = x.api == nacos_api::v3;
  auto items = is_v3 ? document.root()["data"]["pageItems"] : document.root()["doms"];
  for (auto& one : items.elements())
    add_service_name(found, space,
                     is_v3 ? grouped_parts{one["groupName"].string().value_or(default_group),
                                           one["name"].string().value_or("")}
                           : split_grouped_name(one.string().value_or("")));
  return items.is_array() ? end_after(items.size()) : page_end::unreadable;
}

paged_list service_names_in(const inventory_ptr& found) {
  return {found->searched, service_names_query, [found](const nacos_page& x, auto& space) {
            return lists_all_names(x.api) ? take_all_service_names(*found, x)
                                          : take_service_names(*found, x, space);
          }};
}

// --- configurations ---

paged_list config_names_in(const inventory_ptr& found) {
  return {found->searched, nacos::names_query, [found](const nacos_page& x, auto& space) {
            return nacos::read_names(x, space, found->configs);
          }};
}

/// A server that joins the two tenants would send the contents of the empty one, so one item comes
/// first.
paged_list tenant_public_in(const inventory_ptr& found) {
  if (found->api == nacos_api::v3)
    return {};
  auto query = [](nacos_api, const std::string& part, std::size_t page) {
    return nacos::tenant_public_query(part == "first" ? 0 : page);
  };
  return {{"first", "all"}, query, [found](const nacos_page& x, const std::string& part) {
            if (part == "all")
              return nacos::read_tenant_public(x, found->in_tenant_public);
            std::vector<config_key> first;
            if (nacos::read_tenant_public(x, first) == page_end::unreadable)
              return page_end::unreadable;
            return first.empty() ? page_end::complete : page_end::last;
          }};
}

} // namespace

std::set<config_key> nacos_inventory::in_both_tenants() const {
  std::set<config_key> in_public(in_tenant_public.begin(), in_tenant_public.end()), both;
  for (auto& key : configs)
    if (in_public.contains(key))
      both.insert(key);
  return both;
}

void read_namespaces(const page_source& from, inventory_user done) {
  auto found = inventory_of({});
  read_part(from, namespaces_in(found), found, done);
}

void read_service_names(const page_source& from, std::vector<std::string> namespaces,
                        inventory_user done) {
  auto found = inventory_of(std::move(namespaces));
  read_part(from, service_names_in(found), found, done);
}

void read_all_service_names(const page_source& from, std::vector<std::string> more,
                            inventory_user done) {
  auto found = inventory_of(std::move(more));
  read_part(from, namespaces_in(found), found, done,
            [=] { read_part(from, service_names_in(found), found, done); });
}

void read_config_names(const page_source& from, std::vector<std::string> more,
                       inventory_user done) {
  auto found = inventory_of(std::move(more));
  read_part(from, namespaces_in(found), found, done, [=] {
    read_part(from, config_names_in(found), found, done,
              [=] { read_part(from, tenant_public_in(found), found, done); });
  });
}

} // namespace nacre
