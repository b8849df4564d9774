#include "http/server/internal_read.hpp"

#include <utility>

#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string whole_body(reply&& x) {
  auto body = std::move(x.body);
  for (auto part : x.shared)
    body += part;
  return body.append(x.tail);
}

} // namespace

internal_read::internal_read(internal_request x, std::string uri, node_context_ptr node,
                             receiver done)
  : wanted_(std::move(x)),
    uri_(std::move(uri)),
    node_(std::move(node)),
    done_(std::move(done)),
    returned_(node_->clock.steady()) {
  internal = &wanted_;
}

internal_read::~internal_read() {
  if (done_)
    finish(own_error(503, "the read was interrupted, please try again"));
}

http_request internal_read::request() const {
  http_request x;
  x.method = wanted_.method;
  x.method_name = name_of(x.method);
  x.uri = uri_;
  x.query = wanted_.query;
  x.remote_ip = wanted_.caller.address;
  return x;
}

void internal_read::note_work(steady_time from, steady_time to) {
  work_ = work_.load() + (to - from);
  returned_ = to;
}

void internal_read::finish(reply answer) {
  auto later = node_->clock.steady() - returned_.load();
  read_answer x;
  x.status = static_cast<std::uint16_t>(answer.status);
  x.content_type = answer.content_type;
  x.body = whole_body(std::move(answer));
  std::exchange(done_, nullptr)(std::move(x), work_.load() + later);
}

void write_answer(json_writer& out, const read_answer& x) {
  out.field("status", x.status).key("answer");
  bool is_json = x.content_type.starts_with(application_json);
  // The content of a configuration has this type too, but can be any text.
  if (is_json && json_answer(x.body).root()) {
    out.raw(x.body);
  } else if (is_json || x.content_type.empty() || x.content_type.starts_with("text/")) {
    auto text = x.body;
    make_valid_utf8(text);
    out.string(text);
  } else {
    out.null();
  }
}

} // namespace nacre
