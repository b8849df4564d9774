#include "actors/xds/xds_catalog.hpp"

#include <algorithm>

#include "actors/cluster/readiness.hpp"
#include "actors/xds/xds_stream.hpp"
#include "logging/logs.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

constexpr milliseconds xds_check_interval{100};

/// Each change makes clients read the whole list again.
constexpr milliseconds xds_list_interval{1'000};

void end_as_unavailable(const xds_client& client, std::string_view why) {
  if (auto link = client.link.lock())
    link->close(xds_end::unavailable, why);
}

} // namespace

void xds_catalog_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  auto& table = context->discovery.xds.streams;
  table.unfollow_all();
  context->discovery.xds.left_out.set({});
  for (auto& x : table.all())
    if (supervise(x->id))
      caf::anon_send(x->actor.get(), xds_catalog_restarted{});
}

// --- streams ---

void xds_catalog_state::on(const supervise_xds_stream& msg) { supervise(msg.stream); }

xds_catalog_state::stream* xds_catalog_state::supervise(std::uint64_t id) {
  if (auto known = streams.find(id); known != streams.end())
    return &known->second;
  auto client = context->discovery.xds.streams.find(id);
  auto actor = client ? client->actor.get() : xds_stream_actor();
  if (!actor)
    return nullptr;
  children.watch<xds_stream_state>(xds_stream_state::key_of(*client), actor);
  stream_of_actor[actor.id()] = id;
  auto now = context->clock.steady();
  timer.set_after(self, xds_check_interval, now);
  return &(streams[id] = {std::move(client), {.stream = id}});
}

void xds_catalog_state::on_down(const caf::down_msg& msg) {
  auto id = stream_of_actor.extract(msg.source.id());
  if (!id)
    return;
  auto& x = streams.at(id.mapped());
  if (auto failed = children.on_down(msg, context->clock.steady())) {
    logs::node.warn("xds-stream-failed {}: {}; its client reconnects", failed->key, failed->reason);
    children.forget(failed->key);
  }
  end_as_unavailable(*x.client, "the stream has failed");
  set_watch(x, {.stream = id.mapped()});
  streams.erase(id.mapped());
}

// --- what they watch ---

void xds_catalog_state::on(const xds_watch& msg) {
  auto* x = supervise(msg.stream);
  if (!x)
    return;
  set_watch(*x, msg);
  xds_changed response{.is_response = true};
  for (auto& resource : *msg.endpoints)
    if (auto& localities = names.at(resource).localities)
      response.endpoints.emplace_back(resource, localities);
  if (msg.all_clusters)
    response.all_clusters = all_clusters.content;
  if (msg.service_entries)
    response.service_entries = service_entries.content;
  caf::anon_send(x->client->actor.get(), std::move(response));
}

void xds_catalog_state::set_watch(stream& x, const xds_watch& next) {
  auto& table = context->discovery.xds.streams;
  auto id = next.stream;
  auto& wanted = *next.endpoints;
  for (auto& resource : *x.watch.endpoints)
    if (!std::ranges::binary_search(wanted, resource))
      unwatch_name(resource, id);
  for (auto& resource : wanted) {
    auto [place, is_new] = names.try_emplace(resource);
    auto& watched = place->second;
    if (is_new && !(why_not_serving(*context) == obstacle::none && refresh(resource, watched)))
      names_version.reset();
    if (watched.streams.insert(id).second && watched.service)
      table.follow(watched.service, id);
  }
  for (auto [list, wants] : {std::pair(&all_clusters, next.all_clusters),
                             std::pair(&service_entries, next.service_entries)}) {
    if (wants)
      list->streams.insert(id);
    else if (list->streams.erase(id) > 0 && list->streams.empty())
      list->content = nullptr;
    if (wants && !list->content)
      lists_version.reset();
  }
  if (next.service_entries != x.watch.service_entries)
    next.service_entries ? table.follow(nullptr, id) : table.unfollow(nullptr, id);
  if (service_entries.streams.empty()) {
    entries.clear();
    context->discovery.xds.left_out.set({});
  }
  if (names.empty())
    encoded.clear();
  x.watch = next;
}

void xds_catalog_state::unwatch_name(const std::string& resource, std::uint64_t id) {
  auto& watched = names.at(resource);
  if (watched.service)
    context->discovery.xds.streams.unfollow(watched.service, id);
  watched.streams.erase(id);
  if (watched.streams.empty())
    names.erase(resource);
}

// --- changes ---

