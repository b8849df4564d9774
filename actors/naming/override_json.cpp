#include "actors/naming/override_json.hpp"

#include <array>
#include <limits>

#include "protocol/nacos/model_json.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

void write_terms(json_writer& out, const override_part& x) {
  out.field("setBy", x.set_by).field("setAt", x.set_ms).field("reason", x.reason);
  x.until_ms == 0 ? out.null_field("until") : out.field("until", x.until_ms);
}

} // namespace

std::string_view to_string(override_part::kind x) {
  return std::array{"offline", "online", "weight", "metadata"}.at(static_cast<std::size_t>(x));
}

void write_override(json_writer& out, std::string_view metadata_id, const instance_override& x) {
  using enum override_part::kind;
  auto parts = parts_of(&x);
  out.field("enabled", x.enabled).field("weight", x.weight);
  write(out.key("metadata"), x.metadata);
  write_terms(out, *std::ranges::max_element(parts, {}, [](auto& one) {
                auto end =
                  one.until_ms == 0 ? std::numeric_limits<std::int64_t>::max() : one.until_ms;
                return std::pair(one.what == offline ? end : 0, one.set_ms);
              }));
  out.key("parts").begin_array();
  for (auto& one : parts) {
    out.begin_object()
      .field("part", to_string(one.what))
      .field("version", version_of(metadata_id, one));
    if (one.what == weight)
      out.field("weight", one.weight);
    if (one.what == metadata)
      write(out.key("metadata"), one.metadata);
    if (one.how == override_part::mode::releasing)
      out.field("release", true);
    write_terms(out, one);
    out.end_object();
  }
  out.end_array();
}

} // namespace nacre
