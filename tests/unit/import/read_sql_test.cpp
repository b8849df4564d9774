#include "import/read_sql.hpp"

#include <doctest/doctest.h>

#include <boost/locale/encoding_utf.hpp>

TEST_SUITE_BEGIN("SQL files");

using namespace nacre;
using namespace std::string_literals;

namespace {

constexpr std::size_t bytes_max = 1024 * 1024;
using contents = std::map<std::string, std::string>;

/// Gives the reader one byte at a time, so that each token crosses the end of its buffer.
std::optional<import_set> read(std::string_view sql) {
  auto source = [&sql](char* buffer, std::size_t) {
    auto count = sql.copy(buffer, 1);
    sql.remove_prefix(count);
    return count;
  };
  return read_sql(source, {bytes_max});
}

contents contents_of(std::string_view sql) {
  auto set = read(sql);
  REQUIRE(set);
  contents all;
  for (auto& [key, x] : set->configs)
    all[key.data_id] = x.content;
  return all;
}

std::string error_of(std::string_view sql) {
  try {
    read(sql);
  } catch (const import_error& failed) {
    return failed.what();
  }
  return "no error";
}

std::string row(const std::string& content, const std::string& name = "a") {
  return "INSERT INTO config_info (id, data_id, group_id, content) VALUES (1, '" + name + "', 'G', "
         + content + ");\n";
}

/// Each `#` becomes the number of the repetition.
std::string numbered(std::string_view text, int count) {
  std::string all;
  for (int i = 0; i < count; ++i)
    for (char x : text)
      all += x == '#' ? std::to_string(i) : std::string(1, x);
  return all;
}

const std::string definition =
  "CREATE TABLE config_info (id int, data_id text, group_id text, content text);\n";
const std::string hash = "$2a$10$" + std::string(53, 'a');

const std::string navicat = R"(/*
 Navicat Premium Data Transfer
 Source Server Type    : MySQL
*/
SET NAMES utf8mb4;
DROP TABLE IF EXISTS `config_info`;
CREATE TABLE `config_info`  (
  `id` bigint(20) NOT NULL AUTO_INCREMENT COMMENT 'id; (it\'s, unique)',
  `content` longtext NOT NULL COMMENT '内容',
  `data_id` varchar(255) NOT NULL,
  `group_id` decimal(10, 2) NULL DEFAULT NULL,
  PRIMARY KEY (`id`) USING BTREE,
  UNIQUE INDEX `uk`(`data_id`, `group_id`) USING BTREE
) ENGINE = InnoDB COMMENT = 'config_info';
-- Records of config_info
BEGIN;
INSERT INTO `config_info` VALUES (1, 'a: \"密码😀\";\r\n# b', 'a', 'G');
COMMIT;
)";

} // namespace

TEST_CASE("the forms of Navicat, SQLyog and files by hand give the same content") {
  const contents wanted{{"a", "a: \"密码😀\";\r\n# b"}};
  CHECK(contents_of(navicat) == wanted);
  CHECK(contents_of(R"(/*
SQLyog Ultimate
*/
/*!40101 SET NAMES utf8 */;
CREATE DATABASE /*!32312 IF NOT EXISTS*/`ry-config`;
USE `ry-config`;
insert  into `config_info`(`id`,`data_id`,`group_id`,`content`,`gmt_create`) values (1,'a','G','a: \"密码😀\";\r\n# b',sysdate());)")
        == wanted);
  CHECK(contents_of(
          "use ry-config;\n# by hand\ninsert into CONFIG_INFO(data_id, group_id, content) value\n"
          "(\"a\", 'G', N'a: \"密码😀\";\r\n# b')")
        == wanted);
  CHECK(
    contents_of(
      R"(INSERT INTO "public"."config_info" OVERRIDING SYSTEM VALUE VALUES (1, 'a', 'G', 'a: "密码😀";)"
      "\r\n# b'::text, 'wrong md5', '2024-01-01', now(), NULL, '', '', '', '', '', '', 'yaml', "
      "NULL);")
    == wanted);
}

