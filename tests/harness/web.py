"""HTTP requests, each on a connection of its own."""

import http.client
import ssl
import typing
import urllib.parse

from tests.harness.checks import TIMEOUT_S

BOUNDARY = b"--end-of-a-field"
MULTIPART = f"multipart/form-data; boundary={BOUNDARY[2:].decode()}"


class Answer(typing.NamedTuple):
    status: int
    body: bytes
    headers: http.client.HTTPMessage

    def status_and_text(self):
        return self.status, self.body.decode()


def send(address, method, target, headers=None, body=None, timeout_s=TIMEOUT_S, certificate=None):
    """Uses TLS if it gets a certificate to trust."""
    if certificate:
        context = ssl.create_default_context(cafile=certificate)
        connection = http.client.HTTPSConnection(address, timeout=timeout_s, context=context)
    else:
        connection = http.client.HTTPConnection(address, timeout=timeout_s)
    try:
        connection.request(method, target, body, headers or {})
        answer = connection.getresponse()
        return Answer(answer.status, answer.read(), answer.headers)
    except ssl.SSLEOFError as error:  # the server has stopped
        raise ConnectionError(error) from error
    finally:
        connection.close()


def request(address, method, path, headers=None, **parameters):
    """The parameters of a POST are a form, which may be longer than a URL. @returns status and text"""
    form = urllib.parse.urlencode(parameters)
    if method == "POST":
        headers = {"Content-Type": "application/x-www-form-urlencoded;charset=UTF-8", **(headers or {})}
        return send(address, method, path, headers, form).status_and_text()
    return send(address, method, f"{path}?{form}", headers).status_and_text()


def bearer(token):
    return {"Authorization": f"Bearer {token}"}


def multipart(**fields):
    """The field `file` is sent as a file."""
    parts = []
    for name, value in fields.items():
        file_name = '; filename="configs.zip"' if name == "file" else ""
        head = f'\r\nContent-Disposition: form-data; name="{name}"{file_name}\r\n\r\n'
        parts += [BOUNDARY, head.encode(), value if isinstance(value, bytes) else value.encode(), b"\r\n"]
    return b"".join([*parts, BOUNDARY, b"--\r\n"])
