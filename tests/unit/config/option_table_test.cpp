#include "config/option_table.hpp"

#include "config/ignored_keys.hpp"
#include "config/key_names.hpp"
#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <regex>
#include <string>
#include <vector>

TEST_SUITE_BEGIN("option table");

using namespace nacre;
using namespace nacre::test;

namespace {

/// A valid value of each text option that differs from its default.
const std::map<std::string, std::string> texts = {
  {"nacre.mode", "cluster"},
  {"nacre.data-dir", "/var/lib/nacre"},
  {"nacre.container-layer", "/home"},
  {"nacre.import.initial", "/init/nacos.sql"},
  {"nacre.auth.admin-password", "secret"},
  {"nacre.auth.admin-password-file", "/run/secrets/admin"},
  {"nacos.server.ip", "fe80::1%eth0"},
  {"nacos.member.list", "10.0.0.1:8848,node-2,[::1]:8850?raft_port=8807"},
  {"nacre.log.level", "warn,store=debug,api=error"},
  {"nacre.log.format", "json"},
  {"nacre.log.file", "/var/log/nacre/nacre.log"},
  {"nacre.log.access-file", "/var/log/nacre/access.log"},
  {"nacre.health.denied-networks", "10.0.0.0/8, fd00::/8"},
  {"nacre.health.allowed-networks", "10.7.0.0/16"},
  {"nacre.configs.refuse-broken", "prod,staging"},
  {"nacre.discovery.namespaces", "public,prod"},
  {"nacre.discovery.allowed-networks", "10.7.0.0/16"},
  {"nacos.naming.dns.namespace", "prod"},
  {"nacos.naming.dns.default-group", "sales"},
  {"nacos.naming.dns.bind-address", "0.0.0.0"},
  {"nacos.naming.dns.domain-suffix", "services.example.org"},
  {"nacos.istio.domain.suffix", "mesh"},
  {"nacre.istio.http-ports", "80,9000"},
  {"nacre.istio.addresses", "db.default-group.public.nacos=240.1.0.1"},
  {"nacre.xds.tls.certChainFile", "/etc/nacre/xds.pem"},
  {"nacre.xds.tls.certPrivateKey", "/etc/nacre/xds-key.pem"},
  {"nacre.xds.tls.certPrivateKeyPassword", "secret 8"},
  {"nacre.xds.tls.trustCollectionCertFile", "/etc/nacre/xds-trust.pem"},
  {"nacre.http.address", "127.0.0.1"},
  {"nacos.remote.grpc.listen.ip", "127.0.0.1"},
  {"server.servlet.contextPath", "/a/b-c"},
  {"nacos.console.contextPath", "/console"},
  {"nacre.http.allowed-origins", "https://a.example.org,http://localhost:3000"},
  {"server.ssl.certificate", "/etc/nacre/http.pem"},
  {"server.ssl.certificate-private-key", "/etc/nacre/http-key.pem"},
  {"server.ssl.trust-certificate", "/etc/nacre/http-trust.pem"},
  {"server.ssl.key-store", "/etc/nacre/http.p12"},
  {"server.ssl.key-store-password", "secret 2"},
  {"server.ssl.key-store-type", "JKS"},
  {"server.ssl.key-alias", "nacre"},
  {"server.ssl.key-password", "secret 3"},
  {"server.ssl.trust-store", "/etc/nacre/trust.p12"},
  {"server.ssl.trust-store-password", "secret 4"},
  {"server.ssl.trust-store-type", "JKS"},
  {"server.ssl.client-auth", "need"},
  {"server.ssl.protocol", "TLSv1.3"},
  {"server.ssl.enabled-protocols", "TLSv1.2,TLSv1.3"},
  {"server.ssl.ciphers", "TLS_AES_128_GCM_SHA256"},
  {"server.ssl.bundle", "web"},
  {"nacos.remote.server.rpc.tls.certChainFile", "/etc/nacre/cert.pem"},
  {"nacos.remote.server.rpc.tls.certPrivateKey", "/etc/nacre/key.pem"},
  {"nacos.remote.server.rpc.tls.certPrivateKeyPassword", "secret 5"},
  {"nacos.remote.server.rpc.tls.trustCollectionCertFile", "/etc/nacre/trust.pem"},
  {"nacos.plugin.auth.nacos.token.secret.key",
   "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ=="},
  {"nacre.auth.previous-token-secret-key", "b2xkIGtleSBmb3IgdGVzdHMsIDMyIGJ5dGVzIG9yIG1vcmU="},
  {"nacos.plugin.auth.type", "none"},
  {"nacre.auth.trust-file", "/etc/nacre/company.pem"},
  {"nacos.plugin.auth.ldap.url", "ldaps://a.example.org ldaps://b.example.org"},
  {"nacos.plugin.auth.ldap.base-dn", "dc=example,dc=org"},
  {"nacos.plugin.auth.ldap.user-dn", "cn=reader,dc=example,dc=org"},
  {"nacos.plugin.auth.ldap.password", "secret 6"},
  {"nacos.plugin.auth.ldap.filter-prefix", "sAMAccountName"},
  {"nacre.auth.ldap.group-base-dn", "ou=groups,dc=example,dc=org"},
  {"nacre.auth.ldap.group-filter", "(member={dn})"},
  {"nacre.auth.ldap.required-group", "staff"},
  {"nacre.auth.ldap.admin-group", "operators"},
  {"nacos.plugin.auth.oidc.issuer-uri", "https://login.example.org"},
  {"nacos.plugin.auth.oidc.client-id", "registry"},
  {"nacos.plugin.auth.oidc.client-secret", "secret 7"},
  {"nacos.plugin.auth.oidc.scope", "openid groups"},
  {"nacos.plugin.auth.oidc.username-claim", "sub"},
  {"nacos.plugin.auth.oidc.roles-claim", "teams"},
  {"nacre.auth.oidc.group-claims", "teams,org.units"},
  {"nacre.auth.oidc.audiences", "account"},
  {"nacre.auth.oidc.proxy", "http://proxy.example.org:3128"},
  {"nacos.plugin.auth.oidc.admin-role", "operators"},
  {"nacos.core.auth.server.identity.key", "x-node"},
  {"nacos.core.auth.server.identity.value", "secret 1"},
  {"nacre.cluster.previous-identity-value", "secret 0, long enough"},
  {"nacos.core.member.lookup.type", "address-server"},
  {"nacre.cluster.file", "/etc/nacre/cluster.conf"},
  {"address.server.domain", "nodes.example.org"},
  {"address.server.url", "/nodes?of=a"},
  {"nacre.cluster.service-name", "nacre-headless"},
  {"nacre.cluster.service-namespace", "registry"},
  {"nacre.cluster.service-domain", "example.org"},
  {"nacos.remote.peer.rpc.tls.certChainFile", "/etc/nacre/peer.pem"},
  {"nacos.remote.peer.rpc.tls.certPrivateKey", "/etc/nacre/peer-key.pem"},
  {"nacos.remote.peer.rpc.tls.certPrivateKeyPassword", "secret 5"},
  {"nacos.remote.peer.rpc.tls.trustCollectionCertFile", "/etc/nacre/peer-trust.pem"},
};

const environment xds_tls_files{{"NACRE_XDS_TLS_CERTCHAINFILE", "/cert.pem"},
                                {"NACRE_XDS_TLS_CERTPRIVATEKEY", "/key.pem"}};

/// The lowest and the highest value of a number. Empty for other options.
std::vector<std::string> bounds_of(const option_row& row) {
  std::smatch found;
  std::regex_search(row.wanted, found, std::regex(" from (-?\\d+) to (\\d+)$"));
  return {found.begin() + !found.empty(), found.end()};
}

/// A valid value that differs from the default.
std::string sample_of(const option_row& row) {
  if (auto text = texts.find(row.keys[0]); text != texts.end())
    return text->second;
  auto preset = row.get({});
  if (row.wanted == "true or false")
    return preset == "true" ? "false" : "true";
  REQUIRE_MESSAGE(!bounds_of(row).empty(), "add a value to `texts`");
  auto next = std::to_string(std::stoll(preset) + 1);
  options values;
  return row.set(values, next) ? next : std::to_string(std::stoll(preset) - 1);
}

} // namespace

