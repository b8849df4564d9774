#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <unordered_set>
#include <vector>

#include <yaml.h>

#include "protocol/syntax/checkers.hpp"
#include "protocol/syntax/reasons.hpp"
#include "protocol/syntax/yaml_tabs.hpp"

namespace nacre::syntax {

namespace {

/// libyaml's time for each token grows with the depth.
constexpr std::size_t yaml_levels_max = 100;
/// Small, because a few bytes can make libyaml copy or clear a buffer as large as the text.
constexpr std::size_t yaml_bytes_per_poll = 128;
/// The anchors of a document, and the keys of its open maps.
constexpr std::size_t yaml_names_max = 500'000;
/// libyaml copies the prefix of a `%TAG` directive for each node that uses it.
constexpr std::size_t yaml_prefix_bytes_max = 1024;

/// Hashes instead of names, so that the memory doesn't depend on their lengths.
using yaml_names = std::unordered_set<std::size_t>;
static_assert(sizeof(std::size_t) >= 8, "shorter hashes would collide");

std::string_view yaml_text(const void* text) { return text ? static_cast<const char*>(text) : ""; }

std::size_t yaml_hash(std::string_view name) { return std::hash<std::string_view>()(name); }

/// Whether quotes may change the type of a scalar, as they do for `1` and `true`.
bool may_be_no_string(std::string_view plain) {
  static constexpr auto words = std::to_array<std::string_view>(
    {"true", "True", "TRUE", "false", "False", "FALSE", "yes", "Yes",  "YES",  "no",  "No",
     "NO",   "on",   "On",   "ON",    "off",   "Off",   "OFF", "null", "Null", "NULL"});
  return plain.empty() || std::string_view("0123456789+-.~").contains(plain[0])
         || std::ranges::contains(words, plain);
}

/// Whether Spring reads an empty value with this tag.
bool tag_allows_no_value(std::string_view tag) {
  return tag == "!" || tag == YAML_STR_TAG || tag == YAML_NULL_TAG;
}

bool has_long_prefix(const yaml_event_t& document) {
  auto& directives = document.data.document_start.tag_directives;
  return std::any_of(directives.start, directives.end, [](const yaml_tag_directive_t& x) {
    return yaml_text(x.prefix).size() > yaml_prefix_bytes_max;
  });
}

/// Whether libyaml has failed at something that SnakeYAML reads. `start` is the byte at which the
/// token starts, and `at` that of the error.
bool only_libyaml_fails(std::string_view context, std::string_view text, std::size_t start,
                        std::size_t at) {
  constexpr auto none = std::string_view::npos;
  auto next = text.substr(at, 1);
  // No space after a colon in brackets, as in `{a:[1]}`.
  if (context == "while scanning a plain scalar")
    return next == ":";
  // A name with other characters than ASCII letters and digits.
  if (context == "while scanning an anchor")
    return next.find_first_not_of(" \t\r\n:,[]{}/.*&") != none;
  // A tab after the indentation of the first line.
  if (context == "while scanning a block scalar" && next == "\t") {
    auto header = text.find_last_of("\r\n", start) + 1;
    auto line = text.find_last_of("\r\n", at) + 1;
    return text.find_first_not_of(" \r\n", text.find_first_of("\r\n", start)) == at
           && at - line > text.find_first_not_of(' ', header) - header;
  }
  return false;
}

/// The reason for libyaml's error at the byte `at`. Its syntax errors have messages, but no codes.
std::string_view yaml_reason(std::string_view context, std::string_view problem,
                             std::string_view text, std::size_t at) {
  constexpr auto none = std::string_view::npos;
  auto line = text.substr(0, at);
  line.remove_prefix(line.find_last_of("\r\n") + 1);
  bool starts_line = line.find_first_not_of(" \t") == none;
  if (context == "while parsing a quoted scalar")
    return reasons::invalid_yaml_escape;
  if (text.substr(at, 1) == "\t")
    return starts_line ? reasons::tab_as_indentation : reasons::misplaced_tab;
  if (problem.starts_with("mapping values")) {
    // If this is the line's first colon, the line has continued the value before it.
    auto above = text.substr(0, at - line.size());
    above = above.substr(0, above.find_last_not_of(" \r\n") + 1);
    above.remove_prefix(above.find_last_of("\r\n") + 1);
    bool is_deeper = line.find_first_not_of(' ') > above.find_first_not_of(' ');
    return is_deeper && line.find(": ") == none ? reasons::bad_indentation : reasons::second_colon;
  }
  if (context.starts_with("while parsing a flow"))
    return reasons::unclosed;
  if (context == "while parsing a block mapping" || context == "while parsing a block collection"
      || problem.ends_with("<document start>"))
    return starts_line ? reasons::bad_indentation : reasons::unclosed;
  if (problem.ends_with("directive") || problem.ends_with("document"))
    return reasons::other;
  return reasons::needs_quotes;
}

/// Reads libyaml's events, and adds the rules of SnakeYAML in Spring. Aliases are never expanded.
class yaml_checker {
public:
  yaml_checker(std::string_view text, const time_limit& is_over) : text_(text), is_over_(is_over) {}

