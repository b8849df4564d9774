"""HTTP requests to peers."""

import http.client
import urllib.parse

from tests.harness.checks import TIMEOUT_S


def send(address, method, target, headers=None, body=None):
    """@returns status, text and headers of the answer"""
    connection = http.client.HTTPConnection(address, timeout=TIMEOUT_S)
    try:
        connection.request(method, target, body, headers or {})
        answer = connection.getresponse()
        return answer.status, answer.read().decode(), answer.headers
    finally:
        connection.close()


def request(address, method, path, headers=None, **parameters):
    """The parameters of a POST are a form, which may be longer than a URL. @returns status and text"""
    form = urllib.parse.urlencode(parameters)
    if method == "POST":
        headers = {"Content-Type": "application/x-www-form-urlencoded;charset=UTF-8", **(headers or {})}
        return send(address, method, path, headers, form)[:2]
    return send(address, method, f"{path}?{form}", headers)[:2]
