#include "actors/tables/host_names.hpp"

#include <algorithm>
#include <mutex>

#include "logging/logs.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The first label of the guide's SRV names. Before a full name, it has no other meaning.
constexpr std::string_view srv_protocol = "http";

/// The match of a name with two meanings.
name_match either_of(name_match a, name_match b) {
  if (!a.service || (b.is_running && !a.is_running))
    std::swap(a, b);
  if (!a.rival)
    a.rival = b.is_running && b.service != a.service ? b.service : b.rival;
  return a;
}

bool are_in_one_group(const service_key& a, const service_key& b) {
  return a.namespace_id == b.namespace_id && a.group == b.group;
}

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

name_match host_names::match_of(const namesakes& all) {
  name_match match;
  for (auto& [service, has_instances] : all)
    match = either_of(std::move(match), {service, has_instances});
  return match;
}

bool host_names::is_shared(const namesakes& all) {
  return std::ranges::count_if(all, [](auto& x) { return x.second; }) > 1;
}

std::unique_lock<std::shared_mutex> host_names::lock_for_change() {
  std::unique_lock guard(lock_);
  for (auto& x : is_unambiguous_)
    x = false;
  return guard;
}

void host_names::set(const service_ref& service, bool has_instances) {
  auto name = shows(service->namespace_id) ? host_name_of(service->view()) : std::nullopt;
  if (!name)
    return;
  auto guard = lock_for_change();
  auto key = name_key(*name);
  auto& all = services_[key];
  shared_count_ -= is_shared(all) ? 1 : 0;
  all[service] = has_instances;
  shared_count_ += is_shared(all) ? 1 : 0;
  if (!has_instances)
    return;
  if (auto awaited = awaited_.find(key); awaited != awaited_.end())
    awaited->second.erase(service);
  auto match = match_of(all);
  guard.unlock();
  if (match.is_disputed())
    logs::clients.warn("host-name-shared {}: DNS and xDS answer for neither {} nor {}", *name,
                       service->full_name(),
                       (match.service == service ? match.rival : match.service)->full_name());
}

void host_names::await(const service_ref& service) {
  auto name = shows(service->namespace_id) ? host_name_of(service->view()) : std::nullopt;
  auto guard = lock_for_change();
  if (name)
    awaited_[name_key(*name)][service] = true;
}

void host_names::stop_awaiting() {
  name_map old; // freed outside the lock
  auto guard = lock_for_change();
  old.swap(awaited_);
}

void host_names::remove(const service_key_view& service) {
  auto name = host_name_of(service);
  if (!name)
    return;
  auto guard = lock_for_change();
  auto found = services_.find(name_key(*name));
  if (found == services_.end())
    return;
  shared_count_ -= is_shared(found->second) ? 1 : 0;
  found->second.erase(make_service_ref(service));
  shared_count_ += is_shared(found->second) ? 1 : 0;
  if (found->second.empty())
    services_.erase(found);
}

bool host_names::is_full_key(std::string_view key) const {
  auto last_label = key.substr(0, key.find('.'));
  return std::ranges::count(key, '.') >= 2
         && (namespace_keys_.contains(last_label) || has_key_below(last_label));
}

bool host_names::has_key_below(std::string_view key) const {
  auto start = std::string(key) + '.';
  auto next = services_.lower_bound(start);
  return next != services_.end() && next->first.starts_with(start);
}

name_match host_names::look_up_key(const std::string& key) const {
  auto match_in = [&](const name_map& all) {
    auto found = all.find(key);
    return found == all.end() ? name_match() : match_of(found->second);
  };
  return either_of(match_in(services_), match_in(awaited_));
}

name_match host_names::look_up_short(const std::string& key) const {
  return either_of(look_up_key(in_namespace_ + key), look_up_key(in_group_ + key));
}

name_match host_names::look_up(std::string_view name) const {
  auto key = name_key(name);
  if (!is_full_key(key))
    return look_up_short(key);
  // A service of the default namespace must neither answer for one of another namespace, nor block
  // it. But a name that it has lost to that namespace is not missing.
  auto match = look_up_key(key);
  if (!match.service)
    if (auto displaced = look_up_short(key); displaced.is_running)
      match.rival = displaced.service;
  return match;
}

name_match host_names::look_up_srv(std::string_view first, std::string_view rest) const {
  if (rest.empty())
    return look_up(first);
  auto plain = look_up(rest);
  bool is_full = is_full_key(name_key(rest));
  if (is_full && first == srv_protocol)
    return plain;
  auto joined_name = std::string(first).append(".").append(rest);
  auto joined = look_up(joined_name);
  if (plain.service && is_full) {
    if (!joined.service || !are_in_one_group(*plain.service, *joined.service))
      return plain;
  } else if (joined.service && is_full_key(name_key(joined_name))) {
    return joined;
  }
  return either_of(std::move(joined), std::move(plain));
}

