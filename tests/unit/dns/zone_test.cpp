#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "dns/zone.hpp"
#include "tests/kit/discovery_node.hpp"
#include "tests/kit/dns_text.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("DNS");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::size_t type_a = 1, type_ns = 2, type_soa = 6, type_txt = 16, type_aaaa = 28,
                      type_srv = 33, type_axfr = 252, type_any = 255;

struct name_server : discovery_node {
  using discovery_node::discovery_node;

  /// Empty if there is no response.
  std::string send(const std::string& query) {
    std::string response;
    ++client.random;
    return answer_dns_query(*context, query, client, response) ? response : "";
  }

  /// The sorted answers, or the code.
  std::string look_up(std::string_view name, std::size_t type = type_a) {
    auto message = send(dns_query_of(name, type));
    read_response x(message);
    CHECK(x.authority.empty() == (!x.answers.empty() || (x.code != 0 && x.code != 3)));
    std::sort(x.answers.begin(), x.answers.end());
    std::string text;
    for (auto& one : x.answers)
      text += (text.empty() ? "" : ", ") + one;
    return x.code == 2 ? "SERVFAIL" : x.code == 3 ? "NXDOMAIN" : x.code == 5 ? "REFUSED" : text;
  }

  dns_client client{*parse_ip_address("10.1.2.3")};
};

} // namespace

TEST_CASE("each kind of name has its answer") {
  name_server node;
  node.add("shop", "10.0.0.1", "port=80&weight=0.5");
  node.add("shop", "10.0.0.1", "port=81&weight=2.5");
  node.add("com.example.My_Shop", "10.0.0.2");
  node.add("shop", "10.0.0.3", "port=80&groupName=sales");
  node.add("shop", "fd00::1", "port=80&namespaceId=prod");
  node.add("db", "DB_1.example.org");
  node.add("cart", "10.0.0.4", "port=0");
  node.add("idle", "10.0.0.5", "port=80&weight=0");
  node.add("idle", "10.0.0.6", "port=80&enabled=false");
  node.add("idle", "10.0.0.7", "port=80&healthy=false");
  const std::string both = "0 1280 81 10-0-0-1-81.ip.nacos., 0 256 80 10-0-0-1-80.ip.nacos.";
  const std::tuple<const char*, std::size_t, std::string> table[] = {
    {"shop.nacos", type_a, "10.0.0.1"},
    {"SHOP.default_group.Public.NACOS", type_a, "10.0.0.1"},
    {"com.example.my-shop.nacos", type_a, "10.0.0.2"},
    {"shop.sales.nacos", type_a, "10.0.0.3"},
    {"shop.default-group.prod.nacos", type_aaaa, "fd00::1"},
    {"shop.default-group.prod.nacos", type_srv,
     "0 256 80 fd000000000000000000000000000001-80.ip.nacos."},
    {"fd000000000000000000000000000001-80.ip.nacos", type_aaaa, "fd00::1"},
    {"10-0-0-1-81.ip.nacos", type_a, "10.0.0.1"},
    {"10-0-0-1.ip.nacos", type_a, "10.0.0.1"},
    {"10-0-0-1.ip.nacos", type_aaaa, ""},
    {"10-0-0-256.ip.nacos", type_a, "NXDOMAIN"},
    {"shop.nacos", type_srv, both},
    {"_shop._tcp.nacos", type_srv, both},
    {"_http._udp.shop.nacos", type_srv, both},
    {"_shop._tcp.sales.nacos", type_srv, "0 256 80 10-0-0-3-80.ip.nacos."},
    {"_tcp.sales.nacos", type_srv, ""},
    {"_grpclb._tcp.shop.nacos", type_srv, "NXDOMAIN"},
    {"_http._tcp.shop.nacos", type_a, ""},
    {"db.nacos", type_srv, "0 256 80 db_1.example.org."},
    {"db.nacos", type_a, ""},
    {"cart.nacos", type_srv, ""},
    {"cart.nacos", type_a, "10.0.0.4"},
    {"idle.nacos", type_a, ""},
    {"shop.nacos", type_txt, ""},
    {"shop.nacos", type_any, "HINFO"},
    {"nacos", type_soa, "SOA nacos."},
    {"nacos", type_ns, "127-0-0-1.ip.nacos."},
    {"nacos", type_axfr, "REFUSED"},
    {"shop.example.org", type_a, "REFUSED"},
    {"shopnacos", type_a, "REFUSED"},
    {"sh p.nacos", type_a, "NXDOMAIN"},
    {"other.nacos", type_a, "NXDOMAIN"},
    {"x.shop.nacos", type_a, "NXDOMAIN"}};
  for (auto& row : table)
    CHECK_MESSAGE(node.look_up(std::get<0>(row), std::get<1>(row)) == std::get<2>(row),
                  std::string(std::get<0>(row)));
  for (std::string above : {"sales", "prod", "default-group.prod", "example.my-shop", "ip", "_tcp",
                            "_tcp.shop", "my-shop.default-group.public"})
    CHECK_MESSAGE(node.look_up(above + ".nacos") == "", above);
}

