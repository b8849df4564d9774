/** Drafts in the namespace `vault`, which requires a review. `author` has submitted 1 to 4. */
import assert from "node:assert/strict";
import { ask, becomes, button, change, changes, open, plan, test } from "./kit.mjs";

const here = { groupName: "DEFAULT_GROUP", namespaceId: "vault" };

const content = dataId => async () =>
  (await ask("v3/console/cs/config", { ...here, dataId }))?.data.content;

/** Some fields of the newest draft of a configuration, at another node. */
const draft =
  (dataId, ...names) =>
  async () => {
    const [newest] = (await ask("nacre/admin/drafts", { ...here, dataId, state: "all" })).drafts;
    return names.map(x => newest?.[x]);
  };

test("review: it is switched on with exemptions", async page => {
  await open(page, "namespaces", "table");
  const read = async () =>
    (await ask("nacre/admin/review")).namespaces.find(x => x.namespaceId === "staging");
  const row = page.getByRole("row", { name: /^staging/ });
  const fields = { "Exempt users": "editor, reader", "Exempt groups": "mapping" };
  await changes(page, read, () => change(page, "Review…", "Require a review", fields, row), {
    namespaceId: "staging",
    exemptUsers: ["editor", "reader"],
    exemptGroups: ["mapping"],
  });
});

test(
  "review: the editor submits a draft, which its author withdraws and edits again",
  async page => {
    await open(page, "configurations/~new?ns=vault", ".cm-content");
    await page.getByLabel("Data id").fill("new.txt");
    await page.locator(".cm-content").click();
    await page.keyboard.type("proposed");
    await change(page, "Submit for review…", "Submit for review", { Message: plan.strange });
    await becomes(draft("new.txt", "state", "message"), ["pending", plan.strange]);
    assert.equal(await content("new.txt")(), undefined);
    await button(page, "Withdraw…").waitFor();
    assert.equal(await button(page, "Approve…").count(), 0);
    await change(page, "Withdraw…", "Withdraw");
    await becomes(draft("new.txt", "state"), ["withdrawn"]);
    await button(page, "Edit it again").click();
    await button(page, "Discard the draft").waitFor();
    await page.locator(".cm-content >> text=proposed").waitFor();
  },
  { user: "author" },
);

test("review: a draft is approved, and going back needs another one", async page => {
  await open(page, "drafts?ns=vault", "table");
  await page.getByRole("link", { name: "Draft 2", exact: true }).click();
  await change(page, "Approve…", "Approve");
  await becomes(async () => (await content("approved.yaml")()).includes("anonymous: 500"), true);
  await page.getByRole("link", { name: "See the change in the history" }).click();
  await page.getByText(`approved by ${plan.admin}`).waitFor();
  await change(page, "Go back to before this change…", "Submit for review");
  await becomes(draft("approved.yaml", "state", "author"), ["pending", plan.admin]);
});

test("review: a draft is approved for a later time", async page => {
  await open(page, "drafts/3?ns=vault", ".cm-content");
  const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await change(page, "Approve…", "Approve", { "At a certain time": true, Time: `${day}T03:00` });
  const at = new Date(`${day}T03:00`).getTime();
  await becomes(draft("scheduled.yaml", "state", "publishAt"), ["scheduled", at]);
});

test("review: a draft is rejected, and a removal is proposed", async page => {
  await open(page, "drafts/4?ns=vault", ".cm-content");
  await change(page, "Reject…", "Reject", { Reason: "too slow" });
  await page.getByText("Reason: too slow").waitFor();
  await open(page, "configurations/rejected.yaml?ns=vault", ".tabs");
  await change(page, "Remove…", "Submit for review");
  await becomes(draft("rejected.yaml", "state", "action"), ["pending", "remove"]);
  assert.ok(await content("rejected.yaml")());
});

test(
  "review: a refused copy shows the reason, and the user stays logged in",
  async page => {
    await open(page, "compare?ns=vault&to=staging", "table");
    await button(page.getByRole("row", { name: /^only-here/ }), "Copy to vault…").click();
    await button(page.getByRole("dialog"), "Copy").click();
    await page.getByRole("alert").getByText("requires a review").waitFor();
    assert.equal(await page.getByLabel("Password").count(), 0);
  },
  { expects: /status 403/ },
);
