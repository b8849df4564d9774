// Overviews of configurations: lists with a search, who listens, and the differences between
// namespaces. Each contains only what the caller may read.
#include <algorithm>
#include <map>
#include <utility>

#include "actors/connection_table.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/caller_rights.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/api/configs/config_filter.hpp"
#include "http/api/configs/config_transfer.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/configs/content_search.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

/// The rows that the request asks for, with `offset` and `limit`.
class wanted_rows {
public:
  wanted_rows(const http_call& c, std::int32_t usual_limit)
    : offset_(static_cast<std::size_t>(std::max(c.int_or("offset", 0), 0))),
      limit_(static_cast<std::size_t>(std::clamp(c.int_or("limit", usual_limit), 0, limit_max))) {}

  static constexpr std::int32_t limit_max = 10'000;

  bool contain(std::size_t row) const { return row >= offset_ && row - offset_ < limit_; }
  std::size_t end() const { return offset_ + limit_; }

private:
  std::size_t offset_;
  std::size_t limit_;
};

// --- list ---

/// The newest version, which may be a gray one.
const config_version& last_change(const config_entry& x) {
  auto* last = &x.formal;
  for (auto& gray : x.grays)
    if (gray.version.modified_ms > last->modified_ms)
      last = &gray.version;
  return *last;
}

bool is_changed_later(const config_entry& a, const config_entry& b) {
  auto at = last_change(a).modified_ms;
  auto other = last_change(b).modified_ms;
  return at != other ? at > other : a.key < b.key;
}

bool has_smaller_name(const config_entry& a, const config_entry& b) {
  return std::tie(a.key.data_id, a.key.group) < std::tie(b.key.data_id, b.key.group);
}

/// How the request wants the list to be sorted.
auto wanted_order(const http_call& c) {
  auto sort = c.optional("sort", "changed");
  if (sort != "changed" && sort != "name")
    refuse_parameter("'sort' must be changed or name");
  return sort == "name" ? has_smaller_name : is_changed_later;
}

/// Whether the configurations of the namespace need no check of their own.
bool may_read_everything_in(const http_call& c, const std::string& namespace_id) {
  return may_access(c, {namespace_id, {}, {}}, access_action::read)
         && may_read_all_resources(c, namespace_id);
}

/// The configurations of the namespace that the caller may read, in no particular order.
std::shared_ptr<const config_list> readable_configs(const http_call& c) {
  auto namespace_id = all_in_namespace(c).namespace_id;
  auto all = c.context().configs.table.unsorted(namespace_id);
  if (may_read_everything_in(c, namespace_id))
    return all;
  auto readable = std::make_shared<config_list>();
  std::ranges::copy_if(*all, std::back_inserter(*readable),
                       [&](auto& x) { return may_access(c, x->key, access_action::read); });
  return readable;
}

void write_overview(json_writer& out, const config_entry& x,
                    const std::optional<found_line>& line) {
  constexpr std::size_t clients_bytes_max = 1'000;
  auto& last = last_change(x);
  out.begin_object()
    .field("groupName", x.key.group)
    .field("dataId", x.key.data_id)
    .field("type", (x.formal ? x.formal : last).type())
    .field("description", x.formal.detail("desc"));
  write_or_null(out, "md5", x.formal.md5);
  write_or_null(out, "version", version_of(x, {}));
  if (x.formal)
    out.field("bytes", x.formal.bytes);
  else
    out.null_field("bytes");
  write_or_null(out, "modifiedBy", last.user);
  write_or_null(out, "modifiedFrom", last.ip);
  out.field("modifiedAt", last.modified_ms).key("gray").begin_array();
  for (auto& gray : x.grays) {
    out.begin_object()
      .field("name", gray.name)
      .field("version", version_of(x, gray.name))
      .field("clients", shortened(gray.clients, clients_bytes_max));
    if (!gray.rule().empty())
      out.field("rule", shortened(gray.rule(), clients_bytes_max));
    out.end_object();
  }
  out.end_array()
    .field("id", std::to_string(x.id))
    .field("appName", x.formal.detail("appName"))
    .field("tags", x.formal.detail("config_tags"));
  if (line)
    out.field("line", line->text).field("lineNumber", line->number);
  out.end_object();
}

