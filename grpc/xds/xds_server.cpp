#include "grpc/xds/xds_server.hpp"

#include <algorithm>

#include "actors/distro/readiness.hpp"
#include "config/usable_descriptors.hpp"
#include "grpc/xds/xds_call.hpp"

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
    return std::any_of(calls_.begin(), calls_.end(), [](auto& x) { return x->is_open(); });
  }

  bool hold(std::size_t bytes) override {
    return context_->memory.bodies.resize(held_, address_, bytes);
  }

  void on_go_away() override {
    for (auto& x : std::exchange(calls_, {}))
      if (x->is_open())
        x->end({status_code::unavailable, "the node is stopping"});
  }

  void on_closed(bool, const call_status&) override { calls_.clear(); }

private:
  caf::actor_system& system_;
  const node_context_ptr context_;
  const std::weak_ptr<http2_connection> connection_;
  const std::string address_;
  address_budget::share held_;
  std::vector<std::shared_ptr<xds_call>> calls_;
};

listen_options xds_listen_options(const options& all) {
  auto connections = with_refused(all.xds.streams_max);
  return {all.http.address_of_grpc(), all.xds.port, connections, connections};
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
  : port_(threads, xds_listen_options(context->options), xds_limits(), context->discovery.xds.port,
          tls_settings_of(context->options.xds),
          [&system, context](const http2_connection_ptr& connection) {
            // gRPC clients only try their next address if the connection itself fails.
            return why_no_xds_clients(*context) == obstacle::none
                     ? std::make_shared<xds_channel>(system, context, connection)
                     : nullptr;
          }) {}

} // namespace nacre
