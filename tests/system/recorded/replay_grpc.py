"""Plays the gRPC queries that follow the steps of a scenario, and compares responses like replay_config.py.

<MD5> in a request is the md5 in the first response. tests/unit/grpc/ plays sessions that have no steps."""

import contextlib
import itertools

from tests.harness.sdk import Sdk, awaited, envelope, message
from tests.system.recorded.replay_config import differences, fill


def steps_of(sessions):
    """A step for each query. They count as a GET, because they can be repeated."""
    return [
        {"request": {"method": "GET", "path": sent["type"], "message": sent["body"]}, "response": answer}
        for session in sessions
        for sent, answer in itertools.pairwise(session)
        if sent["from"] == "client" and sent["type"].startswith("Query")
    ]


def play(node, step, values):
    """@returns what was wrong"""
    request, expected = fill(step["request"], values), step["response"]
    with contextlib.closing(Sdk(node)) as sdk:
        kind, body = awaited(sdk.begin(message(envelope(request["path"], request["message"]))))
    found = list(differences({"type": expected["type"], **expected["body"]}, {"type": kind, **body}, mask=["md5"]))
    if not found and "promptInfo" in body:
        values.setdefault("MD5", body["promptInfo"]["md5"])
    return found
