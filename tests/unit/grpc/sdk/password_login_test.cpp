// gRPC clients that send a user name and a password with each request.
#include "protocol/access/password.hpp"
#include "tests/kit/access.hpp"
#include "tests/kit/sdk_client.hpp"

TEST_SUITE_BEGIN("password login");

using namespace nacre;
using namespace nacre::test;

namespace {

std::string ask(sdk_client& client, const std::string& user, const std::string& password) {
  auto request = sdk_client::payload("ServiceQueryRequest", R"({"serviceName":"orders"})");
  auto& headers = *request.mutable_metadata()->mutable_headers();
  headers["username"] = user;
  headers["password"] = password;
  auto answer = client.call(request);
  CHECK(answer.type == "QueryServiceResponse");
  return answer.body;
}

} // namespace

TEST_CASE("a gRPC request with a password is answered when the password is checked") {
  const std::string refused =
    R"({"resultCode":500,"errorCode":403,"message":"user not found!","success":false})";
  live_node node(with_access({}));
  auto users = std::make_shared<access_state>();
  users->users["alice"] = {hash_password("right")};
  users->roles["alice"] = {"readers"};
  users->permissions["readers"] = {{"*:*:*", "r"}};
  node.context->access.table.set(users);
  sdk_client client(node.address());
  client.connect();
  for (int i = 0; i < 2; ++i) { // the second time, the result is known
    CHECK(ask(client, "alice", "right").find("\"success\":true") != std::string::npos);
    CHECK(ask(client, "alice", "wrong") == refused);
    CHECK(ask(client, "nobody", "right") == refused);
  }
}

TEST_SUITE_END();
