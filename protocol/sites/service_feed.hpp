#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/network_list.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/model/watch_pattern.hpp"
#include "protocol/sites/choose_sources.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

/// The JSON in which sites exchange lists of instances. Sites are upgraded months apart, so it only
/// ever gets new fields. Pure, any thread.
namespace nacre {

inline constexpr std::string_view service_feed_path = "/nacre/sites/services";

/// The entry of metadata that names the site of a foreign instance.
inline constexpr std::string_view site_metadata_key = "nacre.site";

/// The `networks` of a site that keep all addresses, and host names too.
inline constexpr std::string_view any_network = "any";

inline constexpr std::size_t site_patterns_max = 100;
inline constexpr std::size_t feed_list_bytes_max = std::size_t{16} * 1024 * 1024;
inline constexpr std::size_t feed_answer_bytes_max = std::size_t{32} * 1024 * 1024;

/// A follower's position in the feed of one node. It is opaque to followers.
struct feed_cursor {
  /// `node_context::run_id`
  std::uint64_t run = 0;
  /// All changes up to this stamp were sent.
  std::uint64_t position = 0;
  /// The last stamp when this pass began.
  std::uint64_t began = 0;

  std::string text() const;
  static std::optional<feed_cursor> parse(std::string_view text);
};

/// False for Dubbo's consumers, and for the addresses of MCP servers and agents.
bool is_exported(const service_key_view& service);

/// Reads `prod`, `prod/shop` or `prod/pay@@*`. @returns the text of a `watch_pattern`
std::optional<std::string> pattern_of_services(std::string_view text);
/// The reverse.
std::string services_of_pattern(std::string_view pattern);
std::string services_of_pattern(const watch_pattern& x);

/// Writes an element of `services`. A list that is too long is written as empty, with the reason.
void write_feed_list(json_writer& out, const service_key_view& service,
                     const std::vector<instance>& instances);

/// Checks what a followed site sends, like the request of a client.
class feed_reader {
public:
  feed_reader(const followed_site& site, param_check checks);

  /// The service of an element of `services`. Null if it is invalid or not followed.
  service_ref service_of(const json_value& list) const;
  foreign_list list_of(const json_value& list) const;

  const std::vector<watch_pattern>& patterns() const { return patterns_; }
  bool follows(const service_key_view& service) const;
  /// Adds `x` to the instances of `list`, or counts it if it is outside of the networks.
  void keep(instance x, foreign_list& list) const;

private:
  std::optional<instance> instance_of(const json_value& x) const;

  shared_text site_;
  param_check checks_;
  std::vector<watch_pattern> patterns_;
  bool keeps_any_;
  std::optional<network_list> networks_;
};

} // namespace nacre
