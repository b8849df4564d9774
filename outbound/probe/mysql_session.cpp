#include "outbound/probe/mysql_session.hpp"

#include <optional>

#include "protocol/access/mysql_login.hpp"

namespace nacre {

using namespace std::string_view_literals;

namespace {

constexpr std::size_t received_bytes_max = 64 * 1024;
constexpr std::size_t packet_header_bytes = 4;
/// MariaDB may offer several ways to log in, one after the other.
constexpr std::uint8_t login_sequence_max = 16;
/// Larger counts take more than one byte, and the next value asks for a local file.
constexpr unsigned columns_max = 250;

// The first byte of a packet.
constexpr unsigned ok_mark = 0x00;
constexpr unsigned protocol_version = 10;
constexpr unsigned end_mark = 0xFE;
constexpr unsigned switch_mark = 0xFE;
constexpr unsigned error_mark = 0xFF;

// The steps of `caching_sha2_password` after its challenge.
constexpr auto password_was_cached = "\x01\x03"sv;
constexpr auto password_is_needed = "\x01\x04"sv;

constexpr auto query_command = "\x03"sv;
constexpr auto quit_command = "\x01"sv;

// Capabilities.
constexpr std::uint32_t long_password = 1;
constexpr std::uint32_t protocol_41 = 1 << 9;
constexpr std::uint32_t transactions = 1 << 13;
constexpr std::uint32_t secure_connection = 1 << 15;
constexpr std::uint32_t multi_results = 1 << 17; // for stored procedures
constexpr std::uint32_t plugin_names = 1 << 19;

/// Reads the fields of a packet. Beyond its end, they are empty and `is_complete` is false.
class packet_reader {
public:
  explicit packet_reader(std::string_view body) : rest_(body) {}

  std::string_view bytes(std::size_t count) {
    is_complete_ = is_complete_ && count <= rest_.size();
    auto x = rest_.substr(0, count);
    rest_.remove_prefix(x.size());
    return x;
  }

  /// The lowest byte comes first.
  std::uint32_t number(std::size_t size) {
    std::uint32_t result = 0;
    auto x = bytes(size);
    for (auto i = x.rbegin(); i != x.rend(); ++i)
      result = result << 8 | static_cast<unsigned char>(*i);
    return result;
  }

  std::string_view until_nul() {
    auto x = bytes(rest_.find('\0'));
    bytes(1);
    return x;
  }

  /// A text that starts with its length. Nothing for NULL.
  std::optional<std::string_view> counted_text() {
    constexpr unsigned null_mark = 0xFB;
    constexpr unsigned two_bytes_mark = 0xFC; // no longer text fits into a packet
    auto first = number(1);
    if (first == null_mark)
      return std::nullopt;
    return bytes(first < null_mark ? first : first == two_bytes_mark ? number(2) : rest_.npos);
  }

