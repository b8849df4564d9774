// The commands that join sites, and part them.
#include <algorithm>
#include <iostream>
#include <sstream>

#include "cli/access/user_calls.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/namespaces.hpp"
#include "cli/read_password.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/sites/site_state.hpp"
#include "protocol/sites/standby_users.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// Only the password goes to standard output, so that it can be saved in a file.
void allow_site(call& c) {
  constexpr std::size_t password_chars = 32;
  if (auto why = site_name_problem(c["SITE"]); !why.empty())
    throw failure(why, exit_status::wrong_usage);
  auto user = user_of_site(c["SITE"]);
  auto password = random_secret().substr(0, password_chars);
  warn_of_unknown_namespace(c.node(), c.namespace_id());
  bool is_new = !user_exists(c.node(), user);
  if (c.has("--new-password")) {
    if (is_new)
      throw failure("there is no user " + printable(user)
                      + ". To create it, leave out --new-password",
                    exit_status::not_found);
    c.node().send("PUT", "/v3/auth/user", {{"username", user}, {"newPassword", password}});
    c.out << password << std::endl;
    std::cerr << printable(user)
              << " has a new password, and keeps its permissions. To add one, leave out "
                 "--new-password"
              << std::endl;
    return;
  }
  auto place = c.namespace_id() + ':' + (c.has("--group") ? c["--group"] : "*");
  std::vector resources = {place + ":naming/*"};
  if (c.has("--configs"))
    resources.push_back(place + ":config/*");
  resources.emplace_back(standby_feed_path);
  auto known = is_new ? std::vector<std::string>() : permissions_of_role(c.node(), user);
  for (auto& x : resources)
    std::erase(known, x + " r");
  if (is_new) {
    c.node().send(
      "POST", "/nacre/admin/users",
      {{"username", user}, {"password", password}, {"grant", permission_list(resources, "r")}});
    c.out << password << std::endl;
  } else {
    grant(c.node(), user, permission_list(resources, "r"));
  }
  std::cerr
    << (is_new ? "created the user " + printable(user) + ", which" : printable(user))
    << " may read the services " << (c.has("--configs") ? "and configurations " : "") << "of "
    << printable(c.namespace_id() + (c.has("--group") ? '/' + c["--group"] : ""))
    << (is_new
          ? ""
          : ". Its password stays the same, so none is printed. For a new one, use --new-password")
    << std::endl;
  if (!known.empty())
    std::cerr << "It keeps its other permissions: " << name_list(known) << std::endl;
}

fields site_fields(const call& c) {
  constexpr std::pair<const char*, const char*> names[] = {
    {"SITE", "name"},           {"SERVERS", "servers"},
    {"--services", "services"}, {"--networks", "networks"},
    {"--order", "order"},       {"--user", "username"},
    {"--ca-file", "caFile"},    {"--cert-file", "certificateFile"},
    {"--key-file", "keyFile"}};
  fields all;
  for (auto [typed, name] : names)
    if (c.has(typed))
      all.emplace_back(name, c[typed]);
  if (c.has("--dubbo") || c.has("--no-dubbo"))
    all.emplace_back("dubbo", c.has("--dubbo") ? "true" : "false");
  if (!c["--user"].empty())
    all.emplace_back("password", trimmed(read_password("Password of " + printable(c["--user"])
                                                       + " at " + printable(c["SITE"]) + ": ")));
  return all;
}

void describe_site(std::ostream& out, const std::string& site, const json_value& x) {
  for (auto& one : x["warnings"].elements())
    std::cerr << "warning: " << with_visible_characters(cell(one)) << '\n';
  if (x["needsLogin"].boolean() != true)
    std::cerr << "warning: " << site
              << " has no authentication, so everyone who can reach its port can write there\n";
  if (x["followsServices"].boolean() != true) {
    out << site << " answers. Without --services, it can only be a home: see nacre sites home.\n";
    return;
  }
  out << site << " has " << (x["complete"].boolean() == true ? "" : "more than ")
      << counted(x["services"].integer(), "service") << " with "
      << counted(x["instances"].integer(), "instance");
  auto are = [](std::int64_t count) { return count == 1 ? " is" : " are"; };
  if (auto count = x["outsideNetworks"].integer(); count > 0)
    out << "; " << count << are(count) << " outside of " << printable(cell(x["networks"])) << " and"
        << are(count) << " left out";
  if (auto count = x["invalid"].integer(); count > 0)
    out << "; " << count << are(count) << " invalid here and" << are(count) << " left out";
  out << ".\n";
  if (auto count = x["servicesWithoutOwnInstances"].integer(); count > 0)
    out << "Callers will get instances of " << site << " for " << counted(count, "service")
        << (count == 1 ? " that has" : " that have") << " none here.\n";
}

