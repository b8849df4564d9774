"""Plays recorded scenarios of configurations and of the AI registry. Compares responses like replay.py,
but texts must be equal to the byte, and the words of a `message` don't count. Steps can contain more:

zip       in a request: entries of an archive, sent as the file of the form. In a response: those
          that the archive has
during    requests that are made `after` some seconds, while this one waits, with their responses
headers   in a response: headers that it must have
took      the shortest and longest duration of the request in seconds
capture   values of the response: later requests contain them as <NAME>
also      another response that is right, where the recorded server was at fault
"""

import http.client
import io
import json
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import zipfile

from tests.harness.web import MULTIPART, multipart
from tests.system.recorded import answers

# Values that differ between servers.
OWN_VALUES = {
    "createTime",
    "createdTime",
    "extInfo",
    "gmtCreate",
    "gmtModified",
    "id",
    "lastModified",
    "lastModifiedTime",
    "message",
    "modifyTime",
    "nid",
    "timestamp",
}
# What a loaded machine may add to a duration.
LATE_S = 5


def fill(x, values):
    """Replaces each <NAME> by the captured value."""
    if isinstance(x, str):
        for name, value in values.items():
            x = x.replace(f"<{name}>", str(value))
        return x
    if isinstance(x, dict):
        return {key: fill(value, values) for key, value in x.items()}
    return [fill(value, values) for value in x] if isinstance(x, list) else x


def form_with_file(fields, entries):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, text in entries.items():
            archive.writestr(name, text)
    return multipart(**{name: str(x) for name, x in fields.items()}, file=file.getvalue())


def encode(request):
    """The target, the body and the headers of a request."""
    target, headers, body = request["path"], dict(request.get("headers", {})), None
    form = urllib.parse.urlencode(request["params"]) if isinstance(request["params"], dict) else ""
    how = request.get("body", "form" if request["method"] == "POST" else "query")
    if "zip" in request:
        body = form_with_file(request["params"], request["zip"])
        headers["Content-Type"] = MULTIPART
    elif how == "form":
        body = form.encode()
        headers.setdefault("Content-Type", "application/x-www-form-urlencoded")
    elif how == "json":
        body = json.dumps(request["params"]).encode()
        headers["Content-Type"] = "application/json"
    elif form:
        target += ("&" if "?" in target else "?") + form
    return target, body, headers


def call(address, request):
    target, body, headers = encode(request)
    message = urllib.request.Request(
        f"http://{address}{target}", data=body, method=request["method"], headers=headers
    )
    try:
        with urllib.request.urlopen(message, timeout=60) as response:
            status, received, content = response.status, response.headers, response.read()
    except urllib.error.HTTPError as error:
        status, received, content = error.code, error.headers, error.read()
    except (OSError, http.client.HTTPException) as error:
        return {"status": 0, "headers": {}, "text": str(error), "json": None}
    response = {
        "status": status,
        "headers": {name.lower(): value for name, value in received.items()},
        "json": None,
    }
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            response["zip"] = {x: archive.read(x).decode() for x in archive.namelist()}
    response["text"] = content.decode(errors="replace")
    answers.keep(request, status, received.get("Content-Type"), response["text"])
    try:
        response["json"] = json.loads(response["text"])
    except ValueError:
        pass
    return response


def differences(expected, actual, place="", mask=()):
    """What the response lacks. A recorded null or empty text leaves the value open, and the elements
    of a list may come in any order."""
    key = place.rsplit(".", 1)[-1]
    if expected in (None, "") and key != "data":
        return
    if key in OWN_VALUES or key in mask:
        if type(expected) is not type(actual):
            yield f"{place}: expected a {type(expected).__name__}, got {actual!r}"
    elif isinstance(expected, dict) and isinstance(actual, dict):
        for name, value in expected.items():
            yield from differences(value, actual.get(name), f"{place}.{name}", mask)
    elif isinstance(expected, list) and isinstance(actual, list):
        rest = list(actual)
        for element in expected:
            equal = [x for x in rest if not any(differences(element, x, "", mask))]
            if not equal:
                yield f"{place}: {element!r} is missing in {rest!r}"
                return
            rest.remove(equal[0])
        if rest:
            yield f"{place}: unexpected {rest!r}"
    elif key == "opType":  # padded in some versions
        if expected.rstrip() != str(actual).rstrip():
            yield f"{place}: expected {expected!r}, got {actual!r}"
    elif expected != actual:
        yield f"{place}: expected {expected!r}, got {actual!r}"


