"""`nacre import`, the first start of a single node, and configurations that applications miss."""

import concurrent.futures
import hashlib
import json
import shutil
import sys
import zipfile

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_OFF, AUTH_ON, CONFIGS
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.system.imports.sql_files import (
    DEV,
    HASH,
    PUBLISHED_HASH,
    configs_sql,
    content,
    has,
    insert,
    nacre,
    problems,
    scaffold,
    send_json,
    start_with_users,
    upload,
    write,
)


def fails_to_start(node, *settings, same_data=False):
    node.launch(same_data, settings)
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, "exit status of the node")
    return node.log_text().splitlines()[-1]


def working_passwords(node, user):
    return [x for x in ("nacos", "chosen") if isinstance(node.log_in(user, x), str)]


# --- the command ---


def test_an_sql_file_gives_namespaces_configurations_and_users(node):
    node.start(settings=[AUTH_ON])
    write(node.folder, {"nacos.sql": scaffold()})
    preview = nacre(node, "import", "nacos.sql", status=1)
    has(preview, "DEFAULT_GROUP@@app.yml", "febs", "his_config_info", "8 to add", "--yes")
    check("$2a$" not in preview, "a hash is shown")
    check_equal(node.log_in("shop", "s3cret"), 403, "a login after the preview")
    has(nacre(node, "import", "nacos.sql", "--yes"), "imported 2 configurations, 1 namespace, 1 permission, 2 roles, 2 users")
    shop = node.log_in("shop", "s3cret")
    check_equal((content(node, "db", DEV, "SHOP", accessToken=shop), content(node, "app.yml", accessToken=shop)),
                ("密码=a;b", 403), "what the application may read")
    node.token = node.log_in("febs", "s3cret")
    check_equal(content(node, "app.yml"), "port: 8080\r\n", "the content")
    found = node.get("/nacos/v3/admin/cs/config", namespaceId=DEV, groupName="SHOP", dataId="db")["data"]
    check_equal([found[x] for x in ("type", "desc", "appName", "configTags")], ["properties", "数据库", "shop", "a,b"], "details")
    has(nacre(node, "namespaces"), DEV, "开发")
    has(nacre(node, "import", "nacos.sql", "--yes"), "8 unchanged", "imported nothing")


def test_the_command_creates_no_administrator_with_the_published_password(node):
    write(node.folder, {"nacos.sql": scaffold(admin_hash=PUBLISHED_HASH)})
    for settings, status, result in (([], 0, "2 to skip"), ([AUTH_ON], 10, "1 refused"),
                                     ([AUTH_ON, "nacre.auth.admin-password=chosen"], 0, "2 to skip")):
        node.start(settings=settings)
        has(nacre(node, "import", "nacos.sql", "--yes", status=status), "6 to add", result, "nacre password nacos")
        node.stop()
        node.start(True, [AUTH_ON])
        check_equal(working_passwords(node, "febs"), [], f"the passwords with {settings}")
        node.stop()


def test_a_second_import_makes_no_administrator_of_a_user_with_the_published_password(node):
    node.start()
    nacre(node, "import", "-", "--yes", stdin=insert("users", "username, password", [("febs", PUBLISHED_HASH)]).encode())
    has(nacre(node, "import", "-", "--yes", stdin=scaffold(admin_hash=PUBLISHED_HASH).encode()), "everybody knows")
    check_equal(node.get("/nacre/admin/me")["hasAdmin"], False, "an administrator")


def test_another_user_with_the_published_password_gets_a_warning(node):
    node.start(settings=[AUTH_ON])
    sql = scaffold() + insert("users", "username, password", [("ann", PUBLISHED_HASH)])
    has(nacre(node, "import", "-", "--yes", stdin=sql.encode()), "9 to add", "published")
    node.token = node.log_in("febs", "s3cret")
    has(problems(node)["password-published"], "ann")
    nacre(node, "password", "ann", "--port", node.port, "--data-dir", node.data, stdin=b"better\n")
    check("password-published" not in problems(node), "the warning stays")


def test_only_overwrite_replaces_and_never_a_password(node):
    node.start()
    nacre(node, "import", "-", "--yes", stdin=scaffold().encode())
    nacre(node, "password", "febs", "--port", node.port, "--data-dir", node.data, stdin=b"better\n")
    changed = scaffold("port: 1").encode()
    has(nacre(node, "import", "-", "--yes", stdin=changed), "2 to skip", "--overwrite")
    check_equal(content(node, "app.yml"), "port: 8080\r\n", "without the option")
    has(nacre(node, "import", "-", "--yes", "--overwrite", stdin=changed), "1 to replace", "keeps its password")
    check_equal(content(node, "app.yml"), "port: 1", "with it")
    node.stop()
    node.start(True, [AUTH_ON])
    check_equal([node.log_in("febs", x) == 403 for x in ("s3cret", "better")], [True, False], "refused logins")


def test_a_file_that_cannot_be_read_changes_nothing(node):
    node.start()
    start = configs_sql({f"{x}.yml": "a: 1" for x in range(3000)})
    for end in ("INSERT INTO config_info (data_id, content) VALUES ('a', 'b", "UPDATE config_info SET content = 'x' WHERE id > 3;"):
        has(nacre(node, "import", "-", "--yes", stdin=(start + end).encode(), status=1), "line 3001")
    has(nacre(node, "import", "-", "--yes", status=1), "no table of Nacos")
    has(nacre(node, "import", "absent.sql", status=1), "absent.sql", "No such file")
    check_equal(content(node, "0.yml"), 404, "the first row")