TEST_CASE("a node that listens on all addresses names its own as the name server") {
  auto opts = with_discovery();
  opts.dns.address = "0.0.0.0";
  name_server node(opts);
  node.context->own_ip = "10.9.9.9";
  CHECK(node.look_up("nacos", type_ns) == "10-9-9-9.ip.nacos.");
  node.context->own_ip = "nacre.example.org";
  CHECK(node.look_up("nacos", type_ns) == "nacre.example.org.");
}

TEST_CASE("a name that two running services share gets no answer") {
  name_server node;
  node.add("shop", "10.0.0.1");
  node.add("shop", "10.0.0.3", "port=80&namespaceId=prod");
  node.add("shop", "10.0.0.4", "port=80&groupName=sales");
  node.add("Shop", "10.0.0.2");
  for (std::string name : {"shop", "shop.default-group.public", "_shop._tcp", "_http._tcp.shop",
                           "_http._tcp.shop.default-group.public"})
    for (auto type : {type_a, type_srv})
      CHECK_MESSAGE(node.look_up(name + ".nacos", type) == "SERVFAIL", name);
  CHECK(node.look_up("shop.default-group.prod.nacos") == "10.0.0.3");
  CHECK(node.look_up("shop.sales.public.nacos") == "10.0.0.4");
  node.deregister("Shop", "10.0.0.2");
  node.settle();
  CHECK(node.look_up("shop.nacos") == "10.0.0.1");
  node.deregister("shop", "10.0.0.1");
  node.advance(3min, 1s);
  CHECK(node.look_up("shop.nacos") == "NXDOMAIN");
}

TEST_CASE("a namesake doesn't take a name by returning first after a restart") {
  name_server node(with_discovery(), name_server::age::warming_up);
  for (auto name : {"shop", "Shop", "cart"})
    node.context->naming.directory.await(node.key(name));
  node.advance(71s); // the instances send no heartbeats
  node.add("Shop", "10.0.0.2");
  node.add("cart", "10.0.0.3");
  CHECK(node.look_up("shop.nacos") == "SERVFAIL");
  CHECK(node.look_up("cart.nacos") == "10.0.0.3");
  node.advance(5s);
  CHECK(node.look_up("shop.nacos") == "10.0.0.2");
}

TEST_CASE("a short name with two running services gets no answer, and the status reports it") {
  name_server node;
  auto reports = [&](const std::string& path, const std::string& text) {
    return node.done(http_method::get, "/nacre/admin/" + path).find(text) != std::string::npos;
  };
  node.add("cart", "10.0.0.3", "port=80&groupName=other");
  node.add("com.example.Pay", "10.0.0.3");
  node.done(http_method::post, "/nacos/v2/ns/service?serviceName=a&groupName=sales");
  std::string name, first = "shop&groupName=sales", second;
  SUBCASE("a service with the name of a group") {
    name = "_shop._tcp.sales.nacos";
    second = "sales";
  }
  SUBCASE("a service with a dot") {
    name = "shop.sales.nacos";
    second = "shop.sales";
  }
  for (int round = 0; round < 2; ++round, std::swap(first, second)) {
    node.add(first, "10.0.0.1");
    if (round == 0)
      node.done(http_method::post, "/nacos/v2/ns/service?ephemeral=true&serviceName=" + second);
    CHECK(node.look_up(name, type_srv) == "0 256 80 10-0-0-1-80.ip.nacos.");
    CHECK_FALSE(reports("status", "host-name-ambiguous"));
    node.add(second, "10.0.0.2");
    CHECK(node.look_up(name, type_srv) == "SERVFAIL");
    auto text = name + " gets no answer, because it could mean shop.sales.public or ";
    CHECK(reports("status", text));
    CHECK(reports("status", "host-name-ambiguous")); // also without a change in between
    CHECK(reports("why?service=sales@@shop", text));
    CHECK(node.look_up("shop.sales.public.nacos") == (round == 0 ? "10.0.0.1" : "10.0.0.2"));
    node.done(http_method::del, "/nacos/v1/ns/instance?port=80&ip=10.0.0.1&serviceName=" + first);
    node.done(http_method::del, "/nacos/v1/ns/instance?port=80&ip=10.0.0.2&serviceName=" + second);
  }
}

