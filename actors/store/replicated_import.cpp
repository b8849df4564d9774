// The effects of the commands of the first import.
#include "actors/store/replicated_state.hpp"

namespace nacre {

namespace {

bool is_present_run(const first_import& x, std::uint64_t run) {
  return x.at == first_import::stage::running && x.run == run;
}

outcome import_taken_over() { return {ec::config_conflict, "another node continues the import"}; }

} // namespace

bool replicated_state::must_wait_for_import(const replicated::command& x) const {
  if (import_.at != first_import::stage::running)
    return false;
  auto* config = std::get_if<replicated::change_config>(&x);
  return (config && configs::changed_key(config->what))
         || std::holds_alternative<replicated::change_review>(x)
         || std::holds_alternative<replicated::change_release>(x)
         || std::holds_alternative<replicated::copy_configs>(x);
}

outcome replicated_state::apply_import(const replicated::begin_import& x, applied& out) {
  using enum first_import::stage;
  // A member without the option may have accepted a publish in the meantime.
  if (import_.at == none)
    import_.at = configs_.last_number == 0 ? running : done;
  if (import_.at == running && x.run != 0)
    import_.run = x.run;
  out.change = replicated::import_changed{import_};
  return {};
}

outcome replicated_state::apply_import(replicated::import_config x, const replicated::request& from,
                                       applied& out) {
  // First, so that a refusal leaves no upload behind.
  if (auto* publish = std::get_if<configs::publish>(&x.what);
      publish && !configs::take_upload(configs_, *publish))
    return {ec::unavailable, "a part of the content is missing, try again"};
  if (!is_present_run(import_, x.run))
    return import_taken_over();
  auto result = configs::apply(configs_, as_config_change(std::move(x.what)), from.at_ms);
  if (result.what != configs::result::code::done)
    return {ec::config_conflict, std::move(result.text)};
  if (auto* changed = std::get_if<configs::effect>(&result.effect))
    out.change = std::move(*changed);
  return {};
}

outcome replicated_state::apply_import(const replicated::finish_import& x, applied& out) {
  if (!is_present_run(import_, x.run))
    return import_taken_over();
  // Running applications have tokens from the Nacos that this group replaces. They stay valid.
  constexpr std::int64_t long_ago_ms = 0;
  auto next = std::make_shared<access_state>(*access_);
  for (auto& change : x.accounts)
    if (auto complaint = access::apply(*next, change, long_ago_ms))
      return {ec::illegal_value, std::move(*complaint)};
  access_ = std::move(next);
  out.steps.emplace_back(replicated::access_changed{access_});
  for (auto& record : x.namespaces) {
    namespaces_[record.id] = record;
    out.steps.emplace_back(replicated::namespace_put{record});
  }
  import_ = {first_import::stage::done, 0, x.skipped};
  out.change = replicated::import_changed{import_};
  return {};
}

} // namespace nacre
