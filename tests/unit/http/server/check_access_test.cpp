#include "http/server/check_access.hpp"

#include "protocol/access/access_change.hpp"
#include "protocol/access/token.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("check access");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::string_view key_text = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
constexpr std::int64_t created_ms = 1'000'000'000'000;

/// Replaces all handlers: it says whose request has passed the check.
std::optional<reply> pass(http_call& c) {
  return text_reply("passed" + (c.caller ? ' ' + c.caller->name : ""));
}

void replace_handlers(api_table& table) {
  for (auto x : all_calls()) {
    x.handle = pass;
    x.more.is_confirmed = false; // this node has no store
    table.add(x);
  }
}

options with_access() {
  options opts;
  opts.access.enabled = true;
  opts.access.admin_enabled = true;
  opts.access.console_enabled = true;
  opts.access.token_key = key_text;
  return opts;
}

/// The administrator `nacos`, `lone` without a role, `all` with a permission for `*`, and `ann`
/// with one for the group `GA` and one for the service `GB@@order`, both in the namespace `ns`.
std::shared_ptr<const access_state> sample_users() {
  auto state = std::make_shared<access_state>();
  const access::change changes[] = {access::create_user{"nacos", "", true},
                                    access::create_user{"lone", ""},
                                    access::create_user{"all", ""},
                                    access::create_user{"ann", ""},
                                    access::add_role{"everything", "all"},
                                    access::add_role{"dev", "ann"},
                                    access::add_permission{"everything", {"*", "rw"}},
                                    access::add_permission{"dev", {"ns:GA:naming/*", "rw"}},
                                    access::add_permission{"dev", {"ns:GB:naming/order", "r"}}};
  for (auto& x : changes)
    REQUIRE(!apply(*state, x, created_ms));
  return state;
}

/// The API of a node with these users, whose handlers only tell that they were called.
struct protected_api : http_api {
  explicit protected_api(options opts = with_access())
    : http_api(std::move(opts), replace_handlers) {
    context->access.table.set(sample_users());
    context->store.is_shown = true;
  }

  std::string token(const std::string& user) const { return issue_token(*context, user); }

  /// A token that expires in `seconds`.
  std::string token_until(std::string_view user, std::int64_t seconds) const {
    auto now = to_ms(context->clock.wall()) / 1000;
    return make_token({std::string(user), now + seconds, now - 100},
                      context->access.table.now().token_keys->front());
  }

  reply ask_as(std::string_view login, http_method method, std::string_view target) {
    auto request = request_of(method, "M", target);
    request.access_token = login;
    return routes.handle(request, std::make_shared<keeping_sink>()).value();
  }

  /// `passed`, or the reason why not, as versions before 3 write it.
  std::string result(std::string_view login, http_method method, std::string_view target) {
    return result_of(ask_as(login, method, target));
  }

  static std::string result_of(const reply& answer) {
    auto text = body_of(answer);
    if (answer.status != 403)
      return text;
    json_document document(text);
    std::string why(document.root()["message"].string().value_or(text));
    if (why.starts_with("Code: 40"))
      why = why.substr(20, why.size() - 21);
    return why.starts_with("User not found!") ? "user not found!" : why;
  }
};

/// A request for a call.
struct routed_request {
  http_method method;
  std::string target;
  protection needed;
};

/// A request for each call, and a HEAD request for each that reads.
std::vector<routed_request> all_requests() {
  std::vector<routed_request> found;
  for (auto& x : all_calls()) {
    std::string path(x.path);
    for (auto at = path.find('*'); at != path.npos; at = path.find('*'))
      path[at] = 'x';
    auto target = (path.starts_with("/nacre") ? "" : "/nacos") + path + "?serviceName=g%40%40s";
    found.push_back({x.method, target, x.needs});
    // Nacos has no HEAD under /v1/ns.
    if (x.method == http_method::get && !path.starts_with("/v1/ns"))
      found.push_back({http_method::head, target, x.needs});
  }
  REQUIRE(found.size() > 150);
  return found;
}

} // namespace

