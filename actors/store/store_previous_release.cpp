// Writes while a member runs 0.2.0, whose log entries name no versions and change one thing each.
#include "actors/base/joined_tickets.hpp"
#include "actors/store/replaced_versions.hpp"
#include "actors/store/store.hpp"
#include "protocol/configs/config_rules.hpp"

namespace nacre {

namespace {

/// Adds the conditions that 0.2.0 has, which cover the content of a configuration.
void pin_content(const config_state& all, replicated::command& x) {
  if (auto* release = std::get_if<replicated::change_release>(&x))
    for (auto& part : release->configs)
      release->reads.push_back({key_of(part), md5_of_version(all.find(key_of(part)), {})});
  auto* direct = std::get_if<replicated::change_config>(&x);
  if (auto* publish = direct ? std::get_if<configs::publish>(&direct->what) : nullptr;
      publish && publish->only_if == configs::publish::condition::none) {
    publish->expected_md5 =
      md5_of_version(all.find(publish->key), publish->gray == rollout_name ? "" : publish->gray);
    publish->only_if = configs::publish::condition::same_md5;
  }
}

} // namespace

bool store_state::prepare_for_previous_release(propose& msg) {
  if (!std::exchange(msg.is_confirmed, true)) {
    auto again = [store = context->store.raft.get(),
                  x = std::make_shared<propose>(std::move(msg))](const outcome& read) {
      if (read.ok())
        caf::anon_send(store, std::move(*x));
      else
        complete(x->answer, read);
    };
    confirm_reads read{ticket_for(std::move(again))};
    on(read);
    return false;
  }
  if (!msg.if_version.empty() && !versions_for(state, msg.what).allows(msg.if_version)) {
    complete(msg.answer, {ec::version_conflict, version_conflict_text});
    return false;
  }
  auto* role = std::get_if<replicated::change_role>(&msg.what);
  if (!role) {
    pin_content(state.configs(), msg.what);
    return true;
  }
  auto steps = access::steps_of(state.access(), role->what);
  auto trial = state.access();
  for (auto& x : steps)
    if (auto complaint = access::apply(trial, x, 0)) {
      complete(msg.answer, {ec::illegal_value, std::move(*complaint)});
      return false;
    }
  auto tickets = joined_tickets(
    steps.size(), [answer = msg.answer](auto& results) { complete(answer, first_error(results)); });
  for (std::size_t i = 0; i < steps.size(); ++i) {
    propose step{replicated::change_access{std::move(steps[i])}, msg.by, std::move(tickets[i])};
    on(step);
  }
  return false;
}

} // namespace nacre
