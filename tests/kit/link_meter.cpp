#include "tests/kit/link_meter.hpp"

#include <format>

#include <boost/container_hash/hash.hpp>

#include "actors/cluster/replication.hpp"
#include "protocol/wire/cluster_codec.hpp"
#include "protocol/wire/unreadable_frame.hpp"

namespace nacre::test {

template <class... Key>
void link_meter::count(std::size_t bytes, const Key&... key) {
  std::size_t hash = 0;
  (boost::hash_combine(hash, key), ...);
  if (!seen_.insert(hash).second)
    repeated_ += bytes;
}

void link_meter::count_records(const std::vector<instance_record>& records) {
  for (const auto& x : records)
    count(wire_bytes(x), "record", x.summary.key.client, x.summary.key.service, x.summary.version);
}

void link_meter::count_store(const store_message& x) {
  if (const auto* writes = std::get_if<store_request>(&x.what))
    for (const auto& request : writes->requests)
      count(request.size(), "write", term_, request);
  if (const auto* answer = std::get_if<store_config_answer>(&x.what))
    for (const auto& row : answer->rows) // a request for the history also covers current contents
      count(row.bytes.size(), "row", answer->gap.until, row.place);
  const auto* raft = std::get_if<store_raft>(&x.what);
  if (!raft)
    return;
  term_ = raft->term;
  if (const auto* append = std::get_if<raft::append_request>(&raft->body))
    for (const auto& entry : append->entries)
      count(entry.data.size(), "entry", term_, entry.data);
  if (const auto* chunk = std::get_if<raft::state_chunk>(&raft->body))
    count(chunk->bytes.size(), "chunk", term_, chunk->last.index, chunk->offset);
}

void link_meter::add(const std::string& frame) try {
  all_ += frame.size();
  auto message = decode_frame(frame).message;
  if (auto* store = std::get_if<store_message>(&message))
    count_store(*store);
  if (auto* batch = std::get_if<record_batch>(&message))
    count_records(batch->records);
  if (auto* chunk = std::get_if<snapshot_chunk>(&message))
    count_records(chunk->records);
  if (auto* listing = std::get_if<verify_listing>(&message))
    for (auto& x : listing->records)
      count(frame.size() / listing->records.size(), "listed", x.key.client, x.key.service,
            x.version);
} catch (const unreadable_frame&) { // some tests send these on purpose
  repeated_ += frame.size();
}

std::string link_meter::excess() const {
  constexpr std::size_t spare_bytes = std::size_t{1024} * 1024;
  auto necessary = all_ - repeated_;
  return repeated_ <= necessary * 3 / 10 + spare_bytes
           ? ""
           : std::format("{} bytes instead of {}", all_, necessary);
}

} // namespace nacre::test
