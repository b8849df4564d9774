/** Changes of instances. Each is seen at another node, and taken back. */
import assert from "node:assert/strict";
import { ask, becomes, button, change, changes, keepPicture, open, test } from "./kit.mjs";
import { database, dubbo, orders, payments, production, strange } from "./sample.mjs";

const reason = { Reason: strange };

/** An operator has changed the weight of the last one. */
const [first, second, third, changed] = orders.instances;

/** What callers get of an instance, and why. */
async function seen({ name: service }, { address }, namespaceId = "public") {
  const why = await ask("nacre/admin/why", { service, instance: address, namespaceId });
  const found = why.instances[0];
  return found && [found.state, found.consumers?.weight, found.override?.reason];
}

async function choose(page, service, { address }) {
  await open(page, `services/${service.name}?ns=public`);
  await page.getByLabel(`Select ${address}`).check();
}

test("an instance is taken offline", async page => {
  await choose(page, orders, first);
  await changes(
    page,
    () => seen(orders, first),
    () => change(page, "Take offline…", "Take offline", { ...reason, "15 min": true }),
    ["offline", undefined, strange],
  );
});

test(
  "an instance is put online that its client registered as offline, and no Undo empties its service",
  async page => {
    const [only] = payments.instances;
    await choose(page, payments, only);
    await change(page, "Put online…", "Put online", reason);
    await becomes(() => seen(payments, only), ["available", 1, strange]);
    await button(page, "Undo").click();
    await page.getByText("would have no available instance").waitFor();
    assert.deepEqual(await seen(payments, only), ["available", 1, strange]);
    const target = { service: payments.name, instance: only.address };
    await ask("nacre/admin/overrides", target, { method: "DELETE" });
    await becomes(() => seen(payments, only), ["offline", undefined, undefined]);
  },
  { expects: /status 400: POST .*overrides\/undo/ },
);

test("the weight of all instances is changed", async page => {
  await open(page, `services/${orders.name}?ns=public`);
  await page.getByLabel("Select all").check();
  await changes(
    page,
    () => Promise.all(orders.instances.map(x => seen(orders, x))),
    () => change(page, "Set weight…", "Set weight", { Weight: "0.25", ...reason }),
    orders.instances.map(() => ["available", 0.25, strange]),
  );
});

test("the metadata of an instance is changed", async page => {
  const read = async () => {
    const why = await ask("nacre/admin/why", { service: orders.name, instance: second.address });
    return why.instances[0].consumers.metadata.zone;
  };
  await choose(page, orders, second);
  const fields = { Key: "zone", Value: strange, ...reason };
  await changes(
    page,
    read,
    () => change(page, "Metadata…", "Save", fields, page.locator(".chosen")),
    strange,
  );
});

test("a change is ended", async page => {
  await choose(page, orders, changed);
  await changes(
    page,
    () => seen(orders, changed),
    () => change(page, "Clear override…", "Clear override"),
    ["available", 1, undefined],
  );
});

test("everything at an address is taken offline, and put back", async page => {
  const read = () => Promise.all(["public", production.id].map(x => seen(orders, third, x)));
  const offline = ["offline", undefined, strange];
  await open(page, `address/${third.ip}?ns=public`);
  const takeOffline = () => change(page, "Take offline in all services…", "Take offline", reason);
  await changes(page, read, takeOffline, [offline, offline]);
  await takeOffline();
  const online = ["available", 1, undefined];
  const end = () => change(page, "Clear overrides…", "Clear override");
  await changes(page, read, end, [online, online]);
  await end();
});

test("a persistent instance is removed", async page => {
  await choose(page, database, database.instances[0]);
  const read = () => seen(database, database.instances[0]);
  await changes(page, read, () => change(page, "Delete…", "Delete"), undefined);
});

const rowOf = (page, { address }) => page.getByRole("row").filter({ hasText: address });

const overrideOf = async ({ address }) =>
  (await ask("nacre/admin/why", { service: orders.name, instance: address })).instances[0].override;

