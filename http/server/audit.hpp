#pragma once

#include "http/server/http_call.hpp"
#include "protocol/access/protection.hpp"

namespace nacre {

/// How much of a request is recorded if its handler doesn't run: only refused changes, and refused
/// reads that need an administrator.
audited audited_before_handler(const http_request& x, const protection& needed);

/// The request, for the audit log.
audited_call audited_request(const http_call& c);

/// Records a request that was answered immediately.
void audit(const http_call& c, const reply& answer);

/// Records the result that the status of `answer` shows.
void finish_audit(const audited_call& call, const reply& answer);

} // namespace nacre
