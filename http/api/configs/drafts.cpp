// Drafts of configurations: submit, compare, approve, reject and withdraw.
#include "actors/review/record_draft.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/configs/config_check.hpp"
#include "http/api/configs/review_call.hpp"
#include "http/api/configs/rollouts.hpp"
#include "http/server/observe_caller.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/parse_span.hpp"
#include "protocol/phrases.hpp"
#include "protocol/review/draft_author.hpp"
#include "protocol/review/draft_base.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t draft_note_chars_max = 256;
constexpr std::int64_t draft_days_ahead_max = 366;

// --- answers ---

void write_details_of_draft(json_writer& out, const config_details& details) {
  out.key("details").begin_object();
  for (auto* name : detail_names)
    if (auto found = details.find(name); found != details.end() && !found->second.empty())
      out.field(name, found->second);
  out.end_object();
}

/// The fields that lists contain, without braces.
void write_draft(json_writer& out, const config_draft& x, const config_entry* entry,
                 const std::optional<access_view::user>& reader) {
  auto* publish = std::get_if<configs::publish>(&x.what);
  out.field("id", x.id).field("state", to_string(x.at));
  write_key(out, key_of(x.what), true);
  out.field("action", publish ? "publish" : "remove")
    .field("gray", gray_of(x.what))
    .field("author", x.author)
    .field("own", reader && reviews::is_author(x, *reader))
    .field("message", x.message)
    .field("submittedAt", x.submitted_ms)
    .field("changedAt", x.changed_ms)
    .field("outdated", x.is_open() && reviews::is_outdated(x, entry));
  x.publish_ms == 0 ? out.null_field("publishAt") : out.field("publishAt", x.publish_ms);
  write_or_null(out, "approvedBy", x.approver);
  write_or_null(out, "closedBy", x.closed_by);
  write_or_null(out, "reason", x.reason);
}

void write_compared(json_writer& out, const http_call& c, const config_version& x,
                    std::string_view clients) {
  auto content = read_content(c.context(), x);
  if (!content)
    refuse_review(503, "this node doesn't have the present content yet, try again");
  auto text = *content;
  make_valid_utf8(text);
  out.begin_object().field("content", text).field("md5", x.md5);
  out.field("clients", clients).field("encryptedDataKey", x.encrypted_key);
  write_details_of_draft(out, x.details);
  out.end_object();
}

/// The version as it is now, with which the draft is compared.
void write_current(json_writer& out, const http_call& c, const config_draft& x,
                   const config_entry* entry) {
  auto* version = reviews::compared_version(x.what, entry);
  auto* gray = entry ? entry->gray(gray_of(x.what)) : nullptr;
  bool removes_all = std::holds_alternative<configs::remove>(x.what) && gray_of(x.what).empty();
  if (removes_all && !version && entry && !entry->grays.empty()) { // clients lose this content
    gray = &entry->grays.front();
    version = &gray->version;
  }
  if (version)
    write_compared(out.key("current"), c, *version, gray ? gray->clients : "");
  else
    out.null_field("current");
  if (gray && entry->formal) // its clients return to this one
    write_compared(out.key("formal"), c, entry->formal, "");
}

/// The version as it would be, including the details that it leaves unchanged.
void write_proposed(json_writer& out, const config_draft& x, const config_entry* entry) {
  auto* publish = std::get_if<configs::publish>(&x.what);
  if (!publish || x.at == config_draft::stage::published) {
    out.null_field("proposed");
    return;
  }
  auto details = publish->details;
  if (auto* current = reviews::compared_version(x.what, entry))
    details.insert(current->details.begin(), current->details.end());
  out.key("proposed").begin_object().field("content", publish->content);
  out.field("clients", publish->clients).field("encryptedDataKey", publish->encrypted_key);
  write_details_of_draft(out, details);
  out.end_object();
}

// --- parameters ---

/// The draft that the request names. Refuses callers who may not access its configuration.
config_draft_ptr required_draft(const http_call& c, std::optional<access_action> action) {
  auto id = parse_int64(c.optional("id"));
  if (!id || *id <= 0)
    refuse_review(400, "id must be the number of a draft");
  auto draft = c.context().configs.reviews.get()->find(static_cast<std::uint64_t>(*id));
  if (!draft)
    refuse_review(404, "there is no draft " + std::to_string(*id));
  const auto& key = key_of(draft->what);
  if (action)
    observe_need(c, {needs_config, *action, key.namespace_id, key.group, key.data_id});
  if (action && !may_access(c, key, *action))
    refuse_review(403, std::string("this needs the permission to ")
                         + (action == access_action::read ? "read" : "write")
                         + " the configuration of the draft");
  return draft;
}

