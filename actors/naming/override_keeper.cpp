#include "actors/naming/override_keeper.hpp"

#include <algorithm>
#include <set>

#include "actors/base/wall_deadline.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/naming/override_json.hpp"
#include "protocol/bridge/bridge_overrides.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

using replicated::name_of;

namespace {

/// Maximum number of expired overrides of one service that are removed in one batch.
constexpr std::size_t expired_at_once_max = 10'000;

/// A silent member may still serve instances that the other nodes have removed.
bool knows_all_instances(const node_context& node) {
  if (why_in_doubt(node) != obstacle::none)
    return false;
  auto view = node.cluster ? node.cluster->now() : nullptr;
  return !view || std::ranges::all_of(view->members(), [](const member& x) {
    return x.state == member_state::up || x.dead;
  });
}

/// How long an instance that an operator has taken offline without an end may stay away.
constexpr std::chrono::hours maintenance_max{24};

bool is_maintenance(const override_part& x) {
  return x.what == override_part::kind::offline && x.how != override_part::mode::pinned
         && x.until_ms == 0;
}

/// How long the parts without an end stay after their instance has gone. Nothing if it doesn't
/// matter: there are none, or they wait for the end of a maintenance.
std::optional<milliseconds> kept_for(const node_context& node,
                                     const std::vector<override_part>& parts) {
  auto usual = node.options.cleaning.expired_metadata_expired;
  if (std::ranges::any_of(parts, is_maintenance))
    return std::max<milliseconds>(usual, maintenance_max);
  auto has_end = [](auto& x) { return x.until_ms != 0; };
  auto is_planned = [&](auto& x) { return x.what == override_part::kind::offline && has_end(x); };
  if (std::ranges::all_of(parts, has_end) || std::ranges::any_of(parts, is_planned))
    return std::nullopt;
  return usual;
}

/// Collects what the keeper ends in one service. All of it stays if it is set again meanwhile.
class endings {
public:
  explicit endings(const service_key& service)
    : whole_{name_of(service), {}}, parts_{name_of(service), {}} {}

  void end(const std::string& id, const instance_override& x) {
    if (whole_.marks.size() < expired_at_once_max)
      whole_.marks.push_back({id, x.set_ms});
  }

  void end_if(const std::string& id, const instance_override& x, auto has_ended) {
    auto parts = parts_of(&x);
    // What was set after a release may be meant for the next owner of the address.
    auto goes = [&](const override_part& part) {
      return has_ended(part) || std::ranges::any_of(parts, [&](auto& one) {
               return one.how == override_part::mode::releasing && has_ended(one)
                      && part.set_ms <= one.set_ms;
             });
    };
    if (std::ranges::all_of(parts, goes))
      return end(id, x);
    for (auto& one : parts)
      if (goes(one))
        change({id, one, true});
  }

  void change(part_change x) {
    if (parts_.changes.size() >= expired_at_once_max)
      return;
    versions_.add(version_of(x.metadata_id, x.part));
    parts_.changes.push_back(std::move(x));
  }

  void send(const node_context& node) && {
    if (!whole_.marks.empty())
      send_change(node, {std::move(whole_), {}, nullptr, true});
    if (!parts_.changes.empty())
      send_change(node, {.what = std::move(parts_),
                         .by = {},
                         .answer = nullptr,
                         .by_leader_only = true,
                         .if_version = versions_.replaced()});
  }

private:
  replicated::expire_overrides whole_;
  replicated::change_parts parts_;
  version_set versions_;
};

} // namespace

void override_keeper_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->delayed_send(self, context->options.cleaning.expired_metadata_interval, caf::tick_atom_v);
  await_next_end();
}

void override_keeper_state::await_next_end() {
  if (auto end_ms = context->naming.metadata.first_override_end())
    timer.set(self, next_look_at(*end_ms, context->clock), context->clock.steady());
}

void override_keeper_state::on(const schedule_changed&) { await_next_end(); }

void override_keeper_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  await_next_end();
  end_overrides();
}

void override_keeper_state::end_overrides() {
  if (context->clock.awaits_others())
    return;
  auto now = to_ms(context->clock.surely_reached());
  for (auto& service : context->naming.metadata.services_with_ended_overrides(now)) {
    auto overrides = context->naming.metadata.overrides(service->view());
    if (!overrides)
      continue;
    endings all(*service);
    for (auto& [id, x] : *overrides)
      all.end_if(id, *x, [&](auto& one) { return one.until_ms != 0 && one.until_ms <= now; });
    std::move(all).send(*context);
  }
}

