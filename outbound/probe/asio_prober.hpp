#pragma once

#include <cstddef>
#include <memory>
#include <thread>

#include "actors/base/prober.hpp"

namespace nacre {

class probe_loop;

/// Probes targets over the network, on one thread of its own. Listeners are called on this thread,
/// with all results of about a millisecond. They must not block.
class asio_prober final : public prober {
public:
  /// @param sockets_max maximum number of open sockets; further orders wait. At most an eighth of
  /// the process' file descriptors are used
  explicit asio_prober(std::size_t sockets_max = 1024);

  /// Cancels all probes without results. Must not be called by a listener.
  ~asio_prober() override;

  asio_prober(const asio_prober&) = delete;
  asio_prober& operator=(const asio_prober&) = delete;

  void probe(std::vector<probe_order> orders, const listener& answers) override;

private:
  std::unique_ptr<probe_loop> loop_;
  std::thread thread_;
};

} // namespace nacre
