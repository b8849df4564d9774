"""Applies features to the sample that only nacre has, so that their pages have something to show."""

from tests.harness.sample import mall
from tests.harness.sample.loader import config_key


def add_override(site):
    """Changes the weight of the last instance of the orders."""
    instance = site.sample.service(mall.PUBLIC, mall.ORDERS).instances[-1]
    change = {"service": mall.ORDERS, "instance": instance.address, "weight": 0.5, "reason": mall.STRANGE, "for": "2h"}
    site.servers[0].change("PUT", "nacre/admin/overrides", **change)


def add_history(site):
    """Gives the orders in production a recent event. Nodes only keep those of the services that changed last."""
    instance = {"namespaceId": mall.PRODUCTION.id, "serviceName": mall.ORDERS, "ip": "127.0.9.9", "port": 8080}
    for method in ("POST", "DELETE"):
        site.servers[0].change(method, "v3/client/ns/instance", **instance)


def add_drafts(site):
    """Requires a review in one namespace, and submits drafts that the administrator can approve."""
    site.servers[0].change("PUT", "nacre/admin/review", namespaceId=mall.FINANCE.id, exemptGroups="mapping")
    author = site.as_user(mall.AUTHOR.name)
    for data_id in mall.FINANCE_GATEWAYS:
        author.change("POST", "nacre/admin/drafts", **config_key(site.sample.config(mall.FINANCE, data_id)),
                      content=mall.GATEWAY_IN_STAGING, message=mall.STRANGE, desc="商城网关")
