#include "protocol/syntax/skill_header.hpp"

#include <memory>
#include <vector>

#include <yaml.h>

#include "protocol/text/file_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// libyaml's time grows faster than its input.
constexpr std::size_t skill_header_bytes_max = 64 * 1024;
constexpr std::size_t skill_header_levels_max = 32;

/// @param parent the key of the map that has this key. Empty at the top
void set_header_field(skill_header& x, std::string_view parent, std::string_view key,
                      std::string_view value) {
  auto* field = parent == "metadata" && key == "version" ? &x.metadata_version
                : !parent.empty()                        ? nullptr
                : key == "name"                          ? &x.name
                : key == "description"                   ? &x.description
                : key == "version"                       ? &x.version
                                                         : nullptr;
  if (field)
    *field = trim(value);
}

/// Follows libyaml's events. Aliases are never expanded.
class header_events {
public:
  /// @returns false if the header is too deep
  bool take(const yaml_event_t& event) {
    if (event.type == YAML_MAPPING_START_EVENT || event.type == YAML_SEQUENCE_START_EVENT) {
      open_.emplace_back();
    } else if (event.type == YAML_MAPPING_END_EVENT || event.type == YAML_SEQUENCE_END_EVENT) {
      open_.pop_back();
      take_node("");
    } else if (event.type == YAML_SCALAR_EVENT) {
      auto& scalar = event.data.scalar;
      take_node({static_cast<const char*>(static_cast<void*>(scalar.value)), scalar.length});
    } else if (event.type == YAML_ALIAS_EVENT) {
      take_node("");
    }
    return open_.size() <= skill_header_levels_max;
  }

  skill_header found;

private:
  void take_node(std::string_view text) {
    if (open_.empty())
      return;
    auto& key = open_.back();
    if (key && open_.size() <= 2)
      set_header_field(found, open_.size() == 1 ? "" : open_.front().value_or("?"), *key, text);
    key = key ? std::nullopt : std::optional<std::string>(text);
  }

  /// For each open collection, the key that waits for its value.
  std::vector<std::optional<std::string>> open_;
};

std::optional<skill_header> header_as_yaml(std::string_view text) {
  yaml_parser_t parser;
  if (yaml_parser_initialize(&parser) == 0)
    return std::nullopt;
  std::unique_ptr<yaml_parser_t, decltype(&yaml_parser_delete)> owner(&parser, yaml_parser_delete);
  yaml_parser_set_input_string(
    &parser, static_cast<const unsigned char*>(static_cast<const void*>(text.data())), text.size());
  header_events events;
  for (yaml_event_t event; yaml_parser_parse(&parser, &event) != 0;) {
    bool is_last = event.type == YAML_STREAM_END_EVENT;
    bool is_valid = events.take(event);
    yaml_event_delete(&event);
    if (!is_valid)
      break;
    if (is_last)
      return events.found;
  }
  return std::nullopt;
}

std::string_view without_quotes(std::string_view x) {
  bool is_quoted = x.size() > 1 && (x[0] == '"' || x[0] == '\'') && x.ends_with(x[0]);
  return is_quoted ? x.substr(1, x.size() - 2) : x;
}

skill_header header_as_lines(std::string_view text) {
  skill_header x;
  std::string_view parent;
  for (auto line : split(text, '\n')) {
    auto colon = line.find(':');
    bool is_indented = line.empty() || is_space(line[0]);
    if (is_indented && parent == "description") {
      if (auto more = trim(line); !more.empty())
        x.description.append(x.description.empty() ? "" : " ").append(more);
    } else if (colon != line.npos) {
      auto key = trim(line.substr(0, colon));
      auto value = trim(line.substr(colon + 1));
      bool starts_block = value.find_first_not_of(">|+-") == value.npos;
      set_header_field(x, is_indented ? parent : "", key,
                       starts_block ? "" : without_quotes(value));
      parent = is_indented ? parent : key;
    }
  }
  return x;
}

skill_header header_in(std::string_view text) {
  auto lines = header_as_lines(text);
  auto x = header_as_yaml(text).value_or(lines);
  if (x.description.empty()) // to YAML, `#1 tool` is a comment, and `[Beta]` a list
    x.description = lines.description;
  return x;
}

} // namespace

std::optional<skill_header> read_skill_header(std::string_view text) {
  text = trim(without_byte_order_mark(text));
  auto take_line = [&text] {
    auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
  };
  if (trim(take_line()) != "---")
    return std::nullopt;
  for (std::string header; !text.empty() && header.size() <= skill_header_bytes_max;) {
    auto line = take_line();
    if (!line.starts_with("---") || trim(line) != "---") {
      header.append(line).push_back('\n');
      continue;
    }
    make_valid_utf8(header);
    auto x = header_in(header);
    x.has_body = !is_blank(text);
    return x;
  }
  return std::nullopt;
}

} // namespace nacre
