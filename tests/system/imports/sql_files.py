"""SQL files for the tables of Nacos, and what a node has of them."""

import json
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import AUTH_ON, command_environment

DEV = "8c2f1a56-3d7e-4b19-9a60-5e4d2c7b0f13"
# The hashes of `s3cret`, and of the password in Nacos' schema files.
HASH = "$2a$10$abcdefghijklmnopqrstuu3KWNuWLhBnmgYfnzONPueahDuedC/lu"
PUBLISHED_HASH = "$2a$10$EuWPZHzz32dJN7jexM34MOeYirDdFAZm2kuWj7VEOJhhZkDrxfvUu"
IMPORT = "/nacre/admin/import"


def has(text, *parts):
    check(all(x in text for x in parts), f"{parts} in:\n{text[-5000:]}")


def quoted(text):
    for plain, escaped in (("\\", "\\\\"), ("'", "\\'"), ("\n", "\\n"), ("\r", "\\r")):
        text = text.replace(plain, escaped)
    return f"'{text}'"


def insert(table, columns, rows):
    values = ",\n".join(f"({', '.join(map(quoted, row))})" for row in rows)
    return f"INSERT INTO `{table}` ({columns}) VALUES {values};\n"


def configs_sql(contents, namespace=""):
    """@param contents by data id"""
    rows = [(name, "DEFAULT_GROUP", content, namespace, "yaml") for name, content in contents.items()]
    return insert("config_info", "data_id, group_id, content, tenant_id, type", rows)


def scaffold(content="port: 8080\r\n", admin_hash=HASH):
    """A namespace, two configurations, an administrator and an application's user."""
    return "".join((
        configs_sql({"app.yml": content}),
        insert("config_info", "data_id, group_id, content, tenant_id, type, c_desc, app_name",
               [("db", "SHOP", "密码=a;b", DEV, "properties", "数据库", "shop")]),
        insert("config_tags_relation", "tag_name, data_id, group_id, tenant_id", [(x, "db", "SHOP", DEV) for x in "ab"]),
        insert("his_config_info", "data_id, content", [("app.yml", "old")]),
        insert("tenant_info", "kp, tenant_id, tenant_name, tenant_desc", [("1", DEV, "开发", "")]),
        insert("users", "username, password", [("febs", admin_hash), ("shop", HASH)]),
        insert("roles", "username, role", [("febs", "ROLE_ADMIN"), ("shop", "readers")]),
        insert("permissions", "role, resource, action", [("readers", f"{DEV}:*:*", "r")]),
    ))


def write(folder, files):
    """@param files texts or bytes by path. @returns the folder"""
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return folder


def nacre(node, *words, stdin=b"", status=0):
    """Runs a command. @returns both outputs"""
    server = [] if {"--context", "--data-dir", "context"} & set(words) else ["--server", str(node.port)]
    done = subprocess.run([node.binary, *map(str, words), *server], input=stdin, capture_output=True, cwd=node.folder,
                          env=command_environment(node.folder), timeout=5 * TIMEOUT_S)
    text = (done.stdout + done.stderr).decode()
    check_equal(done.returncode, status, f"exit status of {words}: {text[-2000:]}")
    return text


def send_json(node, lists, **parameters):
    """@returns status and text"""
    return node.request("POST", IMPORT, {"Content-Type": "application/json"}, json.dumps(lists), **parameters)


def upload(node, sql, **parameters):
    """Sends a file as the console does. @returns status and text"""
    boundary = "----WebKitFormBoundary7MA4YWxkTrZu0gW"
    body = (f'--{boundary}\r\nContent-Disposition: form-data; name="file"; filename="nacos.sql"\r\n'
            f"Content-Type: application/sql\r\n\r\n{sql}\r\n--{boundary}--\r\n")
    return node.request("POST", IMPORT, {"Content-Type": f"multipart/form-data; boundary={boundary}"}, body.encode(),
                        overwrite="false", **parameters)


def start_with_users(node, *settings):
    """The users `rw` and `w` have this permission for all namespaces, and `guest` has none. @returns tokens by user"""
    node.start(settings=[AUTH_ON, "nacre.auth.admin-password=s3cret", *settings])
    node.token = node.log_in("nacos", "s3cret")
    names = ("guest", "rw", "w")
    send_json(node, {"users": [{"name": x, "passwordHash": HASH, "roles": [x]} for x in names],
                     "permissions": [{"role": x, "resource": "*:*:*", "action": x} for x in names[1:]]})
    node.token = ""
    return {x: node.log_in(x, "s3cret") for x in ("nacos", *names)}


def content(node, name, namespace="", group="DEFAULT_GROUP", **login):
    """@returns the text, or the status if that is not 200"""
    status, text = node.request("GET", "/nacos/v1/cs/configs", dataId=name, group=group, tenant=namespace, **login)
    return text if status == 200 else status


def problems(node):
    """The texts of the problems in the status, by name."""
    return {x["name"]: x["what"] for x in json.loads(node.request("GET", "/nacre/admin/status")[1])["problems"]}
