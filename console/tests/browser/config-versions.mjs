/** A version covers the content and the details, and each change names the one that it shows. */
import assert from "node:assert/strict";
import { append, download, gray, keyOf, previewImport, write } from "./config-steps.mjs";
import {
  arrive,
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  open,
  test,
  tokenOf,
} from "./kit.mjs";
import { finance, staging, users } from "./sample.mjs";

const refused = { expects: /status 409/ };
const asAuthor = { ...refused, user: users.author };
const post = { method: "POST", node: 0 };
const plain = { content: "v: 1", type: "yaml", desc: "", configTags: "", appName: "" };
const described = { type: "text", desc: "the pool", configTags: "db,hot", appName: "shop" };

/** Somebody else publishes a version, with Nacos' call. */
const put = (dataId, fields, headers) =>
  ask("v3/console/cs/config", { ...keyOf(dataId, staging.id), ...fields }, { ...post, headers });

/** The content and the details at another node. */
const stored =
  (dataId, namespace = staging) =>
  async () => {
    const found = (await ask("v3/console/cs/config", keyOf(dataId, namespace.id)))?.data;
    return found && Object.fromEntries(Object.keys(plain).map(x => [x, found[x] ?? ""]));
  };

const show = (page, dataId, tab = "content", namespace = staging) =>
  open(page, `configurations/${dataId}?ns=${namespace.id}&tab=${tab}`, ".tabs");

async function openDialog(page, name) {
  await button(page, name).click();
  await page.getByRole("dialog").waitFor();
  return page.getByRole("dialog");
}

async function describe(page, text) {
  await page.getByText("Description, tags and application").click();
  await page.getByLabel("Description", { exact: true }).fill(text);
}

async function lists(place, ...lines) {
  for (const x of lines) await place.getByText(x).first().waitFor();
}

/** What the dialogs list when `described` is taken back. */
const erased = [
  "Format: text → yaml",
  "Description: the pool → none",
  "Tags: db,hot → none",
  "Application: shop → none",
];

async function releaseGray(page, dataId) {
  await put(dataId, { ...plain, content: "v: 3" });
  await put(dataId, { ...plain, content: "v: 4-bad" }, { betaIps: "127.0.0.2" });
  await show(page, dataId, "gray");
}

test(
  "versions: a promotion shows the gray version that has replaced its own",
  async page => {
    const dataId = "replaced.yaml";
    await releaseGray(page, dataId);
    const dialog = await openDialog(page, "Publish to all…");
    await put(dataId, { ...plain, content: "v: 5", desc: "fixed" }, { betaIps: "127.0.0.2" });
    await button(dialog, "Publish to all").click();
    await lists(dialog, "Someone else has changed", "v: 5", "Description: none → fixed");
    await keepPicture(page, "promotion-conflict");
    await becomes(stored(dataId), { ...plain, content: "v: 3" });
    const confirm = () => button(dialog, "Publish to all").click();
    await changes(page, stored(dataId), confirm, { ...plain, content: "v: 5", desc: "fixed" });
    await becomes(gray(dataId, staging.id), [["beta", "127.0.0.2"]]);
  },
  refused,
);

test(
  "versions: a gray version that was stopped is not promoted",
  async page => {
    const dataId = "stopped.yaml";
    await releaseGray(page, dataId);
    const dialog = await openDialog(page, "Publish to all…");
    const beta = { ...keyOf(dataId, staging.id), grayName: "beta" };
    await ask("v3/console/cs/config/gray", beta, { method: "DELETE", node: 0 });
    await button(dialog, "Publish to all").click();
    await lists(dialog, "has already ended");
    assert.ok(await button(dialog, "Publish to all").isDisabled());
    await becomes(stored(dataId), { ...plain, content: "v: 3" });
  },
  { expects: /status 40[49]/ },
);

test(
  "versions: new addresses stay typed after a conflict, and keep the gray details",
  async page => {
    const dataId = "widened.yaml";
    await releaseGray(page, dataId);
    const dialog = await openDialog(page, "Edit IPs…");
    await dialog.getByLabel("IP addresses").fill("127.0.0.4");
    await put(dataId, { ...plain, content: "v: 5", desc: "fixed" }, { betaIps: "127.0.0.3" });
    await button(dialog, "Save").click();
    await lists(dialog, "Someone else has changed", "Clients: 127.0.0.2 → 127.0.0.3", "v: 5");
    await keepPicture(page, "addresses-conflict");
    await button(dialog, "Save").click();
    await becomes(gray(dataId, staging.id), [["beta", "127.0.0.4"]]);
    await page.getByRole("row", { name: "127.0.0.4" }).waitFor();
    await change(page, "Publish to all…", "Publish to all");
    await becomes(stored(dataId), { ...plain, content: "v: 5", desc: "fixed" });
  },
  refused,
);

