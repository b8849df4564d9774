"""The console's actions on configurations."""

from tests.harness import web
from tests.system.changes.configs import (ADMIN, BETA_IPS, DETAILS, DRAFTS, GONE, GRAY, MINE, NO_BETA, OLD, ROLLOUTS,
                                          Config, NewConfig, a_beta, a_description, a_publish, a_removal, a_rollout,
                                          a_second_version, a_stop_of_the_beta, a_tagged_version, a_wider_rollout,
                                          my_beta, my_rollout, new_tags, other_beta_clients)
from tests.system.changes.table import row

FORMAL = [a_publish, a_description, new_tags, a_removal]
BETA = [a_beta, other_beta_clients, a_stop_of_the_beta]
MY_BETA = {"beta": GRAY, "beta clients": BETA_IPS}
SUBMITTED = {"drafts": ["pending"]}


def undo(x, done, **more):
    return x.write("POST", f"{ADMIN}/undo", **x.key, change=done.json["change"], ifVersion=done.version, **more)


@row(NewConfig, {"content": MINE, "type": "yaml"}, conflicts=[a_publish])
def create_config(x):
    return x.write("POST", f"{ADMIN}/publish", **x.key, content=MINE, type="yaml", ifVersion="none")


@row(Config, {"content": MINE, "desc": "mine"}, conflicts=[*FORMAL, a_rollout], keeps=[a_beta])
def publish(x):
    return x.write("POST", f"{ADMIN}/publish", **x.key, content=MINE, **DETAILS | {"desc": "mine"},
                   ifVersion=x.version())


@row(NewConfig, GONE, conflicts=[a_publish, a_description])
def undo_creation(x):
    return undo(x, x.change("POST", "/publish", content=MINE, **DETAILS, ifVersion="none"))


@row(Config, {"content": OLD, "desc": "first"}, conflicts=FORMAL, keeps=[a_beta])
def undo_publish(x):
    return undo(x, x.change("POST", "/publish", content=MINE, desc="mine"))


@row(Config, MY_BETA, conflicts=[a_beta], keeps=[a_publish, a_tagged_version])
def publish_first_beta(x):
    return x.write("POST", f"{ADMIN}/publish", **x.key, content=GRAY, betaIps=BETA_IPS, ifVersion=x.gray_version())


@row(Config, {"beta": MINE}, needs=[my_beta], conflicts=BETA)
def replace_beta(x):
    return x.write("POST", f"{ADMIN}/publish", **x.key, content=MINE, betaIps=BETA_IPS, ifVersion=x.gray_version())


@row(Config, MY_BETA, needs=[my_beta], conflicts=[a_beta, a_stop_of_the_beta], keeps=[a_publish])
def undo_beta(x):
    done = x.change("POST", "/publish", content=MINE, betaIps="127.0.0.9", ifVersion=x.gray_version())
    return undo(x, done, betaIps=BETA_IPS)


@row(Config, {"content": GRAY, **NO_BETA}, needs=[my_beta], conflicts=[*BETA, a_publish, a_description])
def promote(x):
    return x.write("POST", f"{ADMIN}/promote", **x.key, grayName="beta", ifVersion=x.all_versions())


@row(Config, {"content": OLD, **MY_BETA}, needs=[my_beta], conflicts=[a_publish, a_description, a_beta])
def undo_promotion(x):
    return undo(x, x.change("POST", "/promote", grayName="beta"), betaIps=BETA_IPS)


@row(Config, NO_BETA, needs=[my_beta], conflicts=[a_beta, other_beta_clients], keeps=[a_publish])
def stop_gray(x):
    return x.write("DELETE", ADMIN, **x.key, grayName="beta", ifVersion=x.gray_version())


@row(Config, MY_BETA, needs=[my_beta], conflicts=[a_beta], keeps=[a_publish])
def undo_stop_of_gray(x):
    return undo(x, x.change("DELETE", "", grayName="beta", ifVersion=x.gray_version()), betaIps=BETA_IPS)


@row(Config, GONE | NO_BETA, needs=[my_beta], conflicts=[*FORMAL, a_beta, a_tagged_version])
def delete_config(x):
    return x.write("DELETE", ADMIN, **x.key, ifVersion=x.all_versions())


@row(Config, {"content": OLD, **DETAILS, **MY_BETA}, needs=[my_beta], conflicts=[a_publish, a_beta])
def undo_deletion(x):
    return undo(x, x.change("DELETE", ""), betaIps=BETA_IPS)


