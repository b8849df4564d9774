#pragma once

#include "actors/store/replicated_state.hpp"

namespace nacre {

/// Calls `use` with each change of a configuration that a command has made.
template <class Use>
void for_each_config_effect(const replicated_state::applied& x, Use use) {
  if (x.change) {
    if (auto* change = std::get_if<configs::effect>(&*x.change))
      use(*change);
    auto* review = std::get_if<replicated::reviews_changed>(&*x.change);
    if (review && review->published)
      use(*review->published);
  }
  for (auto& step : x.steps)
    if (auto* change = std::get_if<configs::effect>(&step))
      use(*change);
}

} // namespace nacre
