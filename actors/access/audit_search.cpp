#include "actors/access/audit_search.hpp"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include <sys/stat.h>

#include "protocol/configs/content_search.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t searched_bytes_max = 32 * 1024 * 1024;
constexpr std::size_t block_bytes = 64 * 1024;
/// No entry is this long.
constexpr std::size_t line_bytes_max = 1024 * 1024;

/// Returns the lines of a file, the last one first.
class lines_from_end {
public:
  explicit lines_from_end(const std::filesystem::path& path)
    : file_(std::fopen(path.c_str(), "rbe"), &std::fclose) {
    struct stat about{};
    if (file_ && fstat(fileno(file_.get()), &about) == 0) {
      id_ = {about.st_dev, about.st_ino};
      unread_ = static_cast<std::size_t>(about.st_size);
    }
  }

  /// Identifies the file, whatever its name is.
  std::pair<dev_t, ino_t> id() const { return id_; }

  std::optional<std::string> next() {
    auto begin = text_.rfind('\n');
    while (begin == text_.npos && read_block())
      begin = text_.rfind('\n');
    if (begin == text_.npos && text_.empty())
      return std::nullopt;
    auto line = text_.substr(begin + 1); // `npos` + 1 is 0
    text_.resize(begin == text_.npos ? 0 : begin);
    return line;
  }

private:
  /// Puts the bytes before `text_` in front of it. @returns false at the beginning of the file
  bool read_block() {
    std::string block(std::min(unread_, block_bytes), '\0');
    unread_ -= block.size();
    if (block.empty() || std::fseek(file_.get(), static_cast<long>(unread_), SEEK_SET) != 0
        || std::fread(block.data(), 1, block.size(), file_.get()) != block.size())
      return false;
    if (text_.size() > line_bytes_max)
      text_.clear();
    text_.insert(0, block);
    return true;
  }

  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
  std::pair<dev_t, ino_t> id_{};
  std::size_t unread_ = 0;
  /// Text that was read but not returned yet.
  std::string text_;
};

/// The entries of files that follow each other, the newest first.
class entries_from_end {
public:
  explicit entries_from_end(const std::vector<std::filesystem::path>& files) : files_(files) {
    advance();
  }

  /// The time of `line`. Nothing after the last entry.
  const std::optional<std::int64_t>& at_ms() const { return at_ms_; }
  const std::string& line() const { return line_; }

  void advance() {
    constexpr std::string_view start = R"({"at":)";
    at_ms_.reset();
    while (!at_ms_ && next_line())
      if (line_.starts_with(start))
        at_ms_ =
          parse_int64(std::string_view(line_).substr(start.size(), line_.find(',') - start.size()));
  }

private:
  bool next_line() {
    for (;;) {
      if (auto line = lines_ ? lines_->next() : std::nullopt) {
        line_ = std::move(*line);
        return true;
      }
      if (opened_ == files_.size())
        return false;
      lines_.emplace(files_[opened_++]);
      // A file that is renamed meanwhile would be read twice.
      if (!known_.insert(lines_->id()).second)
        lines_.reset();
    }
  }

  const std::vector<std::filesystem::path>& files_;
  std::size_t opened_ = 0;
  std::set<std::pair<dev_t, ino_t>> known_;
  std::optional<lines_from_end> lines_;
  std::string line_;
  std::optional<std::int64_t> at_ms_;
};

bool has_text(const json_value& x, std::string_view text) {
  // Nacos' calls name an instance in two parameters, and people search for its address.
  auto whole = x["ip"] && x["port"] ? x["ip"].text() + ':' + x["port"].text() : x.text();
  return find_ignore_case(whole, text) != std::string_view::npos
         || std::ranges::any_of(x.members(), [&](auto& one) { return has_text(one.second, text); });
}

bool matches(const json_value& entry, const audit_search& wanted) {
  auto text = [&](std::string_view key) { return entry[key].string().value_or(""); };
  auto is = [](std::string_view value, const std::string& x) { return x.empty() || value == x; };
  return is(text("user"), wanted.user) && is(text("result"), wanted.result)
         && (is(text("address"), wanted.address) || text("forwardedFor") == wanted.address)
         && text("action").contains(wanted.action)
         && (wanted.texts.empty()
             || std::ranges::any_of(wanted.texts, [&](auto& x) { return has_text(entry, x); }));
}

/// The start of a text that a line must contain for `has_text`. Other characters may be escaped in
/// the line, and a colon may stand between two of its values.
std::string_view literal_start(std::string_view text) {
  const auto* end = std::ranges::find_if(
    text, [](unsigned char x) { return x < ' ' || x > '~' || x == '"' || x == '\\' || x == ':'; });
  return {text.begin(), end};
}

class search {
public:
  explicit search(const audit_search& wanted) : wanted_(wanted) {
    for (const auto& text : wanted.texts)
      starts_.emplace_back(literal_start(text));
    out_.begin_object().key("entries").begin_array();
  }

  /// @returns false if the search is over
  bool take(const std::string& line, std::int64_t at_ms) {
    if (at_ms > wanted_.to_ms)
      return true; // these don't count, so that each further request gets further
    if (at_ms < wanted_.from_ms)
      return false;
    searched_ += line.size();
    // A request that continued within a millisecond would repeat its entries.
    bool is_older = at_ms < std::exchange(last_ms_, at_ms);
    if (is_older && (found_ >= wanted_.limit || searched_ > searched_bytes_max)) {
      continue_to_ = at_ms;
      return false;
    }
    if (!starts_.empty() && std::ranges::none_of(starts_, [&](auto& x) { return x.is_in(line); }))
      return true;
    // A line is cut off if the disk was full or the machine stopped.
    if (json_document document(line); document.root() && matches(document.root(), wanted_)) {
      out_.raw(line);
      ++found_;
    }
    return true;
  }

  std::string finish() {
    out_.end_array().key("continueTo");
    continue_to_ ? out_.integer(*continue_to_) : out_.null();
    out_.end_object();
    return out_.take();
  }

private:
  const audit_search& wanted_;
  /// Searching for these is much faster than parsing a line.
  std::vector<content_search> starts_;
  json_writer out_;
  std::size_t found_ = 0;
  std::size_t searched_ = 0;
  std::int64_t last_ms_ = 0;
  std::optional<std::int64_t> continue_to_;
};

} // namespace

std::string search_audit(const std::vector<std::filesystem::path>& files,
                         const audit_search& wanted,
                         const std::vector<std::filesystem::path>& more_files) {
  search result(wanted);
  entries_from_end first(files), second(more_files);
  for (;;) {
    auto& newer = first.at_ms() >= second.at_ms() ? first : second;
    if (!newer.at_ms() || !result.take(newer.line(), *newer.at_ms()))
      return result.finish();
    newer.advance();
  }
}

} // namespace nacre
