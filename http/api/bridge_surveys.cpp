#include "http/api/bridge_surveys.hpp"

#include <set>

#include "actors/base/joined_tickets.hpp"
#include "actors/bridge/config_requests.hpp"
#include "actors/bridge/copy_client.hpp"
#include "actors/bridge/nacos_catalog.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/page_run.hpp"
#include "actors/bridge/page_text.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

/// Runs a function immediately: the requests of a survey follow each other on one thread.
void run_now(const std::function<void()>& f) { f(); }

/// One request for each server.
std::vector<nacos_request> to_each(const bridge_link& link, const nacos_query_for& query) {
  std::vector<nacos_request> requests;
  for (std::size_t i = 0; i < link.servers.size(); ++i)
    requests.push_back({i, query});
  return requests;
}

nacos_query version_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/state" : "/v1/console/server/state"};
}

nacos_query members_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/cluster/node/list" : "/v1/core/cluster/nodes"};
}

nacos_query clients_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/loader/current" : "/v2/core/loader/current"};
}

// --- check ---

/// One check of a Nacos cluster. Its requests keep it alive.
class nacos_check : public std::enable_shared_from_this<nacos_check> {
public:
  nacos_check(node_context_ptr node, const bridge_link& link, ticket_ptr answer)
    : node_(std::move(node)),
      link_(link),
      cluster_(node_->bridges.network->open(link)),
      answer_(std::move(answer)) {}

  void start() {
    read_pages(cluster_, to_each(link_, version_query),
               [self = shared_from_this()](const std::vector<nacos_page>& pages) {
                 self->take_versions(pages);
               });
  }

private:
  void note(const std::string& what, const std::string& problem) {
    if (!problem.empty())
      problems_.push_back(what + ": " + problem);
  }

  void take_versions(const std::vector<nacos_page>& pages) {
    for (std::size_t i = 0; i < pages.size(); ++i) {
      json_document document(pages[i].body);
      auto version = text_of(result_in(document.root())["version"]);
      bool responds = pages[i].problem.empty();
      note(link_.servers[i], pages[i].problem);
      reachable_ = responds && reachable_ == SIZE_MAX ? i : reachable_;
      if (version_.empty())
        version_ = version;
    }
    if (reachable_ == SIZE_MAX)
      return finish();
    read_pages(cluster_, {{reachable_, members_query}},
               [self = shared_from_this()](const std::vector<nacos_page>& nodes) {
                 json_document document(nodes.front().body);
                 for (auto& x : document.root()["data"].elements())
                   self->members_.push_back(text_of(x["address"]));
                 self->read_names();
               });
  }

  void read_names() {
    read_inventory(cluster_, reachable_, run_now,
                   [self = shared_from_this()](const nacos_inventory& x) {
                     self->note("services", x.problem);
                     self->services_ = x.services.size();
                     for (auto& space : x.namespaces)
                       self->namespaces_.push_back(space.id);
                     self->read_instances();
                   });
  }

  void read_instances() {
    read_catalog(cluster_, reachable_, namespaces_, run_now,
                 [self = shared_from_this()](const nacos_catalog& x) {
                   self->note("instances", x.problem);
                   for (auto& service : x.services)
                     self->instances_ += service.hosts.size();
                   self->read_configs(self->namespaces_.size(), 1);
                 });
  }

  /// @param left how many namespaces to read
  void read_configs(std::size_t left, std::size_t page) {
    if (left == 0)
      return finish();
    auto& space = namespaces_[left - 1];
    auto query = [space, page](nacos_api api) { return nacos::names_query(api, space, page); };
    cluster_->get(reachable_, query, [self = shared_from_this(), left, page](const nacos_page& x) {
      auto& name = self->namespaces_[left - 1];
      self->note("configurations of " + name, failure_of(x));
      auto found = nacos::read_names(x, name);
      for (auto& key : found.keys) {
        ++self->configs_;
        self->on_both_sides_ += self->node_->configs.table.find(key) ? 1 : 0;
      }
      found.is_last_page ? self->read_configs(left - 1, 1) : self->read_configs(left, page + 1);
    });
  }

