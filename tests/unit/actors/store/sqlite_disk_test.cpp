// The data of the store on the disk: it is restored completely, or the folder is refused.
#include <doctest/doctest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <mutex>
#include <random>
#include <sstream>
#include <thread>

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "actors/store/durable_files.hpp"
#include "actors/store/replicated_state.hpp"
#include "actors/store/sqlite_disk.hpp"
#include "actors/store/store_tasks.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/wire/store_codec.hpp"
#include "tests/kit/not_judged.hpp"
#include "tests/kit/scratch_files.hpp"

TEST_SUITE_BEGIN("sqlite disk");

using namespace nacre;
using namespace nacre::raft;

namespace fs = std::filesystem;

namespace {

struct temporary_folder : test::scratch_files {
  void copy_from(const std::string& other) const {
    for (auto& x : fs::directory_iterator(name))
      fs::remove(x);
    for (auto& x : fs::directory_iterator(other))
      fs::copy(x, path / x.path().filename());
  }

  std::string name = path.string();
};

entry command(std::uint64_t term, std::uint64_t index) {
  return {{term, index}, entry_kind::command, "command " + std::to_string(index), {}};
}

disk_round round_of(std::vector<entry> entries) {
  disk_round x;
  x.entries = std::move(entries);
  return x;
}

state_image state_of(position last, std::string bytes) {
  return {last, {{1, 2}, {}}, std::make_shared<const std::string>(std::move(bytes))};
}

/// A member with a state, log entries after it, and a vote.
void fill(sqlite_disk& disk, std::size_t state_bytes = 700'000) {
  disk.found({7, 9}, {{7}, {}});
  for (std::uint64_t i = 1; i <= 20; ++i)
    disk.write(round_of({command(1, i)}));
  auto state = state_of({1, 12}, std::string(state_bytes, 's'));
  for (std::size_t part = 0; part < disk.state_parts(state); ++part)
    disk.write_state_part(state, part);
  auto last = round_of({command(3, 19), command(3, 20), command(3, 21)});
  last.vote = vote_state{3, 7};
  disk.write(last);
}

std::string text_of(const stored_contents& x) {
  auto text = std::to_string(x.identity.self) + ' ' + std::to_string(x.identity.group) + ' '
              + std::to_string(x.member.vote.term) + ' ' + std::to_string(x.member.vote.vote) + ' '
              + std::to_string(x.member.base.index) + ' ' + x.state;
  for (auto voter : x.member.members.voters)
    text += " v" + std::to_string(voter);
  for (auto& e : x.member.entries)
    text += '\n' + std::to_string(e.at.term) + '/' + std::to_string(e.at.index) + ' ' + e.data;
  return text;
}

std::string loaded(const std::string& folder) { return text_of(*sqlite_disk(folder).load()); }

using names = std::vector<std::string>;

/// Files and folders that this program has synchronised with the disk.
struct sync_log {
  void add(std::string path) {
    std::lock_guard guard(lock);
    paths.push_back(std::move(path));
  }
  bool has(const std::string& path) {
    std::lock_guard guard(lock);
    return std::find(paths.begin(), paths.end(), path) != paths.end();
  }