name_match host_names::find(std::string_view name) const {
  std::shared_lock guard(lock_);
  return look_up(name);
}

name_match host_names::find_for_srv(std::string_view first, std::string_view rest) const {
  std::shared_lock guard(lock_);
  return look_up_srv(first, rest);
}

bool host_names::has_below(std::string_view name) const {
  auto key = name_key(name);
  std::shared_lock guard(lock_);
  return has_key_below(key)
         || (!is_full_key(key)
             && (has_key_below(in_namespace_ + key) || has_key_below(in_group_ + key)));
}

bool host_names::is_domain(std::string_view name) const {
  auto key = name_key(name);
  std::shared_lock guard(lock_);
  return has_key_below(key) && !services_.contains(key);
}

std::vector<host_names::listed_service> host_names::services() const {
  std::vector<listed_service> all;
  std::shared_lock guard(lock_);
  all.reserve(services_.size());
  for (auto& [key, x] : services_) {
    if (!is_shared(x)) {
      all.push_back({match_of(x).service});
      continue;
    }
    for (auto& [service, has_instances] : x)
      if (has_instances)
        all.push_back({service, true});
  }
  return all;
}

std::size_t host_names::shared_count() const {
  std::shared_lock guard(lock_);
  return shared_count_;
}

std::vector<ambiguous_name> host_names::ambiguous_names_of(const std::string& key,
                                                           bool with_srv) const {
  std::vector<ambiguous_name> all;
  auto own = look_up_key(key);
  if (!own.is_running || own.is_disputed())
    return all;
  auto& service = own.service;
  auto add_unless_own = [&](const std::string& name, const name_match& x) {
    if (x.service != service)
      all.push_back({name, x.service, service, x.is_disputed()});
    else if (x.is_disputed())
      all.push_back({name, service, x.rival, true});
    return x.service != service || x.is_disputed();
  };
  for (auto& omitted : {in_group_, in_namespace_, std::string()}) {
    if (!key.starts_with(omitted))
      continue;
    auto name = name_key(std::string_view(key).substr(omitted.size())); // reverses it again
    auto dot = name.find('.');
    if (add_unless_own(name, look_up(name)) || !with_srv || dot == name.npos)
      continue;
    auto first = name.substr(0, dot), rest = name.substr(dot + 1);
    auto srv_name = ('_' + first).append("._tcp.").append(rest);
    if ((first == srv_protocol && is_full_key(name_key(rest)))
        || add_unless_own(srv_name, look_up_srv(first, rest)))
      continue;
    if (auto other = look_up(rest); other.is_running && other.service != service)
      all.push_back({srv_name, service, other.service});
  }
  return all;
}

std::vector<ambiguous_name> host_names::ambiguous_names(const service_key_view& service,
                                                        bool with_srv) const {
  auto key = name_key(host_name_of(service).value_or(""));
  std::shared_lock guard(lock_);
  auto found = services_.find(key);
  bool has_name = found != services_.end() && match_of(found->second).service->view() == service;
  return has_name ? ambiguous_names_of(key, with_srv) : std::vector<ambiguous_name>();
}

std::vector<ambiguous_name> host_names::ambiguous_names(std::size_t max, bool with_srv) const {
  std::vector<ambiguous_name> all;
  // Without dots in its name or group, a service has ambiguous names only if its whole group has.
  std::string_view clear_group;
  std::shared_lock guard(lock_);
  auto& is_unambiguous = is_unambiguous_[with_srv ? 1 : 0];
  if (max == 0 || is_unambiguous)
    return all;
  for (auto i = services_.begin(); i != services_.end() && all.size() < max; ++i) {
    std::string_view key = i->first;
    bool is_plain = std::ranges::count(key, '.') == 2;
    auto group = key.substr(0, key.rfind('.'));
    if (is_plain && group == clear_group)
      continue;
    auto found = ambiguous_names_of(i->first, with_srv);
    if (!found.empty()) {
      // Both services of a dispute report it.
      if (std::ranges::count(all, found.front().name, &ambiguous_name::name) == 0)
        all.push_back(std::move(found.front()));
    } else if (auto own = look_up_key(i->first); is_plain && own.is_running && !own.is_disputed()) {
      clear_group = group;
    }
  }
  is_unambiguous = all.empty();
  return all;
}

} // namespace nacre
