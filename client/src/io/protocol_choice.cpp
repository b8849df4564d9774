#include "io/protocol_choice.hpp"

#include <algorithm>
#include <utility>

#include "core/mistakes.hpp"
#include "io/grpc_link.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

using namespace std::chrono_literals;

namespace {

/// The server may still be starting, so the first attempt comes early.
constexpr auto first_return = 5s;
constexpr auto next_return = 60s;
/// Servers that have had gRPC will probably have it again after a restart.
constexpr auto grpc_loyalty = 60s;

} // namespace

/// Sends single requests over HTTP, beside a gRPC connection.
class side_link final : private link_events {
public:
  side_link(const io_context& io, const server_list& servers, login& login,
            const std::string& server)
    : link_(open_http_link(io, servers, login, server, *this)) {}

  link& get() { return *link_; }
  bool is_closed() const { return is_closed_; }

private:
  void on_open(const server_info&) override {}
  void on_push(const std::string&, const std::string&) override {}
  void on_move(const std::string&) override {}
  void on_closed(const error&) override { is_closed_ = true; }

  bool is_closed_ = false;
  const std::unique_ptr<http_link> link_;
};

/// Notices whether gRPC works.
class protocol_choice::grpc_attempt final : public link, private link_events {
public:
  grpc_attempt(protocol_choice& owner, const std::string& server, link_events& events)
    : owner_(owner), server_(server), events_(events) {
    link_events& self = *this;
    link_ = open_grpc_link(owner.io_, owner.servers_, owner.login_, server, self);
  }

  ~grpc_attempt() override { note_end({}); }

  void send(request x, milliseconds patience, std::function<void(answer)> done) override {
    if (x.type != "PersistentInstanceRequest")
      return link_->send(std::move(x), patience, std::move(done));
    link_->send(x, patience, [this, x, patience, done = std::move(done)](answer got) {
      if (got.server_code != nacos_code::has_no_handler) // as since Nacos 2.3
        return done(std::move(got));
      if (!owner_.would_lose_tls(server_))
        return over_http().send(x, patience, done);
      got.problem = {error_code::invalid_argument,
                     server_
                       + " takes persistent instances only over HTTP, which is not encrypted. "
                         "Use https://, or set nacre.protocol to http"};
      done(std::move(got));
    });
  }

private:
  link& over_http() {
    if (!side_ || side_->is_closed())
      side_ = std::make_unique<side_link>(owner_.io_, owner_.servers_, owner_.login_, server_);
    return side_->get();
  }

  void note_end(const error& why) {
    if (!std::exchange(is_over_, true))
      owner_.on_grpc_closed(server_, is_open_, why);
  }

  void on_open(const server_info& server) override {
    is_open_ = true;
    owner_.on_grpc_open(server_);
    events_.on_open(server);
  }
  void on_push(const std::string& type, const std::string& body) override {
    events_.on_push(type, body);
  }
  void on_move(const std::string& recommended) override { events_.on_move(recommended); }
  void on_closed(const error& why) override {
    note_end(why);
    events_.on_closed(why);
  }

  protocol_choice& owner_;
  const std::string server_;
  link_events& events_;
  bool is_open_ = false;
  bool is_over_ = false;
  std::unique_ptr<side_link> side_;
  std::unique_ptr<link> link_;
};

/// Suggests to try gRPC again.
class protocol_choice::http_attempt final : public link, private link_events {
public:
  http_attempt(protocol_choice& owner, const std::string& server, link_events& events)
    : owner_(owner), server_(server), events_(events) {
    link_events& self = *this;
    link_ = open_http_link(owner.io_, owner.servers_, owner.login_, server, self);
  }

  ~http_attempt() override {
    if (is_open_ && owner_.open_grpc_links_ > 0)
      owner_.leave(std::move(link_));
  }

