#pragma once

#include <csignal>
#include <map>
#include <set>
#include <string>

#include "cli/call.hpp"

/// Keeps a change of overrides from taking the last instance that consumers can call.
namespace nacre::cli {

inline constexpr auto overrides_path = "/nacre/admin/overrides";

/// Ends a command with status 10.
class override_failure : public failure {
public:
  override_failure(const char* why, const std::string& text)
    : failure(text, exit_status::unhealthy), reason(why) {}

  /// For scripts, which depend on these words.
  const char* reason;
};

/// Returns the result of a dry run.
std::string preview_of(call& c, const std::string& method, fields parameters);

/// Asks for confirmation if a service would lose its last available instance.
void confirm_emptied_services(const json_value& preview);

/// Fails if a service has lost its other instances since the first of two previews.
void require_same_instances(const json_value& earlier, const json_value& now);

/// Fails if the instance has registered in a service since the change, which a node that has just
/// restarted may not have known yet. @param now a preview of the same change
void require_same_services(const json_value& change, const json_value& now);

/// Delays the signals that cancel a job. Between a change and its first check, they would leave
/// both of two parallel changes in place.
class delayed_signals {
public:
  delayed_signals();
  ~delayed_signals();
  delayed_signals(const delayed_signals&) = delete;
  delayed_signals& operator=(const delayed_signals&) = delete;

private:
  sigset_t before_{};
};

/// Undoes a change and fails if a service has lost its other instances since the preview. This
/// happens with parallel commands, because each expects the other instances to remain. A node
/// applies commits in order, so the last command sees the changes of all earlier ones.
class override_guard {
public:
  /// Checks for the first time. The arguments must outlive this object.
  /// @param parameters, answer of the change
  override_guard(call& c, const json_value& preview, const fields& parameters,
                 const json_value& answer);

  void check();

  /// Like `check`, but ignores a failed request.
  void try_to_check();

private:
  using by_service = std::map<std::string, json_value>;

  void judge(const json_value& now);
  /// @returns the failure that reports the result
  override_failure undo(const std::set<std::string>& urgent);

  call& call_;
  by_service expected_;
  const fields& parameters_;
  json_value answer_;
};

} // namespace nacre::cli
