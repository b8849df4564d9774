#include "actors/sites/site_client.hpp"

#include "actors/base/joined_tickets.hpp"
#include "actors/sites/feed_page.hpp"
#include "config/visible_text.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Each refused login costs the other site a password check.
constexpr milliseconds pause_after_refusal{5'000};

std::string refusal_of_site(const followed_site& site, const json_value& body) {
  if (auto own = body["error"].string(); own && !body["message"])
    return shortened(*own, 300);
  if (site.username.empty())
    return "it requires a login. Run nacre sites allow there, and pass the user with --user";
  if (body["message"].string() == phrases::no_permission)
    return site.username + " has no permission there";
  return "it refuses the name or the password of " + site.username;
}

/// Why the answer of a site can't be used, for operators. Empty if it can.
std::string problem_of_answer(const node_context& node, const followed_site& site,
                              const server_response& x, const json_value& body) {
  if (site.ca_file.empty() && x.problem.contains("certificate verify failed"))
    return x.problem + ". Pass its CA certificate with --ca-file";
  if (!x.problem.empty())
    return x.problem;
  if (x.status == 401 || x.status == 403)
    return with_visible_characters(refusal_of_site(site, body));
  if (x.status == 404)
    return "it is not nacre (status 404)";
  if (x.status == 400 && !body.is_object())
    return "status 400. Specify its HTTP port. If it uses TLS, its address must start with "
           "https://";
  if (x.status != 200) {
    auto text = body["message"].string().value_or(body["error"].string().value_or(""));
    return "status " + std::to_string(x.status) + (text.empty() ? "" : ", ")
           + with_visible_characters(shortened(text, 300));
  }
  auto store = body["store"].string().value_or("");
  if (store.empty())
    return "its answer is not that of nacre";
  return store == store_id(node) ? "it is a node of this site" : "";
}

} // namespace

void ask_servers(const node_context_ptr& node, const followed_site& site, const std::string& target,
                 std::function<void(const std::vector<outcome>&)> done) {
  if (!node->sites.network)
    return done({{ec::unavailable, "this node has no network"}});
  auto tickets = joined_tickets(site.servers.size(), std::move(done));
  for (std::size_t i = 0; i < tickets.size(); ++i)
    node->sites.network->open(site)->get(i, target, [=, answer = tickets[i]](server_response got) {
      auto problem = problem_of_answer(*node, site, got, json_answer(got.body).root());
      complete(answer, problem.empty()
                         ? outcome{ec::none, std::move(got.body)}
                         : outcome{ec::unavailable, site.servers[i] + ": " + problem});
    });
}

outcome first_answer(const std::vector<outcome>& all) {
  std::string problems;
  for (auto& x : all) {
    if (x.ok())
      return x;
    problems += (problems.empty() ? "" : "; ") + x.text;
  }
  return {ec::unavailable, problems};
}

site_client::site_client(node_context_ptr node, followed_site site,
                         site_reader_actor::pointer owner, std::uint64_t number)
  : node_(std::move(node)),
    site_(std::move(site)),
    owner_(owner),
    number_(number),
    link_(node_->sites.network->open(site_)),
    other_(node_->run_id % site_.servers.size()) {} // spreads the followers over the servers

std::optional<steady_time> site_client::due() const {
  return on_response_ || on_result_ ? std::nullopt : std::optional(due_);
}

void site_client::pause(milliseconds span) { due_ = node_->clock.steady() + span; }

/// The cursor only holds for the last good server, so that is tried twice, and between all others.
std::size_t site_client::next_server() {
  if (good_ && (failures_ < 2 || failures_ % 2 == 1))
    return *good_;
  auto count = site_.servers.size();
  other_ = (other_ + 1) % count;
  if (other_ == good_)
    other_ = (other_ + 1) % count;
  return other_;
}

void site_client::get(std::string target, reader use) {
  auto server = next_server();
  link_->get(server, std::move(target),
             expect([this, server, use = std::move(use)](auto& x) { finish(server, x, use); }));
}

void site_client::finish(std::size_t server, const server_response& x, const reader& use) {
  received_bytes_ += x.received_bytes;
  json_answer body(x.body);
  problem_ = problem_of_answer(*node_, site_, x, body.root());
  if (problem_.empty())
    problem_ = use(body.root());
  if (problem_.empty()) {
    good_ = server;
    failures_ = 0;
    return;
  }
  problem_.insert(0, site_.servers[server] + ": ");
  ++failures_;
  // After a timeout, the pause has already passed.
  due_ = asked_at_ + (x.status == 403 ? pause_after_refusal : node_->options.sites.interval);
}

std::function<void(server_response)>
site_client::expect(std::function<void(const server_response&)> use) {
  on_response_ = std::move(use);
  asked_at_ = node_->clock.steady();
  return [to = caf::actor_cast<site_reader_actor>(owner_), number = number_](server_response x) {
    caf::anon_send(to, site_answered{number, std::move(x)});
  };
}

void site_client::propose(std::vector<replicated::command> all,
                          std::function<void(const outcome&)> done) {
  on_result_ = std::move(done);
  auto tickets = joined_tickets(all.size(), [to = caf::actor_cast<site_reader_actor>(owner_),
                                             number = number_](const std::vector<outcome>& x) {
    caf::anon_send(to, site_changes_finished{number, first_error(x)});
  });
  for (std::size_t i = 0; i < all.size(); ++i)
    send_change(*node_, {std::move(all[i]), user_of_site(site_.name) + '@' + site_.name,
                         std::move(tickets[i])});
}

void site_client::take(const site_answered& msg) {
  if (msg.client == number_)
    std::exchange(on_response_, nullptr)(msg.response);
}

void site_client::take(const site_changes_finished& msg) {
  if (msg.client == number_)
    std::exchange(on_result_, nullptr)(msg.result);
}

} // namespace nacre
