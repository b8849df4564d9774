#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include <cstdlib>

int main(int argc, char** argv) {
  // Tests have their own CAs. With sanitizers, parsing the system's can outlast a connection's
  // timeout.
  ::setenv("SSL_CERT_FILE", "/dev/null", 1);
  return doctest::Context(argc, argv).run();
}
