#include "actors/tables/service_view.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <numeric>
#include <set>
#include <tuple>

#include "protocol/nacos/host_json.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::uint32_t rendered_hosts::digest() const {
  std::atomic_ref known(known_digest);
  if (known == 0)
    known = std::max(1U, static_cast<std::uint32_t>(std::hash<std::string>()(json.text)) >> 1);
  return known;
}

copy_filter::copy_filter(const service_facts& service) {
  if (service.copies > 0)
    service.publications.for_each([this](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (!x->lease->client.is_bridge())
          shown_.emplace(one.ip, one.port, one.cluster_name.str());
    });
}

bool copy_filter::hides(const publication& published, const instance& x) {
  return published.lease->client.is_bridge()
         && !shown_.emplace(x.ip, x.port, x.cluster_name.str()).second;
}

publication_ptr service_view::publication_of(const client_id& client) const {
  auto known = publications.find(client);
  if (!known)
    known = hidden.find(client);
  return known ? *known : nullptr;
}

const instance_override* service_view::override_of(const instance& published) const {
  return overrides ? override_in(overrides, published.metadata_id()) : nullptr;
}

bool service_view::is_enabled(const instance& published) const {
  auto* changed = override_of(published);
  return changed ? changed->enables(published) : published.enabled;
}

instance service_view::effective(const instance& published) const {
  if (auto* changed = override_of(published))
    return with_override(published, *changed);
  return published;
}

namespace {

/// Its heartbeats have stopped, for example because its client has moved to another site.
bool is_silent(const instance& x) { return x.ephemeral && !x.healthy && x.enabled && x.weight > 0; }

/// Sorted.
std::vector<source_address> current_addresses(const source_choice& x) {
  std::vector<source_address> all;
  for (auto& source : x.sources)
    if (source.state != source_state::stale)
      for (auto& one : source.list->instances)
        all.emplace_back(one.ip, one.port);
  std::ranges::sort(all);
  return all;
}

bool is_added(const source_choice& others, const instance& x) {
  return std::ranges::binary_search(others.added, &x, [](auto* a, auto* b) {
    return std::tie(a->ip, a->port) < std::tie(b->ip, b->port);
  });
}

} // namespace

source_choice_ptr service_view::chosen(source_choice sources) const {
  std::optional<std::vector<source_address>> elsewhere;
  auto has_moved = [&](const instance& x) {
    if (is_silent(x) && !elsewhere)
      elsewhere = current_addresses(sources);
    return is_silent(x) && std::ranges::binary_search(*elsewhere, source_address(x.ip, x.port));
  };
  std::vector<own_instance> own;
  own.reserve(instances);
  copy_filter filter(*this);
  publications.for_each([&](const publication_ptr& published) {
    for (auto& one : published->instances) {
      if (copies > 0 && filter.hides(*published, one))
        continue;
      auto note = [&](const instance& x) {
        if (!has_moved(x))
          own.push_back({{one.ip, one.port}, one.cluster_name, x.enabled, is_usable(x)});
      };
      overrides ? note(effective(one)) : note(one);
    }
  });
  choose_sources(sources, std::move(own));
  return std::make_shared<const source_choice>(std::move(sources));
}

