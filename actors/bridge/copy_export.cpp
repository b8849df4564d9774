#include "actors/bridge/copy_export.hpp"

#include <algorithm>
#include <set>

#include "actors/cluster/cluster_context.hpp"
#include "protocol/bridge/bridge_overrides.hpp"

namespace nacre {

namespace {

/// Each change makes Nacos send all instances of the connection to its other nodes.
constexpr std::size_t instances_per_carrier = 500;

/// An instance that is registered on both sides keeps its copy in Nacos this long, so that an
/// application that moves is never missing.
constexpr milliseconds move_takes{60'000};
/// A new registration in Nacos can end a doubt before all servers of Nacos show it.
constexpr milliseconds registration_spreads{5'000};

/// Longer if there are thousands of services, so that constant changes cost little.
constexpr milliseconds export_scan_interval{250};
constexpr milliseconds publish_retry_delay{2'000};
constexpr milliseconds delay_counts_for{60'000};
constexpr int bad_request = 400;

std::string name_of(const service_ref& service, const std::string& instance) {
  return service->full_name() + ' ' + instance;
}

/// A copy that is offline because of a hold would hide who has taken the instance offline.
instance without_hold(const service_view& view, const instance& x) {
  if (view.overrides)
    if (auto known = view.overrides->find(x.metadata_id());
        known != view.overrides->end() && is_hold(*known->second))
      return x;
  return view.effective(x);
}

} // namespace

copy_export::copy_export(node_context_ptr node, const bridge_link& link,
                         const nacos::copy_mark& mark, nacos_requests& requests,
                         request_budget& budget, const copy_import& copies, moved_instances& moved)
  : node_(std::move(node)),
    mark_(mark),
    requests_(requests),
    servers_(link.servers.size()),
    budget_(budget),
    copies_(copies),
    duty_(*node_),
    moved_(moved) {}

void copy_export::check(steady_time now) {
  now_ = now;
  for (auto& x : carriers_)
    x.channel->check(now);
  // A withdrawal that was lost with its connection is never repeated.
  if (!problem_.empty() && waiting() == 0)
    problem_.clear();
  if (now >= next_scan_ && needs_scan()) {
    scan(now);
    next_scan_ = now + std::max(export_scan_interval, milliseconds(services_.size() / 8));
  }
  while (!agenda_.empty() && agenda_.begin()->first <= now && budget_.has_room(now)) {
    auto [service, part] = agenda_.begin()->second;
    agenda_.erase(agenda_.begin());
    if (auto i = services_.find(service); i != services_.end() && part < i->second.parts.size())
      send(service, part, i->second, now);
  }
}

void copy_export::refresh(const service_ref& service) {
  auto found = services_.find(service);
  if (found == services_.end())
    return;
  auto& x = found->second;
  for (std::size_t i = 0; i < x.parts.size(); ++i) {
    x.parts[i].is_doubted = !x.parts[i].confirmed.empty();
    plan(service, i, x);
  }
}

// --- what should be published ---

bool copy_export::needs_scan() const {
  return has_unsettled_ || duty_version_ != duty_.version()
         || directory_version_ != node_->naming.directory.version();
}

void copy_export::scan(steady_time now) {
  ++scans_;
  directory_version_ = node_->naming.directory.version();
  auto version = duty_.version();
  bool has_new_duties = std::exchange(duty_version_, version) != version;
  for (auto& view : node_->naming.directory.listed_views()) {
    if (!nacos::is_exchanged(*view->key))
      continue;
    auto& x = services_[view->key];
    x.scan = scans_;
    bool is_due = (x.look_again != never && x.look_again <= now)
                  || (!x.on_both_sides.empty() && x.is_doubtful != copies_.has_doubts(view->key));
    if (x.revision == view->revision && !has_new_duties && !is_due)
      continue;
    x.revision = view->revision;
    look_at(*view, x, now);
  }
  has_unsettled_ = false;
  for (auto i = services_.begin(); i != services_.end();) {
    auto& [service, x] = *i;
    bool is_removed = x.scan != scans_;
    if (is_removed) {
      x.revision = 0;
      set_wanted(service, x, {});
    }
    if (is_removed || x.look_again != never || !x.on_both_sides.empty())
      has_unsettled_ = true;
    i = is_removed && x.parts.empty() ? services_.erase(i) : std::next(i);
  }
}

void copy_export::look_at(const service_view& view, exported& x, steady_time now) {
  x.look_again = never;
  auto rank = duty_.rank(*view.key);
  if (rank == 0)
    moved_.look_at(view, now);
  if (rank < 2) {
    x.released = never;
    return set_wanted(view.key, x, wanted_of(view, x, now));
  }
  x.on_both_sides.clear();
  if (x.parts.empty())
    return;
  if (x.released == never)
    x.released = now;
  if (now < x.released + bridge_handover)
    x.look_again = x.released + bridge_handover;
  else
    set_wanted(view.key, x, {});
}

copy_export::json_map copy_export::wanted_of(const service_view& view, exported& x,
                                             steady_time now) {
  bool was_doubtful = std::exchange(x.is_doubtful, copies_.has_doubts(view.key));
  std::map<std::string, steady_time> on_both_sides;
  json_map wanted;
  std::map<std::string, instance> natives;
  std::vector<std::string> in_nacos;
  std::set<std::string> persistent_there;
  view.publications.for_each([&](const publication_ptr& published) {
    auto& client = published->lease->client;
    for (auto& one : published->instances)
      if (copies_.client().owns(client) && !one.ephemeral)
        persistent_there.insert(one.metadata_id());
      else if (copies_.client().owns(client))
        in_nacos.push_back(one.metadata_id());
      else if (!client.is_bridge())
        natives.emplace(one.metadata_id(), without_hold(view, one));
  });
  // Copies are ephemeral, so Nacos would refuse these. One that is offline there has no copy here.
  std::erase_if(natives, [&](auto& one) {
    return persistent_there.contains(one.first) || (!one.second.ephemeral && !one.second.enabled);
  });
  for (auto& id : in_nacos) {
    if (!natives.contains(id))
      continue;
    auto known = x.on_both_sides.find(id);
    auto since = known == x.on_both_sides.end() ? now : known->second;
    if (was_doubtful)
      since = std::max(since, now - move_takes + registration_spreads);
    on_both_sides[id] = since;
    if (x.is_doubtful)
      continue;
    auto end = since + move_takes;
    if (now >= end)
      natives.erase(id);
    else if (x.look_again == never || end < x.look_again)
      x.look_again = end;
  }
  x.on_both_sides = std::move(on_both_sides);
  for (auto& [id, one] : natives)
    wanted[id] = std::make_shared<const std::string>(nacos::copy_json(*view.key, one, mark_));
  return wanted;
}

void copy_export::set_wanted(const service_ref& service, exported& x, json_map wanted) {
  std::vector<bool> is_changed(x.parts.size());
  for (std::size_t i = 0; i < x.parts.size(); ++i) {
    auto& part = x.parts[i];
    for (auto old = part.wanted.begin(); old != part.wanted.end();) {
      auto now = wanted.find(old->first);
      if (now == wanted.end()) {
        --carriers_[part.carrier].instances;
        refused_.erase(name_of(service, old->first));
        old = part.wanted.erase(old);
        is_changed[i] = true;
        continue;
      }
      if (*old->second != *now->second) {
        old->second = now->second;
        is_changed[i] = true;
      }
      wanted.erase(now); // an instance stays with its connection
      ++old;
    }
  }
  for (auto& [id, json] : wanted) {
    std::size_t i = 0;
    while (i < x.parts.size() && carriers_[x.parts[i].carrier].instances >= instances_per_carrier)
      ++i;
    if (i == x.parts.size()) {
      auto carrier = carrier_for(service, x);
      x.parts.emplace_back().carrier = carrier;
      is_changed.push_back(true);
    }
    x.parts[i].wanted.emplace(id, json);
    ++carriers_[x.parts[i].carrier].instances;
    is_changed[i] = true;
  }
  for (std::size_t i = 0; i < x.parts.size(); ++i)
    if (is_changed[i]) {
      if (x.parts[i].changed_since == never)
        x.parts[i].changed_since = now_;
      plan(service, i, x);
    }
}

/// A connection with room, to the server that this node uses for the service. A connection has only
/// one publication per service.
std::size_t copy_export::carrier_for(const service_ref& service, const exported& x) {
  auto server = (distro_hash(service->full_name()) + duty_.rank(*service)) % servers_;
  for (std::size_t i = 0; i < carriers_.size(); ++i) {
    bool is_used = std::ranges::any_of(x.parts, [&](auto& part) { return part.carrier == i; });
    if (!is_used && carriers_[i].first_server == server
        && carriers_[i].instances < instances_per_carrier)
      return i;
  }
  auto number = carriers_.size();
  nacos_channel::events events{[this, number] { on_open(number); },
                               [](const std::string&, const std::string&) {}};
  carriers_.push_back(
    {std::make_unique<nacos_channel>(requests_, servers_, server, std::move(events)), server});
  return number;
}

/// A new connection publishes nothing yet.
void copy_export::on_open(std::size_t carrier) {
  for (auto& [service, x] : services_)
    for (std::size_t i = 0; i < x.parts.size(); ++i)
      if (auto& part = x.parts[i]; part.carrier == carrier) {
        part.confirmed.clear();
        part.is_sending = false;
        plan(service, i, x);
      }
}

// --- requests ---

void copy_export::plan(const service_ref& service, std::size_t part, exported& x, steady_time at) {
  if (!std::exchange(x.parts[part].is_planned, true))
    agenda_.emplace(at, std::pair(service, part));
}

void copy_export::send(const service_ref& service, std::size_t number, exported& x,
                       steady_time now) {
  auto& part = x.parts[number];
  part.is_planned = false;
  auto& channel = *carriers_[part.carrier].channel;
  if (part.is_sending || !channel.is_open())
    return; // the answer or `on_open` continues
  json_map next;
  std::vector<std::string> changed;
  for (auto& [id, json] : part.wanted) {
    auto known = part.confirmed.find(id);
    bool is_same = known != part.confirmed.end() && *known->second == *json;
    auto refused = is_same ? refused_.end() : refused_.find(name_of(service, id));
    bool is_refused = refused != refused_.end() && *refused->second.json == *json;
    if (!is_same && (is_refused || changed.size() >= part.changes_max)) {
      if (known != part.confirmed.end())
        next.emplace(id, known->second);
      continue;
    }
    next.emplace(id, json);
    if (!is_same)
      changed.push_back(id);
  }
  bool must_repeat = std::exchange(part.is_doubted, false) && !next.empty();
  if (changed.empty() && next.size() == part.confirmed.size() && !must_repeat) {
    part.changed_since = never;
    while (!x.parts.empty() && x.parts.back().wanted.empty() && x.parts.back().confirmed.empty()
           && !x.parts.back().is_planned && !x.parts.back().is_sending)
      x.parts.pop_back();
    return;
  }
  std::vector<nacos::json_ptr> instances;
  for (auto& [id, json] : next)
    instances.push_back(json);
  auto type = instances.empty() ? "InstanceRequest" : "BatchInstanceRequest";
  auto body = instances.empty() ? nacos::withdraw_body(*service, *part.confirmed.begin()->second)
                                : nacos::publish_body(*service, instances);
  part.is_sending = true;
  part.sent_since = std::exchange(part.changed_since, never);
  budget_.spend();
  channel.send(type, std::move(body),
               [this, service, number, now, next = std::move(next),
                changed = std::move(changed)](const nacos_answer& answer) {
                 budget_.note_answer(now_ - now, answer.is_overloaded(), now_);
                 on_answer(service, number, next, changed, answer);
               });
}

void copy_export::on_answer(const service_ref& service, std::size_t number, const json_map& sent,
                            const std::vector<std::string>& changed, const nacos_answer& answer) {
  auto i = services_.find(service);
  if (i == services_.end() || number >= i->second.parts.size())
    return;
  auto& x = i->second;
  auto& part = x.parts[number];
  part.is_sending = false;
  auto since = std::exchange(part.sent_since, never);
  if (answer.ok()) {
    problem_.clear();
    if (since != never)
      last_delay_ = std::chrono::duration_cast<milliseconds>(now_ - since);
    last_confirmed_ = now_;
    part.confirmed = sent;
    part.changes_max = part.changes_max > SIZE_MAX / 2 ? SIZE_MAX : part.changes_max * 2;
    return plan(service, number, x); // what has changed since then
  }
  part.changed_since = since;
  // One invalid instance makes Nacos refuse all of them.
  if (answer.refusal == bad_request && changed.size() == 1) {
    refused_[name_of(service, changed.front())] = {sent.at(changed.front()), answer.problem};
    return plan(service, number, x);
  }
  if (answer.refusal == bad_request && !changed.empty()) {
    part.changes_max = changed.size() / 2;
    return plan(service, number, x);
  }
  problem_ = "Nacos refuses copies: " + answer.problem;
  plan(service, number, x, now_ + publish_retry_delay);
}

// --- status ---

milliseconds copy_export::delay(steady_time now) const {
  bool is_new = last_confirmed_ != never && now - last_confirmed_ < delay_counts_for;
  auto longest = is_new ? last_delay_ : milliseconds(0);
  for (auto& [service, x] : services_)
    for (auto& part : x.parts)
      for (auto since : {part.sent_since, part.changed_since})
        if (since != never)
          longest = std::max(longest, std::chrono::duration_cast<milliseconds>(now - since));
  return longest;
}

bool copy_export::is_published(const service_ref& service, const instance& x) const {
  auto found = services_.find(service);
  if (found == services_.end())
    return false;
  auto& parts = found->second.parts;
  return std::ranges::any_of(parts, [&](auto& part) {
    auto known = part.confirmed.find(x.metadata_id());
    return known != part.confirmed.end() && *known->second == nacos::copy_json(*service, x, mark_);
  });
}

std::size_t copy_export::published() const {
  std::size_t count = 0;
  for (auto& [service, x] : services_)
    if (!x.parts.empty() && duty_.rank(*service) == 0)
      for (auto& part : x.parts)
        count += part.confirmed.size();
  return count;
}

std::size_t copy_export::waiting() const {
  std::size_t count = 0;
  for (auto& [service, x] : services_)
    for (auto& part : x.parts)
      count += part.is_planned || part.is_sending || part.changed_since != never ? 1 : 0;
  return count;
}

} // namespace nacre
