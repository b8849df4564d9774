#include "protocol/access/mysql_login.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>

#include <openssl/evp.h>
#include <sodium.h>

namespace nacre {

namespace {

unsigned char* octets_of(std::string& x) { return reinterpret_cast<unsigned char*>(x.data()); }

std::string digest_of(const EVP_MD* kind, std::initializer_list<std::string_view> parts) {
  std::string all;
  for (auto x : parts)
    all += x;
  std::string result(static_cast<std::size_t>(EVP_MD_get_size(kind)), '\0');
  EVP_Digest(all.data(), all.size(), octets_of(result), nullptr, kind, nullptr);
  return result;
}

/// The hash of the password, masked with a hash of the challenge and of what the server stores.
std::string scrambled(bool is_sha2, std::string_view challenge, std::string_view password) {
  constexpr std::size_t challenge_bytes = 20; // servers add a NUL
  if (password.empty())
    return {};
  challenge = challenge.substr(0, challenge_bytes);
  auto* kind = is_sha2 ? EVP_sha256() : EVP_sha1();
  auto hash = digest_of(kind, {password});
  auto stored = digest_of(kind, {hash});
  auto mask = is_sha2 ? digest_of(kind, {stored, challenge}) : digest_of(kind, {challenge, stored});
  std::transform(hash.begin(), hash.end(), mask.begin(), hash.begin(), std::bit_xor<char>());
  return hash;
}

/// A number of up to 64 bytes, modulo the order of the curve's group.
std::string scalar_of(std::string number) {
  number.resize(crypto_core_ed25519_NONREDUCEDSCALARBYTES);
  std::string result(crypto_core_ed25519_SCALARBYTES, '\0');
  crypto_core_ed25519_scalar_reduce(octets_of(result), octets_of(number));
  return result;
}

std::optional<std::string> times_base_point(std::string scalar) {
  std::string point(crypto_core_ed25519_BYTES, '\0');
  if (crypto_scalarmult_ed25519_base_noclamp(octets_of(point), octets_of(scalar)) != 0)
    return std::nullopt;
  return point;
}

/// RFC 8032, 5.1.6, with the password as the secret. OpenSSL only signs with secrets of 32 bytes,
/// so this needs the arithmetic of libsodium.
std::optional<std::string> ed25519_signature(std::string_view message, std::string_view password) {
  constexpr std::size_t half = 32;
  if (sodium_init() < 0)
    return std::nullopt;
  auto hash = digest_of(EVP_sha512(), {password});
  octets_of(hash)[0] &= 0xF8;
  octets_of(hash)[half - 1] &= 0x7F;
  octets_of(hash)[half - 1] |= 0x40;
  auto secret = scalar_of(hash.substr(0, half));
  auto nonce = scalar_of(digest_of(EVP_sha512(), {hash.substr(half), message}));
  auto public_key = times_base_point(secret);
  auto commitment = times_base_point(nonce);
  if (!public_key || !commitment)
    return std::nullopt;
  auto factor = scalar_of(digest_of(EVP_sha512(), {*commitment, *public_key, message}));
  std::string product(half, '\0');
  std::string proof(half, '\0');
  crypto_core_ed25519_scalar_mul(octets_of(product), octets_of(factor), octets_of(secret));
  crypto_core_ed25519_scalar_add(octets_of(proof), octets_of(product), octets_of(nonce));
  return *commitment + proof;
}

} // namespace

std::optional<std::string> answer_mysql_challenge(std::string_view plugin,
                                                  std::string_view challenge,
                                                  std::string_view password) {
  if (plugin == mariadb_ed25519_plugin)
    return ed25519_signature(challenge, password);
  if (plugin == mysql_native_plugin || plugin == mysql_sha2_plugin)
    return scrambled(plugin == mysql_sha2_plugin, challenge, password);
  if (plugin == mysql_sha256_plugin && password.empty())
    return std::string(1, '\0');
  return std::nullopt;
}

} // namespace nacre
