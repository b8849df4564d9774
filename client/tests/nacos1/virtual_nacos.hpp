#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/hash.hpp"
#include "nacos1/http_session.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"
#include "tests/core/virtual_client.hpp"

/// The HTTP API of Nacos 1.4 in virtual time.
namespace nacre::sdk::test {

/// One stand-alone server.
class virtual_nacos {
public:
  using respond = std::function<void(const result<http_response>&)>;

  explicit virtual_nacos(memory_network& time) : time_(time) {}

  /// Accepts no connection.
  bool is_down = false;
  /// Accepts connections, but never responds.
  bool is_silent = false;
  /// If it returns something, that is the response.
  std::function<std::optional<http_response>(const http_call&)> instead = {};
  std::string version = "1.4.8";
  int heartbeat_ms = 5000;
  int cache_ms = 3000;
  /// How many calls were handled, such as `GET /v1/ns/instance/list`.
  std::map<std::string, int> calls;

  /// Called with the name of each changed service. If set, clients are told to ask less often.
  std::function<void(const std::string& service)> push = {};

  /// Loses its instances, and ends all connections.
  void restart() {
    instances_.clear();
    polls_.clear();
  }

  void handle(const http_call& x, const respond& respond) {
    if (is_down)
      return respond(error{error_code::unavailable, "connection refused"});
    if (is_silent)
      return;
    ++calls[x.method + ' ' + x.path];
    if (auto other = instead ? instead(x) : std::nullopt)
      return respond(*other);
    if (x.is_long_poll && changed(x).empty())
      polls_.push_back({time_.now() + 29'500ms, x, respond});
    else
      respond(response_to(x));
  }

  void set_config(const std::string& key, const std::string& content) {
    configs_[key] = content;
    auto polls = std::exchange(polls_, {});
    for (auto& x : polls)
      if (auto list = changed(x.what); !list.empty())
        x.respond(http_response{200, list});
      else
        polls_.push_back(x);
  }
  void remove_config(const std::string& key) { set_config(key, ""); }

  /// The healthy instances of a service: `10.0.0.1:80 10.0.0.2:80`
  std::string registered(const std::string& service) {
    expire();
    std::string text;
    for (auto& [name, x] : instances_["DEFAULT_GROUP@@" + service])
      if (time_.now() - x.renewed <= 15s)
        text += (text.empty() ? "" : " ") + name;
    return text;
  }

  /// The value that a client has sent for a field of an instance.
  std::string field(const std::string& service, const std::string& address,
                    const std::string& name) {
    return instances_["DEFAULT_GROUP@@" + service][address].fields[name];
  }

  /// Registers an instance that needs no heartbeats.
  void add(const std::string& service, const std::string& ip) {
    instances_[service][ip + ":80"] = {
      time_.now() + 24h, {{"ip", ip}, {"port", "80"}, {"weight", "1"}, {"metadata", "{}"}}};
    if (push)
      push(service);
  }
  void remove_service(const std::string& service) { instances_.erase(service); }

private:
  using fields = std::map<std::string, std::string>;
  struct stored {
    steady_time renewed;
    virtual_nacos::fields fields;
  };
  struct poll {
    steady_time end;
    http_call what;
    virtual_nacos::respond respond;
  };

  void expire() {
    for (auto& [service, all] : instances_)
      std::erase_if(all, [&](auto& x) { return time_.now() - x.second.renewed > 30s; });
  }

  http_response response_to(const http_call& x) {
    fields given(x.parameters.begin(), x.parameters.end());
    auto name = x.method + ' ' + x.path;
    auto address = given["ip"] + ':' + given["port"];
    expire();
    if (name == "GET /v1/ns/operator/metrics")
      return {200, R"({"status":"UP"})"};
    auto state = R"({"standalone_mode":"standalone","version":")" + version + "\"}";
    if (name == "GET /v1/console/server/state")
      return version < "3" ? http_response{200, state} : http_response{404, "Not Found"};
    if (name == "GET /v3/admin/core/state" && version >= "3")
      return {200, R"({"code":0,"data":)" + state + "}"};
    if (given["clusterName"].find(' ') != std::string::npos)
      return {400, "Param 'cluster' is illegal"};
    if (name == "POST /v1/ns/instance") {
      bool is_ephemeral = given["ephemeral"] == "true";
      instances_[given["serviceName"]][address] = {time_.now() + (is_ephemeral ? 0h : 24h), given};
      return {200, "ok"};
    }
    if (name == "DELETE /v1/ns/instance") {
      instances_[given["serviceName"]].erase(address);
      return {200, "ok"};
    }
    if (name == "PUT /v1/ns/instance/beat") {
      auto& all = instances_[given["serviceName"]];
      auto found = all.find(address);
      if (found != all.end())
        found->second.renewed = time_.now();
      return {200, R"({"clientBeatInterval":)" + std::to_string(heartbeat_ms)
                     + (found == all.end() ? R"(,"code":20404})" : R"(,"code":10200})")};
    }
    if (name == "GET /v1/ns/instance/list")
      return {200, list(given["serviceName"])};
    if (name == "GET /v1/ns/service/list")
      return {200, R"({"count":1,"doms":["stock"]})"};
    return config_response(name, x, given);
  }

  /// Names have no group, except for Java's client.
  std::string list(const std::string& service) {
    auto plain = service.substr(service.find("@@") + 2);
    json_writer out;
    out.begin_object().field("name", plain).field("clusters", "");
    out.field("cacheMillis", cache_ms).key("hosts").begin_array();
    for (auto& [name, x] : instances_[service]) {
      out.begin_object().field("ip", x.fields["ip"]).field("port", *parse_int32(x.fields["port"]));
      out.field("valid", true).field("healthy", time_.now() - x.renewed <= 15s);
      out.field("enabled", x.fields["enable"] != "false").field("serviceName", plain);
      out.field("weight", *parse_double(x.fields["weight"])).field("clusterName", "DEFAULT");
      out.key("metadata").raw(x.fields["metadata"]).end_object();
    }
    out.end_array();
    // Lists of unknown services have no time.
    if (!instances_[service].empty())
      out.field("lastRefTime", 1'700'000'000'000).field("dom", plain);
    return out.end_object().take();
  }

  http_response config_response(const std::string& name, const http_call& x, fields& given) {
    auto key = given["dataId"];
    if (name == "GET /v1/cs/configs") {
      if (configs_[key].empty())
        return {404, "config data not exist\n"};
      return {200, configs_[key], {{"Config-Type", "text"}, {"content-md5", md5_of(key)}}};
    }
    if (name == "POST /v1/cs/configs") {
      if (!x.headers.empty() && version >= "2.3" && x.headers.front().second != md5_of(key))
        return {500, "caused: Cas publish fail, server md5 may have changed.;"};
      set_config(key, given["content"]);
      return {200, "true"};
    }
    if (name == "DELETE /v1/cs/configs") {
      remove_config(key);
      return {200, "true"};
    }
    if (name == "POST /v1/cs/configs/listener")
      return {200, changed(x)};
    return {501, "no such api"};
  }

  std::string md5_of(const std::string& key) {
    return configs_[key].empty() ? "" : std::to_string(hash_of(configs_[key]));
  }

  /// The response to a poll. Empty if nothing has changed.
  std::string changed(const http_call& x) {
    std::string text;
    for (auto line : split(x.parameters.front().second, '\x01'))
      if (auto words = split(line, '\x02');
          words.size() == 3 && md5_of(std::string(words[0])) != words[2])
        text += std::string(words[0]) + "%02" + std::string(words[1]) + "%01";
    return text.empty() ? text : text + '\n';
  }

  memory_network& time_;
  std::map<std::string, std::map<std::string, stored>> instances_;
  std::map<std::string, std::string> configs_;
  std::vector<poll> polls_;
};

/// How a client reaches a `virtual_nacos`. Each call takes 2 ms.
class virtual_http final : public http_server {
public:
  virtual_http(memory_network& time, virtual_nacos& server) : time_(time), server_(server) {}

