#include "http/api/sites/standby_check.hpp"

#include <algorithm>
#include <set>

#include "actors/base/joined_tickets.hpp"
#include "actors/sites/feed_page.hpp"
#include "actors/sites/site_client.hpp"
#include "actors/surveys/read_survey.hpp"
#include "config/join_list.hpp"
#include "http/api/admin_call.hpp"
#include "http/metrics/site_ages.hpp"
#include "http/server/internal_read.hpp"
#include "http/status/site_problems.hpp"
#include "protocol/access/token.hpp"
#include "protocol/sites/site_change.hpp"
#include "protocol/sites/standby_users.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A finding lists this many names, and counts the others.
constexpr std::size_t found_names_max = 100;

std::string foreign_text(const json_value& x) {
  constexpr std::size_t bytes_max = 2'048;
  return shortened(x.string().value_or(""), bytes_max);
}

std::string standby_name_of(const service_key& x) {
  return x.namespace_id + '/' + (x.group == default_group ? "" : x.group + "@@") + x.name;
}

/// The check of one site.
class standby_check {
public:
  standby_check(node_context_ptr node, followed_site site)
    : node_(std::move(node)), site_(std::move(site)), name_(site_.name) {
    findings_.begin_array();
    notes_.begin_array();
    feed_reader reader(site_, node_->checks);
    for (auto& x : reader.patterns())
      namespaces_.insert(x.namespace_id);
    auto homes = node_->sites.mirrors.get();
    for (auto& [group, x] : homes->mirrors)
      if (x.home == name_)
        namespaces_.insert(group.namespace_id);
  }

  std::string target() const {
    auto text = std::string(standby_feed_path) + "?store=" + store_id(*node_);
    for (auto& x : namespaces_)
      text += "&namespace=" + url_encoded(x);
    return text;
  }

  /// @param answers those of the servers to `target`
  /// @returns whether it has found nothing
  bool check_this_node(const std::vector<outcome>& answers) {
    check_copies();
    check_clusters();
    check_persistent_instances();
    check_answers(answers);
    return is_ready_;
  }

  /// Each node has its own key, its own lists and its own link to the other site.
  read_query question_to_nodes() const {
    return {0,
            "GET",
            std::string(standby_check_path),
            "name=" + url_encoded(name_),
            {{}, true, node_->own_ip}};
  }

  void check_other_nodes(const std::vector<node_answer>& answers) {
    names unready;
    for (auto& x : answers)
      if (!x.missing.empty() || x.answer.status != 200)
        unready.insert(
          x.node + ": "
          + (x.missing.empty() ? "status " + std::to_string(x.answer.status) : x.missing));
      else if (json_answer(x.answer.body).root()["ready"].boolean() != true)
        unready.insert(x.node + ": it has findings of its own");
    find_any("nodes", "other nodes of this site don't confirm the check",
             "start or upgrade them, and run nacre sites check at each", unready);
  }

  /// Ends the check. @returns a JSON object
  outcome report() {
    json_writer out;
    out.begin_object().field("name", name_).field("ready", is_ready_);
    out.key("findings").raw(findings_.end_array().view());
    out.key("notes").raw(notes_.end_array().view());
    return {ec::none, out.end_object().take()};
  }

private:
  using names = std::set<std::string>;

  void find(std::string_view kind, const std::string& what, const std::string& remedy,
            const names& all = {}) {
    is_ready_ = false;
    findings_.begin_object().field("name", kind).field("what", what).field("remedy", remedy);
    findings_.field("count", all.size()).key("items").begin_array();
    std::for_each_n(all.begin(), std::min(all.size(), found_names_max),
                    [this](auto& x) { findings_.string(x); });
    findings_.end_array().end_object();
  }

  void find_any(std::string_view kind, const std::string& what, const std::string& remedy,
                const names& all) {
    if (!all.empty())
      find(kind, what, remedy, all);
  }

  // --- what this node has ---

