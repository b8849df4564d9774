#include "protocol/review/review_state.hpp"

#include <algorithm>

namespace nacre {

bool review_state::exempts_anywhere(const std::string& user) const {
  return std::ranges::any_of(
    policies, [&](auto& x) { return std::ranges::contains(x.second.exempt_users, user); });
}

configs::change as_config_change(proposal x) {
  return std::visit([](auto& what) { return configs::change(std::move(what)); }, x);
}

const config_key& key_of(const proposal& x) {
  return std::visit([](auto& what) -> const config_key& { return what.key; }, x);
}

const std::string& gray_of(const proposal& x) {
  return std::visit([](auto& what) -> const std::string& { return what.gray; }, x);
}

std::size_t bytes_of(const proposal& x) {
  auto* publish = std::get_if<configs::publish>(&x);
  if (!publish)
    return 0;
  auto bytes = publish->content.size() + publish->clients.size() + publish->encrypted_key.size();
  for (auto& [name, value] : publish->details)
    bytes += value.size();
  return bytes;
}

std::string_view to_string(config_draft::stage x) {
  constexpr std::string_view names[] = {"pending",  "scheduled", "published",
                                        "rejected", "withdrawn", "failed"};
  return names[static_cast<std::size_t>(x)];
}

config_draft_ptr review_state::find(std::uint64_t id) const {
  auto i = drafts.find(id);
  return i == drafts.end() ? nullptr : i->second;
}

draft_amount open_drafts(const review_state& x) {
  draft_amount all;
  for (auto& [id, draft] : x.drafts)
    if (draft->is_open()) {
      ++all.count;
      all.bytes += bytes_of(draft->what);
    }
  return all;
}

} // namespace nacre
