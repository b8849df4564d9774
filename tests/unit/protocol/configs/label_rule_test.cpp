#include "protocol/configs/label_rule.hpp"

#include <doctest/doctest.h>

#include "protocol/configs/config_change.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/configs/visible_config.hpp"

TEST_SUITE_BEGIN("gray versions by labels");

using namespace nacre;

TEST_CASE("in a rule, && binds stronger than ||, and a comma separates values") {
  auto matches = [](const metadata_map& labels) {
    return matches_labels("zone = a, b && app=web || env=test", labels);
  };
  CHECK(matches({{"app_app", "web"}, {"app_zone", "a"}}));
  CHECK(matches({{"app_app", "web"}, {"app_zone", "b"}}));
  CHECK(matches({{"app_env", "test"}}));
  CHECK_FALSE(matches({{"app_zone", "a"}}));
  CHECK_FALSE(matches({{"app_app", "web"}, {"app_zone", "ab"}}));
  CHECK_FALSE(matches({{"app_app", "web"}, {"app_zone", ""}}));
  CHECK_FALSE(matches({}));
}

TEST_CASE("rules see the labels of the application and its name, but not those of the SDK") {
  CHECK(matches_labels("AppName=shop", {{"AppName", "shop"}}));
  CHECK_FALSE(matches_labels("module=config", {{"module", "config"}}));
}

TEST_CASE("rules and names that could be misunderstood are refused") {
  CHECK_FALSE(check_labelled_clients({"canary", "nacos.config.gray.label=a,b&&区=华东||c=d"}));
  for (auto rule : {"", "zone", "zone=", "=a", "zone=a,", "zone=a &&", "|| zone=a", "zone!=a",
                    "zone==a", "zone=a & b=c", "(zone=a)", "zone=a*", "zone=a b", "zone=\xff"}) {
    CAPTURE(rule);
    CHECK(check_labelled_clients({"canary", rule}));
  }
  CHECK(check_labelled_clients({"canary", "a=" + std::string(129, 'x')}));
  CHECK(check_labelled_clients({"canary", "a=b" + std::string(1'022, ' ')}));
  for (auto name : {"", "beta", "tag_blue", "a b"})
    CHECK(check_labelled_clients({name, "a=b"}));
  CHECK(check_labelled_clients({std::string(65, 'n'), "a=b"}));
}

TEST_CASE("addresses go before tags, tags before labels, and labels by their priority") {
  config_state state;
  const config_key key{"public", "G", "a"};
  auto publish = [&](configs::publish_fields x) {
    x.key = key;
    x.content = "x";
    configs::apply(state, make_publish(x, {}).value(), 1);
  };
  const metadata_map labels{{"app_zone", "a"}};
  auto seen = [&](config_reader who) -> std::string {
    auto x = visible_to(who, state.find(key));
    return x.gray ? x.gray->name : x.version ? "formal" : "nothing";
  };
  publish({.labelled = labelled_clients{"first", "zone=a", 1}});
  CHECK(seen({.labels = &labels}) == "first");
  CHECK(seen({}) == "nothing");
  publish({});
  publish({.labelled = labelled_clients{"equal", "zone=a", 1}});
  publish({.labelled = labelled_clients{"other", "zone=b", 99}});
  CHECK(seen({.labels = &labels}) == "first");
  publish({.labelled = labelled_clients{"high", "zone=a", 10}});
  publish({.tag = "blue"});
  publish({.beta_ips = "10.0.0.1"});
  CHECK(seen({}) == "formal");
  CHECK(seen({.labels = &labels}) == "high");
  CHECK(seen({.tag = "green", .labels = &labels}) == "high");
  CHECK(seen({.wanted_tag = "green", .labels = &labels}) == "nothing");
  CHECK(seen({.tag = "blue", .labels = &labels}) == "tag_blue");
  CHECK(seen({.ip = "10.0.0.1", .tag = "blue", .labels = &labels}) == "beta");
}

TEST_SUITE_END();
