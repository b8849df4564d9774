// Nacos pushes changes of known configurations, but the bridge only finds new ones in its next
// list.
#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/survey.hpp"
#include "protocol/ai/nacos_files.hpp"

namespace nacre {

namespace {

class uncopied_list final : public survey {
public:
  uncopied_list(const start& x, std::size_t server) : survey(x) {
    read_config_names(requests_.pages_of(server), namespaces_in_use(*node_),
                      [this](const nacos_inventory& found) { report(found); });
  }

private:
  void report(const nacos_inventory& found) const {
    std::set<config_key> all(found.configs.begin(), found.configs.end());
    all.insert(found.in_tenant_public.begin(), found.in_tenant_public.end());
    ai::derived_configs derived;
    for (const auto& key : all)
      derived.add(key);
    auto state = node_->bridges.state.get();
    auto synced = state->synced.find(order_.link.name);
    std::vector<std::string> uncopied;
    for (const auto& key : all) {
      bool is_known = node_->configs.table.find(key)
                      || (synced != state->synced.end() && synced->second.contains(key));
      // The comparison of prompts reports a missing one.
      bool lacks_prompt =
        derived.contains(key) && !node_->configs.table.find(ai::prompt_of(key)->key());
      if (!is_known && !lacks_prompt && !ai::is_internal(key))
        uncopied.push_back(key.text());
    }
    json_writer out;
    write_texts(out.begin_object().field("problem", found.problem), "uncopied", uncopied);
    finish(out.field("hasAiResources", std::ranges::any_of(all, ai::belongs_to_resource)));
  }
};

} // namespace

std::unique_ptr<survey> list_uncopied(const survey::start& x, std::size_t server) {
  return std::make_unique<uncopied_list>(x, server);
}

} // namespace nacre
