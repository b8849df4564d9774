#include "net/own_address.hpp"

#include "config/config_error.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

TEST_SUITE_BEGIN("own address");

using namespace nacre;

namespace {

using texts = std::vector<std::string>;

/// A machine with two interfaces, and a name server with three hosts.
host_addresses known_hosts() {
  const std::map<std::string, texts> names = {{"node-1", {"10.0.0.1"}},
                                              {"node-2", {"10.0.0.2"}},
                                              {"localhost", {"127.0.0.1", "::1"}},
                                              {"0:0:0:0:0:0:0:1", {"::1"}},
                                              {"fd00:0::1", {"fd00::1"}}};
  return {[names](const std::string& host) -> texts {
            if (auto known = names.find(host); known != names.end())
              return known->second;
            const bool numeric =
              host.find_first_not_of("0123456789.") == host.npos || host.find(':') != host.npos;
            return numeric ? texts{host} : texts{};
          },
          {"127.0.0.1", "10.0.0.1", "::1", "fd00::1"}};
}

std::string error_of(const texts& members, const std::string& ip, std::uint16_t port) {
  try {
    return "none: " + own_member(members, ip, port, known_hosts());
  } catch (const config_error& error) {
    return error.what();
  }
}

} // namespace

TEST_CASE("a node finds itself in the member list, and uses the spelling of the list") {
  const struct {
    texts members;
    std::string ip;
    std::uint16_t port;
    std::string own;
  } cases[] = {
    {{"10.0.0.1:8848", "10.0.0.2:8848"}, "", 8848, "10.0.0.1:8848"},
    {{"10.0.0.1:8848", "10.0.0.1:8850"}, "", 8850, "10.0.0.1:8850"},
    {{"127.0.0.1:8848", "127.0.0.1:8850"}, "", 8848, "127.0.0.1:8848"},
    {{"127.0.0.9:8848", "10.0.0.2:8848"}, "", 8848, "127.0.0.9:8848"},
    {{"node-1:8848", "node-2:8848", "unknown:8848"}, "", 8848, "node-1:8848"},
    {{"[fd00:0::1]:8848", "[fd00::2]:8848"}, "", 8848, "[fd00:0::1]:8848"},
    {{"[0:0:0:0:0:0:0:1]:8848", "node-2:8848"}, "", 8848, "[0:0:0:0:0:0:0:1]:8848"},
    // A configured address need not belong to this machine, for example behind a NAT.
    {{"10.0.0.1:8848", "10.0.0.2:8848"}, "10.0.0.2", 8848, "10.0.0.2:8848"},
    {{"192.0.2.1:8848", "10.0.0.1:8848"}, "192.0.2.1", 8848, "192.0.2.1:8848"},
    {{"127.0.0.1:8848", "127.0.0.2:8848"}, "127.0.0.2", 8848, "127.0.0.2:8848"},
    {{"unknown:8848", "node-1:8848"}, "unknown", 8848, "unknown:8848"},
    {{"[fd00::2]:8848", "[fd00::1]:8848"}, "fd00::2", 8848, "[fd00::2]:8848"},
    {{"[fd00::2]:8848", "[fd00::1]:8848"}, "[fd00::2]", 8848, "[fd00::2]:8848"},
    // Other spellings of the same address.
    {{"Node-9.:8848", "10.0.0.1:8848"}, "node-9", 8848, "Node-9.:8848"},
    {{"[FD00::0:2]:8848", "[fd00::1]:8848"}, "fd00::2", 8848, "[FD00::0:2]:8848"},
  };
  for (const auto& x : cases) {
    CAPTURE(x.own);
    CHECK(own_member(x.members, x.ip, x.port, known_hosts()) == x.own);
  }
}

TEST_CASE("a node knows its own name although that of another member leads to it") {
  auto hosts = known_hosts();
  hosts.of = [](const std::string&) { return texts{"10.0.0.1"}; };
  CHECK(own_member({"node-1:8848", "node-2:8848"}, "node-1", 8848, hosts) == "node-1:8848");
}

