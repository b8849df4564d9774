#include "dns/zone.hpp"

#include <algorithm>
#include <set>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "config/host_name.hpp"
#include "logging/logs.hpp"
#include "protocol/discovery/address_labels.hpp"
#include "protocol/discovery/dns_message.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Short, so that resolvers soon find a new service.
constexpr std::uint32_t missing_ttl = 2;
/// A name that contains an address never changes.
constexpr std::uint32_t address_ttl = 3'600;
/// The domain of these names, below the suffix.
constexpr std::string_view address_domain = "ip";
/// HAProxy divides weights by this.
constexpr std::uint32_t srv_weight_per_share = 256;

/// Removes the first label from `name`, and returns it.
std::string_view take_label(std::string_view& name) {
  auto label = name.substr(0, name.find('.'));
  name.remove_prefix(std::min(name.size(), label.size() + 1));
  return label;
}

bool is_protocol_label(std::string_view label) { return label == "_tcp" || label == "_udp"; }

/// The response to one query.
class zone_answer {
public:
  zone_answer(node_context& node, const dns_query& query, const dns_client& client,
              std::string& out)
    : node_(node),
      options_(node.options.dns),
      query_(query),
      client_(client),
      now_(node.clock.steady()),
      response_(query, client.uses_tcp ? dns_tcp_bytes_max : query.udp_bytes_max, out) {}

  void write() {
    auto code = query_.fault == dns_code::noerror ? answer() : query_.fault;
    if (code == dns_code::nxdomain || (code == dns_code::noerror && response_.answers() == 0))
      if (!is_cut_)
        response_.add_soa(options_.suffix, missing_ttl, false);
    // nginx rejects the flag over TCP, and no client could do anything about it.
    response_.finish(code, is_cut_ && !client_.uses_tcp);
    ++node_.discovery.dns.responses.at(static_cast<std::size_t>(code));
  }

private:
  dns_code answer() {
    auto name = without_suffix(query_.name, options_.suffix);
    bool is_zone = query_.name == options_.suffix;
    if (!query_.is_internet_class || query_.type == dns_type::axfr || query_.type == dns_type::ixfr
        || (!is_zone && name.size() == query_.name.size())
        || !node_.discovery.refusal_of(client_.address, "DNS", now_).empty())
      return dns_code::refused;
    if (is_zone)
      return about_zone();
    if (name.contains(dns_unusual_byte))
      return dns_code::nxdomain;
    auto domain = name;
    if (auto label = take_label(domain); domain == address_domain)
      if (auto address = address_in_label(label))
        return about_address(*address);
    if (why_not_serving(node_) != obstacle::none)
      return dns_code::servfail;
    return name.starts_with('_') ? about_srv_name(name) : about_name(name);
  }

  dns_code about_zone() {
    if (query_.type == dns_type::soa || query_.type == dns_type::any)
      response_.add_soa(options_.suffix, missing_ttl, true);
    if (query_.type != dns_type::ns)
      return dns_code::noerror;
    add_list(name_servers(), [this](const ip_address& x) {
      return response_.add_ns(name_of(x, 0), options_.ttl_seconds);
    });
    if (response_.answers() == 0 && is_host_name(own_ip()))
      response_.add_ns(own_ip(), options_.ttl_seconds);
    return dns_code::noerror;
  }

  /// Not the host names of the members: a resolver replaces its delegation with this answer, and
  /// may be unable to resolve them.
  std::vector<ip_address> name_servers() const {
    std::set<ip_address> all;
    auto add = [&](std::string_view host) {
      auto address = parse_ip_address(without_brackets(host));
      if (address)
        all.insert(*address);
      return address.has_value();
    };
    if (!node_.cluster)
      add(own_ip());
    if (auto view = node_.cluster ? node_.cluster->now() : nullptr)
      for (auto& x : view->members())
        if (auto place = split_host_port(x.address); place && !add(place->host)) {
          auto peer = node_.cluster->peers.find(x.address);
          add(peer ? peer->ip.get() : own_ip());
        }
    return {all.begin(), all.end()};
  }

  /// May be a host name.
  const std::string& own_ip() const {
    bool listens_on_all = options_.address == "0.0.0.0" || options_.address == "::";
    return listens_on_all ? node_.own_ip : options_.address;
  }

  dns_code about_address(const ip_address& address) {
    if (query_.type == (is_ipv4(address) ? dns_type::a : dns_type::aaaa))
      response_.add_address(address, address_ttl);
    return dns_code::noerror;
  }

  dns_code about_name(std::string_view name) {
    auto match = node_.discovery.names.find(name);
    if (match.is_disputed()) {
      // Resolvers ask for the domains of a full name first, and may stop at a failure (RFC 9156).
      bool is_on_the_way = query_.type != dns_type::srv && node_.discovery.names.is_domain(name);
      return is_on_the_way ? dns_code::noerror : dns_code::servfail;
    }
    if (auto view = view_of(match.service))
      return about_service(*view, true);
    // NXDOMAIN would deny all names below this one (RFC 8020).
    bool has_below = name == address_domain || node_.discovery.names.has_below(name);
    return has_below ? dns_code::noerror : unless_in_doubt(dns_code::nxdomain);
  }

