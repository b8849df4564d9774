#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

/// State of `oidc_keeper`: loads the keys of the OIDC provider, and exchanges codes for tokens.
struct oidc_keeper_state : actor_state {
  static constexpr const char* name = "oidc-keeper";

  explicit oidc_keeper_state(oidc_keeper_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(check_token& msg);
  void on(redeem_code& msg);
  void on(const discovery_answered& msg);
  void on(const keys_answered& msg);
  void on(code_answered& msg);
  void on(userinfo_answered& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// A token that no known key verifies.
  struct waiting_token {
    std::string token;
    /// Set for the ID token of a login in a browser.
    std::optional<std::string> nonce;
    ticket_ptr answer;
    /// The access token of that login, or empty.
    std::string access_token{};
  };

  /// Sends `message` with the answer to this actor.
  template <class Message>
  void ask(provider_request request, Message message);

  void wait_for_keys(waiting_token x);
  void load_when_due();
  /// @param why empty if the keys were loaded
  void finish_loading(const std::string& why);
  /// @param has_new_keys whether the keys were loaded for this token
  void check_login_tokens(waiting_token x, bool has_new_keys);
  /// @param claims see `user_in_claims`
  void finish_login(const std::vector<std::string>& claims, const ticket_ptr& answer);
  /// @param why empty if the provider works
  void note_state(const std::string& why);
  void refuse_login(const ticket_ptr& answer, ec code, const std::string& why);

  oidc_keeper_actor::pointer self;
  node_context_ptr context;
  alarm next_load;
  bool is_loading = false;
  std::optional<steady_time> load_started;
  steady_time keys_loaded = never;
  /// These tokens wait for the next load. The running one may have started before their key
  /// existed.
  std::vector<waiting_token> waiting;
  /// These tokens wait for the running load.
  std::vector<waiting_token> served;
  /// The published keys as the provider sent them.
  std::string keys_text;
  /// Why the last load failed, or empty.
  std::string problem;
  /// The number of codes that are being exchanged, by client address.
  std::map<std::string, std::size_t> exchanges;
  log_limiter refusals{20};
};

oidc_keeper_actor::behavior_type
oidc_keeper(oidc_keeper_actor::stateful_pointer<oidc_keeper_state> self, node_context_ptr context,
            start_info_ptr origin);

} // namespace nacre
