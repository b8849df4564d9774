"""The syntax check on each way that a content can take. `prod` refuses broken contents, and `test` only warns."""

import json
import os
import re

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.web import MULTIPART, multipart
from tests.system.guards.inputs import CLONE, IMPORT, archive
from tests.system.guards.requests import FORM, JSON, KIB, form
from tests.system.publishing.command import GROUP, NAMESPACE, ROLLOUTS, Command, add_namespaces, history, key

REFUSING = "nacre.configs.refuse-broken=staging,prod"
CHECK, DRAFTS = "/nacre/admin/configs/check", "/nacre/admin/drafts"
PUBLISH, PROMOTE = "/nacre/admin/configs/publish", "/nacre/admin/configs/promote"
PUBLISHES = (CONFIGS, "/nacos/v2/cs/config", "/nacos/v3/admin/cs/config", "/nacos/v3/console/cs/config")
GRPC = "ConfigPublishRequest"
# No message may quote it.
SECRET = "s3cret"
VALID, BROKEN = "db:\n  user: shop\n", f"db:\n  user: shop\n\tpassword: {SECRET}\n"
MISTAKE = "is not valid YAML: line 3, column 1: tabs are not allowed for indentation"
# Longer contents are checked in a queue.
PADDING = "# a comment\n" * (6 * KIB)


def ask(node, path, body, content_type=FORM, token=None, **headers):
    """@returns status, text and warning"""
    login = {"accessToken": token} if token else {}
    answer = node.send("POST", path, {"Content-Type": content_type, **login, **headers}, body)
    return *answer.status_and_text(), answer.headers["Nacre-Warning"]


def post(node, path, data_id, namespace="prod", token=None, headers=None, **more):
    fields = form(**key(data_id, namespace), tenant=namespace, group=GROUP, **more)
    return ask(node, path, fields, token=token, **(headers or {}))


def publish(site, node, way, data_id, namespace, content, **more):
    """@returns whether it was accepted, the text, and the warning"""
    if way == GRPC:
        body = {"dataId": data_id, "group": GROUP, "tenant": namespace, "content": content, "additionMap": more}
        answer = site.sdk(node, node.token).try_to_call(GRPC, body)
        check(answer["errorCode"] in (0, 400), f"{answer}")
        return answer["resultCode"] == 200, answer.get("message") or "", None
    status, text, warning = post(node, way, data_id, namespace, content=content, **more)
    check(status in (200, 400), f"{way}: {status} {text}")
    return status == 200, text, warning


def stored(node, data_id, namespace="prod"):
    status, text = node.request("GET", CONFIGS, dataId=data_id, group=GROUP, tenant=namespace)
    check(status in (200, 404), f"{status} {text}")
    return text if status == 200 else None


def findings(node):
    text = node.request("GET", "/nacos/actuator/prometheus")[1]
    series = re.findall(r'(?m)^nacre_config_syntax_findings_total{.*result="(\w+)".*} (\S+)', text)
    return {result: int(float(count)) for result, count in series if float(count)}


def check_refusal(answer, what):
    status, text, _ = answer
    check(status == 400 and MISTAKE in text and "force=true" in text and SECRET not in text, f"{what}: {status} {text}")


def test_by_default_each_api_only_warns(site):
    node = site.start_open()
    ways = [(way, padding) for way in (*PUBLISHES, GRPC) for padding in ("", PADDING)]
    for number, (way, padding) in enumerate(ways):
        data_id = f"app-{number}.yaml"
        _, usual, warning = publish(site, node, way, data_id, "prod", VALID + padding)
        check_equal(warning, None, f"{way}: the warning for a valid content")
        is_accepted, text, warning = publish(site, node, way, data_id, "prod", BROKEN + padding)
        check_equal((is_accepted, text), (True, usual), f"{way}: the answer")
        check(way == GRPC or f"{data_id} {MISTAKE}" in (warning or "") and SECRET not in warning, f"{way}: {warning}")
        check(stored(node, data_id) == BROKEN + padding, f"{way}: another content is stored")
    check_equal(findings(node), {"accepted": len(ways)}, "the metric")
    wait_for(lambda: re.search(r"config-broken .*app-0\.yaml.*line 3", node.log_text()), "the log has the mistake")
    check(SECRET not in node.log_text(), "the log quotes a value")


