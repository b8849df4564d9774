// TLS on the SDK port: which clients are accepted.
#include "tests/kit/captured_log.hpp"
#include "tests/kit/sdk_client.hpp"
#include "tests/kit/tls_identity.hpp"

TEST_SUITE_BEGIN("tls of gRPC");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Options of a node that uses the certificate of `node`.
options options_for(const tls_identity& node, const scratch_files& files) {
  options opts;
  opts.connections.tls_enabled = true;
  opts.connections.tls_key_file = files.write("key.pem", node.key());
  opts.connections.tls_certificate_file = files.write("certificate.pem", node.certificate());
  return opts;
}

/// Credentials of a client that trusts `authority` and uses the certificate of `own`, if given.
std::shared_ptr<grpc::ChannelCredentials> trusting(const tls_identity& authority,
                                                   const tls_identity* own = nullptr) {
  grpc::SslCredentialsOptions tls;
  tls.pem_root_certs = authority.certificate();
  if (own) {
    tls.pem_private_key = own->key();
    tls.pem_cert_chain = own->certificate();
  }
  return grpc::SslCredentials(tls);
}

void check_served(sdk_client& client) {
  client.connect();
  CHECK(client.call("HealthCheckRequest", "{}").type == "HealthCheckResponse");
}

void check_refused(sdk_client& client) {
  CHECK(client.call("ServerCheckRequest", "{}").type.empty());
  CHECK(client.status.error_code() == grpc::StatusCode::UNAVAILABLE);
}

} // namespace

TEST_CASE("a port with TLS serves only clients that trust its certificate") {
  tls_identity authority;
  tls_identity server(&authority);
  scratch_files files;
  live_node node(options_for(server, files));
  sdk_client trusts(node.address(), trusting(authority));
  check_served(trusts);
  sdk_client plain(node.address());
  check_refused(plain);
  tls_identity other_authority;
  sdk_client distrusts(node.address(), trusting(other_authority));
  check_refused(distrusts);
  check_served(trusts);
}

TEST_CASE("in compatibility mode, a port with TLS also serves clients without TLS") {
  tls_identity authority;
  tls_identity server(&authority);
  scratch_files files;
  auto opts = options_for(server, files);
  opts.connections.tls_compatibility = true;
  live_node node(opts);
  sdk_client trusts(node.address(), trusting(authority));
  check_served(trusts);
  auto connections = [&](bool uses_tls) {
    return std::ranges::count(node.context->connections.table.all(), uses_tls,
                              [](auto& x) { return x->info.uses_tls; });
  };
  CHECK(node.eventually([&] { return connections(true) == 1; }));
  sdk_client plain(node.address());
  check_served(plain);
  CHECK(node.eventually([&] { return connections(false) == 1; }));
}

TEST_CASE("new connections use the TLS files that have replaced others") {
  tls_identity before, after;
  tls_identity first(&before), second(&after);
  scratch_files files;
  captured_log log; // outlives the node, which logs until it ends
  live_node node(options_for(first, files));
  sdk_client early(node.address(), trusting(before));
  check_served(early);
  files.write("certificate.pem", second.certificate());
  files.write("key.pem", second.key());
  REQUIRE(log.wait_for("tls-reloaded"));
  sdk_client late(node.address(), trusting(after));
  check_served(late);
  CHECK(early.call("HealthCheckRequest", "{}").type == "HealthCheckResponse");
}

TEST_CASE("mutual TLS serves only clients with a certificate of the trusted authority") {
  tls_identity authority;
  tls_identity server(&authority);
  scratch_files files;
  auto opts = options_for(server, files);
  opts.connections.tls_client_auth = true;
  opts.connections.tls_trust_file = files.write("trust.pem", authority.certificate());
  live_node node(opts);
  sdk_client anonymous(node.address(), trusting(authority));
  check_refused(anonymous);
  tls_identity other_authority;
  tls_identity stranger(&other_authority);
  sdk_client unknown(node.address(), trusting(authority, &stranger));
  check_refused(unknown);
  tls_identity member(&authority);
  sdk_client known(node.address(), trusting(authority, &member));
  check_served(known);
}

TEST_SUITE_END();
