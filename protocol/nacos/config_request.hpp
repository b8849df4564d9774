#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocol/configs/config_entry.hpp"
#include "protocol/nacos/parsed_body.hpp"

/// Parses gRPC requests of the configuration API (Nacos `api.config.remote.request`). Pure, any
/// thread.
namespace nacre {

/// Names a configuration: ConfigRemoveRequest, ConfigQueryRequest.
struct config_request {
  /// As the client writes it. Empty if the field is missing.
  std::string tenant;
  std::string group;
  std::string data_id;
  /// Nothing if the field is missing.
  std::optional<std::string> tag;
  /// The md5 of the content that the client already has. Empty if it has none.
  std::string local_md5;
  bool has_data_id = false;
  /// A publish that is wanted even if its content is broken.
  bool is_forced = false;

  config_key key() const;
};

/// ConfigPublishRequest.
struct config_publish_request : config_request {
  std::string content;
  /// Empty if the version to replace doesn't matter.
  std::string expected_md5;
  std::string type;
  /// `additionMap`, without its empty values: some SDKs send all of them.
  std::map<std::string, std::string, std::less<>> more;
};

/// ConfigBatchListenRequest.
struct config_listen_request {
  struct listened : config_request {
    std::string md5;
  };

  bool starts = true;
  std::vector<listened> configs;
};

// Each throws `unreadable_request` if a field has the wrong type.
config_request parse_config_request(const parsed_body& body);
config_publish_request parse_config_publish_request(const parsed_body& body);
config_listen_request parse_config_listen_request(const parsed_body& body);

} // namespace nacre
