#include "config/usable_descriptors.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("usable descriptors");

using namespace nacre;

TEST_CASE("limits of connections are lowered to fit the file descriptors") {
  options opts;
  auto http = opts.http.connections_max;
  auto clients = opts.connections.connections_max;
  CHECK_FALSE(fit_connections(opts, 1'000'000));
  CHECK(opts.http.connections_max == http);
  CHECK(opts.connections.connections_max == clients);
  CHECK(opts.configs.polls_max < http);
  for (std::size_t descriptors : {20'000, 1'024, 256, 10}) {
    CAPTURE(descriptors);
    options few;
    few.http.io_threads = 2;
    CHECK(fit_connections(few, descriptors));
    CHECK(few.http.connections_max >= 1);
    CHECK(few.connections.connections_max >= 1);
    if (descriptors > 200) {
      CHECK(few.http.connections_max + with_refused(few.connections.connections_max) < descriptors);
      CHECK(few.configs.polls_max < few.http.connections_max);
    }
  }
}

TEST_CASE("DNS keeps its connections unless descriptors are very scarce") {
  for (auto [descriptors, wanted] : {std::pair(20'000U, 1'000U), std::pair(1'024U, 104U)}) {
    options opts;
    opts.http.io_threads = 2;
    opts.dns.enabled = true;
    CHECK(fit_connections(opts, descriptors));
    CHECK(opts.dns.connections_max == wanted);
    CHECK(wanted + opts.http.connections_max + with_refused(opts.connections.connections_max)
          < descriptors);
  }
}

TEST_SUITE_END();
