/** Nodes that are killed while their pages are open. */
import assert from "node:assert/strict";
import { arrive, button, open, order, test } from "./kit.mjs";
import { orders } from "./sample.mjs";

test(
  "pages say why they are old or can't change anything, until the nodes are back",
  async page => {
    await open(page, "services?ns=public", `text=${orders.name}`);
    const { context, page: other, complaints: others } = await arrive({ node: 1 });
    await open(other, "services?ns=public", `text=${orders.name}`);

    await order("kill", 0);
    const lost = page.getByText("No answer from");
    await lost.waitFor();
    await open(other, "cluster", "text=1 of 3 nodes are down");

    await order("kill", 2);
    await open(other, "services?ns=public", `text=${orders.name}`);
    const stuck = other.getByText("nothing can be changed");
    await stuck.waitFor();
    assert.ok(await button(other, "Create a service…").isDisabled());

    await order("start", 2);
    await stuck.waitFor({ state: "detached" });
    await order("start", 0);
    await lost.waitFor({ state: "detached" });
    await open(page, "cluster", "text=All 3 nodes work");

    assert.deepEqual(others, []);
    await context.close();
  },
  { expects: /net::ERR_(CONNECTION|EMPTY)/ },
);
