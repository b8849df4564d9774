/** Two users edit, roll back and import the same configurations, in a seeded random order. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { append, download, keyOf, previewImport, publish } from "./config-steps.mjs";
import { arrive, ask, becomes, button, open, reloadCurrent, test } from "./kit.mjs";
import { staging } from "./sample.mjs";

const names = ["rival-a.txt", "rival-b.txt"];
const steps = 40;
const seed = Number(process.env.SEED ?? 1);

let state = (seed % 2_147_483_646) + 1;
const pick = all => all[(state = (state * 48_271) % 2_147_483_647) % all.length];

async function record(dataId) {
  const fields = { ...keyOf(dataId, staging.id), withVersion: true };
  return (await ask("v3/console/cs/config", fields, { node: 0 })).data;
}

const stored = async dataId => (await record(dataId)).content;
const versionsOf = dataIds => Promise.all(dataIds.map(async x => (await record(x)).version));

const counts = { replaced: 0, refused: 0 };

/** The version that a dialog shows as the current one. */
async function shownIn(dialog) {
  await button(dialog, "Show unchanged lines").click();
  await button(dialog, "Hide unchanged lines").waitFor();
  await dialog.locator(".cm-collapsedLines").first().waitFor({ state: "detached" });
  await dialog.locator(".cm-merge-a").waitFor();
  return (await dialog.locator(".cm-merge-a .cm-line").allTextContents()).join("\n");
}

/**
 * Lets the other user act, and then confirms a dialog. This must work if nobody has changed what it
 * replaces, and only then. A content that was changed and changed back has a new version.
 */
async function* confirm(page, name, seen) {
  const dataIds = Object.keys(seen);
  const seenVersions = await versionsOf(dataIds);
  yield;
  const isUnchanged = isDeepStrictEqual(await versionsOf(dataIds), seenVersions);
  const read = () => Promise.all(dataIds.map(stored));
  const before = await read();
  const isChange = x => x.request().method() === "POST" && !/preview|configs\/check/.test(x.url());
  const [answer] = await Promise.all([
    page.waitForResponse(isChange),
    button(page.getByRole("dialog"), name).click(),
  ]);
  if (answer.ok()) assert.deepEqual(Object.values(seen), before);
  else assert.deepEqual(await read(), before);
  assert.equal(answer.ok(), isUnchanged);
  ++counts[answer.ok() ? "replaced" : "refused"];
  if (answer.ok()) await page.getByRole("dialog").waitFor({ state: "detached" });
  return answer.ok();
}

let lines = 0;

// The other user can act at each `yield`.

async function* edit(page, dataId) {
  const dialog = page.getByRole("dialog");
  await open(page, `configurations/${dataId}?ns=${staging.id}`, ".cm-content");
  const line = `line ${++lines}`;
  await append(page, `\n${line}`);
  yield;
  await reloadCurrent(page); // so that the page doesn't change while a button is chosen
  await page.locator(".cm-content").waitFor();
  const merge = button(page, "Merge…");
  if (await merge.isVisible()) {
    await merge.click();
    await dialog.getByText(/no conflicts|Resolve/).waitFor();
    for (const x of await dialog.getByRole("radio", { name: "Keep both" }).all()) await x.check();
    await button(dialog, "Merge").click();
  }
  await button(page, "Publish…").click();
  const seen = await shownIn(dialog);
  if (yield* confirm(page, "Publish", { [dataId]: seen })) {
    const now = (await stored(dataId)).split("\n");
    assert.deepEqual(
      [...seen.split("\n"), line].filter(x => !now.includes(x)),
      [],
    );
  } else {
    if ((await stored(dataId)) === seen) await dialog.getByText("Someone else has").waitFor();
    else await button(dialog, "Merge").waitFor();
    await button(dialog, "Cancel").click();
    await button(page, "Discard changes").click();
  }
}

async function* rollBack(page, dataId) {
  await open(page, `configurations/${dataId}?ns=${staging.id}&tab=history`, "table");
  await reloadCurrent(page);
  await button(page, "Roll back…").click();
  const seen = await shownIn(page.getByRole("dialog"));
  yield* confirm(page, "Roll back", { [dataId]: seen });
}

async function* importAll(page, _dataId, file) {
  await open(page, `configurations?ns=${staging.id}`, "table");
  await previewImport(page, file, "Overwrite");
  const seen = {};
  for (const x of names) seen[x] = await stored(x);
  yield* confirm(page, "Import", seen);
}

async function* work(page, file) {
  for (;;) {
    await page.goto("about:blank");
    yield* pick([edit, edit, rollBack, importAll])(page, pick(names), file);
  }
}

test(
  `two users replace only what they have seen, seed ${seed}`,
  async page => {
    for (const x of names) for (const text of ["first", "second"]) await publish(x, text);
    await open(page, `configurations?ns=${staging.id}&dataId=rival-*`, "table");
    const file = await download(page, "Export results");
    const other = await arrive();
    const users = [work(page, file), work(other.page, file)];
    // Some seeds need longer until both outcomes have occurred.
    for (let i = 0; i < steps || counts.refused === 0; ++i) await pick(users).next();
    console.log(`${counts.replaced} changes were made, and ${counts.refused} refused`);
    await becomes(() => other.complaints.filter(x => !/status (409|500)/.test(x)), []);
    await other.context.close();
  },
  { expects: /status (409|500)/ },
);
