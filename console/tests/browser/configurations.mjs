/** Changes of configurations, from the editor to the history. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ask, becomes, button, change, changes, open, test } from "./kit.mjs";
import {
  gateway,
  limit,
  limitLine,
  notes,
  onlyInStaging,
  production,
  staging,
  strange,
} from "./sample.mjs";

const keyOf = (dataId, namespaceId) => ({ dataId, groupName: "DEFAULT_GROUP", namespaceId });

/** The content of a configuration at another node. */
const content =
  (dataId, namespaceId = "public") =>
  async () =>
    (await ask("v3/console/cs/config", keyOf(dataId, namespaceId)))?.data.content;

const contents = (dataIds, namespaceId) => () =>
  Promise.all(dataIds.map(x => content(x, namespaceId)()));

/** The gray versions of a configuration at another node, with the clients that see them. */
const gray =
  (key, namespaceId = "public") =>
  async () => {
    const state = await ask("nacre/admin/configs", { key: `DEFAULT_GROUP@@${key}`, namespaceId });
    return state.grayVersions.map(x => [x.name, x.clients]);
  };

/** Somebody else publishes something at the node whose pages are open. */
const publish = (dataId, text) =>
  ask(
    "v3/console/cs/config",
    { ...keyOf(dataId, staging.id), type: "text", content: text },
    { method: "POST", node: 0 },
  );

async function write(page, text) {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type(text);
}

test("a new configuration is published", async page => {
  await open(page, "configurations/~new?ns=public", ".cm-content");
  const publish = async () => {
    await page.getByLabel("Data id").fill("new.txt");
    await write(page, strange);
    await change(page, "Publish…", "Publish");
  };
  await changes(page, content("new.txt"), publish, strange);
  await page.locator(".cm-content").getByText(strange).waitFor(); // the draft is back
});

test("a change is published to all clients", async page => {
  await open(page, `configurations/${gateway}?ns=public`, ".cm-content");
  const publish = async () => {
    await write(page, "port: 1");
    await change(page, "Publish…", "Publish");
  };
  await changes(page, content(gateway), publish, "port: 1");
});

test("a change is published to some clients first, then to others, and to all", async page => {
  await open(page, `configurations/${notes}?ns=public`, ".cm-content");
  const toSome = async () => {
    await write(page, "gray");
    const fields = { "Some addresses first": true, "Which addresses?": "10.20.5.7" };
    await change(page, "Publish…", "Publish", fields);
  };
  await changes(page, gray(notes), toSome, [["beta", "10.20.5.7"]]);
  await open(page, `configurations/${notes}?ns=public`, ".cm-content >> text=gray");
  await toSome();
  await open(page, `configurations/${notes}?ns=public&tab=gray`, "table");
  const widen = () =>
    change(page, "Other clients…", "Change", { "Which addresses?": "10.20.5.7, 10.20.6.0/24" });
  await changes(page, gray(notes), widen, [["beta", "10.20.5.7,10.20.6.0/24"]]);
  const toAll = () => change(page, "Publish to all…", "Publish to all");
  await changes(page, content(notes), toAll, "gray");
  await open(page, `configurations/${notes}?ns=public&tab=gray`, "table");
  await changes(page, gray(notes), () => change(page, "Remove…", "Remove"), []);
});

test("a change is published to clients with a tag", async page => {
  await open(page, `configurations/${gateway}?ns=${staging.id}`, ".cm-content");
  const publish = async () => {
    await write(page, "port: 1");
    const fields = { "Clients with a tag first": true, "Which tag?": "canary" };
    await change(page, "Publish…", "Publish", fields);
  };
  const read = async () => (await gray(gateway, staging.id)()).map(([name]) => name);
  await changes(page, read, publish, ["tag_canary"]);
});

test("the history shows the message of a publish", async page => {
  await publish("explained.txt", "old");
  await open(page, `configurations/explained.txt?ns=${staging.id}`, ".cm-content");
  await write(page, "new");
  await change(page, "Publish…", "Publish", { "Message for the history": "a good reason" });
  await open(page, `configurations/explained.txt?ns=${staging.id}&tab=history`, "table");
  await page.getByRole("table").getByText("a good reason").waitFor();
});