def test_an_import_passes_the_checks_of_a_publish(node):
    node.start(settings=["maxContent=100"])
    sql = configs_sql({"good.yml": "a: 1", "bad name": "a: 1", "long.yml": "a" * 101})
    has(nacre(node, "import", "-", "--yes", stdin=sql.encode(), status=10), "2 refused", "maxContent", "illegal")
    check_equal([content(node, x) for x in ("good.yml", "long.yml")], ["a: 1", 404], "contents")
    # Without authentication, strangers must not leave an administrator behind.
    body = f'{{"users":[{{"name":"guest","passwordHash":"{HASH}","roles":["ROLE_ADMIN"]}}]}}'
    has(node.request("POST", "/nacre/admin/import", {"Content-Type": "application/json"}, body)[1], "only an administrator")
    check("guest" not in nacre(node, "users"), "the user exists")


def test_permissions_and_reviews_apply(node):
    node.start(settings=[AUTH_ON, "nacre.auth.admin-password=secret"])
    node.token = node.log_in("nacos", "secret")
    users = insert("users", "username, password", [("ann", HASH)]) + insert("roles", "username, role", [("ann", "team")])
    nacre(node, "import", "-", "--yes", stdin=(users + insert("permissions", "role, resource, action", [("team", ":*:*", "rw")])).encode())
    nacre(node, "context", "add", "ann", node.address, "--user", "ann", stdin=b"s3cret\n")
    has(nacre(node, "import", "-", "--yes", "--context", "ann", stdin=scaffold().encode(), status=10), "1 to add", "7 refused")
    check_equal((content(node, "app.yml"), content(node, "db", DEV, "SHOP"), "shop" in nacre(node, "users")),
                ("port: 8080\r\n", 404, False), "what ann has imported")
    check_equal(node.request("PUT", "/nacre/admin/review", namespaceId="public")[0], 200, "a review")
    has(nacre(node, "import", "-", "--yes", stdin=configs_sql({"new.yml": "a"}).encode(), status=10), "requires a review")
    # Neither role gets the rights of the other.
    other = users.replace("ann", "bob") + insert("permissions", "role, resource, action", [("team", "prod:*:*", "r")])
    has(nacre(node, "import", "-", "--yes", stdin=other.encode(), status=10), "exists with other permissions")
    node.token = ""
    check_equal(content(node, "app.yml", accessToken=node.log_in("bob", "s3cret")), 403, "what bob may read")


def test_only_an_administrator_uploads_sql_and_others_use_the_command(node):
    tokens = start_with_users(node)
    write(node.folder, {"nacos.sql": scaffold()})
    for user, *result in (("guest", "8 refused", "imported nothing"), ("rw", "6 refused", "imported 2 configurations")):
        status, text = upload(node, "INSERT INTO config_info VALUES ('unreadable", preview="true", accessToken=tokens[user])
        check_equal(status, 403, text)
        has(text, "authorization failed", "administrator", "nacre import")
        nacre(node, "context", "add", user, node.address, "--user", user, stdin=b"s3cret\n")
        has(nacre(node, "import", "nacos.sql", "--yes", "--context", user, status=10), *result)
    node.token = tokens["nacos"]
    check_equal((content(node, "db", DEV, "SHOP"), upload(node, scaffold())[0]), ("密码=a;b", 200), "content and upload")


def test_a_preview_confirms_no_guess_of_a_user_who_may_not_read(node):
    tokens = start_with_users(node)

    def send(text, **parameters):
        lists = {"configs": [{"groupName": "DEFAULT_GROUP", "dataId": "pin", "content": text}]}
        return send_json(node, lists, accessToken=tokens["w"], **parameters)

    has(send("1234")[1], '"add"')
    for overwrite in ("false", "true"):
        right, wrong = (send(x, preview="true", overwrite=overwrite) for x in ("1234", "0000"))
        check_equal(right, wrong, "the previews of two guesses")
    digest = json.loads(wrong[1])["digest"]
    check(digest != hashlib.md5(f"replace{hashlib.md5(b'1234').hexdigest()} ".encode()).hexdigest(), "the digest reveals the md5")
    check_equal([send(x, overwrite="true", digest=digest)[0] for x in ("new", "late")], [200, 409], "imports with the digest")
    check_equal(content(node, "pin", accessToken=tokens["rw"]), "new", "the content")


def test_the_audit_log_has_the_changes_and_refusals_of_imports(node):
    tokens = start_with_users(node, "nacre.audit.file-bytes-max=131072", "nacre.audit.files-max=2")

    def entries(user, action):
        return node.get("/nacre/admin/audit", user=user, action=action, limit=1000, accessToken=tokens["nacos"])["entries"]

    boss = {"name": "zoe", "passwordHash": HASH, "roles": ["ROLE_ADMIN"]}
    crowd = [{"name": f"u{x}", "passwordHash": HASH} for x in range(600)]
    send_json(node, {"users": [boss]}, accessToken=tokens["guest"])
    send_json(node, {"users": [*crowd, boss]}, accessToken=tokens["nacos"])
    for preview in ("true", "false"):
        send_json(node, {"users": [boss], "configs": [{"groupName": "G", "dataId": "a", "content": "secret"}]},
                  preview=preview, accessToken=tokens["rw"])
    padding = dict.fromkeys(("name", "role", "reason", "value", "entry", "tag", "type", "id"), "x" * 250)
    for _ in range(300):
        check_equal(send_json(node, {}, accessToken=tokens["guest"], **padding)[0], 200, "an empty import")
    refused = {"refused": "2: zoe, ROLE_ADMIN of zoe"}
    for user, wanted in (("guest", ("refused", refused)), ("rw", ("ok", {"configurations": "1: G@@a of public", **refused}))):
        check_equal([(x["result"], x["parameters"]) for x in entries(user, "import")][:2], [wanted], f"the entries of {user}")
    has(entries("nacos", "admin/import")[0]["parameters"]["users"], "601: u0, u1")
    rights = [x["parameters"] for x in entries("nacos", "access-imported")]
    for wanted in ({"username": "zoe", "role": "ROLE_ADMIN"}, {"role": "w", "resource": "*:*:*", "action": "w"}, {"username": "guest"}):
        check(wanted in rights, f"an entry for {wanted}")