  void finish() {
    json_writer out;
    out.begin_object()
      .field("reachable", reachable_ != SIZE_MAX)
      .field("version", version_)
      .field("services", services_)
      .field("instances", instances_)
      .field("configurations", configs_)
      .field("configurationsOnBothSides", on_both_sides_);
    write(out, "namespaces", namespaces_);
    write(out, "members", members_);
    write(out, "problems", problems_);
    complete(answer_, {ec::none, out.end_object().take()});
  }

  static void write(json_writer& out, std::string_view name, const std::vector<std::string>& all) {
    out.key(name).begin_array();
    for (auto& x : all)
      out.string(x);
    out.end_array();
  }

  const node_context_ptr node_;
  const bridge_link link_;
  const std::shared_ptr<nacos_cluster> cluster_;
  const ticket_ptr answer_;
  /// The first server that responds.
  std::size_t reachable_ = SIZE_MAX;
  std::string version_;
  std::vector<std::string> members_;
  std::vector<std::string> namespaces_;
  std::vector<std::string> problems_;
  std::size_t services_ = 0;
  std::size_t instances_ = 0;
  std::size_t configs_ = 0;
  std::size_t on_both_sides_ = 0;
};

// --- clients ---

/// @param others loses the addresses of these clients
void write_clients(json_writer& out, const nacos_page& page, const std::string& server,
                   std::set<std::string>& others) {
  json_document document(page.body);
  for (auto& [id, client] : result_in(document.root()).members()) {
    auto info = client["metaInfo"];
    auto version = text_of(info["version"]);
    bool is_bridge = version.starts_with("Nacre-Bridge") || id.starts_with(bridge_prefix);
    if (!info || is_bridge)
      continue;
    others.erase(text_of(info["clientIp"]));
    out.begin_object()
      .field("server", server)
      .field("ip", text_of(info["clientIp"]))
      .field("app", text_of(info["appName"]))
      .field("version", version)
      .field("uses", text_of(info["labels"]["module"]))
      .end_object();
  }
}

/// @param registered the addresses of ephemeral instances. Nacos lists no HTTP clients
void report_clients(const bridge_link& link, const std::vector<nacos_page>& pages,
                    std::set<std::string> registered, const ticket_ptr& answer) {
  json_writer out;
  out.begin_object().key("clients").begin_array();
  for (std::size_t i = 0; i < pages.size(); ++i)
    write_clients(out, pages[i], link.servers[i], registered);
  for (auto& ip : registered)
    out.begin_object()
      .field("server", "")
      .field("ip", ip)
      .field("app", "")
      .field("version", "")
      .field("uses", "naming")
      .end_object();
  out.end_array().key("missing").begin_array();
  for (std::size_t i = 0; i < pages.size(); ++i)
    if (auto why = failure_of(pages[i]); !why.empty())
      out.begin_object().field("server", link.servers[i]).field("why", why).end_object();
  complete(answer, {ec::none, out.end_array().end_object().take()});
}

// --- users ---

/// The items on all pages of a list.
template <class F>
void for_each_item(const std::vector<std::string>& pages, F f) {
  for (auto& page : pages) {
    json_document document(page);
    for (auto& x : result_in(document.root())["pageItems"].elements())
      f(x);
  }
}

/// Copies what nacre lacks, one change after another, because each needs the one before.
class user_copy : public std::enable_shared_from_this<user_copy> {
public:
  user_copy(node_context_ptr node, const bridge_link& link, std::string by, ticket_ptr answer)
    : node_(std::move(node)),
      cluster_(node_->bridges.network->open(link)),
      by_(std::move(by)),
      answer_(std::move(answer)) {}

  void start() {
    read("user", [this](auto& pages) {
      for_each_item(pages, [this](const json_value& x) { add_user(x); });
      read("role", [this](auto& roles) {
        for_each_item(roles, [this](const json_value& x) { add_role(x); });
        read("permission", [this](auto& permissions) {
          for_each_item(permissions, [this](const json_value& x) { add_permission(x); });
          send_next();
        });
      });
    });
  }

private:
  void read(const std::string& kind, std::function<void(const std::vector<std::string>&)> next) {
    auto path = [kind](nacos_api api) {
      return api == nacos_api::v3 ? "/v3/auth/" + kind + "/list" : "/v1/auth/" + kind + 's';
    };
    read_access_list(cluster_, path,
                     [self = shared_from_this(), next](const std::string& problem,
                                                       const std::vector<std::string>& pages) {
                       if (!problem.empty())
                         return complete(self->answer_, {ec::unavailable, "Nacos: " + problem});
                       next(pages);
                     });
  }

