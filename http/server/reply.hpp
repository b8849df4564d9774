#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "actors/base/error.hpp"
#include "http/server/streamed_body.hpp"
#include "protocol/nacos/message_body.hpp"
#include "protocol/nacos/result_code.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// An HTTP response. Its body consists of `body`, the parts of `shared` and `tail`, in this order.
struct reply {
  unsigned status = 200;
  /// Empty: no such header. Nacos' filters send none.
  std::string_view content_type;
  /// Other header lines, each with its line end.
  std::string more_headers;
  std::string body;
  /// Text that many responses contain, so that none has to copy it. `shared_owner` keeps it alive.
  std::array<std::string_view, 3> shared{};
  std::shared_ptr<const void> shared_owner;
  /// If not null, `shared[1]` is its text.
  const shared_part* long_part = nullptr;
  std::string_view tail;
  /// If not null, this is the body, and the other parts are empty.
  std::shared_ptr<streamed_body> stream;
  /// Close the connection after this response.
  bool close = false;

  /// The bytes of the body that are in memory.
  std::size_t body_size() const {
    return body.size() + shared[0].size() + shared[1].size() + shared[2].size() + tail.size();
  }

  std::uint64_t content_length() const { return stream ? stream->size() : body_size(); }

  /// Replaces all parts of the body.
  void set_body(message_body parts);
};

inline constexpr std::string_view text_plain = "text/plain;charset=UTF-8";
inline constexpr std::string_view application_json = "application/json";

/// Adds header lines, unless `answer` has a line with the name of the first one.
void add_headers(reply& answer, std::string_view lines);

/// Thrown by a handler to answer immediately, usually because of invalid input.
struct refusal {
  reply answer;
};

std::string_view message_of(result_code code);

/// 200 with plain text, as v1 answers writes.
reply text_reply(std::string_view body);

/// A v1 error with plain text.
reply text_error(unsigned status, std::string_view message);

/// 200 with `body`, which is JSON.
reply json_reply(std::string body);

/// `{"code":0,"message":"success","data":…}` with `data_json` as its data.
reply result_reply(std::string_view data_json);

/// The same for JSON in three parts, which `owner` keeps alive.
reply result_reply(std::shared_ptr<const void> owner, std::array<std::string_view, 3> data_json);

/// The same for JSON that may have a shared part.
reply shared_result_reply(message_body data_json);

/// An error of v2 or v3. `data` contains the details; an empty text becomes `null`.
reply result_error(unsigned status, result_code code, std::string_view data);

/// The same with the reason in `message` too. Some clients only show that, others only `data`.
reply explained_error(unsigned status, result_code code, std::string_view reason);

/// The format in which an API reports success and errors.
enum class dialect : std::uint8_t {
  /// v1: values as they are, errors as text.
  text,
  /// v1 too, but values are in a `RestResult`.
  rest_result,
  /// v2 and v3: result objects.
  result,
};

/// 200 with `json` as the value of the answer.
reply value_reply(dialect how, std::string json);

/// An error in the format of an API. Plain text doesn't contain the code.
reply error_reply(dialect how, unsigned status, result_code code, std::string_view text);

/// The answer to a write: `ok`, or the error.
reply done_reply(dialect how, const outcome& result);

/// The same for a write that answers with JSON if it succeeds.
reply done_reply(dialect how, const outcome& result, const std::string& json);

/// The `RestResult` of v1 core and console. The status is 200, whatever the code in the body.
reply rest_result_reply(std::string_view data_json, int code = 200);

/// An error as Nacos' servlet container sends it, in JSON.
reply container_error(unsigned status, std::string_view message, std::string_view path);

/// The answer of Nacos' parameter check in all APIs: text with a line end, without a content type.
reply param_check_error(std::string_view message);

/// An error of nacre's own calls: `{"error":…}`.
reply own_error(unsigned status, std::string_view text);

/// The answer to a change that is based on another version than the present one.
reply conflict_reply(std::string_view text);

/// The answers to a failed write. Only these functions map `ec` to HTTP.
reply failure_v1(const outcome& failed);
reply failure_result(const outcome& failed);

std::string_view reason_phrase(unsigned status);

} // namespace nacre
