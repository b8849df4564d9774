"""nginx as a load balancer: a reverse proxy for HTTP, and a TCP proxy for the gRPC port."""

import os
import pathlib

from tests.harness import web
from tests.harness.checks import Unavailable
from tests.harness.peers.peer import Peer
from tests.harness.ports import PORTS
from tests.harness.program import require

PROGRAM = "/usr/sbin/nginx"
STREAM_MODULE = pathlib.Path("/usr/lib/nginx/modules/ngx_stream_module.so")
GRPC_OFFSET = 1000

CONFIG = """
load_module {stream_module};
{user}
daemon off;
pid nginx.pid;
error_log stderr;
events {{}}
http {{
    access_log off;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    scgi_temp_path scgi;
    uwsgi_temp_path uwsgi;
    upstream nodes {{ {http_servers} }}
    server {{
        listen 127.0.0.1:{port};
        location = /nginx-is-ready {{ return 204; }}
        location / {{
            proxy_pass http://nodes;
            proxy_set_header Host $http_host;
            proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
        }}
        {directives}
    }}
}}
stream {{
    upstream nodes {{ {grpc_servers} }}
    server {{
        listen 127.0.0.1:{grpc_port};
        proxy_pass nodes;
    }}
}}
"""


def start(run, servers, directives=""):
    """A proxy that uses these nodes or Nacos servers in turn. `directives` are added to its HTTP server,
    and may use the upstream `nodes`."""
    nginx = Nginx(run, servers, directives)
    nginx.start()
    return nginx


class Nginx(Peer):
    def __init__(self, run, servers, directives):
        require(PROGRAM)
        if not STREAM_MODULE.exists():
            raise Unavailable(f"not installed: {STREAM_MODULE}")
        super().__init__(run, "nginx")
        self.port = PORTS.take()
        self.grpc_port = self.port + GRPC_OFFSET
        self.address = f"127.0.0.1:{self.port}"
        self.url = f"http://{self.address}"
        (self.folder / "nginx.conf").write_text(CONFIG.format(
            stream_module=STREAM_MODULE,
            # Otherwise, the workers of root change to a user that can't enter the test's folder.
            user="" if os.geteuid() else "user root root;",
            port=self.port,
            grpc_port=self.grpc_port,
            http_servers=" ".join(f"server 127.0.0.1:{x.port};" for x in servers),
            grpc_servers=" ".join(f"server 127.0.0.1:{x.port + GRPC_OFFSET};" for x in servers),
            directives=directives,
        ))

    def command(self):
        return [PROGRAM, "-p", self.folder, "-c", "nginx.conf", "-e", "stderr"]

    def is_ready(self):
        """nginx opens all its ports before it answers on any."""
        return self.request("GET", "/nginx-is-ready")[0] == 204

    def request(self, method, path, headers=None, **parameters):
        """@returns status and text"""
        return web.request(self.address, method, path, headers, **parameters)