def test_a_second_administrator_can_be_removed(node):
    node.start(settings=[AUTH_ON, "nacre.auth.admin-password=secret"])
    nacre(node, "import", "-", "--yes", stdin=scaffold().encode())
    node.stop()
    node.start(True, [AUTH_ON])
    nacre(node, "users", "remove", "febs")
    has(nacre(node, "users", "remove", "nacos", status=1), "cannot delete admin")


def test_a_change_after_the_preview_is_not_overwritten(node):
    node.start()
    node.publish("a.yml", "first", "DEFAULT_GROUP")
    body = '{"configs":[{"groupName":"DEFAULT_GROUP","dataId":"a.yml","content":"imported"}]}'

    def send(**parameters):
        return node.request("POST", "/nacre/admin/import", {"Content-Type": "application/json"}, body, overwrite="true", **parameters)

    digest = send(preview="true")[1].split('"')[3]
    node.publish("a.yml", "second", "DEFAULT_GROUP")
    check_equal((send(digest=digest)[0], content(node, "a.yml")), (409, "second"), "the import")


def test_a_body_may_take_most_of_the_memory_of_its_address(node):
    node.start(settings=[f"nacre.limits.body-bytes={64 << 20}"])  # a quarter is for one address
    body = '{"configs":[{"groupName":"DEFAULT_GROUP","dataId":"a.yml","content":"imported"}]}'.ljust(9 << 20)
    status, text = node.request("POST", "/nacre/admin/import", {"Content-Type": "application/json"}, body)
    check_equal((status, content(node, "a.yml")), (200, "imported"), text)


def test_an_interrupted_import_is_completed_by_the_next(node):
    node.start()
    contents = {f"{x}.yml": f"number: {x}\n" * 50 for x in range(5000)}
    write(node.folder, {"all.sql": scaffold() + configs_sql(contents)})
    with concurrent.futures.ThreadPoolExecutor() as pool:
        first = pool.submit(nacre, node, "import", "all.sql", "--yes", status=1)
        wait_for(lambda: content(node, "0.yml") != 404, "the import has begun")
        node.kill()
        has(first.result(), "run it again")
    node.start(True)
    has(nacre(node, "import", "all.sql", "--yes"), "0 to skip", "0 refused")
    has(nacre(node, "import", "all.sql"), "5008 unchanged")


def test_folders_and_archives_say_or_are_told_their_groups(node):
    node.start()
    flat = write(node.folder / "flat", {"a.yml": "\ufeffa: 1", "b.json": "{}".encode("utf-16"), "README.md": "x", ".git/HEAD": "x"})
    has(nacre(node, "import", flat, "--yes", "-n", "dev"), "README.md is left out", "2 configurations, 1 namespace")
    check_equal([content(node, x, "dev") for x in ("a.yml", "b.json")], ["a: 1", "{}"], "contents")
    apps = write(node.folder / "apps", {"shop/shop.yml": "s", "pay/pay.yml": "p"})
    has(nacre(node, "import", apps, "--yes", status=1), "-g GROUP", "--folders-are-groups")
    nacre(node, "import", apps, "--yes", "-g", "G")
    nacre(node, "import", apps, "--yes", "--folders-are-groups")
    check_equal([content(node, "pay.yml", group=x) for x in ("G", "pay")], ["p", "p"], "groups")
    with zipfile.ZipFile(node.folder / "export.zip", "w") as archive:
        archive.writestr("X/x", "x=1")
        archive.writestr(".metadata.yml", "metadata:\n- {dataId: x, group: X, type: properties}\n")
    with zipfile.ZipFile(node.folder / "packed.zip", "w") as archive:
        archive.writestr("nacos/blade.yaml", "b")
    nacre(node, "import", "export.zip", "--yes", "-g", "DEFAULT_GROUP")
    nacre(node, "import", "packed.zip", "--yes", "-g", "DEFAULT_GROUP")
    check_equal((content(node, "x", group="X"), content(node, "blade.yaml")), ("x=1", "b"), "archives")
    nacre(node, "namespaces", "add", DEV, "test")
    has(nacre(node, "import", flat, "--yes", "-n", "test", status=3), DEV)
    has(nacre(node, "configs", "publish", "x", flat, status=1), "nacre import")


def test_a_file_with_an_unknown_extension_gets_advice(node):
    node.start()
    for name in ("config.txt", "registry.conf", "shop.sql"):
        write(node.folder, {name: "transport.type=TCP\n"})
        error = nacre(node, "import", name, "-g", "SEATA_GROUP", status=1)
        check_equal("nacre configs publish" in error, name != "shop.sql", f"advice in {error}")


