#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/ai/agents.hpp"

/// The configurations that an agent is stored in. Any thread.
namespace nacre::ai {

inline constexpr std::string_view agents_group = "agent";

/// Where an agent is stored, whether it exists or not.
class agent_place {
public:
  agent_place(const node_context& node, const agent_name& x);

  config_key list() const;
  config_key card(const std::string& version) const;
  service_ref service(std::string_view version) const;

private:
  std::string space_;
  /// The name as dataIds allow it.
  std::string id_;
};

struct version_of_agent {
  std::string version;
  std::string created;
  std::string updated;
};

struct agent_record {
  std::string latest;
  /// That of the latest version.
  std::string registration_type;
  std::vector<version_of_agent> versions;

  version_of_agent* find(const std::string& version) {
    auto found = std::ranges::find_if(versions, [&](auto& x) { return x.version == version; });
    return found == versions.end() ? nullptr : &*found;
  }
};

/// @param stored the list of versions, or null
std::optional<agent_record> agent_in(const stored_object_ptr& stored);

/// `URL` or `SERVICE`. Earlier releases of nacre only stored it in the list.
std::string registration_type_of(const json_value& card, const agent_record& agent);

void write_versions_of(json_writer& out, const agent_record& x);

error no_agent(const std::string& name);

} // namespace nacre::ai
