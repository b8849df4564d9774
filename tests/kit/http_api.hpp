#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "http/server/router.hpp"
#include "tests/kit/deterministic.hpp"
#include "tests/kit/request_of.hpp"

namespace nacre::test {

/// Collects the replies that are sent after the handler has returned.
struct keeping_sink final : reply_sink {
  void post(reply&& x) override { kept.push_back(std::move(x)); }
  std::vector<reply> kept;
};

/// The HTTP API of a node without sockets and actors. Only for requests that are answered
/// immediately. Both clocks stand still, because the time of a list depends on both.
class http_api {
public:
  /// @param add_more adds calls that only the test needs
  explicit http_api(options opts = {}, void (*add_more)(api_table&) = nullptr)
    : context(std::make_shared<node_context>(std::move(opts), 1,
                                             clock_source{[] { return wall_at(1'795'219'402'626); },
                                                          [now = steady_now()] { return now; }})),
      routes({context, "10.1.1.1"}, add_more) {
    context->store.is_shown = true;
  }

  reply ask(const http_request& request) {
    auto sink = std::make_shared<keeping_sink>();
    auto answer = routes.handle(as_operator(*context, request), sink);
    REQUIRE(answer);
    // The client would take a second reply for the response to its next request.
    CHECK(sink->kept.empty());
    CHECK(sink.use_count() == 1);
    return std::move(*answer);
  }

  reply ask(http_method method, std::string_view name, std::string_view target) {
    return ask(request_of(method, name, target));
  }

  reply get(std::string_view target) { return ask(http_method::get, "GET", target); }
  reply post(std::string_view target) { return ask(http_method::post, "POST", target); }
  reply put(std::string_view target) { return ask(http_method::put, "PUT", target); }

  reply send(http_method method, std::string_view target, std::string_view content_type,
             std::string_view body) {
    auto request = request_of(method, "BODY", target);
    request.content_type = content_type;
    request.body = body;
    return ask(request);
  }

  void set_switch(std::string_view entry, std::string_view value) {
    auto changed = std::make_shared<switch_domain>(*context->naming.metadata.switches());
    REQUIRE_FALSE(changed->set(entry, value));
    context->naming.metadata.set_switches(changed);
  }

  node_context_ptr context;
  router routes;
};

/// The HTTP API of a node with its actors, without sockets.
class http_node : public node_fixture {
public:
  explicit http_node(options opts = {}) : node_fixture(1, std::move(opts)) {}

  reply ask(http_method method, std::string_view target, std::string_view agent = "") {
    auto request = request_of(method, "M", target);
    request.user_agent = agent;
    return ask(request);
  }

  reply ask(const http_request& request) {
    auto sink = std::make_shared<keeping_sink>();
    if (auto answer = routes.handle(as_operator(*context, request), sink))
      return std::move(*answer);
    settle();
    REQUIRE(sink->kept.size() == 1);
    return std::move(sink->kept.front());
  }

  reply get(std::string_view target) { return ask(http_method::get, target); }

  /// Sends a request that must succeed.
  /// @returns the body of the response
  std::string done(http_method method, std::string_view target) {
    CAPTURE(target);
    auto answer = ask(method, target);
    auto text = body_of(answer);
    CAPTURE(text);
    CHECK(answer.status == 200);
    return text;
  }

  router routes{{context, "10.1.1.1"}};
};

} // namespace nacre::test
