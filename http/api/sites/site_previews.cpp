#include "http/api/sites/site_previews.hpp"

#include <algorithm>
#include <map>

#include "actors/sites/service_poll.hpp"
#include "actors/sites/site_client.hpp"
#include "protocol/sites/config_feed.hpp"
#include "protocol/sites/dubbo.hpp"

namespace nacre {

namespace {

/// A preview lists this many names of each kind, and counts the others.
constexpr std::size_t previewed_names_max = 100;

// --- a site ---

class site_preview : public std::enable_shared_from_this<site_preview> {
public:
  site_preview(node_context_ptr node, followed_site site, ticket_ptr answer)
    : node_(std::move(node)),
      site_(std::move(site)),
      reader_(site_, node_->checks),
      answer_(std::move(answer)) {}

  void start() {
    ask_servers(node_, site_, feed_target({}, {}),
                [self = shared_from_this()](auto& all) { self->choose_server(all); });
  }

private:
  /// The other site could send pages without end.
  static constexpr unsigned pages_max = 500;

  /// Checks that the servers which answer belong to one site, and that it has no other name here.
  void choose_server(const std::vector<outcome>& all) {
    if (auto got = first_answer(all); !got.ok())
      return fail_to_read(got.text);
    std::map<std::string, std::string> server_by_store;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i].ok())
        server_by_store.try_emplace(json_answer(all[i].text).root()["store"].text(),
                                    site_.servers[i]);
      else
        warnings_.push_back(all[i].text
                            + ". Check this address: nacre can't verify that it belongs to "
                            + site_.name);
    auto first = server_by_store.begin();
    if (server_by_store.size() > 1)
      return complete(answer_,
                      {ec::illegal_value, first->second + " and " + std::next(first)->second
                                            + " belong to different sites"});
    auto view = node_->sites.table.view.get();
    for (auto& x : view->sites)
      if (x.name != site_.name
          && (x.store == first->first || shares_a_server(*view->settings->find(x.name))))
        return complete(
          answer_,
          {ec::illegal_value, "this site already follows these nodes, under the name " + x.name});
    is_replaced_ = std::ranges::any_of(view->sites, [&](auto& x) {
      return x.name == site_.name && !x.store.empty() && x.store != first->first;
    });
    if (is_replaced_)
      warnings_.push_back(first->second
                          + " belongs to another cluster than the one that was followed as "
                          + site_.name);
    site_.servers = {first->second};
    read_page({});
  }

  bool shares_a_server(const followed_site& other) const {
    return std::ranges::find_first_of(other.servers, site_.servers) != other.servers.end();
  }

  void ask(const std::string& target, void (site_preview::*take)(const json_value&)) {
    ask_servers(node_, site_, target, [self = shared_from_this(), take](auto& all) {
      if (!all.front().ok())
        return self->fail_to_read(all.front().text);
      (self.get()->*take)(json_answer(all.front().text).root());
    });
  }

  void fail_to_read(const std::string& why) const {
    complete(answer_, {ec::unavailable, "can't read from " + site_.name + ": " + why
                                          + ". To save the settings anyway, use --force"});
  }

  void read_page(std::string_view cursor) {
    ask(feed_target(site_.patterns, cursor), &site_preview::take_page);
  }

  void take_page(const json_value& page) {
    if (page["fresh"].boolean() == true) {
      totals_ = {};
      services_ = gains_ = 0;
      unmatched_ = reader_.patterns();
    }
    for (auto& x : page["services"].elements())
      if (auto service = reader_.service_of(x); service && x["instances"].size() > 0)
        count(service->view(), reader_.list_of(x));
    needs_login_ = page["needsLogin"].boolean() == true;
    is_complete_ = page["more"].boolean() != true;
    // Behind a load balancer, each page may start again.
    bool repeats = ++pages_ > 1 && page["fresh"].boolean() == true;
    if (!is_complete_ && !repeats && pages_ < pages_max)
      return read_page(page["cursor"].string().value_or(""));
    if (!site_.dubbo)
      return finish();
    std::map<config_group, std::string> groups;
    for (auto& x : reader_.patterns())
      groups[{x.namespace_id, std::string(dubbo_mapping_group)}] = no_listing;
    ask(listing_target(groups), &site_preview::take_mappings);
  }

  void count(const service_key_view& service, const foreign_list& list) {
    ++services_;
    totals_.add(list);
    std::erase_if(unmatched_, [&](auto& x) { return x.matches(service); });
    if (list.instances.empty() || node_->sites.settings.get()->min_of(service).value == 0)
      return;
    bool has_own = false;
    if (auto view = node_->naming.directory.find(service))
      view->for_each_instance([&](auto&, const instance& x) { has_own = has_own || is_usable(x); });
    gains_ += has_own ? 0 : 1;
  }

  void take_mappings(const json_value& listings) {
    for (auto& x : listings["groups"].elements())
      if (auto problem = problem_of_group(x); !problem.empty())
        return fail_to_read(problem + ". Dubbo needs nacre sites allow --configs there");
    finish();
  }

