#include "protocol/configs/rollout_refusals.hpp"

#include "protocol/configs/named_content.hpp"
#include "protocol/phrases.hpp"

namespace nacre::configs {

std::string_view hindrance_to_rollout(const publish& x, const config_entry* entry) {
  if (!entry || !entry->formal)
    return "a rollout needs a published version to go back to";
  if (entry->gray(rollout_name))
    return "the configuration already has a rollout. Continue or stop it first";
  if (x.only_if == publish::condition::same_md5 && x.expected_md5 != entry->formal.md5)
    return phrases::config_changed;
  if (is_content_of(entry->formal, x.content))
    return "the configuration already has this content";
  return {};
}

std::string not_open_text(std::uint64_t id) {
  return "rollout " + std::to_string(id) + " is not open";
}

} // namespace nacre::configs
