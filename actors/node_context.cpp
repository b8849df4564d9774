#include "actors/node_context.hpp"

#include "protocol/configs/content_format.hpp"
#include "protocol/review/direct_change.hpp"

namespace nacre {

node_context::node_context(nacre::options opts, std::size_t shards_count, clock_source machine)
  : options(std::move(opts)),
    checks{options.limits.param_check_enabled, options.limits.metadata_chars_max},
    clock(machine),
    runtime(std::move(machine)),
    naming(shards_count),
    configs(options.configs.cache_bytes_max),
    access(options.access),
    push(options.push),
    memory(options.limits),
    discovery(options, static_cast<std::size_t>(memory.all.max())) {
  warm_up.is_over = options.push.warm_up == milliseconds(0);
  if (options.dns.enabled || options.xds.enabled)
    naming.directory.keep_in(discovery.names);
}

wall_time node_context::next_ref_time() const {
  auto wall = cluster ? wall_time() : clock.wall();
  auto now = clock.steady();
  if (!cluster)
    clock.common.agree(wall, wall, now);
  return hybrid_clock::time_of(clock.common.now(now));
}

void send_change(const node_context& context, propose change) {
  caf::anon_send(context.store.change_keeper.get(), std::move(change));
}

std::optional<std::string> refusal_of(const node_context& context, const configs::change& x,
                                      std::string_view by) {
  // A move of the home waits until no gray version is left.
  auto* removal = std::get_if<configs::remove>(&x);
  bool ends_gray =
    std::holds_alternative<configs::stop_rollout>(x) || (removal && !removal->gray.empty());
  if (auto* key = configs::changed_key(x))
    if (auto why = ends_gray ? context.sites.mirrors.get()->refusal_of(*key)
                             : context.sites.refusal_of(*key))
      return why;
  return reviews::refusal_of(*context.configs.reviews.get(), x, by);
}

outcome limit_reached(const node_context& context, refusal_counter& refused, std::string why) {
  refused.add(context.clock.steady(), why);
  return {ec::limit_reached, std::move(why)};
}

std::function<bool()> syntax_time_limit(const node_context& context) {
  return [&context, deadline = context.clock.steady() + syntax_timeout] {
    return context.stopping || context.clock.steady() >= deadline;
  };
}

outcome services_limit_reached(node_context& context) {
  return limit_reached(context, context.naming.refused.services,
                       "service limit reached ("
                         + std::to_string(context.options.limits.services_max) + ')');
}

} // namespace nacre
