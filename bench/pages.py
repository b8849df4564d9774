"""Clients that follow a node like the pages of the web console."""

import http.client
import json
import threading
import urllib.parse
from collections.abc import Sequence
from types import TracebackType

from bench.server import Server

# What the start page and a list of services ask for.
PARTS = ("status", "status?node=all", "namespaces", "drafts", "rollouts", "changes?limit=10", "charts",
         "services/unavailable?node=all", "services?limit=100&namespaceId={}")


class Pages:
    """Clients that always wait for the next change. Each user has the headers of a login, and a namespace."""

    def __init__(self, server: Server, users: Sequence[tuple[dict[str, str], str]]) -> None:
        self.port = server.port
        self.stopped = threading.Event()
        self.answers = 0
        self.threads = [threading.Thread(target=self.follow, args=x, daemon=True) for x in users]

    def follow(self, headers: dict[str, str], namespace: str) -> None:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        parts = [("part", f"nacre/admin/{x.format(namespace)}") for x in PARTS]
        revision: list[tuple[str, str]] = []
        while not self.stopped.is_set():
            connection.request("GET", "/nacre/admin/live?" + urllib.parse.urlencode(parts + revision), None, headers)
            try:
                answer = json.load(connection.getresponse())
            except ConnectionError:
                if self.stopped.is_set():  # the node has ended before this request
                    return
                raise
            revision = [("revision", answer["revision"])]
            self.answers += 1

    def __enter__(self) -> "Pages":
        for x in self.threads:
            x.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, value: BaseException | None,
                 trace: TracebackType | None) -> None:
        self.stopped.set()
