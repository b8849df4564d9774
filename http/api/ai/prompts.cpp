// /v3/…/ai/prompt: prompts (Nacos `PromptAdminController` and `PromptClientController`).
#include "http/api/ai/resource_call.hpp"
#include "http/api/api_topics.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

// --- reading ---

void write_prompt_summary(json_writer& out, const http_call& c, const ai::resource& x) {
  out.field("schemaVersion", 1).field("promptKey", x.name).field("gmtModified", x.updated_ms);
  write_life_cycle(out, c, x);
  write_or_null(out, "latestVersion", x.latest() ? x.latest()->version : "");
  write_or_null(out, "bizTagsStr", x.biz_tags);
  out.key("bizTags").begin_array();
  for (auto& tag : x.tags())
    out.string(tag);
  out.end_array();
}

void write_prompt_history(json_writer& out, const ai::resource_version& x) {
  write_or_null(out, "commitMsg", x.message);
  out.field("srcUser", x.author.empty() ? "-" : x.author).field("gmtModified", x.updated_ms);
  out.null_field("publishPipelineInfo").field("downloadCount", 0);
}

/// @param age 0 for the newest version
void write_prompt_version(json_writer& out, const ai::resource& of, std::size_t age) {
  auto& x = of.versions[of.versions.size() - 1 - age];
  out.field("promptKey", of.name).field("version", x.version).field("status", to_string(x.state));
  write_prompt_history(out, x);
  write_review_of(out, of, x);
}

std::optional<reply> list_prompts(http_call& c) { return list_resources(c, write_prompt_summary); }

std::optional<reply> show_prompt(http_call& c) {
  auto x = ai::required_resource(c.context(), named_resource(c));
  json_writer out;
  write_prompt_summary(out.begin_object(), c, *x);
  out.key("versions").begin_array();
  for (auto one = x->versions.rbegin(); one != x->versions.rend(); ++one)
    out.string(one->version);
  out.end_array().key("versionDetails").begin_array();
  for (std::size_t age = 0; age < x->versions.size(); ++age) {
    write_prompt_version(out.begin_object(), *x, age);
    out.end_object();
  }
  return c.value(out.end_array().end_object());
}

std::optional<reply> list_prompt_versions(http_call& c) {
  auto x = ai::required_resource(c.context(), named_resource(c));
  return resource_page(c, x->versions.size(),
                       [&](auto& out, std::size_t age) { write_prompt_version(out, *x, age); });
}

reply prompt_version_reply(const http_call& c, const ai::found_version& x, bool has_state) {
  json_writer out;
  ai::write_prompt(out.begin_object(), x.of->name, x.content(c.context())->root(), x.md5());
  write_prompt_history(out, *x.about);
  write_review_of(out, *x.of, *x.about);
  write_or_null(out, "status", has_state ? to_string(x.about->state) : "");
  return c.value(out.end_object());
}

std::optional<reply> show_prompt_version(http_call& c) {
  auto name = named_resource(c);
  return prompt_version_reply(c, ai::required_version(c.context(), name, c.form_text("version")),
                              true);
}

std::optional<reply> show_served_prompt(http_call& c) {
  return prompt_version_reply(c, requested_version(c, named_resource(c)), false);
}

std::optional<reply> serve_prompt(http_call& c) {
  auto x = requested_version(c, named_resource(c));
  if (has_version(c, x))
    return unchanged_reply();
  json_writer out;
  ai::write_prompt(out.begin_object(), x.of->name, x.content(c.context(), patience_of(c))->root(),
                   x.md5());
  return c.value(out.end_object());
}

// --- changing ---

/// Nothing if the request lacks the parameter. An empty one erases the value.
std::optional<std::string> given_text(const http_call& c, std::string_view name) {
  auto text = c.params.find(name);
  return text ? std::optional<std::string>(*text) : std::nullopt;
}

ai::version_content given_prompt(const http_call& c) {
  auto text = c.params.find("template").value_or("");
  if (is_blank(text))
    throw ai::error{400, result_code::parameter_missing, "the parameter 'template' is missing"};
  auto variables = c.optional("variables");
  json_document json(variables, json_numbers::exact);
  if (variables.empty() || json.root().is_null())
    return ai::version_content::of_prompt(text, "");
  // Clients fail to read other values, and they are stored one level deeper.
  if (!json.root().is_array() || json_document('[' + std::string(variables) + ']').is_too_deep()
      || !std::ranges::all_of(json.root().elements(), &json_value::is_object))
    throw ai::error{400, result_code::parameter_validate_error,
                    "'variables' must be a JSON array of objects"};
  auto typed = ai::with_declared_types(json.root(), ai::variables_type, "variables");
  if (typed.wrong)
    throw typed.wrong;
  return ai::version_content::of_prompt(text, typed.text);
}

