// The link between nodes on loopback sockets: frames arrive in order, unknown peers learn nothing,
// and everything has a limit.
#include <algorithm>
#include <atomic>
#include <thread>

#include "actors/cluster/cluster_view.hpp"
#include "config/version.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/link_nodes.hpp"

TEST_SUITE_BEGIN("cluster link");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::string secret = "open sesame";
const std::string self = "127.0.0.1:1";

std::string frame_of(std::size_t size, std::size_t number) {
  std::string frame(size, static_cast<char>('a' + number % 26));
  for (std::size_t i = 0; i < size; i += 1'000)
    frame[i] = static_cast<char>(number + i / 1'000);
  return frame;
}

/// A node with one link to another one.
struct dialing_node {
  explicit dialing_node(const std::string& address, const cluster_options& opts = cluster_of(),
                        const link_limits& limits = {})
    : network(std::make_unique<grpc_peer_network>(threads, opts, self, limits)),
      link(network->dial(address, listener)) {}

  std::shared_ptr<recording_listener> listener = std::make_shared<recording_listener>();
  running_threads threads;
  std::unique_ptr<grpc_peer_network> network;
  std::shared_ptr<peer_link> link;
};

/// Checks that the link ended in this way before it opened.
void check_rejected(dialing_node& node, link_end end, std::string_view why) {
  CHECK(node.listener->closed());
  auto events = node.listener->events.get();
  CHECK(events.opened == 0);
  CHECK(events.closed == 1);
  CHECK((events.end == end));
  CHECK_MESSAGE(events.why.find(why) != std::string::npos, events.why);
  CHECK(!node.link->send("x"));
}

void check_status(const grpc::Status& status, grpc::StatusCode code) {
  CHECK_MESSAGE(status.error_code() == code, status.error_code(), ' ', status.error_message());
}

} // namespace

// --- frames ---

TEST_CASE("two nodes exchange frames of all sizes in order") {
  const std::size_t sizes[] = {0,
                               1,
                               1'000,
                               part_bytes_max - 1,
                               part_bytes_max,
                               part_bytes_max + 1,
                               2 * part_bytes_max,
                               1'000'000,
                               frame_bytes_max,
                               7};
  accepting_node a, b;
  dialing_node to_a(a.address), to_b(b.address);
  for (auto* side : {&to_a, &to_b}) {
    REQUIRE(side->listener->opened());
    for (std::size_t i = 0; i < std::size(sizes); ++i)
      CHECK(side->link->send(frame_of(sizes[i], i)));
  }
  for (auto* side : {&a, &b}) {
    REQUIRE(side->has_received(std::size(sizes)));
    auto frames = side->received.get();
    for (std::size_t i = 0; i < frames.size(); ++i) {
      CHECK(frames[i].first == self);
      CHECK((frames[i].second == frame_of(sizes[i], i)));
    }
  }
  for (auto* side : {&to_a, &to_b}) {
    side->link->close();
    CHECK(side->listener->closed());
    CHECK(!side->link->send("late"));
  }
}

TEST_CASE("thousands of small frames arrive unchanged, as fast as the receiver reads them") {
  accepting_node node;
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  constexpr std::size_t count = 5'000;
  for (std::size_t i = 0; i < count; ++i)
    while (!dialer.link->send(std::to_string(i)))
      std::this_thread::yield();
  REQUIRE(node.has_received(count));
  auto frames = node.received.get();
  bool in_order = true;
  for (std::size_t i = 0; i < count; ++i)
    in_order = in_order && frames[i].second == std::to_string(i);
  CHECK(in_order);
}

TEST_CASE("a frame of more than 16 MiB is not sent, and a link that delivers one is closed") {
  accepting_node node;
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  CHECK(!dialer.link->send(std::string(frame_bytes_max + 1, 'x')));
  CHECK(dialer.link->send("x"));
  CHECK(node.has_received(1));

  raw_dialer rogue(node.address);
  rogue.said.dialer = "127.0.0.1:2";
  REQUIRE(rogue.shake_hands());
  for (std::size_t sent = 0; sent <= frame_bytes_max; sent += part_bytes_max)
    rogue.say(link_message::part, std::string(part_bytes_max, 'x'));
  check_status(rogue.status(), grpc::StatusCode::RESOURCE_EXHAUSTED);
  CHECK(node.received.get().size() == 1);
}

TEST_CASE("a message larger than a part ends the stream, also before the secret is proven") {
  accepting_node node;
  for (bool proved : {false, true}) {
    raw_dialer rogue(node.address);
    if (proved)
      REQUIRE(rogue.shake_hands());
    rogue.say(proved ? link_message::frame : link_message::hello, std::string(1'000'000, 'x'));
    check_status(rogue.status(), grpc::StatusCode::RESOURCE_EXHAUSTED);
  }
  CHECK(node.received.get().empty());
}

// --- proofs ---

namespace {

/// The answer of an acceptor that knows the secret.
wire::Payload challenge_for(const wire::Payload& hello, std::uint32_t level) {
  auto nonce = make_nonce();
  auto challenge = make_link_message(link_message::challenge);
  set_header(challenge, link_header::nonce, nonce);
  set_header(challenge, link_header::name, header(hello, link_header::to));
  set_header(challenge, link_header::level, std::to_string(level));
  set_header(challenge, link_header::proof,
             link_proof(link_role::acceptor, {"cluster-header", secret}, secret,
                        {header(hello, link_header::from), header(hello, link_header::to),
                         header(hello, link_header::nonce), nonce}));
  return challenge;
}

constexpr auto baseline = static_cast<std::uint32_t>(baseline_level);

} // namespace

TEST_CASE("the secret is never sent, not even to a node that knows it") {
  raw_acceptor acceptor([](auto& hello) { return challenge_for(hello, baseline); });
  dialing_node dialer(acceptor.address);
  REQUIRE(acceptor.heard.wait([](auto& x) { return x.size() == 2; }));
  CHECK(!dialer.link->send("before the welcome"));
  dialer.link->close();
  CHECK(dialer.listener->closed());
  CHECK(dialer.listener->events.get().opened == 0);
  auto heard = acceptor.heard.get();
  REQUIRE(heard.size() == 2);
  CHECK(type_of(heard[0]) == link_message::hello);
  CHECK(type_of(heard[1]) == link_message::proof);
  for (auto& x : heard)
    for (auto& word : {secret, std::string("cluster-header")})
      CHECK(x.SerializeAsString().find(word) == std::string::npos);
}

TEST_CASE("an acceptor that can't prove the secret receives only a hello") {
  auto challenge = [](const wire::Payload& hello, const std::string& with, link_role role) {
    auto nonce = make_nonce();
    auto message = make_link_message(link_message::challenge);
    set_header(message, link_header::nonce, nonce);
    set_header(message, link_header::proof,
               link_proof(role, {"cluster-header", with}, with,
                          {header(hello, link_header::from), header(hello, link_header::to),
                           header(hello, link_header::nonce), nonce}));
    return message;
  };
  const std::pair<const char*, raw_acceptor::answerer> rogues[] = {
    {"cluster secret",
     [&](auto& hello) { return challenge(hello, "guessed", link_role::acceptor); }},
    // The acceptor's proof must not be a valid proof of a dialer.
    {"cluster secret", [&](auto& hello) { return challenge(hello, secret, link_role::dialer); }},
    {"cluster secret", [](auto&) { return make_link_message(link_message::challenge); }},
    {"unexpected", [](auto&) { return make_link_message(link_message::welcome); }},
    {"unexpected", [](auto& hello) { return hello; }},
    {"unexpected", [](auto&) { return make_link_message("ConnectResetRequest"); }},
  };
  for (auto& [why, answer] : rogues) {
    raw_acceptor rogue(answer);
    dialing_node dialer(rogue.address);
    check_rejected(dialer, link_end::unproved, why);
    CHECK(rogue.ended.wait([](int x) { return x == 1; }));
    CHECK(rogue.heard.get().size() == 1);
  }
}

TEST_CASE("a dialer that can't prove the secret is refused, and its frames are ignored") {
  accepting_node node;
  {
    raw_dialer rogue(node.address);
    CHECK(!rogue.shake_hands("guessed"));
    check_status(rogue.status(), grpc::StatusCode::UNAUTHENTICATED);
  }
  {
    raw_dialer rogue(node.address);
    rogue.say(rogue.hello());
    auto echo = make_link_message(link_message::proof); // the proof of the acceptor itself
    set_header(echo, link_header::proof, header(rogue.next(), link_header::proof));
    rogue.say(echo);
    check_status(rogue.status(), grpc::StatusCode::UNAUTHENTICATED);
  }
  for (auto type : {link_message::frame, link_message::part, link_message::proof,
                    link_message::welcome, std::string_view("ConnectionSetupRequest")})
    for (bool greeted : {false, true}) {
      if (greeted && type == link_message::proof)
        continue;
      raw_dialer rogue(node.address);
      if (greeted) {
        rogue.say(rogue.hello());
        CHECK(type_of(rogue.next()) == link_message::challenge);
      }
      rogue.say(type, "x");
      check_status(rogue.status(), grpc::StatusCode::INVALID_ARGUMENT);
    }
  dialing_node stranger(node.address, cluster_of("guessed"));
  check_rejected(stranger, link_end::unproved, "another cluster secret");
  CHECK(node.received.get().empty());
}

TEST_CASE("a proof can't be used twice") {
  accepting_node node;
  raw_dialer first(node.address);
  REQUIRE(first.shake_hands());
  raw_dialer service_asks_rows(node.address);
  service_asks_rows.say(first.hello());
  CHECK(type_of(service_asks_rows.next()) == link_message::challenge);
  auto proof = make_link_message(link_message::proof);
  set_header(proof, link_header::proof,
             link_proof(link_role::dialer, {"cluster-header", secret}, secret, first.said));
  service_asks_rows.say(proof);
  check_status(service_asks_rows.status(), grpc::StatusCode::UNAUTHENTICATED);
}

TEST_CASE("a removed member is refused, and its open link is closed") {
  accepting_node node;
  std::atomic<bool> is_member{false};
  node.admits = [&](auto& from) { return from == self && is_member; };
  node.receives = [&](auto&, auto&) { return is_member.load(); };
  dialing_node early(node.address);
  check_rejected(early, link_end::not_a_member, "removed from the member list");
  {
    // Without the secret, a peer can't learn who is a member.
    raw_dialer rogue(node.address);
    CHECK(!rogue.shake_hands("guessed"));
    check_status(rogue.status(), grpc::StatusCode::UNAUTHENTICATED);
  }
  is_member = true;
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  CHECK(dialer.link->send("1"));
  REQUIRE(node.has_received(1));
  is_member = false;
  CHECK(dialer.link->send("2"));
  CHECK(dialer.listener->closed());
  CHECK(dialer.listener->events.get().why == "it was removed from the member list");
}

TEST_CASE("an unsupported version, an invalid address and an invalid nonce are refused") {
  accepting_node node;
  const std::pair<const char*, std::string> changes[] = {
    {link_header::version, "2"},
    {link_header::version, ""},
    {link_header::to, ""},
    {link_header::from, ""},
    {link_header::from, std::string(300, 'x')},
    {link_header::from, node.address},
    {link_header::nonce, "1234"},
    {link_header::nonce, std::string(64, 'x')},
  };
  for (auto& [key, value] : changes) {
    raw_dialer rogue(node.address);
    auto hello = rogue.hello();
    set_header(hello, key, value);
    rogue.say(hello);
    check_status(rogue.status(), grpc::StatusCode::INVALID_ARGUMENT);
  }
}

TEST_CASE("a node can be reached by any of its names, and reports its own") {
  accepting_node node;
  dialing_node dialer("[::ffff:127.0.0.1]" + node.address.substr(node.address.find(':')));
  REQUIRE(dialer.listener->opened());
  auto events = dialer.listener->events.get();
  CHECK(events.peer.address == node.address);
  CHECK(events.peer.level == node_level);
  CHECK(events.peer.release == own_build().text());
}

TEST_CASE("an acceptor from before the previous release gets no proof") {
  raw_acceptor old([](auto& hello) { return challenge_for(hello, baseline - 1); });
  dialing_node dialer(old.address);
  check_rejected(dialer, link_end::too_old, below_baseline);
  CHECK(old.heard.get().size() == 1);
}

TEST_CASE("a dialer from before the previous release is told the remedy, if it knows the secret") {
  accepting_node node;
  for (const std::string with : {"open sesame", "guessed"}) {
    raw_dialer old(node.address);
    old.level = baseline - 1;
    CHECK(!old.shake_hands(with));
    CHECK((old.status().error_message() == below_baseline) == (with == secret));
  }
  CHECK(node.accepted.get().empty());
  raw_dialer newer(node.address);
  ++newer.level;
  CHECK(newer.shake_hands());
}

TEST_CASE("an acceptor can send frames back to the dialer") {
  accepting_node node;
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  REQUIRE(node.accepted.wait([](auto& x) { return x.size() == 1; }));
  auto [peer, back] = node.accepted.get().front();
  CHECK(peer.address == self);
  REQUIRE(back);
  CHECK(back->is_open());
  std::string large(3 * part_bytes_max, 'x');
  CHECK(back->send("1"));
  CHECK(back->send(large));
  CHECK(dialer.listener->events.wait([](auto& x) { return x.frames.size() == 2; }));
  CHECK(dialer.listener->events.get().frames == std::vector<std::string>{"1", large});
  dialer.link->close();
  CHECK(dialer.listener->closed());
  while (back->is_open())
    std::this_thread::yield();
  CHECK(!back->send("2"));
}

TEST_CASE("the secret can be changed node by node while links are open") {
  auto changed = cluster_of("the next secret");
  changed.previous_identity_value = secret;
  accepting_node before;
  accepting_node after(changed);
  for (auto& node : {&before, &after})
    for (auto& opts : {cluster_of(), changed}) {
      dialing_node dialer(node->address, opts);
      CHECK(dialer.listener->opened());
    }
}

TEST_CASE("refused links are logged once, without any secret") {
  captured_log log;
  {
    accepting_node node;
    for (int i = 0; i < 20; ++i) {
      raw_dialer rogue(node.address);
      CHECK(!rogue.shake_hands("guessed"));
      check_status(rogue.status(), grpc::StatusCode::UNAUTHENTICATED);
    }
    dialing_node dialer(node.address);
    CHECK(dialer.listener->opened());
  }
  CHECK(log.count("link-refused from 127.0.0.1 as \"127.0.0.1:1\": it has another cluster secret")
        == 1);
  CHECK(log.count("link-accepted from 127.0.0.1:1") == 1);
  CHECK(log.count(secret) == 0);
  CHECK(log.count("guessed") == 0);
}

TEST_CASE("a unary request to the cluster port gets an error") {
  accepting_node node;
  raw_dialer client(node.address);
  for (auto type : {"ServerCheckRequest", "InstanceRequest", "HealthCheckRequest", ""}) {
    grpc::ClientContext context;
    wire::Payload in, out;
    fill_payload(in, type, "{}");
    CHECK(client.requests->request(&context, in, &out).ok());
    CHECK(type_of(out) == "ErrorResponse");
    CHECK(body_of(out).find("\"errorCode\":302") != std::string::npos);
  }
}

// --- ends ---

TEST_CASE("if nobody listens at the address, the link is refused immediately") {
  dialing_node dialer(main_address(free_port()));
  CHECK(dialer.listener->closed());
  auto events = dialer.listener->events.get();
  CHECK_MESSAGE((events.end == link_end::refused), events.why);
  CHECK(events.opened == 0);
  CHECK(events.closed == 1);
}

TEST_CASE("an invalid address ends the link") {
  for (auto address : {"", "x", "127.0.0.1", "127.0.0.1:64535", "127.0.0.1:99999", "127.0.0.1:0",
                       "127.0.0.1:-2000", ":", "[::1:80"}) {
    CAPTURE(std::string(address));
    dialing_node dialer(address);
    bool is_name = address[0] == '[';
    check_rejected(dialer, is_name ? link_end::unresolved : link_end::closed,
                   is_name ? "[::1:1081" : "not a valid host:port");
  }
}

TEST_CASE("if an acceptor stops, the link closes, and the next attempt is refused") {
  auto node = std::make_unique<accepting_node>();
  dialing_node dialer(node->address);
  REQUIRE(dialer.listener->opened());
  CHECK(dialer.link->send("1"));
  REQUIRE(node->has_received(1));
  auto address = node->address;
  node.reset();
  CHECK(dialer.listener->closed());
  CHECK((dialer.listener->events.get().end == link_end::closed));
  CHECK(!dialer.link->send("2"));
  auto again = std::make_shared<recording_listener>();
  auto link = dialer.network->dial(address, again);
  CHECK(again->closed());
  CHECK((again->events.get().end == link_end::refused));
}

TEST_CASE("a newer link of a node replaces the older one") {
  accepting_node node;
  dialing_node older(node.address);
  REQUIRE(older.listener->opened());
  dialing_node newer(node.address);
  REQUIRE(newer.listener->opened());
  CHECK(older.listener->closed());
  CHECK(older.listener->events.get().why == "replaced by a newer link of the same node");
  CHECK(newer.link->send("x"));
  CHECK(node.has_received(1));
  CHECK(newer.listener->events.get().closed == 0);
}

TEST_CASE("the link fails if the acceptor is silent, whether or not it speaks HTTP/2") {
  link_limits limits;
  limits.handshake_timeout = 300ms;
  limits.connect_timeout = 2'000ms;
  silent_listener deaf;
  raw_acceptor mute([](auto&) { return wire::Payload(); });
  for (auto& address : {main_address(deaf.port), mute.address}) {
    dialing_node dialer(address, cluster_of(), limits);
    check_rejected(dialer, link_end::closed, "handshake not finished within 300 ms");
  }
  limits.handshake_timeout = 10'000ms;
  limits.connect_timeout = 300ms;
  dialing_node dialer(main_address(deaf.port), cluster_of(), limits);
  check_rejected(dialer, link_end::closed, "");
}

TEST_CASE("a dialer that is silent or stops during the handshake is disconnected") {
  link_limits limits;
  limits.handshake_timeout = 500ms;
  accepting_node node(cluster_of(), limits);
  raw_dialer silent(node.address);
  check_status(silent.status(), grpc::StatusCode::DEADLINE_EXCEEDED);
  raw_dialer half(node.address);
  half.say(half.hello());
  check_status(half.status(), grpc::StatusCode::DEADLINE_EXCEEDED);
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  CHECK(!dialer.listener->events.wait([](auto& x) { return x.closed > 0; }, 700ms));
}

// --- bounds ---

TEST_CASE("links without a proof are limited, in total and per address") {
  for (bool in_all : {true, false}) {
    link_limits limits;
    (in_all ? limits.unproved_max : limits.unproved_per_ip_max) = 5;
    limits.handshake_timeout = 60'000ms;
    accepting_node node(cluster_of(), limits);
    auto stranger = [&] { return std::make_unique<raw_dialer>(node.address); };
    std::vector<std::unique_ptr<raw_dialer>> flood;
    for (int i = 0; i < 5; ++i) {
      flood.push_back(stranger());
      flood.back()->say(flood.back()->hello());
      CHECK(type_of(flood.back()->next()) == link_message::challenge);
    }
    for (int i = 0; i < 30; ++i)
      check_status(stranger()->status(), grpc::StatusCode::RESOURCE_EXHAUSTED);
    dialing_node shut_out(node.address);
    check_rejected(shut_out, link_end::closed, "too many links");
    flood.pop_back(); // the end of the link arrives later
    bool opened = false;
    for (int attempts = 0; attempts < 1'000 && !opened; ++attempts)
      opened = dialing_node(node.address).listener->opened();
    CHECK(opened);
  }
}

TEST_CASE("links with a proof don't count towards the limits for unproven ones") {
  link_limits limits;
  limits.unproved_per_ip_max = 1;
  accepting_node node(cluster_of(), limits);
  std::vector<std::unique_ptr<raw_dialer>> peers;
  for (int i = 0; i < 20; ++i) {
    peers.push_back(std::make_unique<raw_dialer>(node.address));
    peers.back()->said.dialer = "10.0.0.1:" + std::to_string(i);
    CHECK(peers.back()->shake_hands());
  }
}

namespace {

/// An HTTP/2 frame.
std::string http2_frame(char kind, char flags, char stream, const std::string& payload) {
  auto size = payload.size();
  std::string head{static_cast<char>(size >> 16),
                   static_cast<char>(size >> 8),
                   static_cast<char>(size),
                   kind,
                   flags,
                   0,
                   0,
                   0,
                   stream};
  return head + payload;
}

/// The frames of a dialer that accepts no data: its windows are 0.
std::string hello_without_window(const wire::Payload& hello) {
  auto text = [](const std::string& x) { return static_cast<char>(x.size()) + x; };
  auto header = [&](const std::string& name, const std::string& value) {
    return '\0' + text(name) + text(value);
  };
  auto message = hello.SerializeAsString();
  std::string size{0, 0, 0, static_cast<char>(message.size() >> 8),
                   static_cast<char>(message.size())};
  return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(4, 0, 0, std::string("\0\4\0\0\0\0", 6))
         + http2_frame(1, 4, 1,
                       "\x83\x86\x04" + text("/BiRequestStream/requestBiStream") + "\x01"
                         + text("localhost") + header("content-type", "application/grpc")
                         + header("te", "trailers"))
         + http2_frame(0, 0, 1, size + message);
}

} // namespace

TEST_CASE("a dialer that doesn't read its refusal doesn't block a place") {
  captured_log log;
  link_limits limits;
  limits.handshake_timeout = 300ms;
  limits.unproved_max = 1;
  accepting_node node(cluster_of(), limits);
  tcp_client rogue(node.server->port());
  raw_dialer anybody(node.address);
  rogue.send(hello_without_window(anybody.hello()));
  CHECK(log.wait_for("no proof of identity in time"));
  bool opened = false;
  auto patience = std::chrono::steady_clock::now() + 20s;
  while (!opened && std::chrono::steady_clock::now() < patience)
    opened = dialing_node(node.address).listener->opened();
  CHECK(opened);
}

namespace {

/// Sends until all buffers of gRPC and the sockets are full.
std::size_t fill(peer_link& link, const std::string& frame) {
  std::size_t sent = 0;
  auto full_since = std::chrono::steady_clock::now();
  while (std::chrono::steady_clock::now() - full_since < 300ms && sent < 100'000)
    if (link.send(frame)) {
      ++sent;
      full_since = std::chrono::steady_clock::now();
    } else {
      std::this_thread::yield();
    }
  return sent;
}

} // namespace

TEST_CASE("a slow reader delays only its own link, and the unread data is limited") {
  struct bound {
    std::size_t frame, frames_max, bytes_max;
  };
  for (auto [given_size, frames_max, bytes_max] :
       {bound{256 * 1024, 1'000, 4 * 1024 * 1024}, bound{1024, 64, 32 * 1024 * 1024}}) {
    auto& size = given_size;
    CAPTURE(size);
    watched<bool> go;
    accepting_node node;
    node.receives = [&](auto&, auto&) { return go.wait([](bool x) { return x; }); };
    link_limits limits;
    limits.waiting_frames_max = frames_max;
    limits.waiting_bytes_max = bytes_max;
    dialing_node dialer(node.address, cluster_of(), limits);
    REQUIRE(dialer.listener->opened());
    auto sent = fill(*dialer.link, std::string(size, 'x'));
    CHECK(sent >= std::min(frames_max, bytes_max / size));
    CHECK(sent * size < 40 * 1024 * 1024);                  // windows and sockets buffer some of it
    dialing_node other(node.address, cluster_of(), limits); // other links are not delayed
    go.change([](bool& x) { x = true; });
    CHECK(other.listener->opened());
  }
}

TEST_CASE("a link continues where it stopped when its reader continues") {
  watched<bool> go;
  accepting_node node;
  node.receives = [&](auto&, auto&) { return go.wait([](bool x) { return x; }); };
  dialing_node dialer(node.address);
  REQUIRE(dialer.listener->opened());
  auto sent = fill(*dialer.link, std::string(1024 * 1024, 'x'));
  go.change([](bool& x) { x = true; });
  REQUIRE(node.has_received(sent));
  CHECK(dialer.link->send("and on it goes"));
  REQUIRE(node.has_received(sent + 1));
  CHECK(node.received.get().back().second == "and on it goes");
}

TEST_CASE("both ends notice a peer that is silent without closing the connection") {
  captured_log log;
  link_limits limits;
  limits.keepalive_time = 300ms;
  limits.keepalive_timeout = 300ms;
  stalling_proxy cable;
  accepting_node node(cluster_of(), limits, main_address(cable.port()));
  cable.forward_to(node.server->port());
  dialing_node dialer(node.address, cluster_of(), limits);
  REQUIRE(dialer.listener->opened());
  CHECK(!dialer.listener->events.wait([](auto& x) { return x.closed > 0; }, 1'000ms));
  CHECK(log.count("link-closed") == 0);
  cable.stall();
  CHECK(dialer.listener->closed());
  CHECK((dialer.listener->events.get().end == link_end::closed));
  CHECK(log.wait_for("link-closed from 127.0.0.1:1"));
}

// --- TLS ---

TEST_CASE("with TLS, nodes accept only peers with a certificate of the trusted authority") {
  certificate_files ours("ours"), others("others");
  for (bool client_auth : {false, true}) {
    CAPTURE(client_auth);
    accepting_node node(ours.cluster(client_auth));
    dialing_node dialer(node.address, ours.cluster(client_auth));
    CHECK_MESSAGE(dialer.listener->opened(), dialer.listener->events.get().why);
    CHECK(dialer.link->send("x"));
    CHECK(node.has_received(1));
    dialing_node distrustful(node.address, others.cluster(client_auth));
    check_rejected(distrustful, link_end::tls_failed, "TLS: self-signed certificate");
    dialing_node plain(node.address);
    check_rejected(plain, link_end::tls_failed, "or requires TLS");
    accepting_node plain_node;
    dialing_node expecting(plain_node.address, ours.cluster(client_auth));
    check_rejected(expecting, link_end::tls_failed, "TLS: wrong version number");
    auto nameless = ours.cluster(false);
    nameless.tls_certificate_file = nameless.tls_key_file = "";
    dialing_node without(node.address, nameless);
    if (client_auth)
      check_rejected(without, link_end::tls_failed, "TLS: ");
    else
      CHECK(without.listener->opened());
  }
  auto missing = ours.cluster(false);
  missing.tls_trust_file = "no/such/file.pem";
  running_threads io;
  CHECK_THROWS_AS(grpc_peer_network(io, missing, self), std::runtime_error);
  missing.tls_key_file = "";
  CHECK_THROWS_AS(accepting_node{missing}, std::runtime_error);
}

TEST_CASE("a certificate that is valid only for servers proves the address that it contains") {
  certificate_files own("own"), server("server", "serverAuth"), mail("mail", "emailProtection");
  // Trusts the other certificate instead of its own.
  auto between = [](const certificate_files& user, const certificate_files& trusted) {
    auto opts = user.cluster(true);
    opts.tls_trust_file = trusted.cluster(true).tls_certificate_file;
    return opts;
  };
  accepting_node node(between(own, server));
  dialing_node dialer(node.address, between(server, own));
  CHECK_MESSAGE(dialer.listener->opened(), dialer.listener->events.get().why);
  running_threads io;
  grpc_peer_network impostor(io, between(server, own), "127.0.0.2:1");
  auto listener = std::make_shared<recording_listener>();
  auto link = impostor.dial(node.address, listener);
  REQUIRE(listener->closed());
  CHECK(listener->events.get().opened == 0);
  CHECK(listener->events.get().why.find("does not contain its address") != std::string::npos);
  CHECK((listener->events.get().end == link_end::tls_failed));
  accepting_node strict(between(own, mail));
  dialing_node other(strict.address, between(mail, own));
  check_rejected(other, link_end::tls_failed, "TLS: ");
}

TEST_CASE("nodes accept any certificate only if they are told to") {
  certificate_files ours("ours"), others("others");
  auto trusting = [](cluster_options opts) {
    opts.tls_trust_all = true;
    opts.tls_trust_file = "";
    return opts;
  };
  accepting_node node(trusting(ours.cluster(true)));
  dialing_node dialer(node.address, trusting(others.cluster(true)));
  CHECK_MESSAGE(dialer.listener->opened(), dialer.listener->events.get().why);
  auto without = trusting(others.cluster(true));
  without.tls_certificate_file = without.tls_key_file = "";
  dialing_node nameless(node.address, without);
  check_rejected(nameless, link_end::tls_failed, "TLS: ");
}

TEST_CASE("after the TLS files have changed, new links use them, and open links continue") {
  certificate_files before("before"), after("after"), own("own");
  auto opts = own.cluster(true);
  auto replace_by = [&](const cluster_options& other) {
    constexpr auto over = std::filesystem::copy_options::overwrite_existing;
    std::filesystem::copy_file(other.tls_key_file, opts.tls_key_file, over);
    std::filesystem::copy_file(other.tls_certificate_file, opts.tls_certificate_file, over);
  };
  replace_by(before.cluster(true));
  captured_log log; // outlives the nodes, which log until they end
  accepting_node old_node(before.cluster(true)), new_node(after.cluster(true));
  dialing_node dialer(old_node.address, opts);
  REQUIRE(dialer.listener->opened());
  replace_by(after.cluster(true));
  REQUIRE(log.wait_for("tls-reloaded"));
  auto listener = std::make_shared<recording_listener>();
  auto link = dialer.network->dial(new_node.address, listener);
  CHECK_MESSAGE(listener->opened(), listener->events.get().why);
  CHECK(dialer.link->send("what was open goes on"));
  CHECK(old_node.has_received(1));
}

// --- closing ---

TEST_CASE("any thread can close a link at any time") {
  accepting_node node;
  running_threads io;
  grpc_peer_network network(io, cluster_of(), self);
  for (int round = 0; round < 60; ++round) {
    auto listener = std::make_shared<recording_listener>();
    auto link = network.dial(node.address, listener);
    if (round % 3 == 0)
      listener->opened();
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i)
      threads.emplace_back([&, i] {
        for (int k = 0; k < 20 * i; ++k)
          link->send(std::string(10'000, 'x'));
        link->close();
      });
    for (auto& x : threads)
      x.join();
    CHECK(listener->closed());
    link.reset();
    CHECK(listener->events.get().closed == 1);
  }
}

TEST_CASE("a link without an owner is closed, and its listener is released") {
  accepting_node node;
  running_threads io;
  grpc_peer_network network(io, cluster_of(), self);
  auto listener = std::make_shared<recording_listener>();
  auto link = network.dial(node.address, listener);
  CHECK(listener->opened());
  link.reset();
  CHECK(listener->closed());
}

TEST_CASE("a stopping network closes all its links, whose handles can outlive it") {
  accepting_node node;
  silent_listener deaf;
  std::vector<std::shared_ptr<peer_link>> links;
  std::vector<std::shared_ptr<recording_listener>> listeners;
  {
    running_threads io;
    grpc_peer_network network(io, cluster_of(), self);
    for (auto& address : {node.address, node.address, main_address(deaf.port),
                          main_address(free_port()), std::string("x")}) {
      listeners.push_back(std::make_shared<recording_listener>());
      links.push_back(network.dial(address, listeners.back()));
    }
    listeners[1]->opened();
  }
  for (auto& x : listeners) {
    CHECK(x->events.get().closed == 1);
    CHECK(x.use_count() == 1);
  }
  for (auto& x : links) {
    CHECK(!x->send("x"));
    x->close();
  }
}

TEST_SUITE_END();