  const access_state& state() const { return node_->access.table.now().view.state(); }

  void add_user(const json_value& x) {
    auto original = text_of(x["username"]);
    auto name = name_from_nacos(original);
    auto hash = text_of(x["password"]);
    if (name.empty() || is_outside_identity(name) || !hash.starts_with("$2"))
      return;
    if (name != original)
      hash.clear();
    auto known = state().users.find(name);
    if (state().has_role(name, admin_role)) {
      ++kept_; // administrators of nacre keep their passwords
    } else if (known == state().users.end()) {
      changes_.emplace_back(access::create_user{name, hash, false});
      ++users_;
    } else if (known->second.password_hash != hash) {
      changes_.emplace_back(access::change_password{name, hash});
      ++users_;
    }
  }

  void add_role(const json_value& x) {
    auto role = text_of(x["role"]);
    auto user = name_from_nacos(text_of(x["username"]));
    if (role != admin_role && !state().has_role(user, role))
      changes_.emplace_back(access::add_role{role, user});
  }

  void add_permission(const json_value& x) {
    access::add_permission add{text_of(x["role"]), {text_of(x["resource"]), text_of(x["action"])}};
    auto known = state().permissions.find(add.role);
    bool exists = known != state().permissions.end()
                  && std::count(known->second.begin(), known->second.end(), add.what) > 0;
    if (add.role != admin_role && !exists)
      changes_.emplace_back(std::move(add));
  }

  void send_next() {
    if (sent_ == changes_.size())
      return finish();
    auto answer = ticket_for([self = shared_from_this()](const outcome& done) {
      self->failed_ += done.ok() ? 0 : 1;
      if (!done.ok())
        self->last_problem_ = done.text;
      self->send_next();
    });
    send_change(*node_, {replicated::change_access{changes_[sent_++]}, by_, std::move(answer)});
  }

  void finish() {
    json_writer out;
    out.begin_object()
      .field("users", users_)
      .field("changes", changes_.size() - failed_)
      .field("failed", failed_)
      .field("problem", last_problem_)
      .field("administratorsKept", kept_)
      .end_object();
    complete(answer_, {ec::none, out.take()});
  }

  const node_context_ptr node_;
  const std::shared_ptr<nacos_cluster> cluster_;
  const std::string by_;
  const ticket_ptr answer_;
  std::vector<access::change> changes_;
  std::size_t sent_ = 0;
  std::size_t failed_ = 0;
  std::size_t users_ = 0;
  std::size_t kept_ = 0;
  std::string last_problem_;
};

} // namespace

void for_each_copy(const node_context& node, const bridge_link& link,
                   const std::function<void(const service_ref&, const instance&)>& f) {
  for (auto& view : node.naming.directory.listed_views())
    view->publications.for_each([&](const publication_ptr& x) {
      if (is_copy_client(x->lease->client, link.name))
        for (auto& one : x->instances)
          f(view->key, one);
    });
}

void check_nacos(const node_context_ptr& node, const bridge_link& link, ticket_ptr answer) {
  std::make_shared<nacos_check>(node, link, std::move(answer))->start();
}

void list_nacos_clients(const node_context_ptr& node, const bridge_link& link, ticket_ptr answer) {
  std::set<std::string> registered;
  for_each_copy(*node, link, [&](const service_ref&, const instance& x) {
    if (x.ephemeral)
      registered.insert(x.ip.str());
  });
  read_pages(node->bridges.network->open(link), to_each(link, clients_query),
             [link, registered = std::move(registered),
              answer = std::move(answer)](const std::vector<nacos_page>& pages) {
               report_clients(link, pages, registered, answer);
             });
}

void copy_nacos_users(const node_context_ptr& node, const bridge_link& link, std::string by,
                      ticket_ptr answer) {
  std::make_shared<user_copy>(node, link, std::move(by), std::move(answer))->start();
}

} // namespace nacre
