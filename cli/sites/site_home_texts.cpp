#include "cli/sites/site_home_texts.hpp"

#include <algorithm>
#include <set>

#include "cli/sites/site_texts.hpp"
#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/sites/site_state.hpp"

namespace nacre::cli {

namespace {

std::string listed_names(const std::vector<std::string>& names) {
  return some_names(names, std::ssize(names));
}

std::string warning_of_providers(const std::string& group) {
  if (group == "dubbo")
    return "Dubbo's providers write to the group dubbo when they start, and will get errors.\n";
  if (group.starts_with("mcp-") && is_written_by_providers(group))
    return "MCP servers write to the group " + group
           + " when they start, and will get errors. Their direct addresses are not copied.\n";
  return is_written_by_providers(group)
           ? "Providers write to the group " + group + " when they start, and will get errors.\n"
           : "";
}

} // namespace

home_report::home_report(std::string text, std::string subject)
  : json(std::move(text)),
    document(json),
    groups(document.root()["groups"].elements()),
    subject_(std::move(subject)) {}

std::int64_t home_report::count(std::string_view list) const {
  std::int64_t sum = 0;
  for (auto& x : groups)
    sum += x[list]["count"].integer();
  return sum;
}

std::string home_report::line(std::string_view list, std::string_view title) const {
  std::vector<std::string> names;
  for (auto& x : groups)
    for (auto& one : x[list]["dataIds"].elements())
      names.push_back((groups.size() > 1 ? cell(x["groupName"]) + '/' : "") + cell(one));
  auto all = count(list);
  return all == 0 ? ""
                  : std::string(title) + " (" + std::to_string(all) + "): " + some_names(names, all)
                      + '\n';
}

std::string home_report::staying_groups() const {
  std::vector<std::string> names;
  for (auto& x : document.root()["staying"].elements())
    names.push_back(cell(x["groupName"]) + " (" + cell(x["home"]) + ')');
  return names.empty() ? "" : "These groups keep their own home: " + listed_names(names) + '\n';
}

std::string home_report::effect_of_mirror() const {
  auto site = printable(cell(groups.front()["site"]));
  std::int64_t configs = 0;
  std::vector<std::string> mirrors;
  std::string warnings;
  for (auto& x : groups) {
    auto name = x["groupName"].string() ? cell(x["groupName"]) : subject_;
    configs += x["configurations"].integer();
    if (x["isHome"].boolean() != true)
      mirrors.push_back(name);
    if (x["exists"].boolean() == false && x["needsOwnRequest"].boolean() == true)
      warnings += "warning: neither site has a configuration in "
                  + printable(name == "*" ? subject_ : name)
                  + ". Check the names of the group and the namespace.\n";
    warnings += warning_of_providers(name);
  }
  // In a planned move, the other site is still copying.
  bool hands_over =
    mirrors.size() == groups.size() && groups.front()["keepsChanges"].boolean() == true;
  auto changes = line("onlyThere", "To be added here") + line("different", "To be replaced here")
                 + line("onlyHere", "To be removed here");
  auto text = site + " has " + counted(configs, "configuration") + " in " + subject_
              + (changes.empty() ? ", the same as this site.\n"
                 : hands_over    ? ". This site keeps its own until " + site + " has all of them.\n"
                                 : ".\n" + changes)
              + line("lost", "Changes of this site that will be dropped")
              + (groups.size() > 1 || subject_.ends_with('*') ? "The groups" : "The group")
              + " will be read-only here.\n";
  if (!mirrors.empty())
    text +=
      (mirrors.size() == groups.size() ? "It is a mirror at " + site + " too"
                                       : "Mirrors at " + site + " too: " + listed_names(mirrors))
      + ". Nothing is copied until you run nacre sites home here at " + site
      + ", with the same -n and -g\n";
  return text + staying_groups() + warnings;
}

std::string home_report::effect_of_home_here() const {
  auto text = "This site will accept changes for " + subject_ + ", and stop copying it.\n";
  std::set<std::string> notes;
  for (auto& x : groups)
    if (auto problem = x["problem"].string())
      notes.insert("Changes that have not arrived will be missing. It "
                   + with_visible_characters(*problem) + '\n');
    else if (x["isHome"].boolean() == true)
      notes.insert(
        printable(cell(x["site"]))
        + " still accepts changes too, which will not arrive here. It refuses them once it "
          "notices this move. For a planned move, run nacre sites home there first.\n");
  text += line("onlyThere", "Only at the old home") + line("different", "Different at the old home")
          + line("onlyHere", "Only here");
  for (auto& x : notes)
    text += x;
  return text + staying_groups();
}

std::string home_report::refusal() const {
  for (auto& x : groups)
    if (auto why = x["refusal"].string().value_or(""); !why.empty())
      return with_visible_characters(why) + ". To go on without these changes, use --drop-changes";
  if (count("lost") == 0)
    return {};
  auto site = printable(cell(groups.front()["site"]));
  auto lost = line("lost", site + " lacks changes of this site");
  lost.pop_back();
  return lost + ". Compare both versions. To keep those of this site, publish or remove them at "
         + site
         + " too, or make it a mirror of this site if it has no changes of its own. Then run this "
           "command again. To drop them, use --drop-changes";
}

} // namespace nacre::cli
