/** Dialogs show the node's verdict on the syntax. The namespace `refusing` refuses broken contents. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import {
  append,
  content,
  download,
  edit,
  gray,
  keyOf,
  previewImport,
  publish,
  put,
} from "./config-steps.mjs";
import {
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  open,
  plan,
  reloadCurrent,
  test,
} from "./kit.mjs";
import { staging } from "./sample.mjs";

const { refusing, reasons } = plan.sample;
const valid = "server:\n  port: 8080\n";
const slip = "\ttimeout: 5s";
const verdict = /Not valid YAML. Line 3, column 1: Tabs are not allowed for indentation/;
const checkPath = "**/configs/check";

async function openDialog(page, name = "Publish…") {
  await button(page, name).click();
  return page.getByRole("dialog");
}

async function editRefusing(page, dataId, text) {
  await put(keyOf(dataId, refusing), text);
  await open(page, `configurations/${dataId}?ns=${refusing}`, ".cm-content");
}

test("syntax: a broken file is published after a warning", async page => {
  await edit(page, "warned.yaml", valid);
  await append(page, slip);
  const dialog = await openDialog(page);
  await dialog.getByText(verdict).waitFor();
  assert.equal(await dialog.getByText("This namespace refuses").count(), 0);
  await button(dialog, "Publish anyway").click();
  await becomes(content("warned.yaml", staging.id), valid + slip);
});

test("syntax: a rollout of a broken file starts after a warning", async page => {
  await edit(page, "stepwise.yaml", valid);
  await append(page, slip);
  await change(page, "Publish…", "Publish anyway", { "In steps": true });
  await page.getByText("Started a rollout").waitFor();
  await publish("stepwise.yaml", "ended: true");
});

test("syntax: a refusing namespace takes a forced file, and Undo brings a broken one back", async page => {
  const read = content("forced.yaml", refusing);
  await editRefusing(page, "forced.yaml", valid);
  await append(page, slip);
  const dialog = await openDialog(page);
  await dialog.getByText("This namespace refuses").waitFor();
  await dialog.getByText("--force").waitFor();
  await keepPicture(page, "publish-broken");
  await button(dialog, "Publish anyway").click();
  await dialog.waitFor({ state: "detached" });
  await becomes(read, valid + slip);
  await open(page, `configurations/forced.yaml?ns=${refusing}&tab=history`, "text=updated");
  // The rollback only replaces the version that the page shows.
  const md5 = createHash("md5").update(valid).update(slip).digest("hex");
  await page.getByText(md5).waitFor();
  await changes(page, read, () => change(page, "Roll back…", "Roll back"), valid);
});

test("syntax: a broken gray version is forced, and so is its way to all clients", async page => {
  await editRefusing(page, "gray.yaml", valid);
  await append(page, slip);
  const fields = { "Gray release by IP": true, "IP addresses": "10.20.5.7" };
  await change(page, "Publish…", "Publish anyway", fields);
  const grays = gray("gray.yaml", refusing);
  await becomes(grays, [["beta", "10.20.5.7"]]);
  await button(page, "Publish to all…").waitFor(); // its content has been read
  await changes(page, grays, () => change(page, "Stop…", "Stop gray release"), []);
  await reloadCurrent(page);
  await change(page, "Publish to all…", "Publish anyway");
  await becomes(content("gray.yaml", refusing), valid + slip);
});

test("syntax: the node overrules the editor, which only judges TOML", async page => {
  const text = 'db:\n  sql: "select *\n  from t"\n';
  await edit(page, "spring.yaml", text);
  await append(page, "a: 1");
  await page.getByText("Missing quote").first().waitFor();
  const dialog = await openDialog(page);
  await dialog.getByText("No syntax errors (YAML)").waitFor();
  await button(dialog, "Publish").click();
  await becomes(content("spring.yaml", staging.id), `${text}a: 1`);
  await dialog.waitFor({ state: "detached" });
  await edit(page, "app.toml", "a = 1\n");
  await page.locator(".cm-content >> text=a = 1").waitFor();
  await append(page, "b");
  await change(page, "Publish…", "Publish anyway");
  await becomes(content("app.toml", staging.id), "a = 1\nb");
});

test("syntax: a check without an answer doesn't block a publish", async page => {
  await page.route(checkPath, () => undefined);
  await edit(page, "slow.yaml", valid);
  await append(page, "a: 1");
  const dialog = await openDialog(page);
  await dialog.getByText("Checking the syntax…").waitFor();
  await button(dialog, "Publish").click();
  await becomes(content("slow.yaml", staging.id), `${valid}a: 1`);
});

test(
  "syntax: after a failed check, only the node's refusal offers to force",
  async page => {
    await page.route(checkPath, route => route.fulfill({ status: 503, body: "busy" }));
    await editRefusing(page, "unchecked.yaml", valid);
    await append(page, slip);
    const dialog = await openDialog(page);
    await dialog.getByText("The syntax could not be checked.").waitFor();
    await button(dialog, "Publish").click();
    await dialog.getByRole("alert").getByText("is not valid YAML").waitFor();
    await button(dialog, "Publish anyway").click();
    await becomes(content("unchecked.yaml", refusing), valid + slip);
  },
  { expects: /status (400|503)/ },
);

test("syntax: an import reports a broken file", async page => {
  await publish("imported.yaml", valid + slip);
  await open(page, `configurations?ns=${staging.id}&dataId=imported.yaml`, "table");
  const file = await download(page, "Export results");
  await ask("v3/console/cs/config", keyOf("imported.yaml", staging.id), {
    method: "DELETE",
    node: 0,
  });
  const dialog = await previewImport(page, file, "Skip");
  await dialog.getByText("not valid YAML").waitFor();
  await button(dialog, "Import").click();
  await page.getByText("1 with a warning: imported.yaml").waitFor();
});

test(
  "syntax: each reason of the node has a translation",
  async page => {
    await edit(page, "reasons.yaml", valid);
    await append(page, slip);
    const untranslated = [];
    for (const reason of reasons) {
      const json = { format: "yaml", checked: true, broken: true, line: 3, column: 1, reason };
      await page.route(checkPath, route => route.fulfill({ json }), { times: 1 });
      const dialog = await openDialog(page, "发布…");
      if ((await dialog.getByText("第 3 行").textContent()).includes(reason))
        untranslated.push(reason);
      await button(dialog, "取消").click();
    }
    assert.deepEqual(untranslated, []);
  },
  { language: "zh-CN" },
);