/// Returns a function that adds the version in the request, and returns its number.
auto prompt_version_adder(const http_call& c, std::string_view version, ai::version_state state) {
  if (!version.empty() && !ai::is_plain_version(version))
    throw ai::error{400, result_code::parameter_validate_error, "a version must look like 1.0.0"};
  ai::resource_version about{std::string(version), state, ai_author(c).user,
                             std::string(c.optional("commitMsg"))};
  return [about, content = given_prompt(c), description = std::string(c.optional("description")),
          tags = std::string(c.optional("bizTags"))](ai::resource_change& change) {
    auto& x = change.edit_or_create();
    x.description = description.empty() ? x.description : description;
    x.biz_tags = tags.empty() ? x.biz_tags : tags;
    auto numbered = about;
    numbered.version = about.version.empty() ? x.next_version() : about.version;
    change.add_version(numbered, content);
    return numbered.version;
  };
}

std::optional<reply> create_prompt_draft(http_call& c) {
  if (!c.optional("basedOnVersion").empty() && is_blank(c.params.find("template").value_or("")))
    throw ai::error{501, result_code::server_error,
                    "nacre can't copy a version: send its template"};
  auto add = prompt_version_adder(c, c.optional("targetVersion"), ai::version_state::draft);
  return edit_resource(c, [add, seen = c.if_version()](ai::resource_change& x) {
    x.require_label(ai::latest_label, seen);
    return json_string(add(x));
  });
}

std::optional<reply> publish_prompt(http_call& c) {
  auto add = prompt_version_adder(c, c.form_text("version"), ai::version_state::online);
  return edit_resource(c, [add, seen = c.if_version()](ai::resource_change& x) {
    x.require_label(ai::latest_label, seen);
    x.publish(add(x), true);
    return "true";
  });
}

std::optional<reply> replace_prompt_draft(http_call& c) {
  return edit_resource(
    c, [content = given_prompt(c), message = given_text(c, "commitMsg")](ai::resource_change& x) {
      auto& draft = x.replace_draft(content);
      draft.message = message.value_or(draft.message);
      return ok_json;
    });
}

std::optional<reply> describe_prompt(http_call& c) {
  bool has_tags = c.row->path.ends_with("/metadata");
  return edit_resource(
    c, [has_tags, description = given_text(c, "description"),
        tags = has_tags ? given_text(c, "bizTags") : std::nullopt](ai::resource_change& change) {
      auto& x = change.edit();
      x.description = description.value_or(x.description);
      x.biz_tags = tags.value_or(x.biz_tags);
      return has_tags ? "true" : ok_json;
    });
}

} // namespace

std::vector<api_call> prompt_calls() {
  using enum http_method;
  auto calls = resource_calls(
    ai::resource_kind::prompt,
    {{get, "/list", list_prompts, "Lists prompts", all_ai_resources},
     {get, "/governance", show_prompt, "Shows {} with its versions"},
     {get, "/metadata", show_prompt, "Shows {} with its versions"},
     {get, "/versions", list_prompt_versions, "Lists the versions of {}"},
     {get, "/version", show_prompt_version, "Shows a version of {}, in any state"},
     {get, "/detail", show_served_prompt, "Shows the version of {} that clients get"},
     {post, "", publish_prompt, "Adds a version of {}, and makes it the latest"},
     {post, "/draft", create_prompt_draft, "Adds a draft of {}"},
     {put, "/draft", replace_prompt_draft, "Replaces the draft of {}"},
     {put, "/description", describe_prompt, "Replaces the description of {}"},
     {put, "/metadata", describe_prompt, "Replaces the description and the tags of {}"}});
  calls.insert(calls.begin(),
               {get, "/v3/client/ai/prompt", main_api, serve_prompt, api_style::result, needs_ai,
                cost::if_slow(cost::ai_registry), "Returns a prompt, or 304 if the client has it",
                call_details{.ai = protected_resource}});
  return calls;
}

} // namespace nacre
