// The effects of the commands of the first import.
#include <doctest/doctest.h>

#include "actors/store/replicated_state.hpp"

TEST_SUITE_BEGIN("replicated state");

using namespace nacre;
using namespace nacre::replicated;

namespace {

configs::publish version(std::string content) {
  configs::publish x;
  x.key = {"public", "G", "a"};
  x.content = std::move(content);
  return x;
}

struct importing_state {
  ec ask(command what) {
    ++number;
    return state.apply({1, number, 0, {}, 0, std::move(what)}, number).done.code;
  }
  std::uint64_t bytes() const { return state.configs().find(version("").key)->formal.bytes; }

  replicated_state state;
  std::uint64_t number = 0;
};

} // namespace

TEST_CASE_FIXTURE(importing_state, "late changes of a first import undo nothing") {
  ask(begin_import{});
  CHECK(state.is_empty());
  ask(begin_import{1});
  ask(begin_import{2});
  ask(begin_import{}); // from a slow founder
  CHECK(ask(import_config{1, version("1")}) == ec::config_conflict);
  CHECK(ask(finish_import{1}) == ec::config_conflict);
  CHECK(ask(change_config{version("1")}) == ec::unavailable);
  CHECK(ask(import_config{2, version("22")}) == ec::none);
  state = replicated_state::load(state.save());
  CHECK(ask(finish_import{2, {{"dev", "Dev", ""}}, {access::create_user{"ann", "hash"}}})
        == ec::none);
  CHECK(state.namespaces().contains("dev"));
  CHECK(state.access().users.at("ann").tokens_from_s <= 1);
  CHECK(ask(change_config{version("333")}) == ec::none);
  for (std::uint64_t run : {0, 2, 3}) {
    state = replicated_state::load(state.save());
    ask(begin_import{run});
    CHECK(ask(import_config{run, version("22")}) == ec::config_conflict);
  }
  CHECK(bytes() == 3);
}

TEST_CASE_FIXTURE(importing_state, "a group that has had a configuration never imports") {
  ask(change_config{version("1")});
  ask(begin_import{1});
  CHECK(ask(import_config{1, version("22")}) == ec::config_conflict);
  CHECK(bytes() == 1);
}

TEST_CASE_FIXTURE(importing_state,
                  "a whole state refuses queries before and until its configurations") {
  auto stage_in = [](const change& x) { return std::get<import_changed>(x).now.at; };
  ask(begin_import{1});
  ask(import_config{1, version("1")});
  CHECK(stage_in(state.everything().front()) == first_import::stage::running);
  CHECK(ask(finish_import{1, {}, {access::create_user{"ann", "hash"}, access::add_admin{"bob"}}})
        == ec::illegal_value);
  CHECK(state.access().users.empty());
  ask(finish_import{1});
  CHECK(!std::holds_alternative<import_changed>(state.everything().front()));
  CHECK(stage_in(state.everything().back()) == first_import::stage::done);
}
