#include "protocol/configs/make_publish.hpp"

#include <doctest/doctest.h>

#include <string>
#include <string_view>

TEST_SUITE_BEGIN("make publish");

using namespace nacre;
using namespace std::string_literals;
using configs::make_publish;
using configs::publish_fields;
using reason = configs::rejected_publish::reason;

namespace {

const config_key key{"public", "G", "app.yaml"};

configs::publish accepted(publish_fields x, const param_check& checks = {}) {
  auto made = make_publish(std::move(x), checks);
  REQUIRE_MESSAGE(made.has_value(), made.error().detail);
  return *std::move(made);
}

void check_rejected(publish_fields x, reason why, std::string_view detail,
                    const param_check& checks = {}) {
  auto made = make_publish(std::move(x), checks);
  REQUIRE(!made.has_value());
  CHECK(made.error().why == why);
  CHECK(made.error().detail == detail);
}

} // namespace

TEST_CASE("a change has all fields of its request") {
  auto x = accepted({.key = key,
                     .content = " a: 1\r\n",
                     .expected_md5 = "0",
                     .encrypted_key = "k",
                     .details = {{"type", "yaml"}, {"desc", ""}},
                     .user = "ann",
                     .ip = "10.0.0.1"});
  CHECK(x.key == key);
  CHECK(x.gray.empty());
  CHECK(x.content == " a: 1\r\n");
  CHECK(x.only_if == configs::publish::condition::same_md5);
  CHECK(x.expected_md5 == "0");
  CHECK(x.encrypted_key == "k");
  CHECK(x.details == config_details{{"type", "yaml"}, {"desc", ""}});
  CHECK(x.user == "ann");
  CHECK(x.ip == "10.0.0.1");
}

TEST_CASE("a version for addresses takes precedence over one for a tag") {
  auto beta = accepted({.key = key, .content = "a", .beta_ips = "10.0.0.1", .tag = "blue"});
  CHECK(beta.gray == "beta");
  CHECK(beta.clients == "10.0.0.1");
  CHECK(accepted({.key = key, .content = "a", .tag = "blue"}).gray == "tag_blue");
}

TEST_CASE("names, content, tag and details are checked, with the texts of Nacos") {
  const std::string illegal = "illegal characters should not appear in the param.";
  check_rejected({.key = {"public", "G", "a/b"}, .content = "a"}, reason::name,
                 "Param 'dataId' is illegal, " + illegal);
  check_rejected({.key = {"public", "g g", "a"}, .content = "a"}, reason::name,
                 "Param 'group' is illegal, " + illegal);
  check_rejected({.key = {"a.b", "G", "a"}, .content = "a"}, reason::name,
                 "Param 'namespaceId/tenant' is illegal, " + illegal);
  check_rejected({.key = {"public", "", "a"}, .content = "a"}, reason::value, "invalid group : ");
  check_rejected({.key = key, .content = " \n"}, reason::value, "content is blank :  \n");
  check_rejected({.key = key, .content = "a", .tag = std::string(17, 'a')}, reason::tag,
                 "too long tag, over 16");
  check_rejected({.key = key, .content = "a", .details = {{"appName", std::string(129, 'a')}}},
                 reason::value, "too long appName, over 128");
  check_rejected({.key = key, .content = "a", .encrypted_key = std::string(32'769, 'a')},
                 reason::value, "too long encryptedDataKey, over 32768");
}

TEST_CASE("a text in another encoding is converted if it names the encoding, otherwise refused") {
  CHECK(accepted({.key = key, .content = "\xFF\xFE" + "a\0\x2D\x4E"s}).content == "a中");
  check_rejected({.key = key, .content = "name: M\xFCller"}, reason::value,
                 "the content of app.yaml is not UTF-8 text. Save it as UTF-8 and try again");
  check_rejected({.key = key, .content = "a\0"s}, reason::value,
                 "the content of app.yaml has a zero byte, so it is not UTF-8 text. Save it as "
                 "UTF-8 and try again");
  check_rejected({.key = key, .content = "a", .beta_ips = "\xFC"}, reason::value,
                 "betaIps is not UTF-8 text. Save it as UTF-8 and try again");
}

TEST_CASE("without the check of names, they may contain letters of all scripts") {
  param_check disabled{.enabled = false};
  CHECK(accepted({.key = {"public", "组", "订单.yml"}, .content = "a"}, disabled).key.data_id
        == "订单.yml");
  for (std::string name : {"a b", "a/b", "a\u00A0b", "a\u200Bb", "a\u3000b", "a\uFFFDb", "\x01"})
    check_rejected({.key = {"public", "G", name}, .content = "a"}, reason::value,
                   "invalid dataId : " + name, disabled);
  check_rejected({.key = {"public", "G", std::string(257, 'a')}, .content = "a"}, reason::name,
                 "Param 'dataId' is illegal, the param length should not exceed 256.", disabled);
}

TEST_CASE("texts without a limit of their own don't get into the log") {
  const std::string text(100'000, 'a');
  auto x =
    accepted({.key = key, .content = "a", .expected_md5 = text, .details = {{"type", text}}});
  CHECK(x.expected_md5.size() < 200);
  CHECK(x.details == config_details{{"type", "text"}});
  CHECK(accepted({.key = key, .content = "a", .details = {{"type", ""}}}).details["type"].empty());
  auto removal = configs::make_removal(key, text, text, "");
  CHECK(removal.gray.size() + removal.user.size() < 400);
  CHECK(configs::make_removal(key, text.substr(0, 64), "", "").gray == text.substr(0, 64));
}

TEST_CASE("only configurations of the AI registry can have long names in their details") {
  config_details tag{{"config_tags", "mcpServerName=" + std::string(256, 'a')}};
  accepted({.key = {"public", "mcp-server-versions", "a"}, .content = "a", .details = tag});
  check_rejected({.key = key, .content = "a", .details = tag}, reason::value,
                 "too long tag, over 64");
  check_rejected({.key = {"public", "agent", "a"},
                  .content = "a",
                  .details = {{"appName", std::string(257, 'a')}}},
                 reason::value, "too long appName, over 256");
}

TEST_SUITE_END();
