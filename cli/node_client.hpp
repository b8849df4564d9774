#pragma once

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/failure.hpp"
#include "cli/server.hpp"

namespace nacre::cli {

using fields = std::vector<std::pair<std::string, std::string>>;

/// Sends requests to a node, and logs in before the first one if its context has a user. Shows the
/// progress of long ones. Paths start with `/nacre/`, or are those of Nacos without `/nacos`. All
/// functions throw `failure` with the node's own reason.
class node_client {
public:
  node_client(server node, std::chrono::milliseconds timeout);

  /// @returns JSON
  std::string get(const std::string& path, const fields& parameters = {});

  /// Only accepts the forms in which a node confirms a change. `GET` also accepts any text.
  /// @param method such as `POST`
  /// @param json the body, if it is no form
  std::string send(const std::string& method, const std::string& path,
                   const fields& parameters = {}, const std::string& json = {});

  void raise_timeout(std::chrono::milliseconds at_least) {
    timeout_ = std::max(timeout_, at_least);
  }

  /// Logs in if the context has a user. Requests do this themselves.
  void log_in();

  /// Writes the answer to a new file.
  void download(const std::string& path, const std::filesystem::path& file);

  /// The error for an answer that no node gives, such as the login page of a proxy.
  failure foreign_answer() const;

  /// Host and port, for messages.
  const std::string& name() const { return name_; }

  /// The error for a call that the node's release lacks.
  failure unknown_command() const;

private:
  std::string target_of(const std::string& path) const;
  /// A sentence that says how to solve this connection problem. Empty if there is no advice.
  std::string hint_for(std::string_view problem) const;
  http_answer ask(const std::string& method, const std::string& path, const fields& parameters,
                  const std::string& json = {});

  server node_;
  std::chrono::milliseconds timeout_;
  const std::string name_;
};

} // namespace nacre::cli
