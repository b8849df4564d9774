"""Imports what real mariadb-dump and pg_dump write, from tables with hostile contents."""

import glob
import os
import pwd
import random
import signal
import subprocess
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal, wait_for
from tests.harness.peers.mariadb import MariaDb
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require
from tests.system.imports.sql_files import HASH, content, nacre

PIECES = ["'", "''", '"', "`", "\\", "\\\\", "\\'", "\\n", "\\N", "\\.", "\n\\.\n", "\n", "\r\n", "\r", "\t", "\x1a", "\b", "\x7f", ";", ";\n",
          "-- ", "#", "/*", "*/", "/*!40101 x */", "$$", "$a$", "\\%", "\\_", "%", "),(", "NULL", "0x41", " ", "\u00a0", "\ufeff", "密码", "😀",
          "\nINSERT INTO config_info VALUES (1);\n", "\n-- Dump completed\n", "\nDELIMITER ;;\n", "\n\\connect other\n"]

SCHEMA = """
CREATE TABLE config_info (id {serial} PRIMARY KEY, data_id varchar(255) NOT NULL, group_id varchar(128), content {text} NOT NULL,
  md5 varchar(32), gmt_create timestamp DEFAULT CURRENT_TIMESTAMP, gmt_modified timestamp DEFAULT CURRENT_TIMESTAMP, src_user text,
  src_ip varchar(50), app_name varchar(128), tenant_id varchar(128) DEFAULT '', c_desc varchar(256), c_use varchar(64),
  effect varchar(64), type varchar(64), c_schema text, encrypted_data_key text, UNIQUE (data_id, group_id, tenant_id));
CREATE TABLE his_config_info (id {serial} PRIMARY KEY, data_id varchar(255), content {text});
CREATE TABLE users (username varchar(50) PRIMARY KEY, password varchar(500), enabled boolean);
CREATE TABLE roles (username varchar(50), role varchar(50));
CREATE VIEW names AS SELECT data_id FROM config_info;
INSERT INTO users VALUES ('o''brien', '{hash}', false);
INSERT INTO roles VALUES ('o''brien', 'ROLE_ADMIN');
"""


def hostile_contents():
    chance = random.Random(1)
    mixed = ["".join(chance.choices(PIECES, k=length)) for length in [5] * 100 + [100] * 20 + [200_000]]
    return {f"{i}.txt": x for i, x in enumerate([*(f"x{x}" for x in PIECES), *(f"{x}x" for x in PIECES + mixed), "NULL", "\\N", "\\."])}


def filling_sql(contents, text_of, **types):
    """Uses hexadecimal values, so that only the dump escapes them."""
    rows = ",".join(f"('{name}', 'DEFAULT_GROUP', {text_of(x.encode().hex())})" for name, x in contents.items())
    return (SCHEMA.format(hash=HASH, **types) + f"INSERT INTO config_info (data_id, group_id, content) VALUES {rows};\n"
            "INSERT INTO his_config_info (data_id, content) SELECT data_id, concat('old', content) FROM config_info;\n")


def output(*command, stdin="", **options):
    done = subprocess.run(command, input=stdin.encode(), capture_output=True, timeout=TIMEOUT_S, **options)
    check(done.returncode == 0, f"{command}: {done.stderr.decode()[-1000:]}")
    return done.stdout


def check_dump(run, name, dump, contents):
    node = run.node()
    node.start()
    has_end = b"Dump completed on" in dump or b"dump complete" in dump
    if has_end:  # a tool that fails between two statements leaves valid SQL
        cut = dump[:dump.rindex(b"\n--\n-- D", 0, dump.rindex(b"his_config_info"))]
        check("lacks its end" in nacre(node, "import", "-", "--yes", stdin=cut, status=1), f"{name}: without its end")
    report = nacre(node, "import", "-", "--yes", stdin=dump)
    check(f"his_config_info is left out (rows: {len(contents)})" in report, f"{name}: {report[-500:]}")
    wrong = [x for x, wanted in contents.items() if content(node, x) != wanted]
    check_equal(wrong, [], f"{name}: other contents")
    check(isinstance(node.log_in("o'brien", "s3cret"), str), f"{name}: the login")
    node.stop()
    run.close_logs([node.log])
    print(f"{name}: {len(contents)} contents in {len(dump)} bytes")


