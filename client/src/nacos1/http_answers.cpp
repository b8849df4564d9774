#include "nacos1/http_answers.hpp"

#include <utility>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sdk {

namespace {

constexpr std::size_t shown_bytes_max = 300;

error_code meaning_of(int status) {
  switch (status) {
    case 400:
      return error_code::invalid_argument;
    case 401:
    case 403:
      return error_code::access_denied;
    case 409:
      return error_code::conflict;
    default:
      return error_code::server_error;
  }
}

/// Errors are texts, or the JSON object of Spring.
std::string reason_in(const http_response& x) {
  json_answer parsed(x.body);
  auto message = parsed.root()["message"].string();
  auto text = std::string(trim(message ? *message : x.body));
  make_valid_utf8(text);
  return text.empty() ? "error" : shortened(text, shown_bytes_max);
}

} // namespace

answer accepted_answer(std::string type, std::string body) {
  return {{}, 0, std::move(type), std::move(body)};
}

answer refused_answer(std::string type, int code, error problem) {
  return {std::move(problem), code, std::move(type), "{}"};
}

answer failed_answer(std::string type, const std::string& server,
                     const result<http_response>& got) {
  if (!got)
    return refused_answer(std::move(type), 0, got.error());
  auto text =
    server + ": " + reason_in(*got) + " (HTTP status " + std::to_string(got->status) + ")";
  if (is_unavailable(*got)) // like no response, it is no verdict on the request
    return refused_answer(std::move(type), 0, {error_code::unavailable, text});
  return refused_answer(std::move(type), got->status, {meaning_of(got->status), text});
}

bool is_accepted(const result<http_response>& got) { return got && got->status == 200; }

bool is_denied(const result<http_response>& got) {
  return got && meaning_of(got->status) == error_code::access_denied;
}

bool is_unavailable(const http_response& x) {
  bool is_overloaded = x.body.starts_with("tps over limit");
  return x.status == 502 || (x.status == 503 && !is_overloaded) || x.status == 504;
}

} // namespace nacre::sdk
