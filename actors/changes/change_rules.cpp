#include "actors/changes/change_rules.hpp"

#include <algorithm>

#include "actors/base/joined_tickets.hpp"
#include "actors/naming/admission.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/bridge/bridge_overrides.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/model/override_change.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// One `check` for each command.
class change_rules {
public:
  change_rules(node_context& node, propose& request)
    : node_(node),
      request_(request),
      by_(request.by),
      limits_(node.options.limits),
      metadata_(node.naming.metadata) {}

  // --- overrides of instances ---

  outcome check(const replicated::put_overrides& x) { return check_overrides(x, {}); }
  outcome check(const replicated::put_limited_overrides& x) {
    return check_overrides(x.what, x.terms);
  }
  outcome check(const replicated::change_parts& x) { return check_overrides(x, {}); }
  outcome check(const replicated::expire_overrides&) { return {}; }

  // --- persistent instances ---

  outcome check(const replicated::put_instance& x) {
    auto checked = check_release_service(x.service);
    return checked.ok() ? check_instance(x) : checked;
  }
  outcome check(const replicated::remove_instance& x) {
    auto is_it = [&](auto& one) { return !one.ephemeral && one.ip == x.ip && one.port == x.port; };
    bool has_copy = false;
    if (auto view = find(x.service); view && view->copies > 0)
      view->publications.for_each([&](const publication_ptr& one) {
        has_copy =
          has_copy
          || (one->lease->client.is_bridge() && std::ranges::any_of(one->instances, is_it));
      });
    if (has_copy)
      return {ec::illegal_value, "the bridge would copy this instance again, so delete it in Nacos "
                                 "first. If Nacos is gone, remove the bridge"};
    return check_release_service(x.service);
  }
  outcome check(const replicated::set_health&) { return {}; }

  // --- services ---

  outcome check(const replicated::create_service& x) {
    auto view = find(x.service);
    if (view && view->listed
        && view->kind != service_kind::undecided) // or only other sites have it
      return {request_.if_version.empty() ? ec::service_exists : ec::version_conflict,
              service_exists_text(x.service.view().grouped_name())};
    if (!view && has_all_services())
      return services_limit_reached(node_);
    return check_metadata(x.service, x.metadata);
  }

  outcome check(replicated::update_service& x) {
    auto view = find(x.service);
    if (!view || !view->listed)
      return not_found(x.service);
    if (auto present = metadata_.metadata(x.service.view())) {
      x.settings.ephemeral = present->ephemeral;
      x.settings.clusters = present->clusters;
    } else {
      x.settings.ephemeral = view->kind != service_kind::persistent;
    }
    auto checked = check_metadata(x.service, x.settings);
    x.settings.clusters.clear(); // the change keeps the clusters that exist when it is committed
    return checked;
  }

  outcome check(replicated::put_cluster& x) {
    auto view = find(x.service);
    if (!view || !view->listed)
      return not_found(x.service);
    x.ephemeral = view->kind != service_kind::persistent;
    auto present = metadata_.metadata(x.service.view());
    auto next = present ? *present : service_metadata();
    auto& settings = next.clusters[x.cluster];
    if (x.settings.checker.password == masked_password)
      x.settings.checker.password = settings.checker.password;
    settings = x.settings;
    return check_metadata(x.service, next);
  }

  outcome check(const replicated::remove_service& x) {
    auto view = find(x.service);
    if (!view || !view->listed) // it has expired, but may count as unavailable on any node
      return node_.naming.had_instances(x.service.view()) ? outcome{} : not_found(x.service);
    if (!view->publications.empty())
      return {ec::service_not_empty, not_empty_text(x.service.view().grouped_name())};
    return {};
  }

  // --- namespaces, switches and users ---