TEST_CASE("each call requires what it declares") {
  protected_api node;
  using kind = protection::kind;
  for (auto& x : all_requests()) {
    CAPTURE(x.target);
    CAPTURE(static_cast<int>(x.method));
    auto result = [&](std::string_view login) { return node.result(login, x.method, x.target); };
    bool is_open = x.needed.what == kind::open;
    if (is_open && x.needed.depends_on_caller()) {
      CHECK(result("") == "passed");
      CHECK(result("invalid") == "passed");
      CHECK(result(node.token("lone")) == "passed lone");
      continue;
    }
    auto or_passed = [&](std::string_view why) { return is_open ? "passed" : std::string(why); };
    CHECK(result("") == or_passed("user not found!"));
    CHECK(result("invalid") == or_passed("token invalid!"));
    CHECK(result(node.token_until("nacos", -1)) == or_passed("token expired!"));
    CHECK(result(node.token_until("deleted", 100)) == or_passed("authorization failed!"));
    CHECK(result(node.token("lone"))
          == or_passed(x.needed.what == kind::login ? "passed lone" : "authorization failed!"));
    CHECK(result(node.token("all"))
          == or_passed(x.needed.what == kind::admin ? "authorization failed!" : "passed all"));
    CHECK(result(node.token("nacos")) == or_passed("passed nacos"));
  }
}

TEST_CASE("outside users need some permission, and then the same as local ones") {
  for (std::string type : {"ldap", "oidc"}) {
    auto opts = with_access();
    opts.access.type = type;
    opts.access.ldap.admin_group = opts.access.oidc.admin_roles = "root";
    protected_api node(opts);
    auto state = std::make_shared<access_state>(*sample_users());
    for (std::string role : {"everything", "dev"}) {
      REQUIRE(!apply(*state, access::create_user{"group:" + role, ""}, created_ms));
      REQUIRE(!apply(*state, access::add_role{role, "group:" + role}, created_ms));
    }
    auto& table = node.context->access.table;
    table.set(state);
    const std::pair<std::string, std::string> twins[] = {
      {"all", "everything"}, {"ann", "dev"}, {"nacos", "root"}};
    auto stranger = node.token(table.identity_of({type + ":nacos", {"other"}}));
    for (auto& x : all_requests())
      if (x.needed.what != protection::kind::open)
        CHECK_MESSAGE(node.result(stranger, x.method, x.target) == "authorization failed!",
                      x.target);
    for (auto& twin : twins) {
      auto local = node.token(twin.first);
      auto outside = node.token(table.identity_of({type + ":nacos", {twin.second}}));
      for (auto& x : all_requests()) {
        CAPTURE(x.target);
        auto wanted = node.result(local, x.method, x.target);
        CHECK(node.result(outside, x.method, x.target)
              == (wanted.starts_with("passed ") ? "passed " + type + ":nacos" : wanted));
      }
    }
  }
}

TEST_CASE("only probes, metrics, the start page and what leads to a login are open") {
  std::vector<std::string_view> open;
  for (auto& x : all_calls())
    if (x.needs.what == protection::kind::open)
      open.push_back(x.path);
  std::sort(open.begin(), open.end());
  open.erase(std::unique(open.begin(), open.end()), open.end());
  const std::vector<std::string_view> expected = {
    "",
    "/",
    "/actuator/health",
    "/actuator/health/liveness",
    "/actuator/health/readiness",
    "/actuator/prometheus",
    "/index.html",
    "/nacre/admin/me",
    "/v1/auth/admin",
    "/v1/auth/login",
    "/v1/auth/oidc/callback",
    "/v1/auth/oidc/config",
    "/v1/auth/oidc/login",
    "/v1/auth/users/admin",
    "/v1/auth/users/login",
    "/v1/console/health/liveness",
    "/v1/console/health/readiness",
    "/v1/console/server/announcement",
    "/v1/console/server/guide",
    "/v1/console/server/state",
    "/v1/cs/health",
    "/v1/ns/operator/metrics",
    "/v1/ns/ops/metrics",
    "/v2/console/health/liveness",
    "/v2/console/health/readiness",
    "/v2/ns/operator/metrics",
    "/v2/ns/ops/metrics",
    "/v3/admin/core/state",
    "/v3/admin/core/state/liveness",
    "/v3/admin/core/state/readiness",
    "/v3/auth/user/admin",
    "/v3/auth/user/login",
    "/v3/client/ai/capabilities",
    "/v3/console/health/liveness",
    "/v3/console/health/readiness",
    "/v3/console/server/state",
  };
  CHECK(open == expected);
}

