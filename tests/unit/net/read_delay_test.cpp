#include "net/read_delay.hpp"

#include <doctest/doctest.h>

#include <thread>

#include <boost/asio/steady_timer.hpp>

TEST_SUITE_BEGIN("read delay");

using namespace nacre;

TEST_CASE("the delay grows while a thread doesn't read, and ends when it has caught up") {
  boost::asio::io_context io;
  socket_events sockets(io);
  auto delay = read_delay::watch(io, sockets);
  std::this_thread::sleep_for(milliseconds(1'300));
  CHECK(delay->now() >= milliseconds(1'300));
  // The first timer only shows that the data from before the pause was read.
  io.run_one();
  io.run_one();
  CHECK(delay->now() >= milliseconds(300));
  for (int i = 0; i < 10 && delay->now() > milliseconds(0); ++i)
    io.run_one();
  CHECK(delay->now() == milliseconds(0));
}

TEST_CASE("a thread has caught up only after the tasks that were queued behind its timer") {
  boost::asio::io_context io;
  socket_events sockets(io);
  auto delay = read_delay::watch(io, sockets);
  std::this_thread::sleep_for(milliseconds(1'300));
  // Stands for a port with a waiting connection, which Asio reports together with the sockets.
  boost::asio::steady_timer port(io, milliseconds(0));
  milliseconds seen{0};
  port.async_wait([&](boost::system::error_code) { seen = delay->now(); });
  while (seen == milliseconds(0) && delay->now() > milliseconds(0))
    io.run_one();
  CHECK(seen >= milliseconds(1'300));
}

TEST_CASE("a thread has caught up only after the one that accepts its connections") {
  boost::asio::io_context first_io;
  boost::asio::io_context next_io;
  socket_events first_sockets(first_io);
  socket_events next_sockets(next_io);
  auto first = read_delay::watch(first_io, first_sockets);
  auto next = first->watch_next(next_io, next_sockets);
  next_io.run_for(milliseconds(1'300));
  CHECK(next->now() >= milliseconds(1'300));
  for (int i = 0; i < 10 && first->now() > milliseconds(0); ++i)
    first_io.run_one();
  CHECK(first->now() == milliseconds(0));
  CHECK(next->now() >= milliseconds(1'300));
  for (int i = 0; i < 1'000 && next->now() > milliseconds(0); ++i) {
    first_io.poll();
    next_io.run_for(milliseconds(10));
  }
  CHECK(next->now() == milliseconds(0));
}
