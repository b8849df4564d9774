#include "actors/sites/site_follower.hpp"

#include <algorithm>

#include "actors/base/countdown.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Ages also grow while all requests are under way.
constexpr milliseconds age_check_interval{500};

/// A starting node serves its clients after this time, whatever it has of other sites.
constexpr milliseconds loading_max{120'000};

} // namespace

void site_follower_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  on(sites_changed{});
}

void site_follower_state::on(const sites_changed& msg) {
  auto before = context->sites.table.view.get();
  settings = context->sites.network ? context->sites.settings.get() : before->settings;
  has_ended_loading = false;
  auto done = std::make_shared<countdown>([answer = msg.answer] { complete(answer); });
  for (auto& x : before->sites)
    if (!settings->find(x.name)) {
      list_keeper(context, {x.name, {}}, self).filter_again(done); // no pattern matches
      polls.erase(x.name);
    }
  for (auto& site : settings->followed) {
    auto& poll = polls[site.name];
    if (poll && poll->client.site() == site)
      continue;
    auto* known = before->find(site.name);
    poll = std::make_unique<service_poll>(
      context, site, self, last_client,
      known ? *known : site_status{site.name, site_age(context->clock.steady())});
    poll->lists.filter_again(done);
  }
  publish_view();
  for (auto& [site, poll] : polls)
    poll->lists.notify_all(done);
  run();
}

void site_follower_state::on(const site_answered& msg) {
  for (auto& [site, poll] : polls)
    poll->take(msg);
  run();
}

void site_follower_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    run();
}

void site_follower_state::run() {
  auto now = context->clock.steady();
  auto next = now + age_check_interval;
  for (auto& [site, poll] : polls) {
    poll->step(now);
    next = std::min(next, poll->client.due().value_or(next));
  }
  auto before = context->sites.table.view.get();
  publish_view();
  auto after = context->sites.table.view.get();
  for (auto& x : after->sites)
    if (after->state_of(x) != before->state_of(*before->find(x.name)))
      polls.at(x.name)->lists.notify_all(nullptr);
  end_loading(now);
  if (!polls.empty())
    timer.set(self, next, now);
}

void site_follower_state::publish_view() {
  site_view view{settings};
  for (auto& site : settings->followed)
    view.sites.push_back(polls.at(site.name)->status());
  context->sites.table.view.set(std::make_shared<const site_view>(std::move(view)));
}

void site_follower_state::end_loading(steady_time now) {
  // The flag is set after the settings, which may be newer than those of this actor.
  if (has_ended_loading || !context->sites.is_loading || settings != context->sites.settings.get())
    return;
  if (now - context->started.load() < loading_max
      && !std::ranges::all_of(polls, [](auto& x) { return x.second->is_settled(); }))
    return;
  has_ended_loading = true;
  auto done = std::make_shared<countdown>([node = context] { node->sites.is_loading = false; });
  for (auto& [site, poll] : polls)
    poll->lists.notify_all(done);
}

std::string site_follower_state::summary() const {
  auto stale = std::ranges::count_if(
    polls, [](auto& x) { return x.second->status().age.freshness() == site_freshness::stale; });
  return counted(polls.size(), "site") + ", " + std::to_string(stale) + " stale";
}

void site_follower_state::details(json_writer& out) const {
  out.key("sites").begin_array();
  for (auto& [site, poll] : polls)
    out.begin_object()
      .field("name", site)
      .field("ageMs", to_ms(poll->status().age.at(context->clock.steady())))
      .field("requestUnderWay", !poll->client.due())
      .field("failures", poll->client.failures())
      .end_object();
  out.end_array();
}

site_follower_actor::behavior_type
site_follower(site_follower_actor::stateful_pointer<site_follower_state> self,
              node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
