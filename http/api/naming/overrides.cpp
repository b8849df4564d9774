// Calls that list and change overrides, which operators set for instances.
#include <algorithm>
#include <set>

#include "actors/base/joined_tickets.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/warm_up.hpp"
#include "actors/naming/override_json.hpp"
#include "config/join_list.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/confirmation.hpp"
#include "http/api/naming/override_plan.hpp"
#include "http/api/naming/read_override_wish.hpp"
#include "http/api/sites/service_sites.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Maximum number of services that one request changes, and of the steps of one undo.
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
  /// See `version_set::allows`. Empty for no condition.
  std::string if_version;
  ticket_ptr answer;

  override_origin origin() const { return {by, to_ms(node->clock.agreed()), !if_version.empty()}; }

  bool covers(const service_key& x) const {
    return service ? service->view() == x.view()
                   : (namespace_id == "*" || x.namespace_id == namespace_id)
                       && (group.empty() || x.group == group);
  }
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

/// The gRPC clients of silent nodes stay listed for minutes, but may have run on the same machine.
std::vector<client_id> clients_of_silent_nodes(const node_context& node, const service_view& x) {
  auto is_silent = [](const member& one) { return one.state != member_state::up && !one.dead; };
  auto cluster = node.cluster ? node.cluster->now() : nullptr;
  std::vector<client_id> found;
  if (cluster && std::ranges::any_of(cluster->members(), is_silent))
    x.publications.for_each([&](const publication_ptr& published) {
      auto record = node.cluster->replicas.find(*published->lease);
      auto* owner = record && record->owner ? cluster->find(record->owner->node) : nullptr;
      if (owner && is_silent(*owner))
        found.push_back(published->lease->client);
    });
  return found;
}

/// @param site set to another site that has the instance, if there is one
std::vector<override_plan> plans_of(const override_task& x, std::string& site,
                                    version_set& versions) {
  std::vector<override_plan> plans;
  bool stops_calls = x.wish.enabled == false || x.wish.weight == 0.0;
  auto consider = [&, origin = x.origin()](const service_view_ptr& view) {
    auto doubted = stops_calls ? clients_of_silent_nodes(*x.node, *view) : std::vector<client_id>();
    override_planner planner(view, origin);
    versions.add(planner.add(x.wish));
    if (auto plan = std::move(planner).finish(doubted); plan.found)
      plans.push_back(std::move(plan));
    else if (site.empty())
      site = site_with_instance(*view, x.wish.address);
  };
  std::set<service_ref> named;
  if (x.service)
    named.insert(x.service);
  else
    for (auto& service : x.node->naming.metadata.overridden_services())
      if (x.covers(*service))
        named.insert(service);
  for (auto& service : named)
    consider(view_of(*x.node, service));
  if (!x.service && !x.wish.removes)
    x.node->naming.directory.for_each(
      [&](const service_ref& service, const service_actor&, const service_view_ptr& view) {
        if (view && x.covers(*service) && !named.contains(service))
          consider(view);
      });
  std::ranges::sort(plans, [](auto& a, auto& b) { return a.service < b.service; });
  return plans;
}

