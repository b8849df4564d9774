// Calls that list and change overrides, which operators set for instances.
#include <algorithm>
#include <set>

#include "actors/base/joined_tickets.hpp"
#include "actors/distro/readiness.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/confirmation.hpp"
#include "http/api/override_plan.hpp"
#include "http/api/service_sites.hpp"
#include "protocol/parse_span.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t reason_bytes_max = 256;

/// Overrides with an end are kept until then, even without an instance. So the end can't be far.
constexpr milliseconds duration_max = std::chrono::hours(24 * 366);

/// Maximum number of services that one request changes.
constexpr std::size_t services_max = 5'000;

/// Lists the overrides of a service, or of all services.
std::optional<reply> show_overrides(http_call& c) {
  describe_overrides request;
  request.service = named_service(c, "service");
  request.namespace_id = c.optional("namespaceId");
  request.offset = static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0));
  request.limit = static_cast<std::size_t>(
    std::clamp(c.int_or("limit", static_cast<std::int32_t>(request.limit)), 0, 10'000));
  request.rights = rights_of(c);
  request.answer = c.later(report_or_error);
  caf::anon_send(c.context().naming.override_keeper.get(), std::move(request));
  return std::nullopt;
}

// --- reading a change ---

bool is_everywhere(const http_call& c) { return read_flag(c, "everywhere"); }

/// The service that callers need a permission for.
service_ref changed_service(const http_call& c) {
  if (is_everywhere(c))
    return make_service_ref({c.optional("namespaceId", "*"), "", ""});
  auto service = named_service(c, "service");
  return service ? service : make_service_ref({c.namespace_id(), "", ""});
}

void read_terms(const http_call& c, override_wish& wish) {
  wish.terms.reason = c.optional("reason");
  if (wish.terms.reason.size() > reason_bytes_max)
    refuse_parameter("the reason may have at most " + std::to_string(reason_bytes_max) + " bytes");
  if (auto text = c.optional("for"); !text.empty()) {
    auto span = parse_span(text);
    if (!span || *span <= milliseconds(0) || *span > duration_max)
      refuse_parameter("for must be a duration such as 90s, 15m, 12h or 7d, of at most 366d");
    wish.lasts = *span;
    wish.terms.until_ms = to_ms(c.context().clock.maybe_reached() + *span);
  }
  if (auto text = c.optional("until"); !text.empty()) {
    if (wish.terms.until_ms != 0)
      refuse_parameter("specify either for or until");
    auto until = parse_int64(text).value_or(0);
    auto now = c.context().clock.agreed();
    if (until < to_ms(now - duration_max) || until > to_ms(now + duration_max))
      refuse_parameter("until must be in milliseconds since 1970, and within 366 days of now");
    wish.terms.until_ms = until;
  }
}

void read_values(const http_call& c, override_wish& wish) {
  auto& checks = c.context().checks;
  if (auto text = c.optional("weight"); !text.empty()) {
    wish.weight = parse_double(text);
    if (!wish.weight || !(*wish.weight >= 0 && *wish.weight <= 10'000))
      refuse_parameter("weight must be a number from 0 to 10000");
  }
  wish.enabled = optional_flag(c, "enabled");
  if (auto text = c.optional("metadata"); !text.empty()) {
    wish.metadata = parse_metadata(text);
    if (!wish.metadata)
      refuse_parameter("metadata must be a JSON object with texts");
    if (auto complaint = checks.metadata(*wish.metadata))
      refuse_parameter(*complaint);
  }
  if (!wish.weight && !wish.enabled && !wish.metadata)
    refuse_parameter("set enabled, weight or metadata");
}

override_wish read_wish(const http_call& c) {
  override_wish wish;
  wish.address = c.optional("instance");
  if (wish.address.empty())
    refuse_parameter("the parameter 'instance' is missing, for example instance=10.0.0.1:8080");
  wish.cluster = c.optional("cluster");
  wish.removes = c.request.method == http_method::del;
  if (!wish.removes) {
    read_values(c, wish);
    read_terms(c, wish);
  }
  return wish;
}

// --- applying it ---

/// A requested change, which outlives the request.
struct override_task {
  node_context_ptr node;
  override_wish wish;
  /// Null for all services.
  service_ref service;
  /// With `service` null: the namespace, or `*` for all of them.
  std::string namespace_id;
  /// With `service` null: the group, or empty for all of them.
  std::string group;
  bool is_preview = false;
  std::string by;
  ticket_ptr answer;
};

/// The view of a service. If it has no actor any more, only its overrides are left.
service_view_ptr view_of(const node_context& node, const service_ref& service) {
  if (auto view = node.naming.directory.find(service->view()))
    return view;
  boost::intrusive_ptr<service_view> rest(new service_view);
  rest->key = service;
  rest->overrides = node.naming.metadata.overrides(service->view());
  return rest;
}

/// @param site set to another site that has the instance, if there is one
std::vector<override_plan> plans_of(const override_task& x, std::string& site) {
  std::vector<override_plan> plans;
  auto consider = [&](const service_view& view) {
    if (auto plan = plan_overrides(view, x.wish); plan.found)
      plans.push_back(std::move(plan));
    else if (site.empty())
      site = site_with_instance(view, x.wish.address);
  };
  auto is_wanted = [&](const service_ref& service) {
    return (x.namespace_id == "*" || service->namespace_id == x.namespace_id)
           && (x.group.empty() || service->group == x.group);
  };
  std::set<service_ref> named;
  if (x.service)
    named.insert(x.service);
  else
    for (auto& service : x.node->naming.metadata.overridden_services())
      if (is_wanted(service))
        named.insert(service);
  for (auto& service : named)
    consider(*view_of(*x.node, service));
  if (!x.service && !x.wish.removes)
    x.node->naming.directory.for_each(
      [&](const service_ref& service, const service_actor&, const service_view_ptr& view) {
        if (view && is_wanted(service) && !named.contains(service))
          consider(*view);
      });
  std::sort(plans.begin(), plans.end(), [](auto& a, auto& b) { return a.service < b.service; });
  return plans;
}

/// When one of these overrides was last set. 0 if there is none.
std::int64_t latest_change(const std::set<std::string_view>& ids, const override_table_ptr& all) {
  std::int64_t latest = 0;
  for (auto id : ids)
    if (auto* x = override_in(all, id))
      latest = std::max(latest, x->set_ms);
  return latest;
}

/// For each override, the parameters of the call that restores its previous state.
void write_undo(json_writer& out, const std::set<std::string_view>& ids,
                const override_table_ptr& earlier) {
  out.key("undo").begin_array();
  for (auto id : ids) {
    auto colon = id.rfind(':');
    out.begin_object()
      .field("instance", id.substr(0, colon))
      .field("cluster", id.substr(colon + 1));
    if (auto* x = override_in(earlier, id)) {
      out.field("enabled", x->enabled).field("weight", x->weight).field("reason", x->reason);
      if (x->until_ms != 0)
        out.field("until", x->until_ms);
    }
    out.end_object();
  }
  out.end_array();
}

std::string report(const std::vector<override_plan>& plans, const override_task& x) {
  json_writer out;
  out.begin_object().field("preview", x.is_preview);
  auto until = x.wish.terms.until_ms;
  until == 0 ? out.null_field("until") : out.field("until", until);
  if (x.wish.lasts.count() > 0)
    out.field("lastsMs", static_cast<std::int64_t>(x.wish.lasts.count()));
  out.key("services").begin_array();
  for (auto& plan : plans) {
    if (plan.empty())
      continue; // everything is as requested
    std::set<std::string_view> ids(plan.removals.begin(), plan.removals.end());
    for (auto& change : plan.changes)
      ids.insert(change.metadata_id);
    out.begin_object()
      .field("namespaceId", plan.service->namespace_id)
      .field("service", plan.service->grouped_name())
      .key("instances")
      .begin_array();
    for (auto id : ids)
      out.string(id);
    out.end_array()
      .field("availableBefore", plan.available_before)
      .field("availableAfter", plan.available_after)
      .field("usableAfter", plan.usable_after)
      .field("protectThreshold", plan.protect_threshold)
      .field("reachesProtection", plan.reaches_protection)
      .field("subscribers", plan.subscribers)
      .field("keepsOverride", !plan.changes.empty());
    if (plan.stays_offline)
      out.field("staysOffline", true);
    if (plan.removed_end_ms != 0)
      out.field("removedEnd", plan.removed_end_ms);
    if (x.is_preview)
      out.field("setAt", latest_change(ids, plan.earlier));
    if (!x.is_preview && !x.wish.removes && !x.wish.metadata)
      write_undo(out, ids, plan.earlier);
    out.end_object();
  }
  out.end_array().end_object();
  return out.take();
}

/// The result of a request whose changes have these results.
outcome result_of(const std::vector<outcome>& changes, const std::string& json) {
  auto failed = std::count_if(changes.begin(), changes.end(), [](auto& x) { return !x.ok(); });
  if (failed == 0)
    return {ec::none, json};
  auto result = first_error(changes);
  if (auto all = std::ssize(changes); failed < all)
    result.text = std::to_string(failed) + " of " + std::to_string(all)
                  + " changes failed, the others took effect: " + result.text;
  return result;
}

/// The overrides to remove. They stay if they are set again in the meantime.
std::vector<replicated::expire_overrides::mark> marks_of(const node_context& node,
                                                         const override_plan& plan) {
  std::vector<replicated::expire_overrides::mark> marks;
  if (auto overrides = node.naming.metadata.overrides(plan.service->view()))
    for (auto& id : plan.removals)
      if (auto known = overrides->find(id); known != overrides->end())
        marks.push_back({id, known->second->set_ms});
  return marks;
}

void run(const override_task& x) {
  std::string site;
  auto plans = plans_of(x, site);
  if (plans.empty() && !site.empty())
    return complete(x.answer, {ec::illegal_value, x.wish.address + " is registered at the site "
                                                    + site + ". Change it there"});
  if (plans.empty() && !x.wish.removes)
    return complete(x.answer,
                    {ec::service_not_found,
                     "there is no instance " + x.wish.address
                       + (x.service ? " of " + x.service->grouped_name() : std::string())});
  if (plans.size() > services_max)
    return complete(x.answer, {ec::illegal_value, "more than " + std::to_string(services_max)
                                                    + " services have this instance"});
  auto json = report(plans, x);
  if (x.is_preview)
    return complete(x.answer, {ec::none, std::move(json)});
  std::size_t count = 0;
  for (auto& plan : plans)
    count += (plan.changes.empty() ? 0 : 1) + (plan.removals.empty() ? 0 : 1);
  auto tickets = joined_tickets(count, [json = std::move(json), answer = x.answer](auto& results) {
    complete(answer, result_of(results, json));
  });
  auto send = [&, next = tickets.begin()](replicated::command command) mutable {
    send_change(*x.node, {std::move(command), x.by, std::move(*next++)});
  };
  for (auto& plan : plans) {
    auto service = replicated::name_of(*plan.service);
    if (!plan.changes.empty())
      send(replicated::put_limited_overrides{{service, std::move(plan.changes)}, x.wish.terms});
    if (!plan.removals.empty())
      send(replicated::expire_overrides{service, marks_of(*x.node, plan)});
  }
}

/// PUT sets overrides, and DELETE removes them.
std::optional<reply> change_overrides(http_call& c) {
  override_task x;
  x.service = named_service(c, "service");
  if ((x.service != nullptr) == is_everywhere(c))
    return report_or_error({ec::illegal_value, "either specify a service, or set everywhere=true"});
  if (why_no_requests(c.context()) != obstacle::none)
    return report_or_error({ec::unavailable, "this node is not ready"});
  x.node = c.env.context;
  x.wish = read_wish(c);
  x.namespace_id = changed_service(c)->namespace_id;
  x.group = c.optional("groupName");
  x.by = c.asked_by();
  x.is_preview = read_flag(c, "preview");
  if (x.is_preview)
    c.audit = audited::refusals;
  x.answer = c.later(report_or_error);
  // The confirmation continues on an I/O thread, which must not search all services.
  auto start = [x, env = c.env, ip = std::string(c.request.remote_ip)] {
    if (x.service)
      run(x);
    else if (auto taken = env.enqueue(queue_kind::scan, ip, 0, [x](auto&) { run(x); }); !taken.ok())
      complete(x.answer, std::move(taken));
  };
  if (x.is_preview)
    start();
  else
    after_confirmation(c, x.answer, std::move(start));
  return std::nullopt;
}

} // namespace

std::vector<api_call> override_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto path = "/nacre/admin/overrides";
  return {
    {get, path, main_api, show_overrides, own, needs_login(reveals::permitted), cost::report,
     "Weights, metadata and states that operators set for instances"},
    {put, path, main_api, change_overrides, own, needs_naming, cost::batch,
     "Takes instances offline, or changes their weight or metadata",
     call_details{.service = changed_service}},
    {del, path, main_api, change_overrides, own, needs_naming, cost::batch,
     "Gives instances back what their clients registered",
     call_details{.service = changed_service}},
  };
}

} // namespace nacre
