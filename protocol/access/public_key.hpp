#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/text/json_reader.hpp"

struct evp_pkey_st;

namespace nacre {

/// A key that an OIDC provider signs tokens with (RFC 7517). Immutable, any thread.
class public_key {
public:
  /// Reads a JSON Web Key. Returns nothing if it is invalid, too weak, or not for signatures.
  static std::optional<public_key> read(const json_value& jwk);

  /// Whether tokens may be signed with this algorithm. Those with a shared secret are not.
  static bool is_supported(std::string_view algorithm);

  /// The `kid`, which may be empty.
  const std::string& id() const { return id_; }

  /// False also if the algorithm doesn't fit the key. @param signature as bytes
  bool verifies(std::string_view algorithm, std::string_view text,
                std::string_view signature) const;

private:
  std::string id_;
  /// `RSA`, or the name of the curve.
  std::string kind_;
  /// Empty if the provider doesn't restrict the key to one algorithm.
  std::string algorithm_;
  std::shared_ptr<evp_pkey_st> key_;
};

/// The usable keys of a JSON Web Key Set, up to a limit.
std::vector<public_key> read_key_set(std::string_view json);

} // namespace nacre
