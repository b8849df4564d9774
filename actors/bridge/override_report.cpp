#include "actors/bridge/override_report.hpp"

#include "protocol/bridge/bridge_overrides.hpp"

namespace nacre {

namespace {

/// More are only counted.
constexpr std::size_t overrides_shown = 1'000;

json_writer& begin_instance(json_writer& out, const service_key& service, const std::string& id,
                            const std::string& what) {
  return out.begin_object()
    .field("namespaceId", service.namespace_id)
    .field("service", service.grouped_name())
    .field("instance", id)
    .field("what", what);
}

} // namespace

void write_overrides(json_writer& out, const node_context& node, const std::string& link) {
  auto by = user_of_bridge(link);
  std::size_t count = 0;
  out.key("overrides").begin_array();
  for (auto& service : node.naming.metadata.overridden_services()) {
    auto overrides = node.naming.metadata.overrides(service->view());
    if (!overrides)
      continue;
    for (auto& [id, x] : *overrides) {
      if (x->set_by != by)
        continue;
      if (++count <= overrides_shown)
        begin_instance(out, *service, id, override_text(*x))
          .field("reason", x->reason)
          .end_object();
    }
  }
  out.end_array().field("overridesFound", count);
}

void write_dropped(json_writer& out, const moved_instances::losses& all) {
  out.key("dropped").begin_array();
  for (auto& [of, what] : all)
    begin_instance(out, *of.first, of.second, what).end_object();
  out.end_array();
}

} // namespace nacre
