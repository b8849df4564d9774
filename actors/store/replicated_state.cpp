#include "actors/store/replicated_state.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "actors/store/replaced_versions.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/model/naming_rules.hpp"
#include "protocol/model/override_change.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/wire/published_by.hpp"
#include "protocol/wire/wire_archive.hpp"
#include "raft/rules.hpp"

namespace nacre {

namespace {

template <class T>
std::shared_ptr<const T> read_shared(wire::frame_reader& in) {
  auto x = std::make_shared<T>();
  in(*x);
  return x;
}

/// Maximum number of sessions whose results are remembered. The least recently used is forgotten.
constexpr std::size_t sessions_max = 64;

/// Clients choose the names of clusters, so their number needs a limit.
constexpr std::size_t clusters_max = 1'000;

/// The versions of a snapshot's format. Each one adds what its name says. Older data folders have
/// all of them.
namespace snapshot_format {
/// Version 1 lacks the time since when an instance has been unhealthy.
constexpr std::uint8_t unhealthy_since = 2;
constexpr std::uint8_t users = 3;
constexpr std::uint8_t configs = 4;
constexpr std::uint8_t override_terms = 5;
constexpr std::uint8_t bridges = 6;
constexpr std::uint8_t reviews = 7;
constexpr std::uint8_t accounts = 8;
constexpr std::uint8_t sites = 9;
constexpr std::uint8_t moves = 10;
constexpr std::uint8_t imports = 11;
// Version 12 has no new section.
constexpr std::uint8_t ended_logins = 13;
constexpr std::uint8_t override_parts = 14;
constexpr std::uint8_t newest = override_parts;
} // namespace snapshot_format

std::string text_of(const switch_domain& x) {
  json_writer out;
  write(out, x);
  return out.take();
}

config_state load_configs(wire::frame_reader& in) {
  config_state x;
  std::uint32_t count = 0;
  in(x.last_number, x.capacities, x.uploads, count);
  for (; count > 0; --count) {
    auto entry = std::make_shared<config_entry>();
    in(*entry);
    auto key = entry->key;
    x.entries.emplace_hint(x.entries.end(), std::move(key), std::move(entry));
  }
  return x;
}

std::shared_ptr<access_state> load_access(wire::frame_reader& in, std::uint8_t written_as) {
  auto access = std::make_shared<access_state>();
  if (written_as >= snapshot_format::users)
    in(*access);
  if (written_as >= snapshot_format::accounts)
    in(access->accounts);
  if (written_as >= snapshot_format::ended_logins)
    in(access->tokens_from_s);
  return access;
}

std::shared_ptr<bridge_state> load_bridges(wire::frame_reader& in, std::uint8_t written_as) {
  auto x = std::make_shared<bridge_state>();
  if (written_as >= snapshot_format::bridges)
    in(*x);
  if (written_as >= snapshot_format::moves)
    in(x->progress);
  if (written_as >= snapshot_format::ended_logins)
    in(x->removed_s);
  return x;
}

std::shared_ptr<const review_state> load_reviews(wire::frame_reader& in, bool has_accounts) {
  auto x = std::make_shared<review_state>();
  std::uint32_t count = 0;
  for (in(x->policies, x->last_id, count); count > 0; --count) {
    auto draft = std::make_shared<config_draft>();
    in(*draft);
    if (has_accounts)
      in(draft->author_account);
    if (draft->at > config_draft::stage::failed)
      throw unreadable_frame("unknown stage of a draft");
    x->drafts[draft->id] = draft;
  }
  return x;
}

std::shared_ptr<const mirror_state> load_mirrors(wire::frame_reader& in, bool has_moves) {
  auto x = std::make_shared<mirror_state>();
  in(*x);
  if (!has_moves)
    return x;
  moves_section moves;
  in(moves);
  for (auto& [group, one] : moves.mirrors)
    if (one.stage > mirror_stage::leaving)
      throw unreadable_frame("unknown stage of a mirror");
  x->restore(std::move(moves));
  return x;
}

/// Null if there are none.
std::shared_ptr<const override_table> load_overrides(wire::frame_reader& in,
                                                     std::uint8_t written_as) {
  auto overrides = std::make_shared<override_table>();
  std::set<override_ptr, override_content_less> contents;
  std::uint32_t count = 0;
  for (in(count); count > 0; --count) {
    std::string id;
    auto content = std::make_shared<instance_override>();
    in(id, *content);
    if (written_as >= snapshot_format::override_terms)
      in(content->reason, content->until_ms);
    if (written_as >= snapshot_format::override_parts)
      in(content->parts);
    (*overrides)[id] = *contents.insert(std::move(content)).first;
  }
  return overrides->empty() ? nullptr : overrides;
}

first_import load_import(wire::frame_reader& in, std::uint8_t written_as) {
  first_import x;
  if (written_as >= snapshot_format::imports)
    in(x);
  if (x.at > first_import::stage::done)
    throw unreadable_frame("unknown stage of the first import");
  return x;
}

ec error_of_review(reviews::result::code x) {
  switch (x) {
    case reviews::result::code::done:
      return ec::none;
    case reviews::result::code::invalid:
      return ec::illegal_value;
    case reviews::result::code::missing:
      return ec::draft_not_found;
    case reviews::result::code::forbidden:
      return ec::review_refused;
    case reviews::result::code::conflict:
      return ec::config_conflict;
    case reviews::result::code::full:
      return ec::limit_reached;
    case reviews::result::code::incomplete:
      break;
  }
  return ec::unavailable;
}

} // namespace

const replicated_state::service_record*
replicated_state::find(const replicated::service_name& x) const {
  auto i = services_.find(x);
  return i == services_.end() ? nullptr : &i->second;
}

/// Applies one command, with one function for each kind.
class replicated_state::applier {
public:
  applier(replicated_state& state, const replicated::request& from, std::uint64_t index,
          applied& out)
    : state_(state), from_(from), index_(index), out_(out) {}

