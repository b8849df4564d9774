#include "actors/ai/ai_store.hpp"

#include <algorithm>
#include <array>
#include <ctime>

#include "actors/base/joined_tickets.hpp"
#include "actors/configs/read_config.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

/// One run. Its tickets keep it alive.
struct change_run : std::enable_shared_from_this<change_run> {
  node_context_ptr node;
  std::vector<configs::change> changes;
  std::size_t next = 0;
  std::string by;
  std::function<void(const error&)> done;

  void go_on() {
    if (next == changes.size())
      return done({});
    auto answer = ticket_for([self = shared_from_this()](const outcome& x) {
      if (x.ok())
        return self->go_on();
      if (x.code == ec::review_refused)
        return self->done({403, access_denied, x.text});
      if (x.code == ec::config_conflict)
        return self->done({409, exists, x.text});
      if (x.code == ec::illegal_value)
        return self->done({400, invalid_parameter, x.text});
      self->done({503, server_error, x.text});
    });
    send_change(*node, {replicated::change_config{changes[next++]}, by, std::move(answer)});
  }
};

} // namespace

stored_object_ptr read_object(node_context& node, const config_key& key, patience how) {
  auto entry = node.configs.table.find(key);
  if (!entry || !entry->formal)
    return nullptr;
  auto text = recent_content(node, entry->formal);
  if (!text && how == patience::none)
    throw not_in_memory();
  if (!text)
    text = read_content(node, entry->formal);
  if (!text)
    return nullptr;
  auto stored = std::make_unique<const stored_object>(std::move(text), entry->formal.md5);
  // Answers contain these texts as they are.
  return stored->root().is_object() ? std::move(stored) : nullptr;
}

error check_permission(const node_context& node, const author& by, const access_request& x) {
  if (by.identity.empty() || is_allowed(node.access.table.find(by.identity), x))
    return {};
  std::string what = x.needed.what == protection::kind::naming
                       ? "the service " + std::string(x.group) + "@@" + std::string(x.name)
                       : '`' + std::string(x.name) + '`';
  return {403, access_denied,
          "the user may not " + std::string(x.action == access_action::read ? "read " : "change ")
            + what};
}

error check_changes(const node_context& node, const std::vector<configs::change>& changes,
                    const author& by) {
  auto policies = node.configs.reviews.get();
  for (auto& change : changes) {
    if (auto why = reviews::refusal_of(*policies, change, by.text))
      return {403, access_denied, std::move(*why)};
    auto* x = std::get_if<configs::publish>(&change);
    if (!x)
      continue;
    if (auto limit = node.options.configs.content_bytes_max; x->content.size() > limit)
      return {400, invalid_parameter,
              x->key.data_id + " would have more than " + std::to_string(limit)
                + " bytes (maxContent)"};
    // As in Nacos, names may have letters of any script, and may be longer than a tag.
    auto details = x->details;
    details.erase("config_tags");
    auto made = configs::make_publish({.key = x->key, .content = x->content, .details = details},
                                      {.enabled = false});
    if (auto* rejected = std::get_if<configs::rejected_publish>(&made))
      return {400, invalid_parameter,
              "the name or the version can't be stored: " + rejected->detail};
  }
  return {};
}

std::vector<config_entry_ptr> entries_of(const node_context& node, const std::string& namespace_id,
                                         std::string_view group) {
  std::vector<config_entry_ptr> all;
  node.configs.table.for_each_from({namespace_id, std::string(group), ""}, [&](auto& x) {
    bool belongs = x->key.namespace_id == namespace_id && x->key.group == group;
    if (belongs)
      all.push_back(x);
    return belongs;
  });
  return all;
}

configs::change publish_json(config_key key, std::string json, const std::string& app,
                             std::string tags, const author& by) {
  configs::publish x;
  x.key = std::move(key);
  x.content = std::move(json);
  x.details = {{"type", "json"}, {"appName", app}, {"config_tags", std::move(tags)}};
  x.user = by.user;
  x.ip = by.ip;
  return x;
}

void change_in_order(const node_context_ptr& node, std::vector<configs::change> changes,
                     const author& by, std::function<void(const error&)> done) {
  if (auto refused = check_changes(*node, changes, by))
    return done(refused);
  auto run = std::make_shared<change_run>();
  run->node = node;
  run->changes = std::move(changes);
  run->by = by.text;
  run->done = std::move(done);
  run->go_on();
}

std::string id_for(std::string_view namespace_id, std::string_view name) {
  auto hex = hex_md5(std::string(namespace_id) + "@@" + std::string(name));
  hex[12] = '3'; // the version of UUIDs that follow from a name
  hex[16] = "89ab"[hex[16] & 3];
  return hex.substr(0, 8) + '-' + hex.substr(8, 4) + '-' + hex.substr(12, 4) + '-'
         + hex.substr(16, 4) + '-' + hex.substr(20);
}

bool is_lower_version(std::string_view a, std::string_view b) {
  auto left = split(a, '.');
  auto right = split(b, '.');
  for (std::size_t i = 0; i < std::min(left.size(), right.size()); ++i) {
    auto x = parse_int64(left[i]);
    auto y = parse_int64(right[i]);
    if (x && y && *x != *y)
      return *x < *y;
    if ((!x || !y) && left[i] != right[i])
      return left[i] < right[i];
  }
  return left.size() < right.size();
}

std::string time_text(const node_context& node) {
  auto now = static_cast<std::time_t>(to_ms(node.clock.wall()) / 1000);
  std::tm parts{};
  gmtime_r(&now, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%SZ", &parts)};
}

std::vector<instance> usable_instances(const node_context& node, const service_key_view& service) {
  std::vector<instance> all;
  if (auto view = node.naming.directory.find(service))
    view->for_each_instance([&](const publication&, instance x) {
      if (x.healthy && x.enabled)
        all.push_back(std::move(x));
    });
  std::sort(all.begin(), all.end(), [](const instance& a, const instance& b) {
    return std::pair(a.ip.view(), a.port) < std::pair(b.ip.view(), b.port);
  });
  return all;
}

} // namespace nacre::ai
