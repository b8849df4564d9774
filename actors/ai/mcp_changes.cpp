// Releases and removals of MCP servers.
#include <algorithm>

#include "actors/ai/mcp_storage.hpp"
#include "actors/base/joined_tickets.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// The configurations and the address of a release.
class new_version {
public:
  new_version(const node_context& node, const mcp_release& x, const json_value& specification,
              server_record& server, std::string version)
    : node_(node),
      release_(x),
      specification_(specification),
      endpoint_(x.endpoint),
      server_(server),
      version_(std::move(version)) {}

  /// Why the release is incomplete, or shows services that its author may not see.
  error check() const {
    json_document stored(server_json());
    for (auto& x : services_in(server_.space, stored.root()))
      if (auto refused =
            check_service_of_mcp_server(node_, release_.by, server_.name, x, access_action::read))
        return refused;
    if (is_stdio() || endpoint_type().empty())
      return {};
    bool is_direct = endpoint_type() == "DIRECT";
    for (std::string name :
         {is_direct ? "address" : "groupName", is_direct ? "port" : "serviceName"})
      if (text_of(endpoint_data()[name]).empty())
        return {400, missing_parameter,
                "request parameter `endpointSpecification.data." + name + "` is required"};
    auto port = parse_int32(text_of(endpoint_data()["port"]));
    if (is_direct && (!port || check_port(*port)))
      return {400, invalid_parameter, "`endpointSpecification.data.port` is no port number"};
    return {};
  }

  /// The address that the release itself contains.
  std::optional<instance> direct_address() const {
    if (is_stdio() || endpoint_type() != "DIRECT")
      return std::nullopt;
    instance x;
    x.ip = text_of(endpoint_data()["address"]);
    x.port = static_cast<std::uint16_t>(parse_int32(text_of(endpoint_data()["port"])).value_or(0));
    x.ephemeral = false;
    return x;
  }

  service_ref own_service() const { return service_of_version(server_, version_); }

  /// The list of versions comes last.
  std::vector<configs::change> changes() const {
    std::vector<configs::change> all;
    if (!release_.tools.empty())
      all.push_back(publish(tools_key(server_.space, server_.id, version_), release_.tools));
    if (!release_.resources.empty())
      all.push_back(
        publish(resources_key(server_.space, server_.id, version_), release_.resources));
    all.push_back(publish(server_key(server_.space, server_.id, version_), server_json()));
    auto list =
      publish_json(list_key(server_.space, server_.id), list_json(), server_.name,
                   std::string(mark_tag) + ',' + std::string(name_tag) + server_.name, release_.by);
    auto& condition = std::get<configs::publish>(list);
    condition.only_if = server_.md5.empty() ? configs::publish::condition::is_new
                                            : configs::publish::condition::same_md5;
    condition.expected_md5 = server_.md5;
    all.push_back(std::move(list));
    return all;
  }

private:
  bool is_stdio() const { return text_of(specification_["protocol"]) == "stdio"; }
  std::string endpoint_type() const { return text_of(endpoint_.root()["type"]); }
  json_value endpoint_data() const { return endpoint_.root()["data"]; }

  configs::change publish(config_key key, std::string json) const {
    return publish_json(std::move(key), std::move(json), server_.name, mark_tag, release_.by);
  }

  void write_basics(json_writer& out) const {
    out.field("id", server_.id).field("name", server_.name);
    for (auto name : basic_fields)
      write_field(out, name, specification_[name], false);
    out.field("enabled", specification_["enabled"].boolean().value_or(true));
    auto status = text_of(specification_["status"]);
    out.field("status", status.empty() ? "active" : status);
    out.key("capabilities").begin_array();
    if (!release_.tools.empty())
      out.string("TOOL");
    if (!release_.resources.empty())
      out.string("RESOURCE");
    out.end_array();
  }

  void write_remote(json_writer& out) const {
    auto given = specification_["remoteServerConfig"];
    out.key("remoteServerConfig").begin_object();
    if (endpoint_type().empty() && given["serviceRef"].is_object()) {
      copy_json(out.key("serviceRef"), given["serviceRef"]);
    } else {
      auto data = endpoint_data();
      auto protocol = text_of(data["transportProtocol"]);
      bool is_own = endpoint_type() != "REF";
      out.key("serviceRef")
        .begin_object()
        .field("namespaceId", server_.space)
        .field("groupName", is_own ? own_service()->group : text_of(data["groupName"]))
        .field("serviceName", is_own ? own_service()->name : text_of(data["serviceName"]))
        .field("transportProtocol", protocol.empty() ? "http" : protocol)
        .end_object();
    }
    for (auto& [name, value] : given.members())
      if (name != "serviceRef")
        copy_json(out.key(name), value);
    out.end_object();
  }

