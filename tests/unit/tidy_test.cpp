#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/version.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/phrases.hpp"
#include "tests/kit/repository.hpp"

TEST_SUITE_BEGIN("tidy");

// Checks rules of the architecture that no linter knows. It reads the sources as text.

namespace {

namespace fs = std::filesystem;
using names = std::set<std::string>;
using findings = std::vector<std::string>;

/// Each folder may include itself, the folders next to its name, and all that those may include.
/// These have to be above it in this list. A folder without a line belongs to its parent.
const std::vector<std::pair<std::string, names>> layers = {
  {"containers", {}},
  {"config", {}},
  {"protocol", {"config", "containers"}},
  {"logging", {"protocol"}},
  {"raft", {"protocol"}},
  {"import", {"protocol"}},
  {"actors/runtime", {"logging"}},
  {"actors/base", {"actors/runtime"}},
  {"actors/tables", {"actors/base"}},
  {"actors/messages", {"actors/tables"}},
  {"actors", {"actors/messages"}},
  {"actors/cluster", {"actors"}},
  {"actors/surveys", {"actors/cluster"}},
  {"actors/distro", {"actors/surveys"}},
  {"actors/push", {"actors/cluster"}},
  {"actors/health", {"actors/surveys"}},
  {"actors/naming", {"actors/cluster"}},
  {"actors/store", {"actors/cluster", "raft"}},
  {"actors/connections", {"actors/naming", "actors/store"}},
  {"actors/changes", {"actors/naming"}},
  {"actors/access", {"actors/cluster"}},
  {"actors/review", {"actors/access"}},
  {"actors/configs", {"actors/store"}},
  {"actors/import", {"actors/changes", "actors/configs"}},
  {"actors/ai", {"actors/configs"}},
  {"actors/bridge", {"actors/ai", "actors/connections", "actors/health"}},
  {"actors/xds", {"actors/cluster"}},
  {"actors/sites", {"actors/configs", "actors/naming", "actors/surveys"}},
  {"actors/node",
   {"actors/access", "actors/bridge", "actors/changes", "actors/distro", "actors/health",
    "actors/push", "actors/review", "actors/sites", "actors/store", "actors/xds"}},
  {"net/gzip.hpp", {"protocol"}},
  {"net/http2", {"net/gzip.hpp"}},
  {"net/tls/tls_stream.hpp", {}},
  {"net", {"logging", "net/http2", "net/tls/tls_stream.hpp"}},
  {"http/server", {"actors/access", "actors/surveys", "net"}},
  {"http/metrics", {"http/server"}},
  {"http/openapi", {"http/server"}},
  {"http/status", {"http/metrics", "import"}},
  {"http/api",
   {"http/openapi", "http/status", "actors/ai", "actors/connections", "actors/import",
    "actors/review", "actors/sites"}},
  {"http/api/bridge", {"http/api"}},
  {"http/api/cluster", {"http/api"}},
  {"http/api/sites", {"http/api"}},
  {"http/api/naming", {"http/api/sites"}},
  {"http/api/access", {"http/api"}},
  {"http/api/configs", {"http/api"}},
  {"http/api/ai", {"http/api/configs"}},
  {"http/api/inspect", {"http/api/configs", "http/api/naming"}},
  {"http", {"http/api"}},
  {"grpc", {"net"}},
  {"grpc/sdk", {"grpc", "actors/access", "actors/ai", "actors/configs", "actors/connections"}},
  {"grpc/link", {"grpc", "actors/cluster"}},
  {"grpc/xds", {"grpc", "actors/access", "actors/xds"}},
  {"dns", {"actors/cluster", "net"}},
  {"outbound/probe", {"actors/base", "net"}},
  {"outbound/nacos", {"actors/base", "net"}},
  {"outbound/identity", {"actors/base", "net"}},
  {"outbound/sites", {"actors/base", "net"}},
  {"cli", {"import", "net"}},
  {"tests/kit/hook", {}}, // only in nacre_test_node
  {"app",
   {"actors/node", "http", "grpc/sdk", "grpc/link", "grpc/xds", "dns", "outbound/probe",
    "outbound/nacos", "outbound/identity", "outbound/sites", "cli", "tests/kit/hook"}},
};

/// Only these files and folders may contain this code.
const std::vector<std::pair<std::string, names>> restricted = {
  // Libraries
  {"#include <CLI/", {"config", "cli"}},
  {"#include <simdjson.h", {"protocol"}},
  {"#include <rapidjson/", {"protocol"}},
  {"#include <cereal/", {"protocol"}},
  {"#include <zlib.h", {"protocol", "actors", "net"}},
  {"#include <sqlite3.h", {"actors"}},
  {"#include <caf/", {"actors", "http", "grpc", "app"}},
  {"#include <caf/detail/", {"actors/runtime"}},
  {"caf::detail", {"actors/runtime"}},
  {"mailbox()", {"actors/runtime"}},
  {"#include <spdlog/", {"logging"}},
  {"#include <boost/asio", {"net", "http", "grpc", "dns", "outbound"}},
  {"#include <boost/beast", {"net", "http"}},
  {"#include <nghttp2/", {"net"}},
  {"#include <openssl/", {"protocol/access", "net", "grpc", "cli/read_password.cpp"}},
  {"#include <crypt.h", {"protocol/access"}},
  {"#include <google/", {"grpc"}},
  {"#include <grpcpp/", {}},
  {"#include <sodium.h", {"protocol/access"}},
  {"#include <ldap.h", {"outbound/identity"}},
  {"#include <zip.h", {"import"}},
  {"#include <yaml.h", {"protocol/syntax"}},
  {"#include <expat.h", {"protocol/syntax"}},
  {"#include <yaml-cpp/", {"import", "http/openapi"}},
  {"#include <prometheus/", {"http/metrics"}},
  // Threads
  {"#include <thread>",
   {"actors/runtime", "net", "http", "grpc", "dns", "outbound/probe", "outbound/identity",
    "outbound/sites", "cli/progress.cpp"}},
  {"#include <mutex>",
   {"containers", "protocol/log_limiter.hpp", "logging", "actors", "net", "http", "grpc",
    "outbound/probe", "outbound/sites"}},
  {"#include <atomic>",
   {"containers", "protocol/port_counters.hpp", "logging", "actors", "net", "http", "grpc", "dns",
    "outbound/probe", "app"}},
  // Clocks: all other code uses the clock of its node, so that tests can use virtual time.
  {"_clock::now()",
   {"actors/runtime/clocks.hpp", "logging", "net", "http", "grpc", "outbound/probe",
    "outbound/nacos", "cli", "app"}},
  {"steady_now()", {"actors/runtime", "http/server", "grpc/link"}},
  {"wall_now()", {"actors/runtime", "http/server", "grpc/link"}},
  // While they stop, and while commands wait.
  {"sleep_for(", {"net/grpc_port.cpp", "http/server/server.cpp", "cli/progress.cpp"}},
  {"sleep_until(", {}},
  {"sleep(", {}},
};

/// What the C++ client shares with the node. Everything else needs libraries that a client should
/// not need.
const names shared_with_client = {"net/gzip.hpp", "net/http2", "net/tls/tls_stream.hpp",
                                  "protocol/text", "protocol/time.hpp"};

/// All that `actors/runtime` may include besides itself. None of it is about Nacos.
const names below_runtime = {"config/thread_name.hpp", "config/visible_text.hpp",
                             "logging/logs.hpp", "protocol/text", "protocol/time.hpp"};

struct source {
  /// Relative to the repository: `actors/tables/lease.hpp`.
  std::string path;
  std::string text;
  /// The text without comments.
  std::string code;
};

source make_source(std::string path, std::string text) {
  static const std::regex comment("//[^\n]*");
  auto code = std::regex_replace(text, comment, "");
  return {std::move(path), std::move(text), std::move(code)};
}

std::string text_of(const char* path) {
  std::ifstream in(nacre::test::repository() / path);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::vector<source> read_sources(const names& folders) {
  std::vector<source> found;
  const fs::path root = nacre::test::repository();
  for (auto& folder : folders)
    for (auto& file : fs::recursive_directory_iterator(root / folder))
      if (auto kind = file.path().extension(); kind == ".cpp" || kind == ".hpp") {
        std::ifstream in(file.path());
        found.push_back(make_source(fs::relative(file.path(), root).string(),
                                    {std::istreambuf_iterator<char>(in), {}}));
      }
  return found;
}

/// The C++ files of all folders in `layers`, except for tests.
const std::vector<source>& sources() {
  static const auto all = [] {
    names folders;
    for (auto& [folder, below] : layers)
      folders.insert(folder.substr(0, folder.find('/')));
    folders.erase("tests");
    return read_sources(folders);
  }();
  return all;
}

std::string parent_of(const std::string& path) {
  auto end = path.rfind('/');
  return end == path.npos ? "" : path.substr(0, end);
}

/// The first folder with a line in `layers`, from `path` upwards. Empty if there is none.
std::string layer_of(std::string path) {
  auto is_listed = [&] {
    return std::any_of(layers.begin(), layers.end(), [&](auto& x) { return x.first == path; });
  };
  while (!path.empty() && !is_listed())
    path = parent_of(path);
  return path;
}

/// What each layer may include, directly or not.
const std::map<std::string, names>& allowed_includes() {
  static const auto all = [] {
    std::map<std::string, names> result;
    for (auto& [folder, below] : layers) {
      names allowed = {folder};
      for (auto& x : below)
        allowed.insert(result.at(x).begin(), result.at(x).end());
      result[folder] = std::move(allowed);
    }
    return result;
  }();
  return all;
}

std::vector<std::smatch> matches(const std::string& text, const std::string& pattern) {
  std::regex regex(pattern);
  return {std::sregex_iterator(text.begin(), text.end(), regex), {}};
}

findings wrong_includes(const source& x) {
  findings found;
  auto layer = layer_of(x.path);
  if (layer.empty())
    return {"has no layer"};
  for (auto& include : matches(x.code, "#include \"([^\"]+)\""))
    if (!allowed_includes().at(layer).count(layer_of(include[1])))
      found.push_back(layer + " may not include " + include.str(1));
  return found;
}

bool is_inside(const std::string& path, const names& places) {
  return std::any_of(places.begin(), places.end(),
                     [&](auto& place) { return path == place || path.starts_with(place + "/"); });
}

findings ties_of_runtime(const source& x) {
  findings found;
  for (auto& include : matches(x.code, "#include \"([^\"]+)\""))
    if (!is_inside(include[1].str(), {"actors/runtime"})
        && !is_inside(include[1].str(), below_runtime))
      found.push_back("may not include " + include.str(1));
  if (!matches(x.text, "[Nn]acos").empty())
    found.emplace_back("may not mention Nacos");
  return found;
}

/// For files of `outbound/nacos/`, which include the client's headers like those of a library.
findings private_client_includes(const source& x) {
  const names shared = {"messages", "nacos1", "session", "core/link.hpp", "core/alive.hpp"};
  findings found;
  for (auto& include : matches(x.code, "#include <((api|core|files|io|testing)/[^>]+)>"))
    if (!is_inside(include[1].str(), shared))
      found.push_back("may not include " + include[1].str());
  return found;
}

/// For files of the C++ client. They include their own files without `client/src/`.
findings unshared_includes(const source& x) {
  findings found;
  // A session is also used without the client, so it knows no other part of it.
  const names own = {"session", "core/link.hpp"},
              results = {"nacre/result.hpp", "nacre/options.hpp"};
  bool is_session = x.path.starts_with("client/src/session/");
  for (auto& include : matches(x.code, "#include [<\"]([^>\"]+)[>\"]")) {
    std::string path = include[1];
    bool is_public = path.starts_with("nacre/"), is_of_node = !layer_of(path).empty();
    bool is_library = include.str().ends_with('>') && !is_public;
    if (is_library || is_inside(path, shared_with_client))
      continue;
    if (is_of_node || (is_session && !is_inside(path, is_public ? results : own)))
      found.push_back("may not include " + path);
  }
  return found;
}

findings misplaced_code(const source& x) {
  findings found;
  for (auto& [code, places] : restricted) {
    if (!is_inside(x.path, places) && x.code.find(code) != std::string::npos)
      found.push_back("may not contain " + code);
  }
  return found;
}

/// Before C++23, `for (auto& x : f()->items)` destroys the pointer that `f` returns before the loop
/// starts, and maybe the items with it.
findings loops_over_destroyed(const source& x) {
  findings found;
  const std::string arguments = R"(\((?:[^()]|\([^()]*\))*\))";
  for (auto& loop : matches(x.code, R"(for \([^;()]* :\s(?:[^;()]|)" + arguments + R"()*?\w)"
                                      + arguments + "->"))
    found.push_back("the loop may outlive its items: " + loop.str());
  return found;
}

findings messages_without_description(const source& x) {
  findings found;
  if (x.path.starts_with("actors/messages/"))
    for (auto& message : matches(x.text, R"(\n(?!//)[^\n]*\nstruct (\w+)[^;\n]*\n)"))
      found.push_back("no description of " + message.str(1));
  return found;
}

struct log_event {
  std::string subject;
  /// A method of spdlog's logger. `log` if the level depends on the object, and in the
  /// documentation all levels of a row.
  std::string level;
  /// `{}` stands for any word.
  std::string name;
};

/// The events in the sources, from calls such as `logs::store.info("store-leader {}", …)`.
std::vector<log_event> logged_events() {
  std::vector<log_event> found;
  for (auto& x : sources()) {
    const std::string call = R"(logs::(\w+)\.(info|warn|error|debug|log)\()";
    auto events = matches(x.code, call + R"((?:[^;"]*,)?\s*"([^ :"]+))");
    CHECK_MESSAGE(events.size() == matches(x.code, call).size(),
                  x.path << ": an event does not start with its name");
    for (auto& event : events)
      found.push_back({event[1], event[2], event[3]});
  }
  return found;
}

