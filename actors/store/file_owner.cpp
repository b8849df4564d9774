#include "actors/store/file_owner.hpp"

#include <array>
#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actors/store/store_disk.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

std::string name_of(uid_t user) {
  passwd entry{}, *found = nullptr;
  std::array<char, 4096> text{};
  if (getpwuid_r(user, &entry, text.data(), text.size(), &found) == 0 && found)
    return found->pw_name;
  return "user " + std::to_string(user);
}

} // namespace

std::string foreign_owner(const fs::path& path) {
  struct stat of{};
  if (stat(path.c_str(), &of) != 0 || of.st_uid == geteuid())
    return {};
  int needed = S_ISDIR(of.st_mode) ? R_OK | W_OK | X_OK : R_OK | W_OK;
  if (faccessat(AT_FDCWD, path.c_str(), needed, AT_EACCESS) == 0 || errno != EACCES)
    return {};
  return "it belongs to " + name_of(of.st_uid) + ", not to " + name_of(geteuid());
}

void take_owner_of(const fs::path& like, const fs::path& path) {
  struct stat of{};
  if (geteuid() == 0
      && (stat(like.c_str(), &of) != 0 || lchown(path.c_str(), of.st_uid, of.st_gid) != 0))
    throw store_error(path.string() + " can't get the owner of " + like.string() + ": "
                      + std::strerror(errno));
}

} // namespace nacre
