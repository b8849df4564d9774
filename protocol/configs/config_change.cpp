#include "protocol/configs/config_change.hpp"

#include <algorithm>
#include <utility>

#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/named_content.hpp"
#include "protocol/configs/rollout_addresses.hpp"
#include "protocol/configs/rollout_refusals.hpp"
#include "protocol/phrases.hpp"

namespace nacre::configs {

namespace {

/// Uploads are removed if their sender has failed.
constexpr std::int64_t upload_term_ms = 60'000;
constexpr std::size_t parts_max = 64;

result failure(result::code what, std::string text) { return {what, std::move(text), {}}; }

void take_details(config_version& version, const config_details& changed,
                  bool keeps_empty = false) {
  for (auto& [name, value] : changed)
    if (value.empty() && !keeps_empty)
      version.details.erase(name);
    else
      version.details[name] = name == "type" && !value.empty() ? known_type(value) : value;
}

/// The place of the version that `x` replaces. Null if there are too many versions.
config_version* version_for(const publish& x, config_entry& entry) {
  if (x.gray.empty())
    return &entry.formal;
  auto known = std::ranges::find_if(entry.grays, [&](auto& gray) { return gray.name == x.gray; });
  if (known == entry.grays.end() && entry.grays.size() >= grays_max)
    return nullptr;
  if (known == entry.grays.end())
    known = entry.grays.insert(known, {x.gray, {}, {}});
  known->clients = x.clients;
  return &known->version;
}

std::uint64_t next_number(config_state& state) { return ++state.last_number; }

config_event removal(config_state& state, const remove& x, std::string gray,
                     const config_version& version, std::int64_t at_ms) {
  config_version after;
  if (gray == rollout_name)
    after.details[rollout_end_detail] = rollout_end::stopped;
  return {next_number(state),
          x.key,
          std::move(gray),
          config_event::kind::removed,
          version,
          std::move(after),
          at_ms,
          x.user,
          x.ip};
}

/// Removes the rollout from `entry`.
/// @param by the key, and who ends it
/// @param how one of `rollout_end`
config_event end_rollout(config_state& state, config_entry& entry, const remove& by,
                         std::string_view how, std::int64_t at_ms) {
  auto event =
    removal(state, by, std::string(rollout_name), entry.gray(rollout_name)->version, at_ms);
  event.after.details[rollout_end_detail] = event.after.details[message_detail] = how;
  std::erase_if(entry.grays, [](auto& x) { return x.name == rollout_name; });
  return event;
}

result missing_part() {
  return failure(result::code::incomplete, "a part of the content is missing, try again");
}

enum class publish_kind : std::uint8_t { plain, copy, with_details };

result run(config_state& state, publish& x, std::int64_t at_ms,
           publish_kind kind = publish_kind::plain) {
  bool is_copy = kind == publish_kind::copy;
  if (!take_upload(state, x))
    return missing_part();
  auto known = state.entries.find(x.key);
  auto next = known == state.entries.end() ? std::make_shared<config_entry>()
                                           : std::make_shared<config_entry>(*known->second);
  bool is_rollout = x.gray == rollout_name;
  if (auto why = is_rollout ? hindrance_to_rollout(x, next.get()) : ""; !why.empty())
    return failure(result::code::conflict, std::string(why));
  bool has_details = kind == publish_kind::with_details;
  bool ends_rollout = has_details && x.details.erase(rollout_end_detail) > 0;
  bool has_new_details = has_details && changes_details(x, next.get());
  auto* version = version_for(x, *next);
  if (!version)
    return failure(result::code::invalid, "a configuration can have at most "
                                            + std::to_string(grays_max) + " gray versions");
  bool exists = static_cast<bool>(*version);
  if (x.only_if == publish::condition::is_new && exists)
    return failure(result::code::conflict, "the configuration exists");
  if (x.only_if == publish::condition::same_md5 && exists && version->md5 != x.expected_md5)
    return failure(result::code::conflict, phrases::cas_failed);
  auto before = *version;
  auto md5 = hex_md5(x.content);
  bool has_new_content = !exists || md5 != before.md5 || x.encrypted_key != before.encrypted_key;
  bool is_news = has_new_content || has_new_details;
  // A message belongs to the publish that has created the version.
  if (is_news)
    version->details.erase(message_detail);
  else if (!is_copy)
    x.details.erase(message_detail);
  if (is_copy || is_rollout)
    version->details = std::move(x.details);
  else
    take_details(*version, x.details, has_details && !x.gray.empty());
  version->user = x.user;
  version->ip = x.ip;
  version->modified_ms = at_ms;
  std::vector<config_event> events;
  if ((has_new_content || ends_rollout) && x.gray.empty() && next->gray(rollout_name) != nullptr)
    events.push_back(
      end_rollout(state, *next, {x.key, {}, x.user, x.ip}, rollout_end::replaced, at_ms));
  if (is_news) {
    version->number = next_number(state);
    version->md5 = std::move(md5);
    version->bytes = x.content.size();
    version->encrypted_key = x.encrypted_key;
  }
  if (next->id == 0) {
    next->key = x.key;
    next->id = version->number;
    next->created_ms = at_ms;
  }
  effect out{x.key, next, std::move(events),
             std::make_shared<const std::string>(std::move(x.content)), version->number};
  if (is_news) {
    auto what = exists ? config_event::kind::updated : config_event::kind::created;
    out.events.push_back({version->number, x.key, x.gray, what, exists ? before : config_version(),
                          *version, at_ms, x.user, x.ip});
  }
  state.entries[x.key] = std::move(next);
  return {result::code::done, {}, std::move(out)};
}

result run(config_state& state, const remove& x, std::int64_t at_ms) {
  auto known = state.entries.find(x.key);
  if (known == state.entries.end())
    return {}; // like Nacos: removing an unknown configuration succeeds
  auto next = std::make_shared<config_entry>(*known->second);
  effect out{x.key, nullptr, {}, nullptr};
  // Without the formal version, nobody would know about the gray ones.
  if (x.gray.empty() && next->formal)
    out.events.push_back(removal(state, x, {}, std::exchange(next->formal, {}), at_ms));
  std::erase_if(next->grays, [&](auto& gray) {
    if (!x.gray.empty() && gray.name != x.gray)
      return false;
    out.events.push_back(removal(state, x, gray.name, gray.version, at_ms));
    return true;
  });
  if (out.events.empty())
    return {};
  if (next->formal || !next->grays.empty())
    state.entries[x.key] = out.now = std::move(next);
  else
    state.entries.erase(known);
  return {result::code::done, {}, std::move(out)};
}

result run(config_state& state, add_part& x, std::int64_t at_ms) {
  std::erase_if(state.uploads, [&](auto& known) {
    return known.first != x.upload && known.second.at_ms < at_ms - upload_term_ms;
  });
  if (!state.uploads.contains(x.upload) && state.uploads.size() >= uploads_max)
    return failure(result::code::incomplete, "too many long contents are being published");
  auto& upload = state.uploads[x.upload];
  if (upload.parts.size() >= parts_max)
    return failure(result::code::incomplete, "the content has too many parts");
  upload.parts[x.number] = std::move(x.bytes);
  upload.at_ms = at_ms;
  return {};
}

result run(config_state& state, const set_capacity& x, std::int64_t) {
  auto& known = state.capacities[x.of];
  if (known.id == 0)
    known.id = state.capacities.size();
  auto take = [](std::uint64_t& value, std::uint64_t next) { value = next != 0 ? next : value; };
  take(known.quota, x.limits.quota);
  take(known.bytes_max, x.limits.bytes_max);
  take(known.aggregates_max, x.limits.aggregates_max);
  take(known.aggregate_bytes_max, x.limits.aggregate_bytes_max);
  return {result::code::done, {}, capacity_effect{x.of, known}};
}

result run(config_state& state, const set_details& x, std::int64_t) {
  auto known = state.entries.find(x.key);
  if (known == state.entries.end() || !known->second->formal)
    return failure(result::code::invalid, "the configuration does not exist");
  auto next = std::make_shared<config_entry>(*known->second);
  take_details(next->formal, x.details);
  if (next->formal.details == known->second->formal.details)
    return {};
  known->second = next;
  return {result::code::done, {}, effect{x.key, std::move(next), {}, nullptr}};
}

// --- steps of rollouts ---

/// A copy of the configuration. Null unless this rollout is open.
std::shared_ptr<config_entry> with_rollout(const config_state& state, const config_key& key,
                                           std::uint64_t id) {
  const auto* entry = state.find(key);
  return entry && entry->rollout(id) ? std::make_shared<config_entry>(*entry) : nullptr;
}

result no_rollout(std::uint64_t id) { return failure(result::code::conflict, not_open_text(id)); }

result run(config_state& state, const widen_rollout& x, std::int64_t) {
  auto next = with_rollout(state, x.key, x.id);
  if (!next)
    return no_rollout(x.id);
  auto& clients = std::ranges::find(next->grays, rollout_name, &gray_version::name)->clients;
  auto all = read_addresses(clients + ',' + x.addresses);
  bool is_for_all = all.contains(all_addresses);
  if (!is_for_all && all.size() > rollout_addresses_max)
    return failure(result::code::invalid, "a rollout can have at most "
                                            + std::to_string(rollout_addresses_max)
                                            + " addresses, or * for all");
  auto widened = is_for_all ? std::string(all_addresses) : address_list(all);
  if (widened == clients)
    return {};
  clients = std::move(widened);
  state.entries[x.key] = next;
  return {result::code::done, {}, effect{x.key, std::move(next), {}, nullptr}};
}

result run(config_state& state, finish_rollout& x, std::int64_t at_ms) {
  bool is_complete = take_upload(state, x);
  auto next = with_rollout(state, x.key, x.id);
  if (!next)
    return no_rollout(x.id);
  auto version = next->rollout(x.id)->version;
  if (!is_complete || !is_content_of(version, x.content))
    return missing_part();
  auto ended = end_rollout(state, *next, {x.key, {}, x.user, x.ip}, rollout_end::finished, at_ms);
  state.entries[x.key] = std::move(next);
  x.encrypted_key = std::move(version.encrypted_key);
  x.details = std::move(version.details);
  x.user = std::move(version.user);
  x.ip = std::move(version.ip);
  auto published = run(state, static_cast<publish&>(x), at_ms);
  auto& events = std::get<effect>(published.effect).events;
  events.insert(events.begin(), std::move(ended));
  return published;
}

result run(config_state& state, const stop_rollout& x, std::int64_t at_ms) {
  auto next = with_rollout(state, x.key, x.id);
  if (!next)
    return no_rollout(x.id);
  auto ended = end_rollout(state, *next, {x.key, {}, x.user, x.ip}, rollout_end::stopped, at_ms);
  if (!x.reason.empty())
    ended.after.details[message_detail] = x.reason;
  state.entries[x.key] = next;
  return {result::code::done, {}, effect{x.key, std::move(next), {std::move(ended)}, nullptr}};
}

} // namespace

bool is_about_rollout(const change& x) {
  if (const auto* version = std::get_if<publish>(&x))
    return version->gray == rollout_name;
  return std::holds_alternative<widen_rollout>(x) || std::holds_alternative<finish_rollout>(x)
         || std::holds_alternative<stop_rollout>(x);
}

const config_key* changed_key(const change& x) {
  return std::visit(
    [](auto& what) -> const config_key* {
      if constexpr (requires { what.key; })
        return &what.key;
      else
        return nullptr;
    },
    x);
}

bool take_upload(config_state& state, publish& x) {
  if (x.upload == 0)
    return true;
  auto sent = state.uploads.find(x.upload);
  if (sent == state.uploads.end() || sent->second.parts.size() != x.parts)
    return false;
  for (auto& [number, bytes] : sent->second.parts)
    x.content += bytes;
  state.uploads.erase(sent);
  x.upload = 0;
  return true;
}

result apply(config_state& state, change x, std::int64_t at_ms) {
  return std::visit([&](auto& what) { return run(state, what, at_ms); }, x);
}

result apply_copy(config_state& state, publish x, std::int64_t at_ms) {
  return run(state, x, at_ms, publish_kind::copy);
}

result apply_with_details(config_state& state, change x, std::int64_t at_ms) {
  auto* version = std::get_if<publish>(&x);
  return version ? run(state, *version, at_ms, publish_kind::with_details)
                 : apply(state, std::move(x), at_ms);
}

bool changes_details(const publish& x, const config_entry* entry, bool counts_defaults) {
  const auto* gray = entry ? entry->gray(x.gray) : nullptr;
  if (!entry || (!gray && !x.gray.empty()))
    return false;
  const auto& known = gray ? gray->version : entry->formal;
  return (gray && gray->clients != x.clients) || std::ranges::any_of(x.details, [&](auto& given) {
           auto& [name, value] = given;
           if (name == "type")
             return known_type(value) != known.type()
                    && (counts_defaults || known_type(value) != "text");
           bool is_detail = name == rule_detail || name == priority_detail
                            || std::ranges::contains(detail_names, name);
           return is_detail && value != known.detail(name) && (counts_defaults || !value.empty());
         });
}

} // namespace nacre::configs
