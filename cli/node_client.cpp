#include "cli/node_client.hpp"

#include <algorithm>
#include <iostream>
#include <iterator>
#include <utility>

#include "cli/failure.hpp"
#include "cli/progress.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/phrases.hpp"
#include "protocol/sites/site_state.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// Codes in results of Nacos' API for something that doesn't exist.
constexpr double codes_of_missing[] = {20004, 21003, 21008, 22001};

/// Nacos' lists of instances send this general code with the status 404.
constexpr double code_of_server_error = 30000;

/// The error text of Spring for an unknown path, which nacre uses too.
constexpr std::string_view unknown_path = "No message available";

constexpr auto login_path = "/v1/auth/login";

/// The node's own words. Its APIs have different forms of errors.
std::string reason_in(const std::string& body) {
  constexpr std::size_t bytes_max = 1'000;
  auto shown = [](std::string_view words) {
    return with_visible_characters(shortened(trimmed(with_plain_spaces(words)), bytes_max));
  };
  json_answer text(body);
  for (auto* key : {"data", "message", "error"})
    if (auto x = text.root()[key].string(); x && !x->empty() && *x != "null")
      return shown(*x);
  std::string_view words = body;
  if (constexpr std::string_view start_in_v1 = "caused: ";
      words.starts_with(start_in_v1) && words.ends_with(';'))
    words = words.substr(start_in_v1.size(), words.size() - start_in_v1.size() - 1);
  return shown(words.substr(0, bytes_max));
}

/// Nacos uses one text for a missing login, an unknown user and a wrong password.
std::string refusal_in(const std::string& body) {
  auto reason = reason_in(body);
  bool is_login = reason == phrases::no_login || reason.contains(phrases::no_login_v3);
  return is_login ? "unknown user or wrong password" : reason;
}

/// No login would help with a change of a mirror.
bool is_about_login(std::string_view reason) { return !reason.contains(mirror_refusal); }

/// The code of an error in a result object, or 0.
double error_code(const std::string& body) {
  json_answer text(body);
  auto code = text.root()["code"].number().value_or(0);
  return code == 200 ? 0 : code;
}

/// A proxy also answers with 404, for any path that it doesn't know.
bool reports_missing(std::string_view path, const http_answer& answer) {
  auto code = error_code(answer.body);
  if (std::ranges::contains(codes_of_missing, code))
    return true;
  json_answer text(answer.body);
  bool is_own_error = text.root().size() == 1 && text.root()["error"].string();
  return answer.status == 404
         && (path.starts_with("/nacre/") ? is_own_error : code == code_of_server_error);
}

/// A proxy may answer with the status 200 although the node never got the request.
bool confirms_change(std::string_view path, const std::string& body) {
  json_answer text(body);
  if (path.starts_with("/v3/"))
    return text.root()["code"].number().has_value();
  return body == "true" || (path != "/v1/cs/configs" && text.root().size() > 0);
}

/// Whether a request can be repeated, because it changes nothing.
bool is_read(std::string_view method, std::string_view path, const fields& parameters) {
  return method == "GET" || path == login_path
         || std::ranges::contains(parameters, fields::value_type("preview", "true"));
}

bool is_refusal(const http_answer& x) { return x.status == 401 || x.status == 403; }

/// A sentence that says how to solve this connection problem. Empty if there is no advice.
std::string hint_for(const server& node, std::string_view problem) {
  if (problem.starts_with("certificate verify failed"))
    return ". If it was issued by a private CA, see --ca-file in nacre context add --help";
  // Alerts with which servers refuse the certificate of a client, or the lack of one.
  if (problem.contains(" alert ")
      && (problem.contains("certificate") || problem.contains("unknown ca")
          || problem.contains("handshake failure")))
    return ". It demands a certificate that it trusts, see --cert-file in nacre context add --help";
  return node.doubt.empty() ? "" : "; " + node.doubt;
}

