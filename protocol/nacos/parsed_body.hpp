#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/model/metadata.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

/// The body doesn't fit the type of the request.
struct unreadable_request {
  /// Only if the body is valid for Nacos.
  std::string_view reason{};
};

/// Reads the fields of a JSON object, and converts scalars like Jackson: to the type of the field.
/// The functions throw `unreadable_request` if that is impossible, or if a map or array has too
/// many items. Pure, any thread.
class object_reader {
public:
  explicit object_reader(json_value object);

  json_value operator[](std::string_view key) const { return object_[key]; }

  /// Returns nothing if the field is missing or null.
  std::optional<std::string> text(std::string_view key) const { return text_of(object_[key]); }

  /// Returns `otherwise` if the field is missing, null or blank.
  std::string text_or(std::string_view key, std::string_view otherwise) const;

  std::int32_t integer(std::string_view key) const;

  /// Reads a number. Null counts as 0, as for a Java primitive. Only a missing field has the
  /// default.
  double real(std::string_view key, double missing) const;

  bool boolean(std::string_view key, bool missing) const;

  /// Reads an object of scalars, without null values.
  metadata_map map(std::string_view key) const;

  /// Returns the elements of an array. Nothing if it is missing or null.
  std::optional<std::vector<json_value>> array(std::string_view key) const;

  static std::optional<std::string> text_of(json_value x);
  static bool boolean_of(const json_value& x);
  /// Returns `x` unless it has too many items.
  static const json_value& bounded(const json_value& x);

private:
  json_value object_;
};

/// The parsed body of a gRPC message, a JSON object.
class parsed_body {
public:
  /// Implicit, so that all functions for bodies also take their text.
  /// @throws unreadable_request if it is not a JSON object
  template <std::convertible_to<std::string_view> Text>
  parsed_body(const Text& text, json_numbers numbers = json_numbers::converted)
    : document_(text, numbers), fields_(checked_root()) {}

  const object_reader& fields() const { return fields_; }

  /// A header that the body contains, or empty. SDKs usually send headers in the envelope.
  std::string_view header(std::string_view name) const {
    return fields_["headers"][name].string().value_or("");
  }

private:
  json_value checked_root() const {
    if (!document_.error().empty() && document_.is_too_deep())
      throw unreadable_request{"the JSON has too many levels of objects and arrays"};
    if (!document_.error().empty() && document_.has_too_many_values())
      throw unreadable_request{too_many_values};
    return document_.root();
  }

  json_document document_;
  object_reader fields_;
};

/// The body of a request that stores JSON, with `json_numbers::exact`.
struct exact_body : parsed_body {
  explicit exact_body(std::string_view text) : parsed_body(text, json_numbers::exact) {}
};

} // namespace nacre
