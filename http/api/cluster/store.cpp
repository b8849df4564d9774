// The Raft group: its state, its leader and commands for operators. The calls of Nacos
// (`CoreOpsController`, and `RaftController` of 1.x) are for existing tools.
#include "actors/cluster/readiness.hpp"
#include "actors/store/store_disk.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/server/internal_read.hpp"
#include "http/server/relay.hpp"
#include "logging/logs.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre {

namespace {

template <class Message>
std::optional<reply> ask_store(const http_call& c, Message message) {
  caf::anon_send(c.context().store.raft.get(), std::move(message));
  return std::nullopt;
}

std::optional<reply> show_store(http_call& c) {
  return ask_store(c, describe_store{c.later(report_or_error)});
}

/// Reads a copy of the store in the queue of scans, where other requests get their turns.
class store_download final : public streamed_body,
                             public std::enable_shared_from_this<store_download> {
public:
  explicit store_download(const http_call& c)
    : disk_(c.context().store.disk),
      copy_(disk_->copy()),
      env_(c.env),
      address_(c.request.remote_ip) {}

  std::uint64_t size() const override { return copy_->size(); }

  void read(std::function<void(std::string)> done) override {
    auto task = [self = shared_from_this(), done](auto&) { done(self->next_part()); };
    if (auto taken = env_.enqueue(queue_kind::scan, address_, 0, task); !taken.ok())
      done(fail(taken.text));
  }

private:
  std::string next_part() {
    try {
      return copy_->read();
    } catch (const std::exception& failed) {
      return fail(failed.what());
    }
  }

  std::string fail(std::string_view why) const {
    logs::store.warn("store-copy-failed for {}: {}", address_, why);
    return {};
  }

  const std::shared_ptr<store_disk> disk_;
  const std::shared_ptr<disk_copy> copy_;
  const api_environment env_;
  const std::string address_;
};

/// Returns a copy of the store, for `nacre backup` and `nacre restore`.
std::optional<reply> copy_store(http_call& c) {
  if (auto why = why_no_configs(c.context()); why != obstacle::none)
    return own_error(503, "use another node: " + describe(why, c.context()));
  try {
    reply x;
    x.content_type = "application/vnd.sqlite3";
    x.stream = std::make_shared<store_download>(c);
    return x;
  } catch (const store_error& failed) {
    logs::store.warn("store-copy-failed for {}: {}", std::string_view(c.request.remote_ip),
                     failed.what());
    return report_or_error({ec::unavailable, failed.what()});
  }
}

reply done_or_error(const outcome& result) {
  return report_or_error(result.ok() ? outcome{ec::none, R"({"done":true})"} : result);
}

/// Relays the call if another node leads.
template <class Message>
std::optional<reply> ask_leader(http_call& c, std::string_view member) {
  auto group = c.context().store.view.get();
  bool was_relayed = c.internal() && c.internal()->is_relayed;
  if (group && !group->leads_here && !group->leader.empty() && !was_relayed)
    return relay(c, group->leader);
  return ask_store(c, Message{std::string(member), c.later(done_or_error)});
}

/// `to` is the address or identity of a voter. Without it, the most up-to-date voter becomes
/// leader.
std::optional<reply> transfer(http_call& c) {
  return ask_leader<transfer_leadership>(c, c.optional("to"));
}

/// `member` is the address or identity of a node that will not return.
std::optional<reply> remove_dead_member(http_call& c) {
  return ask_leader<remove_member>(c, c.required("member"));
}

/// As in Nacos 1.x, `leader` is JSON in a string.
std::optional<reply> show_leader(http_call& c) {
  auto group = c.context().store.view.get();
  if (!group || (group->leader.empty() && !group->leads_here))
    c.refuse(result_code::server_error, "the cluster has no leader", 500);
  auto leader = group->leads_here ? c.own_address() : group->leader;
  json_writer peer;
  peer.begin_object()
    .field("ip", leader)
    .field("voteFor", leader)
    .field("term", group->term)
    .field("leaderDueMs", 0)
    .field("heartbeatDueMs", 0)
    .field("state", "LEADER")
    .end_object();
  json_writer out;
  out.begin_object().field("leader", peer.view()).end_object();
  return c.value(out);
}

// --- commands of Nacos, as JSON: {"groupId":…,"command":…,"value":…} ---

struct raft_command {
  std::string name;
  std::string value;
};

raft_command read_command(const http_call& c) {
  json_document body(c.request.body);
  if (!body.root().is_object())
    throw refusal{container_error(400, "the body is not a JSON object", c.request.uri)};
  auto text = [&](std::string_view key) { return body.root()[key].as_text(); };
  return {text("command"), text("value")};
}

/// v1 and v2 report errors only in the body.
reply command_reply(dialect how, const outcome& done) {
  if (done.ok() || how == dialect::result)
    return done_reply(how, done, "null");
  json_writer out;
  out.begin_object().field("code", 500).field("message", done.text).null_field("data").end_object();
  return json_reply(out.take());
}

std::optional<reply> run_command(http_call& c) {
  auto command = read_command(c);
  auto render = [how = c.speaks](const outcome& done) { return command_reply(how, done); };
  if (command.name == "transferLeader")
    return ask_store(c, transfer_leadership{std::move(command.value), c.later(render)});
  if (command.name == "removePeer")
    return ask_store(c, remove_member{std::move(command.value), c.later(render)});
  return render(
    {ec::illegal_value, "unknown command: only transferLeader and removePeer are supported"});
}

} // namespace

std::vector<api_call> store_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto admin = needs_resource("nacos/admin");
  constexpr auto admin_v3 = needs_resource("/v3/admin/core/ops");
  constexpr auto command = "Makes another member the leader, or removes a member";
  constexpr call_details closed{.is_never_open = true};
  return {
    {get, "/nacre/admin/store", main_api, show_store, own, needs_login(reveals::nothing),
     cost::small, "The leader, the progress of each member, and the disk"},
    {get, "/nacre/admin/store/copy", main_api, copy_store, own, needs_admin, cost::scan,
     "A copy of the store, for nacre restore", call_details{.direct = true, .is_never_open = true}},
    {post, "/nacre/admin/store/remove", main_api, remove_dead_member, own, needs_admin, cost::small,
     "Removes a member that will not return"},
    {post, "/nacre/admin/store/transfer", main_api, transfer, own, needs_admin, cost::small,
     "Makes another node the leader"},

    {get, "/v1/ns/raft/leader", main_api, show_leader, naming_v1, needs_login(reveals::nothing),
     cost::small, "Shows the leader"},

    {post, "/v1/core/ops/raft", main_api, run_command, rest_result, admin, cost::small, command,
     closed},
    // Nacos answers with a `RestResult` in v2.
    {post, "/v2/core/ops/raft", main_api, run_command, rest_result, admin, cost::small, command,
     closed},
    {post, "/v3/admin/core/ops/raft", admin_api, run_command, result, admin_v3, cost::small,
     command, closed},
  };
}

} // namespace nacre
