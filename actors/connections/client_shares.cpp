#include "actors/connections/client_shares.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/distro_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

client_shares::client_shares(std::size_t own, std::vector<node_load> others)
  : own_(own), others_(std::move(others)) {
  for (auto& x : others_) {
    is_complete_ = is_complete_ && x.clients.has_value();
    x.clients = x.clients.value_or(0);
  }
}

std::size_t client_shares::surplus(std::size_t tolerance_percent) const {
  if (!is_complete_ || others_.empty())
    return 0;
  auto total = own_;
  for (auto& x : others_)
    total += *x.clients;
  auto nodes = others_.size() + 1;
  auto share = (total + nodes - 1) / nodes;
  return own_ * 100 > share * (100 + tolerance_percent) ? own_ - share : 0;
}

const node_load* client_shares::next() {
  auto least =
    std::ranges::min_element(others_, [](auto& a, auto& b) { return *a.clients < *b.clients; });
  if (least == others_.end())
    return nullptr;
  ++*least->clients;
  return &*least;
}

reset_connection request_to_move(const node_context& context, const connection& client,
                                 const std::string& address) {
  auto& sdk = client.info.client_version;
  bool falls_back = sdk.starts_with("Nacos-Java-Client") || sdk.starts_with("Nacre-CPP-Client");
  auto to = split_host_port(address);
  if (!to || !context.cluster || (!falls_back && holds(distro_rule::leave_choice_of_node)))
    return {};
  auto view = context.cluster->now();
  auto is_same_host = [&](const member& x) {
    auto other = split_host_port(x.address);
    return other && other->host == to->host;
  };
  if (std::ranges::count_if(view->members(), is_same_host) > 1)
    return {};
  return {std::string(to->host), std::to_string(to->port)};
}

} // namespace nacre
