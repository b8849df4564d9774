#include "http/api/naming/service_form.hpp"

#include "http/api/naming/instance_form.hpp"
#include "protocol/model/http_check.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Nacos URL-decodes the selector a second time (`ServiceController.parseSelector`).
parsed_selector read_selector(const http_call& c) {
  auto text = c.optional("selector");
  return parse_selector(url_decoded(text).value_or(std::string(text)));
}

} // namespace

service_metadata read_service_form(const http_call& c) {
  service_metadata form;
  form.protect_threshold = c.decimal("protectThreshold", 0.0);
  form.metadata = read_metadata(c);
  auto chosen = read_selector(c);
  if (!chosen.is_json)
    c.refuse(result_code::selector_error, "Param 'selector' is illegal, it is not JSON");
  if (!chosen.value)
    c.refuse(result_code::selector_error, "not match any type of selector!");
  form.selector = std::move(*chosen.value);
  return form;
}

cluster_form read_cluster_form(const http_call& c) {
  auto illegal = result_code::parameter_validate_error;
  auto name = c.text("clusterName");
  auto port = parse_spring_int(c.text("checkPort"));
  if (!port || *port < 0 || *port > 65535)
    c.refuse(illegal, "Param 'checkPort' is illegal, the value should be between 0 and 65535.");
  auto use_instance_port = c.flag("useInstancePort4Check");
  auto checker = parse_health_checker(c.text("healthChecker"));
  if (!checker)
    c.refuse(illegal, "Param 'healthChecker' is illegal, it is not a JSON object");
  if (checker->type == health_checker::kind::http)
    if (auto complaint = check_http_check(checker->path, checker->headers))
      c.refuse(illegal, *complaint);
  checked_names names;
  names.cluster = name;
  if (auto complaint = c.context().checks.names(names))
    c.refuse(illegal, *complaint);
  return {std::move(name), cluster_metadata{static_cast<std::uint16_t>(*port), use_instance_port,
                                            std::move(*checker), read_metadata(c)}};
}

} // namespace nacre
