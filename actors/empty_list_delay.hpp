#pragma once

#include <algorithm>
#include <string_view>

#include "actors/node_context.hpp"

namespace nacre {

/// How much longer the push of a list must wait, because the list has just become empty. Dubbo and
/// others change an instance by removing it and registering it again.
inline milliseconds empty_list_delay(const node_context& node, const service_view& service,
                                     std::string_view clusters) {
  constexpr milliseconds none{0};
  auto since = service.empty_since(clusters);
  return since ? std::max(*since + node.options.push.merge_window - node.next_ref_time(), none)
               : none;
}

} // namespace nacre