  void send(request x, milliseconds patience, std::function<void(answer)> done) override {
    link_->send(std::move(x), patience, std::move(done));
  }

private:
  void plan_return(std::chrono::seconds delay) {
    return_ = owner_.io_.loop.at(std::chrono::steady_clock::now() + delay, [this] {
      plan_return(next_return);
      owner_.without_grpc_.clear();
      events_.on_move("");
    });
  }

  void on_open(const server_info& server) override {
    is_open_ = true;
    owner_.on_http_open(server_);
    plan_return(first_return);
    events_.on_open(server);
  }
  void on_push(const std::string& type, const std::string& body) override {
    events_.on_push(type, body);
  }
  void on_move(const std::string& recommended) override { events_.on_move(recommended); }
  void on_closed(const error& why) override {
    return_.cancel();
    events_.on_closed(is_open_ ? why : owner_.on_http_refused(server_, why));
  }

  protocol_choice& owner_;
  const std::string server_;
  link_events& events_;
  bool is_open_ = false;
  poll_loop::timer return_;
  std::unique_ptr<http_link> link_;
};

std::unique_ptr<link> protocol_choice::connect(const std::string& server, link_events& events) {
  if (io_.options.protocol == protocol::grpc)
    return open_grpc_link(io_, servers_, login_, server, events);
  if (io_.options.protocol == protocol::http)
    return open_http_link(io_, servers_, login_, server, events);
  if (must_use_http()) {
    if (!would_lose_tls(server))
      return std::make_unique<http_attempt>(*this, server, events);
    without_http_[server] = {}; // or the others would never return to gRPC
  }
  return std::make_unique<grpc_attempt>(*this, server, events);
}

bool protocol_choice::must_use_http() const {
  bool is_loyal = grpc_end_ && std::chrono::steady_clock::now() - *grpc_end_ < grpc_loyalty;
  return open_grpc_links_ == 0 && !is_loyal && has_all_servers(without_grpc_);
}

bool protocol_choice::would_lose_tls(const std::string& server) const {
  auto grpc = servers_.grpc_of(server);
  auto http = servers_.http_of(server);
  return grpc && http && grpc->uses_tls && !http->uses_tls;
}

bool protocol_choice::has_all_servers(const std::map<std::string, error>& x) const {
  auto& all = servers_.addresses();
  return !all.empty()
         && std::all_of(all.begin(), all.end(), [&](auto& server) { return x.count(server) > 0; });
}

void protocol_choice::on_grpc_open(const std::string& server) {
  ++open_grpc_links_;
  without_grpc_.erase(server);
}

void protocol_choice::on_grpc_closed(const std::string& server, bool was_open, const error& why) {
  open_grpc_links_ -= was_open;
  if (is_mixed_cluster(why))
    grpc_end_.reset();
  else if (was_open)
    grpc_end_ = std::chrono::steady_clock::now();
  // A server that accepts a connection and then takes too long has gRPC.
  bool is_refused = !was_open && why.code == error_code::unavailable;
  if (is_refused || is_mixed_cluster(why))
    without_grpc_[server] = why;
}

std::string protocol_choice::why_not_grpc(const std::string& server) const {
  auto found = without_grpc_.find(server);
  return found == without_grpc_.end() ? "unknown" : found->second.message;
}

void protocol_choice::on_http_open(const std::string& server) {
  without_http_.clear();
  if (!std::exchange(is_logged_, true))
    io_.log(log_level::warning, "the client uses HTTP with " + server
                                  + ", because no server accepts gRPC: " + why_not_grpc(server));
}

error protocol_choice::on_http_refused(const std::string& server, const error& why) {
  if (is_mistake(why))
    return why;
  auto reason = why_not_grpc(server) + ", and " + why.message;
  without_http_[server] = why;
  if (has_all_servers(without_http_)) {
    without_grpc_.clear();
    without_http_.clear();
  }
  return {why.code, reason};
}

void protocol_choice::leave(std::unique_ptr<http_link> x) {
  auto added = leaving_.insert(leaving_.end(), std::move(x));
  (*added)->leave([this, added] { leaving_.erase(added); });
}

} // namespace nacre::sdk
