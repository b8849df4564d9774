#include "api/make_host.hpp"

#include <algorithm>

#include "api/thread_host.hpp"
#include "io/server_address.hpp"
#include "protocol/text/text.hpp"
#include "testing/memory_host.hpp"

namespace nacre::sdk {

/// `/nacos`, or empty. Java's client accepts it with and without slashes.
static std::string context_path_of(std::string_view text) {
  std::string path;
  for (auto part : split(trim(text), '/'))
    if (!part.empty())
      path.append("/").append(part);
  return path;
}

/// People copy addresses from their browser. A URL with another path is a list of servers.
static std::string without_context_path(std::string_view server, const std::string& context_path) {
  auto parsed = parse_server_address(server);
  if (!parsed || parsed->path.empty() || context_path_of(parsed->path) != context_path)
    return std::string(server);
  // The default port depends on the path, so the result names the port.
  auto scheme = parsed->scheme == server_address::scheme::https  ? "https://"
                : parsed->scheme == server_address::scheme::http ? "http://"
                                                                 : "";
  return scheme + parsed->text();
}

static connection_options connection_options_of(const option_values& x) {
  connection_options result;
  result.context_path = context_path_of(x.context_path);
  // Java's client reads the list of servers from this address.
  auto servers = x.endpoint.empty() ? x.servers
                                    : "http://" + x.endpoint + ":" + x.endpoint_port
                                        + result.context_path + "/serverlist";
  std::replace(servers.begin(), servers.end(), ';', ',');
  for (auto server : split(servers, ','))
    if (!is_blank(server))
      result.servers.push_back(without_context_path(trim(server), result.context_path));
  result.grpc_port_offset = x.grpc_port_offset;
  result.namespace_id = x.namespace_id;
  result.username = x.username;
  result.password = x.password;
  result.access_key = x.access_key;
  result.secret_key = x.secret_key;
  result.protocol = x.protocol == "http"   ? protocol::http
                    : x.protocol == "grpc" ? protocol::grpc
                                           : protocol::any;
  result.tls = x.tls;
  result.tls_by_default = x.tls_by_default;
  result.tls_grpc = x.tls_grpc;
  result.tls_trusts_all = x.tls_trusts_all;
  result.tls_ca = x.tls_ca;
  result.tls_certificate = x.tls_certificate;
  result.tls_key = x.tls_key;
  result.tls_key_password = x.tls_key_password;
  result.timeout = x.timeout;
  result.app_name = x.app_name;
  return result;
}

std::unique_ptr<host> make_host(const option_values& options,
                                std::function<void(log_level, std::string_view)> log,
                                std::function<void()> on_wake) {
  if (options.world)
    return std::make_unique<memory_host>(options.world, std::move(log), std::move(on_wake),
                                         options.run_callbacks);
  auto connections = connection_options_of(options);
  connections.log = std::move(log);
  return std::make_unique<thread_host>(std::move(connections), std::move(on_wake),
                                       options.run_callbacks);
}

std::vector<std::string> server_names(const option_values& options) {
  auto all = connection_options_of(options);
  for (auto& server : all.servers)
    if (auto x = parse_server_address(server))
      server = x->text() + (x->path.empty() ? all.context_path : x->path);
  return std::move(all.servers);
}

std::unique_ptr<host> make_empty_host(std::function<void()> on_wake) {
  return std::make_unique<memory_host>(
    std::make_shared<memory_world>(), [](log_level, std::string_view) {}, std::move(on_wake),
    nullptr);
}

} // namespace nacre::sdk