  /// `_any._tcp.NAME`, `_SERVICE._tcp.REST`, or the domain of such names.
  dns_code about_srv_name(std::string_view name) {
    auto first = take_label(name);
    if (is_protocol_label(first))
      return name.empty() || is_claimed(name) || node_.discovery.names.has_below(name)
               ? dns_code::noerror
               : unless_in_doubt(dns_code::nxdomain);
    // gRPC would take the instances for load balancers.
    if (!is_protocol_label(take_label(name)) || first == "_grpclb")
      return dns_code::nxdomain;
    auto match = node_.discovery.names.find_for_srv(first.substr(1), name);
    if (match.is_disputed())
      return dns_code::servfail;
    auto view = view_of(match.service);
    return view ? about_service(*view, false) : unless_in_doubt(dns_code::nxdomain);
  }

  dns_code about_service(const service_view& service, bool has_addresses) {
    auto& targets = *service.targets();
    auto ttl = options_.ttl_seconds;
    if (targets.all.empty())
      return unless_in_doubt(dns_code::noerror, &service);
    if (query_.type == dns_type::any)
      response_.add_hinfo(ttl);
    else if (query_.type == dns_type::srv)
      add_list(targets.all, [&](const service_target& x) {
        auto weight = static_cast<std::uint16_t>(srv_weight_per_share * x.share);
        return x.port == 0
               || response_.add_srv(weight, x.port,
                                    x.address ? name_of(*x.address, x.port) : x.host, ttl);
      });
    else if (has_addresses && (query_.type == dns_type::a || query_.type == dns_type::aaaa))
      add_list(query_.type == dns_type::a ? targets.ipv4 : targets.ipv6,
               [&](const ip_address& x) { return response_.add_address(x, ttl); });
    if (is_cut_)
      report_cut(service);
    return dns_code::noerror;
  }

  /// Adds the whole list, from a random record on. If that doesn't fit, each client always gets the
  /// same part of it: load balancers take each answer for the whole list.
  /// @param add returns false if there is no room
  template <class Item, class Add>
  void add_list(const std::vector<Item>& all, Add add) {
    auto add_part = [&](std::size_t first, std::size_t count, std::size_t rotation) {
      response_.remove_answers();
      std::size_t added = 0;
      while (added < count && add(all[(first + (rotation + added) % count) % all.size()]))
        ++added;
      return added;
    };
    if (add_part(0, all.size(), client_.random) == all.size())
      return;
    is_cut_ = true;
    // Not a keyed hash, because the client has to get the same part from every node.
    auto first =
      static_cast<std::uint32_t>(java_hash(ip_text(client_.address))) * 2'654'435'761U >> 8;
    add_part(first, add_part(first, all.size(), 0), client_.random);
  }

  void report_cut(const service_view& service) {
    auto& discovery = node_.discovery;
    ++(client_.uses_tcp ? discovery.dns.cut_tcp : discovery.dns.cut_udp);
    auto name = service.key->full_name();
    std::string_view transport = client_.uses_tcp ? "TCP" : "UDP";
    if (discovery.logged.admit(name, transport, now_))
      logs::clients.log(client_.uses_tcp ? spdlog::level::warn : spdlog::level::info,
                        "dns-answer-cut {} for {}: only {} records fit over {}", name,
                        ip_text(client_.address), response_.answers(), transport);
  }

  bool is_claimed(std::string_view name) const {
    auto match = node_.discovery.names.find(name);
    return match.service || match.is_disputed();
  }

  service_view_ptr view_of(const service_ref& service) const {
    return service ? node_.naming.directory.find(service->view()) : nullptr;
  }

  std::string name_of(const ip_address& address, std::uint16_t port) const {
    return address_label(address, port)
      .append(".")
      .append(address_domain)
      .append(".")
      .append(options_.suffix);
  }

  /// Clients keep their lists after a failure, and ask another node. Not after an empty answer.
  dns_code unless_in_doubt(dns_code code, const service_view* service = nullptr) const {
    return why_in_doubt(node_, service) == obstacle::none ? code : dns_code::servfail;
  }

  node_context& node_;
  const dns_options& options_;
  const dns_query& query_;
  const dns_client& client_;
  const steady_time now_;
  dns_response response_;
  bool is_cut_ = false;
};

} // namespace

bool answer_dns_query(node_context& node, std::string_view message, const dns_client& client,
                      std::string& response) {
  auto query = parse_dns_query(message);
  if (query)
    zone_answer(node, *query, client, response).write();
  return query.has_value();
}

} // namespace nacre
