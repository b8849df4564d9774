#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "protocol/configs/config_change.hpp"
#include "protocol/syntax/check_syntax.hpp"

/// Which syntax a configuration must have, and how a mistake is reported. Pure, any thread.
namespace nacre {

/// Below the timeout of SDKs for a publish.
inline constexpr std::chrono::seconds syntax_timeout{2};

/// The end of the text with which a broken content is refused.
inline constexpr std::string_view force_hint = ". To publish it anyway, add force=true";

/// The rest of a refusal that begins with the name of an encrypted configuration.
inline constexpr std::string_view loses_encryption =
  ", and this would replace it by plain text. Use an SDK with the encryption plugin";

struct content_format {
  syntax::format what;
  /// The data id has no known extension, so the type has decided.
  bool is_by_type = false;
};

/// The format of the extension, as Spring uses it, otherwise that of the type. Nothing if there is
/// no check for it, or if the content is encrypted.
std::optional<content_format> format_of(std::string_view data_id, std::string_view type,
                                        std::string_view encrypted_key);

/// The same for a new version. Without a type of its own, it has the stored one.
/// @param entry may be null
std::optional<content_format> format_of(const configs::publish& x, const config_entry* entry);

/// The type that stands for this format.
std::string_view type_of_format(syntax::format x);

/// Such as `app.yaml is not valid YAML: line 3, column 1: …`. Only ASCII, so that it fits into a
/// header. Empty for a valid content.
std::string syntax_message(std::string_view data_id, content_format format,
                           const syntax::verdict& found);

/// Checks the contents of an import or a clone. All share the time.
class syntax_survey {
public:
  explicit syntax_survey(syntax::time_limit is_over) : is_over_(std::move(is_over)) {}

  /// The `syntax_message` for `x`. Only one message says that the time is over.
  /// @param entry may be null
  std::string warning_for(const configs::publish& x, const config_entry* entry);
  /// Whether that last content was broken.
  bool was_broken() const { return was_broken_; }

private:
  syntax::time_limit is_over_;
  bool has_given_up_ = false;
  bool was_broken_ = false;
};

} // namespace nacre
