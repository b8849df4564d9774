#include "http/api/ai/resource_call.hpp"

#include <algorithm>
#include <mutex>
#include <set>

#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string_view name_parameter_of(const http_call& c) {
  auto& kind = kind_of_call(c);
  return c.row->scope == main_api ? kind.client_parameter : kind.admin_parameter;
}

/// Keeps a text alive for the rows that refer to it. Each is stored once: tests rebuild the rows.
std::string_view lasting_text(std::string text) {
  static std::mutex lock;
  static std::set<std::string> all;
  std::lock_guard guard(lock);
  return *all.insert(std::move(text)).first;
}

// --- the calls that all kinds have ---

std::optional<reply> submit_resource(http_call& c) {
  return edit_resource(
    c, [version = std::string(c.optional("version")), is_latest = updates_latest(c),
        digest = std::string(c.first_of({"ifVersion", "digest"}, ""))](ai::resource_change& x) {
      x.require_draft(digest);
      return json_string(x.submit(version, is_latest));
    });
}

template <void (ai::resource_change::*Publish)(const std::string&, bool)>
std::optional<reply> publish_version(http_call& c) {
  return edit_resource(c, [version = c.form_text("version"), is_latest = updates_latest(c),
                           seen = c.if_version()](ai::resource_change& x) {
    x.require_label(ai::latest_label, seen);
    (x.*Publish)(version, is_latest);
    return ok_json;
  });
}

template <bool IsOnline>
std::optional<reply> switch_resource(http_call& c) {
  bool is_for_all = equals_ignore_case(c.optional("scope"), kind_of_call(c).word);
  std::string version(is_for_all ? "" : c.optional("version"));
  std::string replacement(IsOnline ? "" : c.optional("replacement"));
  return edit_resource(c, [version, replacement, seen = c.if_version()](ai::resource_change& x) {
    x.require_label(ai::latest_label, seen);
    if (!replacement.empty())
      x.roll_back(version, replacement);
    else if (version.empty())
      x.edit().is_enabled = IsOnline;
    else
      x.set_online(version, IsOnline);
    return ok_json;
  });
}

std::optional<reply> replace_labels(http_call& c) {
  json_document json(c.form_text("labels"));
  if (!json.root().is_object() || json.root().size() > ai::resource_labels_max + 1)
    c.refuse(result_code::parameter_validate_error, "labels must be a JSON object with at most "
                                                      + std::to_string(ai::resource_labels_max)
                                                      + " labels and their versions");
  std::map<std::string, std::string> labels;
  for (auto& [label, version] : json.root().members())
    labels.emplace(label, version.as_text());
  return edit_resource(c, [labels](ai::resource_change& x) {
    x.replace_labels(labels);
    return ok_json;
  });
}

std::optional<reply> change_label(http_call& c) {
  auto label = c.form_text("label");
  auto version = c.request.method == http_method::put ? c.form_text("version") : "";
  return edit_resource(c, [label, version, seen = c.if_version()](ai::resource_change& x) {
    x.require_label(label, seen);
    if (version.empty())
      x.edit().labels.erase(label);
    else
      x.set_label(label, version);
    return "true";
  });
}

std::optional<reply> replace_biz_tags(http_call& c) {
  return edit_resource(c, [tags = c.form_text_or("bizTags", "")](ai::resource_change& x) {
    x.edit().biz_tags = tags;
    return ok_json;
  });
}

std::optional<reply> remove_resource_draft(http_call& c) {
  return edit_resource(c, [digest = c.if_version()](ai::resource_change& x) {
    x.require_draft(digest);
    x.remove_draft();
    return ok_json;
  });
}

std::optional<reply> remove_resource(http_call& c) {
  if (!c.optional("version").empty()) // Nacos ignores it and deletes all versions
    throw ai::error{400, result_code::parameter_validate_error,
                    "this call deletes all versions. To withdraw one, take it offline"};
  bool is_prompt = kind_of_call(c).kind == ai::resource_kind::prompt;
  return edit_resource(c, [is_prompt, seen = c.if_version()](ai::resource_change& x) {
    x.require_label(ai::latest_label, seen);
    x.remove();
    return is_prompt ? "true" : ok_json;
  });
}

} // namespace

// --- requests ---

const ai::kind_row& kind_of_call(const http_call& c) {
  auto path = c.row->path.substr(c.row->path.find("/ai/") + 3);
  return *std::ranges::find_if(ai::resource_kinds,
                               [&](auto& x) { return path.starts_with(x.path); });
}

ai_request protected_resource(const http_call& c) {
  return {ai_namespace(c), std::string(c.optional(name_parameter_of(c)))};
}

ai_request all_ai_resources(const http_call& c) { return {ai_namespace(c), ""}; }

ai::resource_name named_resource(const http_call& c) {
  auto x = protected_resource(c);
  if (x.name.empty())
    c.refuse(result_code::parameter_missing, "Required parameter '"
                                               + std::string(name_parameter_of(c))
                                               + "' type String is not present");
  return {kind_of_call(c).kind, std::move(x.namespace_id), std::move(x.name)};
}

ai::found_version requested_version(const http_call& c, const ai::resource_name& name) {
  return ai::version_for_clients(c.context(), name, c.optional("version"), c.optional("label"),
                                 patience_of(c));
}

bool has_version(const http_call& c, const ai::found_version& x) {
  return c.optional("md5") == x.md5();
}

