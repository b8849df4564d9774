#include "actors/ai/agents.hpp"

#include <algorithm>

#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

constexpr int agent_is_missing = 50100;
constexpr int card_is_missing = 50101;

constexpr std::string_view agents_group = "agent";
constexpr std::string_view cards_group = "agent-version";
constexpr std::string_view agent_endpoints_group = "agent-endpoints";
constexpr const char* agent_tag = "nacos.internal.config=agent";

/// The fields of an address in the metadata of its instance.
constexpr std::string_view endpoint_prefix = "__nacos.agent.endpoint.";

/// The name in the names of services and configurations, which allow fewer characters.
std::string encoded(std::string_view name) {
  auto is_plain = [](unsigned char c) {
    return c >= 0x80 || std::isalpha(c) || c == '-' || c == '.' || c == ':';
  };
  if (std::all_of(name.begin(), name.end(), is_plain))
    return std::string(name);
  std::string text = "____:";
  for (unsigned char c : name) {
    if (is_plain(c)) {
      text += static_cast<char>(c);
    } else {
      auto code = std::to_string(c);
      text += '_' + std::string(3 - std::min<std::size_t>(3, code.size()), '0') + code;
    }
  }
  return text;
}

config_key agent_key(const agent_name& x) {
  return {x.namespace_id, std::string(agents_group), encoded(x.name)};
}
config_key card_key(const agent_name& x, const std::string& version) {
  return {x.namespace_id, std::string(cards_group), encoded(x.name) + '-' + version};
}

// --- an agent and its versions ---

struct version_of_agent {
  std::string version;
  std::string created;
  std::string updated;
};

struct agent_record {
  std::string latest;
  std::string registration_type;
  std::vector<version_of_agent> versions;
  std::string md5;

  version_of_agent* find(const std::string& version) {
    auto found =
      std::find_if(versions.begin(), versions.end(), [&](auto& x) { return x.version == version; });
    return found == versions.end() ? nullptr : &*found;
  }
};

std::optional<agent_record> read_agent(node_context& node, const agent_name& name,
                                       patience waits = patience::disk) {
  auto stored = read_object(node, agent_key(name), waits);
  if (!stored)
    return std::nullopt;
  auto root = stored->root();
  agent_record x{
    text_of(root["latestPublishedVersion"]), text_of(root["registrationType"]), {}, stored->md5};
  for (auto& one : root["versionDetails"].elements())
    x.versions.push_back(
      {text_of(one["version"]), text_of(one["createdAt"]), text_of(one["updatedAt"])});
  return x;
}

error no_agent(const std::string& name) {
  return {404, agent_is_missing, "agent `" + name + "` not found"};
}
error no_card(const std::string& name, const std::string& version) {
  return {404, card_is_missing, "agent `" + name + "` version `" + version + "` not found"};
}

void write_versions_of(json_writer& out, const agent_record& x) {
  out.begin_array();
  for (auto& one : x.versions)
    out.begin_object()
      .field("version", one.version)
      .field("createdAt", one.created)
      .field("updatedAt", one.updated)
      .field("latest", one.version == x.latest)
      .end_object();
  out.end_array();
}

// --- cards ---

/// A way to call an agent. A2A 0.x and 1.0 write it differently.
struct call_interface {
  std::string url;
  std::string transport;
  std::string protocol_version;
  std::string tenant;
};

std::vector<call_interface> interfaces_in(const json_value& card) {
  std::vector<call_interface> all;
  auto version = text_of(card["protocolVersion"]);
  for (auto& x : card["supportedInterfaces"].elements()) {
    auto transport = text_of(x["protocolBinding"]);
    all.push_back({text_of(x["url"]), transport.empty() ? text_of(x["transport"]) : transport,
                   text_of(x["protocolVersion"]), text_of(x["tenant"])});
  }
  if (!all.empty())
    return all;
  all.push_back({text_of(card["url"]), text_of(card["preferredTransport"]), version, {}});
  for (auto& x : card["additionalInterfaces"].elements())
    if (auto url = text_of(x["url"]); url != all.front().url)
      all.push_back({url, text_of(x["transport"]), version, {}});
  return all;
}

void write_interface(json_writer& out, const call_interface& x) {
  out.begin_object()
    .field("url", x.url)
    .field("protocolBinding", x.transport)
    .field("transport", x.transport)
    .field("protocolVersion", x.protocol_version);
  if (x.tenant.empty())
    out.null_field("tenant");
  else
    out.field("tenant", x.tenant);
  out.end_object();
}

/// Fields that SDKs need, with what they contain if the card lacks them.
constexpr std::pair<std::string_view, std::string_view> usual_values[] = {
  {"description", "\"\""},
  {"capabilities", "{}"},
  {"skills", "[]"},
  {"defaultInputModes", "[]"},
  {"defaultOutputModes", "[]"}};

constexpr std::string_view interface_fields[] = {"url", "preferredTransport", "protocolVersion",
                                                 "supportedInterfaces", "additionalInterfaces"};

