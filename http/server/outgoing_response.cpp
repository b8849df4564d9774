#include "http/server/outgoing_response.hpp"

#include <algorithm>
#include <utility>

#include "http/server/http_date.hpp"

namespace nacre {

using namespace std::string_view_literals;

namespace {

/// Up to this size, copying the body after the head is cheaper than sending them as a list.
constexpr std::size_t copied_body_bytes = 8 * 1024;

/// Enough for the head of nearly all responses.
constexpr std::size_t head_bytes = 256;

constexpr auto line_end = "\r\n"sv;

std::string head_of(const reply& answer, const outgoing_response::format& how,
                    std::size_t capacity) {
  std::string head;
  head.reserve(capacity);
  head.append(how.in_http10 ? "HTTP/1.0 "sv : "HTTP/1.1 "sv);
  if (answer.status == 200) // nearly all responses
    head.append("200 OK\r\n"sv);
  else
    head.append(std::to_string(answer.status))
      .append(" "sv)
      .append(reason_phrase(answer.status))
      .append(line_end);
  if (!answer.content_type.empty())
    head.append("Content-Type: "sv).append(answer.content_type).append(line_end);
  head.append(date_header()).append(no_sniffing).append(answer.more_headers);
  // With 304, it would be the length of the content that the client has (RFC 9110 §8.6).
  if (answer.status != 304)
    head.append("Content-Length: "sv)
      .append(std::to_string(answer.content_length()))
      .append(line_end);
  if (!how.keep_alive)
    head.append("Connection: close\r\n");
  else if (how.in_http10)
    head.append("Connection: keep-alive\r\n");
  head.append(line_end);
  return head;
}

} // namespace

outgoing_response::outgoing_response(reply&& answer, format how) {
  bool is_short = !answer.stream && answer.body_size() <= copied_body_bytes;
  head_ = head_of(answer, how, head_bytes + (is_short ? answer.body_size() : 0));
  if (!how.without_body && is_short) {
    head_.append(answer.body);
    for (auto part : answer.shared)
      head_.append(part);
    head_.append(answer.tail);
  } else if (!how.without_body) {
    answer_ = std::move(answer);
    unread_ = answer_.stream ? answer_.stream->size() : 0;
  }
  unsent_ = head_.size() + answer_.body_size();
}

bool outgoing_response::continue_with(std::string part) {
  if (part.empty() || part.size() > unread_)
    return false;
  head_.clear();
  sent_ = 0;
  unsent_ = part.size();
  unread_ -= part.size();
  answer_.body = std::move(part);
  return true;
}

outgoing_response::pieces outgoing_response::unsent_pieces() const {
  auto& shared = answer_.shared;
  pieces all = {head_, answer_.body, shared[0], shared[1], shared[2], answer_.tail};
  auto skipped = sent_;
  for (auto& x : all) {
    auto part = std::min(skipped, x.size());
    x.remove_prefix(part);
    skipped -= part;
  }
  return all;
}

bool outgoing_response::send(tls_socket& socket) {
  auto rest = unsent_pieces();
  boost::system::error_code failed;
  bool is_one_piece = rest[0].size() == unsent_;
  auto size = is_one_piece ? socket.write(rest[0], failed) : socket.write(rest, failed);
  sent_ += size;
  unsent_ -= size;
  return !failed || would_block(failed);
}

} // namespace nacre
