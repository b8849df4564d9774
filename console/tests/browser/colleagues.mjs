/** Changes of instances, services, namespaces, users and MCP servers keep what a colleague has done. */
import assert from "node:assert/strict";
import { arrive, ask, becomes, button, change, keepPicture, open, test } from "./kit.mjs";

const conflict = { expects: /status 409/ };
const dialogOf = page => page.getByRole("dialog");
const rowOf = (page, text) => page.getByRole("row").filter({ hasText: text });

/** The colleague works at another node. */
const send = (method, path, fields) => ask(path, fields, { method });

/** Confirms a dialog, which must refuse and show the colleague's change. */
async function isRefused(page, confirm, difference) {
  await button(dialogOf(page), confirm).click();
  await dialogOf(page).getByText("Someone else has changed").waitFor();
  await dialogOf(page).locator(".differences").getByText(difference).waitFor();
}

async function confirm(page, name) {
  await button(dialogOf(page), name).click();
  await dialogOf(page).waitFor({ state: "detached" });
}

async function undoIsRefused(page) {
  await button(page, "Undo").click();
  await page.getByText("Someone else has changed").waitFor();
}

// --- instances ---

const [one, two] = ["127.0.7.1:80", "127.0.7.2:80"];

/** Opens a new service with two persistent instances. */
async function openService(page, service) {
  const register = (address, more) => {
    const [ip, port] = address.split(":");
    const fields = { serviceName: service, ip, port, ephemeral: false, ...more };
    return send("POST", "v3/admin/ns/instance", fields);
  };
  for (const x of [one, two]) await register(x);
  await open(page, `services/${service}?ns=public`, `tr:has-text("${two}")`);
  const instances = async () => (await ask("nacre/admin/why", { service })).instances;
  const overrideOf = async x => (await instances()).find(y => y.instance.startsWith(x)).override;
  return {
    register,
    instances,
    set: (instance, wish) => send("PUT", "nacre/admin/overrides", { service, instance, ...wish }),
    both: field => () => Promise.all([one, two].map(async x => (await overrideOf(x))?.[field])),
    parts: async () =>
      ((await overrideOf(one))?.parts ?? []).map(x => [x.part, x.reason, !!x.until]).sort(),
  };
}

test("colleagues: a key for several instances keeps the keys of each", async page => {
  const { set, both } = await openService(page, "own-keys");
  await set(one, { metadata: '{"a":"1","old":"x"}' });
  await set(two, { metadata: '{"b":"2","old":"x"}' });
  for (const x of ["a=1", "b=2"]) await page.getByText(x).waitFor();
  await page.getByLabel("Select all").check();
  await button(page.locator(".chosen"), "Metadata…").click();
  await button(dialogOf(page), "Remove").click();
  await dialogOf(page).getByLabel("Key", { exact: true }).fill("c");
  await dialogOf(page).getByLabel("Value", { exact: true }).fill("3");
  await confirm(page, "Save");
  await becomes(both("metadata"), [
    { a: "1", c: "3" },
    { b: "2", c: "3" },
  ]);
  await button(page, "Undo").click();
  await becomes(both("metadata"), [
    { a: "1", old: "x" },
    { b: "2", old: "x" },
  ]);
});

test(
  "colleagues: after a conflict, a key is added to the instances that are left",
  async page => {
    const { set, both } = await openService(page, "late-key");
    await page.getByLabel("Select all").check();
    await button(page.locator(".chosen"), "Metadata…").click();
    await dialogOf(page).getByLabel("Key", { exact: true }).fill("c");
    await dialogOf(page).getByLabel("Value", { exact: true }).fill("3");
    await set(two, { metadata: '{"b":"2"}', reason: "canary" });
    await isRefused(page, "Save", "none → 2");
    await keepPicture(page, "conflict-metadata");
    await becomes(both("metadata"), [{ c: "3" }, { b: "2" }]);
    await confirm(page, "Save");
    await becomes(both("metadata"), [{ c: "3" }, { b: "2", c: "3" }]);
    await button(page, "Undo").click();
    await becomes(both("metadata"), [undefined, { b: "2" }]);
  },
  conflict,
);

test(
  "colleagues: a weight replaces no unseen one, and neither does its Undo",
  async page => {
    const { set, both } = await openService(page, "late-weight");
    await button(rowOf(page, one), "Weight…").click();
    await dialogOf(page).getByRole("spinbutton").fill("2");
    await set(one, { weight: 7 });
    await isRefused(page, "Set weight", "weight 7");
    await becomes(both("weight"), [7, undefined]);
    await confirm(page, "Set weight");
    await becomes(both("weight"), [2, undefined]);
    await set(one, { weight: 8 });
    await undoIsRefused(page);
    await becomes(both("weight"), [8, undefined]);
  },
  conflict,
);

