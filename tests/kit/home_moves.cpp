#include "tests/kit/home_moves.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"

namespace nacre::test {

sites::change home_moves::first_mirror(const std::string& store) {
  if (!shared_)
    shared_ = world_.chance(50) ? group_ : group_.whole_namespace();
  sites::put_home x{*shared_, "a", store};
  if (*shared_ == group_ && world_.chance(30))
    return x; // as an earlier release has left it
  return sites::set_home{x};
}

std::size_t home_moves::any_home() {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < world_.nodes.size(); ++i)
    if (world_.ready(i) && !world_.nodes[i].context->sites.mirrors.get()->setting_of(group_))
      found.push_back(world_.site_of[i]);
  return found.empty() ? 0 : found[world_.pick(found.size())];
}

void home_moves::change_config(const node_context& node) {
  auto known = node.configs.table.all();
  auto old = known.empty() || (known.size() < 3 && world_.chance(30))
               ? nullptr
               : known[world_.pick(known.size())];
  if (old && world_.chance(10)) {
    changes_.push_back(
      {old->key,
       {},
       old->formal.md5,
       request_change(node, replicated::change_config{configs::remove{old->key, {}, {}, {}}})});
    return;
  }
  configs::publish x;
  x.content = std::to_string(changes_.size());
  x.key = old ? old->key : group_.key("c" + x.content);
  if (old) {
    x.only_if = configs::publish::condition::same_md5;
    x.expected_md5 = old->formal.md5;
  } else if (shared_ != group_ && world_.chance(60)) {
    x.key.group += x.content;
  }
  auto md5 = hex_md5(x.content);
  replaced_md5s_[md5] = x.expected_md5;
  changes_.push_back(
    {x.key, md5, x.expected_md5, request_change(node, replicated::change_config{x})});
}

home_command home_moves::command_at(std::size_t site, std::size_t home, bool may_drop) {
  auto& nodes = world_.members[site];
  auto name = site == home ? std::string(this_site) : simulated_sites::name_of(home);
  world_.note("sites home ", name, " at site ", site, may_drop ? ", dropping changes" : "");
  return {world_, nodes[world_.pick(nodes.size())], name, shared_.value_or(group_), may_drop};
}

void home_moves::start_command() {
  auto site = world_.pick(world_.members.size());
  commands_.push_back(command_at(site, world_.chance(10) ? site : world_.pick(2)));
}

void home_moves::finish() {
  is_finishing_ = true;
  quiet_ms_ = world_.now_ms() + 6'000;
  commands_.clear();
  last_home = world_.pick(2);
  last_commands_ = {last_home, 1 - last_home, 2};
}

std::string home_moves::step() {
  using state = home_command::state;
  if (!is_finishing_) {
    commands_.remove_if([](home_command& x) { return x.step() != state::running; });
    return {};
  }
  if (!commands_.empty()) {
    auto result = commands_.front().step();
    if (result == state::running)
      return {};
    commands_.clear();
    if (result == state::done)
      last_commands_.pop_front();
    else if (result == state::refused && is_settled())
      return std::exchange(may_drop_, true) ? "--drop-changes is refused" : first_loss();
  }
  if (!is_settled())
    return {};
  if (!last_commands_.empty() && world_.now_ms() >= quiet_ms_)
    commands_.push_back(command_at(last_commands_.front(), last_home, may_drop_));
  return may_drop_ ? "" : first_loss();
}

bool home_moves::is_settled() const {
  if (!world_.all_ready())
    return false;
  auto state_of = [&](std::size_t i) {
    auto& node = *world_.nodes[i].context;
    std::map<std::string, std::uint64_t> numbers;
    for (auto& x : node.configs.table.all())
      numbers[x->key.text()] = x->formal.number;
    auto homes = node.sites.mirrors.get();
    for (auto& [group, x] : homes->mirrors)
      numbers[group.text()] = x.set_at;
    return numbers;
  };
  for (std::size_t i = 0; i < world_.nodes.size(); ++i)
    if (state_of(i) != state_of(world_.members[world_.site_of[i]][0]))
      return false;
  return true;
}

std::vector<std::string> home_moves::versions_at_homes(const config_key& key) const {
  std::vector<std::string> md5s;
  for (auto& site : world_.members) {
    auto& node = *world_.nodes[site[0]].context;
    auto homes = node.sites.mirrors.get();
    auto entry = node.configs.table.find(key);
    if (auto* known = homes->setting_of({key.namespace_id, key.group});
        !known || known->is_leaving())
      md5s.push_back(entry ? entry->formal.md5 : "");
  }
  return md5s;
}

bool home_moves::descends(std::string md5, const std::string& ancestor) const {
  while (!md5.empty() && md5 != ancestor)
    md5 = replaced_md5s_.at(md5);
  return !md5.empty();
}

std::string home_moves::first_loss() const {
  for (auto& x : changes_) {
    if (!x.write.done() || x.write.code() != ec::none)
      continue;
    auto found = versions_at_homes(x.key);
    // A removal has no condition, so it may have hit any version.
    auto may_remove = [&](const change& other) {
      return other.key == x.key && other.md5.empty()
             && (!other.write.done() || other.write.code() != ec::review_refused);
    };
    if (x.md5.empty() && std::ranges::all_of(found, [&](auto& one) {
          return !one.empty() && descends(x.replaced_md5, one);
        }))
      return "the removal of " + x.key.text() + " is lost";
    if (!x.md5.empty() && std::ranges::none_of(changes_, may_remove)
        && std::ranges::none_of(found, [&](auto& one) { return descends(one, x.md5); }))
      return "version " + x.md5 + " of " + x.key.text() + " is lost";
  }
  return {};
}

} // namespace nacre::test
