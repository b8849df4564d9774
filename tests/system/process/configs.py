"""Requests for the tests of imports, exports and clones."""

import json

from tests.harness.checks import check_equal
from tests.harness.nodes import CONFIGS


def query(node, name, namespace=""):
    return node.request("GET", CONFIGS, dataId=name, group="G", tenant=namespace)


def details(node, name, namespace=""):
    return node.get(CONFIGS, show="all", dataId=name, group="G", tenant=namespace)


def add_namespace(node, name):
    answer = node.request("POST", "/nacos/v1/console/namespaces", customNamespaceId=name, namespaceName=name)
    check_equal(answer, (200, "true"), "a new namespace")


def exported(node, form):
    return node.send("GET", f"{CONFIGS}?{form}=true&ids=&tenant=").body


def report_in(answer):
    check_equal(answer[0], 200, answer[1])
    return json.loads(answer[1])["data"]
