#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "actors/base/server_response.hpp"

/// HTTP requests to other sites. Implemented in `outbound/sites/`, and simulated in tests. Any
/// thread, never waits.
namespace nacre {

struct followed_site;

/// The servers of one site, with its login. Keeps its connection between requests.
class site_link {
public:
  virtual ~site_link() = default;

  /// Only one request may be under way.
  /// @param done called once on any thread, after this function has returned
  virtual void get(std::size_t server, std::string target,
                   std::function<void(server_response)> done) = 0;
};

class site_network {
public:
  virtual ~site_network() = default;

  /// The result must not outlive this object.
  virtual std::shared_ptr<site_link> open(const followed_site& site) = 0;
};

} // namespace nacre
