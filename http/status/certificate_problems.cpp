#include "http/status/certificate_problems.hpp"

#include "http/metrics/certificates.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

std::string time_until_expiry(milliseconds left) {
  return left >= 48h  ? std::to_string(left / 24h) + " days"
         : left >= 2h ? std::to_string(left / 1h) + " hours"
                      : std::to_string(left / 1min) + " min";
}

problem expiry_problem(const port_certificate& x, wall_time now, const std::string& self) {
  auto what = "the certificate of its " + std::string(x.port) + " port ";
  std::string remedy = "replace the file: the node notices it by itself";
  if (x.state->ends_with_authority) {
    what = "an authority that has signed " + what;
    remedy = "renew the authority's certificate, or change to a new authority. The node notices "
             "new files by itself";
  }
  if (x.expires_at <= now)
    return {"certificate-expired", true, self, what + "has expired, so clients refuse it", remedy};
  return {"certificate-expires", false, self,
          what + "expires in " + time_until_expiry(x.expires_at - now), remedy};
}

} // namespace

void add_certificate_problems(std::vector<problem>& all, const node_context& node,
                              const std::string& self) {
  auto now = node.clock.wall();
  for (auto& x : certificates_of(node)) {
    auto of_port = " of its " + std::string(x.port) + " port";
    if (x.expires_soon(now))
      all.push_back(expiry_problem(x, now, self));
    if (auto* flaw = x.state->rejection())
      all.push_back(
        {"certificate-invalid", true, self,
         "other nodes would reject the certificate" + of_port + ": " + flaw,
         "don't restart any node yet. The certificate needs the node's address, its intermediate "
         "certificates, and an authority in nacos.remote.peer.rpc.tls.trustCollectionCertFile"});
    if (x.state->fails_to_reload)
      all.push_back({"certificate-not-reloaded", false, self,
                     "it can't use the new TLS files" + of_port + ", and couldn't start with them",
                     "repair the files. The log has the reason, at tls-reload-failed"});
  }
}

} // namespace nacre
