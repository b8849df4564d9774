#include "cli/naming/offline_wait.hpp"

#include <algorithm>
#include <iostream>

#include "cli/inspect/traces.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

std::chrono::seconds grace_of(const call& c) {
  constexpr std::int32_t seconds_max = 3'600;
  auto seconds = c.has("--grace") ? parse_int32(c["--grace"]).value_or(-1) : 0;
  if (seconds < 0 || seconds > seconds_max)
    throw failure("--grace needs 0 to 3600 seconds", exit_status::wrong_usage);
  return std::chrono::seconds(seconds);
}

} // namespace

offline_wait::offline_wait(call& c, const json_value& preview) try : call_(c), grace_(grace_of(c)) {
  // A node needs several seconds to report that another one is silent.
  c.node().raise_timeout(std::chrono::seconds(10));
  // If the asked node falls silent, there must be time left to ask another one.
  if (c.node().has_several_nodes())
    c.node().limit_timeout(std::chrono::seconds(15));
  for (auto& x : preview["services"].elements()) {
    json_answer traces(traces_of(x));
    watch_of(x).expect(answers_of_nodes(traces.root()), std::chrono::steady_clock::now());
  }
} catch (const failure& x) {
  throw failure(std::string(x.what()) + "; nothing was changed", x.status());
}

offline_watch& offline_wait::watch_of(const json_value& service) {
  return watches_.try_emplace(service_name(service), call_.has("--ignore-down")).first->second;
}

std::string offline_wait::traces_of(const json_value& service) {
  return call_.node().get(
    trace_path(cell(service["service"])),
    {{"namespaceId", cell(service["namespaceId"])}, {"node", "all"}, {"limit", "0"}});
}

std::vector<std::string> offline_wait::missing_in(const json_value& service) {
  std::vector<std::string> instances;
  for (auto& x : service["instances"].elements())
    instances.push_back(cell(x));
  auto& watch = watch_of(service);
  auto now = std::chrono::steady_clock::now();
  std::string json;
  try {
    json = traces_of(service);
  } catch (const failure& x) {
    return {std::string("Unknown: ") + x.what()};
  }
  auto lines = watch.missing(answers_of_nodes(json_answer(json).root()), instances, now);
  if (watch.has_ended())
    throw override_failure("override-ended",
                           "the override in " + printable(service_name(service))
                             + " has expired or was changed; the instance is no longer offline");
  for (auto& node : watch.down_nodes())
    if (call_.has("--ignore-down") && ignored_.insert(node).second)
      std::cerr << "Ignored: " << printable(node)
                << " is down. Subscribers that still use it keep their lists.\n";
  return lines;
}

std::vector<std::string> offline_wait::await_subscribers(const json_value& change,
                                                         override_guard* guard) {
  using clock = std::chrono::steady_clock;
  constexpr double default_timeout_s = 120; // clients of a restarted node need time to move
  auto deadline = clock::now() + call_.timeout(default_timeout_s);
  if (!watches_.empty()) {
    auto& any = watches_.begin()->second; // all services have the same nodes
    for (auto& line : any.moving().awaited(clock::now()))
      std::cerr << line << '\n';
  }
  std::vector<std::pair<json_value, std::vector<std::string>>> open;
  for (auto& x : change["services"].elements())
    open.push_back({x, {"Unknown: not checked in time"}});
  auto next_check = clock::now();
  for (progress waiting("waiting for the subscribers");;
       waiting.wait(std::chrono::milliseconds(200))) {
    for (auto& [service, missing] : open)
      if (clock::now() < deadline)
        missing = missing_in(service);
    std::erase_if(open, [](auto& x) { return x.second.empty(); });
    if (open.empty() || clock::now() >= deadline)
      break;
    if (guard && clock::now() >= next_check) {
      guard->try_to_check();
      next_check = clock::now() + std::chrono::seconds(1);
    }
  }
  std::vector<std::string> lines;
  for (auto& [service, missing] : open)
    for (auto& line : missing)
      lines.push_back(line
                      + (watches_.size() > 1 ? ", in " + printable(service_name(service)) : ""));
  lacks_only_down_nodes_ = !call_.has("--ignore-down") && std::ranges::all_of(open, [&](auto& x) {
    return x.second.size() == watch_of(x.first).down_nodes().size();
  });
  return lines;
}

void offline_wait::await_grace(override_guard* guard) {
  auto end = std::chrono::steady_clock::now() + grace_;
  progress waiting("waiting for the callers' caches");
  while (std::chrono::steady_clock::now() < end) {
    waiting.wait(std::chrono::milliseconds(250));
    if (guard)
      guard->try_to_check();
  }
}

void offline_wait::finish(const json_value& change, const fields& parameters,
                          override_guard* guard) {
  auto missing = await_subscribers(change, guard);
  if (missing.empty() && grace_.count() > 0) {
    await_grace(guard);
    missing = await_subscribers(change, guard); // the override may have ended meanwhile
  }
  if (guard && missing.empty())
    guard->check();
  if (missing.empty())
    require_same_services(change, json_answer(preview_of(call_, "PUT", parameters)).root());
  std::size_t confirmed = 0;
  for (auto& [name, watch] : watches_) {
    confirmed += watch.confirmed();
    if (watch.has_empty_list())
      warn_of_empty_list(name);
  }
  for (auto& line : missing)
    std::cerr << line << '\n';
  if (!missing.empty())
    throw override_failure(
      lacks_only_down_nodes_ ? "node-down" : "unconfirmed",
      "not all subscribers have confirmed the new list; the instance stays offline");
  std::cerr << (confirmed == 0 ? "All nodes have the new list. There are no subscribers."
                : confirmed == 1
                  ? "The only subscriber has the new list."
                  : "All " + std::to_string(confirmed) + " subscribers have the new list.")
            << '\n';
  if (!call_.has("--grace"))
    std::cerr << "Calls can still arrive: Spring's load balancer caches instances for about 35 s, "
                 "and callers that don't subscribe to this cluster aren't covered.\n";
  if (!call_.has("--everywhere"))
    std::cerr << "If the instance is in other services too, as with Dubbo, use --everywhere.\n";
}

} // namespace nacre::cli
