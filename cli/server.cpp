#include "cli/server.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

#include "cli/failure.hpp"
#include "cli/local_node.hpp"
#include "config/base64.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/local_options.hpp"
#include "config/network_list.hpp"
#include "config/url_parts.hpp"
#include "net/member_lookup.hpp"
#include "net/own_address.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

constexpr std::uint16_t default_port = 8848;

std::string value_of(const parsed& options, const std::string& name) {
  auto found = options.values.find(name);
  return found == options.values.end() ? "" : found->second;
}

bool is_this_machine(const std::string& host) {
  return is_loopback_host(host) || std::ranges::contains(system_addresses().own, host);
}

std::optional<std::uint16_t> port_in(const std::string& text) {
  auto number = parse_int64(text);
  bool is_port = number && *number > 0 && *number <= 0xFFFF;
  return is_port ? std::optional(static_cast<std::uint16_t>(*number)) : std::nullopt;
}

/// Serves a node that still runs 0.3.0, which accepts more keys. `restart-service` looks for this
/// text.
void warn_of_public_key(const options& opts) {
  const auto& access = opts.access;
  bool is_member = opts.mode == node_mode::cluster
                   || read_configured_members(opts.cluster, opts.http.port).members.size() > 1;
  if ((access.is_enabled()
       && (is_public_token_key(access.token_key) || is_public_token_key(access.previous_token_key)))
      || (is_member && has_public_identity(opts.cluster)))
    std::cerr << "warning: the next start of this node will fail, because its key for tokens is "
                 "published\n";
}

/// The node on this machine.
/// @param port instead of the configured one
server local_server(std::optional<std::uint16_t> port) {
  auto found = local_options({}, process_environment());
  if (port)
    found.choose_port(*port);
  if (!found.problem.empty() && found.denied.empty() && !found.names_port)
    throw failure(found.problem + ". To ask a node anyway, use --server");
  warn_of_public_key(found.values);
  auto address = local_address(found.values);
  auto doubt = listens_as(found.user, address) ? "" : found.doubt();
  server result{.address = std::move(address),
                .context_path = found.values.http.context_path,
                .doubt = std::move(doubt),
                .data_dir = found.values.data_dir};
  result.read_credential();
  return result;
}

server server_at(const std::string& text) {
  if (auto port = port_in(text))
    return local_server(port);
  auto result = parse_server(text);
  if (is_this_machine(result.address.host))
    result.data_dir.emplace();
  result.read_credential();
  return result;
}

/// The addresses in a list with commas.
std::vector<std::string> addresses_in(const std::string& list) {
  std::vector<std::string> all;
  for (auto part : split(list, ','))
    if (auto address = trim(part); !address.empty())
      all.emplace_back(address);
  if (all.empty())
    throw failure("the server " + in_quotes(list) + " has no address", exit_status::wrong_usage);
  return all;
}

/// In a mixed list, a failover could send the password in plain text without anyone noticing.
void require_one_scheme(const std::vector<server>& all) {
  auto uses_tls = [](const server& x) { return x.address.tls.enabled; };
  if (std::ranges::any_of(all, uses_tls) && !std::ranges::all_of(all, uses_tls))
    throw failure("either all addresses of a list start with https://, or none",
                  exit_status::wrong_usage);
}

std::vector<server> servers_at(const std::string& list) {
  std::vector<server> all;
  for (auto& x : addresses_in(list))
    all.push_back(server_at(x));
  require_one_scheme(all);
  return all;
}

std::vector<server> servers_of(const context& x, const std::string& other_addresses) {
  auto all = servers_at(other_addresses.empty() ? x.server : other_addresses);
  for (auto& result : all) {
    result.user = x.user;
    result.password = x.password;
    if (!x.ca_file.empty() || !x.cert_file.empty()) {
      result.address.knows_server = false;
      result.address.tls =
        client_tls_settings(result.address.tls.enabled, x.ca_file, x.cert_file, x.key_file);
    }
    if (!x.user.empty())
      result.authorization.clear();
  }
  return all;
}

std::string with_port(const std::string& text) {
  auto port = ':' + std::to_string(parse_server(text).address.port);
  auto scheme = text.find("://");
  auto path = scheme == text.npos ? scheme : text.find('/', scheme + 3);
  auto place = text.substr(0, path);
  if (scheme == text.npos || place.ends_with(port))
    return text;
  return place + port + (path == text.npos ? "" : text.substr(path));
}

} // namespace

bool server::read_credential() {
  try {
    auto now = data_dir ? local_authorization(address, *data_dir) : authorization;
    return std::exchange(authorization, now) != now;
  } catch (const std::runtime_error&) {
    return false; // many requests need no login
  }
}

server parse_server(const std::string& text) {
  auto x = split_url(text);
  if (!x || (x->scheme && x->scheme != "http" && x->scheme != "https"))
    throw failure("the server " + in_quotes(text)
                    + " is neither HOST:PORT nor a URL such as https://nacre.example.org:8848",
                  exit_status::wrong_usage);
  server result;
  result.address.host = x->host;
  result.address.tls.enabled = x->scheme == "https";
  std::uint16_t url_port = result.address.tls.enabled ? 443 : 80;
  result.address.port = x->port.value_or(x->scheme ? url_port : default_port);
  if (!x->folder().empty())
    result.context_path = x->folder();
  return result;
}

std::string with_ports(const std::string& list) {
  std::vector<server> servers;
  std::vector<std::string> addresses;
  for (auto& x : addresses_in(list)) {
    servers.push_back(parse_server(x));
    addresses.push_back(with_port(x));
  }
  require_one_scheme(servers);
  return join_list(addresses, ",");
}

std::vector<server> choose_servers(const parsed& options, const contexts& known) {
  auto address = value_of(options, "--server");
  auto name = value_of(options, "--context");
  if (auto port = value_of(options, "--port"); !port.empty()) {
    if (!address.empty() || (!name.empty() && name != local_context))
      throw failure("--port is only for a node on this machine, so it doesn't fit --server and "
                    "--context",
                    exit_status::wrong_usage);
    if (!port_in(port))
      throw failure("--port can't be " + in_quotes(port) + ", expected a number up to 65535",
                    exit_status::wrong_usage);
    return {local_server(port_in(port))};
  }
  if (name.empty() && address.empty() && known.of_environment)
    return servers_of(*known.of_environment, {});
  if (name.empty() && address.empty())
    name = known.current;
  if (!name.empty() && name != local_context)
    return servers_of(known.find(name), address);
  return address.empty() ? std::vector{local_server({})} : servers_at(address);
}

} // namespace nacre::cli
