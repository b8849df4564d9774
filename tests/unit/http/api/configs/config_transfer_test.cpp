#include "import/config_zip.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/zip_of.hpp"

#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

TEST_SUITE_BEGIN("configuration transfer");

using namespace nacre;
using namespace nacre::test;
using namespace std::string_literals;

namespace {

using enum http_method;

using entries = std::vector<std::pair<std::string, std::string>>;

struct transfer_node : http_node {
  explicit transfer_node(options opts = {}) : http_node(std::move(opts)) {}

  /// Imports an archive, which replaces what exists. @returns the answer
  std::string import_zip(const std::string& archive, const std::string& more = "",
                         unsigned status = 200) {
    auto target = "/nacos/v1/cs/configs?import=true&policy=OVERWRITE" + more;
    auto request = request_of(post, "POST", target);
    auto body = "--B\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.zip\"\r\n\r\n"
                + archive + "\r\n--B--\r\n";
    request.content_type = "multipart/form-data; boundary=B";
    request.body = body;
    auto answer = ask(request);
    CHECK(answer.status == status);
    return body_of(answer);
  }
  std::string import_files(const entries& files) { return import_zip(zip_of(files)); }

  void publish(const std::string& data_id, const std::string& more) {
    done(post, "/nacos/v1/cs/configs?group=G&dataId=" + data_id + "&" + more);
  }

  std::string content(const std::string& data_id) {
    return body_of(ask(http_method::get, "/nacos/v1/cs/configs?group=G&dataId=" + data_id));
  }

  const config_version* find(const std::string& data_id, const std::string& group = "G") {
    found = context->configs.table.find({"public", group, data_id});
    return found ? &found->formal : nullptr;
  }

  config_entry_ptr found;
};

/// The configurations that an import left out, with the reasons.
std::string ignored(const std::string& answer) {
  json_document document(answer);
  std::string text;
  for (auto& x : document.root()["data"]["unrecognizedData"].elements())
    text.append(x["itemName"].string().value_or("?"))
      .append(": ")
      .append(x["reason"].string().value_or("?"))
      .append("\n");
  return text;
}

double code_of(const std::string& answer) {
  json_document document(answer);
  return document.root()["code"].number().value_or(-1);
}

std::string text_of(const std::string& answer, std::string_view field) {
  json_document document(answer);
  return std::string(document.root()[field].string().value_or(""));
}

} // namespace

TEST_CASE("an exported configuration keeps all its fields when it is imported") {
  transfer_node node;
  const config_details all = {
    {"type", "yaml"}, {"appName", "~"},  {"desc", "a: b # 中 "},        {"config_tags", "red,blue"},
    {"use", "null"},  {"effect", "- x"}, {"schema", "{\n\"a\": 1\n}\n"}};
  std::string more = "content=one&encryptedDataKey=k%3D";
  for (auto& [name, value] : all)
    more.append("&").append(name).append("=").append(url_encoded(value));
  node.publish("app", more);
  auto archive = node.done(get, "/nacos/v1/cs/configs?exportV2=true&ids=");
  node.done(http_method::del, "/nacos/v1/cs/configs?group=G&dataId=app");
  node.import_zip(archive);
  REQUIRE(node.find("app"));
  CHECK(node.find("app")->details == all);
  CHECK(node.find("app")->encrypted_key == "k=");
  CHECK(node.content("app") == "one");
}

TEST_CASE("a clone has all fields of the original") {
  transfer_node node;
  node.publish("app", "content=one&encryptedDataKey=k&type=json&config_tags=eu&use=u&appName=a");
  node.publish("copy", "content=old&desc=old");
  auto id = (node.find("app"), std::to_string(node.found->id));
  auto body = R"([{"cfgId":")" + id + R"(","dataId":"copy"}])";
  auto request = request_of(post, "POST", "/nacos/v1/cs/configs?clone=true&policy=OVERWRITE");
  request.body = body;
  CHECK(node.ask(request).status == 200);
  auto original = *node.find("app");
  CHECK(node.find("copy")->details == original.details);
  CHECK(node.find("copy")->encrypted_key == "k");
  CHECK(node.content("copy") == "one");
}