TEST_CASE("a node that is missing in the list, or is listed twice, gets an error with advice") {
  const std::string add = ": add it to the list, or set --server-ip (nacos.server.ip) to the "
                          "address by which the list names it";
  const std::string own = "this node (port 8848 on 127.0.0.1, 10.0.0.1, ::1, fd00::1)";
  CHECK(error_of({"10.0.0.2:8848", "10.0.0.1:8850"}, "", 8848)
        == "the member list (10.0.0.2:8848, 10.0.0.1:8850) does not contain " + own + add);
  CHECK(error_of({"10.0.0.2:8848"}, "10.0.0.3", 8848)
        == "the member list (10.0.0.2:8848) does not contain this node (10.0.0.3:8848)" + add);
  CHECK(error_of({"10.0.0.2:8848"}, "fd00::3", 8848).find("this node ([fd00::3]:8848)")
        != std::string::npos);
  CHECK(error_of({"127.0.0.1:8848", "127.0.0.2:8848"}, "", 8848)
        == "the member list (127.0.0.1:8848, 127.0.0.2:8848) contains " + own
             + " more than once, as 127.0.0.1:8848, 127.0.0.2:8848: keep one of them, or, if the "
               "others are different nodes, set --server-ip (nacos.server.ip)");
  CHECK(error_of({"10.0.0.1:8848", "node-1:8848"}, "10.0.0.1", 8848)
        == "the member list (10.0.0.1:8848, node-1:8848) contains this node (10.0.0.1:8848) more "
           "than once, as 10.0.0.1:8848, node-1:8848: keep one of them");
  CHECK(error_of({"node-1:8848", "node-2:8848"}, "10.0.0.1", 8848)
        == "the member list (node-1:8848, node-2:8848) contains this node (10.0.0.1:8848) as "
           "node-1:8848: all nodes must use the same name for it, so set --server-ip "
           "(nacos.server.ip) to node-1");
  CHECK(error_of(texts(500, "10.0.0.2:8848"), "", 8848).size() < 1'000);
}

TEST_CASE("a node whose own name can't be resolved yet can try again") {
  const auto try_with = [](const texts& members, const std::string& ip) {
    return own_member(members, ip, 8848, known_hosts());
  };
  CHECK_THROWS_AS(try_with({"unknown:8848", "10.0.0.2:8848"}, ""), unresolved_member);
  CHECK_THROWS_AS(try_with({"unknown:8848", "10.0.0.2:8848"}, "10.0.0.1"), unresolved_member);
  CHECK(try_with({"unknown:8848", "10.0.0.1:8848"}, "") == "10.0.0.1:8848");
  // Trying again wouldn't help, because this node has another port.
  CHECK(error_of({"unknown:8850", "10.0.0.2:8848"}, "", 8848).find("does not contain")
        != std::string::npos);
  CHECK(may_be_own("unknown:8848", "", 8848, known_hosts()));
  CHECK(may_be_own("node-1:8848", "", 8848, known_hosts()));
  CHECK_FALSE(may_be_own("node-2:8848", "", 8848, known_hosts()));
  CHECK_FALSE(may_be_own("unknown:8850", "", 8848, known_hosts()));
}

TEST_CASE("the system knows this machine's addresses, in all their spellings") {
  const auto system = system_addresses();
  CHECK(system.of("127.0.0.1") == texts{"127.0.0.1"});
  CHECK(system.of("0:0:0:0:0:0:0:1") == texts{"::1"});
  CHECK(system.of("::ffff:127.0.0.1") == texts{"127.0.0.1"});
  CHECK(system.of("").empty());
  CHECK(std::find(system.own.begin(), system.own.end(), "127.0.0.1") != system.own.end());
  CHECK(own_member({"127.0.0.1:1", "192.0.2.1:1"}, "", 1) == "127.0.0.1:1");
}

TEST_SUITE_END();
