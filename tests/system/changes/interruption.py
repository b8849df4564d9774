"""Runs a command through a proxy that lets something else happen just before its first change."""

import http.server
import os
import pty
import subprocess
import threading
import typing

from tests.harness import web
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import command_environment
from tests.system.changes.site import Reply

NO_CHANGES = ("/login", "preview=true", "/configs/check")


class Outcome(typing.NamedTuple):
    """Has the checks of a `Reply`."""

    status: int
    text: str
    changes: list

    def accepted(self):
        check_equal(self.status, 0, f"the exit status after {self.text}")
        check_equal([x.status for x in self.changes if x.status != 409], [200], "the changes of the command")

    def refusal(self):
        check_equal(self.status, 1, f"the exit status after {self.text}")
        check(all(x.status != 200 for x in self.changes), f"a part was changed: {self.changes}")
        return self.changes[-1]

    def check_is_conflict(self):
        self.refusal().check_is_conflict()


class Forwarder(http.server.BaseHTTPRequestHandler):
    def forward(self):
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        request = self.path + body.decode(errors="replace")
        is_change = self.command != "GET" and not any(x in request for x in NO_CHANGES)
        if is_change and not self.server.changes:
            try:
                self.server.record.before_write()
            except Exception as error:  # raised again in the thread of the test
                self.server.error = error
        answer = web.send(self.server.record.me.node.address, self.command, self.path, dict(self.headers), body)
        if is_change:
            self.server.changes.append(Reply(answer.status, answer.body.decode(), None))
        self.send_response_only(answer.status)
        for name, value in answer.headers.items():
            if name.lower() not in ("connection", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(answer.body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(answer.body)

    do_GET = do_POST = do_PUT = do_DELETE = forward


def command(record, *words):
    """As the administrator, on a terminal where all questions get a yes."""
    node, home = record.me.node, record.me.node.folder / record.name
    home.mkdir(exist_ok=True)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Forwarder) as proxy:
        proxy.record, proxy.changes, proxy.error = record, [], None
        threading.Thread(target=proxy.serve_forever, args=[0.01], daemon=True).start()
        terminal, its_end = pty.openpty()
        os.write(terminal, b"y\n" * 3)
        how = {"env": command_environment(home), "capture_output": True, "text": True, "timeout": 2 * TIMEOUT_S}
        try:
            subprocess.run([node.binary, "context", "add", "me", f"127.0.0.1:{proxy.server_port}", "--user", "nacos"],
                           input="secret\n", check=True, **how)
            done = subprocess.run([node.binary, *map(str, words), "--context", "me"], stdin=its_end, check=False, **how)
        finally:
            os.close(terminal)
            os.close(its_end)
            proxy.shutdown()
    if proxy.error:
        raise proxy.error
    return Outcome(done.returncode, done.stdout + done.stderr, proxy.changes)
