// /nacre/admin/charts: how much the node had to do in the last minutes.
#include <cmath>

#include "http/api/api_topics.hpp"

namespace nacre {

namespace {

/// Three decimals are enough, and keep the answer short.
void write_number(json_writer& out, double x) {
  auto rounded = std::round(x * 1'000) / 1'000;
  if (rounded == std::round(rounded))
    out.integer(static_cast<std::int64_t>(rounded));
  else
    out.real(rounded);
}

void write_series(json_writer& out, chart what, const std::vector<chart_values>& steps) {
  out.begin_object()
    .field("name", chart_names[static_cast<std::size_t>(what)])
    .key("values")
    .begin_array();
  for (auto& values : steps)
    if (auto& x = values[what])
      write_number(out, *x);
    else
      out.null();
  out.end_array().end_object();
}

void write_rate(json_writer& out, const request_rate& x) {
  out.begin_object().field("name", x.name).key("perSecond");
  write_number(out, x.per_second);
  out.key("slowestMs");
  write_number(out, std::chrono::duration<double, std::milli>(x.slowest).count());
  out.end_object();
}

std::optional<reply> show_charts(http_call& c) {
  auto content = c.context().work.charts.now();
  json_writer out;
  out.begin_object()
    .field("stepMs", to_ms(chart_table::step))
    .field("endsAt", to_ms(content.ends_at.value_or(c.context().clock.wall())))
    .key("series")
    .begin_array();
  for (std::size_t i = 0; i < chart_names.size(); ++i)
    write_series(out, static_cast<chart>(i), content.steps);
  out.end_array().key("requests").begin_array();
  for (auto& x : content.requests)
    write_rate(out, x);
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> chart_calls() {
  return {{http_method::get, "/nacre/admin/charts", main_api, show_charts, api_style::own,
           needs_login(reveals::nothing), cost::small,
           "The load of this node in the last ten minutes"}};
}

} // namespace nacre
