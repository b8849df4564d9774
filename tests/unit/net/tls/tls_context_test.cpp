// Which files and settings TLS accepts, and what happens when the files change.
#include "net/tls/watched_tls.hpp"

#include "tests/kit/captured_log.hpp"
#include "tests/kit/not_judged.hpp"
#include "tests/kit/tls_identity.hpp"

#include <openssl/provider.h>

TEST_SUITE_BEGIN("tls files");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// A node's certificate and its authority in PEM files.
struct pem_files {
  tls_identity authority;
  tls_identity node{&authority};
  scratch_files files;
  tls_settings settings{.enabled = true,
                        .certificate = files.write("certificate.pem", node.certificate()),
                        .key = files.write("key.pem", node.key())};
};

/// The error that these settings cause at startup, or an empty text.
std::string error_with(const tls_settings& settings) {
  try {
    server_tls(settings);
    return "";
  } catch (const std::runtime_error& failure) {
    return failure.what();
  }
}

std::string key_of_another_type() {
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
    EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), &EVP_PKEY_free);
  std::unique_ptr<BIO, decltype(&BIO_free)> out(BIO_new(BIO_s_mem()), &BIO_free);
  REQUIRE(PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr)
          == 1);
  char* text = nullptr;
  auto size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

} // namespace

TEST_CASE("an unusable TLS file is named in the error, with the reason") {
  pem_files x;
  const auto good = x.settings;
  CHECK(error_with(good).empty());
  auto bad_file =
    x.files.write("bad.pem", x.node.certificate() + x.authority.certificate().substr(0, 200));
  const std::string cut_off = "\": its certificate 2 is incomplete or damaged";
  auto check = [&](std::string tls_settings::* file, const std::string& path,
                   const std::string& error) {
    auto settings = good;
    settings.*file = path;
    if (file == &tls_settings::trust)
      settings.clients = client_certificate::required;
    CHECK(error_with(settings) == error);
  };
  check(&tls_settings::certificate, "/nowhere",
        R"(can't use the TLS certificate "/nowhere": it is missing or empty)");
  check(&tls_settings::certificate, good.key,
        "can't use the TLS certificate \"" + good.key
          + "\": it does not start with a PEM certificate");
  check(&tls_settings::certificate, good.key + "/x",
        "can't use the TLS certificate \"" + good.key + "/x\": Not a directory");
  check(&tls_settings::certificate, bad_file,
        "can't use the TLS certificate \"" + bad_file + cut_off);
  check(&tls_settings::key, "", R"(can't use the TLS key "": it is missing or empty)");
  for (auto& key : {good.certificate, x.files.write("other.pem", x.authority.key()),
                    x.files.write("ed25519.pem", key_of_another_type()),
                    x.files.write("locked.pem", x.node.locked_key("word"))})
    check(&tls_settings::key, key,
          "can't use the TLS key \"" + key
            + "\": it is not an unencrypted PEM key, or does not match the certificate");
  check(&tls_settings::trust, "",
        R"(can't use the TLS trust collection "": it is missing or empty)");
  check(&tls_settings::trust, good.key,
        "can't use the TLS trust collection \"" + good.key + "\": it contains no PEM certificate");
  check(&tls_settings::trust, bad_file,
        "can't use the TLS trust collection \"" + bad_file + cut_off);
}

TEST_CASE("a PEM key may have a password") {
  pem_files x;
  x.settings.key = x.files.write("locked.pem", x.node.locked_key("word"));
  x.settings.key_password = "word";
  CHECK(error_with(x.settings).empty());
  x.settings.key_password = "other";
  CHECK(error_with(x.settings)
        == "can't use the TLS key \"" + x.settings.key
             + "\": it is not a PEM key with this password, or does not match the certificate");
}

TEST_CASE("PEM blocks may follow each other on one line, and a byte order mark") {
  pem_files x;
  auto joined = [](std::string first, const std::string& second) {
    first.pop_back(); // the line break
    return "\xEF\xBB\xBF" + first + second;
  };
  auto authority = x.authority.certificate();
  x.settings.certificate = x.files.write("chain.pem", joined(x.node.certificate(), authority));
  x.settings.key = x.files.write("both.pem", joined(authority, x.node.key()));
  x.settings.trust = x.files.write("trust.pem", joined(tls_identity().certificate(), authority));
  x.settings.clients = client_certificate::required;
  auto context = server_tls(x.settings);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context.get(), &chain);
  CHECK(sk_X509_num(chain) == 1);
  CHECK(sk_X509_OBJECT_num(X509_STORE_get0_objects(SSL_CTX_get_cert_store(context.get()))) == 2);
}

