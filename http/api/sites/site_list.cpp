#include "http/api/sites/site_list.hpp"

#include <map>
#include <tuple>

#include "http/api/peer_answers.hpp"
#include "http/metrics/site_ages.hpp"
#include "protocol/sites/config_feed.hpp"
#include "protocol/sites/service_feed.hpp"

namespace nacre {

namespace {

/// The ages that the other nodes report for sites, or for mirrors.
class peer_ages {
public:
  peer_ages(const std::vector<peer_answer>& peers, std::string_view list) {
    for (auto& peer : peers)
      for (auto& x : peer.json[list].elements()) {
        auto text = [&](std::string_view key) { return x[key].text(); };
        milliseconds age(x["ageMs"].integer());
        copy_age one{.name = {}, .age = age, .problem = text("problem")};
        one.read_state(text("state"));
        all_[text("name")].emplace_back(peer.node, std::move(one));
      }
  }

  /// Writes the fields of the worst copy.
  void write_worst(json_writer& out, std::string node, copy_age worst) const {
    auto rank = [](const copy_age& x) {
      return std::tuple(x.state == site_freshness::stale, x.state == site_freshness::loading,
                        !x.problem.empty(), x.age);
    };
    out.field("name", worst.name);
    if (auto others = all_.find(worst.name); others != all_.end())
      for (auto& [peer, x] : others->second)
        if (rank(x) > rank(worst))
          std::tie(node, worst) = std::tie(peer, x);
    out.field("state", worst.state_text())
      .field("ageMs", to_ms(worst.age))
      .field("problem", worst.problem)
      .field("node", node);
  }

private:
  std::map<std::string, std::vector<std::pair<std::string, copy_age>>> all_;
};

void write_evacuation(json_writer& out, const site_state& settings, std::string_view site) {
  auto found = settings.evacuations.find(site);
  if (found == settings.evacuations.end()) {
    out.null_field("evacuation");
    return;
  }
  auto& x = found->second;
  out.key("evacuation").begin_object();
  out.field("reason", x.reason).field("by", x.by).field("since", x.since_ms).end_object();
}

void write_site_settings(json_writer& out, const followed_site& x) {
  out.key("servers").begin_array();
  for (auto& server : x.servers)
    out.string(server);
  out.end_array().key("follows").begin_array();
  for (auto& pattern : x.patterns)
    out.string(services_of_pattern(pattern));
  out.end_array()
    .field("networks", x.networks)
    .field("dubbo", x.dubbo)
    .field("username", x.username)
    .field("caFile", x.ca_file)
    .field("certificateFile", x.certificate_file)
    .field("keyFile", x.key_file);
}

void write_site_figures(json_writer& out, const site_table& table, const site_status& x) {
  auto totals = table.totals_of(x.name);
  out.field("services", totals.services)
    .field("instances", totals.instances)
    .field("usedBy", table.services_using(x.name))
    .field("receivedBytes", x.received_bytes)
    .key("leftOut")
    .begin_object()
    .field("outsideNetworks", totals.outside)
    .field("invalid", totals.invalid)
    .field("overLimit", totals.too_many)
    .field("withoutDubboMetadata", totals.waiting)
    .end_object();
}

void write_followed(json_writer& out, const node_context& node, const std::string& self,
                    const peer_ages& others) {
  auto view = node.sites.table.view.get();
  write_evacuation(out, *view->settings, this_site);
  out.key("sites").begin_array();
  for (auto& x : view->sites) {
    auto own = age_of_site(*view, x, node.clock.steady());
    auto copies = node.sites.copies.get();
    if (auto dubbo = copies->dubbo_problems.find(x.name);
        dubbo != copies->dubbo_problems.end() && own.problem.empty())
      own.problem = dubbo->second;
    others.write_worst(out.begin_object(), self, std::move(own));
    write_site_figures(out, node.sites.table, x);
    write_site_settings(out, *view->settings->find(x.name));
    write_evacuation(out, *view->settings, x.name);
    out.end_object();
  }
  out.end_array();
}

void write_minimums(json_writer& out, const site_state& settings) {
  out.key("minimums").begin_array();
  for (auto& [scope, min] : settings.minimums)
    out.begin_object()
      .field("namespaceId", scope.namespace_id)
      .field("groupName", scope.group)
      .field("serviceName", scope.name)
      .field("min", min.text())
      .end_object();
  out.end_array();
}

std::size_t mirrored_configs(node_context& node, const mirror_state& homes,
                             const config_group& group) {
  if (!group.is_whole_namespace())
    return node.sites.listings.of(node.configs.table, group)->hashes.size();
  std::size_t count = 0;
  for (auto& [one, x] : homes.mirrors)
    if (one.namespace_id == group.namespace_id && homes.follows_namespace(one))
      count += node.sites.listings.of(node.configs.table, one)->hashes.size();
  return count;
}

void write_mirrors(json_writer& out, node_context& node, const std::string& self,
                   const peer_ages& others) {
  auto homes = node.sites.mirrors.get();
  auto copies = node.sites.copies.get();
  auto write_names = [&](const config_group& x, const std::string& home) {
    out.begin_object().field("namespaceId", x.namespace_id).field("groupName", x.group);
    out.field("home", home);
  };
  out.key("mirrors").begin_array();
  for (auto& [group, x] : homes->mirrors) {
    write_names(group, x.home);
    others.write_worst(out, self, age_of_mirror(*copies, group, node.clock.steady()));
    auto status = copies->groups.find(group);
    out.field("configurations", mirrored_configs(node, *homes, group))
      .field("different", status == copies->groups.end() ? 0 : status->second.different)
      .end_object();
  }
  out.end_array().key("ownGroups").begin_array();
  for (auto& group : homes->exceptions)
    if (!homes->find(group)) {
      write_names(group, std::string(this_site));
      out.end_object();
    }
  out.end_array().key("secondHomes").begin_array();
  for (auto& [group, site] : homes->former_homes) {
    write_names(group, site);
    out.end_object();
  }
  out.end_array();
}

} // namespace

std::optional<reply> list_sites(http_call& c) {
  auto merge = [node = c.env.context, self = c.own_address()](const peer_answers& all) {
    json_writer out;
    write_followed(out.begin_object(), *node, self, {all.answered, "sites"});
    write_mirrors(out, *node, self, {all.answered, "mirrors"});
    write_minimums(out, *node->sites.settings.get());
    return out.end_object().take();
  };
  if (c.context().sites.settings.get()->followed.empty())
    return json_reply(merge({}));
  return merge_with_peers(c, merge);
}

} // namespace nacre
