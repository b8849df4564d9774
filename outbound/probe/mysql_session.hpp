#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace nacre {

/// The client's side of MySQL's protocol, for one login and one query. Any client can register a
/// server, so it reads a limited amount of data, and sends neither the password nor a file,
/// whatever the server asks for. Pure, one thread.
class mysql_session {
public:
  enum class state : std::uint8_t {
    running,
    /// The query has succeeded.
    answered,
    /// The server has sent an error, see `error_number`.
    refused,
    /// The server wants the password itself.
    unsafe_login,
    not_mysql,
  };

  /// The texts must outlive the session.
  mysql_session(std::string_view user, std::string_view password, std::string_view command)
    : user_(user), password_(password), command_(command) {}

  /// Takes the next bytes from the server. Ignores them unless the session is running.
  void take(std::string_view bytes);

  /// Pending bytes for the server. The caller erases them after sending.
  std::string& output() { return output_; }

  state now() const { return state_; }
  bool is_logged_in() const { return at_ > stage::login; }
  unsigned error_number() const { return error_number_; }

  /// The second column of the first row. Empty if the result has none.
  const std::string& second_column() const { return second_column_; }

private:
  enum class stage : std::uint8_t { greeting, login, answer, columns, rows };

  state take_packet(std::string_view body);
  state take_greeting(std::string_view body);
  state take_login(std::string_view body);
  state take_answer(std::string_view body);
  state take_column(std::string_view body);
  state take_row(std::string_view body);
  void send(std::string_view body);
  void send_command(std::string_view body);

  const std::string_view user_;
  const std::string_view password_;
  const std::string_view command_;
  state state_ = state::running;
  stage at_ = stage::greeting;
  /// The start of the next packet.
  std::string input_;
  std::size_t bytes_ = 0;
  std::string output_;
  /// The number of the next packet, in either direction.
  std::uint8_t sequence_ = 0;
  unsigned missing_columns_ = 0;
  unsigned error_number_ = 0;
  std::string second_column_;
};

} // namespace nacre
