/** Changes of instances. Each is seen at another node, and taken back. */
import { ask, change, changes, open, test } from "./kit.mjs";
import { database, orders, payments, production, strange } from "./sample.mjs";

const reason = { Reason: strange };

/** An operator has changed the weight of the last one. */
const [first, second, third, changed] = orders.instances;

/** What callers get of an instance, and why. */
async function seen({ name: service }, { address }, namespaceId = "public") {
  const why = await ask("nacre/admin/why", { service, instance: address, namespaceId });
  const found = why.instances[0];
  return found && [found.state, found.consumers?.weight, found.override?.reason];
}

async function choose(page, service, { address }) {
  await open(page, `services/${service.name}?ns=public`);
  await page.getByLabel(`Choose ${address}`).check();
}

test("an instance is taken offline", async page => {
  await choose(page, orders, first);
  await changes(
    page,
    () => seen(orders, first),
    () => change(page, "Take offline…", "Take offline", { ...reason, "15 min": true }),
    ["offline", undefined, strange],
  );
});

test("an instance is put online that its client registered as offline", async page => {
  await choose(page, payments, payments.instances[0]);
  await changes(
    page,
    () => seen(payments, payments.instances[0]),
    () => change(page, "Put online…", "Put online", reason),
    ["available", 1, strange],
  );
});

test("the weight of all instances is changed", async page => {
  await open(page, `services/${orders.name}?ns=public`);
  await page.getByRole("button", { name: `Choose all ${orders.instances.length}` }).click();
  await changes(
    page,
    () => Promise.all(orders.instances.map(x => seen(orders, x))),
    () => change(page, "Set weight…", "Set weight", { Weight: "0.25", ...reason }),
    orders.instances.map(() => ["available", 0.25, strange]),
  );
});

test("the metadata of an instance is changed", async page => {
  const read = async () => {
    const why = await ask("nacre/admin/why", { service: orders.name, instance: second.address });
    return why.instances[0].consumers.metadata.zone;
  };
  await choose(page, orders, second);
  const fields = { Key: "zone", Value: strange, ...reason };
  await changes(page, read, () => change(page, "Metadata…", "Change", fields), strange);
});

test("a change is ended", async page => {
  await choose(page, orders, changed);
  await changes(
    page,
    () => seen(orders, changed),
    () => change(page, "End the change…", "End the change"),
    ["available", 1, undefined],
  );
});

test("everything at an address is taken offline, and put back", async page => {
  const read = () => Promise.all(["public", production.id].map(x => seen(orders, third, x)));
  const offline = ["offline", undefined, strange];
  await open(page, `address/${third.ip}?ns=public`);
  const takeOffline = () => change(page, "Take offline everywhere…", "Take offline", reason);
  await changes(page, read, takeOffline, [offline, offline]);
  await takeOffline();
  const online = ["available", 1, undefined];
  const end = () => change(page, "End the changes…", "End the change");
  await changes(page, read, end, [online, online]);
  await end();
});

test("a persistent instance is removed", async page => {
  await choose(page, database, database.instances[0]);
  const read = () => seen(database, database.instances[0]);
  await changes(page, read, () => change(page, "Remove…", "Remove"), undefined);
});
