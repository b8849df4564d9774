#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/base/nacos_network.hpp"
#include "actors/base/prober.hpp"
#include "actors/base/ticket.hpp"
#include "protocol/bridge/bridge_state.hpp"

/// Messages to the actors of `bridge/`, which exchange data with Nacos clusters.
namespace nacre {

// --- what arrives for a bridge ---

/// An open request or connection in `nacos_requests`.
struct bridge_request {
  std::uint64_t table = 0;
  std::uint64_t number = 0;
};

/// Nacos accepts requests on a connection.
struct channel_opened {
  bridge_request request;
};

/// A connection has closed, or could not be opened.
struct channel_closed {
  bridge_request request;
  std::string why;
};

/// Nacos has sent the new list of a service, or the notice that a configuration has changed.
struct nacos_pushed {
  bridge_request request;
  std::string type;
  std::string body;
};

/// The answer to a request on a connection.
struct nacos_answered {
  bridge_request request;
  nacos_answer answer;
};

/// The answer to a request over HTTP.
struct page_read {
  bridge_request request;
  nacos_page page;
};

/// nacre has stored or refused a change.
struct change_finished {
  bridge_request request;
  outcome result;
};

/// Results of checks while Nacos can't be reached.
struct copies_probed {
  bridge_request request;
  std::vector<probe_answer> answers;
};

// --- what operators want ---

/// Completes `answer` with the state of a link as JSON.
struct describe_bridge {
  std::string link;
  ticket_ptr answer;
};

/// An operator confirms that many instances or configurations were removed on purpose, so the
/// other side follows now.
struct accept_removals {
  std::string link;
  ticket_ptr answer{};
};

/// A bridge was added, changed or removed.
struct bridge_links_changed {};

/// Compares both sides now, instead of at the next regular time.
struct compare_now {
  std::string link;
};

/// Reads a Nacos cluster once, and completes `answer` with JSON.
struct survey_nacos {
  enum class kind : std::uint8_t {
    /// Reports the data that a bridge would copy. Changes nothing.
    check,
    /// Fails unless Nacos serves clients without a login.
    login,
    /// Lists the clients that still use Nacos.
    clients,
    /// Copies users with their passwords, roles and permissions.
    users,
    /// Reports what `users` would change.
    preview_users,
    /// Copies prompts, skills and AgentSpecs.
    ai,
    /// Reports what `ai` would change.
    preview_ai,
    /// Lists the configurations that the bridge has never copied.
    uncopied,
    /// Takes over persistent instances and settings. Changes nothing if a part can't be read.
    take_over,
    /// The same, but uses nacre's copies for what can't be read.
    take_over_anyway,
  };

  kind what = kind::check;
  bridge_link link;
  /// The requesting user, as recorded in the history.
  std::string by;
  ticket_ptr answer;
  /// The id of the removals that a preview has reported, if `users` may make them.
  std::string confirmed{};
  /// `ai` may copy what is not known to be public.
  bool includes_private = false;
};

} // namespace nacre
