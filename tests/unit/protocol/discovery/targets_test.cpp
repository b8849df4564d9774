#include <doctest/doctest.h>

#include "protocol/discovery/service_entry.hpp"
#include "protocol/discovery/targets.hpp"

TEST_SUITE_BEGIN("targets");

using namespace nacre;

namespace {

service_target target_at(const std::string& ip, std::uint16_t port, double weight = 1,
                         metadata_map metadata = {}) {
  instance x;
  x.ip = ip;
  x.port = port;
  x.weight = weight;
  x.metadata = std::move(metadata);
  return target_of(x).value();
}

std::vector<std::uint32_t> shares_of(std::vector<double> weights) {
  std::vector<service_target> all;
  all.reserve(weights.size());
  for (auto x : weights)
    all.push_back(target_at("10.0.0.1", static_cast<std::uint16_t>(all.size() + 1), x));
  std::vector<std::uint32_t> shares;
  auto targets = make_targets(all);
  for (auto& x : targets.all)
    shares.push_back(x.share);
  return shares;
}

std::string entry_with(const std::vector<service_target>& all) {
  auto targets = make_targets(all);
  const istio_rules rules(xds_options{});
  auto ports = choose_istio_ports("shop.G.Dev", rules, targets, targets);
  return istio_service_entries("shop.G.Dev", rules, ports, targets);
}

} // namespace

TEST_CASE("shares are small numbers with the ratio of the weights") {
  using shares = std::vector<std::uint32_t>;
  CHECK(shares_of({7, 7}) == shares{1, 1});
  CHECK(shares_of({0.1, 1, 2}) == shares{1, 10, 20});
  CHECK(shares_of({0.001, 5'000, 10'000}) == shares{1, 128, 255});
}

TEST_CASE("all spellings of an address are one target, with the highest weight") {
  auto targets = make_targets({target_at("[FD00:0::1]", 80, 1), target_at("fd00::1", 80, 3)});
  REQUIRE(targets.all.size() == 1);
  CHECK(targets.all[0].host == "fd00::1");
  CHECK(targets.all[0].weight_hundredths == 300);
}

TEST_CASE("an entry for Istio has only labels and endpoints that Istio accepts") {
  auto entry = entry_with(
    {target_at("10.0.0.1", 80, 1,
               {{"example.org/zone", "east"}, {"methods", "get,put"}, {"not valid", "x"}})});
  for (std::string part : {"dev/shop.G.Dev", "shop.g.dev.nacos", "example.org/zone"})
    CHECK_MESSAGE(entry.find(part) != entry.npos, part);
  for (std::string part : {"methods", "not valid"})
    CHECK_MESSAGE(entry.find(part) == entry.npos, part);
  CHECK(entry_with({target_at("db.example.org", 80), target_at("10.0.0.1", 0)}).empty());
}

TEST_CASE("callable instances of other sites have their ports in Istio") {
  auto own = make_targets({target_at("10.0.0.1", 8080)});
  auto callable = make_targets({target_at("10.9.0.1", 9000)});
  for (bool is_legacy : {false, true}) {
    xds_options opts;
    opts.has_legacy_entries = is_legacy;
    const istio_rules rules(opts);
    auto entries_with = [&](const service_targets& instances) {
      auto ports = choose_istio_ports("shop.G.Dev", rules, instances, callable);
      return istio_service_entries("shop.G.Dev", rules, ports, callable);
    };
    CHECK(entries_with(own).find("10.9.0.1") != std::string::npos);
    CHECK(entries_with({}).empty()); // its protocol is unknown
  }
}

TEST_CASE("an entry for Istio doesn't depend on the order of the instances") {
  auto a = target_at("10.0.0.1", 80), b = target_at("10.0.0.2", 81, 2);
  CHECK(entry_with({a, b}) == entry_with({b, a}));
}

TEST_SUITE_END();
