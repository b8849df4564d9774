#include "actors/tables/caller_table.hpp"

#include <algorithm>

#include "containers/keyed_hash.hpp"
#include "protocol/access/read_rights.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Keeps the earlier name if this request has none.
void set_caller_name(std::string& name, std::string_view text) {
  constexpr std::size_t name_bytes_max = 64;
  if (text.empty())
    return;
  name = shortened(text, name_bytes_max);
  make_valid_utf8(name);
}

} // namespace

// --- one caller ---

bool caller_record::note(const seen_login& login, const access_request* lacking,
                         const name_source& names) {
  bool has_login =
    facts && facts->login == login.state && (!login.user || facts->user.describe(*login.user));
  if (!has_login) {
    auto next = facts ? *facts : caller_facts();
    auto told = names();
    set_caller_name(next.address, told.address);
    set_caller_name(next.app, told.app);
    set_caller_name(next.version, told.version);
    next.login = login.state;
    next.user = login.user ? login_facts::of(*login.user) : login_facts();
    facts = std::make_shared<const caller_facts>(std::move(next));
  }
  return (lacking && note_need(*lacking)) || !has_login;
}

bool caller_record::note_need(const access_request& x) {
  last_need = last;
  if (!facts || facts->needs.covers(x))
    return false;
  auto next = *facts;
  next.needs.add(x);
  facts = std::make_shared<const caller_facts>(std::move(next));
  return true;
}

std::size_t caller_record::bytes() const {
  constexpr std::size_t bytes_of_row = 160; // with its place in the list and the index
  auto& x = *facts;
  auto sum = bytes_of_row + sizeof x + x.address.size() + x.app.size() + x.version.size()
             + x.user.identity.size() + x.user.password_mark.size()
             + (x.needs.all().capacity() - x.needs.all().size()) * sizeof(caller_need);
  for (auto& need : x.needs.all())
    sum += need.bytes();
  return sum;
}

// --- an open connection ---

void connected_caller::note(const seen_login& login, const access_request* lacking,
                            const name_source& names, steady_time now) {
  std::lock_guard guard(lock_);
  record_.last = now;
  record_.note(login, lacking, names);
}

void connected_caller::note_need(const access_request& x) {
  std::lock_guard guard(lock_);
  record_.note_need(x);
}

caller_record connected_caller::get() const {
  std::lock_guard guard(lock_);
  return record_;
}

void connected_caller::clear() {
  std::lock_guard guard(lock_);
  record_ = {};
}

// --- the others ---

std::uint64_t caller_table::key_of(std::string_view address, const seen_login& login) {
  auto key = login.user ? keyed_hash({address, login.user->identity()}) : keyed_hash(address);
  return key + static_cast<std::uint64_t>(login.state);
}

void caller_table::set_recording(bool x, steady_time now) {
  std::lock_guard guard(lock_);
  if (x != is_recording())
    complete_since_ = x ? now : never;
}

void caller_table::note(std::uint64_t key, const seen_login& login, const access_request* lacking,
                        const name_source& names, steady_time until) {
  std::lock_guard guard(lock_);
  auto& x = renew(key);
  x.record.last = std::max(x.record.last, until);
  if (x.record.note(login, lacking, names))
    make_room_for(x);
}

void caller_table::note_request(std::uint64_t key, const access_table& access,
                                const access_request& x, bool any_suffices) {
  std::unique_lock guard(lock_);
  auto i = by_key_.find(key);
  auto facts = i == by_key_.end() ? nullptr : i->second->record.facts;
  guard.unlock(); // a user may have many permissions
  const auto* user = facts ? facts->user.user_in(access) : nullptr;
  if (!facts || is_allowed(user, x)
      || (any_suffices && user && read_rights(*user).has_permission_in(x.namespace_id)))
    return;
  guard.lock();
  if (i = by_key_.find(key); i != by_key_.end() && i->second->record.note_need(x))
    make_room_for(*i->second);
}

void caller_table::adopt(connected_caller& x, std::string_view connection_id, steady_time now) {
  auto record = x.get();
  if (!record.facts)
    return;
  record.last = record.last_need = now; // its subscriptions have lasted until now
  {
    std::lock_guard guard(lock_);
    auto& added = renew(keyed_hash({"", connection_id})); // no address is empty
    added.record = std::move(record);
    if (x.is_earlier)
      leave_out(added.record);
    make_room_for(added);
  }
  x.clear(); // last, so that a report finds it in at least one place
}

void caller_table::doubt(const std::set<std::string>& users) {
  std::lock_guard guard(lock_);
  for (auto& x : rows_)
    if (users.contains(x.record.facts->user.identity))
      leave_out(x.record);
}

std::vector<caller_record> caller_table::all(steady_time since) const {
  std::vector<caller_record> found;
  std::lock_guard guard(lock_);
  for (auto& x : rows_)
    if (x.record.last >= since)
      found.push_back(x.record);
  return found;
}

caller_table::row& caller_table::renew(std::uint64_t key) {
  auto [i, is_new] = by_key_.try_emplace(key);
  if (is_new)
    i->second = rows_.insert(rows_.end(), row{key, {}});
  else
    rows_.splice(rows_.end(), rows_, i->second);
  return *i->second;
}

void caller_table::leave_out(const caller_record& x) {
  if (is_recording())
    complete_since_ = std::max(complete_since(), x.last + milliseconds(1));
}

void caller_table::make_room_for(row& x) {
  bytes_ -= x.bytes;
  x.bytes = x.record.bytes();
  bytes_ += x.bytes;
  while (rows_.size() > callers_max || bytes_ > bytes_max) {
    auto& oldest = rows_.front();
    leave_out(oldest.record);
    bytes_ -= oldest.bytes;
    by_key_.erase(oldest.key);
    rows_.pop_front();
  }
}

} // namespace nacre
