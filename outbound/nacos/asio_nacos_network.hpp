#pragma once

#include <functional>
#include <string>
#include <utility>

#include <boost/asio/io_context.hpp>

#include "actors/base/nacos_network.hpp"

namespace nacre {

/// Connects to Nacos clusters on one I/O thread.
class asio_nacos_network final : public nacos_network {
public:
  /// @param io must run as long as this object, and all clusters, exist
  /// @param own_store returns the id of this cluster's store, or an empty string. Any thread
  asio_nacos_network(boost::asio::io_context& io, std::function<std::string()> own_store)
    : io_(io), own_store_(std::move(own_store)) {}

  std::shared_ptr<nacos_cluster> open(const bridge_link& settings) override;

private:
  boost::asio::io_context& io_;
  const std::function<std::string()> own_store_;
};

} // namespace nacre
