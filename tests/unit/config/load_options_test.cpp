#include "config/load_options.hpp"

#include "config/option_table.hpp"
#include "config/properties.hpp"
#include "tests/kit/load_config.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>

TEST_SUITE_BEGIN("load options");

using namespace nacre;
using namespace nacre::test;

TEST_CASE_FIXTURE(in_folder, "an election timeout below the default is raised to it") {
  auto timeout_ms = [this](const std::string& value) {
    return load_text("nacre.cluster.election-timeout-ms=" + value).values.cluster.election_timeout;
  };
  CHECK(timeout_ms("300") == milliseconds(1'000));
  CHECK(timeout_ms("2000") == milliseconds(2'000));
  CHECK_THROWS(timeout_ms("0"));
}

TEST_CASE_FIXTURE(in_folder,
                  "the environment overrides the file, and the command line overrides both") {
  auto text = "server.port=1001";
  const environment variables{{"NACOS_APPLICATION_PORT", "1002"}};
  CHECK(load({}).values.http.port == 8848);
  CHECK(load_text(text).values.http.port == 1001);
  CHECK(load_text(text, variables).values.http.port == 1002);
  CHECK(load_text(text, variables, {"--set", "server.port=1003"}).values.http.port == 1003);
  const words both{"--port", "1004", "--set", "server.port=1003"};
  CHECK(load_text(text, variables, both).values.http.port == 1004);
  CHECK(load({"--port", "1", "--port", "2"}).values.http.port == 2);
}

TEST_CASE_FIXTURE(in_folder,
                  "within a source, an option's preferred name wins, then the later line") {
  auto port = [&](auto text) { return load_text(text).values.http.port; };
  CHECK(port("server.port=1\nnacos.server.main.port=2") == 1);
  CHECK(port("nacos.server.port=3\nnacos.server.main.port=2") == 2);
  CHECK(port("server.port=1\nserver.port=2") == 2);
  const environment old_name{{"NACOS_SERVER_PORT", "4"}, {"NACOS_APPLICATION_PORT", "5"}};
  CHECK(load({}, old_name).values.http.port == 5);
  const environment both{{"SERVER_PORT", "6"}, {"NACOS_APPLICATION_PORT", "5"}};
  CHECK(load({}, both).values.http.port == 6);
  CHECK(load_text("nacre.mode=cluster\nnacos.standalone=true", identity).values.mode
        == node_mode::cluster);
  // The configuration file of Nacos' image sets the context path twice.
  auto image = "server.servlet.contextPath=${SERVER_SERVLET_CONTEXTPATH:/nacos}\n"
               "server.contextPath=/nacos\n";
  CHECK(load_text(image, {{"SERVER_SERVLET_CONTEXTPATH", "/x"}}).values.http.context_path == "/x");
}

TEST_CASE_FIXTURE(
  in_folder, "the configuration file is searched in the data folder, then in the working folder") {
  write("conf/application.properties", "server.port=1");
  CHECK(load({}).values.http.port == 1);
  write("data/conf/application.properties", "server.port=2\nnacre.data-dir=elsewhere");
  CHECK(load({}).values.http.port == 2);
  CHECK(load({}).values.data_dir == "elsewhere");
  write("d/conf/application.properties", "server.port=3");
  CHECK(load({"--data-dir", "d"}).values.http.port == 3);
  CHECK(load({"--set", "nacre.data-dir=d"}).values.http.port == 3);
  CHECK(load({}, {{"NACRE_DATA_DIR", "d"}}).values.http.port == 3);
  CHECK(load({"--data-dir", "none"}).values.http.port == 1);
  write("f", "server.port=4");
  write("g", "server.port=5");
  CHECK(load({}, {{"NACRE_CONFIG", "f"}}).values.http.port == 4);
  CHECK(load({"--config", "g"}, {{"NACRE_CONFIG", "f"}}).values.http.port == 5);
}

TEST_CASE_FIXTURE(in_folder, "a link to a missing configuration file is an error") {
  for (std::filesystem::path file : {"data/conf/application.properties",
                                     "conf/application.properties", "init.d/custom.properties"}) {
    create_directories(file.parent_path());
    create_symlink(folder / "target", file);
    CHECK(load_error({}).starts_with(file.string() + ": No such file"));
    write("target", "server.port=1");
    CHECK(load({}).values.http.port == 1);
    std::filesystem::remove("target");
    std::filesystem::remove(file);
  }
}

TEST_CASE_FIXTURE(in_folder, "the files in init.d take precedence over the one in conf") {
  write("conf/application.properties", "server.port=1\nnacre.data-dir=from-conf");
  write("init.d/application.properties", "server.port=2\nnacos.console.port=2");
  CHECK(load({}).values.http.port == 2);
  write("init.d/custom.properties", "server.port=3");
  auto values = load({}).values;
  CHECK(values.http.port == 3);
  CHECK(values.http.console_port == 2);
  CHECK(values.data_dir == "from-conf");
  CHECK(load({}, {{"NACRE_CONFIG", "conf/application.properties"}}).values.http.port == 1);
  write("init.d/custom.properties", "server.port=x");
  CHECK(load_error({}).starts_with("init.d/custom.properties:1: server.port = 'x'"));
}

TEST_CASE_FIXTURE(in_folder,
                  "an invalid value is reported with its source and the expected format") {
  const std::string whole_port = ", expected a whole number from 1 to 64534";
  const std::string log_levels =
    ", expected trace, debug, info, warn or error; then levels of subjects (node, "
    "cluster, store, clients, health, api, auth, bridge, sites), as in info,store=debug";
  const struct {
    std::string text, wanted;
  } cases[] = {
    {"server.port=70000", "server.port = '70000'" + whole_port},
    {"server.port=64535", "server.port = '64535'" + whole_port},
    {"server.port=0", "server.port = '0'" + whole_port},
    {"server.port=-1", "server.port = '-1'" + whole_port},
    {"server.port=+-1", "server.port = '+-1'" + whole_port},
    {"server.port=+", "server.port = '+'" + whole_port},
    {"server.port=8848x", "server.port = '8848x'" + whole_port},
    {"server.port=8\u00A048\uFEFF", "server.port = '8<U+00A0>48<U+FEFF>'" + whole_port},
    {"server.port=1e3", "server.port = '1e3'" + whole_port},
    {"server.port=99999999999999999999", "server.port = '99999999999999999999'" + whole_port},
    {"nacos.naming.push.pushTaskDelay=5s",
     "nacos.naming.push.pushTaskDelay = '5s', expected milliseconds from 0 to 31536000000"},
    {"nacre.limits.services=0",
     "nacre.limits.services = '0', expected a whole number from 1 to 1000000000"},
    {"nacos.naming.expireInstance=yep",
     "nacos.naming.expireInstance = 'yep', expected true or false"},
    {"nacos.standalone=2", "nacos.standalone = '2', expected true or false"},
    {"nacre.mode=single", "nacre.mode = 'single', expected standalone or cluster"},
    {"nacre.log-level=loud", "nacre.log-level = 'loud'" + log_levels},
    {"nacre.log.level=info,none=debug", "nacre.log.level = 'info,none=debug'" + log_levels},
    {"nacre.log.level=info,store", "nacre.log.level = 'info,store'" + log_levels},
    {"nacre.http.address=n1.example.org",
     "nacre.http.address = 'n1.example.org', expected an IP address"},
    {"nacos.inetutils.ip-address=a b",
     "nacos.inetutils.ip-address = 'a b', expected an IP address or a host name"},
    {"nacos.member.list=a;b",
     "nacos.member.list = 'a;b', expected host[:port], separated by commas or spaces"},
    {"server.port=1\\n2", "server.port = '1?2'" + whole_port},
    {"server.port=${P:x}", "server.port = '${P:x}' with its placeholders replaced" + whole_port},
  };
  for (auto& [text, wanted] : cases)
    CHECK(text_error("# comment\n" + text) == "a.properties:2: " + wanted);
  for (auto path : {"nacos", "/nacos//", "//", "/a//b", "/a b", "/a?b", "/\xC3\xA4"})
    CHECK(text_error("server.servlet.contextPath=" + std::string(path))
          == "a.properties:1: server.servlet.contextPath = '" + std::string(path)
               + "', expected a path that starts with /, such as /nacos");
  CHECK(load_error({"--port", ""}) == "command line option --port: server.port = ''" + whole_port);
  CHECK(load_error({"--port", "x"})
        == "command line option --port: server.port = 'x'" + whole_port);
  CHECK(load_error({"--set", "server.port=x"})
        == "command line option --set: server.port = 'x'" + whole_port);
  CHECK(load_error({}, {{"NACOS_SERVER_PORT", "x"}})
        == "environment variable NACOS_SERVER_PORT: server.port = 'x'" + whole_port);
  CHECK(load_error({}, {{"MODE", "x"}})
        == "environment variable MODE: nacre.mode = 'x', expected standalone or cluster");
  CHECK(text_error("server.port=" + std::string(300, '1')).size() < 200);
}

TEST_CASE_FIXTURE(in_folder,
                  "a misspelled name is reported with its source and a similar known name") {
  CHECK(text_error("\nnacos.naming.expireInstnace=true")
        == "a.properties:2: unknown key 'nacos.naming.expireInstnace', did you mean "
           "'nacos.naming.expireInstance'?");
  CHECK(text_error("nacre.unheard.of=secret")
        == "a.properties:1: unknown key 'nacre.unheard.of', see --help");
  CHECK(load_error({"--set", "server.prot=1"})
        == "command line option --set: unknown key 'server.prot', did you mean 'server.port'?");
  // Keys of parts that nacre supports are listed one by one, so that typos are found.
  CHECK(text_error("nacos.core.auth.enabeld=true")
        == "a.properties:1: unknown key 'nacos.core.auth.enabeld', did you mean "
           "'nacos.core.auth.enabled'?");
  CHECK(load_error({"--prot=secret"})
        == "command line: unknown option '--prot', did you mean '--port'?");
  CHECK(load_error({"--zzzzzzzzz", "secret"})
        == "command line: unknown option '--zzzzzzzzz', see --help");
  CHECK(load({}, {{"PATH", "x"}, {"NACOS_FOO", "x"}}).warnings.empty());
}

TEST_CASE_FIXTURE(in_folder,
                  "unknown keys that look like no option of nacre only cause a warning") {
  auto loaded = load_text("server.port=${my.port}\nmy.port=7\nserver.foo.bar=secret\n"
                          "nacos.core.plugin.mine.url=secret\nfoo=secret");
  CHECK(loaded.values.http.port == 7);
  CHECK(loaded.warnings
        == words{"these settings are unknown and have no effect: foo, "
                 "nacos.core.plugin.mine.url, server.foo.bar"});
  CHECK(load({"--set", "nacos.core.default.foo=1"}).warnings.size() == 1);
}

TEST_CASE_FIXTURE(in_folder, "all problems of a start are reported together, one per line") {
  auto error = text_error("server.prot=1\nserver.port=x\nnacos.core.auth.enabled=true\n"
                          "nacos.core.auth.plugin.nacos.token.secret.key=c2hvcnQ=",
                          {{"MODE", "cluster"}, {"SERVER_SSL_ENABLE", "true"}});
  CHECK(std::count(error.begin(), error.end(), '\n') == 4);
  for (auto* part : {"a.properties:1: ", "a.properties:2: ", "is not a Base64 string",
                     "cluster mode needs a secret", "so TLS would be off"})
    CHECK_MESSAGE(error.find(part) != error.npos, part);
}

TEST_CASE_FIXTURE(in_folder, "numbers that only Nacos accepts are replaced by the nearest ones") {
  auto loaded = load_text("nacos.core.auth.plugin.nacos.token.expire.seconds=315360000");
  CHECK(loaded.values.access.token_seconds == 31'536'000);
  CHECK(loaded.warnings
        == words{"a.properties:1: nacos.core.auth.plugin.nacos.token.expire.seconds = '315360000', "
                 "expected a whole number from 10 to 31536000. Using 31536000"});
  auto value = [&](const std::string& line) { return load_text(line).values; };
  CHECK(value("maxContent=99999999999999999999").configs.content_bytes_max == 10 * 1024 * 1024);
  CHECK(value("defaultGroupQuota=-99999999999999999999").configs.group_quota == 1);
  CHECK(value("nacos.naming.push.pushTaskDelay=\"-1\"").push.merge_window == milliseconds(0));
  CHECK(load({}, {{"NACOS_AUTH_TOKEN_EXPIRE_SECONDS", "1"}}).values.access.token_seconds == 10);
  // Another number than the one that was asked for would be wrong here.
  for (std::string line :
       {"nacos.core.snowflake.worker-id=2000", "nacos.console.port=70000", "address.server.port=0"})
    CHECK(text_error(line).find(", expected a whole number from ") != std::string::npos);
}

TEST_CASE_FIXTURE(in_folder,
                  "a negative number of days keeps the history for 30 days, as in Nacos") {
  auto loaded = load_text("nacos.config.retention.days=-1");
  CHECK(loaded.values.configs.history_days == 30);
  CHECK(loaded.warnings.size() == 1);
  CHECK(load_text("nacos.config.retention.days=0").values.configs.history_days == 0);
}

TEST_CASE_FIXTURE(in_folder, "the limit of request headers has Spring's names and units") {
  auto limit = [&](const std::string& line) {
    return load_text(line).values.http.header_bytes_max;
  };
  CHECK(limit("") == 524'288); // the start scripts of Nacos set this
  CHECK(limit("server.max-http-request-header-size=16KB") == 16'384);
  CHECK(limit("server.maxHttpHeaderSize=9000") == 9'000);
  CHECK(limit("server.max-http-request-header-size=1MB") == 1'048'576);
  CHECK(limit("server.max-http-request-header-size=99999999TB") == 1'048'576);
  CHECK(text_error("server.max-http-request-header-size=16 kilos").ends_with("to 1048576"));
}

TEST_CASE_FIXTURE(in_folder, "a configuration file that can't be read is reported") {
  CHECK(load_error({"--config", "none"})
        == "none: No such file or directory, expected a properties file");
  const std::string long_name(300, 'd');
  CHECK(load_error({"--data-dir", long_name})
        == long_name
             + "/conf/application.properties: File name too long, expected a properties file");
  CHECK(load_error({"--config", "."}) == ".: Is a directory, expected a properties file");
  CHECK(text_error(std::string("\xFF\xFE#\0", 4))
        == "a.properties: encoded as UTF-16, expected UTF-8");
  CHECK(text_error("a=b\nserver.port=\\u12")
        == "a.properties:2: malformed \\u escape, expected \\u and four hexadecimal digits");
  CHECK(text_error(std::string(properties_bytes_max + 5, '\n'))
        == "a.properties: longer than 1048576 bytes");
}

TEST_CASE_FIXTURE(in_folder, "placeholders in the file can name variables and other keys") {
  auto port = [&](auto text, const environment& variables = {}, const words& args = {}) {
    return load_text(text, variables, args).values.http.port;
  };
  auto text = "server.port=${NACRE_PORT_OF_TEST:1}\nnacos.home=/h\n";
  CHECK(port(text) == 1);
  CHECK(port("server.port=${MY_PORT:1}", {{"MY_PORT", "2"}}) == 2);
  CHECK(port("server.port=${my.web-port:1}", {{"MY_WEB_PORT", "2"}}) == 2);
  CHECK(port("server.port=${my.web-port:1}", {{"MY_WEBPORT", "2"}}) == 2);
  CHECK(port("server.port=${db.num}\ndb.num=${N:5}") == 5);
  CHECK(port("server.port=${db.num}\ndb.num=${N:5}", {{"N", "6"}}) == 6);
  CHECK(port("server.port=${db.num}\ndb.num=5", {{"DB_NUM", "6"}}) == 6);
  CHECK(port("server.port=${db.num}\ndb.num=5", {{"DB_NUM", "6"}}, {"--set", "db.num=7"}) == 7);
  CHECK(load_text("nacre.data-dir=${nacos.home}/data\nnacos.home=/h").values.data_dir == "/h/data");
  // Values of environment variables are not searched for placeholders.
  const environment odd{{"NACOS_AUTH_IDENTITY_VALUE", "${x"}, {"SERVER_PORT", "3"}};
  CHECK(load({}, odd).values.cluster.identity_value == "${x");
}

TEST_CASE_FIXTURE(in_folder, "an unknown placeholder matters only in a key that has an effect") {
  CHECK(load_text("db.user.0=${MYSQL_SERVICE_USER}").warnings.size() == 1);
  CHECK(text_error("server.port=${NONE}")
        == "a.properties:1: server.port: unknown placeholder 'NONE': set it in the environment, or "
           "write a default as in ${NAME:default}");
  CHECK(
    text_error("server.port=${server.port:1}")
    == "a.properties:1: server.port: placeholders are nested too deeply or refer to themselves");
}

TEST_CASE_FIXTURE(in_folder, "settings of authentication are checked only if it is enabled") {
  const std::string key = "nacos.core.auth.plugin.nacos.token.secret.key";
  const std::string expected =
    ", expected the output of openssl rand -base64 32. Without a key, the cluster creates one";
  const std::string known = "SecretKey012345678901234567890123456789012345678901234567890123456789";
  CHECK(load_text(key + "=" + known).values.access.token_key.empty());
  CHECK(load_text(key + "=c2hvcnQ=").values.access.token_key.empty());
  const std::string on = "nacos.core.auth.enabled=true\n";
  CHECK(text_error(on + key + "=" + known)
        == key + " is an example that everyone knows" + expected);
  CHECK(text_error(on + key + "=c2hvcnQ=")
        == key + " is not a Base64 string of at least 32 bytes" + expected);
  // These have the same length as the best-known example, from which many people made their own.
  const std::string odd(69, 'k');
  CHECK(load_text(on + key + "=" + odd).values.access.token_key == odd);
  CHECK(text_error(on + key + "=" + odd + "=x").starts_with(key + " is not a Base64 string"));
  CHECK(text_error(on + "nacos.core.auth.system.type=saml")
        == "nacos.core.auth.system.type = 'saml' is not available, expected nacos, ldap or oidc");
  auto access = load_text(on + "nacos.core.auth.admin.enabled=\n").values.access;
  CHECK(access.enabled);
  CHECK(!access.admin_enabled.has_value());
  CHECK(load_text(on, {{"NACOS_AUTH_ADMIN_ENABLE", "false"}}).values.access.admin_enabled == false);
}

TEST_CASE_FIXTURE(in_folder, "a refused key for tokens has the name that the user has set") {
  for (std::string name : {"NACOS_AUTH_TOKEN", "NACOS_PLUGIN_AUTH_NACOS_TOKEN_SECRET_KEY"})
    CHECK(load_error({}, {{"NACOS_AUTH_ENABLE", "true"}, {name, "c2hvcnQ="}})
            .starts_with(name + " is not a Base64 string"));
}

TEST_CASE_FIXTURE(in_folder, "the three secrets of Nacos 3 protect the admin API and the console") {
  const std::string own_key = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
  auto access_with = [&](const std::string& key, const std::string& text = "") {
    auto variables = identity;
    variables["NACOS_AUTH_TOKEN"] = key;
    return load_text("nacos.core.auth.enabled=false\n" + text, variables).values.access;
  };
  CHECK(access_with(own_key).admin_enabled == true);
  CHECK(access_with(own_key).console_enabled == true);
  CHECK(access_with(own_key).token_key == own_key);
  CHECK(access_with(own_key, "nacos.core.auth.console.enabled=false").console_enabled == false);
  CHECK_FALSE(access_with("").is_enabled());
  CHECK_FALSE(load({}, {{"NACOS_AUTH_TOKEN", own_key}}).values.access.is_enabled());
  // The example doesn't stop such a node, but it signs no tokens.
  auto with_example = access_with("VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=");
  CHECK(with_example.admin_enabled == true);
  CHECK(with_example.token_key.empty());
}

TEST_CASE_FIXTURE(in_folder, "only a cluster refuses a secret that relies on a published key") {
  const environment published{{"NACOS_AUTH_IDENTITY_KEY", "k"},
                              {"NACOS_AUTH_IDENTITY_VALUE", "2xxx"},
                              {"NACOS_AUTH_TOKEN", "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg="}};
  CHECK(load_error({"--mode", "cluster"}, published).starts_with("anyone could join this cluster"));
  CHECK(load({}, published).values.mode == node_mode::standalone);
  auto with_own_secret = published;
  with_own_secret["NACOS_AUTH_IDENTITY_VALUE"] = "0123456789abcdef";
  CHECK(load({"--mode", "cluster"}, with_own_secret).values.mode == node_mode::cluster);
}

TEST_CASE_FIXTURE(in_folder, "the names of Nacos 3.3 win, and no empty value erases another name") {
  const std::string earlier = "nacos.core.auth.plugin.nacos.token.secret.key=";
  const std::string current = "nacos.plugin.auth.nacos.token.secret.key=";
  const std::string key(44, 'k');
  const std::string other(44, 'o');
  auto both = load_text(current + key + "\n" + earlier + other);
  CHECK(both.values.access.token_key == key);
  CHECK(both.warnings
        == words{"a.properties:1: nacos.plugin.auth.nacos.token.secret.key replaces another value "
                 "from a.properties:2"});
  for (const auto& text :
       {current + key + "\n" + earlier, current + "\n" + earlier + key,
        current + "${NONE:}\n" + earlier + key, current + key + "\n" + earlier + key}) {
    CAPTURE(text);
    CHECK(load_text(text).values.access.token_key == key);
    CHECK(load_text(text).warnings.empty());
  }
  CHECK(load_text(earlier + key, {}, {"--set", earlier}).values.access.token_key.empty());
  CHECK(load_text(current + key, {{"NACOS_AUTH_TOKEN", other}}).warnings.size() == 1);

  auto access = load_text("nacos.plugin.auth.type=ldap\nnacos.core.auth.system.type=nacos\n"
                          "nacos.plugin.auth.nacos.token.expire.seconds=60\n"
                          "nacos.core.auth.plugin.nacos.token.expire.seconds=90")
                  .values.access;
  CHECK(access.type == "ldap");
  CHECK(access.token_seconds == 60);
  CHECK(load_text("nacos.plugin.auth.type=\nnacos.core.auth.system.type=ldap").values.access.type
        == "ldap");
}

TEST_CASE_FIXTURE(in_folder, "a variable with the full name of a key wins over that of the image") {
  const std::string key(44, 'k');
  for (const char* name : {"NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_SECRET_KEY",
                           "NACOS_PLUGIN_AUTH_NACOS_TOKEN_SECRET_KEY"})
    CHECK(load({}, {{name, key}, {"NACOS_AUTH_TOKEN", "IMAGE"}}).values.access.token_key == key);
}

TEST_CASE_FIXTURE(in_folder, "quotes and line breaks don't belong to a key for tokens") {
  const std::string key = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
  for (const auto& typed :
       {'"' + key + '"', "'" + key + "' ", key.substr(0, 9) + "\n" + key.substr(9)}) {
    auto loaded = load({}, {{"NACOS_AUTH_ENABLE", "true"},
                            {"NACOS_AUTH_TOKEN", typed},
                            {"NACRE_AUTH_PREVIOUS_TOKEN_SECRET_KEY", typed}});
    CHECK(loaded.values.access.token_key == key);
    CHECK(loaded.values.access.previous_token_key == key);
    CHECK(loaded.warnings.empty());
  }
}

TEST_CASE_FIXTURE(in_folder, "the cluster's secret is loaded, but never shown") {
  const environment variables{{"NACOS_AUTH_IDENTITY_KEY", "k"}, {"NACOS_AUTH_IDENTITY_VALUE", "v"}};
  CHECK(load({}, variables).values.cluster.identity_key == "k");
  CHECK(load({}, variables).values.cluster.identity_value == "v");
  CHECK(
    load_error({}, {{"NACOS_AUTH_IDENTITY_VALUE", "sec\nret"}})
    == "environment variable NACOS_AUTH_IDENTITY_VALUE: nacos.core.auth.server.identity.value = "
       "(hidden), expected printable ASCII characters");
}

TEST_CASE_FIXTURE(
  in_folder, "a cluster without a complete secret doesn't start, and the error says what to set") {
  const std::string head = "cluster mode needs a secret that all nodes share: set ";
  const std::string key = "nacos.core.auth.server.identity.key or NACOS_AUTH_IDENTITY_KEY (a "
                          "header's name, e.g. x-nacre-node)";
  const std::string value = "nacos.core.auth.server.identity.value or NACOS_AUTH_IDENTITY_VALUE "
                            "(at least 16 characters, e.g. the output of openssl rand -hex 24)";
  CHECK(load_error({"--mode", "cluster"}) == head + key + " and " + value);
  CHECK(text_error("nacos.standalone=false") == head + key + " and " + value);
  CHECK(load_error({"--mode", "cluster"}, {{"NACOS_AUTH_IDENTITY_KEY", "k"}}) == head + value);
  CHECK(load_error({"--mode", "cluster"}, {{"NACOS_AUTH_IDENTITY_KEY", "k"},
                                           {"NACOS_AUTH_IDENTITY_VALUE", "only-15-of-them"}})
        == head + value);
  CHECK(load_error({"--mode", "cluster"}, {{"NACOS_AUTH_IDENTITY_VALUE", "0123456789abcdef"}})
        == head + key);
  CHECK(load({"--mode", "cluster"}, identity).values.mode == node_mode::cluster);
}

TEST_CASE_FIXTURE(in_folder,
                  "a short secret of a cluster is extended by the key that signs tokens") {
  auto secret = [](const std::string& value, const std::string& token) {
    return load({}, {{"NACOS_AUTH_IDENTITY_KEY", "k"},
                     {"NACOS_AUTH_IDENTITY_VALUE", value},
                     {"NACOS_AUTH_TOKEN", token}})
      .values.cluster;
  };
  const std::string token = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
  CHECK(secret("2xxx", token).identity_value == "2xxx:" + token);
  CHECK(missing_identity(secret("2xxx", token)).empty());
  // Neither a long secret nor a missing one changes, and a short key adds nothing.
  CHECK(secret("0123456789abcdef", token).identity_value == "0123456789abcdef");
  CHECK(secret("", token).identity_value.empty());
  CHECK(secret("2xxx", "nil").identity_value == "2xxx");
}

TEST_CASE_FIXTURE(in_folder,
                  "TLS without its files is refused, and the error names the missing setting") {
  auto error = [](const std::string& prefix, const std::string& key) {
    return prefix + "enableTls = true needs " + prefix + key + ", the path of a PEM file";
  };
  const std::string sdk = "nacos.remote.server.rpc.tls.", peer = "nacos.remote.peer.rpc.tls.";
  CHECK(load_error({"--set", sdk + "enableTls=true"})
        == error(sdk, "certPrivateKey") + '\n' + error(sdk, "certChainFile"));
  CHECK(load_error({"--set", sdk + "enableTls=true", "--set", sdk + "certPrivateKey=k"})
        == error(sdk, "certChainFile"));
  CHECK(
    load_error({"--set", sdk + "enableTls=true", "--set", sdk + "mutualAuthEnable=true"}, tls_files)
    == sdk + "mutualAuthEnable = true needs " + sdk
         + "trustCollectionCertFile, the path of a PEM file. To accept any certificate, as Nacos "
           "does by default, set "
         + sdk + "trustAll = true");
  CHECK(load_error({"--mode", "cluster", "--set", peer + "enableTls=true"}, identity)
        == error(peer, "certPrivateKey") + '\n' + error(peer, "certChainFile"));
  CHECK_NOTHROW(load({"--set", peer + "enableTls=true"}));
}

TEST_CASE_FIXTURE(in_folder,
                  "the TLS settings of both gRPC ports have the same forms as in Nacos") {
  auto lines = [](const std::string& prefix) {
    return prefix + "enableTls=true\n" + prefix + "mutualAuthEnable=true\n" + prefix
           + "certChainFile=file:/a/cert.pem\n" + prefix + "certPrivateKey=\"file:/a/key.pem\"\n"
           + prefix + "certPrivateKeyPassword=secret\n" + prefix;
  };
  const std::string sdk = "nacos.remote.server.rpc.tls.", peer = "nacos.remote.peer.rpc.tls.";
  auto check = [](const auto& port) {
    CHECK(port.tls_certificate_file == "/a/cert.pem");
    CHECK(port.tls_key_file == "/a/key.pem");
    CHECK(port.tls_key_password == "secret");
  };
  auto trust = "trustCollectionCertFile=file:/a/trust.pem\n";
  auto loaded =
    load_text(lines(sdk) + trust + lines(peer) + trust, identity, {"--mode", "cluster"});
  check(loaded.values.connections);
  check(loaded.values.cluster);
  CHECK(loaded.values.connections.tls_trust_file == "/a/trust.pem");
  CHECK(loaded.values.cluster.tls_trust_file == "/a/trust.pem");
  CHECK(loaded.warnings.empty());
  auto trusting = load_text(lines(sdk) + "trustAll=true\n" + lines(peer) + "trustAll=true",
                            identity, {"--mode", "cluster"});
  REQUIRE(trusting.warnings.size() == 2);
  CHECK(trusting.warnings[0]
        == sdk + "trustAll = true: any certificate is accepted. To check them, set " + sdk
             + "trustCollectionCertFile");
  CHECK(text_error(sdk + "enableTls=true\n" + sdk + "certChainFile=c\n" + sdk
                   + "certPrivateKey=classpath:key.pem")
        == sdk
             + "certPrivateKey = 'classpath:key.pem': only Java has a classpath, expected the path "
               "of a file");
}

TEST_CASE_FIXTURE(in_folder,
                  "client certificates without TLS are refused, unless TLS is explicitly off") {
  for (std::string prefix :
       {"nacos.remote.server.rpc.tls.", "nacos.remote.peer.rpc.tls.", "nacre.xds.tls."}) {
    CAPTURE(prefix);
    auto line = [&](const char* x) { return prefix + x + '\n'; };
    auto files = "nacos.istio.mcp.server.enabled=true\n" + line("certChainFile=c")
                 + line("certPrivateKey=k") + line("trustCollectionCertFile=t");
    auto mutual = files + line("mutualAuthEnable=true");
    auto problem = prefix + "mutualAuthEnable = true needs " + prefix
                   + "enableTls = true. Without TLS, the port asks for no certificates";
    CHECK(text_error(mutual) == problem);
    CHECK(text_error(mutual + line("enableTls=${TLS:}")) == problem);
    CHECK(load_text(mutual + line("enableTls=false")).warnings == words{problem});
    CHECK(load_text(mutual + line("enable-tls=${TLS:false}")).warnings == words{problem});
    CHECK(load_text(mutual, {}, {"--set", prefix + "enableTls=false"}).warnings == words{problem});
    CHECK(load_text(mutual + line("enableTls=true")).warnings.empty());
    CHECK(load_text(files + line("mutualAuthEnable=false")).warnings.empty());
  }
  CHECK_NOTHROW(load_text("nacos.remote.server.rpc.tls.mutualAuthEnable=true",
                          {{"NACOS_REMOTE_SERVER_RPC_TLS_ENABLETLS", "false"}}));
}

TEST_CASE_FIXTURE(in_folder, "client certificates of a port that is not opened need no TLS") {
  CHECK(load_text("nacre.xds.tls.mutualAuthEnable=true").warnings.empty());
  CHECK(load_text("nacos.remote.peer.rpc.tls.mutualAuthEnable=true\nnacre.mode=standalone")
          .warnings.empty());
}

TEST_CASE_FIXTURE(in_folder, "loaded options contain whether the mode is set") {
  CHECK_FALSE(load({"--members", "n1,n2"}).mode_is_set);
  CHECK_FALSE(load({}, {{"MODE", ""}}).mode_is_set);
  CHECK(load({}, {{"MODE", "standalone"}}).mode_is_set);
  CHECK(load({"--mode", "standalone"}).mode_is_set);
  CHECK(load_text("nacos.standalone=true").mode_is_set);
}

TEST_CASE_FIXTURE(in_folder, "timeouts of a cluster that contradict each other are refused") {
  const words cluster{"--mode", "cluster", "--set"};
  auto error = [&](const std::string& setting) {
    auto arguments = cluster;
    arguments.push_back(setting);
    return load_error(arguments, identity);
  };
  CHECK(error("nacre.cluster.heartbeat-interval-ms=3000")
        == "nacre.cluster.suspicious-after-ms = 3000, expected more than "
           "nacre.cluster.heartbeat-interval-ms = 3000");
  CHECK(
    error("nacre.cluster.down-after-ms=2000")
    == "nacre.cluster.down-after-ms = 2000, expected more than nacre.cluster.suspicious-after-ms = "
       "3000");
  // Nacos accepts this one.
  auto loaded = load({"--set", "nacos.naming.client.expired.time=5000"});
  CHECK(loaded.values.cluster.silent_clients_after == milliseconds(5'001));
  CHECK(loaded.warnings.size() == 1);
  CHECK(load({"--set", "nacre.cluster.down-after-ms=2000"}).warnings.empty());
}

TEST_CASE_FIXTURE(in_folder, "an unknown lookup type is ignored with a warning") {
  auto loaded = load_text("nacos.core.member.lookup.type=dns");
  CHECK(loaded.values.cluster.lookup.empty());
  REQUIRE(loaded.warnings.size() == 1);
  CHECK(loaded.warnings[0]
        == "a.properties:1: nacos.core.member.lookup.type = 'dns' is unknown and ignored, "
           "expected file, address-server or kubernetes");
  CHECK(load_text("nacos.core.member.lookup.type=").warnings.empty());
  auto right = load_text("nacos.core.member.lookup.type=dns", {},
                         {"--set", "nacos.core.member.lookup.type=File"});
  CHECK(right.values.cluster.lookup == "file");
  CHECK(right.warnings.empty());
}

TEST_CASE_FIXTURE(in_folder, "environment variables for the address server override the file") {
  auto text = "address.server.domain=a\naddress.server.port=1\naddress.server.url=/a";
  auto cluster = load_text(text, {{"address_server_domain", "b"},
                                  {"address_server_port", "2"},
                                  {"address_server_url", "/b"}})
                   .values.cluster;
  CHECK(cluster.address_server_domain == "b");
  CHECK(cluster.address_server_port == 2);
  CHECK(cluster.address_server_url == "/b");
}

TEST_CASE_FIXTURE(in_folder, "all spellings of values that Spring accepts are accepted") {
  auto load_value = [&](const std::string& line) { return load_text(line).values; };
  for (const std::string no : {"off", "NO", "0", "false"}) {
    CHECK_FALSE(load_value("nacos.naming.expireInstance=" + no).liveness.expire_instance);
    CHECK_NOTHROW(load({"--set", "server.ssl.enabled=" + no}));
  }
  for (const std::string yes : {"On", "yes", "1"}) {
    CHECK(load_value("nacre.push.udp-caller-only=" + yes).push.udp_caller_only);
    CHECK(load_value("nacos.standalone=" + yes).mode == node_mode::standalone);
  }
  CHECK(load_value("server.port=+18110").http.port == 18110);
  CHECK(load_value("server.servlet.contextPath=/nacos/").http.context_path == "/nacos");
}

TEST_CASE_FIXTURE(in_folder, "a key without a value leaves the default") {
  for (auto& row : option_table()) {
    CAPTURE(row.keys[0]);
    if (options scratch; row.set(scratch, ""))
      continue;
    for (auto& value : {"=", " = ", "=\xC2\xA0", "=${NONE:}"}) {
      auto loaded = load_text(row.keys[0] + value);
      CHECK(row.get(loaded.values) == row.get(options{}));
      CHECK_FALSE(loaded.mode_is_set);
    }
    CHECK_NOTHROW(load({"--set", row.keys[0] + "="}));
  }
}

TEST_CASE_FIXTURE(in_folder, "quotes around the value of an environment variable are removed") {
  CHECK(load({}, {{"SERVER_PORT", "\"18110\""}}).values.http.port == 18110);
  CHECK(load({}, {{"MODE", "'standalone'"}}).mode_is_set);
  CHECK(load({}, {{"NACOS_SERVERS", "\"a:1 b:2\""}}).values.cluster.members == "a:1,b:2");
  CHECK(load({}, {{"NACRE_DATA_DIR", "'/data'"}}).warnings.size() == 1);
  // Where quotes are valid, they belong to the value, which is rarely intended.
  CHECK(load_text("nacre.data-dir=\"/data\"").warnings
        == words{"a.properties:1: nacre.data-dir: the quotes around the value are part of it"});
  CHECK(load({}, {{"NACOS_AUTH_IDENTITY_VALUE", "\"x\""}}).values.cluster.identity_value
        == "\"x\"");
  CHECK(load({}, {{"SERVER_PORT", "\"\""}, {"MODE", " "}}).values.http.port == 8848);
}

TEST_CASE_FIXTURE(in_folder,
                  "unknown environment variables that start with NACRE_ cause a warning") {
  for (const std::string name : {"NACRE_VERSION", "NACRE_HOME", "NACRE_IMAGE"}) {
    auto warnings = load({}, {{name, "secret"}}).warnings;
    REQUIRE(warnings.size() == 1);
    CHECK(warnings[0].starts_with("environment variable '" + name + "' is unknown and ignored"));
  }
  CHECK(load({}, {{"NACRE_DATADIRR", "secret"}}).warnings
        == words{"environment variable 'NACRE_DATADIRR' is unknown and ignored, did you mean "
                 "'NACRE_DATADIR'?"});
  // `docker --link` sets these.
  CHECK(load({}, {{"NACRE_NAME", "/web/nacre"}, {"NACRE_ENV_PATH", "/bin"}}).warnings.empty());
}

TEST_CASE_FIXTURE(in_folder, "options have one normalized form") {
  auto members = identity;
  members["NACOS_SERVERS"] = " n1:8848 n2:8848,  n3 ";
  CHECK(load({}, members).values.cluster.members == "n1:8848,n2:8848,n3");
  CHECK(load({"--log-level", "WARN"}).values.log.levels == "warn");
  CHECK(load({"--log-level", "WARN,Store=DEBUG"}).values.log.levels == "warn,store=debug");
  CHECK(load({"--mode", "Cluster"}, identity).values.mode == node_mode::cluster);
  for (auto none : {"", "/"})
    CHECK(load_text("server.servlet.contextPath=" + std::string(none)).values.http.context_path
          == "");
  CHECK(load({"--set", "nacos.naming.expireInstance=FALSE"}).values.liveness.expire_instance
        == false);
}

TEST_CASE_FIXTURE(in_folder,
                  "an empty environment variable is ignored, except for the context path") {
  CHECK(load({}, {{"NACOS_APPLICATION_PORT", ""}, {"MODE", ""}}).values.http.port == 8848);
  CHECK(load({}, {{"SERVER_SERVLET_CONTEXTPATH", ""}}).values.http.context_path == "");
}

TEST_CASE_FIXTURE(in_folder,
                  "environment variables that Kubernetes adds for services are ignored") {
  const environment links{{"NACRE_PORT", "tcp://10.0.0.1:8848"},
                          {"NACRE_PORT_8848_TCP", "tcp://10.0.0.1:8848"},
                          {"NACRE_PORT_8848_TCP_ADDR", "10.0.0.1"},
                          {"NACRE_SERVICE_HOST", "10.0.0.1"},
                          {"NACRE_SERVICE_PORT", "8848"},
                          {"NACRE_SERVICE_PORT_HTTP", "8848"},
                          {"NACOS_SERVER_PORT", "tcp://10.0.0.2:8848"},
                          {"SERVER_PORT", "tcp://10.0.0.3:80"}};
  CHECK(load({}, links).values.http.port == 8848);
  CHECK(load({}, links).warnings.empty());
}

TEST_CASE("any server.ssl setting enables HTTPS, unless server.ssl.enabled is false") {
  auto uses_tls = [](const words& arguments, const environment& variables = {}) {
    return load(arguments, variables).values.http.tls.is_enabled();
  };
  CHECK_FALSE(uses_tls({}));
  CHECK_FALSE(uses_tls({"--set", "nacre.http.tls-compatibility=true"}));
  CHECK(uses_tls({"--set", "server.ssl.key-store=x"}));
  CHECK(uses_tls({}, {{"SERVER_SSL_KEYSTORE", "x"}, {"SERVER_SSL_KEY_STORE_PASSWORD", "y"}}));
  CHECK(uses_tls({}, https_files));
  CHECK_FALSE(uses_tls({"--set", "server.ssl.enabled=false"}, https_files));
  CHECK_FALSE(
    uses_tls({"--set", "server.ssl.key-store=classpath:x"}, {{"SERVER_SSL_ENABLED", "false"}}));
  CHECK_FALSE(uses_tls({"--set", "server.ssl.bundle=x"}, {{"SERVER_SSL_ENABLED", "false"}}));
}

TEST_CASE("HTTPS without its files is refused instead of serving plain HTTP") {
  for (std::string setting : {"enabled=true", "ciphers=x", "trust-certificate=x", "certificate=x",
                              "certificate-private-key=x", "client-auth=need", "bundle=x"})
    CHECK(load_error({"--set", "server.ssl." + setting})
            .starts_with(
              "TLS on the main port needs server.ssl.certificate and "
              "server.ssl.certificate-private-key, or server.ssl.key-store. To use plain HTTP, set "
              "server.ssl.enabled=false"));
  CHECK(load_error({"--set", "server.ssl.client-auth=want"}, https_files)
        == "server.ssl.client-auth = want needs server.ssl.trust-certificate or "
           "server.ssl.trust-store");
}

TEST_CASE("paths of TLS files may have Spring's prefix file:, but not classpath:") {
  auto key_store = [](const std::string& path) {
    return load({"--set", "server.ssl.key-store=" + path}).values.http.tls.key_store;
  };
  CHECK(key_store("file:tls/a.p12") == "tls/a.p12");
  CHECK(key_store("file:///tls/a.p12") == "///tls/a.p12");
  CHECK(load_error({"--set", "server.ssl.key-store=classpath:a.p12"})
        == "server.ssl.key-store = 'classpath:a.p12': only Java has a classpath, expected the path "
           "of a file");
  auto pasted = https_files;
  pasted["SERVER_SSL_CERTIFICATE_PRIVATE_KEY"] = "-----BEGIN PRIVATE KEY-----secret";
  CHECK(load_error({}, pasted)
        == "server.ssl.certificate-private-key contains a key or certificate, expected its path");
  pasted["SERVER_SSL_CERTIFICATE_PRIVATE_KEY"] = "-----BEGIN PRIVATE KEY-----\nsecret";
  CHECK(load_error({}, pasted).find("secret") == std::string::npos);
}

TEST_CASE("versions of TLS that nacre does not speak are ignored if there are others") {
  auto versions = [](const std::string& list) {
    return load({"--set", "server.ssl.enabled-protocols=" + list}, https_files)
      .values.http.tls.enabled_protocols;
  };
  CHECK(versions("TLSv1,TLSv1.1, tlsv1.2") == "TLSv1.2");
  CHECK(versions("TLSv1.3,TLSv1.2") == "TLSv1.3,TLSv1.2");
  for (std::string wrong : {"TLSv1.1", "TLSv1.2,TLSv13", ","})
    CHECK(load_error({"--set", "server.ssl.enabled-protocols=" + wrong}, https_files)
            .ends_with("expected TLSv1.2, TLSv1.3 or both"));
}

TEST_CASE("validate applies the same rules to options that are set in code") {
  CHECK_NOTHROW(validate({}));
  const struct {
    std::function<void(options&)> change;
    std::string_view wanted;
  } cases[] = {
    {[](auto& x) { x.http.port = 64'535; }, "server.port = '64535', expected a whole number from "
                                            "1 to 64534"},
    {[](auto& x) { x.push.merge_window = milliseconds(-1); },
     "nacos.naming.push.pushTaskDelay = '-1', expected milliseconds from 0 to 31536000000"},
    {[](auto& x) { x.cleaning.empty_service_expired = milliseconds(-1); },
     "nacos.naming.clean.empty-service.expired-time = '-1', expected milliseconds from 0 to "
     "31536000000"},
    {[](auto& x) { x.limits.instances_max = 0; },
     "nacre.limits.instances = '0', expected a whole number from 1 to 1000000000"},
    {[](auto& x) { x.http.context_path = "/nacos/"; },
     "server.servlet.contextPath = '/nacos/', expected a path that starts with /, such as /nacos"},
    {[](auto& x) { x.log.levels = ""; },
     "nacre.log.level = '', expected trace, debug, info, warn or error; then levels of subjects "
     "(node, cluster, store, clients, health, api, auth, bridge, sites), as in info,store=debug"},
    {[](auto& x) {
       x.log.file = "logs/nacre.log";
       x.log.access_file = "./logs/nacre.log";
     },
     "nacre.log.file and nacre.log.access-file name the same file"},
    {[](auto& x) { x.cluster.identity_key = "se\rcret"; },
     "nacos.core.auth.server.identity.key = (hidden), expected printable ASCII characters"},
    {[](auto& x) {
       x.mode = node_mode::cluster;
       x.cluster.identity_key = "x-node";
     },
     "cluster mode needs a secret that all nodes share: set nacos.core.auth.server.identity.value "
     "or NACOS_AUTH_IDENTITY_VALUE (at least 16 characters, e.g. the output of openssl rand -hex "
     "24)"},
  };
  for (auto& [change, wanted] : cases) {
    options values;
    change(values);
    CHECK(error_of([&] { validate(values); }) == wanted);
  }
}

TEST_CASE("the environment of this process can be read") {
  CHECK(process_environment().contains("PATH"));
}

TEST_CASE_FIXTURE(in_folder, "a short previous secret is never accepted as it is") {
  const std::string token = "dG9rZW4ga2V5IGZvciB0ZXN0cywgMzIgYnl0ZXMgb3IgbW9yZQ==";
  const std::string line = "nacre.cluster.previous-identity-value=security\n";
  auto previous = [&](const std::string& text) {
    return load_text(text).values.cluster.previous_identity_value;
  };
  CHECK(previous(line + "nacos.core.auth.plugin.nacos.token.secret.key=" + token)
        == "security:" + token);
  CHECK(previous(line).empty());
  CHECK(
    previous("nacos.core.auth.server.identity.value=security\nnacre.auth.previous-token-secret-key="
             + token)
    == "security:" + token);
}

TEST_SUITE_END();
