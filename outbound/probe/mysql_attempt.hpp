#pragma once

#include <array>

#include "outbound/probe/mysql_session.hpp"
#include "outbound/probe/refused_logins.hpp"
#include "outbound/probe/tcp_attempt.hpp"

namespace nacre {

/// Logs in to a MySQL or MariaDB server and runs the command of the check. The default command asks
/// whether the server accepts writes (Nacos `MysqlHealthCheckProcessor`).
class mysql_attempt final : public tcp_attempt {
public:
  using tcp_attempt::tcp_attempt;

  void start() override;

private:
  void on_connected() override;
  void close() override;
  void do_write();
  void do_read();
  void on_read(const boost::system::error_code& ec, std::size_t bytes);
  probe_answer result();

  /// The login as `refused_logins` identifies it.
  refused_logins::login login() const;
  std::string_view command() const;

  mysql_session session_{order().checker->user, order().checker->password, command()};
  std::array<char, 1024> received_;
  deadline whole_{*this};
};

} // namespace nacre