/// The events in docs/reference/log-events.md. Each subject is a heading, followed by a table.
std::vector<log_event> explained_events() {
  std::vector<log_event> found;
  std::ifstream in(nacre::test::repository() / "docs/reference/log-events.md");
  std::string subject;
  for (std::string line; std::getline(in, line);) {
    if (line.starts_with("## "))
      subject = line.substr(3);
    for (auto& row : matches(line, R"(^\| (`[a-zA-Z-]+`(?:, `[a-zA-Z-]+`)*) \| ([a-z, ]+) \|)")) {
      std::string names_in_row = row[1];
      for (auto& name : matches(names_in_row, "[a-zA-Z-]+"))
        if (!subject.empty())
          found.push_back({subject, row[2], name[0]});
    }
  }
  return found;
}

bool explains(const log_event& documented, const log_event& logged) {
  auto name = std::regex_replace(logged.name, std::regex(R"(\{\})"), "[a-zA-Z]+");
  return documented.subject == logged.subject && std::regex_match(documented.name, std::regex(name))
         && (logged.level == "log" || documented.level.find(logged.level) != std::string::npos);
}

/// The problems in `http/status/`, such as `error disk-full`. A variable severity counts as error.
names reported_problems() {
  names found;
  for (auto& x : read_sources({"http/status"})) {
    for (auto& call : matches(x.code, R"re(\b(error|warning)\(\s*"([a-z-]+)")re"))
      found.insert(call.str(1) + ' ' + call.str(2));
    for (auto& row : matches(x.code, R"re("([a-z-]+)",\s+(true|false|\S*is_\w+),)re"))
      found.insert((row[2] == "false" ? "warning " : "error ") + row.str(1));
  }
  return found;
}

