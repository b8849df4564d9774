#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "actors/bridge/copy_import.hpp"
#include "actors/bridge/moved_instances.hpp"

namespace nacre {

/// Publishes the instances that are registered in nacre in a Nacos cluster. Nacos replicates whole
/// connections with each change, so the instances are spread over many. Part of an actor.
class copy_export {
public:
  /// @param copies an instance that is registered on both sides needs no copy in Nacos
  /// @param moved is shown each changed service
  copy_export(node_context_ptr node, const bridge_link& link, const nacos::copy_mark& mark,
              nacos_requests& requests, request_budget& budget, const copy_import& copies,
              moved_instances& moved);

  /// Compares all services of nacre with what is published, and sends what is due. Call this
  /// regularly.
  void check(steady_time now);

  /// Publishes a service again, in case Nacos has lost it.
  void refresh(const service_ref& service);

  /// Whether Nacos has confirmed a copy with exactly these values.
  bool is_published(const service_ref& service, const instance& x) const;

  /// Instances that are registered in nacre and published by this node.
  std::size_t published() const;
  /// Publications that Nacos has not confirmed yet.
  std::size_t waiting() const;
  /// How long one of the latest changes took until Nacos had confirmed it, or has been waiting.
  milliseconds delay(steady_time now) const;
  /// Why Nacos has not accepted the last publication. Empty if it has.
  const std::string& problem() const { return problem_; }
  struct refusal {
    nacos::json_ptr json;
    /// Nacos' text.
    std::string why;
  };
  /// Instances that Nacos has refused, by service and address. They are not sent again until they
  /// change.
  const std::map<std::string, refusal>& refused() const { return refused_; }

private:
  /// The instances that one connection publishes for one service.
  struct part {
    std::size_t carrier = 0;
    /// By `ip:port:cluster`.
    std::map<std::string, nacos::json_ptr> wanted;
    std::map<std::string, nacos::json_ptr> confirmed;
    /// The maximum number of changed instances in the next request. Lower after Nacos has refused
    /// one, to find out which.
    std::size_t changes_max = SIZE_MAX;
    /// Since when something differs from what Nacos has, in and outside the request under way.
    steady_time sent_since = never;
    steady_time changed_since = never;
    bool is_sending = false;
    bool is_planned = false;
    /// Nacos may lack what it has confirmed.
    bool is_doubted = false;
  };
  struct exported {
    std::uint64_t revision = 0;
    std::uint64_t scan = 0;
    std::deque<part> parts;
    /// Since when an instance is registered on both sides.
    std::map<std::string, steady_time> on_both_sides;
    /// Whether it was uncertain what is registered in Nacos, at the last look.
    bool is_doubtful = false;
    /// When to look at the service again although it has not changed.
    steady_time look_again = never;
    /// Since when other nodes publish it.
    steady_time released = never;
  };
  struct carrier {
    std::unique_ptr<nacos_channel> channel;
    std::size_t first_server;
    std::size_t instances = 0;
  };
  using json_map = std::map<std::string, nacos::json_ptr>;

  bool needs_scan() const;
  void scan(steady_time now);
  void look_at(const service_view& view, exported& x, steady_time now);
  json_map wanted_of(const service_view& view, exported& x, steady_time now);
  void set_wanted(const service_ref& service, exported& x, json_map wanted);
  std::size_t carrier_for(const service_ref& service, const exported& x);
  void on_open(std::size_t carrier);

  void plan(const service_ref& service, std::size_t part, exported& x, steady_time at = never);
  void send(const service_ref& service, std::size_t part, exported& x, steady_time now);
  void on_answer(const service_ref& service, std::size_t part, const json_map& sent,
                 const std::vector<std::string>& changed, const nacos_answer& answer);

  const node_context_ptr node_;
  const nacos::copy_mark& mark_;
  nacos_requests& requests_;
  const std::size_t servers_;
  request_budget& budget_;
  const copy_import& copies_;
  const bridge_duty duty_;
  moved_instances& moved_;
  std::vector<carrier> carriers_;
  std::unordered_map<service_ref, exported, service_ref_hash, service_ref_equal> services_;
  /// Publications to send, by time.
  std::multimap<steady_time, std::pair<service_ref, std::size_t>> agenda_;
  std::map<std::string, refusal> refused_;
  std::string problem_;
  milliseconds last_delay_{0};
  steady_time last_confirmed_ = never;
  std::uint64_t scans_ = 0;
  // The state at the last scan.
  std::uint64_t duty_version_ = 0;
  std::uint64_t directory_version_ = 0;
  /// Some service needs another look even if nothing changes.
  bool has_unsettled_ = false;
  steady_time next_scan_ = never;
  steady_time now_ = never;
};

} // namespace nacre
