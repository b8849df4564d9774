#include "actors/tables/config_contents.hpp"

#include <iterator>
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

config_contents::entry* config_contents::use(const config_version& version) {
  auto i = by_number_.find(version.number);
  if (i == by_number_.end() || i->second->md5 != version.md5)
    return nullptr;
  recent_.splice(recent_.begin(), recent_, i->second);
  return &recent_.front();
}

config_contents::content_ptr config_contents::find(const config_version& version) {
  std::lock_guard guard(lock_);
  if (auto* x = use(version))
    return x->content;
  auto i = unwritten_.find(version.number);
  return i == unwritten_.end() ? nullptr : i->second.content;
}

void config_contents::add(const config_version& version, content_ptr content) {
  std::lock_guard guard(lock_);
  if (auto i = by_number_.find(version.number); i != by_number_.end()) {
    if (i->second->md5 == version.md5)
      return;
    drop(i->second);
  }
  recent_.push_front({version.number, version.md5, std::move(content)});
  bytes_ += recent_.front().bytes();
  by_number_[version.number] = recent_.begin();
  shrink();
}

shared_part_ptr config_contents::find(const config_version& version, content_form form) {
  std::lock_guard guard(lock_);
  auto* x = use(version);
  return x ? x->forms[static_cast<std::size_t>(form)] : nullptr;
}

void config_contents::add(const config_version& version, content_form form, shared_part_ptr part) {
  std::lock_guard guard(lock_);
  auto* x = use(version);
  if (!x)
    return;
  bytes_ -= x->bytes();
  x->forms[static_cast<std::size_t>(form)] = std::move(part);
  bytes_ += x->bytes();
  shrink();
}

void config_contents::drop(std::list<entry>::iterator x) {
  bytes_ -= x->bytes();
  by_number_.erase(x->number);
  recent_.erase(x);
}

void config_contents::shrink() {
  while (bytes_ > bytes_max_ && !recent_.empty())
    drop(std::prev(recent_.end()));
}

void config_contents::suspect(std::uint64_t number) {
  constexpr std::size_t suspects_max = 1'000; // the next read reports the others
  std::lock_guard guard(lock_);
  if (suspects_.size() < suspects_max)
    suspects_.insert(number);
}

std::set<std::uint64_t> config_contents::take_suspects() {
  std::lock_guard guard(lock_);
  return std::exchange(suspects_, {});
}

void config_contents::add_unwritten(const configs::effect& x) {
  std::lock_guard guard(lock_);
  for (auto& event : x.events)
    unwritten_[event.number].event = event;
  if (x.content)
    unwritten_[x.content_number].content = x.content;
}

void config_contents::written(const configs::effect& x) {
  if (x.content)
    add(*x.now->version(x.content_number), x.content); // clients will read it soon
  std::lock_guard guard(lock_);
  for (auto& event : x.events)
    unwritten_.erase(event.number);
  unwritten_.erase(x.content_number);
}

bool config_contents::has_unwritten(std::uint64_t number) const {
  std::lock_guard guard(lock_);
  return unwritten_.contains(number);
}

void config_contents::written_up_to(std::uint64_t number) {
  std::lock_guard guard(lock_);
  unwritten_.erase(unwritten_.begin(), unwritten_.upper_bound(number));
}

std::vector<config_event> config_contents::unwritten_events(const config_key& of) const {
  std::lock_guard guard(lock_);
  std::vector<config_event> result;
  for (auto& [number, x] : unwritten_)
    if (x.event && x.event->key == of)
      result.push_back(*x.event);
  return result;
}

std::vector<config_event> config_contents::latest_unwritten(std::uint64_t before,
                                                            std::size_t limit) const {
  std::lock_guard guard(lock_);
  std::vector<config_event> result;
  for (auto i = unwritten_.lower_bound(before); i != unwritten_.begin() && result.size() < limit;)
    if (auto& event = (--i)->second.event)
      result.push_back(*event);
  return result;
}

std::optional<config_event> config_contents::unwritten_event(std::uint64_t number) const {
  std::lock_guard guard(lock_);
  auto i = unwritten_.find(number);
  return i == unwritten_.end() ? std::nullopt : i->second.event;
}

} // namespace nacre
