#pragma once

#include <algorithm>

#include "protocol/access/access_view.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/review/review_state.hpp"
#include "protocol/text/letters.hpp"

/// Whether a user has written a draft. The author of a draft never changes, so a node can decide
/// this before it proposes a change. A draft is anything with `author` and `author_account`. Pure,
/// any thread.
namespace nacre::reviews {

/// Without accounts to compare, the name decides.
template <class Draft>
bool is_author(const Draft& x, const access_view::user& who) {
  if (are_comparable(x.author_account, who.account))
    return x.author_account == who.account;
  return x.author == who.name || std::ranges::contains(who.names, x.author);
}

/// Whether the user is certainly another person than the author. Another account with the same name
/// may be the same person, for example after a directory was imported again.
template <class Draft>
bool is_second_person(const Draft& x, const access_view::user& who) {
  auto login = read_identity(who.outside_identity);
  auto names = who.names;
  names.insert(names.end(), {who.name, login.name, label_of(login)});
  names.append_range(login.other_names);
  auto author = folded_case(x.author);
  return !is_author(x, who) && std::ranges::none_of(names, [&](auto& name) {
    auto own = folded_case(name);
    return own == author
           || (!x.author_account.empty() && x.author == name_with_account(name, x.author_account));
  });
}

} // namespace nacre::reviews
