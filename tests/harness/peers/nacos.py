"""Nacos for a test: version 3.1.0, or the server that the options name.

A program passes `add_options`, `install` and `own_network` to `main`, and calls `start` or `start_cluster`."""

import os
import secrets

from tests.harness.checks import Unavailable, check
from tests.harness.nodes import start_all
from tests.harness.peers import nacos_server
from tests.harness.peers.nacos_api import NacosApi

PASSWORD_VARIABLE = "NACRE_TEST_NACOS_PASSWORD"


def add_options(parser):
    group = parser.add_argument_group("another Nacos than 3.1.0 (see tests/system/peers/README.md)")
    group.add_argument("--nacos", metavar="HOST:PORT[,...]", default=os.environ.get("NACRE_TEST_NACOS"),
                       help="all members of a running Nacos (default: $NACRE_TEST_NACOS)")
    group.add_argument("--nacos-user", metavar="NAME",
                       default=os.environ.get("NACRE_TEST_NACOS_USER", nacos_server.ADMIN),
                       help=f"its administrator, if ${PASSWORD_VARIABLE} has a password "
                            "(default: $NACRE_TEST_NACOS_USER, or nacos)")
    group.add_argument("--nacos-command", metavar="COMMAND", default=os.environ.get("NACRE_TEST_NACOS_COMMAND"),
                       help="a shell command that runs one server (default: $NACRE_TEST_NACOS_COMMAND)")
    parser.set_defaults(nacos_password=os.environ.get(PASSWORD_VARIABLE) or None)


def install(options):
    check(not (options.nacos and options.nacos_command), "--nacos and --nacos-command exclude each other")
    if not options.nacos:
        command_of(options)


def own_network(options):
    return not options.nacos


def start(run, auth=None, properties=None):
    """One server that is ready. It has authentication, unless `auth` is False or a running server has none.
    The test is skipped if a running server doesn't fit `auth`, or would need `properties`."""
    return start_cluster(run, 1, auth, properties)[0]


def start_cluster(run, count=3, auth=None, properties=None):
    """The members of a cluster that is ready. A running cluster may have more than `count`."""
    if run.options.nacos:
        return running_cluster(run.options, count, auth, properties)
    password = None if auth is False else secrets.token_hex(16)
    properties = {**nacos_server.auth_properties(bool(password)), **(properties or {})}
    return start_members(run, count, command_of(run.options), password, properties)


def start_members(run, count, command, password, properties):
    members = [nacos_server.Nacos(run, f"nacos-{x + 1}", command, password, properties) for x in range(count)]
    for member in members:
        member.members = members
    start_all(members)
    if password:
        members[0].create_admin()
        for member in members:
            member.await_login()
    return members


def command_of(options):
    if options.nacos_command:
        return ["sh", "-c", options.nacos_command]
    return nacos_server.install(options.downloads)


def running_cluster(options, count, auth, properties):
    password = options.nacos_password
    members = [RunningNacos(x, options.nacos_user, password) for x in options.nacos.split(",")]
    if len(members) < count:
        raise Unavailable(f"needs a Nacos cluster of {count}")
    if auth not in (None, bool(password)):
        raise Unavailable(f"needs a Nacos {'with' if auth else 'without'} authentication")
    if properties:
        raise Unavailable("needs a Nacos with settings of its own")
    for member in members:
        member.members = members
        if password:
            member.token = member.log_in(member.user, password)
            check(member.token, f"{member.address} refuses the login of {member.user}")
    return members


class RunningNacos(NacosApi):
    """A server that the test has not started. Tests use names of their own there, and remove what they add."""

    def skip(self):
        raise Unavailable("needs a Nacos whose process it controls")

    start = stop = kill = restart = freeze = resume = skip
