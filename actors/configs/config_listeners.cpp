#include "actors/configs/config_listeners.hpp"

#include <algorithm>
#include <utility>

#include "actors/cluster/readiness.hpp"
#include "actors/may_push.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/label_rule.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// Times of a notification without a listen request, and the delay before the first repetition.
/// Each further one takes longer.
constexpr unsigned tries_max = 5;
constexpr milliseconds first_retry{5'000};
constexpr milliseconds more_per_retry{2'000};

/// How often to check whether a client may get a notification again.
constexpr milliseconds permission_check{1'000};

/// How often to look for long polls whose clients have gone.
constexpr milliseconds sweep_interval{2'000};

/// A line in the answer to a long poll.
std::string poll_text(const config_and_version& x) {
  auto text = x.key.data_id + '\2' + x.key.group;
  if (!x.tenant.empty())
    text += '\2' + x.tenant;
  return url_encoded(text + '\1');
}

void write_changed(json_writer& out, const config_and_version& x) {
  out.begin_object()
    .field("group", x.key.group)
    .field("dataId", x.key.data_id)
    .field("tenant", x.tenant)
    .end_object();
}

listener_count counted(const listened_config& x) {
  return {1, x.md5 != x.told_md5 ? 1u : 0u, x.sees_gray ? 1u : 0u};
}

/// @param x nothing if the caller may not know it
void write_count(json_writer& out, const std::optional<listener_count>& x) {
  out.begin_object();
  auto write = [&](std::string_view name, std::size_t listener_count::* number) {
    x ? out.field(name, *x.*number) : out.null_field(name);
  };
  write("clients", &listener_count::clients);
  write("late", &listener_count::late);
  write("gray", &listener_count::gray);
  out.end_object();
}

} // namespace

void config_listeners_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (!is_restart(origin))
    return;
  context->configs.clients = 0;
  context->connections.table.for_each([this](const connection_ptr& x) {
    if (!x->listens)
      return;
    if (!x->configs.empty())
      ++context->configs.clients;
    if (x->ended)
      return self->send(self, listening_client_gone{x});
    for (auto& [key, listened] : x->configs) {
      clients[key].insert(x);
      counts.change(x.get(), key, {}, counted(listened));
    }
    for (auto& [key, listened] : x->configs)
      if (listened.push_id != 0)
        notify(x, key, listened); // the failed actor would have repeated it
      else
        notify_of_change(x, key);
  });
}

config_reader config_listeners_state::reader_of(const connection& x) {
  return {.ip = x.info.client_ip, .tag = x.config_tag, .labels = &x.info.labels};
}

config_listeners_state::seen_version
config_listeners_state::visible_version(const config_reader& who, const config_key& key) const {
  auto entry = context->configs.table.find(key);
  auto visible = visible_to(who, entry.get());
  return {std::string(visible.md5()), visible.gray != nullptr};
}

// --- gRPC ---

void config_listeners_state::on(listen_to_configs& msg) {
  auto& client = msg.client;
  if (client->ended)
    return;
  if (!msg.starts) {
    for (auto& x : msg.configs)
      stop_listening(client, x.key);
    return complete(msg.answer, {ec::none, "[]"});
  }
  auto is_new_config = [&](auto& x) { return !client->configs.contains(x.key); };
  auto added = static_cast<std::size_t>(std::ranges::count_if(msg.configs, is_new_config));
  if (client->configs.size() + added > context->options.configs.listened_max)
    return complete(msg.answer,
                    {ec::limit_reached, "the client listens to too many configurations"});
  // A refusal also keeps the client from learning of changes, so it is only for large ones.
  constexpr std::size_t always_admitted = 100;
  if (added > 0 && client->configs.size() + added > always_admitted
      && !context->memory.all.admits(context->clock.steady()))
    return complete(msg.answer, {ec::limit_reached, "memory limit reached"});
  client->listens = true;
  if (client->configs.empty() && !msg.configs.empty())
    ++context->configs.clients;
  client->config_tag = std::move(msg.tag);
  json_writer changed;
  changed.begin_array();
  for (auto& x : msg.configs) {
    // Compare after adding the listener. Otherwise, a change in between would get lost.
    clients[x.key].insert(client);
    auto visible = visible_version(reader_of(*client), x.key);
    if (may_be_outdated(*context))
      visible.md5 = x.md5;
    if (visible.md5 != x.md5)
      write_changed(changed, x);
    auto [i, is_new] = client->configs.try_emplace(std::move(x.key));
    auto& [key, listened] = *i;
    auto before = is_new ? listener_count() : counted(listened);
    listened = {std::move(x.tenant), std::move(x.md5), std::move(visible.md5), 0, 0, false,
                visible.is_gray};
    counts.change(client.get(), key, before, counted(listened));
  }
  changed.end_array();
  complete(msg.answer, {ec::none, changed.take()});
}

void config_listeners_state::stop_listening(const connection_ptr& client, const config_key& key) {
  auto listened = client->configs.find(key);
  if (listened == client->configs.end())
    return;
  if (auto i = clients.find(key); i != clients.end()) {
    if (i->second.erase(client) > 0)
      counts.change(client.get(), key, counted(listened->second), {});
    if (i->second.empty())
      clients.erase(i);
  }
  client->configs.erase(listened);
  if (client->configs.empty())
    --context->configs.clients;
}

void config_listeners_state::on(const listening_client_gone& msg) {
  while (!msg.client->configs.empty())
    stop_listening(msg.client, config_key(msg.client->configs.begin()->first));
}

void config_listeners_state::notify_of_change(const connection_ptr& client, const config_key& key) {
  if (may_be_outdated(*context))
    return;
  auto& x = client->configs.at(key);
  auto visible = visible_version(reader_of(*client), key);
  auto before = counted(x);
  bool is_news = visible.md5 != x.told_md5;
  x.told_md5 = std::move(visible.md5);
  x.sees_gray = visible.is_gray;
  counts.change(client.get(), key, before, counted(x));
  if (!is_news)
    return;
  if (x.push_id != 0 && !x.acknowledged)
    return; // the client will find out with its next listen request, or get a repetition
  x.tries = 0;
  notify(client, key, x);
}

void config_listeners_state::notify(const connection_ptr& client, const config_key& key,
                                    listened_config& x) {
  x.push_id = ++context->push.last_request_id;
  x.acknowledged = false;
  auto repeat_after = [&](milliseconds delay) {
    unconfirmed.emplace(context->clock.steady() + delay,
                        std::tuple(std::weak_ptr(client), key, x.push_id));
    arm();
  };
  if (!may_push(*context, *client, needs_config, {key.namespace_id, key.group, key.data_id}))
    return repeat_after(permission_check);
  auto fields = json_field("dataId", key.data_id) + ',' + json_field("group", key.group);
  if (!x.tenant.empty())
    fields += ',' + json_field("tenant", x.tenant);
  client->link->send({"ConfigChangeNotifyRequest", request_body(x.push_id, "config", fields)});
  if (++x.tries < tries_max)
    repeat_after(first_retry + more_per_retry * (x.tries - 1));
}

void config_listeners_state::repeat_notifications(steady_time now) {
  while (!unconfirmed.empty() && unconfirmed.begin()->first <= now) {
    auto [weak, key, id] = std::move(unconfirmed.begin()->second);
    unconfirmed.erase(unconfirmed.begin());
    auto client = weak.lock();
    if (!client)
      continue;
    auto i = client->configs.find(key);
    if (i != client->configs.end() && i->second.push_id == id)
      notify(client, key, i->second);
  }
}

void config_listeners_state::on(const config_push_answered& msg) {
  for (auto& [key, x] : msg.client->configs)
    if (x.push_id == msg.request_id)
      x.acknowledged = true;
}

// --- long polling ---

void config_listeners_state::on(poll_configs& msg) {
  std::string changed;
  for (auto& x : msg.configs) {
    auto visible = visible_version({.ip = msg.ip, .tag = msg.tag}, x.key);
    if (visible.md5 != x.md5 && !may_be_outdated(*context))
      changed += poll_text(x);
    x.sees_gray = visible.is_gray;
  }
  if (!changed.empty() || msg.patience == 0ms || context->stopping)
    return complete(msg.answer, {ec::none, changed});
  if (polls.size() >= context->options.configs.polls_max)
    return complete(msg.answer, limit_reached(*context, context->configs.refused.polls,
                                              "too many clients wait for changes"));
  polls.add({std::move(msg.ip), std::move(msg.tag), std::move(msg.configs),
             end_of_poll(msg.patience), std::move(msg.answer), std::move(msg.memory)});
  arm();
}

/// Clients that reach a drained node through a load balancer must not stay there.
steady_time config_listeners_state::end_of_poll(milliseconds patience) const {
  auto now = context->clock.steady();
  auto since = context->draining_since.load();
  auto noticed = since == never ? never : since + context->options.connections.drain_notice;
  return noticed > now ? std::min(noticed, now + patience) : now + patience;
}

void config_listeners_state::end_polls(steady_time until) {
  for (auto& x : polls.take_expired(until))
    complete(x.answer);
}

void config_listeners_state::on(const release_polls&) {
  end_polls(steady_time::max());
  arm();
}

// --- changes ---

void config_listeners_state::on(const became_current&) {
  for (auto& [key, listeners] : clients)
    for (auto& client : listeners)
      notify_of_change(client, key);
  on(release_polls{});
}

void config_listeners_state::on(const config_data_changed& msg) {
  if (may_be_outdated(*context))
    return;
  if (auto i = clients.find(msg.key); i != clients.end())
    for (auto& client : i->second) {
      if (auto& x = client->configs.at(msg.key); msg.was_missing)
        x.told_md5 = x.md5; // a client that could not read the version is notified again
      notify_of_change(client, msg.key);
    }
  auto has_changed = [&](const config_polls::poll& x, const config_and_version& config) {
    return visible_md5({.ip = x.ip, .tag = x.tag}, config.key) != config.md5;
  };
  for (auto& x : polls.take_changed(msg.key, has_changed)) {
    auto changed =
      std::ranges::find_if(x.configs, [&](auto& config) { return config.key == msg.key; });
    complete(x.answer, {ec::none, poll_text(*changed)});
  }
  context->configs.polls = static_cast<std::int64_t>(polls.size());
}

void config_listeners_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto now = context->clock.steady();
  repeat_notifications(now);
  end_polls(now);
  if (now >= next_sweep) {
    next_sweep = now + sweep_interval;
    for (auto& x : polls.take_abandoned())
      complete(x.answer);
  }
  arm();
}

void config_listeners_state::arm() {
  context->configs.polls = static_cast<std::int64_t>(polls.size());
  context->configs.pending_pushes = static_cast<std::int64_t>(unconfirmed.size());
  auto now = context->clock.steady();
  if (!unconfirmed.empty())
    timer.set(self, unconfirmed.begin()->first, now);
  if (auto due = polls.next_due())
    timer.set(self, std::min(*due, std::max(next_sweep, now + 1ms)), now);
}

// --- for operators ---

void config_listeners_state::on(const list_config_listeners& msg) {
  std::map<std::string, std::string> found;
  auto add = [&](std::string_view ip, const config_key& key, std::string_view tenant,
                 const std::string& md5) {
    if (msg.ip.empty() ? key == msg.key : ip == msg.ip && msg.may_read(key))
      found[msg.ip.empty() ? std::string(ip) : group_key(key.data_id, key.group, tenant)] = md5;
  };
  if (msg.ip.empty()) {
    if (auto i = clients.find(msg.key); i != clients.end())
      for (auto& client : i->second)
        add(client->info.client_ip, msg.key, {}, client->configs.at(msg.key).md5);
  } else {
    context->connections.table.for_each([&](const connection_ptr& client) {
      if (client->listens && client->info.client_ip == msg.ip)
        for (auto& [key, x] : client->configs)
          add(msg.ip, key, x.tenant, x.md5);
    });
  }
  polls.for_each([&](const config_polls::poll& x) {
    for (auto& config : x.configs)
      add(x.ip, config.key, config.tenant, config.md5);
  });
  json_writer out;
  out.begin_object();
  for (auto& [name, md5] : found)
    out.field(name, md5);
  out.end_object();
  complete(msg.answer, {ec::none, out.take()});
}

void config_listeners_state::on(const describe_config& msg) {
  auto entry = context->configs.table.find(msg.key);
  json_writer out;
  out.begin_object()
    .field("namespaceId", msg.key.namespace_id)
    .field("group", msg.key.group)
    .field("dataId", msg.key.data_id)
    .field("exists", entry != nullptr);
  auto write_version = [&](const config_version& x, std::string_view gray) {
    out.field("md5", x.md5)
      .field("version", version_of(*entry, gray))
      .field("bytes", x.bytes)
      .field("modifiedAt", x.modified_ms)
      .field("modifiedBy", x.user.empty() ? x.ip : x.user + '@' + x.ip);
  };
  if (entry && entry->formal)
    write_version(entry->formal, {});
  out.key("grayVersions").begin_array();
  if (entry)
    for (auto& x : entry->grays) {
      out.begin_object().field("name", x.name).field("clients", x.clients);
      if (!x.rule().empty())
        out.field("rule", x.rule()).field("priority", priority_of(x.version));
      write_version(x.version, x.name);
      out.key("details").begin_object();
      for (const auto* name : detail_names)
        if (auto text = (x.version.details.contains(name) ? x.version : entry->formal).detail(name);
            !text.empty())
          out.field(name, text);
      out.end_object();
      out.end_object();
    }
  out.end_array().key("listeners").begin_array();
  auto write_listener = [&](const config_reader& who, const std::string& has) {
    auto visible = visible_to(who, entry.get());
    std::string tag(who.tag);
    make_valid_utf8(tag); // it may come from a header
    out.field("ip", who.ip)
      .field("tag", tag)
      .field("hasMd5", has)
      .field("isCurrent", visible.md5() == has)
      .field("grayVersion", visible.gray ? visible.gray->name : "");
  };
  if (auto i = clients.find(msg.key); i != clients.end())
    for (auto& client : i->second) {
      auto& x = client->configs.at(msg.key);
      out.begin_object()
        .field("connection", client->info.id)
        .field("app", client->info.app)
        .field("connectedAt", to_ms(client->info.connected_at));
      write_listener(reader_of(*client), x.md5);
      out.key("labels").begin_object();
      for (auto& [label, value] : client->info.labels)
        if (auto shown = name_in_rules(label); !shown.empty())
          out.field(shown, value);
      out.end_object();
      out.field("notifications", x.tries).field("acknowledged", x.acknowledged).end_object();
    }
  polls.for_each([&](const config_polls::poll& x) {
    for (auto& config : x.configs)
      if (config.key == msg.key) {
        out.begin_object().field("longPolling", true);
        write_listener({.ip = x.ip, .tag = x.tag}, config.md5);
        out.end_object();
      }
  });
  out.end_array().end_object();
  complete(msg.answer, {ec::none, out.take()});
}

void config_listeners_state::on(const count_config_listeners& msg) {
  json_writer out;
  out.begin_object().key("total");
  std::optional<listener_count> total;
  if (msg.namespace_id)
    total = counts.of_namespace(*msg.namespace_id) + polls.count(*msg.namespace_id);
  write_count(out, total);
  out.key("configs").begin_array();
  for (auto& key : msg.configs) {
    std::optional<listener_count> x;
    if (key) {
      auto i = clients.find(*key);
      x = counts.of(*key, i == clients.end() ? 0 : i->second.size()) + polls.count(*key);
    }
    write_count(out, x);
  }
  out.end_array().end_object();
  complete(msg.answer, {ec::none, out.take()});
}

void config_listeners_state::on(const list_listened_configs& msg) {
  // An application may have several clients. All of them must have the current version.
  std::map<config_key, bool> found;
  auto add = [&](const config_reader& who, const config_key& key, const std::string& md5) {
    if (!msg.may_read(key))
      return;
    auto& is_current = found.try_emplace(key, true).first->second;
    is_current = is_current && visible_md5(who, key) == md5;
  };
  for (auto& client : msg.clients)
    for (auto& [key, x] : client->configs)
      add(reader_of(*client), key, x.md5);
  polls.for_each([&](const config_polls::poll& x) {
    if (x.ip == msg.ip)
      for (auto& config : x.configs)
        add({.ip = x.ip, .tag = x.tag}, config.key, config.md5);
  });
  json_writer out;
  out.begin_object().key("configs").begin_array();
  for (auto& [key, is_current] : found)
    out.begin_object()
      .field("namespaceId", key.namespace_id)
      .field("groupName", key.group)
      .field("dataId", key.data_id)
      .field("isCurrent", is_current)
      .end_object();
  out.end_array().end_object();
  complete(msg.answer, {ec::none, out.take()});
}

std::string config_listeners_state::summary() const {
  return counted(clients.size(), "configuration") + " with listeners, "
         + counted(polls.size(), "long poll");
}

void config_listeners_state::details(json_writer& out) const {
  out.field("configurations", clients.size())
    .field("longPolls", polls.size())
    .field("unconfirmedNotifications", unconfirmed.size());
}

config_listeners_actor::behavior_type
config_listeners(config_listeners_actor::stateful_pointer<config_listeners_state> self,
                 node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