test(
  "colleagues: each part has its own end, and one offline entry or all can end",
  async page => {
    const { set, parts } = await openService(page, "parts");
    const row = rowOf(page, one);
    await change(page, "Weight…", "Set weight", { Weight: "3", Reason: "big" }, row);
    await change(page, "Metadata…", "Save", { Key: "lane", Value: "blue" }, row);
    await change(page, "Offline…", "Take offline", { Reason: "kernel", "15 min": true }, row);
    await set(one, { enabled: false, reason: "disk" });
    const lasting = [
      ["metadata", "", false],
      ["weight", "big", false],
    ];
    const [disk, kernel] = [
      ["offline", "disk", false],
      ["offline", "kernel", true],
    ];
    await becomes(parts, [...lasting, disk, kernel].sort());
    for (const x of [": big", ": kernel", ": disk"]) await row.getByText(x).waitFor();
    assert.equal(await row.getByText("until").count(), 1);
    await keepPicture(page, "override-parts");
    await button(row, "Online…").click();
    await dialogOf(page).getByRole("radio", { name: "kernel" }).check();
    await dialogOf(page).getByText("--reason kernel").waitFor();
    await dialogOf(page).getByText("Available after this change: 1 of 2").waitFor();
    await keepPicture(page, "end-entry");
    await confirm(page, "End entry");
    await becomes(parts, [...lasting, disk].sort());
    await row.getByText(": kernel").waitFor({ state: "detached" });
    await button(row, "Online…").click();
    await set(one, { enabled: false, reason: "deployment" });
    await isRefused(page, "Put online", "deployment");
    await confirm(page, "Put online");
    await becomes(parts, lasting);
  },
  conflict,
);

test(
  "colleagues: an instance that was registered again is not deleted unseen",
  async page => {
    const { register, instances } = await openService(page, "late-delete");
    await page.getByLabel(`Select ${one}`).check();
    await button(page, "Delete…").click();
    await register(one, { weight: 4 });
    await isRefused(page, "Delete", "weight 4");
    await confirm(page, "Delete");
    await becomes(async () => (await instances()).length, 1);
    await register(one, { weight: 5 });
    await undoIsRefused(page);
    assert.deepEqual((await instances()).map(x => x.reported.weight).sort(), [1, 5]);
  },
  conflict,
);

// --- services ---

const servicePath = "v3/admin/ns/service";

test(
  "colleagues: the settings of a service keep another key, also after an Undo",
  async page => {
    const serviceName = "late-settings";
    const read = async () => {
      const { data } = await ask(servicePath, { serviceName });
      return [data.protectThreshold, data.metadata];
    };
    const set = (protectThreshold, x) =>
      send("PUT", servicePath, { serviceName, protectThreshold, metadata: JSON.stringify(x) });
    await send("POST", servicePath, { serviceName });
    await open(page, `services/${serviceName}?ns=public&tab=settings`);
    await button(page, "Edit…").click();
    await dialogOf(page).getByLabel("Protection threshold").fill("0.5");
    await set(0, { owner: "bob" });
    await isRefused(page, "Save", "none → bob");
    await keepPicture(page, "conflict-settings");
    await confirm(page, "Save");
    await becomes(read, [0.5, { owner: "bob" }]);
    await set(0.5, { owner: "bob", tier: "1" });
    await undoIsRefused(page);
    assert.deepEqual(await read(), [0.5, { owner: "bob", tier: "1" }]);
  },
  conflict,
);

test(
  "colleagues: a health check keeps another port, also after an Undo",
  async page => {
    const serviceName = "late-check";
    await openService(page, serviceName);
    const read = async () => {
      const x = (await ask(servicePath, { serviceName })).data.clusterMap.DEFAULT;
      return [x.healthChecker.type, x.healthyCheckPort];
    };
    const set = (type, checkPort) =>
      send("PUT", "v3/admin/ns/cluster", {
        serviceName,
        clusterName: "DEFAULT",
        checkPort,
        useInstancePort4Check: false,
        healthChecker: JSON.stringify({ type }),
      });
    await open(page, `services/${serviceName}?ns=public&tab=settings`);
    await button(page, "Edit…").click();
    await dialogOf(page).getByRole("radio", { name: "HTTP" }).check();
    await set("TCP", 81);
    await isRefused(page, "Save", "TCP 81");
    await confirm(page, "Save");
    await becomes(read, ["HTTP", 81]);
    await set("TCP", 82);
    await undoIsRefused(page);
    assert.deepEqual(await read(), ["TCP", 82]);
  },
  conflict,
);

// --- users ---

