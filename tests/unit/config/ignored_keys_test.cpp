#include "config/ignored_keys.hpp"

#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("ignored keys");

using namespace nacre;
using namespace nacre::test;

TEST_CASE_FIXTURE(in_folder, "one warning lists all ignored settings, without their values") {
  auto text = "nacos.istio.server.full=false\ndb.password.0=secret\n"
              "spring.sql.init.platform=\nnacos.cmdb.dumpTaskInterval=3600\n"
              "nacos.core.auth.caching.enabled=true\n"
              "nacos.core.protocol.raft.data.election_timeout_ms=5000\n"
              "nacos.core.auth.ldap.ignore.partial.result.exception=true\n"
              "nacos.naming.data.warmup=true\n";
  const environment variables{{"JVM_XMS", "1g"},
                              {"MYSQL_SERVICE_PASSWORD", "secret"},
                              {"NACOS_AUTH_CACHE_ENABLE", "true"},
                              {"NACOS_CORE_PROTOCOL_RAFT_DATA_SYNC", "true"},
                              {"NACOS_NAMING_DATA_WARMUP", "true"},
                              {"PREFER_HOST_MODE", "hostname"},
                              {"SPRING_DATASOURCE_PLATFORM", "derby"},
                              {"TOMCAT_ACCESSLOG_ENABLED", "false"}};
  auto loaded = load_text(text, variables, {"--set", "management.x=1"});
  REQUIRE(loaded.warnings.size() == 1);
  CHECK(loaded.warnings[0]
        == "these settings of Nacos have no effect here: JVM_XMS, "
           "MYSQL_SERVICE_PASSWORD, NACOS_AUTH_CACHE_ENABLE, NACOS_CORE_PROTOCOL_RAFT_DATA_SYNC, "
           "NACOS_NAMING_DATA_WARMUP, PREFER_HOST_MODE, SPRING_DATASOURCE_PLATFORM, "
           "TOMCAT_ACCESSLOG_ENABLED, db.password.0, management.x, nacos.cmdb.dumpTaskInterval, "
           "nacos.core.auth.caching.enabled, nacos.core.auth.ldap.ignore.partial.result.exception, "
           "nacos.core.protocol.raft.data.election_timeout_ms, nacos.istio.server.full, "
           "nacos.naming.data.warmup, spring.sql.init.platform");
}

TEST_CASE("keys that choose a protocol negotiator of Nacos only cause a warning") {
  for (std::string key : {"nacos.remote.server.rpc.protocol.negotiator.type",
                          "nacos.remote.sdk.server.rpc.protocol.negotiator.type",
                          "nacos.remote.cluster.server.rpc.protocol.negotiator.type"})
    CHECK(load({"--set", key + "=x"}).warnings.size() == 1);
}

TEST_SUITE_END();
