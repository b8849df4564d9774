#include "protocol/wire/store_codec.hpp"

#include "protocol/wire/wire_archive.hpp"

namespace nacre {

// The archive calls these overloads of `complete`.

static void complete(health_checker& x) {
  if (x.type > health_checker::kind::none)
    throw unreadable_frame("unknown kind of health check");
}

static void complete(selector& x) {
  if (x.type > selector::kind::label)
    throw unreadable_frame("unknown kind of selector");
}

static void complete(override_change& x) {
  if (x.how > override_change::kind::set_metadata)
    throw unreadable_frame("unknown kind of change");
}

std::string encode_request(const replicated::request& x) {
  wire::frame_writer out;
  out(x.rules, x);
  if (!x.if_version.empty())
    out(x.if_version);
  return out.finish();
}

replicated::request decode_request(std::string_view bytes) {
  wire::frame_reader in(bytes);
  replicated::request x;
  x.rules = in.take_version_up_to(replicated::newest_rules);
  in(x);
  if (x.rules > replicated::default_rules && !in.is_at_end())
    in(x.if_version);
  in.require_end();
  return x;
}

} // namespace nacre
