"""Servers on loopback for the build of the image: a registry, and mirrors of Debian, conda-forge and npm.

They pass requests on to this machine's own mirrors, except those for images and for security updates."""

import email.utils
import functools
import hashlib
import http.server
import json
import lzma
import os
import ssl
import subprocess
import threading
import urllib.error
import urllib.parse
import urllib.request

from tests.harness.checks import TIMEOUT_S
from tests.system.package.machine import execute

SUITE = "bookworm"
# Keeps this machine's proxies, which the build must not get.
OPENER = urllib.request.build_opener(urllib.request.HTTPSHandler(context=ssl.create_default_context()))
ONE_AT_A_TIME = threading.Lock()  # npm's parallel requests would overload a name server


def debian_of_this_machine(label="Debian"):
    targets = execute("apt-get", "indextargets", "--format", "$(ORIGIN) $(LABEL) $(REPO_URI)").splitlines()
    return next(x.split()[2] for x in targets if x.startswith(f"Debian {label} ")).rstrip("/")


def conda_forge():
    """The URL of that channel for this machine."""
    info = json.loads(execute("micromamba", "info", "--json", env={**os.environ, "CONDA_CHANNELS": "conda-forge"}))
    return info["channels"][0].rpartition("/")[0]


@functools.cache
def download(url):
    with ONE_AT_A_TIME, OPENER.open(url, timeout=TIMEOUT_S) as answer:
        return answer.read()


def package_index(mirror, suite):
    return lzma.decompress(download(f"{mirror}/dists/{suite}/main/binary-amd64/Packages.xz")).decode()


class SecurityUpdates:
    """Replaces Debian's, so that a test can publish one. It has a key of its own. Of the real updates, it
    keeps those with clang, which Debian 12 has nowhere else."""

    def __init__(self, run, debian):
        self.folder, self.work, self.debian = run.new_folder("security"), run.new_folder("signing"), debian
        self.gpg = ["gpg", "--homedir", self.work, "--batch", "--yes"]
        self.key = self.work / "key"
        execute(*self.gpg, "--passphrase", "", "--quick-generate-key", "test", "ed25519")
        execute(*self.gpg, "--output", self.key, "--export")
        self.released = package_index(debian, SUITE)
        self.real = debian_of_this_machine("Debian-Security")
        entries = package_index(self.real, f"{SUITE}-security").split("\n\n")
        self.clang = "".join(f"{x}\n\n" for x in entries if "\nSource: llvm-toolchain-" in x).encode()

    def read(self, path):
        if path.startswith("pool/"):
            return download(f"{self.real}/{path}")
        return (self.folder / urllib.parse.unquote(path)).read_bytes()

    def publish(self, *names):
        """Debian's packages with a higher version."""
        for name in names:
            entry = self.released.partition(f"\nPackage: {name}\n")[2]
            path = entry.partition("\nFilename: ")[2].partition("\n")[0]
            (self.work / "old.deb").write_bytes(download(f"{self.debian}/{path}"))
            execute("dpkg-deb", "--raw-extract", self.work / "old.deb", self.work / name)
            execute("sed", "-i", "s/^Version: .*/&+fixed/; /^Source: /s/)$/+fixed)/",
                    self.work / name / "DEBIAN/control")
            execute("dpkg-deb", "--build", self.work / name, self.folder / f"{name}_fixed.deb")
        packages = subprocess.run(["dpkg-scanpackages", "."], cwd=self.folder, capture_output=True, check=True).stdout
        lists = self.folder / f"dists/{SUITE}-security"
        release = (f"Codename: {SUITE}-security\nDate: {email.utils.formatdate(usegmt=True)}\n"
                   "Architectures: amd64\nComponents: main\nSHA256:\n")
        for path, content in (("main/binary-amd64/Packages", self.clang + packages), ("main/source/Sources", b"")):
            (lists / path).parent.mkdir(parents=True, exist_ok=True)
            (lists / path).write_bytes(content)
            release += f" {hashlib.sha256(content).hexdigest()} {len(content)} {path}\n"
        execute(*self.gpg, "--output", lists / "InRelease", "--clearsign", input=release)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        if target := self.server.redirects_to:
            self.send_response(302)
            self.send_header("Location", target + self.path)
            self.send_header("Content-Length", "0")
            self.end_headers()
            return
        self.server.requests.append(self.path)
        status, kind, content = 200, "application/octet-stream", b""
        try:
            content = self.server.content_of(self.path)
        except urllib.error.HTTPError as error:
            status = error.code
        except FileNotFoundError:
            status = 404
        if "/manifests/" in self.path:
            kind = "application/vnd.oci.image.manifest.v1+json"
        self.send_response(status)
        self.send_header("Cache-Control", "no-store")  # npm's cache also fails with mirrors that redirect
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass


class Mirror(http.server.ThreadingHTTPServer):
    """Records the paths of its requests. `sources` has `debian`, `conda`, `npm`, `security`, and
    `images`, with an OCI folder for each name."""

    request_queue_size = 128
    redirects_to = None

    def __init__(self, url, sources, certificate=None):
        super().__init__((urllib.parse.urlsplit(url).hostname, urllib.parse.urlsplit(url).port), Handler)
        self.url, self.sources, self.requests = url, sources, []
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)

    def start(self):
        """Its downloads use the network of the calling thread."""
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def take_requests(self):
        requests, self.requests = self.requests, []
        return requests

    def content_of(self, path):
        match path.split("/", 2)[1:]:
            case ["debian", rest]:
                return download(f"{self.sources.debian}/{rest}")
            case ["debian-security", rest]:
                return self.sources.security.read(rest)
            case ["conda-forge", rest]:
                return download(f"{self.sources.conda}/{rest}")
            case ["npm", rest]:
                content = download(f"{self.sources.npm}/{rest}")
                is_list = not rest.endswith(".tgz")
                return content.replace(self.sources.npm.encode(), f"{self.url}/npm".encode()) if is_list else content
            case ["v2", ""]:
                return b"{}"
            case ["v2", rest]:
                name, _, digest = rest.split("/")
                image = self.sources.images / name
                if ":" not in digest:
                    digest = json.loads((image / "index.json").read_text())["manifests"][0]["digest"]
                return (image / "blobs" / digest.replace(":", "/")).read_bytes()
        raise FileNotFoundError(path)
