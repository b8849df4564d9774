#include "actors/xds_table.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

void xds_client::request(const std::string& type_url, xds_request x) {
  std::lock_guard guard(lock_);
  if (requests_.empty())
    caf::anon_send(actor.get(), xds_requested{});
  x.replaces_others = requests_.contains(type_url);
  requests_[type_url] = std::move(x);
}

std::map<std::string, xds_request> xds_client::take_requests() {
  std::lock_guard guard(lock_);
  return std::exchange(requests_, {});
}

std::string xds_client::address() const { return join_host_port(ip, port); }

bool xds_table::add(const xds_client_ptr& x, std::size_t max) {
  std::lock_guard guard(lock_);
  if (streams_.size() >= max)
    return false;
  x->id = ++last_id_;
  streams_.emplace(x->id, x);
  return true;
}

void xds_table::remove(std::uint64_t id) {
  std::lock_guard guard(lock_);
  streams_.erase(id);
}

xds_client_ptr xds_table::find(std::uint64_t id) const {
  std::lock_guard guard(lock_);
  auto found = streams_.find(id);
  return found == streams_.end() ? nullptr : found->second;
}

std::vector<xds_client_ptr> xds_table::all() const {
  std::vector<xds_client_ptr> result;
  std::lock_guard guard(lock_);
  result.reserve(streams_.size());
  for (auto& [id, x] : streams_)
    result.push_back(x);
  return result;
}

std::size_t xds_table::size() const {
  std::lock_guard guard(lock_);
  return streams_.size();
}

void xds_table::follow(const service_ref& service, std::uint64_t id) {
  std::lock_guard guard(lock_);
  followers_[service].insert(id);
}

void xds_table::unfollow(const service_ref& service, std::uint64_t id) {
  std::lock_guard guard(lock_);
  auto& ids = followers_[service];
  ids.extract(id);
  if (ids.empty())
    followers_.erase(service);
}

void xds_table::unfollow_all() {
  std::lock_guard guard(lock_);
  followers_.clear();
}

std::vector<xds_client_ptr> xds_table::followers(const service_ref& service) const {
  std::vector<xds_client_ptr> result;
  std::lock_guard guard(lock_);
  auto found = followers_.find(service);
  if (found == followers_.end())
    return result;
  auto& ids = found->second;
  for (auto id = ids.begin(); id != ids.end(); id = ids.upper_bound(*id))
    if (auto stream = streams_.find(*id); stream != streams_.end())
      result.push_back(stream->second);
  return result;
}

} // namespace nacre
