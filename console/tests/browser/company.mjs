/** Users of an OIDC provider. tests/system/console/company_users.py prepares their tokens. */
import assert from "node:assert/strict";
import { arrive, ask, becomes, button, change, keepPicture, open, plan, test } from "./kit.mjs";

const post = (path, fields) => ask(path, fields, { method: "POST" });
const remove = (path, fields) => ask(path, fields, { method: "DELETE" });
const as = user => ({ Authorization: `Bearer ${plan.tokens[user]}` });
const nameOf = async user => (await ask("nacre/admin/me", {}, { headers: as(user) })).user;
const permissionOf = role => ({ role, resource: "public:*:*", action: "rw" });

async function allow(name) {
  await post("v3/auth/user", { username: name });
  await post("v3/auth/role", { username: name, role: name });
  await post("v3/auth/permission", permissionOf(name));
}

const notice = page => page.getByRole("heading", { name: "You have no permissions" });

/** Collects the texts of alerts, however briefly they appear. */
const watchAlerts = page =>
  page.addInitScript(() => {
    const { document, MutationObserver } = globalThis;
    globalThis.alerts = [];
    new MutationObserver(() => {
      for (const x of document.querySelectorAll("[role=alert]"))
        if (x.textContent) globalThis.alerts.push(x.textContent);
    }).observe(document, { childList: true, subtree: true });
  });

const isTooWide = page => page.evaluate("document.body.scrollWidth > innerWidth");

const refusedUpdates = /status 403: GET .*admin\/live/;

test(
  "company: the console follows the first and the last permission",
  async page => {
    const name = await nameOf("carol");
    assert.match(name, /^oidc:carol#.{28}$/);
    let refusals = 0;
    page.on("response", x => (refusals += Number(x.status() >= 400)));
    const waitQuietly = async () => {
      await notice(page).waitFor();
      for (let i = 0; i < 2; ++i) await page.waitForResponse(/admin\/me/);
      const before = refusals;
      await page.waitForResponse(/admin\/me/);
      assert.equal(refusals, before);
      assert.ok(refusals <= 2, `${refusals} refused requests`);
      refusals = 0;
    };
    await watchAlerts(page);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.goto(page.address);
    await waitQuietly();
    await page.getByRole("listitem").getByText("developers").waitFor();
    assert.equal(await page.getByRole("navigation").count(), 0);
    await keepPicture(page, "company-no-permissions");
    await page.getByRole("button", { name: "Copy" }).click();
    await becomes(() => page.evaluate("navigator.clipboard.readText()"), name);

    await allow(name);
    // Until the page has loaded, each part that appears sends another request.
    const isLoaded = page.waitForRequest(/admin\/live\?.*configs%2Fmissing.*revision=/);
    await page.getByRole("link", { name: "Configurations", exact: true }).click();
    await page.getByRole("heading", { name: "Configurations", exact: true }).waitFor();
    await isLoaded;
    await remove("v3/auth/permission", permissionOf(name));
    await waitQuietly();

    await allow("group:developers");
    await page.getByRole("heading", { name: "Configurations", exact: true }).waitFor();
    await remove("v3/auth/user", { username: "group:developers" });
    await notice(page).waitFor();
    assert.deepEqual(await page.evaluate("alerts"), []);
  },
  { user: "carol", expects: refusedUpdates },
);

test(
  "company: a user without permissions logs out, in Chinese on a phone",
  async page => {
    await open(page, "services", "text=你没有任何权限");
    await page.getByText(await nameOf("dave")).waitFor();
    assert.equal(await isTooWide(page), false);
    await keepPicture(page, "company-no-permissions-zh");
    // Otherwise, the next page would get the token again.
    await page.evaluate("localStorage.setItem('visited', 'yes')");
    await button(page, "退出").click();
    await button(page, "使用公司账号登录").waitFor();
  },
  { user: "dave", language: "zh-CN", width: 390 },
);

test("company: pages show a name with its account", async page => {
  const name = await nameOf("frank");
  await allow(name);
  const config = { namespaceId: "public", groupName: "DEFAULT_GROUP", dataId: "shop.txt" };
  const byFrank = { method: "POST", headers: as("frank") };
  await ask("v3/console/cs/config", { ...config, content: "first" }, byFrank);
  await ask("nacre/admin/review", { namespaceId: "public" }, { method: "PUT" });
  await ask("nacre/admin/drafts", { ...config, content: "second" }, byFrank);
  const places = {
    overview: "",
    configuration: "configurations/shop.txt?ns=public",
    history: "configurations/shop.txt?ns=public&tab=history",
    drafts: "drafts?ns=public",
    draft: "drafts/1?ns=public",
    users: "users",
    roles: "users?tab=roles",
    audit: "audit",
  };
  const tooWide = [];
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 900 });
    for (const [title, place] of Object.entries(places)) {
      await page.goto("about:blank");
      await open(page, place, `text=${name}`);
      await keepPicture(page, `company-${title}-${width}`);
      if (await isTooWide(page)) tooWide.push(`${title} at ${width}`);
    }
  }
  assert.deepEqual(tooWide, []);
  const frank = await arrive({ user: "frank" });
  await open(frank.page, "users", `text=${name}`);
  await frank.page.locator("aside").getByTitle(name).waitFor();
  assert.ok(await frank.page.locator("aside").evaluate(x => x.scrollWidth <= x.clientWidth));
  await keepPicture(frank.page, "company-own-rights");
  assert.deepEqual(frank.complaints, []);
  await frank.context.close();
});

test("company: the users page says which administrators it can't count", page =>
  open(page, "users", "text=Administrators with a company login are not counted."));

test("company: an entry is created by the copied name, and its removal ends the logins", async page => {
  const name = await nameOf("erin");
  const erin = await arrive({ user: "erin" });
  await erin.page.goto(erin.page.address);
  await notice(erin.page).waitFor();
  await open(page, "users", "table");
  await change(page, "Create user…", "Create", { Name: name, "Access to": { option: "public" } });
  await erin.page.getByRole("navigation", { name: "Menu" }).waitFor();

  await button(page.getByRole("row", { name }), "Delete…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("They can log in again").waitFor();
  await dialog.getByText(`nacre users remove '${name}'`).waitFor();
  await keepPicture(page, "company-remove");
  await button(dialog, "Delete").click();
  await page.getByText(`Deleted ${name}. Their logins have ended.`).waitFor();
  await erin.page.getByText("Your session has expired").waitFor();
  await erin.context.close();
});

test("company: the removal of an entry for the other kind of login claims no ended logins", async page => {
  const name = "ldap:gina";
  await allow(name);
  await open(page, "users", "table");
  await button(page.getByRole("row", { name }), "Delete…").click();
  await button(page.getByRole("dialog"), "Delete").click();
  await page
    .getByText(`Deleted ${name}. Ending their logins needs this kind of company login`)
    .waitFor();
});

test("company: Check access doesn't allow a label that no account has", async page => {
  await allow("oidc:frank");
  await open(page, "users", "table");
  const check = page.locator("section").filter({ hasText: "Check access" }).last();
  await check.getByLabel("Name", { exact: true }).fill("app.yaml");
  await check.getByLabel("User").selectOption("oidc:frank");
  await check.getByText("oidc:frank applies to nobody").waitFor();
  await keepPicture(page, "company-unused");
  await check.getByLabel("User").selectOption("nacos");
  await check.getByText("Allowed: nacos").waitFor();
  await remove("v3/auth/user", { username: "oidc:frank" });
});
