#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "actors/tables/cluster_times.hpp"
#include "actors/tables/publication.hpp"
#include "protocol/discovery/targets.hpp"
#include "protocol/model/service_metadata.hpp"
#include "protocol/nacos/shared_part.hpp"
#include "protocol/sites/choose_sources.hpp"

namespace nacre {

/// Which instances of a service the caller requests.
struct instance_selection {
  /// Comma-separated cluster names, as the caller wrote them. Empty means all.
  std::string_view clusters;
  bool healthy_only = false;
  /// False only for requests of operators, who also see disabled instances.
  bool enabled_only = true;
};

/// An instance in a list, with overrides applied.
struct selected_instance {
  instance effective;
  /// Differs from `effective.healthy` if the protect threshold is reached.
  bool shown_healthy = true;
};

struct selection_result {
  std::vector<selected_instance> instances;
  bool reaches_protection = false;
};

/// The `hosts` array of a list response as JSON.
struct rendered_hosts {
  shared_part json{"[]"};
  std::size_t count = 0;
  bool reaches_protection = false;
  bool has_usable = false;
  /// 0 until `digest` is called, which only subscribers need.
  mutable std::uint32_t known_digest = 0;

  /// For `list_id`. Thread-safe.
  std::uint32_t digest() const;
};

using rendered_hosts_ptr = std::shared_ptr<const rendered_hosts>;

/// A list response as JSON (Nacos `ServiceInfo`), in three parts. Responses with the same instances
/// share the long `hosts` array, even if the callers wrote `clusters` differently.
struct rendered_list {
  /// Everything before the array. `tail` is everything after it.
  std::string head;
  rendered_hosts_ptr array;
  std::string tail;
  /// `lastRefTime` in `tail`. A cached list may be from an earlier view of the same revision.
  wall_time ref_time{};

  std::string_view hosts() const { return array->json.text; }
  /// The parts in order.
  std::array<std::string_view, 3> parts() const { return {head, hosts(), tail}; }
  std::string json() const { return head + array->json.text + tail; }
};

using rendered_list_ptr = std::shared_ptr<const rendered_list>;

/// Whether the instances of a service are ephemeral or persistent. The first registration or the
/// creation of the service decides.
enum class service_kind : std::uint8_t { undecided, ephemeral, persistent };

/// A small cache. The first caller that needs a value creates it, while callers that need the same
/// value wait. If the cache is full or doesn't keep the value, each caller creates its own.
/// `Value` is a pointer. Thread-safe.
template <class Key, class Value>
class made_once {
public:
  /// @param make creates the value
  /// @param keeps returns whether the cache keeps the created value
  /// @param always add the value even if the cache is full
  template <class Make, class Keeps>
  Value get(const Key& key, Make make, Keeps keeps, bool always = false) {
    auto x = find(key, always);
    if (!x)
      return make();
    Value made;
    std::call_once(x->once, [&] {
      made = make();
      if (keeps(made)) {
        x->value = made;
        x->is_kept = true;
      }
    });
    return x->value ? x->value : made ? made : make();
  }

  /// Whether `get` would return the value without creating it, and without waiting.
  bool has(const Key& key) {
    std::lock_guard guard(lock_);
    return std::ranges::any_of(entries_, [&](const entry& x) { return x.is_kept && x.key == key; });
  }

private:
  static constexpr std::size_t kept_max = 16;

  struct entry {
    explicit entry(Key k) : key(std::move(k)) {}
    const Key key;
    std::once_flag once;
    std::atomic<bool> is_kept{false};
    Value value;
  };

  entry* find(const Key& key, bool always) {
    std::lock_guard guard(lock_);
    for (auto& x : entries_)
      if (x.key == key)
        return &x;
    return always || entries_.size() < kept_max ? &entries_.emplace_back(key) : nullptr;
  }

  std::mutex lock_;
  std::list<entry> entries_;
};

/// The JSON lists of one revision, so that each is rendered once and not for every query. Shared by
/// all views of the revision. Thread-safe.
struct rendered_lists : boost::intrusive_ref_counter<rendered_lists, boost::thread_safe_counter> {
  struct choice {
    /// The requested clusters that have instances, sorted. Empty means all.
    std::vector<std::string> clusters;
    /// None of the requested clusters has instances.
    bool none = false;
    bool healthy_only = false;
    bool enabled_only = true;
    bool operator==(const choice&) const = default;

    bool is_all() const { return clusters.empty() && !none; }
  };
  struct variant {
    std::string clusters;
    std::int64_t cache_millis = 0;
    bool healthy_only = false;
    bool enabled_only = true;
    bool operator==(const variant&) const = default;
  };

