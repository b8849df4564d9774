#include "cli/cluster/moving_clients.hpp"

#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

std::chrono::milliseconds time_in(const json_value& x) {
  return std::chrono::milliseconds(x.integer());
}

} // namespace

void moving_clients::note(const std::string& node, std::string cause, time_point until) {
  if (auto& known = departures_[node]; until > known.until)
    known = {std::move(cause), until};
}

void moving_clients::expect(const json_value& trace, time_point now) {
  for (auto& x : trace["departures"].elements()) {
    auto cause = cell(x["cause"]);
    note(cell(x["node"]), cause == "moved" ? "has sent clients to other nodes" : "has " + cause,
         now + time_in(x["remainingMs"]));
  }
}

bool moving_clients::note_if_stopped(const std::string& node, const json_value& trace,
                                     time_point now) {
  for (auto& x : trace["departures"].elements())
    if (x["node"].string() == node && x["cause"].string() == "stopped") {
      if (silent_.erase(node) > 0)
        note(node, "has stopped", now + time_in(x["remainingMs"]));
      return true;
    }
  return false;
}

void moving_clients::note_ignored(const std::string& node, std::chrono::milliseconds left,
                                  time_point now) {
  if (silent_.contains(node))
    note(node, "is down", now + left);
}

void moving_clients::note_answer(const std::string& node, const json_value& trace, time_point now) {
  if (silent_.erase(node) > 0)
    note(node, "didn't answer at first", now + time_in(trace["moveMs"]));
}

std::vector<std::string> moving_clients::awaited(time_point now) const {
  std::vector<std::string> lines;
  for (auto& [node, x] : departures_)
    if (auto left = std::chrono::ceil<std::chrono::seconds>(x.until - now); now < x.until)
      lines.push_back(
        with_visible_characters("Waiting: " + node + ' ' + x.cause + ", and its clients have "
                                + std::to_string(left.count()) + " s left to subscribe again"));
  return lines;
}

} // namespace nacre::cli
