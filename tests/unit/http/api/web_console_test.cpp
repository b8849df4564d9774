#include "http/api/web_console.hpp"

#include "http/api/console_file.hpp"
#include "net/gzip.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("web console");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::string_view script = "/app-4KQ7XZ2B.js";
constexpr std::string_view script_text = "let a = 1;";
constexpr std::string_view opening = "<!doctype html><script type=\"module\" src=\"";
constexpr std::string_view ending = "\"></script>";

/// A small console in the form in which the program contains the real one.
const std::vector<console_file>& small_console() {
  static const auto page =
    gzip_packed(std::string(opening) + "%BASE%" + std::string(script.substr(1))
                + std::string(ending) + "<link href=\"%BASE%style.css\">");
  static const auto text = gzip_packed(script_text);
  static const auto licences = gzip_packed("MIT");
  static const std::vector<console_file> files = {
    {script, text, "a1"}, {"/index.html", page, "b2"}, {"/licences.txt", licences, "c3"}};
  return files;
}

enum class port { main, console };

class browser {
public:
  explicit browser(port which, options opts = {})
    : node_(std::move(opts)),
      routes_(which == port::main ? router(environment()) : router::for_console(environment())) {}

  reply get(std::string_view target, std::string_view known = {},
            std::string_view encodings = "gzip, deflate, br") const {
    auto request = request_of(http_method::get, "GET", target);
    request.accept_encoding = encodings;
    request.known_versions = known;
    auto answer = routes_.handle(request, std::make_shared<keeping_sink>());
    REQUIRE(answer);
    return std::move(*answer);
  }

private:
  api_environment environment() const {
    api_environment x{node_.context, "10.1.1.1"};
    x.console = &small_console();
    return x;
  }

  http_api node_;
  router routes_;
};

std::string unpacked(const reply& x) {
  CHECK(x.more_headers.find("Content-Encoding: gzip\r\n") != std::string::npos);
  return gzip_unpacked(body_of(x), 9'999).value_or("not compressed");
}

std::string header(const reply& x, const std::string& name) {
  auto at = x.more_headers.find(name + ": ");
  if (at == std::string::npos)
    return {};
  at += name.size() + 2;
  return x.more_headers.substr(at, x.more_headers.find('\r', at) - at);
}

/// The address that a browser requests for a link on the page `path`.
std::string resolved(std::string_view path, std::string_view link) {
  auto folder = path.substr(0, path.rfind('/') + 1);
  for (; link.starts_with("../"); link.remove_prefix(3)) {
    folder.remove_suffix(1);
    folder = folder.substr(0, folder.rfind('/') + 1);
  }
  return std::string(folder).append(link);
}

} // namespace

TEST_CASE("a browser finds the files of the console from each address of its page") {
  struct {
    port where;
    std::string context_path;
    std::vector<std::string_view> pages;
  } const rows[] = {
    {port::main, "/nacos", {"/", "/nacos", "/nacos/", "/nacos/index.html"}},
    {port::main, "/a/b", {"/", "/a/b", "/a/b/", "/a/b/index.html"}},
    {port::main, "", {"/", "/index.html"}},
    {port::console,
     "",
     {"/", "/index.html", "/next", "/next/", "/nacos", "/nacos/", "/nacos/next/"}},
    {port::console, "/next", {"/", "/next", "/next/", "/next/next", "/nacos", "/nacos/"}},
    {port::console, "/nacos", {"/", "/nacos", "/nacos/"}},
    {port::console, "/nacos/ui", {"/", "/nacos/ui", "/nacos/ui/", "/nacos", "/nacos/"}},
  };
  for (auto& row : rows) {
    CAPTURE(row.context_path);
    options opts;
    (row.where == port::main ? opts.http.context_path : opts.http.console_context_path) =
      row.context_path;
    browser node(row.where, opts);
    for (auto path : row.pages) {
      CAPTURE(path);
      auto page = node.get(path);
      CHECK(page.status == 200);
      CHECK(page.content_type == "text/html;charset=utf-8");
      auto text = unpacked(page);
      CHECK(text.find('%') == text.npos);
      REQUIRE(text.starts_with(opening));
      auto link = text.substr(opening.size(), text.find(ending) - opening.size());
      CAPTURE(link);
      auto file = node.get(resolved(path, link));
      CHECK(file.status == 200);
      CHECK(file.content_type == "text/javascript;charset=utf-8");
      CHECK(unpacked(file) == script_text);
    }
  }
}

TEST_CASE("programs that don't accept gzip get the console uncompressed") {
  browser node(port::main);
  for (auto encodings : {"", "identity", "br", "gzip;q=0"}) {
    auto file = node.get("/nacos/app-4KQ7XZ2B.js", {}, encodings);
    CHECK(body_of(file) == script_text);
    CHECK(header(file, "Content-Encoding").empty());
    CHECK(header(file, "Vary") == "Accept-Encoding");
    CHECK(body_of(node.get("/", {}, encodings)).starts_with(opening));
  }
  CHECK(body_of(node.get("/nacos/licences.txt", {}, "")) == "MIT");
}

TEST_CASE("a browser keeps files whose name changes with the content, and asks for the others") {
  browser node(port::main);
  CHECK(header(node.get("/nacos/app-4KQ7XZ2B.js"), "Cache-Control")
        == "max-age=31536000, immutable");
  for (std::string path : {"/", "/nacos/", "/nacos/licences.txt"}) {
    CAPTURE(path);
    auto first = node.get(path);
    CHECK(header(first, "Cache-Control") == "no-cache");
    auto version = header(first, "ETag");
    CHECK(version.starts_with("W/\""));
    for (auto& known : {version, "\"x\", " + version, version.substr(2)}) {
      auto again = node.get(path, known);
      CHECK(again.status == 304);
      CHECK(body_of(again).empty());
      CHECK(header(again, "ETag") == version);
      CHECK(header(again, "Cache-Control") == "no-cache");
    }
    CHECK(node.get(path, "\"x\"").status == 200);
  }
  // The page names its files differently after a change of the context path.
  auto version = header(node.get("/"), "ETag");
  options opts;
  opts.http.context_path = "/registry";
  CHECK(browser(port::main, opts).get("/", version).status == 200);
}

TEST_CASE("the page of the console may only use files and calls of its node") {
  for (auto where : {port::main, port::console}) {
    auto page = browser(where).get("/");
    CHECK(header(page, "Content-Security-Policy")
          == "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
             "connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");
    CHECK(header(page, "Referrer-Policy") == "no-referrer");
  }
}

TEST_CASE("files that the console doesn't have are not found") {
  browser node(port::main);
  for (auto path : {"/nacos/app-00000000.js", "/nacos/x", "/app-4KQ7XZ2B.js", "/nacos/%BASE%"})
    CHECK(node.get(path).status == 404);
}

TEST_SUITE_END();
