#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "actors/ai/agents.hpp"
#include "actors/ai/mcp_servers.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/rpc_node.hpp"

TEST_SUITE_BEGIN("MCP servers and agents over gRPC");

using namespace nacre;
using namespace nacre::test;

namespace {

/// An answer whose fields can be read.
struct answer {
  explicit answer(const rpc_node::response& x)
    : type(x.type), body(x.body), root(document().root()) {}

  json_document& document() {
    parsed = std::make_shared<json_document>(body);
    return *parsed;
  }

  std::string type;
  std::string body;
  std::shared_ptr<json_document> parsed;
  json_value root;
};

std::string release(const std::string& version, const std::string& more = "") {
  return R"({"serverSpecification":{"name":"weather","protocol":"mcp-streamable","versionDetail":)"
         R"({"version":")"
         + version
         + R"(","is_latest":true}},"toolSpecification":{"tools":[{"name":"forecast",)"
           R"("inputSchema":{"type":"object","x-new":[1,2.5]}}]})"
         + more + "}";
}

std::string query(const std::string& version = "") {
  return R"({"mcpName":"weather","version":")" + version + "\"}";
}

/// The connection stays active, so that its addresses stay.
void outlast_start_of_version(rpc_node& node) {
  for (int i = 0; i < 4; ++i) {
    node.client->active = node.now();
    node.advance(10s);
  }
}

} // namespace

TEST_CASE("after a rollback, queries get the version that runs") {
  rpc_node node;
  auto change_address = [&](const std::string& type, const std::string& version) {
    node.call("McpServerEndpointRequest",
              R"({"mcpName":"weather","address":"10.0.0.7","port":80,"type":")" + type
                + R"(","version":")" + version + "\"}");
  };
  auto returned = [&](const std::string& version = "") {
    answer found(node.call("QueryMcpServerRequest", query(version)));
    return found.root["mcpServerDetailInfo"]["version"].as_text();
  };
  node.call("ReleaseMcpServerRequest", release("1"));
  change_address("registerEndpoint", "1");
  node.call("ReleaseMcpServerRequest", release("2"));
  CHECK(returned() == "2");
  outlast_start_of_version(node);
  CHECK(returned() == "1");
  CHECK(returned("2") == "2");
  change_address("registerEndpoint", "2");
  CHECK(returned() == "2");
  change_address("deregisterEndpoint", "");
  CHECK(returned() == "2");
}

TEST_CASE("queries don't fall back to a version that is withheld, or from a disabled one") {
  rpc_node node;
  auto second = release("2");
  std::string runs = "1";
  std::string latest = "2";
  SUBCASE("withheld") {
    second.replace(second.find("true"), 4, "false");
    std::swap(runs, latest);
  }
  SUBCASE("disabled") { second.insert(second.find(R"("name")"), R"("enabled":false,)"); }
  node.call("ReleaseMcpServerRequest", release("1"));
  node.call("ReleaseMcpServerRequest", second);
  node.call("McpServerEndpointRequest",
            R"({"mcpName":"weather","address":"10.0.0.7","port":80,"type":"registerEndpoint",)"
            R"("version":")"
              + runs + "\"}");
  outlast_start_of_version(node);
  answer found(node.call("QueryMcpServerRequest", query()));
  CHECK(found.root["mcpServerDetailInfo"]["version"].as_text() == latest);
}

TEST_CASE("a released MCP server is found, with each of its versions") {
  rpc_node node;
  answer first(node.call("ReleaseMcpServerRequest", release("1.9.0")));
  CHECK(first.type == "ReleaseMcpServerResponse");
  CHECK(first.root["mcpId"].string()->size() == 36);
  node.call("ReleaseMcpServerRequest", release("1.10.0"));

  answer latest(node.call("QueryMcpServerRequest", query()));
  auto detail = latest.root["mcpServerDetailInfo"];
  CHECK(detail["version"].string() == "1.10.0");
  CHECK(detail["versionDetail"]["is_latest"].boolean() == true);
  CHECK(detail["allVersions"].size() == 2);
  auto schema = detail["toolSpec"]["tools"].elements().front()["inputSchema"];
  CHECK(schema["x-new"].elements()[1].number() == 2.5);
  // Otherwise, a listener for one version would never be called.
  answer old(node.call("QueryMcpServerRequest", query("1.9.0")));
  CHECK(old.root["mcpServerDetailInfo"]["versionDetail"]["is_latest"].boolean() == false);

  std::optional<ai::error> removed;
  ai::remove_mcp_server(node.context, {"public", "weather"}, "1.10.0", {},
                        [&](const ai::error& x, const std::string&) { removed = x; });
  node.settle();
  REQUIRE(removed);
  CHECK(removed->text == "");
  answer left(node.call("QueryMcpServerRequest", query()));
  CHECK(left.root["mcpServerDetailInfo"]["version"].string() == "1.9.0");
}

