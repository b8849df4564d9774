#include "protocol/sites/dubbo.hpp"

namespace nacre {

std::optional<config_key> metadata_config(const service_key& service, const instance& x) {
  auto* storage = find_metadata(x.metadata, "dubbo.metadata.storage-type");
  auto* revision = find_metadata(x.metadata, "dubbo.metadata.revision");
  if (!storage || *storage != "remote" || !revision || revision->empty())
    return std::nullopt;
  return config_key{service.namespace_id, *revision, service.name};
}

bool is_dubbo_revision(std::string_view group) {
  constexpr std::size_t digits_max = 128;
  return !group.empty() && group.size() <= digits_max
         && group.find_first_not_of("0123456789abcdefABCDEF") == group.npos;
}

} // namespace nacre
