"""Runs each case of a test program on its own node with DNS and xDS."""

import asyncio

from tests.harness.cases import cases_of, run_cases


def start(node, *settings):
    """DNS and xDS use ports that are reserved with the main one."""
    node.dns, node.xds = ("127.0.0.1", node.port + 1), node.port - 1000
    node.start(settings=["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.dns[1]}",
                         "nacos.istio.mcp.server.enabled=true", f"nacos.istio.mcp.server.port={node.xds}",
                         "nacre.push.warm-up-ms=0", *settings])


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