  verdict run() {
    yaml_parser_t parser;
    if (!yaml_parser_initialize(&parser))
      return gave_up;
    std::unique_ptr<yaml_parser_t, decltype(&yaml_parser_delete)> owner(&parser,
                                                                        yaml_parser_delete);
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input(&parser, read, this);
    for (yaml_event_t event; yaml_parser_parse(&parser, &event);) {
      std::unique_ptr<yaml_event_t, decltype(&yaml_event_delete)> held(&event, yaml_event_delete);
      if (auto result = on_event(event))
        return *result;
      if (keys_ + anchors_.size() > yaml_names_max)
        return gave_up;
    }
    return failure(parser);
  }

private:
  /// An open map or list.
  struct level {
    bool is_map = false;
    std::size_t nodes = 0;
    yaml_names keys{};
  };

  static int read(void* data, unsigned char* buffer, std::size_t size, std::size_t* count) {
    auto& self = *static_cast<yaml_checker*>(data);
    *count = std::min({size, yaml_bytes_per_poll, self.text_.size() - self.read_});
    for (std::size_t i = 0; i < *count; ++i)
      buffer[i] = static_cast<unsigned char>(byte_without_surrogates(self.text_, self.read_++));
    self.is_late_ = self.is_over_();
    return !self.is_late_;
  }

  /// Returns a verdict if the check ends with this event.
  std::optional<verdict> on_event(const yaml_event_t& event) {
    switch (event.type) {
      case YAML_STREAM_END_EVENT:
        return at_tab(has_tabs_ ? tabs_.find_in_rest() : yaml_tab_finder::none).value_or(verdict{});
      case YAML_DOCUMENT_START_EVENT:
        anchors_ = yaml_names();
        return has_long_prefix(event) ? std::optional(gave_up) : std::nullopt;
      case YAML_MAPPING_START_EVENT:
        return open(event, event.data.mapping_start.anchor);
      case YAML_SEQUENCE_START_EVENT:
        return open(event, event.data.sequence_start.anchor);
      case YAML_MAPPING_END_EVENT:
      case YAML_SEQUENCE_END_EVENT:
        keys_ -= levels_.back().keys.size();
        levels_.pop_back();
        break;
      case YAML_ALIAS_EVENT:
        if (!anchors_.contains(yaml_hash(yaml_text(event.data.alias.anchor))))
          return broken(event.start_mark, reasons::undefined_anchor);
        break;
      case YAML_SCALAR_EVENT:
        if (auto result = on_scalar(event))
          return result;
        break;
      default:
        return {};
    }
    if (!levels_.empty())
      ++levels_.back().nodes;
    return {};
  }

  std::optional<verdict> open(const yaml_event_t& event, const yaml_char_t* anchor) {
    if (levels_.size() == yaml_levels_max)
      return broken(event.start_mark, reasons::too_deep);
    define(anchor);
    levels_.push_back({.is_map = event.type == YAML_MAPPING_START_EVENT});
    return {};
  }

