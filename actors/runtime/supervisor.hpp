#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <caf/all.hpp>

#include "actors/runtime/restart_delay.hpp"

namespace nacre {

/// Passed to an actor by the supervisor that starts it.
struct start_info {
  /// Id of the supervisor.
  std::uint64_t parent = 0;
  /// Number of restarts so far.
  std::uint32_t restarts = 0;
  /// Why the previous actor failed. Empty at the first start.
  std::string last_failure;
  /// When it failed.
  steady_time last_failure_at = never;
  /// See `restart_delay`.
  steady_time loops_until = never;
};

/// Null if the actor starts for the first time and was not spawned by its supervisor.
using start_info_ptr = std::shared_ptr<const start_info>;

/// Whether the actor replaces one that failed.
inline bool is_restart(const start_info_ptr& x) { return x && x->restarts > 0; }

/// Base of the states of actors that have children.
struct supervises_tag {};

/// Base of the states of actors of which a node may have very many.
struct numerous_tag {};

/// A kind of actor, as shown in the admin API.
struct actor_kind {
  const char* name;
  /// Whether actors of this kind have children.
  bool supervises;
  /// Whether a node may have very many actors of this kind.
  bool is_numerous;
};

template <class State>
inline constexpr actor_kind kind_of{State::name, std::is_base_of_v<supervises_tag, State>,
                                    std::is_base_of_v<numerous_tag, State>};

/// Selects the children that a status lists.
struct children_query {
  /// Only children of this kind. Empty: all kinds.
  std::string kind;
  /// Only children whose key contains this text.
  std::string key;
  /// Only the child with this id.
  std::optional<std::uint64_t> id;
  /// Skips the first `offset` matching children, then lists at most `limit`.
  std::size_t offset = 0;
  std::size_t limit = 0;
  /// Lists all children, except that numerous kinds are only counted. The fields above have no
  /// effect.
  bool in_brief = false;
  /// Hides members of numerous kinds, whose keys are names of services and clients. Null hides
  /// none.
  std::function<bool(const actor_kind*, const std::string& key)> may_see = {};
  /// The ids of children to leave out. Not with `in_brief`.
  std::set<std::uint64_t> skipped = {};

  struct trouble_search {
    steady_time now;
    std::set<std::uint64_t> stuck;
  };
  /// Asks for `children_report::troubled`.
  std::optional<trouble_search> trouble = {};
};

/// An actor counts as being in trouble for this time after a failure.
inline constexpr std::chrono::minutes failure_shown_for{10};

struct named_child {
  caf::strong_actor_ptr actor;
  const actor_kind* kind = nullptr;
  std::string key;
};

/// A child that is stuck, or has failed recently.
struct troubled_child {
  std::uint64_t id = 0;
  /// Its `actor` is null while it waits for its restart.
  named_child child;
  start_info_ptr failures;
};

/// The children of one actor, for its status.
struct children_report {
  std::vector<troubled_child> troubled;
  std::map<std::string, std::size_t> by_kind;
  /// Number of children that match the query.
  std::size_t matching = 0;
  /// The requested range of them, in the order of their starts.
  std::vector<named_child> named;
  /// All children that have children themselves, whether they match or not.
  std::vector<named_child> supervisors;
  /// With `in_brief`: the numerous kinds, and the number of children of each.
  std::vector<std::pair<const actor_kind*, std::size_t>> numerous;
};

/// The exit reason of an actor whose handler has thrown.
caf::error error_of_exception(caf::scheduled_actor*, std::exception_ptr& thrown);

/// The exit reason of an actor that an operator makes fail. No exit handler can catch it.
caf::error requested_failure();

/// An exit reason for operators. That of an exception starts with `exception_prefix`.
std::string failure_text(const caf::actor_system& system, const caf::error& reason);
inline constexpr std::string_view exception_prefix = "exception";

/// Logs the failure of a child.
void log_failure(const std::string& kind, const std::string& key, const std::string& reason,
                 std::chrono::milliseconds delay);

/// Keeps track of the children of one actor: it records their failures and decides when to restart
/// them. It never gives up on a child. It neither spawns actors nor receives messages: its owner
/// does that.
template <class Key>
class supervisor {
public:
  struct child {
    Key key;
    caf::actor_addr actor;
    const actor_kind* kind;
  };

  /// A child that failed.
  struct failure {
    Key key;
    std::string kind;
    std::string reason;
    /// How long to wait before restarting it.
    std::chrono::milliseconds delay;
  };

  explicit supervisor(caf::local_actor* self) : self_(self) {}

  /// Adds a child.
  /// @returns false if it was already one
  template <class State, class Handle>
  bool watch(const Key& key, const Handle& actor) {
    if (!children_.try_emplace(actor.id(), child{key, actor.address(), &kind_of<State>}).second)
      return false;
    ++kinds_[&kind_of<State>];
    if (auto failed = failures_.find(key); failed != failures_.end())
      failed->second.actor = actor.id();
    self_->monitor(actor);
    return true;
  }

  /// Removes the child of `key`, which may have failed. It will not be restarted.
  void forget(const Key& key) {
    std::erase_if(children_, [&](auto& x) {
      bool is_wanted = x.second.key == key;
      kinds_[x.second.kind] -= is_wanted ? 1 : 0;
      return is_wanted;
    });
    failures_.erase(key);
  }

