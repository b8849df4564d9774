#include "http/api/ai_call.hpp"

#include "protocol/text/copy_json.hpp"

namespace nacre {

namespace {

constexpr int ai_page_size_max = 500;

reply error_of(const ai::error& x) {
  return result_error(static_cast<unsigned>(x.status), static_cast<result_code>(x.code), x.text);
}

} // namespace

std::string ai_namespace(const http_call& c) {
  std::string id(c.namespace_id());
  return id.empty() ? std::string(default_namespace) : id;
}

std::string ai_json(const http_call& c, std::string_view name) {
  auto text = c.params.find(name).value_or("");
  if (text.empty())
    return {};
  json_document document(text);
  if (!document.root().is_object())
    c.refuse(result_code::parameter_validate_error,
             "'" + std::string(name) + "' is no JSON object: " + document.error());
  return json_text(document.root());
}

ai::author ai_author(const http_call& c) {
  return {c.caller ? c.caller->name : "", c.source_ip(), c.asked_by(),
          c.caller && !c.caller->is_admin ? c.caller->identity() : ""};
}

bool is_partial_search(const http_call& c) { return c.optional("search") == "blur"; }

ai_page_number ai_page(const http_call& c) {
  auto number = c.form_int_or("pageNo", 1);
  auto size = c.form_int_or("pageSize", 100);
  if (number < 1 || size < 1)
    c.refuse(result_code::parameter_validate_error, "pageNo and pageSize must be positive");
  return {static_cast<std::size_t>(number),
          static_cast<std::size_t>(std::min(size, ai_page_size_max))};
}

reply ai_page_reply(const http_call& c, const ai_page_number& page,
                    const std::vector<std::string>& items, std::size_t total) {
  json_writer out;
  out.begin_object()
    .field("totalCount", total)
    .field("pageNumber", page.number)
    .field("pagesAvailable", (total + page.size - 1) / page.size)
    .key("pageItems")
    .begin_array();
  for (auto& x : items)
    out.raw(x);
  out.end_array().end_object();
  return c.value(out);
}

reply ai_reply(const http_call& c, const std::variant<std::string, ai::error>& x) {
  auto* failed = std::get_if<ai::error>(&x);
  return failed ? error_of(*failed) : c.value(std::get<std::string>(x));
}

std::function<void(const ai::error&, std::string)> later_ai(const http_call& c) {
  struct result {
    ai::error failed;
    std::string json;
  };
  auto x = std::make_shared<result>();
  auto answer = c.later([x, speaks = c.speaks](const outcome& done) {
    if (!done.ok())
      return done_reply(speaks, done);
    return x->failed ? error_of(x->failed) : value_reply(speaks, x->json);
  });
  return [x, answer](const ai::error& failed, std::string json) {
    x->failed = failed;
    x->json = std::move(json);
    complete(answer);
  };
}

} // namespace nacre
