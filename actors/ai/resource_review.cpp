// What one user may do with a prompt, a skill or an AgentSpec in a namespace with a review. The
// rules compare the resource before and after a change, so that they cover every call.
#include "actors/ai/resource_change.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/review/draft_author.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::ai {

namespace {

constexpr std::int64_t request_lasts_ms = 24 * 60 * 60 * 1'000;

error review_refusal(const resource_name& name, const std::string& rule) {
  return {403, result_code::access_denied,
          "the namespace " + name.namespace_id + " requires a review: " + rule};
}

bool is_other_person(const author& by, const signature& first) {
  if (!by.person || first.author.empty())
    return false;
  // A login from before an upgrade has no account to compare.
  bool lacks_account = !by.person->outside_identity.empty() && by.person->account.empty();
  return !(lacks_account && !first.author_account.empty())
         && reviews::is_second_person(first, *by.person);
}

/// What a second user has to ask for too. Empty if there is nothing.
std::string request_in(const resource& before, const std::optional<resource>& after) {
  if (!after)
    return before.versions.size() > (before.draft() ? 1 : 0) ? "delete it" : "";
  for (const auto& x : before.versions)
    if (const auto* now = after->find(x.version);
        now && x.state == version_state::offline && now->state == version_state::online)
      return "put " + x.version + " online";
  return after->is_enabled && !before.is_enabled ? "enable it" : "";
}

} // namespace

signature resource_change::signature_of_caller() const {
  const auto& who = plan_.by.person;
  return who ? signature{who->name, who->account} : signature();
}

void resource_change::require_draft(const std::string& digest) {
  has_seen_draft_ = !digest.empty();
  if (has_seen_draft_ && edit().digest_of_draft() != digest)
    throw error{409, result_code::resource_conflict, version_conflict_text};
}

bool resource_change::needs_review() const {
  auto state = plan_.node.configs.reviews.get();
  auto is_protected = [&](const config_key& key) {
    return reviews::refusal_of(*state, configs::remove{key, {}, plan_.by.user, {}}, plan_.by.text)
      .has_value();
  };
  auto latest = name_.key_of_latest();
  return is_protected(name_.key()) || is_protected(name_.key_of({}))
         || (latest && is_protected(*latest));
}

void resource_change::approve(resource_version& x) {
  if (x.editor.author.empty())
    throw review_refusal(name_,
                         "it is unknown who last changed this draft. Log in, and create it again");
  if (!is_other_person(plan_.by, x.editor))
    throw review_refusal(name_, "another user must log in and submit this draft, because "
                                  + x.editor.author + " last changed it");
  if (!has_seen_draft_)
    throw review_refusal(
      name_, "submit the draft with its digest, in the console or with nacre ai submit");
  x.approver = plan_.by.user;
}

void resource_change::pass_review() {
  if (is_from_nacos)
    throw review_refusal(name_, "to copy from Nacos, ask an administrator to exempt your user");
  for (std::size_t i = 0; next_ && i < next_->versions.size(); ++i) {
    auto& x = next_->versions[i];
    if (x.state == version_state::draft)
      continue;
    const auto* old = before_ ? before_->find(x.version) : nullptr;
    if (!old || contents_.contains(x.version))
      throw review_refusal(name_, "create a draft (in the console, or with nacre ai publish "
                                  "--draft), and let another user submit it");
    if (old->state == version_state::draft)
      approve(x);
  }
  for (std::size_t i = 0; before_ && next_ && i < before_->versions.size(); ++i)
    if (const auto& x = before_->versions[i];
        x.state != version_state::draft && !next_->find(x.version))
      throw review_refusal(name_, "there is no room for a draft without deleting " + x.version
                                    + ", which needs an exemption");
  plan_.is_reviewed = true;
  auto what = before_ ? request_in(*before_, next_) : "";
  if (what.empty())
    return;
  if (const auto& open = before_->request;
      open.what == what && now_ms_ < open.until_ms && is_other_person(plan_.by, open.by))
    return;
  if (!plan_.by.person)
    throw review_refusal(name_, "two users who have logged in must ask to " + what);
  next_ = before_;
  next_->request = {what, signature_of_caller(), now_ms_ + request_lasts_ms};
  plan_.postponed = review_refusal(
    name_, "your request to " + what
             + " is recorded, and takes effect if another user repeats it within a day");
}

} // namespace nacre::ai
