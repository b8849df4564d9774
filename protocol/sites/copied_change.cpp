#include "protocol/sites/copied_change.hpp"

#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string source_of_copy(const mirror& known, std::string_view number) {
  return "site " + known.home + " #" + std::to_string(known.set_at) + '.' + std::string(number);
}

std::string change_hash(const config_key& key, const config_version& x) {
  return hex_md5(key.text() + x.md5);
}

copied_change latest_copy(const mirror& known, const std::vector<config_entry_ptr>& entries) {
  auto prefix = source_of_copy(known, "");
  copied_change latest;
  const config_entry* found = nullptr;
  for (const auto& x : entries)
    if (std::string_view source = x->formal.ip; source.starts_with(prefix))
      if (auto number = parse_int64(source.substr(prefix.size())); number > latest.number) {
        latest.number = *number;
        found = x.get();
      }
  latest.hash = found ? change_hash(found->key, found->formal) : "";
  return latest;
}

} // namespace nacre
