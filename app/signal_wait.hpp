#pragma once

#include <chrono>
#include <csignal>

#include <fcntl.h>
#include <unistd.h>

namespace nacre {

/// Receives the signals that end the process: SIGTERM, SIGINT, and SIGHUP from a terminal that is
/// closed. Create this before any other thread starts: threads inherit the signal mask, so the
/// signals can't interrupt them.
class signal_wait {
public:
  signal_wait() {
    sigemptyset(&set_);
    for (int signal : {SIGTERM, SIGINT})
      sigaddset(&set_, signal);
    if (has_terminal() && !is_ignored(SIGHUP))
      sigaddset(&set_, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &set_, nullptr);
    // Make the write fail instead of ending the process.
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
    // Many services read their files again on these. A node has nothing to do, and must not end.
    if (!sigismember(&set_, SIGHUP))
      std::signal(SIGHUP, SIG_IGN);
    std::signal(SIGUSR1, SIG_IGN);
    std::signal(SIGUSR2, SIG_IGN);
  }

  /// Waits for a signal for up to `patience`. @returns its number, or 0 if none arrived
  int next(std::chrono::milliseconds patience) const {
    timespec limit{patience.count() / 1000, (patience.count() % 1000) * 1'000'000};
    auto signal = sigtimedwait(&set_, nullptr, &limit);
    return signal > 0 ? signal : 0;
  }

private:
  /// Services have none.
  static bool has_terminal() {
    int terminal = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
    if (terminal >= 0)
      close(terminal);
    return terminal >= 0;
  }

  /// `nohup` ignores SIGHUP for the program that it starts.
  static bool is_ignored(int signal) {
    struct sigaction present{};
    return sigaction(signal, nullptr, &present) == 0 && present.sa_handler == SIG_IGN;
  }

  sigset_t set_{};
};

} // namespace nacre
