#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include <unistd.h>

#include <nacre/testing.hpp>

#include "files/checked_file.hpp"
#include "files/disk_copies.hpp"

using namespace nacre;
using namespace nacre::sdk;

namespace fs = std::filesystem;

TEST_SUITE_BEGIN("files");

namespace {

/// Exists only during the test.
struct test_folder {
  fs::path path = fs::temp_directory_path() / ("nacre-client-test-" + std::to_string(::getpid()));

  test_folder() { fs::create_directories(path); }
  ~test_folder() { fs::remove_all(path); }
  test_folder(const test_folder&) = delete;
  test_folder& operator=(const test_folder&) = delete;

  std::vector<fs::path> files() const {
    std::vector<fs::path> found;
    for (auto& x : fs::recursive_directory_iterator(path))
      if (x.is_regular_file())
        found.push_back(x.path());
    return found;
  }
  void write(const fs::path& name, const std::string& text) const {
    fs::create_directories((path / name).parent_path());
    std::ofstream(path / name) << text;
  }
};

struct logged_copies {
  explicit logged_copies(const fs::path& folder, const std::string& namespace_id = "",
                         const std::vector<std::string>& servers = {"a"})
    : copies(
        make_disk_copies(folder.string(), namespace_id, servers,
                         [this](log_level, std::string_view text) { logs.emplace_back(text); })) {}

  std::vector<std::string> logs;
  std::unique_ptr<sdk::copies> copies;
};

} // namespace

TEST_CASE("copies are read again, whatever their names are") {
  test_folder folder;
  logged_copies disk(folder.path);
  const std::string long_name(500, 'x');
  for (const std::string name : {"stock", "../../../x", "a b/c?*", "..", long_name.c_str()}) {
    CAPTURE(name);
    disk.copies->save(service_key(name, "G"), "{}");
    disk.copies->save(config_key(name, "G"), "config " + name);
    CHECK(disk.copies->load(service_key(name, "G")) == "{}");
    CHECK(disk.copies->load(config_key(name, "G")) == "config " + name);
  }
  CHECK(folder.files().size() == 10);
  CHECK(disk.copies->load(service_key("other", "G")) == "");
  disk.copies->save(config_key("stock", "G"), "");
  CHECK(disk.copies->load(config_key("stock", "G")) == "");
  CHECK(logged_copies(folder.path, "other").copies->load(service_key("stock", "G")) == "");
  CHECK(disk.logs.empty());
  for (auto& file : folder.files())
    CHECK((fs::status(file).permissions() & (fs::perms::group_all | fs::perms::others_all))
          == fs::perms::none);
}

TEST_CASE("a list of servers that changes keeps its copies, and other servers have their own") {
  test_folder folder;
  const config_key key("a.yaml");
  auto load = [&](const std::vector<std::string>& servers) {
    return logged_copies(folder.path, "", servers).copies->load(key);
  };
  logged_copies(folder.path, "", {"c", "b"}).copies->save(key, "prod");
  CHECK(load({"x", "y"}) == "");
  logged_copies(folder.path, "", {"x", "y"}).copies->save(key, "test");
  CHECK(load({"b", "c"}) == "prod");
  CHECK(load({"a", "b", "c"}) == "prod");
  CHECK(load({"x", "y"}) == "test");
  logged_copies(folder.path, "", {"a", "b", "c"}).copies->save(key, "");
  CHECK(load({"b", "c"}) == "");
}

TEST_CASE("the first client takes over the copies that name no server") {
  test_folder folder;
  auto old = folder.path / "copies/namespace-public";
  fs::create_directories(old);
  REQUIRE(write_checked(old / "config-G%40%40a.yaml", "old").empty());
  for (int start = 0; start < 2; ++start)
    CHECK(logged_copies(folder.path).copies->load(config_key("a.yaml", "G")) == "old");
  CHECK(logged_copies(folder.path, "", {"b"}).copies->load(config_key("a.yaml", "G")) == "");
}