/// The same from the tables of docs/reference/problems.md. Only rows with a meaning and a remedy
/// count.
names explained_problems() {
  names found;
  std::ifstream in(nacre::test::repository() / "docs/reference/problems.md");
  std::string severity;
  for (std::string line; std::getline(in, line);) {
    if (line.empty())
      severity.clear();
    else if (line.ends_with(" | meaning | remedy |"))
      severity = line.substr(2, line.find(" |") - 2);
    else if (!severity.empty())
      for (auto& row : matches(line, R"(^\| `([a-z-]+)` \| [^|]+ \| [^|]+ \|$)"))
        found.insert(severity + ' ' + row.str(1));
  }
  return found;
}

void check_sources(findings (*rule)(const source&), const std::vector<source>& all = sources()) {
  std::string found;
  for (auto& x : all)
    for (auto& finding : rule(x))
      found += "\n  " + x.path + ": " + finding;
  CHECK_MESSAGE(found.empty(), found);
}

std::size_t count(findings (*rule)(const source&), const char* path, const char* text) {
  return rule(make_source(path, text)).size();
}

} // namespace

TEST_CASE("folders include only folders below them") {
  CHECK(sources().size() > 300);
  check_sources(wrong_includes);
  CHECK(count(wrong_includes, "actors/push/a.cpp", "#include \"protocol/text/b.hpp\"") == 0);
  CHECK(count(wrong_includes, "actors/push/a.cpp", "#include \"actors/store/b.hpp\"") == 1);
  CHECK(count(wrong_includes, "http/api/a.cpp", "#include \"tests/b.hpp\"") == 1);
  CHECK(count(wrong_includes, "http/api/a.cpp", "#include \"http/api/naming/b.hpp\"") == 1);
  CHECK(count(wrong_includes, "actors/store/a.cpp", "#include \"actors/distro/b.hpp\"") == 1);
}

