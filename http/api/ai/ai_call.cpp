#include "http/api/ai/ai_call.hpp"

#include "http/api/configs/review_call.hpp"
#include "http/server/filters.hpp"
#include "http/server/observe_caller.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre {

namespace {

constexpr int ai_page_size_max = 500;

reply error_of(const ai::error& x, decltype(result_error)* make = result_error) {
  return make(static_cast<unsigned>(x.status), x.code, x.text);
}

} // namespace

std::string ai_namespace(const http_call& c) { return normal_namespace(c.namespace_id()); }

std::string ai_json(const http_call& c, std::string_view name) {
  auto text = c.params.find(name).value_or("");
  if (text.empty())
    return {};
  if (auto limit = c.context().options.configs.content_bytes_max; text.size() > limit)
    c.refuse(result_code::parameter_validate_error, "'" + std::string(name) + "' has more than "
                                                      + std::to_string(limit)
                                                      + " bytes (maxContent)");
  json_document document(text, json_numbers::exact);
  if (!document.root().is_object())
    c.refuse(result_code::parameter_validate_error,
             "'" + std::string(name) + "' is not a JSON object: " + document.error());
  return json_text(document.root());
}

ai::author ai_author(const http_call& c) {
  return {c.caller ? c.caller->name : "",
          c.source_ip(),
          c.asked_by(),
          c.caller && !c.caller->is_admin ? c.caller->identity() : "",
          need_observer(c),
          user_of(c)};
}

bool is_partial_search(const http_call& c) { return c.optional("search") == "blur"; }

reply ai_page_reply(const http_call& c, std::string_view name_key,
                    std::expected<ai::page, ai::error> (*list)(node_context&,
                                                               const ai::page_query&)) {
  return ai_page_reply(c, [&](std::size_t offset, std::size_t limit) {
    return list(c.context(), {ai_namespace(c), std::string(c.optional(name_key)),
                              is_partial_search(c), offset, limit});
  });
}

reply ai_page_reply(
  const http_call& c,
  const std::function<std::expected<ai::page, ai::error>(std::size_t, std::size_t)>& read) {
  auto number = c.form_int_or("pageNo", 1);
  auto size = c.form_int_or("pageSize", 100);
  if (number < 1 || size < 1)
    c.refuse(result_code::parameter_validate_error, "pageNo and pageSize must be positive");
  auto limit = static_cast<std::size_t>(std::min(size, ai_page_size_max));
  auto found = read(static_cast<std::size_t>(number - 1) * limit, limit);
  if (!found)
    return error_of(found.error());
  auto& [items, total] = *found;
  json_writer out;
  out.begin_object()
    .field("totalCount", total)
    .field("pageNumber", number)
    .field("pagesAvailable", (total + limit - 1) / limit)
    .key("pageItems")
    .begin_array();
  for (auto& x : items)
    out.raw(x);
  out.end_array().end_object();
  return c.value(out);
}

reply ai_reply(const http_call& c, const std::expected<std::string, ai::error>& x) {
  if (!x && x.error().status == 404)
    require_current_data(c);
  return x ? c.value(*x) : error_of(x.error());
}

ai::release_done later_ai(const http_call& c, ai_answer form) {
  struct result {
    ai::error failed;
    std::string json;
  };
  auto x = std::make_shared<result>();
  auto* make_error = form == ai_answer::json ? explained_error : result_error;
  auto answer = c.later([x, speaks = c.speaks, make_error](const outcome& done) {
    if (!done.ok())
      return done_reply(speaks, done);
    return x->failed ? error_of(x->failed, make_error) : value_reply(speaks, x->json);
  });
  return [x, answer, form, has_condition = !c.if_version().empty()](const ai::error& failed,
                                                                    const std::string& id) {
    if (has_condition && failed.code == result_code::resource_conflict)
      return complete(answer, {ec::version_conflict, failed.text});
    x->failed = failed;
    x->json = form == ai_answer::json ? id : json_string(form == ai_answer::id ? id : "ok");
    complete(answer);
  };
}

} // namespace nacre
