#include "http/server/parameters.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "http/server/multipart.hpp"
#include "protocol/request_sizes.hpp"
#include "protocol/text/json_outline.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The corrected copy of a text that is not UTF-8 can have three times its size.
constexpr std::size_t invalid_bytes_max = 1024 * 1024;

bool can_have_login(std::string_view key, std::string_view value) {
  return value.size() <= short_body_bytes
         && (key == "accessToken" || key == "Authorization" || key == "username"
             || key == "password");
}

/// The value of each hexadecimal digit, -1 for other characters.
constexpr auto hex_digits = [] {
  std::array<signed char, 256> result{};
  result.fill(-1);
  for (unsigned char i = 0; i < 16; ++i)
    for (auto digits : {"0123456789abcdef", "0123456789ABCDEF"})
      result[static_cast<unsigned char>(digits[i])] = static_cast<signed char>(i);
  return result;
}();

/// The characters that end or escape a part of a form. All others stand for themselves.
constexpr auto special = [] {
  std::array<bool, 256> result{};
  for (unsigned char c : {'&', '=', '+', '%', '\0'})
    result[c] = true;
  return result;
}();

/// Decodes a form in place. A null character follows it, so that the loops need not look for its
/// end.
struct form_decoder {
  const char* in;
  const char* end;
  char* out;
  /// False after an invalid escape.
  bool is_valid = true;

  /// Removes `c` if it comes next.
  bool skip(char c) {
    if (*in != c)
      return false;
    ++in;
    return true;
  }

  /// Decodes `%XX` and `+` up to the next `&` or `stop`.
  std::string_view decode(char stop) {
    auto* from = in; // copies are faster, as a write could change the members
    auto* to = out;
    for (;; ++from) {
      while (!special[static_cast<unsigned char>(*from)])
        *to++ = *from++;
      if (*from == '%') {
        auto high = hex_digits[static_cast<unsigned char>(from[1])];
        auto low = high < 0 ? high : hex_digits[static_cast<unsigned char>(from[2])];
        if (low < 0) {
          is_valid = false;
          continue;
        }
        *to++ = static_cast<char>(high * 16 + low);
        from += 2;
      } else if (*from == '&' || *from == stop || from == end) {
        break;
      } else {
        *to++ = *from == '+' ? ' ' : *from;
      }
    }
    in = from;
    return {std::exchange(out, to), to};
  }
};

} // namespace

bool parameters::add_urlencoded(std::string_view text) {
  auto known = entries_.size();
  auto begin = storage_.size();
  storage_ += text;
  form_decoder form{&storage_[begin], storage_.data() + storage_.size(), &storage_[begin]};
  while (form.in != form.end) {
    if (form.skip('&'))
      continue;
    if (entries_.size() == count_max) {
      entries_.resize(known);
      storage_.resize(begin);
      return false;
    }
    auto key = form.decode('=');
    form.skip('=');
    auto value = form.decode('&');
    if (!std::exchange(form.is_valid, true))
      continue;
    auto key_size = static_cast<std::uint32_t>(key.size());
    auto value_size = static_cast<std::uint32_t>(value.size());
    auto value_begin = offset_of(value.data());
    entries_.push_back(
      {offset_of(key.data()), key_size, value_begin, value_size, value_begin, value_size});
  }
  storage_.resize(offset_of(form.out));
  if (!is_ascii(std::string_view(storage_).substr(begin)))
    for (auto i = known; i < entries_.size(); ++i) {
      auto& x = entries_[i];
      make_valid(x.key_begin, x.key_size);
      make_valid(x.value_begin, x.value_size);
    }
  for (auto i = known; i < entries_.size(); ++i)
    index(i);
  return true;
}

void parameters::index(std::size_t i) {
  if (auto& first = first_of_bucket_[bucket_of(key_of(entries_[i]))]; first == 0)
    first = static_cast<std::uint16_t>(i + 1);
}

void parameters::make_valid(std::uint32_t& begin, std::uint32_t& size) {
  if (is_valid_utf8(std::string_view(storage_).substr(begin, size)))
    return;
  invalid_bytes_ += size;
  // Beyond the limit, `why_too_large` refuses the request.
  auto text = storage_.substr(begin, invalid_bytes_ <= invalid_bytes_max ? size : 0);
  make_valid_utf8(text);
  begin = static_cast<std::uint32_t>(storage_.size());
  size = static_cast<std::uint32_t>(text.size());
  storage_ += text;
}

