#include "http/api/bridge/bridge_verdict.hpp"

#include <algorithm>

#include "protocol/configs/config_entry.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// With a longer delay, an application that moves would be missing on the other side.
constexpr std::int64_t bridge_delay_ms_max = 5'000;
/// Comparisons are at most five minutes apart.
constexpr std::int64_t comparison_age_ms_max = 360'000;

} // namespace

std::map<std::string, bridge_verdict> bridge_verdict::of_all(const peer_answers& nodes) {
  std::map<std::string, bridge_verdict> all;
  for (const auto& [node, json] : nodes.answered)
    for (auto& x : json["bridges"].elements())
      all[x["name"].text()].add_report(node, x);
  for (auto& [name, x] : all) {
    // Such a node may not even know the bridge.
    for (const auto& [node, json] : nodes.answered)
      if (json["diskFails"].boolean() == true)
        x.obstacles_.push_back(
          {"disk-fails", node + " can't write to its disk, so its copies may be late", 0, node});
    // A node may stay down for good, and must not keep a finished move open.
    for (const auto& [node, why] : x.is_finished_ ? decltype(nodes.missing)() : nodes.missing)
      x.obstacles_.push_back({"node-missing",
                              node + " doesn't answer, so the state of its copies is unknown", 0,
                              node, why});
    x.conclude();
  }
  return all;
}

void bridge_verdict::add_report(const std::string& node, const json_value& x) {
  name_ = x["name"].text();
  servers_.clear();
  for (auto& server : x["servers"].elements())
    servers_.push_back(server.text());
  username_ = x["username"].text();
  is_paused_ = is_paused_ || x["paused"].boolean() == true;
  is_finished_ = is_finished_ || x["finished"].boolean() == true;
  if (auto open = x["open"]; open.is_object())
    (open["severity"].text() == "error" ? open_error_ : open_warning_) = open["what"].text();
  if (x["services"].is_object())
    add_services(node, x["services"]);
  else
    obstacles_.push_back({"node-missing", node + " has not reported its copies", 0, node});
  if (x["configurations"].is_object())
    add_configs(x["configurations"]);
}

void bridge_verdict::add_services(const std::string& node, const json_value& x) {
  from_nacos_ += x["fromNacos"].integer();
  to_nacos_ += x["toNacos"].integer();
  delay_ms_ = std::max(delay_ms_, x["delayMs"].integer());
  waiting_ += x["waitingLists"].integer() + x["waitingPublications"].integer();
  for (auto& doubt : x["doubtfulRemovals"].elements())
    held_ += doubt["instances"].integer();
  if (x["doubtfulRemovals"].size() > 0)
    holding_nodes_.push_back(node);
  if (auto problem = x["problem"].text(); !problem.empty())
    obstacles_.push_back({"services-problem", node + ": " + problem, 0, node, problem});
  for (auto& refused : x["refused"].elements()) {
    auto start = refused["instance"].text() + ": ";
    auto detail = start + refused["why"].text();
    // Two nodes publish each instance.
    if (std::ranges::none_of(obstacles_,
                             [&](auto& known) { return known.detail.starts_with(start); }))
      obstacles_.push_back({"refused-by-nacos", "Nacos refuses " + detail, 0, {}, detail});
  }
  for (auto& rejected : x["rejected"].elements())
    obstacles_.push_back(
      {"refused-by-nacre", "nacre can't store " + rejected.text(), 0, {}, rejected.text()});
  if (auto comparison = x["comparison"]; comparison.is_object()) {
    leader_ = node;
    services_age_ms_ = comparison["ageMs"].integer();
    unconfirmed_ += comparison["unconfirmed"].integer();
    differences_ += comparison["found"].integer();
  }
}

void bridge_verdict::add_configs(const json_value& x) {
  equal_configs_ = x["equal"].integer();
  has_ai_resources_ = x["hasAiResources"].boolean() == true;
  conflicts_ = std::ssize(x["conflicts"].elements());
  failed_configs_ = std::ssize(x["failed"].elements());
  kept_configs_ = x["keptAfterFinish"].integer();
  held_configs_ += x["removalsWaiting"].integer();
  waiting_ += x["waiting"].integer();
  if (x["ageMs"].number())
    configs_age_ms_ = x["ageMs"].integer();
  if (conflicts_ > 0)
    obstacles_.push_back(
      {"conflicts",
       counted(conflicts_, "configuration") + " changed on both sides: see nacre bridge diff",
       conflicts_});
  for (const auto* list : {"refused", "failed"})
    for (auto& one : x[list].elements())
      reported_configs_.insert(
        config_key{one["namespaceId"].text(), one["groupName"].text(), one["dataId"].text()}
          .text());
  if (auto refused = std::ssize(x["refused"].elements()); refused > 0)
    obstacles_.push_back(
      {"configs-refused",
       counted(refused, "configuration") + " can't be copied to nacre: see nacre bridge diff",
       refused});
  for (auto& problem : x["problems"].elements())
    obstacles_.push_back({"configs-problem", problem.text(), 0, {}, problem.text()});
}

