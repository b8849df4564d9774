// The header of a SKILL.md.
#include "fuzz.hpp"
#include "protocol/syntax/skill_header.hpp"
#include "protocol/text/text.hpp"

using namespace nacre;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (auto x = read_skill_header(fuzz::text_of(data, size)))
    for (auto& text : {x->name, x->description, x->version, x->metadata_version})
      fuzz::require(is_valid_utf8(text), "a field is not UTF-8");
  return 0;
}