def test_only_force_lets_an_own_call_break_a_valid_content(site):
    node = site.start_open()
    for number, (old, new) in enumerate((("", ""), (PADDING, ""), ("", PADDING))):
        data_id = f"app-{number}.yaml"
        node.publish(data_id, VALID + old, GROUP, "prod")
        check_refusal(post(node, PUBLISH, data_id, content=BROKEN + new), "a publish")
        check(stored(node, data_id) == VALID + old, "a refused content is stored")
        # Where applications lose nothing, it only warns.
        for name, content, more in ((data_id, BROKEN + new, {"force": "true"}), (data_id, f"{BROKEN}# more\n{new}", {}),
                                    (f"new-{number}.yaml", BROKEN + new, {})):
            status, text, warning = post(node, PUBLISH, name, content=content, **more)
            check(status == 200 and MISTAKE in (warning or ""), f"{name} with {more}: {status} {text} {warning}")
            check(stored(node, name) == content, f"{name}: another content is stored")


def test_a_broken_gray_version_needs_force_to_be_promoted(site):
    node = site.start_open()
    node.publish("app.yaml", VALID, GROUP, "prod")
    check_refusal(post(node, PUBLISH, "app.yaml", content=BROKEN, tag="blue"), "a gray version")
    check_equal(post(node, CONFIGS, "app.yaml", content=BROKEN, tag="blue")[0], 200, "the status of Nacos' call")
    [row] = node.get("/nacre/admin/configs/list", namespaceId="prod")["configs"]
    promotion = {"grayName": row["gray"][0]["name"], "ifVersion": f"{row['version']},{row['gray'][0]['version']}"}
    check_refusal(post(node, PROMOTE, "app.yaml", **promotion), "the promotion")
    check_equal(stored(node, "app.yaml"), VALID, "the content after the refusal")
    status, text, _ = post(node, PROMOTE, "app.yaml", force="true", **promotion)
    check_equal((status, stored(node, "app.yaml")), (200, BROKEN), f"a forced promotion: {text}")


def test_a_namespace_refuses_in_each_api_unless_forced(site):
    node = site.start(REFUSING)
    ways = [(way, padding) for way in (*PUBLISHES, GRPC) for padding in ("", PADDING)]
    for number, (way, padding) in enumerate(ways):
        data_id, content = f"app-{number}.yaml", BROKEN + padding
        is_accepted, text, _ = publish(site, node, way, data_id, "prod", content)
        check(not is_accepted and f"{data_id} {MISTAKE}" in text and SECRET not in text, f"{way}: {text}")
        check(stored(node, data_id) is None, f"{way}: a refused content is stored")
        check(publish(site, node, way, data_id, "test", content)[0], f"{way}: another namespace refuses")
        is_accepted, text, warning = publish(site, node, way, data_id, "prod", content, force="true")
        check(is_accepted and (way == GRPC or MISTAKE in (warning or "")), f"{way}, forced: {text} {warning}")
        check(stored(node, data_id) == content, f"{way}: a forced content is not stored")
    check_equal(findings(node), {"accepted": 2 * len(ways), "refused": len(ways)}, "the metric")

    def forced():
        entries = node.get("/nacre/admin/audit", result="ok", limit=1000)["entries"]
        return {x["parameters"]["dataId"] for x in entries
                if x.get("user") == "nacos" and x.get("parameters", {}).get("force") == "true"}

    wait_for(lambda: forced() == {f"app-{x}.yaml" for x in range(len(ways))}, "the audit log has each use of force")
    wait_for(lambda: "config-broken" in node.log_text(), "the log has the mistake")
    check(SECRET not in node.log_text() + json.dumps(node.get("/nacre/admin/audit")), "a log quotes a value")


