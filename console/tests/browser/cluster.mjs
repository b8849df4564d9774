/** Nodes that are taken out of service, and clients that move. */
import assert from "node:assert/strict";
import {
  ask,
  becomes,
  button,
  change,
  changes,
  keepPicture,
  open,
  plan,
  rewrite,
  test,
} from "./kit.mjs";
import { orders } from "./sample.mjs";

const last = plan.nodes.at(-1);
const nodeRow = page => page.getByRole("row").filter({ hasText: last });

const isDraining = async () => (await ask("nacre/admin/drain", { node: last })).draining;

test("a node is taken out of service, and put back", async page => {
  await open(page, "cluster", "table");
  const drain = async () => {
    await change(page, "Drain…", "Drain", {}, nodeRow(page));
    // A later update of the row would replace the button that is pressed next.
    await button(nodeRow(page), "Undrain…").waitFor();
  };
  await changes(page, isDraining, drain, true);
  await drain();
  await becomes(isDraining, true);
  await change(page, "Undrain…", "Undrain", {}, nodeRow(page));
  await becomes(isDraining, false);
});

test("clients are spread over all nodes", async page => {
  await open(page, "clients", "table");
  await change(page, "Rebalance…", "Rebalance");
  await page.getByText("Connections are balanced.").waitFor();
});

test("a drain with gRPC clients stays in the node's row until it can be stopped", async page => {
  const progress = () => ask("nacre/admin/drain", { node: last });
  const spread = async () => {
    await ask("nacre/admin/connections/rebalance", {}, { method: "POST" });
    return (await progress()).clients > 0;
  };
  await becomes(spread, true);
  await open(page, "cluster", "table");
  await change(page, "Drain…", "Drain", {}, nodeRow(page));
  await nodeRow(page).getByText("don't stop it yet").waitFor();
  await page.reload();
  await nodeRow(page).getByText("Load balancers must notice").waitFor();
  await keepPicture(page, "drain-waits");
  await nodeRow(page).getByText("safe to stop").waitFor();
  const { canStop, clients } = await progress();
  assert.deepEqual({ canStop, clients }, { canStop: true, clients: 0 });
  await keepPicture(page, "drain-done");
  await open(page, `node/${last}`, "text=drained, safe to stop");
  await ask("nacre/admin/drain", { node: last }, { method: "DELETE" });
  await page.getByText("Ready", { exact: true }).waitFor();
  await becomes(spread, true);
});

/** Shows the clients as if the nodes had so many. A node without any is drained. */
async function showClients(page, counts) {
  await page.goto("about:blank");
  await rewrite(page, "admin/connections", x => {
    if (x.joined) return;
    x.nodes = plan.nodes.map((address, i) => ({
      address,
      clients: counts[i],
      takesClients: counts[i] > 0,
    }));
  });
  await open(page, "clients", "table");
}

test("a rebalance promises a drained node no clients, and uneven ones are not balanced", async page => {
  await showClients(page, [1, 8, 6]);
  await button(page, "Rebalance…").waitFor();
  assert.equal(await page.getByText("Connections are balanced.").count(), 0);
  await showClients(page, [8, 7, 0]);
  await page.getByText("Connections are balanced.").waitFor();
  await showClients(page, [14, 2, 0]);
  await button(page, "Rebalance…").click();
  for (const x of ["14 → 8", "2 → 8", "0 → 0"])
    await page.getByRole("dialog").getByText(x).waitFor();
  await keepPicture(page, "rebalance-drained");
});

test("a service is compared on all nodes", async page => {
  await open(page, "cluster", "table");
  await page.getByLabel("Service", { exact: true }).fill(orders.name);
  await page.getByRole("button", { name: "Compare nodes" }).click();
  await page.getByText(`All nodes have the same ${orders.instances.length} clients`).waitFor();
  await page.getByLabel("Service", { exact: true }).fill("nothing");
  await page.getByRole("button", { name: "Compare nodes" }).click();
  await page.getByText("No node has instances of this service.").waitFor();
});
