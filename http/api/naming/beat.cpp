#include "http/api/naming/beat.hpp"

#include "actors/naming/commands.hpp"
#include "http/api/naming/instance_form.hpp"
#include "http/api/naming/service_lookup.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/nacos/beat.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A heartbeat of v1 or v2. Valid as long as its request.
struct beat_request {
  explicit beat_request(const service_key_view& of) : service(of) {}

  hashed_service_key service;
  std::string ip;
  std::uint16_t port = 0;
  std::string cluster;
  /// The instance to register if there is no lease to renew. Only in full heartbeats.
  std::optional<beat_info> full;

  client_id client() const { return {ip, port, client_kind::ephemeral}; }
};

[[noreturn]] void refuse_beat(const std::string& reason) {
  throw refusal{text_error(400, "Param 'beat' is illegal: " + reason)};
}

/// Reads the JSON of a full heartbeat. The filters haven't checked the names in it.
beat_info read_full_beat(const http_call& c, std::string_view json) {
  std::string reason;
  auto full = parse_beat(json, reason);
  if (!full)
    refuse_beat(reason);
  c.check({.cluster = full->cluster, .ip = full->ip, .port = std::to_string(full->port)});
  return std::move(*full);
}

/// Reads and checks the parameters. `http_call::v1_service` must be set.
beat_request read_beat(const http_call& c) {
  beat_request beat({c.namespace_id(), c.v1_service.group, c.v1_service.name});
  beat.ip = c.optional("ip");
  auto port = c.int_or("port", 0);
  beat.cluster = c.optional("clusterName", default_cluster);
  if (auto json = c.optional("beat"); !json.empty()) {
    auto& full = beat.full.emplace(read_full_beat(c, json));
    if (!full.ip.empty())
      beat.ip = full.ip;
    if (full.port != 0)
      port = full.port;
    if (!is_blank(full.cluster))
      beat.cluster = full.cluster;
  }
  beat.port = checked_port(port);
  return beat;
}

/// The instance to register. Refuses the request if the heartbeat doesn't describe one.
instance read_instance(const http_call& c, const beat_request& beat) {
  auto& full = *beat.full;
  if (!full.registration_error.empty())
    refuse_beat(full.registration_error);
  if (!full.ephemeral)
    throw refusal{text_error(400, "heartbeats can't register a persistent instance")};
  // In v2, too, errors of heartbeats are plain text.
  auto x = make_or_refuse_instance(c, dialect::text,
                                   {.ip = beat.ip,
                                    .port = beat.port,
                                    .cluster = beat.cluster,
                                    .weight = full.weight,
                                    .metadata = full.metadata});
  choose_id(c, x);
  return x;
}

reply beat_reply(const switch_domain& switches, short_span own_interval, int code) {
  auto interval = own_interval.count() != 0 ? own_interval.count()
                                            : static_cast<std::uint32_t>(std::clamp<std::int64_t>(
                                                switches.client_beat_interval, 0, INT32_MAX));
  return json_reply(beat_answer(interval, code, switches.light_beat_enabled));
}

} // namespace

std::optional<reply> heartbeat(http_call& c) {
  c.audit = audited::nothing;
  if (c.speaks == dialect::result)
    c.v1_service = checked_grouped_name(c, spring_text(c, "serviceName"));
  else
    c.required("serviceName");
  auto beat = read_beat(c);
  auto& node = c.context();
  auto& switches = c.switches();
  auto later = [&](const renewal_result& renewed) {
    return c.later([switches, own = renewed.beat_interval](const outcome& result) {
      if (result.code == ec::lease_not_found)
        return beat_reply(*switches, own, beat_resource_not_found);
      return result.ok() ? beat_reply(*switches, own, beat_ok) : failure_v1(result);
    });
  };
  auto renewed = naming::beat(node, beat.service, beat.client(), later);
  if (renewed.state == renewal::renewed)
    return beat_reply(*switches, renewed.beat_interval, beat_ok);
  if (renewed.state == renewal::unhealthy)
    return std::nullopt;
  if (!beat.full || beat.ip.empty())
    return beat_reply(*switches, short_span(0), beat_resource_not_found);
  auto x = read_instance(c, beat);
  change_cause cause{change_reason::beat, c.caller_unless(x.ip)};
  naming::register_instance(node, node.naming.directory.shared_key(beat.service.view), std::move(x),
                            std::move(cause), later(renewed));
  return std::nullopt;
}

std::optional<reply> heartbeat_v3(http_call& c) {
  c.audit = audited::nothing;
  auto form = read_instance_form(c, {.legal = false});
  auto answer = [](const outcome& result) {
    // As in Nacos, the status is 200. The error code makes the client register again.
    if (result.code == ec::lease_not_found)
      return result_error(200, result_code::instance_not_found, "");
    return done_reply(dialect::result, result);
  };
  client_id client{form.what.ip, form.what.port,
                   form.what.ephemeral ? client_kind::ephemeral : client_kind::persistent};
  auto renewed = naming::beat(c.context(), hashed_service_key(*form.service), client,
                              [&](const renewal_result&) { return c.later(answer); });
  if (renewed.state == renewal::unhealthy)
    return std::nullopt;
  return answer({renewed.state == renewal::renewed ? ec::none : ec::lease_not_found, ""});
}

} // namespace nacre