def test_a_content_beyond_a_limit_needs_force_where_broken_ones_are_refused(site):
    node = site.start_open(REFUSING)
    declarations = "".join(f'<!ENTITY e{x} "">' for x in range(230))
    for number, padding in enumerate(("", " " * len(PADDING))):
        for way in (CONFIGS, GRPC):
            data_id, content = f"{number}-{way == GRPC}.xml", f"<!DOCTYPE a [{declarations}]><a><b></a>{padding}"
            is_accepted, text, _ = publish(site, node, way, data_id, "prod", content)
            check(not is_accepted and "reached a limit" in text and "force=true" in text, f"{way}: {text}")
            check(stored(node, data_id) is None, f"{way}: a refused content is stored")
            check(publish(site, node, way, data_id, "test", content)[0], f"{way}: another namespace refuses")
            check(publish(site, node, way, data_id, "prod", content, force="true")[0], f"{way}: force is refused")
    check(publish(site, node, CONFIGS, "spring.yaml", "prod", "a: {b:[1]}")[0], "syntax that only Spring reads is refused")


def test_the_extension_or_else_the_type_chooses_the_format(site):
    node = site.start_open("nacre.configs.refuse-broken=*")
    for data_id, content, more, is_valid in (
        ("a.yml", BROKEN, {"type": "text"}, False),
        ("a.json", '{"a": 1,}', {}, False),
        ("a.xml", "<a><b></a>", {}, False),
        ("a.properties", "home=C:\\users", {}, False),
        ("by-type", BROKEN, {"type": "yaml"}, False),
        ("b.json", "[1] // a comment", {"type": "xml"}, True),
        ("text", BROKEN, {}, True),
        ("cipher-a.yaml", BROKEN, {}, True),
        ("encrypted.yaml", BROKEN, {"encryptedDataKey": "key"}, True),
        ("stored-type", VALID, {"type": "yaml"}, True),
        ("stored-type", BROKEN, {}, False),
    ):
        is_accepted, text, warning = publish(site, node, CONFIGS, data_id, "", content, **more)
        check_equal((is_accepted, warning), (is_valid, None), f"{data_id} with {more}: {text}")


def test_gray_versions_rollouts_and_drafts_are_checked(site):
    node = site.start(REFUSING)
    add_namespaces(node, "prod")
    node.publish("app.yaml", VALID, GROUP, "prod")
    rule = {"grayName": "blue", "grayRuleExp": "a=b", "grayMatchRuleExp": "a=b", "grayVersion": "1.0.0"}
    for path, more in ((CONFIGS, {"headers": {"betaIps": "127.0.5.1"}}), (CONFIGS, {"tag": "blue"}),
                       ("/nacos/v3/admin/cs/config/gray", rule), (ROLLOUTS, {})):
        check_refusal(post(node, path, "app.yaml", content=BROKEN, **more), f"{path} {more}")
        status, text, warning = post(node, path, "app.yaml", content=BROKEN, force="true", **more)
        check(status == 200 and MISTAKE in (warning or ""), f"{path} {more}, forced: {status} {text} {warning}")

    reviewer = node.add_user("bob", "prod:*:*")
    node.publish("reviewed.yaml", VALID, GROUP, "prod")
    node.change("PUT", "/nacre/admin/review", namespaceId="prod")
    for action in ("publish", "rollout"):
        check_refusal(post(node, DRAFTS, "reviewed.yaml", content=BROKEN, action=action), f"a draft to {action}")
    refusal = Command(node, "drafts", "submit", "reviewed.yaml", text=BROKEN).ends_with(1).errors
    check(MISTAKE in refusal and "--force" in refusal, refusal)
    warning = Command(node, "drafts", "submit", "reviewed.yaml", "--force", text=BROKEN).ends_with(0).errors
    check(MISTAKE in warning, f"no warning: {warning}")
    [draft] = node.get(DRAFTS)["drafts"]
    shown = node.get(f"{DRAFTS}/comparison", id=draft["id"])
    check_equal([shown["check"][x] for x in ("broken", "line", "refuses")], [True, 3, True], "what the reviewer sees")
    status, text, _ = ask(node, f"{DRAFTS}/approve", form(id=draft["id"], digest=shown["digest"]), token=reviewer)
    check_equal((status, stored(node, "reviewed.yaml")), (200, BROKEN), f"the approval of a forced draft: {text}")