TEST_CASE("a file reads the same in each way that editors save it") {
  auto wanted = contents_of(navicat);
  auto with_line_ends = [](std::string_view end) {
    std::string text;
    for (char x : navicat)
      text += x == '\n' ? end : std::string_view(&x, 1);
    return text;
  };
  std::string little = "\xFF\xFE", big = "\xFE\xFF";
  for (auto unit : boost::locale::conv::utf_to_utf<char16_t>(navicat)) {
    little += {static_cast<char>(unit & 0xFF), static_cast<char>(unit >> 8)};
    big += {static_cast<char>(unit >> 8), static_cast<char>(unit & 0xFF)};
  }
  auto marked = "\xEF\xBB\xBF" + navicat;
  for (auto& text :
       {with_line_ends("\r\n"), with_line_ends("\r"), with_line_ends(" \t\n\n"), little, big,
        marked, marked + marked, navicat + '\x1A', navicat.substr(0, navicat.size() - 1)})
    CHECK(contents_of(text) == wanted);
  CHECK(
    error_of(row("'\xC3\xDC\xC2\xEB'")).starts_with("line 1: the value of content is not UTF-8"));
}

TEST_CASE("a backslash is an escape only in MySQL") {
  auto text = R"('\0\b\t\Z\%\_\U\\''x')";
  CHECK(contents_of(row(text))["a"] == "\0\b\t\x1A\\%\\_U\\'x"s);
  for (std::string start :
       {"SET standard_conforming_strings = on;", "SET sql_mode = 'NO_BACKSLASH_ESCAPES';",
        "DROP TABLE \"config_info\";", "CREATE TABLE other (id bigserial);"})
    CHECK(contents_of(start + row(text))["a"] == R"(\0\b\t\Z\%\_\U\\'x)");
  CHECK(contents_of(row(R"(E'\n\101\x42\u4e2d\'')"))["a"] == "\nAB中'");
  CHECK(contents_of(row("$x$a$$'b$x$"))["a"] == "a$$'b");
  CHECK(contents_of(row("0x6162") + row("_utf8mb4 X'63'", "b"))
        == contents{{"a", "ab"}, {"b", "c"}});
  CHECK(error_of(row(R"('a\n')") + "DROP TABLE public.other;").starts_with("line 1: a backslash"));
}

TEST_CASE("a backslash in a file that doesn't show its dialect gets a note") {
  for (
    std::string sql :
    {"CREATE TABLE config_info (id serial, data_id text, group_id text, content text, gmt_create "
     "timestamp without time zone);\n"
     R"(INSERT INTO config_info (data_id, content) VALUES ('a', '^\d+') ON CONFLICT DO NOTHING;)",
     "INSERT INTO nacos.config_info (data_id, content)\nVALUES ('a', 'D:\\new\\temp');"}) {
    auto notes = read(sql)->notes;
    REQUIRE(notes.size() == 1);
    CHECK(notes[0].starts_with("line 2: the file is read as MySQL"));
    CHECK(read("SET standard_conforming_strings = on;" + sql)->notes.empty());
    CHECK(read(sql + "LOCK TABLES `config_info` WRITE;")->notes.empty());
  }
  CHECK(read(row("'no backslash'"))->notes.empty());
}

TEST_CASE("a new order of columns only matters for later rows that name none") {
  auto unnamed = "INSERT INTO config_info VALUES (2, 'b', 'G', 'y');\n"s;
  for (std::string change : {"MODIFY COLUMN content text AFTER id", "ADD x int FIRST"}) {
    auto start = definition + unnamed + "ALTER TABLE config_info " + change + ";\n";
    CHECK(contents_of(start + row("'x'")) == contents{{"a", "x"}, {"b", "y"}});
    CHECK(
      error_of(start + unnamed).starts_with("line 4: the rows need a list of columns, as line 3"));
    CHECK(contents_of(start + "DROP TABLE config_info;" + definition + unnamed).size() == 1);
  }
}

TEST_CASE("updates and deletions change earlier rows") {
  auto start = definition + row("'x x'") + row("'x'", "b");
  CHECK(contents_of(
          start
          + "UPDATE config_info SET content = REPLACE(REPLACE(content, 'x', 'yx'), 'y', 'z'),\n"
            "md5 = MD5(content) WHERE id = 1 AND data_id = 'a';")
        == contents{{"a", "zx zx"}, {"b", "x"}});
  CHECK(contents_of(start
                    + "UPDATE config_info SET data_id = 'c', content = 'y' WHERE data_id = 'b';"
                      "DELETE FROM config_info WHERE data_id = 'a';")
        == contents{{"c", "y"}});
  for (auto& end : {"DELETE FROM config_info;"s, "TRUNCATE TABLE config_info;"s,
                    "DROP TABLE config_info;" + definition})
    CHECK(contents_of(start + end).empty());
}

