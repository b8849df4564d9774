#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "actors/base/nacos_network.hpp"

namespace nacre::test {

/// A Nacos cluster in virtual time, as its clients see it: each connection has one publication per
/// service, changes reach other servers late, equal instances appear once, the connections of a
/// server that stops are shown for three more minutes, and a starting server has no data at first.
class nacos_model final : public nacos_network {
public:
  static constexpr std::size_t servers_count = 3;

  std::shared_ptr<nacos_cluster> open(const bridge_link& settings) override;

  /// Drops all messages that are on their way. They may own the nodes that wait for them.
  void close();

  /// Delivers everything that is due. Call this after each step of the clock.
  void run(std::int64_t now_ms);

  // --- faults ---
  void stop(std::size_t server);
  void start(std::size_t server);
  bool is_up(std::size_t server) const { return servers_[server].is_up; }
  /// Whether the server runs, and has loaded the data of the others.
  bool is_complete(std::size_t server) const {
    return is_up(server) && !servers_[server].is_loading;
  }
  /// A connection breaks with the next request of this type, which gets no answer of its own.
  std::string breaking_type;
  /// While it is cut, nothing reaches Nacos, and its connections break.
  void cut(bool is_cut);
  /// The servers forget what connections have subscribed to, listened to and published, and say
  /// nothing.
  void forget_clients();
  /// A proxy answers HTTP requests that start with `failing_path` with this status. 0 for none.
  unsigned failing_status = 0;
  std::string failing_path;
  /// Nacos refuses a request for listeners that has this data id.
  std::string refused_data_id;
  /// How long an answer over HTTP takes.
  std::int64_t page_delay_ms = 10;
  /// Nacos refuses an instance with this address, and the whole request that contains it.
  std::string refused_ip;
  /// The instance with this address is unhealthy. If Nacos hides that, its lists say so.
  std::string unhealthy_ip;
  bool hides_health = false;
  /// Requests that need the database fail, after a long time.
  bool is_database_down = false;

  /// An instance's values, as registered by its application or set by an operator.
  struct values {
    double weight = 1;
    bool enabled = true;
    /// JSON.
    std::string metadata = "{}";
  };

  /// These values apply to each registration of the address, also to a copy. They end a minute
  /// after the application has left, even if another client still publishes the address.
  void set_by_operator(const std::string& ip, values x);

  // --- applications that are registered in Nacos ---
  void register_instance(std::size_t server, const std::string& service, const std::string& ip,
                         const values& x);
  void register_instance(std::size_t server, const std::string& service, const std::string& ip,
                         const std::string& metadata = "{}") {
    register_instance(server, service, ip, values{.metadata = metadata});
  }
  void deregister(const std::string& service, const std::string& ip);

  /// The addresses that consumers of a server get, sorted and separated by blanks. An address that
  /// appears twice occurs twice.
  std::string shown(std::size_t server, const std::string& service) const;
  bool all_show(const std::string& service, const std::string& wanted) const;
  /// The weights with which consumers of a server get an address.
  std::set<double> weights(std::size_t server, const std::string& service,
                           const std::string& ip) const;

  /// Of all services. Only their details have it.
  double protect_threshold = 0;
  /// Lists of names lack this service, as if nobody had created its namespace.
  std::string unlisted_service;

  // --- configurations, which all servers share ---
  std::map<std::string, std::string> configs;
  /// As in Nacos 2.2, these are apart from the others, and only a search lists them.
  std::map<std::string, std::string> configs_in_tenant_public;
  /// By data id. As in Nacos 2.2, an update with an md5 keeps the old key.
  std::map<std::string, std::string> encrypted_keys;
  void publish_config(const std::string& data_id, const std::string& content);

  /// Requests of bridges that change something.
  std::size_t writes = 0;

private:
  class client;
  class connection;
  friend class connection;

  /// JSON of the instances of one client, by service.
  using publications = std::map<std::string, std::vector<std::string>>;
  struct server {
    bool is_up = true;
    bool is_loading = false;
    /// By client, as far as this server knows.
    std::map<std::string, publications> clients;
    std::map<std::string, std::string> pushed;
  };
  struct event {
    std::int64_t at_ms;
    std::function<void()> run;
  };

  void later(std::int64_t delay_ms, std::function<void()> f);
  /// A client of `server` publishes instances. An empty list removes them.
  void publish(std::size_t at, const std::string& client, const std::string& service,
               std::vector<std::string> instances);
  std::vector<std::string> hosts(std::size_t at, const std::string& service) const;
  std::string with_state(std::string host) const;
  /// Those that are online, with their state.
  std::vector<std::string> online_hosts(std::size_t at, const std::string& service) const;
  std::string list(std::size_t at, const std::string& service) const;
  nacos_answer answer(connection& from, const std::string& type, const std::string& body);
  nacos_answer config_answer(connection& from, const std::string& type, const std::string& body);
  nacos_page page(std::size_t at, const std::string& path) const;
  nacos_page config_page(const std::string& path) const;
  std::set<std::string> service_names(std::size_t at) const;
  std::string catalog(std::size_t at) const;
  void push(std::size_t at);

  std::int64_t now_ms_ = 0;
  std::multimap<std::int64_t, std::function<void()>> events_;
  std::vector<server> servers_{servers_count};
  std::set<connection*> connections_;
  std::uint64_t last_client_ = 0;
  struct application {
    std::size_t server = 0;
    std::string client;
  };
  /// The connection of each application, by address.
  std::map<std::string, application> applications_;
  struct set_values {
    values what;
    /// 0 while the application is registered.
    std::int64_t until_ms = 0;
  };
  /// By address.
  std::map<std::string, set_values> operators_values_;
  /// Clients whose connections have closed, so that nothing they have sent before counts.
  std::set<std::string> ended_;
  bool is_cut_ = false;
  bool is_closed_ = false;
};

} // namespace nacre::test
