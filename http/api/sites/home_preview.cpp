#include "http/api/sites/home_preview.hpp"

#include <algorithm>

#include "actors/base/joined_tickets.hpp"
#include "http/api/sites/home_survey.hpp"
#include "protocol/sites/home_change.hpp"
#include "protocol/wire/replicated_command.hpp"

namespace nacre {

namespace {

void write_data_ids(json_writer& out, std::string_view key, const listed_data_ids& x) {
  out.key(key).begin_object().field("count", x.count).key("dataIds").begin_array();
  for (auto& data_id : x.first)
    out.string(data_id);
  out.end_array().end_object();
}

class home_preview : public std::enable_shared_from_this<home_preview> {
public:
  home_preview(node_context_ptr node, home_question asked, ticket_ptr answer)
    : node_(std::move(node)),
      asked_(std::move(asked)),
      answer_(std::move(answer)),
      homes_(node_->sites.mirrors.get()),
      whole_(asked_.groups.begin()->whole_namespace()),
      moves_here_(asked_.home == this_site) {}

  void start() {
    for (auto& x : homes_->pasts)
      seen_at_ = std::max(seen_at_, x.second->changed_at);
    auto settings = node_->sites.settings.get();
    for (auto& group : groups_to_compare()) {
      auto site = moves_here_ ? home_of(group) : asked_.home;
      if (site != this_site && !settings->find(site))
        return complete(answer_, {ec::service_not_found, sites::no_such_site(site)});
      if (auto why = moves_here_ ? std::nullopt : hindrance(group))
        return complete(answer_, {ec::illegal_value, *std::move(why)});
      auto& found = by_site_.try_emplace(site, std::make_shared<group_comparisons>()).first->second;
      found->try_emplace(group);
    }
    auto tickets =
      joined_tickets(by_site_.size(), [self = shared_from_this()](auto&) { self->finish(); });
    for (auto ticket = tickets.begin(); auto& [site, found] : by_site_)
      if (site != this_site)
        survey_groups(node_, *settings->find(site), homes_, found, std::move(*ticket++));
  }

private:
  std::string home_of(const config_group& group) const {
    auto* known = homes_->setting_of(group);
    return known ? known->home : std::string(this_site);
  }

  std::set<config_group> groups_to_compare() {
    auto groups = asked_.groups;
    if (!groups.contains(whole_))
      return groups;
    sites::namespace_groups found(*homes_, whole_, asked_.home,
                                  groups_of(node_->configs.table, whole_.namespace_id));
    moving_ = found.moving;
    groups.merge(found.moving);
    for (auto& group : found.staying) {
      if (asked_.groups.contains(group))
        continue;
      staying_.insert(group);
      if (!moves_here_ && homes_->find(group)) // see `follow_moved_homes`
        groups.insert(group);
    }
    return groups;
  }

  std::optional<std::string> hindrance(const config_group& group) const {
    auto why = sites::hindrance_to_mirror(group, entries_of(node_->configs.table, group),
                                          *node_->configs.reviews.get());
    return why && !asked_.groups.contains(group) ? group.text() + ": " + *why : why;
  }

  // --- verdicts ---

  /// Whether the group has been shared. Otherwise, its contents here are just old ones.
  bool is_move(const config_group& group, const group_comparison& x) const {
    if (auto* known = homes_->setting_of(group))
      return known->is_leaving();
    return homes_->past_of(group) || homes_->former_homes.contains(group)
           || (homes_->follows_namespace(group) && homes_->past_of(whole_))
           || x.role.has_copied_this_site;
  }

  /// If a part of a namespace has been shared, its other groups may just be too new for that. So
  /// may a group that the other site doesn't have at all.
  bool keeps_changes(const config_group& group, const group_comparison& x) const {
    return is_move(group, x) || is_namespace_move_
           || (!homes_->setting_of(group) && x.configs_there == 0 && x.configs_here > 0);
  }

  /// Whether the request replaces what this site has decided about the group.
  bool could_lose_changes(const config_group& group, const group_comparison& x) const {
    auto* known = homes_->setting_of(group);
    if (known && known->home == asked_.home && !known->is_leaving())
      return false;
    return group == whole_ || x.configs_here > 0 || is_move(group, x);
  }

  /// Whether a mirror has nothing to wait for, as long as no operator acts at the other site.
  bool is_idle(const config_group& group, const group_comparison& x) const {
    auto* known = homes_->setting_of(group);
    if (!known || !known->is_leaving())
      return !x.role.is_home;
    return !x.role.accepts_changes && (!x.role.copies_this_site || x.is_equal());
  }

  bool has_arrived(const config_group& group, const group_comparison& x) const {
    if (is_idle(group, x) || (group == whole_ && has_idle_group_))
      return true;
    auto* known = homes_->find(group);
    return known && known->stage == mirror_stage::complete && (known->set_at != 0 || x.is_equal());
  }

  bool can_take_over(const config_group& group, const group_comparison& x) const {
    auto& known = *homes_->setting_of(group);
    if (known.is_leaving() || x.store != known.store || x.is_equal())
      return true;
    // A home that accepts changes may never be equal.
    auto copies = node_->sites.copies.get();
    auto status = copies->groups.find(group);
    return x.role.accepts_changes && status != copies->groups.end() && status->second.is_compared
           && known.stage == mirror_stage::complete
           && node_->clock.steady() - status->second.equal_at < asked_.waited;
  }

