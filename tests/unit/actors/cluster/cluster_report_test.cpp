// The differences between two nodes, as operators see them.
#include <doctest/doctest.h>

#include "actors/cluster/cluster_report.hpp"

TEST_SUITE_BEGIN("cluster report");

using namespace nacre;

namespace {

instance_record record(const std::string& client, std::int64_t version,
                       record_state state = record_state::healthy) {
  instance_record x;
  x.summary.key.client = client;
  x.summary.version = version;
  x.summary.state = state;
  return x;
}

/// Writes the differences as JSON. `equal` is set to the returned value.
std::string compared(const std::vector<instance_record>& here,
                     const std::vector<instance_record>& there, bool equal) {
  json_writer out;
  out.begin_object();
  CHECK(write_differences(out, here, there) == equal);
  out.end_object();
  return out.take();
}

std::size_t count_of(const std::string& text, const std::string& part) {
  std::size_t n = 0;
  for (auto i = text.find(part); i != text.npos; i = text.find(part, i + 1))
    ++n;
  return n;
}

} // namespace

TEST_CASE("nodes with the same records don't differ, whatever their order") {
  auto text = compared({record("a", 1), record("b", 2)}, {record("b", 2), record("a", 1)}, true);
  CHECK(text == R"({"equal":true,"records":2,"differences":[]})");
}

TEST_CASE("a difference names the nodes without the record, or the fields that differ") {
  auto text =
    compared({record("a", 1), record("b", 2), record("c", 3)},
             {record("b", 3), record("c", 3, record_state::unhealthy), record("d", 4)}, false);
  CHECK(count_of(text, R"("client":"a","connection":false,"what":"missing there")") == 1);
  CHECK(count_of(text, R"("client":"b","connection":false,"what":"differs")") == 1);
  CHECK(count_of(text, R"("client":"c","connection":false,"what":"differs")") == 1);
  CHECK(count_of(text, R"("client":"d","connection":false,"what":"missing here")") == 1);
  CHECK(count_of(text, R"("there":{"version":3,"state":"unhealthy")") == 1);
}

TEST_CASE("a connection and a client with the same name are different records") {
  auto held = record("a", 1);
  held.summary.key.connection = true;
  compared({record("a", 1)}, {held}, false);
}

TEST_CASE("only the first differences are listed, and the others are counted") {
  std::vector<instance_record> here;
  for (std::size_t i = 0; i < differences_max + 7; ++i)
    here.push_back(record("c" + std::to_string(i), 1));
  auto text = compared(here, {}, false);
  CHECK(count_of(text, "missing there") == differences_max);
  CHECK(count_of(text, "\"differencesLeftOut\":7") == 1);
}

TEST_SUITE_END();
