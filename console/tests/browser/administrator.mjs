/** Without authentication, some actions need an administrator. At first, the nodes must have none. */
import assert from "node:assert/strict";
import {
  ask,
  becomes,
  button,
  change,
  keepPicture,
  logIn,
  open,
  order,
  plan,
  test,
} from "./kit.mjs";

const command = "sudo nacre password nacos";
const path = "nacre/admin/bridges";
const name = "unreachable";
const askFirstNode = (fields, method) =>
  ask(path, fields, { method, node: 0, headers: plan.credential });
const isPaused = async () => (await ask(path)).bridges.find(x => x.name === name)?.paused;

const languages = [
  { language: "en-GB", pause: "Pause…", title: "Administrator required", logIn: "Log in" },
  { language: "zh-CN", pause: "暂停…", title: "需要管理员", logIn: "登录" },
];

const needed = (page, title = languages[0].title) => page.getByRole("dialog", { name: title });

/** A test with a bridge. Nothing listens on the port of its Nacos. */
const testBridge = (title, steps, options) =>
  test(
    title,
    async page => {
      await askFirstNode({ name, servers: "http://127.0.0.1:1" }, "POST");
      try {
        await open(page, "bridges?ns=public", `text=${name}`);
        await steps(page);
      } finally {
        await page.goto("about:blank");
        await askFirstNode({ name }, "DELETE");
      }
    },
    { expects: /bridges\/clients/, ...options },
  );

for (const { language, ...words } of languages)
  testBridge(
    `administrator: an action and the users page say how to create one, ${language}`,
    async page => {
      await button(page, words.pause).click();
      await needed(page, words.title).getByText(command).waitFor();
      await keepPicture(page, `administrator-dialog-${language}`);
      await button(needed(page, words.title), words.logIn).click();
      await page.locator(".login").getByText(command).waitFor();
      await keepPicture(page, `administrator-login-${language}`);
      await open(page, "users", ".answer");
      await page.getByText(command).waitFor();
      await keepPicture(page, `administrator-users-${language}`);
    },
    { language },
  );

if (plan.nodes.length > 1)
  test("administrator: drains, rebalances and restarts ask for one first", async page => {
    const asks = async name => {
      await button(page, name).click();
      await button(needed(page), "Cancel").click();
    };
    await open(page, "cluster", "table");
    await asks("Drain…");
    await open(page, "clients", "table");
    await asks("Rebalance…");
    await open(page, "actors?tab=list&kind=distro-verify", "table");
    await button(page.getByRole("table"), "distro-verify").click();
    await asks("Restart…");
  });

testBridge("administrator: a new one logs in, returns to the page, and can act", async page => {
  const before = page.url();
  await button(page, "Pause…").click();
  await needed(page).getByText(command).waitFor();
  await order("password", 0);
  await button(needed(page), "Log in").click();
  await logIn(page, "nacos");
  await button(page, "Log out").waitFor();
  assert.equal(page.url(), before);
  await change(page, "Pause…", "Pause");
  await becomes(isPaused, true);
});

test("administrator: once there is one, the users page only asks for the login", async page => {
  await order("password", 0);
  await open(page, "users?tab=roles", "text=Log in as an administrator to continue.");
  assert.equal(await page.getByText(command).count(), 0);
  await page.getByRole("link", { name: "Log in" }).click();
  await logIn(page, "nacos");
  await page.getByRole("table", { name: "Roles" }).waitFor();
});

test("administrator: the login doesn't return to another site", async page => {
  await order("password", 0);
  await open(page, "login?back=http://console.test/");
  await logIn(page, "nacos");
  await button(page, "Log out").waitFor();
  assert.equal(page.url(), `${page.address}#/?ns=public`);
});
