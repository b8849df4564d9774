#pragma once

#include <type_traits>
#include <vector>

#include "protocol/wire/replicated_command.hpp"

namespace nacre {

/// The publishes in a command, which may be const.
template <class Command>
auto published_by(Command& x) {
  using publish =
    std::conditional_t<std::is_const_v<Command>, const configs::publish, configs::publish>;
  std::vector<publish*> all;
  auto add = [&](auto& change) {
    if (auto* found = std::get_if<configs::publish>(&change))
      all.push_back(found);
  };
  auto review = std::get_if<replicated::change_review>(&x);
  if (auto draft = review ? std::get_if<reviews::submit_with_account>(&review->what) : nullptr)
    add(draft->what.what);
  if (auto draft = review ? std::get_if<reviews::submit>(&review->what) : nullptr)
    add(draft->what);
  if (auto change = std::get_if<replicated::change_config>(&x)) {
    add(change->what);
    if (auto* finish = std::get_if<configs::finish_rollout>(&change->what))
      all.push_back(finish);
  }
  if (auto imported = std::get_if<replicated::import_config>(&x))
    add(imported->what);
  if (auto release = std::get_if<replicated::change_release>(&x))
    for (auto& part : release->configs)
      add(part);
  if (auto copies = std::get_if<replicated::copy_configs>(&x))
    for (auto& part : copies->configs)
      add(part);
  return all;
}

} // namespace nacre
