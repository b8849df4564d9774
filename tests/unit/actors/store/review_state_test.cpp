// Drafts and reviews in the replicated state.
#include <doctest/doctest.h>

#include "actors/store/replicated_state.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/review/draft_base.hpp"

TEST_SUITE_BEGIN("reviews in the replicated state");

using namespace nacre;
using stage = config_draft::stage;

namespace {

const config_key app{"prod", "G", "app"};

configs::publish version(std::string content, std::string user = "ann", std::string gray = "") {
  configs::publish x;
  x.key = app;
  x.content = std::move(content);
  x.user = std::move(user);
  x.gray = std::move(gray);
  return x;
}

/// `prod` requires a review, except for the user `dubbo` and the group `mapping`. It has `app`.
struct reviewed_state {
  reviewed_state() {
    publish(version("1"), "");
    review(reviews::put_policy{"prod", {{"dubbo"}, {"mapping"}}});
  }

  replicated_state::applied ask(replicated::command what, std::string by) {
    ++number;
    return state.apply({1, number, number, std::move(by), now_ms, std::move(what)}, number);
  }
  ec publish(configs::change x, std::string by) {
    return ask(replicated::change_config{std::move(x)}, std::move(by)).done.code;
  }
  ec review(reviews::change x) {
    return ask(replicated::change_review{std::move(x)}, "").done.code;
  }

  std::uint64_t submit(proposal x) {
    REQUIRE(review(reviews::submit{std::move(x), "ann", "why", 0, max}) == ec::none);
    return state.reviews().last_id;
  }
  reviews::approve approval(std::uint64_t id, std::int64_t at_ms = 0) const {
    return {id, "bob", draft(id).digest, at_ms};
  }

  const config_draft& draft(std::uint64_t id) const { return *state.reviews().drafts.at(id); }
  const config_version& formal() const { return state.configs().find(app)->formal; }

