"""The image starts where Nacos' image does, or says once why not: each set-up fails at most once, and starts
with the lines that the refusal prints."""

import base64
import json
import re
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, eventually, throughout
from tests.harness.network import Network
from tests.harness.program import main
from tests.system.container.deployment import DUMP, EMPTY_DIR, STARTED, Deployment, commands_of_the_guide
from tests.system.container.startup import EXAMPLES, READINESS, TIMEOUT_S


def encoded(text):
    return base64.b64encode(text.encode()).decode()


AUTH, VOLUME, POD = "NACOS_AUTH_ENABLE needs a value", "is not a volume", "is an emptyDir"
DATABASE, PUBLISHED, SECRET = "a database of Nacos", "is an example that everyone knows", "anyone could join"
OPEN = {"NACOS_AUTH_ENABLE": "false"}
THREE = ["nacos1", "nacos2", "nacos3"]
MEMBERS = {"NACOS_SERVERS": " ".join(f"{x}:8848" for x in THREE), "NACOS_AUTH_IDENTITY_KEY": "serverIdentity",
           "NACOS_AUTH_IDENTITY_VALUE": "a secret for this test"}
OLD_DEFAULT = "SecretKey012345678901234567890123456789012345678901234567890123456789"
OF_THE_MANUAL, OF_THE_MANIFESTS = "ThisIsMyCustomSecretKey012345678", "ThisIsCustomSecretKey0InItsVerySafe"
OWN_KEY = encoded("token key for tests, 32 bytes or more")
SECRETS_OF_NACOS_3 = {"NACOS_AUTH_TOKEN": OWN_KEY, "NACOS_AUTH_IDENTITY_KEY": "serverIdentity",
                      "NACOS_AUTH_IDENTITY_VALUE": "security"}
IMPORTED = "/nacos/v1/cs/configs?dataId=app.yml&group=G"
PROPERTIES = "conf/application.properties"
INITIAL = "docker-entrypoint-initdb.d/nacos.sql"
# The administrator of Nacos' schema files, with the default password.
DEFAULT_ADMIN = ("INSERT INTO users (username, password, enabled) VALUES "
                 "('nacos', '$2a$10$EuWPZHzz32dJN7jexM34MOeYirDdFAZm2kuWj7VEOJhhZkDrxfvUu', TRUE);\n"
                 "INSERT INTO roles (username, role) VALUES ('nacos', 'ROLE_ADMIN');\n")


def cure(site, *reasons):
    """@returns the refusal"""
    said = site.refuse(*reasons)
    check("sudo" not in said and "nacre import" not in said, f"a remedy is for a host: {said}")
    site.paste(said)
    site.serve()
    return said


def login(site, command="nacre password nacos"):
    """Sets the administrator's password, as the refusal advises. @returns the parameter for requests"""
    output = site.containers[0].execute(["sh", "-c", f"echo chosen-password | {command}"])
    status, answer = site.request("POST", "/nacos/v1/auth/login?username=nacos&password=chosen-password")
    check_equal(status, 200, f"the status of a login after {output!r}")
    return f"&accessToken={json.loads(answer)['accessToken']}"


def check_healthy(site):
    check_equal(site.containers[0].execute(["nacre", "status"]).splitlines()[0], "The node is healthy.", "the status")


# --- one refusal for all obstacles ---


def test_the_quick_start_of_nacos_3_fails_once(new):
    site = new(variables={"MODE": "standalone", **SECRETS_OF_NACOS_3})
    cure(site, AUTH, VOLUME)
    check_equal(site.request("GET", IMPORTED)[0], 403, "the status without a login")
    check_equal(site.request("POST", f"{IMPORTED}&content=kept{login(site)}"), (200, "true"), "a publish")
    site.stop()
    site.serve()
    check_equal(site.request("GET", IMPORTED + login(site)), (200, "kept"), "the content in the next container")


