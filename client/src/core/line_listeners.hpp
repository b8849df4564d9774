#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/redo.hpp"
#include "core/watched_configs.hpp"
#include "messages/config_messages.hpp"

namespace nacre::sdk {

/// Listens to configurations on one server. Its notices have no content, so each change is queried.
/// Then the client listens again with the md5 of the new version, until the server says that it is
/// the latest one.
class line_listeners {
public:
  /// @param number increases with each connection
  line_listeners(line& line, timers& timers, surroundings& outside, watched_configs& all,
                 const config_requests& requests, std::uint64_t number);
  ~line_listeners();
  line_listeners(const line_listeners&) = delete;
  line_listeners& operator=(const line_listeners&) = delete;

  /// Starts to listen, or stops if nothing watches the configuration any more.
  void send(const config_key& key);

  /// Asks whether the known version is the latest one.
  void check(const config_key& key);
  /// The same for all configurations whose changes the server reports.
  void check_all();

  void on_push(const std::string& body);

  std::uint64_t number() const { return number_; }

  /// Whether all versions are the latest ones.
  bool is_done() const;

  /// Whether the server reports changes, and answers the queries for them.
  bool is_current(const std::string& config) const;
  error problem(const std::string& config) const;

private:
  struct item {
    config_key key;
    bool must_listen = false;
    bool is_listening = false;
    /// The last query has failed.
    bool is_outdated = false;
    /// The server may have a listener for it.
    bool is_sent = false;
    /// Why the server refuses to report its changes.
    error refusal = {};
    retry_delay refused_delay = delay_after_refusal;
    std::unique_ptr<redo> query = {};
    /// Since the last success.
    bool is_problem_logged = false;
    /// If the server reports a change again and again, but sends the same version.
    retry_delay loop_delay{milliseconds(1000), milliseconds(60000)};
    timer listen_later = {};
  };

  request make_listen();
  error take_listen(const answer& got);
  void take_listen(item& x, bool succeeded, bool has_changed);
  void take_refusal(const error& why);
  void start_if_needed();
  error take_query(item& x, const answer& got);
  void listen(item& x);
  void refresh();

  line& line_;
  timers& timers_;
  surroundings& outside_;
  watched_configs& all_;
  const config_requests& requests_;
  const std::uint64_t number_;
  std::map<std::string, item> items_;
  std::map<std::string, config_key> leaving_;
  /// What the request under way contains.
  std::vector<std::string> asked_;
  bool is_asked_to_listen_ = true;
  /// Lower after the server has refused a request, to find out because of which key.
  std::size_t keys_max_;
  bool is_problem_logged_ = false;
  redo listen_;
  timer refresh_;
  alive alive_;
};

} // namespace nacre::sdk