  void check_copies() {
    if (namespaces_.empty())
      find("unchecked", "this site follows no services and no groups of " + name_,
           "run nacre sites add " + name_ + " with --services");
    auto view = node_->sites.table.view.get();
    if (auto* status = view->find(name_);
        !status || status->age.freshness() != site_freshness::current)
      find("unchecked", "the lists of " + name_ + " are not current",
           "nacre sites shows the age and the reason");
    names left_out;
    for (auto& x : services_left_without(*node_, name_))
      left_out.insert(standby_name_of(*x->key));
    find_any("left-out", "services have no instance here, and those of " + name_ + " are left out",
             "nacre why SERVICE shows the reason. To keep more addresses, run nacre sites add "
               + name_ + " with --networks",
             left_out);
    names behind;
    auto homes = node_->sites.mirrors.get();
    auto copies = node_->sites.copies.get();
    for (auto& [group, x] : homes->mirrors)
      if (x.home == name_
          && age_of_mirror(*copies, group, node_->clock.steady()).state != site_freshness::current)
        behind.insert(group.text());
    find_any("mirrors", "mirrors are not current", "nacre sites shows the age and the reason",
             behind);
  }

  void check_clusters() {
    names differing;
    for (auto& [service, list] : node_->sites.table.lists_of(name_)) {
      names here, there;
      for (auto& x : list->instances)
        there.insert(x.cluster_name.str());
      if (auto view = node_->naming.directory.find(service->view()))
        view->for_each_instance([&](auto&, const instance& x) {
          if (is_usable(x))
            here.insert(x.cluster_name.str());
        });
      if (!here.empty() && !there.empty() && here != there)
        differing.insert(standby_name_of(*service) + " (" + join_list(here, ",") + " here, "
                         + join_list(there, ",") + " at " + name_ + ')');
    }
    find_any("clusters", "cluster names differ, so callers that name one can't change the site",
             "give the providers the same cluster names at both sites", differing);
  }

  /// Their applications don't register them again.
  void check_persistent_instances() {
    names lacking;
    for (auto& [service, list] : node_->sites.table.lists_of(name_))
      if (auto view = node_->naming.directory.find(service->view());
          (!view || view->instances == 0)
          && !std::ranges::all_of(list->instances, &instance::ephemeral))
        lacking.insert(standby_name_of(*service));
    find_any("persistent", "services have persistent instances only at " + name_,
             "register instances of them here too", lacking);
  }

  // --- what the other site reports ---

  void check_answers(const std::vector<outcome>& answers) {
    names silent;
    for (auto& x : answers)
      if (!x.ok())
        silent.insert(x.text);
    auto first = first_answer(answers);
    find_any("unchecked",
             first.ok() ? "some nodes of " + name_ + " can't be checked"
                        : "tokens, users, networks and groups can't be checked",
             "each node must be reachable for GET " + std::string(standby_feed_path)
               + ". For the permission, run nacre sites allow at " + name_ + " again",
             silent);
    if (!first.ok())
      return;
    json_answer document(first.text);
    auto theirs = document.root();
    if (theirs["complete"].boolean() != true)
      find("unchecked", name_ + " has not listed all its users and groups",
           "follow fewer namespaces");
    check_logins(theirs, answers);
    if (!site_.patterns.empty())
      check_way_back(theirs["follows"]);
    check_groups(theirs["namespaces"]);
    check_reviews(theirs["namespaces"]);
  }

  void check_logins(const json_value& theirs, const std::vector<outcome>& answers) {
    if (!node_->access.table.protects(access_scope::client))
      return;
    if (theirs["needsLogin"].boolean() != true)
      return find("tokens", "this site requires a login, and " + name_ + " doesn't",
                  "switch on authentication at " + name_ + ", so that its applications have users");
    auto keys = node_->access.table.now().token_keys;
    auto is_refused = [&](const outcome& x) {
      json_answer answer(x.text);
      auto claims = read_token(answer.root()["token"].string().value_or(""), *keys, 0);
      return x.ok() && !std::holds_alternative<token_claims>(claims);
    };
    if (std::ranges::any_of(answers, is_refused))
      find("tokens", "this site refuses the tokens of " + name_,
           "set the same nacos.plugin.auth.nacos.token.secret.key on all nodes of both sites");
    check_users(theirs);
  }

