#include <nacre/options.hpp>

#include <algorithm>
#include <utility>

#include "api/option_values.hpp"
#include "protocol/text/text.hpp"

namespace nacre {
inline namespace v1 {

client_options::client_options(std::string servers) : values_(new values) {
  values_->servers = std::move(servers);
}
client_options::client_options(const client_options& x) : values_(new values(*x.values_)) {}
client_options& client_options::operator=(const client_options& x) {
  *values_ = *x.values_;
  return *this;
}
client_options::~client_options() = default;

client_options& client_options::namespace_id(std::string id) {
  values_->namespace_id = std::move(id);
  return *this;
}

client_options& client_options::login(std::string username, std::string password) {
  values_->username = std::move(username);
  values_->password = std::move(password);
  return *this;
}

client_options& client_options::access_key(std::string id, std::string secret) {
  values_->access_key = std::move(id);
  values_->secret_key = std::move(secret);
  return *this;
}

client_options& client_options::tls_ca(std::string file) {
  values_->tls = true;
  values_->tls_ca = std::move(file);
  return *this;
}

client_options& client_options::tls_certificate(std::string certificate_file,
                                                std::string key_file) {
  values_->tls = true;
  values_->tls_certificate = std::move(certificate_file);
  values_->tls_key = std::move(key_file);
  return *this;
}

client_options& client_options::cluster(std::string name) {
  values_->cluster = std::move(name);
  return *this;
}

client_options& client_options::cache_folder(std::string path) {
  values_->cache_folder = std::move(path);
  return *this;
}

client_options& client_options::timeout(std::chrono::milliseconds value) {
  values_->timeout = sdk::within_clock(value);
  return *this;
}

client_options& client_options::log_to(std::function<void(log_level, std::string_view)> write) {
  values_->log = std::move(write);
  return *this;
}

client_options& client_options::run_callbacks_on(std::function<void(std::function<void()>)> post) {
  values_->run_callbacks = std::move(post);
  return *this;
}

client_options& client_options::set(std::string_view name, std::string value) {
  using text = std::string sdk::option_values::*;
  static constexpr std::pair<std::string_view, text> texts[] = {
    {"serverAddr", &values::servers},
    {"namespace", &values::namespace_id},
    {"username", &values::username},
    {"password", &values::password},
    {"accessKey", &values::access_key},
    {"secretKey", &values::secret_key},
    {"clusterName", &values::cluster},
    {"clientIP", &values::own_ip}, // of Nacos' Go client
    {"project.name", &values::app_name},
    {"endpoint", &values::endpoint},
    {"endpointPort", &values::endpoint_port},
    {"contextPath", &values::context_path},
    {"nacre.protocol", &values::protocol}, // only here
    {"nacos.remote.client.rpc.tls.trustCollectionChainPath", &values::tls_ca},
    {"nacos.remote.client.rpc.tls.certChainFile", &values::tls_certificate},
    {"nacos.remote.client.rpc.tls.certPrivateKey", &values::tls_key},
    {"nacos.remote.client.rpc.tls.certPrivateKeyPassword", &values::tls_key_password}};
  // Not needed here.
  static constexpr std::string_view ignored[] = {"encode",
                                                 "maxRetry",
                                                 "isUseCloudNamespaceParsing",
                                                 "isUseEndpointParsingRule",
                                                 "enableRemoteSyncConfig",
                                                 "configLongPollTimeout",
                                                 "configRetryTime",
                                                 "clientWorkerMaxThreadCount",
                                                 "clientWorkerThreadCount",
                                                 "namingLoadCacheAtStart",
                                                 "namingCacheRegistryDir",
                                                 "namingClientBeatThreadCount",
                                                 "namingPollingThreadCount",
                                                 "namingPollingMaxThreadCount",
                                                 "namingRequestDomainMaxRetryCount",
                                                 "namingAsyncQuerySubscribeService",
                                                 "redoDelayTime",
                                                 "redoDelayThreadCount",
                                                 "logAllProperties"};
  for (auto& [known, member] : texts)
    if (known == name) {
      *values_.*member = std::move(value);
      return *this;
    }
  if (name == "nacos.remote.client.rpc.tls.enable") {
    values_->tls_grpc = parse_lenient_bool(value);
    values_->tls_by_default = values_->tls_grpc;
  } else if (name == "nacos.remote.client.rpc.tls.trustAll")
    values_->tls_trusts_all = parse_lenient_bool(value);
  else if (name == "namingPushEmptyProtection")
    values_->keeps_last_instances = parse_lenient_bool(value);
  else if (auto number = parse_int32(trim(value)); name == "configRequestTimeout" && number)
    timeout(std::chrono::milliseconds(*number));
  else if (name == "nacos.server.grpc.port.offset" && number)
    values_->grpc_port_offset = std::clamp(*number, -65'535, 65'535);
  else if (!std::count(std::begin(ignored), std::end(ignored), name))
    values_->unknown.emplace_back(name);
  return *this;
}

} // namespace v1
} // namespace nacre