/// `GET /nacre/admin/configs/list`
std::optional<reply> list_with_lines(http_call& c) {
  auto is_before = wanted_order(c);
  wanted_rows page(c, 100);
  config_filter filter(c);
  auto all = readable_configs(c);
  json_writer out;
  out.begin_object()
    .field("namespaceId", all_in_namespace(c).namespace_id)
    .field("total", all->size())
    .key("configs")
    .begin_array();
  auto [first, count] =
    first_configs(*all, [&](auto& x) { return filter.matches(x); }, is_before, page.end());
  for (std::size_t row = 0; row < first.size(); ++row)
    if (page.contain(row))
      write_overview(out, *first[row], filter.line_in(*first[row]));
  out.end_array().field("found", count).end_object();
  return json_reply(out.take());
}

/// `GET /nacre/admin/configs/export`
std::optional<reply> export_listed(http_call& c) {
  config_filter filter(c);
  auto ids = c.optional("ids");
  auto all = ids.empty()
               ? readable_configs(c)
               : std::make_shared<const config_list>(entries_with_ids(c, ids, access_action::read));
  auto is_wanted = [&, namespace_id = all_in_namespace(c).namespace_id](const config_entry& x) {
    return x.key.namespace_id == namespace_id && filter.matches(x);
  };
  return archive_reply(c, first_configs(*all, is_wanted, is_created_earlier).first,
                       archive_format::v2);
}

// --- who listens ---

/// `GET /nacre/admin/configs/listening`
std::optional<reply> count_listening(http_call& c) {
  constexpr std::size_t configs_max = 100;
  auto names = c.params.joined("config").value_or(""); // no name contains a comma
  auto all = all_in_namespace(c);
  count_config_listeners count;
  if (may_access(c, all, access_action::read))
    count.namespace_id = all.namespace_id;
  for (auto name : split(names, ',')) {
    if (count.configs.size() == configs_max)
      refuse_parameter("at most " + std::to_string(configs_max) + " configurations are possible");
    auto parts = split_grouped_name(name);
    config_key key{all.namespace_id, std::string(parts.group), std::string(parts.name)};
    bool is_readable = may_access(c, key, access_action::read);
    count.configs.push_back(is_readable ? std::optional(std::move(key)) : std::nullopt);
  }
  count.answer = c.later(report_or_error);
  caf::anon_send(c.context().configs.listeners.get(), std::move(count));
  return std::nullopt;
}

/// `GET /nacre/admin/configs/listened?ip=10.0.0.1`
std::optional<reply> list_listened_by(http_call& c) {
  std::string ip(c.optional("ip"));
  if (ip.empty())
    refuse_parameter("'ip' is missing");
  auto clients = c.context().connections.table.all();
  std::erase_if(clients, [&](auto& x) { return !x->listens || x->info.client_ip != ip; });
  caf::anon_send(c.context().configs.listeners.get(),
                 list_listened_configs{std::move(ip), std::move(clients), read_permission(c),
                                       c.later(report_or_error)});
  return std::nullopt;
}

// --- comparison ---

/// The formal versions of a configuration in two namespaces. Null if there is none.
struct two_versions {
  /// In either namespace.
  const config_key* key = nullptr;
  const config_version* from = nullptr;
  const config_version* to = nullptr;

  bool are_equal() const { return from && to && from->md5 == to->md5; }
  std::string_view state() const {
    return !to ? "onlyFrom" : !from ? "onlyTo" : are_equal() ? "equal" : "differs";
  }
};

