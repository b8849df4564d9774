#include "protocol/configs/named_content.hpp"

#include "protocol/access/crypto.hpp"

namespace nacre {

std::string named_content::text() const {
  for (auto& x : entry->grays)
    if (x.version.number == number)
      return entry->key.text() + " (" + x.name + ')';
  return entry->key.text();
}

std::vector<named_content> contents_named_by(const config_entry_ptr& x) {
  std::vector<named_content> all;
  if (x->formal)
    all.push_back({x, x->formal.number});
  for (auto& gray : x->grays)
    all.push_back({x, gray.version.number});
  return all;
}

bool is_content_of(const config_version& version, std::string_view content) {
  return content.size() == version.bytes && hex_md5(content) == version.md5;
}

} // namespace nacre
