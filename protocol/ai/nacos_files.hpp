#pragma once

#include <optional>
#include <set>
#include <string>

#include "protocol/ai/resource.hpp"

/// The configurations in which Nacos stores the files of prompts, skills and AgentSpecs. Their
/// states and labels are in its tables, so nacre can't serve them. Pure, any thread.
namespace nacre::ai {

/// Matches the whole form, so that a group of users such as `skill_center` is none.
bool is_file_of_nacos(const config_key& x);

/// Whether a server with this configuration has prompts, skills or AgentSpecs.
bool belongs_to_resource(const config_key& x);

/// Whether the name alone shows that a bridge must not exchange it.
bool is_internal(const config_key& x);

/// The configurations in which Nacos keeps the latest versions of its prompts.
class derived_configs {
public:
  /// @param listed any configuration of Nacos
  void add(const config_key& listed);
  bool contains(const config_key& x) const { return known_.contains(x); }
  /// Also true for any long name, if the name of a prompt is unknown.
  bool may_contain(const config_key& x) const;

private:
  std::set<config_key> known_;
  /// Those with a prompt whose group only has the hash of its name.
  std::set<std::string> namespaces_with_hashes_;
};

/// The prompt whose latest version this configuration would have.
std::optional<resource_name> prompt_of(const config_key& x);

} // namespace nacre::ai
