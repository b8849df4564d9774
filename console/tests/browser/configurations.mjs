/** Changes of configurations, from the editor to the history. */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import {
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  open,
  reloadCurrent,
  rewrite,
  test,
} from "./kit.mjs";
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
import {
  content,
  contents,
  download,
  edit,
  gray,
  keyOf,
  previewImport,
  publish,
  write,
} from "./config-steps.mjs";

test("a new configuration is published", async page => {
  await open(page, "configurations/~new?ns=public", ".cm-content");
  const publish = async () => {
    await page.getByLabel("Data ID").fill("new.txt");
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
  // Until the page has followed an Undo, it shows a similar version, which the node would refuse.
  const openCurrent = async () => {
    await open(page, `configurations/${notes}?ns=public&tab=gray`, "table");
    await reloadCurrent(page);
  };
  const toSome = async () => {
    await write(page, "gray");
    const fields = { "Gray release by IP": true, "IP addresses": "10.20.5.7" };
    await change(page, "Publish…", "Publish", fields);
  };
  await changes(page, gray(notes), toSome, [["beta", "10.20.5.7"]]);
  await open(page, `configurations/${notes}?ns=public`, ".cm-content >> text=gray");
  await toSome();
  await openCurrent();
  // Undo restores what the page has shown, so the page must be current before the next change.
  const widened = page.getByRole("row").filter({ hasText: "10.20.6.0/24" });
  const widen = async () => {
    await change(page, "Edit IPs…", "Save", { "IP addresses": "10.20.5.7, 10.20.6.0/24" });
    await widened.waitFor();
  };
  await changes(page, gray(notes), widen, [["beta", "10.20.5.7,10.20.6.0/24"]]);
  await widened.waitFor({ state: "detached" });
  const toAll = () => change(page, "Publish to all…", "Publish to all");
  await changes(page, content(notes), toAll, "gray");
  await openCurrent();
  await changes(page, gray(notes), () => change(page, "Stop…", "Stop gray release"), []);
});

test("a change is published to clients with a tag", async page => {
  await open(page, `configurations/${gateway}?ns=${staging.id}`, ".cm-content");
  const publish = async () => {
    await write(page, "port: 1");
    const fields = { "Gray release by tag": true, Tag: "canary" };
    await change(page, "Publish…", "Publish", fields);
  };
  const read = async () => (await gray(gateway, staging.id)()).map(([name]) => name);
  await changes(page, read, publish, ["tag_canary"]);
});

test("the history shows the message of a publish", async page => {
  await publish("explained.txt", "old");
  await open(page, `configurations/explained.txt?ns=${staging.id}`, ".cm-content");
  await write(page, "new");
  await change(page, "Publish…", "Publish", { "Change message": "a good reason" });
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
  await changes(page, rule, () => change(page, "Stop…", "Stop gray release"), undefined);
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
  const copy = () => change(page, `Clone to ${production.name}…`, "Clone", {}, row);
  await changes(page, content(onlyInStaging.dataId, production.id), copy, onlyInStaging.content);
});

test("an earlier version comes back", async page => {
  for (const text of ["first", "second"]) await publish("history.txt", text);
  await open(page, `configurations/history.txt?ns=${staging.id}&tab=history`, "table");
  const goBack = () => change(page, "Roll back…", "Roll back");
  await changes(page, content("history.txt", staging.id), goBack, "first");
});

test("configurations are exported and imported", async page => {
  await open(page, `configurations?ns=${production.id}`, "table");
  const file = await download(page, "Export all");
  assert.ok(file.name.startsWith(production.name));

  const names = [gateway, notes];
  const wanted = await contents(names, production.id)();
  await open(page, `configurations?ns=${staging.id}`, "table");
  const importAll = async () => {
    await button(await previewImport(page, file, "Overwrite"), "Import").click();
  };
  await changes(page, contents(names, staging.id), importAll, wanted);
});

test("an SQL file is imported into its own namespaces", async page => {
  const sql = `INSERT INTO config_info (data_id, group_id, content, tenant_id)
    VALUES ('from-sql.yml', 'DEFAULT_GROUP', 'a: 1', '${staging.id}'), ('bad name', 'G', 'b', '');
    INSERT INTO his_config_info VALUES (1);`;
  await open(page, "configurations?ns=public", "table");
  const file = { name: "nacos.sql", mimeType: "text/plain", buffer: Buffer.from(sql) };
  const dialog = await previewImport(page, file, "Skip");
  await dialog.getByText("his_config_info is left out").waitFor();
  await keepPicture(page, "import-sql");
  await button(dialog, "Import").click();
  await page.getByText("1 saved, 0 skipped, 1 rejected").waitFor();
  await becomes(contents(["from-sql.yml"], staging.id), ["a: 1"]);
});

test("a client that names a namespace by its name is explained", async page => {
  const namespace = { customNamespaceId: "7d1e0c52", namespaceName: "by-name" };
  await ask("v1/console/namespaces", namespace, { method: "POST" });
  const key = { dataId: "shop.yml", group: "DEFAULT_GROUP", tenant: "7d1e0c52" };
  await ask("v1/cs/configs", { ...key, content: "a: 1" }, { method: "POST" });
  const lines = { "Listening-Configs": "shop.yml\x02DEFAULT_GROUP\x02\x02by-name\x01" };
  const headers = { "Long-Pulling-Timeout": "60000" };
  // Its answer is no JSON.
  const poll = ask("v1/cs/configs/listener", lines, { method: "POST", headers }).catch(() => {});
  await open(page, "configurations?ns=7d1e0c52", "table");
  await page.getByText("by-name is the name of a namespace").waitFor();
  await keepPicture(page, "missing-configuration");
  await ask("v1/cs/configs", { ...key, tenant: "by-name", content: "a" }, { method: "POST" });
  await poll;
  await page.getByText("by-name is the name of a namespace").waitFor({ state: "detached" });
});

test("several configurations are copied and removed", async page => {
  const names = [gateway, notes];
  const wanted = await contents(names, "public")();
  assert.ok(wanted.every(x => x));
  await open(page, "configurations?ns=public", "table");
  const choose = async () => {
    for (const x of names) await page.getByLabel(`Select ${x}`).check();
  };
  const copy = async () => {
    await choose();
    await change(page, "Clone…", "Clone", {
      Overwrite: true,
      "Target namespace": { option: staging.name },
    });
  };
  await changes(page, contents(names, staging.id), copy, wanted);
  const remove = async () => {
    await choose();
    await change(page, "Delete…", "Delete");
  };
  await changes(page, contents(names, "public"), remove, [undefined, undefined]);
});

test("a search is filtered, selected, exported and cloned under other names", async page => {
  for (const x of ["found-a.txt", "found-b.txt", "not-found.txt"]) await publish(x, x);
  await open(page, `configurations?ns=${staging.id}`, "table");
  await page.getByLabel("Data ID").fill("found*");
  await page.getByLabel("Group").fill("default");
  await page.getByText("1–2 of 2").waitFor();
  const file = await download(page, "Export results");
  const dialog = await previewImport(page, file, "Skip");
  await dialog.getByText("0 to add, 0 to overwrite, 2 to skip").waitFor();
  await button(dialog, "Cancel").click();
  await page.getByLabel("Select all").check();
  await button(page, "Clone…").click();
  await dialog.getByLabel("Target namespace").selectOption(staging.id);
  await dialog.getByText("Rename the clones").click();
  for (const x of await dialog.getByLabel("Data ID").all())
    await x.fill(`new-${await x.inputValue()}`);
  await dialog.getByText("2 to add").waitFor();
  await button(dialog, "Clone").click();
  await becomes(contents(["new-found-a.txt", "new-found-b.txt"], staging.id), [
    "found-a.txt",
    "found-b.txt",
  ]);
});

test("the editor fills the window, and the page shows the md5", async page => {
  await edit(page, "full.txt", "a");
  await page.getByText("0cc175b9c0f1b6a831c399e269772661").waitFor();
  await button(page, "Full screen").click();
  await becomes(async () => (await page.locator(".editor").boundingBox()).width, 1366);
  await button(page, "Exit full screen").click();
});

test("names: the forms name a character that the node refuses in a data ID", async page => {
  const complaint = page.getByText("Names can't contain “订”.");
  await open(page, "configurations/~new?ns=public", ".cm-content");
  await page.locator(".cm-content").click();
  await page.keyboard.type("a: 1");
  await page.getByLabel("Data ID").fill("订单.yaml");
  await complaint.waitFor();
  assert.ok(await button(page, "Publish…").isDisabled());
  await keepPicture(page, "data-id");
  await page.getByLabel("Data ID").fill("a-b_c:1.yaml");
  await change(page, "Publish…", "Publish");
  await button(page, "Clone…").click();
  await page.getByRole("dialog").getByLabel("Data ID").fill("订单.yaml");
  await complaint.waitFor();
});

test("clients with a gray version are not called up to date", async page => {
  const key = { dataId: "canary.txt", groupName: "DEFAULT_GROUP", namespaceId: "public" };
  await ask("v3/console/cs/config", { ...key, content: "1" }, { method: "POST", node: 0 });
  await rewrite(page, "configs/listening", all => {
    for (const { answer } of all.nodes.slice(0, 1))
      for (const x of [answer.total, ...answer.configs])
        Object.assign(x, { clients: 3, late: 0, gray: 2 });
  });
  for (const place of ["configurations/canary.txt?ns=public", "configurations?ns=public"]) {
    await page.goto("about:blank");
    await open(page, place, "text=2 clients on a gray version.");
    assert.doesNotMatch(await page.locator("main").innerText(), /up to date/);
  }
});
