#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <vector>

#include <boost/intrusive/list.hpp>

#include "actors/base/fetch_max.hpp"
#include "actors/interfaces.hpp"
#include "actors/tables/host_names.hpp"
#include "actors/tables/publication_sums.hpp"
#include "actors/tables/service_view.hpp"

namespace nacre {

/// All services of a node. Queries look up the view of a service here, writers its actor.
/// Thread-safe, with short locks on one of many stripes.
class directory {
public:
  /// The published view of a service, null if there is none.
  service_view_ptr find(const service_key_view& name) const;

  /// The key object of a service, a new one if the directory doesn't contain the service. Leases
  /// use it to share one key per service.
  service_ref shared_key(const service_key_view& name) const;

  /// The actor of a service, null if there is none.
  service_actor find_actor(const service_key_view& name) const;

  /// Calls `use` with the service's actor, which `spawn` creates if there is none. `remove_if`
  /// waits until `use` returns. Therefore the actor receives what `use` sends before it can stop,
  /// and messages of one thread to a service arrive in order.
  /// @returns false if there is no actor and `spawn` returned none
  template <class Spawn, class Use>
  bool with_actor(const service_ref& key, Spawn spawn, Use use) {
    auto& part = stripe_of(key->hash);
    {
      std::shared_lock guard(part.lock);
      if (auto i = part.services.find(key); i != part.services.end()) {
        use(i->second.actor);
        return true;
      }
    }
    std::unique_lock guard(part.lock);
    auto i = part.services.find(key);
    if (i == part.services.end()) {
      auto actor = spawn();
      if (!actor)
        return false;
      i = part.services.try_emplace(key).first;
      i->second.actor = std::move(actor);
      ++size_;
    }
    use(i->second.actor);
    return true;
  }

  /// Replaces the view of a service, which must be in the directory. Called only by its actor.
  void publish(const service_view_ptr& view);

  /// Replaces a failed actor with the restarted one.
  void replace_actor(const service_key_view& name, const service_actor& actor);

  /// Removes a service if `condition()` holds. No other thread can use `with_actor` during this
  /// call.
  template <class Condition>
  bool remove_if(const service_key_view& name, Condition condition) {
    hashed_service_key key(name);
    auto& part = stripe_of(key.hash);
    std::unique_lock guard(part.lock);
    auto i = part.services.find(key);
    if (i == part.services.end() || !condition())
      return false;
    fetch_max(last_dropped_stamp_, i->second.stamp);
    note_change(*i->first, i->second.view.get(), nullptr);
    part.services.erase(i);
    ++part.version;
    --size_;
    unlist(name); // under the lock, as a new service of this name may be listed right after it
    return true;
  }

  /// Calls `f(const service_ref&, const service_actor&, const service_view_ptr&)` for each service.
  /// The view may be null. `f` runs without a lock, on copies.
  template <class F>
  void for_each(F f) const {
    for (auto& part : stripes_) {
      std::vector<std::tuple<service_ref, service_actor, service_view_ptr>> copy;
      {
        std::shared_lock guard(part.lock);
        copy.reserve(part.services.size());
        for (auto& [key, x] : part.services)
          copy.emplace_back(key, x.actor, x.view);
      }
      for (auto& [key, actor, view] : copy)
        f(key, actor, view);
    }
  }

  /// Calls `f(const service_view_ptr&)` for each view. Much faster than `for_each`, but `f` runs
  /// under a lock.
  template <class F>
  void for_each_view(F f) const {
    for (const auto& part : stripes_) {
      std::shared_lock guard(part.lock);
      for (const auto& [key, x] : part.services)
        if (x.view)
          f(x.view);
    }
  }

  /// The matching views, in no particular order.
  /// @param is_wanted runs under a lock
  template <class Filter>
  std::vector<service_view_ptr> views_if(Filter is_wanted) const {
    std::vector<service_view_ptr> result;
    result.reserve(size_);
    for_each_view([&](const service_view_ptr& view) {
      if (is_wanted(*view))
        result.push_back(view);
    });
    return result;
  }

  /// The views whose counters don't show that they have an enabled and healthy instance, in no
  /// particular order. Only searches the stripes that have changed since the last call.
  std::vector<service_view_ptr> doubtful_views() const;

  /// The views of all listed services, or of those of one namespace.
  std::vector<service_view_ptr> listed_views(std::string_view namespace_id = {}) const;

  /// Changes whenever a view is published or a service is removed, and again once the
  /// `host_names` show that.
  std::uint64_t version() const;

  /// Changes whenever `has_ephemeral_instances` changes for a service.
  std::uint64_t ephemeral_version() const { return ephemeral_version_; }

  /// Number of services. Takes no lock.
  std::size_t size() const { return size_; }

  /// Covers the listed and hidden publications of all views.
  const publication_sums& sums() const { return sums_; }

  // --- changes, for sites that follow this one ---

  /// A service gets the next stamp with each change of its own instances or their overrides.
  std::uint64_t last_stamp() const { return last_stamp_; }

  /// The highest stamp of a removed service.
  std::uint64_t last_dropped_stamp() const { return last_dropped_stamp_; }

  using stamped_view = std::pair<std::uint64_t, service_view_ptr>;