  replicated_state state;
  std::uint64_t number = 0;
  std::int64_t now_ms = 1'000;
  draft_amount max{10, 1'000};
};

} // namespace

TEST_CASE("the state refuses direct changes, except by exempt users and in exempt groups") {
  reviewed_state s;
  CHECK(s.publish(version("2"), "ann@10.0.0.1") == ec::review_refused);
  CHECK(s.publish(version("2", "ann", "beta"), "ann@10.0.0.1") == ec::review_refused);
  CHECK(s.publish(configs::remove{app, "", "ann", ""}, "ann@10.0.0.1") == ec::review_refused);
  // Without a login, anybody can claim to be this user.
  CHECK(s.publish(version("2", "dubbo"), "10.0.0.1") == ec::review_refused);
  CHECK(s.formal().md5 == hex_md5("1"));
  CHECK(s.publish(version("2", "dubbo"), "dubbo@10.0.0.1") == ec::none);
  for (auto& key : {config_key{"prod", "mapping", "a"}, config_key{"test", "G", "a"}}) {
    auto x = version("2");
    x.key = key;
    CHECK(s.publish(x, "") == ec::none);
  }
  s.review(reviews::remove_policy{"prod"});
  CHECK(s.publish(version("3"), "") == ec::none);
}

TEST_CASE("a draft is published once, by another user who has seen it") {
  reviewed_state s;
  auto id = s.submit(version("2"));
  CHECK(s.review(reviews::approve{id, "ann", s.draft(id).digest}) == ec::review_refused);
  CHECK(s.review(reviews::approve{id, "ANN", s.draft(id).digest}) == ec::review_refused);
  CHECK(s.review(reviews::approve{id, "bob", s.draft(s.submit(version("3"))).digest})
        == ec::config_conflict);
  CHECK(s.review(reviews::approve{99, "bob", ""}) == ec::draft_not_found);
  CHECK(s.formal().md5 == hex_md5("1"));
  CHECK(s.review(s.approval(id)) == ec::none);
  CHECK(s.formal().md5 == hex_md5("2"));
  CHECK(s.formal().user == "ann");
  CHECK(s.formal().details == config_details{{"approvedBy", "bob"}, {"message", "why"}});
  CHECK(s.review(s.approval(id)) == ec::config_conflict);
  // A direct publish neither keeps an approver nor copies one.
  auto copy = version("4", "dubbo");
  copy.details = s.formal().details;
  s.publish(copy, "dubbo@10.0.0.1");
  CHECK(s.formal().detail("approvedBy").empty());
}

TEST_CASE("a draft is outdated if the version with which it was compared has changed") {
  reviewed_state s;
  auto formal = s.submit(version("2"));
  auto beta = s.submit(version("2", "ann", "beta"));
  auto blue = s.submit(version("2", "ann", "tag_blue"));
  auto removal = s.submit(configs::remove{app, "", "ann", ""});
  CHECK(s.review(s.approval(beta)) == ec::none);
  CHECK(s.review(s.approval(removal)) == ec::config_conflict);
  auto end_of_beta = s.submit(configs::remove{app, "beta", "ann", ""});
  CHECK(s.review(s.approval(formal)) == ec::none);
  CHECK(s.review(s.approval(blue)) == ec::config_conflict);
  CHECK(s.review(s.approval(end_of_beta)) == ec::none);
  CHECK(s.state.configs().find(app)->grays.empty());
  auto next = s.submit(version("3"));
  auto described = version("2", "dubbo");
  described.details["desc"] = "only the description changes";
  s.publish(described, "dubbo@10.0.0.1");
  CHECK(s.review(s.approval(next)) == ec::config_conflict);
  CHECK(s.draft(next).at == stage::pending);
}

TEST_CASE("drafts that can't be published or change nothing are refused") {
  reviewed_state s;
  auto submit = [&](proposal x) { return s.review(reviews::submit{x, "ann", "", 0, s.max}); };
  CHECK(submit(version("1")) == ec::illegal_value);
  CHECK(submit(configs::remove{app, "beta", "ann", ""}) == ec::illegal_value);
  auto expecting = version("2");
  expecting.only_if = configs::publish::condition::same_md5;
  expecting.expected_md5 = hex_md5("0");
  CHECK(submit(expecting) == ec::config_conflict);
  CHECK(s.state.reviews().drafts.empty());
}

TEST_CASE("a scheduled draft is published once at its time, or fails with the reason") {
  reviewed_state s;
  auto first = s.submit(version("2"));
  auto second = s.submit(version("3"));
  auto third = s.submit(version("4"));
  CHECK(s.review(reviews::publish_due{first}) == ec::config_conflict);
  for (auto id : {first, second, third})
    CHECK(s.review(s.approval(id, 5'000)) == ec::none);
  CHECK(s.review(reviews::publish_due{first}) == ec::config_conflict);
  s.state = replicated_state::load(s.state.save());
  s.now_ms = 5'000;
  CHECK(s.review(reviews::publish_due{third, "no room"}) == ec::none);
  CHECK(s.draft(third).reason == "no room");
  CHECK(s.review(reviews::publish_due{first}) == ec::none);
  CHECK(s.review(reviews::publish_due{first}) == ec::config_conflict);
  CHECK(s.review(reviews::publish_due{second}) == ec::none);
  CHECK(s.draft(second).at == stage::failed);
  CHECK(s.formal().md5 == hex_md5("2"));
}

TEST_CASE("authors withdraw drafts and others reject them, also scheduled ones") {
  reviewed_state s;
  auto first = s.submit(version("2"));
  auto second = s.submit(version("3"));
  s.review(s.approval(second, 5'000));
  CHECK(s.review(reviews::withdraw{first, "bob"}) == ec::review_refused);
  CHECK(s.review(reviews::reject{first, "ann", ""}) == ec::review_refused);
  CHECK(s.review(reviews::reject{first, "bob", "no"}) == ec::none);
  CHECK(s.review(reviews::withdraw{second, "ann"}) == ec::none);
  s.now_ms = 5'000;
  CHECK(s.review(s.approval(first)) == ec::config_conflict);
  CHECK(s.review(reviews::publish_due{second}) == ec::config_conflict);
  CHECK(s.formal().md5 == hex_md5("1"));
}

TEST_CASE("open and closed drafts are bounded") {
  reviewed_state s;
  s.max = {2, 10};
  auto oldest = s.submit(version("123456"));
  CHECK(s.review(reviews::submit{version("12345"), "ann", "", 0, s.max}) == ec::limit_reached);
  for (int i = 0; i < 300; ++i)
    s.review(reviews::withdraw{s.submit(version("2")), "ann"});
  s.submit(version("2"));
  CHECK(s.review(reviews::submit{version("2"), "ann", "", 0, s.max}) == ec::limit_reached);
  CHECK(s.state.reviews().drafts.size() == 202);
  CHECK(s.draft(oldest).is_open());
}

TEST_CASE("reviews and drafts are saved") {
  reviewed_state s;
  s.review(reviews::put_policy{"prod", {{"dubbo"}, {"mapping"}}});
  s.submit(version("2"));
  s.submit(configs::remove{app, "", "ann", ""});
  auto bytes = s.state.save();
  s.state = replicated_state::load(bytes);
  CHECK(s.state.save() == bytes);
  CHECK(s.publish(version("3"), "") == ec::review_refused);
  CHECK(s.review(s.approval(2)) == ec::none);
  CHECK_FALSE(s.state.configs().find(app));
}

TEST_SUITE_END();
