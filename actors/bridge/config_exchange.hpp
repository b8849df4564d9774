#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/bridge/config_listening.hpp"
#include "actors/bridge/config_removals.hpp"
#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/copy_import.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "protocol/ai/nacos_files.hpp"

namespace nacre {

/// Keeps the configurations of nacre and of one Nacos cluster equal. Both sides may change them.
/// Part of an actor.
class config_exchange {
public:
  config_exchange(node_context_ptr node, const bridge_link& link, bridge_inbox& inbox);

  /// Looks for changes in nacre, and sends what is due. Call this regularly.
  void check(steady_time now);

  /// Starts the next comparison now.
  void compare_now() { next_names_ = never; }

  /// Lets the removals follow that wait for an operator.
  void accept_removals();

  struct conflict {
    std::string ours;
    std::string theirs;
  };
  /// Configurations that both sides have changed, with the md5 of both versions.
  const std::map<config_key, conflict>& conflicts() const { return conflicts_; }
  /// Configurations whose change in Nacos nacre has refused to copy, with the reason.
  const std::map<config_key, std::string>& refused() const { return refused_; }
  /// Configurations that can't be read in Nacos or copied, with the reason.
  const std::map<config_key, std::string>& failed() const { return failed_; }
  /// Configurations that are missing on one side, and stay on the other until `accept_removals`.
  const std::map<config_key, std::string>& held() const { return removals_.held(); }
  std::map<config_key, std::string> pending_removals() const { return removals_.pending(); }
  /// Configurations that Nacos no longer has since the move was finished.
  const std::set<config_key>& kept() const { return kept_; }
  /// Names that Nacos has both in the empty tenant and in `public`.
  const std::set<config_key>& in_both_tenants() const { return in_both_tenants_; }

  /// Whether Nacos has prompts, skills or AgentSpecs.
  bool has_resources_there() const { return has_resources_there_; }

  std::size_t size() const { return configs_.size(); }

  struct counts {
    std::size_t equal = 0;
    /// Not compared or not copied yet, without those that have one of the problems above.
    std::size_t waiting = 0;
  };

  counts count() const;

  /// When the last complete comparison started, or `never`.
  steady_time compared() const { return compared_; }

  /// Why not all configurations are exchanged. Empty if they are.
  std::vector<std::string> problems() const;

private:
  struct known {
    /// Number of nacre's version at the last look. 0 if there was none.
    std::uint64_t number = 0;
    /// The md5 in Nacos, empty if it doesn't exist there. Nothing until that is known.
    std::optional<std::string> theirs;
    /// When both sides were last equal.
    std::string synced;
    /// Nacos has reported another version than `theirs`.
    bool is_outdated = false;
    bool is_busy = false;
    /// This exchange has compared the two sides before.
    bool is_compared = false;
    /// Its place in the agenda.
    std::optional<steady_time> planned;
    nacos::default_tenant tenant = nacos::default_tenant::empty;
  };
  using fields = configs::publish_fields;
  /// What was just read from Nacos.
  struct reading {
    bool is_new = false;
    /// Nothing if the configuration doesn't exist there.
    std::optional<fields> content;
  };

  bool is_exchanged(const config_key& key) const;
  void forget(const config_key& key);
  void take_resources(const nacos_inventory& found);
  void forget_needless(const nacos_inventory& found);

  config_listening::events listening_events();
  void ask_about_all();
  void on_confirmed(const nacos::known_config& there);
  void on_changed(const config_key& key);
  void read_names(steady_time now);
  void take_names(const nacos_inventory& found, steady_time started);
  void take_tenants(const nacos_inventory& found);

  void find_changes_here();
  void take_decisions();
  void read(const config_key& key);
  void take(const config_key& key, nacos::config_page page);
  void fail(const config_key& key, const std::string& why);
  /// Makes both sides equal.
  void settle(const config_key& key) { settle(key, reading()); }
  void settle(const config_key& key, const reading& there);
  void publish_here(const config_key& key, fields content);
  void publish_there(const config_key& key, known& x, const reading& there);
  void merge(const config_key& key, known& x, const reading& there);
  /// @param is_fresh whether the configuration was just read in Nacos
  void remove(const config_key& key, known& x, config_removals::side from, bool is_fresh);
  void change(const config_key& key, configs::change what);
  void note_synced(const config_key& key, known& x, const std::string& md5);
  void save_synced();

  config_entry_ptr find(const config_key& key) const { return node_->configs.table.find(key); }
  /// Reads the configuration in Nacos at this time, or earlier if that is planned.
  void plan(const config_key& key, steady_time at);

  const node_context_ptr node_;
  const std::string link_;
  nacos_requests requests_;
  request_budget budget_;
  config_listening listening_;

  /// Over HTTP, Nacos publishes a configuration whatever version it replaces, and forgets a
  /// listener after each notice. Nothing until a server has answered.
  std::optional<bool> uses_http_;
  std::map<config_key, known> configs_;
  std::map<config_key, conflict> conflicts_;
  std::map<config_key, std::string> refused_;
  std::map<config_key, std::string> failed_;
  std::set<config_key> kept_;
  std::set<config_key> in_both_tenants_;
  ai::derived_configs derived_there_;
  bool has_resources_there_ = false;
  config_removals removals_;
  std::set<std::pair<steady_time, config_key>> agenda_;
  /// The md5 of versions that both sides have, until all nodes store it.
  std::map<config_key, std::string> unsaved_;
  bool is_saving_ = false;
  bool is_reading_ = false;
  /// Until the first list of names has ended, the tenants of configurations are unknown.
  bool has_read_names_ = false;
  /// The namespaces of nacre when the names were last read.
  std::vector<std::string> namespaces_;
  steady_time next_namespaces_ = never;
  /// The start of a comparison that has all names, and waits for their versions.
  steady_time comparing_ = never;
  steady_time compared_ = never;
  std::string problem_;
  steady_time next_names_ = never;
  steady_time next_scan_ = never;
  /// The version of nacre's configurations at the last scan.
  std::uint64_t scanned_version_ = 0;
  steady_time now_ = never;
  std::shared_ptr<const bridge_state> decisions_;
};

} // namespace nacre