test(
  "colleagues: the page of users is live, and a dialog keeps another permission",
  async page => {
    const grant = (resource, action) =>
      send("POST", "v3/auth/permission", { role: "carol", resource, action });
    const read = async () =>
      (await ask("nacre/admin/users")).roles
        .find(x => x.name === "carol")
        .permissions.map(x => x.resource)
        .sort();
    await open(page, "users", "table");
    await send("POST", "v3/auth/user", { username: "carol", password: "long-enough" });
    await send("POST", "v3/auth/role", { username: "carol", role: "carol" });
    await grant("public:*:config/*", "r");
    const row = rowOf(page, "carol");
    await row.getByText("all configurations").waitFor();
    await button(row, "Permissions…").click();
    await button(dialogOf(page), "Remove").click();
    await grant("public:*:naming/*", "rw");
    await isRefused(page, "Save", "all services");
    await keepPicture(page, "conflict-permissions");
    await confirm(page, "Save");
    await page.getByText("carol has 1 permission").waitFor();
    await becomes(read, ["public:*:naming/*"]);
    await grant("public:*:ai/*", "r");
    await undoIsRefused(page);
    assert.deepEqual(await read(), ["public:*:ai/*", "public:*:naming/*"]);
    await change(page, "Delete…", "Delete", {}, row);
    await open(page, "audit", "text=Delete user carol");
    await page.getByText("Update role carol").first().waitFor();
    await keepPicture(page, "audit-roles");
  },
  conflict,
);

// --- namespaces ---

const namespacePath = "v3/console/core/namespace";
const namespaceOf = async id =>
  (await ask("nacre/admin/namespaces")).namespaces.find(x => x.namespaceId === id);

async function openNamespace(page, id, action) {
  await send("POST", namespacePath, { customNamespaceId: id, namespaceName: id });
  await open(page, "namespaces", "table");
  await button(rowOf(page, id), action).click();
}

for (const [id, path, label] of [
  ["gets-content", "v3/console/cs/config", "Configurations"],
  ["gets-draft", "nacre/admin/drafts", "Open drafts"],
])
  test(
    `colleagues: the namespace ${id} is not deleted`,
    async page => {
      await openNamespace(page, id, "Delete…");
      const fields = { namespaceId: id, groupName: "G", dataId: "a.txt", content: "a" };
      if (id === "gets-draft") await send("PUT", "nacre/admin/review", { namespaceId: id });
      const draft = await send("POST", path, fields);
      await isRefused(page, "Delete", label);
      await keepPicture(page, `conflict-${id}`);
      assert.ok(await button(dialogOf(page), "Delete").isDisabled());
      assert.equal((await namespaceOf(id)).name, id);
      if (id === "gets-draft") await send("POST", `${path}/withdraw`, { id: draft.id });
    },
    conflict,
  );

test(
  "colleagues: a namespace's new name keeps another description",
  async page => {
    await openNamespace(page, "late-name", "Edit…");
    await dialogOf(page).getByLabel(/^Name/).fill("mine");
    await send("PUT", namespacePath, {
      namespaceId: "late-name",
      namespaceName: "late-name",
      namespaceDesc: "theirs",
    });
    await isRefused(page, "Save", "theirs");
    await confirm(page, "Save");
    const read = () => namespaceOf("late-name").then(x => [x.name, x.description]);
    await becomes(read, ["mine", "theirs"]);
  },
  conflict,
);

test(
  "colleagues: a review keeps another exempt user",
  async page => {
    const [path, namespaceId] = ["nacre/admin/review", "late-review"];
    const read = async () =>
      (await ask(path)).namespaces.find(x => x.namespaceId === namespaceId).exemptUsers.sort();
    await openNamespace(page, namespaceId, "Review settings…");
    await dialogOf(page).getByLabel("Exempt users").fill("alice");
    await send("PUT", path, { namespaceId, exemptUsers: "bob" });
    await isRefused(page, "Require review", "bob");
    await confirm(page, "Save");
    await becomes(read, ["alice", "bob"]);
    await send("PUT", path, { namespaceId, exemptUsers: "carol" });
    await undoIsRefused(page);
    assert.deepEqual(await read(), ["carol"]);
  },
  conflict,
);

// --- MCP servers ---

test(
  "colleagues: an MCP server keeps another tool, and is not deleted unseen",
  async page => {
    const read = async () => (await ask("v3/console/ai/mcp", { mcpName: "shared" }))?.data;
    const { page: other, context } = await arrive({ node: 0 });
    await open(page, "ai?ns=public", "table");
    await change(page, "Create MCP server…", "Create", {
      Name: "shared",
      Address: "127.0.0.1:8000",
    });
    await open(other, "ai?ns=public", "table");
    await button(rowOf(other, "shared"), "Details").click();
    const addTool = Name => change(other, "Add tool…", "Save", { Name });
    await button(rowOf(page, "shared"), "Edit…").click();
    await dialogOf(page).getByLabel("Description").fill("mine");
    await addTool("theirs");
    await isRefused(page, "Save", "theirs");
    await keepPicture(page, "conflict-mcp");
    await confirm(page, "Save");
    const summary = () => read().then(x => [x.description, x.toolSpec.tools.map(y => y.name)]);
    await becomes(summary, ["mine", ["theirs"]]);
    await button(rowOf(page, "shared"), "Delete…").click();
    await dialogOf(page).waitFor();
    await addTool("later");
    await isRefused(page, "Delete", "later");
    await context.close();
    await confirm(page, "Delete");
    await becomes(read, undefined);
  },
  conflict,
);
