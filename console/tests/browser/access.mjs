/** Namespaces, users, roles and logins. */
import assert from "node:assert/strict";
import {
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  logIn,
  open,
  plan,
  test,
} from "./kit.mjs";
import { append } from "./config-steps.mjs";
import { gateway, production, strange, users } from "./sample.mjs";

const row = (page, name) => page.getByRole("row", { name });

/** Name and description of a namespace at another node. */
const namespace = id => async () => {
  const { namespaces } = await ask("nacre/admin/namespaces");
  const found = namespaces.find(x => x.namespaceId === id);
  return found && [found.name, found.description];
};

test("a namespace is created, changed and removed", async page => {
  await open(page, "namespaces", "table");
  const create = () =>
    change(page, "Create namespace…", "Create", { Name: "test", ID: "test", Description: strange });
  await changes(page, namespace("test"), create, ["test", strange]);
  await create();
  const test = row(page, /^test /);
  const edit = () => change(page, "Edit…", "Save", { Name: strange }, test);
  await changes(page, namespace("test"), edit, [strange, strange]);
  const remove = () => change(page, "Delete…", "Delete", {}, test);
  await changes(page, namespace("test"), remove, undefined);
});

test(
  "a renamed namespace is only deleted after a second look, and Undo restores its name",
  async page => {
    const send = (method, fields) => ask("v3/console/core/namespace", fields, { method, node: 0 });
    await send("POST", { customNamespaceId: "renamed", namespaceName: "before" });
    await open(page, "namespaces", "table");
    await button(row(page, /^before /), "Delete…").click();
    await send("PUT", { namespaceId: "renamed", namespaceName: "after", namespaceDesc: "new" });
    await becomes(namespace("renamed"), ["after", "new"]);
    const remove = () => button(page.getByRole("dialog"), "Delete").click();
    await remove();
    await page.getByRole("dialog").getByText("before → after").waitFor();
    await changes(page, namespace("renamed"), remove, undefined);
    await send("DELETE", { namespaceId: "renamed" });
  },
  { expects: /status 409/ },
);

/** What a user may do, as another node knows it. */
const permissions = user => async () => {
  const list = async name =>
    (await ask(`v3/auth/${name}/list`, { pageNo: 1, pageSize: 100 })).data.pageItems;
  const roles = (await list("role")).filter(x => x.username === user).map(x => x.role);
  return (await list("permission"))
    .filter(x => roles.includes(x.role))
    .map(x => `${x.resource} ${x.action}`)
    .sort();
};

/** Whether another node accepts a password. */
const accepts = (username, password) => async () => {
  const form = new URLSearchParams({ username, password });
  const path = `http://${plan.nodes.at(-1)}/nacos/v3/auth/user/login`;
  return (await fetch(path, { method: "POST", body: form })).ok;
};

const twice = password => ({ "New password": password, "Confirm password": password });

const name = `${strange} 2`;

test("a user is added, gets permissions and another password, and is removed", async page => {
  await open(page, "users", "table");
  await change(page, "Create user…", "Create", { Name: name, ...twice("first") });
  await becomes(accepts(name, "first"), true);
  const user = page.getByRole("row").filter({ has: page.getByText(name, { exact: true }) });
  const allow = async () => {
    await button(user, "Permissions…").click();
    await page.getByRole("dialog").getByLabel("Namespace").selectOption(production.id);
    await button(page.getByRole("dialog"), "Add permission").click();
    await button(page.getByRole("dialog"), "Save").click();
  };
  await changes(page, permissions(name), allow, [`${production.id}:*:* r`]);
  await change(page, "Reset password…", "Save", twice("second"), user);
  await becomes(accepts(name, "second"), true);
  assert.equal(await accepts(name, "first")(), false);
  await change(page, "Delete…", "Delete", {}, user);
  await becomes(accepts(name, "second"), false);
});

test("a caller without a login is listed with what it lacks, and its text stays text", async page => {
  const path = `http://${plan.nodes.at(-1)}/nacos/v1/cs/configs?group=G&dataId=wanted.yaml`;
  const headers = { "Client-AppName": "<b>shop</b>", "X-Real-IP": "10.9.9.9" };
  assert.equal((await fetch(path, { headers })).status, 403);
  await open(page, "users?tab=callers", "table");
  const caller = row(page, /10\.9\.9\.9/);
  await caller.getByText("no login").waitFor();
  await caller.getByText("<b>shop</b>").waitFor();
  await caller.getByText("public:G:config/wanted.yaml").waitFor();
});

