#pragma once

#include "http/server/http_call.hpp"
#include "protocol/model/instance_request.hpp"

/// Reads instances from the parameters of requests.
namespace nacre {

/// The instance that a request describes, and its service.
struct instance_form {
  service_ref service;
  instance what;
};

/// Reads and checks the parameters of an instance. In v1 they have aliases, values are trimmed, and
/// the instance gets an id.
instance_form read_instance_form(const http_call& c, const instance_rules& rules = {});

/// Whether the request has no `enabled`, and would only by default end an offline entry that was
/// made through nacre's own API.
bool must_stay_offline(const http_call& c, const instance_form& form);

/// Checks an instance. Errors are worded for `how`.
instance make_or_refuse_instance(const http_call& c, dialect how, instance_fields x,
                                 const instance_rules& rules = {});

/// Reads and checks the `metadata` parameter.
metadata_map read_metadata(const http_call& c);

/// Refuses a port that is out of range.
std::uint16_t checked_port(std::int32_t port);

/// Gives `x` the kind of id that its metadata asks for.
void choose_id(const http_call& c, instance& x);

} // namespace nacre