test("offline and online take two clicks each, have no end, and keep the weight", async page => {
  await open(page, `services/${orders.name}?ns=public`, "table");
  const row = rowOf(page, second);
  await change(page, "Weight…", "Set weight", { Weight: "3" }, row);
  await row.getByText("weight 3").first().waitFor();
  await change(page, "Offline…", "Take offline", {}, row);
  await becomes(() => seen(orders, second), ["offline", undefined, ""]);
  assert.equal((await overrideOf(second)).until, null);
  await change(page, "Online…", "Put online", {}, row);
  await becomes(() => seen(orders, second), ["available", 3, ""]);
  await button(row, "Offline…").waitFor();
  await button(row, "Weight…").click();
  assert.equal(await page.getByRole("dialog").getByRole("spinbutton").inputValue(), "3");
  await page.keyboard.press("Escape");
  await change(page, "Weight…", "Set weight", { Weight: "1" }, row);
  await becomes(() => overrideOf(second), null);
});

test("instances are filtered by metadata, and Dubbo's weight has a warning", async page => {
  const target = { service: orders.name, instance: third.address };
  await ask("nacre/admin/overrides", { ...target, metadata: '{"lane":"blue"}' }, { method: "PUT" });
  await open(page, `services/${orders.name}?ns=public`, "text=lane=blue");
  await page.getByLabel("Filter by IP").fill("lane=blue");
  await becomes(
    () =>
      page
        .getByRole("rowheader")
        .allInnerTexts()
        .then(x => x.map(y => y.split(" ")[0])),
    [third.address],
  );
  await ask("nacre/admin/overrides", target, { method: "DELETE" });
  await open(page, `services/${dubbo.name}?ns=${production.id}`, "table");
  await button(page, "Weight…").click();
  await page.getByText("Dubbo doesn't balance requests by this weight").waitFor();
});

/** Another operator, at the node whose pages are open. Without `wish`, it clears the override. */
const override = ({ address }, wish) =>
  ask(
    "nacre/admin/overrides",
    { service: orders.name, instance: address, ...wish },
    { method: wish ? "PUT" : "DELETE", node: 0 },
  );

test("what another operator has taken offline survives an Undo and a short weight", async page => {
  const parts = async () => (await overrideOf(first)).parts.map(x => [x.part, x.reason, !!x.until]);
  const offline = ["offline", "disk broken", false];
  await open(page, `services/${orders.name}?ns=public`, "table");
  const row = rowOf(page, first);
  await change(page, "Weight…", "Set weight", { Weight: "2" }, row);
  await override(first, { enabled: false, reason: "disk broken" });
  await row.getByText("disk broken").waitFor();
  await button(page, "Undo").click();
  await becomes(parts, [offline]);
  await row.getByText("weight 2").waitFor({ state: "detached" });
  await page.getByLabel("Select all").check();
  await change(page, "Set weight…", "Set weight", { Weight: "5", "15 min": true });
  await becomes(async () => (await parts()).sort(), [offline, ["weight", "", true]]);
  await button(page, "Undo").click();
  await becomes(async () => (await overrideOf(changed)).weight, 0.5);
  await override(first);
});

test("a dialog asks again if fewer instances would be left than it has shown", async page => {
  await open(page, `services/${orders.name}?ns=public`, "table");
  await button(rowOf(page, second), "Offline…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("Available after this change: 3 of 4").waitFor();
  await override(third, { enabled: false });
  await button(dialog, "Take offline").click();
  await dialog.getByText("Available after this change: 2 of 4").waitFor();
  assert.equal(await overrideOf(second), null);
  await override(third);
});

test("an instance with brackets in its address is found, and goes offline and online", async page => {
  const service = { name: "bracketed" };
  const instance = { address: "[fd00::6]:80" };
  const fields = { serviceName: service.name, ip: "[fd00::6]", port: 80 };
  const register = method => ask("v3/admin/ns/instance", fields, { method, node: 0 });
  const state = async () => (await seen(service, instance))?.[0];
  await register("POST");
  await choose(page, service, instance);
  await change(page, "Set weight…", "Set weight", { Weight: "2", "15 min": true });
  await choose(page, service, instance);
  await change(page, "Take offline…", "Take offline", { "15 min": true });
  await becomes(state, "offline");
  await open(page, `address/${encodeURIComponent("fd00::6")}`, "text=bracketed");
  await change(page, "Put online…", "Put online");
  await open(page, "", "text=/put .*fd00::6.* online/");
  const line = page.getByRole("listitem").filter({ hasText: /put .*fd00::6.* online/ });
  assert.doesNotMatch(await line.innerText(), /until/);
  await keepPicture(page, "recent-changes");
  await register("DELETE");
});