TEST_CASE("each refusal has the type of its request, so that clients don't reconnect") {
  rpc_node node;
  answer missing(node.call("QueryMcpServerRequest", query()));
  CHECK(missing.type == "QueryMcpServerResponse");
  CHECK(missing.root["errorCode"].number() == 404);
  node.call("ReleaseMcpServerRequest", release("1.0"));
  answer again(node.call("ReleaseMcpServerRequest", release("1.0")));
  CHECK(again.type == "ReleaseMcpServerResponse");
  CHECK(again.root["errorCode"].number() == 409);
  answer version(node.call("QueryMcpServerRequest", query("2.0")));
  CHECK(version.type == "QueryMcpServerResponse");
  CHECK(version.root["errorCode"].number() == 404);
  answer prompt(node.call("QueryPromptRequest", R"({"promptKey":"x"})"));
  CHECK(prompt.type == "QueryPromptResponse");
  CHECK(prompt.root["errorCode"].number() == 404);
}

TEST_CASE("each poll gets the addresses and the version of that moment") {
  rpc_node node;
  auto polled = [&] {
    answer x(node.call("QueryMcpServerRequest", query()));
    auto detail = x.root["mcpServerDetailInfo"];
    return std::string(*detail["version"].string()) + " with "
           + std::to_string(detail["backendEndpoints"].size());
  };
  auto change_address = [&](const std::string& type) {
    node.call("McpServerEndpointRequest",
              R"({"mcpName":"weather","address":"10.0.0.7","port":80,"type":")" + type + "\"}");
  };
  node.call("ReleaseMcpServerRequest", release("1"));
  CHECK(polled() == "1 with 0");
  CHECK(polled() == "1 with 0");
  change_address("registerEndpoint");
  CHECK(polled() == "1 with 1");
  change_address("deregisterEndpoint");
  CHECK(polled() == "1 with 0");
  node.call("ReleaseMcpServerRequest", release("2"));
  CHECK(polled() == "2 with 0");
}

TEST_CASE("versions that are released at the same time are all stored") {
  rpc_node node;
  std::vector<std::string> errors;
  for (std::string version : {"1", "2", "3"}) {
    ai::store_mcp_server(node.context,
                         {.server = {"public", "weather"},
                          .specification = R"({"protocol":"stdio","version":")" + version + "\"}"},
                         [&](const ai::error& x, const std::string&) { errors.push_back(x.text); });
    ai::store_agent(node.context,
                    {.namespace_id = "public",
                     .card = R"({"name":"a","version":"1","supportedInterfaces":[{"url":"u",)"
                             R"("protocolBinding":"JSONRPC","protocolVersion":"1.0"}]})"},
                    [&](const ai::error& x, const std::string&) { errors.push_back(x.text); });
  }
  node.settle();
  CHECK(errors == std::vector<std::string>(6));
  answer found(node.call("QueryMcpServerRequest", query()));
  CHECK(found.root["mcpServerDetailInfo"]["allVersions"].size() == 3);
}

TEST_CASE("an address is only registered with a valid port, and where its user may register") {
  rpc_node node(with_access({}));
  set_users(node.context->access.table,
            {{"tools", {{"public:*:ai/*", "rw"}, {"public:G:naming/payments", "r"}}}});
  auto error_of = [&](std::string_view type, const std::string& body) {
    auto token = token_of("tools", node.context->clock.wall());
    return answer(node.call(type, body, {{"accessToken", token}})).root["errorCode"].number();
  };
  auto register_in = [&](const std::string& version, const std::string& port) {
    return error_of("McpServerEndpointRequest",
                    R"({"mcpName":"weather","type":"registerEndpoint","address":"10.0.0.7",)"
                    R"("version":")"
                      + version + R"(","port":)" + port + "}");
  };
  CHECK(error_of("ReleaseMcpServerRequest", release("1")) == 0);
  CHECK(register_in("1", "80") == 0);
  CHECK(register_in("1", "65616") == 400);
  CHECK(error_of("ReleaseMcpServerRequest",
                 release("2", R"(,"endpointSpecification":{"type":"REF",)"
                              R"("data":{"groupName":"G","serviceName":"payments"}})"))
        == 0);
  CHECK(register_in("2", "80") == 403);
}

TEST_CASE("an agent has the fields of all A2A versions") {
  rpc_node node;
  auto card = R"({"agentCard":{"name":"travel agent 2","version":"1","protocolVersion":"0.3.0",)"
              R"("preferredTransport":"JSONRPC","url":"http://10.0.0.1/a2a","custom":{"x":1}}})";
  for (int i = 0; i < 2; ++i) // clients release their card at each start
    CHECK(answer(node.call("ReleaseAgentCardRequest", card)).root["resultCode"].number() == 200);
  answer found(node.call("QueryAgentCardRequest", R"({"agentName":"travel agent 2"})"));
  auto detail = found.root["agentCardDetailInfo"];
  CHECK(detail["custom"]["x"].number() == 1);
  CHECK(detail["url"].string() == "http://10.0.0.1/a2a");
  auto interfaces = detail["supportedInterfaces"].elements();
  REQUIRE(interfaces.size() == 1);
  CHECK(interfaces[0]["protocolBinding"].string() == "JSONRPC");
  CHECK(detail["skills"].is_array());
  CHECK(detail["latestVersion"].boolean() == true);

  // The Java client looks for the field, and then sends the card in its older form.
  answer refused(
    node.call("ReleaseAgentCardRequest", R"({"agentCard":{"name":"a","version":"1"}})"));
  CHECK(refused.root["errorCode"].number() == 400);
  CHECK(refused.root["message"].string()->find("agentCard.protocolVersion") != std::string::npos);
}

TEST_SUITE_END();
