#pragma once

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <span>
#include <utility>

namespace nacre {

/// An immutable array. Copies share its memory, which also holds the reference count.
template <class T>
class shared_array {
public:
  shared_array() = default;
  shared_array(const shared_array& x) : block_(x.block_) {
    if (block_)
      block_->users.fetch_add(1, std::memory_order_relaxed);
  }
  shared_array(shared_array&& x) noexcept : block_(std::exchange(x.block_, nullptr)) {}
  shared_array& operator=(shared_array x) noexcept {
    std::swap(block_, x.block_);
    return *this;
  }
  ~shared_array() {
    if (!block_ || block_->users.fetch_sub(1, std::memory_order_acq_rel) > 1)
      return;
    std::destroy_n(block_->items(), block_->size);
    ::operator delete(block_);
  }

  std::size_t size() const { return block_ ? block_->size : 0; }
  bool empty() const { return size() == 0; }
  const T* begin() const { return block_ ? block_->items() : nullptr; }
  const T* end() const { return begin() + size(); }
  const T& operator[](std::size_t i) const { return block_->items()[i]; }

  /// This array with `removed` items at `at` replaced by `added`, whose items are moved.
  shared_array spliced(std::size_t at, std::size_t removed, std::span<T> added) const {
    return shared_array(size() - removed + added.size(), [&](T* out) {
      out = std::uninitialized_copy(begin(), begin() + at, out);
      out = std::uninitialized_move(added.begin(), added.end(), out);
      std::uninitialized_copy(begin() + at + removed, end(), out);
    });
  }

  shared_array part(std::size_t from, std::size_t to) const {
    return shared_array(
      to - from, [&](T* out) { std::uninitialized_copy(begin() + from, begin() + to, out); });
  }

private:
  /// The items follow in the same allocation.
  struct block {
    std::atomic<std::uint32_t> users;
    std::uint32_t size;
    T* items() { return reinterpret_cast<T*>(this + 1); }
  };
  static_assert(alignof(T) <= sizeof(block));

  /// @param fill constructs all items at the given address, and must not throw
  template <class Fill>
  shared_array(std::size_t size, Fill fill) {
    if (size == 0)
      return;
    block_ = new (::operator new(sizeof(block) + size * sizeof(T)))
      block{1, static_cast<std::uint32_t>(size)};
    fill(block_->items());
  }

  block* block_ = nullptr;
};

struct no_checksum {
  std::uint32_t operator()(const auto&) const { return 0; }
};

/// An immutable sorted set. `with` and `without` return a new version, which shares most of its
/// memory with the old one. Any thread can read a version without a lock.
///
/// The items are in chunks. A change copies one chunk and the list of chunks, which are both about
/// as long as the square root of the size, so filling a set does not take quadratic time.
///
/// `Key` is a function object from an item to its key; keys are ordered by `<`.
template <class Item, class Key, class Checksum = no_checksum>
class persistent_set {
  using chunk = shared_array<Item>; // never empty

  /// Grows with the square root of the size, so that the list of chunks does not grow faster.
  static std::size_t chunk_items_max(std::size_t size) {
    return std::max<std::size_t>(64, 2 * static_cast<std::size_t>(std::sqrt(size)));
  }

public:
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  /// The sum of the `Checksum`s of all items.
  std::uint32_t checksum() const { return checksum_; }

  /// Where the item of a key is, or would be inserted. Valid for sets with the same items.
  struct place {
    std::size_t chunk = 0;
    std::size_t item = 0;
    bool taken = false;
  };

  template <class K>
  place locate(const K& key) const {
    return empty() ? place() : locate_in(chunk_for(key), key);
  }

  /// Like `locate`, but faster if `key` is the very object that `Key` returns for an item:
  /// comparing addresses reads no other keys, which may be spread over the memory.
  template <class K>
  place locate_by_address(const K& key) const {
    if (empty())
      return {};
    auto at = chunk_for(key);
    auto& items = chunks_[at];
    auto i = std::find_if(items.begin(), items.end(), [&](auto& x) { return &Key{}(x) == &key; });
    if (i == items.end())
      return locate_in(at, key);
    return {at, static_cast<std::size_t>(i - items.begin()), true};
  }

  /// @returns null if no item is there
  const Item* at(const place& x) const { return x.taken ? &chunks_[x.chunk][x.item] : nullptr; }

  /// @returns null if there is no item with this key
  template <class K>
  const Item* find(const K& key) const {
    return at(locate(key));
  }

  /// This set with `item`, which replaces an item with the same key.
  persistent_set with(Item item) const {
    auto where = locate(Key{}(item));
    return with(where, std::move(item));
  }

  /// This set with `item` at a known place.
  persistent_set with(const place& where, Item item) const {
    auto size = size_ + (where.taken ? 0 : 1);
    auto sum = checksum_ + Checksum{}(item) - (where.taken ? Checksum{}(*at(where)) : 0);
    auto old = empty() ? chunk() : chunks_[where.chunk];
    chunk changed[] = {old.spliced(where.item, where.taken ? 1 : 0, {&item, 1}), {}};
    auto& items = changed[0];
    if (items.size() <= chunk_items_max(size_))
      return {chunks_.spliced(where.chunk, empty() ? 0 : 1, {changed, 1}), size, sum};
    // Split a full chunk in half. If keys are added in rising order, keep it full instead.
    bool at_end = where.item == old.size();
    auto half = at_end ? items.size() - 1 : items.size() - items.size() / 2;
    changed[1] = items.part(half, items.size());
    changed[0] = items.part(0, half);
    return {chunks_.spliced(where.chunk, 1, changed), size, sum};
  }

  /// This set without the item of `key`. Copies nothing if there is none.
  template <class K>
  persistent_set without(const K& key) const {
    auto where = locate(key);
    if (!where.taken)
      return *this;
    auto items = chunks_[where.chunk].spliced(where.item, 1, {});
    return {chunks_.spliced(where.chunk, 1, {&items, items.empty() ? 0u : 1u}), size_ - 1,
            checksum_ - Checksum{}(*at(where))};
  }

  /// Calls `f` with each item, in the order of the keys.
  template <class F>
  void for_each(F f) const {
    for (auto& part : chunks_)
      for (auto& item : part)
        f(item);
  }

  template <class Condition>
  bool any_of(Condition holds) const {
    return std::ranges::any_of(chunks_,
                               [&](auto& part) { return std::ranges::any_of(part, holds); });
  }

  persistent_set() = default;

private:
  persistent_set(shared_array<chunk> chunks, std::uint32_t size, std::uint32_t sum)
    : chunks_(std::move(chunks)), size_(size), checksum_(sum) {}

  /// The chunk that holds `key`, or would hold it. The set must not be empty.
  template <class K>
  std::size_t chunk_for(const K& key) const {
    auto after = std::upper_bound(chunks_.begin() + 1, chunks_.end(), key,
                                  [](const K& k, const chunk& part) { return k < Key{}(part[0]); });
    return static_cast<std::size_t>(after - chunks_.begin()) - 1;
  }

  template <class K>
  place locate_in(std::size_t at, const K& key) const {
    auto& items = chunks_[at];
    auto i = std::lower_bound(items.begin(), items.end(), key,
                              [](const Item& item, const K& k) { return Key{}(item) < k; });
    return {at, static_cast<std::size_t>(i - items.begin()), i != items.end() && Key{}(*i) == key};
  }

  shared_array<chunk> chunks_;
  std::uint32_t size_ = 0;
  std::uint32_t checksum_ = 0;
};

} // namespace nacre
