#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include <doctest/doctest.h>
#include <grpcpp/grpcpp.h>

#include "actors/node/node.hpp"
#include "actors/runtime/actor_threads.hpp"
#include "grpc/sdk/sdk_server.hpp"
#include "grpc/services.grpc.pb.h"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/deterministic.hpp"

namespace nacre::test {

using namespace std::chrono_literals;

/// A node with real threads and the SDK port on loopback.
class live_node {
public:
  explicit live_node(options opts = {})
    : context(std::make_shared<node_context>(
        std::move(opts), 2, clock_source{[this] { return wall_now() + ahead.load(); }})),
      system(config()) {
    context->store.disk = std::make_shared<memory_disk>();
    spawn_node(system, context);
    REQUIRE(eventually([this] { return context->store.is_shown.load(); }, 30s));
    api_environment api{context, "127.0.0.1"};
    api.queues = [this](queue_kind kind, const std::string&, const queued_job& job) -> outcome {
      reads_aside += kind == queue_kind::scan ? 1 : 0;
      if (!has_room_aside)
        return {ec::unavailable, "no room aside"};
      job(nullptr);
      return {};
    };
    io.start();
    server = std::make_unique<sdk_server>(io, system, api, "127.0.0.1", 0);
  }

  ~live_node() {
    server.reset();
    caf::anon_send_exit(context->work.root.get(), caf::exit_reason::user_shutdown);
    system.await_all_actors_done();
  }

  std::string address() const { return "127.0.0.1:" + std::to_string(server->port()); }

  /// Waits until `holds()` returns true. Between two checks, the node answers a request.
  /// @returns false if that takes too long
  template <class Condition>
  bool eventually(Condition holds, std::chrono::milliseconds patience = 5s) {
    caf::scoped_actor self(system);
    auto end = std::chrono::steady_clock::now() + patience;
    while (!holds()) {
      if (std::chrono::steady_clock::now() > end)
        return false;
      self->request(context->work.root.get(), patience, status_request{})
        .receive([](const actor_status&) {}, [](const caf::error&) {});
    }
    return true;
  }

  /// How far the node's wall clock is ahead of the machine's.
  std::atomic<milliseconds> ahead{milliseconds(0)};
  node_context_ptr context;
  /// Number of queued scans.
  std::atomic<int> reads_aside{0};
  std::atomic<bool> has_room_aside{true};
  caf::actor_system_config cfg;
  caf::actor_system system;
  io_threads io{2};
  std::unique_ptr<sdk_server> server;

private:
  caf::actor_system_config& config() {
    cfg.load<actor_threads>();
    cfg.set("scheduler.max-threads", 2);
    return cfg;
  }
};

struct remote_message {
  std::string type;
  std::string body;
};

/// An SDK's connection: unary calls, and a stream whose messages wait in a queue.
class sdk_client {
public:
  /// Ends a test that hangs. Long, so that no result depends on how busy the machine is.
  static constexpr auto patience = 60s;

  explicit sdk_client(const std::string& address,
                      const std::shared_ptr<grpc::ChannelCredentials>& credentials =
                        grpc::InsecureChannelCredentials()) {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL,
                     1); // don't share connections between clients
    arguments.SetMaxReceiveMessageSize(-1);
    channel_ = grpc::CreateCustomChannel(address, credentials, arguments);
    requests_ = Request::NewStub(channel_);
    streams_ = BiRequestStream::NewStub(channel_);
  }

  ~sdk_client() { disconnect(); }

  /// Sends a request and returns the response. Its type is empty if the call failed, and then
  /// `status` has the error.
  remote_message call(const std::string& type, const std::string& body) {
    return call(payload(type, body));
  }

