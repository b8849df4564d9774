#include <algorithm>

#include <doctest/doctest.h>

#include "config/config_error.hpp"
#include "tests/kit/load_config.hpp"

TEST_SUITE_BEGIN("mistyped settings");

using namespace nacre;
using namespace nacre::test;

namespace {

bool warns_of(const loaded_options& x, std::string_view text) {
  return std::any_of(x.warnings.begin(), x.warnings.end(),
                     [&](auto& line) { return line.find(text) != line.npos; });
}

} // namespace

TEST_CASE_FIXTURE(in_folder, "a line that was meant to protect a node stops its start") {
  for (std::string line : {"NACOS_AUTH_ENABLE=true",
                           "NACOS_CORE_AUTH_ENABLED=true",
                           "export NACOS_AUTH_ENABLE=true",
                           "nacos.core.auth.enabled＝true",
                           "nacos.core.auth.enabled：true",
                           "nacos.core.auth.enabled\u00A0true",
                           "nacos.auth.enabled=true",
                           "nacos:\n  core:\n    auth:\n      enabled: true",
                           "-Dnacos.core.auth.enabled=true",
                           "nacos.plugin.auth.enabled=true",
                           "nacos.plugin.auth.type＝ldap",
                           "nacos.plugin.auth.oidc.admin-roles=ops",
                           "server.tls.enabled=true",
                           "#nacos.console.ui.enabled=truenacos.core.auth.enabled=true",
                           "server.tomcat.basedir=file:.nacos.core.auth.enabled=true",
                           "nacos.core.enableAuth=true",
                           "authEnabled=true",
                           "nacos.security.enabled=true",
                           "spring.cloud.nacos.core.auth.enabled=true",
                           "nacos.core. auth.enabled=true",
                           "nacos。core。auth。enabled=true",
                           "-e NACOS_AUTH_ENABLE=true",
                           "server.https.enabled=true",
                           "server.tsl.enabled=true",
                           "server.ssl.password=x",
                           "nacos.ai.auth.enabled=true",
                           "nacos.core.auth.plugin.nacos.token.key=x",
                           "nacos.console.auth.enabled=yes",
                           "nacos.remote.server.rpc.tls.clientAuth=true",
                           "ENV NACOS_AUTH_ENABLE=true",
                           "# The end.nacos.core.auth.enabled=true",
                           "#db.num=1nacos.core.auth.console.enabled=true",
                           "db.password=${PASSWORD}nacos.core.auth.enabled=true",
                           "nacos.core.auth.server.identity.value=xnacos.core.auth.enabled=true"})
    CHECK_MESSAGE(text_error(line).starts_with("a.properties:"), line);
  auto error = text_error("nacos.core.auth.plugin.nacos.token.secret.key＝hunter2");
  CHECK(error.starts_with("a.properties:1"));
  CHECK(error.find("hunter2") == error.npos);
}

TEST_CASE_FIXTURE(in_folder, "lines for Nacos and for placeholders don't stop the start") {
  CHECK(load_text("NACOS_AUTH_ENABLE=true\nnacos.core.auth.enabled=${NACOS_AUTH_ENABLE:false}")
          .values.access.enabled);
  for (std::string line : {"nacos.auth.enabled=false", "nacos.core.auth.caching.enabled=true",
                           "nacos.plugin.auth.nacos.token.cache.enable=true", "author=team",
                           "#nacos.core.auth.enabled=true", "# with nacos.core.auth.enabled=true",
                           "ssl.mode=required\ndb.url.0=jdbc:mysql://db?sslMode=${ssl.mode}"})
    CHECK_MESSAGE(text_error(line) == "no error", line);
}

TEST_CASE_FIXTURE(in_folder, "a switch that was appended in UTF-16 stops the start") {
  std::string text = "db.num=1\n";
  for (char c : std::string_view("nacos.core.auth.enabled=true\r\n"))
    text += {c, '\0'};
  CHECK(text_error(text) != "no error");
}

TEST_CASE_FIXTURE(in_folder, "a switch with a wrong prefix stops the start") {
  for (std::string line :
       {"ncaos.auth.enabled=true", "acos.auth.enabled=true", "core.auth.system.type=ldap"})
    CHECK_MESSAGE(text_error(line) != "no error", line);
}

