#include "actors/sites/service_poll.hpp"

#include <algorithm>

#include "actors/sites/feed_page.hpp"
#include "actors/surveys/read_survey.hpp"
#include "logging/logs.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t cursor_bytes_max = 256;
constexpr unsigned fresh_answers_max = 3;
constexpr milliseconds neighbours_interval{5'000};

} // namespace

std::string feed_target(const std::vector<std::string>& patterns, std::string_view cursor) {
  auto target = std::string(service_feed_path) + "?cursor=" + url_encoded(cursor);
  for (auto& x : patterns)
    target += "&match=" + url_encoded(x);
  return target;
}

service_poll::service_poll(const node_context_ptr& node, const followed_site& site,
                           site_reader_actor::pointer owner, std::uint64_t& last_number,
                           site_status status)
  : client(node, site, owner, ++last_number),
    lists(node, site, owner),
    node_(node),
    status_(std::move(status)),
    survey_number_(++last_number) {
  // `client` tries the servers in turn, which takes too long for a node that isn't serving yet.
  if (node->sites.is_loading && !site.patterns.empty())
    ask_servers(
      node, site, feed_target({}, {}),
      [to = caf::actor_cast<site_reader_actor>(owner), number = survey_number_](auto& all) {
        auto first = first_answer(all);
        caf::anon_send(to, site_answered{number, {first.ok() ? "" : first.text}});
      });
}

void service_poll::take(const site_answered& msg) {
  if (msg.client == survey_number_)
    is_unreachable_ = !msg.response.problem.empty();
  client.take(msg);
}

void service_poll::step(steady_time now) {
  if (client.failures() > 0)
    status_.age.note_failure(client.asked_at());
  status_.age.update(now);
  status_.received_bytes += client.take_received_bytes();
  status_.lacks_services = lists.lacks_services();
  status_.server = client.server();
  status_.problem = client.problem();
  if (status_.problem.empty() && fresh_answers_ > fresh_answers_max)
    status_.problem = "each answer starts again, as if it came from another node. Specify the "
                      "nodes instead of a load balancer, or let it balance by connection";
  log_state();
  lists.release_waiting();
  if (!client.is_due(now))
    return;
  choose_neighbours(now);
  if (!neighbours_.empty())
    return ask_neighbour();
  client.get(feed_target(client.site().patterns, cursor_),
             [this](const json_value& x) { return take_answer(x); });
}

bool service_poll::is_settled() const {
  bool has_asked_neighbours =
    !node_->cluster || (neighbours_chosen_ != never && neighbours_.empty());
  bool has_failed = is_unreachable_ || client.failures() >= client.site().servers.size();
  return client.site().patterns.empty() || status_.age.is_loaded()
         || (has_failed && has_asked_neighbours);
}

std::string service_poll::take_answer(const json_value& x) {
  auto cursor = x["cursor"].string().value_or("");
  bool is_fresh = x["fresh"].boolean() == true;
  if (!x["services"].is_array() || !x["more"].boolean() || cursor.size() > cursor_bytes_max
      || (cursor_.empty() && !is_fresh))
    return "its answer is not a list of services";
  lists.take_page(x);
  cursor_ = cursor;
  fresh_answers_ = is_fresh ? fresh_answers_ + 1 : 0;
  status_.store = shortened(x["store"].string().value_or(""), cursor_bytes_max);
  status_.says_evacuated = x["evacuated"].boolean() == true;
  bool has_more = x["more"].boolean() == true;
  auto now = node_->clock.steady();
  status_.age.note_answer(now);
  if (!has_more)
    status_.age.note_complete(client.asked_at(), now, lists.keeps_old_lists());
  if (!has_more || fresh_answers_ > fresh_answers_max)
    client.pause(node_->options.sites.interval);
  return {};
}

void service_poll::log_state() {
  bool is_stale = status_.age.freshness() == site_freshness::stale;
  if (std::exchange(is_reported_stale_, is_stale) == is_stale)
    return;
  if (is_stale)
    logs::sites.warn("site-stale {}: {}", status_.name,
                     status_.problem.empty() ? no_answer_in_time : status_.problem);
  else
    logs::sites.info("site-current {}", status_.name);
}

// --- neighbours ---

void service_poll::choose_neighbours(steady_time now) {
  if (!node_->cluster || status_.age.is_loaded() || client.failures() == 0 || !neighbours_.empty()
      || now - neighbours_chosen_ < neighbours_interval)
    return;
  neighbours_chosen_ = now;
  neighbours_ = node_->cluster->peers.all();
}

void service_poll::ask_neighbour() {
  read_query query{0,
                   "GET",
                   std::string(held_lists_path),
                   "site=" + url_encoded(status_.name)
                     + "&cursor=" + url_encoded(neighbour_cursor_),
                   {{}, true, node_->own_ip}};
  auto done = client.expect([this](const server_response& x) { take_from_neighbour(x); });
  auto pass_on = [done = std::move(done)](std::vector<node_answer> all) {
    done({all.front().missing, all.front().answer.status, std::move(all.front().answer.body)});
  };
  ask_peers(*node_->cluster, {neighbours_.back()},
            std::make_shared<read_survey>(query, std::move(pass_on)));
}

void service_poll::take_from_neighbour(const server_response& x) {
  json_answer document(x.body);
  auto answer = document.root();
  if (!x.problem.empty() || answer["loaded"].boolean() != true) {
    neighbours_.pop_back();
    neighbour_cursor_.clear();
    return;
  }
  if (neighbour_cursor_.empty())
    neighbour_as_of_ = client.asked_at() - milliseconds(answer["ageMs"].integer());
  cursor_.clear(); // it belongs to the lists that these replace
  lists.take_page(answer);
  neighbour_cursor_ = answer["cursor"].string().value_or("");
  if (answer["more"].boolean() == true)
    return;
  status_.says_evacuated = answer["evacuated"].boolean() == true;
  status_.age.note_complete(neighbour_as_of_, node_->clock.steady());
  if (answer["stale"].boolean() == true)
    status_.age.note_stale(node_->clock.steady());
  logs::sites.info("site-taken-over {}: it can't be reached, so its lists come from {}",
                   status_.name, neighbours_.back()->address);
  neighbours_.clear();
}

} // namespace nacre
