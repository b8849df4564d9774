#pragma once

#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <string>
#include <thread>

#include <sys/wait.h>
#include <unistd.h>

namespace nacre::sdk::test {

/// ThreadSanitizer can't follow threads of a process that `fork` has created.
#ifdef __SANITIZE_THREAD__
constexpr bool has_thread_sanitizer = true;
#else
constexpr bool has_thread_sanitizer = false;
#endif

/// The context switches of all other threads, as text. Nothing if one of the threads is awake.
inline std::optional<std::string> switches_of_sleeping_threads() {
  std::string result;
  for (auto& thread : std::filesystem::directory_iterator("/proc/self/task")) {
    if (thread.path().filename() == std::to_string(::gettid()))
      continue;
    std::ifstream status(thread.path() / "status");
    for (std::string line; std::getline(status, line);) {
      if (line.starts_with("State:") && !line.ends_with("(sleeping)"))
        return std::nullopt;
      if (line.find("ctxt_switches:") != line.npos)
        result += line;
    }
  }
  return result;
}

/// Like `fork`, but tries again until no other thread has run meanwhile. A running thread may hold
/// a lock of AddressSanitizer's allocator, which would stay locked in the child forever.
inline pid_t fork_while_threads_sleep() {
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(1))) {
    auto before = switches_of_sleeping_threads();
    if (!before)
      continue;
    auto child = ::fork();
    if (child == 0)
      ::raise(SIGSTOP); // until the parent has checked its threads
    if (child <= 0)
      return child;
    if (switches_of_sleeping_threads() == before) {
      ::waitpid(child, nullptr, WUNTRACED);
      ::kill(child, SIGCONT);
      return child;
    }
    ::kill(child, SIGKILL);
    ::waitpid(child, nullptr, 0);
  }
}

/// Returns what `test` returns in a child process.
template <class Test>
int in_child(Test test) {
  std::cout << std::flush; // otherwise both processes write it
  auto child = fork_while_threads_sleep();
  if (child == 0) {
    ::alarm(10);
    ::_exit(test());
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

} // namespace nacre::sdk::test