  steady_time now() const override { return time_.now(); }
  double random() override { return 0.5; }
  std::string own_ip() const override { return "127.0.0.1"; }
  std::uint16_t push_port() override { return server_.push ? 5000 : 0; }

  std::shared_ptr<void> at(steady_time when, std::function<void()> work) override {
    auto kept = std::make_shared<std::function<void()>>(std::move(work));
    time_.at(when, [weak = std::weak_ptr(kept)] {
      if (auto found = weak.lock())
        (*found)();
    });
    return kept;
  }

  std::uint64_t call(http_call x, steady_time deadline, done done) override {
    auto id = ++last_id_;
    waiting_.emplace(id, std::move(done));
    auto respond = alive_.guard([this, id](const result<http_response>& got) {
      time_.at(now() + 1ms, alive_.guard([this, id, got] { finish(id, got); }));
    });
    time_.at(now() + 1ms,
             alive_.guard([this, x = std::move(x), respond] { server_.handle(x, respond); }));
    time_.at(deadline, alive_.guard([this, id] {
      finish(id, error{error_code::timeout, "no response in time"});
    }));
    return id;
  }

  void cancel(std::uint64_t call) override { waiting_.erase(call); }

private:
  void finish(std::uint64_t id, const result<http_response>& got) {
    if (auto found = waiting_.extract(id))
      found.mapped()(got);
  }

