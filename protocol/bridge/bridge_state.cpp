#include "protocol/bridge/bridge_state.hpp"

namespace nacre {

const bridge_progress& bridge_state::progress_of(std::string_view link) const {
  static const bridge_progress none;
  auto found = progress.find(link);
  return found == progress.end() ? none : found->second;
}

} // namespace nacre

namespace nacre::bridges {

namespace {

using complaint = std::optional<std::string>;

/// Every node connects to all Nacos clusters.
constexpr std::size_t links_max = 8;

std::string no_link(const std::string& name) { return "there is no bridge '" + name + "'"; }

complaint run(bridge_state& state, const put_link& x) {
  if (state.links.size() >= links_max && !state.links.contains(x.link.name))
    return "there can be at most " + std::to_string(links_max) + " bridges";
  state.links[x.link.name] = x.link;
  if (state.mark.empty())
    state.mark = x.mark;
  return std::nullopt;
}

complaint run(bridge_state& state, const remove_link& x) {
  if (state.links.erase(x.name) == 0)
    return no_link(x.name);
  state.synced.erase(x.name);
  state.progress.erase(x.name);
  if (state.links.empty())
    state = {}; // a rule of the state machine: all members must do the same
  return std::nullopt;
}

complaint run(bridge_state& state, const pause_link& x) {
  auto known = state.links.find(x.name);
  if (known == state.links.end())
    return no_link(x.name);
  known->second.paused = x.paused;
  return std::nullopt;
}

complaint run(bridge_state& state, const note_synced& x) {
  if (!state.links.contains(x.link))
    return no_link(x.link);
  auto& synced = state.synced[x.link];
  for (auto& [key, md5] : x.configs)
    if (md5.empty())
      synced.erase(key);
    else
      synced[key] = md5;
  return std::nullopt;
}

complaint run(bridge_state& state, const note_finished& x) {
  if (!state.links.contains(x.link))
    return no_link(x.link);
  state.progress[x.link].is_finished = true;
  return std::nullopt;
}

complaint run(bridge_state& state, const note_users& x) {
  if (!state.links.contains(x.link))
    return no_link(x.link);
  state.progress[x.link].users = x.users;
  return std::nullopt;
}

} // namespace

complaint apply(bridge_state& state, const change& x) {
  return std::visit([&](auto& what) { return run(state, what); }, x);
}

} // namespace nacre::bridges
