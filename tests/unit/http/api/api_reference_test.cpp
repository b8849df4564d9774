#include "http/openapi/descriptions.hpp"
#include "http/server/api_table.hpp"
#include "tests/kit/repository.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("reference of the HTTP API");

using namespace nacre;

namespace {

/// Calls that do the same for callers with the same permission.
struct line {
  std::string about;
  std::string needs;
  std::string calls;
};

std::string table_of(const api_topic& topic) {
  std::vector<line> lines;
  for (auto& x : topic.calls()) {
    if (x.shown_path().empty())
      continue; // the context path without a slash
    auto about = openapi::summary_with_parameters(x);
    auto call = '`' + std::string(name_of(x.method)) + ' ' + std::string(x.shown_path()) + '`';
    auto needs = openapi::permission_text(x.needs)
                 + (x.needs.shows == reveals::all_names ? "; shows all names" : "");
    auto same = [&](const line& other) { return other.about == about && other.needs == needs; };
    if (auto i = std::find_if(lines.begin(), lines.end(), same); i != lines.end())
      i->calls += "<br>" + call;
    else
      lines.push_back({about, needs, call});
  }
  std::string text =
    "\n## " + std::string(topic.title) + "\n\n| | needs | calls |\n| --- | --- | --- |\n";
  for (auto& x : lines)
    text += "| " + x.about + " | " + x.needs + " | " + x.calls + " |\n";
  return text;
}

/// Everything after the introduction of the page.
std::string reference() {
  std::string text;
  for (auto& topic : api_topics())
    text += table_of(topic);
  return text;
}

} // namespace

// With UPDATE_DOCS=1 in the environment, this writes the page instead.
TEST_CASE("docs/reference/http-api.md lists all calls") {
  const std::string path = test::repository() / "docs/reference/http-api.md";
  std::ifstream in(path);
  std::string page{std::istreambuf_iterator<char>(in), {}};
  auto begin = page.find("\n## Instances\n");
  REQUIRE(begin != page.npos);
  if (std::getenv("UPDATE_DOCS"))
    std::ofstream(path) << page.substr(0, begin) << reference();
  else
    CHECK_MESSAGE(page.substr(begin) == reference(),
                  "the page is out of date: run scripts/api-reference");
}

TEST_CASE("each call has a description") {
  for (auto& x : all_calls()) {
    CAPTURE(x.path);
    CHECK_FALSE(x.about.empty());
    CHECK_FALSE(x.about.ends_with('.'));
  }
}

TEST_SUITE_END();