test(
  "versions: a publish merges the details of somebody else, and keeps its message",
  async page => {
    const dataId = "merged.yaml";
    await put(dataId, plain);
    await show(page, dataId);
    await write(page, "v: 2");
    const dialog = await openDialog(page, "Publish…");
    await dialog.getByLabel("Change message").fill("my reason");
    await put(dataId, { ...plain, ...described });
    await button(dialog, "Publish").click();
    await lists(dialog, "There are no conflicts.", "Format: yaml → text", "Tags: none → db,hot");
    await button(dialog, "Merge").click();
    await openDialog(page, "Publish…");
    assert.equal(await dialog.getByLabel("Change message").inputValue(), "my reason");
    const confirm = () => button(dialog, "Publish").click();
    await becomes(stored(dataId), { ...plain, ...described });
    await changes(page, stored(dataId), confirm, { ...described, content: "v: 2" });
  },
  refused,
);

for (const [decision, desc] of [
  ["Keep mine", "mine"],
  ["Keep theirs", "theirs"],
])
  test(`versions: two descriptions are a conflict, "${decision}"`, async page => {
    const dataId = `disputed-${desc}.yaml`;
    await put(dataId, plain);
    await show(page, dataId);
    await append(page, "\nw: 2");
    await describe(page, "mine");
    await put(dataId, { ...plain, content: "v: 9", desc: "theirs", appName: "shop" });
    const dialog = await openDialog(page, "Merge…");
    await lists(dialog, "Resolve 1 conflict.");
    assert.ok(await button(dialog, "Merge").isDisabled());
    await dialog.getByRole("radio", { name: decision }).check();
    await keepPicture(page, `merge-${desc}`);
    await button(dialog, "Merge").click();
    await change(page, "Publish…", "Publish");
    await becomes(stored(dataId), { ...plain, content: "v: 9\nw: 2", desc, appName: "shop" });
  });

test(
  "versions: Undo keeps a later description",
  async page => {
    const dataId = "later.yaml";
    await put(dataId, plain);
    await show(page, dataId);
    await write(page, "v: 2");
    await change(page, "Publish…", "Publish");
    const later = { ...plain, content: "v: 2", desc: "later" };
    await put(dataId, later);
    await button(page, "Undo").click();
    await lists(page, "Someone else has changed");
    await becomes(stored(dataId), later);
  },
  refused,
);

test(
  "versions: a rollback lists the details that it erases, also those that come meanwhile",
  async page => {
    const dataId = "back.yaml";
    await put(dataId, plain);
    await put(dataId, { ...described, content: "v: 2" });
    await show(page, dataId, "history");
    const dialog = await openDialog(page, "Roll back…");
    await lists(dialog, ...erased);
    await keepPicture(page, "rollback");
    const later = { ...described, content: "v: 2", desc: "later" };
    await put(dataId, later);
    await button(dialog, "Roll back").click();
    await lists(dialog, "Someone else has changed", "Description: later → none");
    await becomes(stored(dataId), later);
    await changes(page, stored(dataId), () => button(dialog, "Roll back").click(), plain);
  },
  refused,
);

test("versions: a gray release brings its format and description to all", async page => {
  const dataId = "format";
  await put(dataId, { ...plain, content: "v=1", type: "properties", desc: "old" });
  await show(page, dataId);
  await write(page, "v: 1");
  await page.getByLabel("Format", { exact: true }).selectOption("yaml");
  await describe(page, "new");
  const changed = ["Format: properties → yaml", "Description: old → new"];
  const dialog = await openDialog(page, "Publish…");
  await dialog.getByRole("radio", { name: "Gray release by tag" }).check();
  await dialog.getByLabel(/^Tag/).fill("canary");
  await lists(dialog, ...changed);
  await button(dialog, "Publish").click();
  await lists(await openDialog(page, "Publish to all…"), ...changed);
  await button(dialog, "Publish to all").click();
  await becomes(stored(dataId), { ...plain, desc: "new" });
  await becomes(gray(dataId, staging.id), []);
});

