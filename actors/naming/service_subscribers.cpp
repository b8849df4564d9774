// The part of `service` that answers subscribers, and gives them their first push.
#include <algorithm>
#include <utility>

#include "actors/cluster/warm_up.hpp"
#include "actors/naming/service.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// Maximum time for which a subscriber's first list is held back. SDKs wait 3 s for a response.
constexpr auto first_list_patience = 2s;

/// Most providers return within this part of the warm-up. Later, waiting would only slow down the
/// start of applications.
constexpr auto quick_return = 10s;

} // namespace

/// A subscriber gets the list in the response, and again in a push after the merge window. The
/// second list corrects an SDK that stored the response after a newer push.
void service_state::on(const client_subscribe_service& msg) {
  auto& lease = msg.who->lease;
  bool is_new = !table->subscribers().find(lease->client);
  // SDKs for gRPC drop a list that is not newer than theirs, which may be from another server.
  bool needs_new_time = is_new && lease->client.kind == client_kind::connection;
  if (table->subscribe(msg.who)) {
    if (needs_new_time)
      table->show_as_of(context->next_ref_time());
    if (is_new)
      remember(change_kind::subscribed, {}, lease);
    if (!rebuild)
      publish_view();
    self->delayed_send(self, context->options.push.merge_window,
                       first_push_due{lease, needs_new_time});
  }
  if (!msg.answer || !waits_for_first_list(*msg.who))
    return answer_with_list(msg.answer);
  self->delayed_send(self, first_list_patience, release_first_lists{});
  first_lists.emplace_back(context->clock.steady() + first_list_patience, msg.answer);
}

void service_state::on(const first_push_due& msg) {
  if (rebuild) // a rebuilt service pushes to all
    return;
  if (!shares_renderings())
    return push_first({&msg, 1}, false);
  sharing->pushes.push_back(msg);
  render_when_due();
}

void service_state::push_first(std::span<const first_push_due> due, bool names_view) {
  auto subscriber_of = [this](const first_push_due& x) {
    auto known = table->subscribers().find(x.lease->client);
    return known && (*known)->lease == x.lease ? *known : nullptr;
  };
  if (std::ranges::any_of(due, [&](auto& x) { return x.needs_new_time && subscriber_of(x); })) {
    table->show_as_of(context->next_ref_time());
    publish_view();
  }
  auto view = names_view ? context->naming.directory.find(table->key()->view()) : nullptr;
  for (auto& x : due)
    if (auto who = subscriber_of(x))
      self->send(context->push.engine.get(), service_subscribed{std::move(who), view});
}

void service_state::on(const client_unsubscribe_service& msg) {
  auto known = table->subscribers().find(msg.lease->client);
  if (!known || (*known)->lease != msg.lease)
    return answer_with_list(msg.answer);
  table->unsubscribe(msg.lease->client);
  remember(change_kind::unsubscribed, msg.cause, msg.lease);
  if (!rebuild)
    publish_view();
  answer_with_list(msg.answer);
  note_use();
}

// --- long lists ---

bool service_state::shares_renderings() {
  if (!sharing && table->has_long_list())
    sharing = std::make_unique<shared_rendering>();
  return sharing != nullptr;
}

void service_state::answer_with_list(const ticket_ptr& answer) {
  if (!answer || rebuild || !shares_renderings())
    return complete_when_rebuilt(answer);
  sharing->answers.push_back(answer);
  render_when_due();
}

void service_state::render_when_due() {
  if (sharing->answers.size() + sharing->pushes.size() > 1)
    return; // the first one has set the timer
  auto delay = sharing->not_before - context->clock.steady();
  if (delay > 0ms && sharing->revision != table->revision() && table->subscribers().size() > 1)
    self->delayed_send(self, delay, rendering_due{});
  else
    on(rendering_due{});
}

void service_state::on(const rendering_due&) {
  auto view = context->naming.directory.find(table->key()->view());
  if (!sharing || !view)
    return;
  view->lists.get(); // only then do later views of this revision share its lists
  for (auto& answer : std::exchange(sharing->answers, {}))
    complete(answer);
  push_first(std::exchange(sharing->pushes, {}), true);
  if (!table->has_long_list())
    sharing = nullptr;
  else if (std::exchange(sharing->revision, view->revision) != view->revision)
    sharing->not_before = context->clock.steady() + view->rendering_pause();
}

// --- while the node warms up ---

bool service_state::awaits_providers() const {
  auto key = table->key()->view();
  return is_awaited(*context, key, context->naming.directory.find(key).get());
}

bool service_state::waits_for_first_list(const subscriber& who) const {
  if (rebuild || !awaits_providers())
    return false;
  auto* caller = find_warm_up_caller(who.as_caller());
  auto began = context->warm_up.began.load();
  return caller && caller->waits_for_first_list
         && (began == never || context->clock.steady() - began < quick_return);
}

void service_state::on(const release_first_lists&) {
  auto now = context->clock.steady();
  // The timer has another clock, and may be a little early.
  auto end = std::ranges::find_if(
    first_lists, [&](auto& x) { return x.first > now + 100ms && awaits_providers(); });
  for (auto i = first_lists.begin(); i != end; ++i)
    complete(i->second);
  first_lists.erase(first_lists.begin(), end);
}

} // namespace nacre
