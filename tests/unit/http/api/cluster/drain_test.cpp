#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("drain");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("a node that no other can replace is only drained if that is forced") {
  http_api x;
  constexpr auto path = "/nacre/admin/drain";
  constexpr auto readiness = "/nacos/v1/console/health/readiness";
  auto refused = x.post(path);
  CHECK(refused.status == 409);
  CHECK(body_of(refused).find("no other node is ready") != std::string::npos);
  CHECK(x.get(readiness).status == 200);

  CHECK(x.post("/nacre/admin/drain?force=true").status == 200);
  CHECK(body_of(x.get(readiness)) == "naming not in readiness: it is being drained");
  // It still serves its clients.
  CHECK(x.get("/nacos/v1/ns/instance/list?serviceName=s").status == 200);
  CHECK(body_of(x.get(path)).find(R"("draining":true)") != std::string::npos);

  CHECK(x.ask(http_method::del, "DELETE", path).status == 200);
  CHECK(x.get(readiness).status == 200);
}

TEST_CASE("a drained node waits as long as load balancers need to notice it") {
  constexpr auto path = "/nacre/admin/drain";
  constexpr auto reason = "load balancers to notice that this node is not ready";
  options opts;
  opts.connections.drain_notice = std::chrono::seconds(20);
  http_node x(opts);
  x.done(http_method::post, "/nacre/admin/drain?force=true");
  x.advance(std::chrono::seconds(19));
  CHECK(x.done(http_method::get, path).find(reason) != std::string::npos);
  x.advance(std::chrono::seconds(1));
  CHECK(x.done(http_method::get, path).find(R"("canStop":true)") != std::string::npos);
}

TEST_SUITE_END();
