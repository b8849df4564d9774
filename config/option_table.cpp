#include "config/option_table.hpp"

#include "config/host_name.hpp"
#include "config/istio_lists.hpp"
#include "config/key_names.hpp"
#include "config/network_list.hpp"
#include "config/parse_boolean.hpp"
#include "config/service_url.hpp"
#include "config/visible_text.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <limits>
#include <optional>
#include <type_traits>
#include <utility>

namespace nacre {

namespace {

constexpr std::int64_t year_ms = 365LL * 24 * 60 * 60 * 1000;
constexpr std::int64_t hour_ms = 60 * 60 * 1000;
constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view digits = "0123456789";
constexpr std::size_t text_bytes_max = 16 * 1024;

/// Accesses a field of `options` by its path: `at(&options::http, &http_options::port)`.
template <class... Members>
auto at(Members... members) {
  return [=](auto& values) -> auto& { return (values.*....*members); };
}

std::string lower_case(std::string_view text) {
  std::string result(text);
  for (char& c : result)
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return result;
}

bool consists_of(std::string_view text, std::initializer_list<std::string_view> allowed) {
  return std::ranges::all_of(text, [&](char c) {
    return std::ranges::any_of(allowed, [c](std::string_view set) { return set.contains(c); });
  });
}

/// Reads a whole number. One that is too long becomes the highest or lowest possible one.
std::optional<std::int64_t> whole_number(std::string_view text) {
  std::int64_t number = 0;
  auto end = text.data() + text.size();
  bool has_plus = text.size() > 1 && text[0] == '+' && text[1] != '-';
  auto [stop, error] = std::from_chars(text.data() + has_plus, end, number);
  if (error == std::errc::invalid_argument || stop != end)
    return std::nullopt;
  using limits = std::numeric_limits<std::int64_t>;
  return error == std::errc() ? number : text[0] == '-' ? limits::min() : limits::max();
}

/// Reads a number of bytes with an optional unit, such as `512KB`, like Spring (`DataSize`).
std::optional<std::int64_t> data_size(std::string_view text) {
  constexpr std::pair<std::string_view, std::int64_t> units[] = {
    {"KB", 1LL << 10}, {"MB", 1LL << 20}, {"GB", 1LL << 30}, {"TB", 1LL << 40}, {"B", 1}};
  auto unit =
    std::ranges::find_if(units, [text](const auto& x) { return text.ends_with(x.first); });
  if (unit == std::end(units))
    return whole_number(text);
  auto number = whole_number(text.substr(0, text.size() - unit->first.size()));
  auto max = std::numeric_limits<std::int64_t>::max() / unit->second;
  return number ? std::optional(std::clamp(*number, -max, max) * unit->second) : std::nullopt;
}

/// A quantity from `min` to `max`, which `read` reads. The field may be a number or milliseconds.
template <class Field>
option_row number(option_row row, Field field, std::int64_t min, std::int64_t max,
                  std::optional<std::int64_t> (*read)(std::string_view) = whole_number) {
  using type = std::remove_cvref_t<decltype(field(std::declval<options&>()))>;
  constexpr bool is_time = std::is_same_v<type, milliseconds>;
  row.wanted = std::string(is_time ? "milliseconds" : "a whole number") + " from "
               + std::to_string(min) + " to " + std::to_string(max);
  row.set = [=](options& values, std::string_view text) {
    auto given = read(text);
    if (!given || *given < min || *given > max)
      return false;
    field(values) = static_cast<type>(*given);
    return true;
  };
  row.nearest = [=](std::string_view text) {
    auto given = read(text);
    return given ? std::to_string(std::clamp(*given, min, max)) : "";
  };
  row.get = [=](const options& values) {
    if constexpr (is_time)
      return std::to_string(field(values).count());
    else
      return std::to_string(field(values));
  };
  return row;
}

/// A number without a nearest valid one, because it names something: another port than the one that
/// was asked for would be wrong.
template <class Field>
option_row exact_number(option_row row, Field field, std::int64_t min, std::int64_t max) {
  row = number(std::move(row), field, min, max);
  row.nearest = nullptr;
  return row;
}

template <class Field>
option_row boolean(option_row row, Field field) {
  row.wanted = "true or false";
  row.set = [=](options& values, std::string_view text) {
    auto given = parse_boolean(text);
    if (given)
      field(values) = *given;
    return given.has_value();
  };
  row.get = [=](const options& values) { return field(values) ? "true" : "false"; };
  return row;
}

/// Empty: not set.
template <class Field>
option_row optional_boolean(option_row row, Field field) {
  row.wanted = "true or false";
  row.set = [=](options& values, std::string_view text) {
    auto given = parse_boolean(text);
    if (given || text.empty())
      field(values) = given;
    return given.has_value() || text.empty();
  };
  row.get = [=](const options& values) -> std::string {
    auto& value = field(values);
    return !value ? "" : *value ? "true" : "false";
  };
  return row;
}

std::string unchanged(std::string_view text) { return std::string(text); }

/// Removes what can't belong to a text in Base64: white space, as tools print it in lines, and the
/// quotes that Docker keeps.
std::string without_decoration(std::string_view text) {
  auto result = with_plain_spaces(without_quotes(text));
  std::erase(result, ' ');
  return result;
}

/// `clean` prepares the text for `check`, which returns the text to store, or nothing if it is
/// invalid.
template <class Field, class Check>
option_row text(option_row row, Field field, std::string wanted, Check check,
                std::string (*clean)(std::string_view) = unchanged) {
  row.wanted = std::move(wanted);
  row.set = [=](options& values, std::string_view given) {
    auto text = clean(given);
    auto is_control = [](unsigned char c) { return c < 0x20 || c == 0x7F; };
    if (text.size() > text_bytes_max || std::ranges::any_of(text, is_control))
      return false;
    std::optional<std::string> kept = check(text);
    if (kept)
      field(values) = *std::move(kept);
    return kept.has_value();
  };
  row.get = [=](const options& values) -> std::string {
    if constexpr (std::is_convertible_v<decltype(field(values)), std::string_view>)
      return field(values);
    else
      return field(values).string();
  };
  return row;
}

/// A text in which white space only separates entries. It may contain line breaks.
template <class Field, class Check>
option_row list(option_row row, Field field, std::string wanted, Check check) {
  return text(std::move(row), field, std::move(wanted), check, with_plain_spaces);
}

/// A check for `text` that accepts texts with this property.
template <class Predicate>
auto if_true(Predicate predicate) {
  return [=](std::string_view text) {
    return predicate(text) ? std::optional<std::string>(text) : std::nullopt;
  };
}

const auto any_text = if_true([](std::string_view) { return true; });
const auto not_empty = if_true([](std::string_view text) { return !text.empty(); });

/// Whether HTTP and gRPC headers may contain the text.
bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= 0x20 && c < 0x7F; });
}

/// Spring accepts a path with `file:` before it.
std::optional<std::string> check_file(std::string_view path) {
  path = without_quotes(path);
  if (path.starts_with("file:"))
    path.remove_prefix(5);
  return std::string(path);
}

/// `localhost` is the only name that needs no DNS.
std::optional<std::string> check_listen_address(std::string_view text) {
  if (lower_case(text) == "localhost")
    return "127.0.0.1";
  bool right = text.size() <= 64 && consists_of(text, {digits, "abcdefABCDEF.:"});
  return right ? std::optional<std::string>(text) : std::nullopt;
}

/// Nacos ignores unknown types, so they count as not set. `load_options` logs a warning.
std::optional<std::string> known_lookup(std::string_view type) {
  auto word = lower_case(type);
  return word == "file" || word == "address-server" || word == "kubernetes" ? word : "";
}

/// Ignores a slash at the end, as Spring does.
std::optional<std::string> check_context_path(std::string_view path) {
  if (path.ends_with('/'))
    path.remove_suffix(1);
  if (path.empty())
    return "";
  bool right = path.starts_with('/') && !path.ends_with('/') && !path.contains("//")
               && consists_of(path, {letters, digits, "/-._~"});
  return right ? std::optional<std::string>(path) : std::nullopt;
}

/// A check for `text` that accepts these words, in upper or lower case.
auto one_of(std::vector<std::string> words) {
  return [words = std::move(words)](std::string_view text) -> std::optional<std::string> {
    for (const auto& word : words)
      if (lower_case(word) == lower_case(text))
        return word;
    return std::nullopt;
  };
}

/// Removes the text before the next separator from `text`, and the separator. Returns this text.
std::string_view take_until(std::string_view& text, char separator) {
  auto part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return part;
}

/// A level, then exceptions for subjects: `info,store=debug`.
std::optional<std::string> check_log_levels(std::string_view list) {
  auto level = one_of({"trace", "debug", "info", "warn", "error"});
  auto subject = one_of({std::begin(log_subjects), std::end(log_subjects)});
  auto result = level(take_until(list, ','));
  while (result && !list.empty()) {
    auto exception = take_until(list, ',');
    auto name = subject(take_until(exception, '='));
    auto lowest = level(exception);
    if (!name || !lowest)
      return std::nullopt;
    result->append(",").append(*name).append("=").append(*lowest);
  }
  return result;
}

