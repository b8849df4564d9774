"""A bridge without logins, and the verdicts that the node and the commands give about it."""

import json

from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.harness.nodes import start_all
from tests.harness.proxy import Proxy
from tests.system.bridge.site import READY, UNHEALTHY

BRIDGES = "/nacre/admin/bridges"
# These don't keep applications from moving.
ONLY_FOR_THE_STOP = {"clients", "clients-unknown", "open"}


def codes_in(answer):
    return {x["code"] for x in answer["obstacles"]}


class Move:
    """Another nacre plays Nacos. Calls and commands go to the first node."""

    def __init__(self, run, count=1):
        self.nacos = run.node("nacos")
        self.nodes = run.cluster(count) if count > 1 else [run.node()]
        self.node = self.nodes[0]
        self.link = Proxy(self.nacos.port, grpc=True)

    def start(self, in_nacos=(), in_nacre=()):
        self.nacos.start(settings=in_nacos)
        start_all(self.nodes, settings=in_nacre)
        self.nacos.publish("first", "text")
        self.command("add", self.link.url)

    def command(self, *words, status=0, typed=""):
        seen, output = self.node.attempt("bridge", *words, "--server", self.node.port, typed=typed)
        check_equal(seen, status, f"exit status of {words}: {output}")
        return output

    def compare(self):
        """Otherwise, the bridge needs up to a minute to find what Nacos doesn't push."""
        for node in (x for x in self.nodes if x.runs()):
            check_equal(node.send_form("POST", f"{BRIDGES}/comparison", name="nacos")[0], 200, "the comparison")

    def verdict(self):
        return self.node.get(f"{BRIDGES}/verdict", name="nacos")

    def await_obstacles(self, *codes):
        """Until the verdict has exactly these. @returns it"""
        seen = {}

        def has_them():
            seen.update(self.verdict())
            return codes_in(seen) == set(codes)

        try:
            wait_for(has_them, f"the obstacles are {codes}")
        except Failed as failed:
            raise Failed(f"{failed}: {seen}") from None
        return seen

    def take_over(self, *waived, **more):
        """@returns status and answer"""
        status, text = self.node.send_form("POST", f"{BRIDGES}/instances", name="nacos", waive=",".join(waived), **more)
        return status, json.loads(text)

    def check_all_refuse(self, *codes):
        verdict, can_move = self.await_obstacles(*codes), set(codes) <= ONLY_FOR_THE_STOP
        check_equal((verdict["canMove"], verdict["canStop"]), (can_move, False), "the verdict")
        [joined] = self.node.get(BRIDGES, node="all")["joined"]["bridges"]
        check_equal((joined["canMove"], codes_in(joined)), (can_move, set(codes) - ONLY_FOR_THE_STOP), "the list")

        status = self.command("status", status=0 if can_move and "open" not in codes else UNHEALTHY)
        check("Nacos can't be stopped yet" in status and (READY in status) == can_move, status)
        refusal = self.command("finish", status=UNHEALTHY)
        for x in verdict["obstacles"]:
            for output in (status, refusal):
                check(f"  {x['code']}: {x['text']}\n" in output, f"{x} is missing in:\n{output}")
        check(f"--waive {','.join(sorted(codes))}," in refusal, refusal)

        self.await_obstacles(*codes)  # the comparison of `finish` may still run
        for waived, left in (((), codes), (codes[1:], codes[:1])):
            status, answer = self.take_over(*waived)
            check_equal((status, codes_in(answer)), (409, set(left)), f"the take-over without {waived}")
        check(not self.verdict()["finished"], "a refused take-over has finished the move")
