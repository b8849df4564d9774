"""One application in two languages. `Shop.java` and `go/shop.go` say what it does with its configuration."""

import pathlib
import shutil

from tests.clients.apps.stacks import Spring2023
from tests.clients.sdks.kits import Kit
from tests.system.publishing.command import NAMESPACE

HERE = pathlib.Path(__file__).resolve().parent
DATA_ID = "app.yaml"
# The port in the check script of the guide.
PORT = 8080


class SpringShop(Spring2023):
    name = "spring 2023 with actuator"
    versions = {"actuator": "true"}

    def shop(self, folder, servers):
        return self.command(folder, "Shop", {
            "spring.application.name": "shop",
            "spring.cloud.nacos.server-addr": servers,
            "spring.cloud.nacos.config.namespace": NAMESPACE,
            "spring.config.import": f"nacos:{DATA_ID}",
            "server.port": PORT,
        })


class GoShop(Kit):
    name = "go shop"
    tools = ("go",)
    inputs = (HERE / "go/go.mod", HERE / "go/shop.go")

    def install_commands(self):
        for path in self.inputs:
            shutil.copy(path, self.folder)
        yield ["go", "build", "-mod=mod", "-buildvcs=false", "-o", "shop", "."]

    def shop(self, _, servers):
        return [str(self.folder / "shop"), servers, NAMESPACE, DATA_ID, str(PORT)]
