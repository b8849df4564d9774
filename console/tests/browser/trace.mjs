/** The way of a change through the nodes, and late subscribers. */
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { addRepair } from "./inspector-answers.mjs";
import { ask, becomes, open, order, plan, test } from "./kit.mjs";
import { orders, strange } from "./sample.mjs";

const register = (serviceName, more) =>
  ask(
    "v3/admin/ns/instance",
    { serviceName, ip: "10.7.1.9", port: 8080, ...more },
    { method: "POST" },
  );

const openTrace = (page, name, content = ".lanes") =>
  open(page, `services/${name}?ns=public&tab=trace`, content);

/** The lanes that each arrow joins on the screen, such as `1>0`. */
const arrows = page =>
  page
    .locator(".lanes")
    .first()
    .evaluate(picture => {
      const lanes = [...picture.querySelectorAll("ul span")].map(
        x => x.getBoundingClientRect().left + 8,
      );
      return [...picture.querySelectorAll(".arrow")].map(x => {
        const { left, right } = x.getBoundingClientRect();
        const ends = x.matches(".back") ? [right, left] : [left, right];
        return (
          ends.map(y => lanes.findIndex(z => Math.abs(y - z) < 10)).join(">") +
          (x.matches(".open") ? " open" : "")
        );
      });
    });

test("trace: a registration goes from its node to both others", async page => {
  await register("traced");
  await openTrace(page, "traced");
  await becomes(() => page.getByText("received from").count(), 2);
  await page.getByText("client-shard · client 10.7.1.9:8080").waitFor();
  assert.match((await arrows(page)).sort().join(), /^(0>1,0>2|1>0,1>2|2>0,2>1)$/);
});

test("trace: a persistent instance is committed on each node", async page => {
  await register("traced-persistent", { ephemeral: false });
  await openTrace(page, "traced-persistent");
  await becomes(() => page.locator(".lanes").first().getByText("RaftCommit").count(), 3);
});

for (const width of [1366, 375])
  test(
    `trace: a lost sync and its repair at ${width} pixels`,
    async page => {
      await addRepair(page);
      await openTrace(page, orders.name);
      await page.getByText("repair by verify").waitFor();
      assert.deepEqual(await arrows(page), ["1>0 open", "1>2 open", "0>1", "1>0"]);
      assert.ok((await page.evaluate("document.body.scrollWidth")) <= width);
    },
    { width },
  );

test("trace: lanes and steps show the port of a node, also the usual one", async page => {
  const nodes = ["127.0.0.1:8848", "127.0.0.1:8858", "127.0.0.1:8868"];
  await addRepair(page, nodes);
  await openTrace(page, orders.name);
  assert.deepEqual(await page.locator(".lanes ul a").allInnerTexts(), nodes);
  await page.getByText(`sent to ${nodes[0]}`).first().waitFor();
});

test("trace: it is only read while it is shown", async page => {
  let isRead = false;
  page.on("request", x => {
    if (x.url().includes("admin/live")) isRead = x.url().includes("trace");
  });
  await openTrace(page, orders.name, "text=The trace is complete");
  assert.ok(isRead);
  await page.getByRole("link", { name: "History" }).click();
  await becomes(() => isRead, false);
});

test("trace: a silent subscriber is late until it asks again", async page => {
  const socket = createSocket("udp4").bind(0, "127.0.0.1");
  await once(socket, "listening");
  const fields = {
    serviceName: "traced-late",
    clientIP: "127.0.0.1",
    udpPort: socket.address().port,
    app: strange,
  };
  const poll = () =>
    ask("v1/ns/instance/list", fields, { headers: { "User-Agent": "Nacos-Java-Client:v1.4.6" } });
  await register("traced-late");
  await open(page, "services/traced-late?ns=public&tab=subscribers", "text=No subscribers");
  await poll();
  await register("traced-late", { port: 8081 });
  await page.getByRole("table", { name: "Late subscribers" }).getByText(strange).waitFor();
  await poll();
  await page.getByText("1 of 1 subscriber has confirmed").waitFor();
  socket.close();
});

test("trace: a frozen node is unknown, and a starting one loads a snapshot", async page => {
  await register("traced-frozen", { ephemeral: false });
  await openTrace(page, "traced-frozen");
  await order("freeze", 2);
  try {
    await page.locator(".lanes .unknown").getByText(plan.nodes[2]).first().waitFor();
  } finally {
    await order("kill", 2);
    await order("start", 2);
  }
  await page.locator("summary").getByText("snapshot loaded").first().waitFor();
  await open(page, "cluster", "text=All 3 nodes are healthy");
});
