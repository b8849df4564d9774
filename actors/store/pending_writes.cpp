#include "actors/store/pending_writes.hpp"

#include <iterator>

namespace nacre {

namespace {

/// Limits the memory of a node that has no leader.
constexpr std::size_t writes_max = 10'000;
constexpr std::size_t bytes_max = 64 * 1024 * 1024;

/// If a request isn't committed after this time, it may have been lost on the way to the leader.
constexpr milliseconds doubt_after{300};

} // namespace

bool pending_writes::is_full() const { return writes_.size() >= writes_max || bytes_ >= bytes_max; }

replicated::request pending_writes::next_request() const {
  replicated::request x;
  x.session = session_;
  x.number = last_number_ + 1;
  x.answered_below = writes_.empty() ? x.number : writes_.begin()->first;
  return x;
}

void pending_writes::add(std::string request, ticket_ptr answer, steady_time until,
                         bool names_versions) {
  bytes_ += request.size();
  writes_.emplace(++last_number_,
                  write{std::move(answer), until, std::move(request), names_versions});
}

bool pending_writes::names_versions(const replicated::request& x) const {
  auto known = x.session == session_ ? writes_.find(x.number) : writes_.end();
  return known != writes_.end() && known->second.names_versions;
}

std::vector<std::string> pending_writes::take_new(steady_time now, std::uint64_t term) {
  std::vector<std::string> requests;
  for (auto next = writes_.upper_bound(last_sent_); next != writes_.end(); ++next) {
    auto& x = next->second;
    if (x.until <= now) // after a pause, it may not have expired yet
      continue;
    requests.push_back(x.request);
    x.sent = now;
    x.sent_in_term = term;
    last_sent_ = next->first;
  }
  return requests;
}

std::vector<std::string> pending_writes::take_unconfirmed(steady_time now, std::uint64_t term,
                                                          const loss_test& is_lost) {
  std::vector<std::string> requests;
  for (auto next = writes_.begin(); next != writes_.upper_bound(last_sent_); ++next) {
    auto& x = next->second;
    if (x.sent_in_term == term && (now - x.sent < doubt_after || !is_lost(x.request, x.sent)))
      continue;
    requests.push_back(x.request);
    x.sent = now;
    x.sent_in_term = term;
  }
  return requests;
}

ticket_ptr pending_writes::take_committed(const replicated::request& x) {
  auto known = x.session == session_ ? writes_.find(x.number) : writes_.end();
  if (known == writes_.end())
    return nullptr;
  auto answer = std::move(known->second.answer);
  bytes_ -= known->second.request.size();
  writes_.erase(known);
  return answer;
}

std::vector<pending_writes::expired> pending_writes::take_expired(steady_time now) {
  std::vector<expired> answers;
  std::erase_if(writes_, [&](auto& x) {
    if (x.second.until > now)
      return false;
    bytes_ -= x.second.request.size();
    answers.push_back({std::move(x.second.answer), x.second.sent != never});
    return true;
  });
  return answers;
}

} // namespace nacre