TEST_CASE("the runtime of actors knows nothing of Nacos") {
  check_sources(ties_of_runtime, read_sources({"actors/runtime"}));
  CHECK(count(ties_of_runtime, "actors/runtime/a.hpp", "#include \"protocol/text/b.hpp\"") == 0);
  CHECK(count(ties_of_runtime, "actors/runtime/a.hpp", "#include \"config/options.hpp\"") == 1);
}

TEST_CASE("the C++ client shares only code that needs few libraries") {
  check_sources(unshared_includes, read_sources({"client/src"}));
  CHECK(count(unshared_includes, "client/src/io/a.cpp", "#include \"net/http2/b.hpp\"") == 0);
  CHECK(count(unshared_includes, "client/src/io/a.cpp", "#include \"core/link.hpp\"") == 0);
  CHECK(count(unshared_includes, "client/src/io/a.cpp", "#include \"net/resolve.hpp\"") == 1);
  CHECK(count(unshared_includes, "client/src/session/a.cpp", "#include <nacre/result.hpp>") == 0);
  CHECK(count(unshared_includes, "client/src/session/a.cpp", "#include <nacre/client.hpp>") == 1);
  CHECK(count(unshared_includes, "client/src/session/a.cpp", "#include \"io/b.hpp\"") == 1);
}

