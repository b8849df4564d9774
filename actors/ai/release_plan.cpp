#include "actors/ai/release_plan.hpp"

#include "actors/base/joined_tickets.hpp"
#include "actors/configs/read_config.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/text/json_outline.hpp"

namespace nacre::ai {

namespace {

/// Applications release their versions when they start, often many at the same time. One of them
/// succeeds in each round.
constexpr int release_attempts_max = 100;

/// Why a part would be refused.
error check_part(const release_plan& plan, const proposal& part) {
  const auto& node = plan.node;
  if (auto why = reviews::refusal_of_part(*node.configs.reviews.get(), part, plan.by.text);
      why && !plan.is_reviewed)
    return {403, result_code::access_denied, std::move(*why)};
  auto* x = std::get_if<configs::publish>(&part);
  if (!x)
    return {};
  if (auto limit = node.options.configs.content_bytes_max; x->content.size() > limit)
    return {400, result_code::parameter_validate_error,
            x->key.data_id + " would have more than " + std::to_string(limit)
              + " bytes (maxContent)"};
  if (count_json_values(x->content) > json_values_max) // no query could read it
    return {400, result_code::parameter_validate_error,
            x->key.data_id + " would have too many JSON values"};
  // As in Nacos, names may have letters of any script.
  auto made = configs::make_publish({.key = x->key, .content = "{}", .details = x->details},
                                    {.enabled = false});
  if (!made)
    return {400, result_code::parameter_validate_error,
            "the name or the version can't be stored: " + made.error().detail};
  return {};
}

error error_of_change(const outcome& x) {
  switch (x.code) {
    case ec::none:
      return {};
    case ec::review_refused:
      return {403, result_code::access_denied, x.text};
    case ec::config_conflict:
    case ec::kind_conflict:
      return {409, result_code::resource_conflict, x.text};
    case ec::illegal_value:
      return {400, result_code::parameter_validate_error, x.text};
    default:
      return {503, result_code::server_error, x.text};
  }
}

/// The attempts of one request. Its tickets keep it alive.
struct release_run : std::enable_shared_from_this<release_run> {
  node_context_ptr node;
  author by;
  planner fill;
  release_done done;
  int attempts_left = release_attempts_max;
  bool is_confirmed = false;

  void attempt() {
    release_plan plan(*node, by);
    auto refused = fill_and_check(plan);
    if (plan.is_repeated || plan.is_trial)
      return done(refused, plan.id);
    if (!refused)
      return send(plan);
    bool depends_on_state =
      plan.refusals_depend_on_state || refused.status == 404 || refused.status == 409;
    if (!depends_on_state || !node->cluster || std::exchange(is_confirmed, true))
      return done(refused, plan.id);
    // This node may not have a change yet that another node has acknowledged.
    auto again = [self = shared_from_this(), id = plan.id](const outcome& confirmed) {
      if (confirmed.ok())
        return self->attempt();
      self->done(error{503, result_code::server_error, confirmed.text}, id);
    };
    caf::anon_send(node->store.raft.get(), confirm_reads{ticket_for(again)});
  }

  error fill_and_check(release_plan& plan) const {
    try {
      if (auto refused = fill(plan))
        return refused;
    } catch (const error& refused) {
      return refused;
    } catch (const missing_content&) {
      return {503, result_code::server_error, "this node doesn't have all versions yet, try again"};
    }
    for (auto& part : plan.change.configs)
      if (auto refused = check_part(plan, part))
        return refused;
    return {};
  }

  void send(release_plan& plan) {
    auto answer = ticket_for(
      [self = shared_from_this(), id = plan.id, postponed = plan.postponed](const outcome& result) {
        if (result.code == ec::config_conflict && --self->attempts_left > 0)
          return self->attempt();
        self->done(result.ok() ? postponed : error_of_change(result), id);
      });
    send_change(*node, {.what = std::move(plan.change),
                        .by = by.text,
                        .answer = std::move(answer),
                        .wants_new_rules = plan.is_reviewed});
  }
};

} // namespace

config_entry_ptr release_plan::find(const config_key& key) {
  auto entry = node.configs.table.find(key);
  change.reads.push_back({key, entry ? entry->formal.md5 : std::string()});
  return entry && entry->formal ? entry : nullptr;
}

stored_object_ptr release_plan::read(const config_key& key) {
  auto entry = find(key);
  if (!entry)
    return nullptr;
  auto stored = std::make_unique<const stored_object>(required_content(node, entry->formal));
  return stored->root().is_object() ? std::move(stored) : nullptr;
}

configs::publish& release_plan::publish(config_key key, std::string json, const std::string& name,
                                        std::string tags) {
  configs::publish x;
  x.key = std::move(key);
  x.content = std::move(json);
  x.details = {{"type", "json"}, {"appName", name}, {"config_tags", std::move(tags)}};
  x.user = by.user;
  x.ip = by.ip;
  return std::get<configs::publish>(change.configs.emplace_back(std::move(x)));
}

void release_plan::remove(config_key key) {
  if (find(key))
    change.configs.emplace_back(configs::remove{std::move(key), "", by.user, by.ip});
}

void carry_out(const node_context_ptr& node, author by, planner plan, release_done done) {
  auto run = std::make_shared<release_run>();
  run->node = node;
  run->by = std::move(by);
  run->fill = std::move(plan);
  run->done = std::move(done);
  run->attempt();
}

} // namespace nacre::ai
