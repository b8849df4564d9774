#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "config/version.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("status");

using namespace nacre;

namespace {

struct answer {
  explicit answer(const reply& x) : status(x.status), document(x.body) {}

  bool is_healthy() const { return document.root()["healthy"].boolean().value(); }

  /// `name of node`, in the order of the answer.
  std::vector<std::string> problems() const {
    std::vector<std::string> all;
    for (auto& x : document.root()["problems"].elements()) {
      CHECK_FALSE(x["what"].string()->empty());
      CHECK_FALSE(x["remedy"].string()->empty());
      all.push_back(*x["name"].scalar_text() + " of " + *x["node"].scalar_text());
    }
    return all;
  }

  unsigned status;
  json_document document;
};

/// Asks no other node.
constexpr auto own_status = "/nacre/admin/status?node=10.1.1.1:8848";

using names = std::vector<std::string>;

void set_group(test::http_api& api, const std::string& leader, bool leads_here) {
  store_view group;
  group.term = 1;
  group.leader = leader;
  group.leads_here = leads_here;
  api.context->store.view.set(std::make_shared<const store_view>(group));
}

/// A cluster of `10.1.1.1:8848`, which is this node, and the others.
void set_members(test::http_api& api, std::vector<member> others) {
  auto self = std::string("10.1.1.1:8848");
  auto& cluster = api.context->cluster;
  cluster = std::make_shared<cluster_context>(self, 1, std::vector{self});
  others.insert(others.begin(), member{self, member_state::up});
  own_state own;
  own.loaded = true;
  cluster->view.set(std::make_shared<const cluster_view>(self, own, std::move(others)));
}

member other(const std::string& address, member_state state) {
  member x{address, state};
  x.link_open = state == member_state::up;
  x.release = own_build().text();
  return x;
}

} // namespace

TEST_CASE("the status of a standalone node that works has no problems") {
  test::http_api api;
  set_group(api, "", true);
  answer x(api.get(own_status));
  CHECK(x.is_healthy());
  CHECK(x.problems().empty());
  auto self = x.document.root()["members"].elements().front();
  CHECK(self["address"].string() == "10.1.1.1:8848");
  CHECK(self["leader"].boolean() == true);
}

TEST_CASE("the status also answers while the node starts, and says so") {
  test::http_api api;
  api.context->is_starting = true;
  answer x(api.get(own_status));
  CHECK(x.status == 200);
  CHECK_FALSE(x.is_healthy());
  CHECK(x.problems() == names{"not-ready of 10.1.1.1:8848"});
}

TEST_CASE("the only member is told to save its deleted store, and other nodes to copy theirs") {
  test::http_api api;
  set_members(api, {});
  api.context->store.is_deleted = true;
  for (std::size_t voters : {1, 3}) {
    store_view group;
    group.leads_here = true;
    group.voter_count = 1;
    group.expected_voters = voters;
    api.context->store.view.set(std::make_shared<const store_view>(group));
    CHECK((api.get(own_status).body.find("empty data folder") == std::string::npos)
          == (voters == 1));
  }
}

TEST_CASE("the status names members with problems, and the leader") {
  test::http_api api;
  set_group(api, "10.1.1.2:8848", false);
  auto old = other("10.1.1.2:8848", member_state::up);
  old.release = "0.0.9";
  set_members(api, {old, other("10.1.1.3:8848", member_state::down)});
  answer x(api.get(own_status));
  CHECK_FALSE(x.is_healthy());
  CHECK(x.problems() == names{"member-down of 10.1.1.3:8848", "mixed-releases of 10.1.1.2:8848"});
  CHECK(x.document.root()["leader"].string() == "10.1.1.2:8848");
}

TEST_CASE("a node that runs alone although members are configured is not healthy, but ready") {
  test::http_api api;
  set_group(api, "", true);
  auto metric = [&] { return test::body_of(api.get("/nacos/actuator/prometheus")); };
  CHECK(metric().find("\nnacre_members_ignored 0") != std::string::npos);
  api.context->ignores_members.set(ignored_members{"the list", "it runs alone", "restart it"});
  answer x(api.get(own_status));
  CHECK_FALSE(x.is_healthy());
  CHECK(x.problems() == names{"members-ignored of 10.1.1.1:8848"});
  CHECK(metric().find("\nnacre_members_ignored 1") != std::string::npos);
  CHECK(api.get("/nacos/v1/console/health/readiness").status == 200);

  api.context->ignores_members.set(ignored_members{"the list", "it runs alone", "-", false});
  CHECK(answer(api.get(own_status)).is_healthy());
  CHECK(metric().find("\nnacre_members_ignored 0") != std::string::npos);
}