namespace {

/// The sorted names in a `clusters` text, without empty ones.
std::vector<std::string_view> clusters_of(std::string_view text) {
  auto names = split(text, ',');
  std::erase(names, std::string_view());
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

/// Two connections may publish the same instance, which lists contain only once.
void drop_repeated(std::vector<selected_instance>& all) {
  auto less = [&](std::size_t a, std::size_t b) {
    auto key = [&](std::size_t i) {
      auto& x = all[i].effective;
      return std::tuple(std::string_view(x.ip), x.port, std::string_view(x.cluster_name), i);
    };
    return key(a) < key(b);
  };
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::sort(order, less);
  std::vector<bool> repeated(all.size());
  for (std::size_t i = 1; i < order.size(); ++i)
    repeated[order[i]] = same_instance(all[order[i - 1]].effective, all[order[i]].effective);
  std::size_t i = 0;
  std::erase_if(all, [&](const selected_instance&) { return repeated[i++]; });
}

} // namespace

selection_result service_view::select(const instance_selection& wanted,
                                      const source_choice* others) const {
  auto clusters = clusters_of(wanted.clusters);
  auto in_cluster = [&](const instance& x) {
    return clusters.empty() || std::binary_search(clusters.begin(), clusters.end(), x.cluster_name);
  };
  selection_result result;
  if (clusters.empty())
    result.instances.reserve(instances);
  for_each_instance([&](const publication&, instance x) {
    if (!in_cluster(x) || (wanted.enabled_only && !x.enabled)
        || (others && (others->hides(x.cluster_name) || (!x.healthy && is_added(*others, x)))))
      return;
    bool shown = x.healthy;
    result.instances.push_back({std::move(x), shown});
  });
  if (connections > 0)
    drop_repeated(result.instances);
  if (others)
    for (auto* x : others->added)
      if (in_cluster(*x))
        result.instances.push_back({*x});
  auto is_healthy = [](const selected_instance& x) { return x.effective.healthy; };
  auto healthy = std::ranges::count_if(result.instances, is_healthy);
  if (wanted.healthy_only)
    std::erase_if(result.instances, std::not_fn(is_healthy));
  // Protection needs stored metadata. Without instances, the ratio is NaN and the condition false.
  auto ratio = static_cast<double>(healthy) / static_cast<double>(result.instances.size());
  if (metadata && ratio <= std::max(0.0, metadata->protect_threshold)) {
    result.reaches_protection = true;
    for (auto& x : result.instances)
      x.shown_healthy = true;
  }
  return result;
}

namespace {

/// Lists of some clusters are cached until they contain this many instances in total, or twice the
/// instances of the service. That is enough to cache the list of each single cluster, both with and
/// without unhealthy instances. Callers can request any combination, so there has to be a limit.
constexpr std::size_t hosts_of_parts_max = 16'384;

} // namespace

const std::vector<std::string>& service_view::cluster_names() const {
  auto& made = lists.get();
  std::call_once(made.names_once, [&] {
    std::set<std::string> names;
    publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        names.insert(one.cluster_name);
    });
    for (std::size_t i = 0; i < foreign_instances(); ++i)
      names.insert(foreign->added[i]->cluster_name);
    made.names.assign(names.begin(), names.end());
  });
  return made.names;
}

bool service_view::has_instances_in(std::string_view clusters) const {
  auto wanted = clusters.empty() ? std::vector<std::string_view>() : clusters_of(clusters);
  return wanted.empty() ? has_instances() : std::ranges::any_of(wanted, [this](auto name) {
    return std::ranges::binary_search(cluster_names(), name);
  });
}

list_loss service_view::loss_of(std::string_view clusters) const {
  if (!losses)
    return {};
  bool is_empty = true;
  if (has_instances_in(clusters)) {
    // The counters usually show a usable instance. Otherwise, the list is rendered for its push.
    bool counters_suffice = !foreign && !overrides && copies == 0
                            && (unusable == 0 || (clusters.empty() && unusable < instances));
    auto hosts = counters_suffice ? nullptr : hosts_of({clusters});
    if (!hosts || hosts->has_usable)
      return {};
    is_empty = hosts->count == 0;
  }
  auto names = clusters_of(clusters);
  return {is_empty ? losses->enabled.latest_of(names) : std::nullopt,
          losses->usable.latest_of(names)};
}

rendered_hosts_ptr service_view::hosts_of(const instance_selection& wanted) const {
  auto& made = lists.get();
  auto& names = cluster_names();
  rendered_lists::choice choice;
  choice.healthy_only = wanted.healthy_only;
  choice.enabled_only = wanted.enabled_only;
  auto asked = clusters_of(wanted.clusters);
  std::set_intersection(names.begin(), names.end(), asked.begin(), asked.end(),
                        std::back_inserter(choice.clusters));
  choice.none = !asked.empty() && choice.clusters.empty();
  if (choice.clusters.size() == names.size())
    choice.clusters.clear(); // the same as all
  auto keeps = [&](const rendered_hosts_ptr& x) {
    if (choice.is_all())
      return true;
    auto max = std::max(hosts_of_parts_max, 2 * (instances + foreign_instances()));
    if (made.hosts_of_parts.fetch_add(x->count) + x->count <= max)
      return true;
    made.hosts_of_parts -= x->count;
    return false;
  };
  return made.hosts.get(
    choice, [&] { return render_hosts(key->view(), select_for_callers(wanted)); }, keeps,
    choice.is_all());
}

rendered_list_ptr service_view::rendered(const instance_selection& wanted,
                                         std::int64_t cache_millis) const {
  rendered_lists::variant variant{std::string(wanted.clusters), cache_millis, wanted.healthy_only,
                                  wanted.enabled_only};
  auto make = [&] {
    return std::make_shared<const rendered_list>(
      render_list(key->view(), wanted.clusters, hosts_of(wanted), cache_millis, ref_time));
  };
  // Cache the list only if its `hosts` array is cached too.
  auto keeps = [](const rendered_list_ptr& x) { return x->array.use_count() > 1; };
  return lists.get().whole.get(variant, make, keeps);
}

