#include "actors/ai/resource_change.hpp"

#include "actors/ai/resource_reads.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/ai/describe_change.hpp"
#include "protocol/ai/nacos_resource.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::ai {

namespace {

error invalid_change(std::string text) {
  return {400, result_code::parameter_validate_error, std::move(text)};
}

/// The version that clients get by default. Empty if there is none.
std::string served_version(const std::optional<resource>& x) {
  auto* latest = x && x->is_enabled ? x->latest() : nullptr;
  return latest ? latest->version : "";
}

} // namespace

resource_change::resource_change(release_plan& plan, const resource_name& name)
  : plan_(plan), name_(name), now_ms_(to_ms(plan.node.clock.wall())) {
  plan.change.list = name.key();
  auto entry = plan.find(name.key());
  if (!entry)
    return;
  auto known = resource_of(plan.node, *entry);
  if (!known || known->name != name.name)
    throw error{409, result_code::resource_conflict,
                "the configuration " + entry->key.text() + " exists, and is something else"};
  before_ = next_ = *known;
}

resource& resource_change::edit() {
  if (!next_)
    throw no_resource(name_);
  return *next_;
}

resource& resource_change::edit_or_create() {
  if (utf16_length(name_.name) > ai_name_chars_max)
    throw invalid_change("a name has at most " + std::to_string(ai_name_chars_max) + " characters");
  return next_ ? *next_ : next_.emplace(resource{.name = name_.name, .is_copy = is_from_nacos});
}

resource_version& resource_change::required(const std::string& version) {
  auto* x = edit().find(version);
  if (!x)
    throw no_version(name_, version);
  return *x;
}

// --- contents ---

/// No call of Nacos removes a version, so a resource would otherwise stay full.
void resource_change::make_room() {
  auto& x = edit();
  if (x.versions.size() < resource_versions_max)
    return;
  auto unused = std::ranges::find_if(x.versions, [&](auto& one) {
    return one.state == version_state::offline && std::ranges::none_of(x.labels, [&](auto& label) {
             return label.second == one.version;
           });
  });
  if (unused == x.versions.end())
    throw invalid_change("there are " + std::to_string(resource_versions_max)
                         + " versions. Take one without a label offline: a new version then "
                           "removes it");
  x.versions.erase(unused);
}

void resource_change::set_content(resource_version& x, const version_content& content) {
  x.md5 = hex_md5(contents_[x.version] = content.json_with(x.version));
  x.editor = signature_of_caller();
}

void resource_change::add_version(resource_version about, const version_content& content) {
  if (!is_version(about.version))
    throw invalid_change("the version " + shortened(about.version, 64) + " is invalid");
  if (edit_or_create().find(about.version))
    throw error{409, result_code::resource_conflict,
                "the version " + about.version + " already exists"};
  if (about.state == version_state::draft && edit().draft())
    throw error{409, result_code::resource_conflict,
                "there is already a working version: the draft " + edit().draft()->version};
  make_room();
  if (about.created_ms == 0)
    about.created_ms = about.updated_ms = now_ms_;
  set_content(about, content);
  edit().versions.push_back(std::move(about));
}

resource_version& resource_change::replace_draft(const version_content& content) {
  if (!edit().draft())
    throw error{404, result_code::resource_not_found, "there is no draft of " + name_.name};
  auto& x = required(edit().draft()->version);
  x.updated_ms = now_ms_;
  x.author = plan_.by.user;
  set_content(x, content);
  return x;
}

void resource_change::remove_draft() {
  std::erase_if(edit().versions, [](auto& x) { return x.state == version_state::draft; });
}

void resource_change::remove() { next_.reset(); }

// --- states and labels ---

std::string resource_change::submit(const std::string& version, bool becomes_latest) {
  if (version.empty() && !edit().draft())
    throw error{404, result_code::resource_not_found, "there is no draft of " + name_.name};
  auto& x = required(version.empty() ? edit().draft()->version : version);
  if (x.state != version_state::draft)
    throw invalid_change("the version " + x.version + " is not a draft");
  if (auto stored = x.md5.empty() ? plan_.find(name_.key_of(x.version)) : nullptr)
    x.md5 = stored->formal.md5;
  x.state = version_state::online;
  x.updated_ms = now_ms_;
  publish(x.version, becomes_latest);
  return x.version;
}

void resource_change::force_publish(const std::string& version, bool becomes_latest) {
  if (required(version).state != version_state::online)
    submit(version, becomes_latest);
}

void resource_change::publish(const std::string& version, bool becomes_latest) {
  if (auto state = required(version).state; state != version_state::online)
    throw invalid_change("only an online version can be published, and " + version + " is "
                         + (state == version_state::draft ? "a draft: submit it" : "offline"));
  if (becomes_latest)
    set_label(latest_label, version);
}

void resource_change::set_online(const std::string& version, bool is_online) {
  auto& x = required(version);
  if (x.state == version_state::draft)
    throw invalid_change("the version " + version + " is a draft: submit or delete it");
  auto state = is_online ? version_state::online : version_state::offline;
  if (std::exchange(x.state, state) != state)
    x.updated_ms = now_ms_;
}

void resource_change::roll_back(const std::string& version, const std::string& replacement) {
  if (required(replacement).state != version_state::online || replacement == version)
    throw invalid_change("the replacement must be another version that is online");
  if (edit().latest()->version == version)
    set_label(latest_label, replacement);
  for (auto& [label, target] : edit().labels)
    target = target == version ? replacement : target;
  set_online(version, false);
}

void resource_change::require_label(const std::string& label, const std::string& seen) const {
  std::string now(nacre::no_version);
  if (before_ && label == latest_label && before_->latest())
    now = before_->latest()->version;
  else if (before_ && label != latest_label && before_->labels.contains(label))
    now = before_->labels.at(label);
  if (!seen.empty() && seen != now)
    throw error{409, result_code::resource_conflict, version_conflict_text};
}

