// The real `rollout_driver` against a cluster with random faults, late requests and other writers,
// in virtual time. `SEED=n SEEDS=1` repeats one run, `TRACE=1` prints its events.
//
// S1: a namespace that refuses has only valid or forced contents, and refuses no way back.
// S2: until the finish, only the addresses of a rollout get its content.
// S3: a rollout that has ended never comes back, and only a finished one becomes formal.
// S4: after a formal change, no reader gets an earlier rollout.
// S5: under a review, only approved contents reach further clients.
// S6: the command widens only after a whole wait of good checks, and its status fits the history.
#include "actors/configs/read_config.hpp"
#include "cli/configs/rollout_driver.hpp"
#include "http/server/relay.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("rollouts in a cluster");

using namespace nacre;
using namespace nacre::test;
using cli::exit_status;

namespace {

const config_key app_key{"public", "G", "app.yaml"};
const cli::fields app_fields{{"namespaceId", "public"}, {"groupName", "G"}, {"dataId", "app.yaml"}};
constexpr milliseconds step_wait{10'000};

/// Applications fail their check with the second kind, and crash with the third.
constexpr const char* good = "good";
constexpr const char* unhealthy = "unhealthy";
constexpr const char* crashing = "crashing";
constexpr const char* invalid = "[invalid";

bool is_kind(const std::string& content, std::string_view kind) { return content.ends_with(kind); }

std::string value_in(const cli::fields& all, std::string_view name) {
  auto found = std::ranges::find(all, name, &cli::fields::value_type::first);
  return found == all.end() ? "" : found->second;
}

/// An application with a listener over gRPC. It loads its configuration before it listens.
struct application {
  struct link final : connection_link {
    bool send(server_request) override { return must_listen = true; }
    void close(std::string_view) override {}
    bool must_listen = true;
  };

  std::string address;
  std::string content{};
  node_context_ptr node{};
  connection_ptr connection{};
  std::shared_ptr<link> notified{};
  std::optional<pending_write> answer{};
  std::int64_t starts_at_ms = 0;
  /// It never starts again, and fails the check.
  bool is_dead = false;
};

/// Three nodes with applications, and an HTTP client.
class shop_cluster : public simulated_cluster {
public:
  shop_cluster(std::uint64_t seed, bool refuses) : simulated_cluster(seed) {
    node_options.configs.refuse_broken = refuses ? "*" : "";
    start_all();
    for (int i = 1; i <= 6; ++i)
      apps.push_back({"10.1.0." + std::to_string(i)});
  }

  ~shop_cluster() {
    for (auto& x : apps)
      end_listening(x);
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        crash(i);
  }

  void live(milliseconds span) {
    for (; span > 0ms; span -= 250ms) {
      for (std::size_t i = 0; i < nodes.size(); ++i)
        if (up(i))
          routes_of(i);
      for (auto& x : apps)
        live(x);
      run(250ms);
    }
  }

  std::shared_ptr<keeping_sink> post(std::size_t at, const std::string& method,
                                     const std::string& path, const cli::fields& parameters) {
    auto target = (path.starts_with("/nacre") ? path : "/nacos" + path) + '?';
    for (auto& [name, value] : parameters)
      target += name + '=' + url_encoded(value) + '&';
    auto sink = std::make_shared<keeping_sink>();
    auto request =
      request_of(method == "GET" ? http_method::get : http_method::post, method, target);
    if (auto answer = routes_of(at).handle(request, sink))
      sink->kept.push_back(std::move(*answer));
    return sink;
  }

  /// Nothing if the node is down or silent.
  std::optional<reply> ask(std::size_t at, const std::string& method, const std::string& path,
                           const cli::fields& parameters) {
    if (!up(at))
      return std::nullopt;
    auto sink = post(at, method, path, parameters);
    settle();
    for (int i = 0; i < 40 && sink->kept.empty(); ++i)
      live(250ms);
    return sink->kept.empty() ? std::nullopt : std::optional(std::move(sink->kept.front()));
  }

  config_entry_ptr entry_at(std::size_t i) const {
    return up(i) ? nodes[i].context->configs.table.find(app_key) : nullptr;
  }

  std::vector<application> apps;
  /// The addresses that have loaded each content.
  std::map<std::string, address_set> reached;

private:
  router& routes_of(std::size_t i) {
    auto& context = nodes[i].context;
    auto [known, is_new] =
      routes_.try_emplace(context, api_environment{context, "10.1.1.1"}, nullptr);
    if (is_new)
      answer_other_nodes(*context, known->second);
    return known->second;
  }

  bool is_running(const node_context_ptr& x) const {
    return x && std::ranges::any_of(nodes, [&](auto& one) { return one.context == x; });
  }

  void end_listening(application& x) {
    if (x.connection && is_running(x.node))
      end_connection(x.connection, change_reason::connection_closed);
    x = {.address = x.address,
         .content = x.content,
         .starts_at_ms = now_ms() + 3'000,
         .is_dead = x.is_dead};
  }

  /// @returns whether the application runs with its current version
  bool load(application& x) {
    auto entry = x.node->configs.table.find(app_key);
    auto visible = visible_to({.ip = x.address}, entry.get());
    auto content = visible.version ? read_content(*x.node, *visible.version) : nullptr;
    if (content) {
      x.content = *content;
      reached[x.content].insert(x.address);
    }
    if (is_kind(x.content, crashing))
      end_listening(x);
    return content && x.node;
  }

  void begin_listening(application& x) {
    auto at = pick(nodes.size());
    x.node = serves_configs(at) && now_ms() >= x.starts_at_ms ? nodes[at].context : nullptr;
    if (!x.node || !load(x))
      return;
    connection_info info;
    info.id = "connection " + std::to_string(++listeners_);
    info.client_ip = info.remote_ip = x.address;
    x.notified = std::make_shared<application::link>();
    x.connection = std::make_shared<connection>(std::move(info), x.notified, now());
    REQUIRE(open_connection(sys, x.node, x.connection) == connection_table::admission::admitted);
  }

  void live(application& x) {
    if (x.is_dead)
      return end_listening(x);
    if (!x.connection)
      return begin_listening(x);
    if (!is_running(x.node) || x.connection->ended)
      return end_listening(x);
    x.connection->active = now();
    if (x.answer && x.answer->done())
      x.notified->must_listen |= std::exchange(x.answer, std::nullopt)->results->at(0).text != "[]";
    if (!x.notified->must_listen || x.answer || !load(x))
      return;
    x.notified->must_listen = false;
    caf::anon_send(
      x.node->configs.listeners.get(),
      listen_to_configs{
        x.connection, true, {}, {{app_key, "", hex_md5(x.content)}}, x.answer.emplace().ticket()});
  }

  std::map<node_context_ptr, router> routes_;
  std::size_t listeners_ = 0;
};

/// Knows which content may reach whom, from the requests that anybody has sent.
struct rollout_judge {
  struct known_content {
    std::string text;
    address_set may_reach{};
    bool is_forced = false;
    bool is_approved = false;
    /// It was sent as a formal version.
    bool is_direct = false;
  };

  void note_request(const std::string& path, const cli::fields& parameters) {
    if (auto text = value_in(parameters, "content"); !text.empty()) {
      auto& x = contents.try_emplace(hex_md5(text), known_content{text}).first->second;
      x.is_forced |= !value_in(parameters, "force").empty();
      x.is_direct = path != cli::rollouts_path;
      if (x.is_direct && !is_reviewed)
        x.may_reach = {"*"};
    }
    auto rollout = md5_by_id.find(value_in(parameters, "id"));
    if (rollout == md5_by_id.end() || path.ends_with("stop"))
      return;
    if (auto& x = contents.at(rollout->second); !is_reviewed || x.is_approved)
      x.may_reach.merge(
        read_addresses(path.ends_with("finish") ? "*" : value_in(parameters, "addresses")));
  }

  void check_node(const node_context_ptr& node, const std::vector<application>& apps) {
    auto entry = node->configs.table.find(app_key);
    auto& last = last_entries[node];
    if (!entry || entry == last)
      return;
    auto* rollout = entry->gray(rollout_name);
    if (rollout) {
      auto id = rollout->version.number;
      md5_by_id[std::to_string(id)] = rollout->version.md5;
      auto& newest = newest_ids[node];
      REQUIRE_MESSAGE((id > newest || (last && last->rollout(id))), "S3");
      REQUIRE_MESSAGE(id > entry->formal.number, "S4");
      newest = id;
    }
    last = entry;
    for (auto* version : {&entry->formal, rollout ? &rollout->version : &entry->formal})
      if (auto& x = contents.at(version->md5); !node->options.configs.refuse_broken.empty())
        REQUIRE_MESSAGE((x.is_forced || !is_kind(x.text, invalid)), "S1");
    for (auto& app : apps) {
      auto& x = contents.at(std::string(visible_to({.ip = app.address}, entry.get()).md5()));
      REQUIRE_MESSAGE((x.may_reach.contains("*") || x.may_reach.contains(app.address)),
                      "S2 or S5: ", x.text);
    }
  }

  /// @param events the oldest first
  void check_history(const std::vector<config_event>& events) {
    std::map<std::string, std::string> ends;
    std::set<std::string> formal;
    for (auto& x : events) {
      if (x.gray == rollout_name && x.before) {
        std::string how(x.after.detail(rollout_end_detail));
        REQUIRE_MESSAGE(ends.emplace(std::to_string(x.before.number), how).second, "S3");
        if (how == rollout_end::finished)
          formal.insert(x.before.md5);
      } else if (x.gray.empty()) {
        CHECK_MESSAGE((contents.at(x.after.md5).is_direct || formal.contains(x.after.md5)), "S3");
      }
    }
    for (auto& [id, status] : results) {
      REQUIRE_MESSAGE(ends.contains(id), "S6");
      CHECK_MESSAGE((status == exit_status::success) == (ends[id] == rollout_end::finished), "S6");
    }
  }

  bool is_reviewed = false;
  /// By md5.
  std::map<std::string, known_content> contents;
  std::map<std::string, std::string> md5_by_id;
  /// The id of the rollout and the exit status, for each run of the command.
  std::vector<std::pair<std::string, exit_status>> results;
  std::map<node_context_ptr, config_entry_ptr> last_entries;
  std::map<node_context_ptr, std::uint64_t> newest_ids;
};

/// Thrown through the driver, like SIGKILL.
struct command_killed {};

class rollout_simulation : public shop_cluster, public cli::rollout_host {
public:
  rollout_simulation(std::uint64_t seed, bool has_faults) : shop_cluster(seed, seed % 3 != 0) {
    after_step = [this] {
      for (auto& x : nodes)
        if (x.context)
          judge_.check_node(x.context, apps);
    };
    send("POST", "/v1/cs/configs", with_content(good));
    live(2s);
    has_faults_ = has_faults;
  }
  ~rollout_simulation() override { after_step = nullptr; }

  /// Continues the open rollout, or starts one. Nothing if the command has no result.
  std::optional<exit_status> run_command(const std::string& kind) {
    cli::rollout_driver driver(*this, {app_fields, "app.yaml", *cli::parse_steps(steps), step_wait},
                               output);
    command_ = {.node = pick(nodes.size())};
    auto entry = entry_at(command_.node);
    try {
      cli::fields force{{"force", chance(30) ? "true" : ""}};
      auto status = entry && entry->gray(rollout_name) ? driver.resume()
                                                       : driver.start(new_content(kind), force);
      note("the command ends with ", static_cast<int>(status));
      judge_.results.emplace_back(command_.id, status);
      return status;
    } catch (const cli::failure& x) {
      note("the command fails: ", x.what());
      output << x.what() << '\n';
    } catch (const command_killed&) {
      note("the command is killed");
    }
    return std::nullopt;
  }

  void play() {
    for (int i = 0; i < 3; ++i) {
      if (judge_.is_reviewed)
        approve_rollout();
      run_command(some_kind());
      disturb();
      live(3s);
    }
    heal();
    REQUIRE(run_until([this] { return all_ready(); }, 120s));
    while (!late_.empty())
      send_late();
    live(15s);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      auto events = visible_history(*nodes[i].context).history(app_key, 0, 100).events;
      judge_.check_history({events.rbegin(), events.rend()});
    }
  }

  // --- the world of the command ---

  std::string send(const std::string& method, const std::string& path,
                   const cli::fields& parameters) override {
    if (method == "POST") {
      note("command: ", path, ' ', value_in(parameters, "id"), ' ',
           value_in(parameters, "addresses"));
      check_step(path, parameters);
      judge_.note_request(path, parameters);
      if (has_faults_ && chance(30))
        late_.emplace_back(path, parameters);
    }
    bool is_lost = has_faults_ && chance(4);
    auto answer = is_lost ? std::nullopt : ask(command_.node, method, path, parameters);
    if (!answer || (has_faults_ && chance(method == "POST" ? 15 : 2)))
      throw cli::failure("no answer");
    if (answer->status == 409)
      throw cli::state_conflict(body_of(*answer));
    if (answer->status == 403)
      throw cli::not_permitted(body_of(*answer));
    if (answer->status != 200)
      throw cli::failure(body_of(*answer));
    return body_of(*answer);
  }

  milliseconds now() override { return milliseconds(now_ms()); }

  void wait(milliseconds time, const std::string& status) override {
    note(status);
    if (on_wait)
      on_wait();
    if (has_faults_ && chance(25))
      disturb();
    if (has_faults_ && chance(1))
      throw command_killed{};
    live(time);
  }

  bool is_interrupted() override { return command_.is_interrupted; }

  bool check(const address_set& addresses) override {
    REQUIRE_FALSE(addresses.empty());
    bool is_good = !(has_faults_ && chance(3)) && std::ranges::none_of(apps, [&](auto& x) {
      return addresses.contains(x.address) && (x.is_dead || is_kind(x.content, unhealthy));
    });
    if (!is_good)
      command_.good_since.reset();
    else if (!command_.good_since)
      command_.good_since = now();
    command_.last_check = now();
    return is_good;
  }

  std::string steps = "1,25%,100%";
  std::ostringstream output;
  std::function<void()> on_wait;

private:
  /// The command may only go beyond its first step with a content that has proved itself.
  void check_step(const std::string& path, const cli::fields& parameters) {
    auto id = value_in(parameters, "id");
    auto addresses = value_in(parameters, "addresses");
    if (id.empty())
      return;
    command_.id = id;
    if (path.ends_with("stop") || (path.ends_with("widen") && addresses == command_.addresses))
      return;
    if (!command_.addresses.empty()) {
      REQUIRE_MESSAGE(command_.good_since, "S6");
      REQUIRE_MESSAGE(command_.last_check - *command_.good_since >= step_wait, "S6");
      auto& text = judge_.contents.at(judge_.md5_by_id.at(id)).text;
      REQUIRE_MESSAGE((!is_kind(text, unhealthy) && !is_kind(text, crashing)), "S6: ", text);
    }
    if (path.ends_with("widen")) {
      command_.addresses = addresses;
      command_.good_since.reset();
    }
  }

  std::string some_kind() {
    return std::vector{good, good, good, unhealthy, crashing, invalid}.at(pick(6));
  }

  std::string new_content(const std::string& kind) {
    return "number: " + std::to_string(++contents_) + "\nkind: " + kind;
  }

  cli::fields with_content(const std::string& kind) {
    auto all = app_fields;
    all.emplace_back("content", new_content(kind));
    return all;
  }

  /// A request of another person.
  std::optional<reply> write(std::size_t at, const std::string& path, cli::fields parameters) {
    note("somebody: ", path, " at ", at);
    judge_.note_request(path, parameters);
    if (chance(30))
      late_.emplace_back(path, parameters);
    return ask(at, "POST", path, parameters);
  }

  void take_step(std::size_t at) {
    auto entry = entry_at(at);
    auto* rollout = entry ? entry->gray(rollout_name) : nullptr;
    if (!rollout)
      return;
    auto parameters = app_fields;
    parameters.emplace_back("id", std::to_string(rollout->version.number));
    parameters.emplace_back("addresses", chance(30) ? "*" : apps[pick(apps.size())].address);
    write(at,
          cli::rollouts_path + std::string(std::vector{"/widen", "/finish", "/stop"}.at(pick(3))),
          parameters);
  }

  void go_back(std::size_t at) {
    auto parameters = app_fields;
    auto entry = entry_at(at);
    parameters.emplace_back("nid", std::to_string(entry ? entry->formal.number : 0));
    bool has_earlier = entry && entry->formal.number != entry->id;
    auto answer =
      write(at, has_earlier ? "/nacre/admin/configs/rollback" : "/nacre/admin/configs/restore",
            parameters);
    CHECK_MESSAGE((!answer || answer->status != 400), "S1");
  }

  /// @returns the text of the outcome. Nothing if the change has failed
  std::optional<std::string> review(reviews::change x) {
    auto at = pick(nodes.size());
    if (!ready(at))
      return std::nullopt;
    auto write = request_change(*nodes[at].context, replicated::change_review{std::move(x)});
    run_until([&] { return write.done(); }, 5s);
    if (!write.done() || write.code() != ec::none)
      return std::nullopt;
    reviews_ = nodes[at].context->configs.reviews.get();
    return write.results->at(0).text;
  }

  void approve_rollout() {
    configs::publish x;
    x.key = app_key;
    x.gray = rollout_name;
    x.content = new_content(chance(70) ? good : unhealthy);
    auto& known = judge_.contents[hex_md5(x.content)] = {x.content};
    auto id = review(reviews::submit{x, "ann", "", 0});
    auto draft = id ? reviews_->find(std::stoull(*id)) : nullptr;
    known.is_approved = draft && chance(80);
    if (known.is_approved)
      review(reviews::approve{draft->id, "bob", draft->digest});
  }

  void send_late() {
    auto chosen = late_.begin() + static_cast<std::ptrdiff_t>(pick(late_.size()));
    note("late: ", chosen->first);
    if (auto at = pick(nodes.size()); up(at))
      post(at, "POST", chosen->first, chosen->second);
    late_.erase(chosen);
  }

  void heal() {
    note("heal");
    net->heal();
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (!up(i))
        start(i);
  }

  void disturb() {
    auto at = pick(nodes.size());
    auto what = pick(20);
    if (what < 2) {
      note("isolate ", at);
      isolate(at);
    } else if (what < 4 && up(at)) {
      note("crash ", at);
      crash(at);
    } else if (what < 11) {
      heal();
    } else if (what < 15 && !late_.empty()) {
      send_late();
    } else if (what == 15) {
      write(at, "/v1/cs/configs", with_content(chance(50) ? good : invalid));
    } else if (what == 16) {
      take_step(at);
    } else if (what == 17) {
      go_back(at);
    } else if (what == 18 && review(reviews::put_policy{"public", {}})) {
      note("reviews are on");
      judge_.is_reviewed = true;
    } else if (what == 19) {
      command_.is_interrupted = true;
    }
  }

  /// The present run of the command.
  struct {
    std::size_t node = 0;
    std::string id{};
    /// Those of its last widening.
    std::string addresses{};
    std::optional<milliseconds> good_since{};
    milliseconds last_check{};
    bool is_interrupted = false;
  } command_;
  rollout_judge judge_;
  bool has_faults_ = false;
  std::vector<std::pair<std::string, cli::fields>> late_;
  std::shared_ptr<const review_state> reviews_;
  std::size_t contents_ = 0;
};

} // namespace

