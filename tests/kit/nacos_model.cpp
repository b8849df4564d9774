#include "tests/kit/nacos_model.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"
#include "protocol/model/metadata.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre::test {

namespace {

constexpr std::int64_t own_delay_ms = 500;
constexpr std::int64_t other_delay_ms = 1'500;
constexpr std::int64_t dead_clients_stay_ms = 180'000;
constexpr std::int64_t values_stay_ms = 60'000;
constexpr std::int64_t database_timeout_ms = 30'000;

std::string text_of(const json_value& x) { return x.scalar_text().value_or(""); }

std::string host_of(const std::string& ip, const nacos_model::values& x,
                    const std::string& id = {}) {
  json_writer out;
  return out.begin_object()
    .field("instanceId", id)
    .field("ip", ip)
    .field("port", 80)
    .field("weight", x.weight)
    .field("healthy", true)
    .field("enabled", x.enabled)
    .field("ephemeral", true)
    .field("clusterName", "DEFAULT")
    .key("metadata")
    .raw(x.metadata)
    .end_object()
    .take();
}

/// The operator's weight and `enabled` replace those of the registration, and metadata is added.
std::string with_values(const std::string& host, nacos_model::values x) {
  json_document registered(host), set(x.metadata);
  json_writer metadata;
  metadata.begin_object();
  for (auto& [key, value] : merged(make_metadata(*metadata_of(registered.root()["metadata"])),
                                   make_metadata(*metadata_of(set.root()))))
    metadata.field(key, value);
  x.metadata = metadata.end_object().take();
  return host_of(text_of(registered.root()["ip"]), x, text_of(registered.root()["instanceId"]));
}

bool needs_database(const std::string& path) {
  return path.starts_with("/v1/console/namespaces") || path.starts_with("/v1/cs/");
}

} // namespace

class nacos_model::connection final : public nacos_connection {
public:
  connection(nacos_model& model, std::size_t server, std::shared_ptr<nacos_listener> listener)
    : model(model),
      server(server),
      id("client-" + std::to_string(++model.last_client_)),
      listener(std::move(listener)) {
    model.connections_.insert(this);
    auto alive = std::weak_ptr(alive_);
    model.later(10, [this, alive] {
      if (alive.expired())
        return;
      if (this->model.is_cut_ || !this->model.servers_[this->server].is_up)
        return close("connection refused");
      is_open = true;
      this->listener->on_open();
    });
  }
  ~connection() override {
    model.connections_.erase(this);
    end();
  }

  void send(std::string type, std::string body, std::function<void(nacos_answer)> done) override {
    if (type == model.breaking_type) {
      model.breaking_type.clear();
      end();
      return close("connection reset");
    }
    waiting.push_back(done);
    auto alive = std::weak_ptr(alive_);
    model.later(10, [this, alive, type, body, done] {
      if (alive.expired() || !is_open)
        return;
      waiting.pop_front();
      done(model.answer(*this, type, body));
    });
  }

  /// The server has stopped, or the network is broken.
  void close(const std::string& why) {
    is_open = false;
    for (auto& done : std::exchange(waiting, {}))
      done({why, 0, {}});
    if (auto x = std::exchange(listener, nullptr))
      x->on_closed(why);
  }

  /// The server notices that the client has gone.
  void end() {
    if (!is_open || !model.servers_[server].is_up)
      return;
    is_open = false;
    model.ended_.insert(id);
    for (std::size_t i = 0; i < servers_count; ++i)
      model.later(i == server ? own_delay_ms : other_delay_ms,
                  [of = &model.servers_[i], id = id] { of->clients.erase(id); });
  }

  nacos_model& model;
  const std::size_t server;
  const std::string id;
  std::shared_ptr<nacos_listener> listener;
  std::set<std::string> subscriptions;
  std::set<std::string> listened;
  std::deque<std::function<void(nacos_answer)>> waiting;
  bool is_open = false;

private:
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

class nacos_model::client final : public nacos_cluster {
public:
  explicit client(nacos_model& model) : model_(model) {}