  remote_message call(const wire::Payload& in) {
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + patience);
    wire::Payload out;
    status = requests_->request(&context, in, &out);
    return {out.metadata().type(), out.body().value()};
  }

  /// Sends a request without waiting for the response. It uses no callback, because that would
  /// release the channel on a thread of grpc++, possibly after the test has ended.
  std::future<remote_message> start_call(const std::string& type, const std::string& body) {
    struct running_call {
      grpc::CompletionQueue queue;
      grpc::ClientContext context;
      std::unique_ptr<grpc::ClientAsyncResponseReader<wire::Payload>> reader;
      wire::Payload out;
      grpc::Status status;
    };
    auto x = std::make_shared<running_call>();
    x->context.set_deadline(std::chrono::system_clock::now() + patience);
    x->reader = requests_->Asyncrequest(&x->context, payload(type, body), &x->queue);
    x->reader->Finish(&x->out, &x->status, x.get());
    return std::async(std::launch::deferred, [x] {
      void* tag = nullptr;
      bool is_done = false;
      x->queue.Next(&tag, &is_done);
      return remote_message{x->out.metadata().type(), x->out.body().value()};
    });
  }

  void open_stream() {
    stream_ = streams_->requestBiStream(&stream_context_);
    reader_ = std::thread([this] {
      wire::Payload in;
      while (stream_->Read(&in)) {
        std::lock_guard guard(lock_);
        received_.push_back({in.metadata().type(), in.body().value()});
        arrived_.notify_all();
      }
      std::lock_guard guard(lock_);
      ended_ = true;
      arrived_.notify_all();
    });
  }

  void write(const std::string& type, const std::string& body) {
    if (!stream_)
      open_stream();
    stream_->Write(payload(type, body));
  }

  /// Closes this side of the stream.
  void close_half() { stream_->WritesDone(); }

  /// Opens another stream on the same TCP connection. It ends with its context.
  std::unique_ptr<grpc::ClientReaderWriter<wire::Payload, wire::Payload>>
  another_stream(grpc::ClientContext& context) {
    return streams_->requestBiStream(&context);
  }

  static wire::Payload payload(const std::string& type, const std::string& body) {
    wire::Payload x;
    fill_payload(x, type, body);
    x.mutable_metadata()->set_clientip("127.0.0.1");
    return x;
  }

  /// Connects like a 2.x SDK. `abilities` is JSON.
  void connect(const std::string& module = "naming", const std::string& abilities = "null") {
    call("ServerCheckRequest", "{}");
    write("ConnectionSetupRequest",
          R"({"clientVersion":"Nacos-Test:v1","labels":{"source":"sdk","module":")" + module
            + R"("},"abilityTable":)" + abilities + "}");
  }

  /// The next message of the stream, or nothing if none arrives in time.
  std::optional<remote_message> next(std::chrono::milliseconds patience = 5s) {
    std::unique_lock guard(lock_);
    arrived_.wait_for(guard, patience, [this] { return !received_.empty() || ended_; });
    if (received_.empty())
      return std::nullopt;
    auto message = std::move(received_.front());
    received_.pop_front();
    return message;
  }

  /// Whether the server or the client ended the stream within `patience`.
  bool ended(std::chrono::milliseconds patience = 5s) {
    std::unique_lock guard(lock_);
    return arrived_.wait_for(guard, patience, [this] { return ended_; });
  }

  /// Cancels the stream unless it has ended, and keeps its status.
  void disconnect() {
    if (stream_ && !ended(0ms))
      stream_context_.TryCancel();
    if (reader_.joinable())
      reader_.join();
    if (stream_)
      stream_status = stream_->Finish();
    stream_.reset();
  }

  grpc::Status status;
  grpc::Status stream_status;

private:
  std::shared_ptr<grpc::Channel> channel_;
  std::unique_ptr<Request::Stub> requests_;
  std::unique_ptr<BiRequestStream::Stub> streams_;
  grpc::ClientContext stream_context_;
  std::unique_ptr<grpc::ClientReaderWriter<wire::Payload, wire::Payload>> stream_;
  std::thread reader_;
  std::mutex lock_;
  std::condition_variable arrived_;
  std::deque<remote_message> received_;
  bool ended_ = false;
};

} // namespace nacre::test