  outcome check(const replicated::put_namespace& x) {
    if (x.must_exist)
      return {};
    if (normal_namespace(x.record.id) == default_namespace)
      return {ec::namespace_exists, "the namespaceId is existed, namespaceId: " + x.record.id};
    auto count = metadata_.namespaces_count();
    if (!metadata_.find_namespace(x.record.id) && count >= limits_.namespaces_max)
      return limit_reached(node_, node_.naming.refused.namespaces,
                           "namespace limit reached (" + std::to_string(count) + ')');
    return {};
  }
  /// The replicated state doesn't know the services that only have ephemeral instances.
  outcome check(const replicated::remove_namespace& x) {
    if (!request_.if_version.empty() && node_.naming.directory.listed_in(x.id) > 0)
      return {ec::version_conflict, "the namespace has services, so nothing was changed"};
    return {};
  }

  /// An invalid switch must not get into the log of all nodes.
  outcome check(const replicated::set_switch& x) {
    if (auto complaint = switch_domain(*metadata_.switches()).set(x.entry, x.value))
      return {ec::illegal_value, std::move(*complaint)};
    return {};
  }

  outcome check(const replicated::change_access&) { return {}; }
  outcome check(const replicated::change_role&) { return {}; }
  outcome check(const replicated::change_bridge&) { return {}; }

  // --- configurations ---

  outcome check(const replicated::change_config& x) {
    if (auto why = refusal_of(node_, x.what, by_))
      return {ec::review_refused, std::move(*why)};
    auto* publish = std::get_if<configs::publish>(&x.what);
    if (!by_.starts_with(user_of_bridge(""))) // its copies would fill the history
      choose_rules(publish);
    return check_publish(publish);
  }

  // --- reviews ---

  outcome check(replicated::change_review& x) {
    auto state = node_.configs.reviews.get();
    return std::visit([&](auto& what) { return this->check_review(what, *state); }, x.what);
  }

  // --- MCP servers and agents ---

  outcome check(const replicated::change_release& x) {
    std::vector<outcome> all;
    for (auto& part : x.configs) {
      if (auto why = node_.sites.refusal_of(key_of(part)))
        return {ec::review_refused, std::move(*why)};
      all.push_back(check_publish(std::get_if<configs::publish>(&part)));
    }
    for (auto& address : x.new_addresses)
      all.push_back(check_instance({address.service, address.what}));
    return first_error(all);
  }

  // --- joined sites ---

  outcome check(const replicated::change_sites&) { return {}; }

  outcome check(const replicated::copy_configs& x) {
    std::vector<outcome> all;
    all.reserve(x.configs.size());
    for (auto& part : x.configs)
      all.push_back(check_publish(std::get_if<configs::publish>(&part)));
    return first_error(all);
  }

  // --- the first import ---

  outcome check(const replicated::begin_import&) { return {}; }
  outcome check(const replicated::import_config& x) {
    return check_publish(std::get_if<configs::publish>(&x.what));
  }
  outcome check(const replicated::finish_import& x) {
    if (metadata_.namespaces_count() + x.namespaces.size() <= limits_.namespaces_max)
      return {};
    return limit_reached(node_, node_.naming.refused.namespaces,
                         "namespace limit reached (" + std::to_string(limits_.namespaces_max)
                           + ')');
  }

private:
  outcome check_instance(const replicated::put_instance& x) {
    auto view = find(x.service);
    if (view && !view->takes(service_kind::persistent))
      return {ec::kind_conflict, kind_conflict_text(x.service.view().grouped_name(), false)};
    if (!view && has_all_services())
      return services_limit_reached(node_);
    client_id client{x.what.ip, x.what.port, client_kind::persistent};
    auto known = view ? view->publications.find(client) : nullptr;
    return admit_instances(node_, known ? known->get() : nullptr, {x.what});
  }

  /// Under a review, the direct address of an MCP server only changes with its release.
  outcome check_release_service(const replicated::service_name& x) const {
    if (x.group != replicated::release_services_group
        || !reviews::refusal_of(*node_.configs.reviews.get(),
                                configs::remove{{x.namespace_id, x.group, x.name}, {}, {}, {}}, {}))
      return {};
    return {ec::review_refused, "the namespace " + x.namespace_id
                                  + " requires a review, so the "
                                    "persistent instances of "
                                  + x.view().grouped_name()
                                  + " only change with a release of their MCP server"};
  }

