#pragma once

#include <doctest/doctest.h>

#include <optional>
#include <string>

#include "protocol/bridge/bridge_overrides.hpp"
#include "tests/kit/linked_site.hpp"

namespace nacre::test {

/// An application that is deployed again and again, on either side, with the same address and a new
/// weight. It may drain itself before it stops. Checks B10 and B11 of actors/bridge/README.md.
class redeployed_application {
public:
  /// @param has_operator an operator changes the instance once, while it runs in Nacos
  redeployed_application(linked_site& site, std::string ip, bool has_operator, bool has_faults)
    : site_(site), ip_(std::move(ip)), has_operator_(has_operator), has_faults_(has_faults) {}

  /// Call this regularly.
  void step() {
    if ((here_ && !site_.up(here_->at)) || (there_ && !site_.nacos->is_up(*there_)))
      join(here_.has_value());
    if (site_.now_ms() >= next_ms_ && !(is_final_ && is_online_))
      change();
    for (std::size_t i = 0; i < site_.nodes.size(); ++i)
      if (site_.ready(i))
        check(i);
  }

  /// The next deployment is the last one.
  void come_to_rest() {
    is_final_ = true;
    next_ms_ = 0;
  }

  /// Call this when all faults have ended long ago.
  void check_at_rest() const {
    for (std::size_t i = 0; i < site_.nodes.size(); ++i) {
      require(set_ || has_own_values(i), "B10: other values at rest");
      auto known = site_.override_of(service, ip_, i);
      require(!here_ || !known || !is_hold(*known), "B10: a hold at rest");
    }
  }

private:
  static constexpr const char* service = "pay";
  static constexpr double operators_weight = 7;
  /// Until both sides have a change of an instance.
  static constexpr std::int64_t copied_ms = 5'000;
  /// Until nacre has read the name of a new service.
  static constexpr std::int64_t new_name_ms = 25'000;

  std::int64_t pick(std::int64_t below) { return static_cast<std::int64_t>(site_.rng() % below); }

  void change() {
    auto now = site_.now_ms();
    if (!here_ && !there_) {
      start();
    } else if (has_operator_ && !set_) {
      set_ = {.weight = operators_weight, .enabled = pick(2) == 0};
      site_.nacos->set_by_operator(ip_, *set_);
    } else if (is_online_ && pick(3) > 0) {
      is_online_ = false;
      announce();
    } else {
      stop();
    }
    changed_ms_ = now;
    // The operator waits until nacre knows the service, and the application until it has the
    // change.
    auto least_ms = !has_operator_ || has_moved_ ? 0 : set_ ? copied_ms : new_name_ms + copied_ms;
    next_ms_ = now + (is_final_ ? 0 : least_ms + pick(pick(4) == 0 ? 80'000 : 8'000));
  }

  void start() {
    weight_ = static_cast<double>(1 + pick(5));
    is_online_ = true;
    bool is_in_nacre = (set_ || !has_operator_) && pick(2) == 0;
    // Nacos forgets an operator's values a minute after the instance has left.
    if (set_ && !has_moved_ && site_.now_ms() > changed_ms_ + 55'000)
      are_values_lost_ = true;
    if (is_in_nacre && !std::exchange(has_moved_, true))
      must_keep_values_ = set_ && !are_values_lost_ && !has_faults_;
    join(is_in_nacre);
  }

  void join(bool is_in_nacre) {
    auto i = static_cast<std::size_t>(pick(3));
    while (!(is_in_nacre ? site_.ready(i) : site_.nacos->is_up(i)))
      i = (i + 1) % 3;
    if (is_in_nacre)
      here_ = site_.connect(i);
    else
      there_ = i;
    announce();
  }

  void announce() {
    if (here_)
      site_.redeploy(*here_, service, ip_, weight_, is_online_);
    else
      site_.nacos->register_instance(*there_, service, ip_,
                                     nacos_model::values{.weight = weight_, .enabled = is_online_});
  }

  void stop() {
    if (here_)
      site_.disconnect(*here_);
    else
      site_.nacos->deregister(service, ip_);
    here_.reset();
    there_.reset();
    is_online_ = must_keep_values_ = false;
  }

  bool has_own_values(std::size_t i) const {
    return site_.weights(i, service, ip_) == std::set{weight_}
           && site_.nacos->weights(i, service, ip_) == std::set{weight_};
  }

  void check(std::size_t i) const {
    auto known = site_.override_of(service, ip_, i);
    require(!known || is_hold(*known)
              || (set_ && known->weight == set_->weight && known->enabled == set_->enabled),
            "B10: an override that no operator has set");
    auto age_ms = site_.now_ms() - changed_ms_;
    if (!has_faults_ && !set_ && is_online_ && age_ms > (here_ ? copied_ms : new_name_ms))
      require(has_own_values(i), "B10: other values than its own");
    if (must_keep_values_ && is_online_ && (age_ms > copied_ms || !set_->enabled))
      require(site_.weights(i, service, ip_)
                == (set_->enabled ? std::set{operators_weight} : std::set<double>()),
              "B11: an operator's values are lost");
  }

  /// Assertions are slow, so only failures reach doctest.
  void require(bool holds, const char* invariant) const {
    if (!holds)
      FAIL(std::string(invariant), ": ", ip_, " at ", site_.now_ms(), ", changed at ", changed_ms_);
  }

  linked_site& site_;
  const std::string ip_;
  const bool has_operator_;
  const bool has_faults_;
  /// Its connection to nacre, or its server in Nacos.
  std::optional<simulated_cluster::client> here_;
  std::optional<std::size_t> there_;
  double weight_ = 1;
  /// It runs, and has not drained itself.
  bool is_online_ = false;
  std::optional<nacos_model::values> set_;
  bool has_moved_ = false;
  bool are_values_lost_ = false;
  bool must_keep_values_ = false;
  bool is_final_ = false;
  std::int64_t changed_ms_ = 0;
  std::int64_t next_ms_ = 0;
};

} // namespace nacre::test