/// Whether it takes all requests. A node that is cut off still serves clients. @throws unreachable
bool is_ready(const server& node) {
  // A machine without power rejects nothing, and must not use up the time of the command.
  constexpr std::chrono::seconds patience{3};
  try {
    progress shown("waiting for " + node.name());
    http_query query{"GET", node.context_path + "/v1/console/health/readiness"};
    auto answer = http_send(node.address, query, {patience, [&] { shown.update(); }});
    return answer.status == 200 && !answer.body.starts_with(phrases::ready_without_writes);
  } catch (const std::runtime_error& failed) {
    throw unreachable(node.name() + " can't be reached: " + failed.what()
                      + hint_for(node, failed.what()));
  }
}

} // namespace

std::string with_force_option(std::string reason) {
  auto hint = reason.find(force_hint);
  if (hint == std::string::npos)
    return reason;
  return reason.substr(0, hint) + ". To publish it anyway, add --force";
}

node_client::node_client(std::vector<server> nodes, std::chrono::milliseconds timeout)
  : nodes_(std::move(nodes)),
    timeout_(timeout),
    name_(join_list(nodes_, ",", [](const server& x) { return x.name(); })) {}

void node_client::choose_node() {
  if (has_chosen_ || !has_several_nodes())
    return;
  std::vector<std::string> problems;
  auto chosen = nodes_.end();
  for (auto x = nodes_.begin(); x != nodes_.end(); ++x)
    try {
      if (is_ready(*x)) {
        chosen = x;
        break;
      }
      chosen = std::min(chosen, x);
      problems.push_back(x->name() + " is not ready");
    } catch (const unreachable& failed) {
      problems.emplace_back(failed.what());
    }
  if (chosen == nodes_.end())
    throw failure(join_list(problems, "; "));
  std::rotate(nodes_.begin(), chosen, nodes_.end());
  has_chosen_ = true;
  name_ = node().name();
  if (!problems.empty())
    std::cerr << "nacre: using " << name_ << ": " << join_list(problems, "; ") << '\n';
}

void node_client::give_up_node() {
  std::rotate(nodes_.begin(), nodes_.begin() + 1, nodes_.end());
  has_chosen_ = false;
}

bool node_client::renew_login(const http_answer& refusal) {
  if (node().user.empty())
    return node().read_credential();
  auto names = [&](const char* phrase) { return refusal.body.contains(phrase); };
  if (!names(phrases::token_expired) && !names(phrases::token_invalid))
    return false;
  node().authorization.clear();
  log_in();
  return true;
}

std::string node_client::get(const std::string& path, const fields& parameters) {
  auto body = send("GET", path, parameters);
  if (json_answer text(body); !text.root())
    throw foreign_answer();
  return body;
}

failure node_client::foreign_answer() const {
  return failure(name_ + " doesn't respond like a nacre node");
}

std::string node_client::send(const std::string& method, const std::string& path,
                              const fields& parameters, const std::string& json) {
  return send_to_any({.method = method, .target = path, .fields = parameters, .json = json});
}

std::string node_client::upload(const std::string& path, const fields& parameters,
                                std::string_view file) {
  auto boundary = hex_md5(file); // so the file doesn't contain it
  auto body = "--" + boundary
              + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"upload\"\r\n\r\n";
  body.append(file).append("\r\n--").append(boundary).append("--\r\n");
  return send_to_any({.method = "POST",
                      .target = path,
                      .fields = parameters,
                      .headers = {{"Content-Type", "multipart/form-data; boundary=" + boundary}},
                      .json = std::move(body)});
}

std::string node_client::send_to_any(const http_query& query) {
  for (auto tries_left = nodes_.size() - 1;; --tries_left)
    try {
      return send_to_node(query);
    } catch (const unreachable&) {
      if (tries_left == 0)
        throw;
    } catch (const server_failure&) {
      give_up_node();
      if (tries_left == 0 || !is_read(query.method, query.target, query.fields))
        throw;
    }
}