@row(Config, {"content": OLD}, needs=[a_second_version], conflicts=FORMAL, keeps=[a_beta])
def roll_back(x):
    return x.write("POST", f"{ADMIN}/rollback", **x.key, nid=x.history(2)[-1], ifVersion=x.version())


@row(Config, {"content": OLD}, needs=[a_second_version], conflicts=FORMAL)
def restore(x):
    return x.write("POST", f"{ADMIN}/restore", **x.key, nid=x.history(2)[0], ifVersion=x.version())


@row(Config, {"content": "v: 2\n"}, needs=[a_second_version], conflicts=FORMAL)
def undo_rollback(x):
    return undo(x, x.change("POST", "/rollback", nid=x.history(2)[-1]))


def transfer(x, method, path, fields):
    return x.write(method, path, **fields, ifVersion=x.preview(method, path, fields)["digest"])


@row(Config, {"content": MINE}, conflicts=FORMAL, keeps=[a_beta])
def import_archive(x):
    return transfer(x, *x.importing(MINE, **DETAILS))


@row(Config, {"content": MINE}, conflicts=FORMAL)
def clone(x):
    return transfer(x, *x.cloning(MINE))


@row(Config, {"content": OLD, "desc": "first"}, conflicts=FORMAL)
def undo_import(x):
    method, path, fields = request = x.importing(MINE, **DETAILS | {"desc": "mine"})
    [done] = x.me.send(method, path, **fields, ifVersion=x.preview(*request)["digest"]).json["data"]["changeData"]
    return x.write("POST", f"{ADMIN}/undo", **x.key, change=done["change"], ifVersion=done["version"])


def import_request(x):
    """@returns the fields of `POST /nacre/admin/import`"""
    sql = ("INSERT INTO config_info (data_id, group_id, tenant_id, content) "
           f"VALUES ('{x.data_id}', 'DEFAULT_GROUP', '{x.name}', 'v: mine\\n');\n")
    return {"overwrite": True, "headers": {"Content-Type": web.MULTIPART}, "body": web.multipart(file=sql)}


@row(Config, GONE | {"content": MINE, "type": "text"}, conflicts=[a_publish, a_description])
def import_sql(x):
    digest = x.me.send("POST", "/nacre/admin/import", **import_request(x), preview=True).json["digest"]
    return x.write("POST", "/nacre/admin/import", **import_request(x), ifVersion=digest)


@row(Config, {"rollout": []}, conflicts=[*FORMAL, a_rollout])
def start_rollout(x):
    return x.write("POST", ROLLOUTS, **x.key, content=MINE, ifVersion=x.version())


@row(Config, lambda state: {"rollout": ["127.0.0.7", *state["rollout"]]}, needs=[my_rollout], keeps=[a_wider_rollout])
def widen_rollout(x):
    return x.write("POST", f"{ROLLOUTS}/widen", **x.key, id=x.rollout, addresses="127.0.0.7")


@row(Config, {"content": MINE, "rollout": None}, needs=[my_rollout], conflicts=[a_publish, a_description])
def finish_rollout(x):
    return x.write("POST", f"{ROLLOUTS}/finish", **x.key, id=x.rollout, ifVersion=x.all_versions())


@row(Config, {"content": OLD}, needs=[my_rollout], conflicts=FORMAL)
def undo_finished_rollout(x):
    return undo(x, x.me.send("POST", f"{ROLLOUTS}/finish", **x.key, id=x.rollout, ifVersion=x.all_versions()))


@row(Config, SUBMITTED, needs=[Config.require_review], conflicts=FORMAL)
def submit_draft(x):
    return x.write("POST", DRAFTS, **x.key, content=MINE, **DETAILS, ifVersion=x.version())


@row(Config, SUBMITTED, needs=[Config.require_review], conflicts=[a_publish, a_description, a_beta])
def submit_removal(x):
    return x.write("POST", DRAFTS, **x.key, action="remove", ifVersion=x.all_versions())


@row(Config, SUBMITTED, needs=[my_beta, Config.require_review], conflicts=[a_publish, a_beta, a_stop_of_the_beta])
def submit_promotion(x):
    return x.write("POST", DRAFTS, **x.key, content=GRAY, **DETAILS, ifVersion=x.all_versions())


@row(Config, {"content": MINE, "drafts": None}, needs=[Config.require_review, Config.submit],
     conflicts=[a_publish, a_description], keeps=[a_beta])
def approve_draft(x):
    return x.write("POST", f"{DRAFTS}/approve", id=x.draft, ifVersion=x.digest())
