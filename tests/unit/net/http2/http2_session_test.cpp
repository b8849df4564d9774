// gRPC over HTTP/2 without sockets: the tests pass bytes to the session and check its output.
#include <doctest/doctest.h>

#include <random>

#include "net/gzip.hpp"
#include "tests/kit/http2_pair.hpp"

TEST_SUITE_BEGIN("http2 session");

using namespace nacre;
using namespace nacre::test;

namespace {

enum : int {
  data = 0,
  headers = 1,
  priority = 2,
  reset = 3,
  settings = 4,
  ping = 6,
  go_away = 7,
  window_update = 8,
  continuation = 9
};
enum : int { end_stream = 1, end_headers = 4 };

/// The frames of one type in `bytes`, as (flags, stream, payload).
struct seen_frame {
  int flags;
  std::uint32_t stream;
  std::string payload;
};
std::vector<seen_frame> frames_of(std::string_view bytes, int kind) {
  std::vector<seen_frame> found;
  while (bytes.size() >= 9) {
    auto at = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
    auto size = std::size_t(at(0)) << 16 | std::size_t(at(1)) << 8 | at(2);
    REQUIRE(bytes.size() >= 9 + size);
    if (at(3) == kind)
      found.push_back(
        {at(4), std::uint32_t(at(7)) << 8 | at(8), std::string(bytes.substr(9, size))});
    bytes.remove_prefix(9 + size);
  }
  return found;
}

std::string number(std::uint32_t x) {
  return {static_cast<char>(x >> 24), static_cast<char>(x >> 16), static_cast<char>(x >> 8),
          static_cast<char>(x)};
}

std::string call_frames(std::uint32_t stream, const std::string& text) {
  return frame(headers, end_headers, stream, request_head("/echo"))
         + frame(data, end_stream, stream, grpc_message(text));
}

} // namespace

// --- calls ---

TEST_CASE("a session can work while another one is handling its data") {
  http2_pair outer, inner;
  auto waiting = outer.open();
  outer.settle();
  std::shared_ptr<recorded_call> asked;
  outer.handler.on_each = [&](recorded_call& call, std::string_view x) {
    asked = inner.open();
    asked->send(message_of("of another"));
    asked->finish();
    inner.settle();
    call.reply(message_of(std::string(x)));
  };
  auto call = outer.open();
  call->send(message_of("hello"));
  call->finish();
  outer.settle();
  REQUIRE(call->ended);
  CHECK(call->messages == std::vector<std::string>{"hello"});
  CHECK(asked->messages == std::vector<std::string>{"of another"});
  waiting->send(message_of("still there"));
  waiting->finish();
  outer.settle();
  CHECK(waiting->messages == std::vector<std::string>{"still there"});
}

TEST_CASE("a unary call is answered, whatever its size and however its bytes are split") {
  for (std::size_t size : {0, 1, 1'000, 16'384, 70'000, 900'000})
    for (std::size_t step : {1, 9, 1'000'000}) {
      if (size > 70'000 && step < 1'000)
        continue;
      CAPTURE(size);
      CAPTURE(step);
      http2_pair pair;
      auto call = pair.open();
      call->send(message_of(std::string(size, 'x')));
      call->finish();
      pair.settle(step);
      REQUIRE(call->ended);
      CHECK(call->ended->ok());
      REQUIRE(call->messages.size() == 1);
      CHECK((call->messages[0] == std::string(size, 'x')));
      REQUIRE(pair.handler.calls.size() == 1);
      CHECK(pair.handler.calls[0]->half_closed);
      CHECK(pair.handler.calls[0]->sent == 1);
      CHECK(pair.handler.calls[0]->ended->ok());
      CHECK(pair.session.calls() == 0);
      CHECK(pair.session.unsent() == 0);
      CHECK(pair.handler.held == 0);
    }
}