TEST_CASE("files in another encoding are converted or named, never stored as they are") {
  transfer_node node;
  auto answer = node.import_files({{"G/latin", "name: M\xFCller"},
                                   {"G/gbk", "name=\xD6\xD0\xCE\xC4"},
                                   {"G/utf8-mark", "\xEF\xBB\xBF"s + "a=1"},
                                   {"G/utf16", "\xFF\xFE" + "a\0=\0\x2D\x4E"s}});
  auto reason = [](const std::string& name) {
    return "G/" + name + ": the content of " + name
           + " is not UTF-8 text. Save it as UTF-8 and try again\n";
  };
  CHECK(ignored(answer) == reason("latin") + reason("gbk"));
  CHECK_FALSE(node.find("latin"));
  CHECK(node.content("utf8-mark") == "a=1");
  CHECK(node.content("utf16") == "a=中");
}

TEST_CASE("an import keeps the details that the archive doesn't have") {
  transfer_node node;
  node.publish("x.json", "content=1&type=yaml&desc=why&appName=shop&config_tags=eu");
  auto before = node.find("x.json")->details;
  node.import_files({{"G/x.json", "2"}});
  CHECK(node.content("x.json") == "2");
  CHECK(node.find("x.json")->details == before);
  // The old metadata only contain the application.
  node.import_files({{"G/x.json", "3"}, {".meta.yml", "G.x~json.app=new\r\n"}});
  before["appName"] = "new";
  CHECK(node.find("x.json")->details == before);
  node.import_files({{"G/new.yml", "4"}});
  CHECK(node.find("new.yml")->type() == "yaml");
}

TEST_CASE("an archive with a damaged file changes nothing") {
  transfer_node node;
  auto archive = zip_of({{"G/a", "1"}, {"G/b", "price=100"}});
  archive[archive.find("price=100") + 6] = '9';
  auto answer = node.import_zip(archive);
  CHECK(code_of(answer) == 100004);
  CHECK(text_of(answer, "message") == "the archive can't be imported: G/b is damaged");
  CHECK_FALSE(node.find("a"));
  CHECK(code_of(node.import_zip("no archive")) == 100004);
}

TEST_CASE("only files that .metadata.yml lists are imported, and the answer names the others") {
  transfer_node node;
  auto answer =
    node.import_files({{"G/listed", "a"},
                       {"G/.env", "b"},
                       {"G/stray", "c"},
                       {".metadata.yml", "metadata:\n- {dataId: listed, group: G, type: text}\n"
                                         "- {dataId: .env, group: G, type: text}\n"
                                         "- {dataId: gone, group: G, type: text}\n"}});
  CHECK(ignored(answer)
        == "G/gone: it is in .metadata.yml, but not in the archive\n"
           "G/stray: it is not in .metadata.yml\n");
  CHECK(node.find("listed"));
  CHECK(node.find(".env"));
  CHECK_FALSE(node.find("stray"));
}

TEST_CASE("invalid metadata are blamed, not the archive") {
  transfer_node node;
  auto import = [&](const std::string& metadata) {
    auto answer = node.import_files({{"G/a", "1"}, {".metadata.yml", metadata}});
    CHECK(code_of(answer) == 100002);
    return text_of(answer, "message");
  };
  const std::string start = "the archive can't be imported: .metadata.yml: ";
  CHECK(import("metadata:\n-\tdataId: a\n").starts_with(start + "line 2: "));
  CHECK(import("a: b") == start + "it has no list with the name metadata");
  CHECK(import("") == start + "it has no list with the name metadata");
  CHECK(import("metadata: [x]") == start + "entry 1 has no dataId");
  CHECK(import("metadata: [\"M\xFC\"]") == start + "it is not UTF-8 text");
  CHECK_FALSE(node.find("a"));
}

