/** Permissions, dialogs and lists while somebody else changes what they are based on. */
import assert from "node:assert/strict";
import { arrive, becomes, button, keepPicture, open, test } from "./kit.mjs";
import {
  addUser,
  instanceOf,
  nowhere,
  permissionOf,
  post,
  publish,
  register,
  remove,
  submit,
  withdraw,
} from "./live-steps.mjs";

test("live: a user loses a permission, gets it back, and still has the typed text", async () => {
  await addUser("alice", "public");
  await publish("own.txt", "stored");
  const { page, context } = await arrive({ user: "alice" });
  const denied = page.getByRole("heading", { name: "Access denied" });
  await open(page, "configurations/own.txt?ns=public", ".cm-content >> text=stored");
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(" and typed");
  await remove("v3/auth/permission", permissionOf("alice", "public"));
  await denied.waitFor();
  await open(page, "configurations?ns=public", "text=Access denied");
  await post("v3/auth/permission", permissionOf("alice", "public"));
  await page.getByRole("link", { name: "own.txt" }).click();
  await page.locator(".cm-content >> text=stored and typed").waitFor();
  await context.close();
});

test("live: a deleted user gets the login", async () => {
  await addUser("bob", "public");
  const { page, context } = await arrive({ user: "bob" });
  await open(page, "services?ns=public");
  await remove("v3/auth/user", { username: "bob" });
  await page.getByText("Your session has expired").waitFor();
  await page.getByLabel("Username").waitFor();
  await context.close();
});

test("live: a list returns to its first page when the shown one is gone", async page => {
  const ports = Array.from({ length: 130 }, (_, i) => 1000 + i);
  for (const x of ports) await register("many", x);
  await open(page, "services/many?ns=public", "text=1–100 of 130");
  await button(page, "Next").click();
  await page.getByText("101–130 of 130").waitFor();
  await remove("v3/admin/ns/instance", instanceOf("many", ports.pop()));
  await page.getByText("101–129 of 129").waitFor();
  for (const x of ports.slice(80)) await remove("v3/admin/ns/instance", instanceOf("many", x));
  await becomes(() => page.locator("main tbody").getByRole("checkbox").count(), 80);
});

test("live: a withdrawn draft can't be approved in an open dialog", async page => {
  const id = await submit("withdrawn.txt");
  await open(page, `drafts/${id}?ns=reviewed`);
  await button(page, "Approve…").click();
  const approve = button(page.getByRole("dialog"), "Approve");
  await becomes(() => approve.isEnabled(), true);
  await withdraw(id);
  await page.getByText("This draft can no longer be approved.").waitFor();
  assert.equal(await approve.isEnabled(), false);
  await keepPicture(page, "live-withdrawn");
});

test(
  "live: what the node asks Nacos for is read again, but rarely",
  async page => {
    const path = "nacre/admin/bridges";
    const asksNacos = /bridges\/(verdict|clients)/;
    const times = new Map();
    page.on("request", x => {
      const url = decodeURIComponent(x.url());
      if (asksNacos.test(url)) times.set(url, [...(times.get(url) ?? []), Date.now()]);
    });
    await post(path, { name: "rare", servers: nowhere });
    try {
      await open(page, "bridges", "text=rare");
      await becomes(() => times.size > 0 && [...times.values()].every(x => x.length > 1), true);
    } finally {
      await page.goto("about:blank");
      await remove(path, { name: "rare" });
    }
    for (const [url, [first, second]] of times) {
      assert.doesNotMatch(url, /admin\/live/);
      assert.ok(second - first > 4_000, `${url} after ${second - first} ms`);
    }
  },
  { expects: /bridges\/(verdict|clients)/ },
);