  std::shared_ptr<nacos_connection> connect(std::size_t server,
                                            std::shared_ptr<nacos_listener> listener) override {
    return std::make_shared<connection>(model_, server, std::move(listener));
  }
  void get(std::size_t server, nacos_query_for query,
           std::function<void(nacos_page)> done) override {
    auto [path, parameters, is_anonymous] = query(nacos_api::v2);
    for (auto& [key, value] : parameters)
      path += (path.find('?') == path.npos ? '?' : '&') + key + '=' + value;
    // This client may have crashed by then.
    if (model_.is_database_down && needs_database(path))
      return model_.later(database_timeout_ms, [done] { done({"no answer", 0, {}}); });
    model_.later(model_.page_delay_ms, [&model = model_, server, path = path, done] {
      bool responds = !model.is_cut_ && model.servers_[server].is_up;
      done(responds ? model.page(server, path) : nacos_page{"connection refused", 0, {}});
    });
  }

private:
  nacos_model& model_;
};

std::shared_ptr<nacos_cluster> nacos_model::open(const bridge_link&) {
  return std::make_shared<client>(*this);
}

void nacos_model::close() {
  is_closed_ = true;
  auto dropped = std::exchange(events_, {});
}

void nacos_model::later(std::int64_t delay_ms, std::function<void()> f) {
  if (is_closed_)
    return;
  events_.emplace(now_ms_ + delay_ms, std::move(f));
}

void nacos_model::run(std::int64_t now_ms) {
  now_ms_ = std::max(now_ms_, now_ms);
  if (events_.empty() || events_.begin()->first > now_ms_)
    return;
  while (!events_.empty() && events_.begin()->first <= now_ms_) {
    auto next = std::move(events_.begin()->second);
    events_.erase(events_.begin());
    next();
  }
  for (std::size_t i = 0; i < servers_count; ++i)
    push(i);
}

// --- instances ---

void nacos_model::publish(std::size_t at, const std::string& client, const std::string& service,
                          std::vector<std::string> instances) {
  for (std::size_t i = 0; i < servers_count; ++i)
    later(i == at ? own_delay_ms : other_delay_ms, [=, this] {
      if (!servers_[i].is_up || ended_.contains(client))
        return;
      auto& of = servers_[i].clients[client];
      // The data that it is loading may be older, and must not undo a removal.
      if (instances.empty() && !servers_[i].is_loading)
        of.erase(service);
      else
        of[service] = instances;
    });
}

void nacos_model::register_instance(std::size_t server, const std::string& service,
                                    const std::string& ip, const values& own) {
  auto& x = applications_[ip];
  if (x.client.empty() || x.server != server)
    x = {server, "app-" + std::to_string(++last_client_)};
  if (auto set = operators_values_.find(ip);
      set != operators_values_.end() && now_ms_ < set->second.until_ms)
    set->second.until_ms = 0;
  publish(server, x.client, service, {host_of(ip, own)});
}

void nacos_model::deregister(const std::string& service, const std::string& ip) {
  auto& x = applications_.at(ip);
  if (auto set = operators_values_.find(ip);
      set != operators_values_.end() && set->second.until_ms == 0)
    set->second.until_ms = now_ms_ + values_stay_ms;
  publish(x.server, x.client, service, {});
}

void nacos_model::set_by_operator(const std::string& ip, values x) {
  operators_values_[ip] = {std::move(x)};
  later(own_delay_ms, [] {}); // causes a push
}

std::vector<std::string> nacos_model::hosts(std::size_t at, const std::string& service) const {
  std::set<std::string> all;
  for (auto& [id, published] : servers_[at].clients)
    if (auto x = published.find(service); x != published.end())
      all.insert(x->second.begin(), x->second.end());
  return {all.begin(), all.end()};
}

std::string nacos_model::with_state(std::string host) const {
  for (auto& [ip, set] : operators_values_)
    if ((set.until_ms == 0 || now_ms_ < set.until_ms) && host.find(ip) != host.npos)
      host = with_values(host, set.what);
  if (!unhealthy_ip.empty() && host.find(unhealthy_ip) != host.npos)
    host.replace(host.find(R"("healthy":true)"), 14, R"("healthy":false)");
  return host;
}

std::vector<std::string> nacos_model::online_hosts(std::size_t at,
                                                   const std::string& service) const {
  std::vector<std::string> all;
  for (auto& host : hosts(at, service))
    if (auto x = with_state(host); x.find(R"("enabled":false)") == x.npos)
      all.push_back(std::move(x));
  return all;
}

std::string nacos_model::list(std::size_t at, const std::string& service) const {
  json_writer out;
  out.begin_object().key("serviceInfo").begin_object().field("name", service);
  out.field("groupName", default_group).field("reachProtectionThreshold", hides_health);
  out.key("hosts").begin_array();
  for (auto& host : hides_health ? hosts(at, service) : online_hosts(at, service))
    out.raw(host);
  return out.end_array().end_object().end_object().take();
}

std::string nacos_model::shown(std::size_t server, const std::string& service) const {
  std::vector<std::string> ips;
  for (auto& host : online_hosts(server, service)) {
    json_document document(host);
    ips.push_back(text_of(document.root()["ip"]));
  }
  std::sort(ips.begin(), ips.end());
  std::string text;
  for (auto& ip : ips)
    text += (text.empty() ? "" : " ") + ip;
  return text;
}

bool nacos_model::all_show(const std::string& service, const std::string& wanted) const {
  for (std::size_t i = 0; i < servers_count; ++i)
    if (is_up(i) && shown(i, service) != wanted)
      return false;
  return true;
}

std::set<double> nacos_model::weights(std::size_t server, const std::string& service,
                                      const std::string& ip) const {
  std::set<double> all;
  for (auto& host : online_hosts(server, service))
    if (host.find(ip) != host.npos)
      all.insert(*json_document(host).root()["weight"].number());
  return all;
}

void nacos_model::push(std::size_t at) {
  for (auto* x : std::vector(connections_.begin(), connections_.end()))
    if (x->server == at && x->is_open)
      for (auto& service : x->subscriptions) {
        auto now = list(at, service);
        if (auto& last = servers_[at].pushed[x->id + service]; last != now) {
          last = now;
          x->listener->on_push("NotifySubscriberRequest", now);
        }
      }
}

// --- faults ---

void nacos_model::stop(std::size_t server) {
  auto& x = servers_[server];
  x.is_up = false;
  std::vector<std::string> clients;
  for (auto* one : std::vector(connections_.begin(), connections_.end()))
    if (one->server == server) {
      clients.push_back(one->id);
      one->close("the server has stopped");
    }
  for (auto& [ip, one] : applications_)
    if (one.server == server)
      clients.push_back(std::exchange(one.client, {}));
  x.clients.clear();
  // The other servers show the clients of the dead one for a while.
  later(dead_clients_stay_ms, [this, clients] {
    for (auto& one : servers_)
      for (auto& id : clients)
        one.clients.erase(id);
  });
}

void nacos_model::start(std::size_t server) {
  servers_[server].is_up = servers_[server].is_loading = true;
  // It loads the data of another server, which takes a moment.
  later(2'000, [this, server] {
    servers_[server].is_loading = false;
    for (std::size_t i = 0; i < servers_count; ++i)
      if (i != server && servers_[i].is_up)
        for (auto& [id, published] : servers_[i].clients)
          if (!ended_.contains(id))
            servers_[server].clients[id].insert(published.begin(), published.end());
  });
}

