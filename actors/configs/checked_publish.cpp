#include "actors/configs/checked_publish.hpp"

#include <algorithm>
#include <utility>

#include "actors/base/joined_tickets.hpp"
#include "actors/configs/read_config.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/configs/named_content.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Longer contents would hold up the other connections of an I/O thread.
constexpr std::size_t checked_at_once_bytes_max = std::size_t{64} * 1024;

/// A check that starts later has not had its whole time.
constexpr milliseconds noticeable_wait{100};

const configs::publish& publish_in(const replicated::command& x) {
  if (const auto* direct = std::get_if<replicated::change_config>(&x))
    return std::get<configs::publish>(direct->what);
  if (const auto* promotion = std::get_if<replicated::change_release>(&x))
    return std::get<configs::publish>(promotion->configs.front());
  return std::get<configs::publish>(
    *reviews::submitted_by(std::get<replicated::change_review>(x).what));
}

/// Whether clients already have this content, as the version that `x` replaces or the formal one.
bool has_known_content(const configs::publish& x, const config_entry* entry) {
  if (!entry)
    return false;
  const auto* gray = entry->gray(x.gray);
  return is_content_of(entry->formal, x.content)
         || (gray && is_content_of(gray->version, x.content));
}

/// The version that the clients of `x` have now. Null if there is none.
const config_version* replaced_by(const configs::publish& x, const config_entry* entry) {
  const auto* gray = entry ? entry->gray(x.gray) : nullptr;
  return gray ? &gray->version : entry && entry->formal ? &entry->formal : nullptr;
}

/// One request from its arrival until it is proposed or refused.
class syntax_gate {
public:
  syntax_gate(node_context_ptr node, checked_publish x, content_format format)
    : node_(std::move(node)),
      request_(std::move(x)),
      format_(format),
      arrived_(node_->clock.steady()),
      is_over_(syntax_time_limit(*node_)) {}

  /// A namespace that only warns must not use up the time of one that refuses.
  queue_kind queue() const {
    return may_refuse() ? queue_kind::refusing_check : queue_kind::warning_check;
  }

  void check() {
    bool has_waited = waited() > noticeable_wait;
    auto found = is_over_() ? unchecked : syntax::check(format_.what, publish().content, is_over_);
    if (waited() > queue_backlog && !request_.change.answer->is_awaited())
      complete(request_.change.answer, {ec::unavailable, "the client has closed its connection"});
    else if (found.what == unchecked.what && has_waited && is_over_())
      skip();
    else
      conclude(found);
  }

  /// Other checks have left no time for this one. That must not open a namespace that refuses.
  void skip() {
    if (!may_refuse())
      return conclude(unchecked);
    report(node_->configs.syntax.refused, unchecked, "refused");
    complete(request_.change.answer,
             {ec::unavailable, "too many long contents wait for the syntax check, try again"});
  }

private:
  static constexpr syntax::verdict unchecked{syntax::verdict::kind::unchecked};

  const configs::publish& publish() const { return publish_in(request_.change.what); }
  milliseconds waited() const { return node_->clock.steady() - arrived_; }
  bool may_refuse() const {
    return !request_.is_forced && refuses_broken(*node_, publish().key.namespace_id);
  }

  void conclude(const syntax::verdict& found) {
    auto& counts = node_->configs.syntax;
    bool is_broken = found.what == syntax::verdict::kind::broken;
    // Running applications ignore a file that they can't read, so a rollout would pass its checks.
    bool starts_rollout = publish().gray == rollout_name && !request_.is_forced;
    // A mistake can lie beyond a limit. Syntax that only Spring reads comes with its place.
    bool is_at_limit = found.what == unchecked.what && found.line == 0;
    bool breaks_it = is_broken && !request_.replaces_any && !request_.is_forced
                     && replaces_valid_content(*node_, publish(), is_over_);
    if (breaks_it || (is_broken && starts_rollout) || ((is_broken || is_at_limit) && may_refuse()))
      return complete(
        request_.change.answer,
        {ec::illegal_value, report(counts.refused, found, "refused").append(force_hint)});
    if (found.what != syntax::verdict::kind::valid) {
      auto text = report(is_broken ? counts.accepted : counts.unchecked, found,
                         request_.is_forced ? "forced" : "accepted");
      if (auto& warning = request_.warning)
        warning->append(warning->empty() ? "" : "; ").append(text);
    }
    send_change(*node_, std::move(request_.change));
  }

  /// Logs and counts a finding, because SDKs show neither warnings nor the reasons of refusals.
  /// @returns its text
  std::string report(std::atomic<std::uint64_t>& count, const syntax::verdict& found,
                     std::string_view result) const {
    ++count;
    const auto& key = publish().key;
    auto text = syntax_message(key.data_id, format_, found);
    auto name = key.text();
    if (!node_->configs.syntax.logged.admit(name, text + std::string(result),
                                            node_->clock.steady()))
      return text;
    auto by = with_visible_characters(request_.change.by);
    if (found.what == syntax::verdict::kind::broken)
      logs::clients.warn("config-broken {}: {}; {}, by {}", name, text, result, by);
    else
      logs::clients.warn("config-unchecked {}: {}; {}, by {}", name, text, result, by);
    return text;
  }

