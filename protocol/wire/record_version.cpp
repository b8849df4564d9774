#include "protocol/wire/record_version.hpp"

#include <algorithm>

#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/wire_archive.hpp"

namespace nacre {

namespace {

std::string hash_of(const auto&... values) {
  constexpr std::size_t digits = 12;
  wire::frame_writer out;
  out(values...);
  return hex_md5(out.finish()).substr(0, digits);
}

} // namespace

/// Has the number instead of the content, so that nobody can test guesses of a secret with it.
std::string version_of(const config_entry& x, std::string_view gray) {
  const auto* rollout = x.gray(rollout_name);
  if (gray.empty())
    return x.formal
             ? hash_of(x.formal.number, x.formal.details, rollout ? rollout->version.number : 0)
             : "";
  const auto* found = x.gray(gray);
  if (!found)
    return {};
  // A rollout gets more clients without anybody's decision.
  return hash_of(found->version.number, found->version.details,
                 found == rollout ? "" : found->clients);
}

std::string version_of(service_metadata x) {
  for (auto& [name, cluster] : x.clusters)
    cluster.checker.password.clear(); // readers of the service may not test guesses of it
  return hash_of(x);
}

std::string version_of(instance x) {
  x.healthy = true; // checks change it at any time
  return hash_of(x);
}

std::string version_of(std::string_view metadata_id, const override_part& x) {
  return hash_of(std::string(metadata_id), x.what,
                 x.what == override_part::kind::weight ? x.weight : 0.0, x.metadata, x.reason,
                 x.until_ms, x.how == override_part::mode::releasing);
}

std::string version_of(const namespace_record& x) { return hash_of(x); }

std::string version_of(const review_policy& x) { return hash_of(x); }

std::string version_of(const std::vector<std::string>& users,
                       const std::vector<permission>& permissions) {
  return users.empty() && permissions.empty() ? "" : hash_of(users, permissions);
}

void version_set::add(std::string version, bool is_replaced) {
  if (version.empty())
    return;
  if (is_replaced)
    replaced_.insert(version);
  all_.insert(std::move(version));
}

void version_set::add(const version_set& other) {
  all_.insert(other.all_.begin(), other.all_.end());
  replaced_.insert(other.replaced_.begin(), other.replaced_.end());
}

bool version_set::allows(std::string_view seen) const {
  auto list = split(seen, ',');
  std::set<std::string_view> named(list.begin(), list.end());
  named.erase(no_version);
  return std::ranges::all_of(named, [&](auto x) { return all_.contains(x); })
         && std::ranges::all_of(replaced_, [&](auto& x) { return named.contains(x); });
}

std::string version_set::replaced() const {
  std::string text;
  for (const auto& x : replaced_)
    text.append(text.empty() ? "" : ",").append(x);
  return text.empty() ? std::string(no_version) : text;
}

} // namespace nacre
