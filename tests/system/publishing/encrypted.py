"""Commands and nacre's own calls can't encrypt, so they don't replace an encrypted content by accident."""

from tests.harness.checks import check, check_equal
from tests.system.publishing.command import GROUP, NAMESPACE, ROLLOUTS, Command, add_namespaces, key

SECRET, PLAIN = "cipher-aes-db.yaml", "password: plain\n"
PUBLISH = "/nacre/admin/configs/publish"


def stored(node, data_id):
    found = node.get("/nacos/v3/admin/cs/config", **key(data_id))["data"]
    return found["content"], found["encryptedDataKey"]


def start_with_secret(site):
    node = site.start()
    add_namespaces(node, NAMESPACE)
    node.publish(SECRET, "c2VjcmV0", GROUP, NAMESPACE, encryptedDataKey="key")
    return node


def test_only_force_replaces_an_encrypted_content(site):
    node = start_with_secret(site)
    for words in (("configs", "publish", SECRET), ("configs", "publish", SECRET, "--type", "yaml"),
                  ("rollouts", "start", SECRET, "--no-check"), ("drafts", "submit", SECRET)):
        errors = Command(node, *words, text=PLAIN).ends_with(1).errors
        check("is encrypted" in errors and "--force" in errors, f"{words}: {errors}")
    check_equal(stored(node, SECRET), ("c2VjcmV0", "key"), "the configuration after the refusals")
    Command(node, "configs", "publish", SECRET, "--force", text=PLAIN).ends_with(0)
    check_equal(stored(node, SECRET), (PLAIN, ""), "the configuration after --force")


def test_an_import_needs_force_to_replace_an_encrypted_content(site):
    node = start_with_secret(site)
    (node.folder / SECRET).write_text(PLAIN)
    words = "import", SECRET, "--overwrite", "--yes"
    output = Command(node, *words).ends_with(10).output
    check("is encrypted" in output and "--force" in output, output)
    check_equal(stored(node, SECRET), ("c2VjcmV0", "key"), "the configuration after the refusal")
    Command(node, *words, "--force").ends_with(0)
    check_equal(stored(node, SECRET), (PLAIN, ""), "the configuration after --force")


def test_the_node_refuses_plain_text_in_its_own_calls(site):
    node = start_with_secret(site)

    def check_refused(path, **more):
        status, text = node.request("POST", path, **key(SECRET), content=PLAIN, **more)
        check(status == 400 and "is encrypted" in text and "force=true" in text, f"{path} with {more}: {status} {text}")

    for path, more in ((PUBLISH, {}), (PUBLISH, {"tag": "blue"}), (ROLLOUTS, {})):
        check_refused(path, **more)
    node.add_user("bob", f"{NAMESPACE}:*:*")
    node.change("PUT", "/nacre/admin/review", namespaceId=NAMESPACE)
    check_refused("/nacre/admin/drafts")
    node.change("DELETE", "/nacre/admin/review", namespaceId=NAMESPACE)
    check_equal(stored(node, SECRET), ("c2VjcmV0", "key"), "the configuration after the refusals")

    node.change("POST", PUBLISH, **key(SECRET), content="bmV3", encryptedDataKey="new")
    check_equal(stored(node, SECRET), ("bmV3", "new"), "the configuration after an encrypted publish")
    node.change("POST", PUBLISH, **key(SECRET), content=PLAIN, force="true")
    check_equal(stored(node, SECRET), (PLAIN, ""), "the configuration after a forced publish")
    node.publish(SECRET, "c2VjcmV0", GROUP, NAMESPACE, encryptedDataKey="key")
    node.publish(SECRET, PLAIN, GROUP, NAMESPACE)
    check_equal(stored(node, SECRET), (PLAIN, ""), "the configuration after Nacos' call")


def test_a_user_who_cannot_see_the_encryption_needs_force(site):
    node = start_with_secret(site)
    node.add_user("writer", f"{NAMESPACE}:*:*", "w")
    added = node.attempt("context", "add", "writer", node.address, "--user", "writer", typed="password-of-writer\n")
    check_equal(added[0], 0, added[1])
    for more, status in (((), 1), (("--force",), 0)):
        errors = Command(node, "configs", "publish", SECRET, "--context", "writer", *more, text=PLAIN).ends_with(status).errors
        check_equal("may be encrypted" in errors, status == 1, f"the refusal in {errors}")


def test_a_name_alone_is_no_encryption(site):
    node = site.start_open()
    add_namespaces(node, NAMESPACE)
    for content in ("a: 1\n", "a: 2\n"):
        Command(node, "configs", "publish", "cipher-suites.yaml", text=content).ends_with(0)
        check_equal(stored(node, "cipher-suites.yaml"), (content, ""), "the configuration")