  // --- instances and their overrides ---

  outcome run(const replicated::put_overrides& x) {
    return change_overrides(x, override_changes(from_.by, from_.at_ms));
  }

  outcome run(const replicated::put_limited_overrides& x) {
    return change_overrides(x.what, override_changes(from_.by, from_.at_ms, x.terms));
  }

  outcome run(const replicated::change_parts& x) {
    return change_overrides(x, override_changes(from_.by, from_.at_ms));
  }

  outcome run(const replicated::expire_overrides& x) {
    auto i = state_.services_.find(x.service);
    if (i == state_.services_.end() || !i->second.overrides)
      return {};
    auto next = std::make_shared<override_table>(*i->second.overrides);
    for (auto& mark : x.marks)
      if (auto known = next->find(mark.metadata_id);
          known != next->end() && known->second->set_ms == mark.set_ms)
        next->erase(known);
    i->second.overrides = next->empty() ? nullptr : std::move(next);
    out_.change = replicated::overrides_changed{x.service, i->second.overrides};
    drop_if_empty(x.service);
    return {};
  }

  outcome run(const replicated::put_instance& x) {
    auto& record = state_.services_[x.service];
    if (record.metadata && record.metadata->ephemeral) {
      drop_if_empty(x.service);
      return {ec::kind_conflict, kind_conflict_text(x.service.view().grouped_name(), false)};
    }
    instance_key where{x.what.ip.str(), x.what.port};
    auto& place = record.instances[where];
    state_.instances_ += place.what ? 0 : 1;
    place.what = std::make_shared<const instance>(x.what);
    note_health(place, from_.at_ms);
    out_.change = replicated::instance_put{x.service, place.what, place.unhealthy_since_ms};
    return {};
  }

  outcome run(const replicated::set_health& x) {
    auto service = state_.services_.find(x.service);
    if (service == state_.services_.end())
      return {};
    auto found = service->second.instances.find({x.ip, x.port});
    if (found == service->second.instances.end() || found->second.what->healthy == x.healthy)
      return {};
    auto& place = found->second;
    auto next = std::make_shared<instance>(*place.what);
    next->healthy = x.healthy;
    place.what = std::move(next);
    note_health(place, from_.at_ms);
    bool checked = from_.by.empty();
    out_.change =
      replicated::instance_put{x.service, place.what, place.unhealthy_since_ms, checked};
    return {};
  }

  outcome run(const replicated::remove_instance& x) {
    auto i = state_.services_.find(x.service);
    instance_key where{x.ip, x.port};
    if (i == state_.services_.end() || i->second.instances.erase(where) == 0)
      return {}; // like Nacos: removing an unknown instance succeeds
    --state_.instances_;
    out_.change = replicated::instance_removed{x.service, x.ip, x.port};
    drop_if_empty(x.service);
    return {};
  }

