#include "tests/kit/check_reply.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("users");

using namespace nacre;
using namespace nacre::test;

namespace {

using enum http_method;

options with_logins() {
  options opts;
  opts.access.enabled = true;
  return opts;
}

/// A node with authentication and an administrator.
struct node_with_admin : http_node {
  explicit node_with_admin(options opts = with_logins()) : http_node(std::move(opts)) {
    context->access.first_admin_code.set("code");
    done(post, "/nacos/v1/auth/users/admin?code=code&password=first");
    advance(2s); // the node creates a key for tokens
    admin = login("nacos", "first");
  }

  /// @returns the token
  std::string login(const std::string& user, const std::string& password) {
    auto answer = done(post, "/nacos/v1/auth/login?username=" + user + "&password=" + password);
    return std::string(json_document(answer).root()["accessToken"].string().value_or(""));
  }

  reply ask_as(const std::string& token, http_method method, const std::string& target) {
    return ask(method,
               target + (target.find('?') == target.npos ? '?' : '&') + "accessToken=" + token);
  }

  reply ask_as_admin(http_method method, const std::string& target) {
    return ask_as(admin, method, target);
  }

  std::string admin;
};

} // namespace

TEST_CASE("the first administrator is created once, with the code from the data folder") {
  http_node node(with_logins());
  const std::string v1 = "/nacos/v1/auth/users/admin";
  CHECK(node.ask(post, v1).status == 403);
  node.context->access.first_admin_code.set("right");
  CHECK(node.ask(post, v1 + "?code=wrong&password=p").status == 403);
  CHECK(node.ask(post, "/nacos/v3/auth/user/admin?code=&password=p").status == 403);
  CHECK(node.done(post, v1 + "?code=right&password=p") == R"({"username":"nacos","password":"p"})");
  CHECK(node.done(post, v1 + "?code=right&password=q")
        == R"({"code":409,"message":null,"data":"have admin user cannot use it"})");
  CHECK(node.done(post, "/nacos/v3/auth/user/admin?code=right")
        == R"({"code":409,"message":"have admin user cannot use it.","data":null})");
}

TEST_CASE("an administrator without a password gets a random one") {
  http_node node(with_logins());
  node.context->access.first_admin_code.set("code");
  auto answer = node.done(post, "/nacos/v3/auth/user/admin?code=code");
  json_document document(answer);
  auto password = document.root()["data"]["password"].string().value_or("");
  CHECK(password.size() == 24);
  auto target = "/nacos/v1/auth/login?username=nacos&password=" + std::string(password);
  node.advance(2s);
  CHECK(node.ask(post, target).status == 200);
}

TEST_CASE("a wrong password and an unknown user get the same answer") {
  node_with_admin node;
  for (std::string user : {"nacos", "nobody"}) {
    auto form = "?password=wrong&username=" + user;
    check_text(node.ask(post, "/nacos/v1/auth/login" + form), 403, "user not found!");
    check_text(node.ask(post, "/nacos/v1/auth/users/login" + form), 403, "user not found!");
    check_result(node.ask(post, "/nacos/v3/auth/user/login" + form), 403,
                 R"({"code":10001,"message":"access denied","data":"user not found!"})");
  }
  CHECK(node.ask(post, "/nacos/v1/auth/login?username=nacos").status == 400);
}

