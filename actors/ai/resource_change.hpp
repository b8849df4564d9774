#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "actors/ai/release_plan.hpp"
#include "protocol/ai/version_content.hpp"

namespace nacre::ai {

/// One attempt to change a prompt, a skill or an AgentSpec. Its functions throw `error`. One thread
/// at a time.
class resource_change {
public:
  resource_change(release_plan& plan, const resource_name& name);

  /// For changes that have no rules. Refuses if the resource doesn't exist.
  resource& edit();
  /// The same, but creates it.
  resource& edit_or_create();

  /// Refuses a version that exists, and a second draft. Its times are now, unless `about` has them.
  void add_version(resource_version about, const version_content& content);
  /// @returns the draft, for changes of its details
  resource_version& replace_draft(const version_content& content);
  void remove_draft();

  /// Refuses unless the draft has this digest. Empty: any draft, which is not enough for a review.
  void require_draft(const std::string& digest);
  /// Puts the draft online. @param version empty for the draft, whatever its number is
  /// @returns its number
  std::string submit(const std::string& version, bool becomes_latest);
  /// The same, but also accepts a version that is online.
  void force_publish(const std::string& version, bool becomes_latest);
  /// Only accepts a version that is online.
  void publish(const std::string& version, bool becomes_latest);
  void set_online(const std::string& version, bool is_online);
  /// Takes a version offline, and gives its labels to another one.
  void roll_back(const std::string& version, const std::string& replacement);

  /// Refuses unless the label points to `seen`, which can be `no_version`. Empty: anywhere.
  void require_label(const std::string& label, const std::string& seen) const;
  void set_label(const std::string& label, const std::string& version);
  /// `latest` stays unless it is among them.
  void replace_labels(const std::map<std::string, std::string>& labels);

  void remove();

  /// Adds a version of Nacos. In a pure copy, it replaces the version with its number, but a draft
  /// never replaces a release.
  void add_copy_of(const resource& theirs, const resource_version& about,
                   const version_content& content);
  /// Takes the states, labels and texts of Nacos, unless somebody has changed this resource here.
  void follow(const resource& theirs);

  /// The changes so far, for people.
  std::string summary() const;

  /// Adds all changes to the plan.
  void finish();

  /// Set this before any edit. Under a review, only exempt users can copy.
  bool is_from_nacos = false;

private:
  resource_version& required(const std::string& version);
  void make_room();
  void set_content(resource_version& x, const version_content& content);
  void check_limits() const;
  void update_latest_prompt();

  // In resource_review.cpp.
  signature signature_of_caller() const;
  bool needs_review() const;
  void approve(resource_version& x);
  /// Refuses the change, or replaces it by a request, unless this user may make it alone.
  void pass_review();

  release_plan& plan_;
  const resource_name& name_;
  const std::int64_t now_ms_;
  std::optional<resource> before_, next_;
  /// The JSON of new and replaced versions.
  std::map<std::string, std::string> contents_;
  bool has_seen_draft_ = false;
  bool has_followed_ = false;
};

/// Makes changes, and returns a text for the caller. Runs again if another change gets in between.
using resource_edit = std::function<std::string(resource_change&)>;

/// Refuses an author who may not change this resource. Any thread.
/// @param done is called once, on any thread, with the text that `edit` has returned
void change_resource(const node_context_ptr& node, author by, resource_name name,
                     resource_edit edit, release_done done);

} // namespace nacre::ai
