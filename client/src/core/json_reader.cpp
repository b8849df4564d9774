#include "protocol/text/json_reader.hpp"

#include <rapidjson/document.h>
#include <rapidjson/error/en.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

/// The node reads JSON with simdjson. The client uses RapidJSON, so that it needs only one library
/// for JSON, and only to compile.
namespace nacre {

namespace {

// Without recursion, deep nesting can't exhaust the stack.
constexpr unsigned parse_flags = rapidjson::kParseIterativeFlag | rapidjson::kParseFullPrecisionFlag
                                 | rapidjson::kParseValidateEncodingFlag;

const rapidjson::Value* value_of(const void* document) {
  return static_cast<const rapidjson::Value*>(document);
}

std::string_view text_of(const rapidjson::Value& x) { return {x.GetString(), x.GetStringLength()}; }

} // namespace

namespace detail {

struct json_impl {
  rapidjson::Document document;

  /// A `json_value` only needs the address of the value.
  static json_value hand_out(const rapidjson::Value& x) {
    json_value value;
    value.document_ = &x;
    return value;
  }
};

} // namespace detail

using detail::json_impl;

// The client has no use for exact numbers, and only reads answers.
json_document::json_document(std::string_view text, json_numbers, std::size_t)
  : impl_(std::make_unique<json_impl>()) {
  impl_->document.Parse<parse_flags>(text.empty() ? "" : text.data(), text.size());
  if (impl_->document.HasParseError())
    error_ = rapidjson::GetParseError_En(impl_->document.GetParseError());
}

json_document::~json_document() = default;

json_value json_document::root() const {
  return error_.empty() ? json_impl::hand_out(impl_->document) : json_value{};
}

bool json_value::is_object() const { return document_ && value_of(document_)->IsObject(); }
bool json_value::is_array() const { return document_ && value_of(document_)->IsArray(); }
bool json_value::is_null() const { return document_ && value_of(document_)->IsNull(); }

std::optional<std::string_view> json_value::string() const {
  if (!document_ || !value_of(document_)->IsString())
    return std::nullopt;
  return text_of(*value_of(document_));
}

std::optional<double> json_value::number() const {
  if (!document_ || !value_of(document_)->IsNumber())
    return std::nullopt;
  return value_of(document_)->GetDouble();
}

std::optional<bool> json_value::boolean() const {
  if (!document_ || !value_of(document_)->IsBool())
    return std::nullopt;
  return value_of(document_)->GetBool();
}

std::optional<std::string> json_value::scalar_text() const {
  if (!document_ || is_object() || is_array() || is_null())
    return std::nullopt;
  if (auto text = string())
    return std::string(*text);
  rapidjson::StringBuffer buffer;
  rapidjson::Writer<rapidjson::StringBuffer> writer(buffer);
  value_of(document_)->Accept(writer);
  return std::string(buffer.GetString(), buffer.GetSize());
}

json_value json_value::operator[](std::string_view key) const {
  if (!is_object())
    return {};
  rapidjson::Value name(rapidjson::StringRef(key.empty() ? "" : key.data(),
                                             static_cast<rapidjson::SizeType>(key.size())));
  auto member = value_of(document_)->FindMember(name);
  return member == value_of(document_)->MemberEnd() ? json_value{}
                                                    : json_impl::hand_out(member->value);
}

std::size_t json_value::size() const {
  return is_object()  ? value_of(document_)->MemberCount()
         : is_array() ? value_of(document_)->Size()
                      : 0;
}

std::vector<std::pair<std::string_view, json_value>> json_value::members() const {
  std::vector<std::pair<std::string_view, json_value>> result;
  result.reserve(size());
  if (is_object())
    for (auto& x : value_of(document_)->GetObject())
      result.emplace_back(text_of(x.name), json_impl::hand_out(x.value));
  return result;
}

std::vector<json_value> json_value::elements() const {
  std::vector<json_value> result;
  result.reserve(size());
  if (is_array())
    for (auto& x : value_of(document_)->GetArray())
      result.push_back(json_impl::hand_out(x));
  return result;
}

} // namespace nacre
