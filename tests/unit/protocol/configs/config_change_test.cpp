#include "protocol/configs/config_change.hpp"

#include <doctest/doctest.h>

#include "protocol/configs/visible_config.hpp"

TEST_SUITE_BEGIN("configuration changes");

using namespace nacre;
using configs::publish;

namespace {

const config_key key{"public", "G", "app.yaml"};

publish publish_text(std::string content, std::string gray = "", std::string clients = "") {
  publish x;
  x.key = key;
  x.content = std::move(content);
  x.gray = std::move(gray);
  x.clients = std::move(clients);
  return x;
}

/// Applies a change that must succeed. @returns its effect on configurations, if there is one
std::optional<configs::effect> done(config_state& state, configs::change x, std::int64_t ms = 1) {
  auto result = configs::apply(state, std::move(x), ms);
  CHECK(result.what == configs::result::code::done);
  auto* effect = std::get_if<configs::effect>(&result.effect);
  return effect ? std::optional(*effect) : std::nullopt;
}

} // namespace

TEST_CASE("a new content creates a version, an event and no other change of the entry") {
  config_state state;
  auto first = done(state, publish_text("one"), 5);
  REQUIRE(first);
  CHECK(first->events.size() == 1);
  CHECK(first->events[0].what == config_event::kind::created);
  CHECK(*first->content == "one");
  CHECK(first->now->formal.md5 == "f97c5d29941bfb1b2fdab0874906ab82");
  auto second = done(state, publish_text("two"), 7);
  REQUIRE(second);
  CHECK(second->events[0].what == config_event::kind::updated);
  CHECK(second->events[0].before.number == first->now->formal.number);
  CHECK(second->now->id == first->now->id);
  CHECK(second->now->created_ms == 5);
  CHECK(second->now->formal.modified_ms == 7);
}

TEST_CASE("the same content again changes only the details") {
  config_state state;
  done(state, publish_text("one"));
  auto again = publish_text("one");
  again.details = {{"desc", "words"}};
  auto effect = done(state, std::move(again));
  REQUIRE(effect);
  CHECK(effect->events.empty());
  CHECK(effect->content_number == effect->now->formal.number); // for nodes that lack it
  CHECK(effect->now->formal.detail("desc") == "words");
}

TEST_CASE("details stay until they are replaced or removed") {
  config_state state;
  auto x = publish_text("one");
  x.details = {{"type", "yaml"}, {"desc", "words"}, {"appName", "app"}};
  done(state, x);
  x = publish_text("two");
  x.details = {{"appName", ""}};
  auto& formal = done(state, x)->now->formal;
  CHECK(formal.type() == "yaml");
  CHECK(formal.detail("desc") == "words");
  CHECK(formal.detail("appName").empty());
}

TEST_CASE("a conditional publish replaces only the expected content") {
  config_state state;
  auto conditional = [](std::string content, std::string md5) {
    auto x = publish_text(std::move(content));
    x.only_if = publish::condition::same_md5;
    x.expected_md5 = std::move(md5);
    return x;
  };
  // Dubbo sends "0" if there was no configuration.
  done(state, conditional("one", "0"));
  auto refused = configs::apply(state, conditional("two", "0"), 1);
  CHECK(refused.what == configs::result::code::conflict);
  CHECK(refused.text == "Cas publish fail, server md5 may have changed.");
  CHECK(state.find(key)->formal.bytes == 3);
  done(state, conditional("three", "f97c5d29941bfb1b2fdab0874906ab82"));
  CHECK(state.find(key)->formal.bytes == 5);
}

TEST_CASE("removing the formal version removes the gray ones too") {
  config_state state;
  done(state, publish_text("formal"));
  done(state, publish_text("blue", "tag_blue"));
  auto effect = done(state, configs::remove{key, {}, {}, {}});
  REQUIRE(effect);
  CHECK(effect->events.size() == 2);
  CHECK_FALSE(effect->now);
  CHECK(state.entries.empty());
  CHECK_FALSE(done(state, configs::remove{key, {}, {}, {}}));
}

TEST_CASE("a client sees the version for its address or tag") {
  config_state state;
  done(state, publish_text("formal"));
  done(state, publish_text("blue", "tag_blue"));
  done(state, publish_text("beta", "beta", "10.0.0.1, 10.1.0.0/16"));
  auto* entry = state.find(key);
  auto sees = [&](const config_reader& who) {
    auto visible = visible_to(who, entry);
    return !visible.version ? "nothing" : visible.gray ? visible.gray->name : "formal";
  };
  CHECK(sees({.ip = "10.0.0.9"}) == "formal");
  CHECK(sees({.ip = "10.0.0.1"}) == "beta");
  CHECK(sees({.ip = "10.1.2.3"}) == "beta");
  CHECK(sees({.ip = "10.0.0.9", .tag = "blue"}) == "tag_blue");
  CHECK(sees({.ip = "10.0.0.9", .tag = "green"}) == "formal");
  CHECK(sees({.ip = "10.0.0.9", .wanted_tag = "green"}) == "nothing");
  CHECK(sees({.ip = "10.0.0.1", .tag = "blue", .wanted_tag = "blue"}) == "beta");
}

TEST_CASE("a long content arrives in parts, in any order") {
  config_state state;
  auto x = publish_text("");
  x.upload = 7;
  x.parts = 2;
  done(state, configs::add_part{7, 1, "b"});
  CHECK(configs::apply(state, x, 1).what == configs::result::code::incomplete);
  done(state, configs::add_part{7, 0, "a"});
  auto effect = done(state, x);
  REQUIRE(effect);
  CHECK(*effect->content == "ab");
  CHECK(state.uploads.empty());
}

TEST_CASE("uploads that nobody finishes are removed") {
  config_state state;
  done(state, configs::add_part{1, 0, "a"}, 0);
  done(state, configs::add_part{2, 0, "a"}, 70'000);
  CHECK(state.uploads.size() == 1);
}

TEST_SUITE_END();
