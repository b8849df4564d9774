#include "http/server/live_reads.hpp"

#include <algorithm>
#include <utility>

#include "actors/base/joined_tickets.hpp"
#include "http/server/complete_after.hpp"
#include "http/server/router.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// How often to look for parts that are due, while there are pages.
constexpr milliseconds tick{100};

/// How long a request waits for a change.
constexpr milliseconds wait_max{25'000};

/// How long the answer of a part may be overdue, for example on a stalled disk. Pages then get an
/// error for it. Longer than a read waits for another node, and shorter than the console waits.
constexpr milliseconds overdue_max{7'000};

/// Minimum time between two reads of a part, and between two answers to a page.
constexpr milliseconds interval_min{1'000};

/// The interval of a slow part, as a multiple of the time that its last read took. This leaves most
/// of the time for other requests.
constexpr int interval_per_work = 50;

/// Maximum time from an answer to the next read. A slow read may only have waited for a core or for
/// another node, and the page must not stay outdated because of that.
constexpr milliseconds read_pause_max{10'000};

/// Reads that may be under way at the same time.
constexpr std::size_t reads_max = 16;

constexpr std::size_t shown_bytes_max = 64 * 1024 * 1024;

/// Enough for the two longest contents, which a comparison shows.
constexpr std::size_t page_answer_bytes_max = 24 * 1024 * 1024;

constexpr std::size_t hash_chars = 10;

/// Too short to be the hash of an answer.
constexpr std::string_view stalled_hash = "1";

constexpr std::string_view unchanged = R"({"unchanged":true})";

using shared_json = std::shared_ptr<const std::string>;

shared_json json_of(const read_answer& x) {
  json_writer out;
  out.begin_object();
  write_answer(out, x);
  out.end_object();
  return std::make_shared<const std::string>(out.take());
}

shared_json failure(std::string_view why) {
  return std::make_shared<const std::string>(R"({"status":503,"answer":)" + own_error(503, why).body
                                             + '}');
}

std::string hash_of(const read_answer& x) {
  std::string_view content = x.body;
  // Errors in the format of a servlet container start with the time.
  if (x.status >= 400 && content.starts_with(R"({"timestamp":)"))
    content.remove_prefix(std::min(content.find(','), content.size()));
  return std::to_string(x.status) + hex_md5(content).substr(0, hash_chars);
}

} // namespace

// --- revisions ---

std::optional<live_revision> live_revision::parse(std::string_view text, std::size_t parts) {
  auto words = split(text, '-');
  auto at = words.empty() ? std::nullopt : parse_int64(words.front());
  // The next revision may contain the same hashes.
  auto is_hash = [](std::string_view x) {
    return x.find_first_not_of("0123456789abcdef") == x.npos;
  };
  if (!at || *at < 0 || words.size() != parts + 1
      || !std::all_of(words.begin() + 1, words.end(), is_hash))
    return std::nullopt;
  return live_revision{*at, {words.begin() + 1, words.end()}};
}

std::string live_revision::text() const {
  auto result = std::to_string(at_ms);
  for (auto& x : hashes)
    result.append("-").append(x);
  return result;
}

// --- data ---

/// A read and its last answer.
struct live_reads::part {
  /// For the caller who asked last.
  internal_request request;
  bool is_reading = false;
  /// The number of answers.
  std::uint64_t count = 0;
  steady_time began{};
  /// When it may be read again.
  steady_time due = never;
  /// Since when the next answer is awaited. After a pause of the node, this is later than `due`.
  std::optional<steady_time> awaited_since;
  /// Null before the first answer.
  shared_json json;
  address_budget::share memory;
  std::string hash;

  bool is_stalled(steady_time now) const {
    return awaited_since && now - *awaited_since >= overdue_max;
  }

  /// Empty before the first answer.
  std::string_view hash_at(steady_time now) const { return is_stalled(now) ? stalled_hash : hash; }

  bool differs_from(std::string_view known, steady_time now) const {
    return !hash_at(now).empty() && hash_at(now) != known;
  }
};

/// A request that waits.
struct live_reads::page {
  std::vector<std::shared_ptr<part>> parts;
  /// The hashes that the page knows. Empty if it wants all parts.
  std::vector<std::string> known;
  /// For a page that wants all parts: the answers to wait for.
  std::vector<std::uint64_t> counts;
  steady_time from;
  steady_time until;
  std::shared_ptr<reply_sink> sink;
  ticket_ptr answer;
};

/// The answer to a page, which is written without the lock.
struct live_reads::page_answer {
  live_revision revision;
  /// Null: unchanged.
  std::vector<shared_json> parts;
  ticket_ptr to;

  void send() const {
    auto text = R"({"revision":")" + revision.text() + R"(","parts":[)";
    auto bytes = text.size() + 1;
    for (auto& x : parts)
      bytes += (x ? x->size() : unchanged.size()) + 1;
    if (bytes > page_answer_bytes_max)
      return to->complete({ec::illegal_value, "the parts have more than "
                                                + std::to_string(page_answer_bytes_max)
                                                + " bytes together, request fewer of them"});
    text.reserve(bytes);
    std::string_view separator;
    for (auto& x : parts) {
      text.append(separator).append(x ? std::string_view(*x) : unchanged);
      separator = ",";
    }
    to->complete({ec::none, std::move(text.append("]}"))});
  }
};

struct live_reads::due_read {
  std::shared_ptr<part> of;
  internal_request request;
};

// --- pages ---

live_reads::live_reads(node_context_ptr node)
  : node_(std::move(node)),
    texts_({shown_bytes_max, shown_bytes_max, shown_bytes_max},
           "bytes for pages that follow a node") {}

live_reads::~live_reads() = default;

void live_reads::follow(const router& routes, live_request x) {
  if (!add(routes, x)) {
    refused_.add(node_->clock.steady(), "too many pages follow this node");
    return complete(x.answer,
                    {ec::unavailable, "too many pages follow this node, try again later"});
  }
  advance(false);
}

bool live_reads::add(const router& routes, live_request& x) {
  std::lock_guard guard(lock_);
  if (pages_.size() >= waiting_max)
    return false;
  if (!routes_)
    routes_ = &routes;
  auto now = node_->clock.steady();
  page added;
  added.from = now;
  added.until = now + wait_max;
  if (x.known) {
    auto since = node_->clock.wall() - wall_time(milliseconds(x.known->at_ms));
    added.from += interval_min - std::clamp(since, milliseconds(0), interval_min);
    added.known = std::move(x.known->hashes);
  }
  if (parts_.size() >= waiting_max * parts_per_request_max)
    std::erase_if(parts_, [](auto& known) { return known.second.use_count() == 1; });
  for (auto& wanted : x.parts) {
    auto& request = wanted.read;
    auto& entry = parts_[wanted.audience + '\n' + request.path + '?' + request.query];
    if (!entry)
      entry = std::make_shared<part>();
    entry->request = std::move(request);
    added.counts.push_back(entry->count + (entry->due <= now ? 1 : 0));
    added.parts.push_back(entry);
  }
  added.sink = std::move(x.sink);
  added.answer = std::move(x.answer);
  pages_.push_back(std::move(added));
  return true;
}

bool live_reads::is_ready(const page& x, steady_time now, bool at_tick) const {
  if (now >= x.until || node_->stopping || (at_tick && x.sink->client_has_left()))
    return true;
  bool has_changed = false;
  bool is_reading = false;
  for (std::size_t i = 0; i < x.parts.size(); ++i) {
    auto& part = *x.parts[i];
    if (x.known.empty() && part.count < x.counts[i] && !part.is_stalled(now))
      return false;
    has_changed = has_changed || x.known.empty() || part.differs_from(x.known[i], now);
    is_reading = is_reading || part.is_reading;
  }
  // One answer with all changes is better than several.
  return has_changed && now >= x.from && (x.known.empty() || at_tick || !is_reading);
}

live_reads::page_answer live_reads::answer_for(page& x, steady_time now) const {
  static const auto late = failure("there is no answer yet");
  page_answer result{{to_ms(node_->clock.wall()), {}}, {}, std::move(x.answer)};
  for (std::size_t i = 0; i < x.parts.size(); ++i) {
    auto& part = *x.parts[i];
    bool is_known = !x.known.empty() && !part.differs_from(x.known[i], now);
    auto& json = part.json && !part.is_stalled(now) ? part.json : late;
    result.parts.push_back(is_known ? nullptr : json);
    result.revision.hashes.emplace_back(is_known ? x.known[i] : part.hash_at(now));
  }
  return result;
}

std::list<live_reads::page_answer> live_reads::take_ready(bool at_tick) {
  std::list<page_answer> ready;
  auto now = node_->clock.steady();
  for (auto i = pages_.begin(); i != pages_.end();)
    if (is_ready(*i, now, at_tick)) {
      ready.push_back(answer_for(*i, now));
      i = pages_.erase(i);
    } else {
      ++i;
    }
  return ready;
}

// --- parts ---

std::vector<live_reads::due_read> live_reads::take_due() {
  std::vector<due_read> due;
  auto now = node_->clock.steady();
  for (auto i = parts_.begin(); i != parts_.end();) {
    auto& x = i->second;
    bool is_due = !x->is_reading && (x->due <= now || node_->stopping);
    if (is_due && x.use_count() == 1) { // no page shows it any more
      i = parts_.erase(i);
      continue;
    }
    if (is_due && !x->awaited_since)
      x->awaited_since = now;
    if (is_due && reading_ < reads_max && !node_->stopping) {
      x->is_reading = true;
      x->began = now;
      ++reading_;
      due.push_back({x, x->request});
    }
    ++i;
  }
  return due;
}

void live_reads::read(due_read x) {
  // The router may be destroyed before the last answer arrives.
  auto address = x.request.caller.address;
  routes_->read(std::move(x.request), [weak = weak_from_this(), of = std::weak_ptr(x.of),
                                       address](const read_answer& answer, milliseconds work) {
    if (auto self = weak.lock()) {
      self->take(of.lock(), answer, work, address);
      self->advance(false);
    }
  });
}

void live_reads::take(const std::shared_ptr<part>& x, const read_answer& answer, milliseconds work,
                      const std::string& address) {
  auto json = json_of(answer);
  auto hash = hash_of(answer);
  auto memory = texts_.take(address, json->size());
  if (!memory) {
    json = failure("the pages that follow this node show too much, try again later");
    hash = "0";
  }
  std::lock_guard guard(lock_);
  --reading_;
  if (!x)
    return;
  x->is_reading = false;
  ++x->count;
  x->awaited_since.reset();
  x->due = std::min(x->began + std::max(interval_min, work * interval_per_work),
                    node_->clock.steady() + read_pause_max);
  // The previous answer is freed without the lock.
  x->json.swap(json);
  std::swap(x->memory, memory);
  x->hash = std::move(hash);
}

// --- progress ---

void live_reads::advance(bool at_tick) {
  std::unique_lock guard(lock_);
  has_more_ = true;
  if (std::exchange(is_advancing_, true))
    return; // the other thread continues
  while (std::exchange(has_more_, false)) {
    auto ready = take_ready(std::exchange(at_tick, false));
    auto due = take_due();
    guard.unlock();
    for (auto& x : ready)
      x.send();
    ready.clear();
    for (auto& x : due)
      read(std::move(x));
    guard.lock();
  }
  is_advancing_ = false;
  guard.unlock();
  arm();
}

void live_reads::arm() {
  {
    std::lock_guard guard(lock_);
    if (node_->stopping || (pages_.empty() && parts_.empty()) || std::exchange(is_armed_, true))
      return;
  }
  auto wake = ticket_for([weak = weak_from_this()](const outcome& waited) {
    if (auto self = weak.lock())
      self->on_tick(waited);
  });
  complete_after(*node_, tick, std::move(wake));
}

void live_reads::on_tick(const outcome& waited) {
  std::shared_ptr<reply_sink> sink;
  std::list<page> failed;
  {
    std::lock_guard guard(lock_);
    is_armed_ = false;
    if (!waited.ok()) {
      failed.swap(pages_);
      std::erase_if(parts_, [](auto& x) { return !x.second->is_reading; });
    } else if (!pages_.empty()) {
      sink = pages_.front().sink;
    }
  }
  for (auto& x : failed)
    x.answer->complete({ec::unavailable, waited.text});
  if (!waited.ok())
    return;
  if (!sink)
    return advance(true);
  // Reads belong on a connection's thread, not in the actor that keeps the time.
  sink->run_there([weak = weak_from_this()] {
    if (auto self = weak.lock())
      self->advance(true);
  });
}

} // namespace nacre
