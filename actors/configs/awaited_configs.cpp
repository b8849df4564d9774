// The part of `config_listeners` that finds clients which wait for missing configurations.
#include "actors/configs/config_listeners.hpp"

namespace nacre {

namespace {

/// The configurations that clients listen to, but that don't exist.
class awaited_configs {
public:
  awaited_configs(const config_table& table, const list_awaited_configs& wanted)
    : table_(table), wanted_(wanted) {}

  /// Counts clients. @returns null unless these are the first ones of a missing configuration
  missing_config* add(const config_key& key, std::size_t clients) {
    constexpr std::size_t found_max = 100'000;
    if (auto known = found_.find(key); known != found_.end()) {
      known->second.clients += clients;
      return nullptr;
    }
    if (found_.size() >= found_max || table_.find(key) || !wanted_.may_read(key))
      return nullptr;
    return &(found_[key] = {key, clients});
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

  void finish() {
    for (auto& [key, x] : found_)
      wanted_.found->push_back(std::move(x));
    complete(wanted_.answer);
  }

private:
  const config_table& table_;
  const list_awaited_configs& wanted_;
  std::map<config_key, missing_config> found_;
  /// Those of the existing configurations of each client.
  std::map<const void*, std::set<std::string_view>> stems_;
};

} // namespace

void config_listeners_state::on(const list_awaited_configs& msg) {
  awaited_configs all(context->configs.table, msg);
  for (auto& [key, listening] : clients)
    if (auto* x = all.add(key, listening.size())) {
      auto& client = **listening.begin();
      x->ip = client.info.client_ip;
      x->app = client.info.app;
      all.compare(*x, client.configs, [](auto& one) -> auto& { return one.first; });
    }
  polls.for_each([&](const config_polls::poll& poll) {
    for (auto& config : poll.configs)
      if (auto* x = all.add(config.key, 1)) {
        x->ip = poll.ip;
        all.compare(*x, poll.configs, [](auto& one) -> auto& { return one.key; });
      }
  });
  all.finish();
}

} // namespace nacre
