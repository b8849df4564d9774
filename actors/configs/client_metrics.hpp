#pragma once

#include <map>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"
#include "protocol/text/json_reader.hpp"

/// Asks clients about their copies of a configuration (Nacos `ClientMetricsController`). Any
/// thread.
namespace nacre {

/// The reports of several clients: a JSON text for each id that a client has given itself.
class client_metrics {
public:
  /// Adds the members of a JSON object. An id that is known already keeps its report.
  void add(const json_value& reports);

  /// Names a connection or a node whose reports are missing, so that the list doesn't look
  /// complete.
  void add_missing(const std::string& source, std::string_view why);

  std::string json() const;

private:
  std::map<std::string, std::string, std::less<>> reports_;
};

/// Asks the clients of this node that have the address `ip`. Completes `answer` with the JSON of
/// their `client_metrics`.
void collect_client_metrics(const node_context& node, std::string_view ip, const config_key& key,
                            ticket_ptr answer);

} // namespace nacre