  outcome check_review(const reviews::put_policy& x, const review_state& state) {
    if (x.namespace_id == default_namespace || state.policies.contains(x.namespace_id)
        || metadata_.find_namespace(x.namespace_id))
      return {};
    return {ec::namespace_not_found, "there is no namespace " + shortened(x.namespace_id, 128)};
  }

  static outcome check_review(const reviews::remove_policy& x, const review_state& state) {
    return require_review(x.namespace_id, state);
  }

  outcome check_review(reviews::submit& x, const review_state& state) {
    if (auto why = node_.sites.refusal_of(key_of(x.what)))
      return {ec::review_refused, std::move(*why)};
    if (auto checked = require_review(key_of(x.what).namespace_id, state); !checked.ok())
      return checked;
    if (auto checked = check_publish(std::get_if<configs::publish>(&x.what)); !checked.ok())
      return checked;
    x.max = {node_.options.configs.drafts_max, node_.options.configs.draft_bytes_max};
    auto why = reviews::lack_of_room(state, x);
    if (!why)
      return {};
    auto& refused = node_.configs.refused;
    bool is_count = open_drafts(state).count >= x.max.count;
    return limit_reached(node_, is_count ? refused.drafts : refused.draft_bytes, std::move(*why));
  }

  outcome check_review(reviews::submit_with_account& x, const review_state& state) {
    return check_review(x.what, state);
  }

  outcome check_review(const reviews::approve& x, const review_state& state) {
    return check_draft(state.find(x.id));
  }

  /// A draft that a limit forbids fails, and doesn't surprise anybody at a later time.
  outcome check_review(reviews::publish_due& x, const review_state& state) {
    x.hindrance = check_draft(state.find(x.id)).text;
    return {};
  }

  static outcome check_review(const reviews::reject&, const review_state&) { return {}; }
  static outcome check_review(const reviews::withdraw&, const review_state&) { return {}; }

  static outcome require_review(const std::string& namespace_id, const review_state& state) {
    if (state.policies.contains(namespace_id))
      return {};
    return {ec::illegal_value,
            "the namespace " + shortened(namespace_id, 128) + " requires no review"};
  }

  outcome check_draft(const config_draft_ptr& x) {
    if (auto why = x ? node_.sites.refusal_of(key_of(x->what)) : std::nullopt)
      return {ec::review_refused, std::move(*why)};
    auto* publish = x ? std::get_if<configs::publish>(&x->what) : nullptr;
    choose_rules(publish);
    return check_publish(publish);
  }

  /// Asks for `configs::apply_with_details` if it has another result. @param x may be null
  void choose_rules(const configs::publish* x) {
    auto entry = x ? node_.configs.table.find(x->key) : nullptr;
    if (entry
        && (x->details.contains(rollout_end_detail)
            || (configs::changes_details(*x, entry.get())
                && md5_of_version(entry.get(), x->gray) == hex_md5(x->content))))
      request_.wants_new_rules = true;
  }

  /// @param publish null for other changes, which have no limits
  outcome check_publish(const configs::publish* publish) {
    if (!publish)
      return {};
    auto& limits = node_.options.configs;
    auto& table = node_.configs.table;
    auto bytes = publish->content.size();
    if (bytes > limits.content_bytes_max)
      return {ec::illegal_value, "the content has " + std::to_string(bytes)
                                   + " bytes, which is more than the limit of "
                                   + std::to_string(limits.content_bytes_max) + " (maxContent)"};
    bool is_new = !table.find(publish->key);
    if (is_new && table.size() >= limits.entries_max)
      return configs_full("configurations (nacre.configs.max)", limits.entries_max);
    return limits.checks_capacity ? check_capacity(*publish, is_new) : outcome{};
  }

  service_view_ptr find(const replicated::service_name& x) const {
    return node_.naming.directory.find(x.view());
  }

  bool has_all_services() const { return node_.naming.directory.size() >= limits_.services_max; }

  static outcome not_found(const replicated::service_name& x) {
    return {ec::service_not_found, service_not_found_text(x.view().grouped_name())};
  }

