#include "actors/bridge/settings_import.hpp"

#include <set>

#include "actors/base/joined_tickets.hpp"
#include "config/join_list.hpp"
#include "protocol/bridge/settings_sides.hpp"

namespace nacre {

settings_update changes_of_settings(const node_context& node, const service_key& service,
                                    const service_metadata& theirs, const synced_settings& synced) {
  auto ours = node.naming.metadata.metadata(service.view());
  auto last = synced.find(service.full_name());
  auto steps = next_settings(ours ? *ours : service_metadata(), theirs,
                             last == synced.end() ? service_metadata() : last->second);
  settings_update changes;
  auto name = replicated::name_of(service);
  if (steps.service)
    changes.commands.emplace_back(replicated::update_service{name, std::move(*steps.service)});
  for (auto& [cluster, settings] : steps.clusters)
    changes.commands.emplace_back(replicated::put_cluster{name, false, cluster, settings});
  changes.kept = join_list(steps.kept, ", ");
  return changes;
}

void settings_import::start(std::deque<service_ref> services) {
  std::set<std::string> names;
  for (auto& x : services)
    names.insert(x->full_name());
  auto is_gone = [&](auto& x) { return !names.contains(x.first); };
  std::erase_if(synced_, is_gone);
  std::erase_if(kept_, is_gone);
  std::erase_if(failed_, is_gone);
  if (unread_.empty())
    unread_ = std::move(services);
}

void settings_import::check(std::size_t server) {
  if (unread_.empty() || std::exchange(is_reading_, true))
    return;
  auto service = std::move(unread_.front());
  unread_.pop_front();
  read_settings(requests_.pages_of(server), service, [this, service](const nacos_settings& there) {
    is_reading_ = false;
    take(service, there);
  });
}

void settings_import::take(const service_ref& service, const nacos_settings& there) {
  auto name = service->full_name();
  failed_.erase(name);
  // Stored settings fix the kind of a service, which only its instances show.
  if (auto view = node_.naming.directory.find(service->view()); !view || view->instances == 0)
    return;
  if (!there.problem.empty())
    return (void)failed_.emplace(name, there.problem);
  auto changes = changes_of_settings(node_, *service, there.settings, synced_);
  kept_.erase(name);
  if (!changes.kept.empty())
    kept_.emplace(name, changes.kept);
  auto stored = requests_.ticket([this, name, there](const outcome& result) {
    if (!result.ok())
      failed_[name] = result.text;
    else if (!kept_.contains(name))
      synced_[name] = there.settings;
  });
  auto tickets = joined_tickets(changes.commands.size(),
                                [stored](auto& all) { complete(stored, first_error(all)); });
  for (std::size_t i = 0; i < tickets.size(); ++i)
    send_change(node_,
                {std::move(changes.commands[i]), user_of_bridge(link_), std::move(tickets[i])});
}

std::string settings_import::problem() const {
  if (failed_.empty())
    return {};
  auto& [name, why] = *failed_.begin();
  return "the settings of " + name + " can't be copied: " + why;
}

} // namespace nacre
