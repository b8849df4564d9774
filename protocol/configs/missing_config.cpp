#include "protocol/configs/missing_config.hpp"

#include <algorithm>

#include "protocol/configs/config_rules.hpp"

namespace nacre {

namespace {

class config_suggestions {
public:
  config_suggestions(const std::vector<config_key>& existing,
                     const std::map<std::string, std::string>& namespace_ids)
    : namespace_ids_(namespace_ids) {
    for (auto& x : existing) {
      by_stem_[{x.namespace_id, config_stem(x.data_id)}].push_back(&x);
      by_name_.try_emplace({x.group, x.data_id}, &x);
    }
  }

  void explain(missing_config& x) const {
    using enum missing_config::cause;
    auto& key = x.key;
    auto suggest = [&](missing_config::cause why, const config_key* meant) {
      if (meant && x.why == unknown) {
        x.why = why;
        x.meant = *meant;
      }
    };
    if (x.has_similar)
      return;
    auto is_same_group = [&](auto& y) { return y.group == key.group; };
    auto is_same_name = [&](auto& y) { return y.data_id == key.data_id; };
    auto is_any = [](auto&) { return true; };
    suggest(extension, find(key.namespace_id, key, is_same_group));
    suggest(group, find(key.namespace_id, key, is_same_name));
    suggest(group, find(key.namespace_id, key, is_any));
    if (auto id = namespace_ids_.find(key.namespace_id); id != namespace_ids_.end()) {
      suggest(namespace_name,
              find(id->second, key, [&](auto& y) { return is_same_group(y) && is_same_name(y); }));
      suggest(namespace_name, find(id->second, key, is_any));
    }
    if (auto same = by_name_.find({key.group, key.data_id}); same != by_name_.end() && !x.has_any)
      suggest(other_namespace, same->second);
  }

private:
  using name_pair = std::pair<std::string_view, std::string_view>;

  /// A configuration in this namespace with the stem of `key`.
  template <class Predicate>
  const config_key* find(std::string_view namespace_id, const config_key& key,
                         Predicate fits) const {
    constexpr std::size_t compared_max = 100;
    auto all = by_stem_.find({namespace_id, config_stem(key.data_id)});
    for (std::size_t i = 0; all != by_stem_.end() && i < std::min(all->second.size(), compared_max);
         ++i)
      if (fits(*all->second[i]))
        return all->second[i];
    return nullptr;
  }

  const std::map<std::string, std::string>& namespace_ids_;
  /// By namespace and stem.
  std::map<name_pair, std::vector<const config_key*>> by_stem_;
  /// By group and data id.
  std::map<name_pair, const config_key*> by_name_;
};

} // namespace

std::string_view config_stem(std::string_view data_id) {
  bool has_extension = type_by_name(data_id) != "text" || data_id.ends_with(".txt");
  return has_extension ? data_id.substr(0, data_id.rfind('.')) : data_id;
}

void explain_missing(std::vector<missing_config>& all, const std::vector<config_key>& existing,
                     const std::map<std::string, std::string>& namespace_ids) {
  config_suggestions suggestions(existing, namespace_ids);
  for (auto& x : all)
    suggestions.explain(x);
}

} // namespace nacre