TEST_CASE("every option accepts its sample value and returns it unchanged") {
  for (auto& row : option_table()) {
    CAPTURE(row.keys[0]);
    auto sample = sample_of(row);
    options values;
    CHECK(row.get(values) != sample);
    CHECK(row.set(values, row.get(values)));
    CHECK(row.set(values, sample));
    CHECK(row.get(values) == sample);
    CHECK(!row.set(values, "a\177b"));
    CHECK(row.get(values) == sample);
    for (auto& bound : bounds_of(row))
      CHECK(row.set(values, bound));
    CHECK(!row.help.empty());
    CHECK(!row.wanted.empty());
  }
  for (auto& [key, sample] : texts)
    CHECK(std::any_of(option_table().begin(), option_table().end(),
                      [&, wanted = key](auto& row) { return row.keys[0] == wanted; }));
}

TEST_CASE_FIXTURE(in_folder, "every option can be set from every source, by each of its names") {
  for (auto& row : option_table()) {
    auto sample = sample_of(row);
    auto check = [&](const loaded_options& loaded) {
      CHECK(row.get(loaded.values) == sample);
      CHECK(loaded.warnings.empty() == (row.keys[0] != "server.ssl.bundle"));
    };
    const bool means_cluster = row.keys[0] == "nacos.standalone" || row.keys[0] == "nacre.mode";
    auto others = means_cluster                                            ? identity
                  : row.keys[0] == "nacos.remote.server.rpc.tls.enableTls" ? tls_files
                  : row.keys[0] == "nacre.xds.tls.enableTls"               ? xds_tls_files
                  : row.keys[0] == "server.ssl.enabled"                    ? https_files
                  : row.keys[0].starts_with("server.ssl.")
                    ? environment{{"SERVER_SSL_ENABLED", "false"}}
                    : environment{};
    if (row.keys[0].ends_with(".mutualAuthEnable")) {
      others = tls_files;
      others.insert({{"NACOS_REMOTE_SERVER_RPC_TLS_ENABLETLS", "true"},
                     {"NACOS_REMOTE_SERVER_RPC_TLS_TRUSTCOLLECTIONCERTFILE", "/trust.pem"},
                     {"NACOS_REMOTE_PEER_RPC_TLS_ENABLETLS", "true"}});
    }
    for (auto& key : row.keys) {
      CAPTURE(key);
      check(load_text(key + "=" + sample, others));
      check(load_text(canonical_key(key) + " : " + sample + "  ", others));
      check(load({"--set", key + "=" + sample}, others));
    }
    for (auto& name : environment_names(row)) {
      auto variables = others;
      variables[name] = sample;
      check(load({}, variables));
    }
    if (!row.flag.empty())
      check(load({row.flag, sample}, others));
  }
}