void resource_change::set_label(const std::string& label, const std::string& version) {
  constexpr std::size_t label_bytes_max = 128;
  auto* x = edit().find(version);
  if (is_blank(label) || label.size() > label_bytes_max)
    throw invalid_change("a label has 1 to " + std::to_string(label_bytes_max) + " bytes");
  if (!x || x->state == version_state::draft)
    throw invalid_change("the label " + label + " can't point to " + shortened(version, 64)
                         + (x ? ", which is a draft" : ", which doesn't exist"));
  edit().labels[label] = version;
}

void resource_change::replace_labels(const std::map<std::string, std::string>& labels) {
  std::erase_if(edit().labels, [](auto& x) { return x.first != latest_label; });
  for (auto& [label, version] : labels)
    set_label(label, version);
}

// --- copies from Nacos ---

void resource_change::add_copy_of(const resource& theirs, const resource_version& about,
                                  const version_content& content) {
  auto& x = edit_or_create();
  if (x.is_copy) {
    if (about.state == version_state::draft && x.is_released(about.version))
      throw error{409, result_code::resource_conflict,
                  "it is a draft in Nacos, so the earlier release stays in nacre"};
    x.is_enabled = theirs.is_enabled;
    std::erase_if(x.versions, [&](auto& one) {
      return one.version == about.version
             || (one.state == version_state::draft && about.state == version_state::draft);
    });
  }
  if (x.find(about.version))
    throw error{409, result_code::resource_conflict, "nacre has this version with another content"};
  if (x.versions.size()
      >= resource_versions_max) // a repeated copy would bring back what it removes
    throw invalid_change("there are " + std::to_string(resource_versions_max) + " versions");
  add_version(about, content);
}

void resource_change::follow(const resource& theirs) {
  if (!next_ && theirs.versions.empty())
    return;
  if (auto& x = edit_or_create(); x.is_copy)
    take_state(x, theirs);
  has_followed_ = true;
}

// --- the plan ---

void resource_change::check_limits() const {
  auto check = [](std::string_view text, std::string_view what) {
    if (text.size() > resource_text_bytes_max)
      throw invalid_change(std::string(what) + " has more than "
                           + std::to_string(resource_text_bytes_max) + " bytes");
  };
  auto& x = next_.value();
  check(x.description, "the description");
  check(x.biz_tags, "bizTags");
  for (auto& one : x.versions) {
    check(one.message, "commitMsg");
    check(one.description, "the description");
  }
  if (x.labels.size() - x.labels.count(latest_label) > resource_labels_max)
    throw invalid_change("there can be at most " + std::to_string(resource_labels_max) + " labels");
}

/// AgentScope for Python listens to this configuration.
void resource_change::update_latest_prompt() {
  auto key = name_.key_of_latest();
  auto version = served_version(next_);
  // While versions are copied, listeners would get each old one in turn.
  if (!key || (is_from_nacos ? !has_followed_ : version == served_version(before_)))
    return;
  auto added = contents_.find(version);
  auto stored =
    added != contents_.end()
      ? std::make_unique<const stored_object>(std::make_shared<const std::string>(added->second))
    : version.empty() ? nullptr
                      : plan_.read(name_.key_of(version));
  auto known = plan_.find(*key);
  // Beside a mere draft, it may be an ordinary configuration.
  if (!stored && is_from_nacos && known && known->formal.detail("appName") != name_.id())
    return;
  if (!stored)
    return plan_.remove(*key);
  json_writer out;
  write_prompt(out.begin_object(), name_.name, stored->root(), hex_md5(*stored->text));
  auto json = out.end_object().take();
  if (!known || known->formal.md5 != hex_md5(json))
    plan_.publish(*key, std::move(json), name_.id(), "");
}

std::string resource_change::summary() const {
  return describe_change(before_.value_or(resource()), next_.value_or(resource()));
}

/// Readers see the parts in this order, so they never find a version without its content.
void resource_change::finish() {
  bool is_changed = before_.has_value() != next_.has_value() || !contents_.empty()
                    || (next_ && json_of(*next_) != json_of(*before_));
  if (next_ && is_changed)
    next_->request = {};
  if (is_changed && needs_review())
    pass_review();
  for (auto& [version, json] : contents_)
    plan_.publish(name_.key_of(version), json, name_.id(), "");
  if (!next_ && before_) {
    plan_.remove(name_.key());
  } else if (next_ && is_changed) {
    check_limits();
    next_->updated_ms = now_ms_;
    next_->is_copy = next_->is_copy && is_from_nacos;
    constexpr std::size_t message_bytes_max = 1'000;
    plan_.publish(name_.key(), json_of(*next_), name_.id(), "").details[message_detail] =
      shortened(summary(), message_bytes_max);
  }
  update_latest_prompt();
  if (before_)
    for (auto& x : before_->versions)
      if (!next_ || !next_->find(x.version))
        plan_.remove(name_.key_of(x.version));
}

void change_resource(const node_context_ptr& node, author by, resource_name name,
                     resource_edit edit, release_done done) {
  if (auto refused = check_permission(
        *node, by, {needs_ai, access_action::write, name.namespace_id, {}, name.name}))
    return done(refused, "");
  auto fill = [name = std::move(name), edit = std::move(edit)](release_plan& plan) {
    plan.refusals_depend_on_state = true;
    resource_change change(plan, name);
    plan.id = edit(change);
    change.finish();
    return error();
  };
  carry_out(node, std::move(by), std::move(fill), std::move(done));
}

} // namespace nacre::ai
