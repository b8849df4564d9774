// /v3/…/ai/skills and /agentspecs: the resources whose versions are files (Nacos
// `SkillAdminController`, `AgentSpecAdminController`, and those for clients).
#include "http/api/ai/resource_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_transfer.hpp"
#include "import/resource_zip.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

bool is_about_skills(const http_call& c) {
  return kind_of_call(c).kind == ai::resource_kind::skill;
}

// --- reading ---

void write_package_summary(json_writer& out, const http_call& c, const ai::resource& x) {
  out.field("namespaceId", ai_namespace(c)).field("name", x.name).field("updateTime", x.updated_ms);
  write_life_cycle(out, c, x);
  write_or_null(out, "bizTags", x.biz_tags);
  out.field("scope", "PUBLIC").field("from", "local");
  if (is_about_skills(c))
    out.field("owner", "");
}

std::optional<reply> list_packages(http_call& c) {
  // All are public, and have no owner.
  if (equals_ignore_case(c.optional("scope"), "PRIVATE") || !c.optional("owner").empty())
    return resource_page(c, 0, {});
  return list_resources(c, write_package_summary);
}

std::optional<reply> show_package(http_call& c) {
  auto x = ai::required_resource(c.context(), named_resource(c));
  json_writer out;
  write_package_summary(out.begin_object(), c, *x);
  out.key("versions").begin_array();
  for (auto one = x->versions.rbegin(); one != x->versions.rend(); ++one) {
    out.begin_object()
      .field("version", one->version)
      .field("status", to_string(one->state))
      .field("author", one->author.empty() ? "-" : one->author)
      .field("commitMsg", one->message)
      .field("description", one->description)
      .field("createTime", one->created_ms)
      .field("updateTime", one->updated_ms)
      .null_field("publishPipelineInfo")
      .field("downloadCount", 0);
    write_review_of(out, *x, *one);
    out.end_object();
  }
  return c.value(out.end_array().end_object());
}

std::vector<packed_file> files_of_version(const http_call& c, const ai::found_version& x) {
  c.defer();
  auto files = ai::files_in(x.content(c.context())->root());
  if (!files)
    throw ai::error{500, result_code::server_error,
                    "the configuration " + x.entry->key.text() + " has no valid files"};
  return std::move(*files);
}

reply files_as_json(const http_call& c, const ai::found_version& x) {
  json_writer out;
  out.begin_object().field("namespaceId", ai_namespace(c)).field("name", x.of->name);
  write_or_null(out, "description", x.about->description);
  if (!is_about_skills(c))
    out.null_field("bizTags");
  if (c.row->scope != main_api)
    write_review_of(out, *x.of, *x.about);
  ai::write_files(out, kind_of_call(c).kind, files_of_version(c, x));
  return c.value(out.end_object());
}

reply files_as_zip(const http_call& c, const ai::found_version& x) {
  auto& name = x.of->name;
  if (!ai::is_skill_name(name)) // it becomes a folder and a header
    throw ai::no_resource(named_resource(c));
  auto files = files_of_version(c, x);
  for (auto& one : files)
    one.path.insert(0, name + '/');
  reply answer;
  answer.content_type = "application/zip";
  answer.more_headers = "Content-Disposition: attachment;filename=" + name + ".zip\r\n";
  answer.body = write_plain_zip(files);
  return answer;
}

template <reply (*Render)(const http_call&, const ai::found_version&)>
std::optional<reply> show_package_version(http_call& c) {
  auto name = named_resource(c);
  return Render(c, ai::required_version(c.context(), name, c.form_text("version")));
}