  std::string_view rest() const { return rest_; }
  bool is_complete() const { return is_complete_; }

private:
  std::string_view rest_;
  bool is_complete_ = true;
};

std::string little_endian(std::size_t number, std::size_t size) {
  std::string result;
  for (; result.size() < size; number >>= 8)
    result += static_cast<char>(number & 0xFF);
  return result;
}

unsigned mark_of(std::string_view body) { return packet_reader(body).number(1); }

/// A row can start with the same byte, but is longer then.
bool is_end(std::string_view body) { return mark_of(body) == end_mark && body.size() < 9; }

} // namespace

void mysql_session::take(std::string_view bytes) {
  if (state_ != state::running)
    return;
  input_ += bytes;
  while (state_ == state::running && input_.size() >= packet_header_bytes) {
    packet_reader in(input_);
    auto size = in.number(3);
    // The content of a row matters more than its number.
    bool is_in_turn = in.number(1) == sequence_ || at_ == stage::rows;
    auto body = in.bytes(size);
    if (size == 0 || !is_in_turn || bytes_ + size > received_bytes_max) {
      state_ = state::not_mysql;
    } else if (in.is_complete()) {
      ++sequence_;
      bytes_ += packet_header_bytes + size;
      state_ = take_packet(body);
      input_.erase(0, packet_header_bytes + size);
    } else {
      return;
    }
  }
  // Otherwise, the server logs an aborted connection.
  if (is_logged_in() && (state_ == state::answered || state_ == state::refused))
    send_command(quit_command);
}

mysql_session::state mysql_session::take_packet(std::string_view body) {
  constexpr unsigned progress_report = 0xFFFF; // which this client has not asked for
  if (packet_reader in(body); in.number(1) == error_mark) {
    error_number_ = in.number(2);
    return in.is_complete() && error_number_ != progress_report ? state::refused : state::not_mysql;
  }
  switch (at_) {
    case stage::greeting:
      return take_greeting(body);
    case stage::login:
      return take_login(body);
    case stage::answer:
      return take_answer(body);
    case stage::columns:
      return take_column(body);
    case stage::rows:
      break;
  }
  return take_row(body);
}

mysql_session::state mysql_session::take_greeting(std::string_view body) {
  packet_reader in(body);
  auto version = in.number(1);
  in.until_nul(); // the version of the server
  in.bytes(4);    // the number of the connection
  std::string challenge(in.bytes(8));
  in.bytes(1);
  auto offered = in.number(2);
  in.bytes(3); // character set and status
  offered |= in.number(2) << 16;
  in.bytes(11); // the length of the challenge, and reserved bytes
  challenge += in.bytes(12);
  in.bytes(1);
  if (!in.is_complete() || version != protocol_version || (offered & protocol_41) == 0)
    return state::not_mysql;
  // Some servers leave out the NUL after the name.
  bool has_plugins = (offered & plugin_names) != 0;
  auto plugin = has_plugins ? in.rest().substr(0, in.rest().find('\0')) : mysql_native_plugin;
  // This is only the server's default. It switches to the plugin of the user, if that differs.
  if (plugin != mysql_sha2_plugin)
    plugin = mysql_native_plugin;
  auto proof = answer_mysql_challenge(plugin, challenge, password_);
  if (!proof)
    return state::unsafe_login;

  // Without TLS: an instance has no name that its certificate could prove.
  constexpr auto utf8mb4 = 45;
  constexpr std::size_t reserved_bytes = 23;
  auto wanted = long_password | protocol_41 | transactions | secure_connection
                | (offered & (multi_results | plugin_names));
  auto login = little_endian(wanted, 4) + little_endian(received_bytes_max, 4)
               + little_endian(utf8mb4, 1) + std::string(reserved_bytes, '\0');
  login.append(user_.substr(0, user_.find('\0'))).append(1, '\0');
  login += little_endian(proof->size(), 1) + *proof;
  if (has_plugins)
    login.append(plugin).append(1, '\0');
  send(login);
  at_ = stage::login;
  return state::running;
}

mysql_session::state mysql_session::take_login(std::string_view body) {
  if (sequence_ > login_sequence_max)
    return state::not_mysql;
  if (body == password_was_cached)
    return state::running;
  // A key from the server would protect nothing, so the password is not sent encrypted either.
  if (body == password_is_needed)
    return state::unsafe_login;
  packet_reader in(body);
  auto mark = in.number(1);
  if (mark == ok_mark) {
    at_ = stage::answer;
    send_command(std::string(query_command).append(command_));
    return state::running;
  }
  if (mark != switch_mark)
    return state::not_mysql;
  auto plugin = in.until_nul();
  auto proof = answer_mysql_challenge(plugin, in.rest(), password_);
  if (!proof)
    return state::unsafe_login;
  send(*proof);
  return state::running;
}

mysql_session::state mysql_session::take_answer(std::string_view body) {
  if (mark_of(body) == ok_mark)
    return state::answered;
  missing_columns_ = mark_of(body);
  at_ = stage::columns;
  return body.size() == 1 && missing_columns_ <= columns_max ? state::running : state::not_mysql;
}

mysql_session::state mysql_session::take_column(std::string_view body) {
  constexpr int names = 6;
  constexpr std::size_t fixed_bytes = 12;
  if (missing_columns_ == 0) {
    at_ = stage::rows;
    return is_end(body) ? state::running : state::not_mysql;
  }
  --missing_columns_;
  packet_reader in(body);
  for (int i = 0; i < names; ++i)
    if (!in.counted_text())
      return state::not_mysql;
  bool is_column = in.counted_text().value_or("").size() == fixed_bytes && in.is_complete();
  return is_column ? state::running : state::not_mysql;
}

mysql_session::state mysql_session::take_row(std::string_view body) {
  if (!is_end(body)) {
    packet_reader in(body);
    in.counted_text();
    second_column_ = in.counted_text().value_or("");
  }
  return state::answered;
}

void mysql_session::send(std::string_view body) {
  output_.append(little_endian(body.size(), 3)).append(little_endian(sequence_++, 1)).append(body);
}

void mysql_session::send_command(std::string_view body) {
  sequence_ = 0;
  send(body);
}

} // namespace nacre
