#include "actors/tables/config_contents.hpp"

#include <utility>

namespace nacre {

std::size_t config_contents::entry::bytes() const {
  constexpr std::size_t entry_bytes = 200;
  auto sum = entry_bytes + content->size();
  for (auto& x : forms)
    if (x)
      sum += x->text.size() + (x->deflated ? x->deflated->text.size() : 0);
  return sum;
}

config_contents::content_ptr config_contents::find(std::uint64_t number) {
  std::lock_guard guard(lock_);
  if (auto i = by_number_.find(number); i != by_number_.end()) {
    recent_.splice(recent_.begin(), recent_, i->second);
    return i->second->content;
  }
  auto i = unwritten_.find(number);
  return i == unwritten_.end() ? nullptr : i->second.content;
}

void config_contents::add(std::uint64_t number, content_ptr content) {
  std::lock_guard guard(lock_);
  if (by_number_.contains(number))
    return;
  recent_.push_front({number, std::move(content)});
  bytes_ += recent_.front().bytes();
  by_number_[number] = recent_.begin();
  shrink();
}

shared_part_ptr config_contents::find(std::uint64_t number, content_form form) {
  std::lock_guard guard(lock_);
  auto i = by_number_.find(number);
  if (i == by_number_.end())
    return nullptr;
  recent_.splice(recent_.begin(), recent_, i->second);
  return i->second->forms[static_cast<std::size_t>(form)];
}

void config_contents::add(std::uint64_t number, content_form form, shared_part_ptr part) {
  std::lock_guard guard(lock_);
  auto i = by_number_.find(number);
  if (i == by_number_.end())
    return;
  auto& x = *i->second;
  bytes_ -= x.bytes();
  x.forms[static_cast<std::size_t>(form)] = std::move(part);
  bytes_ += x.bytes();
  shrink();
}

void config_contents::shrink() {
  while (bytes_ > bytes_max_ && !recent_.empty()) {
    bytes_ -= recent_.back().bytes();
    by_number_.erase(recent_.back().number);
    recent_.pop_back();
  }
}

void config_contents::add_unwritten(const configs::effect& x) {
  std::lock_guard guard(lock_);
  for (auto& event : x.events) // the content belongs to the first one
    unwritten_[event.number] = {event, &event == &x.events.front() ? x.content : nullptr};
}

void config_contents::written(const configs::effect& x) {
  {
    std::lock_guard guard(lock_);
    for (auto& event : x.events)
      unwritten_.erase(event.number);
  }
  if (x.content)
    add(x.events.front().number, x.content); // clients will read it soon
}

void config_contents::written_up_to(std::uint64_t number) {
  std::lock_guard guard(lock_);
  unwritten_.erase(unwritten_.begin(), unwritten_.upper_bound(number));
}

std::vector<config_event> config_contents::unwritten_events(const config_key& of) const {
  std::lock_guard guard(lock_);
  std::vector<config_event> result;
  for (auto& [number, x] : unwritten_)
    if (x.event.key == of)
      result.push_back(x.event);
  return result;
}

std::vector<config_event> config_contents::latest_unwritten(std::uint64_t before,
                                                            std::size_t limit) const {
  std::lock_guard guard(lock_);
  std::vector<config_event> result;
  for (auto i = unwritten_.lower_bound(before); i != unwritten_.begin() && result.size() < limit;)
    result.push_back((--i)->second.event);
  return result;
}

std::optional<config_event> config_contents::unwritten_event(std::uint64_t number) const {
  std::lock_guard guard(lock_);
  auto i = unwritten_.find(number);
  return i == unwritten_.end() ? std::nullopt : std::optional(i->second.event);
}

} // namespace nacre
