/** How people get to a page, and what the start page tells them. */
import assert from "node:assert/strict";
import { publish } from "./config-steps.mjs";
import { ask, becomes, button, open, test } from "./kit.mjs";
import { finance, gateway, orders, production } from "./sample.mjs";

test("the start page shows services without healthy instances, and waiting reviews", async page => {
  const instance = { serviceName: "failing", ip: "127.0.0.1", port: 1, namespaceId: production.id };
  await ask("v3/client/ns/instance", { ...instance, enabled: false }, { method: "POST" });
  await open(page, "", `text=No healthy instances: failing in ${production.name}`);
  await page.getByText(`Awaiting review in ${finance.name}`).waitFor();
  await page.getByRole("link", { name: /^Reviews \d/ }).waitFor();
  assert.equal(await page.getByText("Nothing needs attention").count(), 0);
});

test("a paused console reads new pages once, and shows their age", async page => {
  await open(page, "services?ns=public", `text=${orders.name}`);
  await button(page, "Live").click();
  await page.getByRole("link", { name: orders.name, exact: true }).click();
  await page.getByRole("table").getByText(orders.instances[0].address).waitFor();
  await page.getByText(/Live updates are paused. Last updated/).waitFor();
});

test("Enter waits for the results of the whole text", async page => {
  for (const x of ["basket-admin.txt", "basket-service.txt"]) await publish(x, "1");
  await open(page, "namespaces", "table");
  await page.getByRole("combobox", { name: "Search" }).fill("basket-");
  await page.getByRole("option", { name: "basket-admin.txt" }).waitFor();
  await page.keyboard.insertText("service.txt");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "basket-service.txt" }).waitFor();
});

test("a search has a page with all its results", async page => {
  await open(page, "namespaces", "table");
  await page.getByRole("combobox", { name: "Search" }).fill("-service");
  await page.getByRole("option", { name: "Show all results" }).click();
  await page
    .getByRole("row", { name: `${orders.name} Service` })
    .filter({ hasText: production.name })
    .waitFor();
});

test("bookmarks of Nacos lead to the same pages", async page => {
  const ns = `namespace=${production.id}&namespaceShowName=x`;
  for (const [address, wanted] of [
    [
      `configurationManagement?dataId=${gateway}&group=&appName=&${ns}`,
      `configurations?ns=${production.id}&dataId=${gateway}`,
    ],
    [
      `configdetail?serverId=center&dataId=${gateway}&group=DEFAULT_GROUP&${ns}`,
      `configurations/${gateway}?ns=${production.id}`,
    ],
    [
      `historyRollback?dataId=${gateway}&group=G&namespace=`,
      `configurations/G%40%40${gateway}?ns=public&tab=history`,
    ],
    ["serviceManagement?namespace=undefined", "services?ns=public"],
    [
      `serviceDetail?name=${orders.name}&groupName=DEFAULT_GROUP&${ns}`,
      `services/${orders.name}?ns=${production.id}`,
    ],
    ["clusterManagement", "cluster?ns=public"],
    ["login", "?ns=public"],
  ]) {
    await page.goto(`${page.address}index.html#/${address}`);
    await becomes(() => new URL(page.url()).hash, `#/${wanted}`);
    await page.locator("main h1").waitFor();
  }
});

test("Back returns to the scroll position", async page => {
  await page.setViewportSize({ width: 1366, height: 400 });
  await open(page, `configurations?ns=${production.id}`, "table");
  await page.evaluate("scrollTo(0, 300)");
  await becomes(() => page.evaluate("history.state?.scrollY"), 300);
  await open(page, "namespaces", "text=Namespace ID");
  await becomes(() => page.evaluate("scrollY"), 0);
  await page.goBack();
  await becomes(() => page.evaluate("scrollY"), 300);
});
