"""Prompts, skills and AgentSpecs at a mirror, which copies their parts one by one."""

import concurrent.futures
import time

from tests.harness.checks import TIMEOUT_S, check, wait_for
from tests.system.ai import resources as ai
from tests.system.ai.registry import data_of
from tests.system.sites.services import joined

PROD = {"namespaceId": "prod"}
MIRROR_ALL = ("sites", "home", "east", "-n", "prod", "-g", "*", "--yes")


def replace_and_release(home, mirror, kind, name, version):
    replaced, released = (ai.packed(ai.files_with(kind, name, version, x)) for x in ("replaced", "released"))
    draft = {ai.NAME[kind]: name, "version": version, **PROD}
    data_of(ai.upload(home, kind, replaced, **PROD))
    wait_for(lambda: mirror.request("GET", f"{ai.ADMIN}/{kind}/version", **draft)[0] == 200, "the draft is copied")
    ai.release(home, kind, released, overwrite="true", **PROD)
    # With short pauses, because the parts arrive only milliseconds apart.
    deadline = time.monotonic() + TIMEOUT_S
    while (text := ai.served_text(mirror, kind, name, version=version, **PROD)) in ("404", "503"):
        check(time.monotonic() < deadline, f"the mirror lacks {name} {version}")
        time.sleep(0.001)
    check("released" in text and "replaced" not in text, f"as {name} {version}, the mirror serves {text}")


def test_a_mirror_never_serves_the_files_of_a_replaced_draft(run):
    """100 rounds. Each takes two copies, so five resources have theirs at the same time."""
    east, west = joined(run)
    east.publish("a.yaml", "a")
    west.follow(east)
    west.type(*MIRROR_ALL)

    def play(number):
        for patch in range(1, 21):
            kind = (ai.SKILLS, ai.SPECS)[number % 2]
            replace_and_release(east.nodes[0], west.nodes[0], kind, f"tool-{number}", f"0.0.{patch}")

    with concurrent.futures.ThreadPoolExecutor(5) as threads:
        list(threads.map(play, range(5)))


def test_prompts_with_names_that_are_no_data_ids_are_mirrored(run):
    east, west = joined(run)
    keys = ("客服助手", "résumé", "support")
    for key in keys:
        ai.release_prompt(east.nodes[0], key, "1.0.0", "Hello", **PROD)
    west.follow(east)
    west.type(*MIRROR_ALL)
    for key in keys:
        wait_for(lambda: "Hello" in ai.served_text(west.nodes[0], ai.PROMPT, key, **PROD), f"the mirror has {key}")
    wait_for(lambda: {x["state"] for x in west.report()["mirrors"]} == {"current"}, "the mirror is current")
    check("Hello" in west.content("support.json", group="nacos-ai-prompt"), "the prompt for listeners")
