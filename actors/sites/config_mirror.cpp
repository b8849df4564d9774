#include "actors/sites/config_mirror.hpp"

#include "protocol/text/counted.hpp"

namespace nacre {

void config_mirror_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  on(sites_changed{});
}

void config_mirror_state::on(const sites_changed&) {
  if (!context->sites.network)
    return;
  auto settings = context->sites.settings.get();
  auto is_outdated = [&](auto& x) {
    auto* site = settings->find(x.first);
    return !site || *site != x.second->client.site();
  };
  std::erase_if(mirrors, is_outdated);
  std::erase_if(watches, is_outdated);
  std::erase_if(dubbo, is_outdated);
  for (auto& site : settings->followed) {
    if (!mirrors.contains(site.name)) {
      mirrors[site.name] = std::make_unique<mirror_copy>(context, site, self, ++last_client);
      watches[site.name] = std::make_unique<home_watch>(context, site, self, ++last_client);
    }
    mirrors[site.name]->wake();
    if (site.dubbo && !dubbo.contains(site.name))
      dubbo[site.name] = std::make_unique<dubbo_copy>(context, site, self, ++last_client);
  }
  run();
}

void config_mirror_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    run();
}

void config_mirror_state::run() {
  auto now = context->clock.steady();
  auto step = [&](auto& x) {
    x.step(now);
    if (auto due = x.client.due())
      timer.set(self, *due, now);
  };
  mirror_view view;
  for (auto& [site, x] : mirrors) {
    step(*x);
    x->add_to(view);
  }
  for (auto& [site, x] : watches) {
    step(*x);
    x->add_to(view);
  }
  for (auto& [site, x] : dubbo) {
    step(*x);
    if (auto problem = x->problem(); !problem.empty() && leads_here(*context))
      view.dubbo_problems[site] = std::move(problem);
  }
  context->sites.copies.set(std::make_shared<const mirror_view>(std::move(view)));
}

std::string config_mirror_state::summary() const {
  return counted(context->sites.mirrors.get()->mirrors.size(), "mirror");
}

void config_mirror_state::details(json_writer& out) const {
  out.field("mirrors", context->sites.mirrors.get()->mirrors.size())
    .field("sitesWithDubbo", dubbo.size())
    .field("copiesHere", leads_here(*context));
}

config_mirror_actor::behavior_type
config_mirror(config_mirror_actor::stateful_pointer<config_mirror_state> self,
              node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
