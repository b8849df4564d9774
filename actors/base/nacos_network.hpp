#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Connections to the servers of a Nacos cluster. Implemented in `outbound/nacos/`, and simulated
/// in tests. All functions may be called on any thread and never wait. All callbacks may come from
/// any thread, and only after the function that causes them has returned.
namespace nacre {

struct bridge_link;

/// Instances in Nacos with this key in their metadata are copies that nacre has registered over
/// HTTP, which keeps no ids.
inline constexpr std::string_view copy_mark_key = "nacre.from";

/// The answer to a gRPC request.
struct nacos_answer {
  /// Why there is no answer, or why Nacos refused the request. Empty if it succeeded.
  std::string problem;
  /// Nacos' error code if it refused the request. 0 if there is no answer.
  int refusal = 0;
  /// JSON.
  std::string body;

  bool ok() const { return problem.empty(); }
  bool is_overloaded() const { return refusal == 503 || refusal == 429; }
};

/// The generations of Nacos' HTTP API, by the first release that has each.
enum class nacos_api : std::uint8_t {
  v1,
  /// Until 2.1.0: services as in `v2`, but configurations as in `v1`.
  v2_0,
  v2,
  v3,
};

/// A GET request of this API.
struct nacos_query {
  /// Without the context path, such as `/v1/ns/service/names`.
  std::string path;
  std::vector<std::pair<std::string, std::string>> parameters = {};
  /// It is sent without the bridge's login, so a refusal is an answer and not a `problem`.
  bool is_anonymous = false;
};
/// Returns the request for the generation that a cluster has.
using nacos_query_for = std::function<nacos_query(nacos_api)>;

/// The answer to an HTTP request.
struct nacos_page {
  /// Why there is no answer. Empty if there is one.
  std::string problem;
  unsigned status = 0;
  std::string body;
  /// That of the request.
  nacos_api api = nacos_api::v2;
  std::string path = {};
  /// That of the bridge's login. Empty if it has none.
  std::string token = {};
};

/// Receives the events of a connection.
class nacos_listener {
public:
  virtual ~nacos_listener() = default;
  /// Nacos accepts requests now.
  virtual void on_open() = 0;
  /// Nacos has sent the new list of a service, or the notice that a configuration has changed.
  virtual void on_push(const std::string& type, const std::string& body) = 0;
  /// The connection has closed, or could not be opened. All requests were answered before.
  virtual void on_closed(const std::string& why) = 0;
};

/// A connection to one server. Destroying it closes the connection. Servers without gRPC get the
/// same requests over HTTP.
class nacos_connection {
public:
  virtual ~nacos_connection() = default;
  /// @param type such as `InstanceRequest`
  /// @param body JSON
  virtual void send(std::string type, std::string body, std::function<void(nacos_answer)> done) = 0;
};

/// The servers of one link, with its login.
class nacos_cluster {
public:
  virtual ~nacos_cluster() = default;
  virtual std::shared_ptr<nacos_connection> connect(std::size_t server,
                                                    std::shared_ptr<nacos_listener> listener) = 0;
  virtual void get(std::size_t server, nacos_query_for query,
                   std::function<void(nacos_page)> done) = 0;
};

class nacos_network {
public:
  virtual ~nacos_network() = default;
  virtual std::shared_ptr<nacos_cluster> open(const bridge_link& settings) = 0;
};

} // namespace nacre
