#pragma once

#include <doctest/doctest.h>

#include <chrono>
#include <set>
#include <string>

#include "tests/kit/simulated_cluster.hpp"

namespace nacre::test {

/// Three nodes of nacre that are linked with three of Nacos.
class linked_site : public simulated_cluster {
public:
  /// @param settles how long the link is open before the test starts. After 100 s, it no longer
  /// doubts that instances were removed in Nacos.
  explicit linked_site(std::uint64_t seed = 1, std::chrono::milliseconds settles = 100s)
    : simulated_cluster(seed) {
    nacos = std::make_shared<nacos_model>();
    start_all();
    bridge_link link;
    link.name = "old";
    link.servers = {"http://10.1.0.1", "http://10.1.0.2", "http://10.1.0.3"};
    change(bridges::put_link{link, "12345678"});
    run(settles);
  }

  ~linked_site() { nacos->close(); }

  void change(bridges::change what) {
    auto write =
      test::request_change(*nodes[0].context, replicated::change_bridge{std::move(what)});
    REQUIRE(run_until([&] { return write.done(); }, 10s));
    REQUIRE(write.code() == ec::none);
  }

  bool both_show(const std::string& service, const std::string& nacre_shows,
                 const std::string& nacos_shows) {
    return all_show(service, nacre_shows) && nacos->all_show(service, nacos_shows);
  }

  /// Registers an application in nacre.
  client deploy(std::size_t node, const std::string& service, const std::string& ip, double weight,
                bool enabled = true) {
    auto app = connect(node);
    redeploy(app, service, ip, weight, enabled);
    return app;
  }
  void redeploy(client& app, const std::string& service, const std::string& ip, double weight,
                bool enabled) {
    instance one;
    one.ip = ip;
    one.port = 80;
    one.weight = weight;
    one.enabled = enabled;
    publish(app, service, instance_list{one});
  }

  /// The weights with which consumers of a node get an address.
  std::set<double> weights(std::size_t node, const std::string& service,
                           const std::string& ip) const {
    std::set<double> all;
    if (auto view = nodes[node].context->naming.directory.find(key(service)->view()))
      view->for_each_instance([&](const publication&, const instance& x) {
        if (x.enabled && x.ip.view() == ip)
          all.insert(x.weight);
      });
    return all;
  }

  /// Null if the instance has none.
  override_ptr override_of(const std::string& service, const std::string& ip,
                           std::size_t node = 0) const {
    auto all = nodes[node].context->naming.metadata.overrides(key(service)->view());
    return all && all->contains(ip + ":80:DEFAULT") ? all->at(ip + ":80:DEFAULT") : nullptr;
  }

  void publish_config(const std::string& data_id, const std::string& content,
                      const std::string& encrypted_key = {}) {
    configs::publish publish;
    publish.encrypted_key = encrypted_key;
    publish.key = key_of(data_id);
    publish.content = content;
    auto write = test::request_change(*nodes[1].context, replicated::change_config{publish}, "me");
    REQUIRE(run_until([&] { return write.done(); }, 10s));
  }
  std::string config(const std::string& data_id) const {
    auto entry = nodes[2].context->configs.table.find(key_of(data_id));
    return entry && entry->formal ? entry->formal.md5 : "";
  }

  /// The JSON of the node that exchanges the configurations.
  std::string config_status() {
    for (auto& x : nodes) {
      pending_write answer;
      caf::anon_send(x.context->bridges.configs.get(), describe_bridge{"old", answer.ticket()});
      REQUIRE(run_until([&] { return answer.done(); }, 10s));
      if (auto& text = answer.results->at(0).text; text != "null")
        return text;
    }
    return {};
  }

  /// The JSON of all nodes about services, one after another.
  std::string service_status() {
    std::string all;
    for (auto& x : nodes) {
      pending_write answer;
      caf::anon_send(x.context->bridges.services.get(), describe_bridge{"old", answer.ticket()});
      REQUIRE(run_until([&] { return answer.done(); }, 10s));
      all += answer.results->at(0).text;
    }
    return all;
  }

  static config_key key_of(const std::string& data_id) {
    return {std::string(default_namespace), std::string(default_group), data_id};
  }
};

} // namespace nacre::test
