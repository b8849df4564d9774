#include "cli/pages.hpp"

#include <iostream>

#include "cli/text_table.hpp"
#include "cli/units.hpp"

namespace nacre::cli {

std::string read_pages(node_client& node, const std::string& path, fields parameters,
                       const std::function<void(const json_value&)>& add) {
  parameters.emplace_back("pageSize", "10000"); // the server may choose a smaller number
  parameters.emplace_back("pageNo", "");
  std::string all;
  for (int page = 1;; ++page) {
    parameters.back().second = std::to_string(page);
    auto json = node.get(path, parameters);
    json_answer answer(json);
    auto data = answer.root()["data"];
    for (auto& x : data["pageItems"].elements())
      add(x);
    all += (all.empty() ? "" : "\n") + json;
    if (page >= data["pagesAvailable"].number().value_or(0))
      return all;
  }
}

void warn_of_rows_left_out(std::size_t shown, const json_value& found) {
  if (found.integer() > static_cast<std::int64_t>(shown))
    std::cerr << "warning: only " << shown << " of " << found.integer() << " rows are listed"
              << std::endl;
}

} // namespace nacre::cli
