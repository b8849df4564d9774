#include "actors/sites/feed_page.hpp"

#include <algorithm>
#include <tuple>

#include "actors/cluster/readiness.hpp"
#include "protocol/sites/rules.hpp"

namespace nacre {

namespace {

std::vector<instance> exported_instances(const service_view& service) {
  std::vector<instance> all;
  service.for_each_instance([&](const publication& published, instance x) {
    // The copies of a bridge could circle between the sites and Nacos.
    if (!published.lease->client.is_bridge()
        && (is_usable(x) || !sites::holds(sites::rule::export_only_usable)))
      all.push_back(std::move(x));
  });
  auto place = [](const instance& x) { return std::tie(x.ip, x.port, x.cluster_name.str()); };
  std::ranges::stable_sort(all, [&](auto& a, auto& b) { return place(a) < place(b); });
  all.erase(
    std::unique(all.begin(), all.end(), [&](auto& a, auto& b) { return place(a) == place(b); }),
    all.end());
  return all;
}

/// The changed services that a follower has asked for, the oldest change first.
std::vector<directory::stamped_view> followed_changes(std::vector<directory::stamped_view> all,
                                                      const std::vector<watch_pattern>& patterns) {
  std::erase_if(all, [&](auto& x) {
    auto key = x.second->key->view();
    return !is_exported(key)
           || std::ranges::none_of(patterns, [&](auto& one) { return one.matches(key); });
  });
  std::ranges::sort(all, [](auto& a, auto& b) { return a.first < b.first; });
  return all;
}

} // namespace

std::string store_id(const node_context& node) {
  auto view = node.store.view.get();
  return view && view->group != 0 ? std::to_string(view->group) : std::string();
}

bool is_up_to_date(const node_context& node, const std::optional<feed_cursor>& cursor) {
  return cursor && cursor->run == node.run_id
         && cursor->position == node.naming.directory.last_stamp();
}

std::string feed_page(const node_context& node, const std::vector<watch_pattern>& patterns,
                      const std::optional<feed_cursor>& cursor) {
  auto& services = node.naming.directory;
  bool is_in_doubt = why_in_doubt(node) != obstacle::none;
  // Read before the scan: the position must not pass a change that the scan may have missed.
  auto last = services.last_stamp();
  auto at = cursor.value_or(feed_cursor());
  bool is_fresh = !cursor || at.run != node.run_id || at.position > last;
  std::vector<directory::stamped_view> changes;
  if (!is_fresh && at.position < last) {
    changes = services.changed_after(at.position);
    // The scan can't report a service that was removed before or during it, so start a new pass.
    is_fresh = services.last_dropped_stamp() > std::max(at.position, at.began);
  }
  if (is_fresh) {
    at = {node.run_id, 0, last};
    changes = services.changed_after(0);
  }
  changes = followed_changes(std::move(changes), patterns);

  json_writer out;
  out.begin_object().key("services").begin_array();
  auto next = changes.begin();
  for (; next != changes.end() && out.size() < node.options.sites.page_bytes; ++next) {
    auto& [stamp, view] = *next;
    // The end of a pass removes the lists that it has not named.
    bool has_ended = stamp > at.began && (!is_in_doubt || view->has_had_usable);
    if (auto list = exported_instances(*view); !list.empty() || has_ended)
      write_feed_list(out, view->key->view(), list);
    at.position = std::min(stamp, last);
  }
  bool has_more = next != changes.end();
  at.position = has_more ? at.position : last;
  out.end_array()
    .field("store", store_id(node))
    .field("evacuated", node.sites.settings.get()->evacuations.contains(this_site))
    .field("needsLogin", node.access.table.protects(access_scope::client))
    .field("justStarted", is_in_doubt)
    .field("fresh", is_fresh)
    .field("more", has_more)
    .field("cursor", at.text());
  return out.end_object().take();
}

std::string held_page(const node_context& node, std::string_view site, std::string_view cursor) {
  auto view = node.sites.table.view.get();
  auto* status = view->find(site);
  json_writer out;
  if (!status || !status->age.is_loaded())
    return out.begin_object().field("loaded", false).end_object().take();
  json_document document(cursor);
  auto part = [&](std::string_view name) { return document.root()[name].string().value_or(""); };
  auto rows = node.sites.table.lists_of(
    site, make_service_ref({part("namespace"), part("group"), part("name")}));
  out.begin_object().key("services").begin_array();
  auto next = rows.begin();
  for (; next != rows.end() && out.size() < node.options.sites.page_bytes; ++next) {
    auto all = next->second->instances;
    all.append_range(next->second->waiting);
    write_feed_list(out, next->first->view(), all);
  }
  json_writer end;
  if (next != rows.begin())
    write_feed_list(end, std::prev(next)->first->view(), {});
  out.end_array()
    .field("loaded", true)
    .field("ageMs", to_ms(status->age.at(node.clock.steady())))
    .field("stale", status->age.freshness() == site_freshness::stale)
    .field("evacuated", status->says_evacuated)
    .field("fresh", cursor.empty())
    .field("more", next != rows.end())
    .field("cursor", end.view());
  return out.end_object().take();
}

} // namespace nacre
