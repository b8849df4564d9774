"""Passwords, codes and other secrets: how operators use them, and that nobody else sees them."""

import os
import pathlib
import pty
import re
import secrets
import subprocess
import termios

from tests.harness.admin_answers import answers_of
from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, Node
from tests.harness.processes import PROCESSES
from tests.harness.users import create_admin


def command_of(node, user):
    return [node.binary, "password", user, "--port", str(node.port), "--data-dir", str(node.data)]


def test_a_password_can_come_from_a_file_of_windows(node):
    node.start(settings=[AUTH_ON])
    node.read_secret("first-admin-code")

    def status_of(command, content):
        return subprocess.run(command, input=content, capture_output=True, timeout=TIMEOUT_S).returncode

    for number, (text, password) in enumerate((("first\r\n", "first"), ("\ufeffsecond\n", "second"),
                                               ("\ufeff密码-3\r\nmore\r\n", "密码-3"), (" a b \r\n", " a b "))):
        add = [node.binary, "users", "add", f"user-{number}", "--server", str(node.port)]
        for user, command in (("nacos", command_of(node, "nacos")), (f"user-{number}", add)):
            check_equal(status_of(command, text.encode()), 0, f"exit status for {user} with {text!r}")
            check(isinstance(node.log_in(user, password), str), f"the login of {user} after {text!r}")
    for content in ("\ufeff\r\n".encode(), "other\r\n".encode("utf-16")):
        check(status_of(command_of(node, "nacos"), content) != 0, f"{content} is refused")
    check(isinstance(node.log_in("nacos", " a b "), str), "the password stays")


def test_passwords_are_set_through_the_running_node(node):
    node.start(settings=[AUTH_ON])
    node.read_secret("first-admin-code")
    check_equal(node.set_password("nacos", "first"), (0, "administrator created: nacos\n"), "first password")
    code_file = node.data / "first-admin-code"
    wait_for(lambda: not code_file.exists(), "the code is removed")
    token = node.log_in("nacos", "first")
    bearer = {"Authorization": f"Bearer {token}"}
    check_equal(node.request("GET", "/nacre/admin/store", bearer)[0], 200, "status with the token")

    check_equal(node.set_password("nacos", "second"), (0, "password changed: nacos\n"), "lost password")
    check_equal(node.log_in("nacos", "first"), 403, "login with the old password")
    check(isinstance(node.log_in("nacos", "second"), str), "a login with the new password")
    check_equal(node.request("GET", "/nacre/admin/store", bearer)[0], 403, "status with the old token")
    for user, password, reason in (("ann", "x", "user ann not exist!"), ("nacos", " ", "password is blank")):
        status, text = node.set_password(user, password)
        check(status == 1 and reason in text, f"exit status {status}: {text}")

    name, value = node.read_secret("local-credential").split(": ")
    check_equal(node.request("GET", "/nacre/admin/store", {name: value})[0], 200, "status with the credential")
    node.stop()
    node.start(same_data=True, settings=[AUTH_ON])
    check_equal(node.request("GET", "/nacre/admin/store", {name: value})[0], 403, "status with the old credential")


def test_commands_find_their_node_among_those_with_the_same_port(node):
    other = Node(node.binary, node.folder / "other", node.log)
    other.folder.mkdir()
    other.port = node.port

    def run_at(address, *words):
        return subprocess.run([node.binary, *words, "--port", str(node.port)], input="secret", capture_output=True,
                              text=True, env={**os.environ, "SERVER_ADDRESS": address}, timeout=TIMEOUT_S)

    nodes = {"127.0.0.1": node, "127.0.0.2": other}
    for address, one in nodes.items():
        one.launch(settings=[AUTH_ON, f"server.address={address}"])
        wait_for(lambda x=address: run_at(x, "users").returncode == 0, f"{address} accepts a local command")
    for address in nodes:
        run = run_at(address, "password", "nacos")
        check_equal(run.stdout + run.stderr, "administrator created: nacos\n", f"the output for {address}")
    other.stop()


def test_the_first_administrator_can_be_created_as_soon_as_the_node_is_ready(node):
    node.start(settings=[AUTH_ON])
    code = (node.data / "first-admin-code").read_text().strip()
    status, text = node.request("POST", "/nacos/v1/auth/users/admin", code=code, password="first")
    check_equal(status, 200, text)


def test_a_terminal_does_not_show_the_new_password(node):
    node.start()
    terminal, its_end = pty.openpty()
    process = PROCESSES.start(
        command_of(node, "nacos"), stdin=its_end, stdout=its_end, stderr=its_end, start_new_session=True
    )
    os.close(its_end)
    output = b""
    for _ in range(2):  # it asks twice
        question = b""
        while not question.endswith(b": "):
            question += os.read(terminal, 1000)
        # The question can appear before the terminal stops showing what is typed.
        wait_for(lambda: not termios.tcgetattr(terminal)[3] & termios.ECHO, "the input is hidden")
        os.write(terminal, b"unseen\n")
        output += question
    status = PROCESSES.wait(process, TIMEOUT_S)
    output += os.read(terminal, 1000)
    os.close(terminal)
    check_equal(status, 0, f"exit status with {output}")
    check(b"unseen" not in output, f"the password is in {output}")
    check(isinstance(node.log_in("nacos", "unseen"), str), "a login with the new password")


