#include "http/api/access/access_call.hpp"

#include <algorithm>

#include "http/api/naming/spring_parameters.hpp"
#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string required_text(const http_call& c, std::string_view key) {
  auto value = c.params.find(key);
  if (!value)
    c.refuse(result_code::parameter_missing,
             "Required parameter '" + std::string(key) + "' is not present");
  return std::string(*value);
}

std::string new_name(const http_call& c, std::string_view key) {
  auto name = required_text(c, key);
  if (auto why = access::check_name(name))
    refuse_value(c, std::string(key) + ' ' + *why);
  return name;
}

namespace {

/// v1 reports invalid values like any other exception.
std::string complaint_v1(std::string_view text) {
  return std::string("caused: ").append(text).append(";");
}

} // namespace

void refuse_value(const http_call& c, std::string_view complaint) {
  c.refuse(result_code::parameter_validate_error,
           c.speaks != dialect::result ? complaint_v1(complaint) : std::string(complaint));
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

page_number required_page(const http_call& c) {
  auto number = [&](std::string_view key) {
    return c.speaks != dialect::result ? spring_int(c, key) : c.form_int(key);
  };
  page_number page{number("pageNo"), number("pageSize")};
  if (page.number < 1 || page.size < 1)
    refuse_value(c, "pageNo and pageSize must be greater than zero");
  return {page.number, std::min(page.size, page_size_max)};
}

reply matching_names(const http_call& c, std::string_view key,
                     const std::set<std::string_view>& names) {
  auto part = required_text(c, key);
  json_writer out;
  out.begin_array();
  for (auto name : names)
    if (name.find(part) != name.npos)
      out.string(name);
  out.end_array();
  return c.value(out);
}

} // namespace nacre
