"""Keys and secrets cross the network without TLS only on the operator's word."""

import fcntl
import socket
import struct

from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.harness.web import bearer
from tests.system.logins.oidc_logins import console_token
from tests.system.logins.oidc_steps import backup_status, line_to_add
from tests.system.logins.provider import Provider
from tests.system.logins.site_of_company import caller

ALLOW_HTTP = "nacos.plugin.auth.oidc.allow-http=true"
REMOTE_IP = "10.231.0.1"
SIOCSIFADDR = 0x8916


def remote_provider():
    """One that a node takes for another machine."""
    if not has_own_network():
        raise Unavailable("an address other than loopback needs a network of the test's own")
    # A command such as `ip` would lack the permission that an ordinary user's process has in its own network.
    request = struct.pack("16sH2x4s16x", b"lo:1", socket.AF_INET, socket.inet_aton(REMOTE_IP))
    with socket.socket() as handle:
        fcntl.ioctl(handle, SIOCSIFADDR, request)
    return Provider(ip=REMOTE_IP)


def test_a_remote_issuer_without_tls_needs_an_option(site):
    provider = remote_provider()
    check_equal(line_to_add(site, provider.settings()), ALLOW_HTTP, "the line")
    check_equal(provider.requested_paths, [], "requests to the provider")
    [node] = site.start([*provider.settings(), ALLOW_HTTP])
    check_equal(backup_status(node, provider.token("root")), 200, "a backup with the option")


def test_a_local_issuer_sends_no_node_to_a_remote_endpoint_without_tls(site):
    provider, remote = Provider(), remote_provider()
    remote.keys = provider.keys
    [node] = site.start(provider.settings())
    for name, path in (("token_endpoint", "token"), ("authorization_endpoint", "login"), ("jwks_uri", "keys")):
        provider.endpoints = {name: f"{remote.issuer}/{path}"}
        site.restart()
        check_equal(node.request("GET", "/nacre/admin/namespaces", bearer(provider.token("root")))[0], 503, name)
        site.await_log(f"has no TLS: {remote.issuer}/{path}")
    check_equal(remote.requested_paths, [], "requests to the other machine")
    site.restart(ALLOW_HTTP)
    check_equal(backup_status(node, provider.token("root")), 200, "a backup with the option")
    check_equal(set(remote.requested_paths), {"/company/keys"}, "requests with the option")


def test_a_login_skips_remote_userinfo_without_tls(site):
    provider, remote = Provider(), remote_provider()
    provider.endpoints = {"userinfo_endpoint": f"{remote.issuer}/userinfo"}
    remote.userinfo = {"sub": "id-of-carol", "groups": ["testers"]}
    [node] = site.start(provider.settings())
    site.await_provider(True)
    check_equal(caller(node, console_token(provider, node, "carol"))["groups"], ["developers"], "the groups")
    check_equal(remote.requested_paths, [], "requests to the other machine")
    site.restart(ALLOW_HTTP)
    site.await_provider(True)
    check("testers" in caller(node, console_token(provider, node, "carol"))["groups"], "userinfo with the option")