void xds_catalog_state::on(const timer_fired& msg) {
  if (!timer.rings(msg) || streams.empty())
    return;
  auto now = context->clock.steady();
  timer.set_after(self, xds_check_interval, now);
  // Clients keep their streams while the node loads data again.
  if (auto why = why_no_xds_clients(*context); why == obstacle::drained || why == obstacle::cut_off)
    for (auto& [id, x] : streams)
      end_as_unavailable(*x.client, describe(why, *context));
  if (why_not_serving(*context) != obstacle::none || holds_pushes(*context))
    return;
  changes all;
  // Read before the names, so that a change during the refresh causes another one.
  auto version = context->naming.directory.version();
  bool is_sure = context->warm_up.is_over && why_in_doubt(*context) == obstacle::none;
  if (is_sure && std::exchange(has_held_back, false)) {
    names_version.reset();
    lists_version.reset();
  }
  if (std::exchange(names_version, version) != version)
    refresh_names(all);
  if (lists_version != version && now - lists_built >= xds_list_interval) {
    lists_version = version;
    refresh_lists(all, is_sure);
  }
  for (auto& [id, changed] : all)
    caf::anon_send(streams.at(id).client->actor.get(), std::move(changed));
}

void xds_catalog_state::refresh_names(changes& out) {
  for (auto& [resource, x] : names)
    if (refresh(resource, x))
      for (auto id : x.streams)
        out[id].endpoints.emplace_back(resource, x.localities);
  std::erase_if(encoded, [](auto& x) { return x.second.localities.use_count() == 1; });
}

bool xds_catalog_state::refresh(const std::string& resource, watched_name& x) {
  auto& discovery = context->discovery;
  bool is_warm = context->warm_up.is_over; // read first, because its end may end a dispute
  auto match = discovery.names.find(without_suffix(resource, context->options.xds.suffix));
  if (match.is_disputed()) {
    has_held_back = has_held_back || !is_warm;
    x.localities = nullptr; // a new stream may mean the other service
    return false;
  }
  auto& service = match.service;
  if (service != x.service)
    for (auto id : x.streams) {
      if (x.service)
        discovery.xds.streams.unfollow(x.service, id);
      if (service)
        discovery.xds.streams.follow(service, id);
    }
  x.service = std::move(service);
  auto view = x.service ? context->naming.directory.find(x.service->view()) : nullptr;
  auto next = localities_of(x.service, view.get());
  if (next->bytes.text.empty() && why_in_doubt(*context, view.get()) != obstacle::none) {
    has_held_back = true;
    return false;
  }
  auto last = std::exchange(x.localities, next);
  return !last || last->hash != next->hash;
}

xds_content_ptr xds_catalog_state::localities_of(const service_ref& service,
                                                 const service_view* view) {
  auto targets = view ? view->targets() : nullptr;
  auto& x = encoded[service];
  if (!x.localities || x.targets != targets)
    x = {targets, std::make_shared<const xds_content>(
                    make_xds_content(targets ? xds_localities(*targets) : ""))};
  return x.localities;
}

void xds_catalog_state::refresh_lists(changes& out, bool is_sure) {
  has_held_back = has_held_back || !is_sure;
  bool is_warm = is_sure || context->warm_up.is_over;
  auto replace = [&](watched_list& list, xds_content next, xds_content_ptr xds_changed::* field) {
    lists_built = context->clock.steady();
    if (list.content && list.content->hash == next.hash
        && list.content->is_partial == next.is_partial)
      return;
    list.content = std::make_shared<const xds_content>(std::move(next));
    for (auto id : list.streams)
      out[id].*field = list.content;
  };
  if (!all_clusters.streams.empty()) {
    auto next = all_xds_clusters(*context, is_sure ? nullptr : all_clusters.content.get());
    next.is_partial = !is_warm;
    replace(all_clusters, std::move(next), &xds_changed::all_clusters);
  }
  // Istio doesn't say whether it has entries from before the start of this node.
  if (!service_entries.streams.empty() && is_warm) {
    replace(service_entries, entries.build(*context, !is_sure), &xds_changed::service_entries);
    context->discovery.xds.left_out.set(entries.left_out());
  }
}

// --- status ---

std::string xds_catalog_state::summary() const {
  return counted(streams.size(), "stream") + ", " + counted(names.size(), "name");
}

void xds_catalog_state::details(json_writer& out) const {
  out.field("streams", streams.size())
    .field("names", names.size())
    .field("streamsWithAllClusters", all_clusters.streams.size())
    .field("streamsWithServiceEntries", service_entries.streams.size());
}

xds_catalog_actor::behavior_type
xds_catalog(xds_catalog_actor::stateful_pointer<xds_catalog_state> self, node_context_ptr context,
            start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
