#include "actors/connections/connection_client.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("trace");

using namespace nacre;
using namespace nacre::test;

namespace {

struct silent_link final : connection_link {
  bool send(server_request) override { return true; }
  void close(std::string_view) override {}
};

struct traced_node : http_node {
  json_answer trace(const std::string& query = "") {
    return json_answer(done(http_method::get, "/nacre/admin/services/s/trace" + query));
  }

  void change(const std::string& more, http_method method = http_method::post) {
    done(method, "/nacos/v1/ns/instance?serviceName=s&ip=10.0.0.1&" + more);
    advance(1s);
  }

  std::string last_change() {
    auto all = trace("?joined=true&limit=1");
    auto x = all.root()["changes"].elements().at(0);
    auto text =
      x["instance"].scalar_text().value_or("") + ' ' + x["what"].scalar_text().value_or("");
    for (auto& step : x["steps"].elements())
      text += ' ' + step["event"].scalar_text().value_or("");
    return text;
  }

  bool is_current() {
    return trace().root()["subscribers"].elements().at(0)["current"].boolean() == true;
  }

  void poll(const std::string& more = "") {
    context->push.targets.prove("10.9.9.9", now());
    ask(http_method::get,
        "/nacos/v1/ns/instance/list?serviceName=s&clusters=a&clientIP=10.9.9.9&udpPort=5000" + more,
        "Nacos-Java-Client:v1.4.8");
    settle();
  }
};

} // namespace

TEST_CASE("a change has its steps up to the push, and a heartbeat has none") {
  traced_node node;
  node.subscribe("s", "10.9.9.9");
  node.change("port=80");
  CHECK(node.last_change()
        == "10.0.0.1:80 registered RegisterInstanceTraceEvent ClientRegisterServiceEvent "
           "ServiceChangedEvent PushDelayTask");
  CHECK(node.beat("s", "10.0.0.1"));
  node.change("port=80");
  CHECK(node.trace().root()["steps"].size() == 4);
  node.change("port=80&enabled=false", http_method::put);
  CHECK(
    node.last_change()
    == "10.0.0.1:80 offline RaftCommit InstanceMetadataEvent ServiceChangedEvent PushDelayTask");
}

TEST_CASE("the shard starts the changes of an instance without heartbeats") {
  traced_node node;
  node.change("port=80");
  node.advance(20s);
  CHECK(node.last_change()
        == "10.0.0.1:80 unhealthy HealthStateChangeTraceEvent ClientRegisterServiceEvent");
  node.advance(15s);
  CHECK(node.last_change()
        == "10.0.0.1:80 removed DeregisterInstanceTraceEvent ClientDeregisterServiceEvent");
}

TEST_CASE("the trace of a persistent instance starts with its commit") {
  traced_node node;
  node.change("port=80&ephemeral=false");
  CHECK(node.last_change() == "10.0.0.1:80 registered RaftCommit ClientRegisterServiceEvent");
}

TEST_CASE("a trace says since when it is complete") {
  traced_node node;
  node.change("port=1");
  node.change("port=2");
  node.change("port=3");
  auto since = [&](auto query) {
    return node.trace(query).root()["completeSince"].number().value_or(0);
  };
  auto start = since("");
  CHECK(since("?limit=2") == start + 1'000);
  CHECK(since("?limit=1") == start + 2'000); // the first step of the last change is missing
  auto& ring = node.context->naming.trace;
  auto other = ring.find(*node.key("s"), 1).steps.at(0);
  ++other.service;
  for (std::size_t i = 1; i < trace_ring::steps_max; ++i)
    ring.add(trace_step(other));
  CHECK(node.trace().root()["steps"].size() == 2);
  CHECK(since("") == start + 1'000);
}

TEST_CASE("a poll or an acknowledgement confirms a list, and other clusters make nobody late") {
  traced_node node;
  node.poll();
  CHECK(node.is_current());
  node.change("port=1&clusterName=a");
  CHECK_FALSE(node.is_current());
  node.poll("&healthyOnly=true");
  CHECK_FALSE_MESSAGE(node.is_current(), "that is not the subscribed list");
  node.poll();
  CHECK(node.is_current());
  node.change("port=2&clusterName=b");
  CHECK(node.is_current());
  node.change("port=3&clusterName=a");
  node.change("port=3&clusterName=a", http_method::del);
  CHECK_FALSE_MESSAGE(node.is_current(), "it may have received only the first push");
  caf::anon_send(node.context->push.udp.get(),
                 udp_ack{"10.9.9.9", 5000, node.context->push.last_packet_ref_time});
  node.settle();
  CHECK(node.is_current());
}

TEST_CASE("a gRPC subscriber is current when it has acknowledged the list of each selection") {
  traced_node node;
  connection_info info;
  info.id = "1";
  auto client = std::make_shared<connection>(info, std::make_shared<silent_link>(), node.now());
  open_connection(node.sys, node.context, client);
  auto send = [&](auto message) {
    caf::anon_send(client->actor.get(), message);
    node.advance(600ms);
  };
  for (auto clusters : {"a", "b", "b"})
    send(subscribe_service{node.key("s"), clusters, "app", nullptr});
  node.change("port=1&clusterName=a");
  auto last = node.context->push.last_request_id.load();
  send(request_answered{last, true});
  CHECK_FALSE(node.is_current());
  send(request_answered{last - 1, true});
  CHECK(node.is_current());
  send(unsubscribe_service{node.key("s"), "a", nullptr});
  CHECK(node.is_current());
}

TEST_SUITE_END();
