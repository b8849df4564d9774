#include "http/server/router.hpp"

#include "tests/kit/captured_log.hpp"
#include "tests/kit/check_reply.hpp"
#include "tests/kit/echo_api.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("router");

using namespace nacre;
using namespace nacre::test;

namespace {

std::optional<reply> refuse(http_call&) { throw refusal{text_error(418, "refused")}; }
std::optional<reply> fail(http_call&) { throw std::runtime_error("secret"); }

/// The ticket of the last request to `/v1/ns/fail-later`.
ticket_ptr later_ticket;

std::optional<reply> fail_later(http_call& c) {
  later_ticket = c.later([](const outcome&) -> reply { throw std::runtime_error("secret"); });
  return std::nullopt;
}

void add_calls(api_table& table) {
  add_echo_calls(table);
  auto add = [&](std::string_view path, handler handle, api_style style) {
    table.add({http_method::get, path, main_api, handle, style, open_to_all, cost::small, ""});
  };
  add("/v1/ns/get-only", echo, api_style::naming_v1);
  add("/v1/core/get-only", echo, api_style::v1);
  add("/v1/ns/refuse", refuse, api_style::naming_v1);
  add("/v1/ns/fail", fail, api_style::naming_v1);
  add("/v1/ns/fail-later", fail_later, api_style::naming_v1);
  add("/v2/ns/any/*", echo, api_style::naming);
  add("/v2/ns/any/*/end", echo_client, api_style::naming);
}

class api : public echo_api {
public:
  explicit api(options opts = {}) : echo_api(std::move(opts), add_calls) {}
};

constexpr std::string_view form = "application/x-www-form-urlencoded";

} // namespace

TEST_CASE("paths and methods that /v1/ns doesn't support get a 501 (Nacos DistroFilter)") {
  api node;
  check_container_error(node.get("/nacos/v1/ns/nosuch"), 501, "Not Implemented",
                        "no such api:GET:/nacos/v1/ns/nosuch", "/nacos/v1/ns/nosuch");
  check_container_error(node.post("/nacos/v1/ns/instance/list?serviceName=x"), 501,
                        "Not Implemented", "no such api:POST:/nacos/v1/ns/instance/list",
                        "/nacos/v1/ns/instance/list");
  check_container_error(node.put("/nacos/v1/ns/service/list?pageNo=1&pageSize=1"), 501,
                        "Not Implemented", "no such api:PUT:/nacos/v1/ns/service/list",
                        "/nacos/v1/ns/service/list");
  // Where Nacos accepts any method, nacre accepts only GET. HEAD and OPTIONS are never supported.
  for (std::string_view path : {"/nacos/v1/ns/service/names", "/nacos/v1/ns/instance/statuses",
                                "/nacos/v1/ns/health/server", "/nacos/v1/ns/catalog/instances",
                                "/nacos/v1/ns/operator/push/state", "/nacos/v1/ns", "/nacos/v1/ns/",
                                "/nacos/v1/ns/instance/x", "/nacos/v1/ns/raft/leader"}) {
    CAPTURE(path);
    CHECK(node.post(path).status == 501);
  }
  for (std::string_view method : {"HEAD", "OPTIONS", "TRACE", "X"})
    check_container_error(
      node.ask(http_method::other, method, "/nacos/v1/ns/instance"), 501, "Not Implemented",
      "no such api:" + std::string(method) + ":/nacos/v1/ns/instance", "/nacos/v1/ns/instance");
}

TEST_CASE("other unknown paths under the context path get a 404 as JSON") {
  api node;
  for (std::string_view path :
       {"/nacos/nosuch", "/nacos/v2/ns/nosuch", "/nacos/v3/auth/nosuch", "/nacos/v1/nsx/instance",
        "/nacos/v1/ns2", "/nacos//v1/ns/instance", "/nacos/v1/cs/nosuch", "/nacos/v2/ns/any",
        "/nacos/v2/ns/any/a/b", "/nacos/v2/ns/any/a/b/end"}) {
    CAPTURE(path);
    check_container_error(node.get(path), 404, "Not Found", "No message available", path);
  }
}

TEST_CASE("calls of Nacos that nacre lacks get a 501 with the reason") {
  api node;
  auto plugins = node.get("/nacos/v3/admin/core/plugin/list");
  CHECK(plugins.body
        == R"({"code":30000,"message":"nacre has no plug-ins","data":"nacre has no plug-ins"})");
  for (std::string_view path :
       {"/nacos/v3/admin/ai/skills/draft", "/nacos/v3/admin/ai/skills/redraft/",
        "/nacos/v3/client/ai/mcp", "/nacos/v3/admin/ai/pipelines",
        "/nacos/v3/admin/core/plugin/list"}) {
    CAPTURE(path);
    CHECK(node.get(path).status == 501);
  }
  for (std::string_view path :
       {"/nacos/v3/console/pluginx", "/nacos/v3/admin/core/nosuch", "/nacos/v3",
        "/nacos/v2/client/ai/skills", "/v3/client/ai/skills"}) {
    CAPTURE(path);
    CHECK(node.get(path).status == 404);
  }
}

