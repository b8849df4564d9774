#include "protocol/model/instance_request.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("instance request");

using namespace nacre;

namespace {

using reason = rejected::reason;

/// Creates an instance from `x`, which must be valid.
instance accepted(instance_fields x, const param_check& checks = {},
                  const instance_rules& rules = {}) {
  auto made = make_instance(std::move(x), checks, rules);
  REQUIRE_MESSAGE(made.has_value(), made.error().detail);
  return *std::move(made);
}

void check_rejected(instance_fields x, reason why, std::string_view detail,
                    const param_check& checks = {}) {
  auto made = make_instance(std::move(x), checks);
  REQUIRE(!made.has_value());
  CHECK(made.error().why == why);
  CHECK(made.error().detail == detail);
}

constexpr std::string_view port_text =
  "Param 'port' is illegal, the value should be between 0 and 65535.";
constexpr std::string_view weight_text =
  "instance format invalid: The weights range from 0.0 to 10000.0";
constexpr std::string_view terms_text =
  "Instance 'heart beat interval' must less than 'heart beat timeout' and 'ip delete timeout'.";

} // namespace

TEST_CASE("an instance has all fields of its request") {
  auto x = accepted({.ip = "10.0.0.1",
                     .port = 65535,
                     .cluster = "c-1",
                     .weight = 2.5,
                     .healthy = false,
                     .enabled = false,
                     .ephemeral = false,
                     .metadata = {{"k", "v"}}});
  CHECK(x.ip == "10.0.0.1");
  CHECK(x.port == 65535);
  CHECK(x.cluster_name == "c-1");
  CHECK(x.weight == 2.5);
  CHECK(x.metadata == metadata_map{{"k", "v"}});
  CHECK_FALSE(x.healthy);
  CHECK_FALSE(x.enabled);
  CHECK_FALSE(x.ephemeral);
  CHECK(x.generator == id_generator::none);
}

TEST_CASE("an instance without further fields is healthy, enabled and ephemeral") {
  auto x = accepted({.ip = "10.0.0.1", .port = 80});
  CHECK(x.cluster_name == "DEFAULT");
  CHECK(x.weight == 1.0);
  CHECK(x.healthy);
  CHECK(x.enabled);
  CHECK(x.ephemeral);
}

TEST_CASE("a client may choose the id of its instance") {
  auto x = accepted({.ip = "10.0.0.1", .id = "mine"});
  CHECK(x.generator == id_generator::given);
  CHECK(x.id->text == "mine");
  accepted({.id = std::string(1024, 'x')});
  check_rejected({.id = std::string(1025, 'x')}, reason::parameter,
                 "Param 'instanceId' is illegal, the param length should not exceed 1024.");
}

TEST_CASE("names, port and size of the metadata are parameters (Nacos AbstractParamChecker)") {
  check_rejected({.ip = "10.0. 0.1"}, reason::parameter,
                 "Param 'ip' is illegal, illegal characters should not appear in the param.");
  check_rejected({.cluster = "a,b"}, reason::parameter,
                 "Param 'cluster' is illegal, illegal characters should not appear in the param.");
  check_rejected({.port = -1}, reason::parameter, port_text);
  check_rejected({.port = 65536}, reason::parameter, port_text);
  check_rejected({.metadata = {{"k", std::string(1024, 'v')}}}, reason::parameter,
                 "Param 'Metadata' is illegal, the param length should not exceed 1024.");
}

TEST_CASE("the port is checked even if the parameter check is disabled") {
  param_check disabled{.enabled = false};
  accepted({.ip = "10.0. 0.1", .metadata = {{"k", std::string(1024, 'v')}}}, disabled);
  check_rejected({.port = 65536}, reason::parameter, port_text, disabled);
}

TEST_CASE("each of weight, lease terms and cluster name has its own reason for refusal") {
  check_rejected({.weight = -1}, reason::weight, weight_text);
  check_rejected({.metadata = {{"preserved.heart.beat.timeout", "1"}}}, reason::illegal,
                 terms_text);
  check_rejected(
    {.cluster = "a_b"}, reason::illegal,
    "Instance 'clusterName' should be characters with only 0-9a-zA-Z-. (current: a_b)");
}

TEST_CASE("a request can leave out the checks that Nacos leaves out") {
  CHECK(accepted({.weight = -1}, {}, {.weight = false}).weight == -1);
  CHECK(accepted({.cluster = "a_b"}, {}, {.legal = false}).cluster_name == "a_b");
}

TEST_CASE("if there are several errors, those in the parameters come first, then the weight") {
  instance_fields x{.port = -1, .cluster = "a_b", .weight = -1};
  check_rejected(x, reason::parameter, port_text);
  x.port = 80;
  check_rejected(x, reason::weight, weight_text);
}

TEST_SUITE_END();