test("a gray version for labels is shown, removed and restored with its rule", async page => {
  const key = { ...keyOf("labelled.txt", staging.id), grayName: "canary" };
  const version = { ...key, content: "gray", grayRuleExp: "zone=a && app=web", grayPriority: 3 };
  await publish(key.dataId, "formal");
  await ask("v3/console/cs/config/gray", version, { method: "POST", node: 0 });
  const rule = async () => (await ask("v3/console/cs/config/gray", key))?.data.grayRule;
  await becomes(async () => !!(await rule()), true);
  await open(page, `configurations/labelled.txt?ns=${staging.id}&tab=gray`, "table");
  await page.getByText("zone=a && app=web (canary, priority 3)").first().waitFor();
  await button(page, "Publish to all…").waitFor(); // its content has been read
  await changes(page, rule, () => change(page, "Remove…", "Remove"), undefined);
});

test("a draft is kept while somebody else publishes", async page => {
  await publish("draft.txt", "first");
  await open(page, `configurations/draft.txt?ns=${staging.id}`, ".cm-content >> text=first");
  await write(page, "my draft");
  await publish("draft.txt", "second");
  await change(page, "Compare…", "Continue with this draft");
  await change(page, "Publish…", "Publish");
  await becomes(content("draft.txt", staging.id), "my draft");
  await write(page, "nonsense");
  await button(page, "Discard the draft").click();
  await page.locator(".cm-content >> text=my draft").waitFor();
});

test("values are taken from another namespace", async page => {
  await open(page, `compare?ns=${production.id}&to=${staging.id}&config=${gateway}`, "table");
  const before = await content(gateway, production.id)();
  const take = async () => {
    await button(page, `Use this for ${limit.key}`).click();
    await change(page, "Publish…", "Publish");
  };
  const wanted = before.replace(limitLine(limit.production), limitLine(limit.staging));
  await changes(page, content(gateway, production.id), take, wanted);
});

test("a configuration is copied to the namespace that lacks it", async page => {
  await open(page, `compare?ns=${production.id}&to=${staging.id}`, "table");
  const row = page.getByRole("row", { name: onlyInStaging.dataId });
  const copy = () => change(page, `Copy to ${production.id}…`, "Copy", {}, row);
  await changes(page, content(onlyInStaging.dataId, production.id), copy, onlyInStaging.content);
});

test("an earlier version comes back", async page => {
  for (const text of ["first", "second"]) await publish("history.txt", text);
  await open(page, `configurations/history.txt?ns=${staging.id}&tab=history`, "table");
  const goBack = () => change(page, "Go back to before this change…", "Go back");
  await changes(page, content("history.txt", staging.id), goBack, "first");
});

test("configurations are exported and imported", async page => {
  await open(page, `configurations?ns=${production.id}`, "table");
  const [archive] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Export all").click(),
  ]);
  const names = [gateway, notes];
  const wanted = await contents(names, production.id)();
  await open(page, `configurations?ns=${staging.id}`, "table");
  const importAll = async () => {
    await button(page, "Import…").click();
    const dialog = page.getByRole("dialog");
    const file = { name: archive.suggestedFilename(), mimeType: "application/zip" };
    const buffer = readFileSync(await archive.path());
    await dialog.locator("input[type=file]").setInputFiles({ ...file, buffer });
    await dialog.getByRole("radio", { name: "They are replaced" }).check();
    await button(dialog, "Import").click();
  };
  await changes(page, contents(names, staging.id), importAll, wanted);
});

test("several configurations are copied and removed", async page => {
  const names = [gateway, notes];
  const wanted = await contents(names, "public")();
  assert.ok(wanted.every(x => x));
  await open(page, "configurations?ns=public", "table");
  const choose = async () => {
    for (const x of names) await page.getByLabel(`Choose ${x}`).check();
  };
  const copy = async () => {
    await choose();
    await change(page, "Copy…", "Copy", { "They are replaced": true });
  };
  await changes(page, contents(names, production.id), copy, wanted);
  const remove = async () => {
    await choose();
    await change(page, "Remove…", "Remove");
  };
  await changes(page, contents(names, "public"), remove, [undefined, undefined]);
});
