#include "config/local_options.hpp"

#include <cerrno>

#include <unistd.h>

#include "config/config_error.hpp"
#include "config/installed_service.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

command_line without_file(command_line line) {
  line.config_file = "/dev/null";
  return line;
}

bool is_denied(const fs::path& file) { return eaccess(file.c_str(), R_OK) != 0 && errno == EACCES; }

bool can_list(const fs::path& folder) { return eaccess(folder.c_str(), R_OK | X_OK) == 0; }

bool is_same(const fs::path& a, const fs::path& b) {
  std::error_code missing;
  return a.lexically_normal() == b.lexically_normal() || fs::equivalent(a, b, missing);
}

/// Reads the settings without the properties file if it can't be used.
local_settings settings_of(const node_start& node) {
  local_settings result;
  try {
    result.values = read_options(node);
  } catch (const config_error& failed) {
    result.values = read_options({without_file(node.line), node.variables});
    result.problem = failed.what();
    if (auto file = find_properties(node); is_denied(file))
      result.denied = file;
  }
  return result;
}

local_settings settings_of(const installed_service& service) {
  auto result = settings_of(service.start);
  result.user = service.user;
  if (!service.problem.empty())
    result.problem = service.problem;
  auto& tls = result.values.http.tls;
  auto& folder = service.start.folder;
  result.values.data_dir = folder / result.values.data_dir;
  if (service.lacks_variables || result.values.data_dir.string().contains('%'))
    result.folder_problem = "a path in nacre.service has a % specifier, which only systemd knows";
  for (auto* path :
       {&tls.certificate_file, &tls.key_file, &tls.trust_file, &tls.key_store, &tls.trust_store})
    if (!path->empty())
      *path = folder / *path;
  return result;
}

/// Whether the user's words or the current folder describe another node than the service.
/// @param named the data folder that the user named, or an empty path
bool is_another(const node_start& own, const fs::path& named, const installed_service& service,
                const fs::path& folder_of_service) {
  if (!named.empty() && !is_same(named, folder_of_service))
    return true;
  bool names_file = !own.line.config_file.empty() || own.variables.contains("NACRE_CONFIG");
  auto file = find_properties(own);
  if (!file.empty() && (names_file || !is_denied(file)))
    return !is_same(file, find_properties(service.start));
  return named.empty() && can_list(options{}.data_dir) && !can_list(folder_of_service);
}

} // namespace

void local_settings::choose_port(std::uint16_t port) {
  names_port = true;
  if (port == values.http.port)
    return;
  values.http.port = port;
  user.clear();
  if (!names_folder)
    values.data_dir = options{}.data_dir;
}

std::string local_settings::doubt() const {
  if (denied.empty() || names_port)
    return {};
  return "can't read " + denied.string() + ", so this asks port " + std::to_string(values.http.port)
         + ": use sudo, or --server";
}

std::string shown_folder(const fs::path& folder) {
  bool needs_start = folder.is_relative() && !folder.string().starts_with('.');
  return (needs_start ? "./" : "") + folder.string();
}

local_settings local_options(const command_line& line, const environment& variables,
                             const fs::path& root) {
  node_start own{line, variables};
  node_start words{without_file(line), variables};
  options nothing;
  nothing.data_dir.clear();
  nothing.http.port = 0;
  auto named = read_options(words, nothing);
  auto result = settings_of(own);
  if (auto service = find_installed_service(root)) {
    auto installed = settings_of(*service);
    if (!is_another(own, named.data_dir, *service, installed.values.data_dir)) {
      result = installed;
      result.values = read_options(words, installed.values);
      result.values.http.port = installed.values.http.port;
    }
  }
  result.names_folder = !named.data_dir.empty();
  if (named.http.port != 0)
    result.choose_port(named.http.port);
  return result;
}

} // namespace nacre
