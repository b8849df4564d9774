#include "grpc/link/peer_proof.hpp"

#include <algorithm>

#include <boost/algorithm/hex.hpp>

#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

constexpr std::size_t nonce_bytes = 32;

/// Appends the length and the text, so that different lists of parts never give the same result.
void append_part(std::string& text, std::string_view part) {
  for (int shift : {24, 16, 8, 0})
    text += static_cast<char>(part.size() >> shift & 0xff);
  text += part;
}

} // namespace

std::string make_nonce() { return boost::algorithm::hex_lower(random_bytes(nonce_bytes)); }

bool is_nonce(std::string_view text) {
  return text.size() == 2 * nonce_bytes && std::ranges::all_of(text, [](char c) {
           return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
         });
}

std::string link_proof(link_role role, const cluster_identity& identity, const std::string& secret,
                       const link_handshake& said) {
  std::string text;
  append_part(text, role == link_role::dialer ? "dial" : "accept");
  for (auto* part :
       {&said.dialer_nonce, &said.acceptor_nonce, &said.dialer, &said.acceptor, &identity.key})
    append_part(text, *part);
  return boost::algorithm::hex_lower(hmac(text, secret));
}

const std::string* secret_of(const std::string& proof, link_role role,
                             const cluster_identity& identity, const link_handshake& said) {
  for (auto* secret : {&identity.value, &identity.previous_value})
    if (!secret->empty() && same_secret(proof, link_proof(role, identity, *secret, said)))
      return secret;
  return nullptr;
}

std::string secret_hint(const std::string& secret, const std::string& nonce) {
  constexpr std::size_t digits = 8;
  return boost::algorithm::hex_lower(hmac("hint" + nonce, secret)).substr(0, digits);
}

} // namespace nacre
