/** Drafts in the namespace `finance`, which requires a review. The author has submitted 1 to 4. */
import assert from "node:assert/strict";
import { append } from "./config-steps.mjs";
import {
  arrive,
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  open,
  plan,
  test,
  tokenOf,
} from "./kit.mjs";
import {
  drafts,
  finance,
  limit,
  limitLine,
  onlyInStaging,
  staging,
  strange,
  users,
} from "./sample.mjs";

const here = { groupName: "DEFAULT_GROUP", namespaceId: finance.id };

const [, approved, scheduled, rejected] = drafts;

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
  const read = async () => {
    const { namespaces } = await ask("nacre/admin/review");
    const found = namespaces.find(x => x.namespaceId === staging.id);
    delete found?.version;
    return found;
  };
  const row = page.getByRole("row", { name: staging.name });
  const fields = { "Exempt users": `${users.editor}, ${users.reader}`, "Exempt groups": "mapping" };
  await changes(page, read, () => change(page, "Review settings…", "Require review", fields, row), {
    namespaceId: staging.id,
    exemptUsers: [users.editor, users.reader],
    exemptGroups: ["mapping"],
  });
});

test(
  "review: the editor submits a draft, which its author withdraws and edits again",
  async page => {
    await open(page, `configurations/~new?ns=${finance.id}`, ".cm-content");
    await page.getByLabel("Data ID").fill("new.txt");
    await page.locator(".cm-content").click();
    await page.keyboard.type("proposed");
    await change(page, "Submit for review…", "Submit for review", { "Change message": strange });
    await becomes(draft("new.txt", "state", "message"), ["pending", strange]);
    assert.equal(await content("new.txt")(), undefined);
    await button(page, "Withdraw…").waitFor();
    assert.equal(await button(page, "Approve…").count(), 0);
    await change(page, "Withdraw…", "Withdraw");
    await becomes(draft("new.txt", "state"), ["withdrawn"]);
    await button(page, "Edit again").click();
    await button(page, "Discard changes").waitFor();
    await page.locator(".cm-content >> text=proposed").waitFor();
  },
  { user: users.author },
);

test("review: a draft is approved, and going back needs another one", async page => {
  await open(page, `drafts?ns=${finance.id}`, "table");
  await page.getByRole("link", { name: "Draft 2", exact: true }).click();
  await change(page, "Approve…", "Approve");
  await becomes(async () => (await content(approved)()).includes(limitLine(limit.staging)), true);
  await page.getByRole("link", { name: "View in history" }).click();
  await page.getByText(`approved by ${plan.admin}`).waitFor();
  await change(page, "Roll back…", "Submit for review");
  await becomes(draft(approved, "state", "author"), ["pending", plan.admin]);
});

test("review: a draft is approved for a later time", async page => {
  await open(page, `drafts/3?ns=${finance.id}`, ".cm-content");
  const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await change(page, "Approve…", "Approve", { Schedule: true, Time: `${day}T03:00` });
  const at = new Date(`${day}T03:00`).getTime();
  await becomes(draft(scheduled, "state", "publishAt"), ["scheduled", at]);
});

test("review: a draft is rejected, and a removal is proposed", async page => {
  await open(page, `drafts/4?ns=${finance.id}`, ".cm-content");
  await change(page, "Reject…", "Reject", { Reason: "too slow" });
  await page.getByText("Reason: too slow").waitFor();
  await open(page, `configurations/${rejected}?ns=${finance.id}`, ".tabs");
  await change(page, "Delete…", "Submit for review");
  await becomes(draft(rejected, "state", "action"), ["pending", "remove"]);
  assert.ok(await content(rejected)());
});

test(
  "review: a refused clone shows the reason, and the user stays logged in",
  async page => {
    await open(page, `compare?ns=${finance.id}&to=${staging.id}`, "table");
    await button(
      page.getByRole("row", { name: onlyInStaging.dataId }),
      `Clone to ${finance.name}…`,
    ).click();
    await page.getByRole("alert").getByText("requires a review").waitFor();
    assert.equal(await page.getByLabel("Password").count(), 0);
  },
  { expects: /status 403/ },
);

