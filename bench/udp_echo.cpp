// The least that a UDP server can do, to compare with. Its argument is its port on 127.0.0.1.
#include <array>
#include <cstdint>
#include <string>

#include <netinet/in.h>
#include <sys/socket.h>

int main(int argc, char** argv) {
  if (argc != 2)
    return 2;
  sockaddr_in peer{
    AF_INET, htons(static_cast<std::uint16_t>(std::stoi(argv[1]))), {htonl(INADDR_LOOPBACK)}, {}};
  auto* address = reinterpret_cast<sockaddr*>(&peer);
  socklen_t size = sizeof peer;
  int server = socket(AF_INET, SOCK_DGRAM, 0);
  if (bind(server, address, size) != 0)
    return 1;
  std::array<char, 512> data{};
  for (;;)
    if (auto bytes = recvfrom(server, data.data(), data.size(), 0, address, &size); bytes > 0)
      sendto(server, data.data(), static_cast<std::size_t>(bytes), 0, address, size);
}
