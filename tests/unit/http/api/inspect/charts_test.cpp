#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("charts");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("/nacre/admin/charts has all series of the last ten minutes, with null for no value") {
  http_api node;
  auto empty = body_of(node.get("/nacre/admin/charts"));
  json_document none(empty);
  CHECK(none.root()["endsAt"].number() == 1'795'219'402'626);
  chart_values values;
  values[chart::memory] = 1'234'567'890;
  values[chart::slow_requests] = 0.41234;
  node.context->work.charts.add(values, wall_at(5'000),
                                {{"GET /a", 1751.25, std::chrono::microseconds(400)}});
  auto text = body_of(node.get("/nacre/admin/charts"));
  json_document charts(text);
  auto x = charts.root();
  CHECK(x["stepMs"].number() == 5'000);
  CHECK(x["endsAt"].number() == 5'000);
  auto series = x["series"].elements();
  REQUIRE(series.size() == 10);
  for (auto& one : series)
    CHECK(one["values"].size() == 120);
  CHECK(series[0]["name"].string() == "requests");
  CHECK(series[0]["values"].elements().back().is_null());
  CHECK(text.find(R"({"name":"slow-requests","values":[null,)") != text.npos);
  CHECK(text.find("null,0.412]") != text.npos);
  CHECK(text.find("null,1234567890]") != text.npos);
  CHECK(text.find(R"("requests":[{"name":"GET /a","perSecond":1751.25,"slowestMs":0.4}])")
        != text.npos);
}

TEST_SUITE_END();
