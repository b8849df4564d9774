#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "net/http2_connection.hpp"

namespace nacre {

namespace wire {
class XdsRequest;
}

/// The xDS methods. Both have the same messages.
enum xds_route : int { aggregated_route, endpoints_route };

/// One xDS stream on its connection. It checks the requests, and passes on those that change a
/// subscription. Actors may call `respond` and `close`; everything else runs on its I/O thread.
class xds_call final : public http2_call, public xds_link, public posted {
public:
  xds_call(caf::actor_system& system, node_context_ptr context,
           const http2_connection_ptr& connection, xds_route route);

  /// Whether it was admitted, and has not ended.
  bool is_open() const { return client_ != nullptr; }

  void end(const call_status& why);

  void respond(message_body response, std::shared_ptr<const void> held) override;
  void close(xds_end how, std::string_view why) override;

private:
  /// The last request of a type.
  struct requested {
    xds_names names;
    bool wants_all = false;
    /// Any request has had names. From then on, no names mean none instead of all.
    bool has_named = false;
    address_budget::share memory;
  };

  void on_begin() override;
  void on_message(std::string_view bytes) override;
  void on_half_close() override { end({}); }
  void on_end(const call_status&) override { leave(); }
  void on_posted() override;

  call_status admit();
  call_status take(const wire::XdsRequest& request);
  call_status subscribe(const std::string& type_url, std::vector<std::string> names);
  call_status limit_reached(const std::string& what) const;
  void note_rejection(const std::string& type_url, std::string_view why);
  void leave();
  std::shared_ptr<xds_call> shared() {
    return std::static_pointer_cast<xds_call>(shared_from_this());
  }

  caf::actor_system& system_;
  const node_context_ptr context_;
  const std::weak_ptr<http2_connection> connection_;
  const std::shared_ptr<http2_inbox> inbox_;
  const std::string ip_;
  const std::uint16_t port_;
  const xds_route route_;
  xds_client_ptr client_;
  /// By type.
  std::map<std::string, requested> requested_;

  std::mutex lock_;
  // These need `lock_`:
  std::vector<outgoing_message> responses_;
  std::optional<call_status> closing_;
};

} // namespace nacre
