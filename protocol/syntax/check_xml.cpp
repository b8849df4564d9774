#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <memory>

#include <malloc.h>

// expat.h only declares the limits for entities with this.
#define XML_DTD 1
#include <expat.h>

#include "protocol/syntax/checkers.hpp"
#include "protocol/syntax/reasons.hpp"

namespace nacre::syntax {

namespace {

/// Large, because expat scans an incomplete token again with each piece.
constexpr std::size_t xml_bytes_per_poll = 256 << 10;
constexpr std::size_t expat_bytes_max = 40 << 20;
/// Entities and attributes in a DTD. expat recurses for nested entities, and visits the declared
/// attributes for each element.
constexpr std::size_t xml_declarations_max = 200;
/// Entities may expand a text to this size, or by this factor.
constexpr std::size_t xml_expanded_bytes_max = 256 << 10;
constexpr float xml_expansion_max = 1.5;

/// The bytes that expat has allocated. It is per thread, because expat's allocator has no context.
thread_local std::size_t expat_bytes = 0;

void* expat_realloc(void* old, std::size_t size) {
  std::size_t others = expat_bytes - malloc_usable_size(old);
  if (size > expat_bytes_max || others + size > expat_bytes_max)
    return nullptr;
  void* block = std::realloc(old, std::max<std::size_t>(size, 1));
  if (block)
    expat_bytes = others + malloc_usable_size(block);
  return block;
}

void expat_free(void* block) {
  expat_bytes -= malloc_usable_size(block);
  std::free(block);
}

constexpr XML_Memory_Handling_Suite expat_memory{
  [](std::size_t size) { return expat_realloc(nullptr, size); }, expat_realloc, expat_free};

struct xml_declarations {
  XML_Parser parser;
  std::size_t count = 0;

  /// A handler for any kind of declaration.
  template <class... Details>
  static void add(void* data, Details...) {
    auto& self = *static_cast<xml_declarations*>(data);
    if (++self.count > xml_declarations_max)
      XML_StopParser(self.parser, XML_FALSE);
  }
};

std::string_view invalid_token_reason(std::string_view text, std::size_t at) {
  auto before = text.substr(0, at);
  auto last_of = [&](std::string_view bytes) {
    auto found = before.find_last_of(bytes);
    return found == std::string_view::npos ? '\0' : before[found];
  };
  if (last_of("&;<>\"' \t\r\n") == '&')
    return reasons::bare_ampersand;
  return last_of("<>") == '<' ? reasons::bad_tag : reasons::invalid_character;
}

std::int64_t byte_index(XML_Parser parser) {
#if XML_MAJOR_VERSION > 2 || XML_MINOR_VERSION >= 9
  return XML_GetCurrentByteIndex64(parser);
#else
  return XML_GetCurrentByteIndex(parser);
#endif
}

verdict xml_mistake(XML_Parser parser, std::string_view text) {
  auto at = static_cast<std::size_t>(std::max<std::int64_t>(byte_index(parser), 0));
  switch (XML_GetErrorCode(parser)) {
    case XML_ERROR_NO_MEMORY:
    case XML_ERROR_ABORTED:
    case XML_ERROR_AMPLIFICATION_LIMIT_BREACH:
      return gave_up;
    case XML_ERROR_INVALID_TOKEN:
      return broken_at(text, at, invalid_token_reason(text, at));
    case XML_ERROR_NO_ELEMENTS:
    case XML_ERROR_UNCLOSED_TOKEN:
    case XML_ERROR_UNCLOSED_CDATA_SECTION:
      return broken_at(text, at, reasons::early_end);
    case XML_ERROR_PARTIAL_CHAR:
    case XML_ERROR_BAD_CHAR_REF:
      return broken_at(text, at, reasons::invalid_character);
    case XML_ERROR_TAG_MISMATCH:
      return broken_at(text, at, reasons::wrong_closing_tag);
    case XML_ERROR_DUPLICATE_ATTRIBUTE:
      return broken_at(text, at, reasons::duplicate_attribute);
    case XML_ERROR_JUNK_AFTER_DOC_ELEMENT:
      return broken_at(text, at, reasons::text_after_end);
    case XML_ERROR_UNDEFINED_ENTITY:
      return broken_at(text, at, reasons::undefined_entity);
    case XML_ERROR_MISPLACED_XML_PI:
      return broken_at(text, at, reasons::late_declaration);
    default:
      return broken_at(text, at, reasons::other);
  }
}

} // namespace

// expat fetches nothing itself, and gets no handler for external entities.
verdict check_xml(std::string_view text, const time_limit& is_over) {
  std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> owner(
    XML_ParserCreate_MM("UTF-8", &expat_memory, nullptr), XML_ParserFree);
  XML_Parser parser = owner.get();
  if (!parser)
    return gave_up;
  xml_declarations declarations{parser};
  XML_SetUserData(parser, &declarations);
  XML_SetEntityDeclHandler(parser, xml_declarations::add);
  XML_SetAttlistDeclHandler(parser, xml_declarations::add);
  XML_SetBillionLaughsAttackProtectionActivationThreshold(parser, xml_expanded_bytes_max);
  XML_SetBillionLaughsAttackProtectionMaximumAmplification(parser, xml_expansion_max);
  for (auto rest = text; !is_over();) {
    auto piece = rest.substr(0, xml_bytes_per_poll);
    rest.remove_prefix(piece.size());
    if (XML_Parse(parser, piece.data(), static_cast<int>(piece.size()), rest.empty())
        != XML_STATUS_OK)
      return xml_mistake(parser, text);
    if (rest.empty())
      return {};
  }
  return gave_up;
}

} // namespace nacre::syntax
