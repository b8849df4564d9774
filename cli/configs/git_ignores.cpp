#include "cli/configs/git_ignores.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <memory>
#include <utility>

#include "cli/failure.hpp"

namespace nacre::cli {

std::set<std::string> ignored_by_git(const std::filesystem::path& folder,
                                     std::set<std::string> paths) {
  if (paths.empty())
    return {};
  paths.insert(".");
  using temporary_file = std::unique_ptr<FILE, decltype([](FILE* x) { (void)std::fclose(x); })>;
  temporary_file in(std::tmpfile()), out(std::tmpfile());
  bool is_written = in && out;
  for (const auto& x : paths)
    is_written = is_written && std::fwrite(x.c_str(), x.size() + 1, 1, in.get()) == 1;
  if (!is_written || std::fseek(in.get(), 0, SEEK_SET) != 0)
    throw failure("a temporary file can't be written");
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, fileno(in.get()), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, fileno(out.get()), STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  std::array<std::string, 6> words{"git", "-C", folder.string(), "check-ignore", "-z", "--stdin"};
  std::array<char*, words.size() + 1> arguments{};
  for (std::size_t i = 0; i < words.size(); ++i)
    arguments.at(i) = words.at(i).data();
  if (pid_t child = 0; posix_spawnp(&child, "git", &files, nullptr, arguments.data(), environ) == 0)
    waitpid(child, nullptr, 0);
  posix_spawn_file_actions_destroy(&files);
  std::set<std::string> ignored;
  std::string path;
  bool is_readable = std::fseek(out.get(), 0, SEEK_SET) == 0;
  for (int x = 0; is_readable && (x = std::fgetc(out.get())) != EOF;)
    if (x == 0)
      ignored.insert(std::exchange(path, {}));
    else
      path += static_cast<char>(x);
  return ignored.contains(".") ? std::set<std::string>() : ignored;
}

} // namespace nacre::cli
