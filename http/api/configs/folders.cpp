// The calls of `nacre export` and `nacre apply`.
#include "actors/import/folder_plan.hpp"
#include "actors/sites/feed_page.hpp"
#include "config/visible_text.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/configs/import_call.hpp"
#include "http/api/configs/review_call.hpp"
#include "protocol/import/folder_marks.hpp"

namespace nacre {

namespace {

std::string required_folder(const http_call& c) {
  auto id = c.optional("folder");
  if (!is_folder_id(id))
    refuse_parameter("folder must have " + std::to_string(folder_id_chars) + " hexadecimal digits");
  return std::string(id);
}

std::optional<reply> list_for_folder(http_call& c) {
  constexpr std::size_t rows_max = 10'000;
  auto id = required_folder(c);
  auto rights = rights_of(c);
  config_key after{all_in_namespace(c).namespace_id, std::string(c.optional("afterGroup")),
                   std::string(c.optional("afterDataId"))};
  json_writer out;
  out.begin_object().field("store", store_id(c.context())).key("configs").begin_array();
  std::size_t rows = 0;
  c.context().configs.table.for_each_from(after, [&](const config_entry_ptr& x) {
    if (x->key.namespace_id != after.namespace_id)
      return false;
    if (x->key == after || !x->formal || !rights.may_read(x->key))
      return true;
    out.begin_object()
      .field("groupName", x->key.group)
      .field("dataId", x->key.data_id)
      .field("md5", x->formal.md5)
      .field("seen", seen_version(x->formal))
      .field("hasMark", has_folder_mark(x->formal, id))
      .field("leftOut", rights.may_read(config_key{after.namespace_id, x->key.group, {}})
                          ? why_not_in_folder(*x)
                          : "you may not read its whole group")
      .end_object();
    return ++rows < rows_max;
  });
  return json_reply(out.end_array().field("more", rows == rows_max).end_object().take());
}

std::optional<reply> apply_folder_call(http_call& c) {
  auto terms = terms_of(c);
  auto user = user_of(c);
  folder_terms folder{required_folder(c), std::string(trim(c.optional("message"))),
                      user ? user->account : ""};
  import_set set;
  try {
    set.configs = read_import_request(c.request.body).configs;
  } catch (const import_error& failed) {
    refuse_parameter(with_visible_characters(failed.what()));
  }
  return answer_import(c, std::move(set), [&](import_set all) {
    return plan_folder(c.context(), std::move(all), terms, folder);
  });
}

} // namespace

std::vector<api_call> folder_calls() {
  using enum http_method;
  constexpr call_details more{.config = all_in_namespace, .is_confirmed = true};
  return {{get, "/nacre/admin/folder", main_api, list_for_folder, api_style::own,
           needs_login(reveals::permitted), cost::scan,
           "The versions of a namespace, for nacre export and nacre apply", more},
          {post, "/nacre/admin/folder", main_api, apply_folder_call, api_style::own,
           needs_login(reveals::permitted), cost::transfer,
           "Publishes and deletes configurations for nacre apply, but keeps changes by hand",
           more}};
}

} // namespace nacre