TEST_CASE("types in metadata can be written like extensions, in upper or lower case") {
  transfer_node node;
  node.import_files({{"G/a", "1"},
                     {"G/b", "2"},
                     {".metadata.yml", "metadata:\n- {dataId: a, group: G, type: yml}\n"
                                       "- {dataId: b, group: G, type: JSON}\n"}});
  CHECK(node.find("a")->type() == "yaml");
  CHECK(node.find("b")->type() == "json");
  node.import_files({{"G/APP.YML", "3"}});
  CHECK(node.find("APP.YML")->type() == "yaml");
}

TEST_CASE("lines of metadata can end with any line break") {
  transfer_node node;
  auto metadata = "metadata:\r- dataId: d\r  group: G\r  type: xml\r";
  node.import_files({{"G/d", "1"}, {".metadata.yml", metadata}});
  REQUIRE(node.find("d"));
  CHECK(node.find("d")->type() == "xml");
  node.import_files({{"G/a", "1"},
                     {"G/b", "2"},
                     {"G/c", "3"},
                     {".meta.yml", "G.a.app=one\rG.b.app=two\n\nG.c.app=three"}});
  CHECK(node.find("a")->detail("appName") == "one");
  CHECK(node.find("b")->detail("appName") == "two");
  CHECK(node.find("c")->detail("appName") == "three");
}

TEST_CASE("archives that people pack themselves are understood") {
  transfer_node node;
  auto answer = node.import_files({{"export/", ""},
                                   {"export/G/a", "1"},
                                   {"export/H/b", "2"},
                                   {"export/H/.b.swp", "x"},
                                   {"export/H/Thumbs.db", "x"},
                                   {"export/H/.DS_Store", "x"},
                                   {"__MACOSX/export/G/._a", "x"},
                                   {".idea/workspace.xml", "x"}});
  CHECK(node.find("a", "G"));
  CHECK(node.find("b", "H"));
  CHECK(node.context->configs.table.size() == 2);
  CHECK(ignored(answer)
        == "H/.b.swp: it is hidden, and no .metadata.yml lists it\n"
           "H/Thumbs.db: it is hidden, and no .metadata.yml lists it\n"
           ".idea/workspace.xml: it is hidden, and no .metadata.yml lists it\n");
  node.import_files({{".\\G\\windows", "3"}, {"./G/linux", "4"}});
  CHECK(node.find("windows"));
  CHECK(node.find("linux"));
  auto metadata = "metadata: [{dataId: c, group: G, type: json}]";
  node.import_files({{"export/G/c", "5"}, {"export/.metadata.yml", metadata}});
  CHECK(node.find("c")->type() == "json");
  node.import_files({{"G/d", "6"}, {".metadata.yml", "metadata: []"}});
  CHECK(node.find("d"));
}

TEST_CASE("an import stores nothing that a publish refuses") {
  transfer_node node;
  auto metadata = "metadata:\n- {dataId: a, group: G, type: text, appName: " + std::string(129, 'x')
                  + "}\n- {dataId: b, group: G, type: text}\n- {dataId: \xE4\xB8\xAD, group: G, "
                    "type: text}\n";
  auto answer = node.import_files(
    {{"G/a", "1"}, {"G/b", " "}, {"G/\xE4\xB8\xAD", "1"}, {".metadata.yml", metadata}});
  CHECK(code_of(answer) == 100005);
  CHECK(ignored(answer)
        == "G/a: too long appName, over 128\nG/b: content is blank :  \n"
           "G/中: Param 'dataId' is illegal, illegal characters should not appear in the param.\n");
  // The name of a program that knows only GBK.
  CHECK(ignored(node.import_files({{"G/\xD6\xD0", "1"}, {"G/c", "1"}}))
        == "G/\uFFFD\uFFFD: its name is not UTF-8\n");
  CHECK(node.context->configs.table.size() == 1);
}

TEST_CASE("without the check of names, archives can contain any letters") {
  options opts;
  opts.limits.param_check_enabled = false;
  transfer_node node(opts);
  node.import_files({{"G/订单.yml", "1"}});
  CHECK(node.find("订单.yml"));
}

