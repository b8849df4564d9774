#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nacre/naming.hpp>

#include "core/link.hpp"
#include "core/timers.hpp"

namespace nacre::sdk {

class line_publications;

/// What the owner of a registration wants to know.
struct registration_report {
  /// With the address of this process.
  instance current;
  /// Whether a server has an instance of this registration at the moment, maybe an older version.
  bool is_registered = false;
  /// The latest version that a connected server has confirmed, or 0.
  std::uint64_t confirmed = 0;
  /// The latest version that the owner has asked for.
  std::uint64_t wanted = 0;
  /// Why that one is not confirmed, if known.
  error problem;
  /// The registration was removed, and no server has it any more. This is the last report.
  bool is_gone = false;
};

class registration_events {
public:
  virtual ~registration_events() = default;
  virtual void on_report(const registration_report& x) = 0;
};

/// An instance that is registered as long as its owner wants it.
struct publication {
  std::shared_ptr<registration_events> owner;
  instance self;
  /// Counts the updates, starting with 1.
  std::uint64_t version = 1;
  /// No longer wanted. Kept until no server has it.
  bool is_leaving = false;
  /// The version that servers may still list, although its connection was lost.
  std::optional<instance> abandoned = {};
};

/// The instances that this process registers. Each connected server gets a `line_publications`,
/// which keeps the server up to date.
class publications {
public:
  /// @param own_ip of instances without an address. If empty, that of the connection is used.
  publications(surroundings& outside, timers& timers, std::string own_ip)
    : outside_(outside), timers_(timers), own_ip_(std::move(own_ip)) {}

  void add(const service_key& service, std::shared_ptr<registration_events> owner, instance self);
  void update(const service_key& service, const registration_events& owner, instance self);
  /// The owner gets a last report when no server has the instance any more.
  void remove(const service_key& service, const registration_events& owner);
  void remove_all();

  /// Whether there is nothing to register, and nothing left to deregister.
  bool is_empty() const { return services_.empty(); }

  /// How many instances the service with the most has.
  std::size_t most_instances() const;

  /// What a server should have, with addresses. Of several registrations with the same address,
  /// only the first one counts.
  std::vector<publication> wanted(const std::string& service, const std::string& local_ip) const;

  // For `line_publications`.
  void attach(line_publications& line);
  void detach(line_publications& line);
  void report(const std::string& service);
  /// The `abandoned` versions of the instances of a service.
  std::vector<instance> abandoned(const std::string& service) const;
  /// Servers have replaced or removed these versions.
  void forget_abandoned(const std::string& service, const std::vector<instance>& versions);

private:
  struct service {
    service_key key;
    std::vector<publication> instances;
    steady_time last_sent = steady_time::min();
    timer send_later;
    timer expire_abandoned = {};
  };

  publication* find(const service_key& service, const registration_events& owner);
  bool abandon(const line_publications& line, const std::string& service);
  void on_change(const std::string& service);
  void send(const std::string& service);
  registration_report report_of(const std::string& service, const publication& x,
                                bool is_wanted) const;
  bool may_be_registered(const std::string& service, const publication& x) const;
  instance with_address(const publication& x, const std::string& local_ip) const;

  surroundings& outside_;
  timers& timers_;
  const std::string own_ip_;
  std::map<std::string, service> services_;
  std::vector<line_publications*> lines_;
  /// Of the latest connection, so that instances keep their address without one.
  std::string last_local_ip_;
};

} // namespace nacre::sdk
