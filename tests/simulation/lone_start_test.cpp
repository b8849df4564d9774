// I12 for a member that has missed changes and starts alone: it takes no application back in time.
#include <doctest/doctest.h>

#include "protocol/access/crypto.hpp"
#include "tests/kit/content_cluster.hpp"
#include "tests/kit/has.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("lone start");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Node 0 runs alone. It has `old` in the configurations 0 and 1, and lacks configuration 2. The
/// stopped nodes have `new` in 1 and 2.
struct lone_cluster : content_cluster {
  lone_cluster() : content_cluster(1) {
    start_all();
    publish(0, "old");
    publish(1, "old");
    leave(0);
    run(5s);
    publish(1, "new");
    publish(2, "new");
    leave(1);
    leave(2);
    start(0);
    REQUIRE(run_until([&] { return is_reliable(0) && serves_configs(0); }, 60s));
  }

  void publish(std::size_t key, std::string content) {
    configs::publish x;
    x.key = key_of(key);
    x.content = std::move(content);
    auto write = request_change(*nodes[1].context, replicated::change_config{std::move(x)});
    run(1s);
    REQUIRE(write.code() == ec::none);
  }

  void regain_leader() {
    start(1);
    REQUIRE(run_until([&] { return named_at(0).size() == 3; }, 30s));
    run(2s);
  }

  reply query(std::size_t key, const std::string& path = "/nacos/v1/cs/configs?") {
    router routes({nodes[0].context, "10.1.1.1"}, nullptr);
    auto target = path + "group=G&groupName=G&dataId=" + key_of(key).data_id;
    auto answer =
      routes.handle(request_of(http_method::get, "GET", target), std::make_shared<keeping_sink>());
    REQUIRE(answer);
    return std::move(*answer);
  }
};

/// A gRPC client of node 0.
struct lone_listener {
  struct link final : connection_link {
    bool send(server_request request) override {
      if (request.type == "ConfigChangeNotifyRequest")
        notifications.push_back(request.body.str());
      return true;
    }
    void close(std::string_view) override {}
    std::vector<std::string> notifications;
  };

  explicit lone_listener(lone_cluster& x) : cluster(x) {
    connection_info info;
    info.id = "listener";
    info.client_ip = info.remote_ip = "10.9.9.9";
    client = std::make_shared<connection>(std::move(info), to, cluster.now());
    REQUIRE(open_connection(cluster.sys, cluster.nodes[0].context, client)
            == connection_table::admission::admitted);
    cluster.after_step = [this] { client->active = cluster.now(); };
  }

  /// @returns the list of changed configurations
  std::string listen(std::size_t key, const std::string& content) {
    pending_write answer;
    caf::anon_send(
      cluster.nodes[0].context->configs.listeners.get(),
      listen_to_configs{
        client, true, {}, {{cluster.key_of(key), "", hex_md5(content)}}, answer.ticket()});
    cluster.settle();
    return answer.results->at(0).text;
  }

  lone_cluster& cluster;
  std::shared_ptr<link> to = std::make_shared<link>();
  connection_ptr client;
};

} // namespace

TEST_CASE("a node that starts alone serves what it has, but calls nothing missing") {
  lone_cluster cluster;
  const std::string paths[] = {"/nacos/v1/cs/configs?", "/nacos/v1/cs/configs?show=all&",
                               "/nacos/v2/cs/config?", "/nacos/v3/client/cs/config?",
                               "/nacos/v3/admin/cs/config?"};
  cluster.run(60s);
  CHECK(body_of(cluster.query(1)) == "old");
  for (auto& path : paths) {
    CAPTURE(path);
    auto answer = cluster.query(2, path);
    CHECK(answer.status == 503);
    CHECK(has(body_of(answer), "has been without a Raft leader"));
  }
  cluster.regain_leader();
  CHECK(body_of(cluster.query(1)) == "new");
  CHECK(body_of(cluster.query(2)) == "new");
  CHECK(cluster.query(3).status == 404);
  cluster.crash(1); // it can't know whether the others go on
  cluster.run(30s);
  CHECK(cluster.query(3).status == 503);
  CHECK(body_of(cluster.query(2)) == "new");
}

TEST_CASE("a node that starts alone notifies listeners only when it has caught up with a leader") {
  lone_cluster cluster;
  lone_listener listener(cluster);
  auto& notifications = listener.to->notifications;
  CHECK(listener.listen(0, "older") == "[]");
  CHECK(listener.listen(1, "new") == "[]");
  CHECK(listener.listen(2, "new") == "[]");
  SUBCASE("with the same actor") {}
  SUBCASE("after a failure of the actor") {
    caf::anon_send_exit(cluster.nodes[0].context->configs.listeners.get(), caf::exit_reason::kill);
  }
  cluster.run(30s);
  CHECK(notifications.empty());
  cluster.regain_leader();
  REQUIRE(notifications.size() == 1);
  CHECK(has(notifications[0], R"("dataId":"c0")"));
  CHECK(has(listener.listen(0, "older"), R"("dataId":"c0")"));
  cluster.publish(1, "newer");
  CHECK(has(notifications.back(), R"("dataId":"c1")"));
}

TEST_CASE("a node that starts alone holds long polls until it has caught up with a leader") {
  lone_cluster cluster;
  auto poll = [&](std::size_t key, const std::string& content) {
    pending_write answer;
    caf::anon_send(
      cluster.nodes[0].context->configs.listeners.get(),
      poll_configs{
        "10.9.9.9", "", {{cluster.key_of(key), "", hex_md5(content)}}, 120s, answer.ticket()});
    cluster.settle();
    return answer;
  };
  std::array polls{poll(0, "older"), poll(1, "new"), poll(2, "new")};
  cluster.run(20s);
  for (auto& x : polls)
    CHECK_FALSE(x.done());
  cluster.regain_leader();
  for (auto& x : polls) { // their clients poll again
    REQUIRE(x.done());
    CHECK(x.results->at(0).text == "");
  }
  CHECK(poll(0, "older").results->at(0).text == "c0%02G%01");
  CHECK_FALSE(poll(1, "new").done());
}

TEST_SUITE_END();
