#include "cli/configs/check_process.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <string_view>
#include <system_error>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace nacre::cli {

namespace {

constexpr std::size_t check_output_bytes_max = 2'048;

/// @returns 0, or the number of the error
int spawn_shell(pid_t& child, std::string command, std::string variable, int output) {
  std::vector<char*> environment{variable.data()};
  auto name = variable.substr(0, variable.find('=') + 1);
  for (char** x = environ; *x != nullptr; ++x)
    if (!std::string_view(*x).starts_with(name))
      environment.push_back(*x);
  environment.push_back(nullptr);
  std::string shell = "/bin/sh";
  std::string flag = "-c";
  std::array<char*, 4> words{shell.data(), flag.data(), command.data(), nullptr};

  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  sigset_t ignored_here;
  sigemptyset(&ignored_here);
  sigaddset(&ignored_here, SIGPIPE);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setsigdefault(&attributes, &ignored_here);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF);
  auto error =
    posix_spawn(&child, shell.c_str(), &files, &attributes, words.data(), environment.data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return error;
}

/// Waits briefly for output, and keeps its end.
void read_check_output(int from, int timeout_ms, std::string& output) {
  pollfd wanted{from, POLLIN, 0};
  std::array<char, 65'536> bytes{}; // all that a pipe holds
  auto count = poll(&wanted, 1, timeout_ms) > 0 ? read(from, bytes.data(), bytes.size()) : 0;
  output.append(bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  output.erase(0, output.size() - std::min(output.size(), check_output_bytes_max));
}

std::string await_check(pid_t child, int from, const std::function<bool()>& is_over,
                        std::string& output) {
  constexpr int poll_ms = 20;
  int status = 0;
  pid_t ended = 0;
  while ((ended = waitpid(child, &status, WNOHANG)) == 0) {
    if (is_over()) {
      kill(-child, SIGKILL);
      waitpid(child, &status, 0);
      return "did not end in time";
    }
    read_check_output(from, poll_ms, output);
  }
  read_check_output(from, 0, output);
  if (ended != child || !WIFEXITED(status))
    return "was killed";
  return WEXITSTATUS(status) == 0 ? ""
                                  : "exited with status " + std::to_string(WEXITSTATUS(status));
}

} // namespace

check_result run_check_process(const std::string& command, std::string variable,
                               const std::function<bool()>& is_over) {
  auto not_started = [](int error) {
    return "can't be started: " + std::generic_category().message(error);
  };
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    return {not_started(errno), {}};
  check_result result;
  pid_t child = 0;
  auto error = spawn_shell(child, command, std::move(variable), ends[1]);
  result.problem =
    error != 0 ? not_started(error) : await_check(child, ends[0], is_over, result.output);
  close(ends[0]);
  close(ends[1]);
  return result;
}

} // namespace nacre::cli