void parameters::add(std::string_view key, std::string_view value) {
  auto put = [this](std::string_view text, std::uint32_t& begin, std::uint32_t& size) {
    begin = static_cast<std::uint32_t>(storage_.size());
    size = static_cast<std::uint32_t>(text.size());
    storage_ += text;
  };
  entry x{};
  put(key, x.key_begin, x.key_size);
  put(value, x.value_begin, x.value_size);
  x.sent_begin = x.value_begin;
  x.sent_size = x.value_size;
  make_valid(x.key_begin, x.key_size);
  make_valid(x.value_begin, x.value_size);
  entries_.push_back(x);
  index(entries_.size() - 1);
}

void parameters::replace(std::string_view key, std::string_view value) {
  auto has_key = [&](const entry& x) { return key_of(x) == key; };
  entries_.erase(std::remove_if(entries_.begin(), entries_.end(), has_key), entries_.end());
  first_of_bucket_ = {};
  for (std::size_t i = 0; i < entries_.size(); ++i)
    index(i);
  add(key, value);
}

bool parameters::add_multipart(std::string_view body, std::string_view boundary) {
  auto fields = read_multipart(body, boundary);
  if (!fields)
    return false;
  std::erase_if(*fields, [](auto& x) { return x.is_file; });
  if (fields->size() > count_max - entries_.size())
    return false;
  for (auto& x : *fields)
    add(x.name, x.value);
  return true;
}

void parameters::add_login_of_urlencoded(std::string_view text) {
  for (std::size_t i = 0; i < count_max && !text.empty(); ++i) {
    text.remove_prefix(std::min(text.find_first_not_of('&'), text.size()));
    auto field = text.substr(0, text.find('&'));
    text.remove_prefix(field.size());
    if (auto key = field.substr(0, field.find('=')); can_have_login(key, field) && !find(key))
      add_urlencoded(field);
  }
}

void parameters::add_login_of_multipart(std::string_view body, std::string_view boundary) {
  if (auto fields = read_multipart(body, boundary))
    for (auto& x : *fields)
      if (!x.is_file && can_have_login(x.name, x.value) && !find(x.name))
        add(x.name, x.value);
}

std::string parameters::why_too_large(std::size_t bytes_max) const {
  if (invalid_bytes_ > invalid_bytes_max)
    return "a parameter is not UTF-8 text";
  std::size_t values = 0;
  for (auto& x : entries_) {
    auto key = key_of(x);
    if (key == "content" || &x != first(key))
      continue;
    auto text = joined(key).value_or("");
    if (text.size() > bytes_max)
      return "the parameter '" + shortened(key, 64) + "' has more than " + std::to_string(bytes_max)
             + " bytes";
    // Handlers read either the first value or all of them, and a quote could hide the others.
    values += std::max(count_json_values(value_of(x)),
                       text.size() > x.value_size ? count_json_values(text) : 0);
  }
  return values > json_values_max ? std::string(too_many_values) : std::string();
}

const parameters::entry* parameters::search(std::string_view key, std::size_t from) const {
  for (auto i = from; i < entries_.size(); ++i)
    if (key_of(entries_[i]) == key)
      return &entries_[i];
  return nullptr;
}

std::optional<std::string_view> parameters::find_bytes(std::string_view key) const {
  auto* x = first(key);
  return x ? std::optional(std::string_view(storage_).substr(x->sent_begin, x->sent_size))
           : std::nullopt;
}

std::optional<std::string> parameters::joined(std::string_view key) const {
  auto* x = first(key);
  if (!x)
    return std::nullopt;
  std::string result(value_of(*x));
  while (++x != entries_.data() + entries_.size())
    if (key_of(*x) == key)
      result.append(",").append(value_of(*x));
  return result;
}

std::vector<std::string_view> parameters::all(std::string_view key) const {
  std::vector<std::string_view> result;
  if (!first(key))
    return result;
  for (auto& x : entries_)
    if (key_of(x) == key)
      result.push_back(value_of(x));
  return result;
}

} // namespace nacre