TEST_CASE("an import can have more configurations than writes can wait") {
  transfer_node node;
  constexpr int count = 12'000;
  entries files;
  for (int i = 0; i < count; ++i)
    files.emplace_back("G/" + std::to_string(i), "1");
  auto answer = node.import_files(files);
  CHECK(answer.find(R"("succCount":12000,)") != answer.npos);
  CHECK(node.context->configs.table.size() == count);
}

TEST_CASE("an export without configurations is an empty archive") {
  transfer_node node;
  for (auto version : {"export", "exportV2"}) {
    auto archive = node.done(get, "/nacos/v1/cs/configs?ids=&tenant=none&"s + version + "=true");
    auto read = read_config_zip(archive);
    REQUIRE(std::get_if<config_archive_contents>(&read));
    CHECK(std::get<config_archive_contents>(read).configs.empty());
  }
}

TEST_CASE("ids that are no numbers are refused instead of ignored") {
  transfer_node node;
  node.publish("a", "content=1");
  CHECK(node.ask(http_method::del, "/nacos/v1/cs/configs?delType=ids&ids=G%40%40a").status == 400);
  CHECK(node.ask(http_method::del, "/nacos/v3/admin/cs/config/batch?ids=x").status == 400);
  CHECK(node.ask(get, "/nacos/v1/cs/configs?exportV2=true&ids=x").status == 400);
  CHECK(node.find("a"));
}

TEST_CASE("ids of another namespace are skipped if the request names one") {
  transfer_node node;
  node.publish("a", "content=1");
  auto ids = "ids=" + std::to_string(node.context->configs.table.find({"public", "G", "a"})->id);
  auto exported = [&](const std::string& more) {
    auto read =
      read_config_zip(node.done(get, "/nacos/v3/console/cs/config/export2?" + ids + more));
    return std::get<config_archive_contents>(read).configs.size();
  };
  CHECK(exported("&namespaceId=other") == 0);
  for (auto* more : {"", "&namespaceId=", "&namespaceId=public"})
    CHECK(exported(more) == 1);
  node.done(http_method::del, "/nacos/v3/admin/cs/config/batch?namespaceId=other&" + ids);
  CHECK(node.find("a"));
  node.done(http_method::del, "/nacos/v3/admin/cs/config/batch?" + ids);
  CHECK_FALSE(node.find("a"));
}

TEST_CASE("a preview changes nothing, and its digest protects what has changed since") {
  transfer_node node;
  node.publish("same", "content=1");
  node.publish("other", "content=old");
  auto archive = zip_of({{"G/new", "1"}, {"G/other", "1"}, {"G/same", "1"}});
  auto preview = [&] {
    auto text = node.import_zip(archive, "&preview=true");
    CHECK(text.find(R"("planData":[{"dataId":"new","group":"G","action":"add"},)"
                    R"({"dataId":"other","group":"G","action":"replace"},)"
                    R"({"dataId":"same","group":"G","action":"keep"}])")
          != text.npos);
    json_document answer(text);
    return "&digest=" + std::string(answer.root()["data"]["digest"].string().value_or(""));
  };
  auto digest = preview();
  node.publish("other", "content=unseen");
  node.import_zip(archive, digest, 409);
  node.import_zip(archive, "&preview=ture", 400);
  CHECK(node.content("other") == "unseen");
  CHECK_FALSE(node.find("new"));
  node.import_zip(archive, preview());
  CHECK(node.content("other") == "1");
  CHECK(node.content("new") == "1");
}

TEST_CASE("an export that is too large names its largest group") {
  http_node node;
  std::uint64_t id = 0;
  for (auto [group, bytes] :
       {std::pair("orders", 70'000'000U), {"versions", 40'000'000}, {"versions", 40'000'000}}) {
    auto x = std::make_shared<config_entry>();
    x->id = x->formal.number = ++id;
    x->key = {"public", group, std::to_string(id)};
    x->formal.bytes = bytes;
    node.context->configs.table.set(x->key, x);
  }
  auto answer = node.get("/nacre/admin/configs/export");
  CHECK(answer.status == 400);
  CHECK(body_of(answer).contains("The largest group is versions with 80000000 bytes"));
}

TEST_SUITE_END();