TEST_CASE("a short name neither blocks a full name nor answers for it") {
  name_server node;
  auto reports = [&](const std::string& text) {
    return node.done(http_method::get, "/nacre/admin/status").find(text) != std::string::npos;
  };
  SUBCASE("a group with the name of a namespace") {
    node.add("shop", "10.0.0.1", "port=80&groupName=sales&namespaceId=prod");
    node.add("sales", "10.0.0.2", "port=80&groupName=prod");
    CHECK(node.look_up("_shop._tcp.sales.prod.nacos", type_srv)
          == "0 256 80 10-0-0-1-80.ip.nacos.");
    CHECK(reports("_shop._tcp.sales.prod.nacos means shop.sales.prod, not sales.prod.public"));
  }
  SUBCASE("a namespace that ends a short name") {
    node.add("com.example.Pay", "10.0.0.2");
    node.add("shop", "10.0.0.1", "port=80&namespaceId=pay");
    CHECK(node.look_up("com.example.pay.nacos") == "SERVFAIL");
    CHECK(reports("com.example.pay.nacos gets no answer, because it could mean a service of"));
    node.add("com", "10.0.0.3", "port=80&groupName=example&namespaceId=pay");
    CHECK(node.look_up("com.example.pay.nacos") == "10.0.0.3");
    CHECK(reports("com.example.pay.nacos means com.example.pay, not"));
  }
  SUBCASE("a shared name that resolvers pass on their way") {
    node.add("shop", "10.0.0.1", "port=80&namespaceId=prod");
    node.add("prod", "10.0.0.2");
    node.add("Prod", "10.0.0.3");
    CHECK(node.look_up("prod.nacos") == "");
    CHECK(node.look_up("prod.nacos", type_srv) == "SERVFAIL");
  }
}

TEST_CASE("no service takes over or blocks the names that the guide shows") {
  name_server node;
  node.add("shop", "10.0.0.1");
  for (std::string other :
       {"http.shop", "http&groupName=shop", "shop.DEFAULT-GROUP.public", "public",
        "shop.DEFAULT-GROUP&groupName=public", "http.shop.DEFAULT-GROUP.public",
        "shop&namespaceId=shop", "shop&groupName=nacos", "grpc&groupName=shop.DEFAULT-GROUP"})
    node.add(other, "10.0.0.2");
  node.add("http.pay", "10.0.0.2");
  CHECK(node.look_up("_http._tcp.pay.default-group.public.nacos", type_srv) == "NXDOMAIN");
  CHECK(node.look_up("_http._tcp.shop.nacos", type_srv) == "SERVFAIL"); // also fits `http.shop`
  for (std::string name :
       {"shop", "shop.default-group.public", "_http._tcp.shop.default-group.public",
        "_grpc._tcp.shop.default-group.public"})
    CHECK_MESSAGE(node.look_up(name + ".nacos", type_srv) == "0 256 80 10-0-0-1-80.ip.nacos.",
                  name);
}

TEST_CASE("a service without instances hides no other one") {
  name_server node;
  node.add("shop", "10.0.0.1");
  node.done(http_method::post, "/nacos/v1/ns/service?serviceName=SHOP&protectThreshold=0");
  CHECK(node.look_up("shop.nacos") == "10.0.0.1");
  node.add("Shop", "10.0.0.2");
  CHECK(node.done(http_method::get, "/nacre/admin/why?service=Shop")
          .find(R"("takenBy":"DEFAULT_GROUP@@shop")")
        != std::string::npos);
  CHECK(node.done(http_method::get, "/nacre/admin/why?service=shop")
          .find(R"("takenBy":"DEFAULT_GROUP@@Shop")")
        != std::string::npos);
  node.deregister("Shop", "10.0.0.2");
  node.settle();
  CHECK(node.look_up("shop.nacos") == "10.0.0.1");
}

TEST_CASE("the protection threshold applies to DNS") {
  name_server node;
  node.add("shop", "10.0.0.1");
  node.add("shop", "10.0.0.2", "port=80&healthy=false");
  CHECK(node.look_up("shop.nacos") == "10.0.0.1");
  node.done(http_method::put, "/nacos/v1/ns/service?serviceName=shop&protectThreshold=0.6");
  CHECK(node.look_up("shop.nacos") == "10.0.0.1, 10.0.0.2");
}

TEST_CASE("a node that has just started never says that a service is missing or unusable") {
  name_server node(with_discovery(), name_server::age::warming_up);
  node.advance(71s);
  node.add("shop", "10.0.0.1");
  node.add("idle", "10.0.0.1", "port=80&weight=0");
  auto answers = [&] {
    return node.look_up("shop.nacos") + '|' + node.look_up("shop.nacos", type_aaaa) + '|'
           + node.look_up("idle.nacos") + '|' + node.look_up("cart.nacos");
  };
  CHECK(answers() == "10.0.0.1||SERVFAIL|SERVFAIL");
  node.advance(5s);
  CHECK(answers() == "10.0.0.1|||NXDOMAIN");
}