/// Writes the fields of a card in the forms of all A2A versions.
/// @param first the address for clients that use only one
void write_card(json_writer& out, const json_value& card, const std::vector<call_interface>& all,
                const call_interface& first) {
  for (auto& [name, value] : card.members())
    if (std::find(std::begin(interface_fields), std::end(interface_fields), name)
        == std::end(interface_fields))
      copy_json(out.key(name), value);
  for (auto& [name, value] : usual_values)
    if (auto given = card[name]; !given || given.is_null())
      out.key(name).raw(value);
  out.field("url", first.url)
    .field("preferredTransport", first.transport)
    .field("protocolVersion", first.protocol_version);
  for (auto name : {"supportedInterfaces", "additionalInterfaces"}) {
    out.key(name).begin_array();
    for (auto& x : all)
      write_interface(out, x);
    out.end_array();
  }
}

call_interface interface_of(const instance& x, const std::string& card_version) {
  auto field = [&](std::string_view name) -> std::string {
    auto key = std::string(endpoint_prefix) + std::string(name) + "__";
    for (auto& [known, value] : x.metadata)
      if (known == key)
        return std::string(value);
    return {};
  };
  auto path = field("path");
  auto query = field("query");
  auto version = field("protocolVersion");
  call_interface out;
  out.url = std::string(field("supportTls") == "true" ? "https://" : "http://")
            + join_host_port(x.ip.str(), x.port)
            + (path.empty() || path.starts_with('/') ? path : '/' + path)
            + (query.empty() ? "" : '?' + query);
  out.transport = field("transport");
  out.protocol_version = version.empty() ? card_version : version;
  out.tenant = field("tenant");
  return out;
}

/// Why a card can't be stored. The Java client looks for the names of the fields, and sends the
/// card again in its older form.
error check_card(const json_value& card) {
  auto missing = [](std::string_view field) {
    return error{400, missing_parameter,
                 "request parameter `agentCard." + std::string(field) + "` is required"};
  };
  for (auto name : {"name", "version"})
    if (text_of(card[name]).empty())
      return missing(name);
  if (card["supportedInterfaces"].size() == 0)
    for (auto name : {"protocolVersion", "preferredTransport", "url"})
      if (text_of(card[name]).empty())
        return missing(name);
  return {};
}

} // namespace

// --- addresses ---

service_ref service_of_agent(const agent_name& agent, std::string_view version) {
  return make_service_ref(
    {agent.namespace_id, agent_endpoints_group, encoded(agent.name) + "::" + std::string(version)});
}

instance instance_of(const ai_endpoint& x) {
  instance out;
  out.ip = x.address;
  out.port = static_cast<std::uint16_t>(x.port);
  metadata_map metadata;
  for (auto& [name, value] :
       {std::pair("path", x.path), std::pair("protocol", x.protocol),
        std::pair("protocolVersion", x.protocol_version), std::pair("query", x.query),
        std::pair("supportTls", std::string(x.supports_tls ? "true" : "false")),
        std::pair("tenant", x.tenant), std::pair("transport", x.transport)})
    metadata.emplace_back(std::string(endpoint_prefix) + name + "__", value);
  out.metadata = make_metadata(std::move(metadata));
  return out;
}

// --- queries ---

std::variant<std::string, error> describe_agent(node_context& node, const agent_query& x) {
  auto agent = read_agent(node, x.agent, x.waits);
  if (!agent)
    return no_agent(x.agent.name);
  auto& version = x.version.empty() ? agent->latest : x.version;
  auto stored =
    agent->find(version) ? read_object(node, card_key(x.agent, version), x.waits) : nullptr;
  if (!stored)
    return no_card(x.agent.name, version);
  auto card = stored->root();
  auto all = interfaces_in(card);
  auto first = all.front();
  auto type = x.registration_type.empty() ? agent->registration_type : x.registration_type;
  if (type == "SERVICE") {
    std::vector<call_interface> registered;
    for (auto& one : usable_instances(node, service_of_agent(x.agent, version)->view()))
      registered.push_back(interface_of(one, first.protocol_version));
    if (!registered.empty()) {
      std::vector<call_interface> preferred;
      for (auto& one : registered)
        if (one.transport == first.transport)
          preferred.push_back(one);
      auto& choices = preferred.empty() ? registered : preferred;
      first = choices[x.choice % choices.size()];
      all = std::move(registered);
    }
  }
  json_writer out;
  write_card(out.begin_object(), card, all, first);
  out.field("registrationType", type)
    .field("latestVersion", x.for_sdk ? x.version.empty() : version == agent->latest);
  return out.end_object().take();
}

std::variant<std::string, error> versions_of_agent(node_context& node, const agent_name& name) {
  auto agent = read_agent(node, name);
  if (!agent)
    return no_agent(name.name);
  json_writer out;
  write_versions_of(out, *agent);
  return out.take();
}