  // --- services ---

  outcome run(const replicated::create_service& x) {
    auto known = state_.find(x.service);
    if (known && (known->metadata || !known->instances.empty()))
      return {ec::service_exists, service_exists_text(x.service.view().grouped_name())};
    auto& metadata = state_.services_[x.service].metadata;
    metadata = std::make_shared<const service_metadata>(x.metadata);
    out_.change = replicated::metadata_changed{x.service, metadata};
    return {};
  }

  outcome run(const replicated::update_service& x) {
    auto next = std::make_shared<service_metadata>(x.settings);
    auto known = state_.find(x.service);
    if (known && known->metadata) {
      next->ephemeral = known->metadata->ephemeral;
      next->clusters = known->metadata->clusters;
    } else {
      next->ephemeral = new_kind(x.service, next->ephemeral);
    }
    out_.change = replicated::metadata_changed{x.service, next};
    state_.services_[x.service].metadata = std::move(next);
    return {};
  }

  outcome run(const replicated::put_cluster& x) {
    auto next = std::make_shared<service_metadata>();
    auto known = state_.find(x.service);
    if (known && known->metadata)
      *next = *known->metadata;
    else
      next->ephemeral = new_kind(x.service, x.ephemeral);
    if (next->clusters.size() >= clusters_max && !next->clusters.contains(x.cluster))
      return {ec::limit_reached, "a service can have settings for at most "
                                   + std::to_string(clusters_max) + " clusters"};
    next->clusters[x.cluster] = x.settings;
    out_.change = replicated::metadata_changed{x.service, next};
    state_.services_[x.service].metadata = std::move(next);
    return {};
  }

  outcome run(const replicated::remove_service& x) {
    auto i = state_.services_.find(x.service);
    if (i == state_.services_.end()) {
      out_.change = replicated::service_removed{x.service};
      return {};
    }
    if (!i->second.instances.empty())
      return {ec::service_not_empty, not_empty_text(x.service.view().grouped_name())};
    state_.services_.erase(i);
    out_.change = replicated::service_removed{x.service};
    return {};
  }

  // --- namespaces, switches and users ---

  outcome run(const replicated::put_namespace& x) {
    auto known = state_.namespaces_.find(x.record.id);
    if (x.must_exist && known == state_.namespaces_.end())
      return {ec::namespace_not_found, "namespaceId [ " + x.record.id + " ] not exist"};
    if (!x.must_exist && known != state_.namespaces_.end())
      return {ec::namespace_exists, "the namespaceId is existed, namespaceId: " + x.record.id};
    state_.namespaces_[x.record.id] = x.record;
    out_.change = replicated::namespace_put{x.record};
    return {};
  }

  outcome run(const replicated::remove_namespace& x) {
    if (state_.namespaces_.erase(x.id) > 0)
      out_.change = replicated::namespace_removed{x.id};
    return {};
  }

  outcome run(const replicated::set_switch& x) {
    auto next = std::make_shared<switch_domain>(*state_.switches_);
    if (auto complaint = next->set(x.entry, x.value))
      return {ec::illegal_value, std::move(*complaint)};
    if (text_of(*next) != text_of(*state_.switches_)) {
      auto subject_of = [&](std::string_view entry, std::string_view value) {
        return from_.rules < 2 ? entry : switch_subject(entry, value);
      };
      std::erase_if(state_.switch_settings_, [&](auto& known) {
        return subject_of(known.first, known.second) == subject_of(x.entry, x.value);
      });
      state_.switch_settings_.emplace_back(x.entry, x.value);
      state_.switches_ = std::move(next);
    }
    // Publish this even without a change: a node may have a different local value.
    out_.change = replicated::switches_changed{state_.switches_};
    return {};
  }

  outcome run(const replicated::change_access& x) { return change_access({x.what}); }

  outcome run(const replicated::change_role& x) {
    return change_access(access::steps_of(*state_.access_, x.what));
  }

