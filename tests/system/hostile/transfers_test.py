"""Imports and clones that are small as requests and large in memory, and real ones of the same size."""

import concurrent.futures
import io
import json
import struct
import sys
import warnings
import zipfile

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import SLOWNESS, check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS
from tests.harness.processes import is_sanitized, memory_kib
from tests.harness.program import main
from tests.system.process.configs import add_namespace, details, exported, query, report_in

MIB = 1 << 20
INVALID_METADATA, UNREADABLE, EMPTY = 100002, 100004, 100005
ONE_REQUEST_MIB, ANY_REQUESTS_MIB = 160, 512
FORM = {"Content-Type": "multipart/form-data; boundary=part"}
ENTRY = "metadata:\n- {dataId: a, group: G, type: text}\n"


def packed(files, method=zipfile.ZIP_DEFLATED):
    """`files` has pairs of a name and a content."""
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive, warnings.catch_warnings(action="ignore"):
        for name, content in files:
            archive.writestr(name, content)
    return data.getvalue()


def with_metadata(text, names=("a",)):
    return packed([*((f"G/{x}", "1") for x in names), (".metadata.yml", text)])


def with_directory(records, ends=1):
    """An archive whose directory has these pairs of a name and extra fields, all for the same packed bytes."""
    one = packed([("G/a", "1" * 1000)])
    start = one.index(b"PK\1\2")
    head = one[start:start + 46]
    directory = b"".join(head[:28] + struct.pack("<HH", len(name), len(extra)) + head[32:] + name + extra
                         for name, extra in records)
    count = len(records) % 65536
    return one[:start] + directory + struct.pack("<4s4H2IH", b"PK\5\6", 0, 0, count, count, len(directory), start, 0) * ends


def send_form(node, body, **parameters):
    return node.request("POST", CONFIGS, FORM, body, policy="OVERWRITE", **{"import": "true"}, **parameters)


def send(node, archive, **parameters):
    return node.import_archive(archive, policy="OVERWRITE", **parameters)


def clone(node, items, **parameters):
    return node.request("POST", CONFIGS, {"Content-Type": "application/json"}, json.dumps(items), clone="true",
                        policy="OVERWRITE", **parameters)


def copies(node, name, count):
    source = details(node, name)["id"]
    return [{"cfgId": source, "dataId": f"copy{n}", "group": "G"} for n in range(count)]


def check_peak(node, mib_max):
    peak = memory_kib(node.process.pid, "VmHWM") // 1024
    print(f"  peak: {peak} MiB", flush=True)
    check(peak < mib_max or is_sanitized(node.binary), f"the node has needed {peak} MiB")


def check_refused(node, archive, code, reason):
    status, text = send(node, archive)
    check_peak(node, ONE_REQUEST_MIB)
    check_equal((status, json.loads(text).get("code")), (200, code), text[:200])
    check(reason in json.loads(text)["message"], text[:200])
    check_equal(query(node, "a")[0], 404, "the status of a file of the archive")


# --- metadata ---


def test_dense_metadata(node):
    check_refused(node, with_metadata("metadata: []\nx: [" + "1," * (4 * MIB) + "1]"), INVALID_METADATA, "too many values")


def test_dense_metadata_that_could_be_a_key(node):
    check_refused(node, with_metadata(ENTRY + "- [" + "1," * (4 * MIB) + "1]"), INVALID_METADATA, "too much text")


def test_metadata_with_millions_of_levels(node):
    check_refused(node, with_metadata("[" * (8 * MIB)), INVALID_METADATA, "too much text")


def test_metadata_with_a_hundred_levels(node):
    check_refused(node, with_metadata(ENTRY + "x: " + "[" * 100 + "]" * 100), INVALID_METADATA, "64 levels")


def test_metadata_with_a_long_comment(node):
    check_refused(node, with_metadata(ENTRY + "#" * (60 * MIB)), INVALID_METADATA, "too much text")


def test_aliases_of_a_long_text(node):
    names = ["a", *range(3000)]
    entries = "".join(f"- {{dataId: {x}, group: G, desc: *b}}\n" for x in names)
    for size, reason in ((MIB, "too much text"), (100_000, "aliases")):
        check_refused(node, with_metadata(f"b: &b {'x' * size}\nmetadata:\n{entries}", names), INVALID_METADATA, reason)


def test_tags_with_a_long_prefix(node):
    text = f"%TAG ! {'x' * 100_000}\n---\n{ENTRY}x: [{'!a 1,' * 5000}1]"
    check_refused(node, with_metadata(text), INVALID_METADATA, "aliases")