def test_a_scaffold_like_ruoyi_cloud_fails_once(new):
    properties = ("spring.datasource.platform=mysql\ndb.url.0=jdbc:mysql://db:3306/config\n"
                  f"nacos.core.auth.enabled=false\nnacos.core.auth.plugin.nacos.token.secret.key={OLD_DEFAULT}\n")
    site = new(variables={"MODE": "standalone", **SECRETS_OF_NACOS_3, "NACOS_AUTH_TOKEN": "your_auth_token"},
               mounts=["logs"], files={PROPERTIES: properties})
    (site.folder / "nacos.sql").write_text(DEFAULT_ADMIN + DUMP)
    said = cure(site, VOLUME, DATABASE)
    check("for a test, start empty by removing spring.datasource.platform" in said, said)
    site.await_message()
    check_equal(site.request("GET", IMPORTED), (200, "a: 1"), "the imported configuration")


def test_the_standalone_example_with_mysql_fails_once(new):
    variables = EXAMPLES["compose: standalone-mysql, custom-application-config, with a dump"]["variables"]
    site = new(variables=variables, mounts=["logs"])
    (site.folder / "nacos.sql").write_text(DEFAULT_ADMIN + DUMP)
    cure(site, AUTH, f"NACOS_AUTH_TOKEN {PUBLISHED}", VOLUME, DATABASE)
    site.await_message()
    check_equal(site.request("GET", IMPORTED + login(site)), (200, "a: 1"), "the imported configuration")
    check("database" not in site.containers[0].output(), "the log still warns of the database")


def example_case(name, values):
    """With only another image: without the dump that the example has got."""

    def case(new):
        has_database = {"SPRING_DATASOURCE_PLATFORM", "MYSQL_SERVICE_DB_NAME"} & set(values["variables"])
        files = {path: text for path, text in values.get("files", {}).items() if path != INITIAL or not has_database}
        site = new(**values | {"files": files})
        if said := site.attempt():
            site.check_nothing_written({})
            site.paste(said)
            site.serve()
        site.await_message()
        if has_database:
            check_equal(site.request("GET", IMPORTED + login(site)), (200, "a: 1"), "the imported configuration")

    case.__name__ = f"example: {name}"
    return case


# --- data that may be lost ---


def test_the_commands_of_the_guide_start_at_once(new):
    for_a_test, for_production = commands_of_the_guide()
    ports = re.findall(r"-p (\S+)", for_a_test)
    check(ports and all(x.startswith("127.0.0.1:") for x in ports), f"the open node has the ports {ports}")
    site = new()
    site.follow(for_a_test)
    check_equal((len(site.variables), site.volumes), (2, {}), "the number of variables, and the volumes")
    site.serve()
    check_healthy(site)
    site = new()
    site.follow(for_production)
    site.serve()


def test_a_value_of_false_does_not_allow_the_loss(new):
    new(variables={**OPEN, "NACRE_DATA_MAY_BE_LOST": "false"}).refuse(VOLUME)


def test_data_that_may_be_lost_still_needs_the_dump_of_a_database(new):
    cure(new(variables={**OPEN, "NACRE_DATA_MAY_BE_LOST": "true", "SPRING_DATASOURCE_PLATFORM": "mysql"}), DATABASE)


def on_empty_dir(new, **values):
    site = new(**{"variables": OPEN} | values)
    site.volumes["data"] = EMPTY_DIR
    return site


def test_a_new_standalone_node_refuses_an_empty_dir(new):
    for mode in ({"MODE": "standalone"}, {}):
        said = cure(on_empty_dir(new, variables=OPEN | mode), POD)
        check("NACRE_DATA_MAY_BE_LOST=true" in said, said)
    cure(on_empty_dir(new, variables={}), AUTH, POD)
    # Each new pod would serve the old dump.
    on_empty_dir(new, files={INITIAL: DUMP}).refuse(POD)


def test_a_folder_inside_an_empty_dir_is_refused_too(new):
    on_empty_dir(new, variables={**OPEN, "NACRE_DATA_DIR": "data/nacre/store"}).refuse(POD)


