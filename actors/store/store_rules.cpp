#include "actors/store/store_rules.hpp"

namespace nacre {

[[gnu::weak]] bool holds(store_rule) { return true; }

[[gnu::weak]] void note_path(store_path) {}

} // namespace nacre
