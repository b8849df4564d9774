#include "net/choose_mode.hpp"

#include "config/load_options.hpp"
#include "logging/logs.hpp"
#include "net/member_lookup.hpp"

namespace nacre {

namespace {

constexpr auto restart = "restart this node; or set --mode standalone if it should run alone";

/// Whether the list has more members than this node. If only some entries can be read, it is a
/// member list with a typing error, which must stop the node.
bool names_others(const configured_members& list, const options& opts,
                  const host_addresses& addresses) {
  if (list.members.size() != 1)
    return list.members.size() > 1;
  return !list.problem.empty()
         || !may_be_own(list.members[0], opts.server_ip, opts.http.port, addresses);
}

/// Checks the only name in a list, which this node takes for its own.
std::optional<ignored_members> doubt_own_name(const configured_members& list, const options& opts,
                                              const host_addresses& addresses) {
  const auto owner = owner_of(list.members[0], opts.server_ip, addresses);
  const auto only_name = list.source + " has only the name " + list.members[0];
  if (owner == name_owner::several_machines)
    return ignored_members{list.source, only_name + ", which belongs to several machines",
                           "list each node with an address of its own, and restart this node"};
  // This is no error, because the name of a container often gets its address a little later.
  if (owner == name_owner::unknown && opts.mode == node_mode::standalone)
    return ignored_members{list.source, only_name + ", which has no address",
                           "correct the name, or remove it", false};
  return std::nullopt;
}

} // namespace

std::optional<ignored_members> find_ignored_members(const options& opts, bool mode_is_set,
                                                    const host_addresses& addresses) {
  const auto list = read_configured_members(opts.cluster, opts.http.port);
  if (opts.mode == node_mode::cluster)
    return list.members.size() == 1 ? doubt_own_name(list, opts, addresses) : std::nullopt;
  const bool has_others = list.is_address_server || names_others(list, opts, addresses);
  if (mode_is_set) {
    if (!has_others)
      return std::nullopt;
    return ignored_members{list.source, "its mode is standalone, so it ignores " + list.source,
                           "remove that setting, or set --mode cluster", false};
  }
  if (list.is_address_server)
    return ignored_members{list.source, "its mode is not set, so it does not ask " + list.source,
                           std::string("set --mode cluster, and ") + restart};
  if (has_others) {
    const auto others = list.source + " names other nodes";
    if (const auto missing = missing_identity(opts.cluster); !missing.empty())
      return ignored_members{list.source,
                             others + ", but a cluster needs a secret that all nodes share",
                             "set " + missing + ", and " + restart};
    return ignored_members{list.source, others + ", which were added after its start", restart,
                           true, true};
  }
  if (!list.problem.empty())
    return ignored_members{list.source, list.source + " is invalid: " + list.problem,
                           std::string("correct it, and ") + restart};
  return list.members.empty() ? std::nullopt : doubt_own_name(list, opts, addresses);
}

std::optional<ignored_members> choose_mode(options& opts, bool mode_is_set) {
  auto ignored = find_ignored_members(opts, mode_is_set);
  if (ignored && ignored->can_join) {
    logs::cluster.info("mode-chosen cluster: {} names other nodes", ignored->source);
    opts.mode = node_mode::cluster;
    validate(opts);
    return std::nullopt;
  }
  // Alone, the node would answer "does not exist" for the configurations of the other nodes.
  if (ignored && ignored->is_error)
    throw config_error("the node doesn't start, because it would run alone: " + ignored->why
                       + ". To change that, " + ignored->remedy);
  if (ignored)
    log_ignored_members(*ignored);
  return ignored;
}

void log_ignored_members(const ignored_members& x) {
  logs::cluster.log(x.is_error ? spdlog::level::err : spdlog::level::warn,
                    "members-ignored: {}. To change that, {}", x.what(), x.remedy);
}

} // namespace nacre
