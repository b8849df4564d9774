"""Imports and clones of configurations."""

import concurrent.futures
import io
import json
import zipfile

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.process.configs import add_namespace, details, exported, query, report_in

# With this key, the content of an encrypted configuration can be decrypted.
KEY = "a+b/c=d=="


def packed(contents):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in contents.items():
            archive.writestr(f"G/{name}", content)
    return data.getvalue()


def imported(node, archive, policy, namespace="public"):
    return report_in(node.import_archive(archive, policy=policy, namespace=namespace))


def cloned(node, names, policy, namespace):
    """`names` has pairs of a source and its target."""
    items = [{"cfgId": details(node, source)["id"], "dataId": target, "group": "G"} for source, target in names]
    return report_in(node.request("POST", CONFIGS, {"Content-Type": "application/json"}, json.dumps(items),
                                  clone="true", policy=policy, tenant=namespace))


def names_in(report, part):
    return [x["dataId"] for x in report.get(part, [])]


def import_with_a_rival(node, policy):
    """Publishes one of the last names while the import runs. @returns that name, all names and the report"""
    names = [f"c{n:05}" for n in range(10_000)]
    rival = names[-500]
    node.start()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(imported, node, packed(dict.fromkeys(names, "imported")), policy)
        wait_for(lambda: query(node, names[0])[0] == 200, "the import starts")
        node.publish(rival, "published")
        report = running.result()
    check_equal(query(node, rival), (200, "published"), "the acknowledged content")
    return rival, names, report


def test_an_import_skips_what_is_published_while_it_runs(node):
    rival, names, report = import_with_a_rival(node, "SKIP")
    check_equal((report["succCount"], names_in(report, "skipData"), names_in(report, "failData")),
                (len(names) - 1, [rival], []), "the report")


def test_an_import_aborts_at_what_is_published_while_it_runs(node):
    rival, names, report = import_with_a_rival(node, "ABORT")
    check_equal(report.get("failData"), [{"dataId": rival, "group": "G", "reason": "it exists"}], "the failures")
    written = report["succCount"]
    check_equal(names_in(report, "skipData"), names[written + 1:], "what is skipped")
    check_equal([query(node, x)[0] for x in (names[written], names[written + 1], names[-1])], [200, 404, 404],
                "the last written configuration, and skipped ones")


def test_only_a_clone_that_overwrites_replaces_its_own_copies(node):
    node.start()
    for name in "ab":
        node.publish(name, name)
    for policy, content, written in (("SKIP", "a", 1), ("ABORT", "a", 1), ("OVERWRITE", "b", 2)):
        report = cloned(node, [("a", policy), ("b", policy)], policy, "public")
        check_equal((query(node, policy), report["succCount"]), ((200, content), written), policy)


def test_many_long_contents_are_imported_and_cloned(node):
    node.start()
    contents = {f"c{n}": f"{n:03}" * (100_000 if n % 5 else 1) for n in range(50)}
    for name, content in contents.items():
        node.publish(name, content)
    for namespace in ("imported", "cloned"):
        add_namespace(node, namespace)
    reports = {"imported": imported(node, exported(node, "exportV2"), "ABORT", "imported"),
               "cloned": cloned(node, [(x, x) for x in contents], "OVERWRITE", "cloned")}
    for namespace, report in reports.items():
        check_equal(report, {"succCount": len(contents), "skipCount": 0}, namespace)
        for name, content in contents.items():
            check(query(node, name, namespace) == (200, content), f"{name} in {namespace}")


def test_both_formats_of_an_export_have_the_key_of_an_encrypted_content(node):
    node.start()
    node.publish("cipher-aes-db.yaml", "c2VjcmV0", encryptedDataKey=KEY, appName="shop")
    for form in ("exportV2", "export"):
        add_namespace(node, form)
        imported(node, exported(node, form), "OVERWRITE", form)
        found = details(node, "cipher-aes-db.yaml", form)
        check_equal((found["encryptedDataKey"], found["appName"]), (KEY, "shop"), f"key and application after {form}")


def test_an_import_without_a_key_keeps_it_only_for_the_same_content(node):
    """Earlier releases exported encrypted contents without keys, and Nacos exports them as plain text."""
    node.start()
    node.publish("cipher-aes-db", "c2VjcmV0", encryptedDataKey=KEY)
    for content, key in (("c2VjcmV0", KEY), ("plain text", "")):
        imported(node, packed({"cipher-aes-db": content}), "OVERWRITE")
        check_equal(details(node, "cipher-aes-db")["encryptedDataKey"] or "", key, f"the key of {content}")


def test_an_import_takes_missing_and_unknown_types_from_the_names(node):
    node.start()
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        for name in ("a.yaml", "b.yaml", "c.yaml"):
            files.writestr(f"G/{name}", "a: 1")
        files.writestr(".metadata.yml", "metadata:\n- {dataId: a.yaml, group: G}\n"
                       "- {dataId: b.yaml, group: G, type: yaml.}\n- {dataId: c.yaml, group: G, type: text}\n")
    _, text = node.import_archive(archive.getvalue())
    check_equal([x["dataId"] for x in json.loads(text)["data"].get("warningData", [])], ["a.yaml", "b.yaml"], text)
    check_equal([x["type"] for x in node.get("/nacre/admin/configs/list", sort="name")["configs"]],
                ["yaml", "yaml", "text"], "the types")
