#include "protocol/access/public_key.hpp"

#include <algorithm>

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>

#include "config/base64.hpp"

namespace nacre {

namespace {

constexpr std::size_t keys_per_set_max = 32;
constexpr int rsa_bits_min = 2'048;
/// Longer keys would delay the thread that verifies a token.
constexpr int rsa_bits_max = 8'192;

template <class T>
using openssl_ptr = std::unique_ptr<T, void (*)(T*)>;

/// An algorithm of RFC 7518 or RFC 8037.
struct signature_method {
  std::string_view name;
  std::string_view key_kind;
  /// Null if the algorithm has its own hash function.
  const char* digest;
  /// The length of each of the two numbers in a signature with ECDSA, otherwise 0.
  std::size_t number_bytes;
};

constexpr signature_method signature_methods[] = {
  {"RS256", "RSA", "SHA256", 0},    {"RS384", "RSA", "SHA384", 0},
  {"RS512", "RSA", "SHA512", 0},    {"PS256", "RSA", "SHA256", 0},
  {"PS384", "RSA", "SHA384", 0},    {"PS512", "RSA", "SHA512", 0},
  {"ES256", "P-256", "SHA256", 32}, {"ES384", "P-384", "SHA384", 48},
  {"ES512", "P-521", "SHA512", 66}, {"EdDSA", "Ed25519", nullptr, 0},
};

const signature_method* find_signature_method(std::string_view name) {
  auto* found = std::ranges::find_if(signature_methods, [&](auto& x) { return x.name == name; });
  return found == std::end(signature_methods) ? nullptr : found;
}

const unsigned char* octets_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

std::string jwk_bytes(const json_value& jwk, std::string_view name) {
  return from_base64(jwk[name].string().value_or("")).value_or("");
}

openssl_ptr<BIGNUM> big_number(std::string_view bytes) {
  return {BN_bin2bn(octets_of(bytes), static_cast<int>(bytes.size()), nullptr), BN_free};
}

EVP_PKEY* key_from_parameters(const char* type, OSSL_PARAM_BLD* fields) {
  openssl_ptr<OSSL_PARAM> parameters(OSSL_PARAM_BLD_to_param(fields), OSSL_PARAM_free);
  openssl_ptr<EVP_PKEY_CTX> maker(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr),
                                  EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  if (parameters && maker && EVP_PKEY_fromdata_init(maker.get()) == 1)
    EVP_PKEY_fromdata(maker.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get());
  return key;
}

EVP_PKEY* read_rsa_jwk(const json_value& jwk) {
  constexpr int exponent_bits_max = 64;
  auto modulus = big_number(jwk_bytes(jwk, "n"));
  auto exponent = big_number(jwk_bytes(jwk, "e"));
  openssl_ptr<OSSL_PARAM_BLD> fields(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (!modulus || !exponent || !fields)
    return nullptr;
  auto bits = BN_num_bits(modulus.get());
  auto exponent_bits = BN_num_bits(exponent.get());
  if (bits < rsa_bits_min || bits > rsa_bits_max || exponent_bits < 2
      || exponent_bits > exponent_bits_max)
    return nullptr;
  OSSL_PARAM_BLD_push_BN(fields.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(fields.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return key_from_parameters("RSA", fields.get());
}

EVP_PKEY* read_curve_jwk(const json_value& jwk, const std::string& curve) {
  auto x = jwk_bytes(jwk, "x");
  if (curve == "Ed25519")
    return EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, octets_of(x), x.size());
  openssl_ptr<OSSL_PARAM_BLD> fields(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (!fields || (curve != "P-256" && curve != "P-384" && curve != "P-521"))
    return nullptr;
  auto point = '\x04' + x + jwk_bytes(jwk, "y"); // uncompressed
  OSSL_PARAM_BLD_push_utf8_string(fields.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve.c_str(), 0);
  OSSL_PARAM_BLD_push_octet_string(fields.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                   point.size());
  return key_from_parameters("EC", fields.get());
}

/// Tokens contain the two numbers side by side, but OpenSSL expects DER. Empty if they are invalid.
std::string ecdsa_as_der(std::string_view signature, std::size_t number_bytes) {
  if (signature.size() != 2 * number_bytes)
    return {};
  auto r = big_number(signature.substr(0, number_bytes));
  auto s = big_number(signature.substr(number_bytes));
  openssl_ptr<ECDSA_SIG> pair(ECDSA_SIG_new(), ECDSA_SIG_free);
  if (!r || !s || !pair)
    return {};
  ECDSA_SIG_set0(pair.get(), r.release(), s.release());
  std::string der(static_cast<std::size_t>(std::max(i2d_ECDSA_SIG(pair.get(), nullptr), 0)), '\0');
  auto* end = reinterpret_cast<unsigned char*>(der.data());
  i2d_ECDSA_SIG(pair.get(), &end);
  return der;
}

} // namespace

std::optional<public_key> public_key::read(const json_value& jwk) {
  if (jwk["use"].string().value_or("sig") != "sig")
    return std::nullopt;
  public_key x;
  bool is_rsa = jwk["kty"].string() == "RSA";
  x.id_ = jwk["kid"].string().value_or("");
  x.kind_ = is_rsa ? "RSA" : jwk["crv"].string().value_or("");
  x.algorithm_ = jwk["alg"].string().value_or("");
  x.key_.reset(is_rsa ? read_rsa_jwk(jwk) : read_curve_jwk(jwk, x.kind_), EVP_PKEY_free);
  ERR_clear_error();
  return x.key_ ? std::optional(std::move(x)) : std::nullopt;
}

bool public_key::is_supported(std::string_view algorithm) {
  return find_signature_method(algorithm) != nullptr;
}

bool public_key::verifies(std::string_view algorithm, std::string_view text,
                          std::string_view signature) const {
  auto* how = find_signature_method(algorithm);
  if (!how || how->key_kind != kind_ || (!algorithm_.empty() && algorithm_ != algorithm))
    return false;
  auto bytes =
    how->number_bytes == 0 ? std::string(signature) : ecdsa_as_der(signature, how->number_bytes);
  openssl_ptr<EVP_MD_CTX> check(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  EVP_PKEY_CTX* settings = nullptr;
  bool is_ready = check
                  && EVP_DigestVerifyInit_ex(check.get(), &settings, how->digest, nullptr, nullptr,
                                             key_.get(), nullptr)
                       == 1;
  if (is_ready && algorithm.starts_with("PS"))
    is_ready = EVP_PKEY_CTX_set_rsa_padding(settings, RSA_PKCS1_PSS_PADDING) > 0
               && EVP_PKEY_CTX_set_rsa_pss_saltlen(settings, RSA_PSS_SALTLEN_DIGEST) > 0;
  bool is_right =
    is_ready
    && EVP_DigestVerify(check.get(), octets_of(bytes), bytes.size(), octets_of(text), text.size())
         == 1;
  ERR_clear_error(); // TLS connections of this thread would take the errors for their own
  return is_right;
}

std::vector<public_key> read_key_set(std::string_view json) {
  json_document document(json);
  std::vector<public_key> keys;
  for (auto& jwk : document.root()["keys"].elements()) {
    if (auto key = public_key::read(jwk))
      keys.push_back(std::move(*key));
    if (keys.size() == keys_per_set_max)
      break;
  }
  return keys;
}

} // namespace nacre
