#include "protocol/configs/label_rule.hpp"

#include <algorithm>
#include <cctype>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t gray_name_chars_max = 64;
constexpr std::size_t rule_bytes_max = 1'024;
/// Less than a connection keeps of a label, so that a shortened label never matches.
constexpr std::size_t rule_word_bytes_max = 128;

/// Whether `holds` returns true for any part between separators. Allocates nothing, because each
/// query evaluates the rules.
template <class Predicate>
bool any_rule_part(std::string_view text, std::string_view separator, Predicate holds) {
  for (;;) {
    auto end = text.find(separator);
    if (holds(trim(text.substr(0, end))))
      return true;
    if (end == text.npos)
      return false;
    text.remove_prefix(end + separator.size());
  }
}

/// A name or a value of a label. It has no characters that look like an operator, such as `!=`.
bool is_rule_word(std::string_view x) {
  return !x.empty() && x.size() <= rule_word_bytes_max && x.find_first_of("=,&|!<>()*\"'") == x.npos
         && std::ranges::none_of(x, [](unsigned char c) { return c <= ' '; });
}

bool is_rule_condition(std::string_view x) {
  auto equals = x.find('=');
  return equals != x.npos && is_rule_word(trim(x.substr(0, equals)))
         && !any_rule_part(x.substr(equals + 1), ",", [](auto y) { return !is_rule_word(y); });
}

bool meets_condition(std::string_view condition, const metadata_map& labels) {
  auto equals = condition.find('=');
  auto name = trim(condition.substr(0, equals));
  return std::ranges::any_of(labels, [&](auto& label) {
    return name_in_rules(label.first) == name
           && any_rule_part(condition.substr(equals + 1), ",",
                            [&](auto value) { return value == label.second; });
  });
}

complaint check_gray_name(std::string_view name) {
  auto is_allowed_in_name = [](unsigned char c) {
    return std::isalnum(c) || c == '_' || c == '-' || c == '.' || c == ':';
  };
  if (name.empty() || name.size() > gray_name_chars_max
      || !std::ranges::all_of(name, is_allowed_in_name))
    return "invalid grayName: it needs 1 to " + std::to_string(gray_name_chars_max)
           + " letters, digits and _ - . :";
  if (name == beta_name || name.starts_with(tag_prefix))
    return "invalid grayName: beta and tag_* are the versions for addresses and tags";
  return std::nullopt;
}

} // namespace

complaint check_labelled_clients(const labelled_clients& x) {
  if (auto wrong = check_gray_name(x.name))
    return wrong;
  if (x.rule.size() > rule_bytes_max || !is_valid_utf8(x.rule))
    return "invalid gray rule: it needs at most " + std::to_string(rule_bytes_max)
           + " bytes of UTF-8";
  complaint wrong;
  any_rule_part(x.rule, "||", [&](auto all) {
    return any_rule_part(all, "&&", [&](auto condition) {
      if (!is_rule_condition(condition))
        wrong = "invalid gray rule: '" + shortened(condition, 64)
                + "' is not a condition such as zone=a,b";
      return wrong.has_value();
    });
  });
  return wrong;
}

bool has_several_conditions(std::string_view rule) {
  return rule.contains("&&") || rule.contains("||");
}

std::int32_t priority_of(const config_version& x) {
  return parse_int32(x.detail(priority_detail)).value_or(0);
}

std::string_view name_in_rules(std::string_view label) {
  constexpr std::string_view own = "app_";
  if (label.starts_with(own))
    return label.substr(own.size());
  return label == "AppName" ? label : std::string_view();
}

bool matches_labels(std::string_view rule, const metadata_map& labels) {
  return any_rule_part(rule, "||", [&](auto all) {
    return !any_rule_part(all, "&&", [&](auto one) { return !meets_condition(one, labels); });
  });
}

} // namespace nacre