  std::string server_json() const {
    json_writer out;
    write_basics(out.begin_object());
    out.key("versionDetail")
      .begin_object()
      .field("version", version_)
      .field("release_date", time_text(node_))
      .field("is_latest", version_ == server_.latest)
      .end_object()
      .field("version", version_);
    if (!is_stdio())
      write_remote(out);
    write_field(out, "localServerConfig", specification_["localServerConfig"], false);
    if (!release_.tools.empty())
      out.field("toolsDescriptionRef", tools_key("", server_.id, version_).data_id);
    if (!release_.resources.empty())
      out.field("resourceDescriptionRef", resources_key("", server_.id, version_).data_id);
    return out.end_object().take();
  }

  std::string list_json() const {
    json_writer out;
    write_basics(out.begin_object());
    out.field("latestPublishedVersion", server_.latest);
    write_versions(out.key("versionDetails"), server_);
    return out.end_object().take();
  }

  const node_context& node_;
  const mcp_release& release_;
  const json_value specification_;
  const json_document endpoint_;
  const server_record& server_;
  const std::string version_;
};

/// The addresses that releases have registered in a service.
std::vector<instance> fixed_addresses(const node_context& node, const service_ref& service) {
  std::vector<instance> all;
  if (auto view = node.naming.directory.find(service->view()))
    view->for_each_instance([&](const publication&, const instance& x) {
      if (!x.ephemeral)
        all.push_back(x);
    });
  return all;
}

/// @param kept stays
void remove_addresses(const node_context& node, const service_ref& service, const author& by,
                      const instance& kept = {}) {
  for (auto& x : fixed_addresses(node, service))
    if (x.ip != kept.ip || x.port != kept.port)
      send_change(node,
                  {replicated::remove_instance{replicated::name_of(*service), x.ip.str(), x.port},
                   by.text, nullptr});
}

/// Registers an address that needs no heartbeats and no checks, then calls `next`. It replaces that
/// of an earlier release.
void register_address(const node_context_ptr& node, const service_ref& service, const instance& x,
                      const author& by, std::function<void(const error&)> next) {
  service_metadata unchecked;
  unchecked.ephemeral = false;
  unchecked.clusters[x.cluster_name.str()].checker.type = health_checker::kind::none;
  auto name = replicated::name_of(*service);
  remove_addresses(*node, service, by, x);
  auto add = [node, name, x, by, next = std::move(next)](const outcome& created) {
    if (!created.ok() && created.code != ec::service_exists)
      return next({503, server_error, created.text});
    send_change(
      *node, {replicated::put_instance{name, x}, by.text, ticket_for([next](const outcome& done) {
                next(done.ok() ? error() : error{503, server_error, done.text});
              })});
  };
  send_change(*node, {replicated::create_service{name, unchecked}, by.text, ticket_for(add)});
}

/// Ids have a fixed length, so that no id and version give the dataId of another server.
bool is_uuid(std::string_view id) {
  return id.size() == 36 && id.find_first_not_of("0123456789abcdefABCDEF-") == id.npos;
}

/// A server without versions. @param id empty to choose one
std::variant<server_record, error> new_server(const node_context& node, const std::string& space,
                                              const std::string& name, const std::string& id) {
  auto is_taken = [&](const std::string& x) { return node.configs.table.find(list_key(space, x)); };
  if (!id.empty() && !is_uuid(id))
    return error{400, invalid_parameter, "`serverSpecification.id` is no UUID"};
  if (!id.empty() && is_taken(id))
    return error{409, exists, "mcp server with the id `" + id + "` has existed"};
  server_record x;
  x.space = space;
  x.id = id.empty() ? id_for(space, name) : id;
  while (is_taken(x.id)) // by a server that had this name before
    x.id = id_for(space, x.id);
  return x;
}

/// The server that a release changes or creates, as it is now.
std::variant<server_record, error> server_for(node_context& node, const mcp_release& x,
                                              const std::string& name, const std::string& id) {
  auto& space = x.server.namespace_id;
  if (x.what != mcp_release::kind::update) {
    auto found = find_server(node, {space, name});
    if (std::holds_alternative<error>(found))
      return new_server(node, space, name, id);
    if (x.what == mcp_release::kind::create)
      return error{409, exists,
                   "mcp server `" + name + "` has existed, please update it rather than create"};
    return found;
  }
  bool has_known_id = !id.empty() && node.configs.table.find(list_key(space, id));
  auto found = find_server(node, {space, name, has_known_id ? id : x.server.id});
  if (auto* known = std::get_if<server_record>(&found); known && known->name != name) {
    if (auto refused =
          check_permission(node, x.by, {needs_ai, access_action::write, space, {}, known->name}))
      return refused;
    if (find_list(node, {space, name}))
      return error{409, exists, "mcp server `" + name + "` has existed"};
  }
  return found;
}