TEST_CASE("without authentication, only users, backups and an administrator's changes are closed") {
  protected_api node{options()};
  node.context->access.local_credential = "local";
  for (auto& x : all_requests()) {
    CAPTURE(x.target);
    auto has = [&](std::string_view part) { return x.target.find(part) != x.target.npos; };
    bool is_change =
      has("/nacre/admin/") && x.needed.what == protection::kind::admin && !is_read(x.method);
    bool needs_user = (has("/auth") || has("/admin/callers") || has("/admin/users")
                       || has("/store/copy") || has("/ops/raft") || is_change)
                      && x.needed.what != protection::kind::open;
    CHECK(
      node.result("", x.method, x.target).starts_with(needs_user ? "user not found!" : "passed"));
    CHECK((node.result("invalid", x.method, x.target) == "passed") != needs_user);
    CHECK(node.result("local", x.method, x.target).starts_with("passed"));
  }
}

TEST_CASE("a parameter of v1 that selects no other call needs the permission for the named group") {
  protected_api node;
  auto users = std::make_shared<access_state>(*sample_users());
  REQUIRE(!apply(*users, access::add_permission{"dev", {"*:*:config/*", "rw"}}, created_ms));
  node.context->access.table.set(users);
  for (std::string more : {"", "&export=false", "&search=", "&import=false", "&delType=x"})
    for (auto method : {http_method::get, http_method::post, http_method::del}) {
      CAPTURE(more);
      auto result = [&](const std::string& group) {
        return node.result(node.token("ann"), method,
                           "/nacos/v1/cs/configs?dataId=a&group=" + group + more);
      };
      CHECK(result("G") == "passed ann");
      CHECK(result("nacre-prompt") == "authorization failed!");
    }
}

TEST_CASE("the v3 admin API can be protected alone") {
  options opts;
  opts.access.admin_enabled = true;
  protected_api node(opts);
  CHECK(node.result("", http_method::get, "/nacos/v3/admin/core/cluster/node/list")
        == "user not found!");
  CHECK(node.result("", http_method::get, "/nacos/v3/console/core/namespace/list") == "passed");
  CHECK(node.result("", http_method::get, "/nacos/v3/client/ns/instance/list?serviceName=s")
        == "passed");
}

TEST_CASE("unusual paths and headers never bypass the check (CVE-2021-29441)") {
  protected_api node;
  for (auto& x : all_requests()) {
    if (x.needed.what == protection::kind::open)
      continue;
    CAPTURE(x.target);
    auto end = x.target.find('?');
    auto path = x.target.substr(0, end);
    auto query = x.target.substr(end);
    auto first = path.find('/', 1);
    auto upper = path;
    std::transform(upper.begin(), upper.end(), upper.begin(),
                   [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 32) : c; });
    auto rest = path.substr(first == path.npos ? 0 : first);
    auto begin = path.substr(0, path.size() - rest.size());
    for (auto& odd : {path + '/', path + ";a=b", path + "/.", path + "%2f", path + "//", upper,
                      begin + '/' + rest, begin + "/." + rest, begin + "/x/.." + rest,
                      begin + "/%2e" + rest, begin + ";a=b" + rest}) {
      CAPTURE(odd);
      auto answer = node.ask_as("", x.method, odd + query);
      CHECK(answer.status >= 400);
      CHECK(body_of(answer).find("passed") == std::string::npos);
    }
    auto request = request_of(x.method, "M", x.target);
    request.user_agent = "Nacos-Server:v2.5.1";
    request.set_header("serverIdentity", "security");
    // These calls check the password in this header.
    if (!path.starts_with("/nacos/prometheus") && !path.starts_with("/nacre/sites/"))
      request.set_header("Authorization", "Basic bmFjb3M6bmFjb3M=");
    CHECK(node.result_of(node.ask(request)) == "user not found!");
  }
}