TEST_CASE("rollouts keep their promises despite faults, late requests and other writers") {
  under_seeds([](std::uint64_t seed) { rollout_simulation(seed, true).play(); }, 100);
}

TEST_CASE("a harmful content reaches one application, and a good one reaches all") {
  rollout_simulation world(1, false);
  for (auto* kind : {unhealthy, crashing}) {
    CHECK(world.run_command(kind) == exit_status::unhealthy);
    CHECK(world.reached.rbegin()->second.size() == 1);
    world.live(10s);
    for (auto& x : world.apps)
      CHECK(is_kind(x.content, good));
  }
  CHECK(world.run_command(good) == exit_status::success);
  CHECK(world.reached.rbegin()->second.size() == world.apps.size());
  CHECK(world.output.str().find("step 2 of 3: 2 of 6 addresses") != std::string::npos);
}

TEST_CASE("a good rollout survives the restart of any node") {
  for (std::size_t i = 0; i < 3; ++i) {
    rollout_simulation world(2, false);
    world.on_wait = [&, count = 0]() mutable {
      if (++count == 2)
        world.crash(i);
      if (count == 6)
        world.start(i);
    };
    CHECK_MESSAGE(world.run_command(good) == exit_status::success, world.output.str());
  }
}

TEST_CASE("an application that fails in the last step stays in the check") {
  rollout_simulation world(3, false);
  world.on_wait = [&] {
    if (auto* rollout = world.entry_at(0)->gray(rollout_name); rollout && rollout->clients == "*")
      world.apps.front().is_dead = true;
  };
  CHECK(world.run_command(good) == exit_status::unhealthy);
  CHECK_MESSAGE(world.output.str().find("(6 addresses): the check failed 3 times")
                  != std::string::npos,
                world.output.str());
}