  /// Call this when an actor has stopped.
  /// @returns the failed child and when to restart it. Nothing if the actor was no child, or
  /// stopped normally
  std::optional<failure> on_down(const caf::down_msg& msg, steady_time now) {
    auto i = children_.find(msg.source.id());
    if (i == children_.end())
      return std::nullopt;
    auto ended = std::move(i->second);
    children_.erase(i);
    --kinds_[ended.kind];
    if (!msg.reason || msg.reason == caf::exit_reason::user_shutdown) {
      failures_.erase(ended.key);
      return std::nullopt;
    }
    auto& record = failures_[ended.key];
    record.reason = failure_text(self_->system(), msg.reason);
    record.kind = ended.kind;
    record.actor = msg.source.id();
    record.at = now;
    ++restarts_;
    return failure{std::move(ended.key), ended.kind->name, record.reason, record.delay.next(now)};
  }

  /// The start information for the child of `key`, if it is started now.
  start_info_ptr next_birth(const Key& key) const {
    auto i = failures_.find(key);
    if (i == failures_.end())
      return std::make_shared<const start_info>(start_info{self_->id(), 0, ""});
    auto& x = i->second;
    return std::make_shared<const start_info>(
      start_info{self_->id(), x.delay.restarts(), x.reason, x.at, x.delay.loops_until()});
  }

  /// @param text returns the text of a child's key
  template <class Text>
  children_report report(const children_query& query, Text text) const {
    children_report result;
    for (auto& [kind, count] : kinds_)
      if (count > 0)
        result.by_kind[kind->name] = count;
    if (query.trouble)
      result.troubled = troubled(*query.trouble, text);
    if (query.in_brief) {
      add_in_brief(result, text);
      return result;
    }
    for (auto& [id, x] : children_) {
      if (x.kind->supervises)
        add(result.supervisors, x, text(x.key));
      if ((query.id && *query.id != id) || (!query.kind.empty() && query.kind != x.kind->name))
        continue;
      if (query.skipped.contains(id))
        continue;
      if (!query.key.empty() && !text(x.key).contains(query.key))
        continue;
      if (query.may_see && x.kind->is_numerous && !query.may_see(x.kind, text(x.key)))
        continue;
      if (result.matching++ >= query.offset && result.named.size() < query.limit)
        add(result.named, x, text(x.key));
    }
    return result;
  }

  std::size_t size() const { return children_.size(); }

  /// Whether a child with this key exists. Slow: checks every child.
  bool has(const Key& key) const {
    return std::ranges::any_of(children_, [&](auto& x) { return x.second.key == key; });
  }

  /// Number of restarts of all children.
  std::uint64_t restarts() const { return restarts_; }

private:
  static void add(std::vector<named_child>& to, const child& x, std::string key) {
    if (auto actor = caf::actor_cast<caf::strong_actor_ptr>(x.actor))
      to.push_back({std::move(actor), x.kind, std::move(key)});
  }

  /// Doesn't visit the children if all of them are of numerous kinds.
  template <class Text>
  void add_in_brief(children_report& result, Text text) const {
    bool has_others = false;
    for (auto& [kind, count] : kinds_)
      if (count > 0 && kind->is_numerous)
        result.numerous.emplace_back(kind, count);
      else
        has_others = has_others || count > 0;
    if (!has_others)
      return;
    for (auto& [id, x] : children_) {
      if (x.kind->supervises)
        add(result.supervisors, x, text(x.key));
      if (!x.kind->is_numerous)
        add(result.named, x, text(x.key));
    }
  }

  template <class Text>
  std::vector<troubled_child> troubled(const children_query::trouble_search& wanted,
                                       Text text) const {
    std::vector<troubled_child> found;
    auto list = [&](std::uint64_t id, const actor_kind* kind, const Key& key) {
      auto i = children_.find(id);
      auto actor =
        i == children_.end() ? nullptr : caf::actor_cast<caf::strong_actor_ptr>(i->second.actor);
      found.push_back({id, {std::move(actor), kind, text(key)}, next_birth(key)});
    };
    for (auto id : wanted.stuck)
      if (auto i = children_.find(id); i != children_.end())
        list(id, i->second.kind, i->second.key);
    for (auto* x : failed_last(wanted.now))
      if (!wanted.stuck.contains(x->second.actor))
        list(x->second.actor, x->second.kind, x->first);
    return found;
  }

  auto failed_last(steady_time now) const {
    constexpr std::size_t listed_max = 100;
    // A child that is no longer needed isn't restarted.
    constexpr auto restart_expected_for = restart_delay::delay_max + std::chrono::seconds(1);
    std::vector<const std::pair<const Key, failure_record>*> all;
    for (auto& x : failures_)
      if (auto age = now - x.second.at;
          age < restart_expected_for
          || (age < failure_shown_for && children_.contains(x.second.actor)))
        all.push_back(&x);
    std::ranges::sort(all, [](auto* a, auto* b) { return a->second.at > b->second.at; });
    all.resize(std::min(all.size(), listed_max));
    return all;
  }

  struct failure_record {
    restart_delay delay;
    std::string reason;
    steady_time at = never;
    const actor_kind* kind = nullptr;
    /// The id of the failed actor, until another one replaces it.
    std::uint64_t actor = 0;
  };

  caf::local_actor* self_;
  std::map<std::uint64_t, child> children_;
  /// The number of children of each kind, which may be 0.
  std::map<const actor_kind*, std::size_t> kinds_;
  /// Contains only children that have failed.
  std::map<Key, failure_record> failures_;
  std::uint64_t restarts_ = 0;
};

} // namespace nacre
