"""The commands that read and then write."""

import contextlib
import hashlib
import http.client
import threading

from tests.harness.checks import wait_for
from tests.system.changes.access_rows import (CONTENTS, REVIEWED, Namespace, NewUser, User, a_holder, a_note,
                                              a_permission, an_exemption, deleted_user, my_review)
from tests.system.changes.ai_rows import (SECOND, SUBMITTED, WITH_DIGEST, Prompt, Skill, a_draft, a_move, a_release,
                                          another_label, rolled_back)
from tests.system.changes.configs import (ADMIN, GONE, GROUP, MINE, OLD, Config, NewConfig, a_beta, a_description,
                                          a_publish, a_second_version)
from tests.system.changes.interruption import command
from tests.system.changes.override_rows import (ADDRESS, OFFLINE, ONLINE, Override, a_maintenance, a_weight,
                                                my_offline, some_metadata)
from tests.system.changes.table import row


def file_with(x, content, name="content"):
    file = x.me.node.folder / f"{x.name}-{name}"
    file.write_bytes(content if isinstance(content, bytes) else content.encode())
    return file


def on_config(x, group, verb, *words):
    return command(x, group, verb, x.data_id, *words, "-n", x.name)


class Secret(Config):
    data_id = "cipher-app.yaml"


def a_creation_as_text(x):
    x.publish(x.colleague, OLD, type="text")


def an_encryption(x):
    x.publish(x.colleague, "c2VjcmV0", encryptedDataKey="a2V5")


@row(Config, {"content": MINE}, keeps=[a_description, a_beta])
def nacre_configs_publish(x):
    return on_config(x, "configs", "publish", file_with(x, MINE))


@row(NewConfig, lambda state: {"content": MINE, "type": state.get("type", "yaml")}, keeps=[a_creation_as_text])
def nacre_configs_publish_new(x):
    return nacre_configs_publish.act(x)


@row(Secret, {"content": MINE}, conflicts=[an_encryption])
def nacre_configs_publish_cipher(x):
    return nacre_configs_publish.act(x)


@row(Config, GONE, conflicts=[a_publish, a_description, a_beta])
def nacre_configs_remove(x):
    return on_config(x, "configs", "remove")


@row(Config, GONE, conflicts=[a_publish, a_description])
def nacre_configs_undo_creation(x):
    return on_config(x, "configs", "undo", x.history()[0])


@row(Config, {"content": OLD}, needs=[a_second_version], keeps=[a_beta])
def nacre_configs_undo(x):
    return on_config(x, "configs", "undo", x.history(2)[-1])


@row(Config, {"content": OLD}, needs=[a_second_version], keeps=[a_beta])
def nacre_configs_restore(x):
    return on_config(x, "configs", "restore", x.history(2)[0])


@row(Config, {"content": MINE}, conflicts=[a_publish, a_description])
def nacre_import(x):
    return command(x, "import", file_with(x, x.archive(MINE, type="yaml"), "configs.zip"), "--overwrite", "-n", x.name)


@contextlib.contextmanager
def listener(x):
    """A rollout needs a client that follows the configuration."""
    has_ended = threading.Event()

    def follow():
        with contextlib.suppress(OSError, http.client.HTTPException):  # the node stops during the last poll
            while not has_ended.is_set():
                md5 = hashlib.md5(x.me.attempt("GET", "/v1/cs/configs", **x.key).text.encode()).hexdigest()
                x.me.attempt("POST", "/v1/cs/configs/listener", headers={"Long-Pulling-Timeout": "30000"},
                             **{"Listening-Configs": f"{x.data_id}\2{GROUP}\2{md5}\2{x.name}\1"})

    threading.Thread(target=follow, daemon=True).start()
    try:
        wait_for(lambda: x.me.get(ADMIN, key=x.data_id, namespaceId=x.name)["listeners"], "a client listens")
        yield
    finally:
        has_ended.set()


@row(Config, {"content": MINE}, conflicts=[a_publish, a_description])
def nacre_rollouts_start(x):
    """Its later changes name the rollout."""
    with listener(x):
        done = on_config(x, "rollouts", "start", file_with(x, MINE), "--no-check", "--wait", "0s", "--steps", "100%")
    return done._replace(changes=done.changes[:1])


