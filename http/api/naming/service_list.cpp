// The services of a namespace with their problems, for people who look after them.
#include <algorithm>
#include <tuple>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/naming/service_json.hpp"
#include "http/metrics/service_outages.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A service in the list. Small, as all services of a namespace are sorted.
struct listed_service {
  explicit listed_service(const service_view& x) : view(&x), absent(count_absent(x)) {}

  const service_view* view;
  absent_instances absent;

  bool is_empty() const { return !view->has_instances(); }

  /// 0 for the services that need attention most, and 3 for those without problems.
  int rank() const {
    return absent.unhealthy > 0 ? 0 : is_empty() ? 1 : absent.offline > 0 ? 2 : 3;
  }
};

// --- order ---

/// Compares two services by one column. Negative: `a` comes first.
using column_order = int (*)(const listed_service& a, const listed_service& b);

template <class T>
int compared(const T& a, const T& b) {
  return a < b ? -1 : b < a ? 1 : 0;
}

/// @returns null if there is no such column
column_order order_by(std::string_view column) {
  using row = const listed_service&;
  if (column == "state")
    return [](row a, row b) { return compared(a.rank(), b.rank()); };
  if (column == "name")
    return [](row a, row b) { return a.view->key->name.compare(b.view->key->name); };
  if (column == "instances")
    return [](row a, row b) { return compared(a.view->instances, b.view->instances); };
  if (column == "changed")
    return [](row a, row b) { return compared(a.view->changed_at, b.view->changed_at); };
  return nullptr;
}

/// Moves the rows of a page to their places, and leaves the others unsorted.
/// @returns these rows
std::pair<std::vector<listed_service>::iterator, std::vector<listed_service>::iterator>
sort_page(std::vector<listed_service>& rows, std::size_t offset, std::size_t limit,
          column_order order, bool descending) {
  auto less = [&](const listed_service& a, const listed_service& b) {
    if (auto way = order(a, b); way != 0)
      return descending ? way > 0 : way < 0;
    auto& x = *a.view->key;
    auto& y = *b.view->key;
    return std::tie(x.name, x.group) < std::tie(y.name, y.group);
  };
  offset = std::min(offset, rows.size());
  auto begin = rows.begin() + static_cast<std::ptrdiff_t>(offset);
  auto end = begin + static_cast<std::ptrdiff_t>(std::min(limit, rows.size() - offset));
  if (offset > 0)
    std::nth_element(rows.begin(), begin, rows.end(), less);
  std::partial_sort(begin, end, rows.end(), less);
  return {begin, end};
}

// --- answer ---

struct service_totals {
  std::size_t services = 0;
  std::size_t instances = 0;
  std::size_t unhealthy = 0;
  std::size_t offline = 0;
  /// Services without instances.
  std::size_t empty = 0;

  void add(const listed_service& x) {
    ++services;
    instances += x.view->instances;
    unhealthy += x.absent.unhealthy;
    offline += x.absent.offline;
    empty += x.is_empty() ? 1 : 0;
  }
};

void write(json_writer& out, const service_totals& x) {
  out.begin_object()
    .field("services", x.services)
    .field("instances", x.instances)
    .field("unhealthy", x.unhealthy)
    .field("offline", x.offline)
    .field("empty", x.empty)
    .end_object();
}

std::size_t subscribers_count(const node_context& node, const service_view& service) {
  return service.subscribers.size() + node.discovery.subscribers_of(service.key).size();
}

void write(json_writer& out, const node_context& node, const listed_service& x) {
  auto& view = *x.view;
  // Protection needs stored settings, which few services have.
  bool is_protected = view.metadata && view.select_for_callers({}).reaches_protection;
  out.begin_object()
    .field("groupName", view.key->group)
    .field("name", view.key->name)
    .field("instances", view.instances)
    .field("foreignInstances", view.foreign_instances())
    .field("unhealthy", x.absent.unhealthy)
    .field("offline", x.absent.offline)
    .field("clusters", cluster_names(view).size())
    .field("protected", is_protected)
    .field("subscribers", subscribers_count(node, view))
    .field("changedAt", to_ms(view.changed_at))
    .end_object();
}

