/** Nodes that are taken out of service, and clients that move. */
import { ask, becomes, button, change, changes, open, plan, test } from "./kit.mjs";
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

test(
  "the message about a drain continues after a failed read",
  async page => {
    const answers = [{ status: 503 }, { json: { canStop: true } }];
    await page.route(/admin\/drain/, route =>
      route.fulfill(
        route.request().method() === "GET" ? answers.shift() : { json: { draining: true } },
      ),
    );
    await open(page, "cluster", "table");
    await change(page, "Drain…", "Drain", {}, nodeRow(page));
    await page.locator(".said").getByText("is safe to stop").waitFor();
  },
  { expects: /status 503/ },
);

test("clients are spread over all nodes", async page => {
  await open(page, "clients", "table");
  await change(page, "Rebalance…", "Rebalance");
  await page.getByText("Connections are balanced.").waitFor();
});

test("a service is compared on all nodes", async page => {
  await open(page, "cluster", "table");
  await page.getByLabel("Service", { exact: true }).fill(orders.name);
  await page.getByRole("button", { name: "Compare nodes" }).click();
  await page.getByText(`All nodes have the same ${orders.instances.length} clients`).waitFor();
});
