// Copies the prompts, skills and AgentSpecs of Nacos, which keeps their states in tables.
#include <algorithm>
#include <deque>
#include <set>

#include "actors/ai/resource_change.hpp"
#include "actors/ai/resource_reads.hpp"
#include "actors/bridge/bridge_node.hpp"
#include "actors/bridge/nacos_inventory.hpp"
#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"
#include "actors/tables/missing_content.hpp"
#include "config/join_list.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/ai/describe_change.hpp"
#include "protocol/ai/nacos_resource.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/verdict_obstacle.hpp"

namespace nacre {

namespace {

nacos_query ai_query(const ai::resource_name& of, std::string_view path) {
  auto& kind = ai::row_of(of.kind);
  return {"/v3/admin/ai" + std::string(kind.path).append(path),
          {{"namespaceId", of.namespace_id}, {std::string(kind.admin_parameter), of.name}}};
}

std::string text_about(const ai::resource_name& x, const std::string& version) {
  return std::string(ai::row_of(x.kind).title) + ' ' + x.name
         + (version.empty() ? "" : ' ' + version) + " in " + x.namespace_id;
}

/// Copies one resource after another, with one change for each version. A preview, and a private
/// resource without the operator's word, only try these changes.
class ai_copy final : public survey {
public:
  explicit ai_copy(const start& x) : survey(x) {
    read_namespaces(requests_.pages_of(0), [this](const nacos_inventory& found) {
      if (!found.problem.empty())
        return fail(found.problem);
      auto in_use = namespaces_in_use(*node_); // Nacos doesn't list those that nobody has created
      std::set<std::string> all(in_use.begin(), in_use.end());
      all.emplace(default_namespace);
      for (auto& one : found.namespaces)
        all.insert(normal_namespace(one.id));
      namespaces_.assign(all.begin(), all.end());
      list_kind(0);
    });
  }

private:
  void fail(const std::string& problem) {
    const auto& user = order_.link.username;
    auto as = user.empty() ? "" : " as " + user + ", who must be its administrator";
    complete(order_.answer, {ec::unavailable, "Nacos can't be read" + as + ": " + problem});
  }

  /// Earlier copies of resources that Nacos no longer has.
  void note_removed_resources() {
    std::set<config_key> listed;
    for (auto& x : waiting_)
      listed.insert(x.key());
    for (auto& space : namespaces_)
      for (auto& kind : ai::resource_kinds)
        for (auto& entry : ai::entries_of(*node_, space, ai::resource_name::group_of(kind.kind)))
          if (auto x = listed.contains(entry->key) ? nullptr : readable(entry);
              x && x->is_copy && x->is_enabled && x->latest())
            only_here_.push_back(text_about({kind.kind, space, x->name}, ""));
  }

  void list_kind(std::size_t number) {
    if (number == std::size(ai::resource_kinds)) {
      if (blocked_.empty())
        note_removed_resources();
      return copy_next_resource();
    }
    auto kind = ai::resource_kinds[number].kind;
    auto query = [kind](nacos_api, const std::string& space, std::size_t page) {
      auto x = ai_query({kind, space, ""}, "/list");
      x.parameters.back() = {"pageNo", std::to_string(page)};
      x.parameters.emplace_back("pageSize", std::to_string(items_per_page));
      return x;
    };
    auto take = [this, kind, seen = std::make_shared<std::set<config_key>>()](
                  const nacos_page& page, const std::string& space) {
      json_answer answer(page.body);
      auto data = answer.root()["data"];
      if (!data["pageItems"].is_array())
        return page_end::unreadable;
      if (data["pageNumber"].integer() <= 1)
        seen->clear();
      for (auto& x : data["pageItems"].elements())
        if (ai::resource_name one(kind, space, ai::name_in_nacos(kind, x));
            seen->insert(one.key()).second)
          waiting_.push_back(std::move(one));
      // Nacos may send smaller pages than requested.
      bool has_more = data["pageNumber"].integer() < data["pagesAvailable"].integer();
      // Its order can change between two pages.
      if (!has_more && std::ssize(*seen) < data["totalCount"].integer())
        blocked_.push_back("the list of the kind " + std::string(ai::row_of(kind).title) + " in "
                           + space + " has changed while it was read: repeat the command");
      return has_more ? page_end::more : page_end::last;
    };
    read_list(requests_.pages_of(0), {namespaces_, query, take},
              [this, number](const std::string& problem) {
                if (!problem.empty())
                  blocked_.push_back("the list of the kind "
                                     + std::string(ai::resource_kinds[number].title) + ": "
                                     + problem);
                list_kind(number + 1);
              });
  }