TEST_CASE_FIXTURE(in_folder, "keys about the protection of other things don't stop the start") {
  for (std::string line :
       {"#spring.cloud.nacos.config.tls.enable=true", "spring.cloud.nacos.config.tls.enable=true",
        "db.url.0=host=h dbname=nacos ssl=true", "redis.ssl=true", "nacos.core.auth.admin.user=ann",
        "mail.smtp.auth.enabled=true", "spring.security.enabled=true",
        "management.server.ssl.enabled=true", "nacos.remote.client.rpc.tls.enable=true",
        "nacos.core.auth.plugin.mine.url=http://localhost",
        "db.url.0=jdbc:mysql://db/nacos?useSSL=true", "nacos.member.list=nacos-tls-1",
        "server.host=::1\nserver.address=${server.host}"})
    CHECK_MESSAGE(text_error(line) == "no error", line);
  CHECK(text_error("nacos.core.auth.enabled=${NACOS_AUTH_ENABLE:true}",
                   {{"NACOS_AUTH_ENABLE", "false"}})
        == "no error");
}

TEST_CASE_FIXTURE(in_folder, "a comment about authentication doesn't stop the start") {
  const std::string on = "nacos.core.auth.enabled=true";
  for (const auto& comment : {"# 当" + on + "时生效", "# see [" + on + ']', "# note:" + on,
                              "# 请设置" + on, "# start with --" + on, std::string("# logins")})
    for (const auto* end : {"\n", "\r", "\r\n"}) {
      CAPTURE(comment);
      CHECK(load_text(comment + end + on).values.access.enabled);
      CHECK_FALSE(load_text(comment + end).values.access.enabled);
    }
  CHECK(warns_of(load_text("\r# 请设置" + on), "a.properties:2: " + on + " is part of a comment"));
  CHECK(warns_of(load_text("# note:" + on), on + " is part of a comment"));
  CHECK(load_text(on + "\n#db.num=1" + on).warnings.empty());
}

TEST_CASE_FIXTURE(in_folder, "variables about a database or a cache don't stop the start") {
  for (auto name : {"NACOS_DB_SSL", "NACOS_MYSQL_USE_SSL", "NACOS_AUTH_ENABLE_USERAGENT_AUTHWHITE",
                    "NACOS_AUTH_CACHING_ENABLED", "NACOS_AUTH_TOKEN_CACHE_ENABLE",
                    "NACOS_AI_ENABLE", "NACOS_CLIENT_TLS_ENABLED", "NACOS_ENV_NACOS_AUTH_ENABLE"})
    CHECK_MESSAGE(load_error({}, {{name, "true"}}) == "no error", name);
}

TEST_CASE_FIXTURE(in_folder, "a switch without an effect needs the very protection that it names") {
  CHECK_THROWS_AS(load({}, {{"NACOS_AUTH_ENABLED", "true"}, {"NACOS_AUTH_ADMIN_ENABLE", "true"}}),
                  config_error);
  CHECK_NOTHROW(
    load({}, {{"NACOS_AUTH_ADMIN_ENABLED", "true"}, {"NACOS_AUTH_ADMIN_ENABLE", "true"}}));
  CHECK(text_error("nacos.core.auth.enabled=true\nnacos.plugin.auth.enabled=true") == "no error");
  auto variables = https_files;
  variables["NACOS_TLS_ENABLED"] = "true";
  CHECK_NOTHROW(load({}, variables));
  variables["NACOS_GRPC_TLS_ENABLED"] = "true";
  CHECK_THROWS_AS(load({}, variables), config_error);
}

TEST_CASE_FIXTURE(in_folder, "settings that the rules of Java cancel cause a warning") {
  const std::string open_line = "server.tomcat.basedir=C:\\nacos\\\n";
  CHECK(warns_of(
    load_text(open_line + "server.port=9000"),
    "a.properties:1: the line ends with a backslash, so the following line with server.port"));
  CHECK(text_error(open_line + "nacos.core.auth.enabled=true").starts_with("a.properties:1"));
  CHECK(warns_of(load_text("nacos.core.auth.enabled=true\nnacos.core.auth.enabled=false"),
                 "a.properties:2: nacos.core.auth.enabled replaces another value in line 1"));
}

