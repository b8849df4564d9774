"""The requests, time and memory of `nacre export` and `nacre apply` for 5,000 and 50,000 files."""

import collections
import time

from tests.harness.checks import check, check_equal
from tests.harness.processes import memory_kib
from tests.harness.program import main, require
from tests.harness.proxy import Proxy
from tests.system.folders.repository import FOLDER, REFUSED, has
from tests.system.folders.site import Site
from tests.system.publishing.command import NAMESPACE

SMALL, LARGE, GROUPS, REQUESTS_MAX = 5_000, 50_000, 50, 20
# A step that is quadratic would cost ten times as much for each file.
GROWTH_MAX = 3 * LARGE / SMALL

Cost = collections.namedtuple("Cost", "cpu_s command_kib")


def contents(count, release):
    return {f"G{x % GROUPS}/app-{x}.yaml": "".join(f"key{y}: value {x} of release {release}\n" for y in range(35))
            for x in range(count)}


def costs_of(run, count):
    site = Site(run)
    site.start()
    costs = {}

    def measure(step, repository, command, *words):
        figures = repository.home / "figures"
        began, node_s = time.monotonic(), site.node.cpu_s()
        output = repository.execute("/usr/bin/time", "-o", figures, "-f", "%U %M", run.nacre, command, FOLDER, "-n",
                                    NAMESPACE, *words)
        user_s, kib = map(float, figures.read_text().split())
        costs[step] = Cost(user_s + site.node.cpu_s() - node_s, kib)
        print(f"{count} files, {step}: {time.monotonic() - began:.2f} s, {costs[step].cpu_s:.2f} s of CPU time, "
              f"command {kib / 1024:.0f} MiB, node so far {memory_kib(site.node.process.pid, 'VmHWM') // 1024} MiB")
        return output

    author, reader = site.repository(), site.repository()
    author.export()
    author.write(contents(count, 1))
    has(measure("apply, all new", author, "apply", "--yes"), f"applied: {count} configurations")
    measure("export", reader, "export")
    check(reader.files() == contents(count, 1), "the exported files differ")
    has(measure("apply, unchanged", reader, "apply", "--yes", "--prune"), f"{count} unchanged")

    proxy = Proxy(site.node.port)
    proxy.delay(0.001)  # so that it lists all requests
    reader.apply("--prune", NACRE_SERVER=proxy.address)
    print(f"{count} files, apply, unchanged: {len(proxy.hits)} requests")
    check(0 < len(proxy.hits) <= REQUESTS_MAX, f"the requests: {proxy.hits}")

    last = max(contents(count, 2))
    reader.write(contents(count, 2) | {last: "a: ["})
    reader.apply(status=REFUSED)
    check_equal(site.content("G0/app-0.yaml"), contents(1, 1)["G0/app-0.yaml"], "the first file, if the last is broken")
    reader.write({last: "a: 1"})
    has(measure("apply, all changed", reader, "apply", "--yes"), f"applied: {count} configurations")
    site.node.stop()
    return costs


def test(run):
    require("/usr/bin/time")
    small, large = costs_of(run, SMALL), costs_of(run, LARGE)
    for step in small:
        check(all(y <= GROWTH_MAX * max(x, 0.05) for x, y in zip(small[step], large[step], strict=True)),
              f"{step} grows faster than the folder: {small[step]}, {large[step]}")


if __name__ == "__main__":
    main(test, __doc__)
