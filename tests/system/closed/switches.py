"""What is protected although `nacos.core.auth.enabled` is false."""

import base64

from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_OFF, BACKUP
from tests.harness.ports import PORTS
from tests.harness.users import create_admin
from tests.system.closed.world import READ
from tests.system.recorded.replay_auth import make_token

EXAMPLE_KEY = "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg="
OWN_KEY = base64.b64encode(b"a key that only this test knows!").decode()
CONFIG = "cs/config?dataId=db.yaml&groupName=G"
SECRETS_OF_NACOS_3 = [f"nacos.core.auth.plugin.nacos.token.secret.key={OWN_KEY}",
                      "nacos.core.auth.server.identity.key=shop", "nacos.core.auth.server.identity.value=shop-1"]


def test_a_token_signed_with_an_example_key_gets_nothing(world):
    for key, wanted in ((OWN_KEY, 200), (EXAMPLE_KEY, 403)):
        node = world.start(AUTH_OFF, f"nacos.core.auth.plugin.nacos.token.secret.key={key}")
        issued = create_admin(node)
        signed = make_token({"key": base64.b64decode(key).decode()})
        for target in (BACKUP, "/nacos/v3/auth/user/list?pageNo=1&pageSize=9"):
            seen = [world.stranger.send(node.port, "GET", target, {"accessToken": x}).status for x in (issued, signed)]
            check_equal(seen, [200, wanted], f"{target} after a login, and with a token signed with {key}")


def check_protects_both_apis(world, settings):
    console = PORTS.take()
    node = world.start(AUTH_OFF, f"nacos.console.port={console}", *settings)

    def statuses(token=""):
        calls = ((node.port, "GET", f"/nacos/v3/admin/{CONFIG}"), (console, "GET", f"/v3/console/{CONFIG}"),
                 (node.port, "POST", f"/nacos/v3/admin/{CONFIG}&content=a"), (node.port, "GET", BACKUP),
                 (console, "POST", f"/v3/console/{CONFIG}&content=b"))
        return {world.stranger.send(*x, {"accessToken": token}).status for x in calls}

    check_equal(statuses(), {403}, "the answers while there is no administrator")
    check_equal(world.stranger.send(node.port, "GET", READ).status, 200, "the answer to a client")
    check_equal(node.problem_names(), ["admin-missing"], "the problems")
    check(node.attempt("review", "on", "--server", node.address)[1].count("authentication is off"), "a review is refused")
    check_equal(statuses(create_admin(node)), {200}, "the answers to the administrator")


def test_the_switches_of_both_apis_apply_without_an_administrator(world):
    check_protects_both_apis(world, ["nacos.core.auth.admin.enabled=true", "nacos.core.auth.console.enabled=true"])


def test_the_secrets_of_nacos_3_protect_both_apis(world):
    check_protects_both_apis(world, SECRETS_OF_NACOS_3)
