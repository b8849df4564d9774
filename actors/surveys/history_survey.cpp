#include "actors/surveys/history_survey.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "protocol/model/instance_address.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Nodes learn of the same change within this time.
constexpr std::int64_t same_change_ms = 5'000;

bool is_about(std::string_view instances, std::string_view address) {
  if (address.empty())
    return true;
  for (auto one : split(instances, ','))
    if (auto x = split_host_port(one); x && is_address_of(address, x->host, x->port))
      return true;
  return false;
}

history_row row_of(const service_ref& service, const change_event& x) {
  return {to_ms(x.at),
          service->namespace_id,
          service->grouped_name(),
          std::string(to_string(x.what)),
          std::string(to_string(x.why)),
          x.who ? x.who->client.to_string() : std::string(),
          instances_of(x),
          x.by.str()};
}

using history_survey = node_survey<history_answer, std::vector<history_row>>;

} // namespace

std::vector<history_row> history_here(const node_context& context, const history_filter& wanted) {
  auto& history = context.naming.history;
  std::vector<history_row> rows;
  if (wanted.service.empty()) {
    auto is_wanted = [&](const service_ref& service, const history_book::stored_event& x) {
      return (wanted.namespace_id.empty() || service->namespace_id == wanted.namespace_id)
             && is_about(instances_of(x.event()), wanted.address);
    };
    for (auto& [service, x] : history.find(is_wanted))
      rows.push_back(row_of(service, x));
  } else {
    auto service = make_service_ref({wanted.namespace_id, wanted.group, wanted.service});
    for (auto& x : history.events(service->view()))
      if (is_about(instances_of(x), wanted.address))
        rows.push_back(row_of(service, x));
  }
  // Changes of the same millisecond must stay in the order in which they happened.
  std::ranges::stable_sort(rows, [](auto& a, auto& b) { return a.at_ms < b.at_ms; });
  if (rows.size() > history_rows_max)
    rows.erase(rows.begin(), rows.end() - history_rows_max);
  return rows;
}

std::vector<history_row> merged_history(const std::vector<node_history>& nodes) {
  struct found {
    history_row row;
    std::set<std::string_view> nodes;
  };
  std::vector<std::pair<history_row, std::string_view>> rows;
  for (auto& x : nodes)
    for (auto& row : x.answer)
      rows.emplace_back(row, x.node);
  std::ranges::stable_sort(rows, [](auto& a, auto& b) { return a.first.at_ms < b.first.at_ms; });
  std::vector<found> all;
  auto subject = [](const history_row& x) {
    return std::tie(x.namespace_id, x.service, x.what, x.client, x.instances);
  };
  auto is_copy = [&](const history_row& x) {
    return x.why == to_string(change_reason::peer) || std::ranges::any_of(nodes, [&](auto& one) {
             return !x.by.empty() && one.node == x.by;
           });
  };
  for (auto& [row, node] : rows) {
    auto same = std::find_if(all.rbegin(), all.rend(), [&, &row = row, &node = node](auto& x) {
      return row.at_ms - x.row.at_ms <= same_change_ms && subject(x.row) == subject(row)
             && !x.nodes.contains(node);
    });
    if (same == all.rend()) {
      all.push_back({row, {node}});
      continue;
    }
    same->nodes.insert(node);
    // The node that found out about the change knows the reason and the user.
    if (same->row.why == to_string(change_reason::peer) || (is_copy(same->row) && !is_copy(row)))
      same->row = row;
  }
  std::vector<history_row> result;
  // Whether each instance was last registered or removed.
  std::map<std::tuple<std::string, std::string, std::string, std::string>, std::string> last;
  for (auto& [x, known_to] : all) {
    bool is_presence =
      x.what == to_string(change_kind::registered) || x.what == to_string(change_kind::removed);
    if (is_presence
        && std::exchange(last[{x.namespace_id, x.service, x.client, x.instances}], x.what)
             == x.what)
      continue;
    result.push_back(std::move(x));
  }
  return result;
}

void survey_history(const node_context& context, history_filter wanted, render_history render,
                    ticket_ptr answer) {
  auto own = history_here(context, wanted);
  auto ask = [wanted = std::move(wanted)](std::uint64_t id) { return history_query{id, wanted}; };
  auto at_end = [render = std::move(render), answer = std::move(answer)](const auto& nodes) {
    complete(answer, render(nodes));
  };
  auto survey = std::make_shared<history_survey>(ask, &history_answer::rows, std::move(at_end));
  auto& cluster = context.cluster;
  survey->add(cluster ? cluster->self : std::string(), std::move(own));
  if (cluster)
    ask_peers(*cluster, cluster->peers.all(), survey);
}

} // namespace nacre
