#include <set>

#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/copy_client.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/nacos_messages.hpp"
#include "actors/bridge/survey.hpp"

namespace nacre {

namespace {

/// Reads all services of Nacos once more. Then registers their persistent instances in nacre, which
/// checks their health with the settings of Nacos.
class service_take_over final : public survey {
public:
  service_take_over(const start& x, std::size_t server, synced_settings synced)
    : survey(x), server_(requests_.pages_of(server)), synced_(std::move(synced)) {
    read_all_service_names(
      server_, namespaces_in_use(*node_), [this](const nacos_inventory& names) {
        if (!names.problem.empty())
          return store(names.problem);
        read_catalog(server_, names.searched, [this](const nacos_catalog& found) {
          for (auto& one : found.services)
            if (nacos::is_exchanged(*one.service))
              unread_.push_back(one);
          found.problem.empty() ? read_next() : store(found.problem);
        });
      });
  }

private:
  void read_next() {
    if (unread_.empty())
      return store({});
    auto next = std::move(unread_.back());
    unread_.pop_back();
    std::set<std::string> clusters;
    for (auto& host : next.hosts)
      clusters.insert(host.cluster);
    read_settings(
      server_, next.service, [this, service = next.service, clusters](const nacos_settings& there) {
        if (!there.problem.empty() && clusters.empty())
          return read_next(); // Nacos removes empty services at any time
        if (!there.problem.empty())
          return store(service->full_name() + ": " + there.problem);
        read_instances(server_, service, {std::from_range, clusters},
                       [this, service, there](const nacos_instances& found) {
                         if (!found.problem.empty())
                           return store(service->full_name() + ": " + found.problem);
                         plan(service, there.settings, persistent_in(*service, found.all));
                         read_next();
                       });
      });
  }

  std::vector<instance> persistent_in(const service_key& service,
                                      std::vector<instance_fields> all) {
    std::vector<instance> found;
    for (auto& x : all) {
      if (x.ephemeral)
        continue;
      auto address = x.ip + ':' + std::to_string(x.port);
      x.id.clear();
      auto made = make_instance(std::move(x), node_->checks, {.weight = false, .legal = false});
      if (!made)
        left_.push_back(service.full_name() + ' ' + address + ": " + made.error().detail);
      else
        found.push_back(*std::move(made));
    }
    return found;
  }

  /// Settings come first, so that no instance is checked in the wrong way.
  void plan(const service_ref& service, service_metadata theirs,
            const std::vector<instance>& persistent) {
    auto name = service->full_name();
    read_.insert(name);
    auto view = node_->naming.directory.find(service->view());
    auto changes = changes_of_settings(*node_, *service, theirs, synced_);
    if (!changes.kept.empty())
      left_.push_back(name + ": " + changes.kept + ", because nacre has its own");
    if (view && view->listed && (view->instances > 0 || view->metadata)) {
      wanted_.append_range(changes.commands);
    } else if (!changes.commands.empty() && !persistent.empty()) {
      theirs.ephemeral = false;
      wanted_.emplace_back(replicated::create_service{replicated::name_of(*service), theirs});
    } else if (!changes.commands.empty()) {
      left_.push_back(name + ": its settings, because it has no instances");
    }
    for (auto& x : persistent)
      add(service, x);
  }

  void add(const service_ref& service, const instance& x) {
    if (!instances_.insert(service->full_name() + ' ' + x.metadata_id()).second)
      return;
    // A second run must not undo what operators have changed since the first one.
    auto view = node_->naming.directory.find(service->view());
    if (!view || !view->publications.find(client_id{x.ip, x.port, client_kind::persistent}))
      wanted_.emplace_back(replicated::put_instance{replicated::name_of(*service), x});
  }

  /// @param problem why not everything was read
  void store(const std::string& problem) {
    if (!problem.empty() && order_.what == survey_nacos::kind::take_over)
      return complete(
        order_.answer,
        {ec::unavailable, "nothing was taken over, because Nacos can't be read: " + problem});
    if (!problem.empty())
      left_.push_back("health checks, settings and offline instances that could not be read: "
                      + problem);
    for_each_copy(*node_, order_.link.name, [&](const service_ref& service, const instance& x) {
      if (!x.ephemeral && !problem.empty() && !read_.contains(service->full_name()))
        add(service, x);
    });
    // Nacos has no list of these.
    left_.emplace_back("gray versions, the history of configurations, and any namespace that was "
                       "neither created in Nacos nor used in nacre");
    send_all(std::move(wanted_), [this](const sent_changes& sent) {
      if (sent.failed > 0)
        return report(sent);
      send_all({replicated::change_bridge{bridges::note_finished{order_.link.name}}},
               [this](const sent_changes& noted) { report(noted); });
    });
  }

  void report(const sent_changes& sent) const {
    json_writer out;
    out.begin_object()
      .field("registered", instances_.size() - std::min(sent.failed, instances_.size()))
      .field("failed", sent.failed)
      .field("problem", sent.last_problem)
      .field("finished", node_->bridges.state.get()->progress_of(order_.link.name).is_finished);
    write_texts(out, "leftBehind", left_);
    finish(out);
  }

  const page_source server_;
  const synced_settings synced_;
  std::vector<catalog_service> unread_;
  std::set<std::string> read_;
  std::set<std::string> instances_;
  std::vector<replicated::command> wanted_;
  /// Items in Nacos that are not copied to nacre.
  std::vector<std::string> left_;
};

} // namespace

std::unique_ptr<survey> take_over(const survey::start& x, std::size_t server,
                                  synced_settings synced) {
  return std::make_unique<service_take_over>(x, server, std::move(synced));
}

} // namespace nacre