def test_a_broken_draft_replaces_no_valid_content_in_any_namespace(site):
    node = site.start()
    add_namespaces(node, "prod")
    node.add_user("bob", "prod:*:*")
    node.publish("app.yaml", VALID, GROUP, "prod")
    node.change("PUT", "/nacre/admin/review", namespaceId="prod")
    for action, more in (("rollout", ["--rollout"]), ("publish", [])):
        check_refusal(post(node, DRAFTS, "app.yaml", content=BROKEN, action=action), f"a draft to {action}")
        refusal = Command(node, "drafts", "submit", "app.yaml", *more, text=BROKEN).ends_with(1).errors
        check(MISTAKE in refusal and "--force" in refusal, refusal)
        Command(node, "drafts", "submit", "app.yaml", *more, "--force", text=BROKEN).ends_with(0)
    check(MISTAKE in Command(node, "drafts", "submit", "new.yaml", text=BROKEN).ends_with(0).errors, "no warning")


def test_commands_warn_refuse_and_check(site):
    node = site.start_open(REFUSING)
    add_namespaces(node, "prod", "test")
    (node.folder / "broken").write_text(BROKEN)
    (node.folder / "valid").write_text(VALID)

    def run(status, *words, **more):
        command = Command(node, "configs", *words, **more).ends_with(status)
        check(SECRET not in command.output + command.errors, f"{words} quotes a value")
        return command

    check_equal(run(0, "publish", "good.yaml", "valid").errors, "", "errors for a valid content")
    check_equal(run(1, "publish", "app.yaml", "broken", namespace="test").errors,
                f"nacre: app.yaml {MISTAKE}. To publish it anyway, add --force\n", "the refusal in any namespace")
    check_equal(stored(node, "app.yaml", "test"), None, "the content after the refusal")
    run(1, "publish", "typed", "broken", "--type", "yaml", namespace="test")
    run(0, "publish", "typed", "valid", "--type", "yaml", namespace="test")
    check("has the type yaml" in run(1, "publish", "typed", "broken", namespace="test").errors, "the stored type counts")
    run(0, "publish", "text", "broken", namespace="test")
    check("not checked" in run(0, "publish", "spring.yaml", text="a: {b:[1]}", namespace="test").errors,
          "syntax that only Spring reads")
    warned = run(0, "publish", "app.yaml", "broken", "--force", namespace="test")
    check(warned.output == "published: app.yaml\n" and MISTAKE in warned.errors, warned.output + warned.errors)
    check_equal(run(1, "publish", "app.yaml", "broken").errors,
                f"nacre: app.yaml {MISTAKE}. To publish it anyway, add --force\n", "the refusal")
    run(0, "check", "app.yaml", "valid")
    check("line 3, column 1" in run(10, "check", "app.yaml", "broken").output, "the place of the mistake")
    check_equal(stored(node, "app.yaml"), None, "the content after a refusal and checks")
    run(3, "check", "app.yaml")
    run(0, "check")

    check(MISTAKE in run(0, "publish", "app.yaml", "broken", "--force").errors, "no warning with --force")
    check("in the published content" in run(10, "check", "app.yaml").output, "it says what is broken")
    piped = run(0, "check", "good.yaml", text=BROKEN)
    check_equal(piped.output, "valid: the published content of good.yaml\n", "output")
    for command in (piped, run(10, "check", text=BROKEN)):
        check("input was ignored" in command.errors, f"warnings of {command.words}: {command.errors}")
    check_equal(run(10, "check", "good.yaml", "-", text=BROKEN).errors, "", "warnings with the argument")
    check_equal(run(0, "check", "good.yaml").errors, "", "warnings with an empty input")
    for is_writing in (True, False):
        reader, writer = os.pipe()
        with open(reader, "rb") as pipe, open(writer, "wb") as producer:
            if not is_writing:
                producer.close()
            status, text = node.attempt("configs", "check", "good.yaml", "-n", NAMESPACE, "--server", node.port,
                                        typed=None, stdin=pipe)
        check_equal((status, "ignored" in text), (0, is_writing), f"status and warning with an empty pipe: {text}")
    found = [x for x in run(10, "check").output.splitlines() if "line 3" in x]
    check(len(found) == 1 and "app.yaml" in found[0], f"broken configurations: {found}")