/// The container image of Nacos separates members by spaces, its property by commas.
std::optional<std::string> check_member_list(std::string_view list) {
  if (!consists_of(list, {letters, digits, ".:-_[]%?=&, "}))
    return std::nullopt;
  std::string result;
  for (char c : list) {
    bool separates = c == ' ' || c == ',';
    if (!separates)
      result += c;
    else if (!result.empty() && result.back() != ',')
      result += ',';
  }
  if (result.ends_with(','))
    result.pop_back();
  return result;
}

/// An origin as browsers write it, or nothing if `text` is none.
std::optional<std::string> browser_origin(std::string_view text) {
  auto origin = lower_case(text);
  auto scheme = origin.find("://");
  if (scheme == origin.npos || scheme == 0 || scheme + 3 == origin.size()
      || !consists_of(std::string_view(origin).substr(scheme + 3), {letters, digits, ".:-_[]"}))
    return std::nullopt;
  for (std::string_view usual : {"http:80", "https:443"}) {
    auto port = usual.substr(usual.find(':'));
    if (origin.substr(0, scheme) == usual.substr(0, usual.find(':')) && origin.ends_with(port))
      origin.resize(origin.size() - port.size());
  }
  return origin;
}

std::optional<std::string> check_origins(std::string_view list) {
  std::string result;
  while (!list.empty()) {
    auto one = list.substr(0, list.find_first_of(", "));
    list.remove_prefix(std::min(list.size(), one.size() + 1));
    if (one.empty())
      continue;
    auto origin = browser_origin(one);
    if (!origin)
      return std::nullopt;
    result.append(result.empty() ? "" : ",").append(*origin);
  }
  return result;
}

option_row mode_as_boolean() {
  option_row row{.keys = {"nacos.standalone"},
                 .help = "Nacos' name for the mode. nacre.mode takes precedence.",
                 .wanted = "true or false"};
  row.set = [](options& values, std::string_view text) {
    auto standalone = parse_boolean(text);
    if (standalone)
      values.mode = *standalone ? node_mode::standalone : node_mode::cluster;
    return standalone.has_value();
  };
  row.get = [](const options& x) { return x.mode == node_mode::standalone ? "true" : "false"; };
  return row;
}

option_row mode_by_name() {
  option_row row{.keys = {"nacre.mode"},
                 .variables = {"MODE"},
                 .flag = "--mode",
                 .help = "Run alone or as part of a cluster. If not set, a member list that names "
                         "other nodes means cluster.",
                 .wanted = "standalone or cluster"};
  row.set = [](options& values, std::string_view text) {
    auto word = lower_case(text);
    if (word == "standalone" || word == "cluster")
      values.mode = word == "standalone" ? node_mode::standalone : node_mode::cluster;
    return word == "standalone" || word == "cluster";
  };
  row.get = [](const options& x) {
    return x.mode == node_mode::standalone ? "standalone" : "cluster";
  };
  return row;
}