error check_release(const std::string& name, const std::string& version) {
  for (auto& [value, field] :
       {std::pair(&name, "name"), std::pair(&version, "versionDetail.version")})
    if (value->empty())
      return {400, missing_parameter,
              "request parameter `serverSpecification." + std::string(field) + "` is required"};
  // The name is stored in a list of tags.
  if (name.find(',') != name.npos)
    return {400, invalid_parameter, "`serverSpecification.name` contains a comma"};
  return {};
}

} // namespace

void store_mcp_server(const node_context_ptr& node, const mcp_release& x,
                      const std::function<void(const error&, const std::string& id)>& done) {
  json_document document(x.specification);
  auto specification = document.root();
  auto name = text_of(specification["name"]);
  if (name.empty())
    name = x.server.name;
  auto version = text_of(specification["versionDetail"]["version"]);
  if (version.empty())
    version = text_of(specification["version"]);
  if (auto invalid = check_release(name, version))
    return done(invalid, {});
  auto found = server_for(*node, x, name, text_of(specification["id"]));
  if (auto* refused = std::get_if<error>(&found))
    return done(*refused, {});
  auto& next = std::get<server_record>(found);
  if (x.what == mcp_release::kind::release && next.has(version))
    return done(
      {409, version_exists, "mcp server `" + name + "` version `" + version + "` has existed"}, {});
  next.name = name;
  if (!next.has(version))
    next.versions.push_back({version, time_text(*node)});
  bool becomes_latest = x.becomes_latest.value_or(
    specification["versionDetail"]["is_latest"].boolean().value_or(false));
  if (next.latest.empty() || becomes_latest)
    next.latest = version;

  new_version made(*node, x, specification, next, version);
  if (auto incomplete = made.check())
    return done(incomplete, {});
  auto changes = made.changes();
  if (auto refused = check_changes(*node, changes, x.by))
    return done(refused, {});
  auto finish = [node, again = x, id = next.id, done](const error& failed) mutable {
    if (is_conflict(failed) && --again.attempts_left > 0)
      return store_mcp_server(node, again, done);
    done(failed, id);
  };
  auto store = [node, changes, by = x.by, finish, done](const error& failed) {
    if (failed)
      return done(failed, {});
    change_in_order(node, changes, by, finish);
  };
  if (auto address = made.direct_address())
    register_address(node, made.own_service(), *address, x.by, store);
  else
    store({});
}

void remove_mcp_server(const node_context_ptr& node, const mcp_name& name,
                       const std::string& version, const author& by,
                       std::function<void(const error&)> done) {
  auto found = find_server(*node, name);
  if (auto* missing = std::get_if<error>(&found))
    return done(*missing);
  auto& server = std::get<server_record>(found);
  if (!version.empty() && !server.has(version))
    return done({404, version_is_missing,
                 "mcp server `" + server.name + "` version `" + version + "` not found"});
  std::vector<configs::change> changes;
  auto remove = [&](config_key key) {
    if (node->configs.table.find(key))
      changes.emplace_back(configs::remove{std::move(key), "", by.user, by.ip});
  };
  auto gone = server.versions;
  if (!version.empty()) {
    std::erase_if(gone, [&](auto& x) { return x.version != version; });
    std::erase_if(server.versions, [&](auto& x) { return x.version == version; });
  } else {
    server.versions.clear();
  }
  // The list of versions changes first, so that no reader looks for a removed version.
  auto list = list_key(server.space, server.id);
  if (server.versions.empty()) {
    remove(list);
  } else {
    if (server.latest == version)
      server.latest =
        std::max_element(server.versions.begin(), server.versions.end(), [](auto& a, auto& b) {
          return is_lower_version(a.version, b.version);
        })->version;
    auto old = read_object(*node, list);
    if (!old)
      return done({503, server_error, "the versions of the server have just changed. Try again"});
    json_writer out;
    out.begin_object();
    for (auto& [key, value] : old->root().members())
      if (key == "latestPublishedVersion")
        out.field(key, server.latest);
      else if (key == "versionDetails")
        write_versions(out.key(key), server);
      else
        copy_json(out.key(key), value);
    changes.push_back(
      publish_json(list, out.end_object().take(), server.name,
                   std::string(mark_tag) + ',' + std::string(name_tag) + server.name, by));
  }
  for (auto& x : gone) {
    remove(server_key(server.space, server.id, x.version));
    remove(tools_key(server.space, server.id, x.version));
    remove(resources_key(server.space, server.id, x.version));
  }
  if (auto refused = check_changes(*node, changes, by))
    return done(refused);
  for (auto& x : gone)
    remove_addresses(*node, service_of_version(server, x.version), by);
  change_in_order(node, std::move(changes), by, std::move(done));
}

} // namespace nacre::ai
