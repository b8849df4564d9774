#include "protocol/configs/make_publish.hpp"

#include <algorithm>

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::configs {

namespace {

using reason = rejected_publish::reason;

/// No md5 and no name of a gray version is this long, so a shortened text matches nothing either.
constexpr std::size_t compared_bytes_max = 128;

rejected_publish not_utf8(const std::string& what) {
  return {reason::value, what + " is not UTF-8 text. Save it as UTF-8 and try again"};
}

std::optional<rejected_publish> check_content(publish_fields& x) {
  if (x.is_stored)
    return std::nullopt;
  bool has_zero = x.content.contains('\0');
  auto text = file_text(std::move(x.content));
  if (!text)
    return not_utf8("the content of " + x.key.data_id
                    + (has_zero ? " has a zero byte, so it" : ""));
  x.content = std::move(*text);
  if (is_blank(x.content))
    return rejected_publish{reason::value, "content is blank : " + shortened(x.content, 64)};
  return std::nullopt;
}

std::optional<rejected_publish> check(publish_fields& x, const param_check& checks) {
  if (auto complaint = check_config_names(x.key.namespace_id, x.key.group, x.key.data_id, checks))
    return rejected_publish{reason::name, std::move(*complaint)};
  if (auto complaint = check_config_key(x.key))
    return rejected_publish{reason::value, std::move(*complaint)};
  if (auto rejected = check_content(x))
    return rejected;
  if (auto complaint = x.tag.empty() ? std::nullopt : check_config_tag(x.tag))
    return rejected_publish{reason::tag, std::move(*complaint)};
  if (auto complaint = x.labelled ? check_labelled_clients(*x.labelled) : std::nullopt)
    return rejected_publish{reason::value, std::move(*complaint)};
  auto all = x.details;
  all.emplace("betaIps", x.beta_ips);
  all.emplace("encryptedDataKey", x.encrypted_key);
  for (auto& [name, value] : all)
    if (!is_valid_utf8(value) && (!x.is_stored || name == message_detail || name == "betaIps"))
      return not_utf8(name);
  if (auto complaint = check_config_details(x.key.group, all))
    return rejected_publish{reason::value, std::move(*complaint)};
  return std::nullopt;
}

} // namespace

std::expected<publish, rejected_publish> make_publish(publish_fields x, const param_check& checks) {
  if (auto rejected = check(x, checks))
    return std::unexpected(std::move(*rejected));
  publish made;
  made.key = std::move(x.key);
  if (x.labelled) {
    made.gray = std::move(x.labelled->name);
    x.details[rule_detail] = trim(x.labelled->rule);
    x.details[priority_detail] = std::to_string(x.labelled->priority);
  } else if (!x.beta_ips.empty()) {
    made.gray = beta_name;
    made.clients = std::move(x.beta_ips);
  } else if (!x.tag.empty()) {
    made.gray = std::string(tag_prefix) + x.tag;
  }
  made.content = std::move(x.content);
  if (!x.expected_md5.empty()) {
    made.only_if = publish::condition::same_md5;
    made.expected_md5 = shortened(x.expected_md5, compared_bytes_max);
  }
  made.encrypted_key = std::move(x.encrypted_key);
  made.details = std::move(x.details);
  // The type has no limit of its own, and the approver of a draft must see what is stored.
  if (auto type = made.details.find("type");
      type != made.details.end() && !type->second.empty() && !x.is_stored)
    type->second = known_type(type->second);
  made.user = shortened(x.user, author_bytes_max);
  made.ip = std::move(x.ip);
  return made;
}

remove make_removal(config_key key, std::string_view gray, std::string_view user, std::string ip) {
  return {std::move(key), shortened(gray, compared_bytes_max), shortened(user, author_bytes_max),
          std::move(ip)};
}

} // namespace nacre::configs
