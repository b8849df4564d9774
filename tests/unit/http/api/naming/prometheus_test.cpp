#include "actors/connection_table.hpp"
#include "actors/tables/request_times.hpp"
#include "http/metrics/metric_families.hpp"
#include "http/server/api_table.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

TEST_SUITE_BEGIN("prometheus");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

constexpr auto npos = std::string::npos;

bool has_line(const std::string& text, const std::string& line) {
  return ('\n' + text).find('\n' + line + '\n') != std::string::npos;
}

} // namespace

TEST_CASE("the metrics count services and instances under Nacos' names") {
  http_node node;
  node.register_instance("orders", "10.0.0.1");
  node.register_instance("orders", "10.0.0.2");
  node.settle();
  auto text = node.done(http_method::get, "/nacos/actuator/prometheus");
  CHECK(has_line(text, R"(nacos_monitor{module="naming",name="serviceCount"} 1)"));
  CHECK(has_line(text, R"(nacos_monitor{module="naming",name="ipCount"} 2)"));
  CHECK(has_line(text, R"(nacos_monitor{module="config",name="configCount"} 0)"));
  CHECK(has_line(text, "nacre_ready 1"));
}

TEST_CASE("nacre_ready follows the readiness probe, except for a drain") {
  http_node node;
  auto metrics = [&] { return node.done(http_method::get, "/nacos/actuator/prometheus"); };
  node.context->draining_since = node.now();
  CHECK(has_line(metrics(), "nacre_ready 1"));
  node.context->connections.descriptors_scarce = true;
  CHECK(has_line(metrics(), "nacre_ready 0"));
}

TEST_CASE("instances are counted by their health") {
  http_node node;
  node.register_instance("orders", "10.0.0.1");
  node.advance(10s);
  node.register_instance("orders", "10.0.0.2");
  node.advance(10s); // the first has sent no heartbeat for more than 15 s
  auto text = node.done(http_method::get, "/nacos/actuator/prometheus");
  CHECK(has_line(text, R"(nacre_instances{healthy="true"} 1)"));
  CHECK(has_line(text, R"(nacre_instances{healthy="false"} 1)"));
  node.advance(30s); // both are removed
  text = node.done(http_method::get, "/nacos/actuator/prometheus");
  CHECK(has_line(text, R"(nacre_instances{healthy="true"} 0)"));
  CHECK(has_line(text, R"(nacre_instances{healthy="false"} 0)"));
  CHECK(has_line(text, R"(nacos_naming_publisher{version="v1"} 0)"));
}

TEST_CASE("a scrape shows the actors as they were after the one before") {
  http_node node;
  CHECK(node.done(http_method::get, "/nacos/actuator/prometheus").find("push-engine") == npos);
  node.settle();
  auto text = node.done(http_method::get, "/nacos/actuator/prometheus");
  CHECK(has_line(text, R"(nacre_actor_mailbox_length{actor="push-engine"} 0)"));
  CHECK(has_line(text, R"(nacre_actor_delay_seconds{actor="client-shard-0"} 0)"));
}

TEST_CASE("the delay of an actor that does not answer grows") {
  actor_loads loads;
  CHECK(loads.start("store", steady_time(1s)));
  CHECK_FALSE(loads.start("store", steady_time(2s)));
  CHECK(loads.all(steady_time(6s))["store"].delay == 5s);
  loads.finish("store", 7, steady_time(9s));
  auto after = loads.all(steady_time(60s))["store"];
  CHECK(after.delay == 8s);
  CHECK(after.mailbox_length == 7);
}

TEST_CASE("only the services that changed most are listed") {
  change_ranking ranking;
  for (std::uint64_t i = 1; i <= 20; ++i)
    if (ranking.admits(i))
      ranking.add("s" + std::to_string(i), i);
  auto shown = ranking.all();
  CHECK(shown.size() == change_ranking::size_max);
  CHECK(shown.count("s11") == 1);
  CHECK_FALSE(ranking.admits(11));
  ranking.add("s11", 50);
  CHECK(ranking.all()["s11"] == 50);
}

TEST_CASE("rare client versions share a row, and free rows are used again") {
  client_versions versions;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i <= client_versions::separate_max; ++i)
    places.push_back(versions.add("v" + std::to_string(i)));
  CHECK(versions.rows().back().version == "other");
  CHECK(versions.rows().back().clients == 1);
  versions.remove(places[3]);
  CHECK(versions.add("new") == places[3]);
  CHECK(versions.add("v4") == places[4]);
  versions.remove(places.back());
  CHECK(versions.rows().back().clients == 0);
}

