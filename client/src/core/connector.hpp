#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/retry_delay.hpp"
#include "core/session.hpp"

namespace nacre::sdk {

struct connection_status {
  bool is_connected = false;
  /// When it connected, or lost its connection.
  steady_time since;
  /// The current server, or the last one.
  std::string server;
  /// Why it is not connected.
  error problem;
};

/// Keeps a connection to one of the servers. Changes to another server without a gap: the old
/// connection ends when the new server knows everything.
class connector : private session::events {
public:
  class events {
  public:
    virtual ~events() = default;
    virtual void on_status(const connection_status& x) = 0;
  };

  connector(const shared_data& data, events& events);
  ~connector() override;

  void start() { connect(); }

  /// Null if there is none.
  line* current() { return current_ ? &current_->connection() : nullptr; }

  /// Opens further connections to servers that accept only one instance of a service on each.
  void add_lanes();

  void close();

private:
  using session_ptr = std::unique_ptr<session>;
  using lanes = std::map<std::size_t, session_ptr>;

  void on_open(session& x) override;
  void on_move(session& x, const std::string& recommended) override;
  void on_lost(session& x, const error& why) override;

  void connect();
  std::string next_server(const std::vector<std::string>& servers);
  void on_refused(const error& why);
  void on_current_lost(const error& why);
  void leave(const std::string& recommended);
  void finish_move();
  void close_unused_lanes();
  void check_server_list();
  void set_status(bool connected, const error& problem);
  void log_outage();
  session_ptr open(const std::string& address, std::size_t lane);
  void retire(session_ptr x);
  void retire(lanes& x);

  const shared_data data_;
  events& events_;
  connection_status status_;

  session_ptr current_;
  /// Is connecting. If there is a current connection, it will replace that one.
  session_ptr next_;
  /// The previous connection, until the new server knows everything.
  session_ptr old_;
  /// Further connections to the current server, by their number from 1. See `line_publications`.
  lanes lanes_;
  lanes old_lanes_;
  /// Closed connections, which may be the callers of this object.
  std::vector<session_ptr> retired_;
  std::uint64_t last_number_ = 0;

  std::size_t next_index_ = 0;
  /// How many servers have refused the client since the last pause.
  std::size_t refusals_ = 0;
  std::string recommended_;
  retry_delay delay_{milliseconds(50), milliseconds(5000)};
  retry_delay refused_delay_ = delay_after_refusal;

  timer reconnect_;
  timer stable_;
  timer move_;
  timer outage_;
  timer server_list_;
  steady_time next_outage_log_ = steady_time::min();
  bool is_outage_logged_ = false;
};

} // namespace nacre::sdk