std::vector<option_row> node_rows() {
  return {
    mode_as_boolean(),
    mode_by_name(),
    text({.keys = {"nacre.data-dir"},
          .flag = "--data-dir",
          .help = "Folder for the node's files. It is created at startup."},
         at(&options::data_dir), "the path of a folder", not_empty),
    boolean({.keys = {"nacre.data-may-be-lost"},
             .help = "Lets a node start although its data folder ends with its container or pod, "
                     "as in a test."},
            at(&options::data_may_be_lost)),
    text({.keys = {"nacre.container-layer"},
          .help = "A folder that is lost with the container. The node exits if its data folder is "
                  "on the same mount. The image sets it to /home."},
         at(&options::container_layer), "the path of a folder", any_text),
    list({.keys = {"nacre.import.initial"},
          .help = "Files and folders that a new cluster imports before it serves configurations. "
                  "Later ones win. Each path can be followed by -n, -g and --folders-are-groups, "
                  "as in nacre import."},
         at(&options::initial_import), "paths, separated by commas", any_text),
    text({.keys = {"nacos.server.ip", "nacos.inetutils.ip-address"},
          .variables = {"NACOS_SERVER_IP"},
          .flag = "--server-ip",
          .help = "Address of this node for clients and other nodes. If not set, the first IPv4 "
                  "address of an interface that is up and not loopback, or without IPv4, the first "
                  "IPv6 address."},
         at(&options::server_ip), "an IP address or a host name", if_true([](std::string_view x) {
           return x.size() <= 253 && consists_of(x, {letters, digits, ".:-_[]%"});
         })),
    number(
      {.keys = {"nacre.actor-threads"},
       .flag = "--actor-threads",
       .help =
         "Worker threads for actors. 0: half of the cores that the process may use, from 1 to 8."},
      at(&options::actor_threads), 0, 1'024),
    exact_number({.keys = {"nacos.core.snowflake.worker-id"},
                  .help =
                    "Number of this node in snowflake ids of instances. Each node needs its own. "
                    "-1: derived from the member list and the node's address."},
                 at(&options::snowflake_worker), -1, 1'023),
  };
}

std::vector<option_row> address_rows() {
  constexpr auto http = &options::http;
  return {
    text({.keys = {"nacre.http.address", "server.address"},
          .help = "Address that all ports except DNS listen on. If not set, all IPv4 and IPv6 "
                  "addresses of the machine."},
         at(http, &http_options::address), "an IP address", check_listen_address),
    text({.keys = {"nacos.remote.grpc.listen.ip"},
          .help = "Address that the gRPC ports listen on, if it differs from that of all ports."},
         at(http, &http_options::grpc_address), "an IP address", check_listen_address),
    exact_number(
      {.keys = {"server.port", "nacos.server.main.port", "nacos.server.port"},
       .variables = {"NACOS_APPLICATION_PORT"},
       .flag = "--port",
       .help = "Main port. gRPC clients use this port + 1000, and other nodes this port + 1001."},
      at(http, &http_options::port), 1, 64'534),
    text({.keys = {"server.servlet.contextPath", "nacos.server.contextPath", "server.contextPath"},
          .help = "Path before every API path. Empty or /: none.",
          .empty_counts = true},
         at(http, &http_options::context_path), "a path that starts with /, such as /nacos",
         check_context_path),
    exact_number({.keys = {"nacos.console.port"},
                  .help =
                    "Second HTTP port with the web console, its API, and health checks such "
                    "as /v3/console/health/readiness. 0: none. If the port is taken, the node "
                    "starts without it."},
                 at(http, &http_options::console_port), 0, 65'535),
    text({.keys = {"nacos.console.contextPath"},
          .help = "Path before every path of the console port, which also has all of them below "
                  "/nacos. Empty or /: none.",
          .empty_counts = true},
         at(http, &http_options::console_context_path), "a path that starts with /, such as /nacos",
         check_context_path),
  };
}

std::vector<option_row> http_rows() {
  constexpr auto http = &options::http;
  return {
    number({.keys = {"nacre.http.io-threads"},
            .flag = "--io-threads",
            .help = "Threads that read and write sockets. 0: one per core that the process may "
                    "use, at most 16."},
           at(http, &http_options::io_threads), 0, 1'024),
    number({.keys = {"nacre.http.connections-max"},
            .help = "Open HTTP connections. At the limit, idle connections are closed for new "
                    "ones. The limit is lower if the process may not open enough files."},
           at(http, &http_options::connections_max), 1, 1'000'000),
    number({.keys = {"nacre.http.connections-per-address-max"},
            .help = "Open HTTP connections per client address. Further ones get a 503. Raise this "
                    "if many clients share a proxy."},
           at(http, &http_options::connections_per_address_max), 1, 1'000'000),
    number({.keys = {"nacre.http.header-bytes-max", "server.max-http-request-header-size",
                     "server.max-http-header-size"},
            .help = "Bytes of a request line with its headers. Longer ones get a 431."},
           at(http, &http_options::header_bytes_max), 256, 1'024 * 1'024, data_size),
    number({.keys = {"nacre.http.body-bytes-max"},
            .help = "Bytes of the body of an HTTP request. Longer ones get a 413."},
           at(http, &http_options::body_bytes_max), 1, 1'024 * 1'024 * 1'024),
    number({.keys = {"nacre.http.read-timeout-ms"},
            .help = "Time for an HTTP request to arrive. It starts with the end of the previous "
                    "response, so idle connections close after it, too."},
           at(http, &http_options::read_timeout), 1, year_ms),
    number({.keys = {"nacre.http.write-timeout-ms"},
            .help =
              "Time for a client to receive an HTTP response. After it, the connection is closed."},
           at(http, &http_options::write_timeout), 1, year_ms),
    boolean({.keys = {"nacre.compression.enabled"},
             .help = "Compress lists of instances and configurations of 16 KiB or more, for HTTP "
                     "and gRPC clients that accept gzip."},
            at(http, &http_options::compression)),
    list({.keys = {"nacre.http.allowed-origins"},
          .help = "Origins whose web pages may use the HTTP API. Browsers can't change anything "
                  "for other pages."},
         at(http, &http_options::allowed_origins),
         "origins such as https://console.example.org, separated by commas", check_origins),
  };
}

/// Keeps the versions of TLS that nacre speaks. Spring also accepts older ones.
std::optional<std::string> check_tls_versions(std::string_view list) {
  const auto is_known = one_of({"TLSv1.2", "TLSv1.3"});
  const auto is_old = one_of({"SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1"});
  std::string kept;
  for (auto rest = list; !rest.empty();) {
    auto name = rest.substr(0, rest.find_first_of(", "));
    rest.remove_prefix(std::min(rest.size(), name.size() + 1));
    if (auto known = is_known(name))
      kept += (kept.empty() ? "" : ",") + *known;
    else if (!name.empty() && !is_old(name))
      return std::nullopt;
  }
  return kept.empty() && !list.empty() ? std::nullopt : std::optional(kept);
}

std::vector<option_row> https_rows() {
  auto in_tls = [](auto field) { return at(&options::http, &http_options::tls, field); };
  std::string pem = "the path of a PEM file", pkcs12 = "the path of a PKCS#12 file";
  return {
    optional_boolean({.keys = {"server.ssl.enabled"},
                      .help = "Use TLS on the main port. If not set, TLS is used if any of the "
                              "other server.ssl options is set."},
                     in_tls(&https_options::enabled)),
    boolean(
      {.keys = {"nacre.http.tls-compatibility"}, .help = "Accept connections without TLS as well."},
      at(&options::http, &http_options::tls_compatibility)),
    text({.keys = {"server.ssl.certificate"},
          .help = "Certificate of the main port, followed by its chain."},
         in_tls(&https_options::certificate_file), pem, check_file),
    text({.keys = {"server.ssl.certificate-private-key"},
          .help = "Private key of the main port.",
          .secret = true}, // some people paste the key itself
         in_tls(&https_options::key_file), pem, check_file),
    text({.keys = {"server.ssl.trust-certificate"},
          .help = "Certificates that clients are checked against."},
         in_tls(&https_options::trust_file), pem, check_file),
    text({.keys = {"server.ssl.key-store"},
          .help = "Private key and certificate of the main port, instead of PEM files."},
         in_tls(&https_options::key_store), pkcs12, check_file),
    text({.keys = {"server.ssl.key-store-password"},
          .help = "Password of the key store.",
          .secret = true},
         in_tls(&https_options::key_store_password), "a password", any_text),
    text({.keys = {"server.ssl.key-store-type"},
          .help = "Format of the key store. JKS has to be converted first."},
         in_tls(&https_options::key_store_type), "PKCS12 or JKS", one_of({"PKCS12", "JKS"})),
    text({.keys = {"server.ssl.key-alias"},
          .help = "Name of the key in the key store. If not set, the first one."},
         in_tls(&https_options::key_alias), "a name", any_text),
    text({.keys = {"server.ssl.key-password"},
          .help = "Password of the private key, if it differs from that of the key store.",
          .secret = true},
         in_tls(&https_options::key_password), "a password", any_text),
    text({.keys = {"server.ssl.trust-store"},
          .help = "Certificates that clients are checked against, instead of a PEM file."},
         in_tls(&https_options::trust_store), pkcs12, check_file),
    text({.keys = {"server.ssl.trust-store-password"},
          .help = "Password of the trust store.",
          .secret = true},
         in_tls(&https_options::trust_store_password), "a password", any_text),
    text({.keys = {"server.ssl.trust-store-type"},
          .help = "Format of the trust store. JKS has to be converted first."},
         in_tls(&https_options::trust_store_type), "PKCS12 or JKS", one_of({"PKCS12", "JKS"})),
    text({.keys = {"server.ssl.client-auth"},
          .help = "Whether clients may (want) or must (need) have a certificate."},
         in_tls(&https_options::client_auth), "none, want or need",
         one_of({"none", "want", "need"})),
    text({.keys = {"server.ssl.protocol"}, .help = "Lowest version of TLS. TLS means TLSv1.2."},
         in_tls(&https_options::protocol), "TLS, TLSv1.2 or TLSv1.3",
         one_of({"TLS", "TLSv1.2", "TLSv1.3"})),
    text({.keys = {"server.ssl.enabled-protocols"},
          .help = "Versions of TLS, instead of server.ssl.protocol. Older ones are ignored."},
         in_tls(&https_options::enabled_protocols), "TLSv1.2, TLSv1.3 or both", check_tls_versions),
    text({.keys = {"server.ssl.ciphers"},
          .help = "Cipher suites, with the names of Java or OpenSSL. If not set, OpenSSL's default "
                  "ones."},
         in_tls(&https_options::ciphers), "names, separated by commas", any_text),
    text({.keys = {"server.ssl.bundle"},
          .help = "Not available: nacre doesn't read the files of spring.ssl.bundle. Set "
                  "server.ssl.certificate or server.ssl.key-store."},
         in_tls(&https_options::bundle), "a name", any_text),
  };
}

std::vector<option_row> liveness_and_push_rows() {
  constexpr auto push = &options::push;
  constexpr auto liveness = &options::liveness;
  return {
    boolean({.keys = {"nacos.naming.expireInstance"},
             .help = "Remove instances whose heartbeats stopped. If false, they stay in the list "
                     "as unhealthy."},
            at(liveness, &liveness_options::expire_instance)),
    number({.keys = {"nacre.liveness.subscriber-timeout-ms"},
            .help = "Time without a query until a UDP subscriber is removed."},
           at(liveness, &liveness_options::subscriber_timeout), 1, year_ms),
    number({.keys = {"nacos.naming.push.pushTaskDelay"},
            .help =
              "Time in which changes of a service are merged. The first change is pushed "
              "immediately, all others within this time as one push. A new subscriber gets "
              "its first push after this time. A list that has lost its last usable instance also "
              "waits this long."},
           at(push, &push_options::merge_window), 0, year_ms),
    number({.keys = {"nacre.push.warm-up-ms"},
            .help = "How long a restarted node waits for ephemeral instances to register again, "
                    "before SDKs get the empty lists of their services."},
           at(push, &push_options::warm_up), 0, 600'000),
    number({.keys = {"nacre.push.udp-pending-max"},
            .help = "Datagrams that wait for an acknowledgement. Beyond this, the oldest ones "
                    "count as failed."},
           at(push, &push_options::udp_pending_max), 1, 100'000'000),
    boolean({.keys = {"nacre.push.udp-caller-only"},
             .help = "Push only to the address that sent the query. clientIP is ignored then."},
            at(push, &push_options::udp_caller_only)),
  };
}

std::vector<option_row> connection_rows() {
  constexpr auto x = &options::connections;
  return {
    number({.keys = {"nacre.grpc.connections-max"},
            .help = "gRPC connections of clients. Further ones are refused. The limit is lower if "
                    "the process may not open enough files."},
           at(x, &connection_options::connections_max), 1, 10'000'000),
    number({.keys = {"nacre.grpc.connections-per-ip-max"},
            .help = "gRPC connections per client address. Further ones are refused."},
           at(x, &connection_options::connections_per_ip_max), 1, 10'000'000),
    number({.keys = {"nacre.grpc.detect-after-ms"},
            .help = "Silence after which a gRPC client is asked for a response."},
           at(x, &connection_options::detect_after), 1, year_ms),
    number({.keys = {"nacre.grpc.detect-timeout-ms"},
            .help = "Time for a silent client to respond. After it, its gRPC connection is closed "
                    "and its instances are removed."},
           at(x, &connection_options::detect_timeout), 1, year_ms),
    number({.keys = {"nacos.naming.push.pushTaskTimeout"},
            .help = "Time for a client to acknowledge a push over gRPC."},
           at(x, &connection_options::push_ack_timeout), 1, year_ms),
    number(
      {.keys = {"nacos.naming.push.pushTaskRetryDelay"},
       .help = "Delay before a failed push over gRPC is repeated. It doubles with each retry."},
      at(x, &connection_options::push_retry_delay), 1, year_ms),
    number({.keys = {"nacos.remote.server.grpc.sdk.max-inbound-message-size",
                     "nacos.remote.server.grpc.maxinbound.message.size"},
            .help = "Bytes of a gRPC message from a client. Longer ones are refused."},
           at(x, &connection_options::message_bytes_max), 1'024, 1'024 * 1'024 * 1'024),
    number({.keys = {"nacos.remote.server.grpc.sdk.keep-alive-time"},
            .help = "Silence after which a gRPC connection gets an HTTP/2 ping."},
           at(x, &connection_options::keepalive_time), 1'000, INT32_MAX),
    number({.keys = {"nacos.remote.server.grpc.sdk.keep-alive-timeout"},
            .help = "Time to answer an HTTP/2 ping. After it, the gRPC connection is closed."},
           at(x, &connection_options::keepalive_timeout), 100, INT32_MAX),
    boolean({.keys = {"nacre.grpc.rebalance"},
             .help = "Spread gRPC clients evenly over the nodes after one was added or restarted."},
            at(x, &connection_options::rebalance)),
    number({.keys = {"nacre.drain.notice-ms"},
            .help = "Time for load balancers to notice that a drained node is not ready. Set it to "
                    "more than the failed probes that they wait for."},
           at(x, &connection_options::drain_notice), 0, hour_ms),
  };
}

/// The TLS options of one gRPC port. Both ports use the same names for keys and fields.
template <class Options>
std::vector<option_row> tls_rows(Options options::* x, const std::string& prefix,
                                 const std::string& port, const std::string& callers) {
  std::string wanted = "the path of a PEM file";
  return {
    boolean({.keys = {prefix + "enableTls"}, .help = "Use TLS on the " + port + "."},
            at(x, &Options::tls_enabled)),
    boolean({.keys = {prefix + "compatibility"}, .help = "Accept connections without TLS as well."},
            at(x, &Options::tls_compatibility)),
    boolean(
      {.keys = {prefix + "mutualAuthEnable"}, .help = "Require certificates from " + callers + "."},
      at(x, &Options::tls_client_auth)),
    text({.keys = {prefix + "certChainFile"},
          .help = "Certificate of the " + port + ", followed by its chain."},
         at(x, &Options::tls_certificate_file), wanted, check_file),
    text({.keys = {prefix + "certPrivateKey"},
          .help = "Private key of the " + port + ".",
          .secret = true}, // some people paste the key itself
         at(x, &Options::tls_key_file), wanted, check_file),
    text({.keys = {prefix + "certPrivateKeyPassword"},
          .help = "Password of the private key, if it is encrypted.",
          .secret = true},
         at(x, &Options::tls_key_password), "a password", any_text),
    text({.keys = {prefix + "trustCollectionCertFile"},
          .help = "Certificates that " + callers + " are checked against."},
         at(x, &Options::tls_trust_file), wanted, check_file),
    boolean(
      {.keys = {prefix + "trustAll"},
       .help = "Accept any certificate if there is no " + prefix + "trustCollectionCertFile."},
      at(x, &Options::tls_trust_all)),
  };
}

std::vector<option_row> client_tls_rows() {
  return tls_rows(&options::connections, "nacos.remote.server.rpc.tls.", "gRPC port for clients",
                  "clients");
}

std::vector<option_row> cluster_tls_rows() {
  return tls_rows(&options::cluster, "nacos.remote.peer.rpc.tls.", "gRPC port for other nodes",
                  "other nodes");
}

/// Ids of namespaces as Nacos allows them, or `*` alone.
std::optional<std::string> check_namespaces(std::string_view list) {
  if (list == "*")
    return "*";
  return consists_of(list, {letters, digits, "-_, "}) ? check_member_list(list) : std::nullopt;
}

/// Leaves room for the names below it. People write domains with a dot at either end, too.
std::optional<std::string> check_suffix(std::string_view text) {
  constexpr std::size_t chars_max = 128;
  text.remove_prefix(text.starts_with('.') ? 1 : 0);
  text.remove_suffix(text.ends_with('.') ? 1 : 0);
  bool right = text.size() <= chars_max && is_host_name(text);
  return right ? std::optional<std::string>(text) : std::nullopt;
}

std::vector<option_row> discovery_rows() {
  constexpr auto x = &options::discovery;
  return {
    list({.keys = {"nacre.discovery.namespaces"},
          .help = "Namespaces that DNS and xDS show, without a login. If not set, all, but none if "
                  "nacos.core.auth.enabled is true."},
         at(x, &discovery_options::namespaces), "ids of namespaces, separated by commas, or *",
         check_namespaces),
    list({.keys = {"nacre.discovery.allowed-networks"},
          .help = "Networks whose clients may use DNS and xDS."},
         at(x, &discovery_options::allowed_networks), "networks such as 10.0.0.0/8, fd00::/8",
         if_true([](std::string_view all) { return !all.empty() && network_list::parse(all); })),
    text({.keys = {"nacos.naming.dns.namespace"},
          .help = "Namespace of names that contain none, in DNS and xDS."},
         at(x, &discovery_options::default_namespace), "the id of a namespace", not_empty),
    text({.keys = {"nacos.naming.dns.default-group"},
          .help = "Group of names that contain none, in DNS and xDS."},
         at(x, &discovery_options::default_group), "the name of a group", not_empty),
  };
}

std::vector<option_row> dns_rows() {
  constexpr auto x = &options::dns;
  return {
    boolean({.keys = {"nacos.naming.dns.enabled"}, .help = "Answer DNS queries for services."},
            at(x, &dns_options::enabled)),
    exact_number({.keys = {"nacos.naming.dns.port"},
                  .help = "Port for DNS over UDP and TCP. If it is taken, the node starts without "
                          "DNS."},
                 at(x, &dns_options::port), 1, 65'535),
    text({.keys = {"nacos.naming.dns.bind-address"},
          .help = "Address that DNS listens on. Use 0.0.0.0 for all IPv4 addresses, or :: for "
                  "IPv6 too."},
         at(x, &dns_options::address), "an IP address",
         [](std::string_view given) {
           auto address = check_listen_address(given);
           return address && parse_ip_address(*address) ? address : std::nullopt;
         }),
    text({.keys = {"nacos.naming.dns.domain-suffix"}, .help = "Domain of all names in DNS."},
         at(x, &dns_options::suffix), "a domain name such as services.example.org", check_suffix,
         lower_case),
    number({.keys = {"nacos.naming.dns.ttl"},
            .help = "Seconds for which resolvers may cache the instances of a service."},
           at(x, &dns_options::ttl_seconds), 0, 86'400),
    number({.keys = {"nacre.dns.connections-max"},
            .help = "Open DNS connections over TCP. One address may use half of them. The limit is "
                    "lower if the process may not open enough files."},
           at(x, &dns_options::connections_max), 1, 1'000'000),
  };
}

std::vector<option_row> xds_rows() {
  constexpr auto x = &options::xds;
  return {
    boolean({.keys = {"nacos.istio.mcp.server.enabled"},
             .help = "Serve xDS for Envoy, gRPC clients and Istio."},
            at(x, &xds_options::enabled)),
    exact_number({.keys = {"nacos.istio.mcp.server.port"},
                  .help = "Port for xDS. If it is taken, the node starts without xDS."},
                 at(x, &xds_options::port), 1, 65'535),
    text({.keys = {"nacos.istio.domain.suffix"}, .help = "Domain of all names in xDS."},
         at(x, &xds_options::suffix), "a domain name such as services.example.org", check_suffix),
    number({.keys = {"nacre.xds.streams-max"},
            .help = "Open xDS streams. Further ones are refused. The limit is lower if the process "
                    "may not open enough files."},
           at(x, &xds_options::streams_max), 1, 1'000'000),
    number({.keys = {"nacre.xds.names-max"},
            .help = "Names that one xDS stream may request, of all types together."},
           at(x, &xds_options::names_max), 1, 1'000'000),
    list({.keys = {"nacre.istio.http-ports"},
          .help =
            "Ports that Istio gets as HTTP, unless their instances name another known protocol."},
         at(x, &xds_options::istio_http_ports), "ports, separated by commas",
         if_true([](std::string_view all) { return parse_ports(all).has_value(); })),
    list({.keys = {"nacre.istio.addresses"},
          .help = "Virtual addresses of services in Istio. A TCP service needs one."},
         at(x, &xds_options::istio_addresses),
         "full names with different addresses, such as db.default-group.public.nacos=240.1.0.1",
         if_true([](std::string_view all) { return parse_host_addresses(all).has_value(); })),
    boolean({.keys = {"nacre.istio.legacy-entries"},
             .help = "Give Istio all services, with capitals in their hosts, and HTTP as the "
                     "default protocol. A TCP service then takes over its port in the whole mesh."},
            at(x, &xds_options::has_legacy_entries)),
  };
}

std::vector<option_row> xds_tls_rows() {
  return tls_rows(&options::xds, "nacre.xds.tls.", "xDS port", "xDS clients");
}

std::vector<option_row> site_rows() {
  constexpr auto x = &options::sites;
  return {
    number({.keys = {"nacre.sites.interval-ms"},
            .help = "Pause between requests to a followed site. A longer one saves traffic, and "
                    "delays changes."},
           at(x, &site_options::interval), 100, 5'000),
    number({.keys = {"nacre.sites.instances-max"},
            .help = "Instances of other sites on this node. A list that doesn't fit counts as "
                    "empty."},
           at(x, &site_options::instances_max), 1, 100'000'000),
  };
}

std::vector<option_row> cleaning_rows() {
  constexpr auto cleaning = &options::cleaning;
  return {
    number(
      {.keys = {"nacos.naming.clean.empty-service.expired-time"},
       .help = "Time until a service without instances is removed. Services with settings stay."},
      at(cleaning, &cleaning_options::empty_service_expired), 0, year_ms),
    number({.keys = {"nacos.naming.clean.expired-metadata.interval"},
            .help = "Interval of removing overrides of instances that no longer exist."},
           at(cleaning, &cleaning_options::expired_metadata_interval), 1, year_ms),
    number({.keys = {"nacos.naming.clean.expired-metadata.expired-time"},
            .help = "Time that an override is kept after its instance was removed."},
           at(cleaning, &cleaning_options::expired_metadata_expired), 0, year_ms),
  };
}

std::vector<option_row> health_rows() {
  constexpr auto health = &options::health;
  auto wanted = "networks such as 10.0.0.0/8, fd00::/8";
  auto are_networks =
    if_true([](std::string_view x) { return network_list::parse(x).has_value(); });
  return {
    list({.keys = {"nacre.health.denied-networks"},
          .help = "Networks that are never probed. Link-local and multicast addresses, metadata "
                  "services of clouds, the ports of this cluster and, in a cluster, loopback "
                  "addresses are never probed either."},
         at(health, &health_options::denied_networks), wanted, are_networks),
    list({.keys = {"nacre.health.allowed-networks"},
          .help = "Networks that are probed even if they are denied."},
         at(health, &health_options::allowed_networks), wanted, are_networks),
    boolean({.keys = {"nacre.health.resolve-names"},
             .help = "Probe instances that are registered with a host name. The name is resolved "
                     "again when its checks fail."},
            at(health, &health_options::resolve_names)),
    number({.keys = {"nacre.health.probes-max"},
            .help = "Probes at the same time. Fewer if the process may not open enough files."},
           at(health, &health_options::probes_max), 1, 100'000),
    number({.keys = {"nacre.health.suspicious-percent"},
            .help = "Share of failures that suggests a local fault. If more than this percentage "
                    "of health checks or of clients with heartbeats fails at once, the node "
                    "assumes that it is at fault itself and keeps them for a while. 100 disables "
                    "this."},
           at(health, &health_options::suspicious_percent), 1, 100),
  };
}

std::vector<option_row> limit_rows() {
  constexpr auto limits = &options::limits;
  return {
    number({.keys = {"nacos.naming.service.metadata.length"},
            .help = "Characters of all keys and values of one metadata map."},
           at(limits, &limit_options::metadata_chars_max), 1, 100'000'000),
    number({.keys = {"nacre.limits.memory-bytes"},
            .help =
              "Memory of the process. Beyond this, the node rejects new data and still serves "
              "existing data. 0: three quarters of the memory that the process may use."},
           at(limits, &limit_options::memory_bytes_max), 0, 1'000'000'000'000'000),
    number({.keys = {"nacre.limits.services"}, .help = "Services of this node in all namespaces."},
           at(limits, &limit_options::services_max), 1, 1'000'000'000),
    number({.keys = {"nacre.limits.instances"}, .help = "Instances of this node."},
           at(limits, &limit_options::instances_max), 1, 1'000'000'000),
    number({.keys = {"nacre.limits.namespaces"},
            .help = "Namespaces that were created with a name and description."},
           at(limits, &limit_options::namespaces_max), 1, 1'000'000'000),
    number({.keys = {"nacre.limits.stored-bytes-per-service"},
            .help = "Bytes of stored data of one service. This includes settings, clusters and "
                    "overrides of instances."},
           at(limits, &limit_options::stored_service_bytes_max), 1'024, 1'000'000'000'000),
    number({.keys = {"nacre.limits.stored-bytes"}, .help = "Bytes of stored data of all services."},
           at(limits, &limit_options::stored_bytes_max), 1'024, 1'000'000'000'000),
    number({.keys = {"nacre.limits.answer-bytes"},
            .help = "Bytes of responses and pushes that clients have not received yet. Beyond "
                    "this, long responses get a 503. 0: a tenth of the memory that the process may "
                    "use, or of nacre.limits.memory-bytes if it is set."},
           at(limits, &limit_options::answer_bytes_max), 0, 1'000'000'000'000'000),
    number({.keys = {"nacre.limits.answer-bytes-per-address"},
            .help = "Bytes of unread responses and pushes per client address. Beyond this, long "
                    "responses get a 503."},
           at(limits, &limit_options::answer_bytes_per_address_max), 1'024, 1'000'000'000'000'000),
    number({.keys = {"nacre.limits.answer-bytes-per-connection"},
            .help = "Bytes of unread responses and pushes per gRPC connection. Beyond this, a "
                    "request gets an error instead of its response."},
           at(limits, &limit_options::answer_bytes_per_connection_max), 1'024,
           1'000'000'000'000'000),
    number({.keys = {"nacre.limits.body-bytes"},
            .help =
              "Bytes of requests in flight: incomplete requests, open gRPC calls and long polls. "
              "Beyond this, or beyond a quarter of it from one address, further ones are refused."},
           at(limits, &limit_options::body_bytes_max), 1'024, 1'000'000'000'000'000),
    number({.keys = {"nacre.limits.query-clusters"},
            .help = "Clusters that one query or subscription may name."},
           at(limits, &limit_options::query_clusters_max), 1, 100'000),
    boolean(
      {.keys = {"nacos.core.param.check.enabled"}, .help = "Check names and numbers in requests."},
      at(limits, &limit_options::param_check_enabled)),
  };
}

std::vector<option_row> access_rows() {
  constexpr auto x = &options::access;
  return {
    boolean({.keys = {"nacos.core.auth.enabled"},
             .variables = {"NACOS_AUTH_ENABLE"},
             .help = "true: all calls on the main port and over gRPC need a login. false: anyone "
                     "can read and change services and configurations. If not set, the node "
                     "serves only its own machine.",
             .has_default = false},
            at(x, &access_options::enabled)),
    optional_boolean(
      {.keys = {"nacos.core.auth.admin.enabled"},
       .variables = {"NACOS_AUTH_ADMIN_ENABLE"},
       .help = "The v3 admin API and all calls for administrators need a login. If not set, like "
               "nacos.core.auth.enabled, but true with a token key and a cluster secret."},
      at(x, &access_options::admin_enabled)),
    optional_boolean(
      {.keys = {"nacos.core.auth.console.enabled"},
       .variables = {"NACOS_AUTH_CONSOLE_ENABLE"},
       .help = "The console port, the v3 console API and all calls for administrators need a "
               "login. If not set, like nacos.core.auth.enabled, but true with a token key and a "
               "cluster secret."},
      at(x, &access_options::console_enabled)),
    text({.keys = {"nacos.plugin.auth.nacos.token.secret.key",
                   "nacos.core.auth.plugin.nacos.token.secret.key",
                   "nacos.core.auth.default.token.secret.key"},
          .variables = {"NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_SECRET_KEY", "NACOS_AUTH_TOKEN"},
          .help = "Key that signs tokens: at least 32 bytes in Base64, the same on all nodes. If "
                  "not set, the cluster creates one.",
          .secret = true,
          .is_renamed = true},
         at(x, &access_options::token_key), "a Base64 string", any_text, without_decoration),
    text({.keys = {"nacre.auth.previous-token-secret-key"},
          .help = "The previous key while it is being changed. Its tokens remain valid.",
          .secret = true},
         at(x, &access_options::previous_token_key), "a Base64 string", any_text,
         without_decoration),
    number({.keys = {"nacos.plugin.auth.nacos.token.expire.seconds",
                     "nacos.core.auth.plugin.nacos.token.expire.seconds",
                     "nacos.core.auth.default.token.expire.seconds"},
            .variables = {"NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_EXPIRE_SECONDS",
                          "NACOS_AUTH_TOKEN_EXPIRE_SECONDS"},
            .help = "Seconds until a client has to log in again.",
            .is_renamed = true},
           at(x, &access_options::token_seconds), 10, year_ms / 1000),
    text({.keys = {"nacos.plugin.auth.type", "nacos.core.auth.system.type"},
          .variables = {"NACOS_CORE_AUTH_SYSTEM_TYPE", "NACOS_AUTH_SYSTEM_TYPE"},
          .help = "Where users come from. Those of the cluster itself can always log in.",
          .is_renamed = true},
         at(x, &access_options::type), "nacos, ldap or oidc", any_text, lower_case),
    text({.keys = {"nacre.auth.admin-password"},
          .help = "Password of the first administrator, nacos. It has no effect once there is an "
                  "administrator.",
          .secret = true},
         at(x, &access_options::first_admin_password), "a password", any_text),
    text({.keys = {"nacre.auth.admin-password-file"}, .help = "File with this password."},
         at(x, &access_options::first_admin_password_file), "the path of a file", check_file),
    text({.keys = {"nacre.auth.trust-file"},
          .help = "CA certificates for LDAP servers or the OIDC provider. If "
                  "not set, those that the machine trusts."},
         at(x, &access_options::trust_file), "the path of a PEM file", check_file),
  };
}

std::vector<option_row> openness_rows() {
  constexpr auto x = &options::access;
  return {
    boolean({.keys = {"nacre.auth.filter-prometheus-discovery"},
             .help = "The service discovery for Prometheus only lists what its user may read. "
                     "Otherwise, every user gets all instances, as in Nacos."},
            at(x, &access_options::filters_discovery)),
    boolean({.keys = {"nacre.auth.allow-open-bridges"},
             .help = "Accepts a bridge to a Nacos that needs a login, although this node needs "
                     "none. Anybody can then read and change the data of Nacos."},
            at(x, &access_options::allows_open_bridges)),
    boolean(
      {.keys = {"nacos.plugin.auth.nacos.anonymous.ai.enabled",
                "nacos.core.auth.nacos.anonymous.ai.enabled"},
       .variables = {"NACOS_AUTH_ALLOW_ANONYMOUS_AI_ENABLED"},
       .help = "Not supported: downloads of skills still need a login, and the status warns."},
      at(x, &access_options::expects_anonymous_ai)),
  };
}

/// The key of Nacos 3.3 takes precedence over the older one.
std::vector<std::string> ldap_keys(const std::string& name, const std::string& older) {
  return {"nacos.plugin.auth.ldap." + name, "nacos.core.auth.ldap." + older};
}

std::vector<option_row> ldap_rows() {
  auto field = [](auto member) { return at(&options::access, &access_options::ldap, member); };
  constexpr auto dn = "a distinguished name";
  return {
    list({.keys = ldap_keys("url", "url"),
          .help = "The LDAP servers. If one fails, the next one is asked."},
         field(&ldap_options::urls), "URLs such as ldaps://host:636, separated by spaces",
         any_text),
    text({.keys = ldap_keys("base-dn", "basedc"), .help = "Users are searched below this entry."},
         field(&ldap_options::base_dn), dn, any_text),
    text({.keys = ldap_keys("user-dn", "userDn"),
          .help = "The account that searches users and groups. If not set, searches are anonymous. "
                  "With {0} for the name, as in {0}@example.org, users search as themselves."},
         field(&ldap_options::user_dn), dn, any_text),
    text({.keys = ldap_keys("password", "password"),
          .help = "The password of that account.",
          .secret = true},
         field(&ldap_options::password), "a string", any_text),
    text({.keys = ldap_keys("filter-prefix", "filter.prefix"),
          .help = "The attribute with the name of a user."},
         field(&ldap_options::name_attribute), "a name such as uid or sAMAccountName", not_empty),
    number({.keys = ldap_keys("timeout", "timeout"),
            .help = "Time in which a server has to check a login, after the lookup of its name."},
           field(&ldap_options::timeout), 100, 60'000),
    boolean({.keys = ldap_keys("case-sensitive", "case.sensitive"),
             .help = "Names keep the spelling of the server. Otherwise, they are in lower case."},
            field(&ldap_options::case_sensitive)),
    optional_boolean(
      {.keys = {"nacre.auth.ldap.start-tls"},
       .help = "true: connections to ldap:// URLs must switch to TLS. false: they carry "
               "passwords as plain text. Needs a value if such a URL leads to another machine."},
      field(&ldap_options::start_tls)),
    text({.keys = {"nacre.auth.ldap.group-base-dn"},
          .help = "Groups are searched below this entry. Needs a value if base-dn has one."},
         field(&ldap_options::group_base_dn), dn, any_text),
    text({.keys = {"nacre.auth.ldap.group-filter"},
          .help = "Finds the groups of a user. {dn} and {name} stand for the user."},
         field(&ldap_options::group_filter), "a search filter", not_empty),
    text({.keys = {"nacre.auth.ldap.required-group"},
          .help = "Only members of this group can log in."},
         field(&ldap_options::required_group), "the cn or the distinguished name of a group",
         any_text),
    text({.keys = {"nacre.auth.ldap.admin-group"},
          .help = "Members of this group are administrators."},
         field(&ldap_options::admin_group), "the cn or the distinguished name of a group",
         any_text),
    number({.keys = {"nacre.auth.ldap.cache-ms"},
            .help = "Time for which a node remembers the answer to a name and a password."},
           field(&ldap_options::remembered_for), 1'000, hour_ms),
  };
}

std::vector<std::string> oidc_keys(const std::string& name) {
  return {"nacos.plugin.auth.oidc." + name, "nacos.core.auth.plugin.oidc." + name};
}

std::vector<option_row> oidc_rows() {
  auto field = [](auto member) { return at(&options::access, &access_options::oidc, member); };
  return {
    text({.keys = oidc_keys("issuer-uri"),
          .help = "The provider. Its other addresses come from its discovery document."},
         field(&oidc_options::issuer), "a URL", any_text),
    text({.keys = oidc_keys("client-id"), .help = "The name of this cluster at the provider."},
         field(&oidc_options::client_id), "a string", any_text),
    text({.keys = oidc_keys("client-secret"),
          .help = "The secret of that client, unless it is a public one.",
          .secret = true},
         field(&oidc_options::client_secret), "a string", any_text),
    list({.keys = oidc_keys("scope"), .help = "What the web console requests from the provider."},
         field(&oidc_options::scope), "words, separated by spaces", not_empty),
    text({.keys = oidc_keys("username-claim"),
          .help = "The claim that names a user, or several to try in this order. Users must not be "
                  "able to choose its value. If not set, only sub identifies a user."},
         field(&oidc_options::name_claims), "names of claims, separated by commas", any_text),
    text({.keys = oidc_keys("roles-claim"),
          .help = "The claim with the roles of a user. If you choose another one, only that one "
                  "makes administrators."},
         field(&oidc_options::roles_claim), "the name of a claim", not_empty),
    list({.keys = {"nacre.auth.oidc.group-claims"},
          .help = "Further claims with groups or roles. {client} stands for the client-id."},
         field(&oidc_options::group_claims), "names of claims, separated by commas", any_text),
    list({.keys = {"nacre.auth.oidc.audiences"},
          .help = "Values of aud that make a token valid here, also if a person has logged in to "
                  "another application with it. Service accounts may also have the client-id."},
         field(&oidc_options::audiences), "texts, separated by commas", any_text),
    text({.keys = {"nacre.auth.oidc.proxy"},
          .help = "The HTTP proxy through which the node reaches the provider.",
          .secret = true},
         field(&oidc_options::proxy), "a URL such as http://user:password@proxy:3128",
         if_true([](std::string_view x) { return x.empty() || parse_proxy_url(x); })),
    list({.keys = oidc_keys("admin-role"),
          .help = "Users with one of these groups or roles are administrators. Must be set, and "
                  "may be empty.",
          .has_default = false},
         field(&oidc_options::admin_roles), "names, separated by commas", any_text),
    boolean({.keys = {"nacos.plugin.auth.oidc.allow-http"},
             .help = "Use a provider on another machine without TLS. Whoever can change that "
                     "traffic can then log in as any user."},
            field(&oidc_options::allows_http)),
    number({.keys = oidc_keys("jwks-cache-ttl-seconds"),
            .help = "Seconds after which the keys of the provider are loaded again."},
           field(&oidc_options::keys_seconds), 1, 7 * 24 * 3'600),
    boolean({.keys = oidc_keys("strict-nonce-validation"),
             .help = "Refuse a login in the web console if its ID token has no nonce."},
            field(&oidc_options::needs_nonce)),
    boolean({.keys = oidc_keys("strict-audience-validation"),
             .help = "Refuse tokens of programs that are meant for other services."},
            field(&oidc_options::checks_audience)),
    number({.keys = {"nacre.auth.oidc.timeout-ms"},
            .help = "Time in which the provider has to answer a request."},
           field(&oidc_options::timeout), 100, 60'000),
  };
}

option_row history_days() {
  auto row =
    number({.keys = {"nacos.config.retention.days"},
            .help = "Days after which a change is removed from the history. 0 means never."},
           at(&options::configs, &config_options::history_days), 0, 100'000);
  // Nacos ignores negative numbers, to which 0 would be nearest.
  row.nearest = [usual = row.nearest](std::string_view text) {
    auto days = usual(text);
    return days == "0" ? std::to_string(config_options().history_days) : days;
  };
  return row;
}

std::vector<option_row> config_rows() {
  constexpr auto x = &options::configs;
  return {
    number({.keys = {"maxContent"}, .help = "Bytes of the content of a configuration."},
           at(x, &config_options::content_bytes_max), 1, 10 * 1024 * 1024),
    number({.keys = {"nacre.configs.max"}, .help = "Configurations in all namespaces."},
           at(x, &config_options::entries_max), 1, 1'000'000'000),
    number({.keys = {"nacre.configs.drafts-max"}, .help = "Open drafts in all namespaces."},
           at(x, &config_options::drafts_max), 1, 10'000),
    number({.keys = {"nacre.configs.draft-bytes"}, .help = "Bytes of all open drafts."},
           at(x, &config_options::draft_bytes_max), 1, 256 * 1024 * 1024),
    list({.keys = {"nacre.configs.refuse-broken"},
          .help = "Namespaces that refuse to publish invalid YAML, JSON, XML or properties. The "
                  "others only warn."},
         at(x, &config_options::refuse_broken), "ids of namespaces, separated by commas, or *",
         check_namespaces),
    boolean({.keys = {"isCapacityLimitCheck"},
             .help = "Limit the configurations of each group and namespace."},
            at(x, &config_options::checks_capacity)),
    number({.keys = {"defaultGroupQuota"},
            .help = "Configurations in one group. See isCapacityLimitCheck."},
           at(x, &config_options::group_quota), 1, 1'000'000'000),
    number({.keys = {"defaultTenantQuota"},
            .help = "Configurations in one namespace. See isCapacityLimitCheck."},
           at(x, &config_options::namespace_quota), 1, 1'000'000'000),
    number(
      {.keys = {"defaultMaxSize"},
       .help =
         "Bytes of a configuration's content, if the limits of its group and namespace count. See "
         "isCapacityLimitCheck."},
      at(x, &config_options::capacity_bytes_max), 1, 1'000'000'000),
    number({.keys = {"nacre.configs.listened-per-client-max"},
            .help = "Configurations that one gRPC client listens to."},
           at(x, &config_options::listened_max), 1, 1'000'000),
    number({.keys = {"nacre.configs.polls-max"},
            .help = "Clients that wait for a change of a configuration over HTTP."},
           at(x, &config_options::polls_max), 1, 10'000'000),
    history_days(),
    number({.keys = {"nacre.configs.history-max"},
            .help = "Changes of one configuration in the history."},
           at(x, &config_options::history_events_max), 1, 1'000'000),
    number({.keys = {"nacre.configs.history-bytes-max"},
            .help = "Bytes of all contents of one configuration in the history."},
           at(x, &config_options::history_bytes_max), 1, 1'000'000'000'000),
    number({.keys = {"nacre.configs.history-total-bytes"},
            .help = "Bytes of the history of all configurations. Beyond this, or beyond half of "
                    "the file system, the oldest changes are removed."},
           at(x, &config_options::history_total_bytes_max), 1, 1'000'000'000'000'000),
    number({.keys = {"nacre.configs.cache-bytes"},
            .help = "Bytes of contents that the node keeps in memory. It reads others from the "
                    "disk."},
           at(x, &config_options::cache_bytes_max), 0, 1'000'000'000'000),
  };
}

std::vector<option_row> log_rows() {
  constexpr auto x = &options::log;
  return {
    text({.keys = {"nacre.log.level", "nacre.log-level"},
          .flag = "--log-level",
          .help = "Lowest level that is logged."},
         at(x, &log_options::levels),
         "trace, debug, info, warn or error; then levels of subjects (node, cluster, "
         "store, clients, health, api, auth, bridge, sites), as in info,store=debug",
         check_log_levels),
    text({.keys = {"nacre.log.format"},
          .help = "Format of all logs. json writes one object per line."},
         at(x, &log_options::format), "text or json", one_of({"text", "json"})),
    text({.keys = {"nacre.log.file"},
          .help = "File that gets the same events as standard output. If not set, none."},
         at(x, &log_options::file), "the path of a file", any_text),
    text({.keys = {"nacre.log.access-file"},
          .help = "File that gets one line per HTTP and gRPC request. If not set, requests are not "
                  "logged."},
         at(x, &log_options::access_file), "the path of a file", any_text),
    number({.keys = {"nacre.log.file-bytes-max"},
            .help = "Bytes of a log file. After that, a new file is started."},
           at(x, &log_options::file_bytes_max), 4'096, 10'000'000'000),
    number(
      {.keys = {"nacre.log.files-max"}, .help = "Files of each log. The oldest one is removed."},
      at(x, &log_options::files_max), 1, 1'000),
  };
}

std::vector<option_row> audit_rows() {
  constexpr auto x = &options::audit;
  return {
    number({.keys = {"nacre.audit.file-bytes-max"},
            .help = "Bytes of a file of the audit log. After that, a new file is started."},
           at(x, &audit_options::file_bytes_max), 4'096, 1'000'000'000),
    number({.keys = {"nacre.audit.files-max"},
            .help = "Files of the audit log. The oldest one is removed."},
           at(x, &audit_options::files_max), 1, 1'000),
  };
}

std::vector<option_row> cluster_rows() {
  constexpr auto x = &options::cluster;
  return {
    list({.keys = {"nacos.member.list"},
          .variables = {"NACOS_SERVERS", "MEMBER_LIST"},
          .flag = "--members",
          .help = "The nodes of the cluster, including this one."},
         at(x, &cluster_options::members), "host[:port], separated by commas or spaces",
         check_member_list),
    text({.keys = {"nacos.core.member.lookup.type"},
          .help = "Source of the member list. If not set, the first of these that is: "
                  "nacos.member.list, the file, address.server.domain, "
                  "nacre.cluster.service-name."},
         at(x, &cluster_options::lookup), "file, address-server or kubernetes", known_lookup),
    text({.keys = {"nacre.cluster.file"},
          .variables = {"CLUSTER_CONF"},
          .help = "File with the nodes of the cluster. It is read again when it changes."},
         at(x, &cluster_options::file), "the path of a file", not_empty),
    text({.keys = {"address.server.domain"},
          .variables = {"address_server_domain"},
          .help = "Host of the address server, which returns the member list."},
         at(x, &cluster_options::address_server_domain), "a host name or an IP address",
         if_true([](std::string_view host) {
           return !host.empty() && host.size() <= 253
                  && consists_of(host, {letters, digits, ".:-_"});
         })),
    exact_number({.keys = {"address.server.port"},
                  .variables = {"address_server_port"},
                  .help = "Port of the address server."},
                 at(x, &cluster_options::address_server_port), 1, 65'535),
    text({.keys = {"address.server.url"},
          .variables = {"address_server_url"},
          .help = "Path of the member list on the address server."},
         at(x, &cluster_options::address_server_url), "a path that starts with /",
         if_true([](std::string_view path) {
           return path.starts_with('/') && path.size() <= 2'048
                  && consists_of(path, {letters, digits, "/-._~%?&=:@!$'()*+,;"});
         })),
    text({.keys = {"nacos.core.auth.server.identity.key"},
          .variables = {"NACOS_AUTH_IDENTITY_KEY"},
          .help = "Name of the secret that all nodes share. Required in a cluster.",
          .secret = true},
         at(x, &cluster_options::identity_key), "printable ASCII characters",
         if_true([](std::string_view key) { return is_printable_ascii(key); })),
    text({.keys = {"nacos.core.auth.server.identity.value"},
          .variables = {"NACOS_AUTH_IDENTITY_VALUE"},
          .help =
            "The secret that all nodes share. Required in a cluster, at least 16 characters. A "
            "shorter one is extended by the key that signs tokens.",
          .secret = true},
         at(x, &cluster_options::identity_value), "printable ASCII characters",
         if_true([](std::string_view value) { return is_printable_ascii(value); })),
    text({.keys = {"nacre.cluster.previous-identity-value"},
          .help = "The previous secret while it is being changed. It is accepted from other nodes "
                  "as well, so that nodes can change one at a time.",
          .secret = true},
         at(x, &cluster_options::previous_identity_value), "printable ASCII characters",
         if_true([](std::string_view value) { return is_printable_ascii(value); })),
  };
}

/// Other programs use some of these variables too, so their values are checked only if the members
/// are read from there.
std::vector<option_row> kubernetes_rows() {
  constexpr auto x = &options::cluster;
  return {
    text({.keys = {"nacre.cluster.service-name"},
          .variables = {"SERVICE_NAME"},
          .help = "Headless service in Kubernetes. Together with nacre.cluster.replicas, it is a "
                  "source of the member list."},
         at(x, &cluster_options::service), "the name of a service", any_text),
    text({.keys = {"nacre.cluster.service-namespace"},
          .variables = {"POD_NAMESPACE"},
          .help = "Kubernetes namespace of this service. If not set, that of the pod."},
         at(x, &cluster_options::service_namespace), "the name of a namespace", any_text),
    text({.keys = {"nacre.cluster.service-domain"},
          .variables = {"DOMAIN_NAME"},
          .help = "DNS domain of the Kubernetes cluster."},
         at(x, &cluster_options::service_domain), "a domain name", any_text),
    number({.keys = {"nacre.cluster.replicas"},
            .variables = {"NACOS_REPLICAS"},
            .help = "Number of pods in the StatefulSet. The cluster keeps at least this many "
                    "voters when nodes are missing from the member list."},
           at(x, &cluster_options::replicas), 0, 100),
    boolean({.keys = {"nacre.cluster.shrink-on-stop"},
             .help = "A node that stops gives up its vote if the others would have no majority, as "
                     "in a cluster of two. Writes are then on fewer disks."},
            at(x, &cluster_options::shrinks_on_stop)),
  };
}

/// Heartbeats are too rare for a shorter timeout.
std::optional<std::int64_t> raised_election_timeout(std::string_view text) {
  auto given = whole_number(text);
  return given > 0 ? std::max<std::int64_t>(*given, least_election_timeout.count()) : given;
}

std::vector<option_row> cluster_time_rows() {
  constexpr auto x = &options::cluster;
  return {
    number({.keys = {"nacre.cluster.heartbeat-interval-ms"},
            .help = "Interval of heartbeats between nodes."},
           at(x, &cluster_options::heartbeat_interval), 10, hour_ms),
    number(
      {.keys = {"nacre.cluster.suspicious-after-ms"},
       .help = "Silence after which a node is SUSPICIOUS. It remains responsible for its clients."},
      at(x, &cluster_options::suspicious_after), 10, hour_ms),
    number(
      {.keys = {"nacre.cluster.down-after-ms"},
       .help =
         "Silence after which a node is DOWN. Other nodes become responsible for its clients."},
      at(x, &cluster_options::down_after), 10, hour_ms),
    number({.keys = {"nacre.cluster.election-timeout-ms"},
            .help = "Silence of the Raft leader after which the others elect a new one. Raise it "
                    "on slow or overloaded machines. A value below the default counts as that."},
           at(x, &cluster_options::election_timeout), least_election_timeout.count(), 10'000,
           raised_election_timeout),
    number({.keys = {"nacre.cluster.unlisted-voters-after-ms"},
            .help = "Time that a node that is missing from the member list keeps its vote."},
           at(x, &cluster_options::unlisted_voters_after), 0, year_ms),
    number({.keys = {"nacre.cluster.dead-clients-after-ms"},
            .help = "Time that instances of a stopped node's gRPC clients stay visible. Meanwhile, "
                    "the clients register at another node."},
           at(x, &cluster_options::dead_clients_after), 10, year_ms),
    number({.keys = {"nacos.naming.client.expired.time"},
            .help = "Time that instances of a silent node's gRPC clients stay visible. This "
                    "applies if the node did not shut down, but can't be reached."},
           at(x, &cluster_options::silent_clients_after), 10, year_ms),
  };
}

std::vector<option_row> sync_rows() {
  constexpr auto x = &options::cluster;
  return {
    number({.keys = {"nacos.core.protocol.distro.data.sync.delayMs",
                     "nacos.core.protocol.distro.data.sync_delay_ms"},
            .help = "Time in which changes of one client are merged before they are sent to other "
                    "nodes. The first change is sent immediately."},
           at(x, &cluster_options::sync_window), 0, hour_ms),
    number({.keys = {"nacos.core.protocol.distro.data.sync.timeoutMs"},
            .help = "Time for another node to acknowledge changes. After it, they are sent again."},
           at(x, &cluster_options::sync_timeout), 10, hour_ms),
    number({.keys = {"nacos.core.protocol.distro.data.verify.intervalMs",
                     "nacos.core.protocol.distro.data.verify_interval_ms"},
            .help = "Interval at which nodes compare their data."},
           at(x, &cluster_options::verify_interval), 10, hour_ms),
    number(
      {.keys = {"nacre.cluster.load-patience-ms"},
       .help = "How long a starting node looks for a peer with data. After that, it starts alone."},
      at(x, &cluster_options::load_patience), 0, hour_ms),
    number({.keys = {"nacre.cluster.rejoin-patience-ms"},
            .help = "How long a restarted node looks for a peer with data. This applies if it "
                    "belonged to a cluster before. After that, it starts alone."},
           at(x, &cluster_options::rejoin_patience), 0, hour_ms),
    number({.keys = {"nacos.core.protocol.distro.data.load.timeoutMs"},
            .help = "Time for a part of the data to arrive at a starting node. After it, the node "
                    "asks another one."},
           at(x, &cluster_options::load_timeout), 10, hour_ms),
  };
}

std::vector<option_row> tuning_rows() {
  constexpr auto push = &options::push;
  return {
    number({.keys = {"nacre.client-shards"},
            .help = "Number of actors that handle clients with heartbeats. 0: as many as actor "
                    "threads, at least 2."},
           at(&options::client_shards), 0, 1'024),
    number({.keys = {"nacre.push.udp-ack-timeout-ms"},
            .help = "Time to wait for the acknowledgement of a datagram. After it, the datagram is "
                    "sent again."},
           at(push, &push_options::udp_ack_timeout), 1, year_ms),
    number({.keys = {"nacre.push.udp-retransmits"},
            .help = "Retries of a datagram that is not acknowledged."},
           at(push, &push_options::udp_retransmits), 0, 100),
    number(
      {.keys = {"nacre.push.udp-unproved-interval-ms"},
       .help =
         "Interval between datagrams to an unproven address. An address is unproven if a query "
         "named it as clientIP, and it neither sent a query itself nor acknowledged a datagram."},
      at(push, &push_options::udp_unproved_interval), 0, year_ms),
    number(
      {.keys = {"nacre.push.udp-unproved-max"},
       .help =
         "Datagrams to an unproven address in total. See nacre.push.udp-unproved-interval-ms."},
      at(push, &push_options::udp_unproved_max), 0, 1'000'000),
    number({.keys = {"nacre.push.udp-unproved-bytes-max"},
            .help = "Bytes of a datagram to an unproven address. Longer lists wait for its first "
                    "acknowledgement. See nacre.push.udp-unproved-interval-ms."},
           at(push, &push_options::udp_unproved_bytes_max), 100, 65'507),
    number({.keys = {"nacre.grpc.setup-patience-ms"},
            .help = "Time a gRPC request waits for its connection's setup."},
           at(&options::connections, &connection_options::setup_patience), 0, 60'000),
  };
}

std::vector<option_row> cluster_tuning_rows() {
  constexpr auto x = &options::cluster;
  return {
    number({.keys = {"nacre.cluster.tombstone-term-ms"},
            .help = "Time that removals are remembered. Without this, a late message could restore "
                    "an instance."},
           at(x, &cluster_options::tombstone_term), 1'000, year_ms),
    number(
      {.keys = {"nacre.cluster.sync-tasks-max"},
       .help =
         "Changes waiting to be sent to one node. Further ones are found by the next comparison."},
      at(x, &cluster_options::sync_tasks_max), 1, 100'000'000),
    number(
      {.keys = {"nacre.cluster.chunk-bytes-max"},
       .help = "Approximate size of the parts in which a starting node receives data. In bytes."},
      at(x, &cluster_options::chunk_bytes_max), 1'024, 8 * 1'024 * 1'024),
  };
}

} // namespace

const std::vector<option_row>& option_table() {
  static const auto table = [] {
    std::vector<option_row> result;
    auto add = [&](const char* subject, std::vector<option_row> rows,
                   option_part part = option_part::node) {
      for (auto& row : rows) {
        row.subject = subject;
        // An invalid switch doesn't say whether its part is off.
        row.part = row.keys[0].ends_with(".enabled") ? option_part::node : part;
        result.push_back(std::move(row));
      }
    };
    add("node", node_rows());
    add("HTTP", address_rows());
    add("HTTP", http_rows());
    add("TLS of HTTP", https_rows());
    add("heartbeats, pushes and cleanup", liveness_and_push_rows());
    add("heartbeats, pushes and cleanup", cleaning_rows());
    add("gRPC connections", connection_rows());
    add("TLS of gRPC", client_tls_rows());
    add("DNS and xDS", discovery_rows(), option_part::dns_and_xds);
    add("DNS and xDS", dns_rows(), option_part::dns);
    add("DNS and xDS", xds_rows(), option_part::xds);
    add("TLS of xDS", xds_tls_rows(), option_part::xds);
    add("joined sites", site_rows());
    add("health checks", health_rows());
    add("limits", limit_rows());
    add("authentication", access_rows());
    add("authentication", openness_rows());
    add("authentication: LDAP", ldap_rows(), option_part::ldap);
    add("authentication: OIDC", oidc_rows(), option_part::oidc);
    add("configurations", config_rows());
    add("logs", log_rows());
    add("logs", audit_rows());
    add("cluster", cluster_rows(), option_part::cluster);
    add("cluster: Kubernetes", kubernetes_rows(), option_part::cluster);
    add("cluster: times and sync", cluster_time_rows(), option_part::cluster);
    add("cluster: times and sync", sync_rows(), option_part::cluster);
    add("cluster: TLS", cluster_tls_rows(), option_part::cluster);
    add("tuning", tuning_rows());
    add("tuning", cluster_tuning_rows(), option_part::cluster);
    return result;
  }();
  return table;
}

std::vector<std::string> environment_names(const option_row& row) {
  std::vector<std::string> result;
  auto add = [&](const std::string& name) {
    if (!std::ranges::contains(result, name))
      result.push_back(name);
  };
  auto add_spellings = [&](const std::string& key) {
    add(spaced_variable(key));
    add(compact_variable(key));
  };
  add_spellings(row.keys.front());
  std::ranges::for_each(row.variables, add);
  std::for_each(row.keys.begin() + 1, row.keys.end(), add_spellings);
  return result;
}

} // namespace nacre
