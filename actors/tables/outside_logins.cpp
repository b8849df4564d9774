#include "actors/tables/outside_logins.hpp"

#include <utility>

#include "protocol/access/password.hpp"
#include "protocol/access/token.hpp"

namespace nacre {

outside_logins::outside_logins() : key_(make_token_key()) {}

std::optional<std::string> outside_logins::find(std::string_view user, std::string_view secret,
                                                steady_time now) const {
  auto id = login_digest(user, secret, key_);
  std::lock_guard guard(lock_);
  for (auto* results : {&results_, &older_})
    if (auto i = results->find(id); i != results->end())
      return now <= i->second.until ? std::optional(i->second.identity) : std::nullopt;
  return std::nullopt;
}

void outside_logins::add(std::string_view user, std::string_view secret, std::string identity,
                         steady_time until) {
  constexpr std::size_t generation_size = 5'000;
  auto id = login_digest(user, secret, key_);
  std::lock_guard guard(lock_);
  if (results_.size() >= generation_size)
    older_ = std::exchange(results_, {});
  results_[id] = {std::move(identity), until};
}

void outside_logins::clear() {
  std::lock_guard guard(lock_);
  results_.clear();
  older_.clear();
}

} // namespace nacre
