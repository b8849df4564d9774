#pragma once

#include <string>
#include <string_view>

#include <pthread.h>

namespace nacre {

/// Names the calling thread, and those that it starts later, for `top` and `perf`.
inline void name_thread(std::string_view name) {
  constexpr std::size_t bytes_max = 15;
  pthread_setname_np(pthread_self(), std::string(name.substr(0, bytes_max)).c_str());
}

} // namespace nacre
