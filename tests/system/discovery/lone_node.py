"""Runs each case of a test program on its own node with DNS and xDS."""

import asyncio

from tests.harness.cases import cases_of, run_cases
from tests.harness.nodes import AUTH_ON, SHORT_WARM_UP


def start(node, *settings):
    """DNS and xDS use ports that are reserved with the main one. Their answers are incomplete until the warm-up ends."""
    node.dns, node.xds = ("127.0.0.1", node.port + 1), node.port - 1000
    node.start(settings=["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.dns[1]}",
                         "nacos.istio.mcp.server.enabled=true", f"nacos.istio.mcp.server.port={node.xds}",
                         SHORT_WARM_UP, *settings])
    if AUTH_ON not in settings:  # the status needs a login
        node.await_warm_up()


def run_module(run, module):
    def play(case):
        node = run.node(case.__name__[:30])
        try:
            asyncio.run(case(node))
            if node.process.poll() is None:
                node.stop()
        finally:
            if node.process:
                node.kill()
        run.close_logs([node.log])

    run_cases(cases_of(module, names=run.options.names), play, at_a_time=4)
