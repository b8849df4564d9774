#include "config/local_options.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include "tests/kit/load_config.hpp"

TEST_SUITE_BEGIN("local options");

using namespace nacre;
using namespace nacre::test;
namespace fs = std::filesystem;

namespace {

/// A machine with its files in `root`, where the package is installed and its service has started.
struct installed_machine : in_folder {
  const fs::path root = folder / "root";

  installed_machine() {
    fs::create_directories(root / "var/lib/nacre");
    configure("server.port=18400\n");
    write(root / "usr/lib/systemd/system/nacre.service",
          "[Service]\n"
          "# systemd accepts comments\n"
          "ExecStart=/usr/bin/nacre --config "
            + (root / "etc/nacre/application.properties").string() + " \\\n  --data-dir "
            + (root / "var/lib/nacre").string() + "\nUser=nacre\nWorkingDirectory=/etc/nacre\n");
  }

  void configure(std::string_view text) const {
    write(root / "etc/nacre/application.properties", text);
  }

  void change_unit(std::string_view name, std::string_view text) const {
    write(root / "etc/systemd/system/nacre.service.d" / name, text);
  }

  local_settings found(const words& arguments = {}, const environment& variables = {}) const {
    std::vector<const char*> argv{"nacre"};
    for (auto& x : arguments)
      argv.push_back(x.c_str());
    return local_options(parse_command_line(static_cast<int>(argv.size()), argv.data()), variables,
                         root);
  }

  std::uint16_t port(const words& arguments = {}, const environment& variables = {}) const {
    return found(arguments, variables).values.http.port;
  }

