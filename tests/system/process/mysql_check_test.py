"""The health check of type MYSQL: a real MariaDB is healthy as long as it takes writes."""

import shutil

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.peers.mariadb import MariaDb
from tests.harness.program import main
from tests.system.process.probed import becomes, configure, gets_result, is_healthy, last_result, put


def test(run):
    check(shutil.which("mariadbd"), "mariadb-server-core is not installed")
    node = run.node()
    node.unprobed = ""
    node.start()
    database = MariaDb(node.folder, "s3cret")
    database.start()
    put(node, "db", database.port)
    checker = {"type": "MYSQL", "user": "probe", "pwd": "s3cret",
               "cmd": "show global variables where variable_name='read_only'"}
    check_equal(configure(node, "db", checker), (200, "ok"), "configured")
    gets_result(node, "db", "answered")
    becomes(node, "db", True)
    database.stop()
    becomes(node, "db", False)
    gets_result(node, "db", "refused")
    database.start("--read-only")
    gets_result(node, "db", "it is read-only (a replica)")
    check(not is_healthy(node, "db"), "a replica")
    database.stop()
    database.start()
    becomes(node, "db", True)
    check_equal(configure(node, "db", {**checker, "pwd": "wrong"}), (200, "ok"), "configured")
    becomes(node, "db", False)
    wait_for(lambda: "1045" in last_result(node, "db"), "the reason is the refused login")
    database.stop()


if __name__ == "__main__":
    main(test, __doc__)
