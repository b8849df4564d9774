/** Pages claim nothing that the answers of the nodes don't show. */
import assert from "node:assert/strict";
import { append, content, edit } from "./config-steps.mjs";
import { ask, button, change, open, rewrite, test } from "./kit.mjs";
import { gateway, orders, staging } from "./sample.mjs";

const setStatus = (page, fields) =>
  rewrite(page, "admin/status", x => x.nodes ?? Object.assign(x, fields));

const isOutages = x => x?.nodes?.[0].answer?.found !== undefined;

const addSilentNode = x => x.nodes.push({ node: "10.0.0.9:8848", error: "not connected" });

for (const mode of ["standalone", "cluster"])
  test(`doubt: an unhealthy status in ${mode} mode is reported`, async page => {
    await setStatus(page, { mode, healthy: false });
    for (const place of ["cluster", ""]) await open(page, place, "text=is not healthy");
  });

test("doubt: an empty node that is not ready has no welcome page", async page => {
  await setStatus(page, { ready: false, services: 0 });
  await open(page, "", "text=This node is not ready");
});

test("doubt: the welcome page shows warnings", async page => {
  const problems = [
    {
      name: "import-empty",
      severity: "warning",
      node: "",
      what: "nacre.import.initial is set, but there are no configurations",
      remedy: "use nacre import",
    },
  ];
  await rewrite(page, "admin/", x => {
    if (x?.changes) x.changes = [];
    if (isOutages(x)) x.nodes.forEach(y => (y.answer = { found: 0, services: [] }));
    if (x?.healthy !== undefined) Object.assign(x, { services: 0, problems });
  });
  await open(page, "", "text=Welcome to nacre");
  await page.getByText("nacre.import.initial is set").waitFor();
});

test("doubt: the overview shows an outage that only one node knows, also of the last service", async page => {
  const down = { namespaceId: "public", groupName: "g", name: "payment", unhealthy: 0, offline: 0 };
  await rewrite(page, "admin/", x => {
    if (x?.changes) x.changes = [];
    if (x?.healthy !== undefined) x.services = 0;
    if (isOutages(x))
      x.nodes.forEach((y, i) => (y.answer = { found: i % 2, services: i % 2 ? [down] : [] }));
  });
  await open(page, "", "text=/No healthy instances:.*payment/");
});

test("doubt: a problem that all nodes report is shown once", async page => {
  const what = "1 persistent instance fails its health check";
  await rewrite(page, "admin/status", x => {
    for (const y of x.nodes?.map(y => y.answer) ?? [x])
      y.problems = [
        { name: "unhealthy-instances", severity: "warning", node: y.self, what, remedy: "" },
      ];
  });
  await open(page, "cluster", `text=${what}`);
  assert.equal(await page.getByText(what).count(), 1);
});

test("doubt: a chart shows a single value", async page => {
  await rewrite(page, "admin/charts", x => {
    for (const y of x.series) y.values = [null, 4940, null];
  });
  await open(page, "", ".chart svg");
  assert.ok((await page.locator(".chart .single").count()) > 0);
});

test("doubt: applications on one machine are separate subscribers", async page => {
  const client = { address: "10.0.0.7:0", ip: "10.0.0.7", port: 0, agent: "Nacos-Java-Client" };
  const pageItems = ["mall-web", "billing-web"].map(appName => ({ ...client, appName }));
  await rewrite(page, "service/subscribers", x =>
    Object.assign(x.data ?? x, { totalCount: 2, pageItems }),
  );
  await open(page, `services/${orders.name}?ns=public&tab=subscribers`, "text=billing-web");
  await page.getByText("mall-web").waitFor();
});

test("doubt: the login page of a proxy confirms no publish", async page => {
  await edit(page, "doubt.txt", "old");
  await append(page, " and new");
  await page.route(/configs\/publish/, route =>
    route.request().method() === "POST"
      ? route.fulfill({ contentType: "text/html", body: "<title>Sign in</title>" })
      : route.fallback(),
  );
  await button(page, "Publish…").click();
  await button(page.getByRole("dialog"), "Publish").click();
  await page.getByText("did not come from the node").waitFor();
  await page.reload();
  await page.locator(".cm-content").getByText("and new").waitFor();
  assert.equal(await content("doubt.txt", staging.id)(), "old");
});