  outcome run(const replicated::change_bridge& x) {
    auto next = std::make_shared<bridge_state>(*state_.bridges_);
    if (auto complaint = bridges::apply(*next, x.what))
      return {ec::illegal_value, std::move(*complaint)};
    if (from_.rules >= 3 && next->empty())
      next->removed_s = from_.at_ms / 1000;
    state_.bridges_ = std::move(next);
    out_.change = replicated::bridges_changed{state_.bridges_};
    return {};
  }

  /// On success, the text is the id of the draft.
  outcome run(const replicated::change_review& x) {
    if (auto* draft = reviews::submitted_by(x.what))
      if (auto why = state_.mirrors_->refusal_of(key_of(*draft)))
        return {ec::review_refused, std::move(*why)};
    auto next = std::make_shared<review_state>(*state_.reviews_);
    auto result = reviews::apply(*next, state_.configs_, x.what, from_.at_ms, from_.rules >= 3);
    if (result.what != reviews::result::code::done)
      return {error_of_review(result.what), std::move(result.text)};
    state_.reviews_ = std::move(next);
    if (std::holds_alternative<reviews::put_policy>(x.what)
        || std::holds_alternative<reviews::remove_policy>(x.what))
      if (auto access = std::make_shared<access_state>(*state_.access_);
          drop_unused_links(*access)) {
        state_.access_ = std::move(access);
        out_.steps.emplace_back(replicated::access_changed{state_.access_});
      }
    out_.change =
      replicated::reviews_changed{state_.reviews_, result.id, std::move(result.published)};
    return {ec::none, std::to_string(result.id)};
  }

  /// Every change of a configuration without a draft passes here. If it starts a rollout, the text
  /// is its id.
  outcome run(replicated::change_config x) {
    if (auto* key = configs::changed_key(x.what))
      if (auto why = state_.mirrors_->refusal_of(*key))
        return {ec::review_refused, std::move(*why)};
    if (auto why = reviews::refusal_of(*state_.reviews_, x.what, from_.by, &state_.configs_))
      return {ec::review_refused, std::move(*why)};
    reviews::remove_approver(x.what);
    auto result = state_.apply_config(std::move(x.what), from_);
    if (auto* changed = std::get_if<configs::effect>(&result.effect)) {
      result.text = changed->started_rollout();
      out_.change = std::move(*changed);
    } else if (auto* capacity = std::get_if<configs::capacity_effect>(&result.effect)) {
      out_.change = std::move(*capacity);
    }
    switch (result.what) {
      case configs::result::code::done:
        return {ec::none, std::move(result.text)};
      case configs::result::code::conflict:
        return {ec::config_conflict, std::move(result.text)};
      case configs::result::code::invalid:
        return {ec::illegal_value, std::move(result.text)};
      case configs::result::code::incomplete:
        break;
    }
    return {ec::unavailable, std::move(result.text)};
  }

  outcome run(const replicated::change_release& x) {
    return state_.apply_release(x, from_, out_.steps);
  }

  // --- joined sites ---

  outcome run(const replicated::change_sites& x) {
    return state_.apply_sites(x.what, from_, index_, out_);
  }

  outcome run(const replicated::copy_configs& x) {
    return state_.apply_copies(x, from_, index_, out_);
  }

  // --- the first import ---

  outcome run(const replicated::begin_import& x) { return state_.apply_import(x, out_); }
  outcome run(const replicated::import_config& x) { return state_.apply_import(x, from_, out_); }
  outcome run(const replicated::finish_import& x) { return state_.apply_import(x, out_); }

private:
  outcome change_access(const std::vector<access::change>& steps) {
    auto next = std::make_shared<access_state>(*state_.access_);
    for (auto& x : steps) {
      if (auto complaint = access::apply(*next, x, from_.at_ms))
        return {ec::illegal_value, std::move(*complaint)};
      if (auto* removal = std::get_if<access::remove_user>(&x)) {
        if (from_.rules >= 3 && is_outside_person(removal->name))
          access::end_logins(*next, removal->name, from_.at_ms);
        drop_unused_links(*next);
      }
    }
    state_.access_ = std::move(next);
    out_.change = replicated::access_changed{state_.access_};
    return {};
  }

  /// A name is linked to an account as long as it has an entry or an exemption.
  /// @returns whether there was another link
  bool drop_unused_links(access_state& x) const {
    auto is_unused = [&](auto& link) {
      return !x.users.contains(link.first) && !state_.reviews_->exempts_anywhere(link.first);
    };
    return std::erase_if(x.accounts, is_unused) > 0;
  }

