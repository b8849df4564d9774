#include "protocol/model/instance_request.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Longer than any id that Nacos generates from an address and names.
constexpr std::size_t id_chars_max = 1024;

complaint check_id(const std::string& id) {
  if (id.size() <= id_chars_max || utf16_length(id) <= id_chars_max)
    return std::nullopt;
  return "Param 'instanceId' is illegal, the param length should not exceed "
         + std::to_string(id_chars_max) + ".";
}

complaint check_parameters(const instance_fields& x, const param_check& checks) {
  if (auto complaint = checks.names({.cluster = x.cluster, .ip = x.ip}))
    return complaint;
  if (auto complaint = check_port(x.port))
    return complaint;
  if (auto complaint = checks.metadata(x.metadata))
    return complaint;
  return check_id(x.id);
}

} // namespace

std::expected<instance, rejected> make_instance(instance_fields&& x, const param_check& checks,
                                                const instance_rules& rules) {
  if (auto complaint = check_parameters(x, checks))
    return std::unexpected(rejected{rejected::reason::parameter, std::move(*complaint)});
  if (auto complaint = rules.weight ? check_weight(x.weight) : std::nullopt)
    return std::unexpected(rejected{rejected::reason::weight, std::move(*complaint)});
  instance made;
  made.ip = x.ip;
  made.port = static_cast<std::uint16_t>(x.port);
  if (x.cluster != default_cluster) // this is already the default
    made.cluster_name = x.cluster;
  made.weight = x.weight;
  made.metadata = std::move(x.metadata);
  made.healthy = x.healthy;
  made.enabled = x.enabled;
  made.ephemeral = x.ephemeral;
  if (!x.id.empty()) {
    made.generator = id_generator::given;
    made.id = new id_text(std::move(x.id));
  }
  if (auto complaint = rules.legal ? check_instance(made) : std::nullopt)
    return std::unexpected(rejected{rejected::reason::illegal, std::move(*complaint)});
  return made;
}

} // namespace nacre
