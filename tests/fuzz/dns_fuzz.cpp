// DNS queries to a node with one large service, over UDP and TCP.
#include "actors/naming/commands.hpp"
#include "dns/zone.hpp"
#include "protocol/discovery/dns_message.hpp"
#include "tests/kit/dns_text.hpp"
#include "virtual_node.hpp"

using namespace nacre;

namespace {

node_context& node_with_service() {
  static auto& host = *new fuzz::virtual_system;
  options opts;
  opts.dns.enabled = true;
  static auto context = std::make_shared<node_context>(opts, 1);
  context->store.disk = std::make_shared<test::memory_disk>();
  spawn_node(host.system, context);
  host.settle();
  context->warm_up.is_over = true; // virtual time stands still here
  auto service = make_service_ref({default_namespace, default_group, "shop"});
  for (int i = 0; i < 200; ++i) {
    instance x;
    x.ip = (i % 3 == 0 ? "10.0.0." : i % 3 == 1 ? "fd00::" : "host-") + std::to_string(i);
    x.port = static_cast<std::uint16_t>(i);
    naming::register_instance(*context, service, x, {}, nullptr);
  }
  host.settle();
  fuzz::require(context->discovery.names.find("shop").service != nullptr, "the service is missing");
  return *context;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static auto& node = node_with_service();
  auto message = fuzz::text_of(data, size);
  auto query = parse_dns_query(message);
  for (bool uses_tcp : {false, true}) {
    std::string response;
    dns_client client{*parse_ip_address("10.1.2.3"), uses_tcp, static_cast<std::uint32_t>(size)};
    if (!answer_dns_query(node, message, client, response) || !query)
      continue;
    test::read_response read(response);
    fuzz::require(response.size() <= (uses_tcp ? dns_tcp_bytes_max : query->udp_bytes_max),
                  "a response is too long");
    fuzz::require(read.code == 0 || read.code == 3 || response.size() <= size,
                  "an error is longer than its query");
  }
  return 0;
}
