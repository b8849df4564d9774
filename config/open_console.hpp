#pragma once

#include <string_view>

#include "config/options.hpp"

namespace nacre {

/// Whether the settings were written for the image of Nacos 3, and rely on its default that the
/// console needs a login. That image doesn't start without these three secrets.
inline bool has_open_console(const options& x) {
  return x.http.console_port != 0 && !x.access.enabled && !x.access.console_enabled.has_value()
         && !x.access.token_key.empty() && !x.cluster.identity_key.empty()
         && !x.cluster.identity_value.empty();
}

inline constexpr std::string_view open_console_text =
  "its console needs no login, unlike that of Nacos 3 with the same settings";

inline constexpr std::string_view open_console_remedy =
  "set NACOS_AUTH_CONSOLE_ENABLE and NACOS_AUTH_ADMIN_ENABLE to true, and run nacre password "
  "nacos. To keep it open, set NACOS_AUTH_CONSOLE_ENABLE to false";

} // namespace nacre
