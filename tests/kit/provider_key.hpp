#pragma once

#include <memory>
#include <string>

#include <openssl/evp.h>

#include "protocol/access/crypto.hpp"

namespace nacre::test {

/// A key of an OIDC provider. Ed25519 is the kind that is fastest to create.
class provider_key {
public:
  explicit provider_key(std::string id)
    : id_(std::move(id)), key_(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free) {}

  /// A JSON Web Key Set with only this key.
  std::string key_set() const {
    std::string bytes(32, '\0');
    auto size = bytes.size();
    EVP_PKEY_get_raw_public_key(key_.get(), reinterpret_cast<unsigned char*>(bytes.data()), &size);
    return R"({"keys":[{"kty":"OKP","crv":"Ed25519","kid":")" + id_ + R"(","x":")"
           + to_base64url(bytes) + R"("}]})";
  }

  /// @param claims as JSON
  std::string token(const std::string& claims, const std::string& algorithm = "EdDSA") const {
    auto text = to_base64url(R"({"alg":")" + algorithm + R"(","kid":")" + id_ + R"("})") + '.'
                + to_base64url(claims);
    std::string signature(64, '\0');
    auto size = signature.size();
    std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> signer(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    EVP_DigestSignInit(signer.get(), nullptr, nullptr, nullptr, key_.get());
    EVP_DigestSign(signer.get(), reinterpret_cast<unsigned char*>(signature.data()), &size,
                   reinterpret_cast<const unsigned char*>(text.data()), text.size());
    return text + '.' + to_base64url(signature);
  }

private:
  std::string id_;
  std::shared_ptr<EVP_PKEY> key_;
};

} // namespace nacre::test
