// Nacos pushes changes of known configurations, but the bridge only finds new ones in its next
// list.
#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/survey.hpp"
#include "protocol/ai/nacos_files.hpp"

namespace nacre {

namespace {

class uncopied_count final : public survey {
public:
  uncopied_count(const start& x, std::size_t server) : survey(x) {
    read_config_names(requests_.pages_of(server), namespaces_in_use(*node_),
                      [this](const nacos_inventory& found) { report(found); });
  }

private:
  void report(const nacos_inventory& found) const {
    std::set<config_key> left(found.configs.begin(), found.configs.end());
    left.insert(found.in_tenant_public.begin(), found.in_tenant_public.end());
    for (const auto& key : found.configs)
      if (auto derived = ai::latest_prompt_of(key))
        left.erase(*derived);
    auto state = node_->bridges.state.get();
    auto synced = state->synced.find(order_.link.name);
    std::erase_if(left, [&](auto& key) {
      return ai::is_internal(key) || node_->configs.table.find(key)
             || (synced != state->synced.end() && synced->second.contains(key));
    });
    json_writer out;
    finish(out.begin_object().field("problem", found.problem).field("uncopied", left.size()));
  }
};

} // namespace

std::unique_ptr<survey> count_uncopied(const survey::start& x, std::size_t server) {
  return std::make_unique<uncopied_count>(x, server);
}

} // namespace nacre
