// The part of `connection_client` that asks its client for metrics about a configuration.
#include "actors/connections/connection_client.hpp"
#include "protocol/nacos/naming_response.hpp"

namespace nacre {

namespace {

/// Less than other nodes wait for the answer of this one, see `read_survey`.
constexpr milliseconds metrics_patience{3'000};
constexpr std::size_t metrics_asked_max = 4;
/// A response has the content of the configuration twice.
constexpr std::size_t metrics_bytes_max = 1024 * 1024;

} // namespace

void connection_client_state::on(const ask_for_metrics& msg) {
  if (metrics_asked.size() >= metrics_asked_max)
    return complete(msg.answer, {ec::limit_reached, "too many requests wait for this client"});
  auto id = next_request_id();
  auto key = json_field("key", msg.group_key);
  auto fields =
    R"("metricsKeys":[{"type":"cacheData",)" + key + R"(},{"type":"snapshotData",)" + key + "}]";
  if (connection->ended
      || !connection->link->send({"ClientConfigMetricRequest", request_body(id, "config", fields)}))
    return complete(msg.answer, {ec::unavailable, {}});
  auto due = context->clock.steady() + metrics_patience;
  metrics_asked[id] = {due, msg.answer};
  arm(due);
}

bool connection_client_state::take_metrics(const request_answered& msg) {
  auto asked = metrics_asked.extract(msg.request_id);
  if (!asked)
    return false;
  auto& answer = asked.mapped().answer;
  if (msg.body.size() > metrics_bytes_max)
    complete(answer, {ec::limit_reached,
                      "the answer has more than " + std::to_string(metrics_bytes_max) + " bytes"});
  else
    complete(answer, {msg.ok ? ec::none : ec::unavailable, msg.body});
  return true;
}

void connection_client_state::give_up_metrics(steady_time until) {
  while (!metrics_asked.empty()) {
    auto& oldest = metrics_asked.begin()->second;
    if (oldest.due > until)
      return arm(oldest.due);
    complete(oldest.answer, {ec::unavailable, {}});
    metrics_asked.erase(metrics_asked.begin());
  }
}

} // namespace nacre
