#include "net/tls/watched_tls.hpp"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <utility>

#include <openssl/x509v3.h>

#include "logging/logs.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How often the files are checked.
constexpr auto files_interval = 5s;

/// How long before a certificate expires the warnings start.
constexpr auto expiry_notice = 30 * 24h;

/// Times and sizes, which show whether a file has changed.
std::string signs_of(const tls_settings& settings) {
  std::string signs;
  for (auto* path : {&settings.certificate, &settings.key, &settings.trust, &settings.key_store,
                     &settings.trust_store}) {
    std::error_code missing;
    auto changed = std::filesystem::last_write_time(*path, missing);
    auto size = std::filesystem::file_size(*path, missing);
    signs += std::to_string(changed.time_since_epoch().count()) + ':' + std::to_string(size) + ' ';
  }
  return signs;
}

watched_tls::time expiry_of(const X509* certificate) {
  std::tm end{};
  ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end);
  constexpr std::time_t latest = 7'258'118'400; // the year 2200: the clock can't count much further
  return std::chrono::system_clock::from_time_t(std::min(timegm(&end), latest));
}

/// When the certificate of a port becomes invalid: with its issuer at the latest. Certificates
/// further up may be expired cross-signatures, which clients don't need.
watched_tls::time expiry_of(SSL_CTX* context) {
  auto* own = SSL_CTX_get0_certificate(context);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  std::optional<watched_tls::time> issuer_end;
  for (int i = 0; i < sk_X509_num(chain); ++i)
    if (auto* x = sk_X509_value(chain, i); X509_check_issued(x, own) == X509_V_OK)
      issuer_end = std::max(issuer_end, std::optional(expiry_of(x)));
  return std::min(expiry_of(own), issuer_end.value_or(watched_tls::time::max()));
}

} // namespace

watched_tls::watched_tls(boost::asio::io_context& io, tls_settings settings, maker make,
                         std::atomic<std::int64_t>* expires_s)
  : settings_(std::move(settings)),
    make_(make),
    expires_s_(expires_s),
    files_seen_(signs_of(settings_)),
    context_(make_(settings_)),
    timer_(io) {}

void watched_tls::start() {
  if (!settings_.enabled || stopped_)
    return;
  look();
  timer_.expires_after(files_interval);
  timer_.async_wait([this](boost::system::error_code cancelled) {
    if (!cancelled)
      start();
  });
}

void watched_tls::stop() {
  stopped_ = true;
  timer_.cancel();
}

void watched_tls::look(time now) {
  reload_changed_files();
  // A node uses the same certificate for its port and for connections that it opens.
  if (make_ == server_tls)
    check_expiry(now);
}

void watched_tls::reload_changed_files() {
  auto signs = signs_of(settings_);
  if (signs == files_seen_)
    return;
  try {
    auto next = make_(settings_);
    files_seen_ = signs;
    std::lock_guard guard(lock_);
    context_.swap(next);
    next_warning_ = {};
    logs::api.info("tls-reloaded {}: new connections use it", settings_.name());
  } catch (const std::runtime_error& failure) {
    // The next look tries again, because a repair of permissions changes neither time nor size.
    if (std::exchange(files_refused_, signs) != signs)
      logs::api.error("tls-reload-failed: {}; still using the previous files", failure.what());
  }
}

void watched_tls::check_expiry(time now) {
  auto end = expiry_of(context_.get());
  if (expires_s_)
    *expires_s_ = std::chrono::system_clock::to_time_t(end);
  if (now < next_warning_ || now + expiry_notice < end)
    return;
  next_warning_ = now + 24h;
  auto days = std::chrono::duration_cast<std::chrono::hours>(end - now) / 24h;
  if (now < end)
    logs::api.warn("tls-certificate-expires {} in {} days", settings_.name(), days);
  else
    logs::api.error("tls-certificate-expired {}: clients refuse it", settings_.name());
}

} // namespace nacre
