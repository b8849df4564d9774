#include "http/server/web_pages.hpp"

#include <algorithm>

#include "config/url_parts.hpp"
#include "http/server/multipart.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Whether the page comes from this server, maybe through a proxy. A page from elsewhere can't set
/// the headers of proxies without a preflight, which is refused.
bool is_own_page(const http_request& x) {
  // Browsers only send this header over HTTPS and to the local machine.
  if (!x.fetch_site.empty())
    return x.fetch_site == "same-origin" || x.fetch_site == "none";
  auto scheme = x.origin.find("://");
  if (scheme == std::string_view::npos)
    return x.origin.empty(); // otherwise `null`, which any page can send
  auto host = x.origin.substr(scheme + 3);
  if (host.empty())
    return false;
  auto first = [](std::string_view list) { return trim(list.substr(0, list.find(','))); };
  return equals_ignore_case(host, x.host) || equals_ignore_case(host, first(x.forwarded_host))
         || equals_ignore_case(
           host, header_attribute(first(x.forwarded), "host").value_or(std::string_view()));
}

/// Strangers can own no name without a dot, and scaffolds put such names into the hosts file.
bool is_foreign_domain(std::string_view host, std::string_view allowed) {
  auto other = std::ranges::find_if(host, [](char x) { return x != '.' && (x < '0' || x > '9'); });
  if (other == host.end() || *other == ':') // an IPv4 address
    return false;
  auto name = host.substr(0, host.find(':')); // of an IPv6 address, no dot is left
  if (!name.contains('.'))
    return false;
  return !equals_ignore_case(name.substr(name.rfind('.')), ".localhost")
         && std::ranges::none_of(split(allowed, ','), [name](std::string_view origin) {
              auto url = split_url(origin);
              return url && equals_ignore_case(url->host, name);
            });
}

} // namespace

bool may_be_from_elsewhere(const http_request& x, std::string_view allowed) {
  return x.has_other_forwarding || !x.forwarded.empty() || !x.forwarded_for.empty()
         || !x.forwarded_host.empty() || !x.real_ip.empty() || is_foreign_domain(x.host, allowed);
}

std::string_view allowed_origin_of(const http_request& x, std::string_view allowed) {
  if (x.origin.empty() || allowed.empty())
    return {};
  auto all = split(allowed, ',');
  auto found = std::ranges::find(all, x.origin);
  return found == all.end() ? std::string_view() : *found;
}

std::optional<reply> refuse_foreign_page(const http_request& x, std::string_view allowed) {
  if (is_own_page(x) || !allowed_origin_of(x, allowed).empty())
    return std::nullopt;
  auto origin = x.origin.empty() ? "an unknown origin" : shortened(x.origin, 256);
  return container_error(403,
                         phrases::web_pages_from + origin
                           + " may not change anything here. A proxy must pass on the Host header; "
                             "for other pages, see nacre.http.allowed-origins",
                         x.uri);
}

std::optional<reply> answer_preflight(const http_request& x, std::string_view allowed) {
  if (x.method_name != "OPTIONS" || x.next_method.empty() || allowed_origin_of(x, allowed).empty())
    return std::nullopt;
  reply answer;
  answer.more_headers = "Access-Control-Allow-Methods: GET, HEAD, POST, PUT, PATCH, DELETE\r\n"
                        "Access-Control-Max-Age: 600\r\n";
  if (!x.next_headers.empty())
    answer.more_headers.append("Access-Control-Allow-Headers: ")
      .append(x.next_headers)
      .append("\r\n");
  return answer;
}

std::string readable_by(std::string_view origin) {
  return "Access-Control-Allow-Origin: " + std::string(origin) + "\r\nVary: Origin\r\n";
}

} // namespace nacre
