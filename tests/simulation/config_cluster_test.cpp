// Configurations in a cluster with random faults, in virtual time: every client ends with the
// newest version that it may see, and no client is notified without a change. `SEED=n SEEDS=1`
// repeats one run, `TRACE=1` prints its events.
#include "actors/configs/read_config.hpp"
#include "protocol/access/crypto.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("config cluster");

using namespace nacre;
using namespace nacre::test;

namespace {

class config_cluster : public simulated_cluster {
public:
  using simulated_cluster::note;
  using simulated_cluster::simulated_cluster;

  /// The number of clients that have connected.
  std::size_t connections = 0;

  static config_key key_of(std::size_t i) { return {"public", "G", "c" + std::to_string(i)}; }

  pending_write change(std::size_t at, configs::change x) {
    return request_change(*nodes[at].context, replicated::change_config{std::move(x)});
  }

  pending_write publish_content(std::size_t at, const config_key& key, std::string content,
                                std::string gray = "") {
    configs::publish x;
    x.key = key;
    x.content = std::move(content);
    x.gray = std::move(gray);
    x.clients = "10.9.9.9";
    return change(at, std::move(x));
  }

  /// Reads a configuration at this node, like a client. Returns nothing if it does not exist.
  std::optional<std::string> content_at(std::size_t at, const config_key& key) {
    auto entry = nodes[at].context->configs.table.find(key);
    auto visible = visible_to({.ip = "10.9.9.9"}, entry.get());
    if (!visible.version)
      return std::nullopt;
    auto content = read_content(*nodes[at].context, *visible.version);
    return content ? *content : "missing";
  }
};

/// A client that listens like the Java SDK: after a notification, it sends a listen request, and it
/// reads what has changed until nothing is left.
class listener {
public:
  listener(config_cluster& cluster, config_key key) : cluster_(cluster), key_(std::move(key)) {}

  struct link final : connection_link {
    explicit link(listener& x) : of(&x) {}
    bool send(server_request request) override {
      if (of && request.type == "ConfigChangeNotifyRequest")
        of->on_notified();
      return true;
    }
    void close(std::string_view) override {}
    listener* of;
  };

  void connect(std::size_t at) {
    at_ = at;
    link_ = std::make_shared<link>(*this);
    connection_info info;
    info.id = "listener " + key_.data_id + ' ' + std::to_string(++cluster_.connections);
    info.client_ip = info.remote_ip = "10.9.9.9";
    connection_ = std::make_shared<connection>(std::move(info), link_, cluster_.now());
    REQUIRE(open_connection(cluster_.sys, cluster_.nodes[at].context, connection_)
            == connection_table::admission::admitted);
    must_listen_ = true;
  }

  void disconnect() {
    if (!connection_)
      return;
    link_->of = nullptr;
    if (cluster_.up(at_))
      end_connection(connection_, change_reason::connection_closed);
    connection_.reset();
    answer_.reset();
  }

  /// Call this regularly.
  void live() {
    if (connection_ && !cluster_.up(at_))
      disconnect();
    if (!connection_)
      return;
    connection_->active = cluster_.now();
    if (answer_ && answer_->done()) {
      auto result = std::exchange(answer_, std::nullopt)->results->at(0);
      must_listen_ |= !result.ok();
      cluster_.note(connection_->info.id, " gets ", result.text, " from ", at_);
      if (result.ok() && result.text != "[]") {
        content = cluster_.content_at(at_, key_);
        must_listen_ = true;
      }
    }
    if (must_listen_ && !answer_) {
      must_listen_ = false;
      listened_version_ = version_here();
      answer_.emplace();
      caf::anon_send(
        cluster_.nodes[at_].context->configs.listeners.get(),
        listen_to_configs{connection_, true, {}, {{key_, "", md5()}}, answer_->ticket()});
    }
  }

  const config_key& key() const { return key_; }
  bool is_connected() const { return connection_ != nullptr; }

  std::optional<std::string> content;
  bool was_notified_without_change = false;

private:
  std::string md5() const { return content ? hex_md5(*content) : std::string(); }

  /// The md5 that the client should see at its node.
  std::string version_here() const {
    auto entry = cluster_.nodes[at_].context->configs.table.find(key_);
    return std::string(visible_to({.ip = "10.9.9.9"}, entry.get()).md5());
  }

  void on_notified() {
    cluster_.note(connection_->info.id, " is notified by ", at_);
    // It may have changed and changed back since the listen request.
    if (version_here() == md5() && listened_version_ == md5() && !answer_
        && !changed_since_listening)
      was_notified_without_change = true;
    changed_since_listening = false;
    must_listen_ = true;
  }

public:
  /// Whether anyone has changed the configuration since the last notification.
  bool changed_since_listening = false;

private:
  config_cluster& cluster_;
  const config_key key_;
  std::size_t at_ = 0;
  std::shared_ptr<link> link_;
  connection_ptr connection_;
  std::optional<pending_write> answer_;
  std::string listened_version_;
  bool must_listen_ = false;
};

class config_simulation : public config_cluster {
public:
  explicit config_simulation(std::uint64_t seed) : config_cluster(seed) {
    start_all();
    for (std::size_t i = 0; i < 6; ++i)
      listeners_.push_back(std::make_unique<listener>(*this, key_of(i % keys)));
  }
  ~config_simulation() {
    for (auto& x : listeners_)
      x->disconnect();
    settle();
  }