TEST_CASE("a token can be in the header Authorization, and a parameter overrides its header") {
  protected_api node;
  const std::string target = "/nacos/v1/ns/raft/leader";
  auto all = node.token("all");
  auto lone = node.token("lone");
  auto ask = [&](const std::string& authorization, const std::string& access_token,
                 const std::string& query) {
    auto url = target + '?' + query;
    auto request = request_of(http_method::get, "GET", url);
    request.authorization = authorization;
    request.access_token = access_token;
    return node.result_of(node.ask(request));
  };
  CHECK(ask("Bearer " + all, "", "") == "passed all");
  CHECK(ask("Bearer " + all, lone, "accessToken=" + lone) == "passed all");
  CHECK(ask(all, "", "") == "user not found!");
  CHECK(ask("", all, "") == "passed all");
  CHECK(ask("", all, "accessToken=" + lone) == "passed lone");
  CHECK(ask("", "", "accessToken=" + all) == "passed all");
  CHECK(ask("", "", "accessToken=+") == "user not found!");
  auto form = request_of(http_method::put, "PUT", "/nacos/v1/ns/operator/switches");
  form.content_type = "application/x-www-form-urlencoded";
  auto body = "accessToken=" + all;
  form.body = body;
  CHECK(node.result_of(node.ask(form)) == "passed all");
}

TEST_CASE("a permission must cover the service that the handler uses") {
  protected_api node;
  auto ann = node.token("ann");
  const std::pair<std::string_view, bool> queries[] = {
    {"/v1/ns/instance/list?namespaceId=ns&groupName=GA&serviceName=s", true},
    {"/v1/ns/instance/list?namespaceId=ns&serviceName=GA%40%40s", true},
    {"/v1/ns/instance/list?namespaceId=ns&groupName=GB&serviceName=order", true},
    {"/v1/ns/instance/list?namespaceId=ns&groupName=GB&serviceName=s", false},
    {"/v1/ns/instance/list?namespaceId=ns&serviceName=s", false},
    {"/v1/ns/instance/list?groupName=GA&serviceName=s", false},
    {"/v1/ns/instance/list?namespaceId=ns&groupName=GA&serviceName=GB%40%40s", false},
    {"/v2/ns/instance/list?namespaceId=ns&groupName=GA&serviceName=s", true},
    {"/v2/ns/instance/list?namespaceId=ns&serviceName=GA%40%40s", false},
    {"/v2/ns/catalog/instances?namespaceId=ns&serviceName=GA%40%40s", true},
    {"/v2/ns/catalog/instances?namespaceId=ns&groupName=GA&serviceName=s", false},
    {"/v3/client/ns/instance/list?namespaceId=ns&groupName=GA&serviceName=s", true},
    // Lists with all services of a group or namespace need a permission for all of them.
    {"/v1/ns/service/list?namespaceId=ns&groupName=GA", true},
    {"/v1/ns/service/list?namespaceId=ns&groupName=GB&serviceName=order", false},
    {"/v2/ns/service/list?namespaceId=ns&groupName=GA", true},
    {"/v2/ns/service/list?namespaceId=ns", false},
    {"/v1/ns/catalog/services?namespaceId=ns&groupName=GA", false},
    {"/v1/ns/service/names?namespaceId=ns&groupName=GA", false},
    {"/v3/admin/ns/service/list?namespaceId=ns&groupName=GA", false},
  };
  for (auto& [given_query, is_allowed] : queries) {
    auto& query = given_query;
    CAPTURE(query);
    CHECK(node.result(ann, http_method::get, "/nacos" + std::string(query))
          == (is_allowed ? "passed ann" : "authorization failed!"));
  }
  // v2 joins both values to one invalid name.
  CHECK(node
          .ask_as(ann, http_method::get,
                  "/nacos/v2/ns/instance/list?namespaceId=ns&groupName=GA&groupName=GB"
                  "&serviceName=s")
          .status
        == 400);
  auto patch = [&](std::string_view query) {
    return node.result(ann, http_method::patch, "/nacos/v2/ns/instance?" + std::string(query));
  };
  CHECK(patch("namespaceId=ns&serviceName=GA%40%40s") == "passed ann");
  CHECK(patch("namespaceId=ns&groupName=GA&serviceName=GB%40%40s") == "authorization failed!");
  // ann can only read this one.
  CHECK(node.result(ann, http_method::post,
                    "/nacos/v1/ns/instance?namespaceId=ns&groupName=GB&serviceName=order")
        == "authorization failed!");
}

