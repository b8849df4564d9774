#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "protocol/configs/config_change.hpp"
#include "protocol/nacos/shared_part.hpp"

namespace nacre {

/// How an answer contains a content: as it is, or as a JSON string with its quotes.
enum class content_form : std::uint8_t { plain, json };

/// Contents of configurations in memory: those that were read recently, and committed changes until
/// they are on the disk. Thread-safe.
class config_contents {
public:
  using content_ptr = std::shared_ptr<const std::string>;

  /// @param bytes_max limits the contents that are also on the disk
  explicit config_contents(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  /// Null if the content must be read from the disk.
  content_ptr find(const config_version& version);

  /// Adds a content that was read from the disk.
  void add(const config_version& version, content_ptr content);

  /// A long content as answers contain it. Null if it is not in memory.
  shared_part_ptr find(const config_version& version, content_form form);

  /// Adds a form to a content that `add` has kept. Both are dropped together.
  void add(const config_version& version, content_form form, shared_part_ptr part);

  /// Reports that the disk seems to lack a content. The `store` checks that, and fetches it.
  void suspect(std::uint64_t number);
  std::set<std::uint64_t> take_suspects();

  /// Adds the events and the content of a committed change. They stay until `written`.
  void add_unwritten(const configs::effect& x);
  void written(const configs::effect& x);
  /// Like `written`, for all changes up to this number.
  void written_up_to(std::uint64_t number);

  /// Whether the change or the content with this number is on its way to the disk.
  bool has_unwritten(std::uint64_t number) const;
  /// The events that are not on the disk yet.
  std::vector<config_event> unwritten_events(const config_key& of) const;
  std::optional<config_event> unwritten_event(std::uint64_t number) const;
  /// The newest ones of all configurations, at most `limit`, with numbers below `before`.
  std::vector<config_event> latest_unwritten(std::uint64_t before, std::size_t limit) const;

private:
  struct unwritten {
    /// Nothing if only the content is written, because the disk may lack it.
    std::optional<config_event> event;
    /// Null if the event has no new content.
    content_ptr content;
  };

  struct entry {
    std::uint64_t number;
    /// Each Raft group counts its changes from 1, so the number alone doesn't identify a content.
    std::string md5;
    content_ptr content;
    std::array<shared_part_ptr, 2> forms{};

    std::size_t bytes() const;
  };

  /// Null if there is none. Otherwise, it becomes the most recently used one.
  entry* use(const config_version& version);
  void drop(std::list<entry>::iterator x);
  void shrink();

  const std::size_t bytes_max_;
  mutable std::mutex lock_;
  /// By the numbers of their events.
  std::map<std::uint64_t, unwritten> unwritten_;
  /// The most recently used one first.
  std::list<entry> recent_;
  std::unordered_map<std::uint64_t, std::list<entry>::iterator> by_number_;
  std::size_t bytes_ = 0;
  std::set<std::uint64_t> suspects_;
};

} // namespace nacre
