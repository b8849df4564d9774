#include "protocol/model/override_change.hpp"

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

} // namespace

bool override_content_less::operator()(const override_ptr& a, const override_ptr& b) const {
  return content_of(*a) < content_of(*b);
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
  return next;
}

} // namespace nacre
