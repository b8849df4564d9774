#include <algorithm>
#include <set>

#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/nacos_access.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/nacos_messages.hpp"
#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"
#include "actors/open_bridge.hpp"
#include "config/base64.hpp"
#include "config/join_list.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/access/token.hpp"
#include "protocol/ai/nacos_files.hpp"
#include "protocol/bridge/refusals.hpp"

namespace nacre {

namespace {

/// Further items with the same problem are only counted.
constexpr std::size_t names_shown = 20;
constexpr std::size_t betas_at_once = 8;

nacos_query version_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/state" : "/v1/console/server/state"};
}

bool is_signed_with(const std::string& token, const std::vector<std::string>& keys) {
  return std::holds_alternative<token_claims>(read_token(token, keys, 0));
}

bool has_public_key(const std::string& token) {
  std::vector<std::string> keys;
  for (auto text : public_token_keys)
    keys.insert(keys.end(),
                {std::string(text), padded_base64(text), decode_token_key(text).value_or("")});
  return is_signed_with(token, keys);
}

/// Reports the data that a bridge would copy, and what would fail after the move.
class nacos_check final : public survey {
public:
  explicit nacos_check(const start& x) : survey(x) {
    ask_each(version_query, [this](auto& pages) { take_versions(pages); });
  }

private:
  void note_problem(const std::string& what, const std::string& problem) {
    auto has_same_cause = [&](auto& x) { return x.ends_with(": " + problem); };
    if (!problem.empty() && std::ranges::none_of(problems_, has_same_cause))
      problems_.push_back(what + ": " + problem);
  }

  void note_finding(const std::string& name, const complaint& why) {
    if (why)
      findings_[*why].insert(name);
  }

  void take_versions(const std::vector<nacos_page>& pages) {
    for (std::size_t i = 0; i < pages.size(); ++i) {
      json_answer document(pages[i].body);
      if (!pages[i].problem.empty())
        problems_.push_back(order_.link.servers[i] + ": " + pages[i].problem);
      if (pages[i].problem.empty() && !server_) {
        server_ = requests_.pages_of(i);
        check_token(pages[i].token);
      }
      if (version_.empty())
        version_ = result_in(document.root())["version"].as_text();
    }
    if (!server_)
      return report();
    read_members([this](const nacos_members& found) {
      members_ = found.all;
      note_problem("members", found.problem);
      for (auto& x : found.unnamed)
        note_finding(x, std::string(unnamed_text));
      check_logins();
    });
  }

  /// Finds callers that Nacos refuses, and nacre would admit.
  void check_logins() {
    if (!order_.link.certificate_file.empty() && !node_->options.access.enabled
        && (node_->options.http.tls.client_auth != "need"
            || !node_->options.connections.tls_client_auth))
      notes_.emplace_back("Nacos needs a client certificate, but nacre also serves callers without "
                          "one: set server.ssl.client-auth=need and "
                          "nacos.remote.server.rpc.tls.mutualAuthEnable=true");
    find_login([this](nacos_login login, const nacos_page& /*unused*/) {
      bool are_clients_open =
        login == nacos_login::not_required || login == nacos_login::admin_only;
      if (are_clients_open && node_->options.access.enabled)
        notes_.emplace_back("the clients of Nacos need no login, so the bridge lets anybody read "
                            "and change the data of nacre there");
      auto open =
        may_open_nacos(*node_, order_.link) ? describe_open_bridge(*node_, login) : std::nullopt;
      if (open && node_->options.access.allows_open_bridges)
        notes_.push_back(open->text());
      else if (open)
        note_finding("authentication", open->text());
      read_services();
    });
  }

  void read_services() {
    read_all_service_names(server_, namespaces_in_use(*node_),
                           [this](auto& x) { take_services(x); });
  }

  void check_token(const std::string& token) {
    auto& table = node_->access.table;
    if (token.empty() || !table.is_enabled() || is_signed_with(token, *table.now().token_keys))
      return;
    if (has_public_key(token))
      notes_.emplace_back("Nacos signs tokens with a key that everyone knows, so nacre refuses "
                          "them: restart each application when it moves");
    else
      note_finding("tokens", "nacre has another key than Nacos, so applications that move without "
                             "a restart would fail. Give nacre the same "
                             "nacos.plugin.auth.nacos.token.secret.key");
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
    read_catalog(server_, found.searched, [this, all = found.searched](const nacos_catalog& x) {
      note_problem("instances", x.problem);
      for (auto& service : x.services)
        check_service(service);
      read_config_names(server_, all, [this](auto& names) { take_configs(names); });
    });
  }