agent_list list_agents(node_context& node, const std::string& namespace_id, const std::string& name,
                       bool is_part, std::size_t offset, std::size_t limit) {
  std::vector<std::pair<std::string, config_key>> all;
  for (auto& x : entries_of(node, namespace_id, agents_group)) {
    std::string own(x->formal.detail("appName"));
    if (name.empty() || own == name || (is_part && own.find(name) != own.npos))
      all.emplace_back(std::move(own), x->key);
  }
  std::sort(all.begin(), all.end());
  agent_list found{{}, all.size()};
  for (auto i = offset; i < std::min(all.size(), offset + limit); ++i)
    if (auto stored = read_object(node, all[i].second))
      found.items.push_back(*stored->text);
  return found;
}

// --- changes ---

namespace {

/// The agent without its addresses, as lists show it.
std::string agent_json(const json_value& card, const std::string& name, const agent_record& x) {
  json_writer out;
  out.begin_object().field("name", name);
  for (auto field : {"description", "iconUrl", "capabilities", "skills", "provider"})
    if (auto value = card[field]; value && !value.is_null())
      copy_json(out.key(field), value);
  out.field("latestPublishedVersion", x.latest).field("registrationType", x.registration_type);
  write_versions_of(out.key("versionDetails"), x);
  return out.end_object().take();
}

configs::change list_change(const agent_name& name, std::string json, const std::string& md5,
                            const author& by) {
  auto change = publish_json(agent_key(name), std::move(json), name.name, agent_tag, by);
  auto& condition = std::get<configs::publish>(change);
  condition.only_if =
    md5.empty() ? configs::publish::condition::is_new : configs::publish::condition::same_md5;
  condition.expected_md5 = md5;
  return change;
}

} // namespace

void store_agent(const node_context_ptr& node, const agent_release& x,
                 std::function<void(const error&)> done) {
  json_document document(x.card);
  auto card = document.root();
  if (auto incomplete = check_card(card))
    return done(incomplete);
  agent_name name{x.namespace_id, text_of(card["name"])};
  auto version = text_of(card["version"]);
  auto agent = read_agent(*node, name);
  using kind = agent_release::kind;
  if (agent && x.what == kind::create)
    return done({409, exists, "agent `" + name.name + "` has existed"});
  if (!agent && x.what == kind::update)
    return done(no_agent(name.name));
  if (agent && x.what == kind::release && agent->find(version))
    return done({}); // clients release their card at each start
  // The agent `a` with the version `b-1` has the same dataId as `a-b` with `1`.
  if (auto other = node->configs.table.find(card_key(name, version));
      other && other->formal.detail("appName") != name.name && !(agent && agent->find(version)))
    return done({409, exists, "another agent has the card " + other->key.data_id});
  agent_record next = agent.value_or(agent_record());
  if (!x.registration_type.empty())
    next.registration_type = x.registration_type;
  else if (next.registration_type.empty())
    next.registration_type = x.usual_type;
  auto now = time_text(*node);
  if (auto* known = next.find(version))
    known->updated = now;
  else
    next.versions.push_back({version, now, now});
  if (next.latest.empty() || x.becomes_latest)
    next.latest = version;
  auto json = agent_json(card, name.name, next);
  change_in_order(node,
                  {publish_json(card_key(name, version), x.card, name.name, agent_tag, x.by),
                   list_change(name, std::move(json), next.md5, x.by)},
                  x.by, [node, again = x, done = std::move(done)](const error& failed) mutable {
                    if (is_conflict(failed) && --again.attempts_left > 0)
                      return store_agent(node, again, done);
                    done(failed);
                  });
}

void remove_agent(const node_context_ptr& node, const agent_name& name, const std::string& version,
                  const author& by, std::function<void(const error&)> done) {
  auto agent = read_agent(*node, name);
  if (!agent || (!version.empty() && !agent->find(version)))
    return done({}); // as in Nacos
  auto gone = agent->versions;
  if (!version.empty())
    std::erase_if(gone, [&](auto& x) { return x.version != version; });
  std::erase_if(agent->versions, [&](auto& x) { return version.empty() || x.version == version; });
  std::vector<configs::change> changes;
  if (agent->versions.empty()) {
    changes.emplace_back(configs::remove{agent_key(name), "", by.user, by.ip});
  } else {
    if (agent->latest == version)
      agent->latest =
        std::max_element(agent->versions.begin(), agent->versions.end(), [](auto& a, auto& b) {
          return is_lower_version(a.version, b.version);
        })->version;
    auto stored = read_object(*node, card_key(name, agent->latest));
    auto card = stored ? stored->root() : json_value();
    changes.push_back(list_change(name, agent_json(card, name.name, *agent), agent->md5, by));
  }
  for (auto& x : gone)
    changes.emplace_back(configs::remove{card_key(name, x.version), "", by.user, by.ip});
  change_in_order(node, std::move(changes), by, std::move(done));
}

} // namespace nacre::ai
