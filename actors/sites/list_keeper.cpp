#include "actors/sites/list_keeper.hpp"

#include <algorithm>

#include "actors/limit_figures.hpp"
#include "actors/naming/service.hpp"
#include "protocol/sites/dubbo.hpp"
#include "protocol/sites/rules.hpp"

namespace nacre {

namespace {

bool is_same_list(const foreign_list& a, const foreign_list& b) {
  auto same = [](auto& x, auto& y) { return std::ranges::equal(x, y, same_instance); };
  return a.left_out == b.left_out && same(a.instances, b.instances) && same(a.waiting, b.waiting);
}

} // namespace

bool lacks_dubbo_metadata(const node_context& node, const service_key& service, const instance& x) {
  auto key = metadata_config(service, x);
  return key && !node.configs.table.find(*key);
}

list_keeper::list_keeper(node_context_ptr node, const followed_site& site, caf::local_actor* owner)
  : node_(std::move(node)),
    table_(node_->sites.table),
    site_(site.name),
    needs_metadata_(site.dubbo),
    reader_(site, node_->checks),
    owner_(owner) {}

void list_keeper::take_page(const json_value& answer) {
  if (answer["fresh"].boolean() == true) {
    named_.emplace();
    lacks_services_ = false;
  }
  for (auto& one : answer["services"].elements()) {
    auto service = reader_.service_of(one);
    if (!service)
      continue;
    service = node_->naming.directory.shared_key(service->view());
    if (put(service, reader_.list_of(one)) && named_)
      named_->insert(service);
  }
  // A node that has just started may only lack a service because its providers aren't back yet.
  if (!named_ || answer["more"].boolean() == true || answer["justStarted"].boolean() == true)
    return;
  for (auto& [service, list] : table_.lists_of(site_))
    if (!named_->contains(service) && sites::holds(sites::rule::drop_unnamed_lists))
      drop(service);
  named_.reset();
}

bool list_keeper::keeps_old_lists() const {
  return named_ && std::ranges::any_of(table_.lists_of(site_), [this](auto& x) {
           return !named_->contains(x.first)
                  && !(x.second->instances.empty() && x.second->waiting.empty());
         });
}

void list_keeper::filter_again(const ticket_ptr& done) {
  for (auto& [service, before] : table_.lists_of(site_)) {
    if (!reader_.follows(service->view())) {
      drop(service, done);
      continue;
    }
    foreign_list list{before->site, {}, {}, before->left_out};
    for (auto* part : {&before->instances, &before->waiting})
      for (auto& x : *part)
        reader_.keep(x, list);
    put(service, std::move(list));
  }
}

void list_keeper::release_waiting() {
  auto version = node_->configs.table.version();
  if (!needs_metadata_ || std::exchange(configs_seen_, version) == version)
    return;
  for (auto& [service, before] : table_.waiting_lists_of(site_)) {
    auto list = *before;
    for (auto& x : std::exchange(list.waiting, {}))
      list.instances.push_back(std::move(x));
    put(service, std::move(list));
  }
}

void list_keeper::notify_all(const ticket_ptr& done) const {
  for (auto& [service, list] : table_.lists_of(site_))
    notify(service, done);
}

bool list_keeper::put(const service_ref& service, foreign_list list) {
  if (list.instances.empty() && list.left_out == left_out_counts()) {
    drop(service);
    return false;
  }
  auto before = table_.find(site_, service);
  if (!before && std::cmp_greater_equal(table_.services(), foreign_limits_of(*node_).services)
      && !table_.has(service)) {
    lacks_services_ = true;
    refuse(*service, "half of nacre.limits.services");
    return false;
  }
  if (auto limit = exceeded_limit(before.get(), list); !limit.empty()) {
    list.left_out.too_many += static_cast<std::uint32_t>(list.instances.size());
    list.instances.clear();
    refuse(*service, limit);
  }
  hold_back_providers(*service, list);
  if (before && is_same_list(*before, list))
    return true;
  list.instances.shrink_to_fit();
  table_.set(site_, service, std::make_shared<const foreign_list>(std::move(list)));
  if (notify(service))
    return true;
  table_.set(site_, service, nullptr);
  lacks_services_ = true;
  refuse(*service, "nacre.limits.services");
  return false;
}

void list_keeper::drop(const service_ref& service, const ticket_ptr& done) {
  if (!table_.find(site_, service))
    return;
  table_.set(site_, service, nullptr);
  notify(service, done);
}

/// Some consumers ask for the metadata only once, when they first see a provider.
void list_keeper::hold_back_providers(const service_key& service, foreign_list& list) const {
  if (!needs_metadata_)
    return;
  for (auto& x : std::exchange(list.instances, {})) {
    auto& part = lacks_dubbo_metadata(*node_, service, x) ? list.waiting : list.instances;
    part.push_back(std::move(x));
  }
}

std::string_view list_keeper::exceeded_limit(const foreign_list* before,
                                             const foreign_list& list) const {
  auto max = foreign_limits_of(*node_);
  auto then = table_.totals();
  if (before)
    then.add(*before, -1);
  then.add(list);
  return then.instances + then.waiting > max.instances ? "nacre.sites.instances-max"
         : then.bytes > max.bytes                      ? "a quarter of nacre.limits.memory-bytes"
                                                       : "";
}

bool list_keeper::notify(const service_ref& service, const ticket_ptr& done) const {
  return send_to_service(owner_, node_, service, foreign_lists_changed{done});
}

void list_keeper::refuse(const service_key& service, std::string_view limit) {
  node_->sites.refused_lists.add(node_->clock.steady(), "the list of " + service.full_name()
                                                          + " at the site " + site_ + " exceeds "
                                                          + std::string(limit));
}

} // namespace nacre
