#include "actors/tables/config_table.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>

TEST_SUITE_BEGIN("configuration table");

using namespace nacre;

namespace {

void put_entry(config_table& table, const config_key& key, std::uint64_t id) {
  auto entry = std::make_shared<config_entry>();
  entry->key = key;
  entry->id = id;
  table.set(key, std::move(entry));
}

std::set<std::uint64_t> ids_in(const config_list& all) {
  std::set<std::uint64_t> ids;
  for (const auto& x : all)
    CHECK(ids.insert(x->id).second);
  return ids;
}

} // namespace

TEST_CASE("the list of a namespace shows each change, except to a reader that already has it") {
  using ids = std::set<std::uint64_t>;
  config_table table;
  put_entry(table, {"shop", "G", "a"}, 1);
  put_entry(table, {"shop", "G", "b"}, 2);
  put_entry(table, {"shop", "G", "c"}, 3);
  put_entry(table, {"bank", "G", "a"}, 4);
  auto before = table.unsorted("shop");
  table.set({"shop", "G", "a"}, nullptr);
  put_entry(table, {"shop", "G", "c"}, 5); // it has taken the place of the removed one
  put_entry(table, {"shop", "G", "d"}, 6);
  CHECK(ids_in(*before) == ids{1, 2, 3});
  CHECK(ids_in(*table.unsorted("shop")) == ids{2, 5, 6});
  CHECK(ids_in(table.all()) == ids{2, 4, 5, 6});
  CHECK(table.size_of("shop") == 3);
}

TEST_CASE("a namespace is listed only while it has configurations") {
  config_table table;
  put_entry(table, {"shop", "G", "a"}, 1);
  put_entry(table, {"bank", "G", "a"}, 2);
  table.set({"bank", "G", "a"}, nullptr);
  table.set({"other", "G", "a"}, nullptr);
  CHECK(table.namespaces() == std::vector<std::string>{"shop"});
  CHECK(table.unsorted("bank")->empty());
}

TEST_SUITE_END();
