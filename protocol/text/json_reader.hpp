#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nacre {

namespace detail {
struct json_impl;
}

/// A value in a `json_document`, valid as long as the document. Hides the parser, whose headers
/// take long to compile.
class json_value {
public:
  json_value() = default;

  bool is_object() const;
  bool is_array() const;
  bool is_null() const;

  std::optional<std::string_view> string() const;
  std::optional<double> number() const;
  std::optional<bool> boolean() const;

  /// Converts a string, number or boolean to text, as Jackson does for a `String` field. Returns
  /// nothing for other values.
  std::optional<std::string> scalar_text() const;
  /// Like `scalar_text`, but empty for other values.
  std::string as_text() const { return scalar_text().value_or(""); }
  /// For reports of other nodes: empty or 0 if the value is missing or has another type.
  std::string text() const { return std::string(string().value_or("")); }
  /// Limited to ±2^53, where a `double` stops being exact, so that sums of reports don't overflow.
  std::int64_t integer() const;

  /// Returns the member `key` of an object. Without such a member, the result converts to false.
  json_value operator[](std::string_view key) const;

  /// Returns the number of members or elements in constant time. Stops counting at 16 million. 0
  /// for other values.
  std::size_t size() const;

  std::vector<std::pair<std::string_view, json_value>> members() const;
  std::vector<json_value> elements() const;

  /// Whether the value exists.
  explicit operator bool() const { return document_ != nullptr; }

private:
  friend class json_document;
  friend struct detail::json_impl;
  const void* document_ = nullptr;
  std::size_t index_ = 0;
};

enum class json_numbers : std::uint8_t {
  /// Numbers must fit into a `double` or 64 bits, and lose their spelling.
  converted,
  /// Numbers can have any size, and `scalar_text` returns them as they were written. Slower.
  exact,
};

/// Each JSON value needs much more memory than its text. The largest batches of SDKs still fit.
inline constexpr std::size_t json_values_max = 600'000;
inline constexpr std::string_view too_many_values = "the request has more than 600000 JSON values";

/// Parses JSON and checks its size, depth, numbers and UTF-8. If the text is invalid, the root
/// converts to false, and `error()` gives the reason. One thread at a time.
class json_document {
public:
  explicit json_document(std::string_view text, json_numbers numbers = json_numbers::converted,
                         std::size_t values_max = json_values_max);
  ~json_document();
  json_document(const json_document&) = delete;
  json_document& operator=(const json_document&) = delete;

  json_value root() const;

  /// Why the text is invalid, or empty.
  const std::string& error() const { return error_; }
  bool is_too_deep() const;
  bool has_too_many_values() const;

  /// Whether `scalar_text` has returned a number that may have lost its spelling.
  bool has_converted_number() const;

private:
  std::unique_ptr<detail::json_impl> impl_;
  std::string error_;
};

/// An answer of a node, a site or Nacos. Only its length is limited, by the code that receives it:
/// the list of a large service has more JSON values than a request may have.
struct json_answer : json_document {
  explicit json_answer(std::string_view text)
    : json_document(text, json_numbers::converted, SIZE_MAX) {}
};

} // namespace nacre
