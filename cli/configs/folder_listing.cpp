#include "cli/configs/folder_listing.hpp"

#include "cli/progress.hpp"
#include "config/base64.hpp"
#include "config/config_error.hpp"
#include "protocol/import/folder_marks.hpp"
#include "protocol/sites/config_feed.hpp"

namespace nacre::cli {

folder_listing::folder_listing(call& c, const config_folder& folder) {
  if (!c.has("--namespace") && folder.is_of_other_namespaces())
    throw failure(
      printable(c["FOLDER"])
        + " was exported from another namespace than public. Name the one that you mean with -n",
      exit_status::wrong_usage);
  file_name last;
  for (bool has_more = true; has_more;) {
    json_answer answer(c.node().get("/nacre/admin/folder", {{"namespaceId", c.namespace_id()},
                                                            {"folder", folder.id()},
                                                            {"afterGroup", last.first},
                                                            {"afterDataId", last.second}}));
    store = answer.root()["store"].text();
    if (store.empty())
      throw c.node().foreign_answer();
    has_more = answer.root()["more"].boolean() == true;
    for (auto& x : answer.root()["configs"].elements()) {
      last = {x["groupName"].text(), x["dataId"].text()};
      auto version = x["seen"].text();
      bool has_mark = x["hasMark"].boolean() == true;
      rows[last] = {x["md5"].text(), version, has_mark,
                    has_mark || is_seen(folder.seen(last, store), version), x["leftOut"].text()};
    }
  }
}

void read_contents(call& c, const std::set<file_name>& names,
                   const std::function<void(const file_name&, const std::string&)>& f) {
  progress shown("reading configurations");
  for (auto next = names.begin(); next != names.end(); shown.update()) {
    fields parameters{{"namespaceId", c.namespace_id()},
                      {"groupName", next->first},
                      {"consistency", "linearizable"}};
    request_room room;
    for (auto x = next; x != names.end() && x->first == next->first && room.take(x->second); ++x)
      parameters.emplace_back("dataId", x->second);
    json_answer answer(c.node().get(std::string(content_feed_path), parameters));
    auto versions = answer.root()["versions"].elements(); // the first ones of the request
    if (versions.empty())
      throw c.node().foreign_answer();
    for (const auto& x : versions) {
      auto content = from_base64(x["contentBase64"].text());
      if (next == names.end() || x["dataId"].string() != next->second || !content)
        throw c.node().foreign_answer();
      if (x["exists"].boolean() == true)
        f(*next, *content);
      ++next;
    }
  }
}

} // namespace nacre::cli
