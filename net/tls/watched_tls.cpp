#include "net/tls/watched_tls.hpp"

#include <filesystem>
#include <stdexcept>
#include <utility>

#include "logging/logs.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How often the files are checked.
constexpr auto files_interval = 5s;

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

tls_context dialer_of(const tls_settings& x) {
  bool accepts_any = x.trusts_any && x.trust.empty();
  return x.own_host.empty() || accepts_any ? nullptr : client_tls(x);
}

} // namespace

watched_tls::watched_tls(boost::asio::io_context& io, tls_settings settings, maker make,
                         certificate_state* state)
  : settings_(std::move(settings)),
    make_(make),
    state_(state ? *state : unshared_state_),
    files_seen_(signs_of(settings_)),
    context_(make_(settings_)),
    dialer_(dialer_of(settings_)),
    timer_(io) {
  if (dialer_)
    judge(std::chrono::system_clock::now()); // before the first node can accept it
}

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
    log_verdict(judge(now), now);
}

void watched_tls::reload_changed_files() {
  auto signs = signs_of(settings_);
  if (signs == files_seen_) {
    state_.fails_to_reload = false;
    return;
  }
  try {
    auto next = make_(settings_);
    dialer_ = dialer_of(settings_);
    files_seen_ = signs;
    state_.fails_to_reload = false;
    if (dialer_ && !is_trusted_alike(next.get(), context_.get()))
      state_.is_excused = false;
    std::lock_guard guard(lock_);
    context_.swap(next);
    next_warning_ = {};
    logs::api.info("tls-reloaded {}: new connections use it", settings_.name());
  } catch (const std::runtime_error& failure) {
    state_.fails_to_reload = true;
    // The next look tries again, because a repair of permissions changes neither time nor size.
    if (std::exchange(files_refused_, signs) != signs)
      logs::api.error("tls-reload-failed: {}; still using the previous files", failure.what());
  }
}

certificate_verdict watched_tls::judge(time now) {
  auto x = dialer_ ? judge_as(dialer_.get(), context_.get(), settings_.own_host, now)
                   : judge_alone(context_.get());
  state_.expires_s = std::chrono::system_clock::to_time_t(x.end);
  state_.ends_with_authority = x.ends_with_authority;
  if (state_.flaw.exchange(x.flaw) != x.flaw)
    state_.is_excused = false;
  return x;
}

void watched_tls::log_verdict(const certificate_verdict& x, time now) {
  bool is_rejected = state_.rejection() != nullptr;
  if (now < next_warning_ || (now + certificate_notice < x.end && !is_rejected))
    return;
  next_warning_ = now + 24h;
  auto days = std::chrono::duration_cast<std::chrono::hours>(x.end - now) / 24h;
  auto* cause = x.ends_with_authority ? ", with an authority that has signed it" : "";
  if (is_rejected)
    logs::api.error("tls-certificate-invalid {}: other nodes would reject it: {}", settings_.name(),
                    x.flaw);
  else if (now < x.end)
    logs::api.warn("tls-certificate-expires {} in {} days{}", settings_.name(), days, cause);
  else
    logs::api.error("tls-certificate-expired {}{}: clients refuse it", settings_.name(), cause);
}

} // namespace nacre