  /// The services whose callers get instances of the site now, and would lose some.
  std::size_t losses() const {
    std::size_t count = 0;
    for (auto& [service, list] : node_->sites.table.lists_of(site_.name)) {
      foreign_list kept{list->site};
      if (!is_replaced_ && reader_.follows(service->view()))
        for (auto& x : list->instances)
          if (!site_.dubbo || !lacks_dubbo_metadata(*node_, *service, x))
            reader_.keep(x, kept);
      auto view = node_->naming.directory.find(service->view());
      if (kept.instances.size() < list->instances.size() && view
          && used_sites(view->foreign.get()).contains(site_.name))
        ++count;
    }
    return count;
  }

  void finish() const {
    json_writer out;
    out.begin_object()
      .field("services", services_)
      .field("instances", totals_.instances + totals_.left_out())
      .field("networks", site_.networks)
      .field("outsideNetworks", totals_.outside)
      .field("invalid", totals_.invalid)
      .field("servicesWithoutOwnInstances", gains_)
      .field("servicesLosingInstances", losses())
      .field("complete", is_complete_)
      .field("followsServices", !site_.patterns.empty())
      .field("needsLogin", needs_login_)
      .key("warnings")
      .begin_array();
    for (auto& x : warnings_)
      out.string(x);
    if (is_complete_)
      for (auto& x : unmatched_)
        out.string(site_.name + " has no instances for --services " + services_of_pattern(x));
    complete(answer_, {ec::none, out.end_array().end_object().take()});
  }

  const node_context_ptr node_;
  /// Has only one server once that is chosen.
  followed_site site_;
  const feed_reader reader_;
  const ticket_ptr answer_;
  std::vector<std::string> warnings_;
  /// The patterns that no service has matched so far.
  std::vector<watch_pattern> unmatched_;
  foreign_totals totals_;
  std::size_t services_ = 0;
  std::size_t gains_ = 0;
  unsigned pages_ = 0;
  bool is_complete_ = false;
  bool needs_login_ = false;
  /// The name has belonged to another cluster so far.
  bool is_replaced_ = false;
};

// --- an evacuation ---

/// The usable instances of a service at the evacuated site, and at the preferred other ones.
struct moved_service {
  service_ref key;
  std::uint32_t there = 0;
  std::uint32_t elsewhere = 0;
};

moved_service move_from(std::string_view site, const service_view& view) {
  moved_service x{view.key};
  if (!view.foreign) {
    if (site == this_site && is_exported(view.key->view()))
      view.for_each_instance(
        [&](auto&, const instance& one) { x.there += is_usable(one) ? 1 : 0; });
    return x;
  }
  (site == this_site ? x.there : x.elsewhere) = view.foreign->own_usable;
  for (auto& one : view.foreign->sources)
    if (one.list->site.str() == site)
      x.there = one.is_used() ? one.counted : 0;
    else if (one.state == source_state::preferred && view.foreign->min.value > 0)
      x.elsewhere += one.counted;
  return x;
}

/// Whether callers would still get instances of the site, because of their cluster names.
bool keeps_clusters(std::string_view site, const service_view& view) {
  auto choice = *view.foreign;
  choice.is_evacuated = choice.is_evacuated || site == this_site;
  for (auto& one : choice.sources)
    if (one.list->site.str() == site)
      one.state = std::max(one.state, source_state::evacuated);
  auto after = view.chosen(std::move(choice));
  return site == this_site ? !after->kept_clusters.empty()
                           : std::ranges::any_of(after->sources, [&](auto& one) {
                               return one.is_kept && one.list->site.str() == site;
                             });
}

void write_moved(json_writer& out, std::string_view key, std::vector<moved_service> all) {
  std::ranges::sort(all, [](auto& a, auto& b) {
    return std::pair(b.there - b.elsewhere, a.key) < std::pair(a.there - a.elsewhere, b.key);
  });
  out.key(key).begin_object().field("count", all.size()).key("services").begin_array();
  all.resize(std::min(all.size(), previewed_names_max));
  for (auto& x : all)
    out.begin_object()
      .field("namespaceId", x.key->namespace_id)
      .field("service", x.key->grouped_name())
      .field("instances", x.there)
      .field("instancesElsewhere", x.elsewhere)
      .end_object();
  out.end_array().end_object();
}

} // namespace

void preview_site(const node_context_ptr& node, followed_site site, ticket_ptr answer) {
  std::make_shared<site_preview>(node, std::move(site), std::move(answer))->start();
}

std::string preview_evacuation(const node_context& node, std::string_view site) {
  std::size_t moving = 0;
  std::vector<moved_service> staying;
  std::vector<moved_service> shrinking;
  std::vector<moved_service> keeping;
  node.naming.directory.for_each([&](auto&, auto&, const service_view_ptr& view) {
    auto x = view ? move_from(site, *view) : moved_service();
    if (x.there > 0 && x.elsewhere > 0 && keeps_clusters(site, *view))
      return keeping.push_back(std::move(x));
    moving += x.there > 0 && x.elsewhere > 0 ? 1 : 0;
    if (x.elsewhere < x.there)
      (x.elsewhere == 0 ? staying : shrinking).push_back(std::move(x));
  });
  json_writer out;
  out.begin_object().field("moving", moving);
  write_moved(out, "staying", std::move(staying));
  write_moved(out, "shrinking", std::move(shrinking));
  write_moved(out, "keepingClusters", std::move(keeping));
  return out.end_object().take();
}

} // namespace nacre
