#include "outbound/probe/mysql_attempt.hpp"

#include <boost/asio/write.hpp>

#include "outbound/probe/probe_loop.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

using boost::system::error_code;

namespace {

/// Asks whether the server accepts writes. This is Nacos' query.
constexpr std::string_view master_check = "show global variables where variable_name='read_only'";

/// MariaDB has several values for a server that accepts no writes. Some servers and proxies return
/// a number, or lack the variable.
bool means_writable(std::string_view read_only) {
  return equals_ignore_case(read_only, "OFF") || read_only == "0" || read_only.empty();
}

probe_answer refused_login() {
  return failed_for_sure("can't log in safely: use a user without a password");
}

} // namespace

std::string_view mysql_attempt::command() const {
  auto text = trim(order().checker->command);
  return text.empty() ? master_check : text;
}

refused_logins::login mysql_attempt::login() const {
  auto& checker = *order().checker;
  return {target(), checker.user, checker.password};
}

void mysql_attempt::start() {
  if (!loop().refused().may_try(login(), started()))
    return finish(refused_login());
  loop().set_deadline(whole_, probe_wait::whole);
  tcp_attempt::start();
}

void mysql_attempt::on_connected() {
  phase().unlink();
  do_read();
}

void mysql_attempt::do_read() {
  socket().async_read_some(
    boost::asio::buffer(received_),
    [this, self = shared_from_this()](error_code ec, std::size_t bytes) { on_read(ec, bytes); });
}

void mysql_attempt::on_read(const error_code& ec, std::size_t bytes) {
  if (is_done())
    return;
  if (ec)
    return finish(failure_of(ec));
  session_.take({received_.data(), bytes});
  if (session_.is_logged_in())
    loop().refused().remove(login());
  do_write();
}

void mysql_attempt::do_write() {
  auto on_written = [this, self = shared_from_this()](error_code ec, std::size_t) {
    if (is_done())
      return;
    session_.output().clear();
    if (session_.now() != mysql_session::state::running)
      return finish(result());
    ec ? finish(failure_of(ec)) : do_read();
  };
  boost::asio::async_write(socket(), boost::asio::buffer(session_.output()), std::move(on_written));
}

probe_answer mysql_attempt::result() {
  using enum mysql_session::state;
  switch (session_.now()) {
    case answered:
      if (equals_ignore_case(command(), master_check) && !means_writable(session_.second_column()))
        return failed_slower("it is read-only (a replica)");
      return well("answered");
    case refused:
      return failed_for_sure("error " + std::to_string(session_.error_number()));
    case unsafe_login:
      loop().refused().add(login(), std::chrono::steady_clock::now());
      return refused_login();
    case running:
    case not_mysql:
      break;
  }
  return failed_slowest("not MySQL");
}

void mysql_attempt::close() {
  whole_.unlink();
  tcp_attempt::close();
}

} // namespace nacre