bool updates_latest(const http_call& c) { return c.form_bool_or("updateLatestLabel", true); }

std::optional<reply> edit_resource(const http_call& c, ai::resource_edit edit) {
  return edit_resource(c, named_resource(c), std::move(edit));
}

std::optional<reply> edit_resource(const http_call& c, ai::resource_name name,
                                   ai::resource_edit edit) {
  ai::change_resource(c.env.context, ai_author(c), std::move(name), std::move(edit),
                      later_ai(c, ai_answer::json));
  return std::nullopt;
}

// --- answers ---

reply unchanged_reply() {
  reply x;
  x.status = 304;
  return x;
}

reply resource_page(const http_call& c, std::size_t total,
                    const std::function<void(json_writer&, std::size_t)>& write) {
  return ai_page_reply(c, [&](std::size_t offset, std::size_t limit) {
    ai::page page{{}, total};
    for (auto i = offset; i < std::min(total, offset + limit); ++i) {
      json_writer out;
      write(out.begin_object(), i);
      page.items.push_back(out.end_object().take());
    }
    return page;
  });
}

reply list_resources(const http_call& c,
                     void (*write)(json_writer&, const http_call&, const ai::resource&)) {
  auto& kind = kind_of_call(c);
  bool is_prompt = kind.kind == ai::resource_kind::prompt;
  auto name = c.search_text(c.optional(kind.admin_parameter));
  auto tag = c.search_text(c.optional(is_prompt ? "bizTags" : "bizTag"));
  bool is_exact = is_prompt ? !is_partial_search(c) : c.optional("search") == "accurate";
  auto all = ai::all_resources(c.context(), ai_namespace(c), kind.kind);
  std::erase_if(all, [&](auto& row) {
    auto& x = row.outline;
    bool has_name =
      name.empty() || (is_exact ? x->name == name : find_ignore_case(x->name, name) != name.npos);
    return !has_name || !x->biz_tags.contains(tag);
  });
  return resource_page(c, all.size(), [&](auto& out, std::size_t i) {
    auto whole = ai::resource_of(c.context(), *all[i].entry); // null only if two md5s collide
    write(out, c, whole ? *whole : *all[i].outline);
  });
}

void write_life_cycle(json_writer& out, const http_call& c, const ai::resource& x) {
  out.key("labels").begin_object();
  for (auto& [label, version] : x.labels)
    if (label != ai::latest_label)
      out.field(label, version);
  if (auto* latest = x.latest())
    out.field(ai::latest_label, latest->version);
  out.end_object();
  write_or_null(out, "description", x.description);
  write_or_null(out, "editingVersion", x.draft() ? x.draft()->version : "");
  out.null_field("reviewingVersion").field("downloadCount", 0).field("enable", x.is_enabled);
  out.field("onlineCnt", std::ranges::count(x.versions, ai::version_state::online,
                                            &ai::resource_version::state));
  if (const auto& open = x.request; open.until_ms > to_ms(c.context().clock.wall())) {
    out.key("request").begin_object().field("what", open.what).field("by", open.by.author);
    out.field("until", open.until_ms).end_object();
  }
}

void write_review_of(json_writer& out, const ai::resource& of, const ai::resource_version& x) {
  if (x.state == ai::version_state::draft)
    out.field("digest", of.digest_of_draft());
  if (!x.approver.empty())
    out.field("approvedBy", x.approver);
}

// --- rows ---

std::vector<api_call> resource_calls(ai::resource_kind kind, std::vector<resource_route> routes) {
  using enum http_method;
  using change = ai::resource_change;
  routes.insert(
    routes.end(),
    {{post, "/submit", submit_resource, "Puts the draft of {} online"},
     {post, "/force-publish", publish_version<&change::force_publish>,
      "Puts a version of {} online, if it is a draft"},
     {post, "/publish", publish_version<&change::publish>,
      "Makes an online version of {} the latest"},
     {post, "/online", switch_resource<true>, "Shows {}, or one of its versions, to clients again"},
     {post, "/offline", switch_resource<false>, "Hides {}, or one of its versions, from clients"},
     {put, "/label", change_label, "Sets one label of {}"},
     {del, "/label", change_label, "Removes one label of {}"},
     {put, "/labels", replace_labels, "Replaces the labels of {}"},
     {put, "/biz-tags", replace_biz_tags, "Replaces the tags of {}"},
     {del, "/draft", remove_resource_draft, "Deletes the draft of {}"},
     {del, "", remove_resource, "Deletes {} with all its versions"}});
  auto& row = ai::row_of(kind);
  auto noun = kind == ai::resource_kind::agent_spec ? "an AgentSpec" : "a " + std::string(row.word);
  std::vector<api_call> calls;
  for (auto [api, start] :
       {std::pair(admin_api, "/v3/admin/ai"), std::pair(console_api, "/v3/console/ai")})
    for (auto& x : routes) {
      std::string about(x.about);
      if (auto mark = about.find("{}"); mark != about.npos)
        about.replace(mark, 2, noun);
      // An upload names its resource inside the archive, so its handler checks the permission.
      auto needs = x.path == "/upload" ? needs_login(reveals::permitted) : needs_ai;
      calls.push_back({x.method, lasting_text(start + std::string(row.path).append(x.path)), api,
                       x.handle, api_style::result, needs, x.costs, lasting_text(about),
                       call_details{.ai = x.needs}});
    }
  return calls;
}

} // namespace nacre
