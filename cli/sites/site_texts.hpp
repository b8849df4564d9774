#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

#include "protocol/text/json_reader.hpp"

/// Texts about joined sites that several commands print.
namespace nacre::cli {

inline constexpr auto sites_subject = "Joined sites";
inline constexpr auto sites_path = "/nacre/admin/sites";

/// `0.4 s` or `12 min`.
std::string age_text(std::int64_t ms);

/// The first few of `count` names, as in `a, b, c, …`.
std::string some_names(const std::vector<std::string>& names, std::int64_t count);

/// Says which sites the callers of a service get, and why. @param sites the field of a service
void explain_sites(std::ostream& out, const json_value& sites);

} // namespace nacre::cli
