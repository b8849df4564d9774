#include "actors/tables/replica_table.hpp"

namespace nacre {

namespace {

/// FNV-1a. Not `std::hash`, because nodes compare the results.
class stable_hash {
public:
  stable_hash& add(std::string_view text) {
    for (auto c : text)
      add_byte(static_cast<unsigned char>(c));
    add_byte(0xff); // separates texts, as UTF-8 never contains it
    return *this;
  }

  stable_hash& add(std::uint64_t number) {
    for (int i = 0; i < 8; ++i)
      add_byte(static_cast<unsigned char>(number >> i * 8));
    return *this;
  }

  std::uint64_t value() const {
    auto x = state_ ^ state_ >> 32; // the low bits select the bucket, so mix all bits into them
    x *= 0xD6E8FEB86659FD93ull;
    return x ^ x >> 32;
  }

private:
  void add_byte(unsigned char x) { state_ = (state_ ^ x) * 0x100000001B3ull; }

  std::uint64_t state_ = 0xCBF29CE484222325ull;
};

stable_hash hash_of(const client_id& client) {
  stable_hash x;
  x.add(client.ip).add(std::uint64_t{client.port} << 1 | (is_connection(client.kind) ? 1 : 0));
  return x;
}

/// Maximum number of tombstones dropped for each new one. More than one, so that their number
/// falls.
constexpr std::size_t forgotten_with_each = 2;

} // namespace

std::size_t replica_table::bucket_of(const client_id& client) {
  return hash_of(client).value() % buckets_count;
}

std::uint64_t replica_table::digest_of(const replica& x) {
  if (!is_alive(x.state))
    return 0;
  auto& service = *x.lease->service;
  return hash_of(x.lease->client)
    .add(service.namespace_id)
    .add(service.group)
    .add(service.name)
    .add(static_cast<std::uint64_t>(x.version))
    .add(static_cast<std::uint64_t>(x.state))
    .value();
}

std::optional<replica> replica_table::copy_of(const key& x) const {
  auto& p = parts_[bucket_of(x.client)];
  std::lock_guard guard(p.lock);
  const replica* known = p.find(x);
  return known ? std::optional(*known) : std::nullopt;
}

std::optional<replica> replica_table::find(const client_id& client,
                                           const service_key_view& service) const {
  return copy_of({client, service});
}

std::optional<replica> replica_table::find(const lease& x) const { return copy_of(x); }

void replica_table::put(replica x) {
  bool gone = !is_alive(x.state);
  {
    auto& p = parts_[bucket_of(x.lease->client)];
    std::lock_guard guard(p.lock);
    auto* known = p.find(*x.lease);
    put(p, known, std::move(x));
  }
  if (gone)
    sweep(never, forgotten_with_each);
}

void replica_table::raise_version(const lease_ptr& lease, std::int64_t version) {
  auto& p = parts_[bucket_of(lease->client)];
  std::lock_guard guard(p.lock);
  auto* known = p.find(*lease);
  if (!known || !is_alive(known->state) || known->version >= version)
    return;
  auto x = static_cast<const replica&>(*known);
  x.version = version;
  put(p, known, std::move(x));
}

void replica_table::put_if_newer(replica x) {
  bool gone = !is_alive(x.state);
  {
    auto& p = parts_[bucket_of(x.lease->client)];
    std::lock_guard guard(p.lock);
    auto* known = p.find(*x.lease);
    if (!known || known->version < x.version)
      put(p, known, std::move(x));
  }
  if (gone)
    sweep(never, forgotten_with_each);
}

void replica_table::put(part& p, entry* known, replica x) {
  if (is_alive(x.state)) {
    ++alive_;
  } else {
    std::lock_guard guard(tombstones_lock_);
    tombstones_.push_back({x.lease, x.gone_since});
  }
  // A service keeps its old object after a repeated registration, and the sums must stay equal.
  if (known && known->what && x.what && same_publication(*known->what, *x.what))
    x.what = known->what;
  publication_checksum checksum;
  sums_.replace(*x.lease->service, known ? checksum(known->what) : 0, checksum(x.what));
  if (known) {
    p.digest ^= digest_of(*known);
    alive_ -= is_alive(known->state) ? 1 : 0;
    static_cast<replica&>(*known) = std::move(x);
  } else {
    known = new entry(std::move(x));
    p.records.put(known);
    ++size_;
  }
  p.digest ^= digest_of(*known);
}

std::vector<replica> replica_table::bucket(std::size_t index) const {
  return bucket(index, [](const replica&) { return true; });
}

std::vector<std::uint64_t> replica_table::digests() const {
  std::vector<std::uint64_t> result;
  result.reserve(buckets_count);
  for (auto& p : parts_) {
    std::lock_guard guard(p.lock);
    result.push_back(p.digest);
  }
  return result;
}

std::optional<replica_table::tombstone> replica_table::take_tombstone(steady_time limit) {
  std::lock_guard guard(tombstones_lock_);
  bool due = !tombstones_.empty()
             && (tombstones_.size() > tombstones_max_ || tombstones_.front().since < limit);
  if (!due)
    return std::nullopt;
  auto x = std::move(tombstones_.front());
  tombstones_.pop_front();
  return x;
}

void replica_table::sweep(steady_time limit, std::size_t at_most) {
  for (; at_most > 0; --at_most) {
    auto oldest = take_tombstone(limit);
    if (!oldest)
      return;
    auto& p = parts_[bucket_of(oldest->lease->client)];
    std::lock_guard guard(p.lock);
    auto* known = p.find(*oldest->lease);
    if (!known || is_alive(known->state) || known->gone_since != oldest->since)
      continue; // registered again since then
    p.records.erase(*known);
    --size_;
  }
}

} // namespace nacre
