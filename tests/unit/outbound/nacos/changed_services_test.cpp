#include "outbound/nacos/changed_services.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("changed services");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

/// A server of Nacos 1 with one page of services, in virtual time.
class fake_server final : public sdk::http_server {
public:
  sdk::steady_time now() const override { return now_; }
  double random() override { return 0.5; }
  std::string own_ip() const override { return {}; }
  std::uint16_t push_port() override { return 0; }
  std::shared_ptr<void> at(sdk::steady_time when, std::function<void()> work) override {
    auto id = std::make_shared<int>();
    planned_.emplace(when, std::pair(std::weak_ptr<int>(id), std::move(work)));
    return id;
  }
  std::uint64_t call(sdk::http_call x, sdk::steady_time, done done) override {
    CHECK(x.path == "/v1/ns/catalog/services");
    CHECK(x.parameters[2] == std::pair<std::string, std::string>("pageNo", "0"));
    ++calls;
    timer_ = at(now_, [this, done = std::move(done)] {
      done(sdk::http_response{status, '[' + services + ']'});
    });
    return 1;
  }
  void cancel(std::uint64_t) override {}

  void run(std::chrono::milliseconds span) {
    for (auto end = now_ + span; !planned_.empty() && planned_.begin()->first <= end;) {
      auto next = planned_.extract(planned_.begin());
      now_ = std::max(now_, next.key());
      if (auto& [owner, work] = next.mapped(); !owner.expired())
        work();
    }
    now_ += span;
  }

  /// A service as Nacos 1.4.8 lists it.
  static std::string service(const std::string& name, const std::string& hosts) {
    return R"({"serviceName":")" + name + R"(","groupName":"G","clusterMap":{"DEFAULT":{"hosts":[)"
           + hosts + R"(]}},"metadata":{}})";
  }
  static std::string host(const std::string& ip, const char* healthy = "true") {
    return R"({"valid":)" + std::string(healthy) + R"(,"metadata":{"a":"b"},"port":80,"ip":")" + ip
           + R"(","weight":1.0,"enabled":true})";
  }

  std::string services;
  int status = 200;
  int calls = 0;

private:
  sdk::steady_time now_{};
  std::multimap<sdk::steady_time, std::pair<std::weak_ptr<int>, std::function<void()>>> planned_;
  std::shared_ptr<void> timer_;
};

struct watched {
  fake_server server;
  std::vector<std::string> reports;
  changed_services changes{server, [this](const std::string& name) { reports.push_back(name); }};

  std::vector<std::string> after(std::string services) {
    reports.clear();
    server.services = std::move(services);
    server.run(10s);
    std::sort(reports.begin(), reports.end());
    return reports;
  }
};

using names = std::vector<std::string>;

} // namespace

TEST_CASE("only services that have changed are reported, whatever the order of their instances") {
  watched x;
  auto a = x.server.host("10.0.0.1"), b = x.server.host("10.0.0.2");
  x.changes.watch("public");
  CHECK(x.after(x.server.service("shop", a + ',' + b)) == names{"G@@shop"});
  CHECK(x.after(x.server.service("shop", b + ',' + a)) == names());
  CHECK(x.after(x.server.service("shop", a + ',' + x.server.host("10.0.0.2", "false")))
        == names{"G@@shop"});
  CHECK(x.after(x.server.service("shop", a) + ',' + x.server.service("pay", ""))
        == names{"G@@pay", "G@@shop"});
  CHECK(x.after(x.server.service("shop", a)) == names{"G@@pay"});
  x.changes.forget("G@@shop");
  CHECK(x.after(x.server.services) == names{"G@@shop"});
}

TEST_CASE("a server that fails is asked again, and reports no service as gone") {
  watched x;
  x.changes.watch("public");
  x.after(x.server.service("shop", x.server.host("10.0.0.1")));
  x.server.status = 503;
  auto calls = x.server.calls;
  CHECK(x.after("") == names());
  CHECK(x.server.calls > calls);
  x.server.status = 200;
  CHECK(x.after(x.server.service("shop", "")) == names{"G@@shop"});
}

TEST_SUITE_END();