  void check_users(const json_value& theirs) {
    auto& state = node_->access.table.now().view.state();
    auto oldest_token_s = static_cast<double>(to_ms(node_->clock.agreed())) / 1'000
                          - theirs["tokenSeconds"].number().value_or(0);
    names missing, lacking;
    bool has_new_user = false;
    for (auto& user : theirs["users"].elements()) {
      auto name = foreign_text(user["name"]);
      auto own = state.users.find(name);
      if (own == state.users.end()) {
        missing.insert(name);
        continue;
      }
      has_new_user =
        has_new_user || static_cast<double>(own->second.tokens_from_s) > oldest_token_s;
      std::vector<permission> held;
      for (auto& space : namespaces_)
        std::ranges::move(permissions_in(state, name, space), std::back_inserter(held));
      for (auto& x : user["permissions"].elements())
        if (permission wanted{foreign_text(x["resource"]), foreign_text(x["action"])};
            !covers(held, wanted))
          lacking.insert(name + " '" + wanted.resource + "' " + wanted.action);
    }
    find_any("users", "users of " + name_ + " are missing here",
             "create them with nacre users add, with the same passwords", missing);
    find_any("permissions", "users lack permissions that they have at " + name_,
             "run nacre users allow for each", lacking);
    notes_.string("Passwords are not compared. They must be the same at both sites");
    if (has_new_user)
      notes_.string("Some users or passwords are new here. Tokens that " + name_
                    + " issued before them are refused, until the applications renew them");
  }