template <reply (*Render)(const http_call&, const ai::found_version&)>
std::optional<reply> serve_package(http_call& c) {
  auto x = requested_version(c, named_resource(c));
  auto answer = has_version(c, x) ? unchanged_reply() : Render(c, x);
  auto title = kind_of_call(c).title;
  auto& headers = answer.more_headers;
  headers.append("ETag: \"").append(x.md5());
  headers.append("\"\r\nX-Nacos-").append(title).append("-Md5: ").append(x.md5());
  headers.append("\r\nX-Nacos-").append(title).append("-Resolved-Version: ");
  headers.append(x.about->version).append("\r\n");
  return answer;
}

std::optional<reply> search_skills(http_call& c) {
  constexpr std::size_t tags_max = 32, query_bytes_max = 4'096;
  auto query = c.search_text(c.optional("query"), query_bytes_max);
  auto wanted = c.params.all("tagsAll");
  if (wanted.size() > tags_max)
    c.refuse(result_code::parameter_validate_error,
             "tagsAll can have at most " + std::to_string(tags_max) + " tags");
  auto space = ai_namespace(c);
  auto all = ai::all_resources(c.context(), space, ai::resource_kind::skill);
  std::erase_if(all, [&](auto& row) {
    auto& x = row.outline;
    auto tags = wanted.empty() ? std::vector<std::string>() : x->tags();
    auto has_query = [&](auto& text) { return find_ignore_case(text, query) != query.npos; };
    return !x->is_enabled || !x->latest()
           || !(query.empty() || has_query(x->name) || has_query(x->latest()->description))
           || !std::ranges::all_of(wanted,
                                   [&](auto tag) { return std::ranges::contains(tags, tag); });
  });
  return resource_page(c, all.size(), [&](json_writer& out, std::size_t i) {
    auto& x = *all[i].outline;
    out.field("namespaceId", space).field("name", x.name);
    out.field("description", x.latest()->description).field("updateTime", x.updated_ms);
  });
}

// --- changing ---

/// `1.2` becomes `1.2.0`, as in Nacos after 3.2.4.
std::string completed_version(const std::string& x) {
  for (const auto* rest : {".0", ".0.0"})
    if (ai::is_plain_version(x + rest))
      return x + rest;
  return x;
}

/// The first of the wanted versions that is valid and unused, or else the next one.
std::string version_for_upload(const ai::resource& x, const std::vector<std::string>& wanted) {
  for (const auto& one : wanted)
    if (auto version = completed_version(one); ai::is_version(version) && !x.find(version))
      return version;
  for (const auto& one : wanted)
    if (!one.empty() && !ai::is_version(completed_version(one)))
      throw ai::error{400, result_code::parameter_validate_error,
                      "the version " + shortened(one, 64)
                        + " is invalid, expected x.y.z, x.y.z-suffix or vN"};
  return x.next_version();
}

ai::uploaded_resource read_upload(const http_call& c) {
  // Users who may not change anything must not make the node unpack archives.
  auto by = ai_author(c);
  if (!by.identity.empty()
      && !may_be_allowed(c.context().access.table.find(by.identity), needs_ai,
                         access_action::write))
    throw ai::check_permission(c.context(), by,
                               {needs_ai, access_action::write, ai_namespace(c), {}, "*"});
  auto file = uploaded_file(c);
  if (!file)
    throw ai::error{400, result_code::parameter_missing, "the request contains no file"};
  auto read = ai::read_resource_zip(kind_of_call(c).kind, *file,
                                    c.context().options.configs.content_bytes_max);
  if (!read)
    throw read.error();
  return *std::move(read);
}

