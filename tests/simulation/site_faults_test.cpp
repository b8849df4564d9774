// Three joined sites with random work and faults, in virtual time. actors/sites/README.md lists the
// invariants. `SEED=n SEEDS=1` repeats one run, `TRACE=1` prints its events.
#include "actors/sites/feed_page.hpp"
#include "protocol/sites/service_feed.hpp"
#include "tests/kit/actor_tree.hpp"
#include "tests/kit/broken_rule.hpp"
#include "tests/kit/home_moves.hpp"
#include "tests/kit/site_judge.hpp"

TEST_SUITE_BEGIN("site faults");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::vector<std::string> services = {"shop", "stock", "search", "pay"};
const config_group mirrored{"public", "G"};

class simulation : public simulated_sites {
public:
  explicit simulation(std::uint64_t seed) : simulated_sites(seed, {3, 3, 1}) {
    node_options.sites.page_bytes = 100;              // a pass takes several requests
    node_options.cleaning.empty_service_expired = 2s; // services end during a pass
  }

  /// @returns the broken invariants
  std::map<std::string, std::string> play() {
    set_up();
    for (auto end = now_ms() + 45'000; now_ms() < end && judge_.complaints.empty(); tick()) {
      change_something();
      if (chance(15))
        add_fault();
    }
    heal();
    moves_.finish();
    auto sites_left = moves_.sites_left();
    for (auto end = now_ms() + 60'000; judge_.complaints.empty(); tick()) {
      // The command at the next site is a change, so the time of C3 starts again.
      if (auto left = moves_.sites_left(); std::exchange(sites_left, left) != left && left > 0)
        end = now_ms() + 60'000;
      auto [invariant, what] = first_difference();
      if (what.empty())
        break;
      if (now_ms() >= end)
        judge_.complain(invariant, what);
    }
    return judge_.complaints;
  }

private:
  struct provider {
    std::size_t site;
    std::string service;
    instance what;
    bool is_alive = false;
    std::optional<client> at{};
    unsigned start = 0;
    std::optional<pending_write> write{};
    bool is_sent = false;
  };

  /// A command that an operator repeats until it succeeds.
  struct order {
    std::size_t site;
    sites::change what;
    std::optional<pending_write> write{};
  };

  void set_up() {
    start_sites();
    for (std::size_t site = 0; site < members.size(); ++site) {
      for (std::size_t other = 0; other < members.size(); ++other)
        if (other != site && (site != 1 || other != 2))
          orders_.push_back({site, sites::put_site{settings_of(other)}});
      // From now on, the site knows its level also while a node is away.
      orders_.push_back({site, sites::set_home{{{"public", "own"}, std::string(this_site)}}});
      stores_.push_back(store_id(*nodes[members[site][0]].context));
      for (std::size_t i = 1; i <= 7; ++i) {
        instance what;
        what.ip = ip_at(site, i, i == 7);
        what.port = 80;
        what.cluster_name = chance(50) ? "all" : name_of(chance(80) ? site : pick(3));
        providers_.push_back({site, services[pick(services.size())], what, chance(60)});
      }
    }
    for (std::size_t site : {std::size_t{1}, std::size_t{2}})
      orders_.push_back({site, moves_.first_mirror(stores_[0])});
    while (!orders_.empty())
      tick();
  }

  std::optional<std::size_t> any_node_of(std::size_t site) {
    auto i = members[site][pick(members[site].size())];
    return ready(i) ? std::optional(i) : std::nullopt;
  }

  void tick() {
    for (auto& x : providers_)
      keep_registered(x);
    repeat_order();
    if (auto loss = moves_.step(); !loss.empty())
      judge_.complain("C4", loss);
    run(250ms);
  }

  void keep_registered(provider& x) {
    if (x.at && (!up(x.at->at) || nodes[x.at->at].starts != x.start))
      x.at.reset();
    if (x.at
        && (!x.is_alive
            || !nodes[x.at->at].context->connections.table.find(x.at->connection->info.id))) {
      disconnect(*x.at);
      x.at.reset();
    }
    if (auto i = any_node_of(x.site); i && x.is_alive && !x.at) {
      x.at = connect(*i);
      x.start = nodes[*i].starts;
      x.is_sent = false;
      subscribe(*x.at, services[0]);
    }
    if (!x.at)
      return;
    x.at->connection->active = now();
    if (!std::exchange(x.is_sent, true) || (x.write->done() && x.write->code() != ec::none))
      x.write = publish(*x.at, x.service, instance_list{x.what});
  }

  void repeat_order() {
    if (orders_.empty())
      return;
    auto& x = orders_.front();
    if (x.write && x.write->done() && x.write->code() == ec::none)
      return orders_.pop_front();
    if (auto i = any_node_of(x.site); i && (!x.write || x.write->done()))
      x.write = request_change(*nodes[*i].context, replicated::change_sites{x.what});
  }

  // --- work ---

