#pragma once

#include <cstdint>
#include <deque>
#include <string_view>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Decides whether instances that are missing from a list of Nacos were really removed. A server
/// that has just started, or has lost its peers, returns lists that are incomplete or empty. One
/// for each link. Has no clock.
class removal_rules {
public:
  /// Some SDKs need this long to register again after all servers have restarted.
  static constexpr milliseconds connection_settles{90'000};

  enum class doubt : std::uint8_t {
    none,
    /// All servers may have restarted, and applications may still be registering again.
    new_connection,
    /// The list is empty, so another server has to agree.
    empty_list,
    /// A large part of all copies would be removed at the same time.
    many_removals,
  };

  struct evidence {
    /// Copies that the list does not contain.
    std::size_t missing = 0;
    bool is_empty = false;
    /// Since when the connection is open that returned the list.
    steady_time open_since{};
    /// The last doubt about this service that was resolved: its time is over, or another server
    /// has returned the same.
    doubt resolved = doubt::none;
    bool has_other_server = false;
  };

  struct verdict {
    doubt why = doubt::none;
    /// When to read the list again. With an `empty_list`, this is for the case that the other
    /// server does not answer.
    steady_time look_again{};

    bool removes() const { return why == doubt::none; }
  };

  /// @param copies the number of copies of the link
  verdict judge(const evidence& x, std::size_t copies, steady_time now);

  /// An operator confirms that many instances were removed. Applies for a while, but doesn't end
  /// the doubts about later connections.
  void accept(steady_time now) { accepted_ = now; }

private:
  static constexpr milliseconds accepted_for{600'000};

  struct removal {
    steady_time at;
    std::size_t count;
  };

  std::size_t removed_lately(steady_time now);

  std::deque<removal> removals_;
  steady_time accepted_ = never;
};

/// For operators.
std::string_view to_string(removal_rules::doubt x);

} // namespace nacre