TEST_CASE("each of many simultaneous calls gets its own response") {
  http2_pair pair;
  std::vector<std::shared_ptr<recorded_call>> calls;
  for (int i = 0; i < 500; ++i) {
    calls.push_back(pair.open());
    calls.back()->send(message_of("call " + std::to_string(i)));
    calls.back()->finish();
  }
  pair.settle(777);
  for (int i = 0; i < 500; ++i) {
    REQUIRE(calls[i]->messages.size() == 1);
    CHECK(calls[i]->messages[0] == "call " + std::to_string(i));
    CHECK(calls[i]->ended->ok());
  }
}

TEST_CASE("a stream carries messages in both directions until one end closes it") {
  http2_pair pair;
  pair.handler.on_each = [](recorded_call& call, std::string_view x) {
    call.send(message_of("heard " + std::string(x)));
  };
  auto call = pair.open();
  call->send(message_of("1"));
  pair.settle();
  CHECK(call->messages == std::vector<std::string>{"heard 1"});
  pair.handler.calls[0]->send(message_of("unasked"));
  call->send(message_of("2"));
  pair.settle();
  CHECK(call->messages == std::vector<std::string>{"heard 1", "unasked", "heard 2"});
  CHECK(!call->ended);
  call->finish();
  pair.settle();
  CHECK(pair.handler.calls[0]->half_closed);
  pair.handler.calls[0]->finish({status_code::unavailable, "the node stops: 100% é\n"});
  pair.settle();
  REQUIRE(call->ended);
  CHECK(call->ended->code == status_code::unavailable);
  CHECK(call->ended->text == "the node stops: 100% é\n");
}

TEST_CASE("a response can be sent later, but not after the call has ended") {
  http2_pair pair;
  pair.handler.on_each = nullptr;
  auto call = pair.open();
  call->send(message_of("x"));
  call->finish();
  pair.settle();
  CHECK(!call->ended);
  auto before = pair.owner.outputs;
  pair.handler.calls[0]->reply(message_of("late"));
  CHECK(pair.owner.outputs > before);
  pair.settle();
  CHECK(call->messages == std::vector<std::string>{"late"});
  pair.handler.calls[0]->reply(message_of("again"));
  pair.handler.calls[0]->finish();
  pair.handler.calls[0]->cancel();
  pair.settle();
  CHECK(call->messages.size() == 1);
}

