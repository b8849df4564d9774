#include "cli/ai/ai_calls.hpp"

#include <map>

#include "cli/line_diff.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/ai/nacos_resource.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::cli {

namespace {

ai::resource_name resource_in_argument(const call& c) {
  const auto& text = c["RESOURCE"];
  for (const auto& x : ai::resource_kinds)
    if (auto start = std::string(x.word) + '/'; text.starts_with(start) && text != start)
      return {x.kind, c.namespace_id(), text.substr(start.size())};
  throw failure(in_quotes(text) + " is none of prompt/NAME, skill/NAME and agentspec/NAME",
                exit_status::wrong_usage);
}

/// By their titles.
std::map<std::string, std::string> parts_of_version(ai::resource_kind kind, const json_value& x) {
  if (kind == ai::resource_kind::prompt && x["variables"].is_array())
    return {{"template", x["template"].text()}, {"variables", json_text(x["variables"]) + '\n'}};
  if (kind == ai::resource_kind::prompt)
    return {{"template", x["template"].text()}};
  auto files = ai::files_in_answer(kind, x);
  if (!files)
    throw failure("the files of the version can't be read");
  std::map<std::string, std::string> all;
  for (auto& one : *files)
    all[one.path] = std::move(one.content);
  return all;
}

/// A few odd bytes must not hide a text from the approver.
bool looks_binary(std::string_view x) {
  auto controls = std::ranges::count_if(
    x, [](char c) { return static_cast<unsigned char>(c) < ' ' && !is_space(c); });
  return controls * 20 > std::ssize(x) && !x.starts_with("#!");
}

std::string difference_of_part(const std::string& title, const std::string* before,
                               const std::string* after) {
  if (before && after && *before == *after)
    return {};
  auto old = before ? std::string_view(*before) : "", next = after ? std::string_view(*after) : "";
  auto head = '\n'
              + std::string(!before  ? "added: "
                            : !after ? "removed: "
                                     : "changed: ")
              + with_visible_characters(title) + '\n';
  if (after && looks_binary(next) && title != "SKILL.md" && title != "template")
    return head + "binary, with " + std::to_string(next.size())
           + " bytes. Download the draft to check it\n";
  auto lines = after || !looks_binary(old) ? line_diff(looks_binary(old) ? "" : old, next) : "";
  make_valid_utf8(lines);
  return head + lines;
}

} // namespace

named_resource::named_resource(call& c) : name(resource_in_argument(c)), call_(c) {}

std::string named_resource::path(std::string_view action) const {
  return "/v3/admin/ai" + std::string(ai::row_of(name.kind).path).append(action);
}

fields named_resource::with(fields more) const {
  more.emplace_back("namespaceId", name.namespace_id);
  more.emplace_back(ai::row_of(name.kind).admin_parameter, name.name);
  return more;
}

std::string named_resource::get(std::string_view action, fields more) const {
  return call_.node().get(path(action), with(std::move(more)));
}

void named_resource::send(const std::string& method, std::string_view action, fields more) const {
  call_.node().send(method, path(action), with(std::move(more)));
}

std::string named_resource::details() const {
  return get(name.kind == ai::resource_kind::prompt ? "/governance" : "",
             {{"consistency", "linearizable"}});
}

ai::resource named_resource::in(const std::string& details) const {
  auto x = ai::resource_in_nacos(name.kind, json_answer(details).root()["data"]);
  if (!x)
    throw call_.node().foreign_answer();
  return std::move(*x);
}

named_resource::shown_draft named_resource::compare_draft(const ai::resource& x) const {
  if (!x.draft())
    throw failure(printable(call_["RESOURCE"]) + " has no draft", exit_status::not_found);
  // The digest comes with the content, so that it stands for what is shown.
  json_answer draft(get("/version", {{"version", x.draft()->version}}));
  auto digest = draft.root()["data"]["digest"].text();
  auto after = parts_of_version(name.kind, draft.root()["data"]);
  decltype(after) before;
  if (const auto* latest = x.latest())
    before = parts_of_version(
      name.kind, json_answer(get("/version", {{"version", latest->version}})).root()["data"]);
  std::string text;
  for (const auto& [title, content] : after)
    text +=
      difference_of_part(title, before.contains(title) ? &before.at(title) : nullptr, &content);
  for (const auto& [title, content] : before)
    if (!after.contains(title))
      text += difference_of_part(title, &content, nullptr);
  return {"Draft " + x.draft()->version + " by " + with_visible_characters(x.draft()->author)
            + ", compared with " + (x.latest() ? x.latest()->version : "nothing") + "\nDigest: "
            + printable(digest) + '\n' + (text.empty() ? "The content is the same.\n" : text),
          digest};
}

void named_resource::report(const std::string& what) const {
  auto json = details();
  call_.show(json, with_visible_characters(what) + ". " + served_text(in(json)) + '\n');
}

std::string version_at(const ai::resource& x, const std::string& label) {
  auto found = x.labels.find(label);
  return found == x.labels.end() ? std::string(no_version) : found->second;
}

std::string served_text(const ai::resource& x) {
  if (!x.is_enabled)
    return "It is disabled, so clients get no version.";
  return x.latest() ? "Clients get " + x.latest()->version + " by default."
                    : "No version is online.";
}

argument resource_argument() { return {"RESOURCE", "prompt/NAME, skill/NAME or agentspec/NAME."}; }

void add_ai_command(command_table& table, const std::string& name, std::string help,
                    std::vector<argument> arguments, std::vector<option> options,
                    void (*run)(call&)) {
  table.push_back({.subject = "Prompts, skills and AgentSpecs",
                   .name = "ai " + name,
                   .help = std::move(help),
                   .arguments = std::move(arguments),
                   .options = std::move(options),
                   .run = run});
}

} // namespace nacre::cli
