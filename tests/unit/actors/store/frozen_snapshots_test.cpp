// The snapshots in tests/data/snapshots, which hold the results of the commands below. 0.2.0 wrote
// those up to format 12. Don't change these commands: a new format gets its own row and file.
#include "actors/store/replicated_state.hpp"
#include "tests/kit/repository.hpp"

#include <doctest/doctest.h>

#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <vector>

TEST_SUITE_BEGIN("frozen snapshots");

using namespace nacre;
using namespace nacre::replicated;

namespace {

constexpr int oldest_format = 2;
constexpr int newest_format = 14;

configs::publish frozen_version(std::string data_id, std::string content, std::string gray = "") {
  configs::publish x;
  x.key = {"dev", "G", std::move(data_id)};
  x.clients = gray == beta_name ? "10.0.0.7" : "";
  x.gray = std::move(gray);
  x.content = std::move(content);
  x.details = {{"type", "yaml"}, {"desc", "订单"}};
  x.user = "ann";
  x.ip = "10.0.0.9";
  return x;
}

/// By format: the commands that fill what it has added.
std::map<int, std::vector<command>> frozen_commands() {
  const service_name shop{"dev", "G", "shop"};
  instance host;
  host.ip = "10.0.0.1";
  host.port = 80;
  host.ephemeral = false;
  service_metadata settings;
  settings.ephemeral = false;
  settings.protect_threshold = 0.5F;
  auto override_of = [](std::string id) {
    return override_change{
      std::move(id), {2.5, false, {{"zone", "a"}}}, override_change::kind::replace};
  };
  const draft_amount room{100, 1'000'000};
  return {
    {2,
     {put_namespace{{"dev", "Dev", "for tests"}}, set_switch{"pushEnabled", "false"},
      create_service{shop, settings}, put_cluster{shop, false, "east", {}},
      put_instance{shop, host}, set_health{shop, "10.0.0.1", 80, false},
      put_overrides{shop, {override_of("10.0.0.1:80:DEFAULT")}}}},
    {3,
     {change_access{access::create_token_key{"key"}},
      change_access{access::create_user{"nacos", "hash", true}},
      change_access{access::create_user{"ann", "other hash"}},
      change_access{access::add_role{"dev", "ann"}},
      change_access{access::add_permission{"dev", {"dev:*:*", "rw"}}}}},
    {4,
     {change_config{frozen_version("app.yaml", "a: 1")},
      change_config{frozen_version("app.yaml", "a: 2", std::string(beta_name))},
      change_config{configs::set_capacity{"group|G", {5}}},
      change_config{configs::add_part{7, 0, "the start of a long content"}}}},
    {5,
     {put_limited_overrides{{shop, {override_of("10.0.0.2:80:DEFAULT")}}, {"new disk", 900'000}}}},
    {6,
     {change_bridge{bridges::put_link{
        {"old", {"http://10.0.0.5:8848"}, "bridge", "secret", "", "", ""}, "mark"}},
      change_bridge{bridges::note_synced{"old", {{{"dev", "G", "app.yaml"}, "md5"}}}}}},
    {7,
     {change_review{reviews::put_policy{"prod", {{"dubbo"}, {"ann"}}}},
      change_review{reviews::submit{frozen_version("b.yaml", "b: 1"), "ann", "why", 0, room}}}},
    {8,
     {change_access{access::link_account{"oidc:bob", "account"}},
      change_review{reviews::submit_with_account{
        {frozen_version("c.yaml", "c: 1"), "oidc:bob", "", 0, room}, "account"}}}},
    {9,
     {change_sites{sites::put_site{{"east", {"10.1.0.1"}, "site-west", "secret"}}},
      change_sites{sites::put_min{{"dev"}, {30, true}}},
      change_sites{sites::evacuate{"east", "drill"}},
      change_sites{sites::put_home{{"test", "G"}, "east", "7"}}}},
    {10,
     {change_sites{sites::set_home{{{"test", "*"}, "east", "7"}, true}},
      change_sites{sites::set_home{{{"test", "G"}, "here"}}},
      change_bridge{bridges::note_users{"old", {1, 2}}},
      change_bridge{bridges::note_finished{"old"}}}},
    {11, {change_access{access::add_admin{"ann"}}}},
    {12, {change_config{frozen_version("app.yaml", "a: 3", std::string(rollout_name))}}},
    {13,
     {change_access{access::remove_user{"ldap:eve"}}, change_bridge{bridges::remove_link{"old"}}}},
    {14,
     {change_parts{
       shop,
       {{"10.0.0.2:80:DEFAULT", {.set_by = "ann", .set_ms = 99'000, .reason = "deployment"}}}}}},
  };
}

replicated_state state_of_format(int format) {
  replicated_state state;
  std::uint64_t number = 0;
  auto run = [&](const command& x, std::uint8_t rules = 2) {
    ++number;
    CAPTURE(number);
    auto at_ms = static_cast<std::int64_t>(1'000 * number);
    REQUIRE(state.apply({1, number, 0, "10.0.0.9", at_ms, x, rules}, number).done.ok());
  };
  if (format >= 11) // only a new group imports
    for (const command& x :
         {command(begin_import{1}), command(finish_import{1, {}, {}, {{"dev", "G", "skipped"}}})})
      run(x);
  for (auto& [since, commands] : frozen_commands())
    for (auto& x : since <= format ? commands : std::vector<command>())
      run(x, since >= 13 ? 3 : 2);
  return state;
}

} // namespace

TEST_CASE("a snapshot of each format loads completely") {
  for (int format = oldest_format; format <= newest_format; ++format) {
    CAPTURE(format);
    std::ifstream in(test::repository() / "tests/data/snapshots" / std::to_string(format),
                     std::ios::binary);
    const std::string bytes{std::istreambuf_iterator<char>(in), {}};
    REQUIRE(!bytes.empty());
    CHECK(bytes.front() == format);
    CHECK(replicated_state::load(bytes).save() == state_of_format(format).save());
  }
}

TEST_SUITE_END();
