"""A connection whose login is revoked gets nothing until it presents a valid one, and then what it has missed."""

import json
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.grpc_wire import registration, subscription
from tests.harness.nodes import CONFIGS
from tests.system.guards.requests import Request, form
from tests.system.guards.site import password_of

USER, RESOURCE, NEW_PASSWORD = "app", "public:*:*", "another password"
# What a message about each change contains.
NEWS = {"list": "10.5.0.2", "new service": "fresh-service", "new configuration": "fresh-config", "change": "listened"}
# After another client has got everything. A slow machine can only hide a fault.
QUIET_S = 2
ANY_REQUEST = "ServiceListRequest", {"namespace": "public", "groupName": "other", "pageNo": 1, "pageSize": 1}


def follow_everything(sdk):
    sdk.call("SubscribeServiceRequest", subscription("followed"))
    sdk.listen("listened")
    for kind in ("NamingFuzzyWatchRequest", "ConfigFuzzyWatchRequest"):
        sdk.call(kind, {"groupKeyPattern": "public>>*>>fresh*", "watchType": "WATCH", "initializing": True})
    return sdk


def news_of(sdk):
    text = json.dumps(sdk.received())
    return [name for name, mark in NEWS.items() if mark in text]


class Application:
    """A connection of the user, and one of the administrator that follows the same."""

    def __init__(self, site, login=None):
        self.node = node = site.start()
        token = node.add_user(USER, RESOURCE)
        node.register("followed", "10.5.0.1")
        self.sdk = site.sdk(node, token)
        self.sdk.login = login or self.sdk.login
        self.sdk.call("InstanceRequest", registration("own", "10.5.1.1"))
        follow_everything(self.sdk)
        self.witness = follow_everything(site.sdk(node, node.token))

    def check_silence(self):
        make_news(self.node)
        await_news(self.witness)
        time.sleep(QUIET_S)
        check_equal(news_of(self.sdk), [], "what the connection got without a valid login")
        wait_for(lambda: "pushes-withheld" in json.dumps(self.node.get("/nacre/admin/status")), "the status warns")
        check_equal(self.sdk.try_to_call(*ANY_REQUEST)["errorCode"], 403, "a request with the earlier login")
        self.sdk.try_to_call("HealthCheckRequest", {})
        time.sleep(QUIET_S)
        check_equal(news_of(self.sdk), [], "what the connection got after requests with the earlier login")
        check_equal(self.node.addresses("own"), ["10.5.1.1"], "the instances of the connection")

    def check_return(self, login, request=ANY_REQUEST):
        self.sdk.login = login
        self.sdk.call(*request)
        await_news(self.sdk)


def make_news(node):
    node.register("followed", NEWS["list"])
    node.register(NEWS["new service"], "10.5.0.3")
    node.publish(NEWS["new configuration"], "x")
    node.publish(NEWS["change"], "x")


def await_news(sdk):
    for name in NEWS:
        wait_for(lambda: name in news_of(sdk), f"a message about the {name}")


def test_a_new_password_holds_pushes_back(site):
    app = Application(site)
    app.node.manage("PUT", "user", username=USER, newPassword=NEW_PASSWORD)
    app.check_silence()
    app.check_return({"accessToken": app.node.token_of(USER, NEW_PASSWORD)})


def test_a_health_check_with_a_valid_token_resumes_pushes(site):
    app = Application(site)
    app.node.manage("PUT", "user", username=USER, newPassword=NEW_PASSWORD)
    app.check_silence()
    app.check_return({"accessToken": app.node.token_of(USER, NEW_PASSWORD)}, ("HealthCheckRequest", {}))


def test_a_new_password_holds_pushes_back_from_a_client_without_tokens(site):
    app = Application(site, {"username": USER, "password": password_of(USER)})
    app.node.manage("PUT", "user", username=USER, newPassword=NEW_PASSWORD)
    app.check_silence()
    app.check_return({"username": USER, "password": NEW_PASSWORD})


def test_a_new_user_of_the_same_name_inherits_no_connection(site):
    app = Application(site)
    app.node.manage("DELETE", "user", username=USER)
    app.node.manage("POST", "user", username=USER, password=password_of(USER))
    app.node.manage("POST", "role", username=USER, role="successor")
    app.node.manage("POST", "permission", role="successor", resource=RESOURCE, action="rw")
    app.check_silence()
    app.check_return({"accessToken": app.node.token_of(USER)})


def test_a_removed_permission_holds_pushes_back(site):
    app = Application(site)
    app.node.manage("DELETE", "permission", role=USER, resource=RESOURCE, action="rw")
    app.check_silence()
    app.node.manage("POST", "permission", role=USER, resource=RESOURCE, action="rw")
    app.check_return(app.sdk.login)


def test_an_expired_token_changes_nothing(site):
    node = site.start()
    node.add_user(USER, RESOURCE)
    node.stop()  # the administrator keeps a token that lasts
    node.start(same_data=True, settings=["nacos.core.auth.enabled=true",
                                         "nacos.core.auth.plugin.nacos.token.expire.seconds=8"])
    sdk = follow_everything(site.sdk(node, node.token_of(USER)))
    wait_for(lambda: time.sleep(0.2) or sdk.try_to_call(*ANY_REQUEST)["errorCode"] == 403, "the token expires")
    make_news(node)
    await_news(sdk)
    check(not sdk.has_ended(), "the stream has ended")


def test_a_token_does_not_fit_the_next_user_with_its_name(site):
    """Each new password dates the next token a second later, so it is newer than the next user."""
    node = site.start()
    node.add_user(USER)
    for number in range(8):
        node.manage("PUT", "user", username=USER, newPassword=f"password-{number}")
    token = node.token_of(USER, "password-7")
    node.manage("DELETE", "user", username=USER)
    node.add_user(USER, RESOURCE)
    request = Request("POST", CONFIGS, form(dataId="a", group="G", content="x"))
    check_equal(request.send(node.port, token)[0], 403, "a publish with the token of the removed user")


def test_a_token_fits_another_site_with_the_same_key_and_user(site):
    key = "nacos.core.auth.plugin.nacos.token.secret.key=" + "c2hhcmVkLWJ5LXR3by1zaXRlcy0w" * 2
    home, standby = site.start(key), site.start(key)
    for node in (home, standby):
        node.add_user(USER, RESOURCE)
    request = Request("POST", CONFIGS, form(dataId="a", group="G", content="x"))
    wait_for(lambda: request.send(standby.port, home.token_of(USER))[0] == 200, "the other site accepts a new token")
