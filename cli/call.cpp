#include "cli/call.hpp"

#include <algorithm>

#include <unistd.h>

#include "cli/namespaces.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// A terminal must not get control characters, except for line ends. Other programs get every byte.
void print_text(std::ostream& out, std::string_view text) {
  if (isatty(STDOUT_FILENO) != 1) {
    out << text;
    return;
  }
  while (!text.empty()) {
    auto line = text.substr(0, text.find('\n'));
    out << with_visible_characters(line) << '\n';
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
}

void print_json(std::ostream& out, const std::string& json) {
  print_text(out, json.ends_with('\n') ? json : json + '\n');
}

} // namespace

const std::string& call::operator[](const std::string& name) const {
  static const std::string none;
  auto found = typed_.values.find(name);
  return found == typed_.values.end() ? none : found->second;
}

node_client& call::node() {
  if (node_)
    return *node_;
  bool is_named = has("--server") || has("--context") || has("--port");
  auto known = is_named ? load_contexts(contexts_file()) : usable_contexts();
  node_ = std::make_unique<node_client>(choose_servers(typed_, known), timeout());
  return *node_;
}

void call::require_one_node() {
  if (node().has_several_nodes())
    throw failure("this command is about one node: use --server with one of " + node().name(),
                  exit_status::wrong_usage);
}

local_settings call::node_here() const {
  auto found = local_options(typed_.node, process_environment());
  if (found.names_folder || found.names_port || has("--context"))
    return found;
  auto known = usable_contexts();
  if (known.of_environment)
    throw failure("NACRE_SERVER is set. For the node on this machine, add --context local",
                  exit_status::wrong_usage);
  if (const auto& name = known.current; name != local_context)
    throw failure("the context " + printable(name)
                    + " is in use. For the node on this machine, add --context local"
                    + (typed_.what->on == machine::either
                         ? ", and otherwise --context " + printable(name)
                         : ""),
                  exit_status::wrong_usage);
  return found;
}

bool call::means_environment() const {
  return typed_.node.flags.empty() && typed_.node.settings.empty()
         && typed_.node.config_file.empty() && usable_contexts().of_environment;
}

std::string call::namespace_id() const {
  auto& given = (*this)["--namespace"];
  return given.empty() ? "public" : given;
}

void call::require_namespace() {
  if (has("--namespace"))
    cli::require_namespace(node(), namespace_id());
}

std::string call::place() {
  return "the namespace " + printable(namespace_id()) + " on " + node().name();
}

std::chrono::milliseconds call::timeout(double default_s) const {
  auto& text = (*this)["--timeout"];
  auto seconds = text.empty() ? default_s : parse_double(text).value_or(0);
  constexpr double seconds_max = 24 * 60 * 60;
  if (!(seconds > 0 && seconds <= seconds_max))
    throw failure("--timeout can't be " + in_quotes(text) + ", expected seconds",
                  exit_status::wrong_usage);
  return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000) + 1);
}

call::group_and_name call::grouped(const std::string& argument) const {
  auto& text = (*this)[argument];
  if (auto mark = text.find("@@"); mark != text.npos)
    return {text.substr(0, mark), text.substr(mark + 2)};
  return {has("--group") ? (*this)["--group"] : "DEFAULT_GROUP", text};
}

fields call::service() const {
  auto [group, name] = grouped("SERVICE");
  return {{"namespaceId", namespace_id()}, {"groupName", group}, {"serviceName", name}};
}

fields call::admin_service(const std::string& argument) const {
  auto [group, name] = grouped(argument);
  return {{"namespaceId", namespace_id()}, {"service", group + "@@" + name}};
}

void call::show(const std::string& json, const text_table& rows) {
  auto& format = (*this)["--output"];
  if (format == "json")
    print_json(out, json);
  else if (format == "name")
    rows.print_names(out);
  else
    rows.print(out);
}

void call::show(const std::string& json, std::string_view text) {
  if ((*this)["--output"] == "json")
    print_json(out, json);
  else
    print_text(out, text);
}

} // namespace nacre::cli
