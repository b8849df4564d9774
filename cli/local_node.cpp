#include "cli/local_node.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <fstream>
#include <map>
#include <sstream>

#include <pwd.h>

#include "config/local_credential_file.hpp"
#include "config/network_list.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

constexpr auto address_file = "http-address";

std::uint32_t hex_number(std::string_view digits) {
  std::uint32_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
  return number;
}

/// /proc/net writes an address as one or four numbers, each in the byte order of the machine.
ip_address address_in_proc(std::string_view digits) {
  constexpr std::size_t word_bytes = 4, word_digits = 8;
  auto address = *parse_ip_address("0.0.0.0");
  for (auto end = address.size(); end > 0 && digits.size() >= word_digits; end -= word_bytes) {
    auto word = hex_number(digits.substr(digits.size() - word_digits));
    std::memcpy(&address[end - word_bytes], &word, word_bytes);
    digits.remove_suffix(word_digits);
  }
  return address;
}

/// The sockets that listen on the node's port: their links, as /proc/PID/fd shows them, and the ids
/// of their users. Nodes can share a port, so sockets with the node's address take precedence.
std::map<std::string, std::string> listening_sockets(const http_address& node) {
  constexpr std::string_view listens = "0A";
  auto wanted = parse_ip_address(node.host == "localhost" ? "127.0.0.1" : node.host);
  std::map<std::string, std::string> exact, others;
  for (auto* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream in(table);
    std::string line;
    std::getline(in, line); // the header
    while (std::getline(in, line)) {
      std::istringstream columns(line);
      std::string slot, local, remote, state, queues, timer, retries, user, timeout, inode;
      columns >> slot >> local >> remote >> state >> queues >> timer >> retries >> user >> timeout
        >> inode;
      auto colon = local.find(':');
      if (state != listens || hex_number(local.substr(colon + 1)) != node.port)
        continue;
      auto& found = address_in_proc(local.substr(0, colon)) == wanted ? exact : others;
      found.emplace("socket:[" + inode + ']', user);
    }
  }
  return exact.empty() ? others : exact;
}

/// The folder of the open store, if this process listens on one of the sockets.
fs::path data_folder_of(const fs::path& process,
                        const std::map<std::string, std::string>& sockets) {
  bool listens = false;
  fs::path folder;
  std::error_code ignored;
  for (fs::directory_iterator file(process / "fd", ignored), end; file != end;
       file.increment(ignored)) {
    auto target = fs::read_symlink(file->path(), ignored);
    listens = listens || sockets.contains(target.string());
    // A node can still be backed up after its store was deleted.
    if (target.filename() == "store.db" || target.filename() == "store.db (deleted)")
      folder = target.parent_path();
  }
  return listens ? folder : fs::path();
}

} // namespace

http_address local_address(const options& opts) {
  auto& address = opts.http.address;
  bool listens_everywhere = address.empty() || address == "0.0.0.0" || address == "::";
  auto tls = tls_settings_of(opts.http);
  tls.enabled = tls.enabled && !tls.plain_too;
  return {listens_everywhere ? "127.0.0.1" : address, opts.http.port, std::move(tls), true};
}

void write_address_file(const fs::path& folder, const http_address& node) {
  std::ofstream(folder / address_file)
    << node.host << ' ' << node.port << ' ' << node.tls.enabled << '\n';
}

void read_address_file(const fs::path& folder, http_address& node) {
  auto found = node;
  if (std::ifstream(folder / address_file) >> found.host >> found.port >> found.tls.enabled)
    node = std::move(found);
}

fs::path data_folder_of(const http_address& node) {
  auto sockets = listening_sockets(node);
  std::error_code ignored;
  for (fs::directory_iterator process("/proc", ignored), end; process != end && !sockets.empty();
       process.increment(ignored))
    if (auto folder = data_folder_of(process->path(), sockets); !folder.empty())
      return folder;
  return {};
}

bool listens_as(const std::string& user, const http_address& node) {
  auto* account = getpwnam(user.c_str());
  auto sockets = listening_sockets(node);
  return account && std::ranges::any_of(sockets, [&](auto& x) {
           return x.second == std::to_string(account->pw_uid);
         });
}

std::string local_authorization(const http_address& node, const fs::path& data_dir) {
  auto folder = data_folder_of(node);
  return read_local_credential(folder.empty() ? data_dir : folder);
}

} // namespace nacre
