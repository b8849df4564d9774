#pragma once

#include <memory>
#include <string>
#include <string_view>

#include <doctest/doctest.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>

#include "tests/kit/scratch_files.hpp"

/// Keys and certificates for tests of TLS.
namespace nacre::test {

/// A key with its certificate, signed by an authority or by itself.
class tls_identity {
public:
  /// @param purpose such as `serverAuth`. Null: any
  explicit tls_identity(const tls_identity* authority = nullptr, long valid_seconds = 3600,
                        const char* purpose = nullptr)
    : key_(EVP_EC_gen("P-256"), &EVP_PKEY_free), certificate_(X509_new(), &X509_free) {
    auto* x = certificate_.get();
    auto* issuer = authority ? authority->certificate_.get() : x;
    X509_set_version(x, 2); // counted from 0
    ASN1_INTEGER_set(X509_get_serialNumber(x), authority ? 2 : 1);
    X509_gmtime_adj(X509_getm_notBefore(x), -60);
    X509_gmtime_adj(X509_getm_notAfter(x), valid_seconds);
    auto* name = X509_get_subject_name(x);
    auto* words = reinterpret_cast<const unsigned char*>(authority ? "somebody" : "authority");
    X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, words, -1, -1, 0);
    X509_set_issuer_name(x, X509_get_subject_name(issuer));
    X509_set_pubkey(x, key_.get());
    if (authority)
      extend(NID_subject_alt_name, "IP:127.0.0.1");
    else
      extend(NID_basic_constraints, "critical,CA:TRUE");
    if (purpose)
      extend(NID_ext_key_usage, purpose);
    REQUIRE(X509_sign(x, authority ? authority->key_.get() : key_.get(), EVP_sha256()) > 0);
  }

  std::string key() const {
    return text_of([&](BIO* out) {
      return PEM_write_bio_PrivateKey(out, key_.get(), nullptr, nullptr, 0, nullptr, nullptr);
    });
  }

  /// The same, encrypted with a password.
  std::string locked_key(std::string password) const {
    return text_of([&](BIO* out) {
      return PEM_write_bio_PrivateKey(out, key_.get(), EVP_aes_256_cbc(),
                                      reinterpret_cast<unsigned char*>(password.data()),
                                      static_cast<int>(password.size()), nullptr, nullptr);
    });
  }

  std::string certificate() const {
    return text_of([&](BIO* out) { return PEM_write_bio_X509(out, certificate_.get()); });
  }

  /// A PKCS#12 file with this key, its certificate, and that of `other` if given.
  /// @param algorithm encrypts the file, such as `NID_aes_256_cbc`
  std::string key_store(const std::string& password, const std::string& alias,
                        const tls_identity* other = nullptr, int algorithm = 0) const {
    std::unique_ptr<STACK_OF(X509), decltype([](auto* x) { sk_X509_free(x); })> others(
      sk_X509_new_null());
    if (other)
      sk_X509_push(others.get(), other->certificate_.get());
    std::unique_ptr<PKCS12, decltype(&PKCS12_free)> store(
      PKCS12_create(password.c_str(), alias.c_str(), key_.get(), certificate_.get(), others.get(),
                    algorithm, algorithm, 0, 0, 0),
      &PKCS12_free);
    REQUIRE(store);
    return text_of([&](BIO* out) { return i2d_PKCS12_bio(out, store.get()); });
  }

private:
  /// Returns what `write` writes.
  template <class Write>
  static std::string text_of(Write write) {
    std::unique_ptr<BIO, decltype(&BIO_free)> out(BIO_new(BIO_s_mem()), &BIO_free);
    REQUIRE(write(out.get()) == 1);
    char* text = nullptr;
    auto size = BIO_get_mem_data(out.get(), &text);
    return {text, static_cast<std::size_t>(size)};
  }

  void extend(int kind, const char* value) {
    std::unique_ptr<X509_EXTENSION, decltype(&X509_EXTENSION_free)> extension(
      X509V3_EXT_conf_nid(nullptr, nullptr, kind, value), &X509_EXTENSION_free);
    REQUIRE(X509_add_ext(certificate_.get(), extension.get(), -1) == 1);
  }

  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key_;
  std::unique_ptr<X509, decltype(&X509_free)> certificate_;
};

} // namespace nacre::test
