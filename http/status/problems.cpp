#include "http/status/problems.hpp"

#include <algorithm>
#include <tuple>

#include "actors/base/local_fault_detector.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/member_clocks.hpp"
#include "actors/limit_figures.hpp"
#include "actors/open_bridge.hpp"
#include "actors/tables/store_standing.hpp"
#include "config/nacos_database.hpp"
#include "config/version.hpp"
#include "config/visible_text.hpp"
#include "http/metrics/disk_space.hpp"
#include "http/server/internal_read.hpp"
#include "http/server/server_status.hpp"
#include "http/status/certificate_problems.hpp"
#include "http/status/data_folder_problems.hpp"
#include "http/status/discovery_problems.hpp"
#include "http/status/site_problems.hpp"
#include "http/status/store_problems.hpp"
#include "protocol/access/password.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// Under load, nodes differ for a few seconds, and changes wait for a moment.
constexpr milliseconds differing_max = 30s;
constexpr milliseconds lag_max = 10s;

/// A restart may add a little.
constexpr milliseconds lead_max = 5s;

/// For how long a refused link is reported.
constexpr milliseconds refusal_shown = 60s;

/// The same for a client's request, which some SDKs don't repeat.
constexpr milliseconds refused_request_shown = std::chrono::hours(1);

/// Below this, the data folder needs more space soon.
constexpr std::uintmax_t free_bytes_min = 512 * 1024 * 1024;
constexpr std::uintmax_t free_percent_min = 5;

milliseconds time_since(steady_time then, steady_time now) {
  return then == never ? 0ms : now - then;
}

