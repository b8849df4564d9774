"""Nodes of the previous release, with a published key for tokens that this one refuses."""

import base64
import secrets
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.package.restart_script import DOOMED, KEPT, PUBLISHED_KEY, RESTARTED, TOKEN_KEY, upgrade

PASSWORD = "of the administrator"
LOGINS = [AUTH_ON, f"nacre.auth.admin-password={PASSWORD}"]
SECRET = "nacos.core.auth.server.identity.value"


def test_the_advice_of_the_script_leads_to_an_upgrade(run):
    nodes = run.cluster()
    node = nodes[0]
    common = [*LOGINS, "nacos.core.auth.server.identity.key=serverIdentity", "nacre.drain.notice-ms=500"]
    published, own_key = f"{TOKEN_KEY}={PUBLISHED_KEY}", f"{TOKEN_KEY}={secrets.token_hex(32)}"
    own_secret = f"{SECRET}={secrets.token_hex(24)}"

    def script(settings):
        machine = [f"nacre.data-dir={node.data}", f"nacos.member.list={','.join(x.address for x in nodes)}"]
        return upgrade(run, node.port, properties="\n".join([*machine, *common, *settings]))

    def restart_all(settings):
        for x in nodes:
            x.stop()
            x.start(True, [*common, *settings])
            x.token = x.await_login("nacos", PASSWORD)
            check_equal(x.request("GET", CONFIGS, dataId="a", group="G"), (200, "kept"), f"a read with {settings}")

    settings = [f"{SECRET}=security", published]
    for x in nodes:
        x.binary, x.environment = run.options.previous, {}
    start_all(nodes, settings=[*common, *settings])
    node.token = node.await_login("nacos", PASSWORD)
    node.publish("a", "kept")

    output = script(settings)
    check(KEPT in output and DOOMED in output and "0.3.0" in output and RESTARTED not in output, output)
    check(node.is_ready(), "the old process is out of service")
    node.stop()
    node.binary = run.nacre
    node.launch(True, [*common, *settings])
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, "exit status of the next start")
    node.binary = run.options.previous
    node.start(True, [*common, *settings])

    restart_all([own_secret, "nacre.cluster.previous-identity-value=security", published])
    restart_all([own_secret, published])
    check(DOOMED in script([own_secret, published]), "the script accepts the key beside a new secret")
    restart_all([own_secret, own_key])
    output = script([own_secret, own_key])
    check(RESTARTED in output and KEPT not in output, output)
    for x in nodes:
        x.binary = run.nacre
    restart_all([own_secret, own_key])


def test_a_bridge_recognises_the_published_keys(run):
    """The previous release plays Nacos, because this one signs no token with such a key."""
    node, nacos = run.node(), run.node("nacos")
    node.start(settings=LOGINS)
    nacos.binary = run.options.previous
    old_default = base64.b64encode(b"SecretKey" + b"0123456789" * 6).decode()
    for key, wanted in ((PUBLISHED_KEY, "a key that everyone knows"), (old_default, "a key that everyone knows"),
                        (secrets.token_hex(32), "nacre has another key")):
        nacos.start(settings=[*LOGINS, f"{TOKEN_KEY}={key}"])
        nacos.await_login("nacos", PASSWORD)
        _, output = node.attempt("bridge", "check", f"http://{nacos.address}", "--user", "nacos", "--server", node.port,
                                 typed=f"{PASSWORD}\n")
        check(wanted in output, f"with the key {key}: {output}")
        nacos.stop()


def add_options(parser):
    add_names(parser)
    add_previous(parser)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
