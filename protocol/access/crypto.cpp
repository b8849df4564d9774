#include "protocol/access/crypto.hpp"

#include <algorithm>
#include <array>
#include <stdexcept>

#include <boost/algorithm/hex.hpp>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <sodium.h>

namespace nacre {

std::string hmac(std::string_view text, std::string_view key, hash_function hash) {
  auto* function = hash == hash_function::sha256   ? EVP_sha256()
                   : hash == hash_function::sha384 ? EVP_sha384()
                                                   : EVP_sha512();
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac;
  unsigned size = 0;
  if (!HMAC(function, key.data(), static_cast<int>(key.size()),
            reinterpret_cast<const unsigned char*>(text.data()), text.size(), mac.data(), &size))
    throw std::runtime_error("OpenSSL can't compute an HMAC");
  return {reinterpret_cast<const char*>(mac.data()), size};
}

std::string hex_md5(std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest;
  unsigned size = 0;
  if (EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_md5(), nullptr) != 1)
    throw std::runtime_error("OpenSSL can't compute an MD5");
  return boost::algorithm::hex_lower(
    std::string(reinterpret_cast<const char*>(digest.data()), size));
}

std::string sha256_of(std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest;
  unsigned size = 0;
  if (EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha256(), nullptr) != 1)
    throw std::runtime_error("OpenSSL can't compute a SHA-256");
  return {reinterpret_cast<const char*>(digest.data()), size};
}

std::string padded_base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0'); // OpenSSL adds a zero
  auto size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                              reinterpret_cast<const unsigned char*>(bytes.data()),
                              static_cast<int>(bytes.size()));
  text.resize(static_cast<std::size_t>(size));
  return text;
}

std::string to_base64url(std::string_view bytes) {
  auto text = padded_base64(bytes);
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return text.substr(0, text.find('='));
}

std::string random_bytes(std::size_t size) {
  std::string bytes(size, '\0');
  if (sodium_init() < 0)
    throw std::runtime_error("libsodium can't start");
  randombytes_buf(bytes.data(), size);
  return bytes;
}

std::string random_secret() { return boost::algorithm::hex_lower(random_bytes(32)); }

bool same_secret(std::string_view a, std::string_view b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

} // namespace nacre
