#include <algorithm>
#include <set>

#include "actors/bridge/copy_client.hpp"
#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"

namespace nacre {

namespace {

nacos_query connections_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/core/loader/current" : "/v2/core/loader/current"};
}

nacos_query client_ids_query(nacos_api api) {
  return {api == nacos_api::v3 ? "/v3/admin/ns/client/list" : "/v2/ns/client/list"};
}

/// Bridges and the other nodes of Nacos are connected too.
bool is_application(std::string_view id, const json_value& info) {
  auto version = info["version"].as_text();
  return info && info["sdkSource"].boolean() != false && !version.starts_with("Nacos-Server")
         && !version.starts_with("Nacre-Bridge") && !id.starts_with(bridge_prefix);
}

/// The applications that still use Nacos.
class client_list final : public survey {
public:
  explicit client_list(const start& x) : survey(x) {
    skips_silent_servers_ = true; // commands and pages wait for this list
    read_members([this](const nacos_members& members) {
      members_ = members;
      ask_each(connections_query, [this](auto& connections) {
        ask_each(client_ids_query, [this, connections](auto& ids) { report(connections, ids); });
      });
    });
  }

private:
  /// The addresses of instances that are registered over HTTP, which has no connections. Before
  /// Nacos 2.2, these are all that don't have the address of a connection. Without any connection,
  /// each copy shows a client that the lists have missed.
  std::set<std::string> http_clients(const std::vector<nacos_page>& pages,
                                     const std::set<std::string>& connected) const {
    std::set<std::string> ids, found;
    bool has_ids = false;
    for (auto& page : pages) {
      json_answer document(page.status == 200 ? page.body : "");
      has_ids = has_ids || document.root()["data"].is_array();
      for (auto& id : document.root()["data"].elements())
        ids.insert(id.as_text());
    }
    for_each_copy(*node_, order_.link.name, [&](const service_ref&, const instance& x) {
      auto ip = x.ip.str();
      if (x.ephemeral
          && (has_ids && !connected.empty()
                ? ids.contains(ip + ':' + std::to_string(x.port) + "#true")
                : !connected.contains(ip)))
        found.insert(ip);
    });
    return found;
  }

  /// Counts the copies that no registration in nacre would replace.
  void write_only_in_nacos(json_writer& out) const {
    std::size_t all = 0, persistent = 0;
    for (auto& view : node_->naming.directory.listed_views()) {
      std::map<std::string, bool> is_persistent;
      std::vector<std::string> own;
      view->publications.for_each([&](const publication_ptr& x) {
        for (const auto& one : x->instances)
          if (!x->lease->client.is_bridge())
            own.push_back(one.metadata_id());
          else if (is_copy_client(x->lease->client, order_.link.name))
            is_persistent[one.metadata_id()] = !one.ephemeral;
      });
      for (const auto& id : own)
        is_persistent.erase(id);
      all += is_persistent.size();
      for (const auto& [id, yes] : is_persistent)
        persistent += yes ? 1 : 0;
    }
    out.field("onlyInNacos", all).field("persistentOnlyInNacos", persistent);
  }

  void report(const std::vector<nacos_page>& connections,
              const std::vector<nacos_page>& ids) const {
    auto& servers = order_.link.servers;
    json_writer out;
    auto write = [&](std::string_view server, std::string_view ip, const json_value& info) {
      out.begin_object()
        .field("server", server)
        .field("ip", ip)
        .field("app", info["appName"].as_text())
        .field("version", info["version"].as_text())
        .field("uses", info ? info["labels"]["module"].as_text() : "naming")
        .end_object();
    };
    out.begin_object().key("clients").begin_array();
    std::set<std::string> connected;
    std::map<std::string, std::string> missing;
    for (std::size_t i = 0; i < servers.size(); ++i) {
      json_answer document(connections[i].body);
      if (auto why = failure_of(connections[i]); !why.empty() || !document.root().is_object())
        missing[servers[i]] = why.empty() ? unreadable_text(connections[i]) : why;
      for (auto& [id, client] : result_in(document.root()).members())
        if (auto info = client["metaInfo"]; is_application(id, info))
          write(servers[i], *connected.insert(info["clientIp"].as_text()).first, info);
    }
    if (!members_.problem.empty())
      missing.emplace(servers.front(), members_.problem);
    for (auto& member : members_.unnamed)
      missing.emplace(member, unnamed_text);
    for (auto& ip : http_clients(ids, connected))
      write("", ip, {});
    out.end_array().key("missing").begin_array();
    for (auto& [server, why] : missing)
      out.begin_object().field("server", server).field("why", why).end_object();
    write_texts(out.end_array(), "unnamedMembers", members_.unnamed);
    write_only_in_nacos(out);
    out.field("reachable", std::ranges::any_of(connections, [](auto& x) { return x.status != 0; }));
    finish(out);
  }

  nacos_members members_;
};

} // namespace

std::unique_ptr<survey> list_nacos_clients(const survey::start& x) {
  return std::make_unique<client_list>(x);
}

} // namespace nacre
