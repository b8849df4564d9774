#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "actors/base/nacos_network.hpp"
#include "net/http_client.hpp"

namespace nacre {

/// Sends a request with the login of the bridge. `done` is called on the I/O thread, but never
/// inside this function.
using send_query = std::function<void(http_query query, std::chrono::milliseconds patience,
                                      std::function<void(nacos_page)> done)>;

/// Opens a session with a server without gRPC, or whose gRPC can't register several instances at
/// once. Call this on the thread of `io`.
/// @param server its address, for errors
std::shared_ptr<nacos_connection> open_http_connection(boost::asio::io_context& io,
                                                       const std::string& server, send_query send,
                                                       std::shared_ptr<nacos_listener> listener);

} // namespace nacre
