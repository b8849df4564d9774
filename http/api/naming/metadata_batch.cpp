#include "http/api/naming/metadata_batch.hpp"

#include <map>
#include <memory>
#include <tuple>
#include <utility>

#include "http/api/confirmation.hpp"
#include "http/api/naming/instance_form.hpp"
#include "http/server/api_call.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Maximum size of all changes of a request. They are replicated in one message.
constexpr std::size_t changes_bytes_max = 4 * 1024 * 1024;

/// An instance that the request names.
struct batch_target {
  std::string ip;
  std::uint16_t port = 0;
  std::string cluster;
  bool ephemeral = true;
  /// Null if the service has no such instance.
  const instance* found = nullptr;
};

/// Reads the `instances` parameter. Returns nothing if the request means all instances.
std::optional<std::vector<batch_target>> read_targets(const http_call& c) {
  auto text = c.optional("instances");
  if (text.empty() || text == "null")
    return std::nullopt;
  json_document document(text);
  auto root = document.root();
  if (!root.is_array())
    c.refuse(result_code::parameter_validate_error,
             "Param 'instances' is illegal, it should be a JSON array");
  std::vector<batch_target> targets;
  bool is_empty = true;
  for (auto& x : root.elements()) {
    is_empty = false;
    auto cluster = x["clusterName"].as_text();
    auto port = parse_int32(x["port"].scalar_text().value_or("0")).value_or(0);
    if (port >= 0 && port <= 65535)
      targets.push_back({x["ip"].as_text(), static_cast<std::uint16_t>(port),
                         is_blank(cluster) ? std::string(default_cluster) : std::move(cluster),
                         x["ephemeral"].boolean().value_or(true)});
  }
  if (is_empty)
    return std::nullopt;
  return targets;
}

using instance_place = std::tuple<std::string_view, std::uint16_t, std::string_view>;

/// Looks up all targets in one pass over the publications of connections, however many there are.
/// An instance that is listed twice is changed once.
void find_targets(const service_view& view, std::vector<batch_target>& targets) {
  std::map<instance_place, batch_target*> wanted;
  for (auto& x : targets)
    wanted.try_emplace({x.ip, x.port, x.cluster}, &x);
  std::erase_if(wanted, [&](auto& x) {
    auto& target = *x.second;
    return (target.found = view.find_published(target.ip, target.port, target.cluster));
  });
  if (wanted.empty() || view.connections == 0)
    return;
  view.publications.for_each([&](const publication_ptr& x) {
    if (!is_connection(x->lease->client.kind))
      return;
    for (auto& one : x->instances)
      if (auto i = wanted.find({one.ip, one.port, one.cluster_name});
          i != wanted.end() && !i->second->found)
        i->second->found = &one;
  });
}

/// Collects the changes and the answer of a request.
class metadata_batch {
public:
  metadata_batch(metadata_map metadata, override_change::kind how)
    : metadata_(std::move(metadata)), how_(how) {
    for (auto& [key, value] : metadata_)
      bytes_of_one_ += 8 + key.size() + value.size();
    out_.begin_object().key("updated").begin_array();
  }

  void add(const instance& published, bool ephemeral_as_asked) {
    // Keep the published weight and state. Without an override, Nacos resets them to 1 and true
    // here, although the request only changes metadata.
    auto id = published.metadata_id();
    bytes_ += bytes_of_one_ + id.size();
    if (is_too_large())
      return;
    changes.push_back({std::move(id), {published.weight, published.enabled, metadata_}, how_});
    out_.string(published.ip + ':' + std::to_string(published.port) + ":unknown:"
                + published.cluster_name + (ephemeral_as_asked ? ":ephemeral" : ":persist"));
  }

  bool is_too_large() const { return bytes_ > changes_bytes_max; }

  /// `{"updated":[…]}`. Call it once, at the end.
  std::string answer() { return out_.end_array().end_object().take(); }

  std::vector<override_change> changes;

private:
  const metadata_map metadata_;
  const override_change::kind how_;
  /// Approximate size of a change without its id.
  std::size_t bytes_of_one_ = 64;
  std::size_t bytes_ = 0;
  json_writer out_;
};

/// A request, which may outlive its call.
struct batch_request {
  service_ref service;
  metadata_map metadata;
  override_change::kind how;
  /// Nothing for all instances.
  std::optional<std::vector<batch_target>> targets;
};

/// Adds the instances that this node knows now.
void add_instances(metadata_batch& batch, const node_context& node, batch_request& request) {
  auto view = node.naming.directory.find(request.service->view());
  if (!view || !view->listed)
    return;
  if (request.targets) {
    find_targets(*view, *request.targets);
    for (auto& x : *request.targets)
      if (x.found)
        batch.add(*std::exchange(x.found, nullptr), x.ephemeral);
  } else {
    view->publications.for_each([&](const publication_ptr& x) {
      for (auto& one : x->instances)
        batch.add(one, one.ephemeral);
    });
  }
}

std::string batch_too_large() {
  return "the changes take more than " + std::to_string(changes_bytes_max)
         + " bytes, use fewer instances per request";
}

/// A node with stale data may lack persistent instances.
void change_after_confirmation(const http_call& c, batch_request request) {
  auto json = std::make_shared<std::string>();
  auto answer = c.later(
    [how = c.speaks, json](const outcome& result) { return done_reply(how, result, *json); });
  auto look_again = [node = c.env.context, by = std::string(c.asked_by()), json, answer,
                     x = std::make_shared<batch_request>(std::move(request))] {
    metadata_batch batch(x->metadata, x->how);
    add_instances(batch, *node, *x);
    if (batch.is_too_large())
      return complete(answer, {ec::illegal_value, batch_too_large()});
    *json = batch.answer();
    if (batch.changes.empty())
      return complete(answer);
    replicated::put_overrides change{replicated::name_of(*x->service), std::move(batch.changes)};
    send_change(*node, {std::move(change), by, answer});
  };
  after_confirmation(c, answer, std::move(look_again));
}

} // namespace

std::optional<reply> change_metadata(http_call& c) {
  auto service = c.service();
  c.text("metadata"); // refuses a missing one
  batch_request request{service, read_metadata(c),
                        c.row->method == http_method::del ? override_change::kind::remove_metadata
                                                          : override_change::kind::add_metadata,
                        read_targets(c)};
  metadata_batch batch(request.metadata, request.how);
  add_instances(batch, c.context(), request);
  if (batch.is_too_large())
    c.refuse(result_code::parameter_validate_error, batch_too_large());
  if (!batch.changes.empty())
    return c.change(
      replicated::put_overrides{replicated::name_of(*service), std::move(batch.changes)},
      c.later_json(batch.answer()));
  auto view = c.context().naming.directory.find(service->view());
  if (view && view->kind == service_kind::ephemeral)
    return c.value(batch.answer()); // no reason to wait for consensus
  change_after_confirmation(c, std::move(request));
  return std::nullopt;
}

} // namespace nacre
