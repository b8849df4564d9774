#include "http/server/console_port.hpp"

#include "tests/kit/captured_log.hpp"
#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

TEST_SUITE_BEGIN("console port");

using namespace nacre;
using namespace nacre::test;

namespace {

/// The paths of the console port without its socket.
class console {
public:
  explicit console(options opts = {}) : node_(std::move(opts)) {}

  reply get(std::string_view target, std::string_view host = {}) const {
    auto request = request_of(http_method::get, "GET", target);
    request.host = host;
    auto answer = routes_.handle(request, std::make_shared<keeping_sink>());
    REQUIRE(answer);
    return std::move(*answer);
  }

private:
  http_api node_;
  router routes_ = router::for_console({node_.context, "10.1.1.1"});
};

options on_loopback(std::uint16_t port) {
  options opts;
  opts.http.address = "127.0.0.1";
  opts.http.console_port = port;
  return opts;
}

/// A console port on a free or given port.
struct front {
  explicit front(std::uint16_t port = 0)
    : context(std::make_shared<node_context>(on_loopback(port), 1)) {
    context->store.is_shown = true;
    threads.start();
    opened.start();
  }

  std::string ask(std::string_view path) const {
    namespace net = boost::asio;
    net::io_context io;
    net::ip::tcp::socket socket(io);
    socket.connect({net::ip::make_address("127.0.0.1"), opened.port()});
    net::write(socket, net::buffer("GET " + std::string(path)
                                   + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
    std::string text;
    boost::system::error_code end;
    net::read(socket, net::dynamic_buffer(text), end);
    return text;
  }

  std::shared_ptr<node_context> context;
  io_threads threads{1};
  console_port opened{threads, {context, "127.0.0.1"}};
};

} // namespace

TEST_CASE(
  "the console port has the calls of the console's pages and health checks, and no others") {
  options opts;
  for (std::string own_path : {"", "/console", "/nacos/ui"}) {
    opts.http.console_context_path = own_path;
    console port(opts);
    for (auto& context_path : {own_path, std::string("/nacos")}) {
      CAPTURE(context_path);
      for (auto path : {"/v3/console/health/readiness", "/v3/console/health/liveness",
                        "/v3/console/server/state", "/v3/admin/ns/ops/switches",
                        "/nacre/admin/status", "/nacre/admin", "/actuator/health/readiness"}) {
        CAPTURE(path);
        CHECK(port.get(context_path + path).status == 200);
      }
      for (auto path : {"/v3/admin/core/state", "/v3/client/ns/instance/list",
                        "/v1/core/cluster/nodes", "/v1/console/namespaces"}) {
        CAPTURE(path);
        CHECK(port.get(context_path + path).status == 404);
      }
    }
  }
}

TEST_CASE("browsers get the start page on the console port, with links to the main port") {
  options opts;
  opts.http.port = 8850;
  console port(opts);
  const std::pair<std::string_view, std::string> hosts[] = {
    {"nacos.local:8080", "//nacos.local:8850"},
    {"nacos.local", "//nacos.local:8850"},
    {"[::1]:8080", "//[::1]:8850"},
    {"[::1]", "//[::1]:8850"},
    {"", "//10.1.1.1:8850"},
    {"\"><script>", "//&quot;&gt;&lt;script&gt;:8850"},
  };
  for (auto path : {"/", "/index.html", "/nacos", "/nacos/", "/next/"})
    for (auto& [given_host, main_port] : hosts) {
      auto& host = given_host;
      CAPTURE(path);
      CAPTURE(host);
      auto page = port.get(path, host);
      CHECK(page.status == 200);
      CHECK(page.content_type == "text/html;charset=utf-8");
      auto text = body_of(page);
      CHECK(text.find("<h1>nacre</h1>") != text.npos);
      CHECK(text.find("href=\"" + main_port + "/nacos/v1/console/namespaces\"") != text.npos);
      CHECK(text.find("href=\"/") == text.find("href=\"//"));
    }
  opts.http.console_context_path = "/console";
  console other(opts);
  for (auto path : {"/", "/console", "/console/", "/console/index.html", "/console/next/"})
    CHECK(other.get(path).status == 200);
}

TEST_CASE("the console port can have a context path of its own") {
  options opts;
  opts.http.console_context_path = "/console";
  console port(opts);
  CHECK(port.get("/console/v3/console/health/readiness").status == 200);
  CHECK(port.get("/v3/console/health/readiness").status == 404);
}

TEST_CASE("the console port needs the same logins as the main port") {
  options opts;
  opts.access.enabled = true;
  console port(opts);
  CHECK(port.get("/v3/console/health/readiness").status == 200);
  for (auto path : {"/v3/auth/user/list?pageNo=1&pageSize=9", "/nacre/admin/status",
                    "/nacos/nacre/admin/status", "/nacos/v3/admin/ns/service/list"}) {
    CAPTURE(path);
    CHECK(port.get(path).status != 200);
  }
}

TEST_CASE("if the console port is taken, the node continues without it") {
  captured_log log;
  front first;
  CHECK(first.ask("/v3/console/health/readiness").starts_with("HTTP/1.1 200"));
  front second(first.opened.port());
  CHECK(log.lines("console-port-failed").size() == 1);
  CHECK(first.ask("/v3/console/health/readiness").starts_with("HTTP/1.1 200"));
}
