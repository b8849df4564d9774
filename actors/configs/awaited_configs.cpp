// The part of `config_listeners` that finds clients which wait for missing configurations.
#include "actors/configs/config_listeners.hpp"

#include <algorithm>

namespace nacre {

namespace {

/// The configurations that clients listen to, but that don't exist.
class awaited_configs {
public:
  awaited_configs(const config_table& table, const list_awaited_configs& wanted)
    : table_(table), wanted_(wanted) {}

  /// Adds the gRPC clients of a configuration, unless it has been added already.
  void add(const config_key& key, const std::set<connection_ptr>& listening) {
    if (auto* x = entry_of(key); x && x->clients == 0) {
      auto& client = **listening.begin();
      x->clients = listening.size();
      x->ip = client.info.client_ip;
      x->app = client.info.app;
      compare(*x, client.configs, [](auto& one) -> auto& { return one.first; });
    }
  }

  /// Add the gRPC clients of the configuration first.
  void add(const config_key& key, const config_polls::poll& poll) {
    if (auto* x = entry_of(key); x && x->clients++ == 0) {
      x->ip = poll.ip;
      compare(*x, poll.configs, [](auto& one) -> auto& { return one.key; });
    }
  }

  void finish() {
    for (auto& [key, x] : found_)
      wanted_.found->push_back(std::move(x));
    complete(wanted_.answer);
  }

private:
  /// Null unless the configuration is missing, and the caller may know that.
  missing_config* entry_of(const config_key& key) {
    constexpr std::size_t found_max = 100'000;
    if (table_.find(key) || !wanted_.may_read(key))
      return nullptr;
    // The keys mostly arrive in order.
    auto entry =
      found_.size() < found_max ? found_.try_emplace(found_.end(), key, key) : found_.find(key);
    return entry == found_.end() ? nullptr : &entry->second;
  }

  /// Sets `has_any` and `has_similar`. Looks at the configurations of each client only once.
  /// @param key_of returns the key of an element of `listened`
  template <class Range, class Key>
  void compare(missing_config& x, const Range& listened, Key key_of) {
    auto [stems, is_new] = stems_.try_emplace(&listened);
    if (is_new)
      for (auto& one : listened)
        if (auto& key = key_of(one); table_.find(key))
          stems->second.insert(config_stem(key.data_id));
    x.has_any = !stems->second.empty();
    x.has_similar = stems->second.contains(config_stem(x.key.data_id));
  }

  const config_table& table_;
  const list_awaited_configs& wanted_;
  std::map<config_key, missing_config> found_;
  /// Those of the existing configurations of each client.
  std::map<const void*, std::set<std::string_view>> stems_;
};

} // namespace

void config_listeners_state::on(const list_awaited_configs& msg) {
  const auto& table = context->configs.table;
  awaited_configs all(table, msg);
  auto add_clients_of = [&](const config_key& key) {
    if (auto i = clients.find(key); i != clients.end())
      all.add(key, i->second);
  };
  if (msg.namespaces.empty()) {
    for (auto& [key, listening] : clients)
      all.add(key, listening);
  } else {
    for (const auto& id : msg.namespaces)
      for (auto i = clients.lower_bound({id, {}, {}});
           i != clients.end() && i->first.namespace_id == id; ++i)
        all.add(i->first, i->second);
    // A client without any configuration may have the wrong namespace.
    context->connections.table.for_each([&](const connection_ptr& x) {
      auto was_found = [&](auto& one) {
        return !one.second.told_md5.empty() && table.find(one.first);
      };
      if (std::ranges::none_of(x->configs, was_found))
        for (auto& [key, listened] : x->configs)
          add_clients_of(key);
    });
  }
  polls.for_each([&](const config_polls::poll& poll) {
    for (const auto& config : poll.configs) {
      add_clients_of(config.key);
      all.add(config.key, poll);
    }
  });
  all.finish();
}

} // namespace nacre
