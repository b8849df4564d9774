#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "containers/shared_text.hpp"

namespace nacre {

enum class http_method : std::uint8_t { get, head, post, put, del, patch, other };

inline constexpr std::array<std::string_view, 7> method_names = {"GET",    "HEAD",  "POST",   "PUT",
                                                                 "DELETE", "PATCH", "UNKNOWN"};

inline std::string_view name_of(http_method x) { return method_names[static_cast<std::size_t>(x)]; }

inline http_method method_named(std::string_view name) {
  for (std::size_t i = 0; i < method_names.size(); ++i)
    if (method_names[i] == name)
      return static_cast<http_method>(i);
  return http_method::other;
}

/// Whether requests with this method only read.
inline bool is_read(http_method x) { return x == http_method::get || x == http_method::head; }

/// A request as it was received. The views are valid only while it is handled.
struct http_request {
  http_method method = http_method::get;
  /// The method as the client wrote it, for error texts.
  std::string_view method_name;
  /// The path as the client wrote it, including the context path.
  std::string_view uri;
  std::string_view query;
  std::string_view body;
  std::string_view content_type;
  std::string_view user_agent;
  std::string_view client_version;
  std::string_view forwarded_for;
  std::string_view real_ip;
  // Each of these can prove who sent the request:
  std::string_view authorization;
  std::string_view access_token;
  std::string_view username;
  std::string_view password;
  std::string_view host;
  std::string_view accept_encoding;
  /// `If-None-Match`: the versions of the content that the browser has.
  std::string_view known_versions;
  // Browsers and proxies send these for web pages:
  /// Scheme, host and port of the page, or `null`.
  std::string_view origin;
  /// `Sec-Fetch-Site`: how the origin relates to the server.
  std::string_view fetch_site;
  /// `Forwarded` and `X-Forwarded-Host`: the host that the page used, if a proxy has changed it.
  std::string_view forwarded;
  std::string_view forwarded_host;
  /// `Access-Control-Request-Method` and `-Headers`: what the page wants to send next.
  std::string_view next_method;
  std::string_view next_headers;
  // Headers of the configuration API:
  std::string_view beta_ips;
  std::string_view cas_md5;
  std::string_view client_tag;
  std::string_view client_app;
  std::string_view poll_timeout;
  std::string_view poll_without_waiting;
  /// The peer of the connection: the client or a proxy.
  shared_text remote_ip;
  /// It has a header `X-Forwarded-…` that has no field above.
  bool has_other_forwarding = false;

  /// All views, for code that copies their texts.
  auto texts() {
    return std::array{&method_name,  &uri,           &query,           &body,
                      &content_type, &user_agent,    &client_version,  &forwarded_for,
                      &real_ip,      &authorization, &access_token,    &username,
                      &password,     &host,          &accept_encoding, &known_versions,
                      &origin,       &fetch_site,    &forwarded,       &forwarded_host,
                      &next_method,  &next_headers,  &beta_ips,        &cas_md5,
                      &client_tag,   &client_app,    &poll_timeout,    &poll_without_waiting};
  }

  /// The size of all texts, which a copy needs.
  std::size_t size() const;

  /// Stores the value of a header if handlers use it. If a client or proxy sends several lines with
  /// this name, the first one that is not empty counts, as with Java's `getHeader`.
  void set_header(std::string_view name, std::string_view value);
};

} // namespace nacre
