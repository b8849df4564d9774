"""Three nodes return the sample data byte for byte: after it was loaded, after a restart, and after a
backup was restored. Then two users change the same configuration at the same time."""

import concurrent.futures
import hashlib
import threading

from tests.harness import commands
from tests.harness.checks import check, wait_for
from tests.harness.nodes import start_all
from tests.harness.program import main
from tests.harness.sample import mall
from tests.harness.sample.loader import config_key
from tests.harness.sample.server import BUSY
from tests.harness.sample.site import Site


def command(node, *words):
    commands.run(node, *words, "--data-dir", node.data, server=False)


def start_again(site):
    start_all(site.nodes, same_data=True, settings=site.settings)
    site.await_sample(site.sample.stored_part())


def restart(site):
    for node in site.nodes:
        node.kill()
    start_again(site)


def restore(site, file):
    """All nodes lose their data. The last one gets the backup of the first one, and passes it on."""
    first = site.nodes[0]
    command(first, "backup", file, "--port", str(first.port))
    for node in site.nodes:
        node.kill()
        node.data.rename(node.folder / "lost")
    command(site.nodes[-1], "restore", file)
    start_again(site)


def publish_at_once(site):
    """Each user replaces the version that both have read, at another node."""
    config = site.sample.config(mall.PRODUCTION, mall.GATEWAY)
    key, condition = config_key(config), {"casMd5": hashlib.md5(config.content.encode()).hexdigest()}
    users = [site.as_user(x.name, node) for node, x in enumerate((mall.EDITOR, mall.OPERATOR))]
    contents = [f"{config.content}# 修改 {number}\n" for number in range(len(users))]
    together = threading.Barrier(len(users))

    def publish(user, content):
        statuses = []

        def is_answered():
            statuses.append(user.request("POST", "v3/admin/cs/config", condition, **key, content=content)[0])
            return statuses[-1] != BUSY

        together.wait()
        wait_for(is_answered, "the cluster has a leader")
        return statuses

    with concurrent.futures.ThreadPoolExecutor(len(users)) as threads:
        statuses = list(threads.map(publish, users, contents))
    # A publish that got the answer "busy" may have won, which makes its own repetition fail.
    accepted = [x for x, own in zip(contents, statuses) if own[-1] == 200]
    possible = accepted or [x for x, own in zip(contents, statuses) if BUSY in own]
    check(len(accepted) <= 1 and possible and all(x[-1] in (200, 500) for x in statuses), f"statuses: {statuses}")

    def all_agree():
        seen = {(x.read("v3/client/cs/config", **key) or {}).get("content") for x in site.servers}
        return len(seen) == 1 and seen.pop() in possible

    wait_for(all_agree, "all nodes return the accepted version")


def test(run):
    check(mall.generate() == mall.generate(), "the generator returns other data each time")
    site = Site(run.cluster(3), has_logins=True)
    site.start()
    print("passed: each node returns the sample")
    restart(site)
    print("passed: also after a restart")
    restore(site, run.folder / "nacre.backup")
    print("passed: also from a backup")
    publish_at_once(site)
    print("passed: of two changes at the same time, one is accepted")


if __name__ == "__main__":
    main(test, __doc__)