/// In no particular order.
std::vector<two_versions> paired_by_name(const config_list& from, const config_list& to) {
  std::vector<two_versions> pairs;
  std::map<std::pair<std::string_view, std::string_view>, std::size_t> places;
  for (const auto& x : to)
    if (x->formal) {
      places[{x->key.data_id, x->key.group}] = pairs.size();
      pairs.push_back({&x->key, nullptr, &x->formal});
    }
  for (const auto& x : from) {
    if (!x->formal)
      continue;
    if (auto known = places.find({x->key.data_id, x->key.group}); known != places.end())
      pairs[known->second].from = &x->formal;
    else
      pairs.push_back({&x->key, &x->formal, nullptr});
  }
  return pairs;
}

bool is_listed_earlier(const two_versions& a, const two_versions& b) {
  if (a.are_equal() != b.are_equal())
    return b.are_equal();
  return std::tie(a.key->data_id, a.key->group) < std::tie(b.key->data_id, b.key->group);
}

void write_side(json_writer& out, std::string_view name, const config_version* x) {
  if (x)
    out.key(name)
      .begin_object()
      .field("md5", x->md5)
      .field("modifiedAt", x->modified_ms)
      .end_object();
  else
    out.null_field(name);
}

/// `GET /nacre/admin/configs/compare?from=production&to=staging`
std::optional<reply> compare_namespaces(http_call& c) {
  for (std::string name : {"from", "to"})
    if (!c.params.find(name))
      refuse_parameter('\'' + name + "' is missing");
  auto from_id = normal_namespace(c.optional("from"));
  auto to_id = normal_namespace(c.optional("to"));
  auto in_from = c.context().configs.table.unsorted(from_id);
  auto in_to = c.context().configs.table.unsorted(to_id);
  auto pairs = paired_by_name(*in_from, *in_to);
  for (const auto& id : {from_id, to_id})
    if (!rights_of(c).has_permission_in(id))
      pairs.clear();
    else if (!may_read_everything_in(c, id))
      std::erase_if(pairs, [&](auto& x) {
        return !may_access(c, {id, x.key->group, x.key->data_id}, access_action::read);
      });
  wanted_rows page(c, wanted_rows::limit_max);
  auto end = std::min(pairs.size(), page.end());
  std::ranges::partial_sort(pairs, pairs.begin() + static_cast<std::ptrdiff_t>(end),
                            is_listed_earlier);
  json_writer out;
  out.begin_object().key("configs").begin_array();
  for (std::size_t row = 0; row < end; ++row) {
    if (!page.contain(row))
      continue;
    auto& x = pairs[row];
    out.begin_object()
      .field("groupName", x.key->group)
      .field("dataId", x.key->data_id)
      .field("type", (x.from ? x.from : x.to)->type())
      .field("state", x.state());
    write_side(out, "from", x.from);
    write_side(out, "to", x.to);
    out.end_object();
  }
  out.end_array()
    .field("differing", std::ranges::count(pairs, false, &two_versions::are_equal))
    .field("found", pairs.size())
    .end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> config_list_calls() {
  using enum http_method;
  using enum api_style;
  // The handlers check the permission for each configuration. With `config` in the row, the node
  // refuses the call until it knows all configurations.
  constexpr auto known = all_in_namespace;
  return {
    {get, "/nacre/admin/configs/list", main_api, list_with_lines, own,
     needs_login(reveals::permitted), cost::scan,
     "Lists configurations, also by a string in their content", call_details{.config = known}},
    {get, "/nacre/admin/configs/export", main_api, export_listed, own,
     needs_login(reveals::permitted), cost::transfer,
     "Exports the configurations that the list finds",
     call_details{.config = known, .headers = never_cached}},
    {get, "/nacre/admin/configs/listening", main_api, count_listening, own,
     needs_login(reveals::permitted), cost::small,
     "How many clients of this node listen to configurations, and how many have an old version",
     call_details{.config = known}},
    {get, "/nacre/admin/configs/listened", main_api, list_listened_by, own,
     needs_login(reveals::permitted), cost::report,
     "Which configurations the clients at an address listen to on this node",
     call_details{.config = known}},
    {get, "/nacre/admin/configs/compare", main_api, compare_namespaces, own,
     needs_login(reveals::permitted), cost::scan, "Compares the configurations of two namespaces",
     call_details{.config = known}},
  };
}

} // namespace nacre
