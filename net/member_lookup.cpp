#include "net/member_lookup.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "net/http_client.hpp"
#include "net/own_address.hpp"
#include "net/stateful_set.hpp"
#include "protocol/model/member_list.hpp"

namespace nacre {

namespace {

namespace net = boost::asio;

/// Maximum size of a member list. A longer text must be a mistake.
constexpr std::size_t list_bytes_max = 64 * 1024;

constexpr unsigned first_tries = 5;
/// Number of consecutive failures after which a warning is logged (Nacos
/// `AddressServerMemberLookup`).
constexpr unsigned failures_before_warning = 12;

std::string in_words(const std::vector<std::string>& entries) {
  constexpr std::size_t shown_max = 3;
  auto result = join_first(shown_max, entries, ", ", [](auto& x) { return in_quotes(x); });
  if (entries.size() > shown_max)
    result += " and " + std::to_string(entries.size() - shown_max) + " more";
  return result;
}

/// Returns true if access is denied, because then the file may exist.
bool is_there(const std::filesystem::path& file) {
  std::error_code hidden;
  return std::filesystem::exists(file, hidden) || hidden;
}

member_reading read_file(const std::filesystem::path& file) {
  std::error_code ec;
  if (!std::filesystem::is_regular_file(file, ec))
    return {ec ? ec.message() : "not a regular file", {}}; // opening a pipe would block
  member_reading x;
  x.text.resize(list_bytes_max + 1);
  errno = 0;
  std::ifstream in(file, std::ios::binary);
  in.read(x.text.data(), static_cast<std::streamsize>(x.text.size()));
  if (in.bad() || (in.fail() && !in.eof()))
    return {std::generic_category().message(errno), {}};
  x.text.resize(static_cast<std::size_t>(in.gcount()));
  if (is_utf16(x.text))
    return {"encoded as UTF-16, expected UTF-8", {}};
  return x;
}

/// Returns all valid entries. If there are invalid ones, `x.problem` describes them.
std::vector<std::string> listed_in(member_reading& x, std::uint16_t default_port) {
  if (!x.problem.empty())
    return {};
  if (x.text.size() > list_bytes_max) {
    x.problem = "longer than " + std::to_string(list_bytes_max) + " bytes";
    return {};
  }
  auto list = parse_member_list(x.text, default_port);
  if (!list.unreadable.empty())
    x.problem = "not host[:port]: " + in_words(list.unreadable);
  return std::move(list.addresses);
}

std::string name_of(member_source source, const cluster_options& options) {
  switch (source) {
    case member_source::list:
      return "the list nacos.member.list";
    case member_source::file:
      return "the file " + options.file.string();
    case member_source::kubernetes:
      return "the service " + in_quotes(options.service) + " in Kubernetes";
    case member_source::address_server:
      break;
  }
  return "the address server " + options.address_server_domain + ':'
         + std::to_string(options.address_server_port) + options.address_server_url;
}

/// Nacos' default address server exists only at Alibaba. So an address server is used only if a
/// setting selects it.
bool has_address_server(const cluster_options& options) {
  const cluster_options preset;
  return options.lookup == "address-server"
         || options.address_server_domain != preset.address_server_domain
         || options.address_server_port != preset.address_server_port
         || options.address_server_url != preset.address_server_url;
}

member_reading read_pods(const cluster_options& options) {
  if (!has_stateful_set(options))
    return {"SERVICE_NAME or NACOS_REPLICAS is not set", {}};
  auto names = dns_names(options, own_pod());
  if (names.empty())
    return {"the host name " + in_quotes(own_pod()) + " is not the name of a pod in a StatefulSet",
            {}};
  return {{}, std::move(names)};
}

/// Reads a source that needs no other host.
member_reading read_locally(member_source source, const cluster_options& options) {
  if (source == member_source::list)
    return {{}, options.members};
  return source == member_source::file ? read_file(options.file) : read_pods(options);
}

} // namespace

configured_members read_configured_members(const cluster_options& options,
                                           std::uint16_t default_port) {
  const bool file_exists = is_there(options.file);
  const auto source = choose_source(options, file_exists);
  if (source == member_source::address_server && has_address_server(options))
    return {name_of(source, options), {}, {}, true};
  if (source == member_source::address_server || (source == member_source::file && !file_exists))
    return {};
  auto x = read_locally(source, options);
  auto members = listed_in(x, default_port);
  return {name_of(source, options), std::move(members), std::move(x.problem), false};
}

member_source choose_source(const cluster_options& options, bool file_exists) {
  const bool has_list = !options.members.empty();
  if (options.lookup == "address-server")
    return member_source::address_server;
  if (options.lookup == "kubernetes")
    return member_source::kubernetes;
  if (options.lookup == "file")
    return file_exists || !has_list ? member_source::file : member_source::list;
  if (has_list)
    return member_source::list;
  if (file_exists)
    return member_source::file;
  return has_stateful_set(options) && !has_address_server(options) ? member_source::kubernetes
                                                                   : member_source::address_server;
}

member_lookup::member_lookup(net::io_context& io, const cluster_options& options,
                             std::uint16_t default_port, std::function<void(members)> on_change,
                             member_lookup_times times)
  : io_(io),
    options_(options),
    default_port_(default_port),
    on_change_(std::move(on_change)),
    times_(times),
    timer_(io) {}

member_lookup::members member_lookup::first() {
  source_ = choose_source(options_, is_there(options_.file));
  const auto remedy = "set --members (nacos.member.list) to the host[:port] of each node, or list "
                      "them in the file "
                      + options_.file.string()
                      + ", or set address.server.domain, or SERVICE_NAME and NACOS_REPLICAS in "
                        "Kubernetes";
  if (source_ == member_source::address_server && !has_address_server(options_))
    throw config_error("cluster mode needs a member list: " + remedy);
  auto x = first_reading();
  seen_ = evaluated_ = x;
  members_ = members_of(x);
  if (!x.problem.empty())
    throw config_error("can't read the cluster members from " + source_name() + ": " + x.problem
                       + "; " + remedy);
  return members_;
}

/// A pod is identified by its name. Its address changes with each start, and the name server may
/// still return the old one, which may belong to another pod now.
std::string member_lookup::own(const std::string& server_ip) const {
  if (source_ != member_source::kubernetes)
    return own_member(members_, server_ip, default_port_);
  return dns_name(options_, own_pod()) + ':' + std::to_string(default_port_);
}

member_reading member_lookup::first_reading() const {
  if (source_ != member_source::address_server)
    return read_locally(source_, options_);
  member_reading x;
  for (unsigned i = 1; i <= first_tries; ++i) {
    net::io_context io(1); // `io_` is not running yet
    if (i > 1)
      net::steady_timer(io, times_.first_pause).wait();
    request_list(io, [&x](member_reading answer) { x = std::move(answer); });
    io.run();
    members_of(x);
    if (x.problem.empty())
      break;
    logs::cluster.warn("member-lookup-failed {}: {} (try {} of {})", source_name(), x.problem, i,
                       first_tries);
  }
  return x;
}

void member_lookup::start() {
  if (source_ == member_source::file)
    watch_file();
  if (source_ == member_source::address_server)
    ask_server_later();
}

/// Reads the file periodically, because that finds every change. Modification times and inotify
/// miss some, for example if a symbolic link leads to another file.
void member_lookup::watch_file() {
  timer_.expires_after(times_.file_interval);
  timer_.async_wait([weak = weak_from_this()](boost::system::error_code cancelled) {
    auto self = weak.lock();
    if (cancelled || !self)
      return;
    self->on_file(read_file(self->options_.file));
    self->watch_file();
  });
}

/// A file that is still being written may look like a valid list without some of the members. So a
/// change is ignored until two reads return the same text.
void member_lookup::on_file(member_reading seen) {
  const bool is_settled = seen == seen_;
  seen_ = std::move(seen);
  if (!is_settled || seen_ == evaluated_)
    return;
  evaluated_ = seen_;
  auto x = evaluated_;
  auto list = members_of(x);
  if (x.problem.empty())
    take_over(std::move(list));
  else
    logs::cluster.warn("member-lookup-failed {}: {}; still using the {} members known before",
                       source_name(), x.problem, members_.size());
}

void member_lookup::ask_server_later() {
  timer_.expires_after(times_.server_interval);
  timer_.async_wait([weak = weak_from_this()](boost::system::error_code cancelled) {
    if (auto self = weak.lock(); self && !cancelled)
      self->ask_server();
  });
}

void member_lookup::request_list(net::io_context& io,
                                 std::function<void(member_reading)> done) const {
  http_start(
    io, {options_.address_server_domain, options_.address_server_port},
    {.method = "GET", .target = options_.address_server_url, .text_bytes_max = list_bytes_max},
    times_.server_timeout, [done](const std::string& problem, http_answer answer) {
      bool failed = problem.empty() && answer.status != 200;
      done({failed ? "status " + std::to_string(answer.status) : problem, std::move(answer.body)});
    });
}

void member_lookup::ask_server() {
  request_list(io_, [weak = weak_from_this()](member_reading answer) {
    auto self = weak.lock();
    if (!self)
      return;
    self->on_server(std::move(answer));
    self->ask_server_later();
  });
}

void member_lookup::on_server(member_reading x) {
  auto list = members_of(x);
  if (!x.problem.empty()) {
    if (++failures_ == failures_before_warning)
      logs::cluster.warn(
        "member-lookup-failed {}: {}, {} times in a row; still using the {} members known before",
        source_name(), x.problem, failures_, members_.size());
    return;
  }
  if (failures_ >= failures_before_warning)
    logs::cluster.info("member-lookup-recovered {}, after {} failures", source_name(), failures_);
  failures_ = 0;
  take_over(std::move(list));
}

member_lookup::members member_lookup::members_of(member_reading& x) const {
  auto list = listed_in(x, default_port_);
  if (x.problem.empty() && list.empty())
    x.problem = "no members in it";
  return list;
}

void member_lookup::take_over(members list) {
  if (list == members_)
    return;
  logs::cluster.info("members-changed {}: {} members, {} before", source_name(), list.size(),
                     members_.size());
  members_ = std::move(list);
  on_change_(members_);
}

std::string member_lookup::source_name() const { return name_of(source_, options_); }

} // namespace nacre