def test_a_folder_can_have_one_file_for_each_table(node):
    node.start()
    files = {}
    for statement in scaffold().split(";\n")[:-1]:
        name = f"nacos_{statement.split('`')[1]}.sql"
        files[name] = f"{files.get(name, '')}{statement};\n"
    has(nacre(node, "import", write(node.folder / "dump", files), "--yes"), "8 to add")
    has(nacre(node, "import", "-", stdin=scaffold().encode()), "8 unchanged")
    of_datagrip = {name: text.replace("INTO ", "INTO nacos.") for name, text in files.items()}
    of_datagrip["nacos_tenant_info.sql"] = "create table tenant_info (kp text, tenant_id text);"
    has(nacre(node, "import", write(node.folder / "datagrip", of_datagrip)), "7 unchanged")
    # The tags of a later complete dump replace the earlier ones.
    two_dumps = {"1.sql": "USE a;" + scaffold().replace("('a', 'db'", "('old', 'db'"), "2.sql": "USE b;" + scaffold()}
    has(nacre(node, "import", write(node.folder / "two", two_dumps)), "8 unchanged")


def test_a_folder_with_two_dumps_of_one_database_is_refused(node):
    schema = "CREATE TABLE config_info (data_id text, group_id text, content text, tenant_id text, type text);\n"
    older = scaffold() + configs_sql({"removed.yml": "a: 1"})

    def folder(first, second):
        return write(node.folder / "init", {"1.sql": first, "2.sql": second})

    refusal = ("2.sql: it is a second complete dump, after 1.sql", "Keep only the newest one")
    has(fails_to_start(node, f"nacre.import.initial={folder(older, scaffold())}"), *refusal)
    # As the remedy says for different databases.
    node.start(True, [f"nacre.import.initial={node.folder}/init/1.sql,{node.folder}/init/2.sql"])
    check_equal(content(node, "removed.yml"), "a: 1", "a configuration of the first file")

    for first, second in (("USE nacos;", "USE nacos;"), ("", "USE nacos;"), ("USE nacos;", "")):
        has(nacre(node, "import", folder(first + older, second + scaffold()), status=1), *refusal)
    has(nacre(node, "import", folder(*(schema + configs_sql({x: "1"}) for x in "ab")), status=1), *refusal)

    accounts = insert("users", "username, password", [("febs", HASH)]) + insert("roles", "username, role", [("febs", "ROLE_ADMIN")])
    for first, second in ((schema + accounts, older), (older, schema), (schema + scaffold(), configs_sql({"removed.yml": "a: 1"})),
                          (f"USE dev; {older}", f"USE prod; {scaffold()}")):
        has(nacre(node, "import", folder(first, second)), "9 unchanged")


def test_two_sql_files_of_a_folder_must_agree_on_a_content(node):
    node.start()
    old, new = configs_sql({"db.yaml": "url: old"}), configs_sql({"db.yaml": "url: new"})
    for name, files in (("databases", {"nacos_dev.sql": f"USE dev; {old}", "nacos_prod.sql": f"USE prod; {new}"}),
                        ("dates", {"a.sql": new, "a_2026-12.sql": old})):
        folder = write(node.folder / name, files)
        has(nacre(node, "import", folder, "--yes", status=1), *files, "db.yaml", "Keep only one")
    check_equal(content(node, "db.yaml"), 404, "the content after the refusals")
    nacre(node, "import", write(folder, {"a_2026-12.sql": new}), "--yes")
    check_equal(content(node, "db.yaml"), "url: new", "the content of two files that agree")
    nacre(node, "import", write(folder, {"db.yaml": "url: plain"}), "--yes", "--overwrite")
    check_equal(content(node, "db.yaml"), "url: plain", "the content beside a plain file")
    node.stop()

    folder = node.folder / "databases"
    has(fails_to_start(node, f"nacre.import.initial={folder}"), "nacos_dev.sql", "nacos_prod.sql")
    node.start(True, [f"nacre.import.initial={folder}/nacos_dev.sql,{folder}/nacos_prod.sql"])
    check_equal(content(node, "db.yaml"), "url: new", "the content of the later path")


def test_two_archives_of_a_folder_must_agree_on_a_content(node):
    folder = node.folder / "exports"

    def export(name, **contents):
        folder.mkdir(exist_ok=True)
        with zipfile.ZipFile(folder / name, "w") as archive:
            for data_id, text in contents.items():
                archive.writestr(f"DEFAULT_GROUP/{data_id}", text)
            rows = "".join(f"- {{dataId: {x}, group: DEFAULT_GROUP, type: text}}\n" for x in contents)
            archive.writestr(".metadata.yml", f"metadata:\n{rows}")

    export("a.zip", db="new", first="1")
    export("b.zip", db="old", second="2")
    has(fails_to_start(node, f"nacre.import.initial={folder}"), "a.zip", "b.zip")
    node.start()
    has(nacre(node, "import", folder, "--yes", status=1), "a.zip", "b.zip", "@@db", "Keep only one")
    export("b.zip", db="new", second="2")
    write(folder, {"c.sql": configs_sql({"db": "old"})})
    has(nacre(node, "import", folder, "--yes", status=1), "a.zip", "c.sql", "@@db")
    check_equal([content(node, x) for x in ("db", "first", "second")], [404] * 3, "the contents after the refusals")

    (folder / "c.sql").unlink()
    nacre(node, "import", folder, "--yes")
    check_equal([content(node, x) for x in ("db", "first", "second")], ["new", "1", "2"], "the contents of archives that agree")
    nacre(node, "import", write(folder, {"db": "plain"}), "--yes", "--overwrite")
    check_equal(content(node, "db"), "plain", "the content beside a plain file")