  /// Sorted names of the clusters that have instances.
  std::once_flag names_once;
  std::vector<std::string> names;
  made_once<choice, rendered_hosts_ptr> hosts;
  /// Number of instances in all cached `hosts` arrays that contain only some clusters.
  std::atomic<std::size_t> hosts_of_parts{0};
  made_once<variant, rendered_list_ptr> whole;
  std::once_flag targets_once;
  service_targets_ptr targets;
};

/// Creates `rendered_lists` on first use, as most services are never queried. Copies share the
/// lists that exist when they are made. `get` is thread-safe.
class lists_on_need {
public:
  lists_on_need() = default;
  lists_on_need(const lists_on_need& x) : lists_(x.lists_.load(std::memory_order_acquire)) {
    if (auto shared = lists_.load(std::memory_order_relaxed))
      intrusive_ptr_add_ref(shared);
  }
  lists_on_need& operator=(const lists_on_need&) = delete;
  ~lists_on_need() { reset(); }

  rendered_lists& get() const {
    auto known = lists_.load(std::memory_order_acquire);
    if (known)
      return *known;
    boost::intrusive_ptr<rendered_lists> made(new rendered_lists);
    if (!lists_.compare_exchange_strong(known, made.get(), std::memory_order_acq_rel))
      return *known; // another thread was faster
    return *made.detach();
  }

  /// Not thread-safe.
  void reset() {
    if (auto old = lists_.exchange(nullptr, std::memory_order_acq_rel))
      intrusive_ptr_release(old);
  }

private:
  mutable std::atomic<rendered_lists*> lists_{nullptr};
};

struct service_facts;

/// Finds copies that another instance with the same address hides: a registered one, or the copy of
/// another node.
class copy_filter {
public:
  /// @param service must outlive this object
  explicit copy_filter(const service_facts& service);
  /// Call it once for each instance.
  bool hides(const publication& published, const instance& x);

private:
  std::set<std::tuple<std::string_view, std::uint16_t, std::string_view>> shown_;
};

struct list_loss {
  /// Since when the list is empty. Nothing if it isn't, or always was.
  std::optional<wall_time> empty_since;
  /// Since when it has no usable instance. Nothing if it has one, or never had.
  std::optional<wall_time> unusable_since;

