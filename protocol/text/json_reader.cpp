#include "protocol/text/json_reader.hpp"

#include <algorithm>
#include <cstdlib>

#include <simdjson.h>

#include "protocol/text/json_outline.hpp"

namespace nacre {

namespace {

constexpr std::size_t depth_max = 64;
constexpr std::string_view values_error = "it has too many JSON values";

/// Whether the text is a number of JSON (RFC 8259 §6).
bool is_json_number(std::string_view text) {
  auto skip = [&](std::string_view any_of) {
    bool found = !text.empty() && any_of.find(text.front()) != any_of.npos;
    text.remove_prefix(found ? 1 : 0);
    return found;
  };
  auto skip_digits = [&] {
    auto count = std::min(text.find_first_not_of("0123456789"), text.size());
    text.remove_prefix(count);
    return count > 0;
  };
  skip("-");
  if ((!skip("0") && !skip_digits()) || (skip(".") && !skip_digits()))
    return false;
  if (skip("eE") && (skip("+-"), !skip_digits()))
    return false;
  return text.empty();
}

/// simdjson only keeps short integers as they are. This moves all other numbers to `numbers`, and
/// puts their index with a decimal point in their place.
std::string with_numbers_set_aside(std::string_view text, std::vector<std::string>& numbers) {
  constexpr std::size_t short_integer_chars_max = 18;
  std::string result;
  result.reserve(text.size() + simdjson::SIMDJSON_PADDING);
  while (!text.empty()) {
    std::size_t size = 1;
    if (text.front() == '"') {
      while (size < text.size() && text[size] != '"')
        size += text[size] == '\\' ? 2 : 1;
      ++size;
    } else if (text.front() == '-' || (text.front() >= '0' && text.front() <= '9')) {
      size = text.find_first_not_of("0123456789+-.eE");
    }
    auto token = text.substr(0, size);
    text.remove_prefix(token.size());
    if (is_json_number(token)
        && (token.size() > short_integer_chars_max || token.find_first_of(".eE") != token.npos
            || token == "-0")) {
      result.append(std::to_string(numbers.size())).append(".0");
      numbers.emplace_back(token);
    } else {
      result.append(token);
    }
  }
  return result;
}

} // namespace

namespace detail {

/// A parser with its result. The next document on the same thread reuses it, because allocating its
/// buffers takes longer than parsing a heartbeat.
struct json_impl {
  simdjson::dom::parser parser;
  std::string padded;
  simdjson::dom::element root;
  /// The elements of all existing `json_value`s, which contain an index.
  mutable std::vector<simdjson::dom::element> handed;
  /// See `with_numbers_set_aside`.
  std::vector<std::string> exact_numbers;
  mutable bool has_converted_number = false;

  /// Null unless `x` stands for one of the `exact_numbers`.
  const std::string* exact_number(simdjson::dom::element x) const {
    if (exact_numbers.empty() || x.type() != simdjson::dom::element_type::DOUBLE)
      return nullptr;
    return &exact_numbers.at(static_cast<std::size_t>(x.get_double().value_unsafe()));
  }

  static const json_impl& of(const json_value& x) {
    return *static_cast<const json_impl*>(x.document_);
  }

  static const simdjson::dom::element* element(const json_value& x) {
    return x.document_ ? &of(x).handed[x.index_] : nullptr;
  }

