#include "protocol/access/caller_needs.hpp"

#include <algorithm>

#include "protocol/access/resource_pattern.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Only the permission `*` matches this fixed resource.
constexpr std::string_view any_resource = "*";

bool can_be_granted(const access_request& x) {
  auto resource = resource_of(x);
  return !check_resource(resource) && is_valid_utf8(resource) && !x.namespace_id.contains(':');
}

} // namespace

caller_need::caller_need(const access_request& x)
  : kind_(x.needed.what),
    action_(x.action),
    namespace_id_(namespace_or_public(x.namespace_id)),
    group_(x.group),
    name_(kind_ == protection::kind::fixed ? x.needed.resource : x.name) {}

access_request caller_need::request() const {
  return {{kind_, reveals::permitted, name_}, action_, namespace_id_, group_, name_};
}

std::string caller_need::resource() const {
  return kind_ == protection::kind::admin ? "admin" : resource_of(request());
}

bool caller_need::covers(const access_request& x) const {
  using enum protection::kind;
  if (action_ != x.action)
    return false;
  if (kind_ == admin || x.needed.what == admin)
    return kind_ == x.needed.what;
  if (kind_ == fixed)
    return name_ == any_resource || (x.needed.what == fixed && name_ == x.needed.resource);
  return kind_ == x.needed.what && (name_.empty() || name_ == x.name)
         && (group_.empty() || group_ == x.group)
         && namespace_id_ == namespace_or_public(x.namespace_id);
}

std::size_t caller_need::bytes() const {
  return sizeof *this + namespace_id_.size() + group_.size() + name_.size();
}

bool caller_needs::covers(const access_request& x) const {
  return std::ranges::any_of(all_, [&](auto& one) { return one.covers(x); });
}

void caller_needs::add(const access_request& x) {
  access_request whole_namespace{x.needed, x.action, x.namespace_id};
  if (x.needed.what == protection::kind::admin)
    all_.emplace_back(access_request{x.needed, x.action});
  else if (all_.size() < exact_max && can_be_granted(x))
    all_.emplace_back(x);
  else if (all_.size() < by_namespace_max && can_be_granted(whole_namespace))
    all_.emplace_back(whole_namespace);
  else
    all_.emplace_back(access_request{needs_resource(any_resource), x.action});
}

} // namespace nacre
