/** Namespaces, users, roles and logins. */
import assert from "node:assert/strict";
import { ask, becomes, button, change, changes, open, plan, test } from "./kit.mjs";
import { production, strange, users } from "./sample.mjs";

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
    change(page, "Create a namespace…", "Create", { Name: "test", Description: strange });
  await changes(page, namespace("test"), create, ["test", strange]);
  await create();
  const test = row(page, /^test /);
  const edit = () => change(page, "Change…", "Change", { "Shown name": strange }, test);
  await changes(page, namespace("test"), edit, [strange, strange]);
  const remove = () => change(page, "Remove…", "Remove", {}, test);
  await changes(page, namespace("test"), remove, undefined);
});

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

async function logIn(page, user, password) {
  await page.getByLabel("User", { exact: true }).fill(user);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await button(page, "Log in").click();
}

const name = `${strange} 2`;

test("a user is added, gets permissions and another password, and is removed", async page => {
  await open(page, "users", "table");
  await change(page, "Add a user…", "Add", { Name: name, Password: "first" });
  await becomes(accepts(name, "first"), true);
  const user = page.getByRole("row").filter({ has: page.getByText(name, { exact: true }) });
  const allow = async () => {
    await button(user, "Permissions…").click();
    await page.getByRole("dialog").getByLabel("Namespace").selectOption(production.id);
    await button(page.getByRole("dialog"), "Allow").click();
    await button(page.getByRole("dialog"), "Save").click();
  };
  await changes(page, permissions(name), allow, [`${production.id}:*:* r`]);
  await change(page, "Password…", "Change", { Password: "second" }, user);
  await becomes(accepts(name, "second"), true);
  assert.equal(await accepts(name, "first")(), false);
  await change(page, "Remove…", "Remove", {}, user);
  await becomes(accepts(name, "second"), false);
});

test("a role is added, changed and removed", async page => {
  await open(page, "users?tab=roles", "table");
  await button(page, "Add a role…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("auditors");
  await dialog.getByLabel(users.reader, { exact: true }).check();
  await button(dialog, "Add").click();
  const role = row(page, /^auditors /);
  const allow = async () => {
    await button(role, "Change…").click();
    await dialog.getByLabel("What").selectOption("all services");
    await button(dialog, "Allow").click();
    await button(dialog, "Save").click();
  };
  const before = [`${production.id}:*:* r`];
  const after = [`${production.id}:*:* r`, "public:*:naming/* r"];
  await changes(page, permissions(users.reader), allow, after);
  await role.getByText("nothing").waitFor();
  await allow();
  await role.getByText("read all services in public").waitFor();
  const remove = () => change(page, "Remove…", "Remove", {}, role);
  await changes(page, permissions(users.reader), remove, before);
  await remove();
  await becomes(permissions(users.reader), before);
});

test(
  "a login ends with the page, and a password can be changed",
  async page => {
    // This user has no rights, so the pages are nearly empty.
    await open(page, `services?ns=${production.id}`);
    await logIn(page, strange, "wrong");
    await page.getByText("This user and password don't belong together").waitFor();
    await logIn(page, strange, plan.passwords[strange]);
    await button(page, strange).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("New password").fill("changed");
    await button(dialog, "Change").click();
    await becomes(accepts(strange, "changed"), true);
    await button(page, "Log out").click();
    await button(page, "Log in").waitFor();
  },
  { user: "", expects: /status 403: POST .*login/ },
);
