#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "http/server/router.hpp"
#include "tests/kit/simulated_cluster.hpp"

namespace nacre::test {

/// Several clusters in virtual time. Their requests go to the routers of the other site's nodes.
/// Site 0 is called `a`, and its instances are in 10.1.0.0/24; site 1 is `b` with 10.2.0.0/24.
class simulated_sites : public simulated_cluster {
public:
  /// @param sizes the number of nodes of each site
  simulated_sites(std::uint64_t seed, const std::vector<std::size_t>& sizes);
  ~simulated_sites();
  simulated_sites(const simulated_sites&) = delete;
  simulated_sites& operator=(const simulated_sites&) = delete;

  using simulated_cluster::chance;
  using simulated_cluster::note;
  using simulated_cluster::pick;

  static std::string name_of(std::size_t site) { return {static_cast<char>('a' + site)}; }
  static std::string ip_at(std::size_t site, std::size_t number, bool is_outside = false);

  void start_node(std::size_t i) { start(i, members[site_of[i]]); }
  void start_sites();

  /// The settings for following all services of the public namespace.
  followed_site settings_of(std::size_t site) const;

  /// The line between the sites.
  struct line_faults {
    std::int64_t delay_max_ms = 150;
    unsigned loss_percent = 0;
    /// 0 for no limit.
    std::size_t bytes_per_s = 0;
    /// Each request goes to any node of the site, as behind a load balancer.
    bool is_balanced = false;
    /// A node, and the site that it can't reach.
    std::set<std::pair<std::size_t, std::size_t>> cuts{};
    /// No request reaches these sites for the first span, and then all do for the second, in turn.
    std::map<std::size_t, std::pair<std::int64_t, std::int64_t>> flaps_ms{};
  } line;
  /// A follower takes each failed request for a site without services.
  bool hides_failures = false;

  struct response {
    unsigned status = 0;
    std::string text;
  };

  /// Sends a request to a node, and lets time pass until it has answered.
  response ask(std::size_t i, http_method method, const std::string& target);
  /// The same without waiting. If the node crashes, there may be no answer.
  void handle(std::size_t i, http_method method, const std::string& target,
              std::function<void(response)> done);

  /// The sorted IP addresses that callers get.
  std::string listed(std::size_t i, const std::string& service) const;

  /// The nodes of each site, and the site of each node.
  std::vector<std::vector<std::size_t>> members;
  std::vector<std::size_t> site_of;

  /// A node has given another site an answer with status 200. A test may change its body.
  std::function<void(std::size_t node, const std::string& target, std::string& body)> on_answer;
  /// Such an answer has arrived at a node.
  std::function<void(std::size_t node, std::size_t from_site)> on_arrival;
  /// A request for lists has ended, with or without status 200.
  std::function<void(std::size_t node, std::size_t site, std::int64_t asked_ms, bool is_ok)>
    on_poll;
  /// Called whenever all messages have been handled.
  std::function<void()> on_rest;

private:
  class network_of_node;
  class link_to_site;

  void prepare(std::size_t i);
  void send(std::size_t from, std::size_t to, const std::string& target,
            const std::function<void(server_response)>& done);
  bool is_down(std::size_t site);
  server_response end_poll(std::size_t from, std::size_t site, std::int64_t asked_ms,
                           server_response x) const;
  void schedule(std::int64_t after_ms, std::function<void()> what);
  void run_events();

  /// Actors may use the router of a node until they have stopped.
  std::deque<router> all_routers_;
  std::vector<const router*> routers_;
  std::multimap<std::int64_t, std::function<void()>> events_;
};

} // namespace nacre::test
