"""A user sees no name or address of a namespace that they may not read."""

from tests.harness.checks import check, check_equal, wait_for
from tests.system.inspector.site import ACTORS, FIRST, PASSWORD, SECOND, SERVICE, crash, log_in, register, trace_path


def start_with_reader(site):
    """The user `reader` may read the namespace `own`. @returns a node with the administrator's login"""
    node = site.cluster(last_binary=site.run.options.test_node, has_logins=True)[-1]
    for what in ("user", "role", "permission"):
        status, text = node.send_form("POST", f"/nacos/v3/auth/{what}", username="reader", password=PASSWORD,
                                      role="team", resource="own:*:*", action="r")
        check_equal(status, 200, text)
    return node


def test_a_trace_needs_the_permission_for_its_service(site):
    node = start_with_reader(site)
    for namespace, ip, app in (("own", FIRST, "mall"), ("foreign", SECOND, "hidden-app")):
        register(node, ip, namespaceId=namespace)
        site.subscriber(node, app, namespace=namespace)
        wait_for(lambda: all(x in node.request("GET", trace_path(), namespaceId=namespace)[1] for x in (ip, app)),
                 "the administrator sees the instance and the subscriber")
    log_in(node, "reader")
    for way in ({}, {"joined": "true"}, {"node": "all"}, {"node": site.nodes[0].address}):
        wait_for(lambda: FIRST in node.request("GET", trace_path(), namespaceId="own", **way)[1], f"own trace, {way}")
        check_equal(node.request("GET", trace_path(), namespaceId="foreign", **way)[0], 403, f"foreign trace, {way}")
        for path in (trace_path(), trace_path(f"foreign@@DEFAULT_GROUP@@{SERVICE}"), f"{ACTORS}/messages"):
            text = node.request("GET", path, namespaceId="own", **way)[1]
            check(SECOND not in text and "hidden" not in text, f"{path}, {way}: {text}")
    check(node.get(f"{ACTORS}/messages")["messages"], "any user sees the messages")
    node.token = ""
    for path in (trace_path(), f"{ACTORS}/messages"):
        check_equal(node.request("GET", path, namespaceId="own")[0], 403, f"{path} without a login")


def test_a_restarting_service_stays_hidden(site):
    node = start_with_reader(site)
    register(node, SECOND, "hidden-service", namespaceId="foreign")
    administrator = node.token
    log_in(node, "reader")
    reader, node.token = {"accessToken": node.token}, administrator

    def read_while_down():
        failed = crash(node, "service", "hidden-service", 1)
        texts = [node.request("GET", ACTORS + x, reader)[1] for x in ("", "/tree", f"/{failed['id']}")]
        check("hidden" not in "".join(texts) and "push-engine" in texts[0], texts)
        return failed["id"] in [x["id"] for x in node.get(ACTORS, kind="service")["actors"]]

    wait_for(read_while_down, "the backoff outlasts the requests")
