#include <rapidjson/reader.h>

#include "protocol/syntax/checkers.hpp"
#include "protocol/syntax/reasons.hpp"

namespace nacre::syntax {

namespace {

/// Jackson's limit.
constexpr std::size_t json_levels_max = 1000;
constexpr std::size_t json_bytes_per_poll = 64 << 10;

/// A stream for RapidJSON that ends early when the time is over.
struct timed_json_stream {
  using Ch = char;

  std::string_view text;
  const time_limit& is_over;
  std::size_t at = 0;
  bool is_late = false;

  char Peek() const {
    return at < text.size() && !is_late ? byte_without_surrogates(text, at) : '\0';
  }

  char Take() {
    char c = Peek();
    if (at++ % json_bytes_per_poll == 0 && is_over())
      is_late = true;
    return c;
  }

  std::size_t Tell() const { return at; }

  // RapidJSON needs these to compile, but only calls them to parse in place.
  char* PutBegin() { return nullptr; }
  void Put(char) {}
  std::size_t PutEnd(char*) { return 0; }
};

struct json_levels : rapidjson::BaseReaderHandler<rapidjson::UTF8<>, json_levels> {
  std::size_t open = 0;

  bool StartArray() { return ++open <= json_levels_max; }
  bool StartObject() { return StartArray(); }
  bool EndArray(rapidjson::SizeType) { return open-- > 0; }
  bool EndObject(rapidjson::SizeType count) { return EndArray(count); }
};

bool closes_after_comma(std::string_view text, std::size_t at) {
  auto last = text.substr(0, at).find_last_not_of(" \t\r\n");
  return (text[at] == ']' || text[at] == '}') && last != std::string_view::npos
         && text[last] == ',';
}

std::string_view json_reason(rapidjson::ParseErrorCode code, std::string_view text,
                             std::size_t at) {
  using namespace rapidjson;
  if (at >= text.size())
    return reasons::early_end;
  switch (code) {
    case kParseErrorTermination:
      return reasons::too_deep;
    case kParseErrorDocumentRootNotSingular:
      return reasons::text_after_end;
    case kParseErrorObjectMissName:
      return closes_after_comma(text, at) ? reasons::trailing_comma : reasons::expected_key;
    case kParseErrorObjectMissColon:
      return reasons::expected_colon;
    case kParseErrorObjectMissCommaOrCurlyBracket:
    case kParseErrorArrayMissCommaOrSquareBracket:
      return reasons::expected_comma;
    case kParseErrorStringUnicodeEscapeInvalidHex:
    case kParseErrorStringEscapeInvalid:
    case kParseErrorStringMissQuotationMark:
      return text[at] == '\\' ? reasons::invalid_escape : reasons::bad_string;
    case kParseErrorUnspecificSyntaxError:
      return reasons::other;
    default:
      return closes_after_comma(text, at) ? reasons::trailing_comma : reasons::expected_value;
  }
}

} // namespace

verdict check_json(std::string_view text, const time_limit& is_over) {
  using namespace rapidjson;
  constexpr unsigned flags = kParseIterativeFlag | kParseCommentsFlag | kParseNumbersAsStringsFlag;
  timed_json_stream stream{text, is_over};
  json_levels levels;
  ParseResult result = Reader().Parse<flags>(stream, levels);
  if (stream.is_late)
    return gave_up;
  if (result.Code() == kParseErrorNumberTooBig) // beyond the range of a double
    return gave_up_at(text, result.Offset());
  if (result.IsError())
    return broken_at(text, result.Offset(), json_reason(result.Code(), text, result.Offset()));
  // RapidJSON takes a null byte for the end.
  return stream.at < text.size() ? broken_at(text, stream.at, reasons::invalid_character)
                                 : verdict{};
}

} // namespace nacre::syntax
