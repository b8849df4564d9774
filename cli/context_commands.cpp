// The commands that manage named clusters.
#include <algorithm>
#include <iostream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/read_password.hpp"
#include "config/config_error.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::cli {

namespace {

/// The absolute path of an existing file in this option, or an empty text.
std::string file_in(const call& c, const std::string& option) {
  if (!c.has(option))
    return {};
  auto file = std::filesystem::absolute(c[option]).string();
  if (!std::filesystem::exists(file))
    throw failure(printable(file) + " doesn't exist");
  return file;
}

void warn_of_environment() {
  if (usable_contexts().of_environment)
    std::cerr << "warning: NACRE_SERVER is set, so commands use it instead of this context\n";
}

void list_contexts(call& c) {
  auto known = load_contexts(contexts_file());
  text_table rows({"CONTEXT", "IN USE", "SERVER", "USER"});
  json_writer json;
  json.begin_object().field("current", known.current).key("contexts").begin_array();
  known.all.insert(known.all.begin(), {std::string(local_context), "the node on this machine"});
  for (auto& x : known.all) {
    rows.add({x.name, x.name == known.current ? "yes" : "", x.server, x.user});
    json.begin_object().field("name", x.name).field("server", x.server).field("user", x.user);
    json.end_object();
  }
  json.end_array().end_object();
  c.show(json.take(), rows);
  warn_of_environment();
}

/// A wrong password would only be noticed when it is needed. Scripts may prepare a machine while
/// its cluster is down, so other failures only cause a warning.
void try_login(call& c, const context& x) {
  parsed asked;
  asked.values["--context"] = x.name;
  try {
    node_client(choose_servers(asked, {.all = {x}}), c.timeout()).log_in();
  } catch (const wrong_password& refused) {
    throw failure(std::string(refused.what())
                  + ". Nothing was stored; to store the password anyway, use --untested");
  } catch (const failure& failed) {
    std::cerr << "warning: the password was not tested: " << failed.what() << std::endl;
  }
}

void add_context(call& c) {
  auto& name = c["NAME"];
  if (name == local_context || name.empty() || name.starts_with('-'))
    throw failure("a context can't be called " + in_quotes(name), exit_status::wrong_usage);
  context x{name, c["SERVER"], c["--user"]};
  x.ca_file = file_in(c, "--ca-file");
  x.cert_file = file_in(c, "--cert-file");
  x.key_file = file_in(c, "--key-file");
  if (x.cert_file.empty() != x.key_file.empty())
    throw failure("--cert-file and --key-file must be used together", exit_status::wrong_usage);
  x.server = with_ports(x.server);
  if (!x.user.empty())
    x.password = read_password("Password for " + x.user + ": ");
  bool is_untested = !x.user.empty() && c.has("--untested");
  if (!x.user.empty() && !is_untested)
    try_login(c, x);
  auto known = load_contexts(contexts_file());
  std::erase_if(known.all, [&](auto& other) { return other.name == name; });
  known.all.push_back(std::move(x));
  save_contexts(contexts_file(), known);
  c.out << "context added: " << printable(name) << ". To use it by default: nacre context use "
        << printable(name) << '\n';
  if (is_untested)
    c.out << "the password was not tested\n";
}

void use_context(call& c) {
  auto known = load_contexts(contexts_file());
  if (c["NAME"] != local_context)
    known.find(c["NAME"]);
  known.current = c["NAME"];
  save_contexts(contexts_file(), known);
  c.out << "context in use: " << printable(known.current) << '\n';
  warn_of_environment();
}

void remove_context(call& c) {
  auto known = load_contexts(contexts_file());
  known.find(c["NAME"]);
  std::erase_if(known.all, [&](auto& x) { return x.name == c["NAME"]; });
  if (known.current == c["NAME"])
    known.current = local_context;
  save_contexts(contexts_file(), known);
  c.out << "context removed: " << printable(c["NAME"]) << '\n';
}

} // namespace

void add_context_commands(command_table& table) {
  constexpr auto subject = "Several clusters";
  const argument name{"NAME", "The name of the context."};
  table.push_back({.subject = subject,
                   .name = "context list",
                   .help = "Lists the clusters that this user has named.",
                   .run = list_contexts});
  table.push_back(
    {.subject = subject,
     .name = "context add",
     .help = "Gives a cluster a name, for --context and context use. If it needs a login, the "
             "password is read from the terminal or standard input, and stored in a file that "
             "only this user can read.",
     .arguments = {name,
                   {"SERVER", "HOST:PORT or the URL of a node. Separate several with commas."}},
     .options = {{"--user", "USER", "Log in as this user, once now to test the password."},
                 {"--untested", "",
                  "Store the password without a login, such as for a user who doesn't exist yet."},
                 {"--ca-file", "FILE",
                  "CA certificates to verify the server's certificate with, in PEM format. "
                  "Default: those that this machine trusts."},
                 {"--cert-file", "FILE",
                  "A certificate in PEM format, for servers that demand one of their clients."},
                 {"--key-file", "FILE", "The key of this certificate, in PEM format."}},
     .run = add_context});
  table.push_back({.subject = subject,
                   .name = "context use",
                   .help = "Sends all commands to this cluster from now on. The name local stands "
                           "for the node on this machine.",
                   .arguments = {name},
                   .run = use_context});
  table.push_back({.subject = subject,
                   .name = "context remove",
                   .help = "Forgets a cluster and its password.",
                   .arguments = {name},
                   .run = remove_context});
}

} // namespace nacre::cli
