// Replays recorded gRPC sessions of Nacos 2.5.1, and compares types, codes, keys and values.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <list>
#include <set>
#include <sstream>

#include "actors/base/joined_tickets.hpp"
#include "actors/configs/client_metrics.hpp"
#include "protocol/text/json_writer.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/repository.hpp"
#include "tests/kit/sdk_client.hpp"

TEST_SUITE_BEGIN("recorded grpc");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Keys whose values differ between servers.
const std::set<std::string_view> own_values{"lock", "lastRefTime", "connectionId", "requestId",
                                            "lastModified"};

/// The recorded server sometimes returns the text of a Java exception.
bool is_java_exception(const json_value& x) {
  return x.string().value_or("").starts_with("Cannot invoke ");
}

/// Keys of later versions than the recorded one.
const std::set<std::string_view> more_keys{"allIps",          "mcp",   "agent",      "agentCardV1",
                                           "mcpDraftRelease", "radV1", "radWatchV1", "lock",
                                           "fuzzyWatch"};

void compare(const json_value& expected, const json_value& actual, const std::string& path) {
  CAPTURE(path);
  if (expected.is_object()) {
    REQUIRE(actual.is_object());
    std::set<std::string_view> known;
    for (auto [given_key, value] : expected.members()) {
      auto key = given_key;
      known.insert(key);
      auto found = actual[key];
      CHECK_MESSAGE(found, "missing " << path << '.' << key);
      if (found && !own_values.contains(key) && !is_java_exception(value))
        compare(value, found, path + '.' + std::string(key));
    }
    for (auto& member : actual.members()) {
      auto key = member.first;
      CHECK_MESSAGE((known.contains(key) || more_keys.contains(key)),
                    "unexpected " << path << '.' << key);
    }
  } else if (expected.is_array()) {
    auto a = expected.elements();
    auto b = actual.elements();
    REQUIRE(a.size() == b.size());
    for (std::size_t i = 0; i < a.size(); ++i)
      compare(a[i], b[i], path + '[' + std::to_string(i) + ']');
  } else {
    CHECK(expected.scalar_text() == actual.scalar_text());
  }
}

/// Tokens by their names in a recording.
using tokens = std::map<std::string_view, std::string>;
/// The name of the token for requests that were recorded without one.
constexpr std::string_view usual_token = "usual";

/// A recorded client and its position in the recording.
class player {
public:
  player(live_node& node, const tokens& known, std::vector<json_value> steps)
    : node_(node), tokens_(known), client_(node.address()), steps_(std::move(steps)) {}

  bool done() const { return at_ == steps_.size(); }

  /// Replays one step. @returns false if an expected push doesn't arrive in time
  bool step(milliseconds patience) {
    auto& x = steps_[at_];
    std::string from(*x["from"].string());
    type_ = *x["type"].string();
    CAPTURE(type_);
    if (from == "client")
      send(x);
    else if (from == "server-stream" && type_ == "END")
      client_.disconnect(); // the recorded client has cancelled the call itself
    else if (!receive(x, from == "server", patience))
      return false;
    ++at_;
    return true;
  }

private:
  void send(const json_value& x) {
    auto body = text_of(x["body"]);
    if (type_.starts_with("ConfigFuzzyWatch") || type_ == "ClientConfigMetricResponse")
      use_own_request_id(x, body);
    if (type_ == "ClientConfigMetricResponse")
      return answer_with_metrics(x, body);
    if (type_ == "ConnectionSetupRequest" || type_.ends_with("Response"))
      return client_.write(type_, body);
    if (auto seconds = x["wait"].number())
      node_.ahead = node_.ahead.load() + milliseconds(static_cast<int>(*seconds * 1000));
    auto message = sdk_client::payload(type_, body);
    if (tokens_.contains(usual_token))
      (*message.mutable_metadata()->mutable_headers())["accessToken"] = tokens_.at(usual_token);
    if (auto name = x["token"].string())
      (*message.mutable_metadata()->mutable_headers())["accessToken"] =
        name->empty() ? "" : tokens_.at(*name);
    for (auto& [name, value] : x["headers"].members())
      (*message.mutable_metadata()->mutable_headers())[std::string(name)] =
        value.string().value_or("");
    answer_ = client_.call(message);
  }

  /// The node must recognise these responses, because it waits for them.
  void use_own_request_id(const json_value& x, std::string& body) const {
    if (auto recorded = x["body"]["requestId"].string()) {
      auto field = "\"requestId\":\"" + std::string(*recorded);
      body.replace(body.find(field), field.size(), "\"requestId\":\"" + request_id_);
    }
  }

  /// An operator has caused the recorded request.
  void ask_for_metrics() {
    auto result = std::make_shared<std::promise<std::string>>();
    metrics_ = result->get_future();
    collect_client_metrics(*node_.context,
                           node_.context->connections.table.all().at(0)->info.client_ip,
                           {"public", "G", "x-a"},
                           ticket_for([result](const outcome& x) { result->set_value(x.text); }));
  }

  void answer_with_metrics(const json_value& x, const std::string& body) {
    client_.write(type_, body);
    CHECK(metrics_.get() == text_of(x["body"]["metrics"]));
  }

  bool receive(const json_value& x, bool unary, milliseconds patience) {
    if (type_ == "ClientConfigMetricRequest")
      ask_for_metrics();
    auto message = unary ? std::optional(answer_) : client_.next(patience);
    if (!message)
      return false;
    CAPTURE(message->body);
    CHECK(message->type == type_);
    json_document actual(message->body);
    compare(x["body"], actual.root(), type_);
    if (!unary)
      request_id_ = actual.root()["requestId"].string().value_or("");
    return true;
  }

