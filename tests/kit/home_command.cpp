#include "tests/kit/home_command.hpp"

#include <algorithm>

namespace nacre::test {

namespace {

constexpr std::int64_t patience_ms = 20'000;

std::string text_in(const json_value& x, std::string_view key) {
  return x[key].scalar_text().value_or("");
}

bool loses_changes(const json_value& group) { return group["lost"]["count"].number() > 0.0; }

} // namespace

home_command::home_command(simulated_sites& world, std::size_t node, std::string home,
                           config_group group, bool may_drop)
  : world_(world),
    node_(node),
    home_(std::move(home)),
    group_(std::move(group)),
    may_drop_(may_drop),
    began_ms_(world.now_ms()) {}

home_command::state home_command::step() {
  auto waited_ms = world_.now_ms() - began_ms_;
  if (!world_.ready(node_) || waited_ms > patience_ms)
    return state::failed;
  if (answer_ && !*answer_)
    return state::running;
  if (auto got = std::exchange(answer_, nullptr)) {
    if ((*got)->status != 200)
      return state::failed;
    if (!changes_.empty())
      changes_.pop_front();
    else if (auto next = take_preview(json_document((*got)->text).root()); next != state::running)
      return next;
    // Other things happen between two requests.
    return has_changed_ && changes_.empty() && home_ == this_site ? state::done : state::running;
  }
  answer_ = std::make_shared<std::optional<simulated_sites::response>>();
  auto preview = "/preview" + parameters(group_.group) + "&waitedMs=" + std::to_string(waited_ms);
  world_.handle(node_, changes_.empty() ? http_method::get : http_method::post,
                "/nacre/admin/sites/home" + (changes_.empty() ? preview : changes_.front()),
                [to = answer_](simulated_sites::response x) { *to = std::move(x); });
  return state::running;
}

std::string home_command::parameters(std::string_view group) const {
  return "?home=" + home_ + "&namespaceId=" + group_.namespace_id
         + "&groupName=" + std::string(group);
}

void home_command::queue_change(const json_value& group, bool keeps_changes) {
  changes_.push_back(parameters(text_in(group, "groupName")) + "&store=" + text_in(group, "store")
                     + "&seenAt=" + text_in(group, "seenAt")
                     + "&keepsChanges=" + (keeps_changes ? "true" : "false"));
}

home_command::state home_command::take_preview(const json_value& preview) {
  auto groups = preview["groups"].elements();
  if (!has_changed_ && world_.now_ms() - began_ms_ < patience_ms / 4
      && std::ranges::any_of(groups, [](auto& x) { return x["endsLastMove"].boolean() == true; }))
    return state::running;
  if (!may_drop_ && std::ranges::any_of(groups, [](auto& x) {
        return loses_changes(x) || !text_in(x, "refusal").empty();
      }))
    return state::refused;
  bool is_ready =
    std::ranges::none_of(groups, [](auto& x) { return x["isReady"].boolean() == false; });
  if (!has_changed_) {
    has_changed_ = home_ != this_site || is_ready || may_drop_;
    for (auto& x : groups)
      if (has_changed_ && x["needsOwnRequest"].boolean() == true)
        queue_change(x, x["keepsChanges"].boolean() == true);
    return state::running;
  }
  if (std::ranges::any_of(groups, [&](auto& x) { return text_in(x, "home") != home_; }))
    return state::failed;
  for (auto& x : groups)
    if (loses_changes(x))
      queue_change(x, false);
  return is_ready && changes_.empty() ? state::done : state::running;
}

} // namespace nacre::test
