// Whether the group starts with an import. `actors/import/` carries it out.
#include "actors/store/store.hpp"

namespace nacre {

namespace {

constexpr milliseconds import_proposal_interval{1'000};

} // namespace

/// Only founders are voters at the start of their log. A restored log starts later.
bool store_state::owes_import() const {
  auto& log = core->entries();
  return context->store.expects_import && state.import().at == first_import::stage::none
         && log.base().index == 0 && log.members_at(0).has_voter(identity.self);
}

void store_state::record_import() {
  if (!context->store.expects_import || state.import().at != first_import::stage::none)
    return;
  if (!owes_import()) {
    if (!caught_up || !core->entries().knows(state_at))
      return;
    auto& group = core->entries().members_at(state_at);
    if (group.has_voter(identity.self) || group.has_learner(identity.self))
      context->store.expects_import = false;
    return;
  }
  auto now = context->clock.steady();
  if (leader() == raft::nobody || now - import_proposed < import_proposal_interval)
    return;
  import_proposed = now;
  propose begin{replicated::begin_import{}, {}, nullptr};
  on(begin);
}

} // namespace nacre