TEST_CASE("bridges include only the shared parts of the client") {
  check_sources(private_client_includes, read_sources({"outbound/nacos"}));
  CHECK(count(private_client_includes, "outbound/nacos/a.cpp", "#include <core/link.hpp>") == 0);
  CHECK(count(private_client_includes, "outbound/nacos/a.cpp", "#include <core/line.hpp>") == 1);
}

TEST_CASE("libraries, threads and clocks are used only where they belong") {
  check_sources(misplaced_code);
  CHECK(count(misplaced_code, "net/a.cpp", "#include <caf/all.hpp>") == 1);
  CHECK(count(misplaced_code, "actors/naming/a.cpp", "auto x = steady_clock::now();") == 1);
  CHECK(count(misplaced_code, "actors/naming/a.cpp", "// steady_clock::now()") == 0);
}

TEST_CASE("no loop uses items that only a temporary pointer keeps alive") {
  check_sources(loops_over_destroyed);
  CHECK(count(loops_over_destroyed, "a", "for (auto& x : view()->members())") == 1);
  CHECK(count(loops_over_destroyed, "a", "for (auto& x :\n     a.view(1, (2))->all) {") == 1);
  CHECK(count(loops_over_destroyed, "a", "for (auto& x : (*view)->members())") == 0);
  CHECK(count(loops_over_destroyed, "a", "for (auto& x : all)\n  x()->f();") == 0);
}