std::string node_client::send_to_node(const http_query& query) {
  const auto& method = query.method;
  const auto& path = query.target;
  log_in();
  auto answer = ask(query);
  if (is_refusal(answer) && renew_login(answer))
    answer = ask(query);
  auto code = error_code(answer.body);
  if (answer.status == 200 && code == 0) {
    if (method != "GET" && !confirms_change(path, answer.body))
      throw foreign_answer();
    if (!answer.warning.empty())
      std::cerr << "warning: " << with_visible_characters(answer.warning) << '\n';
    return std::move(answer.body);
  }
  auto reason = reason_in(answer.body);
  if (is_refusal(answer))
    throw not_permitted(
      node().authorization.empty() && is_about_login(reason)
        ? name_
            + " needs a login. Use sudo on its own machine, or see nacre context add "
              "--help"
        : name_ + " refuses this: " + refusal_in(answer.body));
  if (answer.status == 404 && reason == unknown_path)
    throw failure(name_ + " doesn't know this command. It may be older than this binary");
  if (answer.status == 409 && !reason.empty())
    throw state_conflict(reason);
  auto with_status = name_ + " responds with status " + std::to_string(answer.status);
  if (reason.empty())
    reason = with_status;
  if (reports_missing(path, answer))
    throw failure(reason, exit_status::not_found);
  if (answer.status == 404)
    throw failure(with_status + ". Check the address, and the proxy if there is one");
  // A proxy may have passed the request on before it gave up.
  if (method != "GET" && (answer.status == 502 || answer.status == 504))
    reason += "; a write may still take effect";
  if (answer.status >= 500)
    throw server_failure(reason);
  throw failure(with_force_option(std::move(reason)));
}

void node_client::download(const std::string& path, const std::filesystem::path& file) {
  log_in();
  try {
    progress shown("downloading from " + name_);
    http_download(node().address, {"GET", target_of(path), node().authorization}, file,
                  {timeout_, [&] { shown.update(); }});
  } catch (const std::runtime_error& failed) {
    throw failure(name_ + " can't be copied: " + failed.what());
  }
}

void node_client::log_in() {
  choose_node();
  if (node().user.empty() || !node().authorization.empty())
    return;
  auto answer =
    ask({"POST", login_path, {}, {{"username", node().user}, {"password", node().password}}});
  json_answer text(answer.body);
  auto token = text.root()["accessToken"].string();
  if (answer.status != 200 || !token) {
    auto why =
      name_ + " refuses the login of " + in_quotes(node().user) + ": " + refusal_in(answer.body);
    if (is_refusal(answer))
      throw wrong_password(why);
    throw failure(why);
  }
  node().authorization = "Bearer " + std::string(*token);
}

std::string node_client::target_of(const std::string& path) {
  return path.starts_with("/nacre/") ? path : node().context_path + path;
}

http_answer node_client::ask(http_query query) {
  bool changes_nothing = is_read(query.method, query.target, query.fields);
  query.target = target_of(query.target);
  query.authorization = node().authorization;
  auto answer = [&] {
    try {
      progress shown("waiting for " + name_);
      return http_send(node().address, query, {timeout_, [&] { shown.update(); }});
    } catch (const std::runtime_error& failed) {
      std::string problem = failed.what();
      // TLS 1.3 reports a refused certificate only after the request was sent.
      bool may_have_arrived =
        dynamic_cast<const unanswered_request*>(&failed) != nullptr && !problem.contains(" alert ");
      auto hint = hint_for(node(), problem);
      give_up_node();
      if (may_have_arrived && !changes_nothing)
        throw failure(name_ + " did not confirm the request: " + problem
                      + "; a write may still take effect" + hint);
      throw unreachable(name_ + " can't be reached: " + problem + hint);
    }
  }();
  if (!node().doubt.empty())
    std::cerr << "nacre: " << std::exchange(node().doubt, {}) << std::endl;
  return answer;
}

} // namespace nacre::cli
