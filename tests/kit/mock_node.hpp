#pragma once

#include <algorithm>
#include <functional>
#include <iostream>
#include <map>
#include <mutex>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

#include "cli/call.hpp"

/// Runs commands such as `nacre services` without a node.
namespace nacre::test {

/// JSON by path.
using fixed_answers = std::map<std::string, std::string, std::less<>>;

/// A server that answers the requests of commands.
class mock_node {
public:
  /// Returns the answer to the request for `target`. Called on another thread.
  using answer_function = std::function<http_answer(std::string_view target)>;

  explicit mock_node(answer_function answer)
    : answer_(std::move(answer)), acceptor_(io_, {boost::asio::ip::make_address(host), 0}) {
    accept();
    thread_ = std::thread([this] { io_.run(); });
  }
  /// Returns the same answers always, and 404 for all other paths.
  explicit mock_node(fixed_answers answers)
    : mock_node([answers = std::move(answers)](std::string_view target) -> http_answer {
        auto found = answers.find(target.substr(0, target.find('?')));
        return found == answers.end() ? http_answer{404, R"({"message":"No message available"})"}
                                      : http_answer{200, found->second};
      }) {}
  ~mock_node() {
    io_.stop();
    thread_.join();
  }

  std::string address() const {
    return host + (':' + std::to_string(acceptor_.local_endpoint().port()));
  }

  /// The paths with their parameters, in the order in which they were requested.
  std::vector<std::string> requests() const {
    std::lock_guard guard(lock_);
    return requests_;
  }

private:
  /// Not 127.0.0.1, where commands would look for the data folder of a node.
  static constexpr const char* host = "127.0.0.2";

  void accept() {
    acceptor_.async_accept([this](boost::system::error_code failed, auto client) {
      if (!failed)
        serve(client);
      accept();
    });
  }

  void serve(boost::asio::ip::tcp::socket& client) {
    boost::system::error_code failed;
    std::string request;
    boost::asio::read_until(client, boost::asio::dynamic_buffer(request), "\r\n\r\n", failed);
    std::string_view target = request;
    target.remove_prefix(std::min(target.find(' ') + 1, target.size()));
    target = target.substr(0, target.find(' '));
    {
      std::lock_guard guard(lock_);
      requests_.emplace_back(target);
    }
    auto answer = answer_(target);
    auto head = "HTTP/1.1 " + std::to_string(answer.status)
                + " Mock\r\nConnection: close\r\nContent-Length: "
                + std::to_string(answer.body.size()) + "\r\n\r\n";
    boost::asio::write(client, boost::asio::buffer(head + answer.body), failed);
  }

  answer_function answer_;
  boost::asio::io_context io_;
  boost::asio::ip::tcp::acceptor acceptor_;
  mutable std::mutex lock_;
  std::vector<std::string> requests_;
  std::thread thread_;
};

struct command_result {
  cli::exit_status status;
  /// With single spaces between the columns of tables.
  std::string output;
  std::string errors;
};

/// Collects the standard error while it exists.
class collected_errors {
public:
  ~collected_errors() { std::cerr.rdbuf(usual_); }

  std::string text() const { return text_.str(); }

private:
  std::ostringstream text_;
  std::streambuf* usual_ = std::cerr.rdbuf(text_.rdbuf());
};

/// Runs a command that asks `node`. @throws cli::failure
inline command_result run_command(const mock_node& node, cli::words line) {
  static const auto table = cli::all_commands([](cli::command_table&) {});
  line.insert(line.end(), {"--server", node.address()});
  line = cli::with_list(table, std::move(line));
  std::ostringstream out;
  auto* what = cli::find_command(table, line);
  cli::call one(table, cli::parse(*what, line), out);
  collected_errors errors;
  what->run(one);
  std::string text;
  for (char x : out.str())
    if (x != ' ' || !text.ends_with(' '))
      text += x;
  return {one.status, std::move(text), errors.text()};
}

} // namespace nacre::test