TEST_CASE("a process that starts during an outage gets no copies of another cluster") {
  test_folder folder;
  fake_server server;
  auto content_from = [&](const std::string& servers) {
    client registry(server.options().cache_folder(folder.path.string()).set("serverAddr", servers));
    auto text = registry.watch_config("a.yaml");
    return text.wait() ? "none" : text.current()->content;
  };
  server.set_config("a.yaml", "x: 1");
  CHECK(content_from("10.0.0.2") == "x: 1");
  server.fail_with({error_code::unavailable, "all servers are down"});
  CHECK(content_from("10.0.0.1; http://10.0.0.2:8848/nacos") == "x: 1");
  CHECK(content_from("10.0.0.2:8948") == "none");
}

TEST_CASE("each kind of damage is noticed") {
  test_folder folder;
  auto file = folder.path / "x";
  const std::string text = R"({"name":"stock"})";
  REQUIRE(write_checked(file, text).empty());
  CHECK(read_checked(file)->text == text);
  auto whole = read_file(file);
  for (std::size_t i = 0; i < whole.size(); ++i) {
    CAPTURE(i);
    auto changed = whole;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    for (auto& damaged : {whole.substr(0, i), changed}) {
      std::ofstream(file) << damaged;
      CHECK(read_checked(file)->is_damaged);
    }
  }
  CHECK(!read_checked(folder.path / "missing"));
}

TEST_CASE("a folder that can't be written causes one warning") {
  test_folder folder;
  folder.write("file", "not a folder");
  logged_copies disk(folder.path / "file");
  for (int i = 0; i < 3; ++i)
    disk.copies->save(service_key("stock"), "{}");
  CHECK(disk.logs.size() == 1);
  CHECK(disk.copies->load(service_key("stock")) == "");
}

TEST_CASE("failover files of Nacos' Java client are used while they are switched on") {
  test_folder folder;
  const fs::path failover = "naming/public/failover";
  const std::string list = R"({"name":"stock","groupName":"DEFAULT_GROUP","hosts":[]})";
  folder.write(failover / "DEFAULT_GROUP%40%40stock", list);
  logged_copies disk(folder.path);
  CHECK(disk.copies->failover(service_key("stock")) == "");
  CHECK(!disk.copies->read_failover());
  folder.write(failover / "00-00---000-VIPSRV_FAILOVER_SWITCH-000---00-00", "1\n");
  CHECK(disk.copies->read_failover());
  CHECK(disk.copies->failover(service_key("stock")) == list);
  CHECK(!disk.copies->read_failover());
  folder.write("config/data/config-data/DEFAULT_GROUP/a.yaml", "x: 1");
  CHECK(disk.copies->read_failover());
  CHECK(disk.copies->failover(config_key("a.yaml")) == "x: 1");
  CHECK(disk.copies->failover(config_key("..", "..")) == "");
  CHECK(disk.copies->failover(config_key("DEFAULT_GROUP", ".")) == "");
  folder.write("config/data/config-data-tenant/test/DEFAULT_GROUP/a.yaml", "x: 2");
  CHECK(logged_copies(folder.path, "test").copies->failover(config_key("a.yaml")) == "x: 2");
}

TEST_CASE("a process starts without servers if it has copies") {
  test_folder folder;
  fake_server server;
  auto options = server.options().cache_folder(folder.path.string());
  server.set_instances("stock", {{"10.0.0.1", 80}});
  server.set_config("a.yaml", "x: 1");
  {
    client registry(options);
    auto stock = registry.subscribe("stock");
    auto text = registry.watch_config("a.yaml");
    CHECK(!stock.wait());
    CHECK(!text.wait());
  }
  server.fail_with({error_code::unavailable, "all servers are down"});
  std::string log;
  options.log_to([&](log_level, std::string_view text) { log += std::string(text) + "\n"; });
  client registry(options);
  auto stock = registry.subscribe("stock");
  auto text = registry.watch_config("a.yaml");
  CHECK(!stock.wait());
  CHECK(!text.wait());
  CHECK(!stock.is_current());
  CHECK(stock.select_one()->address() == "10.0.0.1:80");
  CHECK(text.current()->content == "x: 1");
  CHECK(registry.get_config("a.yaml").wait()->content == "x: 1");
  CHECK(registry.subscribe("other").wait().code == error_code::unavailable);
  CHECK(log.find("the last known") != log.npos);
}

TEST_SUITE_END();