def lines_of(name, text):
    """Metadata may have any order and quotes."""
    if not name.startswith("."):
        return text
    return sorted(x.strip("- '\"").replace("'", "").replace('"', "") for x in text.splitlines())


def media_type(text):
    return (text or "").split(";")[0].strip().lower()


def compare_loosely(expected, actual):
    """Only the status, and the code of a result object."""
    if expected["status"] in (0, 500) and actual["status"] in (400, 403, 404):
        return  # the recorded server blamed itself for bad input
    if actual["status"] != expected["status"]:
        yield f"expected status {expected['status']}, got {actual['status']}"
    body = expected.get("json")
    code = body.get("code") if isinstance(body, dict) else None
    if code is not None and (actual["json"] or {}).get("code") != code:
        yield f"expected code {code}, got {actual['text'][:200]!r}"


def compare(step, expected, actual):
    if step.get("loose"):
        yield from compare_loosely(expected, actual)
        return
    if actual["status"] != expected["status"]:
        yield f"expected status {expected['status']}, got {actual['status']}: {actual['text'][:200]!r}"
        return
    headers = actual["headers"]
    wanted_type = expected.get("content_type")
    if wanted_type and media_type(headers.get("content-type")) != media_type(wanted_type):
        yield f"expected content type {wanted_type}, got {headers.get('content-type')}"
    for name, value in expected.get("headers", {}).items():
        if headers.get(name.lower()) != value:
            yield f"expected header {name}: {value}, got {headers.get(name.lower())}"
    if "took" in expected:
        shortest, longest = expected["took"]
        if not shortest <= actual["seconds"] <= longest + LATE_S:
            yield f"took {actual['seconds']:.1f} s instead of {shortest} to {longest} s"
    if "zip" in expected:
        entries = {x: lines_of(x, text) for x, text in expected["zip"].items()}
        found = {x: lines_of(x, text) for x, text in actual.get("zip", {}).items()}
        if entries != found:
            yield f"expected the archive {entries!r}, got {found!r}"
    elif "json" in expected:
        yield from differences(expected["json"], actual["json"], "", step.get("mask", ()))
    elif "text" in expected and actual["text"] != expected["text"]:
        yield f"expected {expected['text'][:200]!r}, got {actual['text'][:200]!r}"


def check(step, actual):
    found = list(compare(step, step["response"], actual))
    if found and "also" in step and not list(compare(step, step["also"], actual)):
        return []
    return found


def value_at(response, path):
    value = response["json"]
    try:
        for key in path:
            value = value[key]
    except (KeyError, IndexError, TypeError):
        return 0
    return value


def play(address, step, values):
    """Plays one step, and adds the captured values to `values`. Returns what was wrong."""
    request = fill(step["request"], values)
    complaints = []

    def play_meanwhile(other):
        time.sleep(other["after"])
        complaints.extend(check(other, call(address, fill(other["request"], values))))

    others = [
        threading.Thread(target=play_meanwhile, args=[x]) for x in step["request"].get("during", ())
    ]
    begin = time.monotonic()  # before the others start to wait, or the request could seem too short
    for x in others:
        x.start()
    response = call(address, request)
    response["seconds"] = time.monotonic() - begin
    for x in others:
        x.join()
    for name, path in step.get("capture", {}).items():
        values[name] = value_at(response, path)
    return complaints + check(step, response)
