"""The tasks of docs/start/kubernetes.md in a new namespace, while an application uses the cluster."""

import contextlib
import json
import re
import secrets
import shlex
import shutil
import time

from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal
from tests.harness.guides import blocks_in
from tests.harness.not_judged import not_judged
from tests.harness.program import ROOT
from tests.harness.releases import PREVIOUS
from tests.system.platforms.application import Application
from tests.system.platforms.terminal import Terminal

CHART = "deploy/helm/nacre"
UPGRADE = f"helm upgrade nacre {CHART} --reuse-values"
ROLLOUT = "kubectl rollout status statefulset/nacre"
CONTROL_S = 120


def task(name):
    """The first command in a row of the guide's table."""
    return re.search(rf"^\| {name} \| `([^`]*)`", (ROOT / "docs/start/kubernetes.md").read_text(), re.MULTILINE)[1]


class Release:
    def __init__(self, run):
        self.options = run.options
        self.namespace = f"nacre-test-{secrets.token_hex(4)}"
        self.repository, self.tag = run.options.image.rsplit(":", 1)
        # A copy, so that the namespace is not written to the user's file.
        kubeconfig = run.new_folder("access") / "kubeconfig"
        self.terminal = Terminal(run, KUBECONFIG=str(kubeconfig))
        self.run = self.terminal.run
        self.run(f"umask 077; kubectl --kubeconfig {shlex.quote(str(run.options.kubeconfig))} config view "
                 f'--minify --flatten >"$KUBECONFIG"; kubectl config set-context --current --namespace {self.namespace}')
        self.application = None
        # Whether no call failed while nothing happened. None without such a control.
        self.is_calm = None

    @contextlib.contextmanager
    def in_own_namespace(self):
        self.run(f"kubectl create namespace {self.namespace}")
        try:
            self.run(f"kubectl label namespace {self.namespace} pod-security.kubernetes.io/enforce=restricted")
            yield
        finally:
            self.terminal.attempt("kubectl get pods -o wide; timeout 60 kubectl logs --prefix -l app.kubernetes.io/name")
            self.run(f"kubectl delete namespace {self.namespace}")

    def copy_chart(self, commit=None):
        chart = self.terminal.folder / CHART
        shutil.rmtree(chart)
        if commit:
            self.run(f"git -C {shlex.quote(str(ROOT))} archive {commit} {CHART} | tar -x")
        else:
            shutil.copytree(ROOT / CHART, chart)

    def set_option(self, name, value):
        (script,) = blocks_in("start/kubernetes.md", "Change an option")
        self.run(re.sub(r'"NACRE_\w+":"\w+"', f'"{name}":"{value}"', script) + ROLLOUT)

    def await_healthy(self, pods=3):
        self.terminal.repeat_until_success(
            f"kubectl wait --for=condition=Ready {' '.join(f'pod/nacre-{i}' for i in range(pods))}")
        self.terminal.repeat_until_success("kubectl exec nacre-0 -- nacre status")
        store = json.loads(self.run("kubectl exec nacre-0 -- nacre store -o json"))
        check_equal(sum(x["votes"] for x in store["members"]), pods, "voters")

    def await_application(self):
        self.terminal.wait_for(self.application.works, "the application's calls succeed")

    def check_writes(self):
        """@returns the names of the stored configurations"""
        wanted = set(self.application.written)
        self.await_application()  # a node's data may be a moment behind
        stored = self.terminal.wait_for(self.application.stored, "the cluster lists the configurations")
        check_equal(sorted(wanted - stored), [], "acknowledged writes that are lost")
        return stored

    def play(self, step):
        """@returns a note about the application's calls"""
        x = self.application
        calls, failures = x.calls, len(x.failures)
        step(self)
        self.await_healthy()
        self.check_writes()
        failed = x.failures[failures:]
        for line in failed[:10]:
            print(f"  {line}")
        if step is control:
            self.is_calm = not failed
        if step is rolling_restart and self.is_calm:
            check_equal(len(failed), 0, "failed calls")
        elif step is rolling_restart:
            not_judged("the calls during a rolling restart: there was no control without failures")
        return f"{len(failed)} of {x.calls - calls} calls failed, all {len(x.written)} acknowledged writes are there"