TEST_CASE("errors have a status and a text, before or after the headers") {
  std::string shortened(1'024, '%');
  shortened += "…";
  http2_pair pair;
  pair.handler.on_each = [](recorded_call& call, std::string_view x) {
    if (x == "late")
      call.send_headers();
    call.fail({status_code::permission_denied, "no: " + std::string(x)});
  };
  for (auto text : {"early", "late"}) {
    auto call = pair.open();
    call->send(message_of(text));
    pair.settle();
    REQUIRE(call->ended);
    CHECK(call->ended->code == status_code::permission_denied);
    CHECK(call->ended->text == std::string("no: ") + text);
  }
  auto unknown = pair.open("/Request/other");
  unknown->send(message_of("x"));
  pair.settle();
  CHECK(unknown->ended->code == status_code::unimplemented);
  CHECK(unknown->ended->text == "Method not found: Request/other");
  CHECK(pair.session.calls() == 0);
}

TEST_CASE("a long error text is shortened") {
  std::string shortened(1'024, '%');
  shortened += "…";
  http2_pair pair;
  pair.handler.on_each = [](recorded_call& call, std::string_view x) {
    if (x == "late")
      call.send_headers();
    call.fail({status_code::internal, std::string(20'000, '%')});
  };
  for (auto text : {"early", "late"}) {
    auto call = pair.open();
    call->send(message_of(text));
    pair.settle();
    REQUIRE(call->ended);
    CHECK(call->ended->code == status_code::internal);
    CHECK(call->ended->text == shortened);
  }
}

TEST_CASE("a cancelled call ends on both sides") {
  http2_pair pair;
  pair.handler.on_each = nullptr;
  auto by_client = pair.open();
  auto by_server = pair.open();
  by_client->send(message_of("x"));
  by_server->send(message_of("x"));
  pair.settle();
  by_client->cancel();
  pair.handler.calls[1]->cancel();
  pair.settle();
  for (auto& x : {by_client, by_server, pair.handler.calls[0], pair.handler.calls[1]}) {
    REQUIRE(x->ended);
    CHECK(x->ended->code == status_code::cancelled);
  }
}

TEST_CASE("a call ends when its deadline passes") {
  http2_end end;
  end.handler.on_each = nullptr;
  end.receive(
    opening + frame(headers, end_headers, 1, request_head("/echo") + literal("grpc-timeout", "50m"))
    + frame(data, end_stream, 1, grpc_message("x")) + call_frames(3, "x"));
  end.session.check_deadlines(end.now + milliseconds(49));
  CHECK(!end.handler.calls[0]->ended);
  end.session.check_deadlines(end.now + milliseconds(50));
  REQUIRE(end.handler.calls[0]->ended);
  CHECK(end.handler.calls[0]->ended->code == status_code::deadline_exceeded);
  CHECK(!end.handler.calls[1]->ended);
}

TEST_CASE("gzip is used if the receiver supports it, also for messages in parts") {
  http2_end end;
  std::string text(5'000, 'a');
  auto packed = gzip_packed(text);
  char prefix[message_prefix_bytes];
  write_message_prefix(prefix, true, packed.size());
  auto message = std::string(prefix, sizeof prefix) + packed;
  end.receive(opening
              + frame(headers, end_headers, 1,
                      request_head("/echo") + literal("grpc-encoding", "gzip")
                        + literal("grpc-accept-encoding", "identity,gzip"))
              + frame(data, 0, 1, message.substr(0, 3))
              + frame(data, end_stream, 1, message.substr(3)));
  REQUIRE(end.handler.calls.size() == 1);
  CHECK(end.handler.calls[0]->messages == std::vector<std::string>{text});
  auto answer = frames_of(end.collect(), data);
  REQUIRE(answer.size() == 1);
  CHECK(answer[0].payload[0] == 1);
  CHECK(gzip_unpacked(answer[0].payload.substr(message_prefix_bytes), 10'000) == text);
}

// --- what is refused ---

TEST_CASE("requests that are not gRPC get an HTTP status and start no call") {
  http2_end end;
  end.receive(
    opening + frame(headers, end_headers, 1, request_head("/echo", "GET"))
    + frame(headers, end_headers | end_stream, 3, request_head("/echo", "POST", "application/json"))
    + frame(headers, end_headers, 5, request_head("/echo") + literal("grpc-encoding", "snappy")));
  CHECK(end.handler.calls.empty());
  auto out = end.collect();
  CHECK(frames_of(out, headers).size() == 3);
  // A client that still sends data is told to stop.
  CHECK(frames_of(out, reset).size() == 2);
  CHECK(end.receive(call_frames(7, "x")));
  CHECK(end.handler.calls.size() == 1);
}

TEST_CASE("header values can have upper case letters and parameters") {
  http2_end end;
  for (auto type : {"application/grpc", "Application/gRPC", "application/grpc+proto",
                    "application/grpc ; charset=utf-8"}) {
    CAPTURE(type);
    auto stream = static_cast<std::uint32_t>(1 + 2 * end.handler.calls.size());
    end.receive((stream == 1 ? opening : "")
                + frame(headers, end_headers, stream,
                        request_head("/echo", "POST", type) + literal("grpc-encoding", "Identity"))
                + frame(data, end_stream, stream, grpc_message("x")));
    REQUIRE(end.handler.calls.size() == (stream + 1) / 2);
    CHECK(end.handler.calls.back()->messages.size() == 1);
  }
  end.receive(frame(headers, end_headers, 99, request_head("/echo", "POST", "application/grpcx")));
  CHECK(end.handler.calls.size() == 4);
}

TEST_CASE("a message that is too long fails only its own call") {
  http2_limits limits;
  http2_end end(limits);
  end.handler.bytes_max = 1'000;
  end.receive(opening + call_frames(1, std::string(1'001, 'x')) + call_frames(3, "x")
              + frame(headers, end_headers, 5, request_head("/echo"))
              + frame(data, end_stream, 5, std::string("\0\xff\xff\xff\xff", 5)));
  REQUIRE(end.handler.calls.size() == 3);
  CHECK(end.handler.calls[0]->ended->code == status_code::resource_exhausted);
  CHECK(end.handler.calls[1]->messages.size() == 1);
  CHECK(end.handler.calls[2]->ended->code == status_code::resource_exhausted);
  CHECK(end.session.calls() == 1); // until the response is sent
  end.collect();
  CHECK(end.session.calls() == 0);
}

TEST_CASE("a stream that ends without a complete message fails only its own call") {
  http2_end end;
  end.handler.on_each = nullptr;
  end.receive(opening + frame(headers, end_headers, 1, request_head("/echo"))
              + frame(data, end_stream, 1, grpc_message("abcdef").substr(0, 8)));
  CHECK(end.handler.calls[0]->ended->code == status_code::internal);
  CHECK(end.handler.held == 0);
}

TEST_CASE("HTTP/1 clients get an error that they understand, and others get nothing") {
  http2_end end;
  CHECK(!end.receive("GET / HTTP/1.1\r\nHost: x\r\n\r\n"));
  auto out = end.collect();
  CHECK(out.starts_with("HTTP/1.1 400 Bad Request\r\n"));
  auto body = out.substr(out.find("\r\n\r\n") + 4);
  CHECK(out.find("Content-Length: " + std::to_string(body.size()) + "\r\n") != out.npos);
  CHECK(end.session.is_over());
  http2_end other;
  CHECK(!other.receive(std::string(100, '\0')));
  CHECK(other.collect().empty());
}

// --- floods ---

TEST_CASE("too many expensive frames close the connection, and are counted") {
  struct row {
    std::string name;
    std::string bytes;
  };
  auto repeated = [](const std::string& x, int n) {
    std::string result;
    for (int i = 0; i < n; ++i)
      result += x;
    return result;
  };
  std::string resets;
  for (std::uint32_t i = 1; i < 20'000; i += 2)
    resets += frame(headers, end_headers, i, request_head("/echo")) + frame(reset, 0, i, number(8));
  const row rows[] = {
    {"settings", repeated(frame(settings, 0, 0, ""), 20'000)},
    {"pings", repeated(frame(ping, 0, 0, std::string(8, 'x')), 20'000)},
    {"priorities", repeated(frame(priority, 0, 1, std::string(5, '\1')), 20'000)},
    {"windows", frame(headers, end_headers, 1, request_head("/echo"))
                  + repeated(frame(window_update, 0, 1, number(1)), 20'000)},
    {"empty data", frame(headers, end_headers, 1, request_head("/echo"))
                     + repeated(frame(data, 0, 1, ""), 20'000)},
    {"resets", resets},
  };
  for (auto& x : rows) {
    CAPTURE(x.name);
    http2_end end;
    end.handler.on_each = nullptr;
    REQUIRE(end.receive(opening));
    bool goes_on = true;
    std::size_t used = 0;
    std::size_t most = 0;
    for (; used < x.bytes.size() && goes_on; used += 16'384) {
      goes_on = end.receive(std::string_view(x.bytes).substr(used, 16'384));
      most = std::max(most, end.collect().size());
    }
    CHECK(!goes_on);
    CHECK(end.common.counters.floods == 1);
    CHECK(most < 64 * 1024);
    end.collect();
    CHECK(end.session.is_over());
  }
}

TEST_CASE("after a fatal error, calls end immediately, and the client gets only the reason") {
  http2_end end;
  end.handler.on_each = nullptr;
  REQUIRE(end.receive(opening + call_frames(1, "x")));
  auto& call = *end.handler.calls.at(0);
  std::string flood;
  for (int i = 0; i < 20'000; ++i)
    flood += frame(ping, 0, 0, std::string(8, 'x'));
  CHECK(!end.receive(flood));
  CHECK(call.is_over());
  CHECK(call.ended->code == status_code::unavailable);
  // After a fatal error, nghttp2 doesn't allow any use of its session, not even for responses to
  // pings.
  constexpr std::uint32_t enhance_your_calm = 11;
  CHECK(end.collect()
        == frame(settings, 0, 0, "") + frame(go_away, 0, 0, number(1) + number(enhance_your_calm)));
  end.session.ping();
  end.session.go_away();
  CHECK(end.collect() == "");
  CHECK(end.session.is_over());
}

TEST_CASE("the answer to a bandwidth probe travels behind the next message, unless it is urgent") {
  const std::string of_go("\x02\x04\x10\x10\x09\x0e\x07\x07"), of_java("\0\0\0\0\0\0\x04\xd2", 8);
  for (const auto& probe : {of_go, of_java}) {
    http2_end end;
    end.handler.on_each = nullptr;
    REQUIRE(end.receive(opening + call_frames(1, "x")));
    end.collect();
    auto& call = *end.handler.calls.at(0);
    auto answer = frame(ping, 1, 0, probe);
    auto answer_to = [&](const std::string& payload) {
      REQUIRE(end.receive(frame(ping, 0, 0, payload)));
      return end.collect();
    };
    CHECK(answer_to(probe) == "");
    CHECK(answer_to(probe) == answer); // only one waits
    call.send(message_of("short"));
    CHECK(end.collect().ends_with("short" + answer));

    CHECK(answer_to(probe) == "");
    end.session.check_deadlines(end.now + milliseconds(7'999));
    CHECK(end.collect() == "");
    end.session.check_deadlines(end.now + milliseconds(8'000));
    CHECK(end.collect() == answer);

    CHECK(answer_to(probe) == "");
    call.send(message_of(std::string(20'000, 'x')));
    CHECK(end.collect().starts_with(answer));
    CHECK(answer_to(probe) == answer); // the client may need a larger window
    CHECK(answer_to(probe) == "");

    const std::string keepalive(8, '\0');
    CHECK(answer_to(keepalive) == frame(ping, 1, 0, keepalive));
    call.send(message_of("short"));
    CHECK(end.collect().ends_with(answer));
    CHECK(answer_to(probe) == answer); // it may be a keepalive too
  }
}

TEST_CASE("headers that are endless or too many are refused") {
  http2_end end;
  // One header of 4,000 bytes, to which the rest refers repeatedly.
  auto entry = std::string(1, '\x40') + '\1' + "a" + "\x7f\xa1\x0e" + std::string(1'952, 'v');
  end.receive(opening + frame(headers, end_headers | end_stream, 1, request_head("/echo"))
              + frame(headers, end_headers | end_stream, 3,
                      request_head("/echo") + entry + std::string(10'000, '\xbe')));
  CHECK(end.handler.calls.size() == 1);
  auto out = end.collect();
  CHECK(frames_of(out, headers).size() >= 1);
  http2_end endless;
  std::string flood = opening + frame(headers, 0, 1, request_head("/echo"));
  for (int i = 0; i < 1'000; ++i)
    flood += frame(continuation, 0, 1, literal("x", "y"));
  CHECK(!endless.receive(flood));
  CHECK(endless.handler.calls.empty());
}

TEST_CASE("incomplete messages are limited, with a lower limit for unknown clients") {
  for (bool known : {false, true}) {
    CAPTURE(known);
    http2_limits limits;
    limits.stranger_partial_bytes_max = 100'000;
    limits.partial_bytes_max = 500'000;
    http2_end end(limits);
    end.handler.known = known;
    REQUIRE(end.receive(opening));
    auto half = std::string("\0\0\x0e\xa6\x00", 5) + std::string(10'000, 'x');
    for (std::uint32_t i = 1; i < 200; i += 2)
      end.receive(frame(headers, end_headers, i, request_head("/echo")) + frame(data, 0, i, half));
    int failed = 0;
    for (auto& x : end.handler.calls)
      failed += x->ended && x->ended->code == status_code::resource_exhausted ? 1 : 0;
    CHECK(failed == (known ? 50 : 90));
    CHECK(end.common.counters.partial_refused == static_cast<std::uint64_t>(failed));
    end.session.end({status_code::unavailable, "gone"});
    CHECK(end.handler.held == 0);
  }
}

TEST_CASE("open calls and incomplete messages need a share of the budget, but a few calls don't") {
  http2_end end;
  end.handler.held_max = 0;
  REQUIRE(end.receive(opening));
  for (std::uint32_t i = 1; i < 200; i += 2)
    end.receive(frame(headers, end_headers, i, request_head("/echo")));
  CHECK(end.session.calls() == 12);
  end.handler.held_max = 20'000;
  auto part = std::string("\0\0\x0e\xa6\x00", 5) + std::string(15'000, 'x');
  end.receive(frame(data, 0, 1, part));
  CHECK(end.handler.held >= 14'000);
  end.receive(frame(data, 0, 3, part));
  CHECK_FALSE(end.handler.calls[0]->ended);
  REQUIRE(end.handler.calls[1]->ended);
  CHECK(end.handler.calls[1]->ended->code == status_code::resource_exhausted);
  end.session.end({status_code::unavailable, "gone"});
  CHECK(end.handler.held == 0);
}

TEST_CASE("a session pauses before it decompresses its first message") {
  http2_end end;
  REQUIRE(end.receive(opening));
  auto packed = gzip_packed("hello");
  auto bytes =
    frame(headers, end_headers, 1,
          request_head("/echo")
            + std::string("\0\x0d"
                          "grpc-encoding\x04gzip",
                          20))
    + frame(data, 0, 1, std::string("\1\0\0\0", 4) + static_cast<char>(packed.size()) + packed);
  REQUIRE(end.session.receive(bytes, end.now));
  CHECK(end.session.has_paused());
  CHECK(end.session.peer_compresses());
  CHECK(end.handler.calls.empty());
  REQUIRE(end.receive(std::string_view(bytes).substr(end.session.taken())));
  REQUIRE(end.handler.calls.size() == 1);
  CHECK(end.handler.calls[0]->messages == std::vector<std::string>{"hello"});
}

TEST_CASE("an incomplete message has a time limit, but a stream between its messages has none") {
  http2_end end;
  end.handler.on_each = [](recorded_call&, std::string_view) {};
  REQUIRE(end.receive(opening));
  auto start = std::string("\0\0\0\0\2", 5) + 'x';
  for (std::uint32_t i : {1, 3})
    end.receive(frame(headers, end_headers, i, request_head("/echo")) + frame(data, 0, i, start));
  end.receive(frame(data, 0, 3, "y"));
  end.session.check_deadlines(end.now + milliseconds(70'000), true); // the node was busy
  end.session.check_deadlines(end.now + milliseconds(129'000));
  CHECK(end.session.calls() == 2);
  end.session.check_deadlines(end.now + milliseconds(130'000));
  REQUIRE(end.handler.calls[0]->ended);
  CHECK(end.handler.calls[0]->ended->code == status_code::deadline_exceeded);
  CHECK_FALSE(end.handler.calls[1]->ended);
}

TEST_CASE("data waits while the client's window is closed, and its size is known") {
  http2_end end;
  std::string bytes = preface + frame(settings, 0, 0, std::string("\0\4\0\0\0\0", 6));
  for (std::uint32_t i = 1; i < 200; i += 2)
    bytes += call_frames(i, std::string(1'000, 'x'));
  REQUIRE(end.receive(bytes));
  auto out = end.collect();
  CHECK(frames_of(out, data).empty());
  CHECK(frames_of(out, headers).size() == 100);
  CHECK(end.session.unsent() == 100 * 1'005);
  CHECK(end.session.is_behind(0));
  // The client opens the window of the first call. The second call fails, which can still be
  // reported.
  end.receive(frame(window_update, 0, 1, number(2'000)));
  CHECK(!end.handler.calls[0]->is_held_up());
  CHECK(end.handler.calls[1]->is_held_up());
  end.handler.calls[1]->cancel();
  out = end.collect();
  CHECK(frames_of(out, data).size() == 1);
  CHECK(frames_of(out, reset).size() == 1);
  CHECK(end.session.unsent() == 98 * 1'005);
}

TEST_CASE("the session sends at most the requested amount at a time, and finally everything") {
  http2_pair pair;
  pair.handler.on_each = [](recorded_call& call, std::string_view) {
    call.reply(message_of(std::string(60'000, 'y')));
  };
  std::vector<std::shared_ptr<recorded_call>> calls;
  for (int i = 0; i < 10; ++i) {
    calls.push_back(pair.open());
    calls.back()->send(message_of("x"));
    calls.back()->finish();
  }
  std::string there;
  pair.client.collect(there, 1'000'000);
  pair.receive(there);
  std::string all;
  for (auto part = pair.collect(20'000); !part.empty(); part = pair.collect(20'000)) {
    CHECK(part.size() < 20'000 + 17'000);
    all += part;
  }
  pair.client.receive(all, pair.now);
  pair.settle();
  for (auto& x : calls) {
    REQUIRE(x->messages.size() == 1);
    CHECK(x->messages[0].size() == 60'000);
    CHECK(x->ended->ok());
  }
}

TEST_CASE("a session pauses while much data is unsent, and then continues where it stopped") {
  http2_end end;
  end.handler.on_each = [](recorded_call& call, std::string_view) {
    call.reply(message_of(std::string(200'000, 'y')));
  };
  std::string bytes = opening;
  for (std::uint32_t i = 1; i < 40; i += 2)
    bytes += call_frames(i, "x");
  std::string_view rest = bytes;
  int turns = 0;
  std::size_t before = 0;
  do {
    REQUIRE(end.session.receive(rest, end.now));
    rest.remove_prefix(end.session.taken());
    CHECK(end.handler.calls.size() <= before + 2);
    before = end.handler.calls.size();
    ++turns;
  } while (end.session.has_paused());
  CHECK(rest.empty());
  CHECK(turns >= 10);
  CHECK(end.handler.calls.size() == 20);
  for (auto& x : end.handler.calls)
    CHECK(x->half_closed);
}

TEST_CASE("a closing session finishes its calls and accepts no new ones") {
  http2_pair pair;
  pair.handler.on_each = nullptr;
  auto call = pair.open();
  call->send(message_of("x"));
  call->finish();
  pair.settle();
  pair.session.go_away();
  pair.settle();
  CHECK(!pair.session.is_over());
  pair.handler.calls[0]->reply(message_of("y"));
  pair.settle();
  CHECK(call->ended->ok());
  CHECK(pair.session.is_over());
}

TEST_CASE("a call that was sent before the client knew of the closing is accepted") {
  http2_pair pair;
  pair.settle();
  pair.session.go_away();
  auto notice = pair.collect();
  auto call = pair.open();
  call->send(message_of("x"));
  call->finish();
  std::string there;
  pair.client.collect(there, 100'000);
  pair.receive(there);
  pair.receive(pair.client, notice);
  pair.settle();
  REQUIRE(call->ended);
  CHECK(call->ended->ok());
  CHECK(pair.session.is_over());
}

TEST_SUITE_END();