/// A message or a reason.
std::string draft_note(const http_call& c, const std::string& key) {
  auto text = c.optional(key);
  if (utf16_length(text) > draft_note_chars_max)
    refuse_review(400, key + " can have at most " + std::to_string(draft_note_chars_max)
                         + " characters");
  return std::string(text);
}

/// The parameter `publishIn`, or else `publishAt`, in which 0 means that there is no time.
std::int64_t publish_time(const http_call& c, std::int64_t otherwise) {
  auto text = c.optional("publishAt");
  auto at_ms = parse_int64(text);
  auto now_ms = to_ms(c.context().clock.agreed());
  if (auto delay = c.optional("publishIn"); !delay.empty()) {
    auto span = parse_span(delay);
    if (!span)
      refuse_review(400, "publishIn must be a duration such as 90s, 15m, 12h or 7d");
    at_ms = to_ms(c.context().clock.maybe_reached()) + span->count();
  } else if (text.empty()) {
    return otherwise;
  }
  if (!at_ms)
    refuse_review(400, "publishAt must be a time in milliseconds since 1970");
  if (*at_ms != 0 && (*at_ms <= now_ms || *at_ms > now_ms + draft_days_ahead_max * 86'400'000))
    refuse_review(400, "the time to publish must be in the future, and within "
                         + std::to_string(draft_days_ahead_max) + " days");
  return *at_ms;
}

configs::remove proposed_removal(const http_call& c) {
  auto key = required_own_config(c);
  if (!c.optional("betaIps").empty() || read_flag(c, "beta"))
    refuse_review(
      400, "to remove the version for addresses, use grayName=beta instead of betaIps or beta");
  auto entry = c.context().configs.table.find(key);
  std::string gray(c.optional("grayName"));
  if (gray.empty())
    gray = gray_name(c.optional("tag"), entry.get());
  // A removal has no condition in the log, so this node checks it.
  auto expected = expected_md5_of(c);
  auto md5 = md5_of_version(entry.get(), gray);
  if (!expected.empty() && !md5.empty() && md5 != expected)
    refuse_review(409, phrases::config_changed);
  return removal_of_caller(c, std::move(key), gray);
}

proposal required_proposal(const http_call& c) {
  auto action = c.optional("action", "publish");
  if (action == "remove")
    return proposed_removal(c);
  if (action == "rollout")
    return proposed_rollout(c, proposed_version(c));
  if (action != "publish")
    refuse_review(400, "action must be publish, rollout or remove");
  return proposed_publish(c, proposed_version(c));
}

// --- reading ---

std::optional<reply> list_drafts(http_call& c) {
  auto wanted = c.optional("state", "open");
  if (wanted != "open" && wanted != "all")
    refuse_review(400, "state must be open or all");
  auto only = named_config(c);
  bool is_any_namespace = c.optional("namespaceId").empty();
  auto rights = rights_of(c);
  auto reader = user_of(c);
  auto state = c.context().configs.reviews.get();
  json_writer out;
  out.begin_object().key("drafts").begin_array();
  for (auto i = state->drafts.rbegin(); i != state->drafts.rend(); ++i) {
    auto& draft = *i->second;
    auto& key = key_of(draft.what);
    bool matches = (is_any_namespace || key.namespace_id == only.namespace_id)
                   && (only.group.empty() || key.group == only.group)
                   && (only.data_id.empty() || key.data_id == only.data_id);
    if (!matches || (wanted == "open" && !draft.is_open()) || !rights.may_read(key))
      continue;
    write_draft(out.begin_object(), draft, c.context().configs.table.find(key).get(), reader);
    out.end_object();
  }
  return json_reply(out.end_array().end_object().take());
}

/// Only this answer has the digest, so an approver has received the content.
std::optional<reply> compare_draft(http_call& c) {
  auto draft = required_draft(c, access_action::read);
  auto entry = c.context().configs.table.find(key_of(draft->what));
  json_writer out;
  write_draft(out.begin_object(), *draft, entry.get(), user_of(c));
  out.field("digest", draft->digest);
  out.field("baseChanged", reviews::is_outdated(*draft, entry.get()));
  write_current(out, c, *draft, entry.get());
  write_proposed(out, *draft, entry.get());
  if (const auto* publish = std::get_if<configs::publish>(&draft->what);
      publish && draft->is_open())
    write_syntax_check(out.key("check"), c.context(), *publish);
  else
    out.null_field("check");
  return json_reply(out.end_object().take());
}

// --- changes ---

