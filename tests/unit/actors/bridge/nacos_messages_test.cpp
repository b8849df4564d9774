#include "actors/bridge/nacos_messages.hpp"

#include <filesystem>
#include <fstream>

#include <doctest/doctest.h>

#include "protocol/nacos/naming_request.hpp"
#include "tests/kit/json_text.hpp"
#include "tests/kit/repository.hpp"

TEST_SUITE_BEGIN("messages of bridges");

using namespace nacre;

namespace {

const nacos::copy_mark mark("12345678");

instance make(const std::string& ip) {
  instance x;
  x.ip = ip;
  x.port = 80;
  return x;
}

std::string list_with(const std::string& hosts) {
  return R"({"serviceInfo":{"name":"shop","groupName":"G","hosts":[)" + hosts + "]}}";
}

} // namespace

TEST_CASE("copies are marked, and are not copied back, whichever cluster has published them") {
  service_key service("public", "G", "shop");
  auto own = nacos::copy_json(service, make("10.0.0.1"), mark);
  auto other = nacos::copy_json(service, make("10.0.0.2"), nacos::copy_mark("123456789"));
  auto list = nacos::read_list(list_with(own + ',' + other + R"(,{"ip":"10.0.0.3","port":80})"),
                               "public", {});
  REQUIRE(list);
  CHECK(list->service->full_name() == "public@@G@@shop");
  REQUIRE(list->natives.size() == 1);
  CHECK(list->natives.front().ip == "10.0.0.3");
}

TEST_CASE("nacre reads what a bridge publishes") {
  service_key service("test", "G", "shop");
  auto one = make("10.0.0.1");
  one.weight = 2.5;
  one.enabled = false;
  one.metadata = {{"a", "\"quoted\""}, {"b", "2"}};
  auto json = std::make_shared<const std::string>(nacos::copy_json(service, one, mark));
  auto request = parse_instance_request(nacos::publish_body(service, {json}));
  CHECK(request.key() == service.view());
  REQUIRE(request.batch);
  REQUIRE(request.batch->size() == 1);
  auto& read = request.batch->front();
  CHECK(read.ip == "10.0.0.1");
  CHECK(read.weight == 2.5);
  CHECK_FALSE(read.enabled);
  CHECK(read.metadata == one.metadata.map());
}

TEST_CASE("one unreadable instance does not hide the others") {
  auto hosts = R"({"ip":"10.0.0.1","port":80},{"ip":"10.0.0.2","port":99999})";
  auto list = nacos::read_list(list_with(hosts), "public", {});
  REQUIRE(list);
  CHECK(list->natives.size() == 1);
  CHECK(list->rejected.size() == 1);
  CHECK_FALSE(nacos::read_list("{}", "public", {}));
  CHECK_FALSE(nacos::read_list("no JSON", "public", {}));
}

TEST_CASE("the lists that Nacos has sent in recorded sessions are complete") {
  std::size_t lists = 0;
  for (auto version : {"nacos-2.5.1", "nacos-3.0.3"}) {
    auto folder = test::repository() / "tests/system/recorded" / version / "grpc";
    if (!std::filesystem::exists(folder))
      continue;
    for (auto& file : std::filesystem::directory_iterator(folder)) {
      std::ifstream in(file.path());
      json_document recording(std::string(std::istreambuf_iterator<char>(in), {}));
      for (auto& session : recording.root()["sessions"].elements())
        for (auto& message : session.elements()) {
          auto hosts = message["body"]["serviceInfo"]["hosts"];
          if (!hosts.is_array())
            continue;
          CAPTURE(file.path().string());
          auto list = nacos::read_list(test::json_text(message["body"]), "public", {});
          REQUIRE(list);
          CHECK(list->natives.size() == hosts.size());
          ++lists;
        }
    }
  }
  CHECK(lists > 10);
}

TEST_SUITE_END();
