#include "net/member_lookup.hpp"

#include "config/config_error.hpp"
#include "net/choose_mode.hpp"
#include "net/resolve.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/scratch_files.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <functional>
#include <list>
#include <mutex>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

TEST_SUITE_BEGIN("member lookup");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

namespace net = boost::asio;
namespace fs = std::filesystem;
using tcp = net::ip::tcp;
using texts = std::vector<std::string>;

/// An address server whose errors a test can choose. It needs its own thread, because the lookup
/// waits for it at the start.
class address_server {
public:
  address_server() : thread_([this] { run(); }) {}

  ~address_server() {
    stopping_ = true;
    {
      // The client may have closed the connection early, so no write may block.
      std::lock_guard guard(mutex_);
      if (writing_to_ >= 0)
        ::shutdown(writing_to_, SHUT_RDWR);
    }
    tcp::socket wake(io_);
    boost::system::error_code ignored;
    wake.connect(acceptor_.local_endpoint(), ignored);
    thread_.join();
  }

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }
  unsigned requests() const { return requests_; }

  std::string last_request() {
    std::lock_guard guard(mutex_);
    return last_request_;
  }

  /// Sets the response to the next `times` requests, or to all of them with -1.
  void answer_raw(std::string bytes, int times = 1) {
    std::lock_guard guard(mutex_);
    answer_ = std::move(bytes);
    times_ = times;
  }

  void answer(const std::string& body, const std::string& status = "200 OK") {
    answer_raw("HTTP/1.1 " + status + "\r\nContent-Length: " + std::to_string(body.size())
               + "\r\n\r\n" + body);
  }

  /// Sends responses but doesn't close the connection.
  void keep_open(bool keep) { keep_open_ = keep; }

private:
  void run() {
    std::list<tcp::socket> kept;
    for (;;) {
      boost::system::error_code ec;
      tcp::socket socket(io_);
      acceptor_.accept(socket, ec);
      {
        std::lock_guard guard(mutex_);
        if (stopping_)
          return;
        writing_to_ = socket.native_handle();
      }
      std::string request;
      net::read_until(socket, net::dynamic_buffer(request), "\r\n\r\n", ec);
      std::string bytes;
      int times = 0;
      {
        std::lock_guard guard(mutex_);
        last_request_ = request;
        bytes = answer_;
        times = times_;
      }
      ++requests_;
      for (int i = 0; !ec && !stopping_ && i != times; ++i)
        net::write(socket, net::buffer(bytes), ec);
      {
        std::lock_guard guard(mutex_);
        writing_to_ = -1;
      }
      if (keep_open_)
        kept.push_back(std::move(socket));
    }
  }

  net::io_context io_;
  tcp::acceptor acceptor_{io_, tcp::endpoint(net::ip::make_address("127.0.0.1"), 0)};
  std::mutex mutex_;
  std::string last_request_;
  std::string answer_;
  int times_ = 1;
  int writing_to_ = -1;
  std::atomic<unsigned> requests_{0};
  std::atomic<bool> stopping_{false};
  std::atomic<bool> keep_open_{false};
  std::thread thread_;
};

/// This machine is `10.0.0.1`. The name `all` belongs to it and to another one.
const host_addresses hosts{[](const std::string& host) -> texts {
                             if (host == "all")
                               return {"10.0.0.1", "10.0.0.2"};
                             return host == "unknown" ? texts{} : texts{host};
                           },
                           {"127.0.0.1", "10.0.0.1"}};

