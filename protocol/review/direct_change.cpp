#include "protocol/review/direct_change.hpp"

#include <algorithm>
#include <type_traits>

namespace nacre::reviews {

namespace {

bool is_exempt(const review_policy& policy, const config_key& key, const std::string& user,
               std::string_view by) {
  auto lists = [](const std::vector<std::string>& names, const std::string& name) {
    return std::ranges::contains(names, name);
  };
  return lists(policy.exempt_groups, key.group)
         || (lists(policy.exempt_users, user) && by.starts_with(user + '@'));
}

/// Whether an exempt user has started this rollout, or it is older than the review.
bool lacks_approval(const config_state* all, const config_key& key, std::uint64_t id) {
  const auto* entry = all ? all->find(key) : nullptr;
  const auto* rollout = entry ? entry->rollout(id) : nullptr;
  return rollout && rollout->version.detail(approver_detail).empty();
}

template <class T, class... All>
constexpr bool is_one_of = (std::is_same_v<T, All> || ...);

} // namespace

std::optional<std::string> refusal_of(const review_state& state, const configs::change& x,
                                      std::string_view by, const config_state* all) {
  // A new kind of change doesn't compile unless it has a key and a user, or is listed here.
  auto check = [&]<class Change>(const Change& what) -> std::optional<std::string> {
    if constexpr (is_one_of<Change, configs::add_part, configs::set_capacity,
                            configs::stop_rollout>) {
      return std::nullopt;
    } else {
      auto& key = what.key;
      auto policy = state.policies.find(key.namespace_id);
      if (policy == state.policies.end() || is_exempt(policy->second, key, what.user, by))
        return std::nullopt;
      if constexpr (is_one_of<Change, configs::widen_rollout, configs::finish_rollout>)
        if (!lacks_approval(all, key, what.id))
          return std::nullopt;
      return "the namespace " + key.namespace_id + " requires a review: submit the change of "
             + key.group + "@@" + key.data_id
             + " as a draft (in the console, or with nacre drafts submit"
             + (configs::is_about_rollout(x) ? " --rollout" : "")
             + "), or ask an administrator to exempt the user or the group";
    }
  };
  return std::visit(check, x);
}

std::optional<std::string> refusal_of_part(const review_state& state, const proposal& x,
                                           std::string_view by) {
  auto user = std::visit([](auto& what) { return what.user; }, x);
  return refusal_of(state, configs::remove{key_of(x), {}, std::move(user), {}}, by);
}

void remove_approver(configs::change& x) {
  if (auto* publish = std::get_if<configs::publish>(&x))
    publish->details[std::string(approver_detail)].clear();
}

} // namespace nacre::reviews
