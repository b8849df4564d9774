#include "actors/access/audit_log.hpp"

#include "actors/access/audit_search.hpp"
#include "actors/access/audit_text.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/load_config.hpp"
#include "tests/kit/times.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>

TEST_SUITE_BEGIN("audit log");

using namespace nacre;
using namespace nacre::test;

namespace {

/// An audit log in an empty folder, at a time that the test sets.
struct fixture : in_folder {
  std::int64_t now_ms = 1'000'000;
  node_clock clock{{[this] { return wall_at(now_ms); }, [this] { return at(now_ms); }}};
  std::unique_ptr<audit_log> log;

  explicit fixture(audit_options opts = {})
    : log(std::make_unique<audit_log>(folder, opts, clock)) {}

  void add(std::string_view user, std::string_view action, audit_result result = audit_result::ok,
           std::string_view why = {}) {
    auto none = [](std::string_view) -> std::optional<std::string> { return std::nullopt; };
    log->add(audit_text({.user = user, .address = "10.0.0.1"}, action, none), result, why);
  }

  std::string search(const audit_search& wanted = {}) {
    log->flush();
    return search_audit(log->files(), wanted, log->files_of_refusals());
  }

  /// The actions of the entries that were found, the newest first.
  std::string actions(const audit_search& wanted = {}) {
    auto text = search(wanted);
    std::string result;
    json_document document(text);
    for (auto& x : document.root()["entries"].elements())
      result.append(x["action"].string().value_or("?")).append(" ");
    return result;
  }

  static std::string text_of(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), {}};
  }
};

} // namespace

TEST_CASE("an entry shows who called, the parameters without secrets, and the result") {
  fixture x;
  const std::map<std::string_view, std::string> given = {
    {"serviceName", "shop \"{}\" %v\n"},
    {"password", "secret-1"},
    {"accessToken", "secret-2"},
    {"metadata", "key=secret-3"},
    {"instances",
     R"([{"ip":"10.0.0.2","port":80,"metadata":{"k":"secret-4"}},{"ip":"b","port":"1"}])"},
    {"weight", std::string(300, '7')}};
  auto find = [&](std::string_view name) {
    auto i = given.find(name);
    return i == given.end() ? std::nullopt : std::optional(i->second);
  };
  audited_caller who{.user = "alice", .address = "10.0.0.1", .forwarded_for = "10.9.9.9"};
  x.log->add(audit_text(who, "PUT /x", find), audit_result::failed, "no leader");
  x.log->flush();
  CHECK(x.text_of("audit.log")
        == R"({"at":1000000,"user":"alice","address":"10.0.0.1","forwardedFor":"10.9.9.9",)"
           R"("action":"PUT /x","parameters":{"serviceName":"shop \"{}\" %v\n","weight":")"
             + std::string(256, '7')
             + R"(…","instances":"10.0.0.2:80,b:1"},"result":"failed","why":"no leader"})" + "\n");
}

TEST_CASE("a repeated refusal adds one entry, until it has paused for an hour") {
  fixture x;
  for (int i = 0; i < 10'000; ++i, x.now_ms += 3'000)
    x.add("", "POST /a", audit_result::refused, "no login");
  x.add("", "POST /a", audit_result::refused, "token expired!");
  x.add("", "POST /b", audit_result::refused, "no login");
  x.add("", "POST /c");
  x.add("", "POST /c");
  CHECK(x.actions() == "POST /c POST /c POST /b POST /a POST /a ");
  x.now_ms += 3'600'000;
  x.add("", "POST /a", audit_result::refused, "no login");
  CHECK(x.actions({.limit = 2}) == "POST /a POST /c ");
}

TEST_CASE("searches combine their filters, and can continue where they stopped") {
  fixture x;
  x.add("alice", "PUT /a");
  x.add("bob", "PUT /b");
  x.now_ms += 1'000;
  x.add("alice", "DELETE /b", audit_result::failed);
  x.add("alice", "DELETE /c");
  CHECK(x.actions() == "DELETE /c DELETE /b PUT /b PUT /a ");
  CHECK(x.actions({.user = "alice", .action = "/b"}) == "DELETE /b ");
  CHECK(x.actions({.action = "DELETE", .result = "ok"}) == "DELETE /c ");
  CHECK(x.actions({.address = "10.0.0.1", .from_ms = 1'001'000}) == "DELETE /c DELETE /b ");
  CHECK(x.actions({.address = "10.0.0"}) == "");
  CHECK(x.actions({.to_ms = 1'000'000}) == "PUT /a ");
  // Entries of the same millisecond get different times.
  std::string found;
  audit_search next{.limit = 1};
  for (int i = 0; i < 4; ++i) {
    found += x.actions(next);
    auto text = x.search(next);
    json_document document(text);
    next.to_ms = static_cast<std::int64_t>(document.root()["continueTo"].number().value_or(0));
  }
  CHECK(found == "DELETE /c DELETE /b PUT /b PUT /a ");
  CHECK(next.to_ms == 0);
}

