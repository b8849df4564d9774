#include "net/tls/key_store.hpp"

#include <algorithm>
#include <array>
#include <fstream>

#include <openssl/err.h>
#include <openssl/provider.h>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

using bio_ptr = std::unique_ptr<BIO, freed_by<BIO_free>>;
using pkcs12_ptr = std::unique_ptr<PKCS12, freed_by<PKCS12_free>>;
using provider_ptr = std::unique_ptr<OSSL_PROVIDER, freed_by<OSSL_PROVIDER_unload>>;
using key_info_ptr = std::unique_ptr<PKCS8_PRIV_KEY_INFO, freed_by<PKCS8_PRIV_KEY_INFO_free>>;

void free_parts(STACK_OF(PKCS7) * x) { sk_PKCS7_pop_free(x, PKCS7_free); }
void free_bags(STACK_OF(PKCS12_SAFEBAG) * x) { sk_PKCS12_SAFEBAG_pop_free(x, PKCS12_SAFEBAG_free); }
using parts_ptr = std::unique_ptr<STACK_OF(PKCS7), freed_by<free_parts>>;
using bags_ptr = std::unique_ptr<STACK_OF(PKCS12_SAFEBAG), freed_by<free_bags>>;

/// Java's formats JKS and JCEKS start with these bytes.
bool is_java_format(const std::string& path) {
  std::array<char, 4> start{};
  std::ifstream(path, std::ios::binary).read(start.data(), start.size());
  return start == std::array{'\xfe', '\xed', '\xfe', '\xed'}
         || start == std::array{'\xce', '\xce', '\xce', '\xce'};
}

pkcs12_ptr parse(const tls_file& file) {
  bio_ptr in(BIO_new_file(file.path.c_str(), "rb"));
  pkcs12_ptr store(in ? d2i_PKCS12_bio(in.get(), nullptr) : nullptr);
  if (store)
    return store;
  if (is_java_format(file.path))
    throw file.unusable("nacre can't read JKS. Convert it with: keytool -importkeystore "
                        "-srckeystore \""
                        + file.path + "\" -destkeystore \"" + file.path
                        + ".p12\" -deststoretype PKCS12");
  throw file.unusable("it is not a PKCS#12 file");
}

std::string alias_of(PKCS12_SAFEBAG* bag) {
  std::unique_ptr<char, decltype([](char* x) { OPENSSL_free(x); })> name(
    PKCS12_get_friendlyname(bag));
  return name ? name.get() : "";
}

int size_of(const std::string& password) { return static_cast<int>(password.size()); }

/// Null if the object is not a key, or can't be decrypted.
key_ptr key_in(PKCS12_SAFEBAG* bag, const std::string& password) {
  auto kind = PKCS12_SAFEBAG_get_nid(bag);
  if (kind == NID_keyBag)
    return key_ptr(EVP_PKCS82PKEY(PKCS12_SAFEBAG_get0_p8inf(bag)));
  if (kind != NID_pkcs8ShroudedKeyBag)
    return nullptr;
  key_info_ptr info(PKCS12_decrypt_skey(bag, password.data(), size_of(password)));
  return key_ptr(info ? EVP_PKCS82PKEY(info.get()) : nullptr);
}

/// The objects in one part of the file, which may be encrypted.
bags_ptr unpack(PKCS7* part, const std::string& password) {
  return bags_ptr(PKCS7_type_is_encrypted(part)
                    ? PKCS12_unpack_p7encdata(part, password.data(), size_of(password))
                    : PKCS12_unpack_p7data(part));
}

} // namespace

key_store read_key_store(const tls_file& file, const std::string& password,
                         const std::string& key_password) {
  file.check_readable();
  auto parsed = parse(file);
  if (PKCS12_mac_present(parsed.get())
      && !PKCS12_verify_mac(parsed.get(), password.data(), size_of(password)))
    throw file.unusable("its password is wrong");
  // Old versions of keytool use algorithms that OpenSSL has in a separate module.
  provider_ptr old_algorithms(OSSL_PROVIDER_try_load(nullptr, "legacy", 1));
  key_store result;
  parts_ptr parts(PKCS12_unpack_authsafes(parsed.get()));
  for (int i = 0; i < sk_PKCS7_num(parts.get()); ++i) {
    auto bags = unpack(sk_PKCS7_value(parts.get(), i), password);
    if (!bags)
      throw file.unusable("OpenSSL can't decrypt it");
    for (int j = 0; j < sk_PKCS12_SAFEBAG_num(bags.get()); ++j) {
      auto* bag = sk_PKCS12_SAFEBAG_value(bags.get(), j);
      if (PKCS12_SAFEBAG_get_nid(bag) == NID_certBag)
        result.certificates.emplace_back(PKCS12_SAFEBAG_get1_cert(bag));
      else if (auto key = key_in(bag, key_password.empty() ? password : key_password))
        result.keys.push_back({alias_of(bag), std::move(key)});
    }
  }
  ERR_clear_error();
  return result;
}

EVP_PKEY* find_key(const key_store& store, const tls_file& file, const std::string& alias) {
  auto found = std::ranges::find_if(
    store.keys, [&](const auto& x) { return alias.empty() || equals_ignore_case(x.alias, alias); });
  if (found == store.keys.end())
    throw file.unusable(alias.empty() ? "it contains no key, or the key has another password"
                                      : "it contains no key with the name " + alias
                                          + ", or the key has another password");
  return found->key.get();
}

} // namespace nacre
