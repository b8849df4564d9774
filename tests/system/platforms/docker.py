"""The commands of docs/start/container.md, with a name of the test in place of `nacre`."""

import contextlib
import re
import secrets
import urllib.parse

from tests.harness.checks import check, check_equal
from tests.harness.guides import blocks_in
from tests.system.platforms.terminal import Terminal

CONFIG = "localhost:8848/nacos/v1/cs/configs?dataId=db&group=G"
READINESS = "localhost:8848/nacos/v1/console/health/readiness"
# Every new node without a password warns of the first, and every one on a slow host of the second.
NOT_OF_THE_IMAGE = {"admin-missing", "slow-handler"}


class Docker:
    def __init__(self, run):
        self.name = f"nacre-test-{secrets.token_hex(4)}"
        self.terminal = Terminal(run, DOCKER_HOST=run.options.docker)
        self.host = urllib.parse.urlsplit(run.options.docker).hostname or "localhost"
        self.password = secrets.token_hex(12)
        compose = self.terminal.folder / "deploy/compose.yaml"
        compose.write_text(self.renamed(compose.read_text()))

    def renamed(self, text):
        """For the image, containers, volumes and the project of Compose, but not for the program."""
        return re.sub(r"\bnacre\b(?! (backup|password|restore|status))", self.name, text)

    def run(self, script):
        return self.terminal.run(self.renamed(script))

    def repeat_until_success(self, script):
        self.terminal.repeat_until_success(self.renamed(script))

    @contextlib.contextmanager
    def removing(self, script):
        try:
            yield
        finally:
            self.terminal.attempt(self.renamed(script))

    def curl(self, node):
        """Runs in a container, because the host's port might lead to somebody else's node."""
        return f"cd deploy; docker {'exec' if node == 'nacre' else 'compose exec'} {node} curl -sS -m 60"

    def config(self):
        return f"'{CONFIG}&username=nacos&password={self.password}'"

    def publish(self, content, node):
        self.repeat_until_success(f"{self.curl(node)} -f {self.config()} -d content={content}")

    def check_content(self, content, node):
        self.repeat_until_success(f"{self.curl(node)} -f {READINESS}")
        check_equal(self.run(f"{self.curl(node)} {self.config()}"), content, "the configuration")


def check_no_warning(log):
    check("node-started" in log, f"the log lacks the start:\n{log}")
    events = set(re.findall(r"^\S+ (?:warning|error) ([\w-]+)", log, re.MULTILINE))
    check(events <= NOT_OF_THE_IMAGE, f"the log warns:\n{log}")


def run_and_restore(docker):
    start, set_password = blocks_in("start/container.md", "Build and run")[1].replace("\\\n", "").splitlines()
    back_up, restore, _ = blocks_in("start/container.md", "Restore a backup")
    with docker.removing("docker rm -f nacre || true; docker volume rm nacre-data"):
        docker.run(start)
        docker.repeat_until_success(f"curl -f -m 10 {docker.host}:8080/v3/console/health/readiness")
        docker.run(f"echo {docker.password} | {set_password.replace(' -it ', ' -i ')}")
        check_equal(docker.run("docker exec nacre nacre status").splitlines()[0], "The node is healthy.", "the status")
        check_no_warning(docker.run("docker logs nacre"))
        docker.publish("old", "nacre")
        docker.run(back_up)
        docker.publish("new", "nacre")
        docker.run(restore)
        docker.check_content("old", "nacre")
        docker.run("docker stop nacre")
        check_equal(docker.run("docker wait nacre").strip(), "0", "exit status")


def run_as_user(docker):
    """The user of the image, and one that OpenShift might choose."""
    for user in ("1000", "1000650000:0"):
        with docker.removing("docker rm -f nacre || true; docker volume rm nacre-data"):
            docker.run(f"docker run -d --name nacre --user {user} -e NACOS_AUTH_ENABLE=true "
                       "-v nacre-data:/home/nacos/data nacre")
            docker.repeat_until_success(f"docker exec nacre curl -fsS -m 10 {READINESS}")
            check_no_warning(docker.run("docker logs nacre"))


def stop_while_counting_pods(docker):
    with docker.removing("docker rm -f nacre"):
        docker.run("docker run -d --name nacre --network none -e SERVICE_NAME=s -e POD_NAMESPACE=n nacre")
        docker.terminal.wait_for(lambda: "counting the pods" in docker.run("docker logs nacre"), "it counts")
        docker.run("docker stop -t 60 nacre")
        check_equal(docker.run("docker wait nacre").strip(), "143", "exit status")


def compose_and_restore(docker):
    (start,) = blocks_in("start/container.md", "A cluster with Docker Compose")
    back_up, _, restore = blocks_in("start/container.md", "Restore a backup")
    with docker.removing("cd deploy; docker compose down --volumes"):
        docker.run(start)
        docker.password = docker.run("source deploy/.env; echo $NACRE_AUTH_ADMIN_PASSWORD").strip()
        docker.publish("old", "nacre1")
        docker.run("cd deploy; " + re.sub(r"docker (exec|cp) nacre", r"docker compose \1 nacre1", back_up))
        docker.publish("new", "nacre1")
        docker.run(f"cd deploy; {restore}")
        for node in ("nacre1", "nacre2", "nacre3"):
            docker.check_content("old", node)
        docker.publish("newer", "nacre1")
        docker.repeat_until_success("cd deploy; docker compose exec nacre3 nacre status")


STEPS = (run_and_restore, run_as_user, stop_while_counting_pods, compose_and_restore)


def follow_guide(run, report, is_chosen):
    docker = Docker(run)
    docker.terminal.run(f"docker tag {run.options.image} {docker.name}")
    with docker.removing("docker rmi nacre"):
        for step in filter(is_chosen, STEPS):
            report.attempt(f"Docker: {step.__name__}", step, docker)
