"""Runs Spring Cloud and Dubbo applications against a node of nacre: see README.md."""

import json
import pathlib
import signal
import time

from tests.clients.apps import stacks
from tests.clients.apps.stacks import START_S
from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.network import become_a_host
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require
from tests.harness.report import Report

# The time limit for a change to appear in the list, and to reach the consumer.
SHORT_S = 5
# Until clients have found the node again: they try at growing pauses and register every 3 s.
BACK_S = 10
# How long calls are watched for what should not happen.
WATCH_S = 2


class Case:
    """A node, two providers, a consumer."""

    def __init__(self, run, stack):
        self.run = run
        self.stack = stack
        self.name = stack.label.replace(", ", "-").replace(" ", "-")
        self.work = run.new_folder(self.name)
        self.node = run.node(f"{self.name}-node")
        if stack.variant == "persistent":
            self.node.unprobed = ""
        self.providers = [
            stacks.Provider(self.work / name, self.open_log(name), PORTS.take())
            for name in ("provider-1", "provider-2")
        ]
        self.consumer = stacks.Consumer(self.work / "consumer", self.open_log("consumer"))

    def open_log(self, name):
        return self.run.log(f"{self.name}-{name}")

    def start_node(self):
        """With the data of its last run."""
        with_users = self.stack.variant == "users"
        settings = ["nacos.core.auth.enabled=true"] if with_users else []
        self.node.start(same_data=True, settings=settings)
        credential = self.node.data / "local-credential"
        self.node.token = credential.read_text().split()[-1]

    def start(self, provider, **options):
        if provider.process and provider.process.poll() is None:
            PROCESSES.end(provider.process)  # A failed check has left it.
        folder = str(provider.folder)
        provider.start(self.stack.provider(folder, self.node.address, provider.port, **options))

    def listed(self, services):
        hosts = [host for service in services for host in self.node.hosts(service)]
        return sorted(host["port"] for host in hosts if host["healthy"])

    def until_listed(self, providers, within_s):
        """Until exactly these are in all lists. @returns the moment"""

        def probe():
            for provider in providers:
                provider.check_alive()
            return all(self.listed(services) == ports for services in self.stack.services)

        ports = sorted(provider.port for provider in providers)
        eventually(probe, within_s, f"{ports} are listed and no others")
        return time.monotonic()

    def until_served(self, providers, since, within_s):
        """Until each of these has served a call. @returns the moment"""

        def probe():
            self.consumer.check_alive()
            return all(provider.port in self.consumer.served(since) for provider in providers)

        ports = sorted(provider.port for provider in providers)
        eventually(probe, within_s, f"calls reach {ports}")
        return time.monotonic()

    def watch(self, wanted):
        """All calls of some time have to be served, by exactly these. @returns how many by each"""
        start = time.monotonic()
        time.sleep(WATCH_S)
        failed, served = self.consumer.failed(start), self.consumer.served(start)
        check(not failed, f"{len(failed)} calls failed, the last {failed and failed[-1].text}")
        counts = [served.pop(provider.port, 0) for provider in wanted]
        check(all(counts), f"of these not all were called: {counts}")
        check(not served, f"these ports should not be called: {dict(served)}")
        return "+".join(map(str, counts))

    def gone(self, provider, rest, since):
        """After the end of one provider: the list is clean and the consumer knows, soon."""
        clean = self.until_listed(rest, SHORT_S) - since
        heard = time.monotonic()

        def is_quiet():
            failed = self.consumer.failed(since)
            return time.monotonic() - max([heard, *(call.at for call in failed)]) > 1

        eventually(is_quiet, SHORT_S + 1, "calls do not fail any more")
        counts = self.watch(rest)
        alive = [other.port for other in rest]
        to_it = [call.at for call in self.consumer.since(since) if call.port not in alive]
        last = to_it[-1] - since if to_it else 0
        return (
            f"list clean after {clean:.2f} s, last call to it after {last:.2f} s, "
            f"{len(self.consumer.failed(since))} calls failed; then {counts} served"
        )


