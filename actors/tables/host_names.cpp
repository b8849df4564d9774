#include "actors/tables/host_names.hpp"

#include <algorithm>
#include <mutex>

#include "logging/logs.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The first label of the guide's SRV names. It never takes a name from the service after it.
constexpr std::string_view srv_protocol = "http";

} // namespace

host_names::host_names(const options& opts)
  : shows_all_(opts.discovery.namespaces == "*"
               || (opts.discovery.namespaces.empty() && !opts.access.enabled)),
    in_namespace_(name_key(opts.discovery.default_namespace) + '.'),
    in_group_(in_namespace_ + name_key(opts.discovery.default_group) + '.') {
  for (auto id : split(opts.discovery.namespaces, ',')) {
    namespaces_.emplace(id);
    namespace_keys_.insert(name_key(id));
  }
}

const service_ref& host_names::owner_of(const namesakes& all) {
  auto found = std::find_if(all.begin(), all.end(), [](auto& x) { return x.second; });
  return (found == all.end() ? all.begin() : found)->first;
}

bool host_names::is_shared(const namesakes& all) {
  return std::count_if(all.begin(), all.end(), [](auto& x) { return x.second; }) > 1;
}

void host_names::set(const service_ref& service, bool has_instances) {
  auto name = shows(service->namespace_id) ? host_name_of(service->view()) : std::nullopt;
  if (!name)
    return;
  std::unique_lock guard(lock_);
  auto& all = services_[name_key(*name)];
  shared_count_ -= is_shared(all) ? 1 : 0;
  all[service] = has_instances;
  shared_count_ += is_shared(all) ? 1 : 0;
  auto owner = owner_of(all);
  auto other =
    std::find_if(all.begin(), all.end(), [&](auto& x) { return x.second && x.first != owner; });
  if (!has_instances || other == all.end())
    return;
  auto hidden = service == owner ? other->first : service;
  guard.unlock();
  logs::clients.warn("host-name-shared {}: DNS and xDS show {}, and not {}", *name,
                     owner->full_name(), hidden->full_name());
}

void host_names::remove(const service_key_view& service) {
  auto name = host_name_of(service);
  if (!name)
    return;
  std::unique_lock guard(lock_);
  auto found = services_.find(name_key(*name));
  if (found == services_.end())
    return;
  shared_count_ -= is_shared(found->second) ? 1 : 0;
  found->second.erase(make_service_ref(service));
  shared_count_ += is_shared(found->second) ? 1 : 0;
  if (found->second.empty())
    services_.erase(found);
}

template <class F>
bool host_names::any_key_of(std::string_view name, F f) const {
  auto key = name_key(name);
  // A service of the default namespace must not answer for one of another namespace.
  return is_full_key(key) ? f(key) : f(in_namespace_ + key) || f(in_group_ + key) || f(key);
}

bool host_names::is_full_key(std::string_view key) const {
  auto last_label = key.substr(0, key.find('.'));
  return std::count(key.begin(), key.end(), '.') >= 2
         && (namespace_keys_.contains(last_label) || has_key_below(last_label));
}

bool host_names::has_key_below(std::string_view key) const {
  auto start = std::string(key) + '.';
  auto next = services_.lower_bound(start);
  return next != services_.end() && next->first.starts_with(start);
}

service_ref host_names::look_up(std::string_view name) const {
  service_ref service;
  any_key_of(name, [&](const std::string& key) {
    if (auto found = services_.find(key); found != services_.end())
      service = owner_of(found->second);
    return service != nullptr;
  });
  return service;
}

service_ref host_names::find(std::string_view name) const {
  std::shared_lock guard(lock_);
  return look_up(name);
}

service_ref host_names::find_for_srv(std::string_view first, std::string_view rest) const {
  std::shared_lock guard(lock_);
  auto service = look_up(rest);
  bool is_full = is_full_key(name_key(rest));
  if (first == srv_protocol ? service || is_full : service && is_full)
    return service;
  auto specific = look_up(std::string(first).append(rest.empty() ? "" : ".").append(rest));
  return specific ? specific : service;
}

bool host_names::has_below(std::string_view name) const {
  std::shared_lock guard(lock_);
  return any_key_of(name, [this](const std::string& key) { return has_key_below(key); });
}

std::vector<service_ref> host_names::services() const {
  std::vector<service_ref> all;
  std::shared_lock guard(lock_);
  all.reserve(services_.size());
  for (auto& [key, x] : services_)
    all.push_back(owner_of(x));
  return all;
}

std::size_t host_names::shared_count() const {
  std::shared_lock guard(lock_);
  return shared_count_;
}

std::vector<ambiguous_name> host_names::ambiguous_names_of(const std::string& key,
                                                           bool with_srv) const {
  std::vector<ambiguous_name> all;
  auto& service = owner_of(services_.at(key));
  for (auto& omitted : {in_group_, in_namespace_, std::string()}) {
    if (!key.starts_with(omitted))
      continue;
    auto name = name_key(std::string_view(key).substr(omitted.size())); // reverses it again
    if (auto meant = look_up(name); meant != service) {
      all.push_back({name, meant, service});
    } else if (auto dot = name.find('.'); with_srv && dot != name.npos) {
      auto first = name.substr(0, dot), rest = name.substr(dot + 1);
      auto other = look_up(rest);
      if (!other || other == service || is_full_key(name_key(rest)))
        continue;
      all.push_back({('_' + first).append("._tcp.").append(rest), service, other});
      if (first == srv_protocol)
        std::swap(all.back().meant, all.back().other);
    }
  }
  return all;
}

std::vector<ambiguous_name> host_names::ambiguous_names(const service_key_view& service,
                                                        bool with_srv) const {
  auto key = name_key(host_name_of(service).value_or(""));
  std::shared_lock guard(lock_);
  auto found = services_.find(key);
  bool has_name = found != services_.end() && owner_of(found->second)->view() == service;
  return has_name ? ambiguous_names_of(key, with_srv) : std::vector<ambiguous_name>();
}

std::vector<ambiguous_name> host_names::ambiguous_names(std::size_t max, bool with_srv) const {
  std::vector<ambiguous_name> all;
  // Without dots in its name or group, a service has ambiguous names only if its whole group has.
  std::string_view clear_group;
  std::shared_lock guard(lock_);
  for (auto i = services_.begin(); i != services_.end() && all.size() < max; ++i) {
    std::string_view key = i->first;
    bool is_plain = std::count(key.begin(), key.end(), '.') == 2;
    auto group = key.substr(0, key.rfind('.'));
    if (is_plain && group == clear_group)
      continue;
    if (auto found = ambiguous_names_of(i->first, with_srv); !found.empty())
      all.push_back(std::move(found.front()));
    else if (is_plain)
      clear_group = group;
  }
  return all;
}

} // namespace nacre
