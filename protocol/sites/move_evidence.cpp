#include "protocol/sites/move_evidence.hpp"

#include <algorithm>
#include <set>

#include "protocol/sites/rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::uint64_t change_number(const json_value& x) {
  return static_cast<std::uint64_t>(
    std::max<std::int64_t>(0, parse_int64(x.string().value_or("")).value_or(0)));
}

group_listing texts_by_data_id(const json_value& object) {
  group_listing x;
  for (auto& [data_id, text] : object.members())
    x.hashes.emplace(data_id, text.string().value_or("-"));
  return x;
}

/// A home whose store is not known could be any site.
bool has_copied(const mirror_state& homes, const config_group& group, std::string_view store) {
  auto* past = homes.past_of(group);
  if (!past)
    return homes.former_homes.contains(group);
  return std::ranges::any_of(past->stores, [&](auto& x) { return x.empty() || x == store; });
}

/// The versions that both sites had when they last separated.
group_listing common_versions(const group_past* past, const json_value& answer,
                              const json_value& evidence) {
  // This site has left the other one, which has been a home since then, and still has that data.
  if (past && !past->stores.empty() && answer["store"].string() == past->stores.back()
      && change_number(evidence["homeSince"]) <= past->home_change
      && change_number(answer["lastChange"]) >= past->home_change)
    return {past->hashes};
  return texts_by_data_id(evidence["startedWith"]);
}

} // namespace

void write_move_evidence(json_writer& out, const mirror_state& homes, const config_group& group,
                         std::string_view store,
                         const std::optional<std::vector<config_entry_ptr>>& entries) {
  auto* known = homes.setting_of(group);
  auto* past = homes.past_of(group);
  bool is_its_home = known && known->store == store;
  out.key("move")
    .begin_object()
    .field("recordsMoves", true)
    .field("isLeaving", known && known->is_leaving())
    .field("namesYou", is_its_home)
    .field("hasCopiedYou", is_its_home || has_copied(homes, group, store)
                             || (homes.follows_namespace(group)
                                 && has_copied(homes, group.whole_namespace(), store)))
    .field("homeSince", std::to_string(past ? past->own_change : 0));
  if (entries) {
    out.key("md5s").begin_object();
    for (auto& x : *entries)
      if (x->formal)
        out.field(x->key.data_id, x->formal.md5);
    out.end_object().key("startedWith").begin_object();
    if (past)
      for (auto& [data_id, hash] : past->hashes)
        out.field(data_id, hash);
    out.end_object();
  }
  out.end_object();
}

other_role::other_role(const json_value& group)
  : has_evidence(group["move"]["recordsMoves"].boolean() == true),
    is_home(group["isHome"].boolean() == true),
    accepts_changes(is_home && group["move"]["isLeaving"].boolean() != true),
    leaves_for_this_site(is_home && group["move"]["namesYou"].boolean() == true),
    copies_this_site(!is_home && group["move"]["namesYou"].boolean() == true),
    has_copied_this_site(group["move"]["hasCopiedYou"].boolean() == true) {}

std::vector<std::string> lost_changes(const std::vector<config_entry_ptr>& entries,
                                      const group_past* past, const json_value& answer,
                                      const json_value& group) {
  if (!sites::holds(sites::rule::keep_own_changes))
    return {};
  auto ours = listing_of(entries);
  auto theirs = texts_by_data_id(group["configs"]);
  auto common = common_versions(past, answer, group["move"]);
  // An operator who publishes a change again at the other site rarely repeats all its details.
  auto their_md5s = texts_by_data_id(group["move"]["md5s"]);
  std::set<std::string_view> repeated;
  for (auto& x : entries)
    if (auto& data_id = x->key.data_id; x->formal && their_md5s.hash_of(data_id) == x->formal.md5
                                        && theirs.hash_of(data_id) != common.hash_of(data_id))
      repeated.insert(data_id);
  std::vector<std::string> lost;
  auto check = [&](const std::string& data_id) {
    auto own = ours.hash_of(data_id);
    if (own != common.hash_of(data_id) && own != theirs.hash_of(data_id)
        && !repeated.contains(data_id))
      lost.push_back(data_id);
  };
  for (auto& x : ours.hashes)
    check(x.first);
  for (auto& x : common.hashes)
    if (!ours.hashes.contains(x.first))
      check(x.first);
  return lost;
}

} // namespace nacre
