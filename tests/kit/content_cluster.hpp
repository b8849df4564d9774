#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/configs/read_config.hpp"
#include "actors/store/sealed_row.hpp"
#include "protocol/configs/named_content.hpp"
#include "tests/kit/simulated_cluster.hpp"

namespace nacre::test {

/// A cluster whose stores divide their work into tiny parts, so that a few short configurations
/// cause snapshots, and contents that are fetched in several answers.
class content_cluster : public simulated_cluster {
public:
  explicit content_cluster(std::uint64_t seed, std::size_t count = 3)
    : simulated_cluster(seed, count) {
    node_options.cluster.rejoin_patience = node_options.cluster.load_patience;
    prepare_node = [this](std::size_t i) {
      nodes[i].context->store.sizes = sizes;
      nodes[i].disk->configs().set_limits(limits);
    };
  }

  store_sizes sizes{
    .long_log_bytes = 2'000, .snapshot_chunk_bytes = 500, .fetches_max = 2, .checked_max = 3};
  config_archive::limits limits{.part_bytes = 100, .rows_bytes = 150};

  static config_key key_of(std::size_t i) { return {"public", "G", "c" + std::to_string(i)}; }

  store_view view_of(std::size_t i) const {
    auto view = up(i) ? nodes[i].context->store.view.get() : nullptr;
    return view ? *view : store_view{};
  }

  /// Whether the readiness probe of Kubernetes succeeds.
  bool is_reliable(std::size_t i) const { return ready(i) && view_of(i).ready; }

  /// Announces the stop like SIGTERM does, and waits until the node may leave.
  void announce_stop(std::size_t i) {
    pending_write prepared;
    caf::anon_send(nodes[i].context->store.raft.get(), prepare_to_leave{prepared.ticket()});
    CHECK(run_until([&] { return prepared.done(); }, 30s));
  }

  /// All contents that queries on this node may ask for.
  std::vector<named_content> named_at(std::size_t i) const {
    std::vector<named_content> all;
    for (auto& entry : nodes[i].context->configs.table.all())
      for (auto& x : contents_named_by(entry))
        all.push_back(std::move(x));
    return all;
  }

  bool is_on_disk(std::size_t i, const config_version& x) const {
    return nodes[i].disk->configs().content(x).has_value();
  }

  enum class damage : std::uint8_t { flipped_bit, missing_part, other_text };

  void harm(std::size_t i, std::uint64_t number, damage how) {
    nodes[i].disk->change_content(number, [&](std::string row) -> std::string {
      row[0] ^= 1;
      if (how == damage::other_text) // only the MD5 shows this
        return sealed(row.substr(0, row.size() - seal_bytes));
      return how == damage::flipped_bit ? row : "";
    });
  }
};

} // namespace nacre::test