def test_passwords_can_be_set_with_tls(node):
    certificate, key = node.folder / "certificate.pem", node.folder / "key.pem"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=registry", "-days", "30",
         "-keyout", key, "-out", certificate], check=True, capture_output=True,
    )
    files = {"SERVER_SSL_CERTIFICATE": str(certificate), "SERVER_SSL_CERTIFICATE_PRIVATE_KEY": str(key)}
    node.environment = files
    node.launch(settings=["server.ssl.client-auth=need", f"server.ssl.trust-certificate={certificate}"])
    node.read_secret("local-credential")
    run = wait_for(lambda: run_with_tls(node, files), "the password is set")
    check_equal(run.stdout, "administrator created: nacos\n", "output")


def run_with_tls(node, files):
    run = subprocess.run(
        command_of(node, "nacos"), env={**os.environ, **files}, input="secret", capture_output=True, text=True,
        timeout=TIMEOUT_S,
    )
    if "Connection refused" in run.stderr:
        return None  # the node is still starting
    check_equal((run.returncode, run.stderr), (0, ""), "exit status and errors")
    return run


def test_a_replaced_token_key_only_returns_on_purpose(node):
    def status_with(token):
        return node.request("GET", "/nacre/admin/store", accessToken=token)[0]

    node.start(settings=[AUTH_ON])
    leaked = create_admin(node)
    node.stop()
    for _ in range(2):  # another key may follow
        node.environment = {"NACOS_AUTH_TOKEN": secrets.token_hex(32)}
        node.start(same_data=True, settings=[AUTH_ON])
        check_equal([status_with(leaked), status_with(node.await_login("nacos", "secret"))], [403, 200], "statuses")
        node.stop()
    node.environment = {}
    node.launch(same_data=True, settings=[AUTH_ON])
    wait_for(lambda: not node.runs() or node.log_text().count("node-started") > 3, "the node exits or starts")
    check(node.process.poll(), "the node starts without the key")
    mark = node.data / "token-key-configured"
    said = node.log_text().splitlines()[-1]
    check("token.secret.key" in said and said.endswith(f"delete {mark}"), said)
    mark.unlink()
    node.start(same_data=True, settings=[AUTH_ON])
    check_equal(status_with(leaked), 200, "the status with the created key")


def test_no_secret_is_shown(node):
    token_key = secrets.token_hex(32)
    node.environment = {"NACOS_AUTH_TOKEN": token_key}
    node.start(settings=[AUTH_ON, "nacre.log-level=trace"])
    hidden = {"code": node.read_secret("first-admin-code"), "token key": token_key}
    hidden["credential"] = node.read_secret("local-credential").split()[-1]
    passwords = [f"password-{secrets.token_hex(8)}" for _ in range(5)]
    first, second, other, wrong, last = passwords
    hidden |= {f"password {i}": password for i, password in enumerate(passwords)}

    users = "/nacos/v1/auth/users"
    bearer = {"Authorization": f"Bearer {hidden['credential']}"}
    answer = node.request("POST", f"{users}/admin", code=hidden["code"], password=first)
    check_equal(answer[0], 200, f"status of {answer}")
    answer = node.request("POST", users, bearer, username="ann", password=other)
    check_equal(answer[0], 200, f"status of {answer}")
    check_equal(node.set_password("nacos", second)[0], 0, "exit status")
    check_equal(node.log_in("ann", wrong), 403, "login with a wrong password")
    node.request("PUT", users, username="ann", newPassword=last)  # without a login
    hidden["token"] = node.log_in("ann", other)
    node.request("GET", "/nacos/v1/ns/instance/list", serviceName="s", accessToken=hidden["token"])
    node.request("GET", "/nacos/v1/ns/instance/list", serviceName="s", username="ann", password=other)

    seen = answers_of(node, bearer)
    store = node.data
    shown = subprocess.run([node.binary, "store", "show", store], capture_output=True, check=True, timeout=TIMEOUT_S)
    seen["nacre store show"] = shown.stdout + shown.stderr
    node.stop()
    stored = {file: file.read_bytes() for file in pathlib.Path(store).rglob("*") if file.is_file()}
    hashes = {x for text in stored.values() for x in re.findall(rb"\$2[aby]\$10\$[./A-Za-z0-9]{53}", text)}
    check(len(hashes) >= 3, "the store contains hashes of passwords")
    hidden |= {f"hash {i}": x.decode() for i, x in enumerate(hashes)}
    seen["the log"] = node.log_text().encode()
    seen |= {str(file): text for file, text in stored.items() if file.stat().st_mode & 0o077 or file.suffix == ".log"}
    leaks = [f"{name} in {place}" for place, text in seen.items() for name, secret in hidden.items()
             if secret.encode() in text]
    check(not leaks, "\n".join(leaks))