test(
  "versions: the end of a rollout shows a later description before it replaces it",
  async page => {
    const dataId = "stepwise.yaml";
    await put(dataId, plain);
    const next = { ...plain, content: "v: 2", desc: "new" };
    await ask("nacre/admin/rollouts", { ...keyOf(dataId, staging.id), ...next }, post);
    await show(page, dataId, "gray");
    const dialog = await openDialog(page, "Publish to all…");
    await put(dataId, { ...plain, desc: "later" });
    await button(dialog, "Publish to all").click();
    await lists(dialog, "Someone else has changed");
    await button(dialog, "Cancel").click();
    await lists(page, "Description: later → new");
    await becomes(stored(dataId), { ...plain, desc: "later" });
    await changes(
      page,
      stored(dataId),
      () => change(page, "Publish to all…", "Publish to all"),
      next,
    );
  },
  refused,
);

test("versions: an import that only changes details overwrites, and can be undone", async page => {
  const dataId = "archived.yaml";
  const exported = { ...plain, ...described };
  await put(dataId, exported);
  await open(page, `configurations?ns=${staging.id}&dataId=${dataId}`, "table");
  const file = await download(page, "Export results");
  await put(dataId, { ...exported, desc: "later" });
  await becomes(stored(dataId), { ...exported, desc: "later" });
  const dialog = await previewImport(page, file, "Overwrite");
  await lists(dialog, "1 to overwrite");
  await changes(page, stored(dataId), () => button(dialog, "Import").click(), exported);
});

test("versions: a description alone is a version in the history", async page => {
  const dataId = "described.yaml";
  await put(dataId, plain);
  await show(page, dataId);
  await describe(page, "only this");
  await change(page, "Publish…", "Publish");
  const [number] = /\d+/.exec(await page.getByText(`Published ${dataId} (version`).textContent());
  await show(page, dataId, "history");
  await page.getByRole("row", { name: new RegExp(`^${number} .*updated.*Current`) }).waitFor();
  await lists(page, "Description: none → only this");
  await keepPicture(page, "history-details");
});

test(
  "versions: deleting several skips the changed one, and Undo restores gray versions",
  async page => {
    const names = ["bulk-a.yaml", "bulk-b.yaml"];
    for (const x of names) await put(x, plain);
    await put(names[1], { ...plain, content: "v: 2" }, { betaIps: "127.0.0.2" });
    await open(page, `configurations?ns=${staging.id}&dataId=bulk-*`, "table");
    await page.getByLabel("Select all").check();
    const dialog = await openDialog(page, "Delete…");
    await put(names[0], { ...plain, content: "v: 2", tag: "unseen" });
    await changes(page, stored(names[1]), async () => {
      await button(dialog, "Delete").click();
      await lists(page, `Skipped, because someone else has changed them: ${names[0]}`);
    });
    await becomes(gray(names[1], staging.id), [["beta", "127.0.0.2"]]);
    await becomes(stored(names[0]), plain);
  },
  refused,
);

// --- with a review ---

/** The administrator submits a version, and the author approves it. */
async function putReviewed(dataId, { configTags, ...fields }) {
  const draft = { ...keyOf(dataId, finance.id), ...fields, config_tags: configTags };
  const { id } = await ask("nacre/admin/drafts", draft, post);
  const { digest } = await ask("nacre/admin/drafts/comparison", { id }, { node: 0 });
  const headers = { Authorization: `Bearer ${await tokenOf(users.author)}` };
  await ask("nacre/admin/drafts/approve", { id, digest }, { ...post, headers });
}

test(
  "versions: a reviewed rollback restores the same details",
  async page => {
    const dataId = "reviewed-back.yaml";
    await putReviewed(dataId, plain);
    await putReviewed(dataId, { ...described, content: "v: 2", use: "for orders" });
    await show(page, dataId, "history", finance);
    await change(page, "Roll back…", "Submit for review");
    await button(page, "Withdraw…").waitFor();
    await lists(page, ...erased, "use: for orders → none");
    const approver = await arrive();
    await open(approver.page, page.url().split("#/")[1]);
    await change(approver.page, "Approve…", "Approve");
    await approver.context.close();
    await becomes(stored(dataId, finance), plain);
  },
  asAuthor,
);

test(
  "versions: a deletion is not submitted after an unseen change",
  async page => {
    const dataId = "reviewed-gone.yaml";
    await putReviewed(dataId, plain);
    await show(page, dataId, "content", finance);
    const dialog = await openDialog(page, "Delete…");
    await putReviewed(dataId, { ...plain, content: "v: 2" });
    await button(dialog, "Submit for review").click();
    await lists(dialog, "Someone else has changed");
    const { drafts } = await ask("nacre/admin/drafts", keyOf(dataId, finance.id), { node: 0 });
    assert.deepEqual(drafts, []);
  },
  asAuthor,
);
