#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/container/small_vector.hpp>

namespace nacre {

struct api_call;

/// The parameters of a request: first those of the query, then those of the form in the body, as a
/// servlet container merges them. All are UTF-8: invalid bytes are replaced by U+FFFD.
class parameters {
public:
  /// A request with more parameters is refused.
  static constexpr std::size_t count_max = 256;

  /// Adds `k=v&…`. Drops parameters with an invalid escape, as Tomcat does.
  /// @returns false, and adds nothing, if there are too many parameters
  bool add_urlencoded(std::string_view text);

  /// Adds the text fields of a multipart form, but not its files.
  /// @returns false, and adds nothing, if the form is incomplete or has too many fields
  bool add_multipart(std::string_view body, std::string_view boundary);

  /// Adds only the fields of a form that can have a login, which is cheap however long the form is.
  void add_login_of_urlencoded(std::string_view text);
  void add_login_of_multipart(std::string_view body, std::string_view boundary);

  /// Leaves `value` as the only value of `key`.
  void replace(std::string_view key, std::string_view value);

  /// Why a handler must not get these parameters, because they would need too much memory. Empty if
  /// it may.
  /// @param bytes_max for each key except `content`, which is never parsed
  std::string why_too_large(std::size_t bytes_max) const;

  /// The first value of `key`, or nothing if there is none.
  std::optional<std::string_view> find(std::string_view key) const {
    auto* x = first(key);
    return x ? std::optional(value_of(*x)) : std::nullopt;
  }

  /// The same value as it was sent, which may not be UTF-8.
  std::optional<std::string_view> find_bytes(std::string_view key) const;

  /// All values of `key` joined with commas, as Spring binds a form's text field.
  std::optional<std::string> joined(std::string_view key) const;

  /// All values of `key`, in the order of the request.
  std::vector<std::string_view> all(std::string_view key) const;

  /// Tests set it before any request, to compare what handlers read with their descriptions.
  static inline void (*on_read)(const api_call& row, std::string_view key) = nullptr;

  /// While it exists, `on_read` learns of each look-up for this row. Null: of none.
  class watch {
  public:
    watch(const parameters& of, const api_call* row)
      : of_(of), before_(std::exchange(of.watched_, on_read ? row : nullptr)) {}
    watch(const watch&) = delete;
    watch& operator=(const watch&) = delete;
    ~watch() { of_.watched_ = before_; }

  private:
    const parameters& of_;
    const api_call* const before_;
  };

private:
  struct entry {
    std::uint32_t key_begin, key_size, value_begin, value_size;
    /// The value as it was sent.
    std::uint32_t sent_begin, sent_size;
  };

  static constexpr std::size_t buckets = 64;

  /// Handlers look up many more keys than a request has. Few of the usual ones share a bucket.
  static std::size_t bucket_of(std::string_view key) {
    auto first = key.empty() ? std::size_t{0} : static_cast<unsigned char>(key.front());
    return (first ^ key.size() * 5) % buckets;
  }
  /// The first parameter with this key, or null.
  const entry* first(std::string_view key) const {
    if (watched_) [[unlikely]]
      on_read(*watched_, key);
    std::size_t number = first_of_bucket_[bucket_of(key)];
    return number == 0 ? nullptr : search(key, number - 1);
  }
  const entry* search(std::string_view key, std::size_t from) const;
  /// Lets `first` find the entry at `i`.
  void index(std::size_t i);

  /// If a part of `storage_` is not UTF-8, appends a corrected copy and refers to that.
  void make_valid(std::uint32_t& begin, std::uint32_t& size);
  std::uint32_t offset_of(const char* place) const {
    return static_cast<std::uint32_t>(place - storage_.data());
  }
  void add(std::string_view key, std::string_view value);
  std::string_view key_of(const entry& x) const {
    return {storage_.data() + x.key_begin, x.key_size};
  }
  std::string_view value_of(const entry& x) const {
    return {storage_.data() + x.value_begin, x.value_size};
  }

  /// The decoded keys and values.
  std::string storage_;
  boost::container::small_vector<entry, 16> entries_;
  /// The size of the keys and values that were not UTF-8.
  std::size_t invalid_bytes_ = 0;
  /// The first entry of each bucket, counted from 1. 0 if it has none.
  std::array<std::uint16_t, buckets> first_of_bucket_{};
  mutable const api_call* watched_ = nullptr;
};

} // namespace nacre