def test_both_rows_of_the_public_namespace_must_agree(node):
    node.start()
    first, same, other = (configs_sql({"db.yaml": f"url: {x}"}, tenant) for x, tenant in (("a", ""), ("a", "public"), ("b", "public")))
    has(nacre(node, "import", "-", "--yes", stdin=(first + other).encode(), status=1), "db.yaml", "line 1", "line 2", "delete one")
    has(upload(node, first + other)[1], "delete one")
    check_equal(content(node, "db.yaml"), 404, "the content after the refusals")
    nacre(node, "import", "-", "--yes", stdin=(first + same).encode())
    check_equal(content(node, "db.yaml"), "url: a", "the content of two rows that agree")


def test_both_copies_of_the_public_namespace_must_agree(node):
    first, second = "config-data/DEFAULT_GROUP/db.yaml", "tenant-config-data/public/DEFAULT_GROUP/db.yaml"
    write(node.folder / "node-data-1", {first: "url: a", second: "url: b"})
    has(fails_to_start(node), "db.yaml", "tenant-config-data", "Delete one")
    (node.data / second).unlink()
    node.start(True)
    check_equal(content(node, "db.yaml"), "url: a", "the content after the remedy")
    has(nacre(node, "import", write(node.folder / "agreeing", {first: "url: a", second: "url: a"})), "1 unchanged")


def test_a_file_without_signs_of_its_dialect_is_read_as_mysql(node):
    node.start()
    sql = rb"INSERT INTO config_info (data_id, content) VALUES ('a.yml', 'a: 1\nb: 2');"
    has(nacre(node, "import", "-", "--yes", stdin=sql), "MySQL")
    check_equal(content(node, "a.yml"), "a: 1\nb: 2", "the content")


def test_a_folder_with_two_dumps_without_configurations_is_refused(node):
    def dump(*admins):
        return ("CREATE TABLE config_info (data_id text, group_id text, content text, tenant_id text, type text);\n"
                + insert("users", "username, password", [(x, HASH) for x in admins])
                + insert("roles", "username, role", [(x, "ROLE_ADMIN") for x in admins]))

    for newer in (dump("febs", "shop"), scaffold()):
        folder = write(node.folder / "init", {"1.sql": dump("febs", "shop", "removed"), "2.sql": newer})
        has(fails_to_start(node, f"nacre.import.initial={folder}"), "2.sql: it is a second complete dump, after 1.sql")
    # With one user, it may be a schema.
    write(folder, {"1.sql": dump("febs"), "2.sql": scaffold()})
    node.start(settings=[f"nacre.import.initial={folder}"])
    check_equal(content(node, "app.yml"), "port: 8080\r\n", "a configuration of the second file")


def test_a_failed_first_import_with_database_settings_does_not_end_with_nothing(node):
    database, dump = "spring.sql.init.platform=mysql", node.folder / "nacos.sql"
    has(fails_to_start(node, database, f"nacre.import.initial={dump}"), "the first import has failed")
    has(fails_to_start(node, database, same_data=True), "a database of Nacos", "nacre.import.initial")
    dump.write_text(scaffold())
    node.start(True, [database, f"nacre.import.initial={dump}"])
    check_equal(content(node, "app.yml"), "port: 8080\r\n", "a configuration of the dump")
    node.stop()

    # The other remedy.
    fails_to_start(node, database, "nacre.import.initial=absent.sql")
    node.start(True)
    check_equal(content(node, "app.yml"), 404, "the answer without the settings")


def test_database_settings_stop_no_node_that_has_started_before(node):
    node.start()
    for earlier, later in ((404, "v1"), ("v1", "v2")):
        node.stop()
        node.start(True, ["spring.sql.init.platform=mysql"])
        check_equal(content(node, "app.yml"), earlier, "the answer after the restart")
        node.publish("app.yml", later, group="DEFAULT_GROUP")


def test_a_folder_grants_no_role_that_its_database_would_not_have(node):
    node.start()

    def dump(database, user):
        return f"USE {database}; {configs_sql(dict(a='x'))}" + insert("users", "username, password", [(user, HASH)])

    role = insert("roles", "username, role", [("bob", "ROLE_ADMIN")])
    leftover = write(node.folder / "leftover", {"a.sql": dump("dev", "ann") + role, "b.sql": dump("prod", "bob")})
    has(nacre(node, "import", leftover, status=1), "ROLE_ADMIN of bob is left out")
    patch = insert("users", "username, password", [("ann", HASH)]) + role
    patched = write(node.folder / "patched", {"a.sql": dump("prod", "bob"), "b.sql": patch})
    has(nacre(node, "import", patched, status=1), "4 to add")
    newer = "CREATE TABLE roles (username text, role text); INSERT INTO roles VALUES ('bob', 'reader');"
    revoked = write(node.folder / "revoked", {"a.sql": dump("prod", "bob") + role, "b.sql": newer})
    has(nacre(node, "import", revoked, status=1), "b.sql", "Join the SQL files")


def test_the_upgrade_statements_of_nacos_are_harmless(node):
    node.start()
    upgrade = "".join(f"ALTER TABLE `{x}` MODIFY COLUMN `src_ip` varchar(50) AFTER `src_user`;\n" for x in ("his_config_info", "config_info"))
    files = {"1.4.0-ipv6_support-update.sql": upgrade, "nacos.sql": scaffold() + upgrade, "update.sql": upgrade}
    has(nacre(node, "import", write(node.folder / "conf", files), "--yes"), "8 to add")


