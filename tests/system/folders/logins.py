"""Permissions, and the server and login from the environment."""

from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_ON
from tests.harness.proxy import Proxy
from tests.system.folders.repository import REFUSED, WRONG_USAGE, has
from tests.system.folders.site import TWO
from tests.system.publishing.command import NAMESPACE

OWN_GROUP = ("prod:DEFAULT_GROUP:config/*", "rw")


def test_permissions_for_the_groups_of_the_folder_are_enough(site):
    site.start(AUTH_ON)
    site.publish(TWO | {"SECRETS/db.properties": "password=hush"})
    repository = site.repository("ci", OWN_GROUP)
    output = repository.export()
    check_equal(repository.files(), TWO, "the files")
    repository.write({"a.yaml": "a: 2\n", "new.yaml": "n: 1\n"})
    repository.file("b.yaml").unlink()
    output += repository.plan("--prune", status=10) + repository.apply("--prune")
    site.check({"a.yaml": "a: 2\n", "b.yaml": None, "new.yaml": "n: 1\n"})
    check("SECRETS" not in output, output)
    check_equal(site.history("a.yaml")[0]["srcUser"], "ci", "the user in the history")

    outputs = set()
    for guess in ("password=hush", "password=other"):
        repository.write({"SECRETS/db.properties": guess})
        outputs.add(site.refuses(repository, "--overwrite"))
    check_equal(len(outputs), 1, "different answers for a right and a wrong guess")
    check("hush" not in repository.plan(status=REFUSED), "a dry run shows what the user may not read")


def test_a_permission_for_one_file_of_another_group_does_not_stop_an_export(site):
    site.start(AUTH_ON)
    site.publish(TWO | {"SECRETS/shop.properties": "a=1", "SECRETS/other.properties": "a=2"})
    repository = site.repository("ci", OWN_GROUP, ("prod:SECRETS:config/shop.properties", "r"))
    has(repository.export(), "shop.properties")
    check(TWO.items() <= repository.files().items() and "SECRETS/other.properties" not in repository.files(), "the files")


def test_the_login_of_the_environment_goes_to_no_other_server(site):
    repository = site.exported(settings=[AUTH_ON])
    other = site.new_node()
    other.start()
    proxy = Proxy(other.port)
    proxy.delay(0.001)  # so that it lists all requests
    repository.nacre("context", "add", "other", proxy.address)
    repository.nacre("context", "use", "other")
    has(repository.nacre("configs", "list", "-n", NAMESPACE), "a.yaml")
    for words in (("--server", proxy.address), ("--context", "other"), ("--port", proxy.port)):
        proxy.hits.clear()
        repository.nacre("services", *words)
        check(proxy.hits and not any("login" in x for x in proxy.hits), f"the requests with {words}: {proxy.hits}")
    proxy.hits.clear()
    has(repository.nacre("services", status=WRONG_USAGE, NACRE_SERVER=""), "NACRE_SERVER")
    check_equal(proxy.hits, [], "the requests to the context in use")
    # The same node under another address would accept the login.
    same = Proxy(site.node.port)
    output = repository.execute("sh", "-c", f"! nacre configs get a.yaml -n {NAMESPACE} --server {same.address}")
    check("a: 1" not in output, output)
    check("secret" not in (repository.home / ".config/nacre/contexts.json").read_text(), "the password was saved")


def test_the_password_may_be_in_a_file_and_counts_for_all_commands(site):
    repository = site.exported(settings=[AUTH_ON])
    file = repository.home / "password"
    file.write_bytes(b"secret\r\n")
    repository.variables |= {"NACRE_PASSWORD": "", "NACRE_PASSWORD_FILE": str(file)}
    repository.plan()
    check_equal(repository.nacre("configs", "get", "a.yaml", "-n", NAMESPACE), TWO["a.yaml"], "a content")
    repository.nacre("backup", "nacre.backup")
    has(repository.nacre("restore", "nacre.backup", status=WRONG_USAGE), "--context local")
    has(repository.nacre("password", "nacos", typed="other\n", status=WRONG_USAGE), "--context local")
    has(repository.plan(status=WRONG_USAGE, NACRE_PASSWORD_FILE=""), "NACRE_PASSWORD")
    check("hush" not in repository.plan(status=REFUSED, NACRE_PASSWORD="hush"), "the wrong password is printed")


def test_a_node_does_not_take_the_variables_for_options(site):
    names = ("NACRE_SERVER", "NACRE_USER", "NACRE_PASSWORD", "NACRE_PASSWORD_FILE")
    site.node.environment = dict.fromkeys(names, "hush")
    site.start()
    check(not any(x in site.node.log_text() for x in (*names, "hush")), site.node.log_text())
