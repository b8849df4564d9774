#include <doctest/doctest.h>

#include <string>

#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("why");

using namespace nacre;
using namespace std::chrono_literals;
using test::http_node;

namespace {

const std::string path = "/nacre/admin/why?";

/// Such as `shop 10.0.0.1:80:DEFAULT offline: set by 1.2.3.4: reboot`, one instance per line.
std::string states(const json_value& answer) {
  std::string result;
  for (auto& x : answer["instances"].elements())
    for (auto part : {"service", "instance", "state", "why"})
      result += x[part].scalar_text().value() + (part == std::string_view("why") ? "\n" : " ");
  return result;
}

std::string history(const json_value& answer) {
  std::string result;
  for (auto& x : answer["history"].elements())
    result += x["service"].scalar_text().value() + ' ' + x["what"].scalar_text().value() + " ("
              + x["why"].scalar_text().value() + ")\n";
  return result;
}

} // namespace

TEST_CASE("one answer says where an address is, in which state, and what happened to it") {
  http_node node;
  node.register_instance("shop", "10.0.0.1");
  node.register_instance("shop", "10.0.0.2");
  node.register_instance("cart", "10.0.0.1", {}, false);
  node.settle();
  node.done(http_method::put, "/nacre/admin/overrides?service=cart&instance=10.0.0.1:80&"
                              "enabled=false&reason=reboot&for=1h");
  node.advance(16s);
  auto text = node.done(http_method::get, path + "instance=10.0.0.1:80");
  json_document document(text);
  auto answer = document.root();
  auto all = states(answer);
  CHECK(all.find("@@shop 10.0.0.1:80:DEFAULT unhealthy its heartbeats have stopped\n") != all.npos);
  CHECK(all.find("@@cart 10.0.0.1:80:DEFAULT offline set by ") != all.npos);
  CHECK(all.find(": reboot\n") != all.npos);
  CHECK(all.find("10.0.0.2") == all.npos);
  CHECK(answer["missingNodes"].size() == 0);
  auto past = history(answer);
  CHECK(past.find("@@shop registered (request)\n") != past.npos);
  CHECK(past.find("@@shop unhealthy (heartbeats stopped)\n") != past.npos);
  CHECK(past.find("@@cart offline (request)\n") != past.npos);
}

TEST_CASE("the settings of each service are part of the answer") {
  http_node node;
  node.register_instance("shop", "10.0.0.1");
  node.register_instance("cart", "10.0.0.2");
  node.done(http_method::post, "/nacos/v1/ns/service?serviceName=empty&protectThreshold=0.4&"
                               "metadata=team%3Da");
  node.settle();
  auto services = [&](const std::string& question) {
    auto text = node.done(http_method::get, path + question);
    auto begin = text.find("\"services\":") + 11;
    return text.substr(begin, text.find(",\"unloadedSites\":") - begin);
  };
  CHECK(services("instance=10.0.0.1")
        == R"([{"namespaceId":"public","service":"DEFAULT_GROUP@@shop","protectThreshold":0.0,)"
           R"("ephemeral":true,"metadata":{},"dns":null,"xds":null}])");
  CHECK(services("service=empty")
        == R"([{"namespaceId":"public","service":"DEFAULT_GROUP@@empty","protectThreshold":0.4,)"
           R"("ephemeral":false,"metadata":{"team":"a"},"dns":null,"xds":null}])");
}

TEST_CASE("the history of an instance can be read after it was removed") {
  http_node node;
  node.register_instance("shop", "10.0.0.1");
  node.settle();
  node.advance(35s);
  for (auto question : {"instance=10.0.0.1", "service=shop", "service=shop&instance=10.0.0.1:80"}) {
    CAPTURE(question);
    auto text = node.done(http_method::get, path + question);
    json_document document(text);
    CHECK(document.root()["found"].number() == 0);
    CHECK(history(document.root())
          == "DEFAULT_GROUP@@shop registered (request)\n"
             "DEFAULT_GROUP@@shop unhealthy (heartbeats stopped)\n"
             "DEFAULT_GROUP@@shop removed (heartbeats stopped)\n");
  }
}

TEST_CASE("a question about nothing, or about something unknown, is refused") {
  http_node node;
  CHECK(node.get(path).status == 400);
  CHECK(node.get(path + "service=unknown").status == 404);
  CHECK(node.get(path + "instance=10.0.0.9").status == 404);
}

TEST_CASE("only the search for a service says that it was limited to a namespace and group") {
  http_node node;
  auto says_so = [&](const char* query) {
    return node.get(path + query).body.find("nacre find") != std::string::npos;
  };
  CHECK(says_so("service=unknown"));
  CHECK_FALSE(says_so("instance=10.0.0.9"));
}

TEST_SUITE_END();
