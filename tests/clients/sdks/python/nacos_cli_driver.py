"""Manages skills and AgentSpecs with nacos-cli.

usage: nacos_cli_driver.py PROGRAM ADDRESS FOLDER

Ends with exit status 1 if an answer is wrong. See ai_test.py."""

import asyncio
import json
import os
import pathlib
import subprocess
import sys

from ai_steps import PATIENCE_S, check, eventually

PROGRAM, ADDRESS, HOME = sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3])
USER, PASSWORD = os.environ["DRIVER_USER"], os.environ["DRIVER_PASSWORD"]
SKILL = {
    "SKILL.md": "---\nname: pdf-tools\ndescription: Use when: 有 PDF\n---\n# Steps\n".encode(),
    "参考/a.md": b"a",
    "logo.png": bytes(range(256)),
    "scripts/__init__.py": b"",
}
AGENT_SPEC = {"manifest.json": b'{"worker":{"suggested_name":"reviewer"}}', "config/SOUL.md": b"Be kind."}


def start(*words, output=subprocess.PIPE):
    """Without `--host`, it would ask its makers' server."""
    host, port = ADDRESS.split(":")
    login = ["--auth-type", "nacos", "-u", USER, "-p", PASSWORD]
    return subprocess.Popen(
        [PROGRAM, "--host", host, "--port", port, *login, *words],
        cwd=HOME,
        env={"PATH": os.environ["PATH"], "HOME": HOME},
        stdin=subprocess.DEVNULL,
        stdout=output,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
    )


def cli(*words, fails=False):
    process = start(*words)
    output = process.communicate(timeout=PATIENCE_S)[0]
    print(f"$ {words}\n{output}", file=sys.stderr, flush=True)
    if bool(process.returncode) != fails:
        check(process.returncode, "a failure" if fails else 0, f"the exit status of {words}")
    return output


def described(kind, name):
    return json.loads(cli(f"{kind}-describe", name, "--output", "json"))


def states(kind, name):
    return {x["version"]: x["status"] for x in described(kind, name)["versions"]}


def files_in(folder):
    return {str(x.relative_to(folder)): x.read_bytes() for x in folder.rglob("*") if x.is_file()}


def release(kind, name, files):
    for path, content in files.items():
        (HOME / name / path).parent.mkdir(parents=True, exist_ok=True)
        (HOME / name / path).write_bytes(content)
    cli(f"{kind}-upload", name)
    check(states(kind, name), {"0.0.1": "draft"}, f"{kind}-upload makes a draft")
    cli(f"{kind}-review", name)
    cli(f"{kind}-release", name, "--version", "0.0.1")
    check(states(kind, name), {"0.0.1": "online"}, f"{kind}-review and {kind}-release put it online")
    check(name in cli(f"{kind}-list"), True, f"{kind}-list has it")
    cli(f"{kind}-get", name, "-o", "downloads")
    found = files_in(HOME / "downloads" / name)
    if kind == "agentspec":  # it formats the manifest
        found, files = ({**x, "manifest.json": json.loads(x["manifest.json"])} for x in (found, files))
    check(found, files, f"{kind}-get writes its files")


def manage_skill():
    cli("skill-scope", "pdf-tools", "--scope", "PUBLIC")
    cli("skill-tags", "pdf-tools", "--tags", "retail,finance")
    check("finance" in described("skill", "pdf-tools")["bizTags"], True, "skill-tags sets the tags")
    for choice in ([], ["--version", "0.0.1"]):
        cli("skill-offline", "pdf-tools", *choice)
        cli("skill-get", "pdf-tools", "-o", "hidden", fails=True)
        cli("skill-online", "pdf-tools", *choice)
        cli("skill-get", "pdf-tools", "-o", "shown")
        check(files_in(HOME / "hidden"), {}, f"skill-offline {choice} hides it until skill-online")


async def sync_skill():
    async def shows(state):
        async def read():
            # It fails if the daemon is just writing its state.
            return state in start("skill-sync", "status").communicate(timeout=PATIENCE_S)[0]

        await eventually(read, True, f"skill-sync shows {state}")

    agent = HOME / ".agents/skills"
    agent.mkdir(parents=True)
    # It takes its server from the profile.
    cli("profile", "set", "default", f"server={ADDRESS}", "auth-type=nacos", f"username={USER}", f"password={PASSWORD}")
    cli("skill-sync", "mode", "nacos")
    cli("skill-sync", "add", "pdf-tools", "--non-interactive")
    check(files_in(agent / "pdf-tools"), SKILL, "skill-sync gives the skill to an agent")
    daemon = start("skill-sync", "start", "--foreground", "--non-interactive", "--interval", "5s", output=sys.stderr)
    (agent / "pdf-tools/参考/a.md").write_bytes(b"edited")
    await shows("Uploaded")
    draft = described("skill", "pdf-tools")["versions"]
    await asyncio.sleep(11)
    check(described("skill", "pdf-tools")["versions"], draft, "the next two polls upload nothing")
    cli("skill-review", "pdf-tools")
    await shows("Synced")
    check(states("skill", "pdf-tools"), {"0.0.1": "online", "0.0.2": "online"}, "the edit is one version")
    cli("skill-get", "pdf-tools", "-o", "synced")
    check(files_in(HOME / "synced/pdf-tools"), SKILL | {"参考/a.md": b"edited"}, "with the edited file")
    daemon.kill()
    daemon.wait()


def read_refusals():
    refusal = cli("skill-scope", "pdf-tools", "--scope", "PRIVATE", fails=True)
    check("permissions" in refusal, True, "skill-scope says why it can't be private")
    (HOME / "pdf-tools/large").write_bytes(bytes(11 << 20))
    check("10485760 bytes" in cli("skill-upload", "pdf-tools", fails=True), True, "skill-upload names the limit")


release("skill", "pdf-tools", SKILL)
release("agentspec", "reviewer", AGENT_SPEC)
manage_skill()
asyncio.run(sync_skill())
read_refusals()
