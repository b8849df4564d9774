#include "protocol/review/review_change.hpp"

#include <algorithm>
#include <utility>

#include "protocol/phrases.hpp"
#include "protocol/review/draft_base.hpp"
#include "protocol/text/text.hpp"

namespace nacre::reviews {

namespace {

constexpr std::size_t reviewed_namespaces_max = 10'000;

/// The closed drafts that are kept, so that authors can look up what became of them.
constexpr draft_amount closed_drafts_max{200, 8 * 1024 * 1024};

constexpr auto changed_since_draft =
  "the configuration has changed since the draft was submitted; submit a new draft";

/// One `run` for each change.
class review_applier {
public:
  using code = result::code;
  using stage = config_draft::stage;

  review_applier(review_state& state, config_state& all, std::int64_t at_ms, bool with_details)
    : state_(state), configs_(all), at_ms_(at_ms), with_details_(with_details) {}

  result run(put_policy& x) {
    if (!state_.policies.contains(x.namespace_id)
        && state_.policies.size() >= reviewed_namespaces_max)
      return {code::full, "at most " + std::to_string(reviewed_namespaces_max)
                            + " namespaces can require a review"};
    state_.policies[x.namespace_id] = std::move(x.policy);
    return {};
  }

  result run(const remove_policy& x) {
    state_.policies.erase(x.namespace_id);
    return {};
  }

  result run(submit_with_account& x) { return run(x.what, std::move(x.account)); }

  result run(submit& x, std::string account = {}) {
    auto* publish = std::get_if<configs::publish>(&x.what);
    if (publish && !configs::take_upload(configs_, *publish))
      return {code::incomplete, "a part of the content is missing, try again"};
    if (auto why = lack_of_room(state_, x))
      return {code::full, std::move(*why)};
    if (auto tried = try_out(x.what); tried.what != code::done)
      return tried;
    config_draft draft;
    draft.id = ++state_.last_id;
    draft.base = base_of(x.what, configs_.find(key_of(x.what)));
    draft.what = std::move(x.what);
    draft.author = std::move(x.author);
    draft.author_account = std::move(account);
    draft.message = std::move(x.message);
    draft.submitted_ms = at_ms_;
    draft.publish_ms = x.publish_ms;
    draft.digest = digest_of(draft);
    return keep(std::move(draft), stage::pending);
  }

  result run(const approve& x) {
    auto known = state_.find(x.id);
    if (!known || known->at != stage::pending)
      return wrong_stage(x.id);
    // Directories accept the name of a user in any case.
    if (equals_ignore_case(known->author, x.user))
      return {code::forbidden, phrases::own_draft};
    if (known->digest != x.digest)
      return {code::conflict, "the digest is not that of this draft; look at the draft again"};
    if (is_stale(*known))
      return {code::conflict, changed_since_draft};
    auto draft = *known;
    draft.approver = x.user;
    draft.publish_ms = x.publish_ms > at_ms_ ? x.publish_ms : 0;
    if (draft.publish_ms != 0)
      return keep(std::move(draft), stage::scheduled);
    return publish_now(std::move(draft));
  }

  result run(const reject& x) {
    auto known = state_.find(x.id);
    if (!known || !known->is_open())
      return wrong_stage(x.id);
    if (known->author == x.user)
      return {code::forbidden, "the author can't reject a draft, but can withdraw it"};
    return close(*known, stage::rejected, x.user, x.reason);
  }

  result run(const withdraw& x) {
    auto known = state_.find(x.id);
    if (!known || !known->is_open())
      return wrong_stage(x.id);
    if (known->author != x.user)
      return {code::forbidden, "only the author can withdraw a draft; others can reject it"};
    return close(*known, stage::withdrawn, x.user, {});
  }

  result run(const publish_due& x) {
    auto known = state_.find(x.id);
    if (!known || known->at != stage::scheduled)
      return wrong_stage(x.id);
    if (known->publish_ms > at_ms_)
      return {code::conflict, "the time of the draft has not come yet"};
    if (is_stale(*known))
      return close(*known, stage::failed, {}, changed_since_draft);
    if (!x.hindrance.empty())
      return close(*known, stage::failed, {}, x.hindrance);
    auto done = publish_now(*known);
    return done.what == code::done ? done : close(*known, stage::failed, {}, done.text);
  }

private:
  bool is_stale(const config_draft& x) const {
    return is_outdated(x, configs_.find(key_of(x.what)));
  }

