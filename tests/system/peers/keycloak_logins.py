"""What a browser does when a person logs in at Keycloak."""

import html
import json
import re
import urllib.parse

from tests.harness import web
from tests.harness.checks import check_equal

CALLBACK = "/nacos/v1/auth/oidc/callback"


def target_of(url):
    return urllib.parse.urlsplit(url)._replace(scheme="", netloc="").geturl()


def fill_in_form(realm, url, user):
    """@returns the parameters with which Keycloak sends the browser back"""
    address = realm.keycloak.address
    status, page, headers = web.send(address, "GET", target_of(url))
    check_equal(status, 200, f"status of the login page: {page}")
    action = html.unescape(re.search(r'<form [^>]*action="([^"]+)"', page.decode())[1])
    cookies = "; ".join(x.partition(";")[0] for x in headers.get_all("Set-Cookie"))
    form = urllib.parse.urlencode({"username": user, "password": realm.passwords[user]})
    status, page, headers = web.send(address, "POST", target_of(action),
                                     {"Cookie": cookies, "Content-Type": "application/x-www-form-urlencoded"}, form)
    check_equal(status, 302, f"status of the login: {page}")
    return dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(headers["Location"]).query))


def application_tokens(realm, client, redirect_uri, user):
    """@returns the tokens that this client gets for the user"""
    query = urllib.parse.urlencode({"client_id": client, "redirect_uri": redirect_uri, "response_type": "code",
                                    "scope": "openid"})
    back = fill_in_form(realm, f"{realm.issuer}/protocol/openid-connect/auth?{query}", user)
    return realm.tokens(client, "authorization_code", code=back["code"], redirect_uri=redirect_uri)


def console_token(realm, node, redirect_uri, user):
    status, text = node.request("POST", "/nacos/v1/auth/oidc/login", redirectUri=redirect_uri)
    check_equal(status, 200, text)
    started = json.loads(text)
    back = fill_in_form(realm, started["url"], user)
    status, text = node.request("POST", CALLBACK, attempt=started["attempt"], redirectUri=redirect_uri, **back)
    check_equal(status, 200, text)
    return json.loads(text)["accessToken"]
