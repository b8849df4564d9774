#include "outbound/nacos/changed_services.hpp"

#include <algorithm>
#include <vector>

#include "protocol/text/json_reader.hpp"

namespace nacre {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t services_per_page = 500;
constexpr std::chrono::milliseconds page_patience{30'000};
constexpr std::chrono::milliseconds shortest_pause{2'000};
/// The server gets a pause that is this many times as long as it took to answer.
constexpr int pause_factor = 4;

std::uint64_t hash_of(const json_value& host, std::string_view cluster) {
  std::string text(cluster);
  for (auto* name : {"ip", "port", "weight", "enabled", "valid", "healthy"})
    text += ' ' + host[name].as_text();
  for (auto& [key, value] : host["metadata"].members())
    text.append(" ").append(key).append("=").append(value.string().value_or(""));
  return std::hash<std::string>()(text);
}

} // namespace

void changed_services::watch(const std::string& namespace_id) {
  namespace_id_ = namespace_id;
  if (!next_ && look_ == 0)
    plan(0ms);
}

void changed_services::plan(std::chrono::milliseconds pause) {
  next_ = server_.at(server_.now() + pause, [this] {
    ++look_;
    page_ = 0; // the first one
    started_ = server_.now();
    read_page();
  });
}

void changed_services::read_page() {
  server_.call({"GET",
                "/v1/ns/catalog/services",
                {{"withInstances", "true"},
                 {"namespaceId", namespace_id_},
                 {"pageNo", std::to_string(page_)},
                 {"pageSize", std::to_string(services_per_page)}}},
               server_.now() + page_patience, [this](const result<sdk::http_response>& got) {
                 got && got->status == 200 ? take(got->body) : plan(shortest_pause);
               });
}

void changed_services::take(const std::string& body) {
  json_answer document(body);
  auto all = document.root().elements();
  std::size_t news = 0;
  for (auto& x : all) {
    auto name = x["groupName"].text() + "@@" + x["serviceName"].text();
    std::uint64_t hash = 1;
    for (auto& [cluster, content] : x["clusterMap"].members())
      for (auto& host : content["hosts"].elements())
        hash += hash_of(host, cluster);
    auto& known = known_[name];
    news += std::exchange(known.look, look_) != look_ ? 1 : 0;
    if (std::exchange(known.hash, hash) != hash)
      report_(name);
  }
  // If there are few services, each page contains all of them.
  if (all.size() >= services_per_page && (news > 0 || page_ == 1)) {
    ++page_;
    return read_page();
  }
  std::vector<std::string> gone;
  for (auto& [name, x] : known_)
    if (x.look != look_)
      gone.push_back(name);
  for (auto& name : gone) {
    known_.erase(name);
    report_(name);
  }
  auto took = std::chrono::ceil<std::chrono::milliseconds>(server_.now() - started_);
  plan(std::max(shortest_pause, pause_factor * took));
}

} // namespace nacre
