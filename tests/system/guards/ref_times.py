"""Go and Python warn of each list that isn't newer than the one before."""

import time

from tests.harness.checks import check, wait_for
from tests.harness.grpc_wire import subscription

VERSIONS = ("Nacos-Go-Client:v2.3.5", "Nacos-Python-Client:v3.2.0")
# Longer than a node delays a first push. A slow machine can only hide a fault.
FIRST_PUSH_S = 2


def pushes_of(sdk):
    return [body["serviceInfo"] for kind, body in sdk.received() if kind == "NotifySubscriberRequest"]


def test_each_list_of_a_subscriber_is_newer_than_the_one_before(site):
    node = site.start()
    node.register("existing", "10.6.0.1")
    time.sleep(FIRST_PUSH_S)
    subscribers = []
    for version in VERSIONS:
        for service in ("existing", "unknown", "changing"):
            if service == "changing":  # the push of this change is still due
                node.register(service, f"10.6.1.{len(subscribers)}")
            sdk = site.sdk(node, node.token, version=version)
            response = sdk.call("SubscribeServiceRequest", subscription(service))["serviceInfo"]
            subscribers.append((version, service, sdk, response))
    time.sleep(FIRST_PUSH_S)
    for ip in ("10.6.0.2", "10.6.0.3"):
        for service in ("existing", "unknown", "changing"):
            node.register(service, ip)
        wait_for(lambda: all(ip in str(pushes_of(x[2])) for x in subscribers), f"all subscribers get {ip}")
    for version, service, sdk, response in subscribers:
        times = [x["lastRefTime"] for x in (response, *pushes_of(sdk))]
        check(times == sorted(set(times)), f"{version} got these times for the {service} service: {times}")
