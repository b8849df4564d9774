#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/base/refusal_counter.hpp"

namespace nacre {

/// Shorter pushes don't count towards the budget for unread responses.
inline constexpr std::size_t long_push_bytes = 16 * 1024;

/// Limits a resource, usually bytes of memory, in total, per address and per connection, so that no
/// client can use all of it. Small or short-lived amounts are not counted, which saves the lock.
/// Thread-safe.
class address_budget {
public:
  struct bounds {
    std::size_t all;
    std::size_t address;
    std::size_t connection;
    /// Room beyond `all` for addresses that use little, so that a few others can't lock them out.
    std::size_t spare = 0;
  };

  /// Memory that several shares keep alive together. It counts once towards each limit.
  struct shared_bytes {
    const void* id = nullptr;
    std::size_t size = 0;
    auto operator<=>(const shared_bytes&) const = default;
  };

  struct amount {
    amount(std::size_t alone = 0) : own(alone) {}
    amount(std::size_t alone, const std::string& text) : own(alone), shared{&text, text.size()} {}

    std::size_t own;
    shared_bytes shared;
  };

  /// @param what names the resource in the log
  explicit address_budget(bounds max, std::string_view what = "bytes") : max_(max), what_(what) {}

  /// The amount reserved for one response, request body or the like. The destructor releases it.
  class share {
  public:
    share() = default;
    share(share&& other) noexcept
      : budget_(std::exchange(other.budget_, nullptr)),
        address_(std::move(other.address_)),
        connection_(std::move(other.connection_)),
        amount_(other.amount_) {}
    share& operator=(share&& other) noexcept {
      std::swap(budget_, other.budget_);
      std::swap(address_, other.address_);
      std::swap(connection_, other.connection_);
      std::swap(amount_, other.amount_);
      return *this;
    }
    ~share() {
      if (budget_)
        budget_->give_back(*this, amount_);
    }

    /// False if the reservation was refused, and for a default-constructed share.
    explicit operator bool() const { return budget_ != nullptr; }

    std::size_t size() const { return amount_.own + amount_.shared.size; }

  private:
    friend class address_budget;
    share(address_budget* budget, std::string address, std::string connection)
      : budget_(budget), address_(std::move(address)), connection_(std::move(connection)) {}

    address_budget* budget_ = nullptr;
    std::string address_;
    std::string connection_;
    amount amount_;
  };

  /// Waits for room after `take` has refused a share. Must not outlive the budget.
  class waiter {
  public:
    /// @param notify is called once for each wait, on any thread. The call can come shortly after
    ///   the waiter was destroyed
    waiter(address_budget& budget, std::function<void()> notify)
      : budget_(budget), notify_(std::move(notify)) {}
    waiter(const waiter&) = delete;
    waiter& operator=(const waiter&) = delete;
    ~waiter();

  private:
    friend class address_budget;

    address_budget& budget_;
    const std::function<void()> notify_;
    std::string address_;
    amount wanted_;
    /// Nothing while it doesn't wait.
    std::optional<std::list<waiter*>::iterator> place_;
  };

  /// Reserves `wanted`. The first share of an address or connection is granted whatever its size.
  /// @param connection identifies a connection of the address. Empty if there is no limit per
  ///   connection
  /// @param otherwise starts to wait if the share is refused. Room is not reserved for it
  /// @returns a share that converts to false if a limit is reached
  share take(const std::string& address, amount wanted, const std::string& connection = {},
             waiter* otherwise = nullptr);

  /// Makes `x` a share of this size. It must be empty, or one of this address without shared bytes.
  /// @returns false if it can't grow, because a limit is reached. `x` then stays as it is
  bool resize(share& x, const std::string& address, std::size_t size);

  struct figures {
    bounds max;
    std::size_t used, peak;
    std::uint64_t refused;
    /// The address with the largest use.
    std::string largest_user;
    std::size_t largest_use;
  };
  figures now() const;

  /// The number of refusals. Takes no lock.
  std::uint64_t refused() const { return refusals_.total(); }

private:
  struct usage {
    std::size_t bytes = 0;
    /// The number of shares with each shared part.
    std::map<shared_bytes, std::size_t> holders;

    /// @param own the current size of a share that is to be extended by `x`
    bool has_room(const amount& x, std::size_t max, std::size_t own = 0) const;
    void add(const amount& x);
    void remove(const amount& x);
  };
  using usages = std::map<std::string, usage>;

  static bool has_room(const usages& all, const std::string& key, const amount& x, std::size_t max,
                       std::size_t own = 0);
  static void remove(usages& all, const std::string& key, const amount& x);
  bool reserve(share& x, const amount& more, waiter* otherwise);
  bool fits_spare(const std::string& address, const amount& x) const;
  void give_back(const share& x, const amount& part);
  std::vector<std::function<void()>> take_waiters_with_room();

  const bounds max_;
  const std::string_view what_;
  refusal_counter refusals_;
  mutable std::mutex lock_;
  std::size_t peak_ = 0;
  usage all_;
  usages by_address_;
  usages by_connection_;
  /// By address, the first one next. No list is empty.
  std::map<std::string, std::list<waiter*>> waiting_;
};

} // namespace nacre