TEST_CASE("every message has a description") {
  check_sources(messages_without_description);
  CHECK(count(messages_without_description, "actors/messages/a.hpp", "\n\nstruct a {\n") == 1);
  CHECK(count(messages_without_description, "actors/messages/a.hpp", "\n/// A.\nstruct a {\n")
        == 0);
}

TEST_CASE("the files for Kubernetes name this version") {
  auto chart = text_of("deploy/helm/nacre/Chart.yaml");
  CHECK(chart.find("\nversion: " NACRE_VERSION "\n") != chart.npos);
  CHECK(chart.find("\nappVersion: " NACRE_VERSION "\n") != chart.npos);
  CHECK(text_of("deploy/kubernetes/nacre.yaml").find("image: nacre:" NACRE_VERSION " ")
        != std::string::npos);
}

TEST_CASE("docs/reference/log-events.md has all log events with their levels, and no others") {
  auto logged = logged_events();
  auto explained = explained_events();
  CHECK(logged.size() > 80);
  for (auto& x : logged)
    CHECK_MESSAGE(
      std::any_of(explained.begin(), explained.end(), [&](auto& row) { return explains(row, x); }),
      x.subject << ": " << x.level << " " << x.name << " is not explained");
  for (auto& x : explained)
    CHECK_MESSAGE(
      std::any_of(logged.begin(), logged.end(), [&](auto& event) { return explains(x, event); }),
      x.subject << ": " << x.name << " does not exist");
}

TEST_CASE("docs/reference/problems.md has all problems with their remedies, and no others") {
  auto reported = reported_problems();
  auto explained = explained_problems();
  CHECK(reported.size() > 50);
  for (auto& x : reported)
    CHECK_MESSAGE(explained.contains(x), x << " is not explained");
  for (auto& x : explained)
    CHECK_MESSAGE(reported.contains(x), x << " does not exist");
}

TEST_CASE("the console looks for phrases that the node writes") {
  using namespace nacre::phrases;
  const std::map<std::string, names> written = {
    {"noLogin", {no_login}},   {"noPermission", {no_permission}},
    {"exists", {has_existed}}, {"otherOrigin", {web_pages_from}},
    {"draft", {own_draft}},    {"forceHint", {std::string(nacre::force_hint)}},
  };
  auto console = text_of("console/src/api/node.ts");
  auto patterns = matches(console, R"(\n  (\w+): /(.+)/,)");
  CHECK(patterns.size() == written.size());
  for (auto& x : patterns) {
    REQUIRE_MESSAGE(written.contains(x.str(1)), x.str(1) << " has no text in the node");
    for (auto& text : written.at(x.str(1)))
      CHECK_MESSAGE(!matches(text, x.str(2)).empty(), x.str(1) << " does not match " << text);
  }
}

TEST_SUITE_END();