TEST_CASE("the names of all namespaces need a permission for all of them") {
  protected_api node;
  auto state = *sample_users();
  REQUIRE(!apply(state, access::add_permission{"dev", {":*:*", "r"}}, created_ms));
  node.context->access.table.set(std::make_shared<access_state>(state));
  auto ann = node.token("ann");
  CHECK(node.result(ann, http_method::get, "/nacos/v1/ns/service/names?namespaceId=public")
        == "passed ann");
  CHECK(node.result(ann, http_method::get, "/nacos/v1/ns/service/names")
        == "authorization failed!");
  CHECK(node.result(node.token("all"), http_method::get, "/nacos/v1/ns/service/names")
        == "passed all");
}

TEST_CASE("refusals have the format of Nacos' servlet container in all versions") {
  protected_api node;
  for (std::string_view path :
       {"/nacos/v1/ns/instance/list", "/nacos/v2/ns/instance/list", "/nacre/admin/cluster"})
    check_container_error(node.get(path), 403, "Forbidden", "user not found!", path);
  constexpr std::string_view v3 = "/nacos/v3/client/ns/instance/list";
  auto check_v3 = [&](const std::string& token, std::string_view text) {
    check_container_error(node.ask_as(token, http_method::get, v3), 403, "Forbidden", text, v3);
  };
  check_v3("",
           "Code: 401, Message: User not found! Please check user exist or password is right!.");
  check_v3("invalid", "Code: 401, Message: token invalid!.");
  check_v3(node.token("lone"), "Code: 403, Message: authorization failed!.");
}

TEST_CASE("a starting node refuses nobody for good, because it doesn't know the users") {
  protected_api node;
  node.context->store.is_shown = false;
  node.context->access.table.set(std::make_shared<access_state>());
  CHECK(node.get("/nacos/v1/core/cluster/nodes").status == 503);
}

TEST_CASE("a client that repeats a refused query for a configuration is logged once") {
  protected_api node;
  captured_log log;
  auto lone = node.token("lone");
  for (int i = 0; i < 3; ++i) {
    node.ask_as(lone, http_method::get, "/nacos/v1/cs/configs?dataId=a&group=g");
    node.ask_as(lone, http_method::get, "/nacos/v3/client/cs/config?dataId=a&groupName=g");
    node.ask_as(lone, http_method::post, "/nacos/v1/cs/configs?dataId=a&group=g&content=x");
  }
  CHECK(log.count("config-query-refused") == 1);
  CHECK(log.count("10.9.9.9 of public@@g@@a: the user lone has no permission to read") == 1);
}

TEST_CASE("a client that repeats a refused registration is logged once") {
  protected_api node;
  captured_log log;
  auto lone = node.token("lone");
  for (int i = 0; i < 3; ++i) {
    node.ask_as(lone, http_method::post, "/nacos/v1/ns/instance?serviceName=s");
    node.ask_as(lone, http_method::put, "/nacos/v1/ns/instance/beat?serviceName=s");
    node.ask_as(lone, http_method::post, "/nacos/v2/ns/instance?serviceName=s");
    node.ask_as(lone, http_method::get, "/nacos/v1/ns/instance/list?serviceName=s");
    node.ask_as("", http_method::post, "/nacos/v3/client/ns/instance?serviceName=");
  }
  CHECK(node.context->access.refused_registrations.total == 12);
  CHECK(log.count("registration-refused") == 2);
  CHECK(log.count("10.9.9.9 of public@@DEFAULT_GROUP@@s: the user lone has no permission to write")
        == 1);
}

namespace {

/// The same node with an actor that checks passwords, but never remembers the results.
struct password_node : deterministic {
  password_node() { node.context->access.keeper.set(keeper); }
  ~password_node() { caf::anon_send_exit(keeper, caf::exit_reason::user_shutdown); }

  access_keeper_actor::behavior_type behaviour() {
    return {[this](const check_login& msg) {
              ++checks;
              msg.answer->complete(msg.password == "right"
                                     ? outcome{}
                                     : outcome{ec::login_refused, "user not found!"});
            },
            [](const set_password&) {},
            [](const users_changed&) {},
            [](const check_passwords&) {},
            [](caf::tick_atom) {},
            [](const status_request&) { return actor_status(); }};
  }

