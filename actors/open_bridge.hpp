#pragma once

#include <optional>
#include <string>

#include "actors/node_context.hpp"

/// A bridge passes on what anybody reads or writes in nacre, with its own login in Nacos. So it
/// opens a Nacos whose clients or admin API need a login, unless nacre's need one too. Any thread.
namespace nacre {

/// Whether the link has a login for Nacos, while an API of this node needs none.
bool may_open_nacos(const node_context& node, const bridge_link& link);

struct open_bridge {
  /// Whether Nacos is known to be opened, and no operator has allowed that.
  bool is_error = false;
  std::string what;
  std::string remedy;

  std::string text() const { return what + ". To close it, " + remedy; }
};

/// Describes the risk of a link for which `may_open_nacos` is true. Nothing if nacre needs a
/// login wherever Nacos does.
std::optional<open_bridge> describe_open_bridge(const node_context& node, nacos_login login);

/// The same for a running bridge.
std::optional<open_bridge> find_open_bridge(const node_context& node, const std::string& link);

} // namespace nacre