  explicit operator bool() const { return empty_since || unusable_since; }
};

/// The complete state of a service at one revision.
struct service_facts {
  service_ref key;
  /// Increases by one with each change that queries can see.
  std::uint64_t revision = 0;
  wall_time changed_at{};
  /// `lastRefTime` in lists. Later than that of all earlier revisions, and renewed for subscribers.
  wall_time ref_time{};
  service_kind kind = service_kind::undecided;
  /// Whether lists of services contain it. True after an instance was registered or the service was
  /// created. A service with nothing but subscribers is not listed.
  bool listed = false;
  /// Whether a client has left the service, or one of its clusters, since the start of this node.
  bool has_removals = false;
  /// Whether the last one that left asked for it. Others may only have moved to another node.
  bool was_deregistered : 1 = false;
  /// Whether an operator keeps an instance offline, and no enabled one has left since then.
  bool was_taken_offline : 1 = false;
  /// Whether an instance has left since the service was last deleted.
  bool has_lost_instances : 1 = false;
  /// Whether one of `publications` has had a usable instance since the start of this node.
  bool has_had_usable : 1 = false;
  /// Number of instances in `publications`.
  std::uint32_t instances = 0;
  publication_set publications;
  /// Ephemeral ones that are not listed while the service is persistent.
  publication_set hidden;
  subscriber_set subscribers;
  /// Null if no instance has an override.
  override_table_ptr overrides;
  /// Null if the service has no stored settings.
  service_metadata_ptr metadata;
  /// Null if no followed site has the service.
  source_choice_ptr foreign;
  /// Only updated while the service has subscribers.
  boost::intrusive_ptr<const instance_losses> losses;
  lists_on_need lists;
  /// Like `revision`, but other sites don't change it. Only to be compared with the previous one.
  std::uint32_t own_revision = 0;
  /// Number of publications by gRPC connections.
  std::uint32_t connections = 0;
  /// Number of publications with copies from Nacos, see `client_id::is_bridge`.
  std::uint32_t copies = 0;
  /// Number of unhealthy instances in `publications`.
  std::uint32_t unhealthy = 0;
  /// Number of instances in `publications` that their clients have disabled.
  std::uint32_t disabled = 0;
  /// Number of instances in `publications` that are not usable, without their overrides.
  std::uint32_t unusable = 0;
  /// Number of subscribers that use gRPC.
  std::uint32_t subscribed_connections = 0;
};

/// The data that queries read and pushes send. The service's actor publishes a new view for each
/// change; a published view never changes, so any thread can read it without a lock.
class service_view : public service_facts,
                     public boost::intrusive_ref_counter<service_view, boost::thread_safe_counter> {
public:
  /// As Nacos' `ServiceUtil.selectInstancesWithHealthyProtection`. Only instances of this site.
  selection_result select(const instance_selection& wanted) const {
    return select(wanted, nullptr);
  }

  /// The same with the instances of other sites that callers get.
  selection_result select_for_callers(const instance_selection& wanted) const {
    return select(wanted, foreign.get());
  }

  /// Runs `choose_sources` with the instances of this view.
  source_choice_ptr chosen(source_choice sources) const;

  /// The number of instances of other sites that callers get.
  std::size_t foreign_instances() const { return foreign ? foreign->added.size() : 0; }
  bool has_instances() const { return instances > 0 || foreign_instances() > 0; }
  bool has_ephemeral_instances() const {
    return has_instances() && kind != service_kind::persistent;
  }
  /// Whether any instance, in any state, is in one of these clusters.
  bool has_instances_in(std::string_view clusters) const;
  /// Whether fuzzy watches report the service.
  bool is_present() const { return !publications.empty() || foreign_instances() > 0; }

  /// Returns since when the list of these clusters has been empty or unusable.
  list_loss loss_of(std::string_view clusters) const;

  /// The list response for `wanted`. `cache_millis` is part of it.
  rendered_list_ptr rendered(const instance_selection& wanted, std::int64_t cache_millis) const;

  /// @param hosts of a list of this view
  list_id id_of(const rendered_hosts& hosts) const {
    return {static_cast<std::uint32_t>(revision), hosts.digest()};
  }

  /// The `hosts` array of the list for `wanted`.
  rendered_hosts_ptr hosts_of(const instance_selection& wanted) const;

  /// The instances that an SDK would call, for DNS and xDS.
  const service_targets_ptr& targets() const;

  bool has_long_list() const {
    constexpr std::uint32_t quick_instances_max = 50;
    return instances + foreign_instances() > quick_instances_max;
  }

  /// The time between two renderings of a list that keeps changing. One takes a small part of it.
  milliseconds rendering_pause() const {
    constexpr std::size_t instances_per_ms = 10;
    constexpr milliseconds pause_max{250};
    return std::min(milliseconds((instances + foreign_instances()) / instances_per_ms), pause_max);
  }

  /// Whether `rendered` would take too long for an I/O thread.
  bool is_slow_to_render(const instance_selection& wanted, std::int64_t cache_millis) const {
    return has_long_list() && !has_rendered(wanted, cache_millis);
  }

  /// The instance that an ip:port client published for its own address, without overrides. Null if
  /// there is none. Ignores instances of connections. Valid as long as this view.
  const instance* find_published(std::string_view ip, std::uint16_t port,
                                 std::string_view cluster) const;

  /// The instance with this address and cluster, with overrides, whoever published it.
  std::optional<instance> find_instance(std::string_view ip, std::uint16_t port,
                                        std::string_view cluster) const;

  /// Calls `f` with each publication and instance, with overrides applied. Leaves out copies of
  /// instances that are registered here too.
  template <class F>
  void for_each_instance(F f) const {
    copy_filter filter(*this);
    publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        if (copies == 0 || !filter.hides(*x, one))
          f(*x, effective(one));
    });
  }

  /// This client's publication, even if it is hidden. Null if it has none.
  publication_ptr publication_of(const client_id& client) const;

  /// Null if the instance has none.
  const instance_override* override_of(const instance& published) const;

  /// Whether it is enabled, after its override.
  bool is_enabled(const instance& published) const;

  /// Applies the override of an instance, if there is one.
  instance effective(const instance& published) const;

  /// Whether instances of this kind may be published. Existing instances and settings decide.
  bool takes(service_kind x) const {
    return kind == service_kind::undecided || kind == x
           || (!metadata && publications.size() == copies);
  }

  double protect_threshold() const { return metadata ? metadata->protect_threshold : 0.0; }

private:
  selection_result select(const instance_selection& wanted, const source_choice* others) const;
  bool has_rendered(const instance_selection& wanted, std::int64_t cache_millis) const;
  const std::vector<std::string>& cluster_names() const;
};

using service_view_ptr = boost::intrusive_ptr<const service_view>;

rendered_hosts_ptr render_hosts(const service_key_view& key, const selection_result& chosen);

/// The list response of a service with these hosts.
rendered_list render_list(const service_key_view& key, std::string_view clusters,
                          rendered_hosts_ptr hosts, std::int64_t cache_millis, wall_time ref_time,
                          bool is_valid = true);

/// The same list with another `lastRefTime`.
rendered_list with_ref_time(const rendered_list& list, wall_time ref_time);

/// The service part of a UDP push: the list response without `groupName`.
std::string render_push(const service_key_view& key, std::string_view clusters,
                        const rendered_list& list, std::int64_t cache_millis, wall_time ref_time);

} // namespace nacre
