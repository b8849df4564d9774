#include "io/login.hpp"

#include <algorithm>
#include <random>
#include <utility>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

namespace {

/// Of Nacos 3, and of all versions.
constexpr const char* paths[] = {"/v3/auth/user/login", "/v1/auth/users/login"};

constexpr auto renew_interval = 5s;
constexpr std::size_t shown_bytes_max = 200;

std::chrono::steady_clock::time_point now() { return std::chrono::steady_clock::now(); }

/// Servers return 403 for a wrong password. Some return 500 for an unknown user.
bool is_refusal(const http_response& x) {
  return x.status == 401 || x.status == 403
         || (x.status == 500 && x.body.find("User ") != x.body.npos
             && x.body.find("not found") != x.body.npos);
}

/// A gateway that doesn't know a path may refuse it too, with a text of its own.
bool is_about_the_user(std::string text, std::string_view path) {
  for (auto at = text.find(path); at != text.npos; at = text.find(path, at))
    text.erase(at, path.size()); // it contains "user"
  return text.find("user") != text.npos || text.find("User") != text.npos
         || text.find("password") != text.npos;
}

/// Version 3 returns an object, and the others a text.
std::string reason_in(const std::string& body) {
  json_document parsed(body);
  auto reason = parsed.root()["data"].string();
  return shortened(reason ? *reason : trim(body), shown_bytes_max);
}

} // namespace

login::login(const io_context& io, const server_list& servers) : io_(io), servers_(servers) {}

bool login::may_renew() const {
  return is_used() && (!waiting_.empty() || !has_started_ || now() - last_start_ >= renew_interval);
}

void login::require(const std::string& server, done done) {
  if (!is_used() || (!token_.empty() && now() < expiry_))
    return io_.loop.soon(alive_.guard([done = std::move(done)] { done({}); }));
  renew(server, std::move(done));
}

void login::renew(const std::string& server, done done) {
  waiting_.push_back(std::move(done));
  if (waiting_.size() == 1)
    io_.loop.soon(alive_.guard([this, server] { start(server); }));
}

void login::start(const std::string& server) {
  has_started_ = true;
  last_start_ = now();
  renewal_.cancel();
  auto servers = servers_.addresses();
  std::erase(servers, server);
  if (!server.empty())
    servers.insert(servers.begin(), server);
  attempts_.clear();
  for (auto& x : servers)
    for (auto* path : paths)
      if (!known_path_ || path == known_path_)
        attempts_.push_back({x, path});
  std::reverse(attempts_.begin(), attempts_.end());
  last_problem_ = "no server is known";
  try_next();
}

void login::try_next() {
  if (attempts_.empty()) {
    known_path_ = nullptr; // the servers may have been replaced
    return finish({error_code::unavailable, last_problem_});
  }
  auto next = std::move(attempts_.back());
  attempts_.pop_back();
  auto target = servers_.http_of(next.server);
  if (!target)
    return try_next();
  auto& options = io_.options;
  auto form =
    "username=" + url_encoded(options.username) + "&password=" + url_encoded(options.password);
  request_ = send_http(io_, {*target, options.context_path + next.path, form},
                       [this, next](const result<http_response>& x) { on_response(next, x); });
}

void login::on_response(const attempt& x, const result<http_response>& got) {
  if (got && got->status == 200 && take_token(got->body)) {
    known_path_ = x.path;
    return finish({});
  }
  bool has_other_path = !attempts_.empty() && attempts_.back().server == x.server;
  if (got && is_refusal(*got) && (is_about_the_user(got->body, x.path) || !has_other_path)) {
    return finish(
      {error_code::access_denied,
       x.server + " refuses the login of " + io_.options.username + ": " + reason_in(got->body)});
  }
  last_problem_ =
    x.server + ": " + (got ? "HTTP status " + std::to_string(got->status) : got.error().message);
  // A server that can't be reached has no other path either.
  if (!got)
    std::erase_if(attempts_, [&](auto& other) { return other.server == x.server; });
  try_next();
}

bool login::take_token(const std::string& body) {
  json_document parsed(body);
  auto root = parsed.root();
  auto token = root["accessToken"].string().value_or("");
  if (token.empty())
    return false;
  token_ = token;
  constexpr double usual_seconds = 18'000, longest = 1e7;
  auto seconds = parse_double(root["tokenTtl"].scalar_text().value_or("")).value_or(usual_seconds);
  auto lifetime = std::chrono::duration<double>(std::clamp(seconds, 1.0, longest));
  expiry_ = now() + duration_cast<milliseconds>(lifetime);
  // At a random time, so that many clients don't log in at the same time.
  auto part = 0.8 + 0.1 * std::uniform_real_distribution()(random_);
  renew_at(now() + duration_cast<milliseconds>(lifetime * part));
  return true;
}

void login::finish(const error& problem) {
  bool is_refused = problem.code == error_code::access_denied;
  if (problem && problem.message != refusal_.message)
    io_.log(log_level::warning, "can't log in: " + problem.message);
  refusal_ = is_refused ? problem : error();
  if (is_refused)
    renew_at(now() + refused_delay_.next(std::uniform_real_distribution()(random_)));
  else if (problem)
    renew_at(now() + renew_interval);
  else
    refused_delay_.reset();
  for (auto& done : std::exchange(waiting_, {}))
    done(problem);
}

void login::renew_at(time when) {
  renewal_ = io_.loop.at(when, [this] { renew({}, [](const error&) {}); });
}

} // namespace nacre::sdk
