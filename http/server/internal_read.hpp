#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <string_view>

#include "actors/node_context.hpp"
#include "http/server/http_request.hpp"
#include "http/server/reply_sink.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/wire/cluster_message.hpp"

/// Reads that the node itself requests for a caller: parts of pages that follow the node, and what
/// another node asks for. `router::read` sends them.
namespace nacre {

/// A request of the node itself. It is not in the access log, and only its refusals are in the
/// audit log, because the request of the caller is there.
struct internal_request {
  /// Without the context path: `/nacre/admin/status`, `/v3/console/…`.
  std::string path;
  /// The parameters, encoded as in a URL.
  std::string query;
  read_caller caller;
  /// Another node has passed the request on, so this node only answers for itself.
  bool is_relayed = false;
  http_method method = http_method::get;
};

/// Receives the answer to an internal request. If there is none, the answer is an error.
class internal_read final : public reply_sink {
public:
  /// Called once, on any thread. @param work how long the answer took, without time in a queue
  using receiver = std::function<void(read_answer answer, milliseconds work)>;

  /// @param uri the path with the context path
  internal_read(internal_request x, std::string uri, node_context_ptr node, receiver done);
  ~internal_read() override;

  /// The request, valid as long as this object.
  http_request request() const;

  void post(reply&& answer) override { finish(std::move(answer)); }
  void note_work(steady_time from, steady_time to) override;

private:
  void finish(reply answer);

  const internal_request wanted_;
  const std::string uri_;
  const node_context_ptr node_;
  receiver done_;
  std::atomic<milliseconds> work_{milliseconds(0)};
  /// When a handler last returned. Since then, only other threads or nodes work on the answer.
  std::atomic<steady_time> returned_;
};

/// Writes the fields `status` and `answer`. An answer that is not JSON becomes a text, and a file
/// becomes `null`.
void write_answer(json_writer& out, const read_answer& x);

} // namespace nacre
