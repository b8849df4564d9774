"""Validators accept the OpenAPI document, and generated clients do the tour of docs/applications/tour.md."""

import json
import os
import subprocess
import sys

from tests.harness import cases, program
from tests.harness.checks import check, check_equal
from tests.harness.downloads import FETCH_TIMEOUT_S
from tests.harness.openapi import printed_document
from tests.harness.peers import java
from tests.system.openapi import tools, world


def play_tour(run, *command, **options):
    node = world.start_with_login(run.node())
    tools.execute(*command, f"http://{node.address}", world.PASSWORD, **options)
    node.stop()


def test_validator(run):
    tools.execute(run.options.tools / "openapi-spec-validator", "-", input=run.options.document)


def test_redocly(run):
    folder = run.new_folder("redocly")
    (folder / "nacre.json").write_text(run.options.document, encoding="utf-8")
    environment = {"PATH": os.environ["PATH"], "REDOCLY_TELEMETRY": "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE": "true"}
    command = [run.options.redocly, "lint", "nacre.json", "--format=json", "--max-problems=10000"]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True,
                          timeout=FETCH_TIMEOUT_S, check=False)
    check(done.stdout, f"Redocly has printed no report:\n{done.stderr}")
    errors = [(x["ruleId"], x["location"][0]["pointer"])
              for x in json.loads(done.stdout)["problems"] if x["severity"] == "error"]
    # Nacos has its start page at this path.
    check_equal(errors, [("no-path-trailing-slash", "#/paths/~1nacos~1")], "Redocly's errors")


def test_python(run):
    environment = {"PYTHONPATH": str(run.options.clients["python"])}
    play_tour(run, run.options.tools / "python", tools.HERE / "clients/tour.py", env=environment)


def test_openapi_python_client(run):
    folder = run.new_folder("httpx")
    (folder / "nacre.json").write_text(run.options.document, encoding="utf-8")
    # The generator formats its output with the ruff that is installed next to it.
    environment = {"PATH": str(run.options.tools), "PYTHONPATH": str(folder)}
    tools.execute("openapi-python-client", "generate", "--path=nacre.json", "--meta=none", cwd=folder, env=environment)
    play_tour(run, run.options.tools / "python", tools.HERE / "clients/httpx_tour.py", env=environment)


def test_java(run):
    command = ["java", *java.jvm_options(run.new_folder("java")), "-cp", "classes:lib/*"]
    play_tour(run, *command, tools.HERE / "clients/Tour.java", cwd=run.options.clients["java"])


def chosen(options):
    return cases.cases_of(sys.modules[__name__], names=options.names)


def install(options):
    options.tools = tools.python_tools(options.downloads)
    options.document = printed_document(options.nacre)
    if test_redocly in chosen(options):
        options.redocly = tools.redocly(options.downloads)
    languages = [name for name, case in (("python", test_python), ("java", test_java)) if case in chosen(options)]
    options.clients = {x: tools.client(options.downloads, x, options.document) for x in languages}


def test(run):
    cases.run_cases(chosen(run.options), lambda case: case(run))


if __name__ == "__main__":
    program.main(test, __doc__, cases.add_names, install)