  static std::string text_of(const json_value& x) {
    if (x.is_object() || x.is_array()) {
      bool object = x.is_object();
      std::string text(1, object ? '{' : '[');
      auto add = [&](const std::string& part) { text += (text.size() > 1 ? "," : "") + part; };
      for (auto [key, value] : x.members())
        add('"' + std::string(key) + "\":" + text_of(value));
      for (auto& value : x.elements())
        add(text_of(value));
      return text + (object ? '}' : ']');
    }
    if (x.is_null())
      return "null";
    if (auto text = x.string())
      return json_writer().string(*text).take();
    return x.scalar_text().value_or("");
  }

  live_node& node_;
  const tokens& tokens_;
  sdk_client client_;
  std::vector<json_value> steps_;
  std::size_t at_ = 0;
  std::string type_;
  remote_message answer_;
  /// Of the node's last request.
  std::string request_id_;
  std::future<std::string> metrics_;
};

/// The sessions of a recording ran at the same time. The last one goes first. Whenever it waits for
/// a push that doesn't arrive, the others continue.
void play(live_node& node, const json_value& recording, const tokens& known = {}) {
  std::list<player> players;
  for (auto& session : recording["sessions"].elements())
    players.emplace_front(node, known, session.elements());
  while (!players.empty()) {
    // The recorded instances have other addresses than the clients, so they count as proxied.
    auto patience = players.size() > 1 ? 300ms : 15s;
    auto ready =
      std::find_if(players.begin(), players.end(), [&](player& x) { return x.step(patience); });
    REQUIRE_MESSAGE(ready != players.end(), "nobody can go on");
    std::erase_if(players, [](player& x) { return x.done(); });
  }
}

/// The same for sessions whose steps depend on each other. `turns` has the session of each step.
void play_in_turns(live_node& node, const json_value& recording, const tokens& known = {}) {
  std::list<player> players;
  for (auto& session : recording["sessions"].elements())
    players.emplace_back(node, known, session.elements());
  for (auto& turn : recording["turns"].elements()) {
    auto next = std::next(players.begin(), static_cast<long>(turn.number().value_or(0)));
    REQUIRE_MESSAGE(next->step(60s), "a push is missing");
  }
}

/// Calls `f(const json_value&)` with each recording in a folder. @returns their number
template <class F>
std::size_t for_each_recording(const std::string& folder, F f) {
  std::size_t files = 0;
  for (auto& file : std::filesystem::directory_iterator(
         repository() / "tests/system/recorded/nacos-2.5.1" / folder)) {
    CAPTURE(file.path().filename().string());
    std::ifstream in(file.path());
    std::stringstream text;
    text << in.rdbuf();
    auto recorded = text.str();
    json_document document(recorded);
    REQUIRE(document.error().empty());
    f(document.root());
    ++files;
  }
  return files;
}

std::string text_in(const json_value& object, std::string_view key) {
  return std::string(object[key].string().value_or(""));
}

users recorded_users(const json_value& recording) {
  users all;
  for (auto& [name, permissions] : recording["users"].members()) {
    auto& own = all[std::string(name)];
    for (auto& x : permissions.elements())
      own.push_back({text_in(x, "resource"), text_in(x, "action")});
  }
  return all;
}

tokens recorded_tokens(const json_value& recording, wall_time now) {
  tokens all;
  for (auto& [name, x] : recording["tokens"].members()) {
    auto lifetime_s = static_cast<std::int64_t>(x["lifetime"].number().value_or(600));
    auto key = text_in(x, "key");
    auto text = text_in(x, "text");
    all[name] = !text.empty() ? text
                : key.empty() ? token_of(text_in(x, "user"), now, lifetime_s)
                              : token_of(text_in(x, "user"), now, lifetime_s, key);
  }
  return all;
}

} // namespace

TEST_CASE("responses equal those in recorded gRPC sessions of Nacos") {
  auto files = for_each_recording("grpc", [](const json_value& recording) {
    live_node node;
    play(node, recording);
  });
  CHECK(files == 8);
}

TEST_CASE("responses equal those in recorded gRPC sessions about configurations") {
  auto files = for_each_recording("config-grpc", [](const json_value& recording) {
    live_node node;
    play_in_turns(node, recording);
  });
  CHECK(files == 12);
}

TEST_CASE("responses stay the same while an open node records its callers") {
  for (auto* folder : {"grpc", "config-grpc"})
    for (bool has_token : {false, true})
      for_each_recording(folder, [&](const json_value& recording) {
        auto opts = with_access({});
        opts.access.enabled = false;
        live_node node(opts);
        auto& context = *node.context;
        set_users(context.access.table, {{"nacos", {}}, {"visitor", {}}});
        context.access.callers.set_recording(true, context.clock.steady());
        tokens login;
        if (has_token)
          login[usual_token] = token_of("visitor", context.clock.wall());
        folder == std::string_view("grpc") ? play(node, recording, login)
                                           : play_in_turns(node, recording, login);
      });
}

TEST_CASE("with authentication, responses equal those in recorded gRPC sessions of Nacos") {
  auto files = for_each_recording("grpc-auth", [](const json_value& recording) {
    live_node node(with_access({}));
    set_users(node.context->access.table, recorded_users(recording));
    play(node, recording, recorded_tokens(recording, node.context->clock.wall()));
  });
  CHECK(files == 7);
}

TEST_SUITE_END();
