#include "tests/kit/simulated_sites.hpp"

#include <numeric>

#include "http/server/relay.hpp"
#include "tests/kit/request_of.hpp"

namespace nacre {

namespace {

struct calling_sink final : reply_sink {
  void post(reply&& x) override { done({x.status, test::body_of(x)}); }
  std::function<void(test::simulated_sites::response)> done;
};

} // namespace

namespace test {

class simulated_sites::link_to_site final : public site_link {
public:
  link_to_site(simulated_sites& world, std::size_t from, std::vector<std::string> servers)
    : world_(world), from_(from), servers_(std::move(servers)) {}

  void get(std::size_t server, std::string target,
           std::function<void(server_response)> done) override {
    for (std::size_t to = 0; to < world_.nodes.size(); ++to)
      if ("http://" + world_.nodes[to].address == servers_.at(server))
        return world_.send(from_, to, target, done);
    world_.schedule(0, [done] { done({"no such host"}); });
  }

private:
  simulated_sites& world_;
  const std::size_t from_;
  const std::vector<std::string> servers_;
};

class simulated_sites::network_of_node final : public site_network {
public:
  network_of_node(simulated_sites& world, std::size_t node) : world_(world), node_(node) {}

  std::shared_ptr<site_link> open(const followed_site& site) override {
    return std::make_shared<link_to_site>(world_, node_, site.servers);
  }

private:
  simulated_sites& world_;
  const std::size_t node_;
};

simulated_sites::simulated_sites(std::uint64_t seed, const std::vector<std::size_t>& sizes)
  : simulated_cluster(seed, std::accumulate(sizes.begin(), sizes.end(), std::size_t{0})),
    members(sizes.size()),
    routers_(nodes.size()) {
  for (std::size_t site = 0; site < sizes.size(); ++site)
    for (std::size_t i = 0; i < sizes[site]; ++i) {
      members[site].push_back(site_of.size());
      site_of.push_back(site);
    }
  node_options.push.warm_up = 1s; // `start_sites` waits for its end
  prepare_node = [this](std::size_t i) { prepare(i); };
  after_step = [this] { run_events(); };
}

simulated_sites::~simulated_sites() {
  on_answer = nullptr;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (up(i))
      crash(i);
  events_.clear();
  settle();
}

std::string simulated_sites::ip_at(std::size_t site, std::size_t number, bool is_outside) {
  return "10." + std::to_string(site + 1) + (is_outside ? ".1." : ".0.") + std::to_string(number);
}

void simulated_sites::start_sites() {
  for (std::size_t i = 0; i < nodes.size(); ++i)
    start_node(i);
  REQUIRE(run_until([this] { return all_ready(); }, 10s));
  run(2s);
}

followed_site simulated_sites::settings_of(std::size_t site) const {
  followed_site x{.name = name_of(site),
                  .servers = {},
                  .patterns = {"public>>*>>*"},
                  .networks = ip_at(site, 0) + "/24"};
  for (auto i : members[site])
    x.servers.push_back("http://" + nodes[i].address);
  return x;
}

simulated_sites::response simulated_sites::ask(std::size_t i, http_method method,
                                               const std::string& target) {
  auto got = std::make_shared<std::optional<response>>();
  handle(i, method, target, [got](response x) { *got = std::move(x); });
  REQUIRE(run_until([&] { return got->has_value(); }, 30s));
  return got->value_or(response());
}

std::string simulated_sites::listed(std::size_t i, const std::string& service) const {
  std::set<std::string> ips;
  if (auto view = nodes[i].context->naming.directory.find(key(service)->view()))
    for (auto& x : view->select_for_callers({}).instances)
      ips.insert(x.effective.ip.str());
  std::string text;
  for (auto& ip : ips)
    text += (text.empty() ? "" : " ") + ip;
  return text;
}

void simulated_sites::prepare(std::size_t i) {
  auto context = nodes[i].context;
  context->sites.network = std::make_shared<network_of_node>(*this, i);
  routers_[i] = &all_routers_.emplace_back(api_environment{context, "10.0.0.99"}, nullptr);
  answer_other_nodes(*context, *routers_[i]);
}

void simulated_sites::handle(std::size_t i, http_method method, const std::string& target,
                             std::function<void(response)> done) {
  auto sink = std::make_shared<calling_sink>();
  sink->done = std::move(done);
  auto request =
    as_operator(routers_[i]->context(), request_of(method, nacre::name_of(method), target));
  if (auto answer = routers_[i]->handle(request, sink))
    sink->post(*std::move(answer));
}

bool simulated_sites::is_down(std::size_t site) {
  auto x = line.flaps_ms.find(site);
  return x != line.flaps_ms.end()
         && now_ms() % (x->second.first + x->second.second) < x->second.first;
}

server_response simulated_sites::end_poll(std::size_t from, std::size_t site, std::int64_t asked_ms,
                                          server_response x) const {
  if (on_poll)
    on_poll(from, site, asked_ms, x.status == 200);
  if (x.status != 200 && hides_failures)
    return {"", 200, R"({"services":[],"store":"1","fresh":true,"more":false,"cursor":""})"};
  return x;
}

void simulated_sites::send(std::size_t from, std::size_t to, const std::string& target,
                           const std::function<void(server_response)>& done) {
  constexpr std::int64_t silence_max_ms = 5'000;
  auto site = site_of[to];
  if (line.is_balanced)
    to = members[site][pick(members[site].size())];
  // Empty once the response is on its way, or the time is over.
  auto waiting = std::make_shared<std::function<void(server_response)>>(done);
  if (target.find("&match=") != target.npos)
    *waiting = [=, this, asked_ms = now_ms()](server_response x) {
      done(end_poll(from, site, asked_ms, std::move(x)));
    };
  auto passes = [=, this] {
    return !line.cuts.contains({from, site}) && !is_down(site) && !chance(line.loss_percent);
  };
  auto delay = [this] {
    return static_cast<std::int64_t>(pick(static_cast<std::size_t>(line.delay_max_ms) + 1));
  };
  auto send_back = [=, this](response x) {
    if (x.status == 200 && on_answer && up(to))
      on_answer(to, target, x.text);
    if (!*waiting || !passes())
      return;
    auto transfer = line.bytes_per_s == 0 ? 0 : 1'000 * x.text.size() / line.bytes_per_s;
    schedule(delay() + static_cast<std::int64_t>(transfer),
             [=, this, arrive = std::exchange(*waiting, nullptr)] {
               if (x.status == 200 && on_arrival)
                 on_arrival(from, site);
               arrive({x.status == 0 ? "connection refused" : "", x.status, x.text, x.text.size()});
             });
  };
  schedule(silence_max_ms, [waiting] {
    if (*waiting)
      std::exchange(*waiting, nullptr)({"no answer in 5 s"});
  });
  schedule(delay(), [=, this] {
    if (passes())
      up(to) ? handle(to, http_method::get, target, send_back) : send_back({});
  });
}

void simulated_sites::schedule(std::int64_t after_ms, std::function<void()> what) {
  events_.emplace(now_ms() + after_ms, std::move(what));
}

void simulated_sites::run_events() {
  while (!events_.empty() && events_.begin()->first <= now_ms())
    events_.extract(events_.begin()).mapped()();
  settle();
  if (on_rest)
    on_rest();
}

} // namespace test

} // namespace nacre