def test_users_that_are_left_out_get_advice_that_works(node):
    node.start(settings=[AUTH_ON])
    password = f"REPLACE INTO users VALUES ('febs', '{HASH}', 1);"
    original = scaffold(admin_hash=PUBLISHED_HASH)
    for name, text in (("password.sql", f"USE nacos; {password}"), ("user.sql", f"USE nacos; {password.replace('REPLACE', 'INSERT')}"),
                       ("init-user.sql", password)):
        folder = write(node.folder / name.removesuffix(".sql"), {"nacos.sql": original, name: text})
        has(nacre(node, "import", folder, status=1), f"{name}: it is left out, with its users", "Join the SQL files")
    nacre(node, "import", "-", "--yes", stdin=f"USE nacos; {original} {password}".encode())
    check(isinstance(node.log_in("febs", "s3cret"), str), "the new password works")


# --- the first start ---


def test_the_first_start_imports_once(node):
    init = write(node.folder / "init", {"nacos.sql": scaffold(), "shop.sql": "CREATE TABLE users (id int);\nINSERT INTO users VALUES (1);"})
    later = write(node.folder / "later files", {"db": "later"})
    settings = [AUTH_ON, f"nacre.import.initial={init}, {later} -n {DEV} -g SHOP"]
    node.start(settings=settings)
    node.token = node.log_in("febs", "s3cret")
    check_equal((content(node, "app.yml"), content(node, "db", DEV, "SHOP")), ("port: 8080\r\n", "later"), "contents")
    has(node.log_text(), "shop.sql: it is left out", "import-done 2 configurations")
    check("admin-missing" not in node.log_text(), "the log asks for an administrator")
    node.request("DELETE", CONFIGS, dataId="app.yml", group="DEFAULT_GROUP")
    nacre(node, "backup", "copy.db", "--data-dir", node.data)
    node.kill()
    shutil.rmtree(later)
    node.start(True, settings)
    check_equal(content(node, "app.yml"), 404, "after a restart")
    node.stop()
    node.starts += 1
    nacre(node, "restore", "copy.db", "--data-dir", node.data)
    node.start(True, settings)
    check_equal((content(node, "app.yml"), content(node, "db", DEV, "SHOP")), (404, "later"), "after a restore")


def test_an_existing_empty_store_never_imports(node):
    setting = f"nacre.import.initial={write(node.folder / 'init', {'app.yml': 'a: 1'})}"
    node.start()
    nacre(node, "backup", "empty.db", "--data-dir", node.data)
    node.stop()
    node.start(True, [setting])
    check_equal(content(node, "app.yml"), 404, "after a restart")
    node.stop()
    node.start(settings=[setting])
    node.stop()
    nacre(node, "restore", "empty.db", "--replace", "--data-dir", node.data)
    node.start(True, [setting])
    check_equal(content(node, "app.yml"), 404, "after a restore over an import")


def test_a_failed_first_import_is_repeated(node):
    setting = f"nacre.import.initial={node.folder / 'nacos.sql'}"
    has(fails_to_start(node, setting), "nacos.sql", "No such file")
    write(node.folder, {"nacos.sql": scaffold() + "INSERT INTO users VALUES ('a'"})
    has(fails_to_start(node, setting, same_data=True), "nacos.sql: line 12")
    write(node.folder, {"nacos.sql": configs_sql({"a.yml": "a", "bad name": "b"})})
    has(fails_to_start(node, setting, same_data=True), "bad name")
    write(node.folder, {"nacos.sql": configs_sql({f"{x}.yml": "a" for x in range(500)})})
    has(fails_to_start(node, setting, "nacre.configs.max=499", same_data=True), "nacre.configs.max")
    has(fails_to_start(node, setting, "isCapacityLimitCheck=true", same_data=True), "limit of 200")  # after some are stored
    write(node.folder, {"nacos.sql": scaffold()})
    node.start(True, [setting])
    check_equal((content(node, "app.yml"), content(node, "0.yml")), ("port: 8080\r\n", 404), "only the last file counts")


def test_a_wrong_mount_or_a_failed_dump_is_no_empty_import(node):
    failed_dump = "-- MariaDB dump 10.19\n/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;\n"
    whole = "CREATE TABLE config_info (data_id text, group_id text, content text, tenant_id text, type text);" + scaffold()
    node.starts = 1
    for number, files in enumerate(({"nacos.sql": failed_dump}, {"nacos.sql": ""}, {"nacos.sql/.keep": ""},
                                    {"nacos/nacos.sql": whole}, {"nacos.dump": whole}, {"nacos.sql.zip": "PK"},
                                    {"shop.sql": "CREATE TABLE shop (id int);", "nacos/nacos.sql": whole},
                                    {"1.sql": whole.split(";")[0] + ";", "2.sql": failed_dump + "CREATE TABLE shop (id int);"})):
        folder = write(node.folder / str(number), files)
        has(fails_to_start(node, f"nacre.import.initial={folder}", same_data=True), "first import has failed")
    folder = write(node.folder / "right", {"nacos.sql": whole, "nacos.sql.bak": whole, "init.env": "PASSWORD=x"})
    node.start(True, [f"nacre.import.initial={folder}"])
    check_equal([content(node, x) for x in ("app.yml", "nacos.sql.bak", "init.env")], ["port: 8080\r\n", 404, 404], "contents")
    node.stop()
    node.start(settings=[f"nacre.import.initial={write(node.folder / 'schema', {'nacos.sql': whole.split(';')[0] + ';'})}"])
    check("import-empty" in problems(node), "the status has no warning")