  fs::path data(const words& arguments = {}, const environment& variables = {}) const {
    return found(arguments, variables).values.data_dir;
  }
};

/// Another user until the end of the test, if the tests run as root.
struct without_rights {
  const bool is_root = geteuid() == 0;
  without_rights() { CHECK((!is_root || seteuid(65'534) == 0)); }
  ~without_rights() { CHECK((!is_root || seteuid(0) == 0)); }
};

} // namespace

TEST_CASE_FIXTURE(installed_machine, "commands find the port and data folder of the service") {
  CHECK(port() == 18400);
  CHECK(data() == root / "var/lib/nacre");
  CHECK(found().user == "nacre");
  CHECK(found().problem == "");
  fs::remove_all(root / "usr");
  CHECK(port() == 18400); // the configuration is enough
  CHECK(data() == root / "var/lib/nacre");
  fs::remove_all(root);
  CHECK(port() == 8848);
  CHECK(data() == "data");
}

TEST_CASE_FIXTURE(installed_machine, "commands know what systemctl edit has changed") {
  write(root / "etc/default/nacre", "NACRE_OPTIONS=\"--port 3 --data-dir moved\"\nSERVER_PORT=2\n");
  change_unit("a.conf", "[Service]\nEnvironment=\"SERVER_PORT=1\" OTHER=x\n");
  CHECK(port() == 1);
  change_unit("b.conf", "[Service]\nEnvironmentFile=-" + (root / "etc/default/nacre").string());
  CHECK(port() == 2);
  change_unit("c.conf", "[Service]\nExecStart=\nExecStart=/opt/nacre $NACRE_OPTIONS\n"
                        "WorkingDirectory="
                          + (root / "srv").string());
  CHECK(port() == 3);
  CHECK(data() == root / "srv/moved");
  change_unit("d.conf", "[Service]\nExecStart=\nExecStart=/opt/nacre  --data-dir='my \"data\"'\n");
  CHECK(data() == root / "srv/my \"data\"");
  change_unit("e.conf", "[Service]\nExecStart=\nExecStart=/opt/nacre --nonsense\n");
  CHECK(found().problem.ends_with("unknown option '--nonsense', see --help"));
  CHECK(port() == 18400);
}

TEST_CASE_FIXTURE(installed_machine, "a specifier of systemd makes only the data folder unknown") {
  for (std::string line :
       {"ExecStart=/opt/nacre --data-dir %S/nacre", "Environment=NACRE_DATA_DIR=/data/%H",
        "WorkingDirectory=%S/nacre", "EnvironmentFile=-%E/default/nacre"}) {
    CAPTURE(line);
    change_unit("a.conf", "[Service]\nExecStart=/opt/nacre\n" + line);
    CHECK(found().folder_problem.find("% specifier") != std::string::npos);
    CHECK(found().problem == "");
  }
  change_unit("a.conf", "[Service]\nEnvironment=HOST=%H\n");
  CHECK(found().folder_problem == "");
}

TEST_CASE_FIXTURE(installed_machine, "a port, data folder or file that the user names wins") {
  CHECK(port({"--port", "1"}) == 1);
  CHECK(data({"--port", "1"}) == "data"); // not that of the service, which has another port
  CHECK(data({"--port", "18400"}) == root / "var/lib/nacre");
  CHECK(data({"--data-dir", "data"}) == "data");
  CHECK(port({"--data-dir", "data"}) == 8848);
  CHECK(port({"--data-dir", (root / "var/lib/nacre/").string()}) == 18400);
  CHECK(port({}, {{"SERVER_PORT", "2"}}) == 2);
  write("mine", "server.port=3\nnacre.data-dir=x");
  CHECK(port({"--config", "mine"}) == 3);
  CHECK(data({}, {{"NACRE_CONFIG", "mine"}}) == "x");
  CHECK(data({"--config", (root / "etc/nacre/application.properties").string()})
        == root / "var/lib/nacre");
  CHECK(found({"--port", "1"}).names_port);
  CHECK(found({"--data-dir", "data"}).names_folder);
  CHECK_THROWS_AS(found({"--port", "x"}), config_error);
}

TEST_CASE_FIXTURE(installed_machine,
                  "the node of the current folder wins if it has a properties file") {
  write("data/store.db", "");
  CHECK(port() == 18400);
  write("conf/application.properties", "server.port=4");
  CHECK(port() == 4);
  CHECK(data() == "data");
}

TEST_CASE_FIXTURE(installed_machine, "a service that has never started has no data to find") {
  fs::remove(root / "var/lib/nacre");
  CHECK(data() == root / "var/lib/nacre");
  write("data/store.db", ""); // as in a container
  CHECK(data() == "data");
}

TEST_CASE_FIXTURE(installed_machine, "a broken configuration hides only what it contains") {
  configure("nacre.nonsense=1");
  CHECK(data() == root / "var/lib/nacre");
  CHECK(found().problem.find("unknown key 'nacre.nonsense'") != std::string::npos);
  CHECK(found().denied == "");
  configure("nacre.mode=cluster"); // without the secret, which may be set only for the node
  CHECK(found().problem == "");
}

TEST_CASE_FIXTURE(installed_machine, "users learn which configuration they can't read") {
  auto file = root / "etc/nacre/application.properties";
  fs::permissions(file, fs::perms::none);
  without_rights user;
  CHECK(found().denied == file);
  CHECK(found().doubt()
        == "can't read " + file.string() + ", so this asks port 8848: use sudo, or --server");
  CHECK(found({"--port", "18400"}).doubt() == "");
}

TEST_CASE_FIXTURE(in_folder, "commands ignore a folder of another user if a service is installed") {
  write("root/etc/nacre/application.properties", "server.port=18400");
  write("data/conf/application.properties", "server.port=1");
  fs::permissions("data", fs::perms::none);
  {
    without_rights user;
    CHECK(local_options({}, {}, "root").values.http.port == 18400);
    CHECK(local_options({}, {}, "none").denied == "data/conf/application.properties");
  }
  fs::permissions("data", fs::perms::all);
}

TEST_CASE("messages name a folder so that people find it") {
  CHECK(shown_folder("data") == "./data");
  CHECK(shown_folder("../data") == "../data");
  CHECK(shown_folder("/var/lib/nacre") == "/var/lib/nacre");
}

TEST_SUITE_END();