std::string in_seconds(milliseconds x) { return std::to_string(to_ms(x) / 1'000) + " s"; }

constexpr auto remedy_for_removal = "add the removed node to the member lists again. If nacre "
                                    "store remove has succeeded for it, stop it instead";
constexpr auto remedy_for_settings = "use the same cluster secret and member list on all nodes";
constexpr auto remedy_for_release =
  "upgrade all nodes to 0.3.0 first, or stop them all for the upgrade";
constexpr auto remedy_for_tls = "check the certificates of both nodes, and the authorities in "
                                "nacos.remote.peer.rpc.tls.trustCollectionCertFile. Both need TLS";

/// Connections also pile up and time out while a node is paused, whatever its settings are.
std::string remedy_for_refusal(link_refusal_kind kind) {
  if (kind == link_refusal_kind::load)
    return "check the load of both nodes and the network if this repeats";
  if (kind == link_refusal_kind::release)
    return remedy_for_release;
  if (kind == link_refusal_kind::certificate)
    return remedy_for_tls;
  return kind == link_refusal_kind::removal ? remedy_for_removal : remedy_for_settings;
}

class problem_list {
public:
  explicit problem_list(const http_call& c)
    : call_(c), node_(c.context()), self_(c.own_address()), now_(node_.clock.steady()) {}

  std::vector<problem> find() {
    check_readiness();
    check_descriptors();
    check_actors();
    check_ignored_members();
    check_draining();
    add_store_problems(all_, node_, self_);
    check_disk();
    std::ranges::move(data_folder_problems(node_, self_), std::back_inserter(all_));
    if (node_.cluster)
      check_members(*node_.cluster);
    check_time();
    check_hidden_instances();
    check_returned_instances();
    check_administrator();
    check_published_passwords();
    check_open_bridges();
    check_anonymous_ai();
    check_login_provider();
    check_oidc_entries();
    check_refused_requests();
    check_withheld_pushes();
    add_discovery_problems(all_, node_, self_);
    add_site_problems(all_, node_, self_);
    check_blocked_probes();
    add_certificate_problems(all_, node_, self_);
    check_limits();
    check_persistent_instances();
    check_unresolved_instances();
    std::ranges::stable_partition(all_, [](auto& x) { return x.is_error; });
    return std::move(all_);
  }

private:
  void error(std::string_view name, std::string node, std::string what, std::string remedy) {
    all_.push_back({std::string(name), true, std::move(node), std::move(what), std::move(remedy)});
  }
  void warning(std::string_view name, std::string node, std::string what, std::string remedy) {
    all_.push_back({std::string(name), false, std::move(node), std::move(what), std::move(remedy)});
  }

  /// Only they may see all names. A peer asks with all rights, but on behalf of any user.
  bool is_for_administrator() const {
    const auto* x = call_.internal();
    return call_.caller && call_.caller->is_admin
           && !(x && x->is_relayed && x->caller.unrestricted);
  }

  bool may_name_services() const {
    return call_.caller ? is_for_administrator() : !node_.access.table.is_enabled();
  }

  void check_unresolved_instances() {
    auto [count, example] = node_.naming.unresolved.get();
    if (count > 0)
      warning("instances-unchecked", self_,
              "it can't resolve the host name of " + counted(count, "persistent instance")
                + (may_name_services() ? ", such as " + example : "")
                + ". Without a health check, a failed instance stays healthy",
              "repair the name, or deregister the instance. If only callers can resolve it, set "
              "the check of its cluster to NONE");
  }

  void check_persistent_instances() {
    auto count = node_.naming.unhealthy_persistent.load();
    if (count == 0)
      return;
    auto what = count == 1
                  ? std::string("1 persistent instance fails its health check")
                  : std::to_string(count) + " persistent instances fail their health checks";
    std::string namespace_id = "NAMESPACE";
    if (may_name_services()) {
      auto views = node_.naming.directory.views_if(
        [](auto& x) { return x.kind == service_kind::persistent && x.unhealthy > 0; });
      auto first = std::ranges::min_element(views, {}, [](auto& x) {
        return std::tie(x->key->namespace_id, x->key->group, x->key->name);
      });
      if (first != views.end()) {
        what += (views.size() == 1 ? ", in the service " : ", in services such as ")
                + (*first)->key->name;
        namespace_id = (*first)->key->namespace_id;
      }
    }
    warning("unhealthy-instances", self_, std::move(what),
            "nacre services --unhealthy -n " + namespace_id
              + " lists their services. Start or deregister them");
  }

  void check_readiness() {
    auto status = server_status(call_);
    auto& standing = row_of(node_.store.standing); // `store-problem` reports a conflict
    if (auto why = why_no_requests(node_); why != obstacle::none)
      error("not-ready", self_, "it does not serve clients: " + describe(why, node_),
            "wait if it has just started, otherwise see its log");
    else if (auto group = node_.store.view.get();
             node_.store.only_joins && group && group->group == 0)
      error(
        "configs-unavailable", self_,
        "it has no data, and forms no new cluster, because its settings name a database of Nacos",
        "start the nodes of an existing cluster. For a new one, "
          + remedy_for_database(node_.options.database_settings));
    else if (auto lack = why_no_configs(node_);
             lack == obstacle::importing || (lack != obstacle::none && !standing.is_conflict))
      error("configs-unavailable", self_, "it serves no configurations: " + describe(lack, node_),
            lack == obstacle::importing
              ? "wait, or start a majority of the nodes with the files of the import, and see "
                "their logs"
              : std::string(standing.remedy));
    else if (status.overridden && !status.up())
      warning("status-overridden", self_,
              "an operator has set the status " + std::string(status.name),
              "set the switch overriddenServerStatus to UP after the maintenance");
  }

  /// The operator may have forgotten the entry, or another application may have the address now.
  void check_returned_instances() {
    auto has_outlived = [](auto& x) { return x.how == override_part::mode::outlived; };
    std::size_t count = 0;
    for (auto& service : node_.naming.metadata.overridden_services())
      if (auto view = node_.naming.directory.find(service->view()))
        view->publications.for_each([&](const publication_ptr& published) {
          for (auto& one : published->instances)
            if (auto* x = view->override_of(one); x && std::ranges::any_of(x->parts, has_outlived))
              ++count;
        });
    if (count > 0)
      warning("returned-offline", self_,
              "instances have returned after a maintenance, and are still offline (instances: "
                + std::to_string(count) + ')',
              "nacre overrides lists them. Put them back with nacre online");
  }

  void check_descriptors() {
    if (node_.connections.descriptors_scarce)
      error("descriptors-exhausted", self_,
            "it can't accept connections, because it has no file descriptors left",
            "raise the limit of open files");
  }

  void check_actors() {
    auto last = node_.runtime.keeps_failing.get();
    if (last.at != never && now_ - last.at < 2 * restart_delay::delay_max)
      error("actor-keeps-failing", self_, "its actor " + last.kind + " fails again and again",
            "search its log for actor-failed, and restart the node if this lasts");
  }

  void check_ignored_members() {
    if (auto x = node_.ignores_members.get())
      all_.push_back({"members-ignored", x->is_error, self_, x->what(), x->remedy});
  }

  void check_draining() {
    if (node_.is_draining())
      warn_of_draining(self_);
  }

  void warn_of_draining(const std::string& address) {
    warning("draining", address, "an operator has taken it out of service for maintenance",
            "put it back with nacre drain --undo on that node, or restart it");
  }

  void check_disk() {
    if (node_.store.is_full && !node_.store.fails)
      error("disk-full", self_, "its data folder has no space left", "free space");
    auto space = disk_space(node_.options.data_dir);
    if (space && !node_.store.is_full && space->available < free_bytes_min
        && space->available < space->capacity / 100 * free_percent_min)
      warning("disk-almost-full", self_,
              "only " + std::to_string(space->available >> 20) + " MiB are free for its data",
              "free space before writes fail");
  }

  void check_members(const cluster_context& cluster) {
    auto view = cluster.now();
    for (auto& x : view->members())
      if (x.address != view->self())
        check_member(cluster, x);
    for (auto& x : cluster.refusals.all())
      if (now_ - x.at < refusal_shown) // only a warning, because anyone can send such requests
        warning("link-refused", x.claimed.empty() ? x.ip : x.claimed,
                "its connection was refused: " + std::string(x.why), remedy_for_refusal(x.kind));
  }

  void check_member(const cluster_context& cluster, const member& x) {
    if (x.refuses_us() && x.dial_end == link_end::too_old)
      return error("member-not-connected", x.address, "its release is older than 0.3.0",
                   remedy_for_release);
    if (x.refuses_us())
      return error("member-refuses", x.address, "it refuses this node: " + x.link_failure,
                   x.dial_end == link_end::not_a_member ? remedy_for_removal : remedy_for_settings);
    if (x.fails_tls())
      return error("member-not-connected", x.address,
                   "this node can't connect to it: " + x.link_failure, remedy_for_tls);
    if (!x.link_open && !x.left && x.dial_end == link_end::unresolved)
      return error(x.state == member_state::up ? "member-not-connected" : "member-down", x.address,
                   "this node can't connect to it: " + x.link_failure,
                   "check DNS. If the node is stopped, " + remedy_for_stopped(node_, x.address));
    if (x.state == member_state::down || x.seems_stopped())
      return error("member-down", x.address,
                   x.left ? "it was stopped"
                          : "it is down" + (x.link_failure.empty() ? "" : ": " + x.link_failure),
                   remedy_for_stopped(node_, x.address));
    if (x.has_closed_link())
      return error("member-down", x.address, "it is down or restarting: " + x.link_failure,
                   "start it, or check the network if it runs");
    if (x.state == member_state::suspicious)
      return warning("member-silent", x.address, "it has sent nothing for a few seconds",
                     "check the node and the network if this lasts");
    if (!x.link_open)
      return error("member-not-connected", x.address,
                   "this node can't connect to it: " + x.link_failure, "check the network");
    if (x.drained)
      warn_of_draining(x.address);
    if (auto own = own_build(); !x.release.empty() && !own.matches(parse_build_name(x.release)))
      warning("mixed-releases", x.address,
              "it has the version " + x.release + ", this node " + own.text(),
              "finish the upgrade or the rollback");
    auto peer = cluster.peers.find(x.address);
    if (!peer)
      return;
    if (auto lag = time_since(peer->counters.pending_since, now_); lag > lag_max)
      warning("member-behind", x.address, "changes have waited " + in_seconds(lag) + " for it",
              "check its load and the network");
    if (auto time = time_since(peer->counters.differing_since, now_); time > differing_max)
      warning("members-differ", x.address,
              "its instances have differed from those of this node for " + in_seconds(time),
              "compare a service with /nacre/admin/cluster/diff");
  }

  void check_time() {
    if (auto x = node_.cluster ? own_clock_error(node_.clock, *node_.cluster->now()) : std::nullopt)
      warning("clock-differs", self_,
              "its clock is " + in_seconds(abs(*x)) + (*x > 0ms ? " ahead of" : " behind")
                + " that of other nodes",
              "synchronise the clocks of all nodes, for example with NTP");
    if (auto lead = node_.clock.common.lead(now_); lead > lead_max)
      warning("time-ahead", self_,
              "the lastRefTime of its lists is " + in_seconds(lead) + " ahead of the clocks",
              "it returns to them by itself in about "
                + std::to_string(1 + lead * hybrid_clock::slowdown / 1h)
                + " h. Until then, don't restart all nodes with empty data folders. To end it "
                  "at once, stop all nodes, delete the file time in their data folders, and "
                  "restart the nodes and applications");
  }

  void check_hidden_instances() {
    if (std::int64_t count = node_.naming.hidden_publications; count > 0)
      warning("instances-hidden", self_,
              "it hides ephemeral instances of services that are persistent (clients: "
                + std::to_string(count) + ')',
              "if this lasts, search the log for instances-hidden and service-becomes-persistent. "
              "Deregister the persistent instances of these services, and then delete the services "
              "that are still empty. Or register the hidden instances as persistent");
  }

  void check_administrator() {
    auto& access = node_.access.table;
    if (!access.is_enabled() || access.now().view.has_admin() || !access.is_complete())
      return;
    bool is_locked = access.protects(access_scope::client)
                     && access.now().view.state().users.empty()
                     && !node_.options.access.has_company_login();
    std::string what = access.protects(access_scope::client)
                         ? "authentication is on, but there is no "
                         : "the admin API or the console needs a login, but there is no ";
    what += is_locked ? "user, so nobody can log in" : "local administrator";
    all_.push_back({"admin-missing", is_locked, self_, std::move(what),
                    "run nacre password nacos on that node, or open its console"});
  }

  /// Only administrators learn which users these are.
  void check_published_passwords() {
    constexpr std::size_t named_max = 5;
    auto checked = node_.access.checked_hashes.get();
    std::string names;
    std::size_t count = 0;
    for (auto& [name, user] : node_.access.table.now().view.state().users) {
      auto known = checked.find(user.password_hash);
      bool is_published =
        is_published_hash(user.password_hash) || (known != checked.end() && known->second);
      if (is_published && ++count <= named_max)
        names += (names.empty() ? ": " : ", ") + name;
    }
    if (count > 0)
      warning("password-published", "",
              (count == 1 ? "1 user has" : std::to_string(count) + " users have")
                + std::string(" the password from Nacos' examples, which everybody knows")
                + (is_for_administrator() ? names : ""),
              "change it with nacre password USER, and in the applications that log in with it");
  }

  void check_anonymous_ai() {
    if (node_.options.access.expects_anonymous_ai && node_.access.table.is_enabled())
      warning("anonymous-ai-ignored", self_,
              "nacos.plugin.auth.nacos.anonymous.ai.enabled is true, but downloads of skills and "
              "AgentSpecs need a login",
              "give their callers a user with r for ai/*, and remove the option");
  }

  void check_open_bridges() {
    auto bridges = node_.bridges.state.get();
    for (const auto& [name, link] : bridges->links)
      if (auto x = find_open_bridge(node_, name))
        all_.push_back(
          {"bridge-open", x->is_error, self_, "bridge " + name + ": " + x->what, x->remedy});
  }

  /// Only a warning, because anyone can send such requests.
  void check_refused_requests() {
    auto is_recent = [&](const refused_requests& x) {
      auto last = x.last.load();
      return last != never && now_ - last < refused_request_shown;
    };
    if (auto [when, caller] = node_.access.last_remote_caller.get();
        !caller.empty() && now_ - when < refused_request_shown)
      warning("remote-refused", self_,
              "it serves only its own machine, and has refused " + caller + ' '
                + in_seconds(now_ - when) + " ago",
              std::string(choice_of_authentication));
    if (is_recent(node_.access.refused_registrations))
      warning("registrations-refused", self_,
              "it has refused registrations or heartbeats in the last hour, because they had no "
              "valid login or permission",
              "nacre users callers lists the clients. Give these applications a user with write "
              "permission");
    if (is_recent(node_.access.refused_reads))
      warning("reads-refused", self_,
              "it has refused queries, subscriptions or listeners in the last hour, because they "
              "had no valid login or permission",
              "nacre users callers lists the clients. Give these applications a user with read "
              "permission");
  }

  void check_withheld_pushes() {
    constexpr milliseconds recently{5'000};
    auto [when, client] = node_.push.last_withheld.get();
    if (!client.empty()
        && node_.clock.steady() - when < recently + node_.options.connections.push_retry_delay)
      warning(
        "pushes-withheld", self_,
        "clients such as " + client
          + " miss changes, because their token is revoked or they lack a permission",
        "restart these applications with a valid login. The log names each with pushes-withheld");
  }

  /// Such an entry looks as if it gave permissions.
  void check_oidc_entries() {
    auto& opts = node_.options.access;
    auto& state = node_.access.table.now().view.state();
    if (!opts.uses_oidc() || !opts.oidc.name_claims.empty())
      return;
    auto unused =
      std::ranges::find_if(state.roles, [&](auto& x) { return is_bare_label(state, x.first); });
    if (unused != state.roles.end())
      warning("oidc-entry-unused", self_,
              "the entry " + unused->first + " applies to nobody, unless that is a user's sub",
              "give the permissions to the full name that the user sees after a login. If users "
              "can't choose their names, set nacos.plugin.auth.oidc.username-claim");
  }

  void check_login_provider() {
    auto why = node_.access.provider_problem.get();
    std::string provider = node_.options.access.uses_ldap() ? "LDAP server" : "OIDC provider";
    if (!why.empty())
      error("login-provider-down", self_,
            "it can't use the " + provider + ", so only local users can log in: " + why,
            "check the " + provider + ", the network and the options for it");
    for (auto& name : node_.access.ambiguous_groups.get())
      if (node_.access.table.names_ldap_group(name)) {
        bool is_required = lists_group({node_.options.access.ldap.required_group}, name, true);
        all_.push_back({"ldap-group-ambiguous", is_required, self_,
                        "several LDAP groups have the name " + with_visible_characters(name)
                          + ", so it grants nothing",
                        "name the group by its DN, or narrow nacre.auth.ldap.group-base-dn"});
      }
  }

  void check_blocked_probes() {
    auto refuted = node_.naming.checks_refuted_at.load();
    if (refuted != never && now_ - refuted < local_fault_detector::patience)
      error(
        "health-checks-blocked", self_,
        "it can't reach the persistent instances that it checks, although another node can. "
        "They stay healthy even if they fail",
        "repair its network, or drain and stop it, so that the other nodes take over its checks");
  }

  void check_limits() {
    for (auto& x : limits_of(node_)) {
      if (!x.is_close())
        continue;
      auto what = std::string(x.name) + ": " + std::to_string(x.use) + " of "
                  + std::to_string(x.max) + " are in use";
      auto remedy = "raise " + std::string(x.key) + ", or see who uses most with nacre limits";
      if (x.is_reached())
        error("limit-reached", self_, std::move(what), std::move(remedy));
      else
        warning("limit-close", self_, std::move(what), std::move(remedy));
    }
  }

  const http_call& call_;
  const node_context& node_;
  const std::string self_;
  const steady_time now_;
  std::vector<problem> all_;
};

} // namespace

std::vector<problem> find_problems(const http_call& c) { return problem_list(c).find(); }

} // namespace nacre