  void change_something() {
    auto& x = providers_[pick(providers_.size())];
    if (chance(50)) {
      x.is_alive = !x.is_alive;
    } else {
      x.what.enabled = chance(80);
      x.what.weight = static_cast<double>(pick(4));
      x.is_sent = false;
    }
    note(x.what.ip.str(), " of ", x.service, x.is_alive ? " runs" : " is gone");
    // Also at mirrors, and at a home that doesn't know about the move.
    if (auto i = any_node_of(chance(70) ? moves_.any_home() : pick(members.size())))
      moves_.change_config(*nodes[*i].context);
    if (chance(move_percent_))
      moves_.start_command();
    if (auto i = any_node_of(pick(members.size())); i && chance(10))
      change_settings(*i);
  }

  void change_settings(std::size_t i) {
    constexpr std::string_view minimums[] = {"0", "1", "2", "3", "30%", "100%"};
    auto& node = *nodes[i].context;
    auto settings = node.sites.settings.get();
    auto site = settings->followed[pick(settings->followed.size())];
    auto evacuated = chance(70) ? std::string(this_site) : site.name;
    site.patterns = {chance(50) ? "public>>*>>*" : "public>>*>>s*"};
    min_scope scope{"public", "DEFAULT_GROUP", services[pick(services.size())]};
    const sites::change all[] = {
      sites::put_min{chance(50) ? scope : min_scope{"public"},
                     min_rule::parse(minimums[pick(std::size(minimums))]).value_or(min_rule())},
      sites::put_site{site, static_cast<std::uint32_t>(pick(3))}, sites::evacuate{evacuated},
      sites::end_evacuation{evacuated}};
    auto& chosen = all[pick(std::size(all))];
    note("command ", chosen.index(), " at ", i);
    request_change(node, replicated::change_sites{chosen});
  }

  // --- faults ---