TEST_CASE("client versions that contain quotes and line breaks don't break the metrics") {
  http_node node;
  connection_info info;
  info.id = "1";
  info.remote_ip = "10.0.0.1";
  info.client_version = "a\"b\nc\\";
  auto client = std::make_shared<connection>(std::move(info), nullptr, node.now());
  node.context->connections.table.add(client, 10, 10);
  auto text = node.done(http_method::get, "/nacos/actuator/prometheus");
  CHECK(has_line(text, R"(nacre_grpc_connections{version="a\"b\nc\\"} 1)"));
}

TEST_CASE("requests are counted by path, method and status") {
  auto times = std::make_shared<request_times>(counted_paths(), std::vector<std::string_view>{"A"});
  std::string_view path = "/v1/ns/instance/list";
  times->http.add(path, http_result(http_method::get, 200), 2ms, steady_time(60s));
  times->http.add(path, http_result(http_method::get, 200), 40ms, steady_time(61s));
  times->http.add(path, http_result(http_method::get, 404), 50us, steady_time(61s));
  times->http.add("", http_result(http_method::post, 404), 50us, steady_time(61s));
  times->http.add("/unknown", http_result(http_method::get, 200), 2ms, steady_time(60s));
  times->rpc.add("A", 400, 3s, steady_time(60s));
  metric_families all;
  add_request_metrics(all, *times, steady_time(119s));
  auto text = to_text(all);
  CAPTURE(text);
  std::string labels = R"({exception="None",method="GET",outcome="SUCCESS",status="200",)"
                       R"(uri="/v1/ns/instance/list"} )";
  CHECK(has_line(text, "http_server_requests_seconds_count" + labels + "2"));
  CHECK(has_line(text, "http_server_requests_seconds_sum" + labels + "0.042"));
  CHECK(has_line(text, "http_server_requests_seconds_max" + labels + "0.04"));
  CHECK(has_line(text, R"(nacre_http_request_seconds_bucket{method="GET",status="200",)"
                       R"(uri="/v1/ns/instance/list",le="0.01"} 1)"));
  CHECK(text.find(R"(status="404",uri="NOT_FOUND")") != text.npos);
  CHECK(text.find("/unknown") == text.npos);
  CHECK(has_line(text, R"(grpc_server_requests_seconds_count{errorCode="400",module="naming",)"
                       R"(requestClass="A",success="false",throwableClass="None"} 1)"));
}

TEST_CASE("the longest duration is forgotten after the next minute") {
  duration_counter x;
  x.add(40ms, steady_time(61s));
  x.add(10ms, steady_time(130s));
  CHECK(x.recent_max(steady_time(179s)) == 40ms);
  CHECK(x.recent_max(steady_time(181s)) == 10ms);
  CHECK(x.recent_max(steady_time(240s)) == 0ms);
}

TEST_CASE("Spring's probes of liveness and readiness work with any context path") {
  for (std::string context_path : {"/nacos", "/registry", ""}) {
    CAPTURE(context_path);
    options opts;
    opts.http.context_path = context_path;
    http_api node(opts);
    auto ask = [&](const std::string& part) {
      auto answer = node.get(context_path + "/actuator/health" + part);
      return std::to_string(answer.status) + ' ' + body_of(answer);
    };
    for (auto part : {"", "/liveness", "/readiness"})
      CHECK(ask(part) == R"(200 {"status":"UP"})");
    node.context->is_starting = true;
    CHECK(ask("") == R"(503 {"status":"DOWN"})");
    CHECK(ask("/liveness") == R"(200 {"status":"UP"})");
    CHECK(ask("/readiness") == R"(503 {"status":"OUT_OF_SERVICE"})");
  }
}

TEST_CASE("clients can't choose label names that Prometheus refuses or that have a meaning") {
  http_node node;
  node.done(http_method::post, "/nacos/v1/ns/instance?serviceName=s&ip=10.0.0.1&port=80&metadata="
                               "%7B%22a.b-c%22%3A%221%22%2C%22__address__%22%3A%22evil%3A1%22%2C"
                               "%221x%22%3A%222%22%2C%22-%22%3A%223%22%7D");
  auto text = node.done(http_method::get, "/nacos/prometheus/namespaceId/public/service/s");
  CHECK(text
        == R"([{"targets":["10.0.0.1:80"],"labels":{"_1x":"2","__meta_clusterName":"DEFAULT",)"
           R"("__meta_nacos_group":"DEFAULT_GROUP","__meta_nacos_healthy":"true",)"
           R"("__meta_nacos_namespace":"public","__meta_nacos_service":"s",)"
           R"("a_b_c":"1","address__":"evil:1"}}])");
  CHECK(node.done(http_method::get, "/nacos/prometheus") == text);
  CHECK(node.done(http_method::get, "/nacos/prometheus/namespaceId/public") == text);
  CHECK(node.done(http_method::get, "/nacos/prometheus/namespaceId/none") == "[]");
  CHECK(node.done(http_method::get, "/nacos/prometheus/namespaceId/public/service/none") == "[]");
}

TEST_SUITE_END();
