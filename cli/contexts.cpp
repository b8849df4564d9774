#include "cli/contexts.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <system_error>

#include <pwd.h>
#include <unistd.h>

#include "cli/failure.hpp"
#include "cli/read_content.hpp"
#include "config/config_error.hpp"
#include "config/secret_file.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::cli {

namespace fs = std::filesystem;

namespace {

/// An absolute path from the environment, or an empty one.
fs::path folder_from(const char* variable) {
  const char* value = std::getenv(variable);
  fs::path folder(value ? value : "");
  return folder.is_absolute() ? folder : fs::path();
}

fs::path home_folder() {
  if (auto home = folder_from("HOME"); !home.empty())
    return home;
  auto* user = getpwuid(getuid());
  return user ? user->pw_dir : "/";
}

std::string variable_text(const char* name) {
  const char* value = std::getenv(name);
  return value ? value : "";
}

} // namespace

const context& contexts::find(const std::string& name) const {
  auto found = std::ranges::find_if(all, [&](auto& x) { return x.name == name; });
  if (found == all.end())
    throw failure("there is no context " + in_quotes(name) + ", see nacre context list",
                  exit_status::not_found);
  return *found;
}

fs::path contexts_file() {
  auto folder = folder_from("XDG_CONFIG_HOME");
  return (folder.empty() ? home_folder() / ".config" : folder) / "nacre" / "contexts.json";
}

contexts load_contexts(const fs::path& file) {
  contexts result;
  std::error_code error;
  if (!fs::exists(file, error) && !error)
    return result;
  std::ifstream in(file, std::ios::binary);
  json_document text(std::string(std::istreambuf_iterator<char>(in), {}));
  if (!in || !text.root().is_object())
    throw failure(file.string() + " can't be read, or is not valid JSON");
  if (auto current = text.root()["current"].text(); !current.empty())
    result.current = current;
  for (auto& x : text.root()["contexts"].elements())
    result.all.push_back({x["name"].text(), x["server"].text(), x["user"].text(),
                          x["password"].text(), x["caFile"].text(), x["certFile"].text(),
                          x["keyFile"].text()});
  return result;
}

contexts usable_contexts() {
  auto known = load_contexts(contexts_file());
  context x{"NACRE_SERVER", variable_text("NACRE_SERVER"), variable_text("NACRE_USER"),
            variable_text("NACRE_PASSWORD")};
  if (auto file = variable_text("NACRE_PASSWORD_FILE"); !file.empty() && x.password.empty()) {
    auto text = read_text(file);
    x.password = text.substr(0, text.find_first_of("\r\n"));
  }
  if (x.user.empty() != x.password.empty() || (!x.user.empty() && x.server.empty()))
    throw failure("a login from the environment needs NACRE_SERVER, NACRE_USER, and NACRE_PASSWORD "
                  "or NACRE_PASSWORD_FILE",
                  exit_status::wrong_usage);
  if (!x.server.empty())
    known.of_environment = std::move(x);
  return known;
}

void save_contexts(const fs::path& file, const contexts& x) {
  json_writer out;
  out.begin_object().field("current", x.current).key("contexts").begin_array();
  for (auto& one : x.all)
    out.begin_object()
      .field("name", one.name)
      .field("server", one.server)
      .field("user", one.user)
      .field("password", one.password)
      .field("caFile", one.ca_file)
      .field("certFile", one.cert_file)
      .field("keyFile", one.key_file)
      .end_object();
  out.end_array().end_object();
  try {
    fs::create_directories(file.parent_path());
    write_secret_file(file, out.take() + '\n');
  } catch (const std::system_error& failed) {
    throw failure("the contexts can't be saved: " + std::string(failed.what()));
  }
}

} // namespace nacre::cli
