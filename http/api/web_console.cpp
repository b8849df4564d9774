// The files of the web console, which the program contains.
#include "http/api/web_console.hpp"

#include <algorithm>

#include "http/api/console_file.hpp"
#include "http/server/api_table.hpp"
#include "net/gzip.hpp"
#include "protocol/access/crypto.hpp"

namespace nacre {

namespace {

constexpr std::string_view page_path = "/index.html";

/// The page has this text before the name of each of its files.
constexpr std::string_view folder_mark = "%BASE%";

/// Tells the page whether it can read data before it knows its user.
constexpr std::string_view authentication_mark = "%AUTHENTICATION%";

/// A page may only load what this node serves, and no other page may contain it.
std::string page_policy(std::string_view styles) {
  return "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src "
         + std::string(styles)
         + "; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'self'; "
           "frame-ancestors 'none'\r\n";
}

bool takes_gzip(const http_call& c) { return names_encoding(c.request.accept_encoding, "gzip"); }

bool needs_unpacking(const http_call& c) { return !takes_gzip(c); }

const console_file& find_file(const http_call& c, std::string_view path) {
  auto& files = *c.env.console;
  return *std::ranges::find_if(files, [&](auto& x) { return x.path == path; });
}

std::string unpacked(const console_file& x) {
  constexpr std::size_t bytes_max = 32 * 1024 * 1024;
  return gzip_unpacked(x.packed, bytes_max).value();
}

std::string_view content_type_of(std::string_view path) {
  static constexpr std::pair<std::string_view, std::string_view> types[] = {
    {".html", "text/html;charset=utf-8"}, {".js", "text/javascript;charset=utf-8"},
    {".css", "text/css;charset=utf-8"},   {".svg", "image/svg+xml"},
    {".txt", "text/plain;charset=utf-8"},
  };
  for (auto& [ending, type] : types)
    if (path.ends_with(ending))
      return type;
  return "application/octet-stream";
}

/// Whether the name changes with the content, like `app-4KQ7XZ2B.js`: esbuild adds eight characters
/// of Base32.
bool has_hash(std::string_view path) {
  constexpr std::size_t hash_size = 8;
  auto name = path.substr(0, path.rfind('.'));
  return name.size() > hash_size && name[name.size() - hash_size - 1] == '-'
         && std::all_of(name.end() - hash_size, name.end(),
                        [](char x) { return (x >= 'A' && x <= 'Z') || (x >= '0' && x <= '9'); });
}

/// An answer without its body. The status is 304 if the browser has this content already.
reply head_for(const http_call& c, std::string_view path, std::string_view hash) {
  auto version = '"' + std::string(hash) + '"';
  reply x;
  x.content_type = content_type_of(path);
  // The version is weak, because it is the same with and without compression.
  x.more_headers = "ETag: W/" + version + "\r\nCache-Control: ";
  x.more_headers += has_hash(path) ? "max-age=31536000, immutable" : "no-cache";
  x.more_headers += "\r\nVary: Accept-Encoding\r\nReferrer-Policy: no-referrer\r\n";
  if (c.request.known_versions.contains(version))
    x.status = 304;
  else if (takes_gzip(c))
    x.more_headers += "Content-Encoding: gzip\r\n";
  return x;
}

std::optional<reply> send_file(http_call& c) {
  auto& file = find_file(c, c.row->path);
  auto x = head_for(c, file.path, file.hash);
  if (file.path.ends_with(".html")) // the API reference, whose viewer sets inline styles
    x.more_headers += page_policy("'self' 'unsafe-inline'");
  if (x.status == 304)
    return x;
  if (takes_gzip(c))
    x.shared[0] = file.packed;
  else
    x.body = unpacked(file);
  return x;
}

} // namespace

std::optional<reply> console_page(const http_call& c, std::string_view folder) {
  if (!c.env.console)
    return std::nullopt;
  auto text = unpacked(find_file(c, page_path));
  for (std::size_t at = 0; (at = text.find(folder_mark, at)) != text.npos; at += folder.size())
    text.replace(at, folder_mark.size(), folder);
  if (auto at = text.find(authentication_mark); at != text.npos)
    text.replace(at, authentication_mark.size(),
                 c.context().access.table.is_enabled() ? "on" : "off");
  auto x = head_for(c, page_path, hex_md5(text));
  x.more_headers += page_policy("'self'");
  if (x.status != 304)
    x.body = takes_gzip(c) ? gzip_packed(text) : std::move(text);
  return x;
}

std::vector<api_call> console_file_calls(const api_environment& environment) {
  std::vector<api_call> calls;
  if (!environment.console)
    return calls;
  for (auto& x : *environment.console)
    if (x.path != page_path)
      calls.push_back({http_method::get,
                       x.path,
                       main_api,
                       send_file,
                       api_style::own,
                       open_to_all,
                       cost::scan_if<needs_unpacking>,
                       "A file of the web console",
                       {.counted_as = "/"}});
  return calls;
}

} // namespace nacre