test("a role is added, changed and removed", async page => {
  await open(page, "users?tab=roles", "table");
  await button(page, "Create role…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("auditors");
  await dialog.getByLabel(users.reader, { exact: true }).check();
  await button(dialog, "Create").click();
  const role = row(page, /^auditors /);
  const allow = async () => {
    await button(role, "Edit…").click();
    await dialog.getByLabel("Resource").selectOption("all services");
    await button(dialog, "Add permission").click();
    await button(dialog, "Save").click();
    await role.getByText("read all services in public").waitFor();
  };
  const before = [`${production.id}:*:* r`];
  const after = [`${production.id}:*:* r`, "public:*:naming/* r"];
  await changes(page, permissions(users.reader), allow, after);
  await role.getByText("none").waitFor();
  await allow();
  const remove = () => change(page, "Delete…", "Delete", {}, role);
  await changes(page, permissions(users.reader), remove, before);
  await remove();
  await becomes(permissions(users.reader), before);
});

test(
  "a user logs in, changes the password, and logs out",
  async page => {
    // This user has no rights, so the pages are nearly empty.
    await open(page, `services?ns=${production.id}`);
    await logIn(page, strange, "wrong");
    await page.getByText("Incorrect username or password").waitFor();
    await logIn(page, strange, plan.passwords[strange]);
    await button(page, strange).click();
    const dialog = page.getByRole("dialog");
    for (const [label, value] of Object.entries({
      "Current password": "wrong",
      ...twice("changed"),
    }))
      await dialog.getByLabel(label).fill(value);
    await button(dialog, "Save").click();
    await dialog.getByText("The current password is incorrect").waitFor();
    await dialog.getByLabel("Current password").fill(plan.passwords[strange]);
    await button(dialog, "Save").click();
    await becomes(accepts(strange, "changed"), true);
    await button(page, "Log out").click();
    await button(page, "Log in").waitFor();
  },
  { user: "", expects: /status 403: POST .*login/ },
);

test("a namespace gets a generated id, and a user for it in one step", async page => {
  await open(page, "namespaces", "table");
  await change(page, "Create namespace…", "Create", { Name: "预发布" });
  const id = await row(page, /^预发布 /)
    .locator("code")
    .innerText();
  assert.match(id, /^[\da-f-]{36}$/);
  await open(page, "users", "text=Create user…");
  await change(page, "Create user…", "Create", {
    Name: "tester",
    ...twice("secret"),
    "Access to": { option: "预发布" },
  });
  await becomes(permissions("tester"), [`${id}:*:* r`]);
});

test(
  "one login serves all tabs, and so does the logout",
  async page => {
    await open(page, "namespaces");
    await logIn(page, users.reader);
    await button(page, "Log out").waitFor();
    const other = await page.context().newPage();
    await other.goto(page.url());
    await button(other, "Log out").click();
    await button(page, "Log in").waitFor();
    assert.deepEqual(await page.context().cookies(), []);
  },
  { user: "", expects: /status 403/ },
);

test(
  "unsaved changes don't reach the next user",
  async page => {
    await open(page, `configurations/${gateway}?ns=${production.id}`, ".cm-content");
    await append(page, "private");
    await change(page, "Log out", "Discard and log out", {}, page);
    await logIn(page, "operator");
    await page.locator(".cm-content").waitFor();
    assert.equal(await page.getByText("private").count(), 0);
    // The same if the first login has only expired.
    await append(page, "private");
    await page.evaluate('localStorage.setItem("nacre-token", "expired")');
    await page.reload();
    await page.getByText("Your session has expired").waitFor();
    await logIn(page, plan.admin);
    await page.locator(".cm-content").waitFor();
    assert.equal(await page.getByText("private").count(), 0);
  },
  { expects: /status 403/ },
);

test("permissions: patterns keep their meaning, and a choice is saved without adding it", async page => {
  const [username, role] = ["patterns", "patterns"];
  const post = (name, fields) => ask(`v3/auth/${name}`, fields, { method: "POST", node: 0 });
  await post("user", { username, password: "a long password" });
  await post("role", { username, role });
  const shown = {
    "public:*:*/order*": "public:*:*/order*",
    "public:*:config*": "public:*:config*",
    "public:*:naming/providers:a.B:1:": "service providers:a.B:1: in public",
  };
  for (const resource of Object.keys(shown))
    await post("permission", { role, resource, action: "r" });
  await open(page, "users", "text=read public:*:config*");
  await button(row(page, /^patterns /), "Permissions…").click();
  const dialog = page.getByRole("dialog");
  for (const x of Object.values(shown))
    await dialog.getByText(`read ${x}`, { exact: true }).waitFor();
  await dialog.getByLabel("Group").pressSequentially("pay");
  await dialog.getByLabel("Resource").selectOption("all configurations");
  await dialog.getByLabel("Name", { exact: true }).pressSequentially("a.yaml");
  await keepPicture(page, "permissions");
  await button(dialog, "Add permission").click();
  await dialog.getByLabel("Resource").selectOption("all AI resources");
  await dialog.getByLabel("Name", { exact: true }).fill("");
  assert.equal(await dialog.getByLabel("Group").count(), 0);
  await button(dialog, "Save").click();
  const all = [...Object.keys(shown), "public:pay:config/a.yaml", "public:*:ai/*"];
  await becomes(permissions(username), all.map(x => `${x} r`).sort());
  await ask("nacre/admin/users", { username }, { method: "DELETE" });
});

test(
  "names: a namespace's form names the refused character, in Chinese",
  async page => {
    await open(page, "namespaces", "table");
    await page.getByRole("button", { name: /建命名空间/ }).click();
    const dialog = page.getByRole("dialog");
    const submit = dialog.locator("[type=submit]");
    await dialog.getByLabel(/^名称/).fill("R&D (dev) #1");
    await dialog.getByText("名称不能包含“&”。").waitFor();
    assert.ok(await submit.isDisabled());
    await keepPicture(page, "namespace-name-zh");
    await dialog.getByLabel(/^名称/).fill("研发 (dev) 1");
    await becomes(() => submit.isDisabled(), false);
  },
  { language: "zh-CN" },
);