def test_dumps_of_mariadb(run):
    require("mariadbd", "mariadb-dump")
    database = MariaDb(run.new_folder("mariadb"), "unused")
    database.start("--character-set-server=utf8mb4", "--skip-grant-tables")
    login = ["--no-defaults", f"--socket={database.folder / 'socket'}"]
    wait_for(lambda: subprocess.run(["mariadb", *login, "-e", ""], capture_output=True).returncode == 0, "MariaDB runs")
    contents = hostile_contents()
    other = """CREATE DATABASE shop; USE shop; CREATE TABLE users (username text, password text); INSERT INTO users VALUES ('a', 'b');
DELIMITER //
CREATE PROCEDURE clean() BEGIN DELETE FROM users; UPDATE users SET password = ';'; END//
DELIMITER ;
CREATE DATABASE `ry-config`; USE `ry-config`;"""
    output("mariadb", *login, stdin=other + filling_sql(contents, lambda x: f"0x{x}", serial="bigint AUTO_INCREMENT", text="longtext"))
    for options in ("", "--single-transaction --routines --triggers --databases", "--complete-insert --skip-extended-insert",
                    "--compact", "--no-create-info", "--replace --skip-quote-names", "--insert-ignore --skip-opt --no-autocommit",
                    "--compatible=ansi --default-character-set=utf8mb4", "--hex-blob --default-character-set=binary", "--routines --databases shop"):
        check_dump(run, f"mariadb-dump {options}", output("mariadb-dump", *login, *options.split(), "ry-config"), contents)
    check_dump(run, "mariadb-dump -A", output("mariadb-dump", *login, "--all-databases"), contents)
    # Windows PowerShell converts the output of a program.
    text = output("mariadb-dump", *login, "ry-config").decode()
    check_dump(run, "mariadb-dump > file", text.replace("\n", "\r\n").encode("utf-16"), contents)
    database.stop()


def test_dumps_of_postgresql(run):
    programs = max(glob.glob("/usr/lib/postgresql/*/bin"), default=None)
    if not programs:
        raise Unavailable("not installed: postgresql")
    folder = run.new_folder("postgresql")
    # PostgreSQL refuses to run as root. In a user namespace, the same user has another number.
    nobody = pwd.getpwnam("nobody").pw_uid
    as_user = ["unshare", f"--map-user={nobody}", f"--map-group={nobody}"] if os.geteuid() == 0 else []
    output(*as_user, f"{programs}/initdb", "-D", folder / "db", "-U", "nacos", "-E", "UTF8", "--no-locale", "--no-sync", "-A", "trust")
    login = ["-h", "127.0.0.1", "-p", str(PORTS.take()), "-U", "nacos"]
    log = run.log("postgresql")
    server = PROCESSES.start([*as_user, f"{programs}/postgres", "-D", folder / "db", "-k", "", *login[:4]], stdout=log, stderr=log)
    psql = [f"{programs}/psql", *login, "-X", "-v", "ON_ERROR_STOP=1", "postgres"]
    wait_for(lambda: subprocess.run([*psql, "-c", ""], capture_output=True).returncode == 0, "PostgreSQL runs")
    contents = hostile_contents()
    other = "CREATE FUNCTION clean() RETURNS void AS $$ DELETE FROM users; $$ LANGUAGE sql; CREATE ROLE app; GRANT ALL ON config_info TO app;"
    other += "GRANT INSERT, UPDATE, DELETE ON users TO app; CREATE SCHEMA shop; CREATE TABLE shop.roles (id int); INSERT INTO shop.roles VALUES (1);"
    output(*psql, stdin=filling_sql(contents, lambda x: f"convert_from('\\x{x}', 'UTF8')", serial="bigserial", text="text") + other)
    for options in ("", "--inserts", "--column-inserts --on-conflict-do-nothing", "--rows-per-insert=50 --quote-all-identifiers",
                    "--clean --if-exists --create", "--data-only --disable-triggers", "--no-owner --no-privileges"):
        check_dump(run, f"pg_dump {options}", output(f"{programs}/pg_dump", *login, *options.split(), "postgres"), contents)
    check_dump(run, "pg_dumpall", output(f"{programs}/pg_dumpall", *login), contents)
    old = output(f"{programs}/pg_dump", *login, "--inserts", "postgres", env={"PGOPTIONS": "-c standard_conforming_strings=off"})
    check_dump(run, "pg_dump with escapes", old, contents)
    text = output(f"{programs}/pg_dump", *login, "postgres").decode()
    check_dump(run, "pg_dump > file", text.replace("\n", "\r\n").encode("utf-16"), contents)
    PROCESSES.end(server, signal.SIGINT)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names)
