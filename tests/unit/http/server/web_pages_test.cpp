#include "http/server/web_pages.hpp"

#include "tests/kit/check_reply.hpp"
#include "tests/kit/echo_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("web pages");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::string_view target = "/nacos/v1/ns/echo";

options with_console() {
  options opts;
  opts.http.allowed_origins = "https://console.example.org,http://localhost:3000";
  return opts;
}

using headers = std::vector<std::pair<std::string_view, std::string_view>>;

reply ask(echo_api& node, http_request request, const headers& lines) {
  for (auto& [name, value] : lines)
    request.set_header(name, value);
  return node.ask(request);
}

unsigned status_of_post(echo_api& node, const headers& lines) {
  return ask(node, request_of(http_method::post, "POST", target), lines).status;
}

} // namespace

TEST_CASE("pages of other origins can read, but change nothing") {
  echo_api node;
  const headers page = {{"Host", "nacre:8848"}, {"Origin", "http://evil.example"}};
  CHECK(ask(node, request_of(http_method::get, "GET", target), page).status == 200);
  for (auto method : {http_method::post, http_method::put, http_method::del, http_method::patch})
    check_container_error(ask(node, request_of(method, "M", target), page), 403, "Forbidden",
                          "web pages from http://evil.example may not change anything here. A "
                          "proxy must pass on the Host header; for other pages, see "
                          "nacre.http.allowed-origins",
                          target);
}

TEST_CASE("pages of the node itself can change data, also through a proxy") {
  echo_api node;
  CHECK(status_of_post(node, {{"Host", "nacre:8848"}, {"Origin", "http://nacre:8848"}}) == 200);
  CHECK(status_of_post(node, {{"Host", "NACRE"}, {"Origin", "https://nacre"}}) == 200);
  CHECK(status_of_post(node, {{"Host", "10.0.0.1:8848"},
                              {"Origin", "https://nacre.example"},
                              {"X-Forwarded-Host", "nacre.example, inner"}})
        == 200);
  CHECK(status_of_post(node, {{"Host", "10.0.0.1:8848"},
                              {"Origin", "https://nacre.example:444"},
                              {"Forwarded", "for=10.0.0.7;host=\"nacre.example:444\", for=b"}})
        == 200);
  // The browser knows it if a proxy doesn't tell.
  CHECK(status_of_post(node, {{"Host", "inner"},
                              {"Origin", "https://nacre.example"},
                              {"Sec-Fetch-Site", "same-origin"}})
        == 200);
}

TEST_CASE("nothing but the host of a page or a configured origin allows a write") {
  echo_api node(with_console());
  for (const headers& page : {
         headers{{"Host", "nacre:8848"}, {"Origin", "null"}},
         {{"Host", "null"}, {"Origin", "null"}},
         {{"Host", "nacre:8848"}, {"Origin", "http://nacre"}},
         {{"Host", "nacre:8848"}, {"Origin", "http://nacre:8848.evil.example"}},
         {{"Host", "nacre"}, {"Origin", "http://evil.example"}, {"X-Forwarded-Host", "nacre"}},
         {{"Host", ""}, {"Origin", "http://"}},
         {{"Host", "nacre"}, {"Origin", "https://a.nacre"}, {"Sec-Fetch-Site", "same-site"}},
         {{"Host", "nacre"}, {"Origin", "https://nacre"}, {"Sec-Fetch-Site", "cross-site"}},
         {{"Host", "nacre"}, {"Sec-Fetch-Site", "cross-site"}},
         {{"Host", "nacre"}, {"Origin", "http://console.example.org"}},
         {{"Host", "nacre"}, {"Origin", "https://console.example.org:444"}},
         {{"Host", "nacre"}, {"Origin", "https://console.example.org,http://localhost:3000"}},
         {{"Host", "nacre"}, {"Origin", ","}},
       }) {
    CAPTURE(page.back().second);
    CHECK(status_of_post(node, page) == 403);
  }
}

TEST_CASE("programs other than browsers need no origin") {
  echo_api node;
  CHECK(status_of_post(node, {}) == 200);
  CHECK(status_of_post(node, {{"Host", "nacre:8848"}}) == 200);
}

TEST_CASE("pages of configured origins can use the API") {
  echo_api node(with_console());
  headers page = {{"Host", "nacre:8848"},
                  {"Origin", "https://console.example.org"},
                  {"Sec-Fetch-Site", "cross-site"}};
  CHECK(status_of_post(node, page) == 200);
  page.emplace_back("Access-Control-Request-Method", "DELETE");
  page.emplace_back("Access-Control-Request-Headers", "accesstoken");
  auto allowed =
    ask(node, request_of(http_method::other, "OPTIONS", "/nacos/v3/admin/ns/service"), page);
  CHECK(allowed.status == 200);
  CHECK(allowed.more_headers
        == "Access-Control-Allow-Methods: GET, HEAD, POST, PUT, PATCH, DELETE\r\n"
           "Access-Control-Max-Age: 600\r\nAccess-Control-Allow-Headers: accesstoken\r\n");
}

TEST_CASE("other OPTIONS requests get what they always got") {
  echo_api node(with_console());
  auto request = request_of(http_method::other, "OPTIONS", "/nacos/v2/ns/instance");
  for (const headers& lines :
       {headers{},
        {{"Origin", "https://evil.example"}, {"Access-Control-Request-Method", "POST"}},
        {{"Origin", "https://console.example.org"}}}) {
    auto refused = ask(node, request, lines);
    CHECK(refused.status == 405);
    CHECK(refused.more_headers.find("Access-Control") == std::string::npos);
  }
}

TEST_CASE("a closed node refuses what comes through a proxy or a foreign domain") {
  auto opts = with_console();
  echo_api open(opts);
  opts.access.is_unset = true;
  echo_api closed(opts);
  for (std::string_view host :
       {"", "localhost:8848", "127.0.0.2", "10.0.0.1:8848", "[::1]:8848", "[::ffff:10.0.0.1]",
        "pig-register:8848", "a.LOCALHOST:1", "Console.example.org:8443"}) {
    CAPTURE(host);
    CHECK(status_of_post(closed, {{"Host", host}}) == 200);
  }
  const headers foreign = {{"Host", "evil.example:8848"},
                           {"Host", "localhost.evil.example"},
                           {"Host", "127.0.0.1.evil.example"},
                           {"Host", "evil."},
                           {"Host", "example.org"},
                           {"Forwarded", "for=10.0.0.9"},
                           {"X-Forwarded-For", "10.0.0.9"},
                           {"X-Forwarded-Host", "localhost"},
                           {"x-forwarded-proto", "https"},
                           {"X-Real-IP", "10.0.0.9"}};
  for (auto& line : foreign) {
    CAPTURE(line.second);
    CHECK(status_of_post(closed, {line}) == 503);
    CHECK(status_of_post(open, {line}) == 200);
  }
}

TEST_SUITE_END();
