#include "cli/traces.hpp"

#include "cli/units.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

std::string trace_path(const std::string& service) {
  return "/nacre/admin/services/" + url_encoded(service) + "/trace";
}

std::string joined_trace(call& c, const std::string& changes_max) {
  auto [group, name] = c.grouped("SERVICE");
  return c.node().get(
    trace_path(group + "@@" + name),
    {{"namespaceId", c.namespace_id()}, {"joined", "true"}, {"limit", changes_max}});
}

std::string subscriber_name(const json_value& x) {
  auto app = cell(x["app"]);
  bool is_named = !app.empty() && app != "-" && app != "unknown";
  return with_visible_characters((is_named ? app : cell(x["agent"])) + " at " + cell(x["address"]));
}

std::string lateness(const json_value& x) {
  auto ms = integer(x["lateMs"]);
  return ms < 1'000 ? "for under 1 s" : "for " + span_text(ms);
}

} // namespace nacre::cli