TEST_CASE("a login with a valid token returns the same token and the time it has left") {
  node_with_admin node;
  node.advance(10s);
  auto answer = node.ask_as_admin(post, "/nacos/v1/auth/login?username=x&password=y");
  CHECK(answer.more_headers == "Authorization: Bearer " + node.admin + "\r\n");
  auto text = body_of(answer);
  json_document document(text);
  CHECK(document.root()["accessToken"].string().value_or("") == node.admin);
  CHECK(document.root()["username"].string().value_or("") == "nacos");
  CHECK(document.root()["tokenTtl"].number().value_or(0) == 17'990);
}

TEST_CASE("while authentication is off, every login gets a token, but only some are worth it") {
  auto opts = with_logins();
  opts.access.enabled = false;
  http_node without_key(opts);
  const std::string form = "?username=u&password=p";
  const std::string worthless =
    R"({"accessToken":"AUTH_DISABLED","tokenTtl":60,"globalAdmin":true,"username":"u"})";
  for (std::string path : {"/nacos/v1/auth/login", "/nacos/v3/auth/user/login"})
    CHECK(without_key.done(post, path + form) == worthless);

  node_with_admin with_key(opts);
  CHECK(with_key.admin.size() > 100);
  CHECK(with_key.done(post, "/nacos/v1/auth/login" + form) == worthless);
}

TEST_CASE("users are created, found, changed and deleted") {
  node_with_admin node;
  const std::string v1 = "/nacos/v1/auth/users";
  CHECK(body_of(node.ask_as_admin(post, v1 + "?username=alice&password=a"))
        == R"({"code":200,"message":null,"data":"create user ok!"})");
  check_text(node.ask_as_admin(post, v1 + "?username=alice&password=a"), 400,
             "caused: user 'alice' already exist!;");
  CHECK(body_of(node.ask_as_admin(post, "/nacos/v3/auth/user?username=bob&password=b"))
        == R"({"code":0,"message":"success","data":"create user ok!"})");
  check_result(node.ask_as_admin(post, "/nacos/v3/auth/user?username=bob&password=b"), 400,
               R"({"code":20002,"message":"parameter validate error",)"
               R"("data":"user 'bob' already exist!"})");

  // No answer contains a hash.
  CHECK(body_of(node.ask_as_admin(get, v1 + "?search=accurate&pageNo=2&pageSize=2"))
        == R"({"totalCount":3,"pageNumber":2,"pagesAvailable":2,)"
           R"("pageItems":[{"username":"nacos","password":""}]})");
  CHECK(body_of(node.ask_as_admin(
          get, "/nacos/v3/auth/user/list?search=blur&username=*b&pageNo=1&pageSize=9"))
        == R"({"code":0,"message":"success","data":{"totalCount":1,"pageNumber":1,)"
           R"("pagesAvailable":1,"pageItems":[{"username":"bob","password":""}]}})");
  CHECK(body_of(node.ask_as_admin(get, "/nacos/v1/auth/search?username=lic")) == R"(["alice"])");
  CHECK(node.ask_as_admin(get, v1 + "?pageNo=0&pageSize=2").status == 400);

  CHECK(node.ask_as_admin(put, v1 + "?username=alice&newPassword=c").status == 200);
  CHECK(node.ask(post, "/nacos/v1/auth/login?username=alice&password=a").status == 403);
  CHECK_FALSE(node.login("alice", "c").empty());
  check_text(node.ask_as_admin(put, v1 + "?username=carol&newPassword=c"), 400,
             "caused: user carol not exist!;");
  CHECK(node.ask_as_admin(del, v1 + "?username=alice").status == 200);
  CHECK(node.ask(post, "/nacos/v1/auth/login?username=alice&password=c").status == 403);
  check_text(node.ask_as_admin(del, v1 + "?username=nacos"), 400,
             "caused: cannot delete admin: nacos;");
}

TEST_CASE("names and passwords that can't be stored are refused") {
  node_with_admin node;
  auto refusal_of = [&](const std::string& form) {
    auto answer = node.ask_as_admin(post, "/nacos/v1/auth/users?" + form);
    CHECK(answer.status == 400);
    return body_of(answer);
  };
  CHECK(refusal_of("username=%20&password=p") == "caused: username is blank;");
  CHECK(refusal_of("username=" + std::string(51, 'a') + "&password=p")
        == "caused: username has more than 50 characters;");
  CHECK(refusal_of("username=a%0Ab&password=p")
        == "caused: username contains a control character;");
  CHECK(refusal_of("username=a&password=") == "caused: password is blank;");
  CHECK(refusal_of("username=a") == "Required parameter 'password' is not present");
}

TEST_CASE("users can change only their own password") {
  node_with_admin node;
  for (std::string name : {"alice", "bob"})
    node.ask_as_admin(post, "/nacos/v1/auth/users?password=p&username=" + name);
  auto alice = node.login("alice", "p");
  for (std::string path : {"/nacos/v1/auth/users", "/nacos/v3/auth/user"})
    check_container_error(node.ask_as(alice, put, path + "?username=bob&newPassword=q"), 403,
                          "Forbidden", "authorization failed!", path);
  CHECK(node.ask_as(alice, put, "/nacos/v1/auth/users?username=alice&newPassword=q").status == 200);
  CHECK_FALSE(node.login("alice", "q").empty());
  CHECK(node.ask_as(alice, del, "/nacos/v1/auth/users?username=alice").status == 403);
}

TEST_CASE("roles are given, found and taken back") {
  node_with_admin node;
  node.ask_as_admin(post, "/nacos/v1/auth/users?username=alice&password=p");
  const std::string v1 = "/nacos/v1/auth/roles";
  CHECK(body_of(node.ask_as_admin(post, v1 + "?role=dev&username=alice"))
        == R"({"code":200,"message":null,"data":"add role ok!"})");
  check_text(node.ask_as_admin(post, v1 + "?role=dev&username=bob"), 400,
             "caused: user 'bob' not found!;");
  check_text(node.ask_as_admin(post, v1 + "?role=ROLE_ADMIN&username=alice"), 400,
             "caused: role 'ROLE_ADMIN' is not permitted to create!;");
  CHECK(node.ask_as_admin(post, v1 + "?role=&username=alice").status == 400);
  CHECK(body_of(node.ask_as_admin(get, v1 + "?username=alice&pageNo=1&pageSize=9"))
        == R"({"totalCount":1,"pageNumber":1,"pagesAvailable":1,)"
           R"("pageItems":[{"role":"dev","username":"alice"}]})");
  CHECK(body_of(node.ask_as_admin(get, "/nacos/v3/auth/role/search?role=ROLE"))
        == R"({"code":0,"message":"success","data":["ROLE_ADMIN"]})");
  CHECK(body_of(node.ask_as_admin(del, "/nacos/v3/auth/role?role=dev&username=alice"))
        == R"({"code":0,"message":"success","data":"delete role of user alice ok!"})");
  CHECK(body_of(node.ask_as_admin(get, v1 + "/search?role=dev")) == "[]");
}

TEST_CASE("permissions are stored exactly as given") {
  node_with_admin node;
  node.ask_as_admin(post, "/nacos/v1/auth/users?username=alice&password=p");
  node.ask_as_admin(post, "/nacos/v1/auth/roles?username=alice&role=dev");
  const std::string v1 = "/nacos/v1/auth/permissions";
  const std::string one = "?role=dev&resource=ns1:*:*&action=";
  CHECK(node.ask_as_admin(post, v1 + one + "rw").status == 200);
  check_text(node.ask_as_admin(post, v1 + one + "write"), 400,
             "caused: the action must be r, w or rw;");
  CHECK(node.ask_as_admin(post, v1 + "?role=dev&action=r&resource=ns1:%5Ba").status == 400);
  check_text(node.ask_as_admin(post, v1 + "?role=none&resource=*&action=r"), 400,
             "caused: role none not found!;");
  CHECK(body_of(node.ask_as_admin(get, v1 + "?search=blur&role=d*&pageNo=1&pageSize=9"))
        == R"({"totalCount":1,"pageNumber":1,"pagesAvailable":1,)"
           R"("pageItems":[{"role":"dev","resource":"ns1:*:*","action":"rw"}]})");
  CHECK(body_of(node.ask_as_admin(get, v1 + one + "w"))
        == R"({"code":0,"message":"success","data":true})");
  CHECK(node.ask_as_admin(del, "/nacos/v3/auth/permission" + one + "rw").status == 200);
  CHECK(body_of(node.ask_as_admin(get, "/nacos/v3/auth/permission" + one + "r"))
        == R"({"code":0,"message":"success","data":false})");
}

TEST_CASE("the server state shows whether logins are needed and an administrator is missing") {
  auto state = [](http_node& node, std::string_view path, std::string_view key) {
    auto text = node.done(get, path);
    json_document document(text);
    auto data = document.root()["data"];
    return std::string((data ? data : document.root())[key].string().value_or(""));
  };
  http_node off;
  CHECK(state(off, "/nacos/v1/console/server/state", "auth_enabled") == "false");
  CHECK(state(off, "/nacos/v1/console/server/state", "auth_admin_request") == "false");
  http_node on(with_logins());
  CHECK(state(on, "/nacos/v3/admin/core/state", "login_page_enabled") == "true");
  CHECK(state(on, "/nacos/v3/admin/core/state", "auth_admin_request") == "true");
  CHECK(state(on, "/nacos/v3/console/server/state", "auth_system_type") == "nacos");
  node_with_admin ready;
  CHECK(state(ready, "/nacos/v1/console/server/state", "auth_admin_request") == "false");
}

TEST_SUITE_END();