  /// The services with a stamp above `position`, in no particular order. Doesn't visit the others.
  std::vector<stamped_view> changed_after(std::uint64_t position) const;

  // --- names of listed services ---

  std::vector<std::string> namespaces() const;

  /// The number of listed services of a namespace.
  std::size_t listed_in(std::string_view namespace_id) const;

  /// A range of the sorted names.
  struct page {
    std::size_t offset = 0;
    std::size_t size = 0;

    /// Page `number` of `size` names, counted from 1. Lower numbers mean page 1, and a negative
    /// size means 0.
    static page of(std::int32_t number, std::int32_t size);
  };

  /// Adds a service from before the start to `names` and to the `host_names`, so that gateways keep
  /// its routes until it returns. Call it before the first service is listed.
  void await(const service_ref& key);
  void stop_awaiting();

  /// Sorted names of the listed and awaited services of one group. Sets `total` to their number.
  std::vector<std::string> names(std::string_view namespace_id, std::string_view group,
                                 const page& wanted, std::size_t& total) const;

  /// Whether `names` would take long, because the page contains or skips thousands of names. This
  /// also depends on the size of the group: clients often request a huge page of a small group.
  bool is_long_page(std::string_view namespace_id, std::string_view group,
                    const page& wanted) const;

  /// The names that start with these texts, in one namespace.
  struct name_range {
    std::string_view namespace_id;
    std::string_view group_begin;
    std::string_view name_begin;
  };

  /// Calls `f(const service_ref&)` for each listed service of the range, sorted by group and name,
  /// until `f` returns false. `f` runs without a lock, so the result may or may not include
  /// services that are added or removed during this call.
  template <class F>
  void for_each_listed(const name_range& range, F f) const {
    name_cursor at{std::string(range.group_begin), std::string(range.name_begin)};
    while (!at.ended)
      for (auto& key : read_on(range, at))
        if (!f(key))
          return;
  }

  /// Number of listed services. Takes no lock.
  std::size_t listed() const { return listed_; }

  /// Keeps the listed services in `names` too. Call it before the first service is listed.
  void keep_in(host_names& names) { host_names_ = &names; }

private:
  using stamp_hook =
    boost::intrusive::list_base_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;

  struct entry : stamp_hook {
    service_actor actor;
    service_view_ptr view;
    /// 0 until the service has had an own instance.
    std::uint64_t stamp = 0;
  };

  struct stripe {
    mutable std::shared_mutex lock;
    std::unordered_map<service_ref, entry, service_ref_hash, service_ref_equal> services;
    /// The entries with a stamp, the highest first.
    boost::intrusive::list<entry, boost::intrusive::constant_time_size<false>> stamped;
    std::uint64_t version = 0;
    /// The result of the last search of `doubtful_views`. Only valid at that version.
    mutable std::vector<const entry*> doubtful;
    mutable std::uint64_t doubtful_version = 0;
  };

  /// Sorts the services' key objects by name, so that the names are not stored twice.
  struct by_name {
    using is_transparent = void;
    static std::string_view of(const service_ref& x) { return x->name; }
    static std::string_view of(std::string_view x) { return x; }
    template <class A, class B>
    bool operator()(const A& a, const B& b) const {
      return of(a) < of(b);
    }
  };

  using name_set = std::set<service_ref, by_name>;
  using group_map = std::map<std::string, name_set, std::less<>>;
  using namespace_map = std::map<std::string, group_map, std::less<>>;

  /// Empty if there is no such group.
  static const name_set& names_in(const namespace_map& all, std::string_view namespace_id,
                                  std::string_view group);

  static constexpr std::size_t stripes_count = 64;

  stripe& stripe_of(std::size_t hash) { return stripes_[(hash >> 24) % stripes_count]; }
  const stripe& stripe_of(std::size_t hash) const { return stripes_[(hash >> 24) % stripes_count]; }

  /// The position of `for_each_listed`: the next name to read.
  struct name_cursor {
    std::string group;
    std::string name;
    bool ended = false;
  };

  /// The next names of the range: a limited number, so that other threads don't wait for the lock.
  std::vector<service_ref> read_on(const name_range& range, name_cursor& at) const;

  /// @param before, now may be null
  void note_change(const service_key& key, const service_view* before, const service_view* now);
  void list(const service_ref& key);
  void unlist(const service_key_view& key);

  std::vector<stripe> stripes_{stripes_count};
  /// For `stripe::doubtful` and its version. Take it before the lock of a stripe.
  mutable std::mutex doubtful_lock_;
  std::atomic<std::size_t> size_{0};
  publication_sums sums_;
  std::atomic<std::uint64_t> ephemeral_version_{0};
  /// Raised under the lock of a stripe, so a reader of it finds all stamps up to it.
  std::atomic<std::uint64_t> last_stamp_{0};
  std::atomic<std::uint64_t> last_dropped_stamp_{0};

  mutable std::shared_mutex names_lock_;
  namespace_map names_;
  /// Has none of `names_`.
  namespace_map awaited_names_;
  std::atomic<std::size_t> listed_{0};
  std::atomic<std::uint64_t> names_version_{0};
  /// Null while DNS and xDS are off.
  host_names* host_names_ = nullptr;
};

} // namespace nacre
