"""The longest and the most deeply nested input of each format. They are made when they are needed."""

import io
import json
import struct
import zipfile
import zlib

from tests.harness import xds_wire
from tests.harness.grpc_wire import field
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.sdk import header
from tests.harness.web import MULTIPART, multipart
from tests.system.guards.requests import JSON, KIB, MIB, Request, form

# Each leaves room for the rest of its request.
BODY, MESSAGE, SHORT = 32 * MIB - 4 * KIB, 10 * MIB - 4 * KIB, 60 * KIB
UNPACKED, XDS_MESSAGE = 256 * MIB - 4 * KIB, 4 * MIB - 4 * KIB
# A node parses this many values, and refuses a few more.
VALUES = 599_000
SERVICE = "serviceName=large&ip=10.0.0.1&port=80"
CONFIG = "dataId=large&group=G&groupName=G"
MCP, A2A = "/nacos/v3/admin/ai/mcp", "/nacos/v3/admin/ai/a2a"
IMPORT, CLONE = "/nacos/v3/admin/cs/config/import", "/nacos/v3/admin/cs/config/clone"
LOGIN, WIDEN = "/nacos/v3/auth/user/login", "/nacre/admin/rollouts/widen"
# The agent and the MCP server that are written as configurations.
STORED = {"agentName": "stored", "mcpName": "stored"}
MOST_VERSIONS = 5_000_000


