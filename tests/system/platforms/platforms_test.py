"""Follows docs/start/container.md on a real Docker host, and docs/start/kubernetes.md in a real cluster.

It uses only the host and the cluster that you name, and removes only what it has created.

Docker      The ports 8848, 9848 and 8080 of the host must be free, and are published on all its addresses.
            Needs the commands docker and curl, and Compose.
Kubernetes  This machine must reach the addresses of services. The cluster must provide seven volumes.
            Needs kubectl, helm, Java, Maven, and the history of this repository."""

import re

from tests.clients.sdks import kits
from tests.harness.checks import check
from tests.harness.program import absolute, main, require
from tests.harness.report import Report
from tests.system.cluster.scene import some_of
from tests.system.platforms import docker, kubernetes

STEPS = [x.__name__ for x in (*docker.STEPS, *kubernetes.STEPS)]


def add_options(parser):
    parser.add_argument("--docker", metavar="HOST", help="such as unix:///var/run/docker.sock or ssh://user@host")
    parser.add_argument("--kubeconfig", type=absolute, metavar="FILE", help="its current context is used")
    parser.add_argument("--image", required=True, metavar="NAME:TAG",
                        help="nacre's image, which the host has, or the cluster can pull")
    parser.add_argument("--variable", action="append", default=[], metavar="NAME=VALUE", help="for the pods")
    parser.add_argument("--steps", type=some_of(STEPS), default=STEPS, metavar="NAME,...",
                        help=f"some of {', '.join(STEPS)}")
    parser.add_argument("--patience", type=int, default=600, metavar="SECONDS", help="for each command (default: 600)")


def install(options):
    check(options.docker or options.kubeconfig, "specify --docker or --kubeconfig")
    # Removing the test's own tag would delete an image that has no other.
    check(re.fullmatch(r"(?!sha256:)[^@]+:[\w.-]+", options.image), "the image needs a name and a tag")
    if options.docker:
        require("docker", "curl")
    if options.kubeconfig:
        options.kit = kits.Java25(options.downloads / "sdks")
        require("kubectl", "helm", "git", "openssl", *options.kit.tools)
        options.kit.install()


def test(run):
    report = Report()
    for target, platform in ((run.options.docker, docker), (run.options.kubeconfig, kubernetes)):
        if target:
            platform.follow_guide(run, report, lambda step: step.__name__ in run.options.steps)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
