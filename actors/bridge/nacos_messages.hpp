#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/model/instance.hpp"
#include "protocol/model/instance_request.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/json_reader.hpp"

/// Requests to Nacos servers about services, and their answers. Pure, any thread.
namespace nacre::nacos {

/// Whether a service is copied. Nobody calls the consumers that Dubbo registers.
inline bool is_exchanged(const service_key& x) { return !x.name.starts_with("consumers:"); }

/// Marks the instances that a nacre cluster publishes in Nacos. They are never copied into nacre,
/// whichever cluster they come from.
class copy_mark {
public:
  /// @param cluster `bridge_state::mark`
  explicit copy_mark(std::string cluster) : text_("nacre:" + std::move(cluster)) {}

  /// The `instanceId` of a copy.
  std::string id_of(const service_key& service, const instance& x) const;

  static bool is_marked(std::string_view instance_id) { return instance_id.starts_with("nacre:"); }

private:
  std::string text_;
};

/// Whether this metadata belongs to a copy that was registered over HTTP.
bool has_copy_mark(const metadata_map& x);

inline bool is_copy(const instance_fields& x) {
  return copy_mark::is_marked(x.id) || has_copy_mark(x.metadata);
}

/// An instance for `publish_body`. Nacos shows equal instances of several connections only once, so
/// all nodes must write the same text.
std::string copy_json(const service_key& service, const instance& x, const copy_mark& mark);

using json_ptr = std::shared_ptr<const std::string>;

/// `BatchInstanceRequest`: replaces what the connection publishes for the service.
std::string publish_body(const service_key& service, const std::vector<json_ptr>& instances);
/// `InstanceRequest`: the connection publishes nothing more for the service.
/// @param last one of the instances that it has published
std::string withdraw_body(const service_key& service, const std::string& last);
/// `SubscribeServiceRequest`: the answer and later pushes contain the list.
std::string subscribe_body(const service_key& service, bool on);
/// `ServiceQueryRequest`
std::string query_body(const service_key& service);

/// An instance in an answer of Nacos. @throws unreadable_request
instance_fields fields_of(const json_value& host);

/// Why nacre can't store this instance, with the remedy if there is one. Nothing if it can.
complaint refusal_of(const instance_fields& x, const param_check& checks);

/// The list of a service, as Nacos sends it.
struct service_list {
  service_ref service;
  /// Those that are registered in Nacos, without copies.
  std::vector<instance> natives;
  /// Nacos shows unhealthy instances as healthy, because there are too many of them.
  bool hides_health = false;
  /// Instances that nacre can't store, for operators: `10.0.0.1:80: too long metadata`.
  std::vector<std::string> rejected;
};

/// Reads an answer or a push. Nothing if it contains no list.
/// @param namespace_id the lists of Nacos don't contain it
std::optional<service_list> read_list(std::string_view body, std::string_view namespace_id,
                                      const param_check& checks);

} // namespace nacre::nacos