TEST_CASE("paths outside the context path get an HTML page with a 404") {
  api node;
  for (std::string_view path : {"", "/nosuch", "/index.html", "/nacosx/v1/ns/instance",
                                "/v1/ns/instance", "/NACOS/v1/ns/instance", "nacos", "/nacre"}) {
    CAPTURE(path);
    auto x = node.get(path);
    CHECK(x.status == 404);
    CHECK(x.content_type == "text/html;charset=utf-8");
    CHECK(body_of(x).find("HTTP Status 404 – Not Found") != std::string::npos);
  }
}

TEST_CASE("outside /v1/ns, methods that a path doesn't support get a 405") {
  api node;
  check_container_error(node.post("/nacos/v1/core/get-only"), 405, "Method Not Allowed",
                        "Method 'POST' is not supported.", "/nacos/v1/core/get-only");
  CHECK(node.put("/nacos/v2/ns/instance/list").status == 405);
  CHECK(node.put("/nacos/v2/ns/instance/list").more_headers == "Allow: GET, HEAD\r\n");
  CHECK(node.ask(http_method::patch, "PATCH", "/nacos/v2/console/namespace").status == 405);
  CHECK(node.ask(http_method::other, "OPTIONS", "/nacos/v2/ns/instance").status == 405);
}

TEST_CASE("a slash at the end of a path makes no difference (Nacos ControllerMethodsCache)") {
  api node;
  CHECK(body_of(node.get("/nacos/v1/ns/echo/?a=1")) == "a=1;joined=1;");
  CHECK(body_of(node.get("/nacos/v2/ns/echo/?a=1")) == "a=1;joined=1;");
  CHECK(body_of(node.get("/nacos/v2/ns/any/x/?a=1")) == "a=1;joined=1;");
  CHECK(node.get("/nacos/v1/ns/echo//").status == 501);
  check_container_error(node.get("/nacos/v1/ns/nosuch/"), 501, "Not Implemented",
                        "no such api:GET:/nacos/v1/ns/nosuch/", "/nacos/v1/ns/nosuch/");
}

TEST_CASE("the context path is configurable") {
  options opts;
  opts.http.context_path = "/registry";
  api node(opts);
  CHECK(node.get("/registry/v1/ns/echo").status == 200);
  CHECK(node.get("/nacos/v1/ns/echo").status == 404);
  opts.http.context_path = "";
  api bare(opts);
  CHECK(bare.get("/v1/ns/echo").status == 200);
  CHECK(bare.get("/v1/ns/nosuch").status == 501);
  // nacre's own paths don't contain it.
  CHECK(node.get("/nacre/admin/echo").status == 200);
  CHECK(bare.get("/nacre/admin/echo").status == 200);
}

TEST_CASE("the last segment of a route, or the one before, can match any text") {
  api node;
  CHECK(body_of(node.get("/nacos/v2/ns/any/x?b=2")) == "b=2;");
  CHECK(body_of(node.get("/nacos/v2/ns/any/end?b=2")) == "b=2;");
  CHECK(body_of(node.get("/nacos/v2/ns/any/x/end")) == "|10.9.9.9");
}

TEST_CASE("if a handler throws, the client gets its refusal, or a 500 that hides the error text") {
  api node;
  check_text(node.get("/nacos/v1/ns/refuse"), 418, "refused");
  captured_log lines;
  auto x = node.get("/nacos/v1/ns/fail");
  CHECK(lines.count("error handler-failed GET /nacos/v1/ns/fail: ") == 1);
  check_container_error(x, 500, "Internal Server Error",
                        "the server failed to handle the request, see its log",
                        "/nacos/v1/ns/fail");
}

TEST_CASE("if rendering a delayed response fails, the client gets a 500") {
  api node;
  captured_log lines;
  for (bool dropped : {false, true}) {
    CAPTURE(dropped);
    auto sink = std::make_shared<keeping_sink>();
    CHECK_FALSE(
      node.routes.handle(request_of(http_method::get, "GET", "/nacos/v1/ns/fail-later"), sink));
    if (!dropped)
      later_ticket->complete({});
    later_ticket = nullptr;
    REQUIRE(sink->kept.size() == 1);
    check_container_error(sink->kept.front(), 500, "Internal Server Error",
                          "the server failed to handle the request, see its log", "");
  }
}

TEST_CASE("invalid UTF-8 in a path is replaced in the error text") {
  api node;
  check_container_error(node.get("/nacos/v1/ns/\xFFx"), 501, "Not Implemented",
                        "no such api:GET:/nacos/v1/ns/\xEF\xBF\xBDx", "/nacos/v1/ns/\xEF\xBF\xBDx");
}