def both_serve(case):
    "two providers and a consumer start, calls reach both"
    case.start_node()
    if case.stack.variant == "users":
        # Only then does the node record its callers.
        check_equal(case.node.set_password("nacos", stacks.PASSWORD)[0], 0, "exit status of nacre password")
        case.stack.add_users(case.node)
    start = time.monotonic()
    for provider in case.providers:
        case.start(provider)
    listed = case.until_listed(case.providers, START_S) - start
    begin = time.monotonic()
    case.consumer.start(case.stack.consumer(str(case.consumer.folder), case.node.address))
    served = case.until_served(case.providers, begin, START_S) - begin
    counts = case.watch(case.providers)
    return (
        f"listed {listed:.1f} s after their start, "
        f"consumer at work {served:.1f} s after its own; {counts}"
    )


def kill_provider(case):
    "kill -9 of a provider"
    victim, rest = case.providers
    since = time.monotonic()
    PROCESSES.end(victim.process, signal.SIGKILL)
    return case.gone(victim, [rest], since)


def restart_provider(case):
    "restart of the provider on its port"
    start = time.monotonic()
    case.start(case.providers[0])
    listed = case.until_listed(case.providers, START_S)
    served = case.until_served(case.providers, start, SHORT_S + listed - start)
    failed = case.consumer.failed(start)
    check(not failed, f"{len(failed)} calls failed, the last {failed and failed[-1].text}")
    counts = case.watch(case.providers)
    return (
        f"listed {listed - start:.1f} s after its start, "
        f"serves {max(served - listed, 0):.2f} s later; {counts}"
    )


def terminate_provider(case):
    "SIGTERM to a provider"
    victim, rest = case.providers
    since = time.monotonic()
    victim.process.terminate()
    note = case.gone(victim, [rest], since)
    PROCESSES.wait(victim.process, 30)
    return note


def kill_node(case):
    "kill -9 of the node and restart on its port"
    case.start(case.providers[0])
    case.until_listed(case.providers, START_S)
    case.until_served(case.providers, time.monotonic(), SHORT_S)
    since = time.monotonic()
    case.node.kill()
    time.sleep(WATCH_S)
    away = len(case.consumer.since(since))
    failed = case.consumer.failed(since)
    check(not failed, f"{len(failed)} of {away} calls failed while the node was away")
    begin = time.monotonic()
    case.start_node()
    ready = time.monotonic()
    listed = case.until_listed(case.providers, BACK_S)
    case.until_served(case.providers, listed, SHORT_S)
    counts = case.watch(case.providers)
    failed = [call.at for call in case.consumer.failed(begin)]
    # Providers come back up to 3 s after the consumer asks: see README.md.
    gap = f", within {failed[-1] - failed[0]:.2f} s" if failed else ""
    return (
        f"none of {away} calls failed while it was away; "
        f"all listed again {listed - ready:.2f} s after it was ready, "
        f"{len(failed)} calls failed until then{gap}; {counts}"
    )


def kill_provider_again(case):
    "kill -9 of a provider after that"
    return kill_provider(case)


def log_in_wrongly(case):
    "start of a provider with a wrong password, and then with the right one"
    provider, other = case.providers
    case.start(provider, password="wrong")
    log = pathlib.Path(provider.log.name)
    # Nacos' text for all refused logins.
    eventually(lambda: "user not found!" in log.read_text(), START_S, "its log has the reason")
    case.watch([other])
    return restart_provider(case)


def lack_nothing(case):
    "no application lacks a permission"
    # Dubbo takes a refused configuration for a missing one, so its calls can't show this.
    callers = case.node.get("/nacre/admin/callers")["callers"]
    check_equal({x["user"] for x in callers} & {"provider", "consumer"}, {"provider", "consumer"}, "the users")
    check_equal([(x["user"], x["needs"]) for x in callers if x["user"] and x["needs"]], [], "missing permissions")


def map_interface(case):
    "the interface is mapped to both applications"
    path = "/nacos/v1/cs/configs"
    status, text = case.node.request("GET", path, dataId="stack.Ports", group="mapping")
    wanted = ["stack-provider-1", "stack-provider-2"]
    check_equal((status, sorted(text.split(","))), (200, wanted), "applications")
    return text


