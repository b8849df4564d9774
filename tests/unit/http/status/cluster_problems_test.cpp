#include "http/status/cluster_problems.hpp"

#include <doctest/doctest.h>

using namespace nacre;

TEST_CASE("a warning of this node doesn't hide the same problem as an error of another") {
  json_document theirs(R"({"problems":[{"name":"admin-missing","severity":"error"}]})");
  peer_answers peers;
  peers.answered.push_back({"b:1", theirs.root()});
  CHECK(
    with_problems_of_peers({{"admin-missing", false, "", "", ""}}, peers, true).back().is_error);
  CHECK(with_problems_of_peers({{"admin-missing", true, "", "", ""}}, peers, true).size() == 1);
}