  json_value hand_out(simdjson::dom::element x) const {
    json_value value;
    value.document_ = this;
    value.index_ = handed.size();
    handed.push_back(x);
    return value;
  }
};

} // namespace detail

using detail::json_impl;

namespace {

std::unique_ptr<json_impl>& spare() {
  thread_local std::unique_ptr<json_impl> instance;
  return instance;
}

} // namespace

json_document::json_document(std::string_view text, json_numbers numbers, std::size_t values_max)
  : impl_(std::move(spare())) {
  if (!impl_)
    impl_ = std::make_unique<json_impl>();
  auto& x = *impl_;
  x.handed.clear();
  x.exact_numbers.clear();
  x.has_converted_number = false;
  if (text.size() > values_max && count_json_values(text) > values_max) {
    error_ = values_error;
    return;
  }
  if (numbers == json_numbers::exact)
    x.padded = with_numbers_set_aside(text, x.exact_numbers);
  else
    x.padded.assign(text);
  auto size = x.padded.size();
  x.padded.append(simdjson::SIMDJSON_PADDING, '\0');
  auto ec = simdjson::SUCCESS;
  if (x.parser.capacity() < size || x.parser.max_depth() != depth_max)
    ec = x.parser.allocate(std::max<std::size_t>(size, 1024), depth_max);
  if (!ec)
    ec = x.parser.parse(x.padded.data(), size, false).get(x.root);
  if (ec)
    error_ = simdjson::error_message(ec);
}

json_document::~json_document() {
  constexpr std::size_t keep_bytes_max = 64 * 1024;
  if (impl_->padded.capacity() <= keep_bytes_max)
    spare() = std::move(impl_);
}

bool json_document::is_too_deep() const {
  return error_ == simdjson::error_message(simdjson::DEPTH_ERROR);
}

bool json_document::has_too_many_values() const { return error_ == values_error; }

bool json_document::has_converted_number() const { return impl_->has_converted_number; }

json_value json_document::root() const {
  return error_.empty() ? impl_->hand_out(impl_->root) : json_value{};
}

bool json_value::is_object() const {
  auto x = json_impl::element(*this);
  return x && x->is_object();
}

bool json_value::is_array() const {
  auto x = json_impl::element(*this);
  return x && x->is_array();
}

bool json_value::is_null() const {
  auto x = json_impl::element(*this);
  return x && x->is_null();
}

std::optional<std::string_view> json_value::string() const {
  std::string_view text;
  auto x = json_impl::element(*this);
  if (!x || x->get(text))
    return std::nullopt;
  return text;
}

std::optional<double> json_value::number() const {
  double value = 0;
  auto x = json_impl::element(*this);
  if (!x || x->get(value))
    return std::nullopt;
  if (auto* exact = json_impl::of(*this).exact_number(*x))
    return std::strtod(exact->c_str(), nullptr);
  return value;
}

std::optional<bool> json_value::boolean() const {
  bool value = false;
  auto x = json_impl::element(*this);
  if (!x || x->get(value))
    return std::nullopt;
  return value;
}

std::int64_t json_value::integer() const {
  constexpr double exact_max = 0x1p53;
  return static_cast<std::int64_t>(std::clamp(number().value_or(0), -exact_max, exact_max));
}

std::optional<std::string> json_value::scalar_text() const {
  auto x = json_impl::element(*this);
  if (!x || x->is_object() || x->is_array() || x->is_null())
    return std::nullopt;
  if (auto text = string())
    return std::make_optional<std::string>(*text);
  auto& document = json_impl::of(*this);
  if (auto* exact = document.exact_number(*x))
    return *exact;
  if (x->type() == simdjson::dom::element_type::DOUBLE)
    document.has_converted_number = true;
  return simdjson::minify(*x);
}

json_value json_value::operator[](std::string_view key) const {
  auto x = json_impl::element(*this);
  simdjson::dom::element member;
  if (!x || !x->is_object() || x->at_key(key).get(member))
    return {};
  return json_impl::of(*this).hand_out(member);
}

std::size_t json_value::size() const {
  simdjson::dom::object object;
  simdjson::dom::array array;
  auto x = json_impl::element(*this);
  if (x && !x->get(object))
    return object.size();
  return x && !x->get(array) ? array.size() : 0;
}

std::vector<std::pair<std::string_view, json_value>> json_value::members() const {
  std::vector<std::pair<std::string_view, json_value>> result;
  simdjson::dom::object object;
  auto x = json_impl::element(*this);
  if (!x || x->get(object))
    return result;
  result.reserve(object.size());
  for (auto field : object)
    result.emplace_back(field.key, json_impl::of(*this).hand_out(field.value));
  return result;
}

std::vector<json_value> json_value::elements() const {
  std::vector<json_value> result;
  simdjson::dom::array array;
  auto x = json_impl::element(*this);
  if (!x || x->get(array))
    return result;
  result.reserve(array.size());
  for (auto element : array)
    result.push_back(json_impl::of(*this).hand_out(element));
  return result;
}

} // namespace nacre