  /// Why waiting would not make the move safe. Empty if there is no such reason.
  std::string refusal(const config_group& group, const std::string& site,
                      const group_comparison& x) const {
    if (auto* known = homes_->setting_of(group);
        !moves_here_ && known && !known->is_leaving() && known->home != site && x.role.is_home
        && !x.role.has_copied_this_site && x.only_here.count > 0)
      return site + " has never copied " + group.text()
             + ", so configurations here would be removed. To keep them, first run nacre sites "
               "home here "
               "for this group";
    if (x.role.is_home || x.is_equal())
      return {};
    if (moves_here_ && !can_take_over(group, x))
      return site + " has other contents in " + group.text()
             + ", but is not its home, so they can't be copied. First run nacre sites home here "
               "there, or make this site a mirror of the real home";
    return {};
  }

  bool exists(const config_group& group, const group_comparison& x) const {
    return homes_->find(group) || homes_->past_of(group) || homes_->former_homes.contains(group)
           || homes_->exceptions.contains(group) || x.configs_there > 0
           || (group == whole_ ? !groups_of(node_->configs.table, group.namespace_id).empty()
                                   || !moving_.empty() || has_configs_there_
                               : !entries_of(node_->configs.table, group).empty());
  }

  /// A mirror of a third site stays one, unless the new home has taken over from that site. The
  /// survey has asked in the name of that site.
  void follow_moved_homes(group_comparisons& found) {
    for (auto& group : std::exchange(staying_, {})) {
      auto x = found.find(group);
      if (x != found.end() && x->second.role.accepts_changes
          && x->second.role.has_copied_this_site) {
        moved_.insert(group);
        continue;
      }
      staying_.insert(group);
      found.erase(group);
    }
  }

  // --- the answer ---

  void finish() {
    if (!moves_here_) {
      auto& found = *by_site_.at(asked_.home);
      follow_moved_homes(found);
      for (auto& [group, x] : found) {
        if (!x.problem.empty())
          return complete(answer_, {ec::unavailable, x.problem});
        // Nothing refuses a site for its release, so it may be one that records no moves.
        if (!x.role.has_evidence && could_lose_changes(group, x))
          return complete(
            answer_,
            {ec::illegal_value,
             asked_.home + " can't record a move. Upgrade it, and start all of its nodes"});
        is_namespace_move_ = is_namespace_move_ || is_move(group, x);
        has_idle_group_ = has_idle_group_ || (group != whole_ && is_idle(group, x));
        has_configs_there_ = has_configs_there_ || x.configs_there > 0;
      }
    }
    complete(answer_, {ec::none, json()});
  }

  std::string json() const {
    json_writer out;
    out.begin_object();
    for (auto& [site, found] : by_site_) // the top level has the first group
      if (auto first = found->find(*asked_.groups.begin()); first != found->end())
        write_group(out, first->first, site, first->second);
    out.key("groups").begin_array();
    for (auto& [site, found] : by_site_)
      for (auto& [group, x] : *found) {
        write_group(out.begin_object(), group, site, x);
        out.end_object();
      }
    out.end_array().key("staying").begin_array();
    for (auto& group : staying_)
      out.begin_object().field("groupName", group.group).field("home", home_of(group)).end_object();
    return out.end_array().end_object().take();
  }

  std::string digest_of_namespace() const {
    group_listing digests;
    for (auto& [site, found] : by_site_)
      for (auto& [group, x] : *found)
        if (x.configs_here > 0 && moving_.contains(group))
          digests.hashes[group.group] = x.digest;
    digests.seal();
    return digests.digest;
  }

  void write_group(json_writer& out, const config_group& group, const std::string& site,
                   const group_comparison& x) const {
    out.field("groupName", group.group)
      .field("site", site)
      .field("home", home_of(group))
      .field("exists", exists(group, x))
      .field("needsOwnRequest", asked_.groups.contains(group) || moved_.contains(group));
    if (!x.problem.empty()) // a lost home must not prevent the move
      out.field("problem", x.problem);
    if (site == this_site || !x.problem.empty())
      return;
    bool keeps = !moves_here_ && keeps_changes(group, x);
    out.field("store", x.store)
      .field("digest", group == whole_ ? digest_of_namespace() : x.digest)
      .field("isHome", x.role.accepts_changes)
      .field("configurations", x.configs_there)
      .field("keepsChanges", keeps)
      .field("seenAt", std::to_string(seen_at_))
      .field("isReady", moves_here_ ? can_take_over(group, x) : has_arrived(group, x))
      .field("endsLastMove", !homes_->setting_of(group) && x.role.leaves_for_this_site)
      .field("refusal", refusal(group, site, x));
    write_data_ids(out, "onlyThere", x.only_there);
    write_data_ids(out, "different", x.different);
    write_data_ids(out, "onlyHere", x.only_here);
    write_data_ids(out, "lost", keeps ? x.lost : listed_data_ids());
  }

  const node_context_ptr node_;
  const home_question asked_;
  const ticket_ptr answer_;
  const std::shared_ptr<const mirror_state> homes_;
  const config_group whole_;
  const bool moves_here_;
  std::map<std::string, std::shared_ptr<group_comparisons>> by_site_;
  // The groups of a whole namespace: those that it takes along, those that it doesn't, and those
  // that follow it with a request of their own.
  std::set<config_group> moving_;
  std::set<config_group> staying_;
  std::set<config_group> moved_;
  /// See `sites::set_home`.
  std::uint64_t seen_at_ = 0;
  bool is_namespace_move_ = false;
  bool has_idle_group_ = false;
  bool has_configs_there_ = false;
};

} // namespace

void preview_home(const node_context_ptr& node, home_question asked, ticket_ptr answer) {
  std::make_shared<home_preview>(node, std::move(asked), std::move(answer))->start();
}

} // namespace nacre