std::optional<reply> list_with_problems(http_call& c) {
  auto order = order_by(c.optional("sort", "state"));
  if (!order)
    return report_or_error({ec::illegal_value, "sort must be state, name, instances or changed"});
  auto only = c.optional("only");
  if (!only.empty() && only != "problems")
    return report_or_error({ec::illegal_value, "only must be problems, or missing"});
  auto ns = c.namespace_id();
  auto text = c.optional("text");
  auto offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  auto limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 100), 0, 10'000));
  auto rights = rights_of(c);
  bool reads_all = rights.may_read_services_of(ns);
  auto contains_text = [&](const std::string& name) {
    return find_ignore_case(name, text) != std::string_view::npos;
  };

  service_totals totals;
  std::vector<listed_service> found;
  auto views = c.context().naming.directory.listed_views(ns);
  for (auto& view : views) {
    auto& key = *view->key;
    if (!reads_all && !rights.may_read(key.view()))
      continue;
    listed_service x(*view);
    totals.add(x);
    if ((only.empty() || x.rank() < 3)
        && (text.empty() || contains_text(key.name) || contains_text(key.group)))
      found.push_back(x);
  }
  auto [row, end] = sort_page(found, offset, limit, order, c.flag("descending", false));

  json_writer out;
  out.begin_object().field("namespaceId", ns).key("totals");
  write(out, totals);
  out.field("found", found.size()).key("services").begin_array();
  for (; row != end; ++row)
    write(out, c.context(), *row);
  out.end_array().end_object();
  return json_reply(out.take());
}

std::optional<reply> list_outages(http_call& c) {
  auto limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 100), 0, 10'000));
  auto rights = rights_of(c);
  std::vector<listed_service> found;
  auto views = unavailable_services(c.context());
  for (auto& view : views)
    if (rights.may_read(view->key->view()))
      found.emplace_back(*view);
  json_writer out;
  out.begin_object().field("found", found.size()).key("services").begin_array();
  for (auto [row, end] = sort_page(found, 0, limit, order_by("changed"), true); row != end; ++row)
    out.begin_object()
      .field("namespaceId", row->view->key->namespace_id)
      .field("groupName", row->view->key->group)
      .field("name", row->view->key->name)
      .field("unhealthy", row->absent.unhealthy)
      .field("offline", row->absent.offline)
      .end_object();
  out.end_array().end_object();
  return json_reply(out.take());
}

/// For consoles, which add up the numbers of all nodes.
std::optional<reply> count_subscribers(http_call& c) {
  constexpr std::size_t names_max = 100;
  auto names = c.params.all("service");
  if (names.size() > names_max)
    return report_or_error(
      {ec::illegal_value, "specify at most " + std::to_string(names_max) + " services"});
  auto rights = rights_of(c);
  json_writer out;
  out.begin_object().key("subscribers").begin_array();
  for (auto name : names) {
    auto parts = split_grouped_name(trim(name));
    service_key_view key{c.namespace_id(), parts.group, parts.name};
    if (!rights.may_read(key)) {
      out.null();
      continue;
    }
    auto view = c.context().naming.directory.find(key);
    out.integer(view ? static_cast<std::int64_t>(subscribers_count(c.context(), *view)) : 0);
  }
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> service_list_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/services", main_api, list_with_problems, own,
     needs_login(reveals::permitted), cost::scan,
     "The services of a namespace, those with problems first"},
    {get, "/nacre/admin/services/unavailable", main_api, list_outages, own,
     needs_login(reveals::permitted), cost::scan,
     "The services of all namespaces that have no healthy instance online"},
    {get, "/nacre/admin/services/subscribers", main_api, count_subscribers, own,
     needs_login(reveals::permitted), cost::small,
     "How many clients of this node have subscribed to each of these services"},
  };
}

} // namespace nacre
