#include "protocol/sites/service_feed.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("service feed");

using namespace nacre;

namespace {

feed_reader reader_for(std::string networks) {
  return {
    {.name = "east", .servers = {}, .patterns = {"prod>>*>>*"}, .networks = std::move(networks)},
    {}};
}

foreign_list list_of(const std::string& instances, std::string networks = "10.1.0.0/16") {
  json_document list(R"({"instances":[)" + instances + "]}");
  return reader_for(std::move(networks)).list_of(list.root());
}

} // namespace

TEST_CASE("an instance arrives as it was sent, with the name of its site") {
  instance sent;
  sent.ip = "10.1.0.1";
  sent.port = 8080;
  sent.weight = 0.5;
  sent.cluster_name = "a";
  sent.ephemeral = false;
  sent.metadata = metadata_map{{"nacre.site", "forged"}};
  json_writer out;
  write_feed_list(out, {"prod", "G", "shop"}, {sent});
  json_document list(out.view());
  auto reader = reader_for("10.1.0.0/16");
  CHECK(reader.service_of(list.root())->grouped_name() == "G@@shop");
  auto got = reader.list_of(list.root()).instances;
  REQUIRE(got.size() == 1);
  sent.metadata = metadata_map{{"nacre.site", "east"}};
  CHECK(same_instance(got[0], sent));
}

TEST_CASE("instances outside of the networks are counted, and host names need any") {
  std::string all =
    R"({"ip":"10.1.0.1","port":1},{"ip":"10.2.0.1","port":1},{"ip":"a.org","port":1})";
  CHECK(list_of(all).instances.size() == 1);
  CHECK(list_of(all).left_out.outside == 2);
  CHECK(list_of(all, "any").instances.size() == 3);
}

TEST_CASE("what a client could not register is left out") {
  for (std::string fields :
       {R"("port":70000)", R"("port":1.5)", R"("port":"1")", R"("port":1,"weight":0)",
        R"("port":1,"weight":1e9)", R"("port":1,"cluster":"a,b")", R"("port":1,"metadata":7)"}) {
    CAPTURE(fields);
    CHECK(list_of(R"({"ip":"10.1.0.1",)" + fields + '}').left_out.invalid == 1);
  }
  CHECK(list_of("7,null,[]").left_out.invalid == 3);
}

TEST_CASE("services that are not followed are ignored") {
  for (auto text : {R"({"namespace":"test","group":"G","name":"shop"})",
                    R"({"namespace":"prod","group":"G","name":"consumers:a.B::"})",
                    R"({"namespace":"prod","group":"G","name":""})", "[]"})
    CHECK_FALSE(reader_for("any").service_of(json_document(text).root()));
}

TEST_CASE("a choice of services becomes a pattern, and is shown as it was typed") {
  CHECK(pattern_of_services("prod") == "prod>>*>>*");
  CHECK(pattern_of_services("prod/shop") == "prod>>DEFAULT_GROUP>>shop");
  for (auto text : {"prod", "prod/shop", "prod/pay@@*", "prod/*@@shop-*"})
    CHECK(services_of_pattern(pattern_of_services(text).value_or("")) == text);
  for (auto text : {"", "*", "prod/", "/shop", "prod/a*b"})
    CHECK_FALSE(pattern_of_services(text));
}

TEST_SUITE_END();
