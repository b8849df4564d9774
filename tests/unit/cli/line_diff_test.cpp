#include "cli/line_diff.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("comparison of texts");

using nacre::cli::line_diff;

TEST_CASE("a comparison has the changed lines, and three others around them") {
  CHECK(line_diff("a\nb\n", "a\nb\n").empty());
  CHECK(line_diff("", "a\n") == "@ line 1\n+ a\n");
  CHECK(line_diff("a\nb\nc\n", "b\nx\nc\ny\n") == "@ line 1\n- a\n  b\n+ x\n  c\n+ y\n");
  CHECK(line_diff("1\n2\n3\n4\n5\n6\n7\n8\n9\n", "1\n2\n3\n4\nx\n6\n7\n8\n9\n")
        == "@ line 2\n  2\n  3\n  4\n- 5\n+ x\n  6\n  7\n  8\n");
}

TEST_CASE("a comparison shows characters that could hide a change") {
  CHECK(line_diff("a\n", "a") == "@ line 1\n- a\n+ a\n\\ no line break at the end\n");
  CHECK(line_diff("", "\ta\rb\x1B[2K\n") == "@ line 1\n+ <TAB>a<CR>b?[2K\n");
}

TEST_CASE("long texts that differ everywhere are compared without a search") {
  std::string before;
  std::string after;
  for (int i = 0; i < 5'000; ++i) {
    before += "a\n";
    after += "b\n";
  }
  auto text = line_diff(before, after);
  CHECK(text.size() == std::string("@ line 1\n").size() + 10'000 * 4);
  CHECK(text.find("- a\n+ b\n") == text.rfind("- a\n"));
}

TEST_CASE("two distant changes in a long text are two changes") {
  std::string middle;
  for (int i = 0; i < 50'000; ++i)
    middle += "line " + std::to_string(i) + '\n';
  auto shown = nacre::cli::line_diff("a\n" + middle + "b\n", "c\nd\n" + middle + "e\n");
  CHECK(shown
        == "@ line 1\n- a\n+ c\n+ d\n  line 0\n  line 1\n  line 2\n@ line 50000\n"
           "  line 49997\n  line 49998\n  line 49999\n- b\n+ e\n");
}

TEST_SUITE_END();
