#include "io/server_list.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

// Of the URL.
constexpr auto refresh_interval = 30s;
constexpr auto retry_interval = 1s;

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    auto end = std::min(text.find('\n'), text.size());
    auto line = trim(text.substr(0, end));
    // An error page is no list.
    if (!line.empty() && !line.starts_with('#') && parse_server_address(line))
      lines.emplace_back(line);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

} // namespace

server_list::server_list(const io_context& io) : io_(io), uses_tls_(io.options.tls) {
  auto& given = io.options.servers;
  auto only = given.size() == 1 ? parse_server_address(given.front()) : std::nullopt;
  if (only && !only->path.empty()) {
    url_ = only;
    uses_tls_ = uses_tls_ || url_->scheme == server_address::scheme::https;
    read_url();
  } else {
    set(given);
  }
}

void server_list::set(const std::vector<std::string>& texts) {
  addresses_.clear();
  known_.clear();
  for (auto& x : texts) {
    auto parsed = parse_server_address(x);
    uses_tls_ = uses_tls_ || (parsed && parsed->scheme == server_address::scheme::https);
    // Invalid addresses stay, so that connecting to them reports the problem.
    auto text = parsed ? parsed->text() : x;
    if (std::count(addresses_.begin(), addresses_.end(), text) > 0)
      continue;
    addresses_.push_back(text);
    if (parsed)
      known_.emplace(text, *parsed);
  }
}

std::optional<stream_target> server_list::http_of(const std::string& address) const {
  auto found = known_.find(address);
  auto x = found == known_.end() ? parse_server_address(address) : std::optional(found->second);
  if (!x)
    return std::nullopt;
  bool is_default = io_.options.tls_by_default && x->scheme != server_address::scheme::http;
  return stream_target{x->host, x->port, uses_tls_ || is_default};
}

std::optional<stream_target> server_list::grpc_of(const std::string& address) const {
  auto x = parse_server_address(address);
  auto port = x ? x->port + io_.options.grpc_port_offset : 0;
  if (port < 1 || port > 65535)
    return std::nullopt;
  bool is_encrypted = (uses_tls_ || io_.options.tls_by_default) && io_.options.tls_grpc;
  return stream_target{x->host, static_cast<std::uint16_t>(port), is_encrypted, true};
}

void server_list::read_url() {
  auto is_https = url_->scheme == server_address::scheme::https;
  request_ = send_http(io_, {{url_->host, url_->port, is_https}, url_->path},
                       [this](const result<http_response>& x) { on_response(x); });
}

void server_list::on_response(const result<http_response>& x) {
  auto found = x && x->status == 200 ? lines_of(x->body) : std::vector<std::string>();
  auto problem = !x                 ? x.error().message
                 : !found.empty()   ? ""
                 : x->status != 200 ? "HTTP status " + std::to_string(x->status)
                                    : "it contains no address";
  if (!found.empty())
    set(found);
  if (!problem.empty() && problem != last_problem_)
    io_.log(log_level::warning,
            "can't read the list of servers at " + url_->text() + url_->path + ": " + problem);
  last_problem_ = problem;
  auto next = std::chrono::steady_clock::now()
              + (addresses_.empty() ? std::chrono::seconds(retry_interval) : refresh_interval);
  next_read_ = io_.loop.at(next, [this] { read_url(); });
}

} // namespace nacre::sdk
