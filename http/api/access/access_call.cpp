#include "http/api/access/access_call.hpp"

#include "http/api/spring_parameters.hpp"
#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string new_name(const http_call& c, std::string_view key) {
  auto name = required_text(c, key);
  if (auto why = access::check_name(name))
    refuse_value(c, std::string(key) + ' ' + *why);
  return name;
}

reply change_reply(dialect how, const outcome& result, std::string_view text) {
  if (how != dialect::result && result.code == ec::illegal_value)
    return text_error(400, complaint_v1(result.text));
  json_writer data;
  data.string(text);
  return done_reply(how, result, data.take());
}

ticket_ptr later_text(const http_call& c, std::string text) {
  return c.later([how = c.speaks, text = std::move(text)](const outcome& result) {
    return change_reply(how, result, text);
  });
}

std::optional<reply> change_and_answer(const http_call& c, access::change what, std::string text) {
  return c.change(replicated::change_access{std::move(what)}, later_text(c, std::move(text)));
}

name_filter::name_filter(const http_call& c, std::string_view key)
  : wanted_(c.search_text(c.params.find(key).value_or(""))),
    has_wildcards_(c.optional("search") == "blur") {}

bool name_filter::matches(std::string_view name) const {
  return wanted_.empty() || (has_wildcards_ ? matches_wildcards(name, wanted_) : name == wanted_);
}

reply matching_names(const http_call& c, std::string_view key,
                     const std::set<std::string_view>& names) {
  auto part = required_text(c, key);
  json_writer out;
  out.begin_array();
  for (auto name : names)
    if (name.contains(part))
      out.string(name);
  out.end_array();
  return c.value(out);
}

} // namespace nacre