  const node_context_ptr node_;
  checked_publish request_;
  const content_format format_;
  const steady_time arrived_;
  const syntax::time_limit is_over_;
};

void confirm_first(const api_environment& env, checked_publish x) {
  x.change.is_confirmed = true;
  auto again = [env,
                request = std::make_shared<checked_publish>(std::move(x))](const outcome& read) {
    if (read.ok())
      send_checked(env, std::move(*request));
    else
      complete(request->change.answer, read);
  };
  caf::anon_send(env.context->store.raft.get(), confirm_reads{ticket_for(std::move(again))});
}

} // namespace

void send_checked(const api_environment& env, checked_publish x) {
  auto& node = *env.context;
  const auto& publish = publish_in(x.change.what);
  auto entry = node.configs.table.find(publish.key);
  bool is_guarded = !x.replaces_any && !x.is_forced;
  if (auto why = is_guarded ? loss_of_encryption(publish, entry.get()) : ""; !why.empty())
    return complete(x.change.answer, {ec::illegal_value, std::move(why)});
  if (!std::holds_alternative<replicated::change_review>(x.change.what)) {
    // This may be the way back from a rollout that has not arrived here yet.
    if (node.cluster && entry && publish.gray.empty() && !x.change.is_confirmed
        && is_content_of(entry->formal, publish.content))
      return confirm_first(env, std::move(x));
    bool edits_details =
      configs::changes_details(publish, entry.get(), !x.change.if_version.empty());
    auto rollout = effect_on_rollout(publish, entry.get(), !edits_details);
    if (auto* direct = std::get_if<replicated::change_config>(&x.change.what))
      rollout.mark(std::get<configs::publish>(direct->what));
    else
      rollout.mark(std::get<configs::publish>(
        std::get<replicated::change_release>(x.change.what).configs.front()));
    if (x.warning)
      *x.warning = std::move(rollout.warning);
  }
  auto format = format_of(publish, entry.get());
  if (!format || has_known_content(publish, entry.get()))
    return send_change(node, std::move(x.change));
  auto bytes = publish.content.size();
  const auto* old = is_guarded ? replaced_by(publish, entry.get()) : nullptr;
  if (std::max<std::size_t>(bytes, old ? old->bytes : 0) <= checked_at_once_bytes_max)
    return syntax_gate(env.context, std::move(x), *format).check();
  auto memory = node.memory.hold_request(x.address, bytes);
  auto gate = std::make_shared<syntax_gate>(env.context, std::move(x), *format);
  auto job = [gate, memory](const work_slot&) { gate->check(); };
  // All callers share one line. Earlier checks then time out first, so none makes a later one late.
  if (!memory || !env.enqueue(gate->queue(), "publishers", 0, std::move(job)).ok())
    gate->skip();
}

std::string loss_of_encryption(const configs::publish& x, const config_entry* entry) {
  const auto* old = replaced_by(x, entry);
  if (!old || old->encrypted_key.empty() || !x.encrypted_key.empty())
    return {};
  return (x.key.data_id + " is encrypted").append(loses_encryption).append(force_hint);
}

bool replaces_valid_content(node_context& node, const configs::publish& x,
                            const syntax::time_limit& is_over) {
  auto entry = node.configs.table.find(x.key);
  const auto* old = replaced_by(x, entry.get());
  auto format = old ? format_of(x.key.data_id, old->type(), old->encrypted_key) : std::nullopt;
  if (!format)
    return false;
  auto content = read_content(node, *old);
  return !content
         || syntax::check(format->what, *content, is_over).what != syntax::verdict::kind::broken;
}

bool refuses_broken(const node_context& node, std::string_view namespace_id) {
  return std::ranges::any_of(split(node.options.configs.refuse_broken, ','),
                             [&](auto x) { return x == "*" || x == namespace_id; });
}

rollout_effect effect_on_rollout(const configs::publish& x, const config_entry* entry,
                                 bool is_way_back) {
  const auto* rollout = entry && x.gray.empty() ? entry->gray(rollout_name) : nullptr;
  if (!rollout)
    return {};
  auto name = "rollout " + std::to_string(rollout->version.number);
  bool is_unchanged =
    is_content_of(entry->formal, x.content) && entry->formal.encrypted_key == x.encrypted_key;
  if (is_unchanged && !is_way_back)
    return {"the content is unchanged, so " + name
            + " stays open. To go back, stop it with nacre rollouts stop"};
  return {"this change has ended " + name, is_unchanged};
}

} // namespace nacre