std::optional<reply> upload_package(http_call& c) {
  auto upload = read_upload(c);
  // For the audit log.
  c.params.replace(kind_of_call(c).admin_parameter,
                   shortened(upload.name, ai::resource_text_bytes_max));
  if (std::string target(c.optional("targetVersion")); is_about_skills(c))
    upload.versions.push_back(target);
  ai::resource_name name(kind_of_call(c).kind, ai_namespace(c), upload.name);
  bool is_release = c.form_bool_or("online", false);
  ai::resource_version about{"", is_release ? ai::version_state::online : ai::version_state::draft,
                             ai_author(c).user, std::string(c.optional("commitMsg")),
                             upload.description};
  auto content = ai::version_content::of_files(std::exchange(upload.files, {}));
  // A small archive can be large while it waits for its commit: here, in the plan and in the log.
  auto memory = reserve_transfer(c, 1, 3 * content.size());
  auto edit = [about, upload, memory, is_release, is_skill = is_about_skills(c),
               content = std::move(content),
               overwrites = c.form_bool_or("overwrite", false)](ai::resource_change& change) {
    auto& x = change.edit_or_create();
    // The specification of skills forbids such names, but clients may depend on a stored one.
    if (is_skill && x.versions.empty() && x.name.contains("--"))
      throw ai::error{400, result_code::parameter_validate_error,
                      "a skill's name can only have single hyphens"};
    x.description = upload.description;
    x.biz_tags = upload.biz_tags.empty() ? x.biz_tags : upload.biz_tags;
    auto next = about;
    if (overwrites && x.draft() && !is_release) {
      auto& draft = change.replace_draft(content);
      std::tie(draft.message, draft.description) = std::tie(next.message, next.description);
    } else {
      next.version = version_for_upload(x, upload.versions);
      change.add_version(next, content);
      if (is_release)
        change.publish(next.version, true);
    }
    return json_string(is_release ? next.version : upload.name);
  };
  return edit_resource(c, std::move(name), std::move(edit));
}

std::optional<reply> set_package_scope(http_call& c) {
  if (!equals_ignore_case(c.form_text("scope"), "PUBLIC"))
    throw ai::error{
      400, result_code::parameter_validate_error,
      "scope must be PUBLIC. In nacre, the permissions for ai/NAME decide who may read it"};
  return edit_resource(c, [](ai::resource_change& x) {
    x.edit();
    return ok_json;
  });
}

std::vector<resource_route> package_routes(std::string_view lists) {
  using enum http_method;
  return {{get, "/list", list_packages, lists, all_ai_resources},
          {get, "", show_package, "Shows {} with its versions"},
          {get, "/version", show_package_version<files_as_json>,
           "Shows the files of a version of {}, in any state"},
          {post, "/upload", upload_package,
           "Adds a draft of {} from a ZIP archive. Needs the permission for the name in it",
           all_ai_resources, cost::transfer},
          {put, "/scope", set_package_scope, "Confirms that {} is public"}};
}

api_call client_call(std::string_view path, handler handle, std::string_view about) {
  return {http_method::get,
          path,
          main_api,
          handle,
          api_style::result,
          needs_ai,
          cost::if_slow(cost::ai_registry),
          about,
          call_details{.ai = protected_resource}};
}

} // namespace

std::vector<api_call> skill_calls() {
  auto routes = package_routes("Lists skills");
  routes.push_back({http_method::get, "/version/download", show_package_version<files_as_zip>,
                    "Returns a version of {} as a ZIP archive, in any state"});
  auto calls = resource_calls(ai::resource_kind::skill, routes);
  calls.insert(
    calls.begin(),
    {client_call("/v3/client/ai/skills", serve_package<files_as_zip>,
                 "Returns a skill as a ZIP archive, or 304 if the client has it"),
     {http_method::get, "/v3/client/ai/skills/search", main_api, search_skills, api_style::result,
      needs_ai, cost::ai_registry, "Searches the skills that have an online version",
      call_details{.ai = all_ai_resources}}});
  calls.push_back(ai_leftovers_call());
  return calls;
}

std::vector<api_call> agent_spec_calls() {
  auto calls = resource_calls(ai::resource_kind::agent_spec, package_routes("Lists AgentSpecs"));
  calls.insert(calls.begin(), client_call("/v3/client/ai/agentspecs", serve_package<files_as_json>,
                                          "Returns an AgentSpec, or 304 if the client has it"));
  return calls;
}

} // namespace nacre