TEST_CASE_FIXTURE(in_folder, "a variable that was meant to protect a node stops its start") {
  for (auto name : {"NACOS_AUTH_ENABLED",
                    "NACOS_AUTH_ENALBE",
                    "nacos_auth_enable",
                    "NACRE_AUTH_ENABLED",
                    "SERVER_SSL_ENABLE",
                    "NACOS_AUTH",
                    "NACOS_ENABLE_AUTH",
                    "NACOS_USE_SSL",
                    "NACOS_AUTH_IS_ENABLED",
                    "NACOS_AUTH_ENABLE_FLAG",
                    "NACOS_AUTH_STATUS",
                    "NACOS_NEED_AUTH",
                    "NACOS_USER_AUTH_ENABLE",
                    "NACOS_WEB_SSL_ENABLED",
                    "NACOS_AUTH_REQUIRED",
                    "NACOS_AUTH_ENALBED",
                    "NACOS_MTLS",
                    "NACOS_CLUSTER_TLS_ENABLE",
                    "NACOS_CLIENT_AUTH_ENABLE",
                    "NACOS_REMOTE_SERVER_RPC_TLS_ENABLE_TLS"})
    CHECK_THROWS_AS(load({}, {{name, "true"}}), config_error);
  CHECK_THROWS_AS(load({}, {{"JAVA_OPT", "-Dnacos.core.auth.enabled= true"}}), config_error);
  CHECK_THROWS_AS(load({}, {{"JAVA_OPTS", "-Dnacos.core.auth.enabled=true"}}), config_error);
  CHECK_THROWS_AS(load({}, {{"JAVA_OPT", "-Xmx1g-Dnacos.core.auth.enabled=true"}}), config_error);
  CHECK_THROWS_AS(
    load({}, {{"SPRING_APPLICATION_JSON", R"({"nacos": {"core.auth.enabled": true}})"}}),
    config_error);
  CHECK(load({}, {{"REDIS_AUTH_ENABLED", "true"}}).warnings.empty());
  CHECK(warns_of(load({}, {{"NACOS_AUTH_ENABLED", "true"}, {"NACOS_AUTH_ENABLE", "true"}}),
                 "did you mean 'NACOS_AUTH_ENABLE'?"));
}

TEST_CASE_FIXTURE(in_folder, "options of LDAP are only checked if LDAP is used") {
  const std::string ldap_on = "\nnacos.core.auth.enabled=true\nnacos.core.auth.system.type=ldap";
  for (std::string line :
       {"nacos.core.auth.ldap.password=${LDAP_PASSWORD}", "nacos.core.auth.ldap.timeout=3s"}) {
    CHECK(warns_of(load_text(line), "Ignored, because logins with ldap are off"));
    CHECK(text_error(line + ldap_on).starts_with("a.properties:1"));
  }
}

TEST_CASE_FIXTURE(in_folder, "options of DNS, xDS and clusters are only checked if these are on") {
  const std::string xds = "nacos.istio.mcp.server.enabled=", dns = "nacos.naming.dns.enabled=";
  const struct {
    std::string line, off, on;
  } cases[] = {
    {"nacos.istio.mcp.server.port=${MCP_PORT}", xds + "false", xds + "true"},
    {"nacos.istio.domain.suffix=my_mesh", xds + "false", xds + "true"},
    {"nacos.naming.dns.port=${DNS_PORT}", xds + "true", dns + "true"},
    {"nacre.discovery.allowed-networks=all", "", dns + "true"},
    {"nacos.member.list=${MEMBERS}", "nacos.standalone=true", ""},
  };
  for (const auto& [line, off, on] : cases) {
    auto unused = line + '\n' + off;
    auto used = line + '\n' + on;
    CHECK_MESSAGE(warns_of(load_text(unused), ". Ignored, because "), unused);
    CHECK_MESSAGE(text_error(used).starts_with("a.properties:1"), used);
  }
  CHECK(text_error(xds + "maybe").starts_with("a.properties:1"));
  CHECK(text_error("nacre.xds.tls.enableTls=true") == "no error");
}

TEST_CASE_FIXTURE(in_folder, "the name of the cluster's secret may be a text in Base64") {
  CHECK(load_text("nacos.core.auth.server.identity.key=QUJDREVGR0g=").values.cluster.identity_key
        == "QUJDREVGR0g=");
}

TEST_SUITE_END();