TEST_CASE("the listeners of a node that is missing still count") {
  for (std::size_t i = 0; i < 3; ++i) {
    rollout_simulation world(4, false);
    std::size_t lost = 0;
    world.on_wait = [&, count = 0]() mutable {
      if (++count != 2)
        return;
      for (auto& x : world.apps) {
        x.is_dead = x.node == world.nodes[i].context;
        lost += x.is_dead ? 1 : 0;
      }
      world.crash(i);
    };
    auto status = world.run_command(good);
    CHECK_MESSAGE((lost == 0 || status != exit_status::success), world.output.str());
  }
}

TEST_CASE("a rollout whose clients have all crashed is stopped when it is continued") {
  rollout_simulation world(5, false);
  world.on_wait = [] { throw command_killed{}; };
  REQUIRE_FALSE(world.run_command(good));
  world.on_wait = nullptr;
  for (auto& x : world.apps)
    x.is_dead = true;
  world.live(1s);
  CHECK(world.run_command(good) == exit_status::unhealthy);
}

TEST_CASE("a rollout that is continued for all first checks the addresses that it has") {
  rollout_simulation world(7, false);
  world.on_wait = [] { throw command_killed{}; };
  REQUIRE_FALSE(world.run_command(crashing));
  world.on_wait = nullptr;
  world.live(2s);
  world.steps = "100%";
  CHECK(world.run_command(crashing) == exit_status::unhealthy);
  CHECK(world.reached.rbegin()->second.size() == 1);
}

TEST_CASE("a command that can't stop its rollout says what to do") {
  rollout_simulation world(6, false);
  world.on_wait = [&] {
    for (std::size_t i = 0; i < 3; ++i)
      world.isolate(i);
  };
  CHECK_FALSE(world.run_command(unhealthy));
  CHECK(world.output.str().find("Use nacre rollouts stop, if necessary") != std::string::npos);
}