void nacos_model::forget_clients() {
  for (auto* x : connections_) {
    x->subscriptions.clear();
    x->listened.clear();
    for (auto& one : servers_)
      one.clients.erase(x->id);
  }
}

void nacos_model::cut(bool is_cut) {
  is_cut_ = is_cut;
  if (!is_cut)
    return;
  for (auto* x : std::vector(connections_.begin(), connections_.end())) {
    x->end();
    x->close("the network is broken");
  }
}

// --- requests ---

nacos_answer nacos_model::answer(connection& from, const std::string& type,
                                 const std::string& body) {
  json_document document(body);
  auto root = document.root();
  auto service = text_of(root["serviceName"]);
  if (type == "SubscribeServiceRequest" || type == "ServiceQueryRequest") {
    bool subscribes = root["subscribe"].boolean().value_or(false);
    if (subscribes)
      from.subscriptions.insert(service);
    else if (type == "SubscribeServiceRequest")
      from.subscriptions.erase(service);
    auto now = list(from.server, service);
    servers_[from.server].pushed[from.id + service] = now;
    return {"", 0, now};
  }
  if (type == "BatchInstanceRequest") {
    std::vector<std::string> instances;
    for (auto& x : root["instances"].elements()) {
      if (text_of(x["ip"]) == refused_ip)
        return {"the instance is invalid", 400, {}};
      instances.push_back(nacre::json_text(x));
    }
    ++writes;
    publish(from.server, from.id, service, std::move(instances));
    return {};
  }
  if (type == "InstanceRequest") {
    ++writes;
    publish(from.server, from.id, service, {});
    return {};
  }
  return config_answer(from, type, body);
}

