#pragma once

#include "http/server/http_call.hpp"

/// Services and instances with all details, as consoles show them (Nacos `CatalogService`).
namespace nacre {

/// A service and its clusters.
std::optional<reply> show_in_catalog(http_call& c);

/// Services with counts, or with all of their instances.
std::optional<reply> list_services_v1(http_call& c);
std::optional<reply> list_services_v3(http_call& c);

/// The instances of one cluster.
std::optional<reply> list_instances_v1(http_call& c);
/// The instances of a service.
std::optional<reply> list_instances_v2(http_call& c);
/// The instances of a service, or of some of its clusters.
std::optional<reply> list_instances_v3(http_call& c);
std::optional<reply> page_of_instances_v3(http_call& c);

} // namespace nacre