test("review: a broken rollout is submitted, approved and published", async page => {
  const dataId = "steps.yaml";
  const text = "a: 1\n\tb: 2";
  const author = await arrive({ user: users.author });
  await open(author.page, `configurations/~new?ns=${finance.id}&dataId=${dataId}`, ".cm-content");
  await append(author.page, "a: 1\n");
  await change(author.page, "Submit for review…", "Submit for review");
  const openDraft = async () => {
    await becomes(draft(dataId, "state"), ["pending"]);
    await open(page, `drafts/${await draft(dataId, "id")()}?ns=${finance.id}`, ".cm-content");
  };
  await openDraft();
  await change(page, "Approve…", "Approve");
  await becomes(content(dataId), "a: 1\n");

  await open(author.page, `configurations/${dataId}?ns=${finance.id}`, ".cm-content >> text=a: 1");
  await append(author.page, "\tb: 2");
  await change(author.page, "Submit for review…", "Submit anyway", { "In steps": true });
  await openDraft();
  await button(page, "Approve…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("Not valid YAML. Line 2").waitFor();
  await dialog.getByText("to all clients, without another review").waitFor();
  await button(dialog, "Approve anyway").click();

  await author.page.getByRole("link", { name: "View gray versions" }).click();
  await author.page.getByText(`Approved by ${plan.admin}.`, { exact: false }).first().waitFor();
  assert.equal(await content(dataId)(), "a: 1\n");
  await change(author.page, "Publish to all…", "Publish to all");
  await becomes(content(dataId), text);
  assert.deepEqual(author.complaints, []);
  await author.context.close();
});

/** Submits a draft as the author. Returns its id. */
async function submit(dataId, fields) {
  const headers = { Authorization: `Bearer ${await tokenOf(users.author)}` };
  const options = { method: "POST", node: 0, headers };
  return (await ask("nacre/admin/drafts", { ...here, dataId, ...fields }, options)).id;
}

async function decide(decision, id) {
  const { digest } = await ask("nacre/admin/drafts/comparison", { id }, { node: 0 });
  await ask(`nacre/admin/drafts/${decision}`, { id, digest }, { method: "POST", node: 0 });
}

const openDraft = (page, id) => open(page, `drafts/${id}?ns=${finance.id}`, ".cm-content");

test(
  "review: a rejected draft is edited again with its target, and only merged after a change",
  async page => {
    const dataId = "again.txt";
    await decide("approve", await submit(dataId, { content: "first" }));
    const id = await submit(dataId, { content: "second", betaIps: "10.0.0.7", message: "why" });
    await decide("reject", id);
    await openDraft(page, id);
    await button(page, "Edit again").click();
    await button(page, "Submit for review…").click();
    const dialog = page.getByRole("dialog");
    assert.equal(await dialog.getByLabel(/^IP addresses/).inputValue(), "10.0.0.7");
    await button(dialog, "Submit for review").click();
    await becomes(draft(dataId, "state", "gray", "message"), ["pending", "beta", "why"]);
    await dialog.waitFor({ state: "detached" });
    await decide("reject", (await draft(dataId, "id")())[0]);

    await decide("approve", await submit(dataId, { content: "third" }));
    await open(page, `drafts/${id}?ns=${finance.id}`, ".cm-content >> text=third");
    await button(page, "Edit again").click();
    await button(page, "Merge…").waitFor();
  },
  { user: users.author },
);

test("review: an outdated draft doesn't await approval", async page => {
  const waiting = async () => {
    await page.goto("about:blank");
    await open(page, `drafts?ns=${finance.id}`, "table");
    const [, count] = /(\d+) awaiting approval,/.exec(await page.locator("main").innerText());
    return [count, await page.locator(".rail").getByRole("link", { name: "Reviews" }).innerText()];
  };
  await submit("waits.txt", { content: "1" });
  const before = await waiting();
  const first = await submit("twice.txt", { content: "1" });
  await submit("twice.txt", { content: "2" });
  await decide("approve", first);
  assert.deepEqual(await waiting(), before);
  await open(page, "", `text=/Awaiting review in .*: ${before[0]} draft/`);
});

test("review: a draft that stops a gray release shows its clients and what they get", async page => {
  const dataId = "stopped.txt";
  await decide("approve", await submit(dataId, { content: "stable" }));
  await decide("approve", await submit(dataId, { content: "trial", betaIps: "10.0.0.7,10.0.0.8" }));
  const id = await submit(dataId, { action: "remove", grayName: "beta" });
  await openDraft(page, id);
  await page.getByText("return to the published version: 10.0.0.7, 10.0.0.8").waitFor();
  await page.locator(".cm-content >> text=stable").first().waitFor();
  assert.equal(await page.getByText("(deleted)").count(), 0);
  await keepPicture(page, "draft-stops-gray");
  const chinese = await arrive({ language: "zh-CN" });
  await openDraft(chinese.page, id);
  await chinese.page.getByText("以下客户端将恢复为已发布的版本").waitFor();
  await keepPicture(chinese.page, "draft-stops-gray-zh");
  await chinese.context.close();
});

test("review: a new configuration has a page while its draft is open", async page => {
  const id = await submit("planned.txt", { content: "1" });
  await openDraft(page, id);
  await page.getByRole("link", { name: "planned.txt" }).click();
  await page.getByText("This configuration is not published to all clients.").waitFor();
  await page.getByRole("link", { name: `Draft ${id} by` }).waitFor();
  await keepPicture(page, "planned");
});
