#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "net/tls/blocking_tls.hpp"

struct ldap;

namespace nacre {

struct ldap_entry {
  std::string dn;
  /// By the names of the requested attributes. Has a list for each, which may be empty.
  std::map<std::string, std::vector<std::string>> values;
};

struct ldap_result_set {
  std::vector<ldap_entry> entries;
  /// Further entries match, beyond the limit of the search or of the server.
  bool has_more = false;
};

/// One connection of libldap. Its functions block, and throw `std::runtime_error` if a request
/// fails. One thread at a time.
class ldap_connection {
public:
  /// @param socket blocking and connected. The caller closes it
  explicit ldap_connection(int socket);
  ldap_connection(const ldap_connection&) = delete;
  ldap_connection& operator=(const ldap_connection&) = delete;

  /// @param asks_first whether the connection starts without TLS (StartTLS)
  void start_tls(const std::string& host, const std::string& trust_file, bool asks_first);

  /// @returns false if the server refuses this login
  bool bind(const std::string& name, std::string password);

  enum class scope : bool { entry, subtree };

  /// The first entries that match.
  ldap_result_set search(const std::string& base, scope where, const std::string& filter,
                         std::vector<std::string> attributes, int entries_max);

private:
  struct unbind {
    void operator()(ldap* x) const;
  };

  const int socket_;
  /// Before the handle, which writes a last request through it.
  std::optional<blocking_tls> tls_;
  std::unique_ptr<ldap, unbind> handle_;
};

} // namespace nacre