def install(release, run):
    create_secret, install_chart, *_ = blocks_in("start/kubernetes.md", "Install")[0].replace("\\\n", "").splitlines()
    variables = ["NACRE_HEALTH_DENIED_NETWORKS=0.0.0.0/0,::/0", *run.options.variable]
    release.run(" ".join([create_secret, *(shlex.quote(f"--from-literal={x}") for x in variables)]))
    image = f"{release.repository} --set-string image.tag={release.tag}"
    release.run(install_chart.replace("registry.example.org/nacre", image))
    release.run(ROLLOUT)
    release.await_healthy()
    show_password, add_user, allow = blocks_in("start/kubernetes.md", "Install")[1].splitlines()
    check(release.run(show_password).strip(), "the administrator has a password")
    password = secrets.token_hex(12)
    release.run(f"echo {password} | {add_user.replace(' -it ', ' -i ')}; {allow}")
    address = release.run("kubectl get service nacre -o jsonpath={.spec.clusterIP}")
    release.application = Application(run, f"{address}:8848", ("shop", password))
    release.terminal.wait_for(release.application.register, f"this machine reaches the service at {address}")
    release.application.start()
    release.await_application()


def upgrade_chart(release):
    release.copy_chart()
    release.run(f"{task('rolling upgrade').replace('VERSION', release.tag)}; {ROLLOUT}")
    check(release.run("kubectl get pod nacre-0 -o jsonpath={.spec.containers[0].startupProbe}"), "a startup probe")


def control(_):
    time.sleep(CONTROL_S)


def rolling_restart(release):
    release.run(f"{task('rolling restart')}; {ROLLOUT}")


def delete_pod(release):
    release.run("kubectl delete pod nacre-1")


def delete_all_pods(release):
    release.run("kubectl delete pod -l app.kubernetes.io/instance=nacre")


def scale_up_and_down(release):
    release.run(f"{UPGRADE} --set replicas=5; {ROLLOUT}")
    release.await_healthy(5)
    release.set_option("NACRE_CLUSTER_SHRINK_ON_STOP", "true")
    release.run("kubectl scale statefulset/nacre --replicas=3")
    release.run(f"kubectl wait --for=delete pod/nacre-3 pod/nacre-4 --timeout={release.terminal.patience_s}s")
    release.run(f"{UPGRADE} --set replicas=3; {ROLLOUT}")
    release.set_option("NACRE_CLUSTER_SHRINK_ON_STOP", "false")


def restore(release):
    stop, *steps = blocks_in("start/kubernetes.md", "Restore a backup")
    pod = release.terminal.folder / "deploy/kubernetes/restore.yaml"
    pod.write_text(pod.read_text().replace("image: nacre ", f"image: {release.options.image} "))
    x = release.application
    backed_up = set(x.written)
    release.await_application()  # the first pod may be a moment behind
    release.run(task("back up"))
    after_backup = time.monotonic()
    release.await_application()
    release.run(stop)
    before_stop = {name: began for name, began in x.written.copy().items() if name not in backed_up}
    for name in before_stop:
        del x.written[name]
    for script in steps:
        release.run(script)
    release.await_healthy()
    undone = {name for name, began in before_stop.items() if began > after_backup}
    check(undone and not undone & release.check_writes(), "the writes after the backup are undone")


def enable_tls_between_nodes(release):
    folder = release.terminal.folder
    authority = Authority(folder, "ca")
    files = authority.issue(f"DNS:*.nacre-headless.{release.namespace}.svc.cluster.local")
    for file, name in zip((*files, authority.file), ("tls.crt", "tls.key", "ca.crt"), strict=True):
        file.rename(folder / name)
    release.run(*blocks_in("start/kubernetes.md", "TLS between nodes"))
    metrics = release.run("kubectl exec nacre-0 -- curl -sS localhost:8848/nacos/actuator/prometheus")
    check("\nnacre_certificate_invalid 0" in metrics, "the node has a valid certificate")


STEPS = (upgrade_chart, control, rolling_restart, delete_pod, delete_all_pods, restore, scale_up_and_down,
         enable_tls_between_nodes)


def follow_guide(run, report, is_chosen):
    release = Release(run)
    release.copy_chart(PREVIOUS if is_chosen(upgrade_chart) else None)
    with release.in_own_namespace():
        if not report.attempt("Kubernetes: install", install, release, run):
            return
        for step in filter(is_chosen, STEPS):
            if not report.attempt(f"Kubernetes: {step.__name__}", release.play, step):
                return  # the next step would start from an unknown state
