#include "tests/kit/site_judge.hpp"

#include <set>

#include "protocol/sites/config_feed.hpp"
#include "protocol/sites/service_feed.hpp"

namespace nacre::test {

namespace {

bool can_be_called(const instance& x) { return x.healthy && x.enabled && x.weight > 0; }

std::set<std::string> callable_ips(const service_view& view) {
  std::set<std::string> ips;
  view.for_each_instance([&](const publication&, const instance& x) {
    if (can_be_called(x))
      ips.insert(x.ip.str());
  });
  return ips;
}

std::string list_for_callers(const service_view& view) {
  std::string text;
  for (auto& x : view.select_for_callers({}).instances)
    text += x.effective.ip + '*' + std::to_string(x.effective.weight) + ' ';
  return text;
}

/// @param worst the sources that count for a share
std::size_t own_instances_needed(const source_choice& x, std::size_t own,
                                 source_state worst = source_state::preferred) {
  if (!x.min.is_percent)
    return x.min.value;
  auto all = own;
  for (auto& one : x.sources)
    all += one.state <= worst ? one.list->instances.size() : 0;
  return std::max<std::size_t>(1, (all * x.min.value + 99) / 100);
}

/// The clusters with usable instances that callers would get if no site were evacuated.
std::set<std::string> clusters_without_evacuations(const service_view& view,
                                                   const source_choice& choice) {
  std::set<std::string> all;
  view.for_each_instance([&](const publication&, const instance& x) {
    if (can_be_called(x))
      all.insert(x.cluster_name.str());
  });
  auto taken = callable_ips(view).size();
  auto needed = own_instances_needed(choice, taken, source_state::evacuated);
  for (auto& source : choice.sources)
    if (source.state != source_state::stale && taken < needed)
      for (auto& x : source.list->instances) {
        all.insert(x.cluster_name.str());
        ++taken;
      }
  return all;
}

/// Whether callers get a foreign instance that S8 doesn't ask for.
bool lists_spare_foreign_instance(const service_view& view, const source_choice& choice) {
  auto needed = clusters_without_evacuations(view, choice);
  for (auto& own : clusters_without_evacuations(view, {}))
    needed.erase(own);
  auto all = view.select_for_callers({}).instances;
  return std::any_of(all.begin(), all.end(), [&](auto& x) {
    return find_metadata(x.effective.metadata, site_metadata_key)
           && !needed.contains(x.effective.cluster_name.str());
  });
}

} // namespace

site_judge::site_judge(simulated_sites& world, std::vector<std::string> services,
                       config_group group)
  : trust(world),
    world_(world),
    services_(std::move(services)),
    group_(std::move(group)),
    seen_(world.nodes.size()) {
  world.on_answer = [this](std::size_t node, auto& target, auto& body) {
    check_answer(node, target, body);
  };
  world.on_arrival = [this](std::size_t node, std::size_t site) {
    seen_[node].lists[simulated_sites::name_of(site)].has_new_answer = true;
  };
  world.on_rest = [this] {
    for (std::size_t i = 0; i < seen_.size(); ++i)
      check_node(i);
  };
}

site_judge::~site_judge() {
  world_.on_answer = nullptr;
  world_.on_arrival = nullptr;
  world_.on_rest = nullptr;
}

void site_judge::note_killed_actor(std::size_t node) { seen_[node].killed_ms = world_.now_ms(); }

void site_judge::complain(const std::string& invariant, const std::string& what) {
  complaints.try_emplace(invariant, std::to_string(world_.now_ms()) + " ms: " + what);
}

void site_judge::check_answer(std::size_t node, const std::string& target,
                              const std::string& body) {
  auto& context = *world_.nodes[node].context;
  auto site = world_.site_of[node];
  if (target.starts_with(content_feed_path))
    for (auto& x : context.configs.table.all())
      committed_["site " + simulated_sites::name_of(site) + x->key.data_id + x->formal.md5] =
        x->formal.number;
  if (!target.starts_with(service_feed_path))
    return;
  json_document answer(body);
  for (auto& list : answer.root()["services"].elements()) {
    auto name = std::string(list["name"].string().value_or(""));
    trust.note_named(site, name);
    auto view = context.naming.directory.find(simulated_cluster::key(name)->view());
    for (auto& x : list["instances"].elements()) {
      std::string ip(x["ip"].string().value_or(""));
      if (!view || !callable_ips(*view).contains(ip)
          || !ip.starts_with("10." + std::to_string(site + 1) + '.'))
        complain("S1", "node " + std::to_string(node) + " exports " + ip);
    }
  }
}

void site_judge::check_node(std::size_t i) {
  if (!world_.up(i))
    return;
  auto& context = *world_.nodes[i].context;
  auto& seen = seen_[i];
  if (seen.start != world_.nodes[i].starts)
    seen = {world_.nodes[i].starts};
  for (auto& site : context.sites.table.view.get()->settings->followed)
    check_held_lists(i, site);
  for (auto& name : services_) {
    auto now = context.naming.directory.find({default_namespace, default_group, name});
    auto before = std::exchange(seen.views[name], now);
    if (now && now != before) {
      check_choice(i, *now);
      check_clusters(i, *now);
    }
    if (now && before)
      check_revision(i, *before, *now);
  }
  if (context.store.is_shown)
    check_configs(i);
}

void site_judge::check_held_lists(std::size_t i, const followed_site& site) {
  auto& table = world_.nodes[i].context->sites.table;
  auto& seen = seen_[i].lists[site.name];
  auto rows = table.lists_of(site.name);
  // Compares the objects, because two commands in one step can undo each other.
  auto settings = table.view.get()->settings;
  bool is_commanded = std::exchange(seen.settings, settings) != settings;
  // Until the first load, answers also come from the other nodes of its site.
  bool may_ask_neighbours = !seen.is_loaded && world_.members[world_.site_of[i]].size() > 1;
  if (rows != seen.rows && !seen.has_new_answer && !is_commanded && !may_ask_neighbours)
    complain("S3", "node " + std::to_string(i) + " has changed its lists of " + site.name);
  if (is_commanded)
    trust.forget_requests(i);
  if (auto broken = trust.check(i, *table.view.get()->find(site.name)); !broken.empty())
    complain(broken, "node " + std::to_string(i) + " trusts " + site.name);
  seen.rows = std::move(rows);
  seen.is_loaded = table.view.get()->find(site.name)->age.is_loaded();
  seen.has_new_answer = false;
}

void site_judge::check_choice(std::size_t i, const service_view& view) {
  auto own = callable_ips(view).size();
  std::set<std::string> listed_sites; // empty text: its own
  for (auto& x : view.select_for_callers({}).instances)
    if (can_be_called(x.effective)) {
      auto& metadata = x.effective.metadata.map();
      auto mark = std::find_if(metadata.begin(), metadata.end(),
                               [](auto& one) { return one.first == site_metadata_key; });
      listed_sites.insert(mark == metadata.end() ? "" : std::string(mark->second));
    }
  auto where = "node " + std::to_string(i) + " lists " + list_for_callers(view);
  auto choice = view.foreign ? *view.foreign : source_choice();
  if (!choice.is_evacuated && own >= own_instances_needed(choice, own)
      && lists_spare_foreign_instance(view, choice))
    complain("S4", where);
  bool any_has_one = own > 0;
  for (auto& x : choice.sources) {
    any_has_one = any_has_one || !x.list->instances.empty();
    if (x.state == source_state::stale && listed_sites.contains(x.list->site)
        && listed_sites.size() > 1)
      complain("S6", where);
  }
  if (choice.min.value > 0 && any_has_one && listed_sites.empty())
    complain("S5", where);
}

void site_judge::check_clusters(std::size_t i, const service_view& view) {
  if (!view.foreign)
    return;
  for (auto& name : clusters_without_evacuations(view, *view.foreign)) {
    auto all = view.select_for_callers({name}).instances;
    if (std::none_of(all.begin(), all.end(), [](auto& x) { return can_be_called(x.effective); }))
      complain("S8", "node " + std::to_string(i) + " lists nothing in the cluster " + name);
  }
}

/// Subscribers get a push for each revision.
void site_judge::check_revision(std::size_t i, const service_view& before,
                                const service_view& now) {
  constexpr std::int64_t restart_max_ms = 5'000;
  if (now.revision == before.revision + 1 && now.own_revision == before.own_revision
      && world_.now_ms() > seen_[i].killed_ms + restart_max_ms
      && list_for_callers(now) == list_for_callers(before))
    complain("S7", "node " + std::to_string(i) + " repeats " + list_for_callers(now));
}

void site_judge::check_configs(std::size_t i) {
  auto& context = *world_.nodes[i].context;
  auto& seen = seen_[i];
  // One step can apply a move of the home, and writes before or after it.
  auto homes = context.sites.mirrors.get();
  auto* known = homes->setting_of(group_);
  auto mirror = known ? std::optional(known->set_at) : std::nullopt;
  bool stayed_a_mirror = std::exchange(seen.mirror, mirror) == mirror && mirror;
  auto version = context.configs.table.version();
  if (std::exchange(seen.configs_version, version) == version)
    return;
  for (auto& x : context.configs.table.all())
    check_new_version(i, *x, stayed_a_mirror);
  for (auto& [data_id, x] : seen.configs)
    x.is_removed = !context.configs.table.find(x.key);
}

void site_judge::check_new_version(std::size_t i, const config_entry& x, bool stayed_a_mirror) {
  auto& before = seen_[i].configs[x.key.data_id];
  if (before.number == x.formal.number)
    return;
  auto source = x.formal.ip.substr(0, x.formal.ip.find(" #"));
  auto at_home = committed_.find(source + x.key.data_id + x.formal.md5);
  seen_config now{x.formal.number, at_home == committed_.end() ? 0 : at_home->second, source};
  now.key = x.key;
  auto homes = world_.nodes[i].context->sites.mirrors.get();
  if (auto* known = homes->find({x.key.namespace_id, x.key.group}))
    now.set_at = known->set_at;
  auto what = "node " + std::to_string(i) + " has version " + std::to_string(now.number_at_home)
              + " of " + x.key.data_id + " after " + std::to_string(before.number_at_home);
  // A removal comes after the version that it removes.
  auto oldest_allowed = now.source != before.source || now.set_at != before.set_at
                          ? 1
                          : before.number_at_home + (before.is_removed ? 1 : 0);
  if (!now.source.starts_with("site ")) {
    if (stayed_a_mirror)
      complain("C2", what);
  } else if (now.number_at_home < oldest_allowed) {
    complain("C1", what);
  }
  before = std::move(now);
}

} // namespace nacre::test
