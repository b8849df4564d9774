"""A long request costs little until its caller is known, and works if the caller has a login."""

import hashlib
import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.sdk import RESOURCE_EXHAUSTED, envelope, message
from tests.harness.web import MULTIPART, multipart
from tests.system.guards.inputs import BODY, CLONE, LOGIN, MCP, MESSAGE, SERVICE, entries, gzip_bomb, numbers
from tests.system.guards.requests import JSON, KIB, MIB, Request, form
from tests.system.guards.site import password_of

LONG = 65 * KIB
TOO_MANY = 600_100
PUBLISH = f"{CONFIGS}?dataId=a&group=G"


def test_long_requests_of_strangers_are_not_parsed(site):
    """A node that parses them answers 400."""
    node = site.start()
    fields = b"a=b&" * (LONG // 4)
    seen, wanted = {}, {}
    for login in ("", "&accessToken=wrong", "&username=nacos&password=wrong"):
        for name, request, status in (
            ("form", Request("POST", PUBLISH + login, fields), 403),
            ("login at the end of a form", Request("POST", PUBLISH, fields + login.encode()), 403),
            ("multipart", Request("POST", PUBLISH + login, multipart(content="x" * LONG)[:-30], MULTIPART), 403),
            ("console", Request("POST", f"/nacos/v3/console/cs/config?a{login}", fields), 403),
            ("unknown path", Request("POST", f"/nacos/nowhere?a{login}", fields), 404),
            ("login", Request("POST", f"{LOGIN}?a{login}", fields), 413),
            ("JSON for the login", Request("POST", f"{LOGIN}?a{login}", entries(LONG), JSON), 413),
        ):
            for port in (node.port, node.console_port) if "/v3/" in request.target else (node.port,):
                seen[name, login, port], wanted[name, login, port] = request.send(port)[0], status
    check_equal({key: x for key, x in seen.items() if x != wanted[key]}, {}, "wrong statuses")


def test_long_messages_of_strangers_are_not_parsed(site):
    """A node that parses them finds that they aren't JSON, and answers with error 502."""
    sdk = site.sdk(site.start())
    for login in ({}, {"accessToken": "wrong"}, {"username": "nacos", "password": "wrong"}):
        for kind in ("ConfigPublishRequest", "BatchInstanceRequest", "ReleaseMcpServerRequest"):
            for packed in (False, True):
                data = message(envelope(kind, b'{"x":' + numbers(LONG) + b"]]", login), packed)
                check_equal(sdk.outcome(data), ("error", 403), f"{kind} with {login}, gzip: {packed}")


def test_a_refused_request_needs_little_memory(site):
    node = site.start()
    node.forget_peak()
    most = node.peak() + 4 * BODY
    value = numbers(BODY // 3)
    for name, request, status in (
        ("an MCP server", Request("POST", MCP, b'serverSpecification={"name":"q","x":' + value + b"}"), 403),
        ("a JSON body", Request("POST", PUBLISH, b'{"a":' + value + b"}", JSON), 403),
        ("a JSON body of the login", Request("POST", LOGIN, b'{"a":' + value + b"}", JSON), 413),
        ("an agent card", Request("POST", "/nacos/v3/admin/ai/a2a", b"agentCard=" + b"\xff" * BODY), 403),
        ("an unknown path", Request("POST", "/nacos/nowhere", b"a=" + b"\xff" * BODY), 404),
    ):
        answer = request.send(node.port)
        node.check_peak(most, name)
        check_equal(answer[0], status, name)


def test_refused_lists_need_little_memory(site):
    node = site.start()
    token = node.add_user("visitor")
    node.forget_peak()
    most = node.peak() + 6 * BODY
    poll = Request("POST", f"{CONFIGS}/listener", b"Listening-Configs=" + b"\2" * BODY + b"\1")
    status = poll.send(node.port, token)[0]
    node.check_peak(most, "a long poll of a user without permissions")
    check(status in (400, 403, 413), f"status {status}")


def await_content(node, data_id, content):
    def md5():
        status, text = node.request("GET", CONFIGS, dataId=data_id, group="G")
        return status == 200 and hashlib.md5(text.encode()).digest()

    wait_for(lambda: md5() == hashlib.md5(content.encode()).digest(), f"{data_id} has its content")


def logins_of(node):
    """A token, a password that the node has checked before, and one that it hasn't."""
    token = node.add_user("writer", "public:*:*")
    yield {"accessToken": token}
    yield {"username": "writer", "password": password_of("writer")}
    node.manage("PUT", "user", username="writer", newPassword="not checked yet")
    yield {"username": "writer", "password": "not checked yet"}


def test_large_publishes_over_http_work_with_the_login_anywhere(site):
    node = site.start()
    content = "0123456789abcdef" * (10 * MIB // 16)
    long_form = b"content=" + content.encode()
    for number, login in enumerate(logins_of(node)):
        places = {
            "end-of-form": ("", long_form + b"&" + form(**login), {}),
            "start-of-form": ("", form(**login) + b"&" + long_form, {}),
            "query": (form(**login).decode(), long_form, {}),
            "last-field": ("", multipart(content=content, **login), {"Content-Type": MULTIPART}),
            "first-field": ("", multipart(**login, content=content), {"Content-Type": MULTIPART}),
            "header": ("", long_form, login),
        }
        if "accessToken" in login:
            places["bearer"] = "", long_form, {"Authorization": f"Bearer {login['accessToken']}"}
        for place, (query, body, headers) in places.items():
            data_id = f"{place}-{number}"
            request = Request("POST", f"{CONFIGS}?dataId={data_id}&group=G&{query}", body, headers=headers)
            check_equal(request.send(node.port), (200, "true"), f"{list(login)} in the {place}")
            await_content(node, data_id, content)


def test_large_publishes_over_grpc_work_with_the_login_anywhere(site):
    node = site.start()
    content = "0123456789abcdef" * (MESSAGE // 16)
    for number, login in enumerate(logins_of(node)):
        for place in ("end-of-body", "start-of-body", "envelope"):
            for packed in (True, False):
                data_id = f"{place}-{packed}-{number}"
                body = {"dataId": data_id, "group": "G", "content": content}
                body = {"end-of-body": {**body, "headers": login}, "start-of-body": {"headers": login, **body},
                        "envelope": body}[place]
                data = message(envelope("ConfigPublishRequest", body, login if place == "envelope" else {}), packed)
                # On a new connection, so that no earlier request vouches for it.
                check_equal(site.sdk(node).outcome(data), ("error", 0), f"{list(login)} in the {place}, gzip: {packed}")
                await_content(node, data_id, content)


def test_a_batch_of_ten_thousand_instances_works(site):
    node = site.start()
    metadata = {"preserved.register.source": "SPRING_CLOUD", "version": "1.4.2", "zone": "zone-a", "protocol": "tri",
                "management.port": "8081", "revision": "5d41402abc4b2a76b9719d911017c592", "env": "production"}
    instances = [{"instanceId": f"instance-{x}", "ip": f"10.3.{x // 250}.{x % 250 + 1}", "port": 8080, "weight": 1.0,
                  "healthy": True, "enabled": True, "ephemeral": True, "clusterName": "DEFAULT", "serviceName": "batch",
                  "metadata": metadata, "instanceHeartBeatInterval": 5000, "instanceHeartBeatTimeOut": 15000,
                  "ipDeleteTimeout": 30000} for x in range(10_000)]
    site.sdk(node, node.add_user("writer", "public:*:*")).call(
        "BatchInstanceRequest", {"serviceName": "batch", "type": "batchRegisterInstance", "instances": instances})
    wait_for(lambda: len(node.addresses("batch")) == len(instances), "all instances are listed")


def test_too_many_values_are_refused_over_http(site):
    node = site.start()
    node.register("large", "10.0.0.1")
    padding = b'"x":' + numbers(TOO_MANY)
    statuses = {name: request.send(node.port, node.token)[0] for name, request in {
        "metadata pairs": Request("POST", f"{INSTANCE}?{SERVICE}", b"metadata=" + b"=b," * TOO_MANY + b"a=b"),
        "tags": Request("POST", f"{PUBLISH}&content=x", b"config_tags=" + b"," * TOO_MANY + b"x"),
        "a heartbeat": Request("PUT", f"{INSTANCE}/beat?{SERVICE}", b'beat={"ip":"10.0.0.1","port":80,%s}' % padding),
        "a batch": Request("PUT", f"{INSTANCE}/metadata/batch?{SERVICE}&metadata=a%3Db",
                           b'instances=[{"ip":"10.0.0.1","port":8080,%s}]' % padding),
        "an MCP server": Request("POST", MCP, b'serverSpecification={"name":"q","protocol":"stdio","version":"1",%s}'
                                 % padding),
        "a clone": Request("POST", f"{CLONE}?namespaceId=public", b'[{"configId":1,%s}]' % padding, JSON),
    }.items()}
    check_equal({name: x for name, x in statuses.items() if x not in (400, 413)}, {}, "statuses other than 400 and 413")


def test_too_many_values_are_refused_over_grpc(site):
    node = site.start()
    sdk = site.sdk(node, node.token)
    start = json.dumps({"serviceName": "large", "type": "registerInstance", "instance": {"ip": "10.0.0.1", "port": 80}})
    for packed in (False, True):
        body = start[:-1].encode() + b',"x":' + numbers(TOO_MANY) + b"}"
        kind, code = sdk.outcome(message(envelope("InstanceRequest", body, sdk.login), packed))
        check(kind == "error" and code not in (0, 403), f"{kind} {code} instead of an error response, gzip: {packed}")
    check_equal(node.addresses("large"), [], "instances")
    sdk.call("InstanceRequest", start.encode())


def test_a_message_that_is_too_long_after_decompression_exhausts_resources(site):
    node = site.start()
    sdk = site.sdk(node, node.token)
    body = {"dataId": "a", "group": "G", "content": "x" * (10 * MIB)}
    for data in (message(envelope("ConfigPublishRequest", body, sdk.login), packed=True), gzip_bomb()):
        check_equal(sdk.outcome(data), ("status", RESOURCE_EXHAUSTED), "the end of the call")
    sdk.call("HealthCheckRequest", {})


def test_values_count_if_they_are_spread_over_a_repeated_parameter(site):
    node = site.start()
    node.register("large", "10.0.0.1")
    body = b"instances=[1&instances=" + b"1," * TOO_MANY + b"1]"
    request = Request("PUT", f"{INSTANCE}/metadata/batch?{SERVICE}&metadata=a%3Db", body)
    check_equal(request.send(node.port, node.add_user("nobody"))[0], 403, "the status before the body is parsed")
    status, text = request.send(node.port, node.add_user("writer", "public:*:*"))
    check(status == 400 and "JSON values" in text, f"{status}: {text}")


def test_a_password_vouches_only_for_its_user_if_a_form_has_two_names(site):
    """The first name is escaped, so it is only found when the whole form is parsed."""
    node = site.start()
    node.manage("POST", "user", username="guest", password="unchecked-password")
    body = b"user%6Eame=nacos&username=guest&password=unchecked-password&content=" + b"x" * MIB
    status, text = Request("POST", f"{CONFIGS}?dataId=a&group=G", body).send(node.port)
    check(status in (400, 403), f"{status}: {text}")