/// For each changed part, the parameters of the call that restores its previous state.
void write_undo(json_writer& out, const std::vector<undo_step>& steps) {
  using enum override_part::kind;
  out.key("undo").begin_array();
  for (auto& [change, if_version] : steps) {
    auto& [id, x, removes] = change;
    auto colon = id.rfind(':');
    out.begin_object()
      .field("instance", id.substr(0, colon))
      .field("cluster", id.substr(colon + 1));
    out.field("part", to_string(x.what)).field("reason", x.reason).field("ifVersion", if_version);
    if (!removes) {
      json_writer pairs;
      write(pairs, x.metadata);
      if (x.what == metadata)
        out.field("metadata", pairs.view());
      else if (x.what == weight)
        out.field("weight", x.weight);
      else
        out.field("enabled", x.what == online);
      if (x.until_ms != 0)
        out.field("until", x.until_ms);
      if (x.how == override_part::mode::releasing)
        out.field("release", true);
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
    if (plan.instances.empty())
      continue; // everything is as requested
    out.begin_object()
      .field("namespaceId", plan.service->namespace_id)
      .field("service", plan.service->grouped_name())
      .key("instances")
      .begin_array();
    for (auto& id : plan.instances)
      out.string(id);
    out.end_array()
      .field("availableBefore", plan.available_before)
      .field("availableAfter", plan.available_after)
      .field("usableAfter", plan.usable_after)
      .field("protectThreshold", plan.protect_threshold)
      .field("reachesProtection", plan.reaches_protection)
      .field("subscribers", plan.subscribers)
      .field("keepsOverride", plan.keeps_override);
    if (plan.stays_offline)
      out.field("staysOffline", true);
    if (plan.removed_end_ms != 0)
      out.field("removedEnd", plan.removed_end_ms);
    if (x.is_preview)
      out.field("setAt", plan.set_ms);
    else
      write_undo(out, plan.undo);
    out.end_object();
  }
  out.end_array().end_object();
  return out.take();
}

/// The result of a request whose changes have these results.
outcome result_of(const std::vector<outcome>& changes, const std::string& json) {
  auto failed = std::ranges::count_if(changes, [](auto& x) { return !x.ok(); });
  if (failed == 0) {
    outcome done{ec::none, json};
    done.version = join_list(changes, ",", [](auto& x) { return x.version; });
    return done;
  }
  auto result = first_error(changes);
  if (auto all = std::ssize(changes); failed < all) {
    result.code =
      result.is_conflict() ? ec::unavailable : result.code; // a conflict changes nothing
    result.text = std::to_string(failed) + " of " + std::to_string(all)
                  + " changes failed, the others took effect: " + result.text;
  }
  return result;
}

/// Proposes all changes before the first one is committed, so that they share their commits.
/// @param has_condition whether the changes may only replace the versions that their plans have
void propose_plans(const override_task& x, std::vector<override_plan> plans, std::string json,
                   bool has_condition) {
  for (auto& plan : plans)
    if (plan.refusal)
      return complete(x.answer, std::move(*plan.refusal));
  if (x.is_preview)
    return complete(x.answer, {ec::none, std::move(json)});
  std::erase_if(plans, [](auto& plan) { return plan.changes.empty(); });
  auto tickets =
    joined_tickets(plans.size(), [json = std::move(json), answer = x.answer](auto& results) {
      complete(answer, result_of(results, json));
    });
  auto next = tickets.begin();
  for (auto& plan : plans)
    send_change(*x.node, {.what = replicated::change_parts{replicated::name_of(*plan.service),
                                                           std::move(plan.changes)},
                          .by = x.by,
                          .answer = std::move(*next++),
                          .if_version = has_condition ? plan.versions.replaced() : "",
                          .names_versions = true});
}

void run(const override_task& x) {
  std::string site;
  version_set versions;
  auto plans = plans_of(x, site, versions);
  if (!x.if_version.empty() && !versions.allows(x.if_version))
    return complete(x.answer, {ec::version_conflict, version_conflict_text});
  if (plans.empty() && !site.empty())
    return complete(x.answer, {ec::illegal_value, x.wish.address + " is registered at the site "
                                                    + site + ". Change it there"});
  if (plans.empty() && !x.wish.removes && may_have_had_clients(*x.node) && is_warming_up(*x.node))
    return complete(x.answer, {ec::unavailable, x.wish.address + " has not registered again yet: "
                                                  + describe(obstacle::warming_up, *x.node)});
  if (plans.empty() && !x.wish.removes)
    return complete(x.answer,
                    {ec::service_not_found,
                     "there is no instance " + x.wish.address
                       + (x.service ? " of " + x.service->grouped_name() : std::string())});
  if (plans.size() > services_max)
    return complete(x.answer, {ec::illegal_value, "more than " + std::to_string(services_max)
                                                    + " services have this instance"});
  auto json = report(plans, x);
  propose_plans(x, std::move(plans), std::move(json), !x.if_version.empty());
}

/// The parts of a task that all changes have.
override_task read_scope(http_call& c) {
  override_task x;
  x.service = named_service(c, "service");
  if ((x.service != nullptr) == is_everywhere(c))
    refuse_parameter("either specify a service, or set everywhere=true");
  if (why_no_requests(c.context()) != obstacle::none)
    throw refusal{report_or_error({ec::unavailable, "this node is not ready"})};
  x.node = c.env.context;
  x.namespace_id = changed_service(c)->namespace_id;
  x.group = c.optional("groupName");
  x.by = c.asked_by();
  x.if_version = c.if_version();
  x.is_preview = read_flag(c, "preview");
  if (x.is_preview)
    c.audit = audited::refusals;
  return x;
}

/// Runs `work`, which answers the call.
/// @param is_large it must not run on an I/O thread, where the confirmation continues
void start_task(http_call& c, override_task x, bool is_large,
                std::function<void(const override_task&)> work) {
  x.answer = c.later(report_or_error);
  auto start = [x, is_large, work = std::move(work), env = c.env,
                ip = std::string(c.request.remote_ip)] {
    if (!is_large)
      work(x);
    else if (auto taken = env.enqueue(queue_kind::scan, ip, 0, [x, work](auto&) { work(x); });
             !taken.ok())
      complete(x.answer, std::move(taken));
  };
  if (x.is_preview)
    start();
  else
    after_confirmation(c, x.answer, std::move(start));
}

/// PUT sets overrides, and DELETE removes them.
std::optional<reply> change_overrides(http_call& c) {
  auto x = read_scope(c);
  auto text_of = [&](std::string_view key) { return std::string(c.optional(key)); };
  x.wish = read_wish(c.context(), text_of, c.request.method == http_method::del);
  start_task(c, x, !x.service, run);
  return std::nullopt;
}

// --- undoing it ---

/// By service, each with its `ifVersion`.
using undo_steps = std::map<service_ref, std::vector<std::pair<override_wish, std::string>>>;

undo_steps read_undo_steps(const http_call& c, const override_task& scope) {
  json_document body(c.request.body);
  if (!body.root().is_array() || body.root().size() > services_max)
    refuse_parameter("the body must be a JSON array of at most " + std::to_string(services_max)
                     + " steps");
  undo_steps steps;
  for (auto& step : body.root().elements()) {
    auto text_of = [&](std::string_view key) { return step[key].as_text(); };
    auto [namespace_id, name] = std::pair(text_of("namespaceId"), text_of("service"));
    auto parts = split_grouped_name(name);
    auto service = make_service_ref({namespace_id, parts.group, parts.name});
    if (!scope.covers(*service)) // the permission was checked for the scope
      refuse_parameter("each step needs a namespaceId and a service that the request covers");
    auto wish = read_wish(c.context(), text_of, !step["enabled"]);
    if (!split_host_port(wish.address) || wish.cluster.empty())
      refuse_parameter("each step needs an instance with its port and its cluster");
    steps[service].emplace_back(std::move(wish), text_of("ifVersion"));
  }
  return steps;
}

std::optional<reply> undo_overrides(http_call& c) {
  auto scope = read_scope(c);
  auto steps = std::make_shared<const undo_steps>(read_undo_steps(c, scope));
  bool is_large = steps->size() != 1 || steps->begin()->second.size() > 1;
  start_task(c, scope, is_large, [steps](const override_task& x) {
    std::vector<override_plan> plans;
    std::size_t changed = 0;
    for (auto& [service, wishes] : *steps) {
      override_planner planner(view_of(*x.node, service), x.origin());
      for (auto& [wish, seen] : wishes)
        if (auto versions = planner.add(wish); !seen.empty() && !versions.allows(seen))
          return complete(x.answer, {ec::version_conflict, version_conflict_text});
      auto& plan = plans.emplace_back(std::move(planner).finish());
      changed += plan.instances.size();
      // The other instances may have gone since the change.
      if (plan.available_before > 0 && plan.available_after == 0 && !wishes.front().second.empty())
        plan.refusal = {ec::illegal_value, "nothing was undone, because " + service->grouped_name()
                                             + " would have no available instance"};
    }
    json_writer out;
    out.begin_object().field("changed", changed).end_object();
    propose_plans(x, std::move(plans), out.take(), true);
  });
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
    {post, "/nacre/admin/overrides/undo", main_api, undo_overrides, own, needs_naming, cost::batch,
     "Restores the overrides that a change has replaced", call_details{.service = changed_service}},
  };
}

} // namespace nacre
