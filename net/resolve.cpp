#include "net/resolve.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace nacre {

namespace {

constexpr std::chrono::milliseconds lookup_poll_max{50};
constexpr std::size_t lookups_max = 256;

using host_lookup = std::shared_future<resolved_host>;

bool has_ended(const host_lookup& x) {
  return x.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

host_lookup ended_with(resolved_host x) {
  std::promise<resolved_host> result;
  result.set_value(std::move(x));
  return result.get_future();
}

resolved_host ask_name_server(const std::string& host) {
  boost::asio::io_context io;
  boost::system::error_code failed;
  resolved_host result;
  for (const auto& x : boost::asio::ip::tcp::resolver(io).resolve(host, "0", {}, failed))
    result.addresses.push_back(x.endpoint().address());
  if (failed && host.size() > 1 && host.ends_with('.')) // names in /etc/hosts have no final dot
    return ask_name_server(host.substr(0, host.size() - 1));
  result.problem = failed ? failed.message() : "";
  return result;
}

host_lookup start_lookup(const std::string& host) try {
  boost::system::error_code is_name;
  if (auto address = boost::asio::ip::make_address(host, is_name); !is_name)
    return ended_with({{address}});
  if (host.empty())
    return ended_with({{}, make_error_code(boost::asio::error::host_not_found).message()});
  static std::mutex lock;
  static std::map<std::string, host_lookup> running;
  std::lock_guard guard(lock);
  std::erase_if(running, [](auto& x) { return has_ended(x.second); });
  if (auto i = running.find(host); i != running.end())
    return i->second;
  if (running.size() >= lookups_max)
    return ended_with({{}, "Too many lookups"});
  std::packaged_task task([host] { return ask_name_server(host); });
  auto result = task.get_future().share();
  std::thread(std::move(task)).detach();
  return running[host] = result;
} catch (const std::system_error& no_thread) {
  return ended_with({{}, no_thread.code().message()});
}

/// Polls, because the `io_context` may be gone when the lookup ends.
void await_lookup(boost::asio::steady_timer& timer, const host_lookup& lookup,
                  std::chrono::milliseconds pause, std::function<void(const resolved_host&)> done) {
  timer.expires_after(pause);
  timer.async_wait([&timer, lookup, pause, done = std::move(done)](auto cancelled) {
    if (cancelled || timer.expiry() == boost::asio::steady_timer::time_point())
      return;
    auto next = std::min(pause * 2 + std::chrono::milliseconds(1), lookup_poll_max);
    has_ended(lookup) ? done(lookup.get()) : await_lookup(timer, lookup, next, done);
  });
}

} // namespace

void resolve(boost::asio::steady_timer& timer, const std::string& host,
             std::function<void(const resolved_host&)> done) {
  await_lookup(timer, start_lookup(host), {}, std::move(done));
}

} // namespace nacre
