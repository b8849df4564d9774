#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <list>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Delays and merges notifications. The first task of a key is due immediately. Tasks that follow
/// within the merge window are merged into one, which is due at the end of the window. To retry a
/// failed task, use `submit_later`.
///
/// Has no clock and no timer: the caller passes the time, and asks `next_due` when to return.
/// `Task` needs a function `void merge(Task&& newer)`.
template <class Key, class Task, class Hash = std::hash<Key>, class Equal = std::equal_to<Key>>
class delay_tasks {
public:
  /// @param window the length of the merge window, which starts when a task of the key was due
  /// @param tasks_max maximum number of pending tasks
  delay_tasks(milliseconds window, std::size_t tasks_max)
    : window_(window), tasks_max_(tasks_max) {}

  /// Adds a task, or merges it into the pending one of the same key, which is not postponed by
  /// that.
  /// @returns false if there are too many tasks
  bool submit(const Key& key, Task task, steady_time now) {
    auto i = keys_.find(key);
    auto due = now;
    if (i != keys_.end())
      due = std::max(now, i->second.quiet_from);
    return add(i, key, std::move(task), due);
  }

  /// Adds a task that is due after `delay`, regardless of the merge window.
  bool submit_later(const Key& key, Task task, steady_time now, milliseconds delay) {
    return add(keys_.find(key), key, std::move(task), now + delay);
  }

  /// Takes back a task that was due but has not run, so it starts no merge window.
  void put_back(const Key& key, Task task, steady_time now, milliseconds delay) {
    end_window(key, now);
    submit_later(key, std::move(task), now, delay);
  }

  /// Ends the merge window of a key that was just taken, so that its next task is due immediately.
  void end_window(const Key& key, steady_time now) {
    if (auto i = keys_.find(key); i != keys_.end())
      i->second.quiet_from = now;
  }

  /// Removes and returns up to `tasks_max` tasks that are due. The merge windows of their keys
  /// start now.
  std::vector<std::pair<Key, Task>>
  take_due(steady_time now, std::size_t tasks_max = std::numeric_limits<std::size_t>::max()) {
    std::vector<std::pair<Key, Task>> due;
    while (due.size() < tasks_max && !order_.empty() && order_.begin()->first <= now) {
      auto key = pop();
      auto i = keys_.find(key);
      if (i == keys_.end())
        continue;
      auto& x = i->second;
      if (x.task && x.due <= now) {
        due.emplace_back(std::move(key), std::move(*x.task));
        x.task.reset();
        --pending_;
        x.quiet_from = now + window_;
        order_[forget_at(x.quiet_from)].push_back(i->first);
      } else if (!x.task && x.quiet_from <= now) {
        keys_.erase(i);
      }
    }
    return due;
  }

  /// When to call `take_due` again. Nothing if there is nothing to wait for.
  std::optional<steady_time> next_due() const {
    return order_.empty() ? std::nullopt : std::optional(order_.begin()->first);
  }

  std::size_t pending() const { return pending_; }

private:
  struct entry {
    std::optional<Task> task;
    steady_time due{};
    steady_time quiet_from{};
  };

  using map = std::unordered_map<Key, entry, Hash, Equal>;

  bool add(typename map::iterator i, const Key& key, Task task, steady_time due) {
    if (i != keys_.end() && i->second.task) {
      i->second.task->merge(std::move(task));
      if (due < i->second.due) {
        i->second.due = due;
        order_[due].push_back(key);
      }
      return true;
    }
    if (pending_ >= tasks_max_)
      return false;
    auto& x = i != keys_.end() ? i->second : keys_[key];
    x.task = std::move(task);
    x.due = due;
    ++pending_;
    order_[due].push_back(key);
    return true;
  }

  /// Keys are forgotten together, once per window, so that the caller needs no timer for each.
  steady_time forget_at(steady_time quiet_from) const {
    if (window_ == milliseconds(0))
      return quiet_from;
    auto late = quiet_from.time_since_epoch() % window_;
    return late.count() > 0 ? quiet_from - late + window_ : quiet_from;
  }

  Key pop() {
    auto& keys = order_.begin()->second;
    auto key = std::move(keys.front());
    keys.pop_front();
    if (keys.empty())
      order_.erase(order_.begin());
    return key;
  }

  milliseconds window_;
  std::size_t tasks_max_;
  std::size_t pending_ = 0;
  map keys_;
  /// Under load, many keys share a time. `take_due` ignores entries that are outdated.
  std::map<steady_time, std::list<Key>> order_;
};

} // namespace nacre