def test_a_later_sql_file_never_loses_its_changes(node):
    node.start()
    ann = insert("users", "username, password", [("ann", HASH)]) + insert("roles", "username, role", [("ann", "ROLE_ADMIN")])

    def preview(later, status=1):
        return nacre(node, "import", write(node.folder / "init", {"1.sql": scaffold(), "2.sql": later}), status=status)

    for change in (f"UPDATE users SET password = '{HASH}' WHERE username = 'febs';", "DELETE FROM users WHERE username = 'febs';",
                   "DELETE FROM config_info WHERE data_id = 'app.yml';"):
        has(preview(change), "2.sql: line 1", "Join the SQL files")
    has(preview(ann), "ann")
    has(preview(insert("roles", "username, role", [("shop", "writers"), ("gone", "old")])), "writers", "9 to add", "lacks this user")
    patch = "USE nacos; DELETE FROM users WHERE username = 'febs';"
    has(preview(patch), "Join the SQL files")
    for joined in (patch, f"{patch} UPDATE config_info SET content = 'x';"):
        has(nacre(node, "import", "-", stdin=f"{scaffold()} {joined}".encode(), status=1), "two databases")
    has(nacre(node, "import", "-", stdin=f"{scaffold()} USE shop; {ann}".encode(), status=1), "shop is left out", "8 to add")
    schema = "CREATE TABLE config_info (data_id text, group_id text, content text);"
    has(nacre(node, "import", "-", stdin=f"{schema} USE shop; DELETE FROM users; {ann}".encode(), status=1), "two databases")
    named = {"1.sql": f"USE nacos; {scaffold()}", "2.sql": f"{patch} TRUNCATE his_config_info;"}
    has(nacre(node, "import", write(node.folder / "named", named), status=1), "Join the SQL files")
    named["2.sql"] = "USE nacos; DELETE FROM users WHERE username IN ('febs');"
    has(nacre(node, "import", write(node.folder / "named", named), status=1), "2.sql: line 1")
    named["2.sql"] = "USE nacos;" + insert("users", "username, password, email", [("customer", HASH, "a@b")])
    has(nacre(node, "import", write(node.folder / "named", named), status=1), "2.sql: it is left out")
    for of_application in (f"USE shop; {ann}", ann.replace("password", "password, email").replace(f"'{HASH}'", f"'{HASH}', 'a@b'"),
                           "INSERT INTO roles VALUES (1, 'admin'); INSERT INTO users VALUES (1, 'bob', 'x', 'y');"):
        has(preview(of_application), "2.sql: it is left out", "8 to add")


def test_a_new_store_takes_over_the_copies_of_nacos(node):
    copies = {"config-data/DEFAULT_GROUP/app.yml": "\ufeffchanged: true", f"tenant-config-data/{DEV}/G/b": "b",
              "tenant-config-data/public/G/cipher-c": "c", "config-data/G/订单.yml": "d", "derby-data/log/x": "x"}
    write(node.folder / "node-data-1", copies)
    node.start()
    check_equal([content(node, "app.yml"), content(node, "b", DEV, "G"), content(node, "cipher-c", group="G")],
                ["\ufeffchanged: true", "b", 404], "contents")
    has(problems(node)["nacos-data-unused"], "cipher-c", "订单.yml")
    node.publish("cipher-c", "c", group="G")
    check("cipher-c" not in problems(node)["nacos-data-unused"], "the status names a published one")
    node.stop()
    write(node.data, {"config-data/DEFAULT_GROUP/app.yml": "after the way back"})
    node.start(True)
    has(problems(node)["nacos-data-unused"], "Nacos has run")
    has(nacre(node, "status"), "--overwrite")
    nacre(node, "import", node.data, "--overwrite", "--yes", status=10)
    check_equal(content(node, "app.yml"), "after the way back", "the content after the remedy")
    node.stop()
    write(node.folder / "node-data-2", {"derby-data/log/x": "x"})
    node.start()
    has(problems(node)["nacos-data-unused"], "no configurations")
    has(nacre(node, "import", node.folder / "node-data-1", "--yes", status=10), "encrypted", "2 refused")
    check("nacos-data-unused" not in problems(node), "the warning stays")


def test_a_first_start_does_not_choose_between_a_dump_and_the_cache(node):
    setting, cache = "nacre.import.initial=nacos.sql", "config-data/DEFAULT_GROUP"
    write(node.folder, {"nacos.sql": configs_sql({"db.yaml": "url: new", "added.yaml": "a: 1"}), "extra.yaml": "b: 1"})

    def with_cache(**files):
        write(node.folder / f"node-data-{node.starts + 1}", {f"{cache}/{x}.yaml": text for x, text in files.items()})

    def check_contents(what, *wanted):
        check_equal([content(node, f"{x}.yaml") for x in ("db", "added", "deleted")], list(wanted), f"the contents {what}")
        node.stop()

    with_cache(db="url: old")
    has(fails_to_start(node, setting), "db.yaml", "nacos.sql", "cache", "nacre.import.initial", "config-data")
    node.start(True)
    check_contents("without the option", "url: old", 404, 404)

    with_cache(db="url: new", deleted="c: 1")
    has(fails_to_start(node, setting), "deleted.yaml", "nacos.sql", "cache")
    shutil.rmtree(node.data / "config-data")
    node.start(True, [setting])
    check_contents("without the cache", "url: new", "a: 1", 404)

    with_cache(db="url: new")
    node.start(settings=[setting])
    check_contents("of sources that agree", "url: new", "a: 1", 404)

    # Only a dump shows what was deleted.
    with_cache(db="url: old")
    node.start(settings=["nacre.import.initial=extra.yaml"])
    check_equal(content(node, "extra.yaml"), "b: 1", "the plain file")
    check_contents("beside a plain file", "url: old", 404, 404)


