#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nacre/naming.hpp>

#include "core/link.hpp"

namespace nacre {
class json_writer;
class json_value;
} // namespace nacre

/// Nacos' JSON for services.
namespace nacre::sdk {

/// Writes the requests of one namespace.
class naming_requests {
public:
  /// @param namespace_id empty for the default one
  explicit naming_requests(std::string namespace_id);

  /// Replaces what this connection has registered for the service.
  request register_all(const service_key& service, const std::vector<instance>& instances) const;
  /// @param last one of the instances that were registered
  request deregister(const service_key& service, const instance& last) const;

  request register_persistent(const service_key& service, const instance& x) const;
  request deregister_persistent(const service_key& service, const instance& x) const;

  request subscribe(const service_key& service, bool on = true) const;
  request query(const service_key& service) const;
  /// @param page from 1
  request list_services(const std::string& group, int page, int size) const;

private:
  request instance_request(std::string type, std::string_view action, const service_key& service,
                           const instance& x) const;
  json_writer& start(json_writer& out, const service_key& service) const;

  std::string namespace_id_;
};

/// Only for `http_session`: adds the instances that an earlier connection has registered to a
/// request of `register_all` or `deregister`, which then replaces them too.
request with_abandoned(request x, const std::vector<instance>& instances);

/// The instances of a service, as a server has sent them.
struct sent_list {
  service_key service;
  /// Increases with each change, but each server has its own clock.
  std::int64_t last_ref_time = 0;
  std::vector<instance> instances;
  /// False if the server says that it may lack instances.
  bool is_valid = true;
};

/// Reads the list in an answer or a push. Nothing if there is no valid one.
std::optional<sent_list> read_list(std::string_view body);

/// Reads a list without a message around it, as in Nacos' files.
std::optional<sent_list> read_bare_list(std::string_view json);

/// Writes a list without a message around it.
void write_list(json_writer& out, const sent_list& x);

struct service_names {
  std::vector<std::string> names;
  /// How many services the group has on all pages.
  std::size_t total = 0;
};
std::optional<service_names> read_service_names(std::string_view body);

void write_instance(json_writer& out, const instance& x);
std::optional<instance> read_instance(const json_value& x);

} // namespace nacre::sdk
