#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "actors/api_environment.hpp"
#include "protocol/syntax/check_syntax.hpp"

/// The syntax check on the way from a request to the `change_keeper`. Any thread.
namespace nacre {

struct checked_publish {
  /// A publish, a draft of one, or a promotion, with a ticket.
  propose change;
  /// The peer of the connection.
  std::string address;
  /// The caller wants it even if it is broken.
  bool is_forced = false;
  /// Gets the warnings for the caller before the ticket is completed. May be null.
  std::shared_ptr<std::string> warning = nullptr;
  /// It is a call of Nacos, which replaces any content.
  bool replaces_any = true;
};

/// Proposes the change. Refuses a broken content in a rollout, or if its namespace requires that.
/// Long contents are checked in a queue.
void send_checked(const api_environment& env, checked_publish x);

/// The refusal of a publish that would replace an encrypted content by plain text. Empty otherwise.
/// @param entry may be null
std::string loss_of_encryption(const configs::publish& x, const config_entry* entry);

/// Whether applications can read the content that `x` replaces. In doubt, they can.
bool replaces_valid_content(node_context& node, const configs::publish& x,
                            const syntax::time_limit& is_over);

/// Whether `nacre.configs.refuse-broken` names this namespace.
bool refuses_broken(const node_context& node, std::string_view namespace_id);

struct rollout_effect {
  /// Says whether the rollout ends. Empty without one, or for a gray version.
  std::string warning;
  /// It ends although the content stays the same.
  bool needs_mark = false;

  /// See `configs::apply_with_details`.
  void mark(configs::publish& x) const {
    if (needs_mark)
      x.details[rollout_end_detail] = rollout_end::replaced;
  }
};

/// Decides whether a caller's publish ends the open rollout.
/// @param entry may be null
/// @param is_way_back whether the formal content, published again, is meant to replace the rollout
rollout_effect effect_on_rollout(const configs::publish& x, const config_entry* entry,
                                 bool is_way_back);

} // namespace nacre
