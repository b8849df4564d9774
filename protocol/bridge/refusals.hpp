#pragma once

#include <optional>
#include <string>

#include "protocol/model/naming_rules.hpp"

namespace nacre {

/// Why nacre refuses something that Nacos has, with the remedy if the cause is one of the limits
/// that Nacos only has since 2.3. Nothing if nacre accepts it.
/// @param check returns the complaint for a `param_check`
template <class Check>
complaint refusal_with_remedy(const param_check& checks, Check check) {
  complaint why = check(checks);
  if (why && !check(param_check{.enabled = false}))
    *why += " To accept it, set nacos.core.param.check.enabled=false on each node of nacre";
  return why;
}

} // namespace nacre