/// A lookup with short intervals and its own folder.
struct lookup_test {
  test::scratch_files folder;
  captured_log log;
  net::io_context io{1};
  cluster_options options;
  member_lookup_times times{
    .file_interval = 2ms, .server_interval = 2ms, .server_timeout = 5'000ms, .first_pause = 1ms};
  std::vector<texts> changes;
  std::shared_ptr<member_lookup> lookup;

  lookup_test() {
    options.file = folder.path / "cluster.conf";
    options.address_server_domain = "127.0.0.1";
  }

  void write(const std::string& text, const std::string& name = "cluster.conf") {
    folder.write(name, text);
  }

  /// Starts a new lookup. @returns the members that it finds
  texts first() {
    lookup = std::make_shared<member_lookup>(
      io, options, 8848, [this](texts members) { changes.push_back(std::move(members)); }, times);
    return lookup->first();
  }

  texts start() {
    auto members = first();
    lookup->start();
    return members;
  }

  std::string first_error() {
    try {
      first();
    } catch (const config_error& error) {
      return error.what();
    }
    return "no error";
  }

  void use(const address_server& server) {
    options.lookup = "address-server";
    options.address_server_port = server.port();
  }

  /// Runs the lookup until the condition is true.
  void until(const std::function<bool()>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + 20s;
    while (!condition() && std::chrono::steady_clock::now() < deadline)
      io.run_one_for(10ms);
    REQUIRE(condition());
  }

  void until_changed(const texts& members) {
    until([&] { return !changes.empty() && changes.back() == members; });
  }

  void until_logged(const std::string& part) {
    until([&] { return log.count(part) > 0; });
  }
};

} // namespace

TEST_CASE("members come from the chosen source, or the list, the file or the address server") {
  const struct {
    std::string lookup, members;
    bool file;
    member_source wanted;
  } cases[] = {
    {"", "a", true, member_source::list},
    {"", "a", false, member_source::list},
    {"", "", true, member_source::file},
    {"", "", false, member_source::address_server},
    {"file", "a", true, member_source::file},
    {"file", "a", false, member_source::list},
    {"file", "", true, member_source::file},
    {"file", "", false, member_source::file},
    {"address-server", "a", true, member_source::address_server},
    {"address-server", "", false, member_source::address_server},
  };
  for (const auto& x : cases) {
    CAPTURE(x.lookup + '/' + x.members + (x.file ? "/file" : ""));
    cluster_options options;
    options.lookup = x.lookup;
    options.members = x.members;
    CHECK(choose_source(options, x.file) == x.wanted);
  }
}

TEST_CASE("the StatefulSet in Kubernetes is used if it is chosen, or if there is no other source") {
  cluster_options options;
  options.lookup = "kubernetes";
  options.members = "a";
  CHECK(choose_source(options, true) == member_source::kubernetes);
  options.lookup = "";
  options.service = "nacre-headless";
  CHECK(choose_source(options, true) == member_source::list);
  options.members = "";
  CHECK(choose_source(options, true) == member_source::file);
  // Other programs use the variable SERVICE_NAME too.
  CHECK(choose_source(options, false) == member_source::address_server);
  options.replicas = 3;
  CHECK(choose_source(options, false) == member_source::kubernetes);
  options.address_server_domain = "nodes.example.org";
  CHECK(choose_source(options, false) == member_source::address_server);
}

TEST_CASE_FIXTURE(lookup_test, "a member list is sorted, and this node's port is the default") {
  options.members = "node-2,10.0.0.9:8850,10.0.0.10:8850,10.0.0.9:8850";
  CHECK(start() == texts{"10.0.0.10:8850", "10.0.0.9:8850", "node-2:8848"});
  CHECK(io.run() == 0);
}

