#include "protocol/configs/content_format.hpp"

#include <array>

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

struct format_names {
  std::string_view type;
  std::string_view in_messages;
};

/// In the order of `syntax::format`.
constexpr std::array<format_names, 4> names_of_formats{
  {{"yaml", "YAML"}, {"json", "JSON"}, {"xml", "XML"}, {"properties", "properties"}}};

const format_names& names_of_format(syntax::format x) {
  return names_of_formats.at(static_cast<std::size_t>(x));
}

} // namespace

std::optional<content_format> format_of(std::string_view data_id, std::string_view type,
                                        std::string_view encrypted_key) {
  if (data_id.starts_with("cipher-") || !encrypted_key.empty())
    return std::nullopt;
  auto by_name = type_by_name(data_id);
  bool is_by_type = by_name == "text";
  for (std::size_t i = 0; i < names_of_formats.size(); ++i)
    if (names_of_formats.at(i).type == (is_by_type ? type : by_name))
      return content_format{static_cast<syntax::format>(i), is_by_type};
  return std::nullopt;
}

std::optional<content_format> format_of(const configs::publish& x, const config_entry* entry) {
  auto sent = x.details.find("type");
  auto stored = entry ? entry->formal.type() : "";
  return format_of(x.key.data_id, sent == x.details.end() ? stored : sent->second, x.encrypted_key);
}

std::string_view type_of_format(syntax::format x) { return names_of_format(x).type; }

std::string syntax_message(std::string_view data_id, content_format format,
                           const syntax::verdict& found) {
  if (found.what == syntax::verdict::kind::valid)
    return {};
  const auto& names = names_of_format(format.what);
  std::string text(is_ascii(data_id) ? data_id : "the content");
  auto place = "line " + std::to_string(found.line) + ", column " + std::to_string(found.column);
  if (found.what == syntax::verdict::kind::unchecked)
    return text + " was not checked: "
           + (found.line == 0 ? "the check has reached a limit"
                              : "the check can't read the syntax at " + place);
  if (format.is_by_type)
    text.append(" has the type ").append(names.type).append(", but");
  std::string reason(found.reason);
  reason.front() = ascii_lower(reason.front());
  return text + " is not valid " + std::string(names.in_messages) + ": " + place + ": " + reason;
}

std::string syntax_survey::warning_for(const configs::publish& x, const config_entry* entry) {
  auto format = format_of(x, entry);
  was_broken_ = false;
  if (!format || has_given_up_)
    return {};
  auto found = syntax::check(format->what, x.content, is_over_);
  was_broken_ = found.what == syntax::verdict::kind::broken;
  has_given_up_ = !was_broken_ && is_over_();
  if (has_given_up_)
    return "the syntax check has run out of time here. Use nacre configs check for this "
           "configuration and the following ones";
  return syntax_message(x.key.data_id, *format, found);
}

} // namespace nacre