nacos_answer nacos_model::config_answer(connection& from, const std::string& type,
                                        const std::string& body) {
  json_document document(body);
  auto root = document.root();
  auto tenant_of = [&](const json_value& x) -> auto& {
    return text_of(x["tenant"]).empty() ? configs : configs_in_tenant_public;
  };
  auto data_id = text_of(root["dataId"]);
  auto& tenant = tenant_of(root);
  if (type == "ConfigPublishRequest") {
    auto known = tenant.find(data_id);
    auto expected = text_of(root["casMd5"]);
    if (known != tenant.end() && !expected.empty() && hex_md5(known->second) != expected)
      return {"Cas publish fail", 500, {}};
    if (known == tenant.end() || expected.empty())
      encrypted_keys[data_id] = text_of(root["additionMap"]["encryptedDataKey"]);
    ++writes;
    if (&tenant == &configs)
      publish_config(data_id, text_of(root["content"]));
    else
      tenant[data_id] = text_of(root["content"]);
    return {};
  }
  if (type == "ConfigRemoveRequest") {
    ++writes;
    tenant.erase(data_id);
    return {};
  }
  if (type == "ConfigQueryRequest")
    return {"", 0, R"({"content":")" + tenant.at(data_id) + "\"}"};
  if (!refused_data_id.empty() && body.find(refused_data_id) != body.npos)
    return {"Param 'dataId' is illegal", 400, {}};
  json_writer out; // ConfigBatchListenRequest
  out.begin_object().key("changedConfigs").begin_array();
  for (auto& x : root["configListenContexts"].elements()) {
    auto id = text_of(x["dataId"]);
    from.listened.insert(id);
    auto known = tenant_of(x).find(id);
    if ((known == tenant_of(x).end() ? "" : hex_md5(known->second)) != text_of(x["md5"]))
      out.begin_object().field("dataId", id).field("group", text_of(x["group"])).end_object();
  }
  return {"", 0, out.end_array().end_object().take()};
}

void nacos_model::publish_config(const std::string& data_id, const std::string& content) {
  configs[data_id] = content;
  json_writer out;
  out.begin_object().field("dataId", data_id).field("group", default_group).end_object();
  auto notice = out.take();
  for (auto* x : std::vector(connections_.begin(), connections_.end()))
    if (x->is_open && x->listened.contains(data_id))
      x->listener->on_push("ConfigChangeNotifyRequest", notice);
}

