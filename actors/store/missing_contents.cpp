#include "actors/store/missing_contents.hpp"

#include <algorithm>
#include <utility>

#include "actors/store/config_archive.hpp"
#include "actors/store/sealed_row.hpp"
#include "actors/store/store_rules.hpp"

namespace nacre {

namespace {

/// Heartbeats and votes use the same links as the answers.
constexpr std::uint64_t fetched_bytes_max = 1024 * 1024;
/// Limits the memory while the disk is slow or full.
constexpr std::uint64_t writing_bytes_max = 8 * 1024 * 1024;
/// Each unavailable content delays the next retry, so that many of them cause little load.
constexpr milliseconds retry_delay_of_one{10};

config_gap rows_of_content(std::uint64_t number) {
  return {config_archive::end_of(number - 1), number};
}

} // namespace

bool missing_contents::add(const named_content& x) {
  if (!all_.emplace(x.number, x).second)
    return false;
  waiting_.insert(x.number);
  return true;
}

bool missing_contents::remove(std::uint64_t number) {
  auto known = all_.find(number);
  if (known == all_.end())
    return false;
  if (writing_.erase(number) > 0)
    writing_bytes_ -= known->second.version().bytes;
  for (auto* stage : {&unavailable_, &preferred_, &waiting_})
    stage->erase(number);
  fetches_.erase(number);
  all_.erase(known);
  return true;
}

bool missing_contents::prefer(std::uint64_t number) {
  if (waiting_.erase(number) > 0)
    preferred_.insert(number);
  return all_.contains(number);
}

std::vector<std::string> missing_contents::names(std::size_t count_max) const {
  std::vector<std::string> result;
  for (auto x = all_.begin(); x != all_.end() && result.size() < count_max; ++x)
    result.push_back(x->second.text());
  return result;
}

// --- requests ---

std::vector<missing_contents::request>
missing_contents::requests(const std::vector<raft::member_id>& sources, steady_time now,
                           const loss_test& is_lost) {
  follow_sources(sources, now);
  end_silent_requests(now, is_lost);
  std::vector<request> out;
  for (auto next = fetches_.begin(); next != fetches_.end();)
    if (auto& [number, x] = *next++; x.source == raft::nobody)
      ask(number, sources, now, out);
  while (!(preferred_.empty() && waiting_.empty()) && has_room()) {
    auto& stage = preferred_.empty() ? waiting_ : preferred_;
    auto number = stage.extract(stage.begin()).value();
    fetches_.emplace(number, fetch{rows_of_content(number)});
    ask(number, sources, now, out);
  }
  return out;
}

void missing_contents::follow_sources(const std::vector<raft::member_id>& sources,
                                      steady_time now) {
  std::erase_if(sources_, [&](auto& x) { return !std::ranges::contains(sources, x.first); });
  bool has_new = false;
  for (auto id : sources)
    has_new |= sources_.try_emplace(id).second;
  bool is_idle = fetches_.empty() && preferred_.empty() && waiting_.empty();
  if (unavailable_.empty() || !(has_new || (is_idle && now >= retry_at_)))
    return;
  for (auto number : unavailable_)
    if (!fetches_.contains(number) && !preferred_.contains(number))
      waiting_.insert(number);
  if (has_new)
    unavailable_.clear();
  for (auto& [id, x] : sources_)
    x.silences = 0;
}

/// A member that still sends answers is only slow. Asking again would make its link slower.
void missing_contents::end_silent_requests(steady_time now, const loss_test& is_lost) {
  for (auto& [number, x] : fetches_) {
    if (x.source == raft::nobody)
      continue;
    auto known = sources_.find(x.source);
    if (known != sources_.end()) {
      auto& member = known->second;
      if (now - std::max(x.asked, member.answered) < answer_patience || !is_lost(x.source, x.asked))
        continue;
      if (now - member.last_silence >= answer_patience)
        member = {member.answered, member.silences + 1, now};
    }
    note_path(store_path::source_silent);
    ++x.failures[std::exchange(x.source, raft::nobody)];
  }
}

bool missing_contents::has_room() const {
  std::uint64_t bytes = 0;
  for (auto& [number, x] : fetches_)
    bytes += all_.at(number).version().bytes;
  return fetches_.size() < fetches_max_ && bytes < fetched_bytes_max
         && writing_bytes_ < writing_bytes_max;
}

void missing_contents::ask(std::uint64_t number, const std::vector<raft::member_id>& sources,
                           steady_time now, std::vector<request>& out) {
  auto& x = fetches_.at(number);
  std::pair best(silences_max, false);
  for (auto id : sources) {
    auto silences = sources_.at(id).silences;
    std::pair rank(x.failures[id], silences > 0);
    if (rank < best && silences < silences_max) {
      best = rank;
      x.source = id;
    }
  }
  if (x.source == raft::nobody) {
    fetches_.erase(number);
    note_path(store_path::content_unavailable);
    unavailable_.insert(number);
    retry_at_ =
      now + retry_interval + retry_delay_of_one * static_cast<std::int64_t>(unavailable_.size());
    return;
  }
  x.asked = now;
  out.push_back({x.source, x.rows});
}

// --- answers ---

std::optional<configs::effect>
missing_contents::receive(raft::member_id from, const store_config_answer& x, steady_time now) {
  if (auto known = sources_.find(from); known != sources_.end())
    known->second = {now};
  auto number = x.gap.until;
  auto found = fetches_.find(number);
  if (found == fetches_.end() || found->second.rows != x.gap)
    return std::nullopt;
  auto& fetched = found->second;
  auto& content = all_.at(number);
  auto& version = content.version();
  for (auto& row : x.rows) {
    bool is_next_part =
      row.place == fetched.rows.after + 1 && row.place < config_archive::end_of(number);
    if (!is_next_part || row.bytes.size() < seal_bytes)
      break;
    fetched.received.append(row.bytes, 0, row.bytes.size() - seal_bytes);
    fetched.rows.after = row.place;
  }
  bool has_advanced = fetched.rows != x.gap;
  if (has_advanced && fetched.received.size() < version.bytes) {
    note_path(store_path::content_in_several_answers);
    fetched.source = raft::nobody;
    fetched.failures.erase(from);
    return std::nullopt;
  }
  if (!has_advanced
      || (holds(store_rule::verify_received) && !is_content_of(version, fetched.received))) {
    note_path(store_path::content_rejected);
    fetched.failures[from] = silences_max;
    fetched = {.rows = rows_of_content(number), .failures = std::move(fetched.failures)};
    return std::nullopt;
  }
  note_path(store_path::content_fetched);
  auto text = std::make_shared<const std::string>(std::move(fetched.received));
  fetches_.erase(found);
  unavailable_.erase(number);
  writing_.insert(number);
  writing_bytes_ += version.bytes;
  return configs::effect{content.entry->key, content.entry, {}, std::move(text), number};
}

} // namespace nacre
