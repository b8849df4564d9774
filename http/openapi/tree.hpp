#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/text/json_writer.hpp"

namespace nacre::openapi {

/// A JSON value that keeps the order of its fields. Unlike a node of yaml-cpp, a copy shares
/// nothing, and several threads may read it.
class tree {
public:
  /// No value. It becomes an object or an array with its first child.
  tree() = default;
  explicit tree(std::string_view text) : kind_(kind::text), text_(text) {}

  /// Throws if the text is no YAML, or repeats a key.
  static tree parse(std::string_view yaml);
  /// @param json any JSON, which is written as it is
  static tree literal(std::string_view json);

  explicit operator bool() const { return kind_ != kind::none; }
  bool is_array() const { return kind_ == kind::array; }
  const std::string& text() const { return text_; }
  /// Its name in the object that contains it.
  const std::string& key() const { return key_; }
  const std::vector<tree>& children() const { return children_; }

  /// Has no value if the field is missing.
  const tree& operator[](std::string_view key) const;
  /// Adds the field if it is missing. Valid until the next one is added.
  tree& open(std::string_view key);
  /// A field without a value isn't written. @returns this object
  tree& set(std::string_view key, tree value);
  tree& set(std::string_view key, std::string_view text) { return set(key, tree(text)); }
  void append(tree value);

  /// Expands a `$ref` that has only the name of a schema.
  void write(json_writer& out) const;

private:
  enum class kind : std::uint8_t { none, text, literal, object, array };

  kind kind_ = kind::none;
  std::string key_;
  std::string text_;
  std::vector<tree> children_;
};

} // namespace nacre::openapi