  void play() {
    for (int i = 0; i < 40; ++i) {
      disturb();
      write();
      live(std::chrono::milliseconds(100 + pick(2'000)));
    }
    net->heal();
    net->now = {};
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (!up(i))
        start(i);
    REQUIRE(run_until([this] { return all_ready(); }, 120s));
    live(60s);
    for (std::size_t i = 0; i < keys; ++i) {
      auto expected = content_at(0, key_of(i));
      note("the end: ", key_of(i).data_id, " is ", expected.value_or("removed"));
      for (std::size_t node = 1; node < nodes.size(); ++node)
        CHECK_MESSAGE(content_at(node, key_of(i)) == expected, "nodes differ");
      for (auto& x : listeners_)
        if (x->key() == key_of(i))
          CHECK_MESSAGE(x->content == expected, "a listener has an old version of ",
                        key_of(i).data_id);
    }
    for (auto& x : listeners_)
      CHECK_FALSE(x->was_notified_without_change);
  }

private:
  static constexpr std::size_t keys = 3;

  std::optional<std::size_t> some_ready_node() {
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (ready(i))
        all.push_back(i);
    return all.empty() ? std::nullopt : std::optional(all[pick(all.size())]);
  }

  void write() {
    auto at = some_ready_node();
    if (!at)
      return;
    auto key = key_of(pick(keys));
    for (auto& x : listeners_)
      x->changed_since_listening = true;
    auto gray = chance(20) ? "beta" : "";
    if (chance(20)) {
      note("remove ", key.data_id, " ", gray, " at ", *at);
      change(*at, configs::remove{key, gray, {}, {}});
    } else {
      auto content = "content " + std::to_string(++contents_);
      note("publish ", content, " as ", key.data_id, " ", gray, " at ", *at);
      publish_content(*at, key, content, gray);
    }
  }

  void disturb() {
    auto i = pick(nodes.size());
    switch (pick(10)) {
      case 0:
        note("isolate ", i);
        return isolate(i);
      case 1:
      case 2:
        note("heal");
        return net->heal();
      case 3:
      case 4:
        note(up(i) ? "crash " : "start ", i);
        return up(i) ? crash(i) : start(i);
      case 5:
        if (up(i)) {
          note("kill the listeners' actor of ", i);
          caf::anon_send_exit(nodes[i].context->configs.listeners.get(), caf::exit_reason::kill);
        }
        return;
      case 6: {
        auto& x = *listeners_[pick(listeners_.size())];
        x.disconnect();
        return;
      }
      default:
        return;
    }
  }

  void live(std::chrono::milliseconds span) {
    for (; span > 0ms; span -= 100ms) {
      for (auto& x : listeners_) {
        x->live();
        if (!x->is_connected())
          if (auto at = some_ready_node())
            x->connect(*at);
      }
      run(100ms);
    }
  }

  std::vector<std::unique_ptr<listener>> listeners_;
  std::size_t contents_ = 0;
};

} // namespace

TEST_CASE("every listener ends with the newest version that it may see") {
  auto play = [](std::uint64_t seed) {
    config_simulation cluster(seed);
    cluster.play();
  };
  under_seeds(play, 100);
}

TEST_CASE("a node that has lost its disk gets all contents") {
  config_cluster cluster(5);
  cluster.start_all();
  // In simulated time, forwarding 9 MB to the leader can take longer than a write may wait.
  std::size_t leader = 0;
  while (!cluster.nodes.at(leader).context->store.view.get()->leads_here)
    ++leader;
  auto publish = [&](std::size_t i, std::string content) {
    auto write = cluster.publish_content(leader, cluster.key_of(i), std::move(content));
    REQUIRE(cluster.run_until([&] { return write.done(); }, 10s));
    CHECK(write.code() == ec::none);
  };
  publish(0, "short");
  // So long that the log is replaced by a snapshot.
  std::string large;
  large.resize(9'000'000, 'x');
  publish(1, large);
  publish(2, large + 'y');
  publish(3, "last");
  cluster.run(2s);
  cluster.crash(2);
  cluster.nodes[2].disk = std::make_shared<memory_disk>();
  cluster.start(2);
  REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 60s));
  // The contents arrive in order.
  CHECK(cluster.run_until([&] { return cluster.content_at(2, cluster.key_of(3)) == "last"; }, 60s));
  const std::string expected[] = {"short", large, large + 'y', "last"};
  for (std::size_t i = 0; i < 4; ++i) {
    CAPTURE(i);
    auto content = cluster.content_at(2, cluster.key_of(i));
    REQUIRE(content);
    CHECK(content->size() == expected[i].size());
    CHECK(*content == expected[i]);
  }
}

TEST_CASE("of several nodes that replace the same version, one succeeds") {
  config_cluster cluster(1);
  cluster.start_all();
  std::vector<pending_write> writes;
  for (std::size_t i = 0; i < 3; ++i) {
    configs::publish x;
    x.key = cluster.key_of(0);
    x.content = "by " + std::to_string(i);
    x.only_if = configs::publish::condition::same_md5;
    x.expected_md5 = "0";
    writes.push_back(cluster.change(i, std::move(x)));
  }
  REQUIRE(cluster.run_until(
    [&] { return std::all_of(writes.begin(), writes.end(), [](auto& x) { return x.done(); }); },
    10s));
  CHECK(std::count_if(writes.begin(), writes.end(), [](auto& x) { return x.code() == ec::none; })
        == 1);
}

TEST_SUITE_END();
