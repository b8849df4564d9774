#pragma once

#include <set>
#include <string>

#include "actors/node_context.hpp"
#include "protocol/sites/service_feed.hpp"

namespace nacre {

/// Whether `x` is a provider of Dubbo with remote metadata that this node doesn't have.
bool lacks_dubbo_metadata(const node_context& node, const service_key& service, const instance& x);

/// Writes the lists of one site into the `site_table`, within the limits of this node, and notifies
/// their services. Part of `site_follower`.
class list_keeper {
public:
  list_keeper(node_context_ptr node, const followed_site& site, caf::local_actor* owner);

  /// Applies the lists of an answer, and ends those that a complete pass has not named.
  void take_page(const json_value& answer);

  /// Whether the table has instances that the current pass has not named.
  bool keeps_old_lists() const;

  /// Applies the site's patterns and networks to the lists that are already there.
  /// @param done as for `notify_all`
  void filter_again(const ticket_ptr& done);

  /// Shows providers of Dubbo whose metadata has arrived.
  void release_waiting();

  /// Notifies all services that the site has. They release `done` once queries show the change.
  void notify_all(const ticket_ptr& done) const;

  /// Whether the limit of services has kept a list out of the table during the last pass.
  bool lacks_services() const { return lacks_services_; }

private:
  /// @returns whether the table has the list now
  bool put(const service_ref& service, foreign_list list);
  void drop(const service_ref& service, const ticket_ptr& done = nullptr);
  void hold_back_providers(const service_key& service, foreign_list& list) const;
  /// The limit that the list would exceed. Empty if it fits.
  std::string_view exceeded_limit(const foreign_list* before, const foreign_list& list) const;
  bool notify(const service_ref& service, const ticket_ptr& done = nullptr) const;
  void refuse(const service_key& service, std::string_view limit);

  const node_context_ptr node_;
  site_table& table_;
  const std::string site_;
  const bool needs_metadata_;
  const feed_reader reader_;
  caf::local_actor* const owner_;
  /// The lists that the current pass has named. Nothing between passes.
  std::optional<std::set<service_ref>> named_;
  /// The version of the `config_table` for which `release_waiting` has run.
  std::uint64_t configs_seen_ = 0;
  bool lacks_services_ = false;
};

} // namespace nacre
