#pragma once

#include "http/server/http_request.hpp"
#include "http/server/reply.hpp"

namespace nacre {

/// Compresses an answer whose long part exists in compressed form, if the client can read that.
void compress_for(const http_request& request, reply& answer);

} // namespace nacre
