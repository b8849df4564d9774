#include "http/api/naming/service_lookup.hpp"

#include "http/server/api_call.hpp"

namespace nacre {

grouped_parts checked_grouped_name(const http_call& c, std::string_view text) {
  if (auto complaint = check_grouped_name(text))
    c.refuse(result_code::parameter_validate_error, *complaint);
  return split_grouped_name(text);
}

service_ref service_with_group(const http_call& c) {
  auto parts = split_grouped_name(c.params.find("serviceName").value_or(""));
  return make_service_ref({c.namespace_id(), parts.group, parts.name});
}

service_view_ptr find_listed(const http_call& c, const service_key_view& key) {
  auto view = c.context().naming.directory.find(key);
  return view && view->listed ? view : nullptr;
}

instance find_or_refuse_instance(const http_call& c, const service_key_view& key,
                                 std::string_view ip, std::uint16_t port,
                                 std::string_view cluster) {
  auto view = find_listed(c, key);
  if (!view || view->publications.empty())
    c.refuse(result_code::resource_not_found,
             "no ips found for cluster " + std::string(cluster) + " in service "
               + key.grouped_name(),
             404);
  auto found = view->find_instance(ip, port, cluster);
  if (!found)
    c.refuse(result_code::resource_not_found, "no matched ip found!", 404);
  return std::move(*found);
}

bool names_large_service(const http_call& c) {
  constexpr std::size_t large = 1'000;
  try {
    auto find = c.row->more.service;
    auto service = find ? find(c) : c.service();
    if (!service)
      return false;
    auto view = c.context().naming.directory.find(service->view());
    return view && (view->instances > large || view->subscribers.size() > large);
  } catch (const refusal&) {
    return false; // the handler reports the error
  }
}

} // namespace nacre