  outcome change_overrides(const auto& x, override_changes changes) {
    auto& record = state_.services_[x.service];
    auto next = record.overrides ? std::make_shared<override_table>(*record.overrides)
                                 : std::make_shared<override_table>();
    for (auto& change : x.changes) {
      auto known = next->find(change.metadata_id);
      if (auto content = changes.apply(change, known == next->end() ? nullptr : known->second))
        (*next)[change.metadata_id] = std::move(content);
      else
        next->erase(change.metadata_id);
    }
    record.overrides = next->empty() ? nullptr : std::move(next);
    out_.change = replicated::overrides_changed{x.service, record.overrides};
    drop_if_empty(x.service);
    return {};
  }

  /// Whether a service without stored settings becomes ephemeral.
  bool new_kind(const replicated::service_name& service, bool ephemeral) const {
    auto known = state_.find(service);
    return ephemeral && (from_.rules < 2 || !known || known->instances.empty());
  }

  static void note_health(stored_instance& x, std::int64_t now_ms) {
    if (x.what->healthy)
      x.unhealthy_since_ms = 0;
    else if (x.unhealthy_since_ms == 0)
      x.unhealthy_since_ms = now_ms;
  }

  void drop_if_empty(const replicated::service_name& service) {
    if (auto i = state_.services_.find(service); i != state_.services_.end() && i->second.empty())
      state_.services_.erase(i);
  }

