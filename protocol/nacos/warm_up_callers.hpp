#pragma once

#include <cstdint>
#include <string_view>

/// The callers that don't get Nacos' answer during the warm-up. Pure, any thread.
namespace nacre {

/// A client that asks for a list of instances, or subscribes to it.
struct list_caller {
  bool uses_grpc = false;
  /// Its User-Agent, or the version in the setup of its connection.
  std::string_view agent;
};

/// The response that replaces a withheld list.
enum class substitute : std::uint8_t {
  /// Status 503. A query that doesn't subscribe has no list to keep, and gets Nacos' answer.
  error,
  /// An empty list without the name of its service, which the SDK can't store.
  unnamed_list,
  /// An empty list that is invalid, and older than any list that the SDK has.
  outdated_list,
};

struct warm_up_caller {
  /// `agent` is a prefix.
  list_caller is;
  substitute gets = substitute::error;
  /// After a reconnect, the SDK passes the response to its subscription on to the application
  /// instead of its stored list. So that response waits a moment for a provider.
  bool waits_for_first_list = false;
};

/// Null for callers that get Nacos' answer.
const warm_up_caller* find_warm_up_caller(const list_caller& x);

} // namespace nacre
