#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/base/refusal_counter.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/address_budget.hpp"
#include "actors/tables/host_names.hpp"
#include "actors/xds_table.hpp"
#include "config/network_list.hpp"
#include "protocol/discovery/istio_ports.hpp"
#include "protocol/log_limiter.hpp"
#include "protocol/port_counters.hpp"

namespace nacre {

/// DNS and xDS.
struct discovery_part {
  /// @param memory_bytes_max the limit of the process
  discovery_part(const options& opts, std::size_t memory_bytes_max);

  /// Why this client gets no answers, with the option to change. Empty if it gets them. Logs a
  /// refusal. @param protocol for the log
  std::string_view refusal_of(const ip_address& client, std::string_view protocol, steady_time now);

  /// The xDS clients that get the instances of a service.
  std::vector<xds_client_ptr> subscribers_of(const service_ref& service) const;

  host_names names;
  const network_list allowed_networks;
  const istio_rules istio;
  log_limiter logged{64};

  struct {
    /// By `dns_code`.
    std::array<std::atomic<std::uint64_t>, 17> responses{};
    /// Responses with only a part of a list.
    std::atomic<std::uint64_t> cut_udp{0};
    std::atomic<std::uint64_t> cut_tcp{0};
    std::atomic<std::size_t> connections{0};
    /// TCP connections beyond the limit.
    refusal_counter refused;
    /// Why the port could not be opened. Empty if it is open, or off.
    cell<std::string> failure;
  } dns;

  struct xds_members {
    explicit xds_members(std::size_t name_bytes_max);

    /// Opens or closes the port, if the state of the node has changed. Any thread.
    void update_port() const { port_updater.get()(); }

    xds_table streams;
    cell<xds_catalog_actor> catalog;
    /// The memory for the names that streams request.
    address_budget names;
    port_counters port;
    std::atomic<std::uint64_t> responses{0};
    std::atomic<std::uint64_t> rejections{0};
    refusal_counter refused;
    /// Why the port could not be opened. Empty if it is open, or off.
    cell<std::string> failure;
    cell<std::function<void()>> port_updater{[] {}};
    /// The port is still closed after the start, so the node is not ready.
    std::atomic<bool> is_opening{false};
    /// The services with instances that Istio doesn't get. Empty unless Istio is connected.
    cell<std::vector<service_ref>> left_out;
  } xds;
};

} // namespace nacre
