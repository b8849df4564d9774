#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/config_entry.hpp"

/// Explains why clients wait for configurations that don't exist. Pure, any thread.
namespace nacre {

struct missing_config {
  enum class cause : std::uint8_t {
    /// Spring and Dubbo ask for many optional configurations.
    unknown,
    /// The client has the name of a namespace in place of its id.
    namespace_name,
    group,
    extension,
    /// The client has got no configuration at all, and another namespace has this one.
    other_namespace,
  };

  config_key key;
  std::size_t clients = 0;
  /// The address and the application of one of them.
  std::string ip{};
  std::string app{};
  /// Whether this client also listens to an existing configuration, and to one with the same
  /// `config_stem`.
  bool has_any = false;
  bool has_similar = false;

  cause why = cause::unknown;
  /// The configuration that the client probably means.
  config_key meant{};
};

/// A data id without an extension such as `.yml`.
std::string_view config_stem(std::string_view data_id);

/// Sets `why` and `meant`.
/// @param existing the configurations that may be suggested
/// @param namespace_ids of all created namespaces, by their names
void explain_missing(std::vector<missing_config>& all, const std::vector<config_key>& existing,
                     const std::map<std::string, std::string>& namespace_ids);

} // namespace nacre