TEST_CASE_FIXTURE(lookup_test, "a start without a readable member list reports what is missing") {
  const std::string remedy = "set --members (nacos.member.list) to the host[:port] of each node, "
                             "or list them in the file "
                             + options.file.string()
                             + ", or set address.server.domain, or SERVICE_NAME and "
                               "NACOS_REPLICAS in Kubernetes";
  const auto wanted = "; " + remedy;
  // Nacos' default address server is a public host name. It must only be used if an option requests
  // it.
  options.address_server_domain = cluster_options().address_server_domain;
  CHECK(first_error() == "cluster mode needs a member list: " + remedy);
  const auto file = "can't read the cluster members from the file " + options.file.string() + ": ";
  options.lookup = "file";
  CHECK(first_error() == file + "No such file or directory" + wanted);
  write("# nobody yet\n");
  CHECK(first_error() == file + "no members in it" + wanted);
  write("10.0.0.1:8848\n10.0.0.2:x\na b\nc:0\n[::1\n");
  CHECK(first_error() == file + "not host[:port]: '10.0.0.2:x', 'a b', 'c:0' and 1 more" + wanted);
  write(std::string("\xFF\xFE#\0", 4));
  CHECK(first_error() == file + "encoded as UTF-16, expected UTF-8" + wanted);
  write(std::string(64 * 1024 + 1, '\n'));
  CHECK(first_error() == file + "longer than 65536 bytes" + wanted);
  fs::remove(options.file);
  fs::create_directory(options.file);
  CHECK(first_error() == file + "not a regular file" + wanted);
  options.lookup = "kubernetes";
  CHECK(first_error()
        == "can't read the cluster members from the service '' in Kubernetes: SERVICE_NAME or "
           "NACOS_REPLICAS is not set"
             + wanted);
  options.members = "a:0";
  options.lookup = "";
  CHECK(first_error()
        == "can't read the cluster members from the list nacos.member.list: not host[:port]: 'a:0'"
             + wanted);
}

TEST_CASE_FIXTURE(lookup_test, "a member list that names other nodes means cluster mode") {
  options.address_server_domain = cluster_options().address_server_domain;
  const auto mode_with = [&](const std::string& members, const std::string& text) {
    nacre::options values;
    values.cluster = options;
    values.cluster.members = members;
    values.cluster.identity_key = "x-node";
    values.cluster.identity_value = "0123456789abcdef";
    write(text);
    choose_mode(values, false);
    return values.mode;
  };
  CHECK(mode_with("10.0.0.1:8848,10.0.0.2:8848", "") == node_mode::cluster);
  CHECK(mode_with("", "10.0.0.1\n10.0.0.2\n") == node_mode::cluster);
  CHECK(mode_with("192.0.2.1:8848", "") == node_mode::cluster);
  CHECK(mode_with("127.0.0.1:8850", "") == node_mode::cluster);
  // A typo stops a node of a cluster.
  CHECK(mode_with("", "127.0.0.1\n10.0.0.2:88x\n") == node_mode::cluster);
  CHECK(log.count("mode-chosen cluster") == 5);
  CHECK(log.count("ignored") == 0);
  // The list contains only this node, or no node.
  CHECK(mode_with("", "# 10.0.0.1\n\n") == node_mode::standalone);
  CHECK(mode_with("", "127.0.0.1:8848\n") == node_mode::standalone);
  CHECK(mode_with("127.0.0.1", "") == node_mode::standalone);
  CHECK(mode_with("LOCALHOST:8848,localhost.:8848", "") == node_mode::standalone);
  CHECK(log.count("ignored") == 0);
  const auto invalid =
    "the node doesn't start, because it would run alone: the file " + options.file.string()
    + " is invalid: not host[:port]: '10.0.0.1;10.0.0.2'. To change that, correct it";
  CHECK_THROWS_WITH_AS(mode_with("", "10.0.0.1;10.0.0.2\n"), doctest::Contains(invalid.c_str()),
                       config_error);
}

TEST_CASE_FIXTURE(lookup_test, "a node ignores its member list only if its mode is set") {
  nacre::options values;
  values.cluster.members = "10.0.0.1:8848,10.0.0.2:8848";
  CHECK_THROWS_WITH_AS(
    choose_mode(values, false),
    doctest::Contains(
      "it would run alone: the list nacos.member.list names other nodes, but a cluster needs a "
      "secret that all nodes share. To change that, set nacos.core.auth.server.identity.key"),
    config_error);
  values.cluster.lookup = "address-server";
  CHECK_THROWS_WITH_AS(choose_mode(values, false),
                       doctest::Contains("it would run alone: its mode is not set, so it does not "
                                         "ask the address server jmenv.tbsite.net:8080"),
                       config_error);
  values.cluster.lookup = "";
  values.cluster.identity_key = "x-node";
  values.cluster.identity_value = "0123456789abcdef";
  choose_mode(values, true);
  CHECK(values.mode == node_mode::standalone);
  CHECK(log.count("warning members-ignored: this node runs alone: its mode is standalone, so "
                  "it ignores the list nacos.member.list")
        == 1);
}