/// @param services the number of services whose callers would lose instances of the site
void confirm_loss(const call& c, std::int64_t services) {
  if (services == 0 || c.has("--yes"))
    return;
  auto effect = "The callers of " + counted(services, "service") + " would lose instances of "
                + printable(c["SITE"]);
  confirm(effect + ".\nContinue?", effect + "; use --yes if you want this");
}

void add_site(call& c) {
  auto parameters = site_fields(c);
  auto site = printable(c["SITE"]);
  if (c.has("--yes") || c.has("--force"))
    parameters.emplace_back("allowHttp", "true");
  std::ostringstream text;
  if (!c.has("--force")) {
    json_answer preview(c.node().send("POST", std::string(sites_path) + "/preview", parameters));
    describe_site(text, site, preview.root());
    confirm_loss(c, preview.root()["servicesLosingInstances"].integer());
  }
  auto json = c.node().send("POST", sites_path, parameters);
  c.show(json, text.str() + "This site follows " + site + ". See: nacre sites\n");
}

void remove_site(call& c) {
  json_answer document(c.node().get(sites_path));
  for (auto& x : document.root()["sites"].elements())
    if (cell(x["name"]) == c["SITE"])
      confirm_loss(c, x["usedBy"].integer());
  auto json = c.node().send("DELETE", sites_path, {{"name", c["SITE"]}});
  c.show(json, "site removed: " + printable(c["SITE"]) + '\n');
}

} // namespace

void add_site_setup_commands(command_table& table) {
  table.push_back(
    {.subject = sites_subject,
     .name = "sites allow",
     .help = "Lets another site read a namespace. Creates the user site-SITE, and prints its "
             "password. With --group, it may read only that group. Needs an administrator.",
     .arguments = {{"SITE", "Your name for the site that will follow this one."}},
     .options = {{"--configs", "", "It may also read configurations, for mirrors and for Dubbo."},
                 {"--new-password", "",
                  "Replace the password of an existing user. Its permissions stay the same."}},
     .run = allow_site});
  table.push_back(
    {.subject = sites_subject,
     .name = "sites add",
     .help = "Follows another site. For a known site, changes only the settings that you give.",
     .arguments = {{"SITE", "Your name for the other site."},
                   {"SERVERS",
                    "Its nodes, such as https://10.1.0.1:8848,https://10.1.0.2:8848. The default "
                    "port is 8848.",
                    true}},
     .options =
       {{.names = "--services",
         .value = "LIST",
         .help = "What to follow, such as prod, prod/shop or 'prod/pay@@*'. Can be repeated. "
                 "Without it, the site can only be a home.",
         .is_list = true},
        {.names = "--networks",
         .value = "LIST",
         .help = "The addresses that callers of this site can reach, such as 10.1.0.0/16. Other "
                 "instances are left out. any keeps all, also host names.",
         .is_list = true},
        {"--user", "NAME",
         "The user that sites allow created at the other site. Asks for the password. Use it again "
         "after the password has changed."},
        {"--order", "NUMBER", "Its place among the followed sites. Callers get site 1 first."},
        {"--dubbo", "", "Also copy what Dubbo's discovery by application needs."},
        {"--no-dubbo", "", "Stop copying that."},
        {"--ca-file", "FILE",
         "PEM file on each node of this site: the CA certificate of the other site."},
        {"--cert-file", "FILE", "PEM file on each node, if the other site demands a certificate."},
        {"--key-file", "FILE", "The key of --cert-file."},
        {"--yes", "",
         "Continue even if callers lose instances, or the password travels without TLS."},
        {"--force", "", "Don't check the site, and don't ask."}},
     .run = add_site});
  table.push_back({.subject = sites_subject,
                   .name = "sites remove",
                   .help = "Stops following a site. Fails while it is a home.",
                   .arguments = {{"SITE", "A followed site."}},
                   .options = {{"--yes", "", "Don't ask, even if callers use its instances."}},
                   .run = remove_site});
}

} // namespace nacre::cli