TEST_CASE("drained members are shown by all nodes, except in Nacos' own lists") {
  test::http_api api;
  set_group(api, "10.1.1.3:8848", false);
  auto drained = other("10.1.1.2:8848", member_state::up);
  drained.drained = true;
  set_members(api, {drained, other("10.1.1.3:8848", member_state::up)});
  api.context->draining_since = api.context->clock.steady();
  answer x(api.get(own_status));
  CHECK(x.is_healthy());
  CHECK(x.problems() == names{"draining of 10.1.1.1:8848", "draining of 10.1.1.2:8848"});
  auto states = [](const json_value& members) {
    std::vector<std::string> all;
    for (auto& member : members.elements())
      all.emplace_back(*member["state"].string());
    return all;
  };
  CHECK(states(x.document.root()["members"]) == names{"DRAINED", "DRAINED", "UP"});
  answer cluster(api.get("/nacre/admin/cluster"));
  CHECK(states(cluster.document.root()["members"]) == names{"DRAINED", "DRAINED", "UP"});
  answer nacos(api.get("/nacos/v1/core/cluster/nodes"));
  CHECK(states(nacos.document.root()["data"]) == names{"UP", "UP", "UP"});
  auto metrics = test::body_of(api.get("/nacos/actuator/prometheus"));
  CHECK(metrics.find(R"(nacre_member_drained{member="10.1.1.2:8848"} 1)") != std::string::npos);
  CHECK(metrics.find(R"(nacre_member_drained{member="10.1.1.3:8848"} 0)") != std::string::npos);
}

TEST_CASE("a node that Nacos' switch has taken out of service has a warning") {
  test::http_api api;
  set_group(api, "", true);
  api.set_switch("overriddenServerStatus", "DOWN");
  CHECK(answer(api.get(own_status)).problems() == names{"status-overridden of 10.1.1.1:8848"});
  api.set_switch("overriddenServerStatus", "UP");
  CHECK(answer(api.get(own_status)).problems().empty());
}

TEST_CASE("a member whose port refuses connections is down immediately") {
  test::http_api api;
  set_group(api, "", true);
  auto now = api.context->clock.steady();
  auto closed = other("10.1.1.2:8848", member_state::up);
  closed.incarnation = 1;
  closed.last_alive = now;
  closed.link_open = false;
  closed.link_closed_at = now;
  auto refuses = closed;
  refuses.address = "10.1.1.3:8848";
  refuses.refused_since = now;
  refuses.link_failure = "Connection refused";
  set_members(api, {closed, refuses});
  answer x(api.get(own_status));
  CHECK(x.problems() == names{"member-down of 10.1.1.2:8848", "member-down of 10.1.1.3:8848"});
  auto problem = x.document.root()["problems"].elements().back();
  CHECK(problem["what"].string() == "it is down: Connection refused");
  CHECK(problem["remedy"].string()->starts_with("start it"));
  auto members = x.document.root()["members"].elements();
  CHECK(members[1]["state"].string() == "SUSPICIOUS");
  CHECK(members[2]["state"].string() == "DOWN");
}

TEST_CASE("builds of one version from different commits are told apart") {
  test::http_api api;
  set_group(api, "", true);
  auto same = other("10.1.1.2:8848", member_state::up);
  auto changed = other("10.1.1.3:8848", member_state::up);
  changed.release = NACRE_VERSION "+0123456789ab";
  auto unknown = other("10.1.1.4:8848", member_state::up);
  unknown.release = NACRE_VERSION;
  set_members(api, {same, changed, unknown});
  answer x(api.get(own_status));
  CHECK(x.problems()
        == (own_build().commit.empty() ? names{} : names{"mixed-releases of 10.1.1.3:8848"}));
  auto members = x.document.root()["members"].elements();
  CHECK(members[0]["commit"].string() == own_build().commit);
  CHECK(members[2]["version"].string() == NACRE_VERSION);
  CHECK(members[2]["commit"].string() == "0123456789ab");
}

TEST_CASE("a limit that is close is a warning, and a reached one an error") {
  options opts;
  opts.http.connections_max = 10;
  test::http_api api(opts);
  set_group(api, "", true);
  api.context->connections.http = 7;
  CHECK(answer(api.get(own_status)).problems().empty());
  api.context->connections.http = 8;
  answer close(api.get(own_status));
  CHECK(close.is_healthy());
  CHECK(close.problems() == names{"limit-close of 10.1.1.1:8848"});
  api.context->connections.http = 10;
  answer reached(api.get(own_status));
  CHECK_FALSE(reached.is_healthy());
  CHECK(reached.problems() == names{"limit-reached of 10.1.1.1:8848"});
}

TEST_CASE("certificates that expire soon are reported") {
  test::http_api api;
  set_group(api, "", true);
  auto& connections = api.context->connections;
  auto expires_in = [&](std::chrono::hours x) {
    return to_ms(api.context->clock.wall() + x) / 1'000;
  };
  connections.http_certificate.expires_s = expires_in(std::chrono::hours(24 * 60));
  CHECK(answer(api.get(own_status)).problems().empty());
  connections.http_certificate.expires_s = expires_in(std::chrono::hours(24 * 10));
  connections.grpc_port.certificate.expires_s = expires_in(std::chrono::hours(-1));
  answer x(api.get(own_status));
  CHECK(x.problems()
        == names{"certificate-expired of 10.1.1.1:8848", "certificate-expires of 10.1.1.1:8848"});
  CHECK(x.document.root()["expiringCertificates"].size() == 2);
  connections.http_certificate.expires_s = 0;
  connections.grpc_port.certificate.expires_s = expires_in(std::chrono::hours(1)) - 600;
  CHECK(answer(api.get(own_status)).problems() == names{"certificate-expires of 10.1.1.1:8848"});
}

TEST_SUITE_END();