  std::mutex lock;
  names paths;
};

sync_log& synchronised() {
  static sync_log log;
  return log;
}

/// The sorted content of a folder.
names names_in(const std::string& folder) {
  names found;
  for (auto& x : fs::directory_iterator(folder))
    found.push_back(x.path().filename());
  std::sort(found.begin(), found.end());
  return found;
}

std::string contents_of(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

void write_file(const std::string& file, const std::string& bytes) {
  std::ofstream(file, std::ios::binary) << bytes;
}

/// The only member of a group, which has committed these commands.
void found_with(sqlite_disk& disk, std::vector<replicated::command> commands) {
  disk.found({7, 9}, {{7}, {}});
  disk_round round;
  for (auto& x : commands) {
    auto index = round.entries.size() + 1;
    replicated::request request{1, index, 0, "10.9.9.9", 5000, std::move(x)};
    round.entries.push_back({{1, index}, entry_kind::command, encode_request(request), {}});
  }
  round.commit = round.entries.size();
  disk.write(round);
}

/// Changes one random byte in the files of the folder. @returns its position
std::string damage(const std::string& folder, std::mt19937& rng) {
  std::vector<fs::path> files;
  std::uintmax_t total = 0;
  for (auto& x : fs::directory_iterator(folder)) {
    files.push_back(x.path());
    total += fs::file_size(x);
  }
  std::sort(files.begin(), files.end());
  auto at = std::uniform_int_distribution<std::uintmax_t>(0, total - 1)(rng);
  for (auto& file : files) {
    auto size = fs::file_size(file);
    if (at >= size) {
      at -= size;
      continue;
    }
    std::fstream bytes(file, std::ios::in | std::ios::out | std::ios::binary);
    bytes.seekg(static_cast<std::streamoff>(at));
    auto byte = static_cast<char>(bytes.get() ^ (1 + rng() % 255));
    bytes.seekp(static_cast<std::streamoff>(at));
    bytes.put(byte);
    return file.filename().string() + " at " + std::to_string(at);
  }
  return {};
}

} // namespace

/// Replaces the function of the C library in this program.
extern "C" int fsync(int file) {
  synchronised().add(fs::read_symlink("/proc/self/fd/" + std::to_string(file)));
  return static_cast<int>(syscall(SYS_fsync, file));
}

TEST_CASE("a new folder is empty, and everything that was written can be read") {
  temporary_folder folder;
  {
    sqlite_disk disk(folder.name);
    CHECK_FALSE(disk.load());
    fill(disk);
  }
  sqlite_disk disk(folder.name);
  auto found = disk.load();
  REQUIRE(found);
  CHECK(found->identity == store_identity{7, 9});
  CHECK(found->member.vote == vote_state{3, 7});
  CHECK(found->member.base == position{1, 12});
  CHECK(found->member.members == membership{{1, 2}, {}});
  CHECK(found->state == std::string(700'000, 's'));
  REQUIRE(found->member.entries.size() == 9);
  CHECK(found->member.entries[5] == command(1, 18));
  CHECK(found->member.entries[6] == command(3, 19));
  CHECK(found->member.entries.back() == command(3, 21));
}

TEST_CASE("a state from the leader replaces everything") {
  temporary_folder folder;
  {
    sqlite_disk disk(folder.name);
    fill(disk);
    disk_round round;
    round.state = state_of({5, 100}, "new");
    round.entries = {command(5, 101)};
    disk.write(round);
  }
  auto found = sqlite_disk(folder.name).load();
  REQUIRE(found);
  CHECK(found->member.base == position{5, 100});
  CHECK(found->state == "new");
  CHECK(found->member.entries == std::vector{command(5, 101)});
}

TEST_CASE("an incompletely written state is ignored") {
  temporary_folder folder;
  std::string before;
  {
    sqlite_disk disk(folder.name);
    fill(disk);
    before = text_of(*disk.load());
    disk.write_state_part(state_of({3, 20}, std::string(700'000, 't')), 0);
  }
  CHECK(loaded(folder.name) == before);
}

TEST_CASE("only one process can use a folder") {
  temporary_folder folder;
  sqlite_disk disk(folder.name);
  CHECK_THROWS_WITH_AS(sqlite_disk second(folder.name), doctest::Contains("another process"),
                       store_error);
}

TEST_CASE("a file of another program or a later version is refused and not changed") {
  temporary_folder folder;
  auto file = folder.name + "/store.db";
  std::ofstream(file) << std::string(10'000, 'x');
  CHECK_THROWS_AS(sqlite_disk disk(folder.name), store_error);
  CHECK(fs::file_size(file) == 10'000);
}

TEST_CASE("a changed byte is detected, unless it has no effect") {
  temporary_folder original, damaged;
  std::mt19937 rng(1);
  int refused = 0;
  for (bool stopped : {true, false}) {
    std::optional<sqlite_disk> disk(original.name);
    disk->load();
    if (stopped)
      fill(*disk, 10'000);
    else // like after a killed process
      disk->write(round_of({command(3, 22)}));
    auto whole = text_of(*disk->load());
    if (stopped)
      disk.reset();
    for (int i = 0; i < 1000; ++i) {
      damaged.copy_from(original.name);
      auto where = damage(damaged.name, rng);
      CAPTURE(where);
      std::string found;
      try {
        found = loaded(damaged.name);
      } catch (const store_error&) {
        ++refused;
        continue;
      }
      CHECK(found == whole);
    }
  }
  MESSAGE("refused: ", refused);
  CHECK(refused > 500);
}

TEST_CASE("a node that was only invited to a group has nothing to back up") {
  temporary_folder folder;
  sqlite_disk(folder.name).found({1, 2}, {});
  CHECK_THROWS_WITH_AS(back_up_store(fs::path(folder.name), folder.name + "/backup"),
                       doctest::Contains("has not received the data"), store_error);
}

TEST_CASE("a state or a command of a later version is reported, not ignored") {
  stored_contents x;
  CHECK_NOTHROW(check_contents(x));
  x.state = replicated_state().save();
  CHECK_NOTHROW(check_contents(x));
  auto later = x;
  later.state[0] = 99;
  CHECK_THROWS_WITH_AS(check_contents(later), doctest::Contains("version 99"), store_error);
  x.member.entries.push_back(command(1, 1));
  CHECK_THROWS_WITH_AS(check_contents(x), doctest::Contains("can't be read"), store_error);
}

TEST_CASE("a copy is complete even if the store is written at the same time") {
  temporary_folder folder, copied;
  sqlite_disk disk(folder.name);
  disk.load();
  fill(disk, 5'000'000);
  std::atomic<bool> done{false};
  std::string bytes;
  std::thread copier([&] {
    for (auto copy = disk.copy(); bytes.size() < copy->size();)
      bytes += copy->read();
    done = true;
  });
  std::uint64_t last = 21;
  while (!done)
    disk.write(round_of({command(3, ++last)}));
  copier.join();
  write_file(copied.name + "/store.db", bytes);
  auto found = sqlite_disk(copied.name).load();
  REQUIRE(found);
  CHECK(found->state == std::string(5'000'000, 's'));
  REQUIRE(found->member.entries.size() >= 9);
  CHECK(found->member.entries.size() <= last - 12);
  CHECK(names_in(folder.name) == names{"store.db", "store.db-wal", "store.db.mark"});
}

// --- the commands for a store ---

TEST_CASE("reading a store changes no file") {
  temporary_folder folder;
  {
    sqlite_disk disk(folder.name);
    disk.load();
    found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
  }
  fs::remove(folder.name + "/store.db.mark");
  auto before = contents_of(folder.name + "/store.db");
  std::ostringstream shown;
  CHECK(check_store(folder.name).summary.find(" 1 services") != std::string::npos);
  show_store(folder.name, shown);
  CHECK(names_in(folder.name) == names{"store.db"});
  CHECK(contents_of(folder.name + "/store.db") == before);

  temporary_folder empty;
  CHECK_THROWS_WITH_AS(check_store(empty.name), doctest::Contains("there is no store in"),
                       store_error);
  CHECK_THROWS_WITH_AS(check_store(empty.name + "/none"), doctest::Contains("there is no store in"),
                       store_error);
  CHECK(names_in(empty.name).empty());
}

TEST_CASE("`store check` names the term of the last entry, by which operators choose a node") {
  temporary_folder folder;
  sqlite_disk disk(folder.name);
  disk.load();
  found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
  disk_round election;
  election.vote = vote_state{5, 7};
  disk.write(election);
  CHECK(check_store(folder.name).summary.find("log 1 to 1 of term 1:") != std::string::npos);
}

TEST_CASE("`store show` prints everything that is stored, also of a store in use") {
  temporary_folder folder;
  sqlite_disk disk(folder.name);
  disk.load();
  replicated::service_name shop{"dev", "G", "shop"};
  service_metadata settings;
  settings.protect_threshold = 0.5;
  settings.clusters["east"].checker = {
    health_checker::kind::mysql, "", "", 200, "u", "hidden", "q"};
  instance one;
  one.ip = "10.0.0.1";
  one.port = 80;
  one.ephemeral = false;
  override_change offline{"10.0.0.1:80:DEFAULT", {1, false, {}}, override_change::kind::replace};
  found_with(disk, {replicated::put_namespace{{"dev", "Dev", "of developers"}, false},
                    replicated::create_service{shop, settings}, replicated::put_instance{shop, one},
                    replicated::put_overrides{shop, {offline}},
                    replicated::set_switch{"pushEnabled", "false"}});
  std::ostringstream shown;
  show_store(folder.name, shown);
  auto text = shown.str();
  CAPTURE(text);
  json_document json(text);
  auto root = json.root();
  CHECK(root["namespaces"].is_array());
  for (auto part :
       {R"({"namespace":"dev","namespaceShowName":"Dev","namespaceDesc":"of developers"})",
        R"({"namespaceId":"dev","groupName":"G","name":"shop","settings":{"ephemeral":false,)",
        R"("protectThreshold":0.5,)", R"({"name":"east","healthChecker":{"type":"MYSQL",)",
        R"("pwd":"******")", R"("instances":[{"ip":"10.0.0.1","port":80,)",
        R"("overrides":[{"instance":"10.0.0.1:80:DEFAULT","weight":1.0,"enabled":false,)",
        R"("setBy":"10.9.9.9","setAt":5000,)", R"("pushEnabled":false)"})
    CHECK_MESSAGE(text.find(part) != text.npos, part);
  CHECK(text.find("hidden") == text.npos);
}

TEST_CASE("a backup is complete and new, or doesn't exist") {
  temporary_folder folder, target;
  auto file = target.name + "/copy";
  auto back_up = [&] { back_up_store(folder.name, file); };
  {
    sqlite_disk disk(folder.name);
    disk.load();
    CHECK_THROWS_WITH_AS(back_up(), doctest::Contains("no node has written to it yet"),
                         store_error);
    CHECK(names_in(target.name).empty());
    found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
    back_up();
  }
  CHECK(names_in(target.name) == names{"copy"});
  CHECK(check_store(file).summary == check_store(folder.name).summary);
  CHECK_THROWS_WITH_AS(back_up(), doctest::Contains("already exists"), store_error);

  fs::remove(file);
  auto fetch = [&](const fs::path& to) { write_file(to.string(), "half of an answer"); };
  CHECK_THROWS_WITH_AS(back_up_store(fetch, "the node", file),
                       doctest::Contains("the node can't be used: "), store_error);
  CHECK(names_in(target.name).empty());
}

TEST_CASE("a failed restore leaves no store behind") {
  temporary_folder folder;
  auto path = [&](const char* name) { return folder.name + '/' + name; };
  {
    fs::create_directory(path("old"));
    sqlite_disk disk(path("old"));
    disk.load();
    found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
  }
  back_up_store(path("old"), path("copy"));
  fs::create_directory(path("empty"));
  for (auto target : {"empty", "new/folder"}) {
    restore_store(path("copy"), path(target), {1, 2}, false);
    CHECK(names_in(path(target)) == names{"store.db", "store.db.mark"});
  }
  CHECK_THROWS_AS(restore_store(path("copy"), path("empty"), {1, 2}, false), store_error);
  restore_store(path("copy"), path("empty"), {1, 2}, true);
  CHECK(names_in(path("empty")) == names{"store.db", "store.db.mark", "store.replaced-1"});
  CHECK(check_store(path("empty/store.replaced-1")).summary == check_store(path("empty")).summary);

  write_file(path("nothing"), "");
  CHECK_THROWS_WITH_AS(restore_store(path("nothing"), path("other/folder"), {1, 2}, false),
                       doctest::Contains("is empty, not a copy of a store"), store_error);
  CHECK_FALSE(fs::exists(path("other")));
}

TEST_CASE("a restore fails the scheduled drafts, and no others") {
  using stage = config_draft::stage;
  std::vector<replicated::command> commands;
  replicated_state state;
  auto review = [&](reviews::change x) {
    commands.emplace_back(replicated::change_review{std::move(x)});
    auto number = commands.size();
    REQUIRE(state.apply({1, number, 0, "10.9.9.9", 5000, commands.back()}, number).done.ok());
  };
  review(reviews::put_policy{"prod", {}});
  for (std::int64_t publish_ms : {6'000, 7'000, 7'001, 0}) {
    configs::publish x;
    x.key = {"prod", "G", "at-" + std::to_string(publish_ms)};
    x.content = "rejected after the backup";
    review(reviews::submit{x, "ann", "why", 0, {10, 1'000}});
    if (auto id = state.reviews().last_id; publish_ms != 0)
      review(reviews::approve{id, "bob", state.reviews().drafts.at(id)->digest, publish_ms});
  }
  temporary_folder folder, target;
  {
    sqlite_disk disk(folder.name);
    disk.load();
    found_with(disk, commands);
  }
  back_up_store(folder.name, target.path / "copy");
  restore_store(target.path / "copy", target.path / "data", {11, 12}, false, if_incomplete::refuse,
                wall_time(milliseconds(7'000)));
  auto restored = replicated_state::load(sqlite_disk(target.name + "/data").load()->state);
  std::vector<stage> stages;
  for (std::uint64_t id = 1; id <= 4; ++id)
    stages.push_back(restored.reviews().drafts.at(id)->at);
  CHECK((stages == std::vector{stage::failed, stage::failed, stage::failed, stage::pending}));
  CHECK(restored.configs().entries.empty());
}

TEST_CASE("files that root restores belong to the owner of the folder") {
  if (geteuid() != 0)
    return test::not_judged("the owner of restored files: needs root");
  constexpr uid_t owner = 12'345;
  temporary_folder folder;
  auto data = folder.name + "/data", copy = folder.name + "/copy";
  {
    fs::create_directory(data);
    sqlite_disk disk(data);
    disk.load();
    found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
  }
  back_up_store(data, copy);
  for (auto& path : {data, data + "/store.db", data + "/store.db.mark"})
    REQUIRE(chown(path.c_str(), owner, owner) == 0);
  REQUIRE(chmod(data.c_str(), 0750) == 0);
  restore_store(copy, data, {1, 2}, true);
  for (auto name :
       {"", "/store.db", "/store.db.mark", "/store.replaced-1", "/store.replaced-1/store.db"}) {
    CAPTURE(name);
    struct stat found{};
    REQUIRE(stat((data + name).c_str(), &found) == 0);
    CHECK(found.st_uid == owner);
    CHECK(found.st_gid == owner);
  }
  CHECK(static_cast<unsigned>(fs::status(data).permissions()) == 0750);
}

TEST_CASE("a store of another user is refused with the name of its owner") {
  if (geteuid() != 0)
    return test::not_judged("a store of another user: needs root");
  constexpr uid_t other = 12'345;
  temporary_folder folder;
  {
    sqlite_disk disk(folder.name);
  }
  auto error = [&] {
    REQUIRE(seteuid(other) == 0);
    std::string text;
    try {
      sqlite_disk disk(folder.name);
    } catch (const store_error& failed) {
      text = failed.what();
    }
    REQUIRE(seteuid(0) == 0);
    return text;
  };
  constexpr auto reason = " can't be used: it belongs to root, not to user 12345";
  CHECK(error() == folder.name + reason);
  REQUIRE(chown(folder.name.c_str(), other, other) == 0);
  REQUIRE(chmod((folder.name + "/store.db").c_str(), 0600) == 0);
  CHECK(error() == folder.name + "/store.db" + reason);
}

TEST_CASE("backup and restore return when their files are on the disk") {
  temporary_folder folder;
  auto data = folder.name + "/new/data";
  create_folders(data);
  CHECK(synchronised().has(folder.name)); // the parent folder has a new entry
  CHECK(synchronised().has(folder.name + "/new"));
  {
    sqlite_disk disk(data);
    disk.load();
    found_with(disk, {replicated::create_service{{"public", "G", "s"}, {}}});
  }
  fs::create_directory(folder.name + "/copies");
  back_up_store(data, folder.name + "/copies/copy");
  CHECK(synchronised().has(folder.name + "/copies"));
  auto is_copy = [&](const std::string& x) {
    return x.starts_with(folder.name + "/copies/copy.") && x.ends_with("/copy");
  };
  auto& paths = synchronised().paths;
  CHECK(std::any_of(paths.begin(), paths.end(), is_copy));
  fs::create_directory(folder.name + "/restored");
  restore_store(folder.name + "/copies/copy", folder.name + "/restored", {1, 2}, false);
  CHECK(synchronised().has(folder.name + "/restored"));
}

TEST_SUITE_END();
