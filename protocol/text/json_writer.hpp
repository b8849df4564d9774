#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>

namespace nacre {

/// Writes JSON. Strings must be UTF-8 (see `make_valid_utf8`). Hides RapidJSON, whose headers take
/// long to compile.
class json_writer {
public:
  json_writer();
  ~json_writer();
  json_writer(const json_writer&) = delete;
  json_writer& operator=(const json_writer&) = delete;

  json_writer& begin_object();
  json_writer& end_object();
  json_writer& begin_array();
  json_writer& end_array();
  json_writer& key(std::string_view name);

  json_writer& string(std::string_view x);
  json_writer& integer(std::int64_t x);
  /// Like Jackson, writes numbers that JSON can't represent as a string such as `"NaN"`.
  json_writer& real(double x);
  json_writer& boolean(bool x);
  json_writer& null();
  /// Inserts a text that is already JSON.
  json_writer& raw(std::string_view json);

  json_writer& field(std::string_view name, std::string_view x) { return key(name).string(x); }
  json_writer& field(std::string_view name, const char* x) { return key(name).string(x); }
  json_writer& field(std::string_view name, bool x) { return key(name).boolean(x); }
  json_writer& field(std::string_view name, double x) { return key(name).real(x); }
  template <class Integer>
    requires std::is_integral_v<Integer>
  json_writer& field(std::string_view name, Integer x) {
    return key(name).integer(static_cast<std::int64_t>(x));
  }
  json_writer& null_field(std::string_view name) { return key(name).null(); }

  /// The number of bytes written so far.
  std::size_t size() const;

  std::string_view view() const;

  std::string take() const { return std::string(view()); }

private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

} // namespace nacre
