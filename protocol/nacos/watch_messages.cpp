#include "protocol/nacos/watch_messages.hpp"

#include <algorithm>
#include <span>

#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

/// The names that differ between messages about services and about configurations.
struct watch_words {
  std::string_view sync_request;
  std::string_view key_field;
  std::string_view added;
  std::string_view removed;
  /// Maximum number of keys per message.
  std::size_t batch_size;
};

constexpr watch_words service_words{"NamingFuzzyWatchSyncRequest", "serviceKey", "ADD_SERVICE",
                                    "DELETE_SERVICE", 10};
constexpr watch_words config_words{"ConfigFuzzyWatchSyncRequest", "groupKey", "ADD_CONFIG",
                                   "DELETE_CONFIG", 20};

const watch_words& words_of(watch_kind kind) {
  return kind == watch_kind::configs ? config_words : service_words;
}

watch_message batch_message(const watch_id& watch, std::string_view sync_type,
                            std::span<const watch_change> changes, std::size_t current,
                            std::size_t total) {
  auto& words = words_of(watch.kind);
  auto fields =
    json_field("syncType", sync_type) + ',' + json_field("groupKeyPattern", watch.pattern)
    + ",\"totalBatch\":" + std::to_string(total) + ",\"currentBatch\":" + std::to_string(current);
  if (!changes.empty() || watch.kind == watch_kind::services) {
    json_writer out;
    out.begin_array();
    for (auto& x : changes)
      out.begin_object()
        .field(words.key_field, x.key)
        .field("changedType", x.added ? words.added : words.removed)
        .end_object();
    fields.append(",\"contexts\":").append(out.end_array().view());
  }
  return {words.sync_request, std::move(fields), watch};
}

} // namespace

watch_message change_message(watch_kind kind, const watch_change& x) {
  auto& words = words_of(kind);
  auto key = json_field(words.key_field, x.key);
  if (kind == watch_kind::configs)
    return {"ConfigFuzzyWatchChangeNotifyRequest",
            key + ',' + json_field("changeType", x.added ? "CONFIG_CHANGED" : words.removed),
            {kind}};
  return {"NamingFuzzyWatchChangeNotifyRequest",
          json_field("syncType", "FUZZY_WATCH_RESOURCE_CHANGED") + ',' + key + ','
            + json_field("changedType", x.added ? words.added : words.removed),
          {kind}};
}

std::vector<watch_message> sync_messages(const watch_id& watch, bool initializing,
                                         std::vector<watch_change> changes) {
  // Clients ignore removed services in a batch, so these are reported as changes.
  auto single = std::stable_partition(changes.begin(), changes.end(), [&](auto& x) {
    return x.added || watch.kind == watch_kind::configs;
  });
  auto size = words_of(watch.kind).batch_size;
  auto count = static_cast<std::size_t>(single - changes.begin());
  auto total = (count + size - 1) / size;
  auto sync_type = initializing ? "FUZZY_WATCH_INIT_NOTIFY" : "FUZZY_WATCH_DIFF_SYNC_NOTIFY";
  std::vector<watch_message> all;
  for (std::size_t i = 0; i < total; ++i)
    all.push_back(batch_message(watch, sync_type,
                                {changes.data() + i * size, std::min(size, count - i * size)},
                                i + 1, total));
  if (initializing)
    all.push_back(batch_message(watch, "FINISH_FUZZY_WATCH_INIT_NOTIFY", {}, 0, 0));
  for (; single != changes.end(); ++single)
    all.push_back(change_message(watch.kind, *single));
  return all;
}

} // namespace nacre