  // --- one resource ---

  const ai::resource_name& name() const { return waiting_.front(); }

  std::string about(const std::string& version = "") const { return text_about(name(), version); }

  /// @param take gets the `data` of the answer, and returns false if it can't be read
  /// @param give_up is called after any problem
  void ask(nacos_query query, const std::string& version,
           std::function<bool(const json_value&)> take, void (ai_copy::*give_up)()) {
    requests_.get(
      0, [query = std::move(query)](nacos_api) { return query; },
      [=, this](const nacos_page& page) {
        auto problem = failure_of(page);
        if (problem.empty() && take(json_answer(page.body).root()["data"]))
          return;
        blocked_.push_back(about(version) + ": "
                           + (problem.empty() ? unreadable_text(page) : problem));
        (this->*give_up)();
      });
  }

  /// The operator, whom a review can exempt.
  std::string user_of_order() const {
    auto end = order_.by.rfind('@');
    return end == std::string::npos ? order_.link.username : order_.by.substr(0, end);
  }

  bool is_withheld() const { return is_private_ && !order_.includes_private; }

  /// @param then gets whether it has succeeded
  void change(const std::string& version, std::function<void(ai::resource_change&)> edit,
              std::function<void(bool)> then) {
    auto answer = requests_.ticket([=, this](const outcome& result) {
      if (!result.ok())
        blocked_.push_back(about(version) + ": " + result.text);
      else if (!result.text.empty())
        steps_.push_back(result.text);
      then(result.ok());
    });
    auto fill = [name = name(), edit = std::move(edit),
                 is_trial = is_preview_ || is_withheld()](ai::release_plan& plan) {
      plan.refusals_depend_on_state = true;
      ai::resource_change x(plan, name);
      x.is_from_nacos = true;
      edit(x);
      x.finish();
      plan.is_trial = is_trial || plan.change.configs.empty();
      plan.id = x.summary();
      if (plan.id.empty() && !plan.change.configs.empty())
        plan.id = key_of(plan.change.configs.back()).data_id + " is updated";
      return ai::error();
    };
    ai::carry_out(node_, {user_of_order(), "", order_.by}, fill,
                  [answer](const ai::error& x, const std::string& summary) {
                    complete(answer, {x ? ec::illegal_value : ec::none, x ? x.text : summary});
                  });
  }

  /// Null if nacre lacks it, or can't read it.
  ai::resource_ptr ours() const { return readable(node_->configs.table.find(name().key())); }

  ai::resource_ptr readable(const config_entry_ptr& entry) const {
    try {
      return entry ? ai::resource_of(*node_, *entry) : nullptr;
    } catch (const missing_content&) {
      return nullptr;
    }
  }

  /// Compares contents, not version numbers: drafts change, and resources can be recreated.
  bool has_same(const ai::resource_version& x, const ai::version_content& content) const {
    auto known = ours();
    auto* own = known ? known->find(x.version) : nullptr;
    auto stored = node_->configs.table.find(name().key_of(x.version));
    if (!own || !stored || stored->formal.md5 != hex_md5(content.json_with(x.version)))
      return false;
    constexpr auto draft = ai::version_state::draft;
    return !known->is_copy || (own->state == draft) == (x.state == draft);
  }

  void copy_next_resource() {
    if (waiting_.empty())
      return report();
    auto take = [this](const json_value& data) {
      std::map<std::string, std::string> left_out;
      auto found = ai::resource_in_nacos(name().kind, data, &left_out);
      if (!found)
        return false;
      theirs_ = std::make_shared<const ai::resource>(std::move(*found));
      for (const auto& [version, state] : left_out)
        unreleased_.push_back(about(version) + ": " + state);
      is_private_ = data["scope"].string() != "PUBLIC"; // prompts have no scope
      if (is_withheld() && !ours()) {
        if (!theirs_->versions.empty())
          withheld_.push_back(about());
        end_resource();
        return true;
      }
      if (is_private_)
        private_.push_back(about());
      next_version_ = 0;
      copy_next_version();
      return true;
    };
    ask(ai_query(name(), name().kind == ai::resource_kind::prompt ? "/governance" : ""), "", take,
        &ai_copy::end_resource);
  }

