#pragma once

#include "http/server/http_call.hpp"

/// Reads the settings of services and clusters from requests.
namespace nacre {

/// Reads the parameters of `POST` and `PUT …/service`.
service_metadata read_service_form(const http_call& c);

/// Name and settings of a cluster (`PUT …/cluster`).
struct cluster_form {
  std::string name;
  cluster_metadata settings;
};
cluster_form read_cluster_form(const http_call& c);

} // namespace nacre
