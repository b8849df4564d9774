"""Settings as people bring them from Nacos: correct ones start a node, and protections are not dropped."""

import socket

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.process.lifecycle import start_and_fail

AUTH = "nacos.core.auth.enabled=true"
TOKEN_KEY = "a2V5IG9mIHRoZSB0ZXN0cyBvZiBzZXR0aW5ncywgMzIgYnl0ZXM="
SECRETS = {"NACOS_AUTH_TOKEN": TOKEN_KEY, "NACOS_AUTH_IDENTITY_KEY": "shop", "NACOS_AUTH_IDENTITY_VALUE": "shop-1"}

# A scaffold that runs Nacos as one of its modules.
SCAFFOLD = f"""\
# 数据库
spring.sql.init.platform=mysql
db.num=1
db.url.0=jdbc:mysql://${{DB_HOST:shop-db}}:3306/nacos?useSSL=true&serverTimezone=UTC
db.password.0=${{DB_PASSWORD}}
management.endpoints.web.exposure.include=*
server.tomcat.basedir=file:.
nacos.security.ignore.urls=/,/error,/**/*.css
nacos.core.auth.enabled=false
nacos.core.auth.admin.user=keeper
nacos.core.auth.admin.password=not-used
# 当{AUTH}时生效
nacos.core.auth.server.identity.key=c2hvcC1ub2Rlcw==
nacos.core.auth.server.identity.value=c2hvcA==
nacos.core.auth.plugin.nacos.token.secret.key={TOKEN_KEY}
nacos.istio.mcp.server.enabled=false
nacos.istio.mcp.server.port=${{MCP_PORT}}
nacos.istio.domain.suffix=my_mesh
"""

# A Compose file whose containers share their variables.
COMPOSE = {
    "MODE": "standalone",
    "PREFER_HOST_MODE": "hostname",
    "JVM_XMX": "256m",
    "MYSQL_SERVICE_DB_PARAM": "useSSL=true&allowPublicKeyRetrieval=true",
    "NACOS_DB_SSL": "true",
    "NACOS_MYSQL_USE_SSL": "true",
    "NACOS_AUTH_ENABLE": "false",
    "NACOS_AUTH_CACHING_ENABLED": "true",
    "NACOS_AUTH_ENABLE_USERAGENT_AUTHWHITE": "true",
    **SECRETS,
}


def use_file(node, text):
    file = node.folder / "a.properties"
    file.write_bytes(text.encode())
    node.options = ["--config", str(file)]


def needs_login(node):
    return node.request("GET", "/nacos/v1/cs/configs", dataId="a", group="G")[0] == 403


def import_of_a_dump(node):
    """@returns the setting"""
    dump = node.folder / "nacos.sql"
    dump.write_text("INSERT INTO config_info (data_id, group_id, content) VALUES ('a', 'G', 'imported');")
    return f"nacre.import.initial={dump}"


def test_settings_of_a_scaffold_start_a_node(node):
    for text in (SCAFFOLD, "\ufeff" + SCAFFOLD.replace("\n", "\r\n")):
        use_file(node, text)
        node.start(settings=[import_of_a_dump(node)])
        check(not needs_login(node), "authentication is on")
        node.stop()


def test_settings_of_a_database_stop_a_new_node_until_it_has_a_dump(node):
    # A service manager starts it again with the same folder.
    for variables, settings in (
        ({"SPRING_DATASOURCE_PLATFORM": "mysql"}, []),
        ({}, ["spring.sql.init.platform=postgresql"]),
        ({}, ["nacos.plugin.datasource-dialect.type=mysql"]),
        ({"MYSQL_SERVICE_DB_NAME": "nacos"}, []),
    ):
        node.environment = variables
        node.launch(same_data=True, settings=settings)
        wait_for(lambda: not node.runs() or "node-started" in node.log_text(), "the node exits or starts")
        check_equal(node.process.poll(), 1, f"exit status with {variables} {settings}")
        said, pasted = node.log_text().splitlines()[-2:]
        check("a database of Nacos" in said and "nacre.import.initial" in said, said)
        check(not node.data.exists(), f"the node has a data folder with {variables} {settings}")
    import_of_a_dump(node)
    for settings in ([pasted.strip()], []):
        node.start(same_data=True, settings=settings)
        check_equal(node.request("GET", CONFIGS, dataId="a", group="G"), (200, "imported"), f"a read with {settings}")
        node.stop()


def test_settings_of_the_embedded_database_start_a_new_node(node):
    for variables in (
        {"SPRING_DATASOURCE_PLATFORM": "derby"},
        {"SPRING_DATASOURCE_PLATFORM": "embedded"},
        {"SPRING_DATASOURCE_PLATFORM": ""},
        {"MYSQL_SERVICE_DB_NAME": "nacos", "EMBEDDED_STORAGE": "embedded"},
        {"MYSQL_SERVICE_DB_NAME": "nacos", "MODE": "standalone"},
    ):
        node.environment = variables
        node.start()
        node.publish("a", "1")
        node.stop()


def test_settings_of_a_compose_file_start_a_node(node):
    node.environment = COMPOSE
    node.start()


def test_settings_with_comments_about_authentication_switch_it_on(node):
    for comment in (f"# 当{AUTH}时生效\n", f"# see [{AUTH}]\n", f"# note:{AUTH}\n", "# logins\r"):
        use_file(node, comment + AUTH)
        node.start()
        check(needs_login(node), f"authentication is off after {comment!r}")
        node.stop()


def test_settings_report_all_their_problems(node):
    use_file(node, f"server.prot=1\nnacre.limits.services=x\n{AUTH}\nnacos.core.auth.system.type=saml\n")
    lines = start_and_fail(node, *node.options).splitlines()
    check(len(lines) == 3 and all(x.startswith("nacre: ") for x in lines), lines)


def test_settings_in_java_opt_limit_the_address(node):
    node.environment = {"JAVA_OPT": "-Xmx1g -Dserver.address=127.0.0.1"}
    node.start()
    with socket.socket() as client:
        check(client.connect_ex(("127.0.0.2", node.port)) != 0, "the node listens on all addresses")


def test_settings_in_java_opt_that_need_more_stop_the_start(node):
    for options, wanted in (
        ("-Dserver.ssl.enabled=true", "needs server.ssl.certificate"),
        ("-Dnacos.remote.server.rpc.tls.enableTls=true", "enableTls = true needs"),
        ("-Dnacos.standalone=false -Dnacos.member.list=127.0.0.1:1,127.0.0.1:2", "cluster mode needs a secret"),
    ):
        node.environment = {"JAVA_OPT": options}
        node.launch()
        check_equal(node.process.wait(node.patience_s), 1, f"exit status with {options}")
        check(wanted in node.log_text(), f"the error for {options}")


def test_java_opt_of_another_program_has_no_effect(node):
    node.environment = {"JAVA_OPT": "-Xmx1g -Dserver.servlet.context-path=/other"}
    node.start()
    check_equal(node.request("GET", "/other/v1/console/health/readiness")[0], 404, "the other context path")