def test_a_node_on_an_empty_dir_starts_with_the_option_or_with_a_store(new):
    site = on_empty_dir(new, variables={**OPEN, "NACRE_DATA_MAY_BE_LOST": "true"})
    site.serve()
    check_healthy(site)
    site.request("POST", f"{IMPORTED}&content=kept")
    site.stop()
    del site.variables["NACRE_DATA_MAY_BE_LOST"]
    site.serve()
    check_equal(site.request("GET", IMPORTED), (200, "kept"), "the content")


def test_members_start_on_empty_dirs(new):
    on_empty_dir(new, hosts=THREE, variables=OPEN | MEMBERS).serve()


def test_a_tmpfs_is_the_choice_of_the_operator(new):
    site = new(variables=OPEN)
    site.volumes["data"] = None
    site.serve()


def test_only_a_folder_that_all_users_can_read_is_reported(new):
    for mode, count in ((0o770, 0), (0o755, 1)):  # the first is that of the image
        site = new(variables=OPEN, mounts=["data"])
        site.volume("nacos", "data").chmod(mode)
        site.serve()
        check_equal(site.containers[0].output().count("data-folder-readable-by-others"), count, f"lines for {mode:o}")


# --- Nacos' start message ---


def test_the_start_message_follows_the_first_import(new):
    count = 3000
    rows = ",".join(f"('{x}.yml', 'G', 'a: {x}')" for x in range(count))
    dump = f"INSERT INTO config_info (data_id, group_id, content) VALUES {rows};"
    for values, mode in (({"variables": OPEN}, "stand alone"), ({"variables": OPEN | MEMBERS, "hosts": THREE}, "cluster")):
        site = new(**values, mounts=["data"], files={INITIAL: dump})
        for _ in range(2):  # the second start imports nothing
            site.start()
            site.await_message()
            check_equal(site.request("GET", f"/nacos/v1/cs/configs?dataId={count - 1}.yml&group=G"),
                        (200, f"a: {count - 1}"), "the last configuration, right after the message")
            check_equal(site.containers[0].output().count(f"{STARTED} in {mode} mode"), 1, "the number of messages")
            site.remove()


def test_a_failed_import_has_no_start_message(new):
    site = new(variables=OPEN, mounts=["data"], files={INITIAL: DUMP[:-9]})
    site.start()
    check_equal(site.containers[0].process.wait(TIMEOUT_S), 1, "exit status")
    check(STARTED not in site.containers[0].output(), "the log has the message")


# --- database settings ---


def test_the_database_settings_of_nacos_3_3_need_a_dump(new):
    variable, key = "NACOS_PLUGIN_DATASOURCE_DIALECT_TYPE", "nacos.plugin.datasource-dialect.type"
    for name, values in ((variable, {"variables": OPEN | {variable: "mysql"}}),
                         (key, {"variables": OPEN, "files": {"init.d/application.properties": f"{key}=mysql"}})):
        site = new(**values, mounts=["data"])
        check(f"start empty by removing {name}" in cure(site, DATABASE), f"the refusal lacks {name}")


def test_members_with_the_database_url_of_nacos_3_3_only_join(new):
    site = new(hosts=THREE, variables=OPEN | MEMBERS, mounts=["data"],
               files={PROPERTIES: "nacos.plugin.datasource.db.url.0=jdbc:mysql://db/nacos"})
    site.start()
    for container in site.containers:
        eventually(lambda: "node-started" in container.output(), TIMEOUT_S, "the node starts")
        check(re.search("store-only-joins.*/docker-entrypoint-initdb.d", container.output()), "no line says that it only joins")
    throughout(lambda: check_equal(site.request("GET", IMPORTED)[0], 503, "the status of a read"), 3)
    check(site.request("GET", READINESS)[0] != 200, "the node is ready")
    check(STARTED not in site.containers[0].output(), "the log has the start message")


