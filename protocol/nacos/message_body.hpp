#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "protocol/nacos/shared_part.hpp"

namespace nacre {

/// The JSON of a message, in three parts. The middle one is shared by all messages that contain the
/// same instances or configuration, because it can be long.
struct message_body {
  message_body() = default;
  message_body(std::string x) : text(std::move(x)) {}
  message_body(std::string_view x) : text(x) {}
  message_body(const char* x) : text(x) {}

  /// The text before `shared`, or the whole text if nothing is shared.
  std::string text;
  /// Null if nothing is shared.
  shared_part_ptr shared;
  /// The text after `shared`.
  std::string rest;

  std::size_t size() const {
    return text.size() + (shared ? shared->text.size() : 0) + rest.size();
  }
  bool empty() const { return size() == 0; }
  std::string str() const { return shared ? text + shared->text + rest : text; }

  /// Whether the shared part exists in compressed form.
  bool is_deflated() const { return shared && shared->deflated; }

  /// The last part, to append text.
  std::string& end() { return shared ? rest : text; }
};

} // namespace nacre
