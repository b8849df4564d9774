// The syntax check. The first byte chooses the format: `y`, `j`, `x` or `p`. With the variable
// FUZZ_FORMAT set to one of these letters, all inputs have that format.
#include <algorithm>
#include <cstdlib>

#include "fuzz.hpp"
#include "protocol/syntax/check_syntax.hpp"

using namespace nacre;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using kind = syntax::verdict::kind;
  static const char* const only = std::getenv("FUZZ_FORMAT");
  auto text = fuzz::text_of(data, size);
  auto letter = std::string_view("yjxp").find(only ? only : text.substr(0, 1));
  if (text.empty() || letter == std::string_view::npos)
    return 0;
  auto format = static_cast<syntax::format>(letter);
  text.remove_prefix(1);

  std::size_t polls = 0;
  auto found = syntax::check(format, text, [&] { return ++polls == 0; });
  if (found.what == kind::broken) {
    auto breaks =
      std::count_if(text.begin(), text.end(), [](char c) { return c == '\n' || c == '\r'; });
    fuzz::require(found.line >= 1 && found.line <= static_cast<std::size_t>(breaks) + 1,
                  "no such line");
    fuzz::require(found.column >= 1 && found.column <= text.size() + 1, "no such column");
    fuzz::require(!found.reason.empty(), "a mistake has no reason");
  } else {
    fuzz::require(found.reason.empty(), "a reason without a mistake");
    fuzz::require(found.line == 0 || found.what == kind::unchecked, "a place in a valid content");
  }

  if (polls > 0) {
    auto left = size % polls;
    auto late = syntax::check(format, text, [&] { return left-- == 0; });
    fuzz::require(late.what == kind::unchecked, "a verdict after the time limit");
  }
  return 0;
}