const service_targets_ptr& service_view::targets() const {
  auto& made = lists.get();
  std::call_once(made.targets_once, [&] {
    std::vector<service_target> callable;
    // With `healthy_only`, the protection threshold would have no effect.
    for (auto& x : select_for_callers({}).instances)
      if (x.shown_healthy && x.effective.weight > 0)
        if (auto target = target_of(x.effective))
          callable.push_back(*std::move(target));
    made.targets = std::make_shared<const service_targets>(make_targets(std::move(callable)));
  });
  return made.targets;
}

bool service_view::has_rendered(const instance_selection& wanted, std::int64_t cache_millis) const {
  return lists.get().whole.has(
    {std::string(wanted.clusters), cache_millis, wanted.healthy_only, wanted.enabled_only});
}

/// @returns null if there is none
static const instance* find_in(const publication& x, std::string_view ip, std::uint16_t port,
                               std::string_view cluster) {
  for (auto& one : x.instances)
    if (one.ip == ip && one.port == port && one.cluster_name == cluster)
      return &one;
  return nullptr;
}

const instance* service_view::find_published(std::string_view ip, std::uint16_t port,
                                             std::string_view cluster) const {
  for (auto kind : {client_kind::ephemeral, client_kind::persistent})
    if (auto x = publications.find(client_id{std::string(ip), port, kind}))
      if (auto found = find_in(**x, ip, port, cluster))
        return found;
  return nullptr;
}

std::optional<instance> service_view::find_instance(std::string_view ip, std::uint16_t port,
                                                    std::string_view cluster) const {
  auto found = find_published(ip, port, cluster);
  publications.for_each([&](const publication_ptr& x) {
    if (!found && is_connection(x->lease->client.kind))
      found = find_in(*x, ip, port, cluster);
  });
  return found ? std::optional(effective(*found)) : std::nullopt;
}

rendered_hosts_ptr render_hosts(const service_key_view& key, const selection_result& chosen) {
  constexpr std::size_t host_bytes = 320; // typical size
  std::string out;
  out.reserve(chosen.instances.size() * host_bytes + 2);
  host_json host(key);
  out += '[';
  for (auto& x : chosen.instances) {
    if (out.size() > 1)
      out += ',';
    host.append(out, x.effective, x.shown_healthy);
  }
  out += ']';
  out.shrink_to_fit();
  bool has_usable =
    std::ranges::any_of(chosen.instances, [](auto& x) { return is_usable(x.effective); });
  return std::make_shared<const rendered_hosts>(
    rendered_hosts{make_shared_part(std::move(out)), chosen.instances.size(),
                   chosen.reaches_protection, has_usable});
}

rendered_list render_list(const service_key_view& key, std::string_view clusters,
                          rendered_hosts_ptr hosts, std::int64_t cache_millis, wall_time ref_time,
                          bool is_valid) {
  rendered_list list;
  list.ref_time = ref_time;
  json_writer out;
  out.begin_object()
    .field("name", key.grouped_name())
    .field("groupName", key.group)
    .field("clusters", clusters)
    .field("cacheMillis", cache_millis)
    .key("hosts")
    .raw("");
  auto head_size = out.size();
  out.field("lastRefTime", to_ms(ref_time))
    .field("checksum", "")
    .field("allIPs", false)
    .field("reachProtectionThreshold", hosts->reaches_protection)
    .field("valid", is_valid)
    .end_object();
  list.head = out.take();
  list.tail = list.head.substr(head_size);
  list.head.resize(head_size);
  list.array = std::move(hosts);
  return list;
}

rendered_list with_ref_time(const rendered_list& list, wall_time ref_time) {
  auto copy = list;
  copy.ref_time = ref_time;
  auto begin = copy.tail.find(':') + 1; // it is the first field
  copy.tail.replace(begin, copy.tail.find(',', begin) - begin, std::to_string(to_ms(ref_time)));
  return copy;
}

std::string render_push(const service_key_view& key, std::string_view clusters,
                        const rendered_list& list, std::int64_t cache_millis, wall_time ref_time) {
  json_writer out;
  out.begin_object()
    .field("name", key.grouped_name())
    .field("clusters", clusters)
    .field("cacheMillis", cache_millis)
    .key("hosts")
    .raw(list.hosts());
  out.field("lastRefTime", to_ms(ref_time))
    .field("checksum", "")
    .field("allIPs", false)
    .field("reachProtectionThreshold", list.array->reaches_protection)
    .field("valid", true)
    .end_object();
  return out.take();
}

} // namespace nacre