  void check_service(const catalog_service& x) {
    instances_ += x.hosts.size();
    auto& key = *x.service;
    for (auto& host : x.hosts) {
      auto check = [&](const param_check& rules) {
        auto why = rules.names({.namespace_id = key.namespace_id,
                                .service_name = key.name,
                                .group = key.group,
                                .cluster = host.cluster});
        return why ? why : rules.metadata(host.metadata);
      };
      if (auto why = refusal_with_remedy(node_->checks, check))
        note_finding(key.full_name(), "nacre would refuse its instances: " + *why);
    }
  }

  void take_configs(const nacos_inventory& found) {
    note_problem("configurations", found.problem);
    auto both = found.in_both_tenants();
    for (auto& key : both)
      note_finding(key.text(), std::string(nacos::in_both_tenants_text));
    for (auto& key : found.configs)
      unasked_.push_back({key, {}, nacos::default_tenant::empty});
    for (auto& key : found.in_tenant_public)
      unasked_.push_back({key, {}, nacos::default_tenant::named_public});
    std::erase_if(unasked_, [](auto& x) { return ai::is_internal(x.key); });
    configs_ = unasked_.size() - std::min(both.size(), unasked_.size());
    for (auto& x : unasked_) {
      on_both_sides_ += node_->configs.table.find(x.key) ? 1 : 0;
      if (auto why = nacos::refusal_of({.key = x.key, .content = "-"}, node_->checks))
        note_finding(x.key.text(), "nacre would refuse it: " + *why);
    }
    notes_.insert(
      notes_.end(),
      {"applications with persistent instances can't move one by one: move them last",
       "if clients use a namespace that nobody has created in Nacos, create it in nacre",
       "gray versions for tags or labels can't be found, and are not copied: end these releases "
       "before their applications move"});
    if (std::ranges::any_of(found.configs, ai::belongs_to_resource))
      notes_.emplace_back(
        "the bridge doesn't sync prompts, skills and AgentSpecs: run nacre bridge ai");
    for (std::size_t i = 0; i < betas_at_once; ++i)
      ask_for_beta();
  }

  void ask_for_beta() {
    if (unasked_.empty()) {
      if (++idle_askers_ == betas_at_once)
        check_administrators();
      return;
    }
    auto x = std::move(unasked_.back());
    unasked_.pop_back();
    auto query = [x](nacos_api api) { return nacos::beta_query(api, x.key, x.tenant); };
    server_(query, [this, name = x.key.text()](const nacos_page& page) {
      auto exists = nacos::has_beta(page);
      if (exists == true)
        note_finding(name, "its beta version is not copied. Publish or stop it in Nacos first");
      if (auto why = failure_of(page); !exists)
        note_finding(name, "unknown whether it has a beta version: "
                             + (why.empty() ? unreadable_text(page) : why));
      if (!page.problem.empty())
        unasked_.clear(); // the others would only take as long to fail
      ask_for_beta();
    });
  }

  void check_administrators() {
    if (order_.link.username.empty() || !node_->access.table.is_enabled())
      return report();
    read_access(server_, [this](const nacos_access& found) {
      if (!found.problem.empty())
        notes_.emplace_back("the passwords and rights of Nacos' administrators are not copied, so "
                            "applications that log in as one may fail. nacre bridge users names "
                            "them");
      for (auto& x : administrator_notes(node_->access.table.now().view.state(), found.state))
        notes_.push_back(x);
      report();
    });
  }

  void report() {
    for (auto& [why, names] : findings_) {
      auto text = join_first(names_shown, names, ", ");
      if (names.size() > names_shown)
        text += " and " + std::to_string(names.size() - names_shown) + " more";
      problems_.push_back(text.append(": ").append(why));
    }
    json_writer out;
    out.begin_object()
      .field("reachable", static_cast<bool>(server_))
      .field("complete", problems_.size() == findings_.size())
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
  /// Errors while reading Nacos.
  std::vector<std::string> problems_;
  /// The names of the items that would fail after the move, grouped by reason.
  std::map<std::string, std::set<std::string>> findings_;
  std::vector<std::string> notes_;
  /// The configurations that may have a beta version.
  std::vector<nacos::known_config> unasked_;
  std::size_t idle_askers_ = 0;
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