// Some prefixes are ignored as a whole, but options with them take precedence.
TEST_CASE("no two options share a name, and no option is on the list of ignored keys") {
  std::vector<std::string> names;
  for (auto& row : option_table()) {
    for (auto& key : row.keys) {
      names.push_back(canonical_key(key));
      CHECK((!is_ignored_key(key) || key.starts_with("nacos.plugin.")
             || key.starts_with("nacos.config.") || key.starts_with("nacos.console.")
             || key.starts_with("nacos.core.auth.ldap.")
             || key.starts_with("nacos.core.auth.nacos.")
             || key.starts_with("nacos.core.auth.plugin.oidc.")));
    }
    for (auto& name : environment_names(row)) {
      names.push_back(name);
      CHECK((!is_ignored_variable(name) || name.starts_with("NACOS_PLUGIN_")
             || name.starts_with("NACOS_CONFIG_") || name.starts_with("NACOS_CONSOLE_")
             || name.starts_with("NACOS_CORE_AUTH_LDAP_")
             || name.starts_with("NACOS_CORE_AUTH_NACOS_")
             || name.starts_with("NACOS_CORE_AUTH_PLUGIN_OIDC_")));
    }
  }
  std::sort(names.begin(), names.end());
  CHECK(std::adjacent_find(names.begin(), names.end()) == names.end());
}

TEST_SUITE_END();
