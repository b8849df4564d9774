#include "net/grpc_port.hpp"

#include <thread>

#include <boost/asio/dispatch.hpp>
#include <boost/asio/post.hpp>

namespace nacre {

namespace net = boost::asio;
using namespace std::chrono_literals;

grpc_port::grpc_port(io_threads& threads, listen_options where, const http2_limits& limits,
                     port_counters& counters, tls_settings settings, user_maker make_user)
  : threads_(threads),
    common_(limits, counters),
    plain_(!settings.enabled || settings.plain_too),
    make_user_(std::move(make_user)),
    tls_(threads.front(), std::move(settings), server_tls, &counters.certificate),
    listener_(std::make_shared<tcp_listener>(threads, std::move(where), *this)) {
  for (std::size_t i = 0; i < threads.size(); ++i)
    workers_.push_back(std::make_unique<http2_worker>(threads.at(i), common_));
}

grpc_port::~grpc_port() { stop(0ms); }

void grpc_port::start() {
  listener_->start();
  threads_.on_front([this] { tls_.start(); });
}

void grpc_port::take(std::size_t thread, stream_socket socket, connection_place place,
                     bool at_limit) {
  auto& worker = *workers_[thread];
  net::dispatch(worker.io, [this, &worker, socket = std::move(socket), place = std::move(place),
                            at_limit]() mutable {
    if (stopping_)
      return;
    if (at_limit)
      worker.make_room();
    begin(worker, std::move(socket), std::move(place));
  });
}

void grpc_port::begin(http2_worker& worker, stream_socket socket, connection_place place) {
  auto connection = std::make_shared<http2_connection>(
    worker, std::move(socket), std::move(place), http2_connection::greeting{tls_.get(), plain_});
  if (auto user = make_user_(connection))
    connection->begin(std::move(user));
}

void grpc_port::on_descriptors_exhausted(const std::string&) {
  for (auto& x : workers_)
    net::post(x->io, [&x = *x] { x.make_room(); });
}

void grpc_port::go_away() {
  listener_->stop();
  threads_.on_each([this](std::size_t i) { workers_[i]->go_away(); });
}

void grpc_port::stop(milliseconds grace) {
  if (stopping_)
    return;
  go_away();
  auto deadline = std::chrono::steady_clock::now() + grace;
  while (listener_->connections() > 0 && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(2ms);
  stopping_ = true;
  threads_.end_on_each(
    [this](std::size_t i) {
      if (i == 0)
        tls_.stop();
      return workers_[i]->end_all();
    },
    1s);
}

} // namespace nacre
