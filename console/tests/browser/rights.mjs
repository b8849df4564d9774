/** Pages of users with few rights have no button that the node would refuse. */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { open, test } from "./kit.mjs";
import { pagesOf } from "./pages.mjs";
import { orders, production, users } from "./sample.mjs";

let visits = 0;

/** Fills in and confirms the dialog that a button has opened, and takes the change back. */
async function confirm(page, dialog) {
  for (const x of await dialog.locator("input[required]").all())
    if (!(await x.inputValue())) await x.fill("1");
  const button = dialog.locator("[type=submit]");
  // It stays off if the fields mean something that the user may not do.
  if (await button.isDisabled()) return page.keyboard.press("Escape");
  await button.click();
  await dialog.or(page.getByRole("alert")).waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Close", exact: true }).waitFor();
  const undo = page.getByRole("button", { name: "Undo" });
  if ((await undo.count()) === 0) return; // nothing had to be changed
  const isChange = x => x.request().method() !== "GET";
  await Promise.all([page.waitForResponse(isChange), undo.click()]);
}

/** Pages that show the same share their reads, so a new page could lack the latest change. */
async function shareNoReads(page) {
  await page.route(/\/admin\/live\?/, route => {
    const url = new URL(route.request().url());
    const parts = url.searchParams.getAll("part");
    url.searchParams.delete("part");
    for (const x of parts)
      url.searchParams.append("part", `${x}${x.includes("?") ? "&" : "?"}visit=${visits}`);
    return route.continue({ url: url.href });
  });
}

/** Presses every button of a page. A request that the node refuses makes the test fail. */
async function pressAll(page, x, mayChange) {
  const main = page.locator("main");
  const buttons = main.getByRole("button", { disabled: false }).filter({ visible: true });
  const prepare = async () => {
    await page.goto("about:blank");
    ++visits;
    await open(page, x.place, x.content);
    for (const box of await main.getByRole("checkbox").all()) await box.check();
  };
  await shareNoReads(page);
  await prepare();
  const names = await buttons.evaluateAll(all => all.map(y => y.ariaLabel ?? y.textContent));
  for (const name of new Set(names)) {
    if (name === "Full screen") continue; // it covers the other buttons
    const next = main.getByRole("button", { name, exact: true }).first();
    if (!(await next.isVisible())) await prepare(); // another button has hidden it
    await next.click();
    // On a busy machine, a dialog appears after the click has ended.
    await page.evaluate(
      () =>
        new Promise(done =>
          globalThis.requestAnimationFrame(() => globalThis.requestAnimationFrame(done)),
        ),
    );
    const dialog = page.getByRole("dialog");
    if ((await dialog.count()) === 0) continue;
    assert.ok(mayChange, `"${name}" opens a dialog`);
    await confirm(page, dialog);
    await prepare();
  }
}

test(
  "a user starts in a namespace that the user may read",
  page => open(page, "services", `text=${orders.name}`),
  { user: users.reader },
);

test(
  "a user without a permission in a namespace is told so",
  async page => {
    for (const x of ["drafts", "services", "configurations", "ai"]) {
      await open(page, `${x}?ns=public`, "text=Access denied");
      assert.equal(await page.getByText(/has no|No services|No open/).count(), 0);
    }
  },
  { user: users.reader },
);

test(
  "a writer is told that an SQL file needs an administrator",
  async page => {
    await open(page, "configurations", "table");
    await page.getByRole("button", { name: "Import…" }).click();
    const file = { name: "nacos.sql", mimeType: "text/plain", buffer: Buffer.from("SELECT 1;") };
    await page.locator("input[type=file]").setInputFiles(file);
    await page.getByText("Only administrators can import SQL files here").waitFor();
  },
  { user: users.author },
);

// The buttons of all actors have figures in their names, which change all the time.
const without = /^(compare|actors)/;
const pages = pagesOf(production.id).filter(x => !without.test(x.name));
for (const user of [users.reader, users.editor])
  for (const x of pages)
    test(`${user} on page ${x.name}`, page => pressAll(page, x, user === users.editor), { user });