TEST_CASE("PKCS#12 files replace PEM files") {
  pem_files x;
  tls_settings settings{.enabled = true, .clients = client_certificate::required};
  settings.key_store = x.files.write("a.p12", x.node.key_store("word", "Nacre", &x.authority));
  settings.trust_store = x.files.write("trust.p12", x.authority.key_store("trust", "ca"));
  settings.key_store_password = "word";
  settings.trust_store_password = "trust";
  CHECK(error_with(settings).empty());
  settings.key_alias = "nacre"; // Java ignores the case
  CHECK(error_with(settings).empty());
  auto error = [&](std::string tls_settings::* field, const std::string& value) {
    auto changed = settings;
    changed.*field = value;
    return error_with(changed);
  };
  auto of_store = "can't use the TLS key store \"" + settings.key_store + "\": ";
  CHECK(error(&tls_settings::key_store_password, "other") == of_store + "its password is wrong");
  CHECK(error(&tls_settings::key_alias, "other")
        == of_store + "it contains no key with the name other, or the key has another password");
  CHECK(error(&tls_settings::trust_store_password, "")
        == "can't use the TLS trust store \"" + settings.trust_store + "\": its password is wrong");
  CHECK(
    error(&tls_settings::key_store, x.settings.certificate).ends_with("it is not a PKCS#12 file"));
  CHECK(error(&tls_settings::key_store, "/nowhere").ends_with("it is missing or empty"));
}

TEST_CASE("the error about a JKS file shows how to convert it") {
  scratch_files files;
  auto path = files.write("a.jks", "\xfe\xed\xfe\xed...");
  CHECK(error_with({.enabled = true, .key_store = path})
        == "can't use the TLS key store \"" + path
             + "\": nacre can't read JKS. Convert it with: keytool -importkeystore -srckeystore \""
             + path + "\" -destkeystore \"" + path + ".p12\" -deststoretype PKCS12");
}

TEST_CASE("key stores of old versions of keytool can be read") {
  pem_files x;
  auto* old_algorithms = OSSL_PROVIDER_try_load(nullptr, "legacy", 1);
  if (!old_algorithms)
    return test::not_judged("old key stores: OpenSSL has no legacy module here");
  auto store = x.node.key_store("word", "a", nullptr, NID_pbe_WithSHA1And40BitRC2_CBC);
  OSSL_PROVIDER_unload(old_algorithms);
  CHECK(
    error_with(
      {.enabled = true, .key_store = x.files.write("old.p12", store), .key_store_password = "word"})
      .empty());
}

TEST_CASE("a list of ciphers applies to all versions of TLS, with the names of Java or OpenSSL") {
  pem_files x;
  using numbers = std::vector<long>;
  auto versions = [&](const std::string& ciphers) {
    x.settings.ciphers = ciphers;
    auto context = server_tls(x.settings);
    return numbers{SSL_CTX_get_min_proto_version(context.get()),
                   SSL_CTX_get_max_proto_version(context.get())};
  };
  const auto only_1_2 = numbers{TLS1_2_VERSION, TLS1_2_VERSION};
  CHECK(versions("") == numbers{TLS1_2_VERSION, TLS1_3_VERSION});
  CHECK(versions("TLS_AES_128_GCM_SHA256") == numbers{TLS1_3_VERSION, TLS1_3_VERSION});
  CHECK(versions("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256") == only_1_2);
  CHECK(versions("ECDHE-ECDSA-AES128-GCM-SHA256, unknown") == only_1_2);
  CHECK(versions("TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")
        == numbers{TLS1_2_VERSION, TLS1_3_VERSION});
  const std::string none = ": there is none for the enabled versions of TLS";
  x.settings.ciphers = "unknown";
  CHECK(error_with(x.settings) == "can't use the TLS ciphers \"unknown\"" + none);
  x.settings.ciphers = "TLS_AES_128_GCM_SHA256";
  x.settings.allows_1_3 = false;
  CHECK(error_with(x.settings) == "can't use the TLS ciphers \"TLS_AES_128_GCM_SHA256\"" + none);
}