TEST_CASE("a search finds texts that the file has in another form") {
  fixture x;
  auto instance = [](std::string_view name) -> std::optional<std::string> {
    return name == "ip" ? "10.0.0.2" : name == "port" ? "8080" : std::optional<std::string>();
  };
  x.log->add(audit_text({.address = "10.0.0.1"}, "PUT /a", instance), audit_result::ok, {});
  x.add("", "PUT /b", audit_result::failed, "The \"Shop\"\tC:\\data 研发");
  auto found = [&](std::vector<std::string> texts) {
    audit_search wanted;
    wanted.texts = std::move(texts);
    return x.actions(wanted);
  };
  CHECK(found({"10.0.0.2:8080"}) == "PUT /a ");
  for (const auto* text : {"the \"shop", "\"\t", "\\data", "a 研发", "put /B"})
    CHECK_MESSAGE(found({"nowhere", text}) == "PUT /b ", text);
  CHECK(found({"10.0.0.2:80800", "action"}).empty());
}

TEST_CASE("full files are replaced, and searches read all that are left") {
  fixture x({.file_bytes_max = 4'096, .files_max = 3});
  constexpr int count = 1'000;
  for (int i = 0; i < count; ++i) {
    x.add("", "PUT /" + std::to_string(i));
    x.log->flush();
  }
  std::size_t files = 0;
  for (auto& file : std::filesystem::directory_iterator(x.folder)) {
    CHECK(file.file_size() <= 4'096);
    ++files;
  }
  CHECK(files == 3);
  auto found = x.actions({.limit = count});
  CHECK(found.starts_with("PUT /999 PUT /998 "));
  auto kept = std::count(found.begin(), found.end(), '/');
  CHECK(kept > 2 * 4'096 / 100);
  CHECK(found.ends_with("PUT /" + std::to_string(count - kept) + ' '));
}

TEST_CASE("lines longer than a block are read completely") {
  fixture x;
  auto action = std::string(200'000, 'a');
  x.add("", action);
  x.add("", "b");
  CHECK(x.actions() == "b " + action + ' ');
}

TEST_CASE("an entry that was cut off does not damage the next one") {
  fixture x;
  x.write("audit.log", R"({"at":5,"action":"a"})"
                       "\n"
                       R"({"at":6,"act)");
  x.add("", "b");
  CHECK(x.actions() == "b a ");
}

TEST_CASE("if the file can't be written, entries are lost until it can") {
  captured_log lines;
  fixture x;
  std::filesystem::create_directory("audit.log");
  x.add("", "a");
  x.add("", "b");
  CHECK(x.actions() == "");
  CHECK(lines.count("error audit-log-fails ") == 1);
  std::filesystem::remove("audit.log");
  x.add("", "c");
  CHECK(x.actions() == "c ");
  CHECK(lines.count("info audit-log-works ") == 1);
}

TEST_CASE("entries from before a restart are kept") {
  fixture x;
  x.add("", "a");
  x.log = std::make_unique<audit_log>(x.folder, audit_options(), x.clock);
  x.add("", "b");
  CHECK(x.actions() == "b a ");
}

TEST_SUITE_END();

TEST_CASE("refusals displace no change, and searches find both in order") {
  audit_options opts;
  opts.file_bytes_max = 4'096;
  opts.files_max = 2;
  fixture f(opts);
  f.add("alice", "first");
  for (int i = 0; i < 300; ++i)
    f.add("", "refused-" + std::to_string(i), audit_result::refused);
  f.add("alice", "second");
  f.add("", "last", audit_result::refused);
  CHECK(f.actions({.result = "ok"}) == "second first ");
  CHECK(f.actions({.limit = 3}) == "last second refused-299 ");
  CHECK(f.text_of(f.folder / "audit.log").find("refused-0") != std::string::npos);
}

TEST_CASE("many long parameters are all shortened, so that none hides another") {
  auto find = [](std::string_view name) -> std::optional<std::string> {
    return name == "role" ? "ROLE_ADMIN" : std::string(256, '\1');
  };
  auto text = audit_text({.address = "10.0.0.1"}, "POST /", find);
  CHECK(text.size() < 6'000);
  CHECK(text.find(R"("role":"ROLE_ADMIN")") != text.npos);
}
