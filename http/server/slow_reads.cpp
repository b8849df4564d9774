#include "http/server/slow_reads.hpp"

#include <utility>

#include <boost/asio/post.hpp>

#include "actors/caf/batch_threads.hpp"

namespace nacre {

slow_reads::slow_reads(std::size_t waiting_max) : waiting_max_(waiting_max) {
  // Don't interrupt the I/O threads, which answer short requests.
  boost::asio::post(thread_, [] { set_batch_work(true); });
}

outcome slow_reads::post(const std::string& address, std::function<void()> read) {
  {
    std::lock_guard guard(lock_);
    if (stopped_)
      return {ec::unavailable, "the node is stopping"};
    auto own = waiting_.find(address);
    if (waiting_count_ == waiting_max_
        || (own != waiting_.end() && own->second.size() == waiting_max_ / 4))
      return {ec::unavailable, "too many slow requests are waiting, try again later"};
    if (own == waiting_.end()) {
      own = waiting_.try_emplace(address).first;
      turns_.push_back(address);
    }
    own->second.push_back(std::move(read));
    ++waiting_count_;
  }
  boost::asio::post(thread_, [this] { run_next(); });
  return {};
}

void slow_reads::run_next() {
  std::function<void()> read;
  {
    std::lock_guard guard(lock_);
    if (stopped_)
      return;
    auto own = waiting_.find(turns_.front());
    turns_.pop_front();
    read = std::move(own->second.front());
    own->second.pop_front();
    --waiting_count_;
    if (own->second.empty())
      waiting_.erase(own);
    else
      turns_.push_back(own->first);
  }
  read();
}

void slow_reads::stop() {
  decltype(waiting_) dropped; // destroyed after the lock is released, because that may post answers
  {
    std::lock_guard guard(lock_);
    stopped_ = true;
    turns_.clear();
    dropped.swap(waiting_);
  }
  thread_.stop();
  thread_.join();
}

} // namespace nacre
