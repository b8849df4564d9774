"""Publishes all the time, at the site that accepts it, and records each acknowledged publish."""

import collections
import contextlib
import http.client
import itertools
import json
import threading
import time
import urllib.parse

from tests.harness.checks import TIMEOUT_S, check, wait_for
from tests.harness.nodes import CONFIGS

PORT = 8848
NAMESPACE = "prod"
USER = ("shop", "the-password-of-shop")
# Its content is a number that rises. All other configurations are published once.
LISTENED = "shop.yaml"
INTERVAL_S = 0.25
PUBLISHES_PER_GROUP = 100
LARGE_BYTES = 1_000_000

Publish = collections.namedtuple("Publish", "at site number group data_id content")


def group_of(number):
    """New groups appear during the whole drill."""
    return f"team-{number // PUBLISHES_PER_GROUP}"


class Publisher:
    """It stays at a site until that refuses or fails, so it doesn't write to an old home that has returned."""

    def __init__(self, sites):
        self.sites = collections.deque(sites)
        self.tokens = {x: x.nodes[0].await_login(*USER) for x in sites}
        self.acknowledged, self.excused = [], set()
        self.large_left = 0
        # Held during each publish. A check holds it to see the sites at rest.
        self.pause = threading.Lock()
        self.thread = threading.Thread(target=self.publish_for_ever, daemon=True)
        self.thread.start()

    def publish_for_ever(self):
        for number in itertools.count(1):
            with self.pause:
                if not self.publish(number):
                    self.sites.rotate()
            time.sleep(INTERVAL_S)

    def publish(self, number):
        site, group, data_id, content = self.sites[0], "DEFAULT_GROUP", LISTENED, str(number)
        if number % 2:
            group, data_id = group_of(number), f"release-{number}.yaml"
            content += "x" * LARGE_BYTES if self.large_left else ""
        form = {"tenant": NAMESPACE, "group": group, "dataId": data_id, "content": content}
        try:
            with self.connection_to(site.nodes[number % len(site.nodes)]) as connection:
                if self.request(connection, site, "POST", CONFIGS, form) != (200, "true"):
                    return False
        except (OSError, http.client.HTTPException):
            return False
        self.large_left -= len(content) > LARGE_BYTES
        self.acknowledged.append(Publish(time.monotonic(), site.name, number, group, data_id, content))
        return True

    @staticmethod
    def connection_to(node):
        return contextlib.closing(http.client.HTTPConnection(node.ip, node.port, timeout=TIMEOUT_S))

    def request(self, connection, site, method, path, parameters):
        headers = {"accessToken": self.tokens[site], "Content-Type": "application/x-www-form-urlencoded"}
        text = urllib.parse.urlencode(parameters)
        target, body = (f"{path}?{text}", None) if method == "GET" else (path, text)
        connection.request(method, target, body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def await_publishes(self, site, count):
        """@returns the next ones that this site acknowledges"""
        before = len(self.acknowledged)

        def new():
            found = [x for x in self.acknowledged[before:] if x.site == site.name]
            return len(found) >= count and found

        return wait_for(new, f"{site.name} accepts {count} publishes")

    def missing_at(self, site, node):
        """@returns the publishes that must be there, and aren't"""
        current = {(x.group, x.data_id): x for x in list(self.acknowledged) if x.number not in self.excused}
        with self.connection_to(node) as connection:
            def has(x):
                key = {"tenant": NAMESPACE, "group": x.group, "dataId": x.data_id}
                status, text = self.request(connection, site, "GET", CONFIGS, key)
                # A later publish may have been applied without an answer.
                return status == 200 and (int(text) >= x.number if x.data_id == LISTENED else text == x.content)

            return [x for x in current.values() if not has(x)]

    def excuse_what_was_not_passed_on(self, survivor, since):
        """Only publishes of the lost home after this moment may be missing. @returns a note"""
        with self.pause:
            missing = self.missing_at(survivor, survivor.nodes[0])
            self.excused |= {x.number for x in missing if x.at >= since and x.site != survivor.name}
        check_none([x for x in missing if x.number not in self.excused], f"at {survivor.name}")
        return f"{len(missing)} had not been passed on"

    def check_nothing_is_lost(self):
        """@returns a note"""
        with self.pause:
            last = self.acknowledged[-1]
            for site in self.sites:
                site.await_content(last.data_id, last.content, group=last.group)
                for node in site.nodes:
                    deadline = time.monotonic() + TIMEOUT_S
                    while (missing := self.missing_at(site, node)) and time.monotonic() < deadline:
                        time.sleep(1)
                    check_none(missing, f"at {node.address} of {site.name}")
            return f"{len(self.acknowledged)} publishes"

    def check_history(self, site):
        """Publishes that a lost home had not passed on stay in its history."""
        with self.connection_to(site.nodes[0]) as connection:
            for x in (x for x in self.acknowledged if x.number in self.excused and x.data_id != LISTENED):
                key = {"search": "accurate", "tenant": NAMESPACE, "group": x.group, "dataId": x.data_id}
                status, text = self.request(connection, site, "GET", "/nacos/v1/cs/history", key)
                check(status == 200 and json.loads(text)["totalCount"], f"the history of {x.data_id}: {text}")


def check_none(missing, where):
    names = ", ".join(f"{x.group}/{x.data_id} of {x.site}" for x in missing[:5])
    check(not missing, f"{len(missing)} acknowledged publishes are missing {where}, such as {names}")
