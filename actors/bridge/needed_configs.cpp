#include "actors/bridge/needed_configs.hpp"

#include "actors/bridge/config_requests.hpp"
#include "protocol/ai/nacos_files.hpp"
#include "protocol/sites/dubbo.hpp"

namespace nacre {

namespace {

/// Revisions of old deployments are forgotten.
constexpr std::size_t known_max = 10'000;

} // namespace

bool needed_configs::are_here(const service_key& service, const instance& x, std::size_t server,
                              std::function<void()> retry) {
  auto key = metadata_config(service, x);
  if (!key || node_->configs.table.find(*key))
    return true;
  if (known_.size() > known_max)
    known_.clear();
  auto [known, is_new] = known_.emplace(*key, progress::under_way);
  if (is_new)
    copy_new_config(*node_, requests_, server, link_, *key,
                    [this, key = *key, retry = std::move(retry)] {
                      known_[key] = progress::done;
                      retry();
                    });
  return known->second == progress::done;
}

void copy_new_config(const node_context& node, nacos_requests& requests, std::size_t server,
                     const std::string& link, const config_key& key, std::function<void()> done) {
  auto query = [key](nacos_api api) { return nacos::config_query(api, key); };
  requests.get(server, query,
               [&node, &requests, key, by = user_of_bridge(link),
                done = std::move(done)](const nacos_page& page) {
                 auto read = nacos::read_config(page, key);
                 // Only the exchange knows whether a `KEY.json` is derived from a prompt.
                 if (!read.found || read.encrypted_md5 || ai::is_internal(key)
                     || ai::prompt_of(key))
                   return done();
                 read.found->user = by;
                 auto publish = configs::make_publish(std::move(*read.found), node.checks);
                 if (!publish)
                   return done();
                 publish->only_if = configs::publish::condition::is_new;
                 send_change(node, {replicated::change_config{std::move(*publish)}, by,
                                    requests.ticket([done](const outcome&) { done(); })});
               });
}

} // namespace nacre
