"""Installs the tools that read OpenAPI, and generates clients with them."""

import pathlib
import subprocess
import sys

from tests.harness.checks import check
from tests.harness.downloads import FETCH_TIMEOUT_S, fetch, installed
from tests.harness.peers import java
from tests.harness.program import require

HERE = pathlib.Path(__file__).resolve().parent
GENERATOR = "org.openapitools:openapi-generator-cli:7.27.0"
REDOCLY = "@redocly/cli@2.101.1"
# As in docs/applications/tour.md.
GENERATOR_OPTIONS = {
    "python": [],
    "java": ["-p", "useSingleRequestParameter=true,disallowAdditionalPropertiesIfNotPresent=false"],
}


def execute(*command, **options):
    """Its output is only shown if it fails."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
                          timeout=FETCH_TIMEOUT_S, check=False, **options)
    check(done.returncode == 0, f"{command[0]} ended with status {done.returncode}:\n{done.stdout[-6000:]}")


def python_tools(downloads):
    """@returns the folder with their programs"""
    requirements = HERE / "requirements.txt"

    def install(folder):
        execute(sys.executable, "-m", "venv", folder)
        fetch([folder / "bin/pip", "install", "-q", "--no-compile", "-r", requirements], folder)

    return installed(downloads / "openapi/tools", [requirements], install) / "bin"


def redocly(downloads):
    require("node", "npm")

    def install(folder):
        fetch(["npm", "install", "--prefix", ".", "--no-audit", "--no-fund", "--ignore-scripts", REDOCLY], folder)

    return installed(downloads / "openapi/redocly", [REDOCLY], install) / "node_modules/.bin/redocly"


def generator(downloads):
    require("java", "javac", "mvn")

    def install(folder):
        java.download(folder, "copy", f"-Dartifact={GENERATOR}", f"-DoutputDirectory={folder}")

    (jar,) = installed(downloads / "openapi/generator", [GENERATOR], install).glob("*.jar")
    return jar


def client(downloads, language, document):
    """@returns the folder of a client for this text of a document. That for Java has `classes` and `lib`"""
    options = ["-g", language, *GENERATOR_OPTIONS[language]]
    options += ["--global-property", "apiTests=false,modelTests=false,apiDocs=false,modelDocs=false"]
    jar = generator(downloads)

    def install(folder):
        (folder / "nacre.json").write_text(document, encoding="utf-8")
        execute("java", *java.SMALL_JVM, "-jar", jar, "generate", "-i", "nacre.json", *options, cwd=folder)
        if language == "java":
            java.download(folder, "copy-dependencies", "-DincludeScope=compile", "-DoutputDirectory=lib")
            sources = folder.glob("src/main/**/*.java")
            small = [f"-J{x}" for x in java.SMALL_JVM]
            execute("javac", *small, "-encoding", "UTF-8", "-cp", "lib/*", "-d", "classes", *sources, cwd=folder)

    return installed(downloads / f"openapi/{language}", [GENERATOR, *options, document], install)