def change_rules(case):
    "five changes of a rule make the only provider register again, and fail no call"
    since = time.monotonic()
    [[service]] = case.stack.services
    address = f"0.0.0.0:{case.providers[1].port}"
    for timeout in map(str, range(2001, 2006)):
        rule = {"configVersion": "v2.7", "scope": "service", "key": "stack.Ports", "enabled": True,
                "configs": [{"addresses": [address], "side": "provider", "parameters": {"timeout": timeout}}]}
        case.node.request("POST", "/nacos/v1/cs/configs", dataId="stack.Ports::.configurators", group="dubbo",
                          content="\n".join(f"{key}: {json.dumps(value)}" for key, value in rule.items()))
        wait_for(lambda: [x["metadata"].get("timeout") for x in case.node.hosts(service)] == [timeout],
                 "the provider applies the rule")
        case.watch(case.providers[1:])
    check_equal(case.consumer.failed(since)[:1], [], "failed calls")
    return f"{len(case.consumer.since(since))} calls"


def configure(case):
    "a bean gets a configured value and its changes, also after a restart of the node"

    def publish(value):
        form = {"dataId": "app.yaml", "group": "DEFAULT_GROUP", "content": f"stack.value: {value}"}
        answer = case.node.request("POST", "/nacos/v1/cs/configs", **form)
        check_equal(answer, (200, "true"), f"POST {form}")
        return time.monotonic()

    def until_seen(value, within_s):
        def probe():
            app.check_alive()
            return app.values[-1:] == [value]

        eventually(probe, within_s, f"the bean has the value {value}")
        return time.monotonic()

    publish("first")
    app = stacks.Configured(case.work / "configured", case.open_log("configured"))
    app.start(case.stack.configured(str(app.folder), case.node.address))
    until_seen("first", START_S)
    published = publish("second")
    seen = until_seen("second", SHORT_S) - published
    case.node.kill()
    case.start_node()
    published = publish("third")
    seen_again = until_seen("third", BACK_S) - published
    check_equal(app.values, ["first", "second", "third"], "values")
    return f"seen {seen:.2f} s after the change, and {seen_again:.2f} s after the next"


CHECKS = (
    both_serve,
    kill_provider,
    restart_provider,
    terminate_provider,
    kill_node,
    kill_provider_again,
)
CHECKS_OF = {
    "by application": (both_serve, map_interface, *CHECKS[1:]),
    "rules": (both_serve, kill_provider, change_rules),
    "users": (both_serve, lack_nothing, kill_provider, kill_node, log_in_wrongly),
    # Only their health differs. The node's restart with persistent instances is tested in
    # tests/system/process, and Spring doesn't deregister them when it stops.
    "persistent": (both_serve, kill_provider, restart_provider),
}


def checks_of(stack):
    checks = CHECKS_OF.get(stack.variant, CHECKS)
    return (*checks, configure) if stack.language == "spring" else checks


def run_stack(run, stack, report):
    earlier_logs, earlier_failures = len(run.logs), report.counts["failed"]
    case = Case(run, stack)
    for function in checks_of(stack):
        if not report.attempt(f"{stack.label}: {function.__doc__}", function, case) and function is both_serve:
            break
    PROCESSES.kill_all()  # the next stack has its own node
    if report.counts["failed"] == earlier_failures:
        run.close_logs(run.logs[earlier_logs:])


def add_options(parser):
    parser.add_argument("--only", default="", metavar="TEXT", help="stacks with this text in their names")


def install(options):
    require(*stacks.Stack.tools)
    every = (kind(options.downloads / "sdks", variant) for kind, variant in stacks.ALL)
    options.stacks = [x for x in every if options.only in x.label]
    check(options.stacks, f"no stack has {options.only} in its name")
    for stack in options.stacks:
        stack.install()


def test(run):
    become_a_host()
    report = Report()
    for stack in run.options.stacks:
        run_stack(run, stack, report)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
