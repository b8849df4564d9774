#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nacre::sdk {

struct http_response {
  int status = 0;
  std::string body = {};
  std::vector<std::pair<std::string, std::string>> headers = {};
  /// The request was sent before without a response, so it may have had an effect.
  bool is_repeated = false;

  /// The value of a header in any case, or an empty text.
  std::string_view header(std::string_view name) const;
};

/// Collects the response to one HTTP/1.1 request, other than HEAD.
class http_response_reader {
public:
  static constexpr std::size_t usual_bytes_max = 1024 * 1024;

  enum class state { incomplete, complete, invalid };

  explicit http_response_reader(std::size_t bytes_max = usual_bytes_max) : bytes_max_(bytes_max) {}

  state add(std::string_view bytes);

  /// The server has closed the connection, which completes responses without a length.
  state finish();

  /// Call it once, if the response is complete.
  http_response take() { return std::move(response_); }

  /// Whether the connection can be used for another request after this response.
  bool keeps_connection() const { return keeps_connection_ && unread_.empty(); }

private:
  /// The next part of a chunked body.
  enum class part : std::uint8_t { size, data, data_end, trailer };

  std::optional<std::size_t> parse_size(std::string_view text, int base) const;
  state read_head();
  bool read_header(std::string_view line);
  state read_body();
  state read_chunks();

  const std::size_t bytes_max_;
  std::string unread_;
  http_response response_;
  bool has_head_ = false;
  bool keeps_connection_ = false;
  bool is_chunked_ = false;
  std::optional<std::size_t> length_;
  part next_ = part::size;
  std::size_t chunk_left_ = 0;
};

} // namespace nacre::sdk
