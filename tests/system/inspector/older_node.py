"""A cluster with a node of the previous release."""

from tests.harness.checks import check_equal
from tests.harness.commands import Command
from tests.system.inspector.site import FIRST, SERVICE, listed
from tests.system.inspector.traces import REGISTER, await_change, distro_ways
from tests.system.inspector.waits import offline, provided_cluster


def test_traces_and_waits_include_an_older_node(site):
    first, _, older = provided_cluster(site, last_binary=site.run.options.previous)
    for x in site.nodes:
        site.subscriber(x, "billing")
    for number, owner in enumerate((first, older)):
        site.sdk(owner).register(SERVICE, ip := f"127.0.8.{number + 1}")
        for asked in (first, older):
            await_change(asked, ip, REGISTER, lambda _: distro_ways(site, owner.address, REGISTER))
    offline(first).ends()
    check_equal(listed(older), [FIRST, "127.0.8.1", "127.0.8.2"], "the list of the older node")
    Command(older, "trace", SERVICE).ends()
