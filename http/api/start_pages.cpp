// Pages for people who open the address of a node in a browser: the web console at `/` and the
// context path, a list of calls at /nacre/admin, and the OpenAPI document.
#include <algorithm>
#include <map>
#include <mutex>

#include "config/version.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/state.hpp"
#include "http/api/web_console.hpp"
#include "http/openapi/descriptions.hpp"
#include "http/openapi/document.hpp"
#include "http/server/router.hpp"

namespace nacre {

namespace {

// --- HTML ---

/// Escapes text from options or other nodes.
std::string escaped(std::string_view text) {
  std::string result;
  for (char x : text)
    switch (x) {
      case '&':
        result += "&amp;";
        break;
      case '<':
        result += "&lt;";
        break;
      case '>':
        result += "&gt;";
        break;
      case '"':
        result += "&quot;";
        break;
      default:
        result += x;
    }
  return result;
}

reply page(std::string_view content) {
  reply x;
  x.content_type = "text/html;charset=utf-8";
  x.body = "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>nacre</title>"
           "<meta name=\"viewport\" content=\"width=device-width\"><style>"
           "body{font:16px/1.5 sans-serif;margin:2em auto;max-width:50em;padding:0 1em}"
           "td{padding:.2em 1em .2em 0;vertical-align:top}</style></head><body>\n";
  x.body.append(content).append("</body></html>\n");
  return x;
}

/// A row of a table: a link and its description.
/// @param port where the path is, as `//host:port`. Empty: on the port of the page
std::string row(std::string_view path, std::string_view about, std::string_view port = {}) {
  auto text = escaped(path);
  return "<tr><td><a href=\"" + escaped(port) + text + "\">" + text + "</a></td><td>"
         + escaped(about) + "</td></tr>\n";
}

// --- start page of a node without the web console ---

/// @param port see `row`
reply start_page(http_call& c, std::string_view port) {
  auto& context_path = c.context().options.http.context_path;
  auto state = readiness_v1(c);
  bool ready = state.status == 200;
  std::string content =
    "<h1>nacre</h1>\n<p>nacre " NACRE_VERSION
    " is a service registry and configuration store that speaks the protocols of Nacos.</p>\n";
  content += "<p>The node " + escaped(c.own_address()) + (ready ? " is ready" : " is not ready");
  if (state.body != "OK")
    content += ": " + escaped(state.body);
  content +=
    ".</p>\n<p>This binary was built without the web console. To add it, install npm and build "
    "nacre again, as docs/start/installation.md describes.</p>\n<table>\n";
  struct {
    std::string_view path, about;
  } constexpr links[] = {
    {"/v1/console/health/readiness", "Readiness, for health checks: status 200 or 500"},
    {"/v1/ns/catalog/services?pageNo=1&pageSize=100", "Services of the namespace public"},
    {"/v1/ns/service/names", "Names of all services, by namespace"},
    {"/v1/console/namespaces", "Namespaces"},
    {"/v1/core/cluster/nodes", "Nodes of the cluster"},
  };
  for (auto& x : links)
    content += row(context_path + std::string(x.path), x.about, port);
  content += row("/nacre/admin", "What this node is doing", port);
  return page(content + "</table>\n");
}

/// The main port, under the name that the browser used for this one: `//host:port`.
std::string main_port(const http_call& c) {
  auto host = c.request.host;
  if (host.empty())
    return "//" + c.own_address();
  if (auto colon = host.rfind(':'); colon != host.npos && host.find(']', colon) == host.npos)
    host = host.substr(0, colon);
  return "//" + std::string(host) + ':' + std::to_string(c.context().options.http.port);
}

// --- start page ---

/// The relative path from a page to the files of the console, which are below the context path.
std::string folder_of_console(const http_call& c, std::string_view context_path) {
  auto uri = c.request.uri;
  if (uri == "/")
    return context_path.empty() ? "" : std::string(context_path.substr(1)) + '/';
  if (c.row->path.empty()) // the context path without its final slash
    return std::string(uri.substr(uri.rfind('/') + 1)) + '/';
  return uri.ends_with('/') && c.row->path != "/" ? "../" : "";
}

std::optional<reply> main_start_page(http_call& c) {
  auto page = console_page(c, folder_of_console(c, c.context().options.http.context_path));
  return page ? std::move(page) : start_page(c, {});
}

/// The console port has fewer paths, so the links lead to the main port.
std::optional<reply> console_start_page(http_call& c) {
  auto page = console_page(c, folder_of_console(c, c.context().options.http.console_context_path));
  return page ? std::move(page) : start_page(c, main_port(c));
}

// --- list of the admin API ---

/// Sorted by path and method.
std::vector<api_call> admin_calls() {
  auto calls = all_calls();
  std::erase_if(calls, [](auto& x) { return !x.path.starts_with("/nacre/admin/"); });
  std::ranges::sort(calls, [](auto& a, auto& b) {
    return std::tie(a.path, a.method) < std::tie(b.path, b.method);
  });
  return calls;
}

/// Addresses with a placeholder such as `{id}` don't work as links.
bool is_link(const api_call& x) { return x.method == http_method::get && x.more.shown_as.empty(); }

reply admin_page() {
  std::string content = "<h1>nacre: what this node is doing</h1>\n<table>\n";
  for (auto& x : admin_calls()) {
    auto about = openapi::summary_with_parameters(x);
    auto call = std::string(name_of(x.method)).append(" ").append(x.shown_path());
    content += is_link(x)
                 ? row(x.path, about)
                 : "<tr><td>" + escaped(call) + "</td><td>" + escaped(about) + "</td></tr>\n";
  }
  return page(content + "</table>\n");
}

/// Returns a page to browsers, whose agents all contain `Mozilla`, and JSON to other programs.
std::optional<reply> list_admin_calls(http_call& c) {
  if (c.request.user_agent.starts_with("Mozilla/"))
    return admin_page();
  json_writer out;
  out.begin_object().key("endpoints").begin_array();
  for (auto& x : admin_calls())
    out.begin_object()
      .field("method", name_of(x.method))
      .field("path", x.shown_path())
      .field("parameters", openapi::listed_parameters(x))
      .field("about", x.about)
      .end_object();
  out.end_array().end_object();
  return json_reply(out.take());
}

std::optional<reply> show_openapi(http_call& c) {
  static std::mutex lock;
  static std::map<std::pair<bool, std::string>, std::string> documents;
  bool is_console = c.routes->port() == console_api;
  auto& http = c.context().options.http;
  auto& context_path = is_console ? http.console_context_path : http.context_path;
  std::lock_guard guard(lock);
  auto& text = documents[{is_console, context_path}];
  if (text.empty())
    text = openapi::document(is_console ? console_calls() : all_calls(), "/", context_path);
  auto answer = json_reply("");
  answer.shared[0] = text;
  return answer;
}

/// The same page at several paths.
std::vector<api_call> pages_at(std::initializer_list<std::string_view> paths, handler show,
                               const call_details& more = {}) {
  std::vector<api_call> calls;
  for (auto path : paths)
    calls.push_back({http_method::get, path, main_api, show, api_style::v1, open_to_all,
                     cost::small, "Shows the web console, or without it the state of the node",
                     more});
  return calls;
}

} // namespace

std::vector<api_call> start_pages() {
  // The context path without and with a final slash. The second also serves `/` of the port.
  auto calls = pages_at({"", "/", "/index.html"}, main_start_page);
  calls.push_back({http_method::get, "/nacre/admin", main_api, list_admin_calls, api_style::own,
                   needs_login(reveals::nothing), cost::scan, "Lists the calls of the admin API"});
  calls.push_back({http_method::get, "/nacre/admin/openapi.json", main_api, show_openapi,
                   api_style::own, needs_login(reveals::nothing), cost::scan,
                   "Describes all calls in OpenAPI 3"});
  return calls;
}

std::vector<api_call> console_start_pages() {
  return pages_at({"", "/", "/index.html", "/next"}, console_start_page, {.counted_as = "/"});
}

} // namespace nacre
