#include "grpc/xds/xds_server.hpp"

#include <algorithm>
#include <mutex>

#include "actors/access/remote_callers.hpp"
#include "actors/cluster/readiness.hpp"
#include "config/usable_descriptors.hpp"
#include "grpc/xds/xds_call.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// The TCP connection of an xDS client.
class xds_channel final : public connection_user {
public:
  xds_channel(caf::actor_system& system, node_context_ptr context,
              const http2_connection_ptr& connection)
    : system_(system),
      context_(std::move(context)),
      connection_(connection),
      address_(connection->address()) {}

  int route_of(std::string_view path) const override {
    if (path == "/envoy.service.discovery.v3.AggregatedDiscoveryService/StreamAggregatedResources")
      return aggregated_route;
    if (path == "/envoy.service.endpoint.v3.EndpointDiscoveryService/StreamEndpoints")
      return endpoints_route;
    return -1;
  }

  http2_call_ptr take_call(int route) override {
    std::erase_if(calls_, [](auto& x) { return !x->is_open(); });
    return calls_.emplace_back(std::make_shared<xds_call>(system_, context_, connection_.lock(),
                                                          static_cast<xds_route>(route)));
  }

  bool is_known() const override {
    return std::ranges::any_of(calls_, [](auto& x) { return x->is_open(); });
  }

  bool hold(std::size_t bytes) override {
    return context_->memory.bodies.resize(held_, address_, bytes);
  }

  void on_go_away() override {
    for (auto& x : std::exchange(calls_, {}))
      if (x->is_open())
        x->end({status_code::unavailable, "the node is stopping"});
  }

  void on_closed(connect_failure, const call_status&) override { calls_.clear(); }

private:
  caf::actor_system& system_;
  const node_context_ptr context_;
  const std::weak_ptr<http2_connection> connection_;
  const std::string address_;
  address_budget::share held_;
  std::vector<std::shared_ptr<xds_call>> calls_;
};

/// Pauses the port while the node refuses streams. Thread-safe.
class xds_port_switch {
public:
  /// @param node owns this object
  xds_port_switch(node_context& node, std::weak_ptr<tcp_listener> listener)
    : node_(node), listener_(std::move(listener)) {}

  void update() {
    auto& xds = node_.discovery.xds;
    std::lock_guard guard(lock_);
    bool has_started = why_not_serving(node_) == obstacle::none;
    bool refuses = why_no_xds_clients(node_) != obstacle::none;
    if (auto listener = listener_.lock(); listener && (refuses != is_paused_ || has_failed_)) {
      auto failure = listener->set_paused(refuses);
      if (!failure.empty() && !has_failed_)
        logs::api.error("discovery-port-failed xDS: {}; the node tries again", failure);
      is_paused_ = refuses;
      has_failed_ = !failure.empty();
      xds.failure.set(std::move(failure));
    }
    if (has_started)
      xds.is_opening = false;
  }

private:
  node_context& node_;
  const std::weak_ptr<tcp_listener> listener_;
  std::mutex lock_;
  bool is_paused_ = false;
  bool has_failed_ = false;
};

listen_options xds_listen_options(node_context& node) {
  auto& all = node.options;
  auto connections = with_refused(all.xds.streams_max);
  return {all.http.address_of_grpc(), all.xds.port, connections, connections,
          remote_caller_report_of(node)};
}

http2_limits xds_limits() {
  http2_limits x;
  x.compresses = false;
  x.keepalive_time = milliseconds(60'000);
  return x;
}

} // namespace

xds_server::xds_server(io_threads& threads, caf::actor_system& system,
                       const node_context_ptr& context)
  : context_(context),
    port_(threads, xds_listen_options(*context), xds_limits(), context->discovery.xds.port,
          tls_settings_of(context->options.xds),
          [&system, context](const http2_connection_ptr& connection) {
            // gRPC clients only try their next address if the connection itself fails.
            return why_no_xds_clients(*context) == obstacle::none
                     ? std::make_shared<xds_channel>(system, context, connection)
                     : nullptr;
          }) {}

void xds_server::start() {
  port_.start();
  auto& xds = context_->discovery.xds;
  auto port_switch = std::make_shared<xds_port_switch>(*context_, port_.listener());
  xds.is_opening = true;
  xds.port_updater.set([port_switch] { port_switch->update(); });
  port_switch->update();
}

} // namespace nacre
