#include "protocol/text/json_reader.hpp"

#include <variant>

#include <rapidjson/error/en.h>
#include <rapidjson/reader.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

/// The node reads JSON with simdjson. The client uses RapidJSON, so that it needs only one library
/// for JSON, and only to compile. It can't use `rapidjson::Document`, because current compilers
/// refuse that header of Debian 12.
namespace nacre {

namespace detail {

struct json_parts {
  bool is_object = false;
  std::size_t size = 0;
  /// The number of tokens inside.
  std::size_t tokens = 0;
};

/// An array is followed by its elements, and an object by its keys and values in turn.
using json_token = std::variant<std::nullptr_t, bool, std::int64_t, std::uint64_t, double,
                                std::string_view, json_parts>;

} // namespace detail

using detail::json_parts;
using detail::json_token;

namespace {

// Without recursion, deep nesting can't exhaust the stack.
constexpr unsigned parse_flags = rapidjson::kParseIterativeFlag | rapidjson::kParseFullPrecisionFlag
                                 | rapidjson::kParseValidateEncodingFlag;

const json_token* token_of(const void* value) { return static_cast<const json_token*>(value); }

/// Null if the value is missing or has another type.
template <class T>
const T* token_as(const void* value) {
  return std::get_if<T>(token_of(value));
}

const json_token* token_after(const json_token* x) {
  const auto* parts = std::get_if<json_parts>(x);
  return x + 1 + (parts ? parts->tokens : 0);
}

} // namespace

namespace detail {

/// Receives the events of RapidJSON's reader.
struct json_impl : rapidjson::BaseReaderHandler<rapidjson::UTF8<>, json_impl> {
  std::vector<json_token> tokens;
  /// Has room for the whole document, so that the tokens can point into it.
  std::string texts;
  /// The arrays and objects that have not ended yet.
  std::vector<std::size_t> open;

  bool Null() { return add(nullptr); }
  bool Bool(bool x) { return add(x); }
  bool Int(int x) { return Int64(x); }
  bool Uint(unsigned x) { return Int64(x); }
  bool Int64(std::int64_t x) { return add(x); }
  bool Uint64(std::uint64_t x) { return add(x); }
  bool Double(double x) { return add(x); }
  bool String(const char* text, rapidjson::SizeType size, bool) {
    texts.append(text, size);
    return add(std::string_view(texts).substr(texts.size() - size));
  }
  bool StartObject() { return StartArray(); }
  bool StartArray() {
    open.push_back(tokens.size());
    return add(json_parts{});
  }
  bool EndObject(rapidjson::SizeType size) { return end(true, size); }
  bool EndArray(rapidjson::SizeType size) { return end(false, size); }

  bool add(json_token x) {
    tokens.push_back(x);
    return true;
  }

  bool end(bool is_object, std::size_t size) {
    tokens[open.back()] = json_parts{is_object, size, tokens.size() - open.back() - 1};
    open.pop_back();
    return true;
  }

  /// A `json_value` only needs the address of its token.
  static json_value hand_out(const json_token* x) {
    json_value value;
    value.document_ = x;
    return value;
  }
};

} // namespace detail

using detail::json_impl;

// The client has no use for exact numbers, and only reads answers.
json_document::json_document(std::string_view text, json_numbers, std::size_t)
  : impl_(std::make_unique<json_impl>()) {
  impl_->texts.reserve(text.size());
  rapidjson::MemoryStream bytes(text.empty() ? "" : text.data(), text.size());
  rapidjson::EncodedInputStream<rapidjson::UTF8<>, rapidjson::MemoryStream> input(bytes);
  if (auto result = rapidjson::Reader().Parse<parse_flags>(input, *impl_); result.IsError())
    error_ = rapidjson::GetParseError_En(result.Code());
}

json_document::~json_document() = default;

json_value json_document::root() const {
  return error_.empty() ? json_impl::hand_out(impl_->tokens.data()) : json_value{};
}

bool json_value::is_object() const {
  const auto* parts = token_as<json_parts>(document_);
  return parts && parts->is_object;
}

bool json_value::is_array() const { return token_as<json_parts>(document_) && !is_object(); }
bool json_value::is_null() const { return token_as<std::nullptr_t>(document_); }

std::optional<std::string_view> json_value::string() const {
  const auto* x = token_as<std::string_view>(document_);
  return x ? std::optional(*x) : std::nullopt;
}

std::optional<double> json_value::number() const {
  if (const auto* x = token_as<std::int64_t>(document_))
    return static_cast<double>(*x);
  if (const auto* x = token_as<std::uint64_t>(document_))
    return static_cast<double>(*x);
  const auto* x = token_as<double>(document_);
  return x ? std::optional(*x) : std::nullopt;
}

std::optional<bool> json_value::boolean() const {
  const auto* x = token_as<bool>(document_);
  return x ? std::optional(*x) : std::nullopt;
}

std::optional<std::string> json_value::scalar_text() const {
  if (auto x = string())
    return std::string(*x);
  if (auto x = boolean())
    return *x ? "true" : "false";
  if (const auto* x = token_as<std::int64_t>(document_))
    return std::to_string(*x);
  if (const auto* x = token_as<std::uint64_t>(document_))
    return std::to_string(*x);
  const auto* x = token_as<double>(document_);
  if (!x)
    return std::nullopt;
  rapidjson::StringBuffer buffer;
  rapidjson::Writer<rapidjson::StringBuffer> writer(buffer);
  writer.Double(*x);
  return std::string(buffer.GetString(), buffer.GetSize());
}

json_value json_value::operator[](std::string_view key) const {
  if (is_object())
    for (const auto *x = token_of(document_) + 1, *end = token_after(token_of(document_)); x != end;
         x = token_after(x + 1))
      if (std::get<std::string_view>(*x) == key)
        return json_impl::hand_out(x + 1);
  return {};
}

std::size_t json_value::size() const {
  const auto* parts = token_as<json_parts>(document_);
  return parts ? parts->size : 0;
}

std::vector<std::pair<std::string_view, json_value>> json_value::members() const {
  std::vector<std::pair<std::string_view, json_value>> result;
  result.reserve(size());
  if (is_object())
    for (const auto* x = token_of(document_) + 1; result.size() < size(); x = token_after(x + 1))
      result.emplace_back(std::get<std::string_view>(*x), json_impl::hand_out(x + 1));
  return result;
}

std::vector<json_value> json_value::elements() const {
  std::vector<json_value> result;
  result.reserve(size());
  if (is_array())
    for (const auto* x = token_of(document_) + 1; result.size() < size(); x = token_after(x))
      result.push_back(json_impl::hand_out(x));
  return result;
}

} // namespace nacre