/// Answers with the draft as it is after the change.
std::optional<reply> change_draft(const http_call& c, reviews::change x) {
  bool approves = std::holds_alternative<reviews::approve>(x);
  auto render = [node = c.env.context, approves, reader = user_of(c),
                 address = std::string(c.request.remote_ip)](const outcome& done) {
    if (!done.ok())
      return review_error(done);
    auto id = static_cast<std::uint64_t>(parse_int64(done.text).value_or(0));
    if (approves)
      record_draft(*node, id, address);
    json_writer out;
    out.begin_object();
    if (auto draft = node->configs.reviews.get()->find(id))
      write_draft(out, *draft, node->configs.table.find(key_of(draft->what)).get(), reader);
    else // many others were closed since then
      out.field("id", id);
    return json_reply(out.end_object().take());
  };
  const auto* submitted = reviews::submitted_by(x);
  if (!submitted) // a draft's version is its digest, which an approval contains
    send_change(c.context(), {replicated::change_review{std::move(x)}, c.asked_by(),
                              c.later(std::move(render))});
  else if (std::holds_alternative<configs::publish>(*submitted))
    send_publish(c, replicated::change_review{std::move(x)}, std::move(render));
  else
    c.change(replicated::change_review{std::move(x)}, c.later(std::move(render)));
  return std::nullopt;
}

std::optional<reply> submit_draft(http_call& c) {
  auto author = required_user(c);
  // Ignoring these would make a change for some clients a draft for all of them.
  if (!c.first_of({"grayRuleExp", "grayMatchRuleExp"}, "").empty())
    refuse_review(400, "a draft can't select clients by their labels");
  if (!c.request.beta_ips.empty() && c.request.beta_ips != c.optional("betaIps"))
    refuse_review(400, "a draft needs betaIps as a parameter, not as a header");
  reviews::submit x{required_proposal(c), author.name, draft_note(c, "message"),
                    publish_time(c, 0)};
  if (author.account.empty())
    return change_draft(c, std::move(x));
  return change_draft(c, reviews::submit_with_account{std::move(x), author.account});
}

std::optional<reply> approve_draft(http_call& c) {
  auto user = required_user(c);
  auto draft = required_draft(c, access_action::write);
  auto digest = shortened(c.first_of({"ifVersion", "digest"}, ""), 64);
  if (digest.empty())
    refuse_review(400, "digest is missing; GET /nacre/admin/drafts/comparison returns it");
  if (draft->at == config_draft::stage::pending && !reviews::is_second_person(*draft, user))
    refuse_review(403,
                  reviews::is_author(*draft, user)
                    ? phrases::own_draft
                    : "another user must approve this draft, because its author had your name");
  if (!draft->author_account.empty() && !user.outside_identity.empty() && user.account.empty())
    refuse_review(403, "this login is from before an upgrade; log in again to approve drafts");
  return change_draft(c, reviews::approve{draft->id, user.name, std::move(digest),
                                          publish_time(c, draft->publish_ms)});
}

/// The replicated rules compare names. So the author acts under the name in the draft, and another
/// account that has this name now doesn't.
std::string name_for(const config_draft& x, const access_view::user& who) {
  if (reviews::is_author(x, who))
    return x.author;
  return who.name == x.author ? who.name + '#' + who.account : who.name;
}

std::optional<reply> reject_draft(http_call& c) {
  auto user = required_user(c);
  auto draft = required_draft(c, access_action::write);
  return change_draft(c,
                      reviews::reject{draft->id, name_for(*draft, user), draft_note(c, "reason")});
}

/// Needs no permission, because the author may have lost it.
std::optional<reply> withdraw_draft(http_call& c) {
  auto user = required_user(c);
  auto draft = required_draft(c, std::nullopt);
  return change_draft(c, reviews::withdraw{draft->id, name_for(*draft, user)});
}

} // namespace

std::vector<api_call> draft_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/drafts", main_api, list_drafts, own, needs_login(reveals::personal),
     cost::scan, "Lists drafts, the newest first"},
    {post, "/nacre/admin/drafts", main_api, submit_draft, own, needs_config, cost::small,
     "Submits a new content, a rollout or a removal for review",
     call_details{.config = named_config}},
    {get, "/nacre/admin/drafts/comparison", main_api, compare_draft, own,
     needs_login(reveals::personal), cost::scan,
     "A draft with the present and the proposed version, and its digest",
     call_details{.headers = never_cached}},
    {post, "/nacre/admin/drafts/approve", main_api, approve_draft, own,
     needs_login(reveals::permitted), cost::small,
     "Approves the draft of another user, and publishes it now or at its time"},
    {post, "/nacre/admin/drafts/reject", main_api, reject_draft, own,
     needs_login(reveals::permitted), cost::small, "Rejects the draft of another user"},
    {post, "/nacre/admin/drafts/withdraw", main_api, withdraw_draft, own,
     needs_login(reveals::permitted), cost::small, "Withdraws a draft of the caller"},
  };
}

} // namespace nacre
