"""Reviews of namespaces, and their drafts. They need the logins of `access_rows`."""

from tests.data.going_back.access_rows import PASSWORD, USERS, WRITE, add_account
from tests.data.going_back.config_rows import publish, versions_of
from tests.data.going_back.naming_rows import add_namespace
from tests.data.going_back.row import row

DRAFTS, REVIEW, PROMPT = "/nacre/admin/drafts", "/nacre/admin/review", "/nacos/v3/admin/ai/prompt"


def reviewed(site, namespace, *data_ids):
    """@returns the keys of configurations in a new namespace that requires a review"""
    add_namespace(site, namespace)
    keys = [publish(site, x, namespace=namespace, desc="first") for x in data_ids]
    site.send("PUT", REVIEW, namespaceId=namespace)
    return keys


def submit(site, key, author=None, **fields):
    return site.ask("POST", DRAFTS, token=author or site.author, **key, **fields)["id"]


def approve(site, draft, **more):
    digest = site.get(f"{DRAFTS}/comparison", id=draft)["digest"]
    site.send("POST", f"{DRAFTS}/approve", token=site.approver, id=draft, digest=digest, **more)


@row("change_review/put_policy", "change_review/remove_policy")
def policies(site):
    add_namespace(site, "policy")
    site.send("PUT", REVIEW, namespaceId="policy", exemptUsers="kept", exemptGroups="FREE")
    site.send("DELETE", REVIEW, namespaceId="policy")


@row("change_review/put_policy if_version", "change_review/remove_policy if_version")
def policies_with_conditions(site):
    version = site.send_if("none", "PUT", REVIEW, namespaceId="policy", exemptGroups="FREE")
    site.send_if(version, "DELETE", REVIEW, namespaceId="policy")


@row(*(f"change_review/{x}" for x in ("submit/publish", "submit/remove", "approve", "reject", "withdraw")))
def drafts(site):
    for name in ("author", "approver"):
        site.send("POST", USERS, username=name, password=PASSWORD, grant=[WRITE])
    site.author, site.approver = (site.node.await_login(x, PASSWORD) for x in ("author", "approver"))
    changed, removed = reviewed(site, "drafts", "changed.yaml", "removed.yaml")
    approve(site, submit(site, changed, content="v: 2", message="better"))
    approve(site, submit(site, removed, action="remove"))
    site.send("POST", f"{DRAFTS}/reject", token=site.approver, id=submit(site, changed, content="v: 3"), reason="no")
    site.send("POST", f"{DRAFTS}/withdraw", token=site.author, id=submit(site, changed, content="v: 4"))
    submit(site, changed, content="v: pending")


@row("change_review/submit_with_account/publish", "change_review/submit_with_account/remove")
def drafts_of_an_account(site):
    site.account = add_account(site, "carol")
    [key] = reviewed(site, "accounts", "app.yaml")
    submit(site, key, site.account, content="v: 2")
    submit(site, key, site.account, action="remove")


@row(*(f"change_review/{x}/{what} if_version" for x in ("submit", "submit_with_account")
       for what in ("publish", "remove")))
def drafts_with_conditions(site):
    [key] = reviewed(site, "seen-drafts", "app.yaml")
    for author in (site.author, site.account):
        for proposal in ({"content": "v: 2"}, {"action": "remove"}):
            site.send_if(versions_of(site, key), "POST", DRAFTS, token=author, **key, **proposal)


@row("change_review/approve rules 3", "change_review/publish_due", "change_review/publish_due rules 3")
def scheduled_drafts_and_drafts_of_only_details(site):
    now, later, other = reviewed(site, "scheduled", "now.yaml", "later.yaml", "other.yaml")
    approve(site, submit(site, now, content="v: 1", desc="second"))
    approve(site, submit(site, later, content="v: 1", desc="second"), publishIn="1s")
    site.await_logged("change_review/publish_due rules 3")  # states with a scheduled draft are only compared roughly
    approve(site, submit(site, other, content="v: 2"), publishIn="1s")


@row("change_release/publish rules 3", "change_release/remove rules 3")
def a_reviewed_prompt(site):
    reviewed(site, "prompts")
    key = {"namespaceId": "prompts", "promptKey": "greeting"}
    site.send("POST", f"{PROMPT}/draft", token=site.author, **key, targetVersion="1.0.0", template="Hello")
    digest = site.get(f"{PROMPT}/version", **key, version="1.0.0")["data"]["digest"]
    site.send("POST", f"{PROMPT}/submit", token=site.approver, **key, ifVersion=digest)
    site.send("POST", f"{PROMPT}/draft", token=site.author, **key, targetVersion="2.0.0", template="Hi")
    site.send("DELETE", f"{PROMPT}/draft", token=site.author, **key)
