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
///
/// Given several nodes, it uses the first ready one until that node fails. It never retries a
/// change that a node may already have received.
class node_client {
public:
  /// @param nodes at least one
  node_client(std::vector<server> nodes, std::chrono::milliseconds timeout);

  /// @returns JSON
  std::string get(const std::string& path, const fields& parameters = {});

  /// Only accepts the forms in which a node confirms a change. `GET` also accepts any text.
  /// @param method such as `POST`
  /// @param json the body, if it is no form
  std::string send(const std::string& method, const std::string& path,
                   const fields& parameters = {}, const std::string& json = {});

  /// Posts a file like a browser's form.
  std::string upload(const std::string& path, const fields& parameters, std::string_view file);

  void raise_timeout(std::chrono::milliseconds at_least) {
    timeout_ = std::max(timeout_, at_least);
  }
  void limit_timeout(std::chrono::milliseconds at_most) { timeout_ = std::min(timeout_, at_most); }

  bool has_several_nodes() const { return nodes_.size() > 1; }

  /// Logs in if the context has a user. Requests do this themselves.
  void log_in();

  /// Writes the answer to a new file.
  void download(const std::string& path, const std::filesystem::path& file);

  /// The error for an answer that no node gives, such as the login page of a proxy.
  failure foreign_answer() const;

  /// Host and port of the node in use, for messages. Before the first request, those of all nodes.
  const std::string& name() const { return name_; }

private:
  server& node() { return nodes_.front(); }
  /// Makes the first node that is ready the one in use, or else the first one that answers.
  void choose_node();
  /// The next request chooses again, and tries this node last.
  void give_up_node();
  /// @returns whether a refused request may succeed with the new login
  bool renew_login(const http_answer& refusal);
  std::string send_to_any(const http_query& query);
  std::string send_to_node(const http_query& query);
  std::string target_of(const std::string& path);
  /// @param query with a path as its target, and without a login
  http_answer ask(http_query query);

  /// The first one is in use.
  std::vector<server> nodes_;
  bool has_chosen_ = false;
  std::chrono::milliseconds timeout_;
  std::string name_;
};

/// The refusal of a broken content names a parameter, for which commands have an option.
std::string with_force_option(std::string reason);

} // namespace nacre::cli
