"""Servers in Java: their download with Maven, and the options of their JVM."""

import socket

from tests.harness.downloads import fetch

DEPENDENCY_PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0"
# These servers run briefly, so a fast start counts more than fast code.
SMALL_JVM = ("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")


def download(folder, goal, *options):
    """Runs a goal of Maven's dependency plugin in this folder."""
    fetch(["mvn", "-B", "-q", f"{DEPENDENCY_PLUGIN}:{goal}", *options], folder)


def jvm_options(folder):
    """The JVM keeps its files in this folder, and finds the machine's name without a name server."""
    hosts = folder / "hosts"
    hosts.write_text(f"127.0.0.1 localhost {socket.gethostname()}\n")
    return [*SMALL_JVM, f"-Duser.home={folder}", f"-Djava.io.tmpdir={folder}", f"-Djdk.net.hosts.file={hosts}"]
