#include "actors/bridge/copy_import.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"

namespace nacre {

namespace {

/// With two connections per namespace, one server can be asked about the lists of another.
constexpr std::size_t readers_per_namespace = 2;

constexpr milliseconds import_retry_delay{5'000};
/// Longer than any pause between two lists of names.
constexpr milliseconds borrowed_for{40'000};
/// Until the other servers of Nacos show a removal too.
constexpr milliseconds replication_takes{1'500};

auto instance_place(const instance& x) {
  return std::tuple<std::string_view, std::uint16_t, std::string_view>(x.ip, x.port,
                                                                       x.cluster_name.str());
}

bool less_instance(const instance& a, const instance& b) {
  return instance_place(a) < instance_place(b);
}

bool same_instances(const instance_list& a, const instance_list& b) {
  return std::ranges::equal(a, b, same_instance);
}

} // namespace

// --- duty ---

std::size_t bridge_duty::rank_of(std::string_view text) const {
  if (!node_.cluster)
    return 0;
  auto view = node_.cluster->now();
  auto& nodes = view->ring().ring();
  auto own = std::ranges::find(nodes, view->self());
  if (own == nodes.end())
    return SIZE_MAX;
  auto place = static_cast<std::size_t>(own - nodes.begin());
  return (place + nodes.size() - distro_hash(text) % nodes.size()) % nodes.size();
}

std::size_t bridge_duty::rank(const service_key& service) const {
  return rank_of(service.full_name());
}

bool bridge_duty::leads(const std::string& link) const { return rank_of(link) == 0; }

std::size_t bridge_duty::nodes() const {
  return node_.cluster ? std::max<std::size_t>(1, node_.cluster->now()->ring().ring().size()) : 1;
}

std::uint64_t bridge_duty::version() const {
  return node_.cluster ? node_.cluster->now()->ring_number() : 1;
}

// --- connections ---

copy_import::copy_import(caf::actor_system& system, node_context_ptr node, const bridge_link& link,
                         nacos_requests& requests, request_budget& budget)
  : node_(std::move(node)),
    requests_(requests),
    duty_(*node_),
    budget_(budget),
    client_(system, node_, link.name),
    servers_(link.servers.size()),
    needed_(node_, link.name, requests) {
  reader_of({default_namespace, "", ""}); // shows whether Nacos can be reached
}

std::size_t copy_import::reader_of(const service_key& service) {
  auto& space = service.namespace_id;
  auto first = std::ranges::find_if(readers_, [&](auto& x) { return x.namespace_id == space; });
  auto place = static_cast<std::size_t>(first - readers_.begin());
  if (first == readers_.end())
    for (std::size_t i = 0; i < readers_per_namespace; ++i) {
      auto number = readers_.size();
      nacos_channel::events events{
        [this, number] { on_open(number); },
        [this, number](const std::string& type, const std::string& body) {
          on_push(number, type, body);
        }};
      readers_.push_back(
        {space, std::make_unique<nacos_channel>(requests_, servers_, i, std::move(events))});
    }
  return place + service.hash % readers_per_namespace;
}

bool copy_import::is_connected() const {
  return std::ranges::any_of(readers_, [](auto& x) { return x.channel->is_open(); });
}

std::size_t copy_import::working_server() const {
  for (auto& x : readers_)
    if (x.channel->is_open())
      return x.channel->server();
  return readers_.front().channel->server();
}

std::string copy_import::problem() const {
  if (!is_connected())
    return readers_.front().channel->problem().empty()
             ? std::string()
             : "no connection to Nacos: " + readers_.front().channel->problem();
  bool refuses = std::ranges::any_of(services_, [](auto& x) { return x.second.is_refused; });
  return refuses ? refusal_ : std::string();
}

std::optional<std::size_t> copy_import::other_reader(std::size_t than) const {
  for (std::size_t i = 0; i < readers_.size(); ++i)
    if (auto& x = *readers_[i].channel;
        x.is_open() && x.server() != readers_[than].channel->server())
      return i;
  return std::nullopt;
}

void copy_import::on_open(std::size_t reader) {
  for (auto& [service, x] : services_)
    if (x.reader == reader) {
      x.is_asked = x.is_current = false;
      plan(service);
    }
}

// --- services ---

void copy_import::plan(const service_ref& service, steady_time at) { agenda_.emplace(at, service); }

void copy_import::set_services(const std::vector<service_ref>& all, bool is_complete,
                               steady_time now) {
  for (auto& [service, x] : services_)
    x.is_listed = x.is_listed && !is_complete;
  for (auto& service : all) {
    auto [place, is_new] = services_.try_emplace(service);
    place->second.is_listed = true;
    if (!is_new)
      continue;
    place->second.reader = reader_of(*service);
    plan(service);
  }
  for (auto& [service, x] : services_)
    if (!x.is_listed)
      plan(service, now);
}

bool copy_import::is_online_in_nacos(const service_ref& service, const std::string& id) const {
  auto found = services_.find(service);
  if (found == services_.end() || !found->second.is_current)
    return false;
  auto is_in = [&](const instance_list& all) {
    return std::ranges::any_of(all, [&](auto& x) {
      return x.enabled && id.starts_with(x.ip.view()) && x.metadata_id() == id;
    });
  };
  return is_in(found->second.copies) && !is_in(found->second.missing);
}

void copy_import::borrow(const service_ref& service, steady_time now) {
  auto [place, is_new] = services_.try_emplace(service);
  if (!is_new)
    return;
  place->second.reader = reader_of(*service);
  place->second.borrowed_until = now + borrowed_for;
  plan(service);
  plan(service, now + borrowed_for);
}

void copy_import::refresh(const service_ref& service) {
  auto found = services_.find(service);
  if (found == services_.end() || found->second.doubt != removal_rules::doubt::none)
    return; // a doubt ends with a query
  found->second.is_asked = false;
  plan(service);
}

void copy_import::take_health(const catalog_service& there) {
  auto found = services_.find(there.service);
  if (found == services_.end() || !found->second.hides_health || is_paused_)
    return;
  auto next = found->second.copies;
  std::map<std::string_view, bool> health;
  for (auto& host : there.hosts)
    health.emplace(host.id, host.healthy);
  for (auto& x : next)
    if (auto known = health.find(x.metadata_id()); known != health.end())
      x.healthy = known->second;
  publish(there.service, found->second, std::move(next));
}

void copy_import::follow_known_copies(steady_time now) {
  next_search_ = now + bridge_handover / 3;
  for (auto& view : node_->naming.directory.listed_views()) {
    if (services_.contains(view->key))
      continue;
    bool has_copies = false;
    bool has_own_copies = false;
    view->publications.for_each([&](const publication_ptr& published) {
      has_copies = has_copies || client_.owns(published->lease->client);
      has_own_copies = has_own_copies || client_.is_local(published->lease->client);
    });
    if (has_copies) {
      auto& x = services_[view->key];
      x.reader = reader_of(*view->key);
      if (has_own_copies) // the client outlives a change of the link, and no other node ends them
        adopt(view->key, x);
      plan(view->key);
    }
  }
}

void copy_import::pause(bool paused) {
  if (std::exchange(is_paused_, paused) == paused || paused)
    return;
  for (auto& [service, x] : services_) { // pushes were ignored, so ask for all lists again
    x.is_asked = x.is_current = false;
    plan(service);
  }
}

void copy_import::check(steady_time now) {
  now_ = now;
  for (auto& x : readers_)
    x.channel->check(now);
  client_.check();
  if (is_paused_)
    return;
  if ((now < handover_until_ || !is_connected()) && now >= next_search_)
    follow_known_copies(now);
  if (auto version = duty_.version(); std::exchange(duty_version_, version) != version) {
    budget_.share(duty_.nodes());
    handover_until_ = now + bridge_handover;
    follow_known_copies(now);
    // This needs no request, and the copies of a lost node may end before the budget has room.
    for (auto& [service, x] : services_) {
      if (duty_.rank(*service) == 0)
        adopt(service, x);
      plan(service);
    }
  }
  while (!agenda_.empty() && agenda_.begin()->first <= now && budget_.has_room(now)) {
    auto service = agenda_.begin()->second;
    agenda_.erase(agenda_.begin());
    if (auto i = services_.find(service); i != services_.end())
      visit(service, i->second, now);
  }
}

void copy_import::visit(const service_ref& service, followed& x, steady_time now) {
  if (duty_.rank(*service) != 0 && now >= x.borrowed_until)
    return release(service, x, now);
  adopt(service, x);
  if (x.is_refused)
    send_copies(service, x);
  if (!readers_[x.reader].channel->is_open())
    return; // `on_open` continues
  if (!x.is_asked)
    return subscribe(service, x, now);
  if (x.doubt != removal_rules::doubt::none && x.look_again <= now)
    return query(service, x.reader, x.is_contradicted ? removal_rules::doubt::none : x.doubt, now);
  if (x.is_listed || !x.copies.empty() || now < x.borrowed_until)
    return;
  unsubscribe(service, x);
  rejected_.erase(service);
  services_.erase(service);
}

/// Continues with the copies of the node that was responsible before, which had the newer lists.
void copy_import::adopt(const service_ref& service, followed& x) {
  if (std::exchange(x.released, never) == never && x.is_ours)
    return;
  x.is_ours = true;
  x.is_asked = x.is_current = false;
  instance_list known;
  if (auto view = node_->naming.directory.find(service->view()))
    view->publications.for_each([&](const publication_ptr& published) {
      if (client_.owns(published->lease->client))
        known.insert(known.end(), published->instances.begin(), published->instances.end());
    });
  std::ranges::sort(known, less_instance);
  known.erase(std::unique(known.begin(), known.end(),
                          [](auto& a, auto& b) { return instance_place(a) == instance_place(b); }),
              known.end());
  if (!known.empty())
    publish(service, x, std::move(known));
}

void copy_import::release(const service_ref& service, followed& x, steady_time now) {
  if (!x.is_ours) {
    if (!x.is_listed)
      services_.erase(service);
    return;
  }
  if (x.released == never) {
    x.released = now;
    return plan(service, now + bridge_handover);
  }
  if (now < x.released + bridge_handover)
    return;
  if (x.is_asked && readers_[x.reader].channel->is_open())
    unsubscribe(service, x);
  publish(service, x, {});
  rejected_.erase(service);
  followed next;
  next.reader = x.reader;
  next.is_listed = x.is_listed;
  x = std::move(next);
}

// --- lists ---

void copy_import::subscribe(const service_ref& service, followed& x, steady_time now) {
  x.is_asked = true;
  budget_.spend();
  readers_[x.reader].channel->send(
    "SubscribeServiceRequest", nacos::subscribe_body(*service, true),
    [this, service, reader = x.reader, now](const nacos_answer& answer) {
      budget_.note_answer(now_ - now, answer.is_overloaded(), now_);
      on_answer(service, reader, removal_rules::doubt::none, answer);
    });
}

void copy_import::unsubscribe(const service_ref& service, const followed& x) {
  budget_.spend();
  readers_[x.reader].channel->send(
    "SubscribeServiceRequest", nacos::subscribe_body(*service, false), [](const nacos_answer&) {});
}

void copy_import::query(const service_ref& service, std::size_t reader,
                        removal_rules::doubt resolved, steady_time now) {
  budget_.spend();
  readers_[reader].channel->send(
    "ServiceQueryRequest", nacos::query_body(*service),
    [this, service, reader, resolved, now](const nacos_answer& answer) {
      budget_.note_answer(now_ - now, answer.is_overloaded(), now_);
      on_answer(service, reader, resolved, answer);
    });
}

void copy_import::on_answer(const service_ref& service, std::size_t reader,
                            removal_rules::doubt resolved, const nacos_answer& answer) {
  auto i = services_.find(service);
  if (i == services_.end() || !i->second.is_ours)
    return;
  auto& x = i->second;
  auto list = answer.ok() ? nacos::read_list(answer.body, service->namespace_id, node_->checks)
                          : std::nullopt;
  if (reader != x.reader) {
    // Without an answer, the list of the subscription counts after a while.
    bool was_contradicted = std::exchange(x.is_contradicted, list && !list->natives.empty());
    if (x.is_contradicted && !was_contradicted) {
      x.look_again = now_ + replication_takes;
      plan(service, x.look_again);
    }
    if (list && list->natives.empty())
      take(x, std::move(*list), reader, resolved);
    return;
  }
  if (list)
    return take(x, std::move(*list), reader, resolved);
  x.is_asked = x.is_current;
  plan(service, now_ + import_retry_delay);
}

void copy_import::on_push(std::size_t reader, const std::string& type, const std::string& body) {
  if (type != "NotifySubscriberRequest")
    return;
  auto list = nacos::read_list(body, readers_[reader].namespace_id, node_->checks);
  if (!list)
    return;
  if (auto i = services_.find(list->service);
      i != services_.end() && i->second.is_ours && i->second.reader == reader)
    take(i->second, std::move(*list), reader, removal_rules::doubt::none);
}

void copy_import::take(followed& x, nacos::service_list list, std::size_t reader,
                       removal_rules::doubt resolved) {
  if (is_paused_)
    return;
  auto service = list.service;
  if (list.rejected.empty())
    rejected_.erase(service);
  else
    rejected_[service] = std::move(list.rejected);
  bool is_empty = list.natives.empty();
  instance_list next(std::make_move_iterator(list.natives.begin()),
                     std::make_move_iterator(list.natives.end()));
  std::ranges::sort(next, less_instance);
  hold_back(x, service, next);
  instance_list missing;
  for (auto& copy : x.copies) {
    auto same = std::ranges::lower_bound(next, copy, less_instance);
    if (same == next.end() || instance_place(*same) != instance_place(copy))
      missing.push_back(copy);
    else if (list.hides_health)
      same->healthy = copy.healthy;
  }
  for (auto& one : missing)
    if (!std::ranges::binary_search(x.missing, one, less_instance))
      shrunk_[service].emplace(one.cluster_name.str());
  x.is_current = true;
  x.hides_health = list.hides_health;
  auto verdict = rules_.judge({missing.size(), is_empty, readers_[reader].channel->open_since(),
                               resolved, other_reader(x.reader).has_value()},
                              copies_, now_);
  bool is_new_doubt = verdict.why != x.doubt;
  x.doubt = verdict.why;
  x.missing = verdict.removes() ? instance_list() : missing;
  if (verdict.removes()) {
    x.is_contradicted = false;
  } else {
    next.insert(next.end(), missing.begin(), missing.end());
    std::ranges::sort(next, less_instance);
    // Further lists don't extend a wait.
    if (is_new_doubt || x.look_again <= now_)
      x.look_again = verdict.look_again;
    plan(service, x.look_again);
    if (auto other = other_reader(x.reader);
        verdict.why == removal_rules::doubt::empty_list && other)
      query(service, *other, verdict.why, now_);
  }
  publish(service, x, std::move(next));
}

void copy_import::hold_back(const followed& x, const service_ref& service, instance_list& next) {
  auto read_again = [this, service] {
    auto i = services_.find(service);
    if (i != services_.end() && i->second.is_ours && readers_[i->second.reader].channel->is_open())
      query(service, i->second.reader, removal_rules::doubt::none, now_);
  };
  auto server = readers_[x.reader].channel->server();
  auto waits = [&](const instance& one) {
    return !std::ranges::binary_search(x.copies, one, less_instance)
           && !needed_.are_here(*service, one, server, read_again);
  };
  next.erase(std::remove_if(next.begin(), next.end(), waits), next.end());
}

void copy_import::publish(const service_ref& service, followed& x, instance_list next) {
  bool is_same = same_instances(x.copies, next);
  copies_ += next.size();
  copies_ -= x.copies.size();
  x.copies = std::move(next);
  if (!is_same)
    send_copies(service, x);
}

void copy_import::send_copies(const service_ref& service, const followed& x) {
  if (x.copies.empty())
    return client_.withdraw(service);
  auto answer = requests_.ticket([this, service](const outcome& result) {
    if (!result.ok())
      refusal_ = "nacre refuses copies: " + result.text;
    auto i = services_.find(service);
    if (i == services_.end())
      return;
    i->second.is_refused = !result.ok();
    if (!result.ok())
      plan(service, now_ + import_retry_delay);
  });

  client_.publish(service, x.copies, std::move(answer));
}

void copy_import::set_health(const service_ref& service, const std::string& id, bool healthy) {
  auto found = services_.find(service);
  if (found == services_.end())
    return;
  auto next = found->second.copies;
  for (auto& x : next)
    if (x.metadata_id() == id)
      x.healthy = healthy;
  publish(service, found->second, std::move(next));
}

// --- removals ---

void copy_import::accept_removals(steady_time now) {
  rules_.accept(now);
  for (auto& [service, x] : services_)
    if (x.doubt != removal_rules::doubt::none && x.doubt != removal_rules::doubt::empty_list) {
      x.look_again = now;
      plan(service, now);
    }
}

bool copy_import::has_doubts(const service_ref& service) const {
  auto found = services_.find(service);
  if (found == services_.end())
    return true;
  auto& x = found->second;
  if (x.is_ours && x.is_current)
    return x.doubt != removal_rules::doubt::none;
  // The responsible node has doubts while its connection is new. It probably lost that at the same
  // time as this node, or has opened it after the duties changed.
  auto& channel = *readers_[x.reader].channel;
  auto opened = std::max(channel.open_since(), handover_until_);
  return !channel.is_open() || now_ < opened + removal_rules::connection_settles;
}

std::vector<copy_import::doubtful> copy_import::doubtful_removals() const {
  std::vector<doubtful> all;
  for (auto& [service, x] : services_)
    if (!x.missing.empty())
      all.push_back({service, x.doubt, x.missing.size()});
  return all;
}

std::size_t copy_import::copies() const {
  std::size_t count = 0;
  for (auto& [service, x] : services_)
    count += x.released == never ? x.copies.size() : 0;
  return count;
}

std::size_t copy_import::waiting() const {
  return static_cast<std::size_t>(std::ranges::count_if(
    services_, [](auto& x) { return x.second.is_ours && !x.second.is_current; }));
}

} // namespace nacre