  replicated_state& state_;
  const replicated::request& from_;
  std::uint64_t index_;
  applied& out_;
};

replicated_state::applied replicated_state::apply(const replicated::request& x,
                                                  std::uint64_t index) {
  auto& of = sessions_[x.session];
  of.used_last = index;
  applied out;
  if (holds(raft::rule::apply_once)) {
    if (x.number < of.answered_below)
      return out;
    if (auto known = of.done.find(x.number); known != of.done.end())
      return {known->second, std::nullopt};
  }
  used_level_ = std::max(used_level_, replicated::needs_of(x.what).level);
  applier one(*this, x, index, out);
  if (must_wait_for_import(x.what)) {
    out.done = {ec::unavailable, "the first import is running, try again"};
  } else if (!x.if_version.empty() && !versions_for(*this, x.what).allows(x.if_version)) {
    out.done = {ec::version_conflict, version_conflict_text};
    for (const auto* publish : published_by(x.what)) // the cluster has few places for uploads
      configs_.uploads.erase(publish->upload);
  } else {
    out.done = std::visit([&](auto& command) { return one.run(command); }, x.what);
  }
  of.answered_below = std::max(of.answered_below, x.answered_below);
  of.done[x.number] = out.done;
  of.done.erase(of.done.begin(), of.done.lower_bound(of.answered_below));
  forget_old_sessions();
  return out;
}

configs::result replicated_state::apply_config(configs::change x, const replicated::request& from) {
  return from.rules >= 3 ? configs::apply_with_details(configs_, std::move(x), from.at_ms)
                         : configs::apply(configs_, std::move(x), from.at_ms);
}

void replicated_state::forget_old_sessions() {
  if (sessions_.size() <= sessions_max)
    return;
  sessions_.erase(std::ranges::min_element(
    sessions_, [](auto& a, auto& b) { return a.second.used_last < b.second.used_last; }));
}

std::vector<replicated::change> replicated_state::everything() const {
  std::vector<replicated::change> all;
  // Queries are refused from before the first configuration of an import until after its last one.
  if (import_.at == first_import::stage::running)
    all.emplace_back(replicated::import_changed{import_});
  for (auto& [service, x] : services_) {
    // Settings come first, so that they apply from the first instance on.
    if (x.overrides)
      all.push_back(replicated::overrides_changed{service, x.overrides});
    if (x.metadata)
      all.push_back(replicated::metadata_changed{service, x.metadata});
    for (auto& [where, one] : x.instances)
      all.push_back(replicated::instance_put{service, one.what, one.unhealthy_since_ms});
  }
  for (auto& [id, record] : namespaces_)
    all.push_back(replicated::namespace_put{record});
  all.push_back(replicated::switches_changed{switches_});
  all.push_back(replicated::access_changed{access_});
  all.push_back(replicated::bridges_changed{bridges_});
  for (auto& [key, entry] : configs_.entries)
    all.push_back(configs::effect{key, entry, {}, nullptr});
  for (auto& [of, limits] : configs_.capacities)
    all.push_back(configs::capacity_effect{of, limits});
  all.push_back(replicated::reviews_changed{reviews_});
  all.emplace_back(replicated::mirrors_changed{mirrors_});
  all.emplace_back(replicated::sites_changed{sites_});
  all.emplace_back(replicated::import_changed{import_});
  return all;
}

// --- encoding ---

std::string replicated_state::save() const {
  wire::frame_writer out;
  auto count = [&](auto& all) { out(static_cast<std::uint32_t>(all.size())); };
  out(snapshot_format::newest, namespaces_, switch_settings_);
  out(*access_, access_->accounts, access_->tokens_from_s);
  out(configs_.last_number, configs_.capacities, configs_.uploads);
  count(configs_.entries);
  for (auto& [key, entry] : configs_.entries)
    out(*entry);
  out(*bridges_, bridges_->progress, bridges_->removed_s);
  out(reviews_->policies, reviews_->last_id);
  count(reviews_->drafts);
  for (auto& [id, draft] : reviews_->drafts)
    out(*draft, draft->author_account);
  out(*sites_, *mirrors_, mirrors_->moves(), import_);
  count(services_);
  for (auto& [service, x] : services_) {
    out(service, x.metadata != nullptr);
    if (x.metadata)
      out(*x.metadata);
    static const override_table none;
    auto& overrides = x.overrides ? *x.overrides : none;
    count(overrides);
    for (auto& [id, content] : overrides)
      out(id, *content, content->reason, content->until_ms, content->parts);
    count(x.instances);
    for (auto& [where, one] : x.instances)
      out(*one.what, one.unhealthy_since_ms);
  }
  count(sessions_);
  for (auto& [id, x] : sessions_) {
    out(id, x.used_last, x.answered_below);
    count(x.done);
    for (auto& [number, result] : x.done)
      out(number, result.code, result.text);
  }
  return out.finish();
}

replicated_state replicated_state::load(std::string_view bytes) {
  replicated_state x;
  wire::frame_reader in(bytes);
  auto written_as = in.take_version_up_to(snapshot_format::newest);
  auto each = [&](auto f) {
    std::uint32_t count = 0;
    for (in(count); count > 0; --count)
      f();
  };
  in(x.namespaces_, x.switch_settings_);
  x.access_ = load_access(in, written_as);
  if (written_as >= snapshot_format::configs)
    x.configs_ = load_configs(in);
  x.bridges_ = load_bridges(in, written_as);
  if (written_as >= snapshot_format::reviews)
    x.reviews_ = load_reviews(in, written_as >= snapshot_format::accounts);
  if (written_as >= snapshot_format::sites) {
    x.sites_ = read_shared<site_state>(in);
    x.mirrors_ = load_mirrors(in, written_as >= snapshot_format::moves);
  }
  x.import_ = load_import(in, written_as);
  each([&] {
    replicated::service_name name;
    bool has_metadata = false;
    in(name, has_metadata);
    auto& record = x.services_[name];
    if (has_metadata)
      record.metadata = read_shared<service_metadata>(in);
    record.overrides = load_overrides(in, written_as);
    each([&] {
      auto one = std::make_shared<instance>();
      std::int64_t unhealthy_since_ms = 0;
      in(*one);
      if (written_as >= snapshot_format::unhealthy_since)
        in(unhealthy_since_ms);
      instance_key where{one->ip, one->port};
      record.instances[where] = {std::move(one), unhealthy_since_ms};
    });
    x.instances_ += record.instances.size();
  });
  each([&] {
    std::uint64_t id = 0;
    in(id);
    auto& of = x.sessions_[id];
    in(of.used_last, of.answered_below);
    each([&] {
      std::uint64_t number = 0;
      outcome result;
      in(number, result.code, result.text);
      of.done[number] = std::move(result);
    });
  });
  in.require_end();
  auto domain = std::make_shared<switch_domain>();
  for (auto& [entry, value] : x.switch_settings_)
    domain->set(entry, value);
  x.switches_ = std::move(domain);
  return x;
}

} // namespace nacre
