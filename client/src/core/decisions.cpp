#include "core/decisions.hpp"

#include <utility>

#include "core/mistakes.hpp"
#include "protocol/text/json_writer.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

namespace {

constexpr milliseconds failover_interval{5000};
constexpr milliseconds closing_check{10};
/// With a shorter timeout, a slow server would never get a registration.
constexpr milliseconds patience_min{3'000};

error unreadable(const std::string& what) {
  return {error_code::server_error, "the server sent " + what + " that can't be read"};
}

result<config> read_answer(const config_key& key, const answer& x) {
  if (x.server_code == nacos_code::config_is_missing && x.type == "ConfigQueryResponse")
    return error{error_code::not_found, key.data_id + " does not exist in group " + key.group};
  if (x.problem)
    return x.problem;
  auto found = read_config(x.body);
  return found ? result<config>(std::move(*found)) : unreadable("a configuration");
}

} // namespace

decisions::decisions(surroundings& outside, const settings& settings, copies* copies,
                     std::function<void(const connection_status&)> on_status)
  : outside_(outside),
    copies_(copies),
    on_status_(std::move(on_status)),
    timers_(outside),
    copy_time_(outside, settings.timeout),
    naming_(settings.namespace_id),
    configs_(settings.namespace_id),
    registered_(outside, timers_, settings.own_ip),
    followed_(outside, timers_, copies, settings.cluster, copy_time_,
              settings.keeps_last_instances),
    watched_(outside, timers_, copies, copy_time_),
    calls_(outside, timers_, settings.timeout, [this] { return connector_.current(); }),
    connector_({outside, timers_, naming_, configs_, registered_, followed_, watched_,
                std::max(settings.timeout, patience_min)},
               *this) {
  if (copies_)
    check_failover();
  connector_.start();
}

decisions::~decisions() = default;

void decisions::on_status(const connection_status& x) {
  copy_time_.on_status(x.is_connected, x.since);
  if (x.is_connected)
    calls_.on_open();
  else
    calls_.on_problem(x.problem);
  on_status_(x);
}

void decisions::check_failover() {
  failover_ = timers_.after(failover_interval, [this] { check_failover(); });
  if (!copies_->read_failover())
    return;
  followed_.on_failover();
  watched_.on_failover();
}

void decisions::add(const service_key& service, std::shared_ptr<registration_events> owner,
                    instance self) {
  registered_.add(service, std::move(owner), std::move(self));
  connector_.add_lanes();
}

void decisions::query(const service_key& service,
                      std::function<void(result<std::shared_ptr<const service_list>>)> done) {
  calls_.ask(naming_.query(service), [this, done = std::move(done)](const answer& x) {
    auto list = x.problem ? std::nullopt : read_list(x.body);
    if (list && !list->is_valid)
      done(error{error_code::server_error, "the server doesn't know the instances yet"});
    else if (list)
      done(std::make_shared<const service_list>(std::move(list->instances), own_cluster_));
    else
      done(x.problem ? x.problem : unreadable("a list of instances"));
  });
}

void decisions::list_services(const std::string& group,
                              std::function<void(result<std::vector<std::string>>)> done) {
  constexpr int everything = 0x7fffffff;
  calls_.ask(naming_.list_services(group, 1, everything),
             [done = std::move(done)](const answer& x) {
               auto names = x.problem ? std::nullopt : read_service_names(x.body);
               if (names)
                 done(std::move(names->names));
               else
                 done(x.problem ? x.problem : unreadable("a list of services"));
             });
}

void decisions::set_persistent(const service_key& service, instance x, bool is_registered,
                               std::function<void(error)> done) {
  x.ephemeral = false;
  calls_.ask(is_registered ? naming_.register_persistent(service, x)
                           : naming_.deregister_persistent(service, x),
             [done = std::move(done)](const answer& got) { done(got.problem); });
}

void decisions::query(const config_key& key, std::function<void(result<config>)> done) {
  calls_.ask(
    configs_.query(key),
    [key, done = std::move(done)](const answer& x) { done(read_answer(key, x)); }, must_try_later);
}

void decisions::get(const config_key& key, std::function<void(result<config>)> done) {
  if (auto found = watched_.failover(key))
    return timers_.soon([done = std::move(done), found = std::move(*found)] { done(found); });
  query(key, [this, key, done = std::move(done)](result<config> x) {
    done(watched_.save_or_load(key, std::move(x)));
  });
}

void decisions::publish(const config_key& key, const config& x, std::function<void(error)> done) {
  calls_.ask(configs_.publish(key, x),
             [done = std::move(done)](const answer& got) { done(got.problem); });
}

void decisions::replace(const config_key& key, const config& previous, const std::string& content,
                        std::function<void(error)> done) {
  config next{content, previous.type, {}, previous.encrypted_data_key};
  calls_.ask(configs_.publish(key, next, previous.md5),
             [this, key, previous, done = std::move(done)](const answer& x) {
               if (x.problem.code == error_code::server_error)
                 on_refused(key, previous, x, done);
               else
                 done(x.problem);
             });
}

/// Servers refuse a replacement with the same code as other mistakes. If their text doesn't say
/// why, another query shows it.
void decisions::on_refused(const config_key& key, const config& previous, const answer& refusal,
                           const std::function<void(error)>& done) {
  // Equal content proves nothing about who has written it.
  auto changed = refusal.is_repeated
                   ? error{error_code::timeout, "an answer was lost, so it is unknown whether this "
                                                "client or another one has changed "
                                                  + key.data_id}
                   : error{error_code::conflict, "another client has changed " + key.data_id};
  if (refusal.problem.message.find("md5 may have changed") != std::string::npos)
    return done(changed);
  auto has_changed = [key, md5 = previous.md5](const answer& x) {
    auto now = read_answer(key, x);
    return now && now->md5 != md5;
  };
  // Queries read a cache, which may not have the version of the rival yet.
  auto is_too_early = [=, must_wait = is_unexplained(refusal)](const answer& x) {
    return must_try_later(x) || (must_wait && !x.problem && !has_changed(x));
  };
  auto explain = [=, other = refusal.problem](const answer& x) {
    done(has_changed(x) ? changed : other);
  };
  calls_.ask(configs_.query(key), explain, is_too_early);
}

void decisions::remove(const config_key& key, std::function<void(error)> done) {
  calls_.ask(configs_.remove(key), [done = std::move(done)](const answer& x) { done(x.problem); });
}

void decisions::close(std::function<void()> done) {
  on_closed_ = std::move(done);
  followed_.save_all();
  calls_.close({error_code::closed, "the client was closed"});
  registered_.remove_all();
  finish_closing();
}

void decisions::finish_closing() {
  if (!registered_.is_empty()) {
    closing_ = timers_.after(closing_check, [this] { finish_closing(); });
    return;
  }
  connector_.close();
  timers_.soon(std::exchange(on_closed_, {}));
}

} // namespace nacre::sdk
