#include "actors/import/folder_plan.hpp"

#include <algorithm>
#include <chrono>
#include <format>
#include <iterator>

#include "actors/configs/read_config.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/import/folder_marks.hpp"
#include "protocol/review/direct_change.hpp"
#include "protocol/review/draft_base.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre {

namespace {

/// With the mark, it fits into the message of a draft.
constexpr std::size_t folder_message_bytes_max = 220;

bool may_be_encrypted(const config_key& key, const config_entry* entry) {
  return key.data_id.starts_with("cipher-") || (entry && !entry->formal.encrypted_key.empty());
}

std::string change_by_hand(std::string_view verb, const std::string& user, const std::string& ip,
                           std::int64_t at_ms) {
  std::chrono::sys_seconds at{
    std::chrono::duration_cast<std::chrono::seconds>(milliseconds(at_ms))};
  return std::format("{} {} it at {:%F %T} UTC", user.empty() ? ip : user, verb, at);
}

class folder_planner {
public:
  folder_planner(node_context& node, import_terms terms, const folder_terms& folder)
    : node_(node),
      terms_(std::move(terms)),
      folder_(folder),
      undoes_changes_(std::exchange(terms_.overwrites, true)),
      message_(trim(shortened(folder.message, folder_message_bytes_max) + ' '
                    + mark_of_folder(folder.id))),
      reviews_(node.configs.reviews.get()) {
    terms_.refuses_broken = true;
    terms_.command_for = [this](proposal x) { return command_for(std::move(x)); };
  }

  std::vector<import_step> run(import_set set) {
    std::vector<import_step> all;
    import_set publishes;
    for (auto& [key, x] : set.configs)
      if (auto step = plan_without_publish(key, x))
        all.push_back(*std::move(step));
      else
        publishes.configs[key] = {.content = std::move(x.content),
                                  .details = {{message_detail, message_}}};
    std::ranges::move(plan_import(node_, std::move(publishes), terms_), std::back_inserter(all));
    auto drafts = open_drafts(*reviews_).count;
    for (auto& x : all) {
      if (x.changes.empty()
          || !std::holds_alternative<replicated::change_review>(x.changes.front()))
        continue;
      x.kind = "draft";
      if (++drafts > node_.options.configs.drafts_max)
        x = {x.kind, x.name, x.of, import_step::action::refuse,
             "there would be too many open drafts"};
    }
    return all;
  }

private:
  using enum import_step::action;

  /// Nothing if the content is to be published.
  std::optional<import_step> plan_without_publish(const config_key& key, const imported_config& x) {
    import_step step{.kind = "configuration",
                     .name = key.group + "@@" + key.data_id,
                     .of = key.namespace_id,
                     .key = key};
    auto verdict = [&](import_step::action what, std::string reason = {}) {
      step.what = what;
      step.reason = std::move(reason);
      return std::move(step);
    };
    if (!terms_.may_read(key))
      return verdict(refuse, "you have no permission to read it");
    auto entry = node_.configs.table.find(key);
    bool exists = entry && entry->formal;
    if (x.is_removed ? !exists : exists && entry->formal.md5 == hex_md5(x.content))
      return verdict(keep);
    auto by_hand = exists ? foreign_change(entry->formal, x.seen) : foreign_removal(key);
    if (x.is_removed && (!by_hand.empty() || !entry->grays.empty()))
      return verdict(skip, by_hand.empty() ? "it has a gray version" : by_hand);
    if (auto id = open_draft_of(key, x, entry.get());
        id && reviews_->policies.contains(key.namespace_id))
      return verdict(skip, "draft " + std::to_string(*id) + " waits for its approval");
    if (auto why = hindrance(key, entry.get()); !why.empty())
      return verdict(refuse, std::move(why));
    if (!by_hand.empty() && !undoes_changes_)
      return verdict(refuse, by_hand
                               + (exists ? ". To keep that, run nacre export --overwrite"
                                         : ". To keep that, delete the file")
                               + ". To undo it, add --overwrite");
    if (!x.is_removed)
      return std::nullopt;
    step.replaced_version = version_of(*entry, {});
    add_checked(
      node_, terms_, step, remove,
      command_for(configs::make_removal(key, {}, terms_.user, mark_of_folder(folder_.id))));
    return step;
  }

  /// Who has written a version that the folder doesn't know. Empty if it knows it.
  std::string foreign_change(const config_version& x, std::string_view seen) const {
    bool is_known = has_folder_mark(x, folder_.id) || is_seen(seen, seen_version(x));
    return is_known ? "" : change_by_hand("changed", x.user, x.ip, x.modified_ms);
  }

  std::string foreign_removal(const config_key& key) const {
    constexpr std::size_t events_max =
      32; // the removals of gray versions follow that of the formal one
    for (const auto& x : visible_history(node_).history(key, 0, events_max).events)
      if (x.gray.empty())
        return x.ip == mark_of_folder(folder_.id)
                 ? ""
                 : change_by_hand("deleted", x.user, x.ip, x.at_ms);
    return {};
  }

  std::string hindrance(const config_key& key, const config_entry* entry) const {
    const auto& space = key.namespace_id;
    if (!terms_.may_write(key))
      return "you have no permission to write it";
    if (space != default_namespace && !node_.naming.metadata.find_namespace(space)
        && node_.configs.table.size_of(space) == 0)
      return "there is no namespace " + space + ", see nacre namespaces";
    if (may_be_encrypted(key, entry))
      return "it is encrypted. Use an SDK with the encryption plugin";
    return entry && entry->gray(rollout_name) ? "it has an open rollout. Finish or stop that first"
                                              : "";
  }

  std::optional<std::uint64_t> open_draft_of(const config_key& key, const imported_config& x,
                                             const config_entry* entry) const {
    for (const auto& [id, draft] : reviews_->drafts) {
      const auto* publish = std::get_if<configs::publish>(&draft->what);
      if (draft->is_open() && key_of(draft->what) == key && gray_of(draft->what).empty()
          && (x.is_removed ? !publish : publish && publish->content == x.content)
          && !reviews::is_outdated(*draft, entry))
        return id;
    }
    return std::nullopt;
  }

  replicated::command command_for(proposal x) const {
    if (terms_.user.empty() || !reviews::refusal_of_part(*reviews_, x, terms_.by))
      return replicated::change_config{as_config_change(std::move(x))};
    reviews::submit draft{std::move(x), terms_.user, message_};
    if (folder_.account.empty())
      return replicated::change_review{std::move(draft)};
    return replicated::change_review{
      reviews::submit_with_account{std::move(draft), folder_.account}};
  }

  node_context& node_;
  import_terms terms_;
  const folder_terms& folder_;
  const bool undoes_changes_;
  const std::string message_;
  const std::shared_ptr<const review_state> reviews_;
};

} // namespace

std::vector<import_step> plan_folder(node_context& node, import_set set, import_terms terms,
                                     const folder_terms& folder) {
  return folder_planner(node, std::move(terms), folder).run(std::move(set));
}

std::string_view why_not_in_folder(const config_entry& x) {
  if (may_be_encrypted(x.key, &x))
    return "it is encrypted";
  return is_written_by_providers(x.key.group) || ai::is_resource_group(x.key.group)
           ? "providers or the AI registry write its group"
           : "";
}

} // namespace nacre
