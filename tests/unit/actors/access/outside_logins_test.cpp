#include "tests/kit/access.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/provider_key.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <string>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("outside logins");

using namespace nacre;
using namespace nacre::test;

namespace {

/// LDAP servers that answer when the test says so, and a provider that answers immediately.
struct scripted_servers final : identity_servers {
  void ask_ldap(std::string, std::string, std::function<void(ldap_answer)> done) override {
    ldap_requests.push_back(std::move(done));
  }

  void check_ldap(std::function<void(ldap_answer)> done) override { done(ldap_state); }

  void ask_provider(provider_request x, std::function<void(server_response)> done) override {
    if (x.url != "https://id/keys")
      return done({"", 200, R"({"issuer":"https://id","jwks_uri":"https://id/keys"})"});
    ++key_loads;
    done({"", key_set.empty() ? 500U : 200U, key_set});
  }

  std::vector<std::function<void(ldap_answer)>> ldap_requests;
  ldap_answer ldap_state{ldap_answer::kind::accepted};
  std::string key_set;
  int key_loads = 0;
};

/// A node whose keepers use `scripted_servers`.
struct company_node : http_node {
  explicit company_node(const std::string& type, std::shared_ptr<scripted_servers> scripted)
    : http_node(options_for(type)), servers(std::move(scripted)) {
    context->access.servers = servers;
    advance(1s);
    set_users(context->access.table, {{"nacos", {}}});
  }
  ~company_node() { servers->ldap_requests.clear(); }

  static options options_for(const std::string& type) {
    auto opts = with_access({});
    opts.access.type = type;
    opts.access.oidc.issuer = "https://id";
    opts.access.oidc.client_id = "nacre";
    opts.access.oidc.keys_seconds = 60;
    opts.access.ldap.admin_group = opts.access.oidc.admin_roles = "root";
    return opts;
  }

  /// Sends a request that needs only a login. The result gets the answer.
  std::shared_ptr<keeping_sink> send(const std::string& login) {
    auto sink = std::make_shared<keeping_sink>();
    auto target = "/nacre/admin?" + login;
    if (auto answer = routes.handle(request_of(http_method::get, "GET", target), sink))
      sink->post(std::move(*answer));
    settle();
    return sink;
  }

  /// 0 while the request waits.
  static unsigned status(const std::shared_ptr<keeping_sink>& x) {
    return x->kept.empty() ? 0 : x->kept.front().status;
  }

  std::string signed_by(const provider_key& key, const std::string& user) {
    auto now = to_ms(context->clock.wall()) / 1000;
    return "accessToken="
           + key.token(R"({"iss":"https://id","aud":"nacre","roles":"root","sub":")" + user
                       + R"(","iat":)" + std::to_string(now) + R"(,"exp":)"
                       + std::to_string(now + 600) + '}');
  }

  std::shared_ptr<scripted_servers> servers;
};

} // namespace

TEST_CASE("the answer of an LDAP server is remembered for a limited time") {
  company_node node("ldap", std::make_shared<scripted_servers>());
  auto& requests = node.servers->ldap_requests;
  const std::string login = "username=ann&password=right";
  auto first = node.send(login);
  REQUIRE(requests.size() == 1);
  requests[0]({ldap_answer::kind::accepted, "", {"ldap:ann", {"root"}}});
  node.settle();
  CHECK(node.status(first) == 200);
  node.advance(20s);
  CHECK(node.status(node.send(login)) == 200);
  node.advance(20s);
  auto late = node.send(login);
  REQUIRE(requests.size() == 2);
  requests[1]({ldap_answer::kind::refused});
  node.settle();
  CHECK(node.status(late) == 403);
}

TEST_CASE("other spellings of a name give no further attempts") {
  company_node node("ldap", std::make_shared<scripted_servers>());
  auto& requests = node.servers->ldap_requests;
  for (std::string name : {"ann", "Ann", "aNn", "anN", "ANN", "ldap:ann"}) {
    auto answer = node.send("password=wrong&username=" + name);
    REQUIRE(requests.size() == 1);
    std::exchange(requests, {})[0]({ldap_answer::kind::refused});
    node.settle();
    CHECK(node.status(answer) == 403);
  }
  node.send("password=wrong&username=ANn");
  CHECK(requests.empty());
  node.advance(1s);
  CHECK(requests.size() == 1);
}

TEST_CASE("an LDAP server that hangs gets few requests, and none for local users") {
  company_node node("ldap", std::make_shared<scripted_servers>());
  CHECK(node.status(node.send("username=ann&password=")) == 403);
  CHECK(node.status(node.send("username=nacos&password=wrong")) == 403);
  CHECK(node.servers->ldap_requests.empty());
  std::shared_ptr<keeping_sink> last;
  for (int i = 0; i < 20; ++i)
    last = node.send("password=p&username=u" + std::to_string(i));
  CHECK(node.servers->ldap_requests.size() == identity_servers::ldap_requests_max);
  CHECK(node.status(node.send("username=nacos&password=other")) == 403);
  node.advance(7s);
  CHECK(node.status(last) == 503);
}

TEST_CASE("a node notices without a login when its LDAP server fails, and works again") {
  company_node node("ldap", std::make_shared<scripted_servers>());
  node.send("username=ann&password=right");
  node.servers->ldap_requests.at(0)({ldap_answer::kind::refused});
  node.settle();
  node.servers->ldap_state = {ldap_answer::kind::failed, "no route"};
  node.advance(31s);
  CHECK(node.context->access.provider_problem.get() == "no route");
  node.servers->ldap_state = {ldap_answer::kind::accepted};
  node.advance(6s);
  CHECK(node.context->access.provider_problem.get().empty());
}

TEST_CASE("tokens with unknown keys cause at most one load of keys per second") {
  provider_key first("first"), second("second"), foreign("foreign");
  auto servers = std::make_shared<scripted_servers>();
  servers->key_set = first.key_set();
  company_node node("oidc", servers);
  auto old_token = node.signed_by(first, "ann");
  CHECK(node.status(node.send(old_token)) == 200);
  CHECK(servers->key_loads == 1);
  node.advance(1s);

  std::shared_ptr<keeping_sink> forged;
  for (int i = 0; i < 20; ++i)
    forged = node.send(node.signed_by(foreign, std::to_string(i)));
  CHECK(servers->key_loads == 2);
  servers->key_set = second.key_set();
  auto rotated = node.send(node.signed_by(second, "ann"));
  node.advance(1s);
  CHECK(servers->key_loads == 3);
  CHECK(node.status(forged) == 403);
  CHECK(node.status(rotated) == 200);
  auto withdrawn = node.send(old_token);
  node.advance(1s);
  CHECK(node.status(withdrawn) == 403);
}

TEST_CASE("known keys stay valid while the provider fails") {
  provider_key key("first");
  auto servers = std::make_shared<scripted_servers>();
  servers->key_set = key.key_set();
  company_node node("oidc", servers);
  CHECK(node.status(node.send(node.signed_by(key, "bob"))) == 200);
  servers->key_set.clear();
  node.advance(62s);
  CHECK(servers->key_loads == 2);
  CHECK(node.status(node.send(node.signed_by(key, "ann"))) == 200);
  auto unknown = node.send(node.signed_by(provider_key("second"), "ann"));
  node.advance(1s);
  CHECK(node.status(unknown) == 503);
}

TEST_SUITE_END();
