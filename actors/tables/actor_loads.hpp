#pragma once

#include <cstddef>
#include <map>
#include <mutex>
#include <string>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// How busy the actors of a node are, for its metrics. Asks each actor a question. The time until
/// the answer shows how long messages wait in its mailbox. Thread-safe.
class actor_loads {
public:
  struct load {
    std::size_t mailbox_length = 0;
    milliseconds delay{0};
  };

  /// An actor is being asked.
  /// @returns false if it has not answered the last question yet
  bool start(const std::string& actor, steady_time now);

  /// It has answered.
  void finish(const std::string& actor, std::size_t mailbox_length, steady_time now);

  /// There will be no answers to earlier questions.
  void cancel_all();

  /// By the name of the actor. If one doesn't answer, its delay grows.
  std::map<std::string, load> all(steady_time now) const;

private:
  struct entry {
    load last;
    /// When it was asked the question that it has not answered yet.
    steady_time asked = never;
  };

  mutable std::mutex lock_;
  std::map<std::string, entry> actors_;
};

} // namespace nacre