  memory_network& time_;
  virtual_nacos& server_;
  std::map<std::uint64_t, done> waiting_;
  std::uint64_t last_id_ = 0;
  alive alive_;
};

class virtual_http_link final : public link {
public:
  virtual_http_link(memory_network& time, virtual_nacos& server, const std::string& address,
                    link_events& events)
    : server_(time, server), session_(server_, address, events) {
    session_.start();
  }
  ~virtual_http_link() override { session_.close(); }

  void send(request x, milliseconds patience, std::function<void(answer)> done) override {
    session_.send(x, patience, std::move(done));
  }

  std::string receive_datagram(std::string_view x) { return session_.receive_datagram(x); }

private:
  virtual_http server_;
  http_session session_;
};

/// Two servers that know nothing of each other, and a client that uses the first one if it can.
struct http_world {
  struct surroundings : memory_surroundings {
    surroundings(http_world& world, std::function<void()> on_wake, log_writer log)
      : memory_surroundings(world.time, 1, std::move(on_wake), std::move(log)), world(world) {}

    std::vector<std::string> servers() const override { return {"a:8848", "b:8848"}; }
    double random() override { return 0; }
    std::unique_ptr<link> connect(const std::string& server, link_events& events) override {
      auto link = std::make_unique<virtual_http_link>(
        world.time, server == "a:8848" ? world.a : world.b, server, events);
      world.last_link = link.get();
      return link;
    }
    http_world& world;
  };

  http_world() {
    client = std::make_unique<decisions>(outside, settings(), nullptr,
                                         [this](const connection_status& x) { status = x; });
    time.pass(10ms);
  }

  std::shared_ptr<seen_list> follow(const service_key& service) {
    auto seen = std::make_shared<seen_list>();
    client->followed().add(service, seen);
    return seen;
  }
  std::shared_ptr<seen_config> watch(const config_key& key) {
    auto seen = std::make_shared<seen_config>();
    client->watched().add(key, seen);
    return seen;
  }
  std::shared_ptr<seen_registration> add(const service_key& service, instance self) {
    auto seen = std::make_shared<seen_registration>();
    client->add(service, seen, std::move(self));
    return seen;
  }

  memory_network time;
  virtual_http_link* last_link = nullptr;
  virtual_nacos a{time}, b{time};
  std::vector<std::string> logs;
  connection_status status;
  surroundings outside{*this, [this] { client->run(); },
                       [this](log_level, std::string_view text) { logs.emplace_back(text); }};
  std::unique_ptr<decisions> client;
};

} // namespace nacre::sdk::test