  /// Applications that move here keep their addresses, and stay until they reconnect.
  void check_way_back(const json_value& follows) {
    notes_.string("Further sites that follow this one can't be checked from here. Their --networks "
                  "must also allow the networks of "
                  + name_ + ": " + site_.networks);
    if (!follows.is_object())
      return find("networks", name_ + " doesn't follow this site, or has not reached it",
                  "run nacre sites add there, with the networks of both sites. Otherwise, its "
                  "callers miss the applications that have moved here");
    followed_site back{foreign_text(follows["name"]), {}};
    back.networks = follows["networks"].string().value_or("");
    for (auto& x : follows["patterns"].elements())
      back.patterns.push_back(foreign_text(x));
    feed_reader reader(back, node_->checks);
    names outside, unfollowed;
    auto check_address = [&](const instance& x, const std::string& what) {
      foreign_list kept;
      reader.keep(x, kept);
      if (kept.instances.empty())
        outside.insert(what);
    };
    auto lists = node_->sites.table.lists_of(name_);
    for (auto& [service, list] : lists) {
      if (!reader.follows(service->view()))
        unfollowed.insert(standby_name_of(*service));
      for (auto& x : list->instances)
        check_address(x, x.ip.str());
    }
    if (lists.empty()) // the first address of each network stands for the instances to come
      for (auto network : split(site_.networks, ',')) {
        instance first;
        first.ip = trim(network.substr(0, network.find('/')));
        check_address(first, std::string(network));
      }
    auto command = "at " + name_ + ", run nacre sites add " + back.name;
    find_any("networks", name_ + " would leave out applications that move here",
             command + " --networks "
               + (site_.networks == any_network || back.networks.empty()
                    ? site_.networks
                    : shortened(back.networks, 1'000) + ',' + site_.networks),
             outside);
    find_any("services", name_ + " would not follow services that move here",
             command + " with --services that include them", unfollowed);
  }

  void check_groups(const json_value& spaces) {
    auto homes = node_->sites.mirrors.get();
    names hidden, missing, own;
    for (auto& space : spaces.elements()) {
      if (space["readsAllGroups"].boolean() != true)
        hidden.insert(foreign_text(space["id"]));
      for (auto& x : space["groups"].elements()) {
        config_group group{foreign_text(space["id"]), foreign_text(x["name"])};
        if (homes->setting_of(group))
          continue;
        if (homes->exceptions.contains(group) || is_written_by_providers(group.group)) {
          own.insert(group.group);
          continue;
        }
        // A mirror there may have its home here.
        if (x["isHome"].boolean() == true || entries_of(node_->configs.table, group).empty())
          missing.insert(group.text());
      }
    }
    find_any("unchecked", site_.username + " may not list the groups of these namespaces",
             "at " + name_ + ", run nacre sites allow with -n NAMESPACE --configs", hidden);
    find_any("groups", "groups of " + name_ + " have no mirror here",
             "run nacre sites home " + name_ + " -n NAMESPACE -g GROUP", missing);
    if (auto text = join_list(own, ", "); !text.empty())
      notes_.string("Each site keeps its own contents in these groups: " + shortened(text, 200));
  }

  void check_reviews(const json_value& spaces) {
    auto own = node_->configs.reviews.get();
    names unreviewed;
    for (auto& space : spaces.elements())
      if (auto id = foreign_text(space["id"]);
          space["needsReview"].boolean() == true && !own->policies.contains(id))
        unreviewed.insert(id);
    find_any("reviews", "namespaces require a review at " + name_ + ", but not here",
             "run nacre review on -n NAMESPACE, with the same exemptions", unreviewed);
  }

  const node_context_ptr node_;
  const followed_site site_;
  const std::string name_;
  names namespaces_;
  json_writer findings_;
  json_writer notes_;
  bool is_ready_ = true;
};

std::vector<cluster_peer_ptr> other_members(const cluster_context& cluster) {
  std::vector<cluster_peer_ptr> all;
  auto view = cluster.now();
  for (auto& x : view->members())
    if (auto peer = cluster.peers.find(x.address))
      all.push_back(std::move(peer));
  return all;
}

outcome standby_verdict(const std::vector<outcome>& reports) {
  if (auto failed = first_error(reports); !failed.ok())
    return failed;
  bool is_ready = !reports.empty();
  json_writer out;
  out.begin_object().key("sites").begin_array();
  for (auto& x : reports) {
    is_ready = is_ready && json_answer(x.text).root()["ready"].boolean() == true;
    out.raw(x.text);
  }
  return {ec::none, out.end_array().field("ready", is_ready).end_object().take()};
}

} // namespace

std::optional<reply> check_standby(http_call& c) {
  auto& node = c.env.context;
  bool is_alone =
    !node->cluster || !c.optional("node").empty() || (c.internal() && c.internal()->is_relayed);
  auto wanted = node->sites.settings.get()->followed;
  if (auto name = c.optional("name"); !name.empty()) {
    std::erase_if(wanted, [&](auto& x) { return x.name != name; });
    if (wanted.empty())
      throw refusal{own_error(404, sites::no_such_site(name))};
  }
  if (wanted.empty())
    return report_or_error(standby_verdict({}));
  auto tickets = joined_tickets(wanted.size(), [answer = c.later(report_or_error)](auto& all) {
    complete(answer, standby_verdict(all));
  });
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    auto check = std::make_shared<standby_check>(node, wanted[i]);
    ask_servers(node, wanted[i], check->target(), [=, answer = tickets[i]](auto& all) {
      if (!check->check_this_node(all) || is_alone)
        return complete(answer, check->report());
      auto finish = [check, answer](const std::vector<node_answer>& others) {
        check->check_other_nodes(others);
        complete(answer, check->report());
      };
      ask_peers(*node->cluster, other_members(*node->cluster),
                std::make_shared<read_survey>(check->question_to_nodes(), std::move(finish)));
    });
  }
  return std::nullopt;
}

} // namespace nacre
