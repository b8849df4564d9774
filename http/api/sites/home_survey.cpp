#include "http/api/sites/home_survey.hpp"

#include <atomic>

#include "actors/base/joined_tickets.hpp"
#include "actors/sites/feed_page.hpp"
#include "actors/sites/site_client.hpp"
#include "protocol/sites/mirror_step.hpp"

namespace nacre {

namespace {

class group_survey : public std::enable_shared_from_this<group_survey> {
public:
  group_survey(node_context_ptr node, followed_site site, std::shared_ptr<const mirror_state> homes,
               std::shared_ptr<group_comparisons> found, ticket_ptr done)
    : node_(std::move(node)),
      site_(std::move(site)),
      homes_(std::move(homes)),
      found_(std::move(found)),
      done_(std::move(done)) {
    for (auto& x : *found_)
      unasked_.insert(x.first);
  }

  /// Asks all servers, and goes on with the first one that answers.
  void ask() {
    if (unasked_.empty())
      return end();
    auto target = next_target();
    auto is_answered = std::make_shared<std::atomic<bool>>(false);
    auto self = shared_from_this();
    auto site = site_;
    auto servers = std::exchange(site.servers, {});
    auto tickets = joined_tickets(servers.size(), [self, is_answered](auto& all) {
      if (!*is_answered)
        self->fail(first_answer(all).text);
    });
    for (std::size_t i = 0; i < servers.size(); ++i) {
      site.servers = {servers[i]};
      ask_servers(node_, site, target,
                  [=, server = servers[i], failed = std::move(tickets[i])](auto& all) {
                    if (!all.front().ok())
                      return complete(failed, all.front());
                    if (!is_answered->exchange(true))
                      self->take(server, json_answer(all.front().text).root());
                  });
    }
  }

private:
  std::string next_target() {
    std::map<config_group, std::string> questions;
    request_room room;
    asked_.clear();
    for (auto& group : unasked_) {
      auto ours = node_->sites.listings.of(node_->configs.table, group);
      // The data of a mirror is that of its home.
      auto* known = homes_->setting_of(group);
      bool is_copy = known && !known->is_leaving() && known->home != site_.name;
      auto question = move_question(ours->digest, is_copy ? known->store : store_id(*node_));
      if (!room.take(group, question))
        break;
      questions[group] = std::move(question);
      asked_.emplace_back(group, std::move(ours));
    }
    return listing_target(questions, true);
  }

  void fail(const std::string& why) {
    for (auto& group : unasked_)
      (*found_)[group].problem = "can't read from " + site_.name + ": " + why;
    end();
  }

  /// Releases the ticket, because a silent server keeps this object for longer.
  void end() { complete(std::exchange(done_, nullptr)); }

  void take(const std::string& server, const json_value& answer) {
    site_.servers = {server};
    auto parts = answer["groups"].elements();
    if (parts.empty() || parts.size() > asked_.size())
      return fail("its answer is not a list of groups");
    for (std::size_t i = 0; i < parts.size(); ++i) {
      auto& [group, ours] = asked_[i];
      unasked_.erase(group);
      (*found_)[group] = compare(group, *ours, answer, parts[i]);
    }
    ask();
  }

  group_comparison compare(const config_group& group, const group_listing& ours,
                           const json_value& answer, const json_value& part) {
    if (auto problem = problem_of_group(part); !problem.empty())
      return {"can't read from " + site_.name + ": " + problem};
    group_comparison x{{},          answer["store"].text(), other_role(part),
                       ours.digest, ours.hashes.size(),     ours.hashes.size()};
    auto theirs = read_listing(part);
    if (!theirs)
      return x;
    if (group.is_whole_namespace()) {
      for (auto& name : new_groups(*homes_, group, *theirs))
        if (found_->size() <= 2 * mirrors_max
            && found_->try_emplace({group.namespace_id, name}).second)
          unasked_.insert({group.namespace_id, name});
      return x;
    }
    listing_differences differences(ours, *theirs);
    x.configs_there = theirs->hashes.size();
    x.only_there = listed_data_ids(std::move(differences.added));
    x.different = listed_data_ids(std::move(differences.replaced));
    x.only_here = listed_data_ids(std::move(differences.removed));
    if (auto* known = homes_->setting_of(group); x.role.is_home && (!known || known->is_leaving()))
      x.lost = listed_data_ids(lost_changes(entries_of(node_->configs.table, group),
                                            homes_->past_of(group), answer, part));
    return x;
  }

  const node_context_ptr node_;
  /// Has only one server once that has answered.
  followed_site site_;
  const std::shared_ptr<const mirror_state> homes_;
  const std::shared_ptr<group_comparisons> found_;
  ticket_ptr done_;
  std::set<config_group> unasked_;
  /// The groups of the last request, as they were here.
  std::vector<std::pair<config_group, std::shared_ptr<const group_listing>>> asked_;
};

} // namespace

listed_data_ids::listed_data_ids(std::vector<std::string> all)
  : count(all.size()), first(std::move(all)) {
  constexpr std::size_t listed_max = 100;
  first.resize(std::min(count, listed_max));
}

void survey_groups(const node_context_ptr& node, const followed_site& site,
                   std::shared_ptr<const mirror_state> homes,
                   std::shared_ptr<group_comparisons> found, ticket_ptr done) {
  std::make_shared<group_survey>(node, site, std::move(homes), std::move(found), std::move(done))
    ->ask();
}

} // namespace nacre
