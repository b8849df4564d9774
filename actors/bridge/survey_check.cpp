#include <algorithm>
#include <set>

#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"

namespace nacre {

namespace {

nacos_query version_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/state" : "/v1/console/server/state"};
}

nacos_query members_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/cluster/node/list" : "/v1/core/cluster/nodes"};
}

/// Reports the data that a bridge would copy, and any unmet requirements.
class nacos_check final : public survey {
public:
  explicit nacos_check(const start& x) : survey(x) {
    ask_each(version_query, [this](auto& pages) { take_versions(pages); });
  }

private:
  void note_problem(const std::string& what, const std::string& problem) {
    auto has_same_cause = [&](auto& x) { return x.ends_with(": " + problem); };
    if (!problem.empty() && std::none_of(problems_.begin(), problems_.end(), has_same_cause))
      problems_.push_back(what + ": " + problem);
  }

  void take_versions(const std::vector<nacos_page>& pages) {
    for (std::size_t i = 0; i < pages.size(); ++i) {
      json_document document(pages[i].body);
      if (!pages[i].problem.empty())
        problems_.push_back(order_.link.servers[i] + ": " + pages[i].problem);
      if (pages[i].problem.empty() && !server_)
        server_ = requests_.pages_of(i);
      if (version_.empty())
        version_ = text_of(result_in(document.root())["version"]);
    }
    if (!server_)
      return report();
    server_(members_query, [this](const nacos_page& nodes) {
      json_document document(nodes.body);
      for (auto& x : document.root()["data"].elements())
        members_.push_back(text_of(x["address"]));
      read_service_names(server_, namespaces_in_use(*node_), [this](auto& x) { take_services(x); });
    });
  }

  void take_services(const nacos_inventory& found) {
    note_problem("services", found.problem);
    services_ = found.services.size();
    std::set<std::string> ids;
    for (auto& x : found.namespaces)
      ids.insert(x.id);
    for (auto& x : found.services)
      ids.insert(x->namespace_id);
    namespaces_.assign(ids.begin(), ids.end());
    read_catalog(
      server_, found.searched, [this, searched = found.searched](const nacos_catalog& x) {
        note_problem("instances", x.problem);
        for (auto& service : x.services)
          instances_ += service.hosts.size();
        read_config_names(server_, searched, [this](auto& names) { take_configs(names); });
      });
  }

  void take_configs(const nacos_inventory& found) {
    note_problem("configurations", found.problem);
    configs_ = found.configs.size();
    std::set<std::string_view> unserved;
    for (auto& key : found.configs) {
      on_both_sides_ += node_->configs.table.find(key) ? 1 : 0;
      if (auto why = unserved_group(key.group); !why.empty())
        unserved.insert(why);
    }
    notes_ = {"applications with persistent instances can't move one by one: move them last",
              "if clients use a namespace that nobody has created in Nacos, create it in nacre",
              "gray versions are not copied: end gray releases before their applications move"};
    for (auto why : unserved)
      notes_.emplace_back(why);
    report();
  }

  void report() {
    json_writer out;
    out.begin_object()
      .field("reachable", static_cast<bool>(server_))
      .field("version", version_)
      .field("services", services_)
      .field("instances", instances_)
      .field("configurations", configs_)
      .field("configurationsOnBothSides", on_both_sides_);
    write_texts(out, "namespaces", namespaces_);
    write_texts(out, "members", members_);
    write_texts(out, "problems", problems_);
    write_texts(out, "notes", notes_);
    finish(out);
  }

  /// The first one that responds.
  page_source server_;
  std::string version_;
  std::vector<std::string> members_;
  std::vector<std::string> namespaces_;
  std::vector<std::string> problems_;
  std::vector<std::string> notes_;
  std::size_t services_ = 0;
  std::size_t instances_ = 0;
  std::size_t configs_ = 0;
  std::size_t on_both_sides_ = 0;
};

} // namespace

std::unique_ptr<survey> check_nacos(const survey::start& x) {
  return std::make_unique<nacos_check>(x);
}

} // namespace nacre
