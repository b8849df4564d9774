#pragma once

/// The codes in the answers of a server. Nacos has them in `ResponseCode`, `NacosException`,
/// `NamingResponseCode` and `ConfigQueryResponse`.
namespace nacre::sdk::nacos_code {

constexpr int success = 200;
constexpr int server_is_starting = 300;
/// Only in the answer to a query of a configuration.
constexpr int config_is_missing = 300;
constexpr int connection_is_unregistered = 301;
constexpr int has_no_handler = 302;
constexpr int invalid_request = 400;
constexpr int internal_error = 500;
/// The server does not know the instance, for example because it was restarted.
constexpr int instance_is_unknown = 20404;

} // namespace nacre::sdk::nacos_code
