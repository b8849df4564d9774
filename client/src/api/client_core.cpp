#include "api/client_core.hpp"

#include <cstdio>
#include <exception>
#include <utility>

#include "api/make_host.hpp"
#include "api/process.hpp"
#include "core/mistakes.hpp"
#include "files/disk_copies.hpp"

namespace nacre {
inline namespace v1 {

using namespace std::chrono_literals;

namespace {

/// Leaves some time to stop threads within a second.
constexpr auto closing_time = 800ms;

/// The client whose callback the current thread runs.
thread_local const client_core* calling = nullptr;

void write_to_stderr(log_level level, std::string_view text) {
  if (level < log_level::warning)
    return;
  std::fprintf(stderr, "nacre: %s: %.*s\n", level == log_level::error ? "error" : "warning",
               static_cast<int>(text.size()), text.data());
}

error check(const sdk::option_values& x) {
  if (x.servers.empty() && x.endpoint.empty())
    return {error_code::invalid_argument, "there is no address of a server"};
  if (x.timeout <= 0ms)
    return {error_code::invalid_argument, "the timeout must be positive"};
  if (x.protocol != "" && x.protocol != "grpc" && x.protocol != "http")
    return {error_code::invalid_argument, "nacre.protocol must be grpc or http"};
  if (x.tls_certificate.empty() != x.tls_key.empty())
    return {error_code::invalid_argument, "a certificate needs a key, and a key a certificate"};
  return {};
}

} // namespace

std::shared_ptr<client_core> client_core::create(const client_options& options) {
  sdk::watch_forks();
  // A thread may have held the lock during a `fork`, so the child must not destroy it.
  std::shared_ptr<client_core> core(new client_core(*options.values_), [](client_core* x) {
    if (!x->is_forked() && !x->is_abandoned)
      delete x;
  });
  core->start();
  return core;
}

client_core::client_core(const sdk::option_values& x)
  : options(x), generation(sdk::process_generation()) {}

void client_core::connect(client_options& options, std::shared_ptr<sdk::memory_world> world) {
  options.values_->world = std::move(world);
}

void client_core::start() {
  invalid = check(options);
  if (invalid)
    log(log_level::error, invalid.message);
  for (auto& name : options.unknown)
    log(log_level::warning, "there is no option " + name);
  if (!options.cache_folder.empty() && !invalid)
    copies =
      sdk::make_disk_copies(options.cache_folder, options.namespace_id, sdk::server_names(options),
                            [this](log_level level, std::string_view text) { log(level, text); });
  auto on_wake = [this] {
    if (decisions)
      decisions->run();
  };
  try {
    if (!invalid)
      host = sdk::make_host(
        options, [this](log_level level, std::string_view text) { log(level, text); }, on_wake);
  } catch (const std::exception& x) {
    invalid = {error_code::unavailable, std::string("can't create the client: ") + x.what()};
    log(log_level::error, invalid.message);
  }
  if (!host)
    host = sdk::make_empty_host(on_wake);
  host->post([this] {
    sdk::settings settings{options.namespace_id, options.cluster, options.own_ip, options.timeout,
                           options.keeps_last_instances};
    decisions =
      std::make_unique<sdk::decisions>(host->outside(), settings, copies.get(),
                                       [this](const sdk::connection_status& x) { on_status(x); });
  });
}

void client_core::on_status(const sdk::connection_status& x) {
  std::lock_guard guard(lock);
  if (x.since != status.since)
    status_since = std::chrono::system_clock::now();
  status = x;
  changed.notify_all();
}

std::string client_core::cluster_of(const instance& x) const {
  return !x.cluster.empty() ? x.cluster : options.cluster.empty() ? "DEFAULT" : options.cluster;
}

bool client_core::is_forked() const { return generation != sdk::process_generation(); }

void client_core::post(std::function<void(sdk::decisions&)> work) {
  host->post([this, work = std::move(work)] {
    if (decisions)
      work(*decisions);
  });
}

void client_core::call(std::function<void()> callback) {
  host->call([self = shared_from_this(), callback = std::move(callback)] {
    auto outer = std::exchange(calling, self.get());
    try {
      callback();
    } catch (const std::exception& x) {
      self->log(log_level::error, std::string("a callback has thrown an exception: ") + x.what());
    } catch (...) {
      self->log(log_level::error, "a callback has thrown an exception");
    }
    calling = outer;
  });
}

bool client_core::is_calling() const { return calling == this; }

bool client_core::wait(std::unique_lock<std::mutex>& guard, const std::function<bool()>& is_done,
                       std::chrono::milliseconds at_most) {
  host->wait(guard, changed, [&] { return is_closed || is_done(); }, sdk::within_clock(at_most));
  return is_done();
}

error client_core::explain(const error& own) const {
  if (is_closed)
    return {error_code::closed, "the client was closed"};
  if (invalid)
    return invalid;
  if (own)
    return own;
  if (status.is_connected)
    return {error_code::timeout, "no answer from " + status.server + " in time"};
  // A wrong password or address is a mistake of the user, unlike other reasons.
  if (sdk::is_mistake(status.problem))
    return status.problem;
  return {error_code::unavailable, status.problem ? status.problem.message : "not connected yet"};
}

bool client_core::is_hopeless(const error& own) const {
  auto problem = explain(own);
  return problem.code == error_code::closed || sdk::is_mistake(problem);
}

void client_core::close() {
  if (is_forked())
    return;
  std::unique_lock guard(lock);
  if (std::exchange(is_closed, true))
    return;
  changed.notify_all();
  is_abandoned = host->is_inside();
  if (is_abandoned)
    return;
  auto is_deregistered = std::make_shared<bool>(false);
  guard.unlock();
  post([this, is_deregistered](sdk::decisions& x) {
    x.close([this, is_deregistered] {
      std::lock_guard locked(lock);
      *is_deregistered = true;
      changed.notify_all();
    });
  });
  guard.lock();
  host->wait(guard, changed, [&] { return *is_deregistered; }, closing_time);
  guard.unlock();
  destroy_decisions();
  host->stop();
}

/// Their connections must end before the host does.
void client_core::destroy_decisions() {
  auto is_destroyed = std::make_shared<bool>(false);
  host->post([this, is_destroyed] {
    decisions.reset();
    std::lock_guard locked(lock);
    *is_destroyed = true;
    changed.notify_all();
  });
  std::unique_lock guard(lock);
  host->wait(guard, changed, [&] { return *is_destroyed; }, closing_time);
}

void client_core::log(log_level level, std::string_view text) const {
  if (!options.log)
    return write_to_stderr(level, text);
  try {
    options.log(level, text);
  } catch (...) { // it may run on the I/O thread
    write_to_stderr(level, text);
  }
}

} // namespace v1
} // namespace nacre
