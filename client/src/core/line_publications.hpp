#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/publications.hpp"
#include "core/redo.hpp"
#include "messages/naming_messages.hpp"

namespace nacre::sdk {

/// Registers the instances of this process with one server. A server keeps one publication for each
/// connection and service, so several instances are sent as one batch.
class line_publications {
public:
  /// @param lane servers without batches get one instance of each service for each connection:
  /// this is the number of the connection, from 0
  line_publications(line& line, timers& timers, surroundings& outside, publications& all,
                    const naming_requests& requests, std::size_t lane);
  ~line_publications();
  line_publications(const line_publications&) = delete;
  line_publications& operator=(const line_publications&) = delete;

  /// Sends the instances of a service if the server does not have the latest version.
  void send(const service_key& service);

  /// Sends the instances of a service again. They count as unconfirmed until the server accepts
  /// them.
  void check(const std::string& service);

  bool is_done() const;

  const std::string& local_ip() const { return line_.server().local_ip; }

  bool keeps_instances() const { return line_.server().keeps_instances; }

  /// The instance of this owner that the server has, or may have. Null if there is none.
  const publication* may_have(const std::string& service, const registration_events& owner) const;

  /// The version that the server has confirmed, or 0.
  std::uint64_t confirmed(const std::string& service, const registration_events& owner) const;

  /// Why the server has not accepted the instance of this owner.
  error problem(const std::string& service, const registration_events& owner) const;

private:
  /// An instance that the server finds invalid. It is left out, so that the others are accepted.
  struct refusal {
    publication what;
    error why;
    /// The next request tries it again.
    bool is_due = false;
  };

  /// The publications to send in the next request.
  struct batch {
    std::vector<publication> all;
    /// Those that the server doesn't have in this version.
    std::vector<publication> changed;
    /// Instances that earlier connections have registered. The request replaces them too.
    std::vector<instance> abandoned;
  };

  struct item {
    service_key service;
    batch sent = {};
    std::vector<publication> confirmed = {};
    /// Requests to deregister contain an instance.
    instance last = {};
    std::unique_ptr<redo> sending = {};
    /// Since the last success.
    bool is_problem_logged = false;
    std::vector<refusal> refused = {};
    /// After a refusal, to find out which instance is invalid.
    bool changes_singly = false;
    retry_delay refused_delay = delay_after_refusal;
    timer try_refused = {};
    /// The server may have dropped the instances in `confirmed`.
    bool is_doubted = false;
  };

  std::vector<publication> wanted(const std::string& service) const;
  std::vector<instance> abandoned(const std::string& service) const;
  batch next_batch(const item& x) const;
  request make(item& x);
  void take_refusal(item& x, const error& why);
  error take(item& x, const answer& got);
  void forget(const std::string& service);

  line& line_;
  timers& timers_;
  surroundings& outside_;
  publications& all_;
  const naming_requests& requests_;
  const std::size_t lane_;
  std::map<std::string, item> items_;
  alive alive_;
};

} // namespace nacre::sdk
