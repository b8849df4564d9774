#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "actors/tables/service_view.hpp"
#include "http/server/http_call.hpp"

/// Writes services and pages of lists as JSON.
namespace nacre {

/// Names of the clusters that have instances, in order. As in Nacos, settings alone don't make a
/// cluster.
std::vector<std::string> cluster_names(const service_view& view);

/// The instances of a service, grouped by cluster.
std::map<std::string, std::vector<instance>> instances_by_cluster(const service_view& view);

metadata_map metadata_of(const service_view& view);

selector selector_of(const service_view& view);

/// Writes a service as v2 and v3 do. Only v3 can add the instances.
void write_service(json_writer& out, const service_view& view, bool v3, bool with_instances,
                   bool with_version = false);

/// Number and size of the page that a v3 request asks for. Refuses numbers below 1.
std::pair<std::int32_t, std::int32_t> read_page(const http_call& c);

/// Writes the start of a v3 page: `{"totalCount","pageNumber","pagesAvailable","pageItems":[`. The
/// caller adds the items and closes both brackets.
void begin_page(json_writer& out, std::size_t total, std::int64_t page, std::int64_t size);

} // namespace nacre
