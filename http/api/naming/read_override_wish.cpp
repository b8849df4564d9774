#include "http/api/naming/read_override_wish.hpp"

#include "actors/naming/override_json.hpp"
#include "http/api/admin_call.hpp"
#include "protocol/parse_span.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t reason_bytes_max = 256;

/// Overrides with an end are kept until then, even without an instance. So the end can't be far.
constexpr milliseconds duration_max = std::chrono::hours(24 * 366);

void read_terms(const node_context& node, const wish_text& text_of, override_wish& wish) {
  wish.terms.reason = text_of("reason");
  if (wish.terms.reason.size() > reason_bytes_max)
    refuse_parameter("the reason may have at most " + std::to_string(reason_bytes_max) + " bytes");
  if (auto text = text_of("for"); !text.empty()) {
    auto span = parse_span(text);
    if (!span || *span <= milliseconds(0) || *span > duration_max)
      refuse_parameter("for must be a duration such as 90s, 15m, 12h or 7d, of at most 366d");
    wish.lasts = *span;
    wish.terms.until_ms = to_ms(node.clock.maybe_reached() + *span);
  }
  if (auto text = text_of("until"); !text.empty()) {
    if (wish.terms.until_ms != 0)
      refuse_parameter("specify either for or until");
    auto until = parse_int64(text).value_or(0);
    auto now = node.clock.agreed();
    if (until < to_ms(now - duration_max) || until > to_ms(now + duration_max))
      refuse_parameter("until must be in milliseconds since 1970, and within 366 days of now");
    wish.terms.until_ms = until;
  }
}

void read_values(const node_context& node, const wish_text& text_of, override_wish& wish) {
  auto& checks = node.checks;
  if (auto text = text_of("weight"); !text.empty()) {
    wish.weight = parse_double(text);
    if (!wish.weight || !(*wish.weight >= 0 && *wish.weight <= 10'000))
      refuse_parameter("weight must be a number from 0 to 10000");
  }
  wish.enabled = flag_in(text_of("enabled"), "enabled");
  if (auto text = text_of("metadata"); !text.empty()) {
    wish.metadata = parse_metadata(text);
    if (!wish.metadata)
      refuse_parameter("metadata must be a JSON object with texts");
    if (auto complaint = checks.metadata(*wish.metadata))
      refuse_parameter(*complaint);
  }
}

std::optional<override_part::kind> read_part(const wish_text& text_of) {
  using enum override_part::kind;
  auto text = text_of("part");
  for (auto x : {offline, online, weight, metadata})
    if (text == to_string(x))
      return x;
  if (!text.empty())
    refuse_parameter("part must be offline, online, weight or metadata");
  return std::nullopt;
}

bool has_value_of_part(const override_wish& x) {
  using enum override_part::kind;
  return x.part == weight     ? x.weight.has_value()
         : x.part == metadata ? x.metadata.has_value()
                              : x.enabled == (x.part == online);
}

} // namespace

override_wish read_wish(const node_context& node, const wish_text& text_of, bool removes) {
  override_wish wish;
  wish.address = text_of("instance");
  if (wish.address.empty())
    refuse_parameter("the parameter 'instance' is missing, for example instance=10.0.0.1:8080");
  wish.cluster = text_of("cluster");
  wish.part = read_part(text_of);
  if (removes && !wish.part) {
    wish.removes = true;
    return wish;
  }
  read_values(node, text_of, wish);
  read_terms(node, text_of, wish);
  wish.removes = !wish.weight && !wish.enabled && !wish.metadata;
  // A step of an undo works with both methods.
  if (wish.part ? !wish.removes && !has_value_of_part(wish) : wish.removes)
    refuse_parameter(wish.part ? "the value doesn't belong to this part"
                               : "set enabled, weight or metadata");
  wish.releases = flag_in(text_of("release"), "release").value_or(false);
  if (wish.releases
      && (wish.enabled != false || wish.weight || wish.metadata || wish.terms.until_ms == 0))
    refuse_parameter("release needs enabled=false and an end, and no other value");
  return wish;
}

} // namespace nacre
