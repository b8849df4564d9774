# Chooses GCC's standard library, and how programs get it.

# clang would take that of Debian's GCC, and can't find one that is installed elsewhere.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT NACRE_ARCH)
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE
                  RESULT_VARIABLE failed)
  if(failed)
    message(FATAL_ERROR "nacre needs the standard library of GCC 16 or newer, but no working g++ is on the PATH")
  endif()
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  cmake_path(NORMAL_PATH gcc_folder)
  string(APPEND CMAKE_CXX_FLAGS " --no-default-config \"--gcc-install-dir=${gcc_folder}\"")
endif()

# The library of a build folder changes with the PATH, so earlier results don't count.
unset(HAS_LIBSTDCXX_16 CACHE)
unset(OVERLOOKS_MONOTONIC_WAITS CACHE)
include(CheckCXXSourceCompiles)
check_cxx_source_compiles("
  #include <version>
  static_assert(_GLIBCXX_RELEASE >= 16);
  int main() {}" HAS_LIBSTDCXX_16)
if(NOT HAS_LIBSTDCXX_16)
  message(FATAL_ERROR "nacre needs the standard library of GCC 16 or newer. Put that g++ first on the PATH, "
                      "and let CXX name no older one")
endif()

# The system's shared library may be older. Sanitizers need a shared one, to intercept its functions.
if(NACRE_SANITIZE)
  execute_process(COMMAND g++ -print-file-name=libstdc++.so OUTPUT_VARIABLE shared OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH "${shared}" shared)
  cmake_path(GET shared PARENT_PATH CMAKE_BUILD_RPATH)
elseif(NOT NACRE_ARCH) # with these options, clang would link the static binary with a shared glibc
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -static-libstdc++ -static-libgcc")
endif()

# A libstdc++ that was built for an old glibc times its waits with the wall clock. Setting that clock
# back would then stop all timers.
check_cxx_source_compiles("
  #include <condition_variable>
  #ifdef _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT
  #error
  #endif
  int main() { return &pthread_cond_clockwait == nullptr; }" OVERLOOKS_MONOTONIC_WAITS)
if(OVERLOOKS_MONOTONIC_WAITS)
  add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)
endif()
