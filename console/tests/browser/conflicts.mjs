/** Nothing is lost or undone by accident. */
import assert from "node:assert/strict";
import {
  append,
  content,
  download,
  edit,
  keyOf,
  previewImport,
  publish,
  write,
} from "./config-steps.mjs";
import { ask, becomes, button, change, open, test } from "./kit.mjs";
import { staging } from "./sample.mjs";

const stored = dataId => content(dataId, staging.id);
const refused = { expects: /status 409/ };

test("unsaved changes are merged with a newer version", async page => {
  await edit(page, "merge.txt", "a: 1");
  await append(page, "\nb: 2");
  await publish("merge.txt", "a: 100");
  await button(page, "Merge…").waitFor();
  assert.ok(await button(page, "Publish…").isDisabled());
  await change(page, "Merge…", "Merge");
  await change(page, "Publish…", "Publish");
  await becomes(stored("merge.txt"), "a: 100\nb: 2");
});

test(
  "a publish that comes too late offers a merge, whose conflicts need a decision",
  async page => {
    await edit(page, "late.txt", "a: 1");
    await write(page, "a: 2");
    await button(page, "Publish…").click();
    const dialog = page.getByRole("dialog");
    await dialog.waitFor();
    await publish("late.txt", "a: 3");
    await button(dialog, "Publish").click();
    await dialog.getByText("Resolve 1 conflict.").waitFor();
    assert.ok(await button(dialog, "Merge").isDisabled());
    await dialog.getByRole("radio", { name: "Keep both" }).check();
    await button(dialog, "Merge").click();
    await change(page, "Publish…", "Publish");
    await becomes(stored("late.txt"), "a: 3\na: 2");
  },
  refused,
);

for (const [action, tab] of [
  ["Roll back", "history"],
  ["Delete", "content"],
])
  test(
    `"${action}" doesn't replace a version that the user has not seen`,
    async page => {
      const dataId = `unseen-${tab}.txt`;
      for (const x of ["1", "2"]) await publish(dataId, x);
      await open(page, `configurations/${dataId}?ns=${staging.id}&tab=${tab}`);
      await button(page, `${action}…`).click();
      await page.getByRole("dialog").waitFor();
      await publish(dataId, "unseen");
      await button(page.getByRole("dialog"), action).click();
      await page.getByText("Someone else has changed").waitFor();
      await becomes(stored(dataId), "unseen");
    },
    refused,
  );

test(
  "an import shows a new preview if the old one is outdated",
  async page => {
    await publish("imported.txt", "1");
    await open(page, `configurations?ns=${staging.id}&dataId=imported.txt`, "table");
    const dialog = await previewImport(page, await download(page, "Export results"), "Overwrite");
    await dialog.getByText("0 to overwrite").waitFor();
    await publish("imported.txt", "unseen");
    await button(dialog, "Import").click();
    await dialog.getByText("1 to overwrite").waitFor();
    await becomes(stored("imported.txt"), "unseen");
  },
  refused,
);

test(
  "Space and Enter undo nothing, and Undo keeps a newer version",
  async page => {
    await edit(page, "keys.txt", "old");
    await write(page, "new");
    await change(page, "Publish…", "Publish");
    await button(page, "Undo").waitFor();
    await becomes(() => page.evaluate("document.activeElement.tagName"), "H1");
    for (const key of ["Space", "Enter"]) await page.keyboard.press(key);
    await publish("keys.txt", "newer");
    await button(page, "Undo").click();
    await page.getByText("Someone else has changed").waitFor();
    await becomes(stored("keys.txt"), "newer");
  },
  refused,
);

test("the browser asks before it leaves unsaved changes, which survive a reload", async page => {
  await edit(page, "unsaved.txt", "saved");
  await write(page, "unsaved");
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.reload()]);
  assert.equal(question.type(), "beforeunload");
  await page.locator(".cm-content >> text=unsaved").waitFor();
  await button(page, "Discard changes").click();
  await page.locator(".cm-content").getByText("saved", { exact: true }).waitFor();
});

test("text at the end of a line stays in front of its CR, also with mixed line ends", async page => {
  await edit(page, "mixed.txt", "a=1\r\nb=2\nc=3");
  await page.locator(".cm-content").click();
  for (const key of ["ControlOrMeta+Home", "End", "X"]) await page.keyboard.press(key);
  await change(page, "Publish…", "Publish");
  await becomes(stored("mixed.txt"), "a=1X\r\nb=2\nc=3");
});

test(
  "the addresses of a gray release are not replaced unseen, and its end is no deletion",
  async page => {
    const release = betaIps =>
      ask(
        "v3/console/cs/config",
        { ...keyOf("beta.txt", staging.id), content: "gray" },
        { method: "POST", node: 0, headers: { betaIps } },
      );
    await publish("beta.txt", "formal");
    await release("127.0.0.2");
    await open(page, `configurations/beta.txt?ns=${staging.id}&tab=gray`, "table");
    await button(page, "Edit IPs…").click();
    await page.getByRole("dialog").waitFor();
    await release("127.0.0.2,127.0.0.3");
    await button(page.getByRole("dialog"), "Save").click();
    await page.getByText("Someone else has changed").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("row").filter({ hasText: "127.0.0.3" }).waitFor();
    await change(page, "Stop…", "Stop gray release");
    await open(page, "audit", `text=Stop gray release beta.txt in ${staging.name}`);
  },
  refused,
);

test("a deleted configuration is found through the filter, and restored", async page => {
  await edit(page, "gone.txt", "kept");
  await change(page, "Delete…", "Delete");
  await open(page, `configurations?ns=${staging.id}&dataId=gone.txt`);
  await page.getByRole("link", { name: "View its history" }).click();
  await change(page, "Restore…", "Roll back");
  await becomes(stored("gone.txt"), "kept");
});
