#include "actors/tables/history_file.hpp"

#include <filesystem>
#include <fstream>

#include <doctest/doctest.h>

#include "tests/kit/scratch_files.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("history file");

using namespace nacre;
namespace fs = std::filesystem;

namespace {

service_ref shop() { return make_service_ref({"public", "G", "shop"}); }

change_event removal(std::int64_t ms, const std::string& ip) {
  auto lease = make_lease(shop(), {ip, 80}, {});
  return {test::wall_at(ms), lease, "10.9.9.9", change_kind::removed, change_reason::beats_stopped};
}

} // namespace

TEST_CASE("the history of services outlives a restart") {
  test::scratch_files folder;
  change_event operation{test::wall_at(2),       nullptr,
                         "ann\t\"a\"",           change_kind::offline,
                         change_reason::request, "10.0.0.1:80,10.0.0.2:80"};
  {
    history_book book;
    history_file file(book, folder.path);
    book.add(shop(), removal(1, "10.0.0.1"));
    book.add(shop(), operation);
  }
  for (int restart = 0; restart < 2; ++restart) { // nothing is written twice
    history_book book;
    history_file file(book, folder.path);
    auto events = book.events({"public", "G", "shop"});
    REQUIRE(events.size() == 2);
    CHECK(events[0].at == test::wall_at(1));
    CHECK(events[0].what == change_kind::removed);
    CHECK(events[0].why == change_reason::beats_stopped);
    CHECK(events[0].by == "10.9.9.9");
    REQUIRE(events[0].who);
    CHECK(events[0].who->client == client_id{"10.0.0.1", 80});
    CHECK(events[1].who == nullptr);
    CHECK(events[1].by == operation.by);
    CHECK(events[1].about == operation.about);
  }
}

TEST_CASE("registrations that each start repeats are not written") {
  test::scratch_files folder;
  auto registration = [](client_kind kind, change_reason why, const char* by) {
    auto lease = make_lease(shop(), {"10.0.0.1", 80, kind}, {});
    return change_event{test::wall_at(1), lease, by, change_kind::registered, why};
  };
  {
    history_book book;
    history_file file(book, folder.path);
    book.add(shop(), registration(client_kind::persistent, change_reason::request, ""));
    book.add(shop(), registration(client_kind::remote_connection, change_reason::restart, "b:1"));
    book.add(shop(), registration(client_kind::persistent, change_reason::request, "10.0.0.9"));
    book.add(shop(), registration(client_kind::ephemeral, change_reason::request, ""));
  }
  history_book book;
  history_file file(book, folder.path);
  CHECK(book.events({"public", "G", "shop"}).size() == 2);
}

TEST_CASE("a line that can't be read costs no other line") {
  test::scratch_files folder;
  for (int run = 1; run <= 2; ++run) {
    {
      history_book book;
      history_file file(book, folder.path);
      book.add(shop(), removal(run, "10.0.0.1"));
    }
    std::ofstream(folder.path / "service-history", std::ios::app)
      << "{\"at\":3,\"namespace\":\"public\",\"group\":\"G\",\"service\":\"shop\",\"what\":200,"
         "\"why\":0}\n{\"at\":4,\"names"; // of a later version, and cut
  }
  history_book book;
  history_file file(book, folder.path);
  CHECK(book.events({"public", "G", "shop"}).size() == 2);
}

TEST_CASE("the files of the history have a limited size and the newest changes") {
  test::scratch_files folder;
  constexpr std::size_t bytes_max = 10'000;
  std::int64_t last = 0;
  for (int run = 0; run < 20; ++run) {
    history_book book;
    history_file file(book, folder.path, bytes_max);
    for (int i = 0; i < 20; ++i)
      book.add(shop(), removal(++last, "10.0.0.1"));
  }
  std::size_t bytes = 0;
  for (auto& x : fs::directory_iterator(folder.path))
    bytes += x.file_size();
  CHECK(bytes <= 2 * bytes_max);
  history_book book;
  history_file file(book, folder.path, bytes_max);
  auto events = book.events({"public", "G", "shop"});
  CHECK(events.size() > 20);
  CHECK(events.back().at == test::wall_at(last));
}

TEST_SUITE_END();
