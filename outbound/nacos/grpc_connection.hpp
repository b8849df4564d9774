#pragma once

#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "actors/base/nacos_network.hpp"
#include "net/tls/tls_settings.hpp"
#include "protocol/bridge/server_url.hpp"

namespace nacre {

/// Opens a gRPC connection to a Nacos server.
/// @param io its thread runs everything. Must run until the connection is destroyed
/// @param token returns the current login, or an empty text. Called on that thread
std::shared_ptr<nacos_connection>
open_grpc_connection(boost::asio::io_context& io, const server_url& to, const tls_settings& tls,
                     std::function<std::string()> token, std::shared_ptr<nacos_listener> listener);

} // namespace nacre