def test_the_embedded_storage_is_no_database(new):
    of_the_image = "nacos.plugin.datasource-dialect.type=\nnacos.plugin.datasource.db.url.0=jdbc:mysql://db/nacos"
    for variables, files in (({"SPRING_DATASOURCE_PLATFORM": "embedded"}, {}), ({"SPRING_DATASOURCE_PLATFORM": "Derby"}, {}),
                             ({"MODE": "standalone"}, {PROPERTIES: of_the_image})):
        new(variables=OPEN | variables, files=files, mounts=["data"]).serve()


# --- published keys ---


def with_key(new, key, authentication="true"):
    return new(variables={"NACOS_AUTH_ENABLE": authentication, "NACOS_AUTH_TOKEN": key}, mounts=["data"])


def test_published_keys_are_refused_with_authentication(new):
    plain = (OF_THE_MANIFESTS, OF_THE_MANUAL, OLD_DEFAULT, OLD_DEFAULT[:32], OLD_DEFAULT[:49], OLD_DEFAULT + "0123456789")
    for key in (*map(encoded, plain), *plain, encoded(f"{OF_THE_MANIFESTS}\n")):
        said = with_key(new, key).refuse(f"NACOS_AUTH_TOKEN {PUBLISHED}")
        check(key not in said, f"the refusal shows the key: {said}")
    cure(with_key(new, encoded(OF_THE_MANIFESTS)), PUBLISHED)


def test_a_pasted_variable_replaces_a_published_key_in_a_file(new):
    key = "nacos.core.auth.plugin.nacos.token.secret.key"
    files = {PROPERTIES: f"nacos.core.auth.enabled=true\n{key}={encoded(OLD_DEFAULT)}"}
    cure(new(files=files), f"{key} {PUBLISHED}", VOLUME)


def test_a_published_key_stops_no_open_node(new):
    with_key(new, encoded(OF_THE_MANIFESTS), "false").serve()


def test_a_home_made_key_may_have_the_word_of_the_published_ones(new):
    key = "SecretKeyOfTheShop7f3a9c1e5b8d2046a1c3e5f7b9d0"
    for form in (key, encoded(key)):
        with_key(new, form).serve()


def test_a_published_key_is_refused_in_the_secret_of_a_cluster(new):
    variables = OPEN | MEMBERS | SECRETS_OF_NACOS_3 | {"NACOS_AUTH_TOKEN": encoded(OF_THE_MANIFESTS)}
    cure(new(hosts=THREE, variables=variables, mounts=["data"]), SECRET)


# --- a node without an administrator ---


def test_the_refusal_of_a_node_without_an_administrator_names_the_remedy(new):
    site = new(variables=OPEN | SECRETS_OF_NACOS_3, mounts=["data"])
    site.serve()
    publish = "/nacos/v3/admin/cs/config?dataId=a&groupName=G&content=1"
    status, text = site.request("POST", publish)
    remedy = re.search(r"run (nacre password \w+)", text)
    check(status == 403 and remedy, f"{status} {text}")
    check_equal(site.request("POST", publish + login(site, remedy[1]))[0], 200, "the status after the remedy")
    status, text = site.request("POST", publish)
    check(status == 403 and "nacre password" not in text, f"with an administrator: {status} {text}")


def test(run):
    network = Network(0)

    def play(case):
        sites = []

        def new(**values):
            sites.append(Deployment(run, network, values))
            return sites[-1]

        try:
            case(new)
        finally:
            for site in sites:
                site.remove()
        run.close_logs(x for site in sites for x in site.logs)

    examples = [example_case(name, x) for name, x in EXAMPLES.items() if not x.get("no_line_to_paste")]
    names = run.options.names
    examples = [x for x in examples if not names or any(name in x.__name__ for name in names)]
    run_cases([*cases_of(sys.modules[__name__], names=names), *examples], play, at_a_time=4)


if __name__ == "__main__":
    main(test, __doc__, add_names, own_network=False)