  result wrong_stage(std::uint64_t id) const {
    auto known = state_.find(id);
    if (!known)
      return {code::missing, "there is no draft " + std::to_string(id)};
    return {code::conflict, "the state of draft " + std::to_string(id) + " is "
                              + std::string(to_string(known->at))};
  }

  static result failure_of(configs::result x) {
    bool is_conflict = x.what == configs::result::code::conflict;
    return {is_conflict ? code::conflict : code::invalid, std::move(x.text)};
  }

  /// Applies the proposal to a copy of its configuration.
  result try_out(const proposal& x) const {
    auto& key = key_of(x);
    config_state copy;
    copy.last_number = configs_.last_number;
    if (auto known = configs_.entries.find(key); known != configs_.entries.end())
      copy.entries.insert(*known);
    auto tried = configs::apply(copy, as_config_change(x), at_ms_);
    if (tried.what != configs::result::code::done)
      return failure_of(std::move(tried));
    if (base_of(x, copy.find(key)) != base_of(x, configs_.find(key)))
      return {};
    return {code::invalid, std::holds_alternative<configs::remove>(x)
                             ? "there is no such configuration or version to remove"
                             : "the draft would change nothing"};
  }

  result publish_now(config_draft draft) {
    auto mark = [&](config_details& details) {
      details[std::string(approver_detail)] = draft.approver;
      details[std::string(message_detail)] = draft.message;
    };
    auto what = as_config_change(draft.what);
    if (auto* publish = std::get_if<configs::publish>(&what))
      mark(publish->details);
    auto done = with_details_ ? configs::apply_with_details(configs_, std::move(what), at_ms_)
                              : configs::apply(configs_, std::move(what), at_ms_);
    auto* effect = std::get_if<configs::effect>(&done.effect);
    if (!effect)
      return failure_of(std::move(done));
    // A removal leaves no version, but its event has the place for one.
    for (auto& event : effect->events)
      if (!event.after)
        mark(event.after.details);
    if (auto* publish = std::get_if<configs::publish>(&draft.what))
      std::string().swap(publish->content);
    auto kept = keep(std::move(draft), stage::published);
    kept.published = std::move(*effect);
    return kept;
  }

  result close(config_draft draft, stage at, std::string user, std::string reason) {
    draft.closed_by = std::move(user);
    draft.reason = std::move(reason);
    return keep(std::move(draft), at);
  }

  result keep(config_draft draft, stage at) {
    auto id = draft.id;
    draft.at = at;
    draft.changed_ms = at_ms_;
    if (!draft.is_open())
      make_room_for_closed();
    state_.drafts[id] = std::make_shared<const config_draft>(std::move(draft));
    return {code::done, {}, id};
  }

  /// Forgets the drafts that were closed first.
  void make_room_for_closed() {
    std::vector<config_draft_ptr> closed;
    for (auto& [id, x] : state_.drafts)
      if (!x->is_open())
        closed.push_back(x);
    std::ranges::sort(closed, [](auto& a, auto& b) {
      return std::pair(a->changed_ms, a->id) > std::pair(b->changed_ms, b->id);
    });
    draft_amount newer;
    for (auto& x : closed) {
      newer.bytes += bytes_of(x->what);
      if (++newer.count >= closed_drafts_max.count || newer.bytes > closed_drafts_max.bytes)
        state_.drafts.erase(x->id);
    }
  }

  review_state& state_;
  config_state& configs_;
  const std::int64_t at_ms_;
  const bool with_details_;
};

} // namespace

std::optional<std::string> lack_of_room(const review_state& state, const submit& x) {
  auto open = open_drafts(state);
  auto full = [](std::uint64_t max, std::string_view what) {
    return "the limit of " + std::to_string(max) + ' ' + std::string(what)
           + " is reached; approve, reject or withdraw some";
  };
  if (open.count >= x.max.count)
    return full(x.max.count, "open drafts (nacre.configs.drafts-max)");
  if (open.bytes + bytes_of(x.what) > x.max.bytes)
    return full(x.max.bytes, "bytes of open drafts (nacre.configs.draft-bytes)");
  return std::nullopt;
}

const proposal* submitted_by(const change& x) {
  auto* linked = std::get_if<submit_with_account>(&x);
  auto* draft = linked ? &linked->what : std::get_if<submit>(&x);
  return draft ? &draft->what : nullptr;
}

result apply(review_state& state, config_state& all, change x, std::int64_t at_ms,
             bool with_details) {
  review_applier applier(state, all, at_ms, with_details);
  return std::visit([&](auto& what) { return applier.run(what); }, x);
}

} // namespace nacre::reviews
