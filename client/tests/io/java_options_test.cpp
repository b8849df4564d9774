// Options as users of Nacos' Java client write them, with a server on loopback.
#include <doctest/doctest.h>

#include <atomic>
#include <csignal>
#include <future>
#include <nacre/client.hpp>

#include "tests/io/loopback_server.hpp"
#include "tests/io/server_context.hpp"

TEST_SUITE_BEGIN("options of real clients");

using namespace nacre;
using namespace nacre::sdk::test;

namespace {

/// Notes the paths of logins, and the clusters of persistent instances.
struct noting_server {
  client_options options(const std::string& servers) {
    return client_options(servers)
      .set("nacos.server.grpc.port.offset", "0")
      .login("shop", "secret")
      .timeout(std::chrono::milliseconds::max());
  }

  std::string noted() {
    std::lock_guard guard(lock);
    return notes;
  }

  void note(const std::string& text) {
    std::lock_guard guard(lock);
    notes += text;
  }

  std::mutex lock;
  std::string notes;
  loopback_server server{serve_both(
    [this](const message& x) {
      note(x.type == "PersistentInstanceRequest" ? x.body : "");
      return scripted_server::usual_answer(x);
    },
    [this](const std::string& x) {
      note(x.substr(0, x.find(" HTTP")));
      return http_response_of(200, R"({"accessToken":"a"})");
    })};
};

} // namespace

TEST_CASE_FIXTURE(noting_server, "addresses and context paths can be written as for Java") {
  auto chosen = options(server.address());
  std::string path = "/nacos";
  SUBCASE("with a slash") { chosen.set("contextPath", "/nacos/"); }
  SUBCASE("without a path") {
    chosen.set("contextPath", "/");
    path = "";
  }
  SUBCASE("with semicolons") {
    chosen.set("serverAddr", server.address() + ';' + server.address());
  }
  SUBCASE("as in a browser") { chosen.set("serverAddr", "http://" + server.address() + "/nacos"); }
  client registry(chosen);
  CHECK(!registry.register_instance("shop", 80).wait(std::chrono::milliseconds::max()));
  CHECK(noted() == "POST " + path + "/v3/auth/user/login");
}

TEST_CASE("an address with the context path keeps its scheme") {
  std::promise<char> first_byte;
  std::atomic<bool> is_known = false;
  loopback_server server([&](served_connection& x) {
    if (auto first = x.read(); !first.empty() && !is_known.exchange(true))
      first_byte.set_value(first.front());
  });
  auto seen = first_byte.get_future();
  client registry(client_options("http://" + server.address() + "/nacos")
                    .set("nacos.remote.client.rpc.tls.enable", "true")
                    .set("nacre.protocol", "http"));
  REQUIRE(seen.wait_for(std::chrono::minutes(1)) == std::future_status::ready);
  CHECK(seen.get() == 'G'); // of GET, and not of a handshake
}

TEST_CASE("the key of a certificate can have a password") {
  nacre::test::scratch_files files;
  nacre::test::tls_identity authority, identity(&authority);
  auto context = server_context(files, identity);
  loopback_server server(serve_both(scripted_server::usual_answer), context.get());
  client_options chosen(server.address());
  chosen.set("nacos.server.grpc.port.offset", "0").timeout(std::chrono::minutes(1));
  chosen.tls_ca(files.write("ca.pem", authority.certificate()));
  chosen.tls_certificate(files.write("client.pem", identity.certificate()),
                         files.write("key.pem", identity.locked_key("secret")));
  auto expected = error_code::invalid_argument;
  SUBCASE("right") {
    chosen.set("nacos.remote.client.rpc.tls.certPrivateKeyPassword", "secret");
    expected = error_code::none;
  }
  SUBCASE("wrong") { chosen.set("nacos.remote.client.rpc.tls.certPrivateKeyPassword", "other"); }
  SUBCASE("missing") {}
  auto problem = client(chosen).remove_config("a").wait();
  CHECK_MESSAGE(problem.code == expected, problem.message);
}

TEST_CASE_FIXTURE(noting_server, "persistent instances are in the cluster of the client") {
  client registry(options(server.address()).cluster("zone-a"));
  CHECK(!registry.register_persistent("db", {"10.0.0.1", 80}).wait());
  CHECK(noted().find(R"("clusterName":"zone-a")") != std::string::npos);
}

TEST_CASE_FIXTURE(noting_server, "a log that throws does no harm") {
  std::atomic<int> lines = 0;
  client registry(options(server.address()).log_to([&](log_level, std::string_view) {
    ++lines;
    throw std::runtime_error("the disk is full");
  }));
  CHECK(!registry.remove_config("a").wait());
  CHECK(lines > 0);
}

TEST_CASE_FIXTURE(noting_server, "callbacks block all signals except those of a crash") {
  std::promise<sigset_t> mask;
  client registry(options(server.address()));
  registry.remove_config("a").then([&](const error&) {
    sigset_t blocked;
    pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
    mask.set_value(blocked);
  });
  auto blocked = mask.get_future().get();
  CHECK(sigismember(&blocked, SIGSEGV) == 0);
  CHECK(sigismember(&blocked, SIGTERM) == 1);
}

TEST_SUITE_END();
