// The latest changes that people have made, in all services and configurations.
#include <algorithm>

#include "actors/configs/read_config.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/model/instance_address.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Changes of configurations that one request looks at. Writes wait while it lists them.
constexpr std::size_t config_events_max = 1'000;

/// A change in the answer.
struct listed_change {
  std::int64_t at_ms;
  std::string json;
};

/// A change of one instance, or of the settings of a service.
std::string_view name_of_change(change_kind x) {
  switch (x) {
    case change_kind::created:
      return "created";
    case change_kind::deleted:
      return "deleted";
    case change_kind::settings_changed:
    case change_kind::cluster_changed:
      return "settings";
    default:
      return to_string(x); // offline, online, weight or metadata
  }
}

std::string_view name_of_change(config_event::kind x) {
  return x == config_event::kind::created   ? "created"
         : x == config_event::kind::updated ? "published"
                                            : "removed";
}

/// The override that was set at this time, if it still applies.
/// @param address `ip:port`
override_ptr present_override(const override_table_ptr& all, const std::string& address,
                              std::int64_t set_ms) {
  if (!all)
    return nullptr;
  auto start = address + ':';
  for (auto i = all->lower_bound(start); i != all->end() && i->first.starts_with(start); ++i)
    if (i->second->set_ms == set_ms)
      return i->second;
  return nullptr;
}

/// Collects the newest changes that the caller asks for and may see.
class change_search {
public:
  change_search(const http_call& c, std::size_t limit)
    : node_(c.context()),
      rights_(rights_of(c)),
      address_(c.optional("address")),
      only_namespace_(c.optional("namespaceId")),
      limit_(limit) {}

  std::vector<listed_change> run() {
    find_changed_services();
    find_changed_configs();
    std::ranges::stable_sort(found_, [](auto& a, auto& b) { return a.at_ms > b.at_ms; });
    if (found_.size() > limit_)
      found_.resize(limit_);
    return std::move(found_);
  }

private:
  bool is_wanted(std::string_view namespace_id) const {
    return only_namespace_.empty() || namespace_id == only_namespace_;
  }

  /// @param by such as `alice@10.0.0.5`
  bool is_made_from_address(std::string_view by) const {
    return address_.empty() || by.substr(by.rfind('@') + 1) == address_;
  }

  bool is_address(std::string_view instance) const {
    auto x = split_host_port(instance);
    return x && is_address_of(address_, x->host, x->port);
  }

  void find_changed_services() {
    for (auto& [service, x] : node_.naming.history.by_operators()) {
      if (found_.size() >= limit_)
        return;
      if (!is_wanted(service->namespace_id) || !rights_.may_read(service->view()))
        continue;
      bool is_from_address = is_made_from_address(x.by);
      auto instances = instances_of(x);
      if (instances.empty() && is_from_address)
        add(*service, x, {});
      for (auto instance : split(instances, ','))
        if (is_from_address || is_address(instance))
          add(*service, x, std::string(instance));
    }
  }

  void add(const service_key& service, const change_event& x, const std::string& instance) {
    json_writer out;
    out.begin_object()
      .field("at", to_ms(x.at))
      .field("by", x.by)
      .field("kind", "service")
      .field("what", name_of_change(x.what))
      .field("namespaceId", service.namespace_id)
      .field("groupName", service.group)
      .field("name", service.name);
    if (!instance.empty()) {
      out.field("instance", instance);
      auto overrides = node_.naming.metadata.overrides(service.view());
      if (auto set = present_override(overrides, instance, to_ms(x.at))) {
        if (!set->reason.empty())
          out.field("reason", set->reason);
        if (set->until_ms != 0)
          out.field("until", set->until_ms);
      }
    }
    found_.push_back({to_ms(x.at), out.end_object().take()});
  }

  void find_changed_configs() {
    auto end = found_.size() + limit_;
    visible_history history(node_);
    for (auto& [number, namespace_id] : history.latest(config_events_max)) {
      if (found_.size() >= end)
        return;
      if (!is_wanted(namespace_id) || !rights_.has_permission_in(namespace_id))
        continue;
      if (auto x = history.event(number);
          x && rights_.may_read(x->key) && (address_.empty() || x->ip == address_))
        add(*x);
    }
  }

  void add(const config_event& x) {
    json_writer out;
    out.begin_object()
      .field("at", x.at_ms)
      .field("by", asked_by(x.user, x.ip))
      .field("kind", "configuration")
      .field("what", name_of_change(x.what))
      .field("namespaceId", x.key.namespace_id)
      .field("groupName", x.key.group)
      .field("name", x.key.data_id)
      .field("change", x.number)
      .field("gray", x.gray);
    if (auto approver = x.after.detail(approver_detail); !approver.empty())
      out.field("approvedBy", approver);
    if (auto what = x.after.detail(message_detail);
        !what.empty() && ai::is_resource_group(x.key.group))
      out.field("reason", what);
    found_.push_back({x.at_ms, out.end_object().take()});
  }

  const node_context& node_;
  const read_rights rights_;
  const std::string_view address_;
  const std::string_view only_namespace_;
  const std::size_t limit_;
  std::vector<listed_change> found_;
};

std::optional<reply> list_changes(http_call& c) {
  auto limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 20), 0, 500));
  json_writer out;
  out.begin_object().key("changes").begin_array();
  for (auto& x : change_search(c, limit).run())
    out.raw(x.json);
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> change_calls() {
  return {
    {http_method::get, "/nacre/admin/changes", main_api, list_changes, api_style::own,
     needs_login(reveals::permitted), cost::scan,
     "The latest changes that people have made, in all services and configurations"},
  };
}

} // namespace nacre
