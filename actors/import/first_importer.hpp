#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <random>

#include "actors/import/import_plan.hpp"

namespace nacre {

/// Carries out the first import once the group has recorded it. The leader does that, and another
/// node takes over if there is no progress. One thread at a time.
class first_importer {
public:
  /// @param read is called once, when this node has to import. Throws `import_error`
  first_importer(node_context_ptr node, std::function<import_set()> read)
    : node_(std::move(node)), read_(std::move(read)), random_(node_->run_id) {}

  /// Call this repeatedly.
  /// @throws import_error if the import can't succeed with these files
  void update();

private:
  enum class phase : std::uint8_t { waiting, claiming, writing, finishing };
  using shared_outcome = std::shared_ptr<cell<std::optional<outcome>>>;

  bool is_my_turn();
  void claim();
  void write();
  /// Sorts a step into the changes for `write`, and `last_`.
  void take(import_step& step, std::vector<replicated::command>& changes);
  void send(phase next, std::vector<replicated::command> changes);
  void log_result() const;

  const node_context_ptr node_;
  const std::function<import_set()> read_;
  std::mt19937_64 random_;
  std::optional<import_set> set_;

  phase phase_ = phase::waiting;
  /// The first error of the changes of this phase, once all have ended.
  shared_outcome result_;
  /// Ends this run, and has its number.
  replicated::finish_import last_;
  /// Sentences about the copies that this run skips.
  std::vector<std::string> skipped_;

  /// The run and the version of the table of configurations, and since when they are the same.
  std::pair<std::uint64_t, std::uint64_t> progress_;
  steady_time progress_since_ = never;
};

} // namespace nacre
