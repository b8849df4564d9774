#pragma once

#include <functional>
#include <string>

#include "cli/node_client.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre::cli {

/// Reads all pages of a list in Nacos' v3 API, and passes each item to `add`.
/// @returns the server's answers, one page per line
std::string read_pages(node_client& node, const std::string& path, fields parameters,
                       const std::function<void(const json_value&)>& add);

/// Warns if a list that consists of one page lacks some of the rows that the node has `found`.
void warn_of_rows_left_out(std::size_t shown, const json_value& found);

} // namespace nacre::cli