def test_metadata_with_too_many_entries(node):
    text = ENTRY + "".join(f"- {{dataId: {n}, group: G}}\n" for n in range(100_000))
    check_refused(node, with_metadata(text), INVALID_METADATA, "100000 entries")


def test_old_metadata_with_millions_of_lines(node):
    text = "".join(f"{n:x}=\n" for n in range(5_000_000)) + "G.a.app=shop"
    report_in(send(node, packed([("G/a", "1"), (".meta.yml", text)])))
    check_peak(node, ONE_REQUEST_MIB)
    check_equal(details(node, "a")["appName"], "shop", "the application")


def test_a_long_line_of_old_metadata_for_many_files(node):
    archive = packed([*[("G/a", "1")] * 1000, (".meta.yml", "G.a.app=" + "x" * MIB)])
    check_refused(node, archive, INVALID_METADATA, "same name")


# --- archives and forms ---


def test_too_many_files(node):
    check_refused(node, with_directory([(b"%x" % n, b"") for n in range(600_000)]), UNREADABLE, "100000 files")


def test_long_names(node):
    check_refused(node, with_directory([(b"%d" % n + b"\1" * 60_000, b"") for n in range(400)]), UNREADABLE, "names")


def test_millions_of_attributes(node):
    check_refused(node, with_directory([(b"G/%d" % n, b"xx\0\0" * 15_000) for n in range(400)]), UNREADABLE, "attributes")


def test_many_directories(node):
    check_refused(node, with_directory([(b"G/%d" % n, b"") for n in range(10_000)], 2000), UNREADABLE, "directories")


def test_files_that_share_their_bytes(node):
    one = packed([("G/a", "1" * 10_000)], zipfile.ZIP_STORED)
    start, end = one.index(b"PK\1\2"), one.index(b"PK\5\6")
    archive = one[:start] + one[start:end] * 9 + struct.pack("<4s4H2IH", b"PK\5\6", 0, 0, 9, 9, (end - start) * 9, start, 0)
    check_refused(node, archive, UNREADABLE, "damaged")


def test_the_list_of_ignored_files_is_limited(node):
    status, text = send(node, packed((f"{n}" + "\1" * 1000, "") for n in range(11_000)))
    check_peak(node, ONE_REQUEST_MIB)
    answer = json.loads(text)
    check_equal((status, answer["code"], answer["data"]["unrecognizedCount"]), (200, EMPTY, 11_000), "the answer")
    check(0 < len(answer["data"]["unrecognizedData"]) < 5000, "some of the files are listed")


def test_a_small_archive_with_large_contents(node):
    check_refused(node, packed((f"G/{x}", "x" * (10 * MIB)) for x in ["a", *range(24)]), UNREADABLE, "when unpacked")


def test_contents_that_grow_as_utf8(node):
    check_refused(node, packed([("G/a", ("中" * (30 * MIB)).encode("utf-16"))]), UNREADABLE, "when unpacked")


def test_a_form_with_millions_of_parts(node):
    status, text = send_form(node, b"--part\r\ncontent-disposition:name=;filename=\r\n\r\n\r\n" * 600_000 + b"--part--")
    check_peak(node, ONE_REQUEST_MIB)
    check_equal(status, 400, text)


def check_simultaneous(node, request):
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(lambda _: request(), range(16)))
    check_peak(node, ANY_REQUESTS_MIB)
    check_equal({x[0] for x in answers} - {503}, {200}, "the statuses besides 503")
    check(all("other imports or clones" in text for status, text in answers if status == 503), "the reason")
    check_equal(request()[0], 200, "the status of a later request")


def test_sixteen_small_archives_at_the_limit(node):
    archive = packed((f"G/{n}", f"{n}" * (9 * MIB)) for n in range(8))
    check_simultaneous(node, lambda: send(node, archive))


# --- clones ---


def test_a_clone_with_many_copies_of_a_long_content(node):
    node.publish("a", "x" * MIB)
    status, text = clone(node, copies(node, "a", 3000))
    check_peak(node, ONE_REQUEST_MIB)
    check_equal((status, query(node, "copy0")[0]), (400, 404), text[:200])


def test_a_clone_with_many_ids_in_an_item_with_many_members(node):
    """A search for the names of each copy would take minutes."""
    node.publish("a", "x")
    item = {"cfgId": ",".join([str(details(node, "a")["id"])] * 50_000), **dict.fromkeys(map(str, range(500_000)), 0)}
    check_equal(clone(node, [item])[0], 200, "the status")


def test_sixteen_clones_at_the_limit(node):
    node.publish("a", "x" * MIB)
    items = copies(node, "a", 60)
    check_simultaneous(node, lambda: clone(node, items))


# --- real archives ---