TEST_CASE("a TLS context is replaced if its files change, but not if the new files are invalid") {
  tls_identity before, after;
  scratch_files files;
  tls_settings settings;
  settings.enabled = true;
  settings.key = files.write("key.pem", before.key());
  settings.certificate = settings.trust = files.write("certificate.pem", before.certificate());
  for (auto make : {server_tls, client_tls}) {
    boost::asio::io_context io;
    watched_tls tls(io, settings, make);
    auto first = tls.get();
    tls.look();
    CHECK(tls.get() == first);
    files.write("key.pem", "broken");
    tls.look();
    CHECK(tls.get() == first);
    files.write("key.pem", after.key());
    files.write("certificate.pem", after.certificate());
    tls.look();
    CHECK(tls.get() != first);
  }
}

TEST_CASE("the log warns once a day that a certificate expires within 30 days") {
  pem_files x;
  captured_log log;
  boost::asio::io_context io;
  auto write = [&](std::chrono::hours valid) {
    tls_identity next(&x.authority, std::chrono::seconds(valid + 1h).count());
    x.files.write("key.pem", next.key());
    x.files.write("certificate.pem", next.certificate());
  };
  write(32 * 24h);
  watched_tls tls(io, x.settings, server_tls);
  const auto now = std::chrono::system_clock::now();
  tls.look(now + 24h);
  CHECK(log.count("tls-certificate-expires") == 0);
  tls.look(now + 3 * 24h);
  tls.look(now + 4 * 24h - 1s);
  CHECK(
    log.lines("tls-certificate-expires")
    == std::vector{"warning tls-certificate-expires " + x.settings.certificate + " in 29 days"});
  tls.look(now + 4 * 24h);
  CHECK(log.count("tls-certificate-expires") == 2);
  tls.look(now + 33 * 24h);
  CHECK(log.count("error tls-certificate-expired") == 1);
  write(60 * 24h);
  tls.look(now);
  CHECK(log.count("tls-certificate-expire") == 3);
}

TEST_CASE("files that couldn't be used are read again, and the log names them once") {
  pem_files x;
  captured_log log;
  boost::asio::io_context io;
  watched_tls tls(io, x.settings, server_tls);
  auto first = tls.get();
  auto key = x.node.key() + '\n';
  auto changed =
    std::filesystem::last_write_time(x.files.write("key.pem", std::string(key.size(), 'x')));
  tls.look();
  tls.look();
  CHECK(log.count("tls-reload-failed") == 1);
  // Like a repair of permissions, this changes neither time nor size.
  std::filesystem::last_write_time(x.files.write("key.pem", key), changed);
  tls.look();
  CHECK(tls.get() != first);
}

TEST_CASE("a certificate that is valid for centuries has not expired") {
  tls_identity authority(nullptr, 99'999L * 24 * 3'600);
  tls_identity node(&authority, 99'999L * 24 * 3'600);
  scratch_files files;
  tls_settings settings{.enabled = true,
                        .certificate =
                          files.write("chain.pem", node.certificate() + authority.certificate()),
                        .key = files.write("key.pem", node.key())};
  captured_log log;
  boost::asio::io_context io;
  watched_tls(io, settings, server_tls).look();
  CHECK(log.count("tls-certificate-expire") == 0);
}

TEST_CASE("a certificate expires with its issuer") {
  tls_identity authority(nullptr, 3'600);
  tls_identity node(&authority, 100 * 24 * 3'600);
  scratch_files files;
  tls_settings settings{.enabled = true,
                        .certificate =
                          files.write("chain.pem", node.certificate() + authority.certificate()),
                        .key = files.write("key.pem", node.key())};
  captured_log log;
  boost::asio::io_context io;
  watched_tls(io, settings, server_tls).look(std::chrono::system_clock::now() + 2h);
  CHECK(log.count("error tls-certificate-expired") == 1);
}

TEST_SUITE_END();
