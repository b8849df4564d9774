// Releases and removals of agents.
#include <algorithm>

#include "actors/ai/agent_storage.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

constexpr const char* agent_tag = "nacos.internal.config=agent";

std::string card_with_type(const json_value& card, const std::string& type) {
  return with_members(card, {{"registrationType", json_string(type)}, {"latestVersion", ""}});
}

/// The changes of one agent.
class agent_change {
public:
  agent_change(release_plan& plan, const agent_name& name)
    : plan_(plan),
      name_(name.name),
      place_(plan.node, name),
      agent_(agent_in(plan.read(place_.list()))) {
    plan.change.list = place_.list();
  }

  error release(const agent_release& x, const json_value& card) {
    using kind = agent_release::kind;
    auto version = card["version"].as_text();
    if (agent_ && x.what == kind::create)
      return {409, result_code::resource_conflict, "agent `" + name_ + "` " + phrases::has_existed};
    if (!agent_ && plan_.find(place_.list()))
      return {409, result_code::resource_conflict,
              "the configuration " + place_.list().text() + " exists, and is not an agent"};
    if (!agent_ && x.what == kind::update)
      return no_agent(name_);
    auto next = agent_.value_or(agent_record{version, x.usual_type, {}});
    auto* known = next.find(version);
    plan_.is_repeated = known && x.what == kind::release;
    if (plan_.is_repeated)
      return {};
    // The agent `a` with the version `b-1` has the same dataId as `a-b` with `1`.
    if (auto other = plan_.find(place_.card(version));
        other && !known && other->formal.detail("appName") != name_)
      return {409, result_code::resource_conflict,
              "another agent has the card " + other->key.data_id};
    auto replaced = known ? plan_.read(place_.card(version)) : nullptr;
    auto type = registration_type_of(replaced ? replaced->root() : json_value(), next);
    if (!x.registration_type.empty())
      type = equals_ignore_case(x.registration_type, "SERVICE") ? "SERVICE" : "URL";
    auto now = time_text(plan_.node);
    if (known)
      known->updated = now;
    else
      next.versions.push_back({version, now, now});
    if (x.becomes_latest || next.latest.empty())
      next.latest = version;
    auto json = card_with_type(card, type);
    json_document stored(json, json_numbers::exact);
    plan_.publish(place_.card(version), std::move(json), name_, agent_tag);
    auto latest = next.latest == version ? nullptr : plan_.read(place_.card(next.latest));
    publish_list(next, latest ? latest->root() : stored.root(), version);
    return {};
  }

  /// As in Nacos, succeeds if there is nothing to remove.
  void remove(const std::string& version) {
    if (!agent_ || (!version.empty() && !agent_->find(version)))
      return;
    auto is_removed = [&](auto& x) { return version.empty() || x.version == version; };
    auto next = *agent_;
    std::erase_if(next.versions, is_removed);
    if (next.versions.empty()) {
      plan_.remove(place_.list());
    } else {
      if (next.latest == version)
        next.latest = highest_version(next.versions);
      auto latest = plan_.read(place_.card(next.latest));
      publish_list(next, latest ? latest->root() : json_value(), version);
    }
    for (auto& x : agent_->versions)
      if (is_removed(x))
        plan_.remove(place_.card(x.version));
  }

private:
  /// The list describes the latest version. @param changed the version that is stored or removed
  void publish_list(const agent_record& x, const json_value& latest, const std::string& changed) {
    auto type = registration_type_of(latest, x);
    if (type != x.registration_type)
      keep_types_of_cards(x, changed);
    json_writer out;
    out.begin_object().field("name", name_).field("version", x.latest);
    out.field("protocolVersion", interfaces_in(latest).front().protocol_version);
    for (auto field : {"description", "iconUrl", "capabilities", "skills", "provider"})
      if (auto value = latest[field]; value && !value.is_null())
        copy_json(out.key(field), value);
    out.field("latestPublishedVersion", x.latest).field("registrationType", type);
    write_versions_of(out.key("versionDetails"), x);
    plan_.publish(place_.list(), out.end_object().take(), name_, agent_tag);
  }

  /// Cards without a type have that of the list, which is about to change.
  void keep_types_of_cards(const agent_record& x, const std::string& changed) {
    for (auto& one : x.versions) {
      auto card = one.version == changed ? nullptr : plan_.read(place_.card(one.version));
      if (card && !card->root()["registrationType"].string())
        plan_.publish(place_.card(one.version), card_with_type(card->root(), x.registration_type),
                      name_, agent_tag);
    }
  }

  release_plan& plan_;
  const std::string name_;
  const agent_place place_;
  std::optional<agent_record> agent_;
};

error plan_agent_release(release_plan& plan, const agent_release& x) {
  auto typed =
    with_declared_types(json_document(x.card, json_numbers::exact).root(), card_type, "agentCard");
  json_document document(typed.text, json_numbers::exact);
  auto card = document.root();
  if (auto incomplete = check_card(card))
    return incomplete;
  if (typed.wrong)
    return typed.wrong;
  auto& type = x.registration_type;
  if (!type.empty() && !equals_ignore_case(type, "URL") && !equals_ignore_case(type, "SERVICE"))
    return {400, result_code::parameter_validate_error,
            "`registrationType` must be URL or SERVICE"};
  return agent_change(plan, {x.namespace_id, card["name"].as_text()}).release(x, card);
}

} // namespace

void store_agent(const node_context_ptr& node, agent_release x, release_done done) {
  auto by = x.by;
  carry_out(
    node, std::move(by),
    [x = std::move(x)](release_plan& plan) { return plan_agent_release(plan, x); },
    std::move(done));
}

void remove_agent(const node_context_ptr& node, const agent_name& agent, const std::string& version,
                  const author& by, release_done done) {
  auto fill = [=](release_plan& plan) {
    agent_change(plan, agent).remove(version);
    return error();
  };
  carry_out(node, by, fill, std::move(done));
}

} // namespace nacre::ai