def test_commands_read_the_text_files_of_windows(site):
    node = site.start_open()
    add_namespaces(node, "prod")

    def run(status, *words):
        return Command(node, *words, "file").ends_with(status)

    for encoding in ("utf-8-sig", "utf-16"):
        for extension, text in (("properties", "server.port=9000\r\n"), ("json", '{"名": 1}'), ("yaml", VALID)):
            data_id = f"{encoding}.{extension}"
            (node.folder / "file").write_bytes(text.encode(encoding))
            run(0, "configs", "check", data_id)
            run(0, "configs", "publish", data_id)
            check_equal(stored(node, data_id), text, data_id)
    for data, reason in (("home=C:\\users".encode("utf-16"), "line 1"), ("名=1".encode("gbk"), "Save it as UTF-8")):
        (node.folder / "file").write_bytes(data)
        errors = run(1, "configs", "publish", "refused.properties").errors
        check(reason in errors and stored(node, "refused.properties") is None, errors)
    node.publish("marked.properties", "\ufeffa=1", GROUP, "prod")
    check_equal(stored(node, "marked.properties"), "\ufeffa=1", "the content after Nacos' call")


def test_a_draft_has_no_byte_order_mark(site):
    node = site.start()
    add_namespaces(node, "prod")
    node.add_user("bob", "prod:*:*")
    node.change("PUT", "/nacre/admin/review", namespaceId="prod")
    Command(node, "drafts", "submit", "app.properties", text="\ufeffa=1").ends_with(0)
    [draft] = node.get(DRAFTS)["drafts"]
    check_equal(node.get(f"{DRAFTS}/comparison", id=draft["id"])["proposed"]["content"], "a=1", "the proposed content")


def test_an_import_needs_force_where_a_broken_content_does_harm(site):
    node = site.start_open(REFUSING)
    add_namespaces(node, "prod", "test")
    folder = node.folder / "repository"
    folder.mkdir()
    for name, content in (("orders.yaml", BROKEN), ("new.yaml", BROKEN), ("mended.yaml", VALID), ("still.yaml", BROKEN)):
        (folder / name).write_text(content)
    for name, content in (("orders.yaml", VALID), ("mended.yaml", BROKEN), ("still.yaml", f"{BROKEN}# more\n")):
        node.publish(name, content, GROUP, "test")

    def imports(namespace, status, *more):
        """@returns the contents of orders, new, mended and still"""
        output = Command(node, "import", folder, "--overwrite", "--yes", *more, namespace=namespace).ends_with(status).output
        check(MISTAKE in output and SECRET not in output and ("add --force" in output) == bool(status), output)
        return [stored(node, f"{x}.yaml", namespace) for x in ("orders", "new", "mended", "still")]

    check_equal(imports("test", 10), [VALID, BROKEN, VALID, BROKEN], "the contents in an ordinary namespace")
    check_equal(imports("prod", 10), [None, None, VALID, None], "the contents where broken ones are refused")
    for namespace in ("test", "prod"):
        check_equal(imports(namespace, 0, "--force"), [BROKEN, BROKEN, VALID, BROKEN], f"the contents of {namespace} with --force")