  outcome check_overrides(const auto& x, const std::optional<override_terms>& terms) {
    auto key = x.service.view();
    // A bridge has no copy of a service whose instances are all offline in Nacos.
    bool is_hold = terms && terms->reason == hold_reason && by_.starts_with(user_of_bridge(""));
    auto present = metadata_.overrides(key);
    // Overrides with an end outlive their service.
    bool are_stored = present && std::ranges::all_of(x.changes, [&](const auto& one) {
                        return present->contains(one.metadata_id);
                      });
    if (!is_hold && !are_stored && !node_.naming.directory.find_actor(key))
      return {ec::service_not_found, "service not found"};
    auto next = present ? *present : override_table();
    override_changes changes(by_, 0, terms);
    override_ptr checked;
    for (auto& change : x.changes) {
      auto known = next.find(change.metadata_id);
      auto content = changes.apply(change, known == next.end() ? nullptr : known->second);
      if (!content) {
        next.erase(change.metadata_id);
        continue;
      }
      if (content != checked)
        if (auto complaint = node_.checks.metadata(content->metadata))
          return {ec::illegal_value, *complaint};
      checked = content;
      next[change.metadata_id] = std::move(content);
    }
    if (next.size() > limits_.instances_max)
      return limit_reached(node_, node_.naming.refused.stored_bytes,
                           "too many overrides of one service ("
                             + std::to_string(limits_.instances_max) + ')');
    return check_stored(key, present ? bytes_of(*present) : 0, bytes_of(next));
  }

  outcome check_metadata(const replicated::service_name& service, const service_metadata& next) {
    auto present = metadata_.metadata(service.view());
    return check_stored(service.view(), present ? bytes_of(*present) : 0, bytes_of(next));
  }

  /// Whether the stored data of the service may grow from `before` to `after` bytes.
  outcome check_stored(const service_key_view& service, std::size_t before, std::size_t after) {
    auto full = [this](std::string_view where, std::size_t max) {
      return limit_reached(node_, node_.naming.refused.stored_bytes,
                           "the stored data of " + std::string(where) + " may not exceed "
                             + std::to_string(max) + " bytes");
    };
    if (after <= before)
      return {};
    if (metadata_.bytes_of(service) - before + after > limits_.stored_service_bytes_max)
      return full("one service", limits_.stored_service_bytes_max);
    if (metadata_.bytes() - before + after > limits_.stored_bytes_max)
      return full("all services", limits_.stored_bytes_max);
    return {};
  }

  /// Checks the limits of the configuration's namespace and group.
  outcome check_capacity(const configs::publish& x, bool is_new) {
    auto& limits = node_.options.configs;
    auto& table = node_.configs.table;
    auto own = [&](const std::string& of) {
      return table.capacity(of).value_or(config_capacity());
    };
    auto either = [](std::uint64_t value, std::uint64_t otherwise) {
      return value != 0 ? value : otherwise;
    };
    auto group = own("group|" + x.key.group);
    auto space = own("namespace|" + x.key.namespace_id);
    auto bytes_max = std::min(either(group.bytes_max, limits.capacity_bytes_max),
                              either(space.bytes_max, limits.capacity_bytes_max));
    if (x.content.size() > bytes_max)
      return configs_full("bytes of a configuration", bytes_max);
    auto in_namespace = either(space.quota, limits.namespace_quota);
    if (is_new && table.size_of(x.key.namespace_id) >= in_namespace)
      return configs_full("configurations of the namespace", in_namespace);
    auto in_group = either(group.quota, limits.group_quota);
    if (is_new && table.size_of_group(x.key.group) >= in_group)
      return configs_full("configurations of the group", in_group);
    return {};
  }

  outcome configs_full(std::string_view what, std::uint64_t max) {
    return limit_reached(node_, node_.configs.refused.configs,
                         "the limit of " + std::to_string(max) + ' ' + std::string(what)
                           + " is reached");
  }

  node_context& node_;
  propose& request_;
  const std::string& by_;
  const limit_options& limits_;
  const metadata_store& metadata_;
};

} // namespace

outcome check_change(node_context& node, propose& x) {
  change_rules rules(node, x);
  return std::visit([&](auto& command) { return rules.check(command); }, x.what);
}

} // namespace nacre
