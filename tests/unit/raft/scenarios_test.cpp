// Plays scenarios/*.txt, which show the protocol step by step, in the way of etcd's data-driven
// tests. With REWRITE=1, it replaces the results in these files by the actual ones.
#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <utility>

#include "raft/core.hpp"
#include "tests/kit/repository.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("raft scenarios");

using namespace nacre;
using namespace nacre::raft;
using namespace nacre::test;

namespace {

std::string text_of(position x) { return std::to_string(x.term) + ':' + std::to_string(x.index); }

std::string text_of(const std::vector<entry>& entries) {
  std::string all;
  for (auto& x : entries)
    all += ' ' + text_of(x.at) + '=' + (x.kind == entry_kind::command ? x.data : "members");
  return all;
}

std::string text_of(const vote_request& x) {
  return (x.pre ? "pre-vote request, log ends at " : "vote request, log ends at ")
         + text_of(x.last);
}

std::string text_of(const vote_answer& x) {
  return std::string(x.pre ? "pre-vote " : "vote ") + (x.granted ? "granted" : "refused");
}

std::string text_of(const append_request& x) {
  return (x.entries.empty() ? "heartbeat" : "append" + text_of(x.entries)) + " after "
         + text_of(x.previous) + ", committed up to " + std::to_string(x.commit);
}

std::string text_of(const append_answer& x) {
  return (x.accepted ? "same log up to " : "different log, perhaps the same up to ")
         + std::to_string(x.index);
}

template <class Other>
std::string text_of(const Other&) {
  return "another message";
}

/// A group whose messages arrive when a scenario says so. Disks are fast.
class player {
public:
  /// Runs a command. @returns what the members do
  std::string run(const std::string& command) {
    out_.str("");
    std::istringstream words(command);
    std::string verb, data;
    member_id who = nobody;
    words >> verb >> who >> data;
    if (verb == "members")
      start(who);
    else if (verb == "elect")
      elect(who);
    else if (verb == "deliver")
      deliver();
    else if (verb == "isolate")
      isolated_.insert(who);
    else if (verb == "reconnect")
      isolated_.erase(who);
    else if (verb == "propose")
      CHECK(members_.at(who).core->propose(data));
    else if (verb == "heartbeat")
      pass(who, settings().idle_heartbeat);
    else if (verb == "timeout")
      time_out(who);
    else
      FAIL("unknown command: ", command);
    if (members_.count(who) != 0)
      work(who);
    return out_.str();
  }

private:
  struct member {
    std::unique_ptr<raft::core> core;
    steady_time now = at(0);
    std::string state = "follower in term 0";
  };

  void start(member_id count) {
    membership all;
    for (member_id x = 1; x <= count; ++x)
      all.voters.push_back(x);
    for (auto x : all.voters) {
      settings how;
      how.self = how.seed = x;
      members_[x].core =
        std::make_unique<core>(how, stored_member{{}, {}, all, {}, 0}, members_[x].now);
    }
  }

  void pass(member_id who, milliseconds span) {
    auto& x = members_.at(who);
    x.core->tick(x.now += span);
  }

  /// No member has received a heartbeat for a while, and `who` is the first to start an election.
  void time_out(member_id who) {
    for (auto& x : members_)
      if (x.first == who || isolated_.count(x.first) == 0)
        x.second.core->lose_leader();
    pass(who, settings().election_max);
  }

  /// Holds an election whose messages the scenario doesn't show.
  void elect(member_id who) {
    time_out(who);
    work(who);
    while (!network_.empty())
      deliver();
    out_.str("");
  }

  void deliver() {
    for (auto& x : std::exchange(network_, {})) {
      members_.at(x.to).core->step(x);
      work(x.to);
    }
  }

  /// Does what the member wants, until there is nothing more to do.
  void work(member_id who) {
    auto& x = *members_.at(who).core;
    for (bool any = true; any;) {
      show_state(who);
      auto messages = x.take_messages();
      for (auto& m : messages)
        send(m);
      auto round = x.take_round();
      if (round) {
        out_ << who << " writes" << (round->vote ? " its term and vote" : "")
             << text_of(round->entries) << '\n';
        x.on_persisted(round->number);
      }
      auto committed = x.take_committed();
      if (!committed.empty())
        out_ << who << " applies" << text_of(committed) << '\n';
      any = !messages.empty() || round || !committed.empty();
    }
  }

  void show_state(member_id who) {
    auto& x = members_.at(who);
    auto state =
      std::string(to_string(x.core->role())) + " in term " + std::to_string(x.core->term());
    if (state != std::exchange(x.state, state))
      out_ << who << " is " << state << '\n';
  }

  void send(const message& x) {
    bool is_lost = isolated_.count(x.from) + isolated_.count(x.to) != 0;
    out_ << x.from << " -> " << x.to << " term " << x.term << ": "
         << std::visit([](auto& body) { return text_of(body); }, x.body)
         << (is_lost ? " (lost)" : "") << '\n';
    if (!is_lost)
      network_.push_back(x);
  }

  std::map<member_id, member> members_;
  std::vector<message> network_;
  std::set<member_id> isolated_;
  std::ostringstream out_;
};

/// Plays a scenario. The line `----` separates a command from its result, which ends with an empty
/// line. @returns the scenario with the actual results
std::string played(std::istream& scenario) {
  player group;
  std::string all, line, command;
  while (std::getline(scenario, line)) {
    all += line + '\n';
    if (line != "----") {
      command = line;
      continue;
    }
    std::string expected;
    while (std::getline(scenario, line) && !line.empty())
      expected += line + '\n';
    auto actual = group.run(command);
    CAPTURE(command);
    CHECK(actual == expected);
    all += actual + '\n';
  }
  return all;
}

} // namespace

TEST_CASE("the scenarios show what the members of a group do") {
  for (auto& file :
       std::filesystem::directory_iterator(repository() / "tests/unit/raft/scenarios")) {
    CAPTURE(file.path());
    std::ifstream in(file.path());
    auto all = played(in);
    if (std::getenv("REWRITE"))
      std::ofstream(file.path()) << all;
  }
}

TEST_SUITE_END();
