#include "tests/kit/hook/undescribed.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <set>

#include "http/openapi/descriptions.hpp"
#include "http/server/api_table.hpp"

namespace nacre {

namespace {

std::mutex read_keys_lock;
std::map<std::string, std::set<std::string>> read_keys;

std::string route_of(const api_call& row) {
  return std::string(name_of(row.method)).append(" ").append(row.path);
}

void note_read(const api_call& row, std::string_view key) {
  std::lock_guard guard(read_keys_lock);
  if (!key.empty()) // stands for "no second name"
    read_keys[route_of(row)].emplace(key);
}

std::optional<reply> list_undescribed(http_call&) { return text_reply(undescribed_parameters()); }

} // namespace

void watch_parameters() { parameters::on_read = note_read; }

std::string undescribed_parameters() {
  std::lock_guard guard(read_keys_lock);
  std::string lines;
  for (auto& row : all_calls()) {
    auto keys = read_keys[route_of(row)];
    if (keys.erase("Authorization") > 0) // the handler checks a login, which any call can have
      for (auto* key : {"accessToken", "username", "password"})
        keys.erase(key);
    if (!keys.empty() && openapi::descriptions::get().find(row))
      for (auto& x : openapi::descriptions::get().parameters_of(row))
        keys.erase(x.name);
    for (auto& key : keys)
      lines += route_of(row) + " reads " + key + '\n';
  }
  return lines;
}

void add_undescribed_call(api_table& table) {
  watch_parameters();
  table.add({http_method::get, "/nacre/test/undescribed", main_api, list_undescribed,
             api_style::own, open_to_all, cost::scan, "Lists parameters without a description"});
}

} // namespace nacre
