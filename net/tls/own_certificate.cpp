#include "net/tls/own_certificate.hpp"

#include <algorithm>
#include <ctime>
#include <memory>
#include <optional>

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include "net/tls/verify_client.hpp"

namespace nacre {

namespace {

std::chrono::system_clock::time_point expiry_of(const X509* certificate) {
  std::tm end{};
  ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end);
  constexpr std::time_t latest = 7'258'118'400; // the year 2200: the clock can't count much further
  return std::chrono::system_clock::from_time_t(std::min(timegm(&end), latest));
}

certificate_verdict verdict_of(const X509* own, std::chrono::system_clock::time_point others_end) {
  return {std::min(expiry_of(own), others_end), others_end < expiry_of(own)};
}

STACK_OF(X509) * sent_chain(SSL_CTX* server) {
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(server, &chain);
  return chain;
}

/// Ignores expired certificates, so that other errors are found. The expiry is reported separately.
int overlook_expiry(int is_valid, X509_STORE_CTX* check) {
  return is_valid == 1 || X509_STORE_CTX_get_error(check) == X509_V_ERR_CERT_HAS_EXPIRED ? 1 : 0;
}

} // namespace

certificate_verdict judge_alone(SSL_CTX* server) {
  auto* own = SSL_CTX_get0_certificate(server);
  auto* chain = sent_chain(server);
  std::optional<std::chrono::system_clock::time_point> issuer_end;
  for (int i = 0; i < sk_X509_num(chain); ++i)
    if (auto* x = sk_X509_value(chain, i); X509_check_issued(x, own) == X509_V_OK)
      issuer_end = std::max(issuer_end, std::optional(expiry_of(x)));
  return verdict_of(own, issuer_end.value_or(std::chrono::system_clock::time_point::max()));
}

certificate_verdict judge_as(SSL_CTX* client, SSL_CTX* server, const std::string& host,
                             std::chrono::system_clock::time_point now) {
  auto* own = SSL_CTX_get0_certificate(server);
  auto verdict = judge_alone(server);
  std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                        &X509_STORE_CTX_free);
  if (!check
      || X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(client), own, sent_chain(server))
           != 1)
    return verdict;
  X509_STORE_CTX_set_default(check.get(), "ssl_server");
  X509_STORE_CTX_set_time(check.get(), 0, std::chrono::system_clock::to_time_t(now));
  X509_STORE_CTX_set_verify_cb(check.get(), overlook_expiry);
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(check.get()),
                                   SSL_CTX_get_security_level(client));
  if (X509_verify_cert(check.get()) == 1) {
    auto* chain = X509_STORE_CTX_get0_chain(check.get());
    auto end = expiry_of(own);
    for (int i = 1; i < sk_X509_num(chain); ++i)
      end = std::min(end, expiry_of(sk_X509_value(chain, i)));
    verdict = verdict_of(own, end);
  } else {
    verdict.flaw = X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
  }
  // The check above stops at an unknown authority, which other nodes may trust.
  auto now_s = std::chrono::system_clock::to_time_t(now);
  if (!names_host(own, host))
    verdict.flaw = "it does not contain the node's address";
  else if (X509_check_purpose(own, X509_PURPOSE_SSL_SERVER, 0) != 1)
    verdict.flaw = "it is not valid for servers";
  else if (X509_cmp_time(X509_get0_notBefore(own), &now_s) > 0)
    verdict.flaw = "it is not valid yet";
  ERR_clear_error();
  return verdict;
}

bool is_trusted_alike(SSL_CTX* a, SSL_CTX* b) {
  auto* first = SSL_CTX_get0_certificate(a);
  auto* second = SSL_CTX_get0_certificate(b);
  if (X509_cmp(first, second) == 0)
    return true;
  auto* first_key = X509_get0_authority_key_id(first);
  auto* second_key = X509_get0_authority_key_id(second);
  return first_key && second_key && ASN1_OCTET_STRING_cmp(first_key, second_key) == 0
         && X509_issuer_name_cmp(first, second) == 0
         && (X509_get_extension_flags(second) & EXFLAG_SS) == 0
         && sk_X509_num(sent_chain(a)) == sk_X509_num(sent_chain(b));
}

} // namespace nacre
