"""A test of a Spring application, as people write them for Nacos' image: it starts the container with the two
variables of the guide, waits for Nacos' start message, and uses the node without another wait."""

import json

from tests.clients.apps import stacks
from tests.harness.checks import check_equal, eventually
from tests.harness.network import Network
from tests.harness.program import main
from tests.system.container.deployment import Deployment, commands_of_the_guide

PUBLISH = "/nacos/v1/cs/configs?dataId=app.yaml&group=DEFAULT_GROUP&content=stack.value:+"
INSTANCES = "/nacos/v1/ns/instance/list?serviceName=stack-configured"


def install(options):
    options.stack = stacks.Spring2023(options.downloads / "sdks")
    options.stack.install()


def test(run):
    network = Network(1)
    site = Deployment(run, network, {})
    site.follow(commands_of_the_guide()[0])
    check_equal(set(site.variables), {"NACOS_AUTH_ENABLE", "NACRE_DATA_MAY_BE_LOST"}, "the variables")
    site.start()
    site.await_message()
    check_equal(site.request("POST", f"{PUBLISH}first"), (200, "true"), "a publish right after the message")

    app = stacks.Configured(run.folder / "application", run.log("application"))
    app.start(run.options.stack.configured(str(app.folder), f"{site.address}:8848"),
              preexec_fn=lambda: network.hosts[0].enter_as("localhost"))

    def until(probe, what):
        eventually(lambda: app.check_alive() or probe(), stacks.START_S, what)

    until(lambda: app.values == ["first"], "the bean has the configured value")
    until(lambda: json.loads(site.request("GET", INSTANCES)[1])["hosts"], "the application is registered")
    site.request("POST", f"{PUBLISH}second")
    until(lambda: app.values == ["first", "second"], "the bean has the changed value")


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