void override_keeper_state::expire_overrides(const service_ref& service, bool is_sure) {
  auto overrides = context->naming.metadata.overrides(service->view());
  if (!overrides)
    return;
  std::set<std::string> present;
  if (auto view = context->naming.directory.find(service->view()))
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        present.insert(one.metadata_id());
    });
  auto now = context->clock.steady();
  auto expired = context->options.cleaning.expired_metadata_expired;
  std::set<std::string> bridges;
  auto state = context->bridges.state.get();
  for (auto& [link, settings] : state->links)
    bridges.insert(user_of_bridge(link));
  endings all(*service);
  for (auto& [id, content] : *overrides) {
    auto mark = std::pair(service, id);
    if (is_hold(*content)) { // its bridge ends it, or it ends with its bridge
      if (!bridges.contains(content->set_by))
        all.end(id, *content);
      continue;
    }
    auto kept =
      !is_sure || present.contains(id) ? std::nullopt : kept_for(*context, parts_of(content.get()));
    if (!kept) {
      absent_since.erase(mark);
      continue;
    }
    auto absent = now - absent_since.try_emplace(mark, now).first->second;
    if (absent >= *kept)
      all.end_if(id, *content, [](auto& x) { return x.until_ms == 0; });
    else if (absent >= expired)
      for (auto x : content->parts)
        if (is_maintenance(x)
            && std::exchange(x.how, override_part::mode::outlived) != override_part::mode::outlived)
          all.change({id, std::move(x)});
  }
  std::move(all).send(*context);
}

/// Lists overrides. Each is kept until its end. Without one, it is kept as long as its instance
/// exists, and for a while after that.
void override_keeper_state::on(const describe_overrides& msg) {
  auto& store = context->naming.metadata;
  auto services = msg.service ? std::vector{msg.service} : store.overridden_services();
  std::sort(services.begin(), services.end()); // the same order on every page
  std::size_t found = 0;
  json_writer out;
  out.begin_object().key("overrides").begin_array();
  for (auto& service : services) {
    auto overrides = store.overrides(service->view());
    if (!overrides || !msg.rights.may_read(service->view())
        || (!msg.namespace_id.empty() && service->namespace_id != msg.namespace_id))
      continue;
    auto number = found;
    found += overrides->size();
    if (found <= msg.offset || number >= msg.offset + msg.limit)
      continue;
    for (auto& [id, x] : *overrides) {
      bool is_wanted = number >= msg.offset && number < msg.offset + msg.limit;
      ++number;
      if (!is_wanted)
        continue;
      out.begin_object()
        .field("namespaceId", service->namespace_id)
        .field("service", service->grouped_name())
        .field("instance", id);
      write_override(out, id, *x);
      auto kept = kept_for(*context, parts_of(x.get()));
      if (auto absent = absent_since.find({service, id}); kept && absent != absent_since.end())
        out.field("holdsUntil", to_ms(context->clock.wall(absent->second + *kept)));
      else
        out.null_field("holdsUntil"); // its instance may exist
      out.end_object();
    }
  }
  out.end_array().field("found", found).end_object();
  complete(msg.answer, {ec::none, out.take()});
}

void override_keeper_state::on(const caf::tick_atom&) {
  self->delayed_send(self, context->options.cleaning.expired_metadata_interval, caf::tick_atom_v);
  if (context->cluster && !context->cluster->serves())
    return absent_since.clear(); // instances of other nodes may not be known yet
  bool is_sure = knows_all_instances(*context);
  for (auto& service : context->naming.metadata.overridden_services())
    expire_overrides(service, is_sure);
  // Forget overrides that were removed for another reason.
  std::erase_if(absent_since, [this](const auto& mark) {
    auto overrides = context->naming.metadata.overrides(mark.first.first->view());
    return !overrides || !overrides->contains(mark.first.second);
  });
}

// --- status ---

std::string override_keeper_state::summary() const {
  return counted(context->naming.metadata.overridden_services().size(), "service")
         + " with overrides";
}

void override_keeper_state::details(json_writer& out) const {
  out.field("servicesWithOverrides", context->naming.metadata.overridden_services().size());
}

override_keeper_actor::behavior_type
override_keeper(override_keeper_actor::stateful_pointer<override_keeper_state> self,
                node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
