#include <doctest/doctest.h>

#include <string>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/node_with_users.hpp"

TEST_SUITE_BEGIN("MCP servers and agents over HTTP");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;
const std::string servers = "/nacos/v3/admin/ai/mcp";
const std::string agents = "/nacos/v3/admin/ai/a2a";

std::string server(const std::string& name, const std::string& more = "") {
  return "?serverSpecification="
         + url_encoded(R"({"protocol":"mcp-sse","name":")" + name + '"' + more
                       + R"(,"version":"1"})");
}

std::string card(const std::string& name, const std::string& version) {
  return "?agentCard="
         + url_encoded(R"({"supportedInterfaces":[{"url":"u","protocolBinding":"JSONRPC",)"
                       R"("protocolVersion":"1.0"}],"name":")"
                       + name + R"(","version":")" + version + "\"}");
}

/// The administrator has a server `theirs`. The user `team` may only use `mine`.
struct registry : node_with_users {
  registry() : node_with_users({{"nacos", {}}, {"team", {{"public:*:ai/mine", "rw"}}}}) {
    json_document created(body_of(ask_as("nacos", post, servers + server("theirs"))));
    their_id = created.root()["data"].string().value_or("");
    REQUIRE(their_id.size() == 36);
  }

  unsigned status(const std::string& user, http_method method, const std::string& target) {
    return ask_as(user, method, target).status;
  }

  std::string their_id;
};

} // namespace

TEST_CASE("a permission for one MCP server gives no access to another one") {
  registry node;
  auto before = node.read_as("nacos", servers + "?mcpName=theirs");
  auto by_id = "mcpName=mine&mcpId=" + node.their_id;
  auto with_id = server("mine", R"(,"id":")" + node.their_id + '"');
  CHECK(node.status("team", get, servers + '?' + by_id) == 403);
  CHECK(node.status("team", del, servers + '?' + by_id) == 403);
  CHECK(node.status("team", del, servers + server("mine") + "&mcpName=theirs") == 403);
  CHECK(node.status("team", put, servers + server("mine") + '&' + by_id) == 403);
  CHECK(node.status("team", put, servers + with_id) == 403);
  CHECK(node.status("team", post, servers + with_id) == 409);
  CHECK(node.status("team", get, servers + "/list?mcpName=mine&search=blur") == 403);
  CHECK(node.read_as("nacos", servers + "?mcpName=theirs") == before);

  json_document own(body_of(node.ask_as("team", post, servers + server("mine"))));
  auto id = std::string(own.root()["data"].string().value_or(""));
  CHECK(node.status("team", get, servers + "?mcpId=" + id) == 200);
}

TEST_CASE("an MCP server only shows services that its author may read") {
  registry node;
  auto payments = R"({"type":"REF","data":{"groupName":"G","serviceName":"payments"}})";
  auto target = servers + server("mine") + "&endpointSpecification=" + url_encoded(payments);
  CHECK(node.status("team", post, target) == 403);
  CHECK(node.status("nacos", post, target) == 200);
}

TEST_CASE("a permission for one agent gives no access to another one") {
  registry node;
  REQUIRE(node.status("nacos", post, agents + card("mine-too", "1")) == 200);
  CHECK(node.status("team", del, agents + card("mine", "1") + "&agentName=mine-too") == 403);
  CHECK(node.status("team", post, agents + card("mine", "too-1")) == 409);
  CHECK(node.status("team", post, agents + card("mine", "1")) == 200);
}

TEST_CASE("the name of a renamed MCP server is free again") {
  registry node;
  CHECK(node.status("nacos", put, servers + server("renamed") + "&mcpId=" + node.their_id) == 200);
  CHECK(node.status("nacos", post, servers + server("theirs")) == 200);
  CHECK(node.status("nacos", get, servers + "?mcpName=renamed") == 200);
  CHECK(node.status("nacos", put, servers + server("theirs") + "&mcpId=" + node.their_id) == 409);
}

TEST_CASE("a release that a publish would refuse stores nothing") {
  registry node;
  auto stored = node.context->configs.table.size();
  CHECK(node.status("nacos", post, agents + card("a", "1 beta")) == 400);
  CHECK(node.status("nacos", post, servers + server("a,b")) == 400);
  CHECK(node.status("nacos", post, servers + server("a", R"(,"id":"x")")) == 400);
  auto address = R"({"type":"DIRECT","data":{"address":"10.0.0.7","port":"65616"}})";
  CHECK(node.status("nacos", post,
                    servers + server("a") + "&endpointSpecification=" + url_encoded(address))
        == 400);
  CHECK(node.context->configs.table.size() == stored);
}

TEST_CASE("tools that were replaced by another text are left out of the answers") {
  registry node;
  REQUIRE(node.status("nacos", post,
                      "/nacos/v1/cs/configs?group=mcp-tools&content=oops&dataId=" + node.their_id
                        + "-1-mcp-tools.json")
          == 200);
  json_document details(node.read_as("nacos", servers + "?mcpName=theirs"));
  CHECK(details.root()["data"]["toolSpec"].is_null());
}

TEST_CASE("of two updates that name the same md5, the second is refused") {
  registry node;
  auto headers = node.ask_as("nacos", get, servers + "?mcpName=theirs").more_headers;
  REQUIRE(headers.find("casMd5: ") != headers.npos);
  auto md5 = headers.substr(headers.find("casMd5: ") + 8, 32);
  auto token = token_of("nacos", node.context->clock.wall());
  auto add_tool = [&](const std::string& name) {
    auto target = servers + server("theirs")
                  + "&toolSpecification=" + url_encoded(R"({"tools":[{"name":")" + name + "\"}]}");
    auto request = request_of(put, "PUT", target);
    request.access_token = token;
    request.cas_md5 = md5;
    return node.ask(request).status;
  };
  CHECK(add_tool("first") == 200);
  CHECK(add_tool("second") == 409);
  CHECK(node.read_as("nacos", servers + "?mcpName=theirs").find("first") != std::string::npos);
}

TEST_CASE("the permission is checked for the agent that the request reaches") {
  registry node;
  for (auto* name : {"mine", "mine,theirs", "mine "})
    REQUIRE(node.status("nacos", post, agents + card(name, "1")) == 200);
  for (auto* query : {"?agentName=mine&agentName=theirs", "?agentName=mine%20"}) {
    CHECK(node.status("team", get, agents + query) == 403);
    CHECK(node.status("team", get, agents + "/version/list" + query) == 403);
    CHECK(node.status("team", del, agents + query) == 403);
    CHECK(node.status("nacos", get, agents + query) == 200);
  }
  CHECK(node.status("team", get, agents + "?agentName=mine") == 200);
  CHECK(node.status("nacos", get, agents) == 400);
}

TEST_SUITE_END();
