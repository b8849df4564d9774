"""Gives a node another site to follow, for console/tests/browser/sites.mjs."""

from tests.system.sites.site import Site

LONG_NAME = "providers:com.example.mall.fulfilment.warehouse.api.CrossBorderShipmentTrackingQueryService:1.0.0:prod"


def follow_east(run, node):
    east = Site(run, "east", is_secure=False)
    east.start()
    east.register("east-only", "10.1.0.1", "10.1.0.2", namespace="public")
    east.register("east-and-west", "10.1.0.3", namespace="public")
    east.publish("shared.yaml", "timeout: 3\n", namespace="public", group="SHARED")
    here = Site(run, "west", is_secure=False, nodes=[node])
    here.register("east-and-west", "10.2.0.1", namespace="public")
    here.type("sites", "add", "east", east.servers, "--services", "public/east-*", "--services", f"public/{LONG_NAME}",
              "--networks", "10.1.0.0/16")
    here.type("sites", "min", "30%", LONG_NAME)
    here.type("sites", "home", "east", "-g", "SHARED", "--yes")
