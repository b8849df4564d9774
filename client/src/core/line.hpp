#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/link.hpp"
#include "core/timers.hpp"
#include "session/silence_watch.hpp"

namespace nacre::sdk {

/// A `link` that notices when its server no longer answers, or no longer makes sense. Destroy it
/// outside of its functions and events, because they are called by the link.
class line : private link_events {
public:
  class events {
  public:
    virtual ~events() = default;
    virtual void on_open() = 0;
    virtual void on_push(const std::string& type, const std::string& body) = 0;
    virtual void on_move(const std::string& recommended) = 0;
    /// Also called if the line was never open. Not called after `close`.
    virtual void on_lost(const error& why) = 0;
  };

  using done = std::function<void(answer)>;

  line(surroundings& outside, timers& timers, std::string address, milliseconds patience,
       events& events);
  ~line() override;

  /// As it was configured, so not necessarily an IP address.
  const std::string& address() const { return address_; }
  const server_info& server() const { return server_; }
  bool is_open() const { return is_open_; }
  /// How long each attempt of a `redo` may take.
  milliseconds patience() const { return patience_; }

  /// Sends a request immediately. `done` is called once, also if the line is lost or closed.
  void send(request x, milliseconds patience, done done);

  /// The same for requests that may be numerous, such as all registrations after a reconnect. They
  /// wait until few enough are under way.
  void send_in_turn(request x, milliseconds patience, done done);

  /// How many requests have no answer yet.
  std::size_t unanswered() const { return waiting_.size() + queue_.size(); }

  /// Call this after each message with content. The third unreadable one in a row ends the line.
  void note_readable(bool readable);

  /// Answers all requests with this error, and reports nothing any more. The connection ends when
  /// this object is destroyed.
  void close(const error& why);

private:
  struct queued {
    request what;
    milliseconds patience;
    line::done done;
  };

  void on_open(const server_info& server) override;
  void on_push(const std::string& type, const std::string& body) override;
  void on_move(const std::string& recommended) override;
  void on_closed(const error& why) override;

  void on_answer(std::uint64_t id, answer x);
  void send_queued();
  void watch_silence();
  void check_health();
  void lose(const error& why);

  surroundings& outside_;
  timers& timers_;
  const std::string address_;
  const milliseconds patience_;
  events& events_;
  server_info server_;
  bool is_open_ = false;
  bool is_closed_ = false;

  std::map<std::uint64_t, done> waiting_;
  std::uint64_t last_id_ = 0;
  std::deque<queued> queue_;
  std::size_t in_turn_ = 0;

  silence_watch health_;
  timer silence_;
  int unreadable_ = 0;
  /// The last member, so that nothing of the others is used after the link was destroyed.
  std::unique_ptr<link> link_;
};

} // namespace nacre::sdk
