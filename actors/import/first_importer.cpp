#include "actors/import/first_importer.hpp"

#include "actors/base/joined_tickets.hpp"
#include "actors/changes/change_series.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// The leader may lack the files, or another node may have failed.
constexpr milliseconds takeover_timeout{3'000};
constexpr milliseconds import_retry_pause{500};

constexpr auto import_author = "first-import";

} // namespace

void first_importer::update() {
  if (phase_ == phase::waiting) {
    if (node_->store.import_stage != first_import::stage::running)
      set_.reset();
    else if (is_my_turn())
      claim();
    return;
  }
  auto result = result_->get();
  if (!result)
    return;
  auto ended = std::exchange(phase_, phase::waiting);
  progress_since_ = node_->clock.steady();
  if (result->code == ec::config_conflict
      || (result->code == ec::unavailable && !node_->store.fails))
    return;
  if (!result->ok())
    throw import_error(result->text);
  if (ended == phase::claiming)
    write();
  else if (ended == phase::writing)
    send(phase::finishing, {last_});
  else
    log_result();
}

bool first_importer::is_my_turn() {
  auto now = node_->clock.steady();
  auto group = node_->store.view.get();
  if (group && group->leads_here)
    return last_.run == 0 || now - progress_since_ >= import_retry_pause;
  std::pair progress(node_->store.import.get().run, node_->configs.table.version());
  if (std::exchange(progress_, progress) != progress || progress_since_ == never)
    progress_since_ = now;
  return now - progress_since_ >= takeover_timeout;
}

void first_importer::claim() {
  if (!set_)
    set_ = read_();
  last_ = {random_() | 1};
  send(phase::claiming, {replicated::begin_import{last_.run}});
}

/// The claim is visible, and with it all that earlier runs have written.
void first_importer::write() {
  std::vector<replicated::command> changes;
  skipped_.clear();
  // The files may have changed since an earlier run.
  for (auto& entry : node_->configs.table.all())
    if (!set_->configs.contains(entry->key))
      changes.emplace_back(
        replicated::import_config{last_.run, configs::remove{entry->key, {}, import_author, {}}});
  for (auto& step :
       plan_import(*node_, *set_, {.overwrites = true, .is_forced = true, .user = import_author}))
    take(step, changes);
  send(phase::writing, std::move(changes));
}

void first_importer::take(import_step& step, std::vector<replicated::command>& changes) {
  constexpr std::size_t recorded_max = 1'000;
  if (step.what == import_step::action::refuse) {
    auto text = "the " + std::string(step.kind) + ' ' + step.name
                + (step.of.empty() ? "" : " of " + step.of) + ": " + step.reason;
    if (auto config = set_->configs.find(step.key);
        config == set_->configs.end() || !config->second.is_copy)
      throw import_error(text);
    if (last_.skipped.size() < recorded_max)
      last_.skipped.push_back(step.key);
    skipped_.push_back(std::move(text));
  }
  if (step.kind == "user" && step.what == import_step::action::skip)
    logs::store.warn("import-skipped the user {}: {}", with_visible_characters(step.name),
                     step.reason);
  if (step.kind == "configuration" && !step.changes.empty() && !step.reason.empty())
    logs::store.warn("import-warning {}: {}", step.key.text(), step.reason);
  for (auto& x : step.changes) {
    if (auto* config = std::get_if<replicated::change_config>(&x))
      changes.emplace_back(
        replicated::import_config{last_.run, std::get<configs::publish>(std::move(config->what))});
    else if (auto* account = std::get_if<replicated::change_access>(&x))
      last_.accounts.push_back(std::move(account->what));
    else
      last_.namespaces.push_back(std::get<replicated::put_namespace>(x).record);
  }
}

void first_importer::send(phase next, std::vector<replicated::command> changes) {
  phase_ = next;
  result_ = std::make_shared<shared_outcome::element_type>();
  auto at_end = [result = result_](const std::vector<outcome>& all) {
    result->set(first_error(all));
  };
  send_series(node_, {}, std::move(changes), std::move(at_end), true);
}

void first_importer::log_result() const {
  for (auto& text : set_->notes)
    logs::store.info("import-note: {}", with_visible_characters(text));
  for (auto& text : skipped_)
    logs::store.warn("import-skipped {}", with_visible_characters(text));
  std::vector<std::string> users;
  for (auto& change : last_.accounts)
    if (auto* user = std::get_if<access::create_user>(&change))
      users.push_back(with_visible_characters(user->name));
  logs::store.info("import-done {} configurations, {} namespaces, {} users{}{}",
                   set_->configs.size() - skipped_.size(), set_->namespaces.size(), users.size(),
                   users.empty() ? "" : ": ", join_list(users, ", "));
}

} // namespace nacre