  std::optional<verdict> on_scalar(const yaml_event_t& event) {
    auto& scalar = event.data.scalar;
    std::string_view value(reinterpret_cast<const char*>(scalar.value), scalar.length);
    auto tag = yaml_text(scalar.tag);
    bool is_plain = scalar.style == YAML_PLAIN_SCALAR_STYLE;
    if (auto stray = has_tabs_ && !(is_plain && value.empty()) ? check_tabs(event) : std::nullopt)
      return stray;
    define(scalar.anchor);
    if (is_at_key()) {
      if (is_plain && value == "<<")
        return {};
      std::size_t type = tag.empty() ? is_plain && may_be_no_string(value) : yaml_hash(tag);
      if (!levels_.back().keys.insert(yaml_hash(value) + 3 * type).second)
        return broken(event.start_mark, reasons::duplicate_key);
      ++keys_;
    } else if (is_in_map() && is_plain && value.empty() && !tag.empty()
               && !tag_allows_no_value(tag)) {
      return broken(event.start_mark, reasons::needs_quotes);
    }
    return {};
  }

  std::optional<verdict> check_tabs(const yaml_event_t& event) {
    using enum yaml_tab_finder::style;
    auto& x = event.data.scalar;
    auto written = x.style == YAML_PLAIN_SCALAR_STYLE           ? plain
                   : x.style == YAML_SINGLE_QUOTED_SCALAR_STYLE ? single_quoted
                   : x.style == YAML_DOUBLE_QUOTED_SCALAR_STYLE ? double_quoted
                                                                : block;
    return at_tab(tabs_.find_through({offset_of(event.start_mark), offset_of(event.end_mark),
                                      (x.anchor ? 1 : 0) + (x.tag ? 1 : 0), written}));
  }

  std::optional<verdict> at_tab(std::size_t at) const {
    if (at == yaml_tab_finder::none)
      return {};
    return broken_at(text_, at, yaml_reason("", "", text_, at));
  }

  bool is_in_map() const { return !levels_.empty() && levels_.back().is_map; }
  bool is_at_key() const { return is_in_map() && levels_.back().nodes % 2 == 0; }

  void define(const yaml_char_t* anchor) {
    if (anchor)
      anchors_.insert(yaml_hash(yaml_text(anchor)));
  }

  verdict failure(const yaml_parser_t& parser) {
    if (is_late_ || parser.error == YAML_MEMORY_ERROR)
      return gave_up;
    if (parser.error == YAML_READER_ERROR)
      return broken_at(text_, parser.problem_offset, reasons::invalid_character);
    // libyaml notices these two far after the slip.
    auto context = yaml_text(parser.context);
    if (context == "while scanning a simple key")
      return broken(parser.context_mark, reasons::key_without_colon);
    if (context == "while scanning a quoted scalar")
      return broken(parser.context_mark, reasons::unclosed);
    auto at = offset_of(parser.problem_mark);
    if (only_libyaml_fails(context, text_, offset_of(parser.context_mark), at))
      return gave_up_at(text_, at);
    return broken_at(text_, at, yaml_reason(context, yaml_text(parser.problem), text_, at));
  }

  verdict broken(const yaml_mark_t& mark, std::string_view reason) {
    return broken_at(text_, offset_of(mark), reason);
  }

  /// Marks count characters. The search starts at the last mark, so all of them take linear time.
  std::size_t offset_of(const yaml_mark_t& mark) {
    for (; mark_index_ > mark.index; --mark_index_)
      while (--mark_offset_ > 0 && !starts_character(text_[mark_offset_])) {
      }
    for (; mark_index_ < mark.index && mark_offset_ < text_.size(); ++mark_index_)
      while (++mark_offset_ < text_.size() && !starts_character(text_[mark_offset_])) {
      }
    return mark_offset_;
  }

  std::string_view text_;
  const time_limit& is_over_;
  bool has_tabs_ = text_.contains('\t');
  yaml_tab_finder tabs_{text_};
  bool is_late_ = false;
  std::size_t read_ = 0;
  std::size_t mark_index_ = 0;
  std::size_t mark_offset_ = 0;
  std::vector<level> levels_;
  /// In all of `levels_`.
  std::size_t keys_ = 0;
  yaml_names anchors_;
};

} // namespace

verdict check_yaml(std::string_view text, const time_limit& is_over) {
  return yaml_checker(text, is_over).run();
}

} // namespace nacre::syntax
