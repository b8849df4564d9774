// What the audit log contains of gRPC requests.
#include "grpc/sdk/rpc_audit.hpp"

#include "tests/kit/node_audit.hpp"
#include "tests/kit/rpc_node.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("audit of gRPC");

using namespace nacre;
using namespace nacre::test;

namespace {

std::string registration(const std::string& ip, const std::string& type = "registerInstance") {
  return R"({"namespace":"public","groupName":"g","serviceName":"a","type":")" + type
         + R"(","instance":{"port":80,"metadata":{"k":"secret"},"ip":")" + ip + R"("}})";
}

std::string line(const std::string& action, const std::string& ip, const std::string& result) {
  return R"("address":"10.0.0.1","action":")" + action
         + R"(","parameters":{"namespaceId":"public","groupName":"g","serviceName":"a","ip":")" + ip
         + R"(","port":"80"},"result":)" + result + '}';
}

} // namespace

TEST_CASE("changes of persistent instances are recorded") {
  rpc_node node;
  node_audit audit(node.context);
  node.call("PersistentInstanceRequest", registration("10.0.0.2"));
  CHECK(audit.take_one()
        == line("PersistentInstanceRequest registerInstance", "10.0.0.2", R"("ok")"));
  node.call("PersistentInstanceRequest", registration("10.0.0.2", "deregisterInstance"));
  CHECK(audit.take_one()
        == line("PersistentInstanceRequest deregisterInstance", "10.0.0.2", R"("ok")"));
}

TEST_CASE("of ephemeral instances, only refused registrations are recorded, and each one once") {
  rpc_node node;
  node_audit audit(node.context);
  node.call("InstanceRequest", registration("10.0.0.2"));
  CHECK(audit.take().empty());
  for (int i = 0; i < 100; ++i)
    node.call("InstanceRequest", registration("10.0.0.2", "x"));
  CHECK(
    audit.take_one()
    == line("InstanceRequest x", "10.0.0.2", R"("refused","why":"Unsupported request type x")"));
}

TEST_CASE("a registration without a login is recorded once") {
  options opts;
  opts.access.enabled = true;
  rpc_node node(opts);
  node_audit audit(node.context);
  for (int i = 0; i < 100; ++i)
    node.call("InstanceRequest", registration("10.0.0.2"));
  CHECK(audit.take_one()
        == line("InstanceRequest registerInstance", "10.0.0.2",
                R"("refused","why":"user not found!")"));
  node.call("ServiceQueryRequest", R"({"serviceName":"a"})");
  CHECK(audit.take().empty());
}

TEST_SUITE_END();
