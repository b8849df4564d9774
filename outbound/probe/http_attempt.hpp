#pragma once

#include <array>

#include "outbound/probe/tcp_attempt.hpp"

namespace nacre {

/// Requests one page and checks the status of the response (Nacos `HttpHealthCheckProcessor`). It
/// does not read the body and does not follow redirects.
class http_attempt final : public tcp_attempt {
public:
  using tcp_attempt::tcp_attempt;

  void start() override;

private:
  void on_connected() override;
  void do_write();
  void do_read();
  void on_read(const boost::system::error_code& ec, std::size_t bytes);
  probe_answer outcome_of(int status) const;

  /// The part of the request that has not been sent yet.
  std::string request_;
  /// The response headers that have arrived. If they are longer, the probe fails.
  std::array<char, 4096> head_;
  std::size_t head_bytes_ = 0;
};

} // namespace nacre
