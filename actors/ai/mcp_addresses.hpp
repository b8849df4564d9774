#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "actors/ai/mcp_storage.hpp"

namespace nacre::ai {

/// Each version of an MCP server has a service of its own, for its direct address or for those that
/// SDKs register. Other versions can name it too, and it stays as long as one of them does. This
/// adds the changes of these services to a plan.
class own_services {
public:
  /// Services, each with the version for which it was created.
  using versions_by_service = std::map<service_ref, std::string>;

  /// @param server with the name and the versions that it has after the change
  /// @param changed the version that is released. Empty for a removal
  own_services(release_plan& plan, const server_record& server, std::string changed = {})
    : plan_(plan), server_(server), changed_(std::move(changed)) {}

  /// The own service that a stored version refers to. Null if it has none.
  service_ref of_stored(const json_value& stored, const std::string& version) const;
  /// All services of the server that a stored version names, also those of other versions.
  versions_by_service named_by(const json_value& stored, const std::string& version) const;

  /// The service of a version after the change. @param before see `of_stored`
  service_ref next(const std::string& version, const service_ref& before);

  void put(const service_ref& service, const instance& address);
  /// Removes the service, unless another version names it.
  void remove(const service_ref& service);
  /// The same if the registry has created the service, for a version that may no longer exist.
  void remove_leftovers(const service_ref& service);

  /// Gives the service the name that the server has now, unless that service is in use.
  void move(const service_ref& before, const std::string& version);
  /// The service after `move`.
  service_ref successor(const service_ref& service) const;
  /// Whether another version names the service, or `move` has led to it.
  bool is_in_use(const service_ref& service);

private:
  /// Earlier releases of nacre let a renamed server keep its services.
  bool belongs_to_another_server(const service_ref& service);

  release_plan& plan_;
  const server_record& server_;
  const std::string changed_;
  std::map<service_ref, service_ref> successors_;
  std::set<service_ref> removed_;
  /// The usual services of the versions of all other servers. Read when it is needed.
  std::optional<std::set<std::string>> others_;
  /// The services that the versions besides `changed_` name. Read when it is needed.
  std::optional<std::set<service_ref>> named_;
};

} // namespace nacre::ai
