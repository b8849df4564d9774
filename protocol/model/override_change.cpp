#include "protocol/model/override_change.hpp"

#include <algorithm>
#include <bit>
#include <tuple>

namespace nacre {

namespace {

/// Compares the bits of the weight, because -0 and 0 are stored differently.
auto content_of(const instance_override& x) {
  return std::tuple<std::uint64_t, bool, const metadata_map&, const std::string&, std::int64_t,
                    const std::string&, std::int64_t>(std::bit_cast<std::uint64_t>(x.weight),
                                                      x.enabled, x.metadata, x.set_by, x.set_ms,
                                                      x.reason, x.until_ms);
}

auto content_of_part(const override_part& x) {
  return std::pair(std::bit_cast<std::uint64_t>(x.weight),
                   std::tie(x.what, x.how, x.metadata, x.set_by, x.set_ms, x.reason, x.until_ms));
}

using part_kind = override_part::kind;

override_part part_from(const instance_override& x, part_kind what) {
  return {what,     override_part::mode::pinned,
          x.weight, what == part_kind::metadata ? x.metadata : metadata_map(),
          x.set_by, x.set_ms,
          x.reason, x.until_ms};
}

/// Nacos' calls that change one field leave the other parts alone.
/// @param x has the parts from before the change, and the new value
override_ptr with_changed_part(instance_override x, override_change::kind how) {
  auto what = part_kind::metadata;
  if (how == override_change::kind::set_weight)
    what = part_kind::weight;
  else if (how == override_change::kind::set_enabled)
    what = x.enabled ? part_kind::online : part_kind::offline;
  x.reason.clear();
  x.until_ms = 0;
  auto part = part_from(x, what);
  if (auto known = std::ranges::find_if(x.parts, [&](auto& one) { return part.replaces(one); });
      known != x.parts.end()) {
    part.how = known->how;
    part.reason = known->reason;
    part.until_ms = known->until_ms;
  }
  if (what == part_kind::online)
    std::erase_if(x.parts, [](auto& one) { return one.what == part_kind::offline; });
  put_part(x.parts, std::move(part));
  return override_of_parts(std::move(x.parts));
}

} // namespace

std::vector<override_part> parts_of(const instance_override* x) {
  if (!x || !x->parts.empty())
    return x ? x->parts : std::vector<override_part>();
  std::vector all{part_from(*x, x->enabled ? part_kind::online : part_kind::offline),
                  part_from(*x, part_kind::weight)};
  if (!x->metadata.empty())
    all.push_back(part_from(*x, part_kind::metadata));
  return all;
}

override_ptr override_of_parts(std::vector<override_part> parts) {
  if (parts.empty())
    return nullptr;
  std::ranges::stable_sort(parts, {}, &override_part::set_ms);
  auto& last = parts.back();
  instance_override x{last.weight, true, {}, last.set_by, last.set_ms, last.reason, last.until_ms};
  for (auto& one : parts) {
    x.enabled = x.enabled && one.what != part_kind::offline;
    if (one.what == part_kind::weight)
      x.weight = one.weight;
    if (one.what == part_kind::metadata)
      x.metadata = one.metadata;
  }
  x.parts = std::move(parts);
  return std::make_shared<const instance_override>(std::move(x));
}

void put_part(std::vector<override_part>& parts, override_part x) {
  std::erase_if(parts, [&](auto& known) { return x.replaces(known); });
  parts.push_back(std::move(x));
}

bool override_content_less::operator()(const override_ptr& a, const override_ptr& b) const {
  if (content_of(*a) != content_of(*b))
    return content_of(*a) < content_of(*b);
  return std::ranges::lexicographical_compare(
    a->parts, b->parts, [](auto& x, auto& y) { return content_of_part(x) < content_of_part(y); });
}

override_ptr override_changes::apply(const part_change& change, const override_ptr& known) {
  auto parts = parts_of(known.get());
  put_part(parts, change.part);
  if (change.removes)
    parts.pop_back();
  auto content = override_of_parts(std::move(parts));
  return content ? *different_.insert(std::move(content)).first : nullptr;
}

override_ptr override_changes::apply(const override_change& change, const override_ptr& known) {
  if (change.how != last_.how || content_of(change.content) != content_of(last_.content)) {
    last_ = change;
    made_.clear();
  }
  auto [place, is_new] = made_.try_emplace(known);
  if (is_new)
    if (auto content = make(change, known))
      place->second = *different_.insert(std::move(content)).first;
  return place->second;
}

override_ptr override_changes::make(const override_change& change,
                                    const override_ptr& known) const {
  using how = override_change::kind;
  if (!known && change.how == how::remove_metadata)
    return nullptr;
  auto& content = change.content;
  auto next = std::make_shared<instance_override>(known ? *known : content);
  switch (change.how) {
    case how::replace:
      *next = content;
      break;
    case how::add_metadata:
      next->metadata = merged(next->metadata, content.metadata);
      break;
    case how::remove_metadata:
      next->metadata = without_keys(next->metadata, content.metadata);
      break;
    case how::set_weight:
      next->weight = content.weight;
      break;
    case how::set_enabled:
      next->enabled = content.enabled;
      break;
    case how::set_metadata:
      next->metadata = content.metadata;
      break;
  }
  next->set_by = by_;
  next->set_ms = at_ms_;
  if (terms_) {
    next->reason = terms_->reason;
    next->until_ms = terms_->until_ms;
  }
  return next->parts.empty() ? next : with_changed_part(*next, change.how);
}

} // namespace nacre
