#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "nacos1/http_naming.hpp"

namespace nacre::sdk {

/// Reads lists of instances, and reads those of subscribed services again and again. Notices over
/// UDP only make that happen earlier, because they get lost and anybody can send them.
class http_lists {
public:
  using done = std::function<void(answer)>;
  using push = std::function<void(const char* type, const std::string& body)>;

  /// @param address of the server, for errors
  http_lists(http_server& server, std::string address, push push)
    : server_(server), address_(std::move(address)), push_(std::move(push)) {}

  void query(const http_service& service, steady_time deadline, done done);

  /// Starts or ends a subscription. Both answers contain the list.
  void subscribe(const http_service& service, bool on, steady_time deadline, done done);

  /// The server says that a service has changed. @param service maybe without its group
  void on_notice(const std::string& service);

private:
  struct item {
    http_service service;
    steady_time last_poll;
    /// Since the last poll has started.
    bool has_notice = false;
    std::shared_ptr<void> next_poll = {};
  };

  /// @param use receives the response, and the list in the format of a push
  /// @param is_subscribed whether the server should send changes
  void read(const http_service& service, bool is_subscribed, steady_time deadline,
            std::function<void(const result<http_response>&, std::string)> use);
  std::string to_push(const service_key& service, std::int64_t number,
                      const http_response& x) const;
  void plan_poll(const std::string& name, const result<http_response>& last);
  milliseconds interval_after(const result<http_response>& x) const;
  void poll(const std::string& name);

  http_server& server_;
  const std::string address_;
  const push push_;
  std::map<std::string, item> items_;
  /// The number of the last call. Used instead of `lastRefTime`, which some lists lack.
  std::int64_t last_number_ = 0;
  bool gets_notices_ = false;
};

} // namespace nacre::sdk
