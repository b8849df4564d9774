#include "protocol/text/json_reader.hpp"
#include "tests/kit/rpc_node.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("configurations over gRPC");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Publishes `G@@<data_id>`. @returns the error text, or an empty text
std::string publish(rpc_node& node, const std::string& data_id, const std::string& more) {
  auto answer = node.call("ConfigPublishRequest",
                          R"({"group":"G","dataId":")" + data_id + R"(",)" + more + "}");
  json_document body(answer.body);
  return std::string(body.root()["message"].string().value_or(""));
}

} // namespace

TEST_CASE("a publish over gRPC passes the same checks as one over HTTP") {
  rpc_node node;
  CHECK(publish(node, "a", R"("content":"1")") == "");
  CHECK(publish(node, "订单", R"("content":"1")").starts_with("Param check invalid:"));
  CHECK(publish(node, "a", R"("content":"2\u0000")").find("is not UTF-8 text")
        != std::string::npos);
  auto long_key = std::string(32'769, 'k');
  CHECK(
    publish(node, "a", R"("content":"2","additionMap":{"encryptedDataKey":")" + long_key + "\"}")
    == "too long encryptedDataKey, over 32768");
  auto long_name = std::string(1'000, 'n');
  CHECK(publish(node, "a", R"("content":"2","additionMap":{"src_user":")" + long_name + "\"}")
        == "");
  CHECK(node.context->configs.table.find({"public", "G", "a"})->formal.user.size() < 200);
}

TEST_CASE("without the check of names, gRPC clients can use letters of all scripts") {
  options opts;
  opts.limits.param_check_enabled = false;
  rpc_node node(opts);
  CHECK(publish(node, "订单", R"("content":"1")") == "");
  auto answer = node.call("ConfigQueryRequest", R"({"group":"G","dataId":"订单"})");
  json_document body(answer.body);
  CHECK(body.root()["content"].string() == "1");
}

TEST_CASE("a client that has the current content does not get it again") {
  rpc_node node;
  publish(node, "a", R"("content":"1","type":"yaml")");
  auto ask = [&](const std::string& md5) {
    auto body = R"({"group":"G","dataId":"a","localMd5":")" + md5 + R"("})";
    return node.call("ConfigQueryRequest", body).body;
  };
  json_document same(ask("c4ca4238a0b923820dcc509a6f75849b"));
  CHECK(same.root()["errorCode"].number() == 304);
  CHECK(same.root()["md5"].string() == "c4ca4238a0b923820dcc509a6f75849b");
  CHECK(same.root()["contentType"].string() == "yaml");
  CHECK_FALSE(same.root()["content"]);
  json_document other(ask("c81e728d9d4c2f636f067f89cc14862c"));
  CHECK(other.root()["content"].string() == "1");
}

TEST_CASE("versions for addresses and tags come with their encryptedDataKey") {
  rpc_node node;
  publish(node, "a", R"("content":"1","additionMap":{"tag":"blue","encryptedDataKey":"t"})");
  publish(node, "b",
          R"("content":"2","additionMap":{"betaIps":"10.0.0.1","encryptedDataKey":"b"})");
  json_document tag(
    node.call("ConfigQueryRequest", R"({"group":"G","dataId":"a","tag":"blue"})").body);
  CHECK(tag.root()["encryptedDataKey"].string() == "t");
  CHECK(tag.root()["tag"].string() == "blue");
  json_document beta(node.call("ConfigQueryRequest", R"({"group":"G","dataId":"b"})").body);
  CHECK(beta.root()["encryptedDataKey"].string() == "b");
}

TEST_CASE("a removal over gRPC prefers the version for its tag to the one with this name") {
  rpc_node node;
  publish(node, "a", R"("content":"1","additionMap":{"tag":"beta"})");
  publish(node, "a", R"("content":"2","additionMap":{"betaIps":"10.0.0.1"})");
  node.call("ConfigRemoveRequest", R"({"group":"G","dataId":"a","tag":"beta"})");
  auto entry = node.context->configs.table.find({"public", "G", "a"});
  CHECK(entry->gray("beta"));
  CHECK_FALSE(entry->gray("tag_beta"));
}

TEST_SUITE_END();
