#include "outbound/sites/asio_site_network.hpp"

#include <mutex>
#include <thread>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include "config/thread_name.hpp"
#include "net/gzip.hpp"
#include "net/http_client.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/bridge/server_url.hpp"
#include "protocol/sites/service_feed.hpp"

namespace nacre {

namespace {

namespace asio = boost::asio;

/// A request fails after this time without a byte.
constexpr std::chrono::milliseconds silence_max{5'000};

server_response response_of(const std::string& problem, http_answer& x) {
  server_response result{problem, x.status, {}, x.body.size()};
  if (!problem.empty())
    return result;
  if (!names_encoding(x.encoding, "gzip"))
    result.body = std::move(x.body);
  else if (auto plain = gzip_unpacked(x.body, feed_answer_bytes_max))
    result.body = *std::move(plain);
  else
    result.problem = "its answer is too long, or is not gzip";
  return result;
}

class asio_site_link final : public site_link, public std::enable_shared_from_this<asio_site_link> {
public:
  asio_site_link(asio::io_context& io, followed_site site) : io_(io), site_(std::move(site)) {}

  void get(std::size_t server, std::string target,
           std::function<void(server_response)> done) override {
    asio::post(io_, [self = shared_from_this(), server, target = std::move(target),
                     done = std::move(done)] { self->send(server, target, done); });
  }

private:
  void send(std::size_t server, const std::string& target,
            const std::function<void(server_response)>& done) {
    auto url = parse_server_url(site_.servers.at(server)).value_or(server_url());
    auto tls =
      client_tls_settings(url.uses_tls, site_.ca_file, site_.certificate_file, site_.key_file);
    http_query query{.method = "GET",
                     .target = target,
                     .headers = {{"Accept-Encoding", "gzip"}},
                     .text_bytes_max = feed_answer_bytes_max};
    if (!site_.username.empty())
      query.authorization = "Basic " + padded_base64(site_.username + ':' + site_.password);
    if (std::exchange(server_, server) != server)
      channel_ = nullptr;
    http_start_kept(io_, {url.host, url.port, tls}, query, silence_max, std::move(channel_),
                    [self = shared_from_this(), done](const std::string& problem, http_answer x) {
                      // A load balancer may have a better node for the next connection.
                      self->channel_ = x.status == 200 ? std::move(x.channel) : nullptr;
                      done(response_of(problem, x));
                    });
  }

  asio::io_context& io_;
  const followed_site site_;
  /// The idle connection to `server_`. Null if there is none.
  std::shared_ptr<http_channel> channel_;
  std::size_t server_ = 0;
};

class asio_site_network final : public site_network {
public:
  asio_site_network() = default;
  asio_site_network(const asio_site_network&) = delete;
  asio_site_network& operator=(const asio_site_network&) = delete;

  ~asio_site_network() override {
    io_.stop();
    if (thread_.joinable())
      thread_.join();
  }

  std::shared_ptr<site_link> open(const followed_site& site) override {
    std::call_once(started_, [this] {
      thread_ = std::thread([this] {
        name_thread("nacre-sites");
        io_.run();
      });
    });
    return std::make_shared<asio_site_link>(io_, site);
  }

private:
  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> keeps_running_{io_.get_executor()};
  /// Most nodes follow no site, and need no thread.
  std::once_flag started_;
  std::thread thread_;
};

} // namespace

std::shared_ptr<site_network> make_site_network() { return std::make_shared<asio_site_network>(); }

} // namespace nacre
