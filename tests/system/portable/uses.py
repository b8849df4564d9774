"""A tour of all features for which the program uses a library or the system."""

import io
import json
import os
import shutil
import subprocess
import zipfile

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_OFF, CONFIGS, INSTANCE, Node, cluster, start_all
from tests.system.process import probed

DOMAIN = "test"


class Place:
    """Runs `binary` through the command `runner`, with files in `folder`."""

    def __init__(self, run, folder, binary, runner):
        self.run, self.folder, self.binary, self.runner = run, folder, binary, runner

    def node(self, name):
        (self.folder / name).mkdir()
        node = Node(self.binary, self.folder / name, self.run.log(name))
        node.runner = self.runner
        return node

    def command(self, *arguments, text_in="", environment=None):
        """@returns the exit status and all output"""
        done = subprocess.run([*self.runner, self.binary, *map(str, arguments)], input=text_in, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=TIMEOUT_S, check=False,
                              env={"PATH": os.environ["PATH"], **(environment or {})})
        return done.returncode, done.stdout


def store_things(node):
    instance = {"serviceName": "shop", "ip": "10.0.0.1", "port": 80, "weight": 0.1, "ephemeral": "false"}
    wait_for(lambda: node.request("POST", INSTANCE, **instance) == (200, "ok"), "a registration")
    check_equal(node.send_form("POST", CONFIGS, dataId="shop.yaml", group="G", content="name: 商店"),
                (200, "true"), "a publish")


def check_things(node):
    def weights():
        return [x["weight"] for x in node.get(f"{INSTANCE}/list", serviceName="shop")["hosts"]]

    wait_for(lambda: weights() == [0.1], "the instance is listed")
    wait_for(lambda: node.request("GET", CONFIGS, dataId="shop.yaml", group="G") == (200, "name: 商店"),
             "the configuration is served")


def with_bzip2(archive):
    packed = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(archive)) as old, zipfile.ZipFile(packed, "w", zipfile.ZIP_BZIP2) as new:
        for name in old.namelist():
            new.writestr(name, old.read(name))
    return packed.getvalue()


def export(node):
    return node.send("GET", f"{CONFIGS}?exportV2=true&ids=").body


def delete_and_import(node, archive):
    node.request("DELETE", CONFIGS, dataId="shop.yaml", group="G")
    _, text = node.import_archive(archive)
    check_equal(json.loads(text)["data"]["succCount"], 1, f"imported configurations in {text}")


def use_one_node(place):
    node = place.node("alone")
    node.start()
    store_things(node)
    archive = export(node)
    delete_and_import(node, archive)
    delete_and_import(node, with_bzip2(archive))
    node.kill()
    node.start(same_data=True, settings=[AUTH_OFF])  # without a value, it refuses callers that use a domain name
    check_things(node)
    check("nacos_monitor" in node.request("GET", "/nacos/actuator/prometheus")[1], "metrics")
    status, text = place.command("status", "--server", f"node.{DOMAIN}:{node.port}")
    check(status == 0 and text.startswith("The node is healthy."), text)
    status, text = place.command("status", "--server", f"unknown.invalid:{node.port}")
    check(status > 0 and "unknown.invalid" in text, f"a name that nobody knows: {status} {text}")
    data = node.data
    status, text = place.command("password", "nacos", "--port", node.port, "--data-dir", data, text_in="a secret")
    check_equal((status, text), (0, "administrator created: nacos\n"), "a password")
    node.stop()


def use_a_cluster(place):
    nodes = cluster(place.binary, place.folder, [place.run.log(f"member-{n}") for n in range(3)])
    names = ",".join(f"node{n}.{DOMAIN}:{x.port}" for n, x in enumerate(nodes))
    for number, node in enumerate(nodes):
        node.runner = place.runner
        node.options[node.options.index("--members") + 1] = names
        node.options[node.options.index("--server-ip") + 1] = f"node{number}.{DOMAIN}"
    start_all(nodes, settings=[AUTH_OFF])
    store_things(nodes[0])
    check_things(nodes[2])
    for node in nodes:
        node.kill()


def use_tls(place):
    key, certificate = place.folder / "key.pem", place.folder / "certificate.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost", "-keyout",
                    key, "-out", certificate], check=True, capture_output=True)
    for name, options in (("new", []), ("old", ["-legacy"])):
        node = place.node(f"{name}-key-store")
        store = node.folder / "store.p12"
        subprocess.run(["openssl", "pkcs12", "-export", *options, "-inkey", key, "-in", certificate, "-passout",
                        "pass:secret", "-out", store], check=True)
        node.launch(settings=[f"server.ssl.key-store={store}", "server.ssl.key-store-password=secret"])
        node.ip, node.certificate = "localhost", certificate
        wait_for(node.is_ready, f"TLS with the {name} key store")
        status = ("status", "--server", f"https://localhost:{node.port}")
        check_equal(place.command(*status, environment={"SSL_CERT_FILE": str(certificate)})[0], 0, "SSL_CERT_FILE")
        if "chroot" in place.runner:
            check_authorities(place, status, certificate)
        node.stop()


def check_authorities(place, status, certificate):
    check("this system has no CA certificates" in place.command(*status)[1], "the error without authorities")
    bundle = f"{place.runner[-1]}/etc/pki/tls/certs/ca-bundle.crt"
    os.makedirs(os.path.dirname(bundle), exist_ok=True)
    shutil.copy(certificate, bundle)
    check_equal(place.command(*status)[0], 0, "the authorities of Red Hat")
    os.unlink(bundle)


def check_a_database(place, port, password):
    node = place.node("checker")
    node.unprobed = ""  # this network has only loopback
    node.start()
    probed.put(node, "db", port)
    checker = {"type": "MYSQL", "user": "probe", "pwd": password, "cmd": "select 1"}
    check_equal(probed.configure(node, "db", checker), (200, "ok"), "a MySQL check")
    probed.gets_result(node, "db", "answered")
    node.stop()
