#include "actors/import/import_plan.hpp"

#include <algorithm>

#include "actors/changes/change_rules.hpp"
#include "actors/configs/checked_publish.hpp"
#include "actors/import/user_plan.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

using import_action = import_step::action;

constexpr auto only_with_overwrite = "it exists and differs";

void refuse_step(import_step& step, std::string why) {
  step.what = import_action::refuse;
  step.reason = std::move(why);
  step.changes.clear();
}

class import_planner {
public:
  import_planner(node_context& node, const import_terms& terms)
    : node_(node), terms_(terms), is_over_(syntax_time_limit(node)), survey_(is_over_) {}

  import_step plan(namespace_record x) const {
    import_step step{"namespace", x.id};
    auto known = node_.naming.metadata.find_namespace(x.id);
    if (known && x.name.empty())
      return step;
    step.replaced_version = known ? version_of(*known) : "";
    x.name = x.name.empty() ? x.id : x.name;
    x.description = shortened(x.description, namespace_description_bytes_max);
    if (known && known->name == x.name && known->description == x.description)
      return step;
    if (known && !terms_.overwrites)
      return {step.kind, step.name, {}, import_action::skip, only_with_overwrite};
    if (!terms_.may_add_namespaces)
      refuse_step(step, "only an administrator can import namespaces");
    else if (auto why = check_namespace(x.id, x.name))
      refuse_step(step, std::move(*why));
    else
      add_change(step, known.has_value(),
                 replicated::put_namespace{std::move(x), known.has_value()});
    return step;
  }

  import_step plan(const config_key& key, imported_config x) {
    import_step step{.kind = "configuration",
                     .name = key.group + "@@" + key.data_id,
                     .of = key.namespace_id,
                     .key = key};
    if (!terms_.may_write(key))
      x.problem = "you have no permission to write it";
    if (!x.problem.empty()) {
      refuse_step(step, std::move(x.problem));
      return step;
    }
    auto entry = node_.configs.table.find(key);
    auto known = entry ? entry->formal : config_version();
    bool may_read = terms_.may_read(key);
    step.replaced_version = entry ? version_of(*entry, {}) : "";
    bool has_same_content = known && known.md5 == hex_md5(x.content);
    if (has_same_content && x.encrypted_key.empty()) // archives of Nacos lack the key
      x.encrypted_key = known.encrypted_key;
    choose_type(x.details, key, known);
    if (may_read && has_same_content && x.encrypted_key == known.encrypted_key
        && has_details(known, x.details))
      return step;
    if (known && !terms_.overwrites) {
      step.what = import_action::skip;
      step.reason = !may_read          ? "it exists, and you have no permission to read it"
                    : has_same_content ? "it exists with other details"
                                       : only_with_overwrite;
      return step;
    }
    add_publish(step, std::move(x), known.md5);
    return step;
  }

private:
  /// A file without a known type keeps the present one, or gets that of its extension.
  static void choose_type(config_details& details, const config_key& key,
                          const config_version& known) {
    auto given = details["type"];
    auto type = type_by_name('.' + given);
    if (type == "text" && !equals_ignore_case(given, "text"))
      type = known ? std::string(known.type()) : type_by_name(key.data_id);
    details["type"] = std::move(type);
  }

  static bool has_details(const config_version& known, const config_details& details) {
    return std::ranges::all_of(details, [&](auto& x) {
      return x.second == (x.first == "type" ? known.type() : known.detail(x.first));
    });
  }

