// The effects of `replicated::change_sites` and `replicated::copy_configs`.
#include "actors/store/replicated_state.hpp"

namespace nacre {

outcome replicated_state::apply_sites(const sites::change& x, const replicated::request& from,
                                      std::uint64_t index, applied& out) {
  auto settings = std::make_shared<site_state>(*sites_);
  auto homes = std::make_shared<mirror_state>(*mirrors_);
  if (auto why =
        sites::apply(*settings, *homes, x, {configs_, *reviews_, from.by, from.at_ms, index}))
    return {ec::illegal_value, std::move(*why)};
  mirrors_ = std::move(homes);
  out.change = replicated::mirrors_changed{mirrors_};
  // New settings make all services with foreign lists choose again.
  if (!sites::is_about_homes(x)) {
    sites_ = std::move(settings);
    out.steps.emplace_back(replicated::sites_changed{sites_});
  }
  return {};
}

outcome replicated_state::apply_copies(replicated::copy_configs x, const replicated::request& from,
                                       std::uint64_t index, applied& out) {
  bool is_complete = true; // first, so that a refusal leaves no upload behind
  for (auto& part : x.configs)
    if (auto* publish = std::get_if<configs::publish>(&part))
      is_complete = configs::take_upload(configs_, *publish) && is_complete;
  if (!is_complete)
    return {ec::unavailable, "a part of the content is missing, try again"};
  if (auto* known = mirrors_->find(x.group);
      !known || known->counter != x.counter || known->is_leaving())
    return {ec::config_conflict, x.group.text() + " has changed since its home was read"};
  auto next = std::make_shared<mirror_state>(*mirrors_);
  auto& target = next->mirrors[x.group];
  target.counter = index;
  if (x.home_change < target.home_change) {
    target.store.clear();
    x.configs.clear();
  } else {
    target.home_change = x.home_change;
  }
  for (auto& part : x.configs) {
    auto* publish = std::get_if<configs::publish>(&part);
    auto result = publish ? configs::apply_copy(configs_, std::move(*publish), from.at_ms)
                          : configs::apply(configs_, as_config_change(std::move(part)), from.at_ms);
    if (auto* changed = std::get_if<configs::effect>(&result.effect))
      out.steps.emplace_back(std::move(*changed));
  }
  mirrors_ = std::move(next);
  out.change = replicated::mirrors_changed{mirrors_};
  return {};
}

} // namespace nacre
