// Removals of configurations, and those that Nacos 2.2 stores in ways of its own.
#include <doctest/doctest.h>

#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/linked_site.hpp"

TEST_SUITE_BEGIN("configurations of bridges");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

struct bridged_configs : test::linked_site {
  explicit bridged_configs(int count) : linked_site(1, 5s) {
    for (int i = 0; i < count; ++i)
      nacos->configs[name(i)] = "1";
    run(35s);
    REQUIRE(in_nacre() == count);
  }

  static std::string name(int i) { return "c" + std::to_string(i); }

  int in_nacre() const {
    int count = 0;
    nodes[2].context->configs.table.for_each([&](const config_entry_ptr& x) {
      count += x->formal ? 1 : 0;
      return true;
    });
    return count;
  }

  void remove_in_nacos(int from, int to) {
    for (int i = from; i < to; ++i)
      nacos->configs.erase(name(i));
  }

  void restart_exchange() {
    change(bridges::pause_link{"old", true});
    run(2s);
    change(bridges::pause_link{"old", false});
  }

  void accept() {
    for (auto& x : nodes)
      caf::anon_send(x.context->bridges.configs.get(), accept_removals{"old"});
    run(5s);
  }

  double figure(const char* field) {
    return *json_document(config_status()).root()[field].number();
  }
  std::string problem() {
    return std::string(*json_document(config_status()).root()["problem"].string());
  }
};

} // namespace

TEST_CASE("a Nacos that returns empty removes nothing until an operator accepts it") {
  for (int count : {1, 5, 50}) {
    CAPTURE(count);
    bridged_configs site(count);
    site.nacos->configs.clear();
    site.run(300s);
    CHECK(site.in_nacre() == count);
    CHECK(site.figure("removalsWaiting") == count);
    CHECK(site.problem().find("nacre bridge accept") != std::string::npos);
    site.accept();
    CHECK(site.in_nacre() == 0);
    CHECK(site.problem() == "");
  }
}

TEST_CASE("a few removals in Nacos follow by themselves, also one after another") {
  bridged_configs site(100);
  for (int i = 0; i < 3; ++i) {
    site.remove_in_nacos(20 * i, 20 * i + 20);
    site.run(95s);
  }
  CHECK(site.in_nacre() == 40);
}

TEST_CASE("while Nacos is restored, the configurations that are still missing stay") {
  bridged_configs site(50);
  auto backup = std::exchange(site.nacos->configs, {});
  site.run(40s);
  site.nacos->configs = backup;
  site.remove_in_nacos(0, 3);
  site.run(100s);
  site.restart_exchange();
  site.run(100s);
  CHECK(site.in_nacre() == 50);
  site.nacos->configs = backup;
  site.run(40s);
  CHECK(site.problem() == "");
  CHECK(site.figure("equal") == 50);
}

TEST_CASE("an operator only accepts the removals that are waiting") {
  bridged_configs site(100);
  site.remove_in_nacos(0, 30);
  site.run(40s);
  site.accept();
  site.nacos->configs.clear();
  site.run(200s);
  CHECK(site.in_nacre() == 70);
}

TEST_CASE("many removals in nacre wait for an operator too") {
  bridged_configs site(50);
  for (int i = 0; i < 21; ++i)
    test::request_change(
      *site.nodes[0].context,
      replicated::change_config{configs::remove{site.key_of(site.name(i)), "", "me", ""}}, "me");
  site.run(100s);
  site.publish_config("c0", "1");
  site.restart_exchange();
  site.run(100s);
  CHECK(site.nacos->configs.size() == 50);
  site.accept();
  CHECK(site.nacos->configs.size() == 30);
}

TEST_CASE("after the move is finished, no removal in Nacos follows, but changes do") {
  bridged_configs site(50);
  site.change(bridges::note_finished{"old"});
  site.remove_in_nacos(0, 1);
  site.nacos->publish_config("c1", "2");
  site.run(200s);
  CHECK(site.in_nacre() == 50);
  CHECK(site.config("c1") == hex_md5("2"));
  site.nacos->configs.clear();
  site.run(200s);
  site.accept();
  CHECK(site.in_nacre() == 50);
  CHECK(site.figure("keptAfterFinish") == 50);
  CHECK(site.figure("waiting") == 0);
  CHECK(site.problem() == "");
}

TEST_CASE("configurations in the tenant public are exchanged with that tenant") {
  bridged_configs site(2);
  site.nacos->configs_in_tenant_public["own"] = "1";
  site.run(30s);
  CHECK(site.config("own") == hex_md5("1"));
  site.change(bridges::pause_link{"old", true}); // the exchange starts again
  site.run(2s);
  site.publish_config("own", "2");
  site.change(bridges::pause_link{"old", false});
  site.run(120s);
  CHECK(site.nacos->configs_in_tenant_public["own"] == "2");
  CHECK_FALSE(site.nacos->configs.contains("own"));
  CHECK(site.problem() == "");
}

TEST_CASE("a name that is in both tenants is reported, and keeps its content") {
  bridged_configs site(2);
  site.nacos->configs_in_tenant_public["c0"] = "other";
  site.run(30s);
  CHECK(site.config("c0") == hex_md5("1"));
  CHECK(site.problem().find("c0: Nacos has this name both") != std::string::npos);
  site.nacos->configs_in_tenant_public.clear();
  site.run(30s);
  CHECK(site.problem() == "");
}

TEST_CASE("a configuration from the tenant public is not replaced by one of the empty tenant") {
  bridged_configs site(2);
  site.nacos->configs_in_tenant_public["own"] = "1";
  site.run(30s);
  site.nacos->configs["own"] = "other";
  site.run(30s);
  site.restart_exchange();
  site.run(30s);
  CHECK(site.config("own") == hex_md5("1"));
}

TEST_CASE("an encrypted configuration reaches Nacos with its new key") {
  bridged_configs site(0);
  for (std::string version : {"1", "2"}) {
    site.publish_config("cipher-aes-db", "content " + version, "key " + version);
    site.run(5s);
    CHECK(site.nacos->configs["cipher-aes-db"] == "content " + version);
    CHECK(site.nacos->encrypted_keys["cipher-aes-db"] == "key " + version);
    CHECK(site.figure("equal") == 1);
  }
}

TEST_CASE("an equal content with another key is not equal") {
  bridged_configs site(0);
  site.change(bridges::pause_link{"old", true});
  site.run(2s);
  site.nacos->configs["cipher-aes-db"] = "content";
  site.nacos->encrypted_keys["cipher-aes-db"] = "old key";
  site.publish_config("cipher-aes-db", "content", "new key");
  site.change(bridges::pause_link{"old", false});
  site.run(30s);
  CHECK(site.figure("equal") == 0);
  CHECK(site.problem().find("different keys") != std::string::npos);
  site.publish_config("cipher-aes-db", "next content", "next key");
  site.run(10s);
  CHECK(site.nacos->encrypted_keys["cipher-aes-db"] == "next key");
  CHECK(site.problem() == "");
}

TEST_SUITE_END();