TEST_CASE_FIXTURE(lookup_test, "a running node notices that members were configured later") {
  nacre::options values;
  values.cluster = options;
  values.cluster.address_server_domain = cluster_options().address_server_domain;
  values.cluster.members = "";
  const auto ignored = [&](const std::string& text, bool mode_is_set = false) {
    write(text);
    const auto x = find_ignored_members(values, mode_is_set, hosts);
    return !x ? "none" : (x->is_error ? "error: " : "warning: ") + x->what();
  };
  const auto alone = std::string("this node runs alone: ");
  const auto file = "the file " + options.file.string();
  CHECK(ignored("") == "none");
  CHECK(ignored("10.0.0.1\n") == "none");
  const auto others = "error: " + alone + file + " names other nodes";
  CHECK(ignored("10.0.0.1\n10.0.0.2\n")
        == others + ", but a cluster needs a secret that all nodes share");
  values.cluster.identity_key = "x-node";
  values.cluster.identity_value = "0123456789abcdef";
  CHECK(ignored("10.0.0.1\n10.0.0.2\n") == others + ", which were added after its start");
  CHECK(ignored("10.0.0.1\n10.0.0.2\n", true)
        == "warning: " + alone + "its mode is standalone, so it ignores " + file);
  // The name of a service instead of the names of its nodes.
  const auto only = alone + file + " has only the name ";
  CHECK(ignored("all\n") == "error: " + only + "all:8848, which belongs to several machines");
  CHECK(ignored("unknown\n") == "warning: " + only + "unknown:8848, which has no address");
  values.mode = node_mode::cluster;
  CHECK(ignored("all\n") == "error: " + only + "all:8848, which belongs to several machines");
  CHECK(ignored("unknown\n") == "none"); // it was found at the start
  CHECK(ignored("10.0.0.1\n10.0.0.2\n") == "none");
}

TEST_CASE_FIXTURE(lookup_test, "a file is read again after it was changed or replaced") {
  const std::string text = "# ours\n10.0.0.1\n10.0.0.2 # the second\n";
  write(text);
  CHECK(start() == texts{"10.0.0.1:8848", "10.0.0.2:8848"});
  write("10.0.0.1\n10.0.0.3\n"); // the same length as before
  until_changed({"10.0.0.1:8848", "10.0.0.3:8848"});
  write("10.0.0.4\n", "new");
  fs::rename(folder.path / "new", options.file);
  until_changed({"10.0.0.4:8848"});
  write("10.0.0.5\n", "linked");
  fs::remove(options.file);
  fs::create_symlink(folder.path / "linked", options.file); // as Kubernetes mounts files
  until_changed({"10.0.0.5:8848"});
  CHECK(changes.size() == 3);
  // Another spelling of the same members is not a change.
  const std::string last = "# the same\n10.0.0.5:8848\n";
  write(last);
  write("10.0.0.6", "next");
  fs::rename(folder.path / "next", options.file);
  until_changed({"10.0.0.6:8848"});
  CHECK(changes.size() == 4);
  std::ifstream in(options.file);
  CHECK(std::string(std::istreambuf_iterator<char>(in), {}) == "10.0.0.6");
}