def repeated(item, size):
    return item * (size // len(item))


def numbers(count):
    """The most expensive kind of value."""
    return b"[" + b"-0," * (count - 1) + b"1]"


def entries(count, value=b'""'):
    return b"{" + b",".join(b'"%x":%s' % (x, value) for x in range(count)) + b"}"


def json_values(size):
    """Name -> a function that makes a JSON value of at most this size."""
    return {
        "most numbers": lambda: numbers(size // 3),
        "numbers below the limit": lambda: numbers(VALUES),
        "keys below the limit": lambda: entries(min(VALUES, size // 11)),
        "one text": lambda: b'"' + repeated(b"\xff", size) + b'"',
        "deepest lists": lambda: b"[" * (size // 2) + b"]" * (size // 2),
        "deepest objects": lambda: b'{"a":' * (size // 6) + b"1" + b"}" * (size // 6),
        "deepest short lists": lambda: b"[" * (SHORT // 2) + b"]" * (SHORT // 2),
    }


def archive(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as packed:
        for name, content in files.items():
            packed.writestr(name, content)
    return data.getvalue()


def archives():
    """Name and files of each."""
    yield "most files", {f"G/{x}": b"" for x in range(100_000)}
    yield "longest file", {"G/long": b"x" * UNPACKED}
    yield "longest contents", dict.fromkeys((f"G/long-{x}" for x in range(25)), b"x" * (10 * MIB))
    yield "deepest folders", {"a/" * 30_000 + "b": b"x"}
    yield "longest .meta.yml", {"G/a": b"x", ".meta.yml": b"".join(b"%x=\n" % x for x in range(4_000_000))}
    for size in (UNPACKED, 8 * MIB, MIB - KIB):
        yield f"YAML list of {size // KIB} KiB", {".metadata.yml": b"metadata: []\nx: [%s1]" % repeated(b"1,", size)}
    for size in (8 * MIB, SHORT):
        yield f"YAML nested in {size // KIB} KiB", {".metadata.yml": b"metadata: " + b"[" * size + b"]" * size}
    aliases = b"".join(b"- {dataId: a%d, group: G, desc: *b}\n" % x for x in range(3000))
    yield "YAML aliases", {**{f"G/a{x}": b"x" for x in range(3000)},
                           ".metadata.yml": b"b: &b %s\nmetadata:\n%s" % (b"x" * MIB, aliases)}
    levels = b"".join(b"a%d: &a%d [%s]\n" % (x + 1, x + 1, b",".join([b"*a%d" % x] * 9)) for x in range(40))
    yield "YAML aliases of aliases", {".metadata.yml": b"a0: &a0 x\n" + levels + b"metadata: *a40\n"}


def forms():
    publish = f"{CONFIGS}?{CONFIG}"
    yield "form, invalid text", Request("POST", publish, b"content=" + b"\xff" * BODY)
    yield "form, escapes", Request("POST", publish, b"content=" + repeated(b"%01", BODY))
    yield "form, most fields", Request("POST", publish, repeated(b"a=&", BODY))
    yield "form, most separators", Request("POST", publish, b"&" * BODY)
    yield "form, unknown path", Request("POST", "/nacos/nowhere", b"a=" + b"\xff" * BODY)
    yield "form, login", Request("POST", LOGIN, b"username=a&password=" + b"\xff" * BODY)
    yield "form, agent card", Request("POST", A2A, b"agentCard=" + b"\xff" * BODY)
    yield "multipart, invalid text", Request("POST", publish, multipart(content=b"\xff" * BODY), MULTIPART)
    one, end = multipart(a=""), multipart()
    yield "multipart, most fields", Request("POST", publish, repeated(one.removesuffix(end), BODY) + end, MULTIPART)
    yield "multipart, most headers", Request(
        "POST", publish, one.replace(b"\r\n", b"\r\n" + repeated(b"a:b\r\n", BODY), 1), MULTIPART)


def lists():
    for amount, count in (("most", BODY // 3), ("many", VALUES)):
        yield f"metadata pairs, {amount}", Request("POST", f"{INSTANCE}?{SERVICE}", b"metadata=" + b"=b," * count)
    for amount, count in (("most", BODY), ("many", VALUES)):
        yield f"comma list, {amount} tags", Request(
            "POST", f"{CONFIGS}?{CONFIG}&content=x", b"config_tags=" + b"," * count + b"x")
    for amount, count in (("most", BODY // 2), ("many", VALUES)):
        yield f"comma list, {amount} ids", Request("DELETE", f"{CONFIGS}?delType=ids", b"ids=" + b"1," * count + b"1")
    for amount, count in (("most", BODY // 8), ("many", VALUES)):
        yield f"comma list, {amount} addresses of a rollout", Request(
            "POST", f"{WIDEN}?{CONFIG}&id=1", b"addresses=" + b",".join(b"%x" % x for x in range(count)))
    yield "comma list, clusters", Request("GET", f"{INSTANCE}/list?{SERVICE}&clusters={'a,' * 250_000}a")
    for name, lines in (("most words", b"\2" * BODY + b"\1"), ("most lines", repeated(b"a\2G\2\1", BODY)),
                        ("encoded twice", repeated(b"%2502", BODY))):
        yield f"Listening-Configs, {name}", Request("POST", f"{CONFIGS}/listener", b"Listening-Configs=" + lines)


def json_requests():
    for name, make in json_values(BODY).items():
        value = make()
        inside = b'{"name":"q","x":' + value + b"}"
        yield f"JSON body of a clone, {name}", Request("POST", f"{CLONE}?namespaceId=public", value, JSON)
        yield f"JSON body of a change, {name}", Request("POST", "/nacos/v2/core/ops/raft", inside, JSON)
        yield f"JSON body of the login, {name}", Request("POST", LOGIN, inside, JSON)
        for method, target, parameter, text in (
            ("POST", f"{INSTANCE}?{SERVICE}", b"metadata=", inside),
            ("PUT", f"{INSTANCE}/beat?{SERVICE}", b"beat=", inside),
            ("PUT", f"{INSTANCE}/metadata/batch?{SERVICE}&metadata=a%3Db", b"instances=", value),
            ("POST", MCP, b"serverSpecification=", inside),
        ):
            yield f"JSON in {parameter[:-1].decode()}, {name}", Request(method, target, parameter + text)


def transfers(config_id):
    """@param config_id of a configuration with 1 MiB"""
    copies = [{"cfgId": config_id, "configId": config_id, "targetDataId": f"copy-{x}"} for x in range(3000)]
    yield "clone, most copies", Request("POST", f"{CLONE}?namespaceId=public", json.dumps(copies).encode(), JSON)
    yield "import, roles of a long name", many_roles()
    for name, files in archives():
        yield f"ZIP, {name}", Request("POST", f"{IMPORT}?namespaceId=public", multipart(file=archive(files)), MULTIPART)


def sql_upload(text):
    return Request("POST", "/nacre/admin/import?preview=true", multipart(file=text), MULTIPART)


def sql_configs(rows):
    return f"INSERT INTO config_info(data_id,group_id,content,tenant_id,gmt_modified) VALUES {','.join(rows)};"


def sql_with_many_assignments():
    columns = "".join(f", c{x} text" for x in range(150))
    return (f"CREATE TABLE users(username text, password text{columns});"
            f"INSERT INTO users(username,password) VALUES {','.join(['(1,1)'] * 100_000)};"
            + f"UPDATE users SET {','.join(['username=zzzz'] * 200)};" * 150)


def sql_with_many_tenants():
    """All mixes of blanks mean the same namespace."""
    blanks = (f"{x:b}".replace("0", " ").replace("1", "\t") for x in range(20_000))
    newest = f"('a','G','{'é' * MIB}','public','2025-01-01 00:00:00')"
    return sql_configs([newest, *(f"('a','G','x','{x}','2024-01-01 00:00:00')" for x in blanks)])


def many_roles():
    user = {"name": "n" * 100_000, "roles": [str(x) for x in range(20_000)]}
    return Request("POST", "/nacre/admin/import?preview=true", json.dumps({"users": [user]}).encode(), JSON)


def imports():
    """Short requests that stand for much memory or time."""
    yield "import, roles of a long name", many_roles()
    rows = [f"({x},1,1,'',NULL)" for x in range(2000)]
    yield "import, rows with a long group", sql_upload(
        f"{sql_configs(rows)}UPDATE config_info SET group_id='{chr(1) * 30_000}';")
    yield "import, most rows", sql_upload(
        f"INSERT INTO config_info(data_id,content) VALUES {','.join(f'({x},1)' for x in range(450_000))};")
    yield "import, most assignments", sql_upload(sql_with_many_assignments())
    yield "import, most tenants", sql_upload(sql_with_many_tenants())


def versions(count):
    return '{"versionDetails":[' + "1," * (count - 1) + "1]}"


def store_as_agent(node, content):
    """@returns the key of the configuration"""
    key = {"dataId": "stored", "group": "agent"}
    node.change("POST", CONFIGS, **key, content=content)
    return key


def store_as_server(node, content):
    """@returns the key of the configuration"""
    key = {"dataId": "stored-mcp-versions.json", "group": "mcp-server-versions"}
    node.change("POST", CONFIGS, **key, content=content, config_tags="mcpServerName=stored")
    return key


def main_port_requests(config_id):
    for some in (forms(), lists(), json_requests(), transfers(config_id)):
        yield from some


def console_port_requests():
    """One for each parser."""
    publish = f"/v3/console/cs/config?{CONFIG}"
    value = numbers(BODY // 3)
    yield "form", Request("POST", publish, b"content=" + b"\xff" * BODY)
    yield "multipart", Request("POST", publish, multipart(content=b"\xff" * BODY), MULTIPART)
    yield "comma list", Request("POST", publish, form(content="x") + b"&configTags=" + b"," * BODY + b"x")
    yield "metadata pairs", Request("POST", f"/v3/admin/ns/instance?{SERVICE}", b"metadata=" + repeated(b"=b,", BODY))
    yield "JSON body", Request("POST", "/v3/console/cs/config/clone?targetNamespaceId=public", value, JSON)
    yield "JSON body of the login", Request("POST", LOGIN, b'{"a":' + value + b"}", JSON)
    yield "JSON in a parameter", Request("POST", "/v3/console/ai/mcp", b'serverSpecification={"x":' + value + b"}")
    yield "nested JSON", Request("POST", "/v3/console/ai/mcp", b"serverSpecification=" + b"[" * BODY)
    files = {".metadata.yml": b"metadata: []\nx: [%s1]" % repeated(b"1,", 8 * MIB)}
    yield "ZIP with YAML", Request("POST", "/v3/console/cs/config/import?namespaceId=public",
                                   multipart(file=archive(files)), MULTIPART)


def grpc_calls():
    """Name, type, body, and more headers of the envelope."""
    for name, make in json_values(MESSAGE).items():
        value = make()
        yield name, "ReleaseMcpServerRequest", b'{"serverSpecification":{"x":' + value + b"}}", b""
        yield name, "InstanceRequest", b'{"serviceName":"large","x":' + value + b"}", b""
    yield "most numbers", "HealthCheckRequest", b'{"x":' + numbers(MESSAGE // 3) + b"}", b""
    yield "most headers in the body", "ServiceListRequest", b'{"headers":' + entries(MESSAGE // 11) + b"}", b""
    for count in (6, 10):
        instances = b",".join([b'{"ip":"10.0.0.1","port":80,"metadata":' + entries(99_990) + b"}"] * count)
        yield (f"{count} instances with most metadata", "BatchInstanceRequest",
               b'{"serviceName":"large","type":"batchRegisterInstance","instances":[' + instances + b"]}", b"")
    yield "most headers in the envelope", "ServiceListRequest", b"{}", b"".join(
        header(f"{x:x}", "") for x in range(MESSAGE // 11))
    yield "most unknown fields in the envelope", "ServiceListRequest", b"{}", repeated(b"\x7a\x00", MESSAGE)
    yield "deepest groups in the envelope", "ServiceListRequest", b"{}", b"\x7b" * MESSAGE


def stream_messages():
    """Name, type and body."""
    for name, make in json_values(MESSAGE).items():
        value = make()
        yield name, "ConnectionSetupRequest", b'{"clientVersion":"v","labels":' + value + b"}"
        yield name, "NotifySubscriberResponse", b'{"requestId":"1","resultCode":200,"x":' + value + b"}"


def xds_requests():
    kind = field(4, xds_wire.ENDPOINTS.encode())
    yield "most names", kind + repeated(field(3, b""), XDS_MESSAGE)
    yield "longest name", kind + field(3, b"x" * XDS_MESSAGE)
    yield "most metadata", kind + field(2, field(3, repeated(field(1, b""), XDS_MESSAGE)))
    nested = b""
    while len(nested) < SHORT:
        nested = field(1, field(1, b"a") + field(2, field(5, nested)))
    yield "deepest metadata", kind + field(2, field(3, nested))


def gzip_bomb():
    """A message of 1 MB that has 1 GiB after decompression."""
    packer = zlib.compressobj(wbits=31)
    data = b"".join(packer.compress(bytes(MIB)) for _ in range(1024)) + packer.flush()
    return struct.pack(">BI", 1, len(data)) + data
