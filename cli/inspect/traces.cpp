#include "cli/inspect/traces.hpp"

#include <algorithm>
#include <iostream>

#include "cli/naming/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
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

std::string application_name(const json_value& app, const json_value& agent) {
  auto name = cell(app);
  return name.empty() || name == "-" || name == "unknown" ? cell(agent) : name;
}

std::string subscriber_name(const json_value& x) {
  return with_visible_characters(application_name(x["app"], x["agent"]) + " at "
                                 + cell(x["address"]));
}

void warn_of_empty_list(const std::string& service) {
  std::cerr
    << "warning: the list of " << printable(service)
    << " is empty, or has no usable instance. The SDKs for Go, Python, Node.js and Rust "
       "ignore an empty list by default, and keep calling the earlier instances. So do Java "
       "with namingPushEmptyProtection, and Dubbo with enable-empty-protection\n";
}

void warn_of_empty_list(const json_value& trace) {
  auto is_empty = [](auto& x) { return x["emptyList"].boolean() == true; };
  if (std::ranges::any_of(trace["subscribers"].elements(), is_empty))
    warn_of_empty_list(service_name(trace));
}

std::string lateness(const json_value& x) {
  auto ms = x["lateMs"].integer();
  return ms < 1'000 ? "for under 1 s" : "for " + span_text(ms);
}

} // namespace nacre::cli
