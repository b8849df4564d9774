#pragma once

#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/config_change.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/sites/site_state.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

/// The JSON in which sites exchange configurations. The hashes are part of this format. Pure, any
/// thread.
namespace nacre {

inline constexpr std::string_view config_feed_path = "/nacre/sites/configs";
inline constexpr std::string_view content_feed_path = "/nacre/sites/configs/versions";

/// Stands for a digest in requests that only ask whether a site is the home.
inline constexpr std::string_view no_listing = "none";

/// The most groups, or data ids, in one request.
inline constexpr std::size_t config_feed_names_max = 100;
/// A request gets no further names at this size, because proxies refuse long targets.
inline constexpr std::size_t config_feed_names_bytes_max = 6'000;
/// An answer gets no further versions once their contents have this size.
inline constexpr std::size_t content_page_bytes = std::size_t{1024} * 1024;

/// Covers everything that a mirror copies: content, encrypted key and details.
std::string version_hash(const config_version& x);

/// The configurations of a group, or the groups of a whole namespace.
struct group_listing {
  version_hashes hashes;
  std::string digest{};

  /// Empty if there is no such configuration.
  std::string_view hash_of(std::string_view data_id) const;
  /// Sets `digest`.
  void seal();
};

/// @param entries the configurations of one group
group_listing listing_of(const std::vector<config_entry_ptr>& entries);

/// Writes the field `configs`.
void write_listing(json_writer& out, const group_listing& x);
/// Reads an element of `groups`. Nothing if it has no list, because the digests are equal.
std::optional<group_listing> read_listing(const json_value& group);
/// Why an element of `groups` has no list, for operators. Empty if the site names no reason.
std::string problem_of_group(const json_value& group);

/// Data ids, by what it takes to make `ours` equal to `theirs`.
struct listing_differences {
  listing_differences(const group_listing& ours, const group_listing& theirs);

  std::vector<std::string> added;
  std::vector<std::string> replaced;
  std::vector<std::string> removed;
};

/// Counts the names of one request.
class request_room {
public:
  explicit request_room(std::size_t names_max = config_feed_names_max) : names_left_(names_max) {}

  /// Whether the name fits too. The first one always does.
  bool take(std::string_view name);
  bool take(const config_group& group, std::string_view digest);

private:
  std::size_t names_left_;
  std::size_t bytes_ = 0;
};

/// The target of a request for listings.
/// @param digests for each group, the digest for which no list is needed, or a `move_question`
std::string listing_target(const std::map<config_group, std::string>& digests,
                           bool is_linearizable = false);
std::string versions_target(const config_group& group, const std::vector<std::string>& data_ids);

/// Writes an element of `versions` whose content this node lacks.
void write_missing_version(json_writer& out, std::string_view data_id);
inline bool is_missing(const json_value& version) { return version["isMissing"].boolean() == true; }

/// Writes an element of `versions`. @param content null if there is no such configuration
void write_version(json_writer& out, std::string_view data_id, const config_version& version,
                   const std::string* content);

/// Reads an element of `versions` that has a content, and checks it like the request of a client.
/// @returns the change, or why it is invalid
std::expected<configs::publish, std::string> read_version(const json_value& x,
                                                          const config_key& key,
                                                          const param_check& checks,
                                                          std::size_t content_bytes_max);

} // namespace nacre