def test_imports_and_clones_of_nacos_only_report(site):
    node = site.start_open(REFUSING)
    add_namespaces(node, "prod", "staging")

    def check_report(answer, data_id, namespace):
        status, text, _ = answer
        check(status == 200 and SECRET not in text, f"{status} {text}")
        reported = json.dumps(json.loads(text)["data"].get("warningData"))
        check(data_id in reported and "line 3" in reported and "good" not in reported, f"{data_id}: {text}")
        check_equal(stored(node, data_id, namespace), BROKEN, data_id)

    files = archive({f"{GROUP}/zipped.yaml": BROKEN, f"{GROUP}/good.yaml": VALID})
    check_report(ask(node, f"{IMPORT}?namespaceId=prod", multipart(file=files), MULTIPART), "zipped.yaml", "prod")
    config_id = node.get("/nacos/v3/admin/cs/config", **key("zipped.yaml"))["data"]["id"]
    copies = json.dumps([{"configId": config_id, "targetDataId": "cloned.yaml"}])
    check_report(ask(node, f"{CLONE}?namespaceId=staging", copies, JSON), "cloned.yaml", "staging")


def test_a_way_back_is_never_refused(site):
    node = site.start_open(REFUSING)
    add_namespaces(node, "prod")
    for padding in ("", PADDING):
        data_id, broken = f"app-{len(padding)}.yaml", BROKEN + padding
        check(publish(site, node, CONFIGS, data_id, "prod", broken, force="true")[0], "a forced publish")
        check(publish(site, node, CONFIGS, data_id, "prod", broken)[0], "an unchanged content is refused")
        node.publish(data_id, VALID, GROUP, "prod")
        changes = wait_for(lambda: len(x := history(node, data_id)) == 2 and x, "the history has all changes")
        for way, change in (("undo", changes[0]), ("restore", changes[-1])):
            Command(node, "configs", way, data_id, str(change["id"])).ends_with(0)
            check(stored(node, data_id) == broken, f"another content after {way}")
            node.publish(data_id, VALID, GROUP, "prod")

    number = json.loads(post(node, ROLLOUTS, data_id, content=BROKEN, force="true")[1])["id"]
    node.change("POST", f"{ROLLOUTS}/finish", **key(data_id), id=number)
    check_equal(stored(node, data_id), BROKEN, "the content after a forced rollout")
    number = json.loads(post(node, ROLLOUTS, data_id, content=VALID)[1])["id"]
    node.change("POST", f"{ROLLOUTS}/stop", **key(data_id), id=number, reason="back to the broken one")


def test_a_reader_may_check_contents_of_any_length(site):
    node = site.start(REFUSING)
    reader, stranger = node.add_user("reader", "prod:*:*", "r"), node.add_user("stranger", "test:*:*")
    check(publish(site, node, CONFIGS, "stored.yaml", "prod", BROKEN + PADDING, force="true")[0], "a forced publish")
    wanted = {"format": "yaml", "byType": False, "checked": True, "broken": True, "line": 3, "column": 1,
              "reason": "Tabs are not allowed for indentation", "refuses": True, "message": f"stored.yaml {MISTAKE}"}
    for more in ({"content": BROKEN}, {"content": BROKEN + PADDING}, {}):
        status, text, _ = post(node, CHECK, "stored.yaml", token=reader, **more)
        check_equal((status, json.loads(text)), (200, wanted), "the verdict")
        check_equal(post(node, CHECK, "stored.yaml", token=stranger, **more)[0], 403, "the status for another user")
    verdict = json.loads(post(node, CHECK, "new", token=reader, content=VALID + PADDING, type="yaml")[1])
    check_equal([verdict[x] for x in ("byType", "checked", "broken")], [True, True, False], "a valid content")
    check_equal(post(node, CHECK, "new", token=reader)[0], 404, "the status without any content")
    status = post(node, CONFIGS, "new", token=reader, content=VALID + PADDING, force="true")[0]
    check_equal(status, 403, "the status of a publish")
    check_equal(findings(node), {"accepted": 1}, "the metric, which only counts publishes")