  /// @returns `passed`, or the reason why not
  std::string ask(const http_request& request) {
    auto sink = std::make_shared<keeping_sink>();
    auto answer = node.routes.handle(request, sink);
    settle();
    if (answer)
      return node.result_of(*answer);
    REQUIRE(sink->kept.size() == 1);
    return node.result_of(sink->kept.front());
  }

  std::string get(std::string_view target) {
    return ask(request_of(http_method::get, "GET", target));
  }

  protected_api node;
  int checks = 0;
  // Without an argument, CAF dereferences a null pointer.
  access_keeper_actor keeper = sys.spawn([this](int) { return behaviour(); }, 0);
};

} // namespace

TEST_CASE("a request with a password waits until it is checked, once") {
  password_node x;
  const std::string target = "/nacos/v1/ns/instance/list?serviceName=s&username=";
  CHECK(x.get(target + "all&password=right") == "passed all");
  CHECK(x.checks == 1);
  CHECK(x.get(target + "all&password=wrong") == "user not found!");
  CHECK(x.checks == 2);
  CHECK(x.get(target + "nobody&password=right") == "user not found!");
  CHECK(x.get(target + "lone&password=right") == "authorization failed!");
  CHECK(x.get(target + "all") == "user not found!");
  CHECK(x.checks == 4);
}

TEST_CASE("Prometheus logs in with Authorization: Basic, which no other path accepts") {
  password_node x;
  auto ask = [&](std::string_view path, std::string_view authorization) {
    auto request = request_of(http_method::get, "GET", path);
    request.authorization = authorization;
    return x.ask(request);
  };
  constexpr auto right = "Basic bG9uZTpyaWdodA=="; // lone:right
  CHECK(ask("/nacos/prometheus", right) == "passed lone");
  CHECK(ask("/nacos/prometheus/namespaceId/public", right) == "passed lone");
  CHECK(ask("/nacos/prometheus", "Basic bG9uZTp3cm9uZw==") == "user not found!"); // lone:wrong
  CHECK(x.checks == 3);
  for (auto invalid : {"", "Basic ", "Basic bG9uZQ==", "Basic ???"})
    CHECK(ask("/nacos/prometheus", invalid) == "user not found!");
  CHECK(ask("/nacos/v1/ns/raft/leader", right) == "user not found!");
  CHECK(x.checks == 3);
}

TEST_CASE("a request that waits for a password check keeps its form") {
  password_node x;
  std::string body = "serviceName=s&username=all&password=right";
  auto request = request_of(http_method::post, "POST", "/nacos/v1/ns/instance");
  request.content_type = "application/x-www-form-urlencoded";
  request.body = body;
  auto sink = std::make_shared<keeping_sink>();
  CHECK_FALSE(x.node.routes.handle(request, sink));
  std::fill(body.begin(), body.end(), '?'); // the connection frees it
  x.settle();
  REQUIRE(sink->kept.size() == 1);
  CHECK(body_of(sink->kept.front()) == "passed all");
}

TEST_CASE("parameters that describe a user to create are not a login") {
  password_node x;
  auto target = "/nacos/v1/auth/users?username=nacos&password=right";
  CHECK(x.get("/nacos/v1/ns/raft/leader?username=nacos&password=right") == "passed nacos");
  CHECK(x.checks == 1);
  auto request = request_of(http_method::post, "POST", target);
  CHECK(x.ask(request) == "user not found!");
  CHECK(x.checks == 1);
  request.username = "nacos";
  request.password = "right";
  CHECK(x.ask(request) == "passed nacos");
}

TEST_CASE("changes show the user and the address") {
  http_node node(with_access());
  node.context->access.table.set(sample_users());
  auto request = request_of(http_method::post, "POST",
                            "/nacos/v1/ns/instance?serviceName=s&ip=10.9.9.9&port=80");
  auto token = issue_token(*node.context, "all");
  request.access_token = token;
  auto sink = std::make_shared<keeping_sink>();
  CHECK_FALSE(node.routes.handle(request, sink));
  node.settle();
  REQUIRE(sink->kept.size() == 1);
  CHECK(body_of(sink->kept.front()) == "ok");
  auto events = node.context->naming.history.events(node.key("s")->view());
  REQUIRE(events.size() == 1);
  CHECK(events.front().by == "all@10.9.9.9");
}

TEST_SUITE_END();
