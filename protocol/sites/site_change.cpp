#include "protocol/sites/site_change.hpp"

#include <algorithm>

#include "protocol/sites/home_change.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sites {

namespace {

constexpr std::size_t followed_max = 16;
constexpr std::size_t minimums_max = 10'000;

class site_changes {
public:
  using complaint = std::optional<std::string>;

  site_changes(site_state& state, mirror_state& mirrors, const change_context& context)
    : state_(state), mirrors_(mirrors), context_(context) {}

  complaint run(const put_site& x) {
    auto& all = state_.followed;
    auto* known = state_.find(x.site.name);
    if (!known && all.size() >= followed_max)
      return too_many(followed_max, "followed sites");
    auto place = known ? known - all.data() : std::ssize(all);
    if (known)
      all.erase(all.begin() + place);
    if (x.place > 0)
      place = std::min<std::ptrdiff_t>(x.place - 1, std::ssize(all));
    all.insert(all.begin() + place, x.site);
    return std::nullopt;
  }

  complaint run(const remove_site& x) {
    if (!state_.find(x.name))
      return no_such_site(x.name);
    for (auto& [group, one] : mirrors_.mirrors)
      if (one.home == x.name)
        return x.name + " is the home of " + group.text()
               + ". Move that first, with nacre sites home";
    std::erase_if(state_.followed, [&](auto& one) { return one.name == x.name; });
    std::erase_if(mirrors_.former_homes, [&](auto& one) { return one.second == x.name; });
    state_.evacuations.erase(x.name);
    return std::nullopt;
  }

  complaint run(const put_min& x) {
    if (state_.minimums.size() >= minimums_max && !state_.minimums.contains(x.scope))
      return too_many(minimums_max, "rules for min");
    state_.minimums[x.scope] = x.min;
    return std::nullopt;
  }

  complaint run(const remove_min& x) {
    state_.minimums.erase(x.scope);
    return std::nullopt;
  }

  complaint run(const evacuate& x) {
    if (x.site != this_site && !state_.find(x.site))
      return no_such_site(x.site);
    state_.evacuations[x.site] = {x.reason, context_.by, context_.at_ms};
    return std::nullopt;
  }

  complaint run(const end_evacuation& x) {
    if (x.site != this_site && !state_.find(x.site))
      return no_such_site(x.site);
    state_.evacuations.erase(x.site);
    return std::nullopt;
  }

  complaint run(const put_home& x) {
    return is_known(x.home) ? apply_home(mirrors_, x, context_) : no_such_site(x.home);
  }

  complaint run(const set_home& x) {
    return is_known(x.what.home) ? apply_home(mirrors_, x, context_) : no_such_site(x.what.home);
  }

  complaint run(const advance_mirror& x) { return apply_home(mirrors_, x, context_); }

  complaint run(const forget_former_home& x) {
    mirrors_.former_homes.erase(x.group);
    return std::nullopt;
  }

private:
  bool is_known(const std::string& site) const { return site == this_site || state_.find(site); }

  site_state& state_;
  mirror_state& mirrors_;
  const change_context& context_;
};

} // namespace

std::optional<std::string> apply(site_state& state, mirror_state& mirrors, const change& x,
                                 const change_context& context) {
  site_changes changes(state, mirrors, context);
  return std::visit([&](auto& what) { return changes.run(what); }, x);
}

std::string too_many(std::size_t max, std::string_view what) {
  return "there can be at most " + std::to_string(max) + ' ' + std::string(what);
}

std::string no_such_site(std::string_view name) {
  return "there is no site '" + shortened(name, 64) + "', see nacre sites";
}

} // namespace nacre::sites
