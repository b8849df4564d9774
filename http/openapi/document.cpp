#include "http/openapi/document.hpp"

#include <algorithm>
#include <stdexcept>

#include "config/version.hpp"
#include "http/openapi/descriptions.hpp"
#include "http/server/api_table.hpp"

namespace nacre::openapi {

namespace {

// --- requests ---

tree schema_of(const parameter& x) {
  auto schema = *x.schema;
  schema.set("in", tree());
  if (x.is_required && schema["default"])
    schema.set("example", schema["example"] ? schema["example"] : schema["default"])
      .set("default", tree());
  return schema;
}

tree parameter_object(const parameter& x, std::string_view place) {
  return tree()
    .set("name", x.name)
    .set("in", place)
    .set("required", tree::literal(x.is_required ? "true" : "false"))
    .set("description", (*x.schema)["description"])
    .set("schema", schema_of(x).set("description", tree()));
}

tree form_of(const std::vector<parameter>& fields) {
  auto schema = tree().set("type", "object");
  std::string_view type = "application/x-www-form-urlencoded";
  for (auto& x : fields) {
    if (x.is_required)
      schema.open("required").append(tree(x.name));
    schema.open("properties").set(x.name, schema_of(x));
    if ((*x.schema)["format"].text() == "binary")
      type = "multipart/form-data";
  }
  return tree()
    .set("required", tree::literal(schema["required"] ? "true" : "false"))
    .set("content", tree().set(type, tree().set("schema", schema)));
}

void add_request(tree& out, const api_call& row, const tree& fields) {
  bool takes_form = !is_read(row.method) && row.method != http_method::del && !fields["body"];
  std::vector<parameter> form;
  auto all = descriptions::get().parameters_of(row);
  std::erase_if(all, [](auto& x) { return x.is_hidden(); });
  for (auto& x : all)
    if (auto& place = (*x.schema)["in"]; !place && takes_form)
      form.push_back(x);
    else
      out.open("parameters").append(parameter_object(x, place ? place.text() : "query"));
  if (fields["body"])
    out.open("requestBody").set("required", tree::literal("true")).set("content", fields["body"]);
  else if (!form.empty())
    out.set("requestBody", form_of(form));
}

// --- responses ---

/// Has no value if the call has no envelope.
const tree& envelope_of(const api_call& row, const tree& fields) {
  auto& schemas = descriptions::get().schemas();
  if (fields["envelope"])
    return schemas[fields["envelope"].text()];
  if (row.speaks() == dialect::result)
    return schemas["Result"];
  return schemas[row.speaks() == dialect::rest_result && fields["returns"].text() != "ok"
                   ? "RestResult"
                   : "none"];
}

tree example_of(const tree& schema) {
  if (schema["$ref"])
    return example_of(descriptions::get().schemas()[schema["$ref"].text()]);
  auto example = schema["example"];
  if (auto item = !example && schema["items"] ? example_of(schema["items"]) : tree())
    example.append(item);
  return example;
}

tree success_content(const api_call& row, const tree& fields) {
  auto schema = fields["returns"];
  auto word = schema.text();
  if (word == "ok" || word == "text")
    schema = tree().set("type", "string");
  auto example = word == "ok"        ? tree(word)
                 : fields["example"] ? fields["example"]
                                     : example_of(schema);
  auto envelope = word == "text" ? tree() : envelope_of(row, fields);
  bool is_text = word == "text" || (word == "ok" && !envelope);
  if (envelope && example)
    example = tree(envelope["example"]).set("data", example);
  if (envelope && schema) {
    envelope.set("example", tree()).open("properties").set("data", schema);
    schema = envelope;
  } else if (!schema) {
    schema = envelope ? tree().set("$ref", envelope.key()) : tree::literal("{}");
  }
  return tree().set(is_text ? "text/plain" : "application/json",
                    tree().set("schema", schema).set("example", example));
}

tree responses_of(const api_call& row, const tree& fields) {
  std::string error = row.style == api_style::own       ? "ErrorAdmin"
                      : row.speaks() == dialect::result ? "ErrorResult"
                                                        : "ErrorV1";
  tree all;
  if (!fields["responses"]["302"])
    all.open("200").set("description", "Success.").set("content", success_content(row, fields));
  all.open("default").set("$ref", "#/components/responses/" + error);
  for (auto& x : fields["responses"].children())
    all.set(x.key(), x);
  return all;
}

// --- operations ---

std::string needs_sentence(const api_call& row) {
  using kind = protection::kind;
  if (row.needs.what == kind::open || row.needs.what == kind::login)
    return row.needs.what == kind::open ? "Needs no login." : "Needs a login.";
  std::string end = row.always_needs_login() ? ", also while authentication is off." : ".";
  if (row.needs.what == kind::admin)
    return "Needs the administrator role" + end;
  std::string action = row.action() == access_action::read ? "read" : "write";
  return "Needs " + action + " permission for " + permission_text(row.needs) + end;
}

tree operation_object(const api_call& row, const operation& x, std::string_view topic) {
  auto& fields = *x.fields;
  auto text = fields["description"] ? fields["description"].text() + "\n\n" : "";
  tree out;
  out.open("tags").append(tree(topic));
  out.set("operationId", x.id)
    .set("summary", row.about)
    .set("description", text + needs_sentence(row));
  if (row.needs.what == protection::kind::open)
    out.set("security", tree::literal("[]"));
  else if (row.more.basic_login)
    out.set("security", descriptions::get().frame()["security"])
      .open("security")
      .append(tree::literal(R"({"basic":[]})"));
  add_request(out, row, fields);
  return out.set("responses", responses_of(row, fields));
}

void add_operation(tree& paths, const api_call& row, std::string_view topic,
                   std::string_view context_path) {
  std::string method(name_of(row.method));
  auto* x = descriptions::get().find(row);
  if (!x)
    throw std::runtime_error(method.append(" ").append(row.path) + " has no description");
  for (auto& letter : method)
    letter = static_cast<char>(letter - 'A' + 'a');
  auto path = row.path.starts_with("/nacre/") ? x->path : std::string(context_path) + x->path;
  if (!path.empty())
    paths.open(path).set(method, operation_object(row, *x, topic));
}

} // namespace

std::string document(const std::vector<api_call>& calls, std::string_view server,
                     std::string_view context_path) {
  auto is_left_out = [&](const api_call& row) {
    return std::ranges::none_of(
      calls, [&](auto& x) { return x.method == row.method && x.path == row.path; });
  };
  auto root = descriptions::get().frame();
  root.open("info").set("version", NACRE_VERSION);
  root.open("servers").append(tree().set("url", server));
  root.open("components").set("schemas", descriptions::get().schemas());
  for (auto& topic : api_topics()) {
    auto rows = topic.calls();
    std::erase_if(rows, is_left_out);
    if (!rows.empty())
      root.open("tags").append(tree().set("name", topic.title));
    for (auto& row : rows)
      add_operation(root.open("paths"), row, topic.title, context_path);
  }
  json_writer out;
  root.write(out);
  return out.take();
}

} // namespace nacre::openapi
