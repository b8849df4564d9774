#include "net/tls/own_certificate.hpp"

#include <algorithm>
#include <ctime>
#include <memory>
#include <optional>

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include "net/tls/tls_stream.hpp"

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

/// Null unless it is a flaw that no other node can accept, whatever authorities it trusts.
const char* certain_flaw(int error) {
  switch (error) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
      return "it does not contain the node's address";
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "it does not contain the node's address as an IP entry of its SAN";
    case X509_V_ERR_INVALID_PURPOSE:
      return "it is not valid for servers";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "it is not valid yet";
    default:
      return nullptr;
  }
}

/// Continues after each error, because an unknown authority must not hide a certain flaw.
int note_flaw(int is_valid, X509_STORE_CTX* check) {
  auto& flaw = *static_cast<const char**>(X509_STORE_CTX_get_app_data(check));
  auto error = X509_STORE_CTX_get_error(check);
  if (is_valid == 1 || error == X509_V_ERR_CERT_HAS_EXPIRED) // the expiry is reported separately
    return 1;
  if (const auto* certain = certain_flaw(error); certain || !flaw)
    flaw = certain ? certain : X509_verify_cert_error_string(error);
  return 1;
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
  X509_STORE_CTX_set_app_data(check.get(), static_cast<void*>(&verdict.flaw));
  X509_STORE_CTX_set_verify_cb(check.get(), note_flaw);
  auto* rules = X509_STORE_CTX_get0_param(check.get());
  X509_VERIFY_PARAM_set_auth_level(rules, SSL_CTX_get_security_level(client));
  expect_dialed_host(rules, host);
  if (X509_verify_cert(check.get()) == 1 && !verdict.flaw) {
    auto* chain = X509_STORE_CTX_get0_chain(check.get());
    auto end = expiry_of(own);
    for (int i = 1; i < sk_X509_num(chain); ++i)
      end = std::min(end, expiry_of(sk_X509_value(chain, i)));
    verdict = verdict_of(own, end);
  } else if (!verdict.flaw) {
    verdict.flaw = X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
  }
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
