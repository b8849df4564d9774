"""Creates users. All have the password `secret`."""

from tests.harness.checks import check_equal, wait_for


def create_admin(node):
    wait_for(lambda: node.set_password("nacos", "secret")[0] == 0, "the administrator is created")
    return node.await_login("nacos", "secret")


def manage(node, admin, method, what, **form):
    status, text = node.request(method, f"/nacos/v3/auth/{what}", accessToken=admin, **form)
    check_equal(status, 200, f"{method} {what} {form}: {text}")


def add_user(node, admin, name, *permissions):
    """@returns a token"""
    manage(node, admin, "POST", "user", username=name, password="secret")
    manage(node, admin, "POST", "role", username=name, role=name)
    for resource, action in permissions:
        manage(node, admin, "POST", "permission", role=name, resource=resource, action=action)
    return node.await_login(name, "secret")
