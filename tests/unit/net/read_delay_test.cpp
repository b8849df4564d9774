#include "net/read_delay.hpp"

#include <doctest/doctest.h>

#include <thread>

TEST_SUITE_BEGIN("read delay");

using namespace nacre;

TEST_CASE("the delay grows while a thread doesn't read, and ends when it has caught up") {
  boost::asio::io_context io;
  socket_events sockets(io);
  auto delay = read_delay::watch(sockets);
  std::this_thread::sleep_for(milliseconds(1'300));
  CHECK(delay->now() >= milliseconds(1'300));
  // The first timer only shows that the data from before the pause was read.
  io.run_one();
  CHECK(delay->now() >= milliseconds(300));
  for (int i = 0; i < 10 && delay->now() > milliseconds(0); ++i)
    io.run_one();
  CHECK(delay->now() == milliseconds(0));
}