TEST_CASE("any other change of a table that matters is an error with its line") {
  for (std::string change : {
         "UPDATE config_info SET content = 'y' WHERE data_id LIKE 'a%';",
         "UPDATE config_info SET content = 'y' WHERE id = 1 OR id = 2;",
         "UPDATE config_info SET content = 'y' WHERE data_id = 'A';",
         "UPDATE other JOIN config_info SET content = 'y';",
         "DELETE c FROM config_info c;",
         "INSERT INTO config_info SELECT * FROM other;",
         "INSERT INTO config_info VALUES (2, 'b');",
         "INSERT INTO config_info VALUES (2, 'a', 'G', 'y');",
         "INSERT INTO config_info VALUES (2, 'b', 'G', CONCAT('a', 'b'));",
         "INSERT INTO [dbo].[config_info] VALUES (2, 'b', 'G', 'y');",
         "SET NAMES utf8 INSERT INTO config_info VALUES (2, 'b', 'G', 'y');",
         "ALTER TABLE config_info DROP COLUMN id;",
         "UPDATE config_info SET content = CONCAT(content, 'y') WHERE data_id = 'a';",
         "UPDATE config_info SET content = absent;",
         "UPDATE config_info SET content = f();\nUPDATE config_info SET content = content;",
         "LOAD DATA INFILE 'x' INTO TABLE config_info;",
         "RENAME TABLE config_info TO old;",
         "UPDATE users SET password = 'x' LIMIT 1;",
         "SOURCE more.sql;",
         "INSERT INTO config_info VALUES (2, 'b', 'G', 'y'),",
         "INSERT INTO other VALUES ('",
         "/* open",
         "COPY config_info FROM stdin;",
       }) {
    CAPTURE(change);
    CHECK(error_of(definition + row("'x'") + change).starts_with("line 3: "));
  }
  CHECK(error_of("UPDATE config_info SET content = 'y';").find("not in this file")
        != std::string::npos);
}

TEST_CASE("duplicates follow their statements") {
  auto second = " config_info (data_id, group_id, content) VALUES ('a', 'G', 'y')"s;
  CHECK(contents_of(row("'x'") + "REPLACE INTO" + second)["a"] == "y");
  CHECK(contents_of(row("'x'") + "INSERT IGNORE INTO" + second)["a"] == "x");
  CHECK(contents_of(row("'x'") + "INSERT INTO" + second + " ON CONFLICT DO NOTHING")["a"] == "x");
}

TEST_CASE("the two rows of a public configuration must have the same content") {
  auto start = "INSERT INTO config_info (data_id, tenant_id, gmt_modified, content) VALUES\n"
               "('a', '', '2025-02-01', 'x'),\n('a', 'public', '2025-01-01', "s;
  CHECK(contents_of(start + "'x');") == contents{{"a", "x"}});
  CHECK(error_of(start + "'y');").contains("has another content than in line"));
}

TEST_CASE("the tables of applications are not taken for those of Nacos") {
  auto users = "INSERT INTO users (username, password, enabled) VALUES ('ann', '" + hash
               + "', TRUE);"
                 "INSERT INTO roles (username, role) VALUES ('ann', 'ROLE_ADMIN');";
  CHECK(read(users)->users.at("ann").roles == std::set{"ROLE_ADMIN"s});
  for (auto& sql : {users + "CREATE TABLE orders (id int);",
                    "CREATE TABLE tenant_info (id int, tenant_id int, name text);"s,
                    "INSERT INTO config_info (name, value) VALUES ('a', 'b');"s, "SELECT 'no end"s,
                    ""s, "INSERT INTO his_config_info (data_id, content) VALUES ('a', 'b');"s}) {
    CAPTURE(sql);
    CHECK(!read(sql));
  }
  auto both =
    read("USE shop;" + users
         + "CREATE TABLE orders (id int); UPDATE users SET a = 1 LIMIT 1; USE nacos;" + row("'x'"));
  CHECK(both->users.empty());
  CHECK(both->configs.size() == 1);
  CHECK(error_of("USE a;" + row("'x'") + "USE b;" + row("'x'")).find("two databases")
        != std::string::npos);
}