def test_a_first_start_imports_broken_contents_into_any_namespace(node):
    write(node.folder, {"nacos.sql": configs_sql({"app.yml": "version: @version@"})})
    node.start(settings=["nacre.import.initial=nacos.sql", "nacre.configs.refuse-broken=*"])
    check_equal(content(node, "app.yml"), "version: @version@", "the content")


def test_an_import_into_an_open_node_says_so(node):
    write(node.folder, {"nacos.sql": scaffold()})
    node.start(settings=[AUTH_OFF])
    has(nacre(node, "import", "nacos.sql", "--yes"), "note: anybody can read and change this data")
    node.stop()
    node.start(True, [AUTH_ON])
    check("anybody" not in nacre(node, "import", "nacos.sql"), "the note stays")


def test_the_first_start_creates_no_administrator_with_the_published_password(node):
    setting = "nacre.import.initial=nacos.sql"
    for name in ("nacos", "febs"):
        write(node.folder, {"nacos.sql": scaffold(admin_hash=PUBLISHED_HASH).replace("febs", name)})
        has(fails_to_start(node, AUTH_ON, setting), name, "nacre.auth.admin-password")
        node.start(True, [AUTH_ON, setting, "nacre.auth.admin-password=chosen"])
        check_equal(working_passwords(node, name), ["chosen"], f"the passwords of {name} after the remedy")
        node.stop()
        for settings, wanted in (([], []), (["nacre.auth.admin-password=chosen"], ["chosen"]),
                                 ([AUTH_ON, "nacre.auth.admin-password=nacos"], ["nacos"])):
            node.start(settings=[setting, *settings])
            node.stop()
            node.start(True, [AUTH_ON])
            check_equal(working_passwords(node, name), wanted, f"the passwords of {name} with {settings}")
            check_equal(content(node, "db", DEV, "SHOP", accessToken=node.log_in("shop", "s3cret")), "密码=a;b", "the rest")
            node.stop()
        has(node.log_text(), f"import-skipped the user {name}")


def test_a_variable_or_a_file_gives_the_first_password(node):
    node.start(settings=[AUTH_ON])
    node.stop()
    write(node.folder, {"password": "\ufeffnacos\r\n", "nacos.sql": scaffold(admin_hash=PUBLISHED_HASH).replace("febs", "nacos")})
    node.start(True, [AUTH_ON, "nacre.auth.admin-password-file=password"])
    node.token = node.log_in("nacos", "nacos")
    wait_for(lambda: "password-published" in problems(node), "the status warns")
    node.stop()
    node.token, node.environment = "", {"NACRE_AUTH_ADMIN_PASSWORD": "chosen-one"}
    node.start(True, [AUTH_ON])
    check_equal(node.log_in("nacos", "chosen-one"), 403, "the variable with an existing administrator")
    node.stop()
    node.start(settings=[AUTH_ON, "nacre.import.initial=nacos.sql"])
    check(isinstance(node.log_in("nacos", "chosen-one"), str), "the variable wins over the file")
    node.stop()
    check("chosen-one" not in node.log_text(), "the log has the password")
    node.environment = {}
    has(fails_to_start(node, "nacre.auth.admin-password-file=absent"), "absent")


# --- missing configurations ---


def test_missing_configurations_have_a_likely_cause(node):
    node.start()
    nacre(node, "import", "-", "--yes", stdin=scaffold().encode())
    md5 = node.get("/nacre/admin/configs", key="app.yml")["md5"]
    wanted = {
        "name of a namespace": [("db.yml", "SHOP2", "", "dev")],
        "another group": [("db", "DEFAULT_GROUP", "", DEV)],
        "another extension": [("app.yaml", "DEFAULT_GROUP", "", "")],
        f"in the namespace {DEV}": [("db", "SHOP", "", "")],
        "optional": [("app", "DEFAULT_GROUP", "", ""), ("app.yml", "DEFAULT_GROUP", md5, "")],
    }
    nacre(node, "namespaces", "add", "dev-id", "dev")
    node.publish("db", "x", "SHOP2", "dev-id")
    with concurrent.futures.ThreadPoolExecutor(len(wanted)) as pool:
        for configs in wanted.values():
            lines = "".join("\2".join(x) + "\1" for x in configs)
            pool.submit(node.send_form, "POST", f"{CONFIGS}/listener", {"Long-Pulling-Timeout": "60000"}, **{"Listening-Configs": lines})
        try:
            rows = wait_for(lambda: len(x := nacre(node, "configs", "missing").splitlines()) == 6 and x, "all wait")
            has("\n".join(rows), *(x for x in wanted if x != "optional"))
            check_equal(rows[-1].split()[::4], ["app", "-"], "an optional configuration")
            has(nacre(node, "configs", "list", "-n", "dev-id"), "warning: applications wait for SHOP2@@db.yml in dev")
            check("warning" not in nacre(node, "configs", "list", "db", "-n", "dev-id"), "a search warns of other names")
            has(nacre(node, "configs", "clients", "app.yaml"), "missing")
            check_equal(set(problems(node)), set(), "problems")
        finally:
            node.stop()


def test(run):
    def play(case):
        node = run.node()
        case(node)
        if node.runs():
            node.stop()
        run.close_logs([node.log])

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play, at_a_time=2)


if __name__ == "__main__":
    main(test, __doc__, add_names)