def test_fifty_thousand_configurations_are_imported_exported_and_cloned(node):
    """The metadata are in the form that Nacos writes."""
    count = 50_000 // SLOWNESS  # the syntax check of an import has a time limit
    names = [f"com.example.mall.catalog.api.ProductQueryService{n}:1.0.0:prod.yaml" for n in range(count)]
    text = "订单服务的配置" * 18
    entries = (f"- appName: shop\n  dataId: {x}\n  desc: {text}\n  group: G\n  type: yaml\n" for x in names)
    done = {"succCount": len(names), "skipCount": 0}
    check_equal(report_in(send(node, with_metadata("metadata:\n" + "".join(entries), names))), done, "the import")
    check_peak(node, ANY_REQUESTS_MIB)
    for namespace in ("imported", "cloned"):
        add_namespace(node, namespace)
    check_equal(report_in(send(node, exported(node, "exportV2"), namespace="imported")), done, "the import of the export")
    pages = (node.get(CONFIGS, search="accurate", dataId="", group="", pageNo=1 + n, pageSize=500) for n in range(10))
    items = [{"cfgId": x["id"]} for page in pages for x in page["pageItems"]]
    check_equal(report_in(clone(node, items, tenant="cloned"))["succCount"], 5000, "cloned configurations")
    check_equal(details(node, names[-1], "imported")["desc"], text, "a description")


def test_an_export_with_long_schemas_is_imported(node):
    schemas = {f"c{n}": line * (32_000 // len(line)) for n, line in enumerate(['{"a": 1}\n', "中", "\t\n"] * 20)}
    for name, schema in schemas.items():
        node.publish(name, "1", schema=schema)
    add_namespace(node, "imported")
    check_equal(report_in(send(node, exported(node, "exportV2"), namespace="imported"))["succCount"], 60, "imported files")
    for name in schemas:
        check(details(node, name, "imported")["schema"] == details(node, name)["schema"], f"the schema of {name}")


def test_metadata_as_people_and_scripts_write_them(node):
    names = [f"c{n}" for n in range(8000)]
    entries = [{"dataId": x, "group": "G", "type": "json", "desc": "why", "owner": {"teams": ["a", "b"]}} for x in names]
    aliases = "".join(f"- {{dataId: {x}, group: *g, type: json, desc: *d}} # a comment\n" for x in names)
    for text in (json.dumps({"metadata": entries}), "\ufeff\n" + json.dumps({"metadata": entries}, indent=2),
                 f"%YAML 1.1\n---\nshared: [&g G, &d why]\nmetadata: !!seq\n{aliases}".encode("utf-16")):
        report = report_in(send(node, with_metadata(text, names), preview="true"))
        check_equal((len(report["planData"]), report.get("warningData")), (len(names), None), "the preview")


def test_an_archive_above_half_the_share_of_an_address_is_imported(node):
    node.kill()
    node.start(settings=[f"nacre.http.body-bytes-max={64 * MIB}"])
    archive = packed(((f"G/{n}", f"{n:04}" * (MIB // 4)) for n in range(40)), zipfile.ZIP_STORED)
    check_equal(report_in(send(node, archive))["succCount"], 40, "imported files")


def test_an_import_is_audited_once_with_its_user(node):
    node.kill()
    node.start(settings=[AUTH_ON])
    node.set_password("nacos", "administrator")
    report_in(send(node, packed([("G/a", "1")]), username="nacos", password="administrator"))
    node.token = node.log_in("nacos", "administrator")
    add_namespace(node, "later")
    wait_for(lambda: "later" in node.request("GET", "/nacre/admin/audit")[1], "the audit log has a later entry")
    entries = [x for x in node.get("/nacre/admin/audit")["entries"] if CONFIGS in json.dumps(x)]
    check_equal([x["user"] for x in entries], ["nacos"], f"the users in {entries}")


def test_the_largest_import_and_its_clone(node):
    names = [f"c{n}" for n in range(250)]
    archive = packed((f"G/{x}", "".join(f"{x}.{n * n * 7919}={'x' * 240}\n" for n in range(4000))) for x in names)
    check_equal(report_in(send(node, archive))["succCount"], len(names), "imported files")
    add_namespace(node, "cloned")
    items = [{"cfgId": details(node, x)["id"]} for x in names]
    check_equal(report_in(clone(node, items, tenant="cloned"))["succCount"], len(names), "cloned files")
    check_peak(node, ANY_REQUESTS_MIB)


def play(run, case):
    node = run.node(case.__name__[:30])
    node.patience_s *= 4
    node.start()
    try:
        case(node)
    finally:
        node.kill()
    run.close_logs([node.log])


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: play(run, case), 1)


if __name__ == "__main__":
    main(test, __doc__, add_names)
