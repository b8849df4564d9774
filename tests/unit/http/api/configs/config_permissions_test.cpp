#include "tests/kit/node_with_users.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("config permissions");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

/// `ann` may only use the namespace `mine`. The namespace `other` has a configuration.
struct two_namespaces : node_with_users {
  two_namespaces()
    : node_with_users({{"ann", {{"mine:*:*", "rw"}}}, {"bob", {{"other:*:*", "rw"}}}}) {
    REQUIRE(ask_as("bob", post, "?tenant=other&group=g&dataId=secret&content=x").status == 200);
    id = std::to_string(context->configs.table.find({"other", "g", "secret"})->id);
  }

  reply ask_as(const std::string& user, http_method method, const std::string& parameters,
               std::string_view body = {}) {
    return node_with_users::ask_as(user, method, "/nacos/v1/cs/configs" + parameters, body);
  }

  std::string id;
};

} // namespace

TEST_CASE("ids give no access to configurations of other namespaces") {
  two_namespaces node;
  auto archive = [&](const std::string& user, const std::string& tenant) {
    return body_of(node.ask_as(user, get, "?exportV2=true&tenant=" + tenant + "&ids=" + node.id));
  };
  CHECK(archive("bob", "other").find("g/secret") != std::string::npos);
  CHECK(archive("ann", "mine").find("g/secret") == std::string::npos);
  node.ask_as("ann", del, "?delType=ids&tenant=mine&ids=" + node.id);
  CHECK(node.context->configs.table.find({"other", "g", "secret"}));
  node.ask_as("bob", del, "?delType=ids&tenant=other&ids=" + node.id);
  CHECK_FALSE(node.context->configs.table.find({"other", "g", "secret"}));
}

TEST_CASE("imports and clones need a permission for the namespace that they write to") {
  two_namespaces node;
  CHECK(node.ask_as("ann", post, "?import=true&tenant=mine&namespace=other").status == 403);
  CHECK(node.ask_as("ann", post, "?import=true&namespace=mine").status == 200);
  CHECK(node.ask_as("ann", post, "?clone=true&tenant=mine&targetNamespaceId=other", "[]").status
        == 403);
  // Parameters of an import must not change what protects other calls.
  auto publish = "?namespace=mine&tenant=other&group=g&dataId=secret&content=y&import=";
  CHECK(node.ask_as("ann", post, std::string(publish) + "false").status == 403);
  CHECK(node.ask_as("ann", get, std::string(publish) + "true").status == 403);
}

TEST_SUITE_END();
