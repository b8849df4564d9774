#include "actors/naming/history_entries.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <tuple>

namespace nacre {

namespace {

constexpr std::size_t instances_per_entry = 5;

/// Combines changes that have the same kind, author and time.
class change_list {
public:
  void add(change x) {
    auto place = open_.try_emplace({x.what, x.by, x.at_ms}, place_of{changes_.size(), 0}).first;
    auto& [index, size] = place->second;
    if (size == 0 || size == instances_per_entry) {
      index = changes_.size();
      size = 0;
      changes_.push_back(std::move(x));
    } else {
      changes_[index].about += ',' + x.about;
    }
    ++size;
  }

  std::vector<change> take() { return std::move(changes_); }

private:
  struct place_of {
    std::size_t index;
    std::size_t size;
  };

  std::vector<change> changes_;
  std::map<std::tuple<change_kind, std::string, std::int64_t>, place_of> open_;
};

// --- instances of a gRPC client ---

std::string host_and_port(const instance& x) { return x.ip + ':' + std::to_string(x.port); }

struct by_address {
  bool operator()(const instance* a, const instance* b) const {
    return std::tuple<std::string_view, std::uint16_t, std::string_view>(a->ip, a->port,
                                                                         a->cluster_name)
           < std::tuple<std::string_view, std::uint16_t, std::string_view>(b->ip, b->port,
                                                                           b->cluster_name);
  }
};

std::vector<const instance*> sorted_instances(const publication* x) {
  std::vector<const instance*> result;
  if (x)
    for (auto& one : x->instances)
      result.push_back(&one);
  std::ranges::sort(result, by_address{});
  return result;
}

// --- settings ---

bool same_settings(cluster_metadata a, cluster_metadata b) {
  return a.check_port == b.check_port && a.use_instance_port == b.use_instance_port
         && a.metadata == b.metadata && a.checker.fields() == b.checker.fields();
}

bool same_settings(const service_metadata& a, const service_metadata& b) {
  auto x = a.selector;
  auto y = b.selector;
  return a.protect_threshold == b.protect_threshold && a.metadata == b.metadata
         && x.fields() == y.fields();
}

} // namespace

void add_to_step(trace_step& step, const change& x) {
  if (!step.what)
    step.what = x.what;
  if (step.what != x.what || x.about.empty() || x.what == change_kind::cluster_changed)
    return;
  auto comma = x.about.find(',');
  if (step.count++ == 0)
    step.instance = std::string_view(x.about).substr(0, comma);
  for (; comma != std::string::npos; comma = x.about.find(',', comma + 1))
    ++step.count;
}

change_kind kind_of_update(const instance& before, const instance& now) {
  if (before.healthy == now.healthy)
    return change_kind::updated;
  return now.healthy ? change_kind::healthy : change_kind::unhealthy;
}

std::vector<change> instance_changes(const publication* before, const publication* now,
                                     const std::function<bool(const instance&)>& is_listed) {
  auto old = sorted_instances(before);
  auto present = sorted_instances(now);
  change_list changes;
  auto i = old.begin();
  auto j = present.begin();
  while (i != old.end() || j != present.end()) {
    if (j == present.end() || (i != old.end() && by_address{}(*i, *j))) {
      if (!is_listed || !is_listed(**i))
        changes.add({change_kind::removed, host_and_port(**i)});
      ++i;
    } else if (i == old.end() || by_address{}(*j, *i)) {
      changes.add({change_kind::registered, host_and_port(**j++)});
    } else {
      if (!same_instance(**i, **j))
        changes.add({kind_of_update(**i, **j), host_and_port(**j)});
      ++i;
      ++j;
    }
  }
  return changes.take();
}

std::vector<change> override_changes_of(const override_table_ptr& before,
                                        const override_table_ptr& now,
                                        const publication_set& published) {
  // The instances whose overrides have changed, if they are registered.
  std::map<std::string_view, std::optional<instance>> changed;
  for (auto& table : {before, now})
    if (table)
      for (auto& [id, x] : *table)
        if (override_in(before, id) != override_in(now, id))
          changed.emplace(id, std::nullopt);
  if (!changed.empty())
    published.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (auto i = changed.find(one.metadata_id()); i != changed.end())
          i->second = one;
    });
  change_list changes;
  for (auto& [id, registered] : changed) {
    auto* old = override_in(before, id);
    auto* next = override_in(now, id);
    if (!next && !registered)
      continue;
    auto own = registered.value_or(instance());
    auto a = old ? with_override(own, *old) : own;
    auto b = next ? with_override(own, *next) : own;
    // After the removal of a part, the override names the author of an older one.
    bool names_author = next && (!old || next->set_ms > old->set_ms);
    auto add = [&, address = std::string(id.substr(0, id.rfind(':')))](change_kind what) {
      changes.add(
        {what, address, names_author ? next->set_by : "", names_author ? next->set_ms : 0});
    };
    if (b.enabled != a.enabled)
      add(b.enabled ? change_kind::online : change_kind::offline);
    if (b.weight != a.weight)
      add(change_kind::weight_changed);
    if (b.metadata != a.metadata)
      add(change_kind::metadata_changed);
  }
  return changes.take();
}

std::vector<change> settings_changes(const service_metadata_ptr& before,
                                     const service_metadata_ptr& now, bool existed) {
  if (!now)
    return {};
  static const service_metadata none;
  const auto& old = before ? *before : none;
  std::vector<change> changes;
  if (!existed)
    changes.push_back({change_kind::created, ""});
  else if (!same_settings(old, *now))
    changes.push_back({change_kind::settings_changed, ""});
  for (auto& [name, settings] : now->clusters) {
    auto known = old.clusters.find(name);
    if (known == old.clusters.end() || !same_settings(known->second, settings))
      changes.push_back({change_kind::cluster_changed, name});
  }
  return changes;
}

} // namespace nacre