std::set<std::string> nacos_model::service_names(std::size_t at) const {
  std::set<std::string> names;
  for (auto& [id, published] : servers_[at].clients)
    for (auto& [service, hosts] : published)
      names.insert(service);
  names.erase(unlisted_service);
  return names;
}

std::string nacos_model::catalog(std::size_t at) const {
  json_writer out;
  out.begin_array();
  for (auto& name : service_names(at)) {
    out.begin_object().field("serviceName", name).field("groupName", default_group);
    out.key("clusterMap").begin_object().key("DEFAULT").begin_object().key("hosts").begin_array();
    for (auto& host : hosts(at, name))
      out.raw(with_state(host));
    out.end_array().end_object().end_object().end_object();
  }
  return out.end_array().take();
}

/// The details have the md5 of the stored content, but that content decrypted.
nacos_page nacos_model::config_page(const std::string& path) const {
  auto& tenant = path.find("tenant=public") == path.npos ? configs : configs_in_tenant_public;
  json_writer out;
  if (path.find("search=") != path.npos) {
    out.begin_object().key("pageItems").begin_array();
    for (auto& [data_id, content] : tenant)
      out.begin_object()
        .field("dataId", data_id)
        .field("group", default_group)
        .field("tenant", default_namespace)
        .end_object();
    return {"", 200, out.end_array().end_object().take()};
  }
  auto data_id = path.substr(path.rfind('=') + 1);
  auto known = tenant.find(data_id);
  if (known == tenant.end())
    return {"", 200, ""};
  out.begin_object().field("content", data_id.starts_with("cipher-") ? "plain" : known->second);
  if (auto key = encrypted_keys.find(data_id); key != encrypted_keys.end())
    out.field("encryptedDataKey", key->second);
  return {"", 200,
          out.field("md5", hex_md5(known->second)).field("type", "text").end_object().take()};
}

nacos_page nacos_model::page(std::size_t at, const std::string& path) const {
  if (failing_status != 0 && path.starts_with(failing_path))
    return {"", failing_status, ""};
  json_writer out;
  if (path.starts_with("/v1/console/namespaces"))
    return {"", 200, R"({"code":200,"data":[{"namespace":"","namespaceShowName":"public"}]})"};
  if (path.starts_with("/v1/ns/service/names")) {
    out.begin_object().key("META-INF/services").begin_object().key(default_namespace).begin_array();
    for (auto& name : service_names(at))
      out.string(std::string(default_group) + "@@" + name);
    return {"", 200, out.end_array().end_object().end_object().take()};
  }
  if (path.starts_with("/v1/ns/catalog/services"))
    return {"", 200, catalog(at)};
  if (path.starts_with("/v1/ns/catalog/service?"))
    return {"", 200,
            R"({"service":{"protectThreshold":)" + std::to_string(protect_threshold) + "}}"};
  if (path.starts_with("/v1/ns/catalog/instances")) {
    auto name = path.substr(path.rfind('@') + 1);
    out.begin_object().key("list").begin_array();
    for (auto& host : hosts(at, name.substr(0, name.find('&'))))
      out.raw(with_state(host));
    return {"", 200, out.end_array().end_object().take()};
  }
  if (path.starts_with("/v1/ns/instance/list"))
    return {"", 200,
            hosts(at, path.substr(path.rfind('@') + 1)).empty() ? R"({"hosts":[]})"
                                                                : R"({"hosts":[{}]})"};
  if (path.starts_with("/v1/cs/history/configs")) {
    out.begin_array();
    for (auto& [data_id, content] : configs)
      out.begin_object().field("dataId", data_id).field("group", default_group).end_object();
    return {"", 200, out.end_array().take()};
  }
  if (path.starts_with("/v1/cs/configs"))
    return config_page(path);
  return {"", 404, ""};
}

} // namespace nacre::test