  void copy_next_version() {
    auto& all = theirs_->versions;
    if (next_version_ == all.size())
      return copy_labels();
    auto version = all[next_version_++];
    auto query = ai_query(name(), "/version");
    query.parameters.emplace_back("version", version.version);
    auto take = [this, version](const json_value& data) mutable {
      auto content = ai::content_in_nacos(name().kind, data);
      if (!content)
        return false;
      if (has_same(version, *content)) {
        copy_next_version();
        return true;
      }
      version.description = data["description"].as_text();
      auto add = [version, theirs = theirs_, content = *content](ai::resource_change& x) {
        x.add_copy_of(*theirs, version, content);
      };
      change(version.version, add, [this](bool is_done) {
        versions_ += is_done && !is_withheld() ? 1 : 0;
        copy_next_version();
      });
      return true;
    };
    ask(query, version.version, take, &ai_copy::copy_next_version);
  }

  void copy_labels() {
    auto follow = [theirs = theirs_](ai::resource_change& x) { x.follow(*theirs); };
    change("", follow, [this](bool is_done) {
      resources_ += is_done && !is_withheld() ? 1 : 0;
      if (auto known = ours())
        note_what_stays(*known);
      if (const auto* latest = theirs_->latest();
          latest && theirs_->is_enabled && !is_latest_in_nacos(*latest))
        notes_.push_back(about() + ": Nacos serves no version by default, and nacre serves "
                         + latest->version);
      end_resource();
    });
  }

  bool is_latest_in_nacos(const ai::resource_version& x) const {
    auto label = theirs_->labels.find(ai::latest_label);
    return label != theirs_->labels.end() && label->second == x.version;
  }

  void note_what_stays(const ai::resource& known) {
    auto followed = known;
    ai::take_state(followed, *theirs_);
    if (auto rest = ai::describe_change(known, followed); !known.is_copy && !rest.empty())
      kept_.push_back(about() + " (in Nacos, " + rest + ')');
    for (const auto& x : known.versions)
      if (known.is_copy && x.state == ai::version_state::online && !theirs_->find(x.version))
        only_here_.push_back(about(x.version));
  }

  void end_resource() {
    if (!steps_.empty())
      (is_withheld() ? stale_ : changes_)
        .push_back(about() + ": " + join_list(std::exchange(steps_, {}), ", "));
    waiting_.pop_front();
    copy_next_resource();
  }

  /// What speaks against stopping Nacos, as long as the changes are not made.
  std::vector<verdict_obstacle> obstacles() const {
    std::vector<verdict_obstacle> all;
    auto add = [&](std::string_view code,
                   std::initializer_list<const std::vector<std::string>*> lists,
                   const std::string& what) {
      verdict_obstacle x{code, {}};
      for (const auto* list : lists) {
        x.count += std::ssize(*list);
        x.detail = x.detail.empty() && !list->empty() ? list->front() : x.detail;
      }
      x.text = what + ": " + x.detail
               + (x.count > 1 ? ", and " + std::to_string(x.count - 1) + " more" : "")
               + ". See nacre bridge ai --dry-run";
      if (x.count > 0)
        all.push_back(std::move(x));
    };
    add("ai-differences", {&blocked_, &changes_, &stale_}, "not copied as Nacos has it now");
    add("ai-private", {&withheld_}, "private in Nacos, and not copied");
    add("ai-conflicts", {&only_here_, &kept_}, "deleted in Nacos, or changed in nacre");
    return all;
  }

  void report() {
    json_writer out;
    out.begin_object().field("resources", resources_).field("versions", versions_);
    if (is_preview_)
      write_obstacles(out, obstacles());
    withheld_.append_range(stale_);
    write_texts(out, "changes", changes_);
    write_texts(out, "blocked", blocked_);
    write_texts(out, "withheld", withheld_);
    write_texts(out, "unreleased", unreleased_);
    write_texts(out, "kept", kept_);
    write_texts(out, "onlyInNacre", only_here_);
    write_texts(out, "private", private_);
    write_texts(out, "notes", notes_);
    finish(out);
  }

  const bool is_preview_ = order_.what == survey_nacos::kind::preview_ai;
  std::vector<std::string> namespaces_;
  /// The first one is being copied.
  std::deque<ai::resource_name> waiting_;
  ai::resource_ptr theirs_;
  bool is_private_ = false;
  std::size_t next_version_ = 0;
  /// Its changes so far.
  std::vector<std::string> steps_;
  std::size_t resources_ = 0, versions_ = 0;
  std::vector<std::string> changes_, blocked_, unreleased_, kept_, only_here_, private_, notes_;
  /// Private ones without the operator's word: those that nacre lacks, and those that differ.
  std::vector<std::string> withheld_, stale_;
};

} // namespace

std::unique_ptr<survey> copy_nacos_ai(const survey::start& x) {
  return std::make_unique<ai_copy>(x);
}

} // namespace nacre
