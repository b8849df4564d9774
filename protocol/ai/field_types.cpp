#include "protocol/ai/field_types.hpp"

#include <map>
#include <utility>

#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// A type is `text`, `flag`, the name of a class, or one of these after `[` for a list or `{` for a
/// map. The class `object` declares no fields.
struct declared_fields {
  std::string_view owner;
  std::string_view type;
  /// Separated by spaces.
  std::string_view names;
};

constexpr declared_fields field_declarations[] = {
  {"variable", "text", "name defaultValue description"},

  {"card", "text",
   "name version description url iconUrl documentationUrl protocolVersion preferredTransport"},
  {"card", "[text", "defaultInputModes defaultOutputModes"},
  {"card", "provider", "provider"},
  {"card", "capabilities", "capabilities"},
  {"card", "[skill", "skills"},
  {"card", "[{[text", "security"},
  {"card", "{object", "securitySchemes"},
  {"card", "[object", "signatures"},
  {"provider", "text", "organization url"},
  {"capabilities", "flag", "streaming pushNotifications stateTransitionHistory extendedAgentCard"},
  {"capabilities", "[extension", "extensions"},
  {"extension", "text", "uri description"},
  {"extension", "flag", "required"},
  {"extension", "object", "params"},
  {"skill", "text", "id name description"},
  {"skill", "[text", "tags examples inputModes outputModes"},

  {"server", "text", "description protocol frontProtocol websiteUrl"},
  {"server", "repository", "repository"},
  {"server", "[package", "packages"},
  {"server", "[icon", "icons"},
  {"server", "remote", "remoteServerConfig"},
  {"server", "object", "localServerConfig"},
  {"repository", "text", "url source id subfolder"},
  {"icon", "text", "src mimeType theme"},
  {"icon", "[text", "sizes"},
  {"package", "text",
   "name identifier version fileSha256 registryType registry_type registry_name registryBaseUrl "
   "registry_base_url runtimeHint runtime_hint"},
  {"package", "[input",
   "runtimeArguments runtime_arguments packageArguments package_arguments environmentVariables "
   "environment_variables"},
  {"input", "text", "type name description format value valueHint defaultValue default_value"},
  {"input", "flag", "isRequired is_required isSecret is_secret isRepeated is_repeated"},
  {"input", "[text", "choices"},
  {"input", "{input", "variables"},
  {"remote", "text", "exportPath"},
  {"remote", "service", "serviceRef"},
  {"remote", "[frontend", "frontEndpointConfigList"},
  {"service", "text", "namespaceId groupName serviceName transportProtocol"},
  {"frontend", "text", "type protocol endpointType path"},
  {"frontend", "[input", "headers"},

  {"tools", "text", "specificationType"},
  {"tools", "[tool", "tools"},
  {"tools", "{meta", "toolsMeta"},
  {"tools", "[scheme", "securitySchemes securitySchema"},
  {"tools", "encrypted", "encryptData"},
  {"tool", "text", "name description"},
  {"tool", "object", "inputSchema outputSchema"},
  {"meta", "flag", "enabled"},
  {"meta", "{text", "invokeContext"},
  {"meta", "object", "templates"},
  {"scheme", "text", "id type scheme schema in name defaultCredential"},
  {"encrypted", "text", "data"},
  {"encrypted", "{text", "encryptInfo"},

  {"resources", "[object", "resources resourceTemplates"},
};

/// Empty for a field that the class doesn't declare.
std::string_view declared_type(std::string_view owner, std::string_view name) {
  static const auto types = [] {
    std::map<std::pair<std::string_view, std::string_view>, std::string_view> all;
    for (const auto& row : field_declarations)
      for (auto one : split(row.names, ' '))
        all[{row.owner, one}] = row.type;
    return all;
  }();
  auto found = types.find({owner, name});
  return found == types.end() ? std::string_view() : found->second;
}

std::optional<bool> flag_in(const json_value& x) {
  auto text = x.as_text();
  if (equals_ignore_case(text, "true") || text == "1")
    return true;
  return equals_ignore_case(text, "false") || text == "0" ? std::optional(false) : std::nullopt;
}

/// What the value should have been. Empty if it can be converted.
std::string_view expected_instead(const json_value& x, std::string_view type) {
  if (type == "text")
    return x.is_object() || x.is_array() || x.is_null() ? "a string" : "";
  if (type == "flag")
    return flag_in(x) ? "" : "true or false";
  if (type.starts_with('['))
    return x.is_array() ? "" : "a list";
  return x.is_object() ? "" : "an object";
}

struct typed_copy {
  json_writer out;
  error wrong;
  /// That of the value that is being copied.
  std::string path;

  bool accepts(const json_value& x, std::string_view type) {
    auto expected = expected_instead(x, type);
    if (!expected.empty() && !wrong)
      wrong = {400, result_code::parameter_validate_error,
               '`' + shortened(path, 200) + "` must be " + std::string(expected)};
    return expected.empty();
  }

  void write(const json_value& x, std::string_view type) {
    if (type == "text")
      out.string(x.as_text());
    else if (type == "flag")
      out.raw(flag_in(x) == true ? "true" : "false");
    else if (type.starts_with('['))
      write_list(x, type.substr(1));
    else
      write_object(x, type);
  }

  void write_list(const json_value& x, std::string_view type) {
    path += "[]";
    out.begin_array();
    for (auto& one : x.elements())
      if (accepts(one, type))
        write(one, type);
    out.end_array();
    path.resize(path.size() - 2);
  }

  void write_object(const json_value& x, std::string_view owner) {
    bool is_map = owner.starts_with('{');
    auto length = path.size();
    out.begin_object();
    for (auto& [name, value] : x.members()) {
      auto type = is_map ? owner.substr(1) : declared_type(owner, name);
      path.append(".").append(name);
      if (type.empty()) {
        copy_json(out.key(name), value);
      } else if (!value.is_null() && accepts(value, type)) {
        out.key(name);
        write(value, type);
      }
      path.resize(length);
    }
    out.end_object();
  }
};

} // namespace

typed_json with_declared_types(const json_value& x, std::string_view type, std::string name) {
  typed_copy copy{{}, {}, std::move(name)};
  if (!x || !copy.accepts(x, type))
    return {"", std::move(copy.wrong)};
  copy.write(x, type);
  return {copy.out.take(), std::move(copy.wrong)};
}

} // namespace nacre::ai
