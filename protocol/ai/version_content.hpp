#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/ai/error.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/packed_file.hpp"
#include "protocol/text/json_writer.hpp"

/// The content of a version, as it is stored and as Nacos' calls return it. Pure, any thread.
namespace nacre::ai {

inline constexpr std::size_t version_files_max = 500;

/// A version's JSON without its number, which is only known when it is stored.
class version_content {
public:
  /// @param variables a JSON array, or empty
  static version_content of_prompt(std::string_view text, std::string_view variables);
  static version_content of_files(std::vector<packed_file> files);

  std::string json_with(std::string_view version) const;
  std::size_t size() const { return json_.size(); }

private:
  explicit version_content(std::string json) : json_(std::move(json)) {}

  std::string json_;
};

/// Refuses paths that clients would unpack outside of their folder, or not at all.
error check_paths(const std::vector<packed_file>& files);

/// Nothing if the stored JSON has no valid files.
std::optional<std::vector<packed_file>> files_in(const json_value& stored);

/// Writes the main file, and the others as the field `resource`.
void write_files(json_writer& out, resource_kind kind, const std::vector<packed_file>& files);

/// Reads what `write_files` or Nacos has written. Nothing if it is incomplete.
std::optional<std::vector<packed_file>> files_in_answer(resource_kind kind, const json_value& x);

/// Writes the fields of a prompt that clients get.
/// @param has_nulls false for gRPC, which leaves out empty fields
void write_prompt(json_writer& out, std::string_view key, const json_value& stored,
                  std::string_view md5, bool has_nulls = true);

} // namespace nacre::ai
