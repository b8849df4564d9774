#include "http/api/naming/instance_form.hpp"

#include "http/api/spring_parameters.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Reads the `metadata` parameter without checking its size.
metadata_map parse_metadata_parameter(const http_call& c) {
  auto text = c.params.find("metadata").value_or("");
  auto map = parse_metadata(text);
  if (!map)
    c.refuse(result_code::metadata_illegal, "metadata format incorrect:" + shortened(text, 256));
  return std::move(*map);
}

/// Only v1 has other names for some parameters.
std::string_view name_in(const http_call& c, std::string_view key, std::string_view alias) {
  return c.speaks != dialect::result && c.optional(key).empty() ? alias : key;
}

instance_fields read_fields(const http_call& c) {
  return {.ip = c.text("ip"),
          .port = c.number("port"),
          .cluster = c.text(name_in(c, "clusterName", "cluster"), default_cluster),
          .weight = c.decimal("weight", 1.0),
          .healthy = c.flag("healthy", true),
          .enabled = c.flag(name_in(c, "enabled", "enable"), true),
          .ephemeral = c.flag("ephemeral", c.switches()->default_instance_ephemeral),
          .metadata = parse_metadata_parameter(c)};
}

} // namespace

std::uint16_t checked_port(std::int32_t port) {
  if (auto complaint = check_port(port))
    throw refusal{param_check_error(*complaint)};
  return static_cast<std::uint16_t>(port);
}

void choose_id(const http_call& c, instance& x) {
  auto& node = c.context();
  if (!set_instance_id(x, [&] { return node.naming.instance_ids.next(node.clock.wall()); }))
    throw refusal{text_error(400, complaint_v1("The InstanceIdGenerator type is not found "))};
}

metadata_map read_metadata(const http_call& c) {
  auto map = parse_metadata_parameter(c);
  if (auto complaint = c.context().checks.metadata(map))
    throw refusal{param_check_error(*complaint)};
  return map;
}

instance make_or_refuse_instance(const http_call& c, dialect how, instance_fields x,
                                 const instance_rules& rules) {
  auto made = make_instance(std::move(x), c.context().checks, rules);
  if (!made) {
    if (made.error().why == rejected::reason::parameter)
      throw refusal{param_check_error(made.error().detail)};
    auto code = made.error().why == rejected::reason::weight ? result_code::weight_error
                                                             : result_code::instance_error;
    throw refusal{error_reply(how, 400, code, made.error().detail)};
  }
  return *std::move(made);
}

instance_form read_instance_form(const http_call& c, const instance_rules& rules) {
  instance_form form{c.service(), make_or_refuse_instance(c, c.speaks, read_fields(c), rules)};
  if (c.speaks != dialect::result)
    choose_id(c, form.what);
  return form;
}

bool must_stay_offline(const http_call& c, const instance_form& form) {
  if (!c.optional(name_in(c, "enabled", "enable")).empty())
    return false;
  auto view = c.context().naming.directory.find(form.service->view());
  auto* stored = view ? view->override_of(form.what) : nullptr;
  return stored && std::ranges::any_of(stored->parts, [](auto& x) {
           return x.what == override_part::kind::offline && x.how != override_part::mode::pinned;
         });
}

} // namespace nacre
