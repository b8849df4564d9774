#include "cli/namespaces.hpp"

#include <algorithm>
#include <iostream>

#include "cli/failure.hpp"
#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

/// The number of entries in a list of Nacos' v3 API.
std::int64_t count(node_client& node, const std::string& path, fields filter) {
  filter.insert(filter.end(), {{"pageNo", "1"}, {"pageSize", "1"}});
  auto json = node.get(path, filter);
  json_answer answer(json);
  return answer.root()["data"]["totalCount"].integer();
}

} // namespace

std::vector<created_namespace> namespaces_in(const std::string& json) {
  std::vector<created_namespace> result;
  json_answer answer(json);
  for (auto& x : answer.root()["data"].elements()) {
    auto id = cell(x["namespace"]);
    result.push_back({id.empty() ? "public" : id, cell(x["namespaceShowName"])});
  }
  return result;
}

namespace_content content_of(node_client& node, const std::string& id) {
  return {count(node, "/v3/admin/ns/service/list", {{"namespaceId", id}}),
          count(node, "/v3/admin/cs/config/list",
                {{"namespaceId", id}, {"groupName", ""}, {"dataId", ""}, {"search", "blur"}})};
}

void require_namespace(node_client& node, const std::string& id) {
  std::vector<created_namespace> known;
  try {
    known = namespaces_in(node.get("/v1/console/namespaces"));
    bool is_created = std::ranges::any_of(known, [&](auto& x) { return x.id == id; });
    if (is_created || !content_of(node, id).empty())
      return;
  } catch (const failure&) {
    return; // this user may not find out
  }
  throw failure(no_namespace(id, known), exit_status::not_found);
}

void warn_of_unknown_namespace(node_client& node, const std::string& id) {
  try {
    require_namespace(node, id);
  } catch (const failure& missing) {
    std::cerr << "warning: " << missing.what() << std::endl;
  }
}

std::string no_namespace(const std::string& id, const std::vector<created_namespace>& known) {
  std::vector<std::string> ids;
  std::string hint;
  for (auto& x : known) {
    ids.push_back(x.id);
    if (x.name == id && x.id != id)
      hint = ", did you mean " + in_quotes(x.id) + ", which has this name?";
  }
  if (hint.empty())
    hint = suggestion(id, ids);
  return "there is no namespace " + in_quotes(id)
         + (hint.empty() ? ", see nacre namespaces" : hint);
}

} // namespace nacre::cli
