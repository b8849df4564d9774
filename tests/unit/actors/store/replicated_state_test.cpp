// The effects of the store's commands, and the encoding of the state.
#include <doctest/doctest.h>

#include <array>
#include <limits>
#include <numeric>

#include "actors/store/replicated_state.hpp"
#include "protocol/model/override_change.hpp"
#include "protocol/wire/store_codec.hpp"
#include "protocol/wire/wire_archive.hpp"

TEST_SUITE_BEGIN("replicated state");

using namespace nacre;
using namespace nacre::replicated;

namespace {

const service_name orders{"public", "DEFAULT_GROUP", "orders"};

/// A state with one node that requests changes.
struct asked_state {
  replicated_state::applied ask(command what) {
    request x;
    x.session = 1;
    x.number = ++number;
    x.by = "10.0.0.9";
    x.at_ms = static_cast<std::int64_t>(1'000 * number);
    x.what = std::move(what);
    x.rules = rules;
    return state.apply(x, number);
  }

  replicated_state state;
  std::uint64_t number = 0;
  std::uint8_t rules = default_rules;
};

override_change overlay(std::string id, override_change::kind how, metadata_map metadata,
                        double weight = 1.0) {
  return {std::move(id), {weight, true, std::move(metadata), {}, 0}, how};
}

put_instance persistent(std::string ip, std::uint16_t port) {
  instance x;
  x.ip = std::move(ip);
  x.port = port;
  x.ephemeral = false;
  return {orders, x};
}

using how = override_change::kind;

template <class... Parts>
std::string encoded(const Parts&... parts) {
  wire::frame_writer out;
  out(parts...);
  return out.finish();
}

/// The change, if it has this type.
template <class Change>
const Change& changed_as(const replicated_state::applied& x) {
  return std::get<Change>(x.change.value());
}

} // namespace

TEST_CASE("an override has its author and time, and metadata can be added and removed") {
  asked_state s;
  auto done =
    s.ask(put_overrides{orders, {overlay("a:1:DEFAULT", how::replace, {{"k", "1"}}, 5.0)}});
  REQUIRE(done.done.ok());
  CHECK(changed_as<overrides_changed>(done).now == s.state.find(orders)->overrides);
  s.ask(put_overrides{orders,
                      {overlay("a:1:DEFAULT", how::add_metadata, {{"l", "2"}}),
                       overlay("b:1:DEFAULT", how::remove_metadata, {{"l", "2"}})}});
  auto& overrides = *s.state.find(orders)->overrides;
  REQUIRE(overrides.size() == 1); // b had no such key
  auto& x = *overrides.at("a:1:DEFAULT");
  CHECK(x.weight == 5.0);
  CHECK(x.metadata == metadata_map{{"k", "1"}, {"l", "2"}});
  CHECK(x.set_by == "10.0.0.9");
  CHECK(x.set_ms == 2'000);
}

TEST_CASE("equal overrides of one command share an object") {
  asked_state s;
  s.ask(put_overrides{
    orders, {overlay("a:1:D", how::replace, {}, 2.0), overlay("b:1:D", how::replace, {}, 2.0)}});
  auto& overrides = *s.state.find(orders)->overrides;
  CHECK(overrides.at("a:1:D") == overrides.at("b:1:D"));
}

TEST_CASE("a change of a shared override is applied once, and each instance gets it") {
  asked_state s;
  s.ask(put_overrides{orders,
                      {overlay("a:1:D", how::replace, {{"k", "1"}}),
                       overlay("b:1:D", how::replace, {{"k", "1"}}),
                       overlay("c:1:D", how::replace, {{"other", "1"}})}});
  s.ask(put_overrides{orders,
                      {overlay("a:1:D", how::add_metadata, {{"l", "2"}}),
                       overlay("c:1:D", how::add_metadata, {{"l", "2"}}),
                       overlay("b:1:D", how::add_metadata, {{"l", "2"}}),
                       overlay("b:1:D", how::add_metadata, {{"l", "3"}}),
                       overlay("a:1:D", how::remove_metadata, {{"k", ""}}),
                       overlay("d:1:D", how::add_metadata, {{"l", "2"}}, 7.0)}});
  auto& overrides = *s.state.find(orders)->overrides;
  CHECK(overrides.at("a:1:D")->metadata == metadata_map{{"l", "2"}});
  CHECK(overrides.at("b:1:D")->metadata == metadata_map{{"k", "1"}, {"l", "3"}});
  CHECK(overrides.at("c:1:D")->metadata == metadata_map{{"l", "2"}, {"other", "1"}});
  CHECK(overrides.at("d:1:D")->weight == 7.0);
}

TEST_CASE("overrides that differ in one bit stay separate, also in a stored state") {
  for (auto other : {0.0, 1.0}) {
    asked_state s;
    auto odd = other == 0.0 ? -0.0 : std::numeric_limits<double>::quiet_NaN();
    s.ask(put_overrides{
      orders,
      {overlay("a:1:D", how::replace, {}, odd), overlay("b:1:D", how::replace, {}, other)}});
    auto& overrides = *s.state.find(orders)->overrides;
    CHECK(overrides.at("a:1:D") != overrides.at("b:1:D"));
    auto bytes = s.state.save();
    CHECK(replicated_state::load(bytes).save() == bytes);
  }
}

TEST_CASE("the expiry mark of an old override doesn't remove a newer one") {
  asked_state s;
  s.ask(put_overrides{orders, {overlay("a:1:D", how::replace, {})}});
  s.ask(put_overrides{orders, {overlay("a:1:D", how::replace, {}, 3.0)}});
  s.ask(expire_overrides{orders, {{"a:1:D", 1'000}}});
  REQUIRE(s.state.find(orders));
  s.ask(expire_overrides{orders, {{"a:1:D", 2'000}}});
  CHECK_FALSE(s.state.find(orders)); // the override is gone
}

TEST_CASE("a service is created once, and updates keep its type and clusters") {
  asked_state s;
  service_metadata settings;
  settings.protect_threshold = 0.5;
  CHECK(changed_as<metadata_changed>(s.ask(create_service{orders, settings})).now);
  CHECK(s.ask(create_service{orders, settings}).done.code == ec::service_exists);
  cluster_metadata cluster;
  cluster.check_port = 81;
  CHECK(s.ask(put_cluster{orders, false, "c", cluster}).done.ok());
  settings.ephemeral = true;
  settings.protect_threshold = 0.7;
  CHECK(s.ask(update_service{orders, settings}).done.ok());
  auto& stored = *s.state.find(orders)->metadata;
  CHECK_FALSE(stored.ephemeral);
  CHECK(stored.protect_threshold == 0.7);
  CHECK(stored.clusters.at("c").check_port == 81);
}

TEST_CASE("persistent instances are found by their address") {
  asked_state s;
  CHECK(s.ask(persistent("10.0.0.1", 80)).done.ok());
  CHECK(s.ask(persistent("10.0.0.1", 81)).done.ok());
  auto again = persistent("10.0.0.1", 80);
  again.what.weight = 2.0;
  CHECK(changed_as<instance_put>(s.ask(again)).now->weight == 2.0);
  CHECK(s.state.instances() == 2);
  CHECK(s.state.find(orders)->instances.at({"10.0.0.1", 80}).what->weight == 2.0);
  CHECK(s.ask(remove_service{orders}).done.code == ec::service_not_empty);
  CHECK(s.ask(remove_instance{orders, "10.0.0.1", 80}).done.ok());
  CHECK_FALSE(s.ask(remove_instance{orders, "10.0.0.1", 80}).change);
  CHECK(s.ask(remove_instance{orders, "10.0.0.1", 81}).done.ok());
  CHECK(s.state.instances() == 0);
  CHECK(changed_as<service_removed>(s.ask(remove_service{orders})).service == orders);
}

TEST_CASE("health that was set stays until the next change, and has its time") {
  asked_state s;
  s.ask(persistent("10.0.0.1", 80));
  auto first = s.ask(set_health{orders, "10.0.0.1", 80, false});
  auto changed = changed_as<instance_put>(first);
  CHECK_FALSE(changed.now->healthy);
  CHECK(changed.unhealthy_since_ms == 2'000);
  CHECK_FALSE(s.ask(set_health{orders, "10.0.0.1", 80, false}).change); // no change
  CHECK_FALSE(s.ask(set_health{orders, "10.0.0.2", 80, false}).change); // it doesn't exist
  CHECK_FALSE(s.ask(set_health{{"public", "g", "none"}, "10.0.0.1", 80, false}).change);
  auto bytes = s.state.save();
  CHECK(replicated_state::load(bytes).save() == bytes);
  auto back = changed_as<instance_put>(s.ask(set_health{orders, "10.0.0.1", 80, true}));
  CHECK(back.now->healthy);
  CHECK(back.unhealthy_since_ms == 0);
}

namespace {

configs::publish publishing(std::string content) {
  configs::publish x;
  x.key = {"public", "G", "a"};
  x.content = std::move(content);
  x.details = {{"type", "yaml"}};
  return x;
}

} // namespace

TEST_CASE("a snapshot of an unknown format is refused") {
  auto bytes = replicated_state().save();
  for (char other : {'\0', static_cast<char>(bytes[0] + 1)}) {
    bytes[0] = other;
    CHECK_THROWS_AS(replicated_state::load(bytes), unreadable_frame);
  }
}

TEST_CASE("a snapshot of the first format can be read") {
  wire::frame_writer out;
  const std::map<std::string, namespace_record> namespaces{{"dev", {"dev", "Dev", "d"}}};
  constexpr std::uint32_t none = 0;
  out(std::uint8_t{1}, namespaces, std::vector<std::pair<std::string, std::string>>(), none, none);
  CHECK(replicated_state::load(out.finish()).namespaces().contains("dev"));
}

TEST_CASE("configurations are stored, but not their contents") {
  asked_state s;
  s.ask(change_config{publishing("a content")});
  s.ask(change_config{configs::set_capacity{"group|G", {0, 7, 0, 0, 0}}});
  auto bytes = s.state.save();
  CHECK(bytes.find("a content") == bytes.npos);
  auto back = replicated_state::load(bytes);
  CHECK(back.save() == bytes);
  REQUIRE(back.configs().entries.size() == 1);
  CHECK(back.configs().entries.begin()->second->formal.md5.size() == 32);
  CHECK(back.configs().capacities.at("group|G").quota == 7);
}

TEST_CASE("users, roles and permissions are stored") {
  asked_state s;
  auto change = [&](access::change x) { return s.ask(change_access{std::move(x)}); };
  CHECK(s.state.is_empty());
  change(access::create_token_key{"key"});
  CHECK(s.state.is_empty()); // nodes create the key themselves
  CHECK(change(access::create_user{"nacos", "hash", true}).done.ok());
  CHECK_FALSE(s.state.is_empty());
  change(access::create_user{"ann", "hash"});
  change(access::add_role{"reader", "ann"});
  auto done = change(access::add_permission{"reader", {"ns1:*:*", "r"}});
  CHECK(changed_as<access_changed>(done).now.get() == &s.state.access());
  auto refused = change(access::create_user{"ann", "hash"});
  CHECK(refused.done.code == ec::illegal_value);
  CHECK_FALSE(refused.change);

  auto bytes = s.state.save();
  auto back = replicated_state::load(bytes);
  CHECK(back.save() == bytes);
  auto& stored = back.access();
  CHECK(stored.token_key == "key");
  CHECK(stored.has_role("nacos", admin_role));
  CHECK(stored.users.at("ann").password_hash == "hash");
  CHECK(stored.users.at("ann").tokens_from_s == 4); // the second after the request
  CHECK(stored.permissions.at("reader") == std::vector{permission{"ns1:*:*", "r"}});
  auto published = back.everything();
  auto changed = std::find_if(published.begin(), published.end(),
                              [](auto& x) { return std::holds_alternative<access_changed>(x); });
  REQUIRE(changed != published.end());
  CHECK(std::get<access_changed>(*changed).now.get() == &stored);
}

TEST_CASE("an ephemeral service refuses persistent instances") {
  asked_state s;
  service_metadata settings;
  settings.ephemeral = true;
  s.ask(create_service{orders, settings});
  auto refused = s.ask(persistent("10.0.0.1", 80));
  CHECK(refused.done.code == ec::kind_conflict);
  CHECK(refused.done.text
        == "Current service DEFAULT_GROUP@@orders is ephemeral service, can't register persistent "
           "instance.");
  CHECK(s.state.instances() == 0);
}

TEST_CASE("a service with persistent instances stays persistent, whatever its settings say") {
  service_metadata settings;
  settings.ephemeral = true; // an outdated value
  for (bool of_cluster : {true, false}) {
    asked_state s;
    s.ask(persistent("10.0.0.1", 80));
    of_cluster ? s.ask(put_cluster{orders, true, "c", {}})
               : s.ask(update_service{orders, settings});
    CHECK_FALSE(s.state.find(orders)->metadata->ephemeral);
    CHECK(s.ask(persistent("10.0.0.1", 81)).done.ok());
  }
}

TEST_CASE("commands that release 0.1.0 also applies have the same effect there") {
  asked_state s;
  s.rules = 1;
  s.ask(persistent("10.0.0.1", 80));
  s.ask(put_cluster{orders, true, "c", {}});
  CHECK(s.state.find(orders)->metadata->ephemeral);
  for (auto version : {"go:9.9.9", "java:0.3.0"})
    CHECK(s.ask(set_switch{"pushVersion", version}).done.ok());
  auto loaded = replicated_state::load(s.state.save()).switches();
  CHECK(loaded->push_java_version == "0.3.0");
  CHECK(loaded->push_go_version == switch_domain().push_go_version);

  request x;
  x.rules = 1;
  x.what = put_cluster{orders, true, "c", {}};
  auto bytes = encode_request(x);
  CHECK(bytes.front() == 1);
  CHECK(decode_request(bytes).rules == 1);
}

TEST_CASE("a snapshot keeps ended logins and the parts of overrides") {
  asked_state s;
  CHECK(
    s.ask(change_parts{orders, {{"a:1:D", {.reason = "disk"}}, {"a:1:D", {.reason = "deploy"}}}})
      .done.ok());
  s.rules = newest_rules;
  CHECK(s.ask(change_access{access::remove_user{"ldap:ann"}}).done.ok());
  auto loaded = replicated_state::load(s.state.save());
  CHECK(loaded.access().tokens_from_s.contains("ldap:ann"));
  auto overrides = std::get<overrides_changed>(loaded.everything().front()).now;
  CHECK(parts_of(override_in(overrides, "a:1:D")).size() == 2);
}

TEST_CASE("the wire level, the rules and the snapshot format are those of 0.3.0") {
  CHECK(static_cast<int>(node_level) == 18);
  CHECK(int{newest_rules} == 3);
  CHECK(replicated_state().save().front() == 14);
}

TEST_CASE("an unchanged formal content ends the rollout only with rules 3") {
  const config_key key{"public", "G", "app"};
  for (std::uint8_t rules : {2, 3}) {
    CAPTURE(int{rules});
    asked_state s;
    s.rules = rules;
    auto is_open_after = [&](std::string content, std::string_view gray) {
      configs::publish x;
      x.key = key;
      x.content = std::move(content);
      x.gray = gray;
      if (gray.empty() && rules == 3)
        x.details[rollout_end_detail] = rollout_end::replaced;
      REQUIRE(s.ask(change_config{std::move(x)}).done.ok());
      return s.state.configs().find(key)->gray(rollout_name) != nullptr;
    };
    CHECK_FALSE(is_open_after("old", ""));
    CHECK(is_open_after("new", rollout_name));
    CHECK(is_open_after("old", "tag_blue"));
    CHECK(is_open_after("old", "") == (rules == 2));
    CHECK(s.state.configs().find(key)->formal.number == 1);
    CHECK_FALSE(is_open_after("fix", ""));
  }
}

TEST_CASE("fields of an override that are set at the same time are all kept") {
  asked_state s;
  auto change = [&](how kind, instance_override content) {
    s.ask(put_overrides{orders, {{"a:1:DEFAULT", std::move(content), kind}}});
  };
  // Each caller sends the fields that it doesn't change as it has last seen them.
  change(how::set_weight, {7.0, true, {}});
  change(how::set_enabled, {1.0, false, {}});
  change(how::set_metadata, {1.0, true, {{"k", "v"}}});
  auto& stored = *s.state.find(orders)->overrides->at("a:1:DEFAULT");
  CHECK(stored.weight == 7.0);
  CHECK_FALSE(stored.enabled);
  CHECK(stored.metadata == metadata_map{{"k", "v"}});
}

TEST_CASE("moves of homes are saved") {
  asked_state s;
  s.ask(change_sites{sites::put_site{{"east", {"10.1.0.1"}}}});
  s.ask(change_sites{sites::put_home{{"prod", "G"}, "east", "7"}});
  s.ask(change_sites{sites::set_home{{{"prod", "*"}, "east", "7"}, true}});
  s.ask(change_sites{sites::set_home{{{"prod", "G"}, "here"}}});
  auto saved = s.state.save();
  auto loaded = replicated_state::load(saved);
  CHECK(loaded.save() == saved);
  CHECK(loaded.mirrors().setting_of({"prod", "future"})->is_leaving());
  CHECK(!loaded.mirrors().setting_of({"prod", "G"}));
  CHECK(loaded.mirrors().past_of({"prod", "G"})->stores == std::vector<std::string>{"7"});
}

TEST_CASE("a group that has moved here since the preview keeps its changes") {
  asked_state s;
  s.ask(change_sites{sites::put_site{{"east", {"10.1.0.1"}}}});
  const sites::set_home first{{{"prod", "G"}, "east", "7"}, false, 0};
  s.ask(change_sites{first});
  CHECK(s.state.mirrors().find({"prod", "G"})->stage == mirror_stage::loading);
  s.ask(change_sites{sites::set_home{{{"prod", "G"}, "here"}}});
  s.ask(change_sites{first});
  CHECK(s.state.mirrors().find({"prod", "G"})->is_leaving());
}

TEST_CASE("overrides keep their reason and end") {
  asked_state s;
  s.ask(put_overrides{orders, {overlay("a:1:DEFAULT", how::replace, {})}});
  s.ask(put_limited_overrides{{orders, {overlay("a:1:DEFAULT", how::set_enabled, {})}},
                              {"reboot", 5'000}});
  auto saved = s.state.save();
  auto loaded = replicated_state::load(saved);
  CHECK(loaded.save() == saved);
  auto& x = *loaded.find(orders)->overrides->at("a:1:DEFAULT");
  CHECK(x.reason == "reboot");
  CHECK(x.until_ms == 5'000);
  // A change of one field through Nacos' API keeps both, and a complete replacement removes them.
  s.ask(put_overrides{orders, {overlay("a:1:DEFAULT", how::set_weight, {})}});
  CHECK(s.state.find(orders)->overrides->at("a:1:DEFAULT")->until_ms == 5'000);
  s.ask(put_overrides{orders, {overlay("a:1:DEFAULT", how::replace, {})}});
  CHECK(s.state.find(orders)->overrides->at("a:1:DEFAULT")->until_ms == 0);
}

TEST_CASE("namespaces and switches are stored") {
  asked_state s;
  CHECK(s.ask(put_namespace{{"dev", "Dev", "d"}, false}).done.ok());
  CHECK(s.ask(put_namespace{{"dev", "Dev", "d"}, false}).done.code == ec::namespace_exists);
  CHECK(s.ask(put_namespace{{"dev", "Other", "d"}, true}).done.ok());
  CHECK(s.ask(put_namespace{{"x", "X", ""}, true}).done.code == ec::namespace_not_found);
  CHECK(s.state.namespaces().at("dev").name == "Other");
  CHECK(s.ask(remove_namespace{"dev"}).change);
  CHECK_FALSE(s.ask(remove_namespace{"dev"}).change);
  CHECK(s.ask(set_switch{"pushEnabled", "false"}).change);
  // Even without a change, the command is published, because a node may have its own value.
  CHECK_FALSE(
    changed_as<switches_changed>(s.ask(set_switch{"pushEnabled", "false"})).now->push_enabled);
  CHECK(s.ask(set_switch{"nobody knows it", "1"}).done.ok());
  for (auto version : {"go:9.9.9", "java:0.3.0", "go:9.9.8"})
    CHECK(s.ask(set_switch{"pushVersion", version}).done.ok());
  auto loaded = replicated_state::load(s.state.save()).switches();
  CHECK(loaded->push_go_version == "9.9.8");
  CHECK(loaded->push_java_version == "0.3.0");
  CHECK(s.ask(set_switch{"distroThreshold", "x"}).done.code == ec::illegal_value);
  CHECK_FALSE(s.state.switches()->push_enabled);
}

TEST_CASE("a request that arrives twice takes effect once") {
  replicated_state state;
  request x;
  x.session = 7;
  x.number = 1;
  x.what = put_namespace{{"dev", "Dev", ""}, false};
  CHECK(state.apply(x, 1).done.ok());
  auto again = state.apply(x, 2);
  CHECK(again.done.ok());
  CHECK_FALSE(again.change);
  auto other = x;
  other.session = 8; // another node requests the same
  CHECK(state.apply(other, 3).done.code == ec::namespace_exists);
  auto later = x;
  later.number = 2;
  later.answered_below = 2;
  later.what = remove_namespace{"dev"};
  CHECK(state.apply(later, 4).change);
  CHECK_FALSE(state.apply(x, 5).change); // the response was sent long ago
}

TEST_CASE("the state can be restored from its bytes, but not from a part of them") {
  asked_state s;
  service_metadata settings;
  settings.metadata = {{"a", "b"}};
  settings.clusters["c"].checker.path = "/ok";
  s.ask(create_service{orders, settings});
  s.ask(persistent("10.0.0.1", 80));
  s.ask(put_overrides{orders, {overlay("10.0.0.1:80:DEFAULT", how::replace, {{"k", "v"}}, 9.0)}});
  s.ask(put_namespace{{"dev", "Dev", "d"}, false});
  s.ask(set_switch{"pushEnabled", "false"});
  auto bytes = s.state.save();
  auto back = replicated_state::load(bytes);
  CHECK(back.save() == bytes);
  CHECK(back.instances() == 1);
  CHECK_FALSE(back.switches()->push_enabled);
  CHECK(back.find(orders)->metadata->clusters.at("c").checker.path == "/ok");
  CHECK(back.find(orders)->overrides->at("10.0.0.1:80:DEFAULT")->weight == 9.0);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_THROWS_AS(replicated_state::load(bytes.substr(0, size)), unreadable_frame);
  CHECK_THROWS_AS(replicated_state::load(bytes + "x"), unreadable_frame);
}

TEST_CASE("each command can be restored from its bytes, but not from a part of them") {
  service_metadata settings;
  settings.protect_threshold = 0.25;
  const command all[] = {
    put_overrides{orders, {overlay("a:1:D", how::add_metadata, {{"k", "v"}})}},
    put_limited_overrides{{orders, {overlay("a:1:D", how::set_enabled, {})}}, {"reboot", 5}},
    expire_overrides{orders, {{"a:1:D", 5}}},
    create_service{orders, settings},
    update_service{orders, settings},
    put_cluster{orders, true, "c", {}},
    remove_service{orders},
    persistent("10.0.0.1", 80),
    remove_instance{orders, "10.0.0.1", 80},
    put_namespace{{"dev", "Dev", "d"}, true},
    remove_namespace{"dev"},
    set_switch{"pushEnabled", "false"},
    set_health{orders, "10.0.0.1", 80, false},
    change_access{access::create_user{"ann", "hash"}},
    change_access{access::change_password{"ann", "hash"}},
    change_access{access::remove_user{"ann"}},
    change_access{access::add_role{"reader", "ann"}},
    change_access{access::remove_role{"reader", "ann"}},
    change_access{access::add_permission{"reader", {"ns1:*:*", "r"}}},
    change_access{access::remove_permission{"reader", {"ns1:*:*", "r"}}},
    change_access{access::create_token_key{"key"}},
    change_access{access::link_account{"oidc:ann", "account"}},
    change_access{access::add_admin{"ann"}},
    change_release{.reads = {{{"public", "G", "a"}, "md5"}},
                   .list = {"public", "G", "list"},
                   .unique_tag = "name",
                   .configs = {},
                   .new_addresses = {{orders, {}}},
                   .old_addresses = {{orders, "next"}}},
    change_config{publishing("one")},
    change_config{configs::remove{{"public", "G", "a"}, "beta", "ann", "10.0.0.1"}},
    change_config{configs::add_part{7, 1, "part"}},
    change_config{configs::set_capacity{"group|G", {0, 7, 0, 0, 0}}},
    change_config{configs::set_details{{"public", "G", "a"}, {{"desc", "d"}}, "ann"}},
    change_config{configs::widen_rollout{{"public", "G", "a"}, 7, "10.0.0.1", "ann"}},
    change_config{configs::finish_rollout{publishing("one"), 7}},
    change_config{configs::stop_rollout{{"public", "G", "a"}, 7, "why", "ann", "10.0.0.1"}},
    change_bridge{bridges::put_link{{}, "12345678"}},
    change_bridge{bridges::remove_link{"old"}},
    change_bridge{bridges::pause_link{"old", true}},
    change_bridge{bridges::note_synced{"old", {}}},
    change_bridge{bridges::note_finished{"old"}},
    change_bridge{bridges::note_users{"old", {3, 5}}},
    change_review{reviews::put_policy{"prod", {{"dubbo"}, {"mapping"}}}},
    change_review{reviews::remove_policy{"prod"}},
    change_review{reviews::submit{publishing("one"), "ann", "why", 99, {10, 1000}}},
    change_review{
      reviews::submit_with_account{{publishing("one"), "ann", "why", 99, {10, 1000}}, "account"}},
    change_review{reviews::approve{1, "bob", "digest", 99}},
    change_review{reviews::reject{1, "bob", "why"}},
    change_review{reviews::withdraw{1, "ann"}},
    change_review{reviews::publish_due{1, "full"}},
    change_sites{sites::put_site{{"east", {"10.1.0.1"}}, 1}},
    change_sites{sites::remove_site{"east"}},
    change_sites{sites::put_min{{"prod"}, {30, true}}},
    change_sites{sites::remove_min{{"prod"}}},
    change_sites{sites::evacuate{"east", "why"}},
    change_sites{sites::end_evacuation{"east"}},
    change_sites{sites::put_home{{"prod", "G"}, "east", "7", "digest"}},
    change_sites{sites::forget_former_home{{"prod", "G"}}},
    change_sites{sites::set_home{{{"prod", "*"}, "east", "7", "digest"}, true}},
    change_sites{sites::advance_mirror{{"prod", "*"}, 7, true, {"G"}}},
    copy_configs{{"prod", "G"}, 7, {publishing("one")}},
    begin_import{7},
    import_config{7, publishing("one")},
    finish_import{
      7, {{"dev", "Dev", "d"}}, {access::create_user{"ann", "hash"}}, {{"dev", "G", "a"}}},
    change_parts{{"dev", "G", "shop"}, {{"10.0.0.1:80:DEFAULT", {.reason = "disk"}, true}}},
    change_role{{.first = {access::remove_user{"ann"}}, .role = "ann", .grant = {{"a:*:*", "r"}}}},
  };
  // These commands contain a list of changes.
  const std::array nested = {
    std::variant_size_v<access::change>, std::variant_size_v<configs::change>,
    std::variant_size_v<bridges::change>, std::variant_size_v<reviews::change>,
    std::variant_size_v<sites::change>};
  auto plain = std::variant_size_v<command> - nested.size();
  REQUIRE(std::size(all) == std::accumulate(nested.begin(), nested.end(), plain));
  for (auto& x : all) {
    request sent{3, 4, 2, "10.0.0.9", 77, x};
    auto bytes = encode_request(sent);
    auto back = decode_request(bytes);
    CHECK(back.what.index() == x.index());
    CHECK(back.number == 4);
    CHECK(encode_request(back) == bytes);
    for (std::size_t size = 0; size < bytes.size(); ++size)
      CHECK_THROWS_AS(decode_request(bytes.substr(0, size)), unreadable_frame);
  }
}

TEST_CASE("an open rollout is saved") {
  replicated_state state;
  std::uint64_t number = 0;
  auto run = [&](configs::change x) {
    ++number;
    auto done = state.apply({1, number, 0, "", 1, change_config{std::move(x)}}, number).done;
    state = replicated_state::load(state.save());
    return done;
  };
  run(publishing("one"));
  auto start = publishing("two");
  start.gray = rollout_name;
  CHECK(run(start).text == "2");
  CHECK(run(configs::stop_rollout{start.key, 2, "", "", ""}).ok());
}

TEST_SUITE_END();
