#pragma once

// The fixtures that many tests use. An edit of one of them rebuilds all tests.
#include "tests/kit/captured_log.hpp"
#include "tests/kit/check_reply.hpp"
#include "tests/kit/node_with_users.hpp"
#include "tests/kit/rpc_node.hpp"
#include "tests/kit/simulated_cluster.hpp"
