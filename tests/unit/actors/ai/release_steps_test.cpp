#include "actors/ai/release_steps.hpp"

#include <doctest/doctest.h>

#include "actors/ai/ai_store.hpp"
#include "tests/kit/deterministic.hpp"

TEST_SUITE_BEGIN("releases in steps");

using namespace nacre;
using namespace nacre::test;

TEST_CASE_FIXTURE(node_fixture, "the commands of older members store, move and remove a release") {
  const config_key list{"public", "G", "list"};
  const replicated::service_name first{"public", "mcp-endpoints", "a::1"};
  const replicated::service_name second{"public", "mcp-endpoints", "b::1"};
  auto send = [&](const replicated::change_release& x) {
    pending_write write;
    ai::send_in_steps(context, x, "operator", write.ticket());
    settle();
    return write.code();
  };
  auto ports = [&](const replicated::service_name& service) {
    std::vector<int> all;
    for (auto& x : ai::usable_instances(*context, service.view()))
      all.push_back(x.port);
    return all;
  };
  configs::publish publish;
  publish.key = list;
  publish.content = "{}";
  instance address;
  address.ip = "127.0.0.7";
  address.ephemeral = false;
  for (int port : {1, 2}) {
    address.port = static_cast<std::uint16_t>(port);
    CHECK(send({{}, list, "", {publish}, {{first, address}}, {}}) == ec::none);
    CHECK(ports(first) == std::vector{port});
  }
  CHECK(send({{{list, ""}}, list, "", {publish}, {}, {}}) == ec::config_conflict);
  CHECK(send({{}, list, "", {}, {}, {{first, second.name}}}) == ec::none);
  CHECK(ports(first).empty());
  CHECK(ports(second) == std::vector{2});
  CHECK(send({{}, list, "", {configs::remove{list, "", "", ""}}, {}, {{second}}}) == ec::none);
  CHECK(context->naming.metadata.services().empty());
  CHECK(context->configs.table.size() == 0);
}

TEST_SUITE_END();
