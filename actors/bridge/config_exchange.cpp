#include "actors/bridge/config_exchange.hpp"

#include <algorithm>

#include "actors/bridge/bridge_node.hpp"
#include "actors/configs/read_config.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/bridge/config_sides.hpp"

namespace nacre {

namespace {

constexpr std::size_t saved_at_once = 500;

/// Longer if there are thousands of configurations, so that constant changes cost little.
constexpr milliseconds config_scan_interval{500};
/// The guide promises new configurations within half a minute, which includes copying them.
constexpr milliseconds names_interval{25'000};
constexpr milliseconds namespaces_interval{2'000};
constexpr milliseconds config_retry_delay{5'000};
constexpr milliseconds busy_delay{100};

std::string md5_of(const config_entry_ptr& x) {
  return x && x->formal ? x->formal.md5 : std::string();
}

/// Versions are compared by the md5 of their content, which doesn't cover the key.
bool has_other_key(const config_entry_ptr& ours, const configs::publish_fields& theirs) {
  return !theirs.encrypted_key.empty() && md5_of(ours) == hex_md5(theirs.content)
         && ours->formal.encrypted_key != theirs.encrypted_key;
}

} // namespace

config_exchange::config_exchange(node_context_ptr node, const bridge_link& link,
                                 bridge_inbox& inbox)
  : node_(std::move(node)),
    link_(link.name),
    requests_(inbox, node_->bridges.network->open(link)),
    budget_(1),
    listening_(requests_, link.servers.size(), budget_, listening_events()),
    decisions_(node_->bridges.state.get()) {
  if (auto known = decisions_->synced.find(link_); known != decisions_->synced.end())
    for (auto& [key, md5] : known->second)
      configs_[key].synced = md5;
}

void config_exchange::check(steady_time now) {
  now_ = now;
  read_names(now);
  if (!has_read_names_)
    return listening_.check(now);
  take_decisions();
  if (now >= next_scan_) {
    next_scan_ = now + std::max(config_scan_interval, milliseconds(configs_.size() / 4));
    find_changes_here();
    save_synced();
  }
  listening_.check(now);
  while (!agenda_.empty() && agenda_.begin()->first <= now && budget_.has_room(now))
    read(agenda_.extract(agenda_.begin()).value().second);
  // From here on, `count` has all configurations that differ.
  if (comparing_ != never && listening_.is_done())
    compared_ = std::exchange(comparing_, never);
}

config_exchange::counts config_exchange::count() const {
  counts all;
  for (auto& [key, x] : configs_) {
    if (conflicts_.contains(key) || refused_.contains(key) || failed_.contains(key)
        || held().contains(key) || kept_.contains(key))
      continue;
    bool is_equal = !x.is_outdated && x.theirs == md5_of(find(key));
    ++(is_equal ? all.equal : all.waiting);
  }
  return all;
}

std::vector<std::string> config_exchange::problems() const {
  auto and_more = [](auto& all) {
    return all.size() > 1 ? " and " + std::to_string(all.size() - 1) + " more" : "";
  };
  std::vector<std::string> all;
  if (!held().empty())
    all.push_back(
      held().begin()->first.text() + and_more(held()) + ": " + held().begin()->second
      + ". The other side keeps them. Restore them, or remove them there too with nacre "
        "bridge accept");
  if (auto why = problem_.empty() ? listening_.problem() : problem_; !why.empty())
    all.push_back(std::move(why));
  if (!failed_.empty())
    all.push_back(failed_.begin()->first.text() + and_more(failed_)
                  + " can't be exchanged: " + failed_.begin()->second);
  if (!in_both_tenants_.empty())
    all.push_back(in_both_tenants_.begin()->text() + and_more(in_both_tenants_) + ": "
                  + std::string(nacos::in_both_tenants_text));
  return all;
}

void config_exchange::accept_removals() {
  for (auto& [key, text] : held())
    plan(key, now_);
  removals_.accept(now_);
}

void config_exchange::plan(const config_key& key, steady_time at) {
  auto found = configs_.find(key);
  if (found == configs_.end())
    return;
  auto& planned = found->second.planned;
  if (planned && *planned <= at)
    return;
  if (planned)
    agenda_.erase({*planned, key});
  planned = at;
  agenda_.emplace(at, key);
}

void config_exchange::fail(const config_key& key, const std::string& why) {
  if (!is_exchanged(key))
    return forget(key);
  failed_[key] = why;
  plan(key, now_ + config_retry_delay);
}

// --- what is exchanged ---

/// The parts of prompts and skills must only change together, and neither side can use those of the
/// other. Without a prompt of its name, `KEY.json` is an ordinary configuration.
bool config_exchange::is_exchanged(const config_key& key) const {
  if (ai::is_internal(key))
    return false;
  auto prompt = ai::prompt_of(key);
  if (!prompt)
    return true;
  // A mere draft has not replaced such a configuration.
  auto ours = find(key);
  bool is_derived_here =
    find(prompt->key()) && (!ours || ours->formal.detail("appName") == prompt->id());
  return !is_derived_here && !derived_there_.may_contain(key);
}

/// Also ends the synced state, so that no removal follows.
void config_exchange::forget(const config_key& key) {
  if (auto x = configs_.find(key); x != configs_.end() && !x->second.synced.empty())
    unsaved_[key].clear();
  conflicts_.erase(key);
  refused_.erase(key);
  failed_.erase(key);
  kept_.erase(key);
  removals_.forget(key);
  configs_.erase(key);
}

void config_exchange::take_resources(const nacos_inventory& found) {
  if (found.problem.empty()) {
    derived_there_ = {};
    has_resources_there_ = false;
  }
  for (const auto& key : found.configs) {
    has_resources_there_ = has_resources_there_ || ai::belongs_to_resource(key);
    derived_there_.add(key);
  }
}

/// A failure otherwise only ends with a reading, which Nacos may refuse for good.
void config_exchange::forget_needless(const nacos_inventory& found) {
  std::set<config_key> needless;
  for (const auto& [key, why] : failed_)
    if (found.problem.empty() && md5_of(find(key)).empty())
      needless.insert(key);
  for (const auto* listed : {&found.configs, &found.in_tenant_public})
    for (const auto& key : *listed)
      needless.erase(key);
  for (const auto& [key, x] : configs_)
    if (!is_exchanged(key))
      needless.insert(key);
  for (const auto& key : needless)
    forget(key);
}

// --- changes in Nacos ---

config_listening::events config_exchange::listening_events() {
  return {.known_version = [this](const config_key& key) -> std::optional<nacos::known_config> {
            auto x = configs_.find(key);
            if (x == configs_.end() || !has_read_names_)
              return std::nullopt;
            return {{key, x->second.theirs.value_or(x->second.synced), x->second.tenant}};
          },
          .on_confirmed = [this](auto& there) { on_confirmed(there); },
          .on_changed = [this](auto& key) { on_changed(key); },
          .on_refused =
            [this](auto& key, auto& why) {
              if (configs_.contains(key))
                failed_[key] = why;
            },
          .on_open =
            [this] {
              removals_.doubt();
              ask_about_all();
            }};
}

void config_exchange::ask_about_all() {
  for (auto& [key, x] : configs_)
    listening_.ask_about(key);
}

void config_exchange::on_confirmed(const nacos::known_config& there) {
  auto found = configs_.find(there.key);
  if (found == configs_.end())
    return;
  auto& x = found->second;
  if (x.is_busy || x.is_outdated || x.theirs.value_or(there.md5) != there.md5
      || x.tenant != there.tenant)
    return plan(there.key, now_); // the answer may be older than what is known
  x.theirs = there.md5;
  settle(there.key);
}

void config_exchange::on_changed(const config_key& key) {
  if (!is_exchanged(key))
    return forget(key);
  configs_[key].is_outdated = true;
  budget_.has_room(now_) ? read(key) : plan(key, now_);
}

/// Each time, Nacos is also asked about all versions, which finds changes whose notice was lost.
void config_exchange::read_names(steady_time now) {
  auto server = listening_.working_server();
  if (!server || is_reading_ || now < std::min(next_names_, next_namespaces_))
    return;
  next_namespaces_ = now + namespaces_interval;
  auto in_use = namespaces_in_use(*node_);
  if (now < next_names_ && std::ranges::includes(namespaces_, in_use))
    return;
  is_reading_ = true;
  next_names_ = now + names_interval;
  namespaces_ = in_use;
  read_config_names(requests_.pages_of(*server), std::move(in_use),
                    [this, now](const nacos_inventory& found) { take_names(found, now); });
}

void config_exchange::take_names(const nacos_inventory& found, steady_time started) {
  is_reading_ = false;
  has_read_names_ = true;
  problem_ = found.problem;
  if (!found.namespaces.empty())
    uses_http_ = found.api < nacos_api::v2;
  take_resources(found);
  forget_needless(found);
  for (auto& key : found.configs)
    if (is_exchanged(key))
      configs_.try_emplace(key);
  if (found.problem.empty())
    take_tenants(found);
  else
    next_names_ = std::min(next_names_, now_ + config_retry_delay);
  comparing_ = found.problem.empty() ? started : never;
  find_changes_here();
  ask_about_all();
}

void config_exchange::take_tenants(const nacos_inventory& found) {
  using enum nacos::default_tenant;
  in_both_tenants_ = found.in_both_tenants();
  std::set<config_key> in_public(found.in_tenant_public.begin(), found.in_tenant_public.end());
  auto look_in = [this](const config_key& key, nacos::default_tenant tenant) {
    if (std::exchange(configs_[key].tenant, tenant) != tenant)
      on_changed(key);
  };
  for (auto& key : in_public)
    if (!in_both_tenants_.contains(key) && is_exchanged(key))
      look_in(key, named_public);
  for (auto& key : found.configs)
    if (!in_public.contains(key) && is_exchanged(key))
      look_in(key, empty);
}

void config_exchange::read(const config_key& key) {
  auto found = configs_.find(key);
  if (found == configs_.end())
    return;
  auto& x = found->second;
  if (auto planned = std::exchange(x.planned, std::nullopt))
    agenda_.erase({*planned, key});
  if (x.is_busy) // the answer that is under way may be older than the reason to read
    return plan(key, now_ + busy_delay);
  x.is_busy = true;
  budget_.spend();
  auto query = [key, tenant = x.tenant](nacos_api api) {
    return nacos::config_query(api, key, tenant);
  };
  requests_.get(listening_.channel_of(key).server(), query, [this, key](const nacos_page& page) {
    budget_.note_answer({}, page.status == 503 || page.status == 429, now_);
    if (page.status != 0)
      uses_http_ = page.api < nacos_api::v2;
    take(key, nacos::read_config(page, key));
  });
}

void config_exchange::take(const config_key& key, nacos::config_page page) {
  auto& x = configs_[key];
  if (auto& channel = listening_.channel_of(key); page.encrypted_md5 && channel.is_open()) {
    budget_.spend();
    return channel.send("ConfigQueryRequest", nacos::config_key_body(key, x.tenant),
                        [this, key, page](const nacos_answer& answer) mutable {
                          nacos::read_stored_content(answer, page);
                          take(key, std::move(page));
                        });
  }
  x.is_busy = false;
  if (page.encrypted_md5)
    return plan(key, now_ + config_retry_delay);
  if (!page.problem.empty())
    return fail(key, page.problem);
  bool keys_differ = page.found && has_other_key(find(key), *page.found);
  x.is_outdated = keys_differ;
  x.theirs = page.found ? hex_md5(page.found->content) : "";
  if (uses_http_ == true)
    listening_.ask_about(key);
  settle(key, {true, std::move(page.found)});
  if (keys_differ)
    fail(key, "both sides have this content, but with different keys. Publish a new version");
}

// --- changes in nacre ---

void config_exchange::find_changes_here() {
  auto version = node_->configs.table.version();
  if (std::exchange(scanned_version_, version) == version)
    return;
  std::vector<config_key> changed;
  std::ptrdiff_t unchanged = 0;
  node_->configs.table.for_each([&](const config_entry_ptr& entry) {
    if (!entry->formal)
      return true;
    auto x = configs_.find(entry->key);
    if (x == configs_.end() && !is_exchanged(entry->key))
      return true;
    if (x != configs_.end() && x->second.number == entry->formal.number)
      ++unchanged;
    else
      changed.push_back(entry->key);
    return true;
  });
  auto known = std::ranges::count_if(configs_, [](auto& x) { return x.second.number != 0; });
  if (known != unchanged) // some were changed or removed
    for (auto& [key, x] : configs_)
      if (x.number != 0 && md5_of(find(key)).empty())
        changed.push_back(key);
  for (auto& key : changed) {
    auto [x, is_new] = configs_.try_emplace(key);
    if (is_new)
      listening_.ask_about(key);
    auto entry = find(key);
    x->second.number = entry && entry->formal ? entry->formal.number : 0;
    if (x->second.number != 0 && !entry->formal.encrypted_key.empty())
      on_changed(key); // only a reading shows the key in Nacos
    else
      settle(key);
  }
}

/// An operator decides about a conflict by declaring that one of the versions is outdated.
void config_exchange::take_decisions() {
  auto now = node_->bridges.state.get();
  auto before = std::exchange(decisions_, now);
  if (before == now)
    return;
  if (now->progress_of(link_).is_finished != before->progress_of(link_).is_finished)
    for (auto& [key, text] : std::map(held()))
      settle(key);
  auto synced = now->synced.find(link_);
  if (synced == now->synced.end())
    return;
  auto open = conflicts_;
  for (auto& [key, x] : open)
    if (auto decided = synced->second.find(key);
        decided != synced->second.end()
        && (decided->second == x.ours || decided->second == x.theirs)) {
      configs_[key].synced = decided->second;
      settle(key);
    }
}

// --- steps ---

void config_exchange::settle(const config_key& key, const reading& there) {
  if (!is_exchanged(key))
    return forget(key);
  auto& x = configs_[key];
  if (!x.theirs || x.is_busy)
    return;
  auto ours = md5_of(find(key));
  auto step = next_step({ours, *x.theirs, x.synced});
  conflicts_.erase(key);
  if (step != config_step::publish_here && step != config_step::remove_here)
    refused_.erase(key);
  if (step != config_step::publish_here && step != config_step::publish_there && !x.is_outdated)
    failed_.erase(key);
  kept_.erase(key);
  auto from =
    step == config_step::remove_here ? config_removals::side::nacre : config_removals::side::nacos;
  bool is_first_look = !std::exchange(x.is_compared, true);
  // After the move, Nacos may be cleared.
  bool is_kept = step == config_step::remove_here && decisions_->progress_of(link_).is_finished;
  if (is_kept || (step != config_step::remove_here && step != config_step::remove_there))
    removals_.forget(key);
  else if (is_first_look)
    removals_.hold(key, from);
  if (is_kept)
    return (void)kept_.insert(key);
  switch (step) {
    case config_step::nothing:
      if (ours.empty() && !x.is_outdated)
        configs_.erase(key);
      return;
    case config_step::note_synced:
      return note_synced(key, x, ours);
    case config_step::publish_here:
      if (!ours.empty() && in_both_tenants_.contains(key))
        return; // it may be the content of the other tenant
      return there.content ? publish_here(key, *there.content) : plan(key, now_);
    case config_step::publish_there:
      return publish_there(key, x, there);
    case config_step::remove_here:
    case config_step::remove_there:
      return remove(key, x, from, there.is_new);
    case config_step::conflict:
      if (is_merged(key.group))
        return there.content ? merge(key, x, there) : plan(key, now_);
      conflicts_[key] = {ours, *x.theirs};
  }
}

void config_exchange::change(const config_key& key, configs::change what) {
  configs_[key].is_busy = true;
  auto answer = requests_.ticket([this, key](const outcome& result) {
    auto& x = configs_[key];
    x.is_busy = false;
    refused_.erase(key);
    if (result.code == ec::review_refused) {
      refused_[key] = result.text;
      return plan(key, now_ + config_retry_delay);
    }
    if (!result.ok()) // another client has changed it, or nacre can't store it now
      return fail(key, result.text);
    if (!x.theirs.value_or("").empty())
      note_synced(key, x, *x.theirs); // even if nacre has a newer version by now
    settle(key);
  });

  send_change(
    *node_, {replicated::change_config{std::move(what)}, user_of_bridge(link_), std::move(answer)});
}

void config_exchange::publish_here(const config_key& key, fields content) {
  content.expected_md5 = md5_of(find(key));
  content.user = user_of_bridge(link_);
  bool is_new = content.expected_md5.empty();
  auto made = configs::make_publish(content, node_->checks);
  if (!made) {
    refused_[key] = *nacos::refusal_of(content, node_->checks);
    return;
  }
  auto& publish = *made;
  if (is_new)
    publish.only_if = configs::publish::condition::is_new;
  change(key, std::move(publish));
}

void config_exchange::publish_there(const config_key& key, known& x, const reading& there) {
  auto entry = find(key);
  auto& version = entry->formal;
  // Over HTTP, Nacos replaces any version. Before 2.3, a publish with an md5 keeps the old key of
  // an encrypted content. So these have no md5, and follow right after a look at Nacos' version.
  if ((uses_http_ != false || !version.encrypted_key.empty()) && !there.is_new)
    return plan(key, now_);
  bool has_new_key = there.content && there.content->encrypted_key != version.encrypted_key
                     && !version.encrypted_key.empty();
  auto& channel = listening_.channel_of(key);
  auto content = read_content(*node_, version);
  if (!channel.is_open() || !content)
    return plan(key, now_ + config_retry_delay);
  x.is_busy = true;
  budget_.spend();
  // Nacos may have a configuration whose name has not been listed yet. With any md5, it creates a
  // missing one, but doesn't replace another content.
  auto expected = uses_http_ == true || has_new_key ? std::string()
                  : x.theirs->empty()               ? version.md5
                                                    : *x.theirs;
  channel.send("ConfigPublishRequest",
               nacos::publish_config_body(key, x.tenant, version, *content, expected),
               [this, key, entry](const nacos_answer& answer) {
                 auto& done = configs_[key];
                 done.is_busy = false;
                 budget_.note_answer({}, answer.is_overloaded(), now_);
                 if (!answer.ok())
                   return fail(key, answer.problem);
                 done.theirs = entry->formal.md5;
                 note_synced(key, done, entry->formal.md5); // even if nacre has a newer one by now
                 entry->formal.encrypted_key.empty() ? settle(key) : on_changed(key);
               });
}

void config_exchange::merge(const config_key& key, known& x, const reading& there) {
  auto ours = read_content(*node_, find(key)->formal);
  if (!ours)
    return plan(key, now_ + config_retry_delay);
  auto content = *there.content;
  content.content = merged_items(*ours, content.content);
  content.content == *ours ? publish_there(key, x, there) : publish_here(key, std::move(content));
}

void config_exchange::remove(const config_key& key, known& x, config_removals::side from,
                             bool is_fresh) {
  auto due = removals_.due(key, from, configs_.size(), now_);
  if (!due)
    return;
  if (now_ < *due || !is_fresh)
    return plan(key, std::max(*due, now_));
  // Without complete answers, many others may be missing too, or it may be in the other tenant.
  if (!problem_.empty() || !listening_.is_done())
    return plan(key, now_ + config_retry_delay);
  if (from == config_removals::side::nacre)
    return change(key, configs::remove{key, "", user_of_bridge(link_), ""});
  x.is_busy = true;
  budget_.spend();
  listening_.channel_of(key).send("ConfigRemoveRequest", nacos::config_key_body(key, x.tenant),
                                  [this, key](const nacos_answer& answer) {
                                    configs_[key].is_busy = false;
                                    answer.ok() ? plan(key, now_) : fail(key, answer.problem);
                                  });
}

// --- what both sides had last ---

void config_exchange::note_synced(const config_key& key, known& x, const std::string& md5) {
  x.synced = md5;
  unsaved_[key] = md5;
  failed_.erase(key);
  if (md5.empty())
    configs_.erase(key);
}

void config_exchange::save_synced() {
  if (is_saving_ || unsaved_.empty())
    return;
  is_saving_ = true;
  bridges::note_synced command{link_, {}};
  for (auto& [key, md5] : unsaved_)
    if (command.configs.size() < saved_at_once)
      command.configs.push_back({key, md5});
  auto answer = requests_.ticket([this, saved = command.configs](const outcome& result) {
    is_saving_ = false;
    for (auto& [key, md5] : saved)
      if (auto x = unsaved_.find(key); result.ok() && x != unsaved_.end() && x->second == md5)
        unsaved_.erase(x);
  });

  send_change(*node_, {replicated::change_bridge{std::move(command)}, {}, std::move(answer)});
}

} // namespace nacre
