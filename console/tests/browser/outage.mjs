/** Nodes that are killed or frozen while their pages are open. */
import assert from "node:assert/strict";
import { arrive, ask, becomes, button, keepPicture, open, order, plan, test } from "./kit.mjs";
import { orders } from "./sample.mjs";

test(
  "pages say why they are old or can't change anything, until the nodes are back",
  async page => {
    await open(page, "services?ns=public", `text=${orders.name}`);
    const { context, page: other, complaints: others } = await arrive({ node: 1 });
    await open(other, "services?ns=public", `text=${orders.name}`);

    await order("kill", 0);
    const lost = page.getByText("is not responding");
    await lost.waitFor();
    await page.getByRole("link", { name: "Audit log" }).click();
    // The files of `--console` load without a node.
    if (!plan.console) await page.getByText("Page not loaded").waitFor();
    await lost.waitFor();
    await open(other, "cluster", "text=1 of 3 nodes is down");

    await order("kill", 2);
    await open(other, "services?ns=public", `text=${orders.name}`);
    const stuck = other.getByText("so changes are disabled");
    await stuck.waitFor();
    assert.ok(await button(other, "Create service…").isDisabled());

    await order("start", 2);
    await stuck.waitFor({ state: "detached" });
    await order("start", 0);
    await page.getByRole("heading", { name: "Audit log" }).waitFor();
    await lost.waitFor({ state: "detached" });
    await open(page, "cluster", "text=All 3 nodes are healthy");

    assert.deepEqual(others, []);
    await context.close();
  },
  { expects: /net::ERR_(CONNECTION|EMPTY|SOCKET_NOT_CONNECTED)/ },
);

test("the row of a frozen node follows its state", async page => {
  const row = page.getByRole("row").filter({ hasText: plan.nodes[2] });
  const state = async () =>
    (await ask("nacre/admin/cluster", {}, { node: 0 })).members.find(
      x => x.address === plan.nodes[2],
    ).state;
  await open(page, "cluster", "text=All 3 nodes are healthy");
  await order("freeze", 2);
  try {
    // A page that waits for the frozen node skips this state.
    await row.getByText(/unresponsive|down/).waitFor();
    assert.match(await row.innerText(), /unresponsive[^]*unknown/);
    await keepPicture(page, "frozen-node");
    await becomes(state, "DOWN");
    await row.getByText("down").waitFor();
  } finally {
    await order("thaw", 2);
  }
  await page.getByText("All 3 nodes are healthy").waitFor();
});

test(
  "a frozen node is reported within 40 s, and the page recovers",
  async page => {
    await open(page, "cluster", "text=All 3 nodes are healthy");
    await page.clock.pauseAt(await page.evaluate("Date.now() + 5000"));
    await order("freeze", 0);
    // An answer that was on its way starts the wait again, so the time passes in steps.
    const lost = page.getByText("is not responding");
    for (let s = 0; s < 40; ++s) await page.clock.runFor(1000);
    await lost.waitFor();
    await page.getByText(/Last updated \d+ sec ago/).waitFor();
    assert.equal(await page.getByText("nodes are healthy").count(), 0);
    await order("thaw", 0);
    await page.clock.resume();
    await page.getByText("All 3 nodes are healthy").waitFor();
    await lost.waitFor({ state: "detached" });
  },
  { hasOwnClock: true },
);
