#include "actors/store/content_check.hpp"

#include "actors/store/store_rules.hpp"

namespace nacre {

namespace {

/// Limits the share of a core and of the disk that a slow pass takes.
constexpr std::uint64_t checked_bytes_per_s = 1024 * 1024;
/// The cost of one lookup, counted as bytes read.
constexpr std::uint64_t lookup_bytes = 4096;
/// Writes wait for a step.
constexpr std::uint64_t step_bytes = 512 * 1024;

} // namespace

void content_check::restart(const config_state& state) {
  is_fast_ = !state.entries.empty() && holds(store_rule::find_missing);
  reached_.reset();
  under_way_.reset();
  due_ = never;
}

std::optional<verify_contents> content_check::next(const config_state& state,
                                                   const config_contents& memory, steady_time now) {
  if (under_way_)
    return std::nullopt;
  verify_contents step{steps_ + 1, {}, !is_fast_};
  if (!is_fast_ && !suspects_.empty())
    take_suspects(state, step);
  else if (is_fast_ || (now >= due_ && holds(store_rule::check_regularly)))
    continue_pass(state, step, now);
  std::erase_if(step.contents, [&](auto& x) { return memory.has_unwritten(x.number); });
  if (step.contents.empty() && !is_fast_)
    return std::nullopt;
  ++steps_;
  return under_way_ = std::move(step);
}

void content_check::take_suspects(const config_state& state, verify_contents& step) {
  for (auto& [key, entry] : state.entries)
    if (!entry->grays.empty() || suspects_.contains(entry->formal.number))
      for (auto& x : contents_named_by(entry))
        if (suspects_.contains(x.number))
          step.contents.push_back(std::move(x));
  suspects_.clear();
}

void content_check::continue_pass(const config_state& state, verify_contents& step,
                                  steady_time now) {
  auto next = reached_ ? state.entries.upper_bound(*reached_) : state.entries.begin();
  std::uint64_t bytes = 0;
  for (std::size_t count = 0; next != state.entries.end() && count < sizes_.checked_max
                              && (is_fast_ || bytes < step_bytes);
       ++next, ++count) {
    for (auto& x : contents_named_by(next->second)) {
      bytes += x.version().bytes + lookup_bytes;
      step.contents.push_back(std::move(x));
    }
    reached_ = next->first;
  }
  bool is_over = next == state.entries.end();
  if (is_over)
    reached_.reset();
  if (!is_fast_)
    due_ = now + milliseconds(bytes * 1'000 / checked_bytes_per_s)
           + (is_over ? sizes_.check_pause : milliseconds(0));
}

bool content_check::finish(const contents_verified& result) {
  if (!under_way_ || under_way_->step != result.step)
    return false;
  under_way_.reset();
  is_fast_ = is_fast_ && reached_;
  return true;
}

} // namespace nacre
