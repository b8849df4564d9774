#include "import/sql_input.hpp"

#include <algorithm>

#include "protocol/import/import_set.hpp"
#include "protocol/text/file_text.hpp"

namespace nacre {

namespace {

/// `sys_config_info` is another table.
bool has_whole_name(std::string_view text, std::string_view name) {
  for (auto at = text.find(name, 1); at != text.npos; at = text.find(name, at + 1))
    if (text[at - 1] != '_')
      return true;
  return false;
}

} // namespace

bool sql_input::take(std::string_view text) {
  if (!ahead(text.size()).starts_with(text))
    return false;
  skip(text.size());
  return true;
}

std::size_t sql_input::line() {
  auto passed = std::string_view(text_).substr(0, at_);
  for (auto end = passed.find('\n', counted_); end != passed.npos; end = passed.find('\n', end + 1))
    ++line_;
  counted_ = at_;
  return line_;
}

bool sql_input::mentions_configs() {
  while (!mentions_configs_ && !ahead().empty())
    at_ = text_.size();
  return mentions_configs_;
}

void sql_input::fill(std::size_t bytes) {
  constexpr std::size_t part_bytes = 64 * 1024;
  constexpr std::string_view names[] = {"config_info", "CONFIG_INFO"};
  if (has_ended_)
    return;
  line();
  text_.erase(0, at_);
  at_ = counted_ = 0;
  while (text_.size() < bytes && !has_ended_) {
    auto before = raw_.size();
    raw_.resize(before + part_bytes);
    auto count = source_(raw_.data() + before, part_bytes);
    raw_.resize(before + count);
    has_ended_ = count == 0;
    auto known = text_.size();
    decode();
    if (mentions_configs_)
      continue;
    tail_.append(text_, known);
    mentions_configs_ =
      std::ranges::any_of(names, [&](auto x) { return has_whole_name(tail_, x); });
    tail_.erase(0, tail_.size() - std::min(tail_.size(), names[0].size()));
  }
}

void sql_input::decode() {
  constexpr std::string_view little_mark = "\xFF\xFE", big_mark = "\xFE\xFF";
  if (encoding_ == encoding::unknown) {
    if (raw_.size() < little_mark.size() && !has_ended_)
      return;
    encoding_ = raw_.starts_with(little_mark) ? encoding::utf16_little
                : raw_.starts_with(big_mark)  ? encoding::utf16_big
                                              : encoding::utf8;
  }
  if (encoding_ == encoding::utf8) {
    text_ += raw_;
    return raw_.clear();
  }
  // The byte order mark stays in front of `raw_`. The second half of a pair may still be missing.
  auto end = has_ended_ ? raw_.size() : raw_.size() - raw_.size() % 2;
  auto high = static_cast<unsigned char>(raw_[end - (encoding_ == encoding::utf16_big ? 2 : 1)]);
  if (!has_ended_ && (high & 0xFC) == 0xD8)
    end -= 2;
  auto text = file_text(raw_.substr(0, end));
  if (!text) {
    mentions_configs_ = true; // the rest is unknown
    throw import_error(line(), "the text from here on is not valid UTF-16");
  }
  text_ += *text;
  raw_.erase(little_mark.size(), end - little_mark.size());
}

} // namespace nacre
