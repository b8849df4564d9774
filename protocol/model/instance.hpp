#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "containers/shared_text.hpp"
#include "containers/short_text.hpp"
#include "protocol/model/metadata.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/model/shared_metadata.hpp"

namespace nacre {

/// How the `instanceId` of an instance is generated (Nacos `InstanceIdGenerator`).
enum class id_generator : std::uint8_t {
  /// No id: registrations over HTTP v2 and v3.
  none,
  /// `ip#port#cluster#group@@name`
  simple,
  /// `number#cluster#group@@name`
  snowflake,
  /// The client chose the id (gRPC).
  given,
};

/// The part of an id that doesn't follow from the instance. Few instances have one, so it is stored
/// separately.
struct id_text : boost::intrusive_ref_counter<id_text, boost::thread_safe_counter> {
  explicit id_text(std::string x) : text(std::move(x)) {}
  const std::string text;
};
using id_text_ptr = boost::intrusive_ptr<const id_text>;

/// Returns `DEFAULT` without a look-up in the pool of shared texts.
const shared_text& default_cluster_text();

/// A provider of a service, as its client described it. There can be very many, so texts that are
/// often equal are shared.
struct instance {
  short_text ip;
  shared_text cluster_name{default_cluster_text()};
  double weight = 1.0;
  /// The number of a snowflake id, or the whole id if the client chose it. Otherwise null.
  id_text_ptr id;
  shared_metadata metadata;
  std::uint16_t port = 0;
  id_generator generator = id_generator::none;
  bool healthy = true;
  bool enabled = true;
  bool ephemeral = true;

  /// The key of its override: `ip:port:cluster`.
  std::string metadata_id() const {
    return ip + ':' + std::to_string(port) + ':' + cluster_name.str();
  }

  /// The id in responses, or empty.
  std::string instance_id(const service_key_view& service) const;
};

/// Whether consumers can call it. Apply its override first.
inline bool is_usable(const instance& x) { return x.healthy && x.enabled && x.weight > 0; }

/// Generates the kind of id that the metadata requests (`preserved.instance.id.generator`).
/// @param next_number called for a snowflake id
/// @returns false if the kind is unknown
template <class F>
bool set_instance_id(instance& x, F next_number) {
  auto wanted = find_metadata(x.metadata, "preserved.instance.id.generator");
  if (!wanted || wanted->empty() || *wanted == "simple") {
    x.generator = id_generator::simple;
    return true;
  }
  if (*wanted != "snowflake")
    return false;
  x.generator = id_generator::snowflake;
  x.id = new id_text(std::to_string(next_number()));
  return true;
}

/// The size in a message to another node.
std::size_t wire_bytes(const instance& x);

/// Whether both look the same in responses. Two weights that are NaN count as equal.
bool same_instance(const instance& a, const instance& b);

/// One thing that somebody has set for an instance, with its own reason and end.
struct override_part {
  /// An override has one `offline` for each reason, and at most one part of each other kind.
  enum class kind : std::uint8_t { offline, online, weight, metadata };
  enum class mode : std::uint8_t {
    /// It comes from an override without parts.
    pinned,
    own,
    /// Like `own`, and its instance has been gone for longer than Nacos would have kept it.
    outlived,
    /// All older parts end with it.
    releasing,
  };

  kind what = kind::offline;
  mode how = mode::own;
  /// For other kinds, the weight that the instance had then.
  double weight = 1.0;
  metadata_map metadata{};
  std::string set_by{};
  std::int64_t set_ms = 0;
  std::string reason{};
  std::int64_t until_ms = 0;

  auto fields() { return std::tie(what, how, weight, metadata, set_by, set_ms, reason, until_ms); }

  bool replaces(const override_part& x) const {
    return what == x.what && (what != kind::offline || reason == x.reason);
  }
};

/// Changes that an operator made to an instance (Nacos `InstanceMetadata`). `weight` and `enabled`
/// replace the client's values, and `metadata` is added to the client's.
struct instance_override {
  double weight = 1.0;
  bool enabled = true;
  metadata_map metadata;
  /// The address from which it was set, and the wall clock at that time.
  std::string set_by{};
  std::int64_t set_ms = 0;
  /// Why the operator set it. May be empty.
  std::string reason{};
  /// When it ends. 0: only when it is removed.
  std::int64_t until_ms = 0;
  /// Empty if it comes from Nacos' calls, a bridge or old data. Otherwise, only these parts replace
  /// the client's values. The fields above then have their values, and the terms of the newest one.
  std::vector<override_part> parts{};

  /// The replicated fields. The others are encoded separately, because older formats lack them.
  auto fields() { return std::tie(weight, enabled, metadata, set_by, set_ms); }

  bool pins(override_part::kind what) const {
    return parts.empty() || std::ranges::find(parts, what, &override_part::what) != parts.end();
  }
  bool enables(const instance& published) const {
    return enabled && (published.enabled || pins(override_part::kind::online));
  }
};

/// Returns the instance as it appears in responses (Nacos `InstanceUtil.parseToApiInstance`).
instance with_override(const instance& published, const instance_override& stored);

} // namespace nacre