  void add_publish(import_step& step, imported_config x, const std::string& replaced_md5) {
    auto made = configs::make_publish({.key = step.key,
                                       .content = std::move(x.content),
                                       .expected_md5 = replaced_md5,
                                       .encrypted_key = std::move(x.encrypted_key),
                                       .details = std::move(x.details),
                                       .user = terms_.user,
                                       .ip = terms_.ip},
                                      node_.checks);
    if (!made) {
      // Nacos before 2.3 has no such check.
      bool is_optional =
        made.error().why == configs::rejected_publish::reason::name && !check_config_key(step.key);
      return refuse_step(
        step, made.error().detail
                + (is_optional ? " nacos.core.param.check.enabled=false allows more names" : ""));
    }
    auto& publish = *made;
    step.reason = survey_.warning_for(publish, nullptr);
    if (auto why = terms_.is_forced ? "" : harm_of(publish, step.reason); !why.empty())
      return refuse_step(step, std::move(why));
    bool replaces = !replaced_md5.empty();
    if (!replaces)
      publish.only_if = configs::publish::condition::is_new;
    add_change(step, replaces, terms_.command_for(std::move(publish)));
  }

  /// Why `x` needs `force`. Empty if it doesn't. @param warning of its syntax check
  std::string harm_of(const configs::publish& x, const std::string& warning) const {
    if (survey_.was_broken()
        && (terms_.refuses_broken || refuses_broken(node_, x.key.namespace_id)
            || replaces_valid_content(node_, x, is_over_)))
      return warning + std::string(force_hint);
    auto entry = node_.configs.table.find(x.key);
    if (terms_.refuses_broken && is_over_() && format_of(x, entry.get()))
      return "the time for its syntax check has run out" + std::string(force_hint);
    return loss_of_encryption(x, entry.get());
  }

  void add_change(import_step& step, bool replaces, replicated::command what) const {
    add_checked(node_, terms_, step, replaces ? import_action::replace : import_action::add,
                std::move(what));
  }

  node_context& node_;
  const import_terms& terms_;
  syntax::time_limit is_over_;
  syntax_survey survey_;
};

/// The memory for a name in a step. JSON needs up to six bytes for one.
std::size_t bytes_in_plan(std::string_view name) {
  constexpr std::size_t copies = 8, added_by_escape = 5;
  auto escaped =
    std::ranges::count_if(name, [](unsigned char x) { return x < ' ' || x == '"' || x == '\\'; });
  return copies * (name.size() + added_by_escape * static_cast<std::size_t>(escaped));
}

} // namespace

void add_checked(node_context& node, const import_terms& terms, import_step& step,
                 import_action what, replicated::command change) {
  propose x{std::move(change), terms.by, nullptr};
  if (auto checked = check_change(node, x); !checked.ok())
    return refuse_step(step, std::move(checked.text));
  step.what = what;
  step.changes.push_back(std::move(x.what));
}

std::size_t bytes_of_plan(const import_set& set) {
  auto step = [](const auto&... names) {
    constexpr std::size_t bytes_per_step = 1024;
    return (bytes_per_step + ... + bytes_in_plan(names));
  };
  std::size_t bytes = 0;
  for (auto& [id, x] : set.namespaces)
    bytes += step(id, x.name);
  for (auto& [key, x] : set.configs)
    bytes += step(key.namespace_id, key.group, key.data_id);
  for (auto& [name, user] : set.users) {
    bytes += (1 + user.roles.size()) * step(name);
    for (auto& role : user.roles)
      bytes += bytes_in_plan(role);
  }
  for (auto& x : set.permissions)
    bytes += step(x.role, x.resource, x.action);
  return bytes;
}

std::vector<import_step> plan_import(node_context& node, import_set set,
                                     const import_terms& terms) {
  import_planner planner(node, terms);
  std::vector<import_step> all;
  all.reserve(set.namespaces.size() + set.configs.size());
  for (auto& [id, record] : set.namespaces)
    all.push_back(planner.plan(std::move(record)));
  auto count = node.configs.table.size();
  for (auto& [key, config] : set.configs) {
    auto& step = all.emplace_back(planner.plan(key, std::move(config)));
    if (step.what == import_action::add && ++count > node.options.configs.entries_max)
      refuse_step(step, "there would be more configurations than nacre.configs.max");
  }
  add_user_steps(all, node, set, terms.may_add_users);
  return all;
}

} // namespace nacre
