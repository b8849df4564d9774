#include "http/server/http_request.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

void http_request::set_header(std::string_view name, std::string_view value) {
  // Those that SDKs send with each request come first. Without `static`, each call would build the
  // table on its stack.
  static constexpr std::pair<std::string_view, std::string_view http_request::*> headers[] = {
    {"Content-Type", &http_request::content_type},
    {"User-Agent", &http_request::user_agent},
    {"Client-Version", &http_request::client_version},
    {"Host", &http_request::host},
    {"Accept-Encoding", &http_request::accept_encoding},
    {"X-Forwarded-For", &http_request::forwarded_for},
    {"X-Real-IP", &http_request::real_ip},
    {"Authorization", &http_request::authorization},
    {"accessToken", &http_request::access_token},
    {"username", &http_request::username},
    {"password", &http_request::password},
    {"Origin", &http_request::origin},
    {"If-None-Match", &http_request::known_versions},
    {"Sec-Fetch-Site", &http_request::fetch_site},
    {"Forwarded", &http_request::forwarded},
    {"X-Forwarded-Host", &http_request::forwarded_host},
    {"Access-Control-Request-Method", &http_request::next_method},
    {"Access-Control-Request-Headers", &http_request::next_headers},
    {"betaIps", &http_request::beta_ips},
    {"casMd5", &http_request::cas_md5},
    {"Vipserver-Tag", &http_request::client_tag},
    {"Client-AppName", &http_request::client_app},
    {"Long-Pulling-Timeout", &http_request::poll_timeout},
    {"Long-Pulling-Timeout-No-Hangup", &http_request::poll_without_waiting},
  };
  // Unrolled, each row costs one comparison with a constant length.
#pragma GCC unroll 32
  for (auto& [known, field] : headers)
    if (equals_ignore_case(name, known)) {
      if ((this->*field).empty())
        this->*field = value;
      return;
    }
  has_other_forwarding |= starts_with_ignore_case(name, "X-Forwarded-");
}

std::size_t http_request::size() const {
  auto copy = *this;
  std::size_t size = 0;
  for (auto* text : copy.texts())
    size += text->size();
  return size;
}

} // namespace nacre
