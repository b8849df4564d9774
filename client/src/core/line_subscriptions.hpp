#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "core/followed_services.hpp"
#include "core/redo.hpp"
#include "messages/naming_messages.hpp"

namespace nacre::sdk {

/// Subscribes to services on one server, and receives their lists.
class line_subscriptions {
public:
  /// @param number increases with each connection
  line_subscriptions(line& line, timers& timers, surroundings& outside, followed_services& all,
                     const naming_requests& requests, std::uint64_t number);
  ~line_subscriptions();
  line_subscriptions(const line_subscriptions&) = delete;
  line_subscriptions& operator=(const line_subscriptions&) = delete;

  /// Subscribes, also if it has done so before, or ends the subscription if nothing follows the
  /// service any more. The answer to both contains the list.
  void send(const service_key& service);

  /// Subscribes again, to find out whether the server still allows it.
  void check(const std::string& service);

  void on_push(const std::string& body);

  std::uint64_t number() const { return number_; }
  const server_info& server() const { return line_.server(); }

  /// Whether the server has confirmed all subscriptions.
  bool is_done() const;

  bool is_subscribed(const std::string& service) const;
  error problem(const std::string& service) const;

private:
  struct item {
    service_key service;
    /// What the last request contained.
    bool is_wanted = false;
    bool is_subscribed = false;
    std::unique_ptr<redo> sending = {};
    /// Since the last success.
    bool is_problem_logged = false;
    timer refresh = {};
  };

  error take(item& x, const answer& got);
  void forget(const std::string& service);

  line& line_;
  timers& timers_;
  surroundings& outside_;
  followed_services& all_;
  const naming_requests& requests_;
  const std::uint64_t number_;
  std::map<std::string, item> items_;
  alive alive_;
};

} // namespace nacre::sdk
