#include "io/name_lookup.hpp"

#include <algorithm>
#include <cstring>
#include <random>
#include <system_error>

#include <netdb.h>

#include "io/start_thread.hpp"

namespace nacre::sdk {

namespace {

using std::chrono::steady_clock;

/// A caller may have given up by then, so the answer is kept for its next attempts.
constexpr std::chrono::seconds slow_from{1};
constexpr std::chrono::seconds slow_answer_lasts{60};

/// @param flags `AI_NUMERICHOST` for an IP address, which needs no name server
name_lookup::result find_addresses(const std::string& host, std::uint16_t port, int flags) {
  addrinfo hints = {};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = flags | AI_NUMERICSERV;
  addrinfo* found = nullptr;
  name_lookup::result x;
  if (int failed = getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &found)) {
    x.problem = gai_strerror(failed);
    return x;
  }
  for (auto* each = found; each; each = each->ai_next) {
    auto& added = x.addresses.emplace_back();
    std::memcpy(&added.bytes, each->ai_addr, each->ai_addrlen);
    added.size = each->ai_addrlen;
  }
  freeaddrinfo(found);
  // Instances get the address of the connection, and programs on 0.0.0.0 don't listen on ::1.
  if (host == "localhost")
    std::stable_partition(x.addresses.begin(), x.addresses.end(),
                          [](auto& each) { return each.family() == AF_INET; });
  return x;
}

/// The operating system sorts addresses, so that all clients would use the same server. Keeps those
/// of the preferred family first, except for one of the other: a firewall may drop a whole family.
void shuffle(std::vector<socket_address>& x) {
  if (x.empty())
    return;
  auto other = std::stable_partition(x.begin(), x.end(), [family = x.front().family()](auto& each) {
    return each.family() == family;
  });
  std::minstd_rand random(std::random_device{}());
  std::shuffle(x.begin(), other, random);
  std::shuffle(other, x.end(), random);
  if (other != x.end())
    std::rotate(x.begin() + 1, other, other + 1);
}

} // namespace

void name_lookup::find(const std::string& host, std::uint16_t port, done done) {
  if (auto known = find_addresses(host, port, AI_NUMERICHOST); !known.addresses.empty())
    return done(known);
  const target key(host, port);
  std::erase_if(all_->slow, [](auto& x) { return x.second.ends < steady_clock::now(); });
  auto [those, is_new] = all_->waiting.try_emplace(key);
  if (is_new)
    start(key);
  auto slow = all_->slow.find(key);
  if (slow == all_->slow.end())
    return those->second.push_back(std::move(done));
  auto kept = slow->second.found;
  shuffle(kept.addresses);
  done(kept);
}

void name_lookup::start(const target& key) {
  auto finish = [all_weak = std::weak_ptr(all_), key,
                 began = steady_clock::now()](const result& x) {
    auto all = all_weak.lock();
    if (!all)
      return;
    all->slow.erase(key);
    if (auto now = steady_clock::now(); now - began >= slow_from && !x.addresses.empty())
      all->slow[key] = {x, now + slow_answer_lasts};
    auto node = all->waiting.extract(key);
    for (auto& each : node.mapped())
      each(x);
  };
  auto look = [posts = posts_, key, finish] {
    auto x = find_addresses(key.first, key.second, 0);
    shuffle(x.addresses);
    posts->post([finish, x] { finish(x); });
  };
  try {
    start_thread("nacre-lookup", look).detach();
  } catch (const std::system_error& failed) {
    posts_->post([finish, x = result{{}, failed.what()}] { finish(x); });
  }
}

} // namespace nacre::sdk