TEST_CASE("each schema of PostgreSQL is a database of its own") {
  auto set = read("SET standard_conforming_strings = on;"
                  "INSERT INTO nacos.config_info (data_id, content) VALUES ('a', 'x');"
                  "INSERT INTO public.users (username, password) VALUES ('customer', '"
                  + hash + "');");
  CHECK(set->configs.size() == 1);
  CHECK(set->users.empty());
}

TEST_CASE("statements that only mention a table of Nacos are harmless") {
  for (std::string other :
       {"GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.config_info TO app;",
        "CREATE TRIGGER t BEFORE UPDATE ON config_info EXECUTE FUNCTION f();",
        "CREATE TABLE menu (t timestamp ON UPDATE CURRENT_TIMESTAMP, permissions text);",
        "UPDATE menu SET permissions = 'a' WHERE roles = 1;",
        "INSERT INTO menu VALUES (1) ON DUPLICATE KEY UPDATE permissions = 1;"}) {
    CAPTURE(other);
    CHECK(error_of(row("'x'") + other) == "no error");
  }
  CHECK(!read("INSERT INTO sys_config_info VALUES ('no end"));
}

TEST_CASE("what Nacos could not use either is left out with a note") {
  auto set = read(
    row("''")
    + "INSERT INTO tenant_info (kp, tenant_id, tenant_name) VALUES ('2', 'mcp', 'x'), (1, 'dev', "
      "'a&b');"
      "INSERT INTO users VALUES ('LDAP_bob', '"
    + hash + "', 1), ('plain', 'secret', 1), ('slow', '$2a$31$" + hash.substr(7)
    + "', 1);"
      "INSERT INTO roles VALUES ('LDAP_bob', 'dev'), ('LDAP_bob', 'ROLE_ADMIN'), ('gone', 'old');"
      "INSERT INTO permissions VALUES ('dev', ':*:*', 'r'), ('dev', '(a|b):*:*', 'r'), ('old', "
      "':*:*', 'r');");
  CHECK(set->configs.empty());
  CHECK(set->namespaces.at("dev").name == "dev");
  REQUIRE(set->users.size() == 1);
  CHECK(set->users.at("ldap:bob").password_hash == "");
  CHECK(set->users.at("ldap:bob").roles == std::set{"dev"s});
  CHECK(set->permissions.size() == 1);
  CHECK(set->notes.size() == 9);
  for (auto& text : set->notes)
    CHECK(text.find("secret") == text.npos);
}

TEST_CASE("a short file can't take much memory") {
  auto rows = definition + numbered(row("'x'", "#"), 100);
  for (auto& rest :
       {numbered("UPDATE config_info SET content = REPLACE(content, 'x', 'xxxx');", 100),
        "UPDATE config_info SET `` = '" + std::string(20'000, 'x') + "';",
        "UPDATE config_info SET group_id = '" + std::string(8'000, 'x') + "';",
        "INSERT INTO users (username, password) VALUES " + numbered("(#,1),", 3'000) + "(1,1);",
        numbered("CREATE TABLE d#.users (" + numbered("c#,", 150) + "x);", 60)}) {
    CAPTURE(rest.substr(0, 50));
    CHECK(error_of(rows + rest).find("bytes of memory") != std::string::npos);
  }
}

TEST_CASE("the time is checked for each value, and no statement swallows the deadline") {
  struct too_late {};
  auto rows = definition + numbered(row("'x'", "#"), 100);
  auto read_with = [](const std::string& sql, int checks) {
    read_sql(sql, {bytes_max, [&] {
                     if (--checks == 0)
                       throw too_late();
                   }});
  };
  CHECK_NOTHROW(read_with(rows, 10'000));
  for (auto* statement :
       {"UPDATE config_info SET md5 = absent;", "UPDATE config_info SET md5 = NULL;",
        "DELETE FROM config_info WHERE id = 2;"})
    CHECK_THROWS_AS(read_with(rows + numbered(statement, 100), 10'000), too_late);
  CHECK_THROWS_AS(read_with("-- " + std::string(bytes_max, 'x'), 10), too_late);
}
