#include "actors/bridge/survey.hpp"

#include <algorithm>
#include <set>

#include "actors/bridge/anonymous_read.hpp"
#include "actors/bridge/page_text.hpp"

namespace nacre {

namespace {

nacos_query members_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/cluster/node/list" : "/v1/core/cluster/nodes"};
}

nacos_query own_member_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/cluster/node/self" : "/v1/core/cluster/self"};
}

/// The addresses of the members in these answers.
std::multiset<std::string> addresses_in(const std::vector<nacos_page>& pages) {
  std::multiset<std::string> all;
  for (auto& page : pages) {
    json_answer document(page.status == 200 ? page.body : "");
    auto data = document.root()["data"];
    for (auto& x : data.is_array() ? data.elements() : std::vector{data})
      if (auto address = x["address"].as_text(); !address.empty())
        all.insert(address);
  }
  return all;
}

} // namespace

void survey::ask_each(const nacos_query_for& query,
                      std::function<void(const std::vector<nacos_page>&)> done) {
  auto pages = std::make_shared<std::vector<nacos_page>>(order_.link.servers.size());
  auto left = std::make_shared<std::size_t>(pages->size());
  for (std::size_t i = 0; i < pages->size(); ++i) {
    auto take = [=, this](const nacos_page& x) {
      if (x.status == 0 && skips_silent_servers_)
        silent_.emplace(i, x);
      (*pages)[i] = x;
      if (--*left == 0)
        done(*pages);
    };
    silent_.contains(i) ? take(silent_.at(i)) : requests_.get(i, query, take);
  }
}

void survey::find_login(const std::function<void(nacos_login, const nacos_page&)>& done) {
  read_anonymously([this](const auto& query, auto take) { ask_each(query, std::move(take)); },
                   done);
}

/// The servers of the link may have other names than the members, so each is asked which one it is.
void survey::read_members(std::function<void(const nacos_members&)> done) {
  ask_each(members_query, [this, done = std::move(done)](const std::vector<nacos_page>& lists) {
    auto all = addresses_in(lists);
    nacos_members found;
    std::ranges::unique_copy(all, std::back_inserter(found.all));
    if (found.all.empty()) {
      auto why = failure_of(lists.front());
      return done({why.empty() ? unreadable_text(lists.front()) : why, {}, {}});
    }
    ask_each(own_member_query, [done, found](const std::vector<nacos_page>& pages) mutable {
      auto named = addresses_in(pages);
      // A server that doesn't answer may be any of the members.
      if (named.size() == pages.size() || found.all.size() > pages.size())
        std::ranges::copy_if(found.all, std::back_inserter(found.unnamed),
                             [&](auto& x) { return !named.contains(x); });
      done(found);
    });
  });
}

void survey::send_all(std::vector<replicated::command> changes,
                      std::function<void(const sent_changes&)> done) {
  changes_ = std::move(changes);
  after_changes_ = std::move(done);
  send_next(0);
}

void survey::send_next(std::size_t number) {
  if (number == changes_.size())
    return std::exchange(after_changes_, nullptr)(sent_); // it may send further changes
  auto answer = requests_.ticket([this, number](const outcome& result) {
    if (!result.ok())
      sent_ = {sent_.failed + 1, result.text};
    send_next(number + 1);
  });
  send_change(*node_, {std::move(changes_[number]), order_.by, std::move(answer)});
}

void survey::write_texts(json_writer& out, std::string_view name,
                         const std::vector<std::string>& all) {
  out.key(name).begin_array();
  for (auto& x : all)
    out.string(x);
  out.end_array();
}

} // namespace nacre
