#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// The services that the next warm-up of this node waits for. Uses no disk. One thread at a time.
class remembered_services {
public:
  /// `to_bytes` is never longer. Services that don't fit are not remembered.
  static constexpr std::size_t bytes_max = std::size_t{64} * 1024 * 1024;

  /// Continues with the `to_bytes` of the last run, and makes the warm-up wait for those services.
  /// Call it before the actors start. @throws store_error if the bytes are damaged
  void restore(node_context& node, std::string bytes);

  /// Adds the services that have ephemeral instances. Removes a service without instances once its
  /// callers can be expected to have received the empty list.
  /// @returns whether `to_bytes` must be saved
  bool update(const node_context& node);

  std::string to_bytes() const;
  std::size_t size() const { return services_.size(); }

private:
  /// Adds as many as fit. @returns whether any did
  bool add(const std::vector<service_ref>& more);

  service_set services_;
  /// The `ephemeral_version` of the last update that left no service waiting for its removal.
  std::optional<std::uint64_t> matching_version_;
  bool is_full_ = false;
  /// An empty set must be saved too, because a missing one is unknown.
  bool is_saved_ = false;
};

} // namespace nacre
