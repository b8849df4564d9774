#include "actors/surveys/subscriber_survey.hpp"

#include <algorithm>
#include <set>

#include "actors/surveys/node_survey.hpp"

namespace nacre {

namespace {

bool before(const subscriber_row& a, const subscriber_row& b) {
  return a.identity() < b.identity();
}

/// Sorts the rows and removes duplicates.
void make_set(std::vector<subscriber_row>& rows) {
  std::ranges::stable_sort(rows, before);
  auto same = [](const auto& a, const auto& b) { return a.identity() == b.identity(); };
  rows.erase(std::unique(rows.begin(), rows.end(), same), rows.end());
}

bool matches(const service_key& service, const subscriber_filter& wanted) {
  if (service.namespace_id != wanted.namespace_id)
    return false;
  return wanted.by_part
           ? service.name.contains(wanted.service) && service.group.contains(wanted.group)
           : service.name == wanted.service && service.group == wanted.group;
}

using subscriber_survey = node_survey<subscriber_answer, subscriber_rows>;

std::string merged_subscribers(subscriber_survey::result nodes, const render_subscribers& render) {
  std::vector<subscriber_row> rows;
  std::set<std::string> incomplete;
  for (auto& x : nodes) {
    std::ranges::move(x.answer.rows, std::back_inserter(rows));
    if (!x.missing.empty() || x.answer.cut)
      incomplete.insert(x.node);
  }
  make_set(rows);
  return render(rows, {std::from_range, incomplete});
}

} // namespace

subscriber_rows subscribers_here(const node_context& context, const subscriber_filter& wanted) {
  subscriber_rows found;
  auto add = [&](const service_view_ptr& view) {
    auto& key = *view->key;
    view->subscribers.for_each([&](const subscriber_ptr& x) {
      found.rows.push_back({key.namespace_id, key.group, key.name, x->address(), x->ip(),
                            x->lease->client.port, x->agent, x->app, x->clusters.back()});
    });
    for (auto& x : context.discovery.subscribers_of(view->key)) {
      auto node = x->node.get();
      found.rows.push_back({key.namespace_id, key.group, key.name, x->address(), x->ip, x->port,
                            node.agent.empty() ? "xDS" : "xDS " + node.agent, node.id, ""});
    }
  };
  if (wanted.by_part)
    context.naming.directory.for_each(
      [&](const service_ref& service, const service_actor&, const service_view_ptr& view) {
        if (view && matches(*service, wanted))
          add(view);
      });
  else if (auto view = context.naming.directory.find(
             service_key_view{wanted.namespace_id, wanted.group, wanted.service}))
    add(view);
  make_set(found.rows);
  found.cut = found.rows.size() > subscriber_rows_max;
  if (found.cut)
    found.rows.resize(subscriber_rows_max);
  return found;
}

void survey_subscribers(const node_context& context, subscriber_filter wanted,
                        render_subscribers render, ticket_ptr answer) {
  auto& cluster = *context.cluster;
  auto own = subscribers_here(context, wanted);
  auto ask = [wanted = std::move(wanted)](std::uint64_t id) {
    return subscriber_query{id, wanted};
  };
  auto at_end = [render = std::move(render), answer = std::move(answer)](auto nodes) {
    complete(answer, {ec::none, merged_subscribers(std::move(nodes), render)});
  };
  auto survey =
    std::make_shared<subscriber_survey>(ask, &subscriber_answer::found, std::move(at_end));
  survey->add(cluster.self, std::move(own));
  ask_peers(cluster, cluster.peers.all(), survey);
}

} // namespace nacre
