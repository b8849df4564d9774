#include "actors/connections/connection_client.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("push of a list without usable instances");

using namespace nacre;
using namespace nacre::test;

namespace {

using sizes = std::vector<std::size_t>;

struct size_recorder final : connection_link {
  bool send(server_request request) override {
    json_document body(request.body.str());
    if (!is_full)
      pushed.push_back(body.root()["serviceInfo"]["hosts"].size());
    return !is_full;
  }
  void close(std::string_view) override {}

  sizes pushed;
  bool is_full = false;
};

/// A service with one instance in the cluster `a`, and a gRPC subscriber.
struct lone_provider : http_node {
  explicit lone_provider(const std::string& clusters = "") {
    send(http_method::post);
    connection_info info;
    info.id = "1";
    client = std::make_shared<connection>(std::move(info), link, now());
    open_connection(sys, context, client);
    caf::anon_send(client->actor.get(), subscribe_service{key("s"), clusters, "app", nullptr});
    advance(1s);
    link->pushed.clear();
  }

  void send(http_method method, const std::string& more = "port=1&clusterName=a") {
    done(method, "/nacos/v1/ns/instance?serviceName=s&ip=10.0.0.1&" + more);
  }

  /// The sizes of the lists since the last call.
  sizes pushes_after(milliseconds time) {
    advance(time, 10ms);
    return std::exchange(link->pushed, {});
  }

  std::shared_ptr<size_recorder> link = std::make_shared<size_recorder>();
  connection_ptr client;
};

} // namespace

TEST_CASE("a refill ends the wait of an empty list, and queries never wait") {
  lone_provider x;
  x.send(http_method::del);
  CHECK(x.shown("s").empty());
  CHECK(x.pushes_after(300ms).empty());
  x.send(http_method::post);
  CHECK(x.pushes_after(0ms) == sizes{1});
  CHECK(x.pushes_after(1s).empty());
}

TEST_CASE("an empty list waits for exactly one merge window") {
  lone_provider x;
  SUBCASE("after a pause") {}
  SUBCASE("although a push was pending") {
    for (std::string weight : {"2", "3"})
      x.send(http_method::post, "port=1&clusterName=a&weight=" + weight);
    CHECK(x.pushes_after(400ms) == sizes{1});
  }
  SUBCASE("counted from its last removal") {
    x.send(http_method::del);
    x.advance(400ms);
    x.send(http_method::post);
    CHECK(x.pushes_after(0ms) == sizes{1});
  }
  x.send(http_method::del);
  CHECK(x.pushes_after(300ms).empty());
  for (auto method : {http_method::post, http_method::del})
    x.send(method, "port=2&clusterName=a&enabled=false");
  CHECK(x.pushes_after(190ms).empty());
  CHECK(x.pushes_after(10ms) == sizes{0});
}

TEST_CASE("a list also waits if its last instance was taken offline") {
  lone_provider x;
  x.send(http_method::put, "port=1&clusterName=a&enabled=false");
  CHECK(x.pushes_after(400ms).empty());
  CHECK(x.pushes_after(100ms) == sizes{0});
}

TEST_CASE("the loss of the last usable instance waits, although others stay listed") {
  lone_provider x;
  for (auto* other : {"port=2&clusterName=a&healthy=false", "port=3&clusterName=a&weight=0"})
    x.send(http_method::post, other);
  x.pushes_after(2s);
  x.send(http_method::del);
  CHECK(x.pushes_after(300ms).empty());
  SUBCASE("until it returns") {
    x.send(http_method::post);
    CHECK(x.pushes_after(0ms) == sizes{3});
  }
  SUBCASE("and changes of the others don't extend that") {
    x.send(http_method::del, "port=2&clusterName=a");
    CHECK(x.pushes_after(200ms) == sizes{1});
  }
  SUBCASE("also if the list becomes empty") {
    for (auto* other : {"port=2&clusterName=a", "port=3&clusterName=a"})
      x.send(http_method::del, other);
    CHECK(x.pushes_after(200ms) == sizes{0});
  }
}

TEST_CASE("a list that had no usable instance only waits if it becomes empty") {
  lone_provider x;
  x.send(http_method::put, "port=1&clusterName=a&weight=0");
  CHECK(x.pushes_after(490ms).empty());
  CHECK(x.pushes_after(2s) == sizes{1});
  x.send(http_method::post, "port=2&clusterName=a&weight=0");
  CHECK(x.pushes_after(0ms) == sizes{2});
  x.send(http_method::del, "port=2&clusterName=a");
  x.pushes_after(2s);
  x.send(http_method::del);
  CHECK(x.pushes_after(490ms).empty());
  CHECK(x.pushes_after(10ms) == sizes{0});
}

TEST_CASE("the empty list of one cluster waits, and delays no other list") {
  for (std::string clusters : {"a", "a,b"}) {
    lone_provider x(clusters);
    x.send(http_method::post, "port=2&clusterName=b");
    x.pushes_after(600ms);
    x.send(http_method::del);
    CHECK(x.pushes_after(300ms) == (clusters == "a" ? sizes{} : sizes{1}));
    x.send(http_method::post, "port=2&clusterName=b&weight=2");
    CHECK(x.pushes_after(200ms) == (clusters == "a" ? sizes{0} : sizes{1}));
  }
}

TEST_CASE("a repeated push doesn't send an empty list early") {
  lone_provider x;
  x.link->is_full = true;
  x.send(http_method::post, "port=1&clusterName=a&weight=2");
  x.advance(600ms);
  x.send(http_method::del);
  x.link->is_full = false;
  caf::anon_send(x.client->actor.get(), link_drained{});
  CHECK(x.pushes_after(490ms).empty());
  CHECK(x.pushes_after(10ms) == sizes{0});
}

TEST_CASE("deleting a service that has expired pushes nothing") {
  lone_provider x;
  x.send(http_method::del);
  for (int i = 0; i < 70; ++i) {
    x.client->active = x.now();
    x.advance(1s);
  }
  REQUIRE_FALSE(x.find("s")->listed);
  x.link->pushed.clear();
  x.done(http_method::del, "/nacos/v1/ns/service?serviceName=s");
  CHECK(x.link->pushed.empty());
  CHECK_FALSE(x.find("s")->has_lost_instances);
}

TEST_SUITE_END();
