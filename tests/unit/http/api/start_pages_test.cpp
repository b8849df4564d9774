#include "http/server/api_table.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

TEST_SUITE_BEGIN("start pages");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("without the web console, the start page shows how to add it, and if the node is ready") {
  for (std::string context_path : {"/nacos", "/registry", ""}) {
    CAPTURE(context_path);
    options opts;
    opts.http.context_path = context_path;
    http_node node(opts);
    for (std::string path : {"", "/", "/index.html"}) {
      if (context_path.empty() && path.empty())
        continue;
      CAPTURE(path);
      auto page = node.get(context_path + path);
      CHECK(page.status == 200);
      CHECK(page.content_type == "text/html;charset=utf-8");
      auto text = body_of(page);
      CHECK(text.find("is ready") != text.npos);
      CHECK(text.find("docs/start/installation.md") != text.npos);
      CHECK(text.find("href=\"" + context_path + "/v1/console/health/readiness\"") != text.npos);
    }
    CHECK(node.get("/").status == 200);
    CHECK(node.ask(http_method::head, "/").status == 200);
  }
}

TEST_CASE("the start page shows that the node is not ready, and escapes HTML") {
  options opts;
  opts.http.context_path = "/<script>\"&";
  node_fixture node(1, opts);
  node.context->is_starting = true;
  router routes({node.context, "<b>"});
  auto page = routes.handle(request_of(http_method::get, "GET", "/"), nullptr);
  REQUIRE(page);
  CHECK(page->status == 200); // health probes use another path
  auto text = body_of(*page);
  CHECK(text.find("is not ready: naming not in readiness") != text.npos);
  CHECK(text.find("&lt;b&gt;:8848") != text.npos);
  CHECK(text.find("/&lt;script&gt;&quot;&amp;/v1/") != text.npos);
  CHECK(text.find("<script>") == text.npos);
}

TEST_CASE("the admin API is also below the context path, as pages of the console use it") {
  http_node node;
  CHECK(node.done(http_method::get, "/nacos/nacre/admin")
        == node.done(http_method::get, "/nacre/admin"));
}

TEST_CASE("/nacre/admin lists all admin endpoints") {
  http_node node;
  auto text = node.done(http_method::get, "/nacre/admin");
  json_document document(text);
  auto listed = document.root()["endpoints"].elements();
  auto calls = all_calls();
  CHECK(static_cast<std::ptrdiff_t>(listed.size())
        == std::count_if(calls.begin(), calls.end(),
                         [](auto& x) { return x.path.starts_with("/nacre/admin/"); }));
  REQUIRE(listed.size() > 2);
  CHECK(listed[2]["method"].string() == "GET");
  CHECK(listed[2]["path"].string() == "/nacre/admin/actors/{id}");
  CHECK(listed[2]["parameters"].string() == "");
  CHECK(listed[2]["about"].string() == "One actor, with its details");
  auto page = node.ask(http_method::get, "/nacre/admin/", "Mozilla/5.0 (X11; Linux x86_64)");
  CHECK(page.content_type == "text/html;charset=utf-8");
  CHECK(body_of(page).find("<a href=\"/nacre/admin/cluster\">") != std::string::npos);
}

TEST_SUITE_END();
