#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "actors/bridge/nacos_requests.hpp"
#include "actors/bridge/settings_import.hpp"
#include "actors/node_context.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// Reads a Nacos cluster once for an operator: see `survey_nacos`. Part of an actor, which keeps it
/// as long as it has open requests.
class survey {
public:
  struct start {
    const node_context_ptr& node;
    bridge_inbox& inbox;
    const survey_nacos& order;
  };

  explicit survey(const start& x)
    : node_(x.node),
      order_(x.order),
      requests_(x.inbox, node_->bridges.network->open(order_.link)) {}
  virtual ~survey() = default;

  bool is_over() const { return requests_.is_idle(); }

protected:
  /// Sends a request to each server. `done` gets the answers in the order of the servers.
  void ask_each(const nacos_query_for& query,
                std::function<void(const std::vector<nacos_page>&)> done);

  /// `read_anonymously` at each server.
  void find_login(const std::function<void(nacos_login, const nacos_page&)>& done);

  struct nacos_members {
    /// Why they are unknown. Empty if they are known.
    std::string problem;
    /// As `host:port`.
    std::vector<std::string> all;
    /// Those that are not servers of the link, for example because these are load balancers.
    std::vector<std::string> unnamed;
  };

  void read_members(std::function<void(const nacos_members&)> done);

  /// For a member that is not a server of the link.
  static constexpr std::string_view unnamed_text =
    "it is a member of Nacos, but not a server of the bridge, so its clients are unknown. Specify "
    "all nodes of Nacos, not a load balancer";

  struct sent_changes {
    std::size_t failed = 0;
    std::string last_problem;
  };

  /// Makes one change after another, because each may need the one before.
  void send_all(std::vector<replicated::command> changes,
                std::function<void(const sent_changes&)> done);

  static void write_texts(json_writer& out, std::string_view name,
                          const std::vector<std::string>& all);

  void finish(json_writer& out) const {
    complete(order_.answer, {ec::none, out.end_object().take()});
  }

  const node_context_ptr node_;
  const survey_nacos order_;
  nacos_requests requests_;
  /// `ask_each` repeats the failure of a server that gave no answer, instead of waiting again.
  bool skips_silent_servers_ = false;

private:
  void send_next(std::size_t number);

  std::vector<replicated::command> changes_;
  sent_changes sent_;
  std::map<std::size_t, nacos_page> silent_;
  std::function<void(const sent_changes&)> after_changes_;
};

std::unique_ptr<survey> check_nacos(const survey::start& x);
std::unique_ptr<survey> check_nacos_login(const survey::start& x);
std::unique_ptr<survey> list_nacos_clients(const survey::start& x);
std::unique_ptr<survey> copy_nacos_users(const survey::start& x);
std::unique_ptr<survey> copy_nacos_ai(const survey::start& x);
std::unique_ptr<survey> list_uncopied(const survey::start& x, std::size_t server);
std::unique_ptr<survey> take_over(const survey::start& x, std::size_t server,
                                  synced_settings synced);

} // namespace nacre
