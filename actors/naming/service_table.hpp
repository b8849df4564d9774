#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "actors/naming/address_index.hpp"
#include "actors/tables/service_view.hpp"

namespace nacre {

struct publish_result {
  enum kind : std::uint8_t {
    /// The client publishes the same again, so there is no new revision and no push.
    unchanged,
    added,
    updated,
    /// The service is persistent and the instance ephemeral, or the reverse. Nothing was changed.
    conflict,
  };
  kind what;
  /// The client's previous publication, null if there was none.
  publication_ptr before = nullptr;

  friend bool operator==(const publish_result& a, kind b) { return a.what == b; }
};

/// Copies the timeouts in the instance's metadata, overrides included, to the lease.
/// @param overrides, settings may be null
void apply_terms(const publication& x, const override_table* overrides,
                 const service_metadata* settings);

/// The publications and subscribers of one service, and its stored settings. Belongs to the
/// `service` actor, but uses no actor, clock or socket: the caller passes the wall clock. Each
/// change that queries can see raises the revision.
class service_table {
public:
  service_table(service_ref key, wall_time now) : view_(new service_view) {
    view_->key = std::move(key);
    touch(*view_, now);
  }

  /// @param may_move the client may be changing its connection. If another one has the same
  /// instance,
  ///   the lists and the revision then stay as they are. Finding that out takes time
  publish_result publish(const publication_ptr& x, wall_time now, bool may_move = false);

  /// Keeps an ephemeral publication until the service is no longer persistent.
  void hide(const publication_ptr& x);

  /// Publishes the hidden publications if the service takes them now. @returns them
  std::vector<publication_ptr> show_hidden(wall_time now);

  /// @returns what the client had published, null if nothing
  publication_ptr withdraw(const client_id& client, wall_time now, bool on_request = false,
                           bool may_move = false);

  /// @returns whether the subscription is new or differs from the client's previous one
  bool subscribe(const subscriber_ptr& x);

  subscriber_ptr unsubscribe(const client_id& client);

  /// Applies the current content of the metadata store. Stored metadata is the same on all nodes:
  /// it makes a service listed and decides whether it is ephemeral.
  /// @param is_loading the node is starting, so the overrides are older than the instances
  /// @returns whether queries can see a difference
  bool set_stored(override_table_ptr overrides, service_metadata_ptr metadata, wall_time now,
                  bool is_loading = false);

  /// Applies what the `site_table` has for this service.
  /// @returns whether queries can see a difference
  bool set_foreign(std::optional<source_choice> sources, wall_time now);

  /// Turns an ephemeral service into a persistent one, which hides its ephemeral instances.
  /// @returns what was hidden
  std::vector<publication_ptr> become_persistent(wall_time now);

  /// Removes the service from lists. Its subscribers stay, and so do overrides of its instances.
  void unlist(wall_time now);

  /// The same, and it no longer counts as a service that is down.
  void mark_deleted(wall_time now);

  /// Gives lists a newer `lastRefTime` although their content is the same.
  void show_as_of(wall_time now);

  /// Continues with the revision and time of `last`: a restarted service must not repeat them.
  void continue_after(const service_view& last);

  /// The current view, to be published. It never changes: the next change makes a new one.
  service_view_ptr make_view() const;

  /// Whether `make_view` has been called since the last change.
  bool is_shown() const { return shown_; }

  /// Whether any client publishes an instance with the same IP, port and cluster.
  bool has_address_of(const instance& x);

  /// The publications that have an address of `x`, sorted by client. Valid until the next change.
  std::vector<const publication*> sharing_address(const publication& x);

  bool listed() const { return view_->listed; }
  service_kind kind() const { return view_->kind; }
  std::uint64_t revision() const { return view_->revision; }
  wall_time changed_at() const { return view_->changed_at; }
  /// Number of instances in all publications.
  std::size_t instances() const { return view_->instances; }
  const publication_set& publications() const { return view_->publications; }
  const publication_set& hidden() const { return view_->hidden; }
  publication_ptr publication_of(const client_id& x) const { return view_->publication_of(x); }
  const subscriber_set& subscribers() const { return view_->subscribers; }
  const source_choice_ptr& foreign() const { return view_->foreign; }
  bool is_present() const { return view_->is_present(); }
  bool has_long_list() const { return view_->has_long_list(); }
  const service_ref& key() const { return view_->key; }
  const service_metadata_ptr& metadata() const { return view_->metadata; }

private:
  /// A view that may be changed: a copy of the current one if that is published.
  service_view& change();
  /// Null while the service is so small that a scan is faster.
  const address_index* addresses();
  /// Adds the publication of a client that has none.
  static void add(service_view& to, const publication_ptr& x);
  /// Whether other connections publish the instance of `x`, so that lists are the same without it.
  bool has_twin(const publication& x);
  /// Call this after a change at this site.
  static void touch(service_view& x, wall_time now);
  /// Gives `x` a new revision and time.
  static void renew(service_view& x, wall_time now);
  /// Decides what callers get of `sources`.
  static void choose(service_view& x, source_choice sources);

  boost::intrusive_ptr<service_view> view_;
  /// Made when a large service is first searched.
  std::unique_ptr<address_index> addresses_;
  /// `view_` is published and must not change.
  mutable bool shown_ = false;
};

} // namespace nacre
