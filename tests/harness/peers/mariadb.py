"""A real MariaDB."""

import os
import signal
import subprocess

from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES


class MariaDb:
    """A server of its own, with a user for checks."""

    def __init__(self, folder, password):
        self.folder = folder
        self.port = PORTS.take()
        users = f"CREATE USER IF NOT EXISTS probe@'127.0.0.1' IDENTIFIED BY '{password}';\n"
        (folder / "init.sql").write_text(users)
        self.options = ["--no-defaults", f"--datadir={folder / 'db'}", f"--tmpdir={folder}"]
        if os.geteuid() == 0:
            self.options.append("--user=root")
        with open(folder / "install.log", "wb") as log:
            subprocess.run(["mariadb-install-db", *self.options, "--skip-test-db"], check=True,
                           stdout=log, stderr=log)

    def start(self, *options):
        with open(self.folder / "mariadb.log", "ab") as log:
            self.process = PROCESSES.start(
                ["mariadbd", *self.options, f"--port={self.port}", "--bind-address=127.0.0.1",
                 f"--socket={self.folder / 'socket'}", f"--init-file={self.folder / 'init.sql'}",
                 "--skip-log-bin", "--innodb-buffer-pool-size=16M", *options],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
            )

    def stop(self):
        PROCESSES.end(self.process, signal.SIGTERM)
