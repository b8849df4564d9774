#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/model/instance_request.hpp"
#include "protocol/nacos/parsed_body.hpp"

/// Parses the bodies of gRPC requests (Nacos `api.naming.remote.request`). As with Jackson, unknown
/// keys are ignored, missing ones have a default, and scalars are converted to the type of the
/// field. Pure, any thread.
namespace nacre {

/// The common fields of all naming requests. The default namespace is `public`, and the default
/// group `DEFAULT_GROUP`. The name can be blank.
struct named_request {
  std::string namespace_id;
  std::string group;
  std::string service_name;

  service_key_view key() const { return {namespace_id, group, service_name}; }
};

/// InstanceRequest, BatchInstanceRequest, PersistentInstanceRequest.
struct instance_request : named_request {
  std::string type;
  /// The instance of the request. Nothing if the field was null or missing.
  std::optional<instance_fields> instance;
  /// The instances of a batch. Nothing if the field was null or missing.
  std::optional<std::vector<instance_fields>> batch;
};

/// ServiceQueryRequest, SubscribeServiceRequest.
struct list_request : named_request {
  std::string clusters;
  bool healthy_only = false;
  bool subscribe = false;
};

/// ServiceListRequest. The name is empty.
struct service_list_request : named_request {
  std::int32_t page_no = 0;
  std::int32_t page_size = 0;
};

/// NamingFuzzyWatchRequest, ConfigFuzzyWatchRequest.
struct fuzzy_watch_request {
  /// `namespace>>group>>name` with `*` in group and name.
  std::string pattern;
  std::string watch_type;
  bool initializing = false;
  /// The keys that the client knows already, see `watch_pattern::text_of`.
  std::vector<std::string> received_keys;
};

/// ConnectionSetupRequest.
struct setup_request {
  std::string client_version;
  std::string tenant;
  metadata_map labels;
  /// Whether the client negotiates abilities, that is, whether it sent a table of them.
  bool has_abilities = false;
};

/// A response of a client on its stream.
struct client_answer {
  std::string request_id;
  bool ok = false;
};

/// A request without relevant fields.
struct empty_request {};

// Each throws `unreadable_request` if a field has the wrong type, or a map or array has too many
// items.
instance_request parse_instance_request(const parsed_body& body);
list_request parse_list_request(const parsed_body& body);
service_list_request parse_service_list_request(const parsed_body& body);
fuzzy_watch_request parse_fuzzy_watch_request(const parsed_body& body);
setup_request parse_setup_request(const parsed_body& body);
client_answer parse_client_answer(const parsed_body& body);
inline empty_request parse_empty_request(const parsed_body&) { return {}; }

} // namespace nacre
