"""Ways in which a user could see what belongs to others."""

import hashlib
import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.web import MULTIPART, multipart
from tests.system.guards.inputs import archive
from tests.system.guards.requests import Request, long_poll

LISTS_BY_ADDRESS = ("/nacos/v3/admin/cs/listener", "/nacos/v1/cs/listener", "/nacos/v3/console/cs/config/listener/ip",
                    "/nacos/v1/cs/communication/watcherConfigs")


def test_listeners_of_an_address_show_only_what_the_caller_may_read(site):
    node = site.start()
    reader = {"accessToken": node.add_user("reader", "own:*:*", "r")}
    md5 = hashlib.md5(b"secret").hexdigest()
    node.publish("vault.yml", "secret", namespace="foreign")
    sdk = site.sdk(node, node.token)
    sdk.listen("vault.yml", namespace="foreign", md5=md5)
    sdk.listen("mine.yml", namespace="own")
    site.closing(long_poll(["polled.yml"]).begin(node.port, node.token))
    query = {"ip": "127.0.0.1", "namespaceId": "own", "tenant": "own"}
    wait_for(lambda: all(x in node.request("GET", LISTS_BY_ADDRESS[0], ip="127.0.0.1", all="true")[1]
                         for x in ("vault.yml", md5, "polled.yml")), "the administrator sees all configurations")
    for path in LISTS_BY_ADDRESS:
        for more in ({}, {"all": "true"}):
            status, text = node.request("GET", path, reader, **query, **more)
            check(status == 200 and "mine.yml" in text, f"{path} lacks the user's own configuration: {status} {text}")
            check(not any(x in text for x in ("vault", "foreign", md5, "polled")), f"{path} {more}: {text}")


def test_live_reads_are_not_shared_in_another_spelling(site):
    node = site.start()
    visitor = {"accessToken": node.add_user("visitor")}
    node.publish("a", "secret")
    for path in ("v3/console/cs/config/?dataId=a&groupName=G", "nacre/admin/audit/", "v1/cs/configs/?dataId=a&group=G",
                 "v3/console/cs/config?dataId=a&groupName=G"):
        for _ in range(5):  # an answer is shared for a second
            node.get("/nacre/admin/live", part=path)
            status, text = node.request("GET", "/nacre/admin/live", visitor, part=path)
            check_equal(status, 200, text)
            [part] = json.loads(text)["parts"]
            check(part["status"] in (403, 404) and "secret" not in text, f"{path}: {text[:300]}")


def test_the_preview_of_an_archive_confirms_no_guess_of_a_user_who_may_not_read(site):
    node = site.start()
    node.publish("pin", "1234")
    request = Request("POST", "/nacos/v3/admin/cs/config/import?policy=OVERWRITE&preview=true",
                      multipart(file=archive({"G/pin": b"1234"})), MULTIPART)
    for token, action in ((node.add_user("blind", "public:*:*", "w"), "replace"), (node.token, "keep")):
        status, text = request.send(node.port, token)
        check(status == 200 and f'"action":"{action}"' in text, f"{status}: {text}")
