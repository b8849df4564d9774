#include "import/import_paths.hpp"

#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Removes the last word from `text`, and returns it.
std::string_view take_last_word(std::string_view& text) {
  auto start = text.rfind(' ') + 1;
  auto word = text.substr(start);
  text = trim(text.substr(0, start));
  return word;
}

/// Reads from the end, as the path may contain spaces.
import_path read_import_path(std::string_view text) {
  import_place place;
  for (auto rest = text;; text = rest) {
    auto value = take_last_word(rest);
    if (value == "--folders-are-groups") {
      place.folders_are_groups = true;
      continue;
    }
    auto option = take_last_word(rest);
    if (option == "-n" || option == "--namespace")
      place.namespace_id = value;
    else if (option == "-g" || option == "--group")
      place.group = value;
    else
      return {without_quotes(text), std::move(place)};
  }
}

} // namespace

std::vector<import_path> read_import_paths(std::string_view list) {
  std::vector<import_path> all;
  for (auto entry : split(list, ','))
    if (!is_blank(entry))
      all.push_back(read_import_path(trim(entry)));
  return all;
}

} // namespace nacre
