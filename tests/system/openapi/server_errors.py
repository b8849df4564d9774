"""The answers with a status from 500 on that are intended. Any other is a fault."""

import re

# The status, and patterns for the route and the body.
INTENDED = (
    # `casMd5` doesn't match: see the recordings `cas.json` and `admin-cas.json`.
    (500, r"POST /nacos/v1/cs/configs", r"^false$"),
    (500, r"POST /nacos/v(2|3/admin|3/console)/cs/config", r'"code":20005\b'),
    # Only nacre has `casMd5` for deletions. docs/applications/configurations.md promises the same answers as for a publish.
    (500, r"DELETE /nacos/v1/cs/configs", r"^false$"),
    (500, r"DELETE /nacos/v(2|3/admin|3/console)/cs/config(/beta|/gray)?", r'"code":20005\b'),
    # As in Nacos, for `show=all`.
    (500, r"GET /nacos/v1/console/namespaces", r"(?s)^caused: namespaceId \[ .* \] not exist;"),
    (501, r"PUT /nacos/v3/admin/core/cluster/lookup", r"can't be changed at run time"),
    (501, r"POST /nacos/v3/(admin|console)/ai/prompt/draft", r"can't copy a version"),
    # These tests have no Nacos for a bridge.
    (503, r"POST /nacre/admin/bridges/(users|ai)", r"Connection refused"),
)


def is_fault(method, path, status, text):
    return status >= 500 and not any(
        status == its_status and re.fullmatch(route, f"{method} {path}") and re.search(body, text)
        for its_status, route, body in INTENDED
    )
