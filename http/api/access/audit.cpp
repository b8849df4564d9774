// /nacre/admin/audit: who changed what on this node.
#include "http/server/audit.hpp"
#include "actors/access/audit_search.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Throws a `refusal` if the value is not a number.
std::int64_t number_or(const http_call& c, std::string_view key, std::int64_t otherwise) {
  auto text = c.optional(key);
  auto number = text.empty() ? otherwise : parse_int64(text);
  if (!number || *number < 0)
    throw refusal{report_or_error(
      {ec::illegal_value, "the parameter '" + std::string(key) + "' must be a number"})};
  return *number;
}

audit_search wanted_entries(const http_call& c) {
  constexpr std::size_t texts_max = 64;
  audit_search wanted;
  for (auto text : c.params.all("text"))
    if (!text.empty())
      wanted.texts.emplace_back(c.search_text(text));
  if (wanted.texts.size() > texts_max)
    refuse_parameter("there can be at most " + std::to_string(texts_max) + " parameters 'text'");
  wanted.user = c.optional("user");
  wanted.address = c.optional("address");
  wanted.action = c.optional("action");
  wanted.result = c.optional("result");
  wanted.from_ms = number_or(c, "from", wanted.from_ms);
  wanted.to_ms = number_or(c, "to", wanted.to_ms);
  wanted.limit =
    static_cast<std::size_t>(std::clamp<std::int64_t>(number_or(c, "limit", 100), 1, 1'000));
  auto is_known = [&](audit_result x) { return wanted.result == to_string(x); };
  if (!wanted.result.empty() && !is_known(audit_result::ok) && !is_known(audit_result::refused)
      && !is_known(audit_result::failed))
    refuse_parameter("the result must be ok, refused or failed");
  return wanted;
}

/// One list, which only goes back as far as all nodes have searched.
answer_joiner join_entries(const http_call& c) {
  wanted_entries(c); // refuses invalid parameters before the nodes are asked
  return [](json_writer& out, const peer_answers& nodes) {
    std::int64_t continue_to = -1;
    for (const auto& x : nodes.answered)
      if (x.json["continueTo"].number())
        continue_to = std::max(continue_to, x.json["continueTo"].integer());
    std::vector<peer_answer> all;
    for (const auto& [node, json] : nodes.answered)
      for (auto& x : json["entries"].elements())
        if (x["at"].integer() > continue_to)
          all.push_back({node, x});
    std::ranges::stable_sort(all, std::greater(), [](auto& x) { return x.json["at"].integer(); });
    out.key("entries").begin_array();
    for (auto& [node, x] : all) {
      out.begin_object().field("node", node);
      for (auto& [name, value] : x.members())
        if (name != "node")
          copy_json(out.key(name), value);
      out.end_object();
    }
    out.end_array().key("continueTo");
    continue_to < 0 ? out.null() : out.integer(continue_to);
  };
}

std::optional<reply> show_audit(http_call& c) {
  c.audit = audited::refusals; // otherwise, every call would find itself
  auto wanted = wanted_entries(c);
  auto& log = c.context().audit;
  if (!log)
    return json_reply(search_audit({}, wanted));
  log->flush();
  return json_reply(search_audit(log->files(), wanted, log->files_of_refusals()));
}

} // namespace

std::vector<api_call> audit_calls() {
  return {{http_method::get, "/nacre/admin/audit", main_api, show_audit, api_style::own,
           needs_admin, cost::scan, "Who changed what on this node",
           call_details{.join = join_entries}}};
}

} // namespace nacre
