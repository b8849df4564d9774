#pragma once

#include <boost/asio/io_context.hpp>

#include "actors/base/nacos_network.hpp"

namespace nacre {

/// Connects to Nacos clusters on one I/O thread.
class asio_nacos_network final : public nacos_network {
public:
  /// @param io must run as long as this object, and all clusters, exist
  explicit asio_nacos_network(boost::asio::io_context& io) : io_(io) {}

  std::shared_ptr<nacos_cluster> open(const bridge_link& settings) override;

private:
  boost::asio::io_context& io_;
};

} // namespace nacre