TEST_CASE("values from the query come before those from a form (Spring FormContentFilter)") {
  api node;
  for (auto method : {http_method::post, http_method::put, http_method::patch, http_method::del}) {
    CHECK(body_of(node.send(method, "/nacos/v1/ns/echo?a=query", form, "a=body&b=2"))
          == "a=query;b=2;joined=query,body;");
    CHECK(body_of(node.send(method, "/nacos/v2/ns/echo", form, "a=x&a=y")) == "a=x;joined=x,y;");
  }
  // Clients 1.1.x send all parameters in both places.
  CHECK(body_of(node.send(http_method::post, "/nacos/v1/ns/echo?ip=1.1.1.1&port=80", form,
                          "ip=1.1.1.1&port=80"))
        == "ip=1.1.1.1;port=80;");
}

TEST_CASE("the body of a GET request and JSON bodies are ignored") {
  api node;
  CHECK(body_of(node.send(http_method::get, "/nacos/v1/ns/echo?b=1", form, "a=body")) == "b=1;");
  for (std::string_view type : {"application/json", "application/json;charset=UTF-8", "text/plain",
                                "", "application/x-www-form"}) {
    CAPTURE(type);
    CHECK(body_of(node.send(http_method::post, "/nacos/v1/ns/echo?b=1", type, "a=body&%zz"))
          == "b=1;");
  }
  // So the first required parameter is missing.
  check_text(node.send(http_method::post, "/nacos/v1/ns/instance", "application/json",
                       R"({"serviceName":"js-33","ip":"10.0.0.1","port":8080})"),
             400, "Param 'serviceName' is required.");
}

TEST_CASE("the content type of a form may have upper case letters and parameters") {
  api node;
  for (std::string_view type :
       {"application/x-www-form-urlencoded", "application/x-www-form-urlencoded;charset=UTF-8",
        "APPLICATION/X-WWW-FORM-URLENCODED; charset=utf-8"}) {
    CAPTURE(type);
    CHECK(body_of(node.send(http_method::put, "/nacos/v1/ns/echo", type, "b=2")) == "b=2;");
  }
}

TEST_CASE("multipart fields are read like those of a form") {
  api node;
  std::string body = "--B\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\nbody\r\n"
                     "--B\r\nContent-Disposition: form-data; name=\"b\"\r\n\r\n2\r\n--B--\r\n";
  for (std::string_view type :
       {"multipart/form-data; boundary=B", "multipart/form-data; boundary=\"B\"",
        "Multipart/Form-Data; charset=UTF-8; boundary=B; x=y"}) {
    CAPTURE(type);
    CHECK(body_of(node.send(http_method::post, "/nacos/v1/ns/echo?a=query", type, body))
          == "a=query;b=2;joined=query,body;");
  }
  for (std::string_view type : {"multipart/form-data", "multipart/form-data; boundary=C"})
    CHECK(node.send(http_method::post, "/nacos/v1/ns/echo", type, body).status == 400);
}

TEST_CASE("a parameter with an invalid escape is ignored (Tomcat Parameters.processParameters)") {
  api node;
  CHECK(body_of(node.get("/nacos/v1/ns/echo?b=100%&a=1")) == "a=1;joined=1;");
  CHECK(body_of(node.send(http_method::post, "/nacos/v1/ns/echo", form, "a=1&b=%4"))
        == "a=1;joined=1;");
}

TEST_CASE("a request with too many parameters gets a 400") {
  api node;
  std::string query = "/nacos/v1/ns/echo?";
  for (int i = 0; i < 257; ++i)
    query += "a&";
  check_container_error(node.get(query), 400, "Bad Request", "the request has too many parameters",
                        "/nacos/v1/ns/echo");
}

TEST_CASE("slow reads run in the background, and are refused if too many are waiting") {
  std::vector<std::function<void()>> aside;
  bool has_room = true;
  auto context = std::make_shared<node_context>(options(), 1, clock_source{});
  context->store.is_shown = true;
  api_environment environment{context, "10.1.1.1"};
  environment.queues = [&](queue_kind, const std::string&, const queued_job& read) {
    if (has_room)
      aside.emplace_back([read] { read(nullptr); });
    return has_room ? outcome{} : outcome{ec::unavailable, "no room"};
  };
  router routes(environment);
  auto ask = [&](std::string target, const std::shared_ptr<keeping_sink>& sink) {
    // The request is destroyed before the read runs, so the router must copy it.
    return routes.handle(request_of(http_method::get, "GET", target), sink);
  };
  auto sink = std::make_shared<keeping_sink>();
  CHECK_FALSE(ask("/nacos/v1/ns/catalog/services?pageNo=1&pageSize=10", sink));
  CHECK(sink->kept.empty());
  REQUIRE(aside.size() == 1);
  aside.front()();
  REQUIRE(sink->kept.size() == 1);
  CHECK(body_of(sink->kept.front()) == R"({"count":0,"serviceList":[]})");
  has_room = false;
  auto refused = ask("/nacos/v2/ns/client/list", sink);
  REQUIRE(refused);
  CHECK(refused->status == 503);
  CHECK(ask("/nacos/v1/ns/instance/list?serviceName=s", sink)); // not a slow read
}

TEST_SUITE_END();