@row(Config, {"drafts": ["pending"]}, needs=[Config.require_review], keeps=[a_description])
def nacre_drafts_submit(x):
    return on_config(x, "drafts", "submit", file_with(x, MINE))


@row(Config, {"content": MINE, "drafts": None}, needs=[Config.require_review, Config.submit],
     conflicts=[a_publish, a_description])
def nacre_drafts_approve(x):
    return command(x, "drafts", "approve", x.draft)


@row(Namespace, REVIEWED, needs=[my_review], conflicts=[an_exemption])
def nacre_review_on(x):
    return command(x, "review", "on", "--exempt-users", "ann", "-n", x.name)


@row(Namespace, {"name": None}, conflicts=[a_note, *CONTENTS])
def nacre_namespaces_remove(x):
    return command(x, "namespaces", "remove", x.name)


@row(User, {"prod:*:*": "rw"}, keeps=[a_permission])
def nacre_users_allow(x):
    return command(x, "users", "allow", x.name, "prod:*:*", "rw")


@row(User, deleted_user, keeps=[a_holder])
def nacre_users_remove(x):
    return command(x, "users", "remove", x.name)


class Follower(NewUser):
    def create(self):
        self.follower, self.name = self.name, f"site-{self.name}"


def follower_rights(_):
    return {"exists": True, "held by self": True, "public:*:naming/*": "r", "/nacre/sites/standby": "r"}


@row(Follower, follower_rights, conflicts=[a_holder])
def nacre_sites_allow(x):
    return command(x, "sites", "allow", x.follower)


@row(Override, OFFLINE, keeps=[a_weight, some_metadata, a_maintenance])
def nacre_offline(x):
    return command(x, "offline", x.name, ADDRESS, "--reason", "deployment")


@row(Override, ONLINE, needs=[my_offline], keeps=[a_weight, some_metadata])
def nacre_online(x):
    return command(x, "online", x.name, ADDRESS)


@row(Override, {"weight": 3}, keeps=[a_maintenance, some_metadata])
def nacre_weight(x):
    return command(x, "weight", x.name, ADDRESS, 3)


@row(Override, ONLINE, needs=[my_offline], keeps=[a_weight, a_maintenance])
def nacre_overrides_clear(x):
    return command(x, "overrides", x.name, "--clear", ADDRESS, "--reason", "deployment")


def on_resource(x, verb, *words):
    return command(x, "ai", verb, f"{'skill' if isinstance(x, Skill) else 'prompt'}/{x.name}", *words)


@row(Prompt, {"latest": "1.0.0"}, conflicts=[a_release], keeps=[a_move, a_draft])
def nacre_ai_publish(x):
    return on_resource(x, "publish", file_with(x, "mine"), "--version", "1.0.0")


@row(Prompt, {"draft": "mine"}, keeps=[a_move, a_release])
def nacre_ai_publish_draft(x):
    """It replaces nothing, because the node refuses a second draft."""
    return on_resource(x, "publish", file_with(x, "mine"), "--version", "1.0.0", "--draft")


@row(Skill, {"latest": "1.0.0"}, keeps=[a_move, a_draft])
def nacre_ai_publish_skill(x):
    return on_resource(x, "publish", file_with(x, x.archive("1.0.0", "mine"), "skill.zip"))


@row(Skill, SUBMITTED, **WITH_DIGEST)
def nacre_ai_submit(x):
    return on_resource(x, "submit")


@row(Prompt, {"stable": SECOND}, conflicts=[a_move], keeps=[another_label, a_release])
def nacre_ai_label(x):
    return on_resource(x, "label", "stable", SECOND)


@row(Prompt, rolled_back, conflicts=[a_release], keeps=[a_move, a_draft])
def nacre_ai_rollback(x):
    return on_resource(x, "rollback")


@row(Skill, {"draft": None}, **WITH_DIGEST)
def nacre_ai_remove_draft(x):
    return on_resource(x, "remove", "--draft")


@row(Prompt, dict.fromkeys, conflicts=[a_release])
def nacre_ai_remove(x):
    return on_resource(x, "remove")
