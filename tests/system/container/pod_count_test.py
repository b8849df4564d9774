"""Nacos' Helm chart doesn't set NACOS_REPLICAS, so the start script of the image counts the pods."""

import shutil
import signal
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, eventually
from tests.harness.network import Network
from tests.harness.program import main
from tests.system.container.container import START, Container
from tests.system.container.startup import OPTIONS, READINESS, STARTUP, TIMEOUT_S, request

VARIABLES = {"MODE": "cluster", "SERVICE_NAME": "nacos-hs", "POD_NAMESPACE": "default", "NACOS_AUTH_ENABLE": "false",
             "NACOS_AUTH_IDENTITY_KEY": "x-node", "NACOS_AUTH_IDENTITY_VALUE": "a secret for this test"}
CONFIG = "/nacos/v1/cs/configs?dataId=db&group=G"


def new_pods(run, network, count):
    pods = [Container(network.add_host(), f"nacos-{i}.nacos-hs.default.svc.cluster.local", run.new_folder("pod"),
                      run.log("pod"), run.options.nacre, STARTUP) for i in range(count)]
    for pod in pods:
        pod.mount("data")
    return pods


def start(pods, **variables):
    """DNS has only these pods."""
    for pod in pods:
        shutil.rmtree(pod.folder / "etc", ignore_errors=True)
        pod.write_names({x.name: x.host.address for x in pods})
        pod.start(["bash", START, *OPTIONS], {**VARIABLES, **variables})
    for pod in pods:
        await_ready(pod)


def await_ready(pod):
    eventually(lambda: ask(pod, "GET", READINESS)[0] == 200, TIMEOUT_S, f"{pod.name} is ready")


def await_voters(pod, count):
    eventually(lambda: f", {count} voter" in pod.execute(["nacre", "store", "check", "data"]), TIMEOUT_S, "votes")


def ask(pod, method, path):
    return request(pod.host.address, 8848, method, path)


def publish(pod):
    eventually(lambda: ask(pod, "POST", f"{CONFIG}&content=1")[0] == 200, TIMEOUT_S, "a write")


def used_pods(run, network, count):
    """Pods that have been a cluster, and are stopped."""
    pods = new_pods(run, network, count)
    start(pods, NACOS_REPLICAS=str(count))
    publish(pods[0])
    await_voters(pods[0], count)
    for pod in pods:
        pod.process.kill()
    for pod in pods:
        pod.process.wait()
    return pods


def check_size(pod, size):
    check(f"is taken to be {size}," in pod.output() and "set NACOS_REPLICAS" in pod.output(), f"the log has {size}")


def test_an_empty_pod_that_is_alone_forms_no_cluster(run, network):
    pods = new_pods(run, network, 1)
    start(pods)
    check_equal([ask(pods[0], x, f"{CONFIG}&content=1")[0] for x in ("GET", "POST")], [503, 503], "a read and a write")
    check_size(pods[0], 3)


def test_two_new_pods_are_a_cluster_of_two(run, network):
    pods = new_pods(run, network, 2)
    start(pods)
    check_size(pods[0], 2)
    publish(pods[0])


def start_in_order(pods):
    """As a StatefulSet does by default: a pod starts, and gets its name, when the one before it is ready."""
    names = {}
    for number, pod in enumerate(pods):
        names[pod.name] = pod.host.address
        pod.write_names(names)
        for earlier in pods[:number]:
            (earlier.folder / "etc/hosts").write_text((pod.folder / "etc/hosts").read_text())
        pod.start(["bash", START, *OPTIONS], VARIABLES)
        await_ready(pod)


def check_one_cluster(pods):
    publish(pods[-1])
    for pod in pods:
        eventually(lambda: ask(pod, "GET", CONFIG) == (200, "1"), TIMEOUT_S, f"{pod.name} has the configuration")
    await_voters(pods[0], len(pods))


def pods_with_lists_of(run, network, sizes):
    pods = new_pods(run, network, len(sizes))
    start_in_order(pods)
    for pod, size in zip(pods, sizes, strict=True):
        check_size(pod, size)
    return pods


def test_two_pods_start_in_order_and_wait_for_a_third_until_the_first_counts_again(run, network):
    first, _ = pods = pods_with_lists_of(run, network, [3, 2])
    check_equal([ask(x, "GET", CONFIG)[0] for x in pods], [503, 503], "reads")
    status = first.execute(["nacre", "status"])
    check("waits for nacos-2." in status, status)
    first.process.terminate()
    first.process.wait(TIMEOUT_S)
    first.start(["bash", START, *OPTIONS], VARIABLES)
    check_one_cluster(pods)


def test_three_pods_start_in_order(run, network):
    check_one_cluster(pods_with_lists_of(run, network, [3, 2, 3]))


def test_five_pods_start_in_order(run, network):
    check_one_cluster(pods_with_lists_of(run, network, [3, 2, 3, 4, 5]))


def test_one_of_three_pods_returns_first(run, network):
    pods = used_pods(run, network, 3)
    start(pods[:1])
    check_size(pods[0], 3)


def test_an_existing_cluster_of_one_pod_with_only_its_data_writable(run, network):
    pods = used_pods(run, network, 1)
    pods[0].read_only = True
    start(pods)
    check_size(pods[0], 1)
    publish(pods[0])


def test_an_existing_cluster_of_two_pods(run, network):
    pods = used_pods(run, network, 2)
    start(pods)
    check_size(pods[0], 2)
    publish(pods[0])


def test_a_pod_stops_while_it_counts(run, network):
    """As process 1, the script needs a handler. Here it would end without one, but not with this status."""
    for pod, stop in zip(new_pods(run, network, 2), (signal.SIGTERM, signal.SIGINT), strict=True):
        pod.write_names({})
        pod.start(["bash", START, *OPTIONS], VARIABLES)
        eventually(lambda: "counting the pods" in pod.output(), TIMEOUT_S, "it counts")
        pod.process.send_signal(stop)
        check_equal(pod.process.wait(TIMEOUT_S), 128 + stop, f"exit status after {stop.name}")


def test(run):
    network = Network(0)
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run, network))


if __name__ == "__main__":
    main(test, __doc__, add_names, own_network=False)
