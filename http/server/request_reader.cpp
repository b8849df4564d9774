#include "http/server/request_reader.hpp"

#include <algorithm>

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/error.hpp>

#include "http/server/plain_request.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace http = boost::beast::http;

namespace {

http_method method_of(http::verb verb) {
  switch (verb) {
    case http::verb::get:
      return http_method::get;
    case http::verb::head:
      return http_method::head;
    case http::verb::post:
      return http_method::post;
    case http::verb::put:
      return http_method::put;
    case http::verb::delete_:
      return http_method::del;
    case http::verb::patch:
      return http_method::patch;
    default:
      return http_method::other;
  }
}

std::string_view view(boost::beast::string_view x) { return {x.data(), x.size()}; }

/// Whether a line of `head` continues in the next one, which then starts with a blank (RFC 9112
/// §5.2).
bool is_folded(std::string_view head) {
  for (auto end = head.find('\n'); end != head.npos && end + 1 < head.size();
       end = head.find('\n', end + 1))
    if (head[end + 1] == ' ' || head[end + 1] == '\t')
      return true;
  return false;
}

/// The path and query of a request target, which may also be a complete URL (RFC 9112 §3.2.2). The
/// scheme is `https` behind a proxy that terminates TLS.
std::string_view origin_form(std::string_view target) {
  if (target.starts_with('/'))
    return target;
  auto scheme = target.find("://");
  if (scheme == std::string_view::npos
      || !(equals_ignore_case(target.substr(0, scheme), "http")
           || equals_ignore_case(target.substr(0, scheme), "https")))
    return target;
  auto path = target.find_first_of("/?", scheme + 3);
  return path == std::string_view::npos ? "/" : target.substr(path);
}

bool is_number(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

unsigned status_for(const boost::beast::error_code& failed) {
  if (!failed || failed == http::error::need_more)
    return 0;
  if (failed == http::error::header_limit)
    return 431;
  return failed == http::error::body_limit ? 413 : 400;
}

} // namespace

request_reader::request_reader(std::size_t header_max, std::size_t body_max, shared_text remote_ip)
  : header_max_(header_max), body_max_(body_max) {
  request_.remote_ip = std::move(remote_ip);
  header_limit(static_cast<std::uint32_t>(header_max));
  body_limit(body_max);
}

std::size_t request_reader::take(std::string_view bytes, unsigned& refused) {
  refused = 0;
  std::size_t skipped = 0;
  if (!got_some()) {
    // Old clients send an empty line after a body (RFC 9112 §2.2).
    skipped = std::min({bytes.find_first_not_of("\r\n"), bytes.size(), skippable_});
    skippable_ -= skipped;
    bytes.remove_prefix(skipped);
    if (auto plain = read_plain_request(bytes, header_max_, body_max_)) {
      plain->request.remote_ip = std::move(request_.remote_ip);
      request_ = std::move(plain->request);
      target_ = plain->target;
      is_plain_ = true;
      return skipped + plain->size;
    }
  }
  error_code failed;
  bool read_head = false;
  std::size_t taken = 0;
  while (!is_done() && taken < bytes.size() && !failed) {
    auto rest = bytes.substr(taken);
    bool in_head = !is_header_done();
    // Beast asserts that the last chunk is complete once it has parsed its 0. Until then, at least
    // this many bytes are missing anyway.
    constexpr std::string_view last_chunk = "0\r\n\r\n";
    if (!in_head && chunked() && rest.size() < last_chunk.size())
      break;
    eager(!in_head); // parse the head alone, so that `is_folded` sees nothing else
    auto used = put(boost::asio::buffer(rest.data(), rest.size()), failed);
    // Parsers disagree on a folded Content-Length, which allows request smuggling.
    if (in_head && is_folded(rest.substr(0, used)))
      failed = http::error::bad_obs_fold;
    read_head = read_head || (in_head && used > 0);
    taken += used;
    if (used == 0)
      break;
  }
  refused = status_for(failed);
  // Keep nothing of a refused head: the text of a folded line no longer exists.
  if (read_head && !is_done() && refused == 0)
    keep_texts();
  return skipped + taken;
}

bool request_reader::wants_to_go_on() {
  return is_header_done() && std::exchange(expects_continue_, false);
}

const http_request& request_reader::request() {
  auto target = origin_form(target_);
  auto mark = target.find('?');
  request_.uri = target.substr(0, mark);
  if (mark != std::string_view::npos)
    request_.query = target.substr(mark + 1);
  if (!is_plain_)
    request_.body = body_;
  return request_;
}

void request_reader::drop_texts() {
  std::string().swap(kept_);
  std::string().swap(body_);
}

void request_reader::keep_texts() {
  auto kept = std::string(target_);
  for (auto* x : request_.texts())
    kept += *x;
  kept_ = std::move(kept);
  std::string_view rest = kept_;
  auto refer = [&](std::string_view& x) {
    x = rest.substr(0, x.size());
    rest.remove_prefix(x.size());
  };
  refer(target_);
  for (auto* x : request_.texts())
    refer(*x);
}

void request_reader::on_request_impl(http::verb method, string_view method_name, string_view target,
                                     int version, error_code&) {
  request_.method = method_of(method);
  request_.method_name = view(method_name);
  target_ = view(target);
  version_ = version;
}

void request_reader::on_field_impl(http::field field, string_view name, string_view text,
                                   error_code&) {
  if (is_header_done())
    return; // ignore trailers
  auto value = view(text);
  switch (field) {
    case http::field::expect:
      note_expectations(value);
      break;
    case http::field::transfer_encoding:
      ++encodings_;
      is_clear_ = is_clear_ && equals_ignore_case(value, "chunked");
      break;
    case http::field::content_length:
      ++lengths_;
      is_clear_ = is_clear_ && is_number(value);
      break;
    default:
      request_.set_header(view(name), value);
  }
}

void request_reader::note_expectations(std::string_view list) {
  // HTTP/1.0 clients don't know interim responses (RFC 9110 §10.1.1).
  if (version_ != 11)
    return;
  for (auto expectation : split(list, ','))
    expects_continue_ = expects_continue_ || equals_ignore_case(trim(expectation), "100-continue");
}

void request_reader::on_header_impl(error_code& failed) {
  bool is_unique = encodings_ + lengths_ <= 1 && (encodings_ == 0 || version_ == 11);
  if (!is_clear_ || !is_unique)
    failed = http::error::bad_content_length;
}

std::size_t request_reader::on_body_impl(string_view bytes, error_code&) {
  body_.append(bytes.data(), bytes.size());
  return bytes.size();
}

void request_reader::on_chunk_header_impl(std::uint64_t, string_view extensions,
                                          error_code& failed) {
  if (extensions.size() > header_max_)
    failed = http::error::header_limit; // `http_session` limits only those that are incomplete
}

std::size_t request_reader::on_chunk_body_impl(std::uint64_t, string_view bytes, error_code&) {
  body_.append(bytes.data(), bytes.size());
  return bytes.size();
}

} // namespace nacre