TEST_CASE("a node that is cut off never says that a service is missing, unlike the last one") {
  simulated_cluster cluster(1);
  cluster.node_options.dns.enabled = true;
  cluster.node_options.push.warm_up = 1s; // `start_all` waits for its end
  cluster.start_all();
  auto code_of = [&](std::size_t i) {
    std::string response;
    answer_dns_query(*cluster.nodes[i].context, dns_query_of("shop.nacos", type_a),
                     {*parse_ip_address("10.1.2.3")}, response);
    return read_response(response).code;
  };
  cluster.isolate(0);
  cluster.crash(0);
  cluster.start(0);
  cluster.run(30s);
  REQUIRE(cluster.nodes[0].context->cluster->serves());
  CHECK(code_of(0) == 2);
  CHECK(code_of(1) == 3);
  cluster.net->heal();
  cluster.run(30s);
  CHECK(code_of(0) == 3);
  cluster.leave(1);
  cluster.leave(2);
  cluster.run(15s);
  CHECK(code_of(0) == 3);
}

TEST_CASE("a list starts anywhere, and is whole or always the same part for a client") {
  name_server node;
  for (int i = 0; i < 100; ++i)
    node.add("shop", "10.0.0." + std::to_string(i));
  auto ask = [&](std::size_t edns_bytes) {
    auto message = node.send(dns_query_of("shop.nacos", type_a, edns_bytes));
    CHECK(message.size()
          <= (node.client.uses_tcp ? 65'535 : std::max<std::size_t>(edns_bytes, 512)));
    read_response x(message);
    CHECK(x.is_truncated == (x.answers.size() < 100));
    return x.answers;
  };
  CHECK(ask(4'096).size() == 100);
  CHECK(ask(4'096).front() != ask(4'096).front());
  auto ask_for_part = [&] {
    auto answers = ask(0);
    return std::set(answers.begin(), answers.end());
  };
  auto part = ask_for_part();
  CHECK(part.size() == 30);
  std::set<std::string> firsts;
  for (int i = 0; i < 30; ++i)
    firsts.insert(ask(0).front());
  CHECK(firsts == part);
  CHECK(ask_for_part() == part);
  CHECK(ask(1'232).size() == 74);
  node.client.address = *parse_ip_address("10.1.2.4");
  CHECK(ask_for_part() != part);
  node.client.uses_tcp = true;
  CHECK(ask(0).size() == 100);
}

TEST_CASE("a malformed query gets an error that is not longer than itself") {
  name_server node;
  const auto good = dns_query_of("shop.nacos", type_a, 1'232);
  auto code_with = [&](std::size_t at, char byte) {
    auto query = good;
    query[at] = byte;
    auto response = node.send(query);
    CHECK(response.size() <= query.size());
    return response.empty() ? 99 : read_response(response).code;
  };
  CHECK(code_with(2, '\x81') == 99);          // a response
  CHECK(code_with(2, '\x28') == 4);           // an update
  CHECK(code_with(5, 2) == 1);                // two questions
  CHECK(code_with(7, 1) == 1);                // an answer
  CHECK(code_with(11, 0) == 1);               // bytes after the end
  CHECK(code_with(12, '\xC0') == 1);          // a pointer
  CHECK(code_with(good.size() - 12, 3) == 5); // another class
  CHECK(code_with(good.size() - 5, 1) == 16); // a later version of EDNS
  for (std::size_t size = 0; size < good.size(); ++size)
    CHECK(node.send(good.substr(0, size)).size() == (size < 12 ? 0 : 12));
  std::string label(63, 'a');
  CHECK(node.send(dns_query_of(label + '.' + label + '.' + label + '.' + label, type_a)).size()
        == 12);
  node.client.address = *parse_ip_address("203.0.113.1");
  CHECK(code_with(0, 0) == 5);
}

TEST_CASE("randomly changed queries get well-formed responses that fit") {
  name_server node;
  for (int i = 0; i < 60; ++i)
    node.add("shop", "10.0.0." + std::to_string(i));
  std::set<std::size_t> codes;
  for (int i = 0; i < 20'000; ++i) {
    auto query = dns_query_of(i % 2 ? "_shop._tcp.nacos" : "shop.nacos", i % 2 ? type_srv : type_a,
                              i % 3 ? 0 : 600);
    for (auto changes = node.rng() % 3; changes > 0; --changes)
      query[node.rng() % query.size()] = static_cast<char>(node.rng());
    if (auto response = node.send(query); !response.empty()) {
      REQUIRE(response.size() <= (i % 3 ? 512 : 8'192));
      codes.insert(read_response(response).code);
    }
  }
  CHECK(codes == std::set<std::size_t>{0, 1, 3, 4, 5, 16});
}

TEST_SUITE_END();
