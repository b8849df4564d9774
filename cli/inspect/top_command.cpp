// nacre top: what keeps a node busy, refreshed every few seconds.
#include <algorithm>
#include <iostream>
#include <map>
#include <sstream>

#include <unistd.h>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// Counters by name. They only grow while the node runs.
using counters = std::map<std::string, double>;

struct sample {
  std::chrono::steady_clock::time_point at;
  counters requests;
  counters messages;
};

struct rate {
  std::string name;
  double per_second;
};

/// Reads `GET /nacos/v1/ns/instance` from the labels `method="GET",status="200",uri="/nacos/…"`,
/// and the type of gRPC requests.
std::string request_name(std::string_view labels) {
  auto label = [&](std::string_view name) {
    auto at = labels.find(std::string(name) + "=\"");
    if (at == labels.npos)
      return std::string();
    auto value = labels.substr(at + name.size() + 2);
    return std::string(value.substr(0, value.find('"')));
  };
  auto type = label("type");
  return type.empty() ? label("method") + ' ' + label("uri") : type;
}

counters read_requests(const std::string& metrics) {
  counters result;
  for (auto line : split(metrics, '\n')) {
    auto name = line.substr(0, line.find('{'));
    auto end = line.rfind("} ");
    if ((name == "nacre_http_request_seconds_count" || name == "nacre_grpc_request_seconds_count")
        && end != line.npos)
      result[request_name(line.substr(name.size(), end - name.size()))] +=
        parse_double(line.substr(end + 2)).value_or(0);
  }
  return result;
}

counters read_messages(const std::string& actors) {
  counters result;
  json_answer answer(actors);
  for (auto& x : answer.root()["actors"].elements())
    result[cell(x["kind"]) + ' ' + cell(x["key"])] += x["messagesHandled"].number().value_or(0);
  return result;
}

sample take_sample(call& c) {
  return {std::chrono::steady_clock::now(),
          read_requests(c.node().send("GET", "/actuator/prometheus")),
          read_messages(c.node().get("/nacre/admin/actors", {{"limit", "10000"}}))};
}

/// The highest rates first. Counters that didn't grow are left out.
std::vector<rate> rates(const counters& before, const counters& now, double seconds) {
  constexpr std::size_t rows_max = 12;
  std::vector<rate> result;
  for (auto& [name, count] : now) {
    auto earlier = before.find(name);
    auto grown = count - (earlier == before.end() ? 0 : earlier->second);
    if (grown > 0)
      result.push_back({name, grown / seconds});
  }
  std::ranges::stable_sort(result, [](auto& a, auto& b) { return a.per_second > b.per_second; });
  result.resize(std::min(result.size(), rows_max));
  return result;
}

std::string rounded(double x) { return decimal_text(x, x < 10 ? 1 : 0); }

/// The last value of each chart that is known.
counters last_values(const std::string& charts) {
  counters result;
  json_answer answer(charts);
  for (auto& x : answer.root()["series"].elements()) {
    auto values = x["values"].elements();
    if (auto last = values.empty() ? std::nullopt : values.back().number())
      result[cell(x["name"])] = *last;
  }
  return result;
}

/// The load of the last seconds, in one line. Empty if the node doesn't report it.
std::string load_line(call& c) {
  counters values;
  try {
    values = last_values(c.node().get("/nacre/admin/charts"));
  } catch (const failure&) {
    return {};
  }
  std::string text;
  auto add = [&](const char* name, const char* before, auto shown, const char* after) {
    if (auto x = values.find(name); x != values.end())
      text += (text.empty() ? "" : ", ") + (before + shown(x->second)) + after;
  };
  auto bytes = [](double x) { return bytes_text(static_cast<std::int64_t>(x)); };
  auto at_least = [](double x) { return rounded(std::max(x, 0.1)); };
  add("requests", "", rounded, " requests per second");
  add("slow-requests", "99 % within ", at_least, " ms");
  add("cpu", "CPU ", rounded, " %");
  add("memory", "memory ", bytes, "");
  return text.empty() ? text : text + "\n\n";
}

text_table table_of(const std::string& title, const std::vector<rate>& rows) {
  text_table result({"PER SECOND", title});
  for (auto& x : rows)
    result.add({rounded(x.per_second), x.name});
  return result;
}

std::string json_of(const std::vector<rate>& requests, const std::vector<rate>& messages) {
  json_writer out;
  out.begin_object();
  for (auto& [name, rows] : {std::pair("requests", &requests), std::pair("messages", &messages)}) {
    out.key(name).begin_array();
    for (auto& x : *rows)
      out.begin_object().field("name", x.name).field("perSecond", x.per_second).end_object();
    out.end_array();
  }
  out.end_object();
  return out.take();
}

std::chrono::milliseconds interval_in(const std::string& text) {
  auto seconds = text.empty() ? 2 : parse_double(text).value_or(0);
  if (!(seconds >= 0.5 && seconds <= 3600))
    throw failure("--interval needs 0.5 to 3600 seconds", exit_status::wrong_usage);
  return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000));
}

void show_top(call& c) {
  c.require_one_node();
  constexpr auto clear_screen = "\x1B[H\x1B[J";
  constexpr auto cut_lines = "\x1B[?7l", wrap_lines = "\x1B[?7h";
  auto interval = interval_in(c["--interval"]);
  bool repeats = &c.out == &std::cout && isatty(STDOUT_FILENO) == 1 && c["--output"].empty();
  auto before = take_sample(c);
  do {
    pause(interval);
    auto now = take_sample(c);
    auto seconds = std::chrono::duration<double>(now.at - before.at).count();
    auto requests = rates(before.requests, now.requests, seconds);
    auto messages = rates(before.messages, now.messages, seconds);
    before = std::move(now);
    if (!c["--output"].empty()) {
      c.show(json_of(requests, messages), table_of("REQUEST", requests));
      return;
    }
    auto load = load_line(c);
    c.out << (repeats ? clear_screen : "") << (repeats ? cut_lines : "") << load;
    table_of("REQUEST", requests).print(c.out);
    c.out << '\n';
    table_of("SERVICE OR OTHER ACTOR, BY MESSAGES", messages).print(c.out);
    c.out << (repeats ? wrap_lines : "") << std::flush;
  } while (repeats);
}

} // namespace

void add_top_command(command_table& table) {
  table.push_back({.subject = "One node",
                   .name = "top",
                   .help = "Shows which requests and services keep the node busy, until you press "
                           "Ctrl-C. If the output is not a terminal, it is printed once.",
                   .options = {{"--interval", "SECONDS", "The time between updates. Default: 2."}},
                   .run = show_top});
}

} // namespace nacre::cli