void bridge_verdict::conclude() {
  auto add_if = [this](bool applies, std::string_view code, std::string text, std::int64_t count) {
    if (applies)
      obstacles_.push_back({code, std::move(text), count});
  };
  add_if(is_paused_, "paused", "the bridge is paused", 0);
  add_if(held_ > 0, "removals-held",
         "it waits before it removes " + counted(held_, "instance")
           + " that Nacos no longer lists. If they were really removed: nacre bridge accept",
         held_);
  add_if(waiting_ > 0, "copying", "copying, " + std::to_string(waiting_) + " to go", waiting_);
  add_if(age_ms().value_or(INT64_MAX) > comparison_age_ms_max, "not-compared",
         "there is no recent comparison of both sides", 0);
  add_if(delay_ms_ > bridge_delay_ms_max, "slow",
         "changes reach Nacos only after " + std::to_string(delay_ms_ / 1'000) + " s",
         delay_ms_ / 1'000);
  add_if(differences_ > 0, "differences",
         counted(differences_, "difference") + ": see nacre bridge diff", differences_);
  can_move_ = obstacles_.empty();
}

verdict_obstacle bridge_verdict::ai_not_compared() {
  return {"ai-not-compared", "Nacos has prompts, skills or AgentSpecs. nacre bridge ai copies "
                             "them, and nacre bridge finish compares them"};
}

void bridge_verdict::add_clients(const json_value& report) {
  only_in_nacos_ = report["onlyInNacos"].integer();
  // After a finished move, this is the expected end, and explains all that the bridge can't do.
  is_nacos_stopped_ = is_finished_ && report["reachable"].boolean() == false;
  if (is_nacos_stopped_) {
    std::erase_if(obstacles_, [](auto& x) {
      return x.code != "paused" && x.code != "conflicts" && x.code != "configs-refused"
             && x.code != "disk-fails";
    });
    can_move_ = false;
  } else {
    if (auto count = std::ssize(report["clients"].elements()); count > 0)
      obstacles_.push_back(
        {"clients", "Nacos has " + counted(count, "client") + ", see nacre bridge clients", count});
    for (auto& x : report["missing"].elements())
      obstacles_.push_back(
        {"clients-unknown",
         x["server"].text() + " doesn't say who still uses it: " + x["why"].text(), 0,
         x["server"].text(), x["why"].text()});
  }
  if (has_ai_resources_ && !is_finished_)
    obstacles_.push_back(ai_not_compared());
  // Such instances were registered after the take-over, so they need another one.
  is_finished_ =
    is_finished_ && (is_nacos_stopped_ || report["persistentOnlyInNacos"].integer() == 0);
  // Nothing reports this once the bridge is removed.
  if (!open_error_.empty())
    obstacles_.push_back({"open", open_error_, 0, {}, open_error_});
  // A Nacos behind a broken link may still have clients.
  can_stop_ = obstacles_.empty() && !is_nacos_stopped_;
}

std::optional<std::int64_t> bridge_verdict::age_ms() const {
  return services_age_ms_ && configs_age_ms_ ? std::max(services_age_ms_, configs_age_ms_)
                                             : std::nullopt;
}

void bridge_verdict::write(json_writer& out) const {
  auto write_texts = [&](std::string_view key, const std::vector<std::string>& all) {
    out.key(key).begin_array();
    for (const auto& x : all)
      out.string(x);
    out.end_array();
  };
  auto write_known = [&](std::string_view key, std::optional<std::int64_t> x) {
    x ? out.field(key, *x) : out.null_field(key);
  };
  out.field("name", name_).field("canMove", can_move_);
  if (can_stop_)
    out.field("canStop", *can_stop_)
      .field("nacosStopped", is_nacos_stopped_)
      .field("hasAiResources", has_ai_resources_)
      .field("onlyInNacos", only_in_nacos_);
  write_obstacles(out, obstacles_);
  write_texts("servers", servers_);
  write_texts("holdingNodes", holding_nodes_);
  write_known("ageMs", age_ms());
  write_known("configurationsAgeMs", configs_age_ms_);
  write_known("equalConfigurations", equal_configs_);
  out.field("username", username_)
    .field("paused", is_paused_)
    .field("finished", is_finished_)
    .field("openError", open_error_)
    .field("openWarning", open_warning_)
    .field("leader", leader_)
    .field("fromNacos", from_nacos_)
    .field("toNacos", to_nacos_)
    .field("waiting", waiting_)
    .field("delayMs", delay_ms_)
    .field("heldInstances", held_)
    .field("heldConfigurations", held_configs_)
    .field("differences", differences_)
    .field("unconfirmed", unconfirmed_)
    .field("conflicts", conflicts_)
    .field("failedConfigurations", failed_configs_)
    .field("keptConfigurations", kept_configs_);
}

} // namespace nacre