test(
  "doubt: listeners are unknown after a failed read",
  async page => {
    await page.route(/admin\/configs\/listening/, route => route.fulfill({ status: 503 }));
    await open(page, `configurations/${gateway}?ns=public`, ".cm-content");
    await button(page, "Delete…").click();
    await page.getByText("The number of listeners is unknown.").waitFor();
  },
  { expects: /status 503/ },
);

test("doubt: subscribers have no count while a node is missing", async page => {
  await rewrite(page, "services/subscribers", addSilentNode);
  await open(page, "services?ns=public", "text=did not respond");
  await open(page, `services/${orders.name}?ns=public`, "table");
  assert.doesNotMatch(await page.locator("main").innerText(), /Subscribers\s*\d/);
});

const send = (method, path, fields) => ask(`v3/auth/${path}`, fields, { method, node: 0 });
const password = "long-enough";

test("doubt: a new user gets no permissions of a removed one", async page => {
  const [username, role] = ["heir", "heir"];
  await send("POST", "user", { username, password });
  await send("POST", "role", { username, role });
  await send("POST", "permission", { role, resource: "public:*:*", action: "rw" });
  await send("DELETE", "user", { username });
  const actions = async () =>
    (await send("GET", "permission/list", { role, pageNo: 1, pageSize: 9 })).data.pageItems.map(
      x => x.action,
    );
  await open(page, "users", "table");
  await change(page, "Create user…", "Create", {
    Name: username,
    "New password": password,
    "Confirm password": password,
    "Access to": { option: "public" },
  });
  assert.deepEqual(await actions(), ["r"]);
  await change(page, "Delete…", "Delete", {}, page.getByRole("row", { name: /^heir / }));
  assert.deepEqual(await actions(), []);
});

async function startPermission(page, user) {
  await button(page.getByRole("row", { name: new RegExp(`^${user} `) }), "Permissions…").click();
  await button(page.getByRole("dialog"), "Add permission").click();
}

test("doubt: a user doesn't join the role of others with the same name", async page => {
  for (const username of ["holder", "twin"]) await send("POST", "user", { username, password });
  for (const role of ["twin", "newtwin"]) await send("POST", "role", { username: "holder", role });
  const dialog = page.getByRole("dialog");
  const isRefused = async confirm => {
    await dialog.getByText("Other users have a role with this name.").waitFor();
    assert.ok(await button(dialog, confirm).isDisabled());
    await button(dialog, "Cancel").click();
  };
  await open(page, "users", "table");
  await startPermission(page, "twin");
  await isRefused("Save");
  await button(page, "Create user…").click();
  await dialog.getByLabel(/^Name/).fill("newtwin");
  for (const x of ["New password", "Confirm password"]) await dialog.getByLabel(x).fill(password);
  await dialog.getByLabel("Access to").selectOption({ label: "public" });
  await isRefused("Create");
  for (const username of ["holder", "twin"]) await send("DELETE", "user", { username });
});

test(
  "doubt: the users show a change that a proxy has not confirmed",
  async page => {
    await send("POST", "user", { username: "late", password });
    await open(page, "users", "table");
    await page.route(/admin\/roles$/, async route => {
      await route.fetch();
      await route.fulfill({ status: 504 });
    });
    await startPermission(page, "late");
    await button(page.getByRole("dialog"), "Save").click();
    await page.getByText("may still be applied").waitFor();
    await button(page.getByRole("dialog"), "Cancel").click();
    await page.getByRole("row", { name: /^late .*public/ }).waitFor();
    await change(page, "Delete…", "Delete", {}, page.getByRole("row", { name: /^late / }));
  },
  { expects: /status 504/ },
);

test("doubt: a node that can't write to its disk is not in sync", async page => {
  await setStatus(page, { disk: { fails: true } });
  await open(page, "cluster", "table");
  await page.getByRole("cell", { name: "unknown" }).waitFor();
});