TEST_CASE_FIXTURE(lookup_test, "an incomplete, empty or missing file removes no members") {
  write("10.0.0.1\n10.0.0.2\n");
  start();
  write("10.0.0.1\n10.0.0.2:88x\n");
  until_logged("not host[:port]: '10.0.0.2:88x'; still using the 2 members known before");
  write("");
  until_logged("no members in it; still using the 2");
  fs::remove(options.file);
  until_logged("No such file or directory; still using the 2");
  write(std::string(70'000, '#'));
  until_logged("longer than 65536 bytes; still using the 2");
  for (int looks = 0; looks < 10; ++looks)
    io.run_one();
  CHECK(changes.empty());
  write("10.0.0.1\n");
  until_changed({"10.0.0.1:8848"});
  CHECK(changes.size() == 1);
  CHECK(log.count("member-lookup-failed") == 4); // each once, although the file was read many times
}

TEST_CASE_FIXTURE(lookup_test, "a file is not used while it is still being written") {
  write("10.0.0.1\n10.0.0.2\n");
  start();
  // Each check finds another valid list: the file is still being written.
  for (int i = 0; i < 30; ++i) {
    write("10.0.0.1\n10.0.0.2\n10.0.1." + std::to_string(i) + "\n");
    io.run_one();
  }
  CHECK(changes.empty());
  until_changed({"10.0.0.1:8848", "10.0.0.2:8848", "10.0.1.29:8848"});
  CHECK(changes.size() == 1);
}

TEST_CASE_FIXTURE(lookup_test, "a lookup ends when its owner releases it") {
  write("10.0.0.1\n");
  start();
  lookup.reset();
  io.run(); // returns because nothing is pending
  CHECK(changes.empty());
}

TEST_CASE_FIXTURE(lookup_test, "an address server is asked at the start and then repeatedly") {
  address_server server;
  use(server);
  options.address_server_url = "/nacos/serverlist?of=a";
  server.answer("10.0.0.2\n10.0.0.1:8850\n");
  CHECK(start() == texts{"10.0.0.1:8850", "10.0.0.2:8848"});
  CHECK(server.last_request().starts_with("GET /nacos/serverlist?of=a HTTP/1.1\r\n"));
  CHECK(server.last_request().find("Host: 127.0.0.1:" + std::to_string(server.port()) + "\r\n")
        != std::string::npos);
  until([&] { return server.requests() > 3; });
  CHECK(changes.empty());
  server.answer("10.0.0.3");
  until_changed({"10.0.0.3:8848"});
  CHECK(changes.size() == 1);
}

TEST_CASE_FIXTURE(lookup_test, "at the start, the address server is asked up to five times") {
  address_server server;
  use(server);
  server.answer("no", "500 Internal Server Error");
  const auto error = first_error();
  CHECK(error.find("the address server 127.0.0.1:" + std::to_string(server.port())
                   + "/nacos/serverlist: status 500; set")
        != error.npos);
  CHECK(server.requests() == 5);
  CHECK(log.count("(try 5 of 5)") == 1);
  server.answer("");
  CHECK(first_error().find("no members in it") != error.npos);
  CHECK(server.requests() == 10);
  server.answer_raw("", 0); // closes every connection
  CHECK(first_error().find("end of stream") != error.npos);
  server.answer_raw("", 0);
  server.keep_open(true);
  times.server_timeout = 20ms;
  CHECK(first_error().find("no answer within 20 ms") != error.npos);
}

TEST_CASE_FIXTURE(lookup_test, "invalid answers of an address server have no effect") {
  address_server server;
  use(server);
  server.answer("10.0.0.1\n10.0.0.2\n");
  times.server_timeout = 200ms;
  start();
  // A pending request may still have got the previous response, but not the third one.
  const auto ask = [&] { until([&, n = server.requests()] { return server.requests() > n + 2; }); };
  server.answer("10.0.0.3", "500 Internal Server Error");
  ask();
  server.answer("10.0.0.3", "204 No Content");
  ask();
  server.answer("10.0.0.3\n<html>\n");
  ask();
  server.answer("");
  ask();
  server.answer_raw("10.0.0.3\r\n\r\n");
  ask();
  server.answer_raw("HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n10.0.0.3\n");
  ask();
  server.answer_raw("HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n10.0.0.3\n"); // incomplete
  ask();
  server.answer_raw("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n", 1);
  ask();
  server.answer_raw("HTTP/1.1 200 OK\r\n" + std::string(20'000, 'a'));
  ask();
  CHECK(changes.empty());
  server.answer("10.0.0.4");
  until_changed({"10.0.0.4:8848"});
  CHECK(changes.size() == 1);
}

TEST_CASE_FIXTURE(lookup_test, "responses of the address server have a maximum size") {
  address_server server;
  use(server);
  server.answer("10.0.0.1\n");
  start();
  const auto ask = [&] { until([&, n = server.requests()] { return server.requests() > n + 2; }); };
  server.answer_raw("HTTP/1.1 200 OK\r\n\r\n10.0.0.1\n",
                    100'000'000); // the body ends with the connection
  ask();
  server.answer_raw(std::string(1'000, 'a'), -1);
  ask();
  server.answer_raw("HTTP/1.1 200 OK\r\n\r\n" + std::string(1'000, '\n'), -1);
  ask();
  CHECK(changes.empty());
}

TEST_CASE_FIXTURE(lookup_test, "an address server that never closes has a timeout") {
  address_server server;
  use(server);
  server.answer("10.0.0.1\n");
  times.server_timeout = 20ms;
  start();
  server.keep_open(true);
  server.answer_raw("HTTP/1.1 200 OK\r\n\r\n10.0.0.3\n"); // the body would end with the connection
  until_logged("member-lookup-failed");
  CHECK(log.count("no answer within 20 ms, 12 times in a row; still using the 1 members") == 1);
  CHECK(changes.empty());
}

TEST_CASE_FIXTURE(lookup_test, "repeated failures are logged once, and so is the recovery") {
  address_server server;
  use(server);
  server.answer("10.0.0.1\n");
  start();
  server.answer("", "503 Service Unavailable");
  until([&, n = server.requests()] { return server.requests() > n + 30; });
  CHECK(log.count("member-lookup-failed") == 1);
  CHECK(log.count("status 503, 12 times in a row") == 1);
  server.answer("10.0.0.1\n");
  until_logged("member-lookup-recovered");
  until([&, n = server.requests()] { return server.requests() > n + 3; });
  CHECK(log.count("member-lookup-recovered") == 1);
  CHECK(changes.empty());
}

// --- hosts ---

namespace {

/// While this object exists, the process can't start a thread, because there is no memory for its
/// stack.
class no_threads {
public:
  no_threads() {
    pthread_getattr_default_np(&before_);
    pthread_attr_t huge;
    pthread_attr_init(&huge);
    pthread_attr_setstacksize(&huge, std::size_t{1} << 47);
    REQUIRE(pthread_setattr_default_np(&huge) == 0);
    pthread_attr_destroy(&huge);
  }
  ~no_threads() {
    pthread_setattr_default_np(&before_);
    pthread_attr_destroy(&before_);
  }

private:
  pthread_attr_t before_;
};

/// The result of resolving a name: the first address, or the error.
std::string resolved(net::io_context& io, const std::string& host) {
  std::string answer;
  net::steady_timer timer(io);
  resolve(timer, host, [&](const resolved_host& found) {
    answer = found.addresses.empty() ? found.problem : found.addresses.front().to_string();
  });
  CHECK(answer.empty()); // the result arrives later, never during the call
  io.restart();
  io.run();
  return answer;
}

} // namespace

TEST_CASE("an IP address needs no thread to be resolved") {
  no_threads none;
  net::io_context io;
  CHECK(resolved(io, "10.0.0.1") == "10.0.0.1");
  CHECK(resolved(io, "::1") == "::1");
  CHECK(resolved(io, "") == "Host not found (authoritative)");
}

TEST_CASE("without a free thread, resolving a name fails, and succeeds later") {
  net::io_context io;
  {
    no_threads none;
    CHECK(resolved(io, "localhost") == "Resource temporarily unavailable");
  }
  auto found = resolved(io, "localhost");
  CHECK((found == "127.0.0.1" || found == "::1"));
}

TEST_SUITE_END();
