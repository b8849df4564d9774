// An application that logs in, and prints a configuration. Arguments: SERVER USER PASSWORD DATA_ID
#include <iostream>

#include <nacre/client.hpp>

int main(int argc, char** argv) {
  if (argc != 5)
    return 2;
  nacre::client registry(nacre::client_options(argv[1]).login(argv[2], argv[3]));
  auto watch = registry.watch_config(
    argv[4], [](const nacre::config& x) { std::cout << x.content << std::endl; });
  std::cin.get();
}
