#include "cli/text_table.hpp"

#include <doctest/doctest.h>

#include <sstream>

TEST_SUITE_BEGIN("cli");

using namespace nacre::cli;

namespace {

std::string printed(const text_table& rows) {
  std::ostringstream out;
  rows.print(out);
  return out.str();
}

} // namespace

TEST_CASE("tables align their columns, and numbers to the right") {
  text_table rows({"SERVICE", "INSTANCES", "GROUP"});
  rows.add({"shop", "2", "a"});
  rows.add({"orders-of-today", "120", ""});
  CHECK(printed(rows)
        == "SERVICE          INSTANCES  GROUP\n"
           "shop                     2  a\n"
           "orders-of-today        120\n");
}

TEST_CASE("versions, addresses and names are no numbers") {
  text_table rows({"A", "B", "VERSION", "ADDRESS"});
  rows.add({"5 ms", "29.3 MB", "0.1.0", "10.0.0.1"});
  rows.add({"-", "1 kB", "-", "-"});
  CHECK(printed(rows)
        == "   A        B  VERSION  ADDRESS\n"
           "5 ms  29.3 MB  0.1.0    10.0.0.1\n"
           "   -     1 kB  -        -\n");
}

TEST_CASE("Chinese characters take two columns") {
  CHECK(columns_of("shop") == 4);
  CHECK(columns_of("订单") == 4);
  CHECK(columns_of("（주문）𠀀🚀") == 12);
  CHECK(columns_of("e\u0301か\u3099") == 3);
  text_table rows({"NAME", "STATE"});
  rows.add({"订单", "healthy"});
  rows.add({"pay", "healthy"});
  CHECK(printed(rows) == "NAME  STATE\n订单  healthy\npay   healthy\n");
}

TEST_CASE("text from strangers can't control the terminal") {
  text_table rows({"NAME"});
  rows.add({"a\x1B[2Jb\nc\xC2\x9B"});
  std::ostringstream names;
  rows.print_names(names);
  for (auto& text : {printed(rows), names.str()}) {
    CHECK(text.find('\x1B') == text.npos);
    CHECK(text.find("\xC2\x9B") == text.npos);
    CHECK(text.find("b?c") != text.npos);
  }
}

TEST_CASE("invalid UTF-8 doesn't break a table") { CHECK(columns_of("a\xFF\xFE") == 3); }

TEST_SUITE_END();
