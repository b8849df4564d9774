"""Nodes with authentication, their local administrator, and the servers that they trust."""

import json
import pathlib
import re

from tests.harness import commands
from tests.harness.admin_answers import answers_of
from tests.harness.certificates import Authority
from tests.harness.checks import Unavailable, check, check_equal, eventually
from tests.harness.nodes import AUTH_ON, METRICS, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import Run
from tests.harness.web import bearer

TIMEOUT_S = 120
ADMIN_PASSWORD = "password-of-the-local-administrator"
THIS_HOST = "IP:127.0.0.1"
NO_PERMISSION = "authorization failed!"


def caller(node, token):
    return node.get("/nacre/admin/me", accessToken=token)


def refusal(node, token):
    """The reason why the token is refused, or None if it stands for a user, with or without permissions."""
    status, text = node.request("GET", "/nacre/admin/namespaces", bearer(token))
    check(status in (200, 403), f"{status} {text}")
    why = json.loads(text)["message"] if status == 403 else None
    return None if why == NO_PERMISSION and caller(node, token)["user"] else why


class Site:
    def __init__(self, run):
        self.run, self.folder = run, run.folder
        self.authority = Authority(run.folder, "company")
        self.nodes = []

    def start(self, settings, count=1):
        """Replaces the nodes by new ones. @returns them"""
        self.stop()
        self.nodes = self.run.cluster(count, "node") if count > 1 else [self.run.node("node")]
        self.settings = [AUTH_ON, f"nacre.auth.trust-file={self.authority.file}", "nacre.log.level=debug",
                         *settings]
        for node in self.nodes:
            node.patience_s = TIMEOUT_S
        start_all(self.nodes, settings=self.settings)
        first = self.nodes[0]
        form = {"code": first.read_secret("first-admin-code"), "password": ADMIN_PASSWORD}
        eventually(lambda: first.request("POST", "/nacos/v1/auth/users/admin", **form)[0] == 200, TIMEOUT_S,
                   "the administrator is created")
        for node in self.nodes:
            eventually(lambda: caller(node, self.log_in_admin(node))["user"], TIMEOUT_S, "the administrator logs in")
        self.admin = self.log_in_admin(first)
        return self.nodes

    def restart(self, *more_settings):
        """Starts the only node again, with changed settings."""
        self.nodes[0].stop()
        self.nodes[0].start(same_data=True, settings=[*self.settings, *more_settings])

    def stop(self):
        for node in self.nodes:
            check_equal(node.process.poll(), None, "exit status of a node")
            node.stop()
        self.nodes = []

    @staticmethod
    def log_in_admin(node):
        return node.log_in("nacos", ADMIN_PASSWORD)

    def manage(self, method, what, **form):
        status, text = self.nodes[0].request(method, f"/nacos/v3/auth/{what}", bearer(self.admin), **form)
        check_equal(status, 200, f"{method} {what}: {text}")

    def command(self, *words):
        commands.run(self.nodes[0], *words, text="")

    def log_files(self):
        return [pathlib.Path(x.name) for x in self.run.logs]

    def log_text(self):
        return "".join(x.read_text(errors="replace") for x in self.log_files())

    def await_log(self, text):
        eventually(lambda: text in self.log_text(), TIMEOUT_S, f"the log contains {text}")

    def await_provider(self, works):
        """Until the status and the metrics of the first node say this."""
        node = self.nodes[0]

        def is_shown():
            problems = node.get("/nacre/admin/status", accessToken=self.admin)["problems"]
            metric = re.search(r"^nacre_login_provider_up{.*} (\d)", node.request("GET", METRICS)[1], re.M)
            return metric and metric[1] == str(int(works)) and works != ("login-provider-down" in json.dumps(problems))

        eventually(is_shown, TIMEOUT_S, f"the node knows that its provider {'works' if works else 'is down'}")

    def check_hidden(self, *secrets):
        """Neither logs, data folders nor the answers for administrators contain the secrets."""
        seen = answers_of(self.nodes[0], bearer(self.admin))
        files = [*self.log_files(), *(x for node in self.nodes for x in node.folder.rglob("*"))]
        seen |= {str(x): x.read_bytes() for x in files if x.is_file()}
        leaks = [f"{x} in {place}" for place, text in seen.items() for x in secrets if x.encode() in text]
        check(not leaks, "\n".join(leaks))


def play(run, case):
    """Tests search the logs and files of their nodes, so each has a site of its own."""
    own = Run(run.options, run.new_folder("site"))
    try:
        site = Site(own)
        case(site)
        site.stop()
    except Unavailable:
        raise
    except Exception:
        own.show_logs()
        raise
    finally:
        PROCESSES.kill_all()
