// Keeps the static program independent of the system that runs it. The linker's option --wrap
// sends glibc's own calls to these functions.

#include <cerrno>

#include <nss.h>

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker's names
extern "C" {

/// The modules of the system belong to its own glibc, and crash with another one.
void* __wrap_dlopen(const char*, int) { return nullptr; }
void* __wrap___libc_dlopen_mode(const char*, int) { return nullptr; }

/// Old container runtimes refuse this call with EPERM. glibc only tries `clone` after ENOSYS.
int __wrap___clone3() {
  errno = ENOSYS;
  return -1;
}

} // extern "C"
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)

namespace {

/// nsswitch.conf may name only modules, and then nothing would be found.
[[gnu::constructor]] void use_built_in_lookups() {
  __nss_configure_lookup("hosts", "files dns");
  __nss_configure_lookup("passwd", "files");
}

} // namespace
