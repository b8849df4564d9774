"""Requests with the same version reach all nodes at once, and exactly one wins."""

import concurrent.futures
import threading

from tests.harness.checks import check_equal
from tests.system.changes.access_rows import ROLES, Namespace, User
from tests.system.changes.ai_rows import MCP, Server
from tests.system.changes.configs import ADMIN, GRAY, NAMESPACE, OLD, Config, my_beta
from tests.system.changes.override_rows import OVERRIDES, Override
from tests.system.changes.service_rows import SERVICE, Service

ROUNDS = 10


def winner_of(site, *requests):
    """Each request is a function of a user at another node. @returns the index of the one that was accepted"""
    start = threading.Barrier(len(requests))

    def send(request, user):
        user.catch_up()
        start.wait()
        return request(user)

    with concurrent.futures.ThreadPoolExecutor(len(requests)) as pool:
        replies = list(pool.map(send, requests, site.users))
    winners = [index for index, x in enumerate(replies) if x.status == 200]
    check_equal(len(winners), 1, f"accepted changes among {replies}")
    for lost in (x for x in replies if x.status != 200):
        lost.check_is_conflict()
    return winners[0]


def race(x, change, sets):
    """`change(user, version, number)` has the effect `sets(number)`."""
    for first in range(2, 2 + 3 * ROUNDS, 3):
        state, version = x.seen_by(x.me), x.version()
        requests = [lambda user, number=first + i: change(user, version, number) for i in range(3)]
        x.await_state(state | sets(first + winner_of(x.site, *requests)), x.me)


def test_race_of_descriptions(site):
    x = Config(site)
    race(x, lambda user, seen, n: user.attempt("POST", f"{ADMIN}/publish", **x.key, content=OLD, desc=n,
                                               ifVersion=seen),
         lambda n: {"desc": str(n)})


def test_race_of_a_promotion_with_a_stop(site):
    for _ in range(ROUNDS):
        x = Config(site)
        my_beta(x)
        fields = {**x.key, "grayName": "beta", "ifVersion": x.all_versions()}
        winner = winner_of(site, lambda user: user.attempt("POST", f"{ADMIN}/promote", **fields),
                           lambda user: user.attempt("DELETE", ADMIN, **fields))
        state = x.seen_by(x.me)
        check_equal((state["content"], state.get("beta")), ((GRAY, OLD)[winner], None), "the versions")


def test_race_of_service_settings(site):
    x = Service(site)
    race(x, lambda user, seen, n: user.attempt("PUT", SERVICE, **x.settings(team=str(n)), ifVersion=seen),
         lambda n: {"metadata": {"team": str(n)}})


def test_race_of_weights(site):
    x = Override(site)
    race(x, lambda user, seen, n: user.attempt("PUT", OVERRIDES, **x.target, weight=n, ifVersion=seen),
         lambda n: {"weight": n})


def test_race_of_namespace_names(site):
    x = Namespace(site)
    race(x, lambda user, seen, n: user.attempt("PUT", NAMESPACE, **x.key, namespaceName=f"n{n}", ifVersion=seen),
         lambda n: {"name": f"n{n}"})


def test_race_of_permissions(site):
    x = User(site)
    race(x, lambda user, seen, n: user.attempt("PUT", ROLES, role=x.name, ifVersion=seen,
                                               grant=[{"resource": f"n{n}:*:*", "action": "r"}]),
         lambda n: {f"n{n}:*:*": "r"})


def test_race_of_mcp_servers(site):
    x = Server(site)
    race(x, lambda user, seen, n: user.attempt("PUT", MCP, **x.described(str(n)), ifVersion=seen),
         lambda n: {"description": str(n)})