  void add_fault() {
    auto i = pick(nodes.size());
    auto site = pick(members.size());
    auto kind = pick(13);
    note("fault ", kind, " with node ", i, " or site ", site);
    switch (kind) {
      case 0:
      case 1:
        return up(i) ? crash(i) : start_node(i);
      case 2:
        return start_missing_nodes();
      case 3:
        line.cuts.insert({i, site});
        return;
      case 4:
        for (auto one : members[site_of[i]])
          line.cuts.insert({one, site});
        return;
      case 5:
        line.delay_max_ms = static_cast<std::int64_t>(pick(2'000));
        line.loss_percent = chance(50) ? 0 : static_cast<unsigned>(pick(15));
        line.bytes_per_s = chance(70) ? 0 : 100 + pick(1'000);
        return;
      case 6:
        line.is_balanced = !line.is_balanced;
        return;
      case 7:
        return kill_actor(i);
      case 8:
        if (chance(60)) { // the requests of mirrors then alternate between old and new data
          auto& home = members[moves_.any_home()];
          line.is_balanced = true;
          return isolate(home[pick(home.size())]);
        }
        return cut_way(i, members[site_of[i]][pick(members[site_of[i]].size())]);
      case 9:
        net->heal();
        net->now.delay_max_ms = chance(50) ? 2 : static_cast<std::int64_t>(pick(1'000));
        return;
      case 10:
        if (chance(30))
          line = {};
        return;
      case 11:
        return disturb_site(site);
      default:
        if (chance(30))
          moves_.start_command();
    }
  }

  /// Its line flaps, or it loses its providers and its nodes. Other faults start the nodes again.
  void disturb_site(std::size_t site) {
    auto around = [this](std::int64_t ms) { return ms + static_cast<std::int64_t>(pick(4'000)); };
    if (chance(30))
      line.flaps_ms[site] = {around(6'000), around(3'000)};
    if (!chance(25))
      return;
    note("site ", site, " is lost");
    node_options.push.warm_up = 40s; // outlasts the recovery of a stale site
    for (auto& x : providers_)
      x.is_alive = x.is_alive && x.site != site;
    for (auto i : members[site])
      if (up(i))
        crash(i);
    judge_.trust.note_lost_site(site);
  }

  void start_missing_nodes() {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (!up(i))
        start_node(i);
  }

  void kill_actor(std::size_t i) {
    constexpr std::string_view kinds[] = {"site-follower", "config-mirror", "service"};
    if (!up(i))
      return;
    auto all = actor_tree(*this, *nodes[i].context);
    std::erase_if(all, [kind = kinds[pick(3)]](auto& x) { return x.kind != kind; });
    if (all.empty())
      return;
    auto& chosen = all[pick(all.size())];
    note("kill ", chosen.kind, ' ', chosen.key, " of ", i);
    if (chosen.kind == "service")
      judge_.note_killed_actor(i);
    if (chosen.kind == "site-follower")
      judge_.trust.forget_requests(i);
    caf::anon_send_exit(chosen.actor, caf::exit_reason::kill);
  }

  void heal() {
    note("faults end");
    line = {};
    net->heal();
    net->now.delay_max_ms = 2;
    start_missing_nodes();
  }

  // --- the end ---

  std::pair<std::string, std::string> first_difference() {
    if (!all_ready() || !orders_.empty())
      return {"S2", "a node is not ready, or a command fails"};
    if (!moves_.is_finished())
      return {"C3", "the last move of the home doesn't end"};
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      auto at = "node " + std::to_string(i) + ": ";
      for (auto& name : services)
        if (auto what = difference_in(i, name); !what.empty())
          return {"S2", at.append(name).append(what)};
      if (configs_of(i) != configs_of(members[moves_.last_home][0]))
        return {"C3", at + "its configurations differ from those of the home"};
    }
    for (auto& x : providers_)
      if (x.at && x.at->link->pushed[services[0]].second != listed(x.at->at, services[0]))
        return {"S2", x.what.ip + " was not told the last list"};
    return {};
  }

  /// The usable instances that the clients of a site want to have registered.
  std::set<std::string> wanted_ips(std::size_t site, const std::string& service) const {
    std::set<std::string> ips;
    for (auto& x : providers_)
      if (x.site == site && x.service == service && x.is_alive && is_usable(x.what))
        ips.insert(x.what.ip + '*' + std::to_string(x.what.weight));
    return ips;
  }

  std::string difference_in(std::size_t i, const std::string& name) const {
    auto& node = *nodes[i].context;
    auto view = node.naming.directory.find(key(name)->view());
    std::set<std::string> own;
    if (view)
      view->for_each_instance([&](const publication&, const instance& x) {
        if (is_usable(x))
          own.insert(x.ip + '*' + std::to_string(x.weight));
      });
    if (own != wanted_ips(site_of[i], name))
      return " has other own instances";
    for (auto& site : node.sites.settings.get()->followed) {
      auto number = static_cast<std::size_t>(site.name[0] - 'a');
      auto wanted = wanted_ips(number, name);
      std::erase_if(wanted, [&](auto& x) {
        return x.starts_with(ip_at(number, 7, true))
               || (site.patterns[0].ends_with("s*") && name[0] != 's');
      });
      std::set<std::string> held;
      if (auto list = node.sites.table.find(site.name, key(name)))
        for (auto& x : list->instances)
          held.insert(x.ip + '*' + std::to_string(x.weight));
      if (held != wanted)
        return " has another list of " + site.name;
    }
    return uses_table(view ? view->foreign.get() : nullptr, node.sites.table.sources_of(key(name)))
             ? ""
             : " doesn't use what the node holds";
  }

  static bool uses_table(const source_choice* used, const std::optional<source_choice>& held) {
    if (!used || !held)
      return !used && !held;
    return used->min == held->min && used->is_evacuated == held->is_evacuated
           && std::equal(used->sources.begin(), used->sources.end(), held->sources.begin(),
                         held->sources.end(),
                         [](auto& a, auto& b) { return a.list == b.list && a.state == b.state; });
  }

  std::map<std::string, std::string> configs_of(std::size_t i) const {
    std::map<std::string, std::string> md5s;
    for (auto& x : nodes[i].context->configs.table.all())
      md5s[x->key.data_id] = x->formal.md5;
    return md5s;
  }

  site_judge judge_{*this, services, mirrored};
  std::vector<provider> providers_;
  std::deque<order> orders_;
  std::vector<std::string> stores_;
  home_moves moves_{*this, mirrored};
  const unsigned move_percent_ = 4 * static_cast<unsigned>(pick(3));
};

} // namespace

TEST_CASE("simulation: joined sites under random work and faults keep their invariants") {
  under_seeds(
    [](std::uint64_t seed) {
      for (auto& x : simulation(seed).play())
        FAIL_CHECK(x.first << " at " << x.second);
    },
    50);
}

TEST_CASE("simulation: each invariant of joined sites fails if the code breaks a rule"
          * doctest::skip(!is_long_run)) {
  struct mutation {
    sites::rule broken;
    std::string invariant;
  };
  using enum sites::rule;
  const mutation all[] = {
    {export_only_usable, "S1"}, {drop_unnamed_lists, "S2"},       {keep_clusters, "S8"},
    {add_up_outages, "S9"},     {distrust_old_lists, "S10"},      {stop_at_min, "S4"},
    {fall_back, "S5"},          {avoid_stale_sites, "S6"},        {push_only_differences, "S7"},
    {read_linearizably, "C1"},  {refuse_writes_to_mirrors, "C2"}, {copy_removals, "C3"},
    {keep_own_changes, "C4"}};
  for (auto& x : all) {
    constexpr std::uint64_t seeds_max = 200;
    broken_rule fault(x.broken);
    std::uint64_t seed = 1;
    while (seed <= seeds_max && !simulation(seed).play().contains(x.invariant))
      ++seed;
    CHECK_MESSAGE(seed <= seeds_max, x.invariant, " still holds");
  }
}

TEST_CASE("simulation: S3 of joined sites fails if a failure is taken for an empty answer"
          * doctest::skip(!is_long_run)) {
  auto fails = [](std::uint64_t seed) {
    simulation x(seed);
    x.hides_failures = true;
    return x.play().contains("S3");
  };
  CHECK((fails(1) || fails(2) || fails(3)));
}

TEST_SUITE_END();
