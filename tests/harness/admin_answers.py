"""Everything that a node shows its administrator, for tests that look for secrets in it."""

import json

from tests.harness.checks import check


def answers_of(node, headers):
    """The answers of all calls that show something to an administrator, by path. A copy of the store
    contains its secrets, as a backup must."""
    listed = json.loads(node.request("GET", "/nacre/admin", headers)[1])["endpoints"]
    paths = [x["path"] for x in listed if x["method"] == "GET" and x["path"] != "/nacre/admin/store/copy"]
    actors = json.loads(node.request("GET", "/nacre/admin/actors", headers)[1])["actors"]
    paths = [path for path in paths if "{" not in path] + [f"/nacre/admin/actors/{x['id']}" for x in actors]
    paths += ["/nacos/v1/auth/users?search=accurate&pageNo=1&pageSize=100", "/nacos/v1/console/server/state",
              "/nacos/v1/ns/operator/metrics", "/nacos/actuator/prometheus", "/nacos/v1/core/cluster/nodes"]
    answers = {path: node.request("GET", path, headers) for path in paths}
    check(all(status < 500 for status, _ in answers.values()), str(answers))
    return {f"the answer of {path}": text.encode() for path, (_, text) in answers.items()}
