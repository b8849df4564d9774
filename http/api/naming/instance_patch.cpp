#include "http/api/naming/instance_patch.hpp"

#include "http/api/naming/instance_form.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "http/api/spring_parameters.hpp"

namespace nacre {

namespace {

/// The fields that a request sets. Those without a value keep what is stored.
struct instance_patch {
  std::optional<double> weight;
  std::optional<bool> enabled;
  std::optional<metadata_map> metadata;

  bool empty() const { return !weight && !enabled && !metadata; }
};

/// The `metadata` parameter; nothing if it is missing or blank, while `{}` is an empty map.
std::optional<metadata_map> read_given_metadata(const http_call& c) {
  auto text = c.optional("metadata");
  if (text.empty() || text == "null") // some clients serialise a missing map like this
    return std::nullopt;
  return read_metadata(c);
}

/// Updates `x`, an instance of `service` as queries show it.
void send_patch(const http_call& c, const service_ref& service, const instance& x,
                const instance_patch& patch, ticket_ptr answer) {
  // Published metadata is not part of the override.
  auto patched = make_or_refuse_instance(c, c.speaks,
                                         {.ip = x.ip.str(),
                                          .port = x.port,
                                          .cluster = x.cluster_name.str(),
                                          .weight = patch.weight.value_or(x.weight),
                                          .enabled = patch.enabled.value_or(x.enabled),
                                          .metadata = patch.metadata.value_or(metadata_map{})},
                                         {.weight = patch.weight.has_value()});
  // A change of one field stores all of this if the instance has no override yet.
  instance_override content{patched.weight, patched.enabled, patched.metadata};
  std::vector<override_change> changes;
  auto change = [&](bool given, override_change::kind field) {
    if (given)
      changes.push_back({x.metadata_id(), content, field});
  };
  change(patch.weight.has_value(), override_change::kind::set_weight);
  change(patch.enabled.has_value(), override_change::kind::set_enabled);
  change(patch.metadata.has_value(), override_change::kind::set_metadata);
  c.change(replicated::put_overrides{replicated::name_of(*service), std::move(changes)},
           std::move(answer));
}

} // namespace

std::optional<reply> patch_instance_v1(http_call& c) {
  auto service = c.service();
  auto port = checked_port(c.number("port"));
  auto cluster = c.first_of({"clusterName", "cluster"}, default_cluster);
  auto x = find_or_refuse_instance(c, service->view(), c.text("ip"), port, cluster);
  instance_patch patch;
  patch.metadata = read_given_metadata(c);
  if (!c.optional("weight").empty())
    patch.weight = c.decimal("weight", 1.0);
  if (!c.optional("enabled").empty())
    patch.enabled = c.flag("enabled");
  if (patch.empty())
    return done_reply(c.speaks, {});
  send_patch(c, service, x, patch, c.later_done());
  return std::nullopt;
}

std::optional<reply> patch_instance_v2(http_call& c) {
  auto grouped = spring_text(c, "serviceName");
  auto ip = spring_text(c, "ip");
  spring_text(c, "port", "Integer");
  spring_text(c, "weight", "Double");
  spring_text(c, "enabled", "Boolean");
  spring_text(c, "metadata");
  checked_grouped_name(c, grouped);
  auto service = service_with_group(c);
  auto port = checked_port(c.number("port"));
  auto x =
    find_or_refuse_instance(c, service->view(), ip, port, c.text("cluster", default_cluster));
  instance_patch patch;
  patch.weight = c.form_double("weight");
  patch.enabled = c.flag("enabled");
  patch.metadata = read_given_metadata(c); // may be blank, to change only the weight
  // As in Nacos, the response is plain text on success.
  send_patch(c, service, x, patch, c.later([](const outcome& result) {
    return result.ok() ? text_reply("ok") : failure_result(result);
  }));
  return std::nullopt;
}

std::optional<reply> patch_instance_v3(http_call& c) {
  auto form = read_instance_form(c, {.legal = false});
  auto& given = form.what;
  auto x =
    find_or_refuse_instance(c, form.service->view(), given.ip, given.port, given.cluster_name);
  auto enabled = must_stay_offline(c, form) ? std::nullopt : std::optional<bool>(given.enabled);
  send_patch(c, form.service, x, {given.weight, enabled, read_given_metadata(c)}, c.later_done());
  return std::nullopt;
}

} // namespace nacre
