/** Filters and searches cover all data, and the overview leads to the cause of a problem. */
import assert from "node:assert/strict";
import { keyOf, put } from "./config-steps.mjs";
import { ask, becomes, button, change, keepPicture, open, plan, rewrite, test } from "./kit.mjs";
import { finance, staging } from "./sample.mjs";

const post = (path, fields, node = 0) => ask(path, fields, { method: "POST", node });
const remove = (path, fields) => ask(path, fields, { method: "DELETE", node: 0 });
const row = (page, text) => page.getByRole("row").filter({ hasText: text });
const filterBy = (page, text) => page.getByRole("searchbox").fill(text);

test("filter: the audit log finds old entries, and repeats none", async page => {
  const [username, role] = ["seeker", "seekers"];
  await post("v3/auth/user", { username, password: "long-enough" });
  await post("v3/auth/role", { username, role });
  await post("v3/auth/permission", { role, resource: "public:*:*", action: "r" });
  await post("v3/admin/cs/config", { ...keyOf("quiet.txt", staging.id), content: "1" }, 1);
  await put(keyOf("early.txt", staging.id), "1");
  for (let i = 0; i < 210; ++i) await put(keyOf("busy.txt", "public"), String(i));
  await open(page, "audit", "text=busy.txt");
  assert.equal(await row(page, "quiet.txt").count(), 0, "newer entries of a busy node come first");
  const busy = await row(page, "busy.txt").count();
  await button(page, "Older entries").click();
  await row(page, "quiet.txt").waitFor();
  assert.equal(busy + (await row(page, "busy.txt").count()), 210);
  await button(page, "Newest entries").click();
  for (const [text, wanted] of [
    ["Grant perm", "Grant permission seekers"],
    [staging.name, "early.txt"],
    ["SEEKERS", "Grant permission seekers"],
  ]) {
    await filterBy(page, "nothing has this text");
    await page.getByText("No matching entries.").waitFor();
    await filterBy(page, text);
    await row(page, wanted).first().waitFor();
    assert.equal(await row(page, "busy.txt").count(), 0);
  }
  await remove("v3/auth/user", { username });
  await remove("v3/admin/cs/config", keyOf("busy.txt", "public"));
  for (const x of ["quiet.txt", "early.txt"])
    await remove("v3/admin/cs/config", keyOf(x, staging.id));
});

test("filter: the audit log has only the creation of a new user", async page => {
  await open(page, "users", "table");
  await change(page, "Create user…", "Create", {
    Name: "newcomer",
    "New password": "long-enough",
    "Confirm password": "long-enough",
    "Access to": { option: "public" },
  });
  await open(page, "audit", "text=Create user");
  await filterBy(page, "newcomer");
  await becomes(() => page.locator("tbody tr").count(), 1);
  await remove("nacre/admin/users", { username: "newcomer" });
});

test("filter: the audit log has words for AI resources, and keeps results visible", async page => {
  const entries = [
    ["POST /nacos/v3/admin/ai/prompt", { promptKey: "x".repeat(250) }, "Change prompt"],
    ["DELETE /nacos/v3/admin/ai/prompt/draft", { promptKey: "greeting" }, "Delete draft"],
    ["POST /nacos/v3/admin/ai/skills/upload", { skillName: "pdf" }, "Change skill"],
    ["DELETE /nacos/v3/admin/ai/agentspecs", { agentSpecName: "a" }, "Delete AgentSpec"],
    ["PUT /nacos/v3/admin/ai/a2a", { agentName: "planner" }, "Change agent"],
  ];
  await rewrite(page, "admin/audit", x => {
    x.joined.entries = entries.map(([action, parameters], i) => ({
      at: Date.now(),
      address: "10.0.0.7",
      action,
      parameters,
      ...(i === 0 ? { result: "failed", why: "503 Service Unavailable" } : { result: "ok" }),
    }));
  });
  await open(page, "audit", "text=4 changes and 0 denied requests");
  for (const x of entries) await row(page, x[2]).waitFor();
  const { x, width } = await page.getByText("503 Service Unavailable").boundingBox();
  assert.ok(x + width <= page.viewportSize().width);
  await keepPicture(page, "audit-long");
});

test("filter: the audit log finds results, a missing user and an instance", async page => {
  const query = new URLSearchParams(keyOf("unwanted.txt", "public"));
  await fetch(`http://${plan.nodes[0]}/nacos/v3/admin/cs/config?${query}`, { method: "DELETE" });
  const instance = { serviceName: "audited", ip: "127.0.7.2", port: 81, ephemeral: false };
  await remove("v3/admin/ns/instance", instance);
  await open(page, "audit", "table");
  for (const [text, wanted] of [
    ["anonymous", "unwanted.txt"],
    ["denied", "unwanted.txt"],
    ["succeeded", "audited"],
    ["127.0.7.2:81", "audited"],
  ]) {
    await filterBy(page, "nothing has this text");
    await page.getByText("No matching entries.").waitFor();
    await filterBy(page, text);
    await row(page, wanted).first().waitFor();
    assert.equal(await page.locator("tbody tr").filter({ hasNotText: text }).count(), 0, text);
  }
});

for (const language of ["en-GB", "zh-CN"])
  test(
    `filter: the audit log has words for drains and bridges in ${language}`,
    async page => {
      const [name, node] = ["old", "10.0.0.9:8848"];
      const entries = [
        ["POST drain", { force: "false" }, "Drain node 10.0.0.8:8848"],
        ["POST drain", { force: "true", node }, `Drain node ${node} forced`],
        ["PUT bridges", { name, paused: "true" }, "Update bridge old paused"],
        ["PUT bridges", { name, paused: "false" }, "Update bridge old resumed"],
        ["POST bridges/users", { name, dryRun: "true" }, "Copy users over bridge old dry run"],
        [
          "POST bridges/instances",
          { name, complete: "true", waive: "clients,slow" },
          "Finish migration old waived: clients,slow",
        ],
        ["POST bridges/instances", { name, complete: "false" }, "Finish migration old forced"],
        ["DELETE bridges", { name }, "Remove bridge old"],
      ];
      await rewrite(page, "admin/audit", x => {
        x.joined.entries = entries.map(([action, parameters], i) => ({
          node: "10.0.0.8:8848",
          at: Date.now(),
          user: "local-administrator",
          address: "10.0.0.7",
          action: action.replace(" ", " /nacre/admin/"),
          parameters,
          ...(i === 5 ? { result: "failed", why: "a long reason ".repeat(20) } : { result: "ok" }),
        }));
      });
      await open(page, "audit", "table");
      await keepPicture(page, `audit-bridges-${language}`);
      const lines = (await page.locator(".audited").allInnerTexts()).map(x =>
        x.split("\n")[0].trim(),
      );
      if (language === "en-GB")
        assert.deepEqual(
          lines,
          entries.map(x => x[2]),
        );
      else assert.doesNotMatch(lines.join(), /true|false|admin|bridge/);
    },
    { language, width: 1280 },
  );

test("filter: a search finds what has gone, and host names, with the exact match first", async page => {
  const path = "v3/client/ns/instance";
  const gone = { serviceName: "bygone", ip: "127.0.7.1", port: 80 };
  const living = ["127.0.7.11", "db-7.example.test"].map(ip => ({
    ...gone,
    serviceName: "living",
    ip,
  }));
  for (const x of [gone, ...living]) await post(path, x);
  await remove(path, gone);
  for (const [text, heading] of [
    ["127.0.7.1", "127.0.7.1"],
    ["127.0.7.1:80", "127.0.7.1"],
    ["db-7", "db-7.example.test"],
  ]) {
    await open(page, "namespaces", "table");
    await page.getByRole("combobox", { name: "Search" }).fill(text);
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: heading, exact: true }).waitFor();
  }
  for (const x of living) await remove(path, x);
  await open(page, "search/127.0.7.1", "tr:has-text('removed')");
});

test("filter: the overview names the service of a failing health check, and leads to it", async page => {
  // The nodes of this test probe nothing, so the instance keeps the state that it starts with.
  const place = { serviceName: "0-ailing", namespaceId: finance.id, groupName: "0" };
  const instance = { ...place, ip: "127.0.0.1", port: 1, ephemeral: false, healthy: false };
  await post("v3/admin/ns/instance", instance);
  await open(page, "", "text=/health checks?, in (the service|services such as) /");
  const notice = page.locator(".notice", { hasText: "health check" });
  const [, name] = /(\S+)\n+nacre services/.exec(await notice.innerText());
  await keepPicture(page, "overview-unhealthy");
  await notice.getByRole("link", { name: "View" }).click();
  await page.getByRole("table").getByRole("link", { name }).first().waitFor();
  await remove("v3/admin/ns/instance", instance);
});

test("filter: a service that was created in advance is no outage", async page => {
  const [prepared, emptied] = ["prepared", "emptied"].map(x => ({ serviceName: x }));
  await post("v3/admin/ns/service", prepared);
  for (const send of [post, remove])
    await send("v3/client/ns/instance", { ...emptied, ip: "127.0.0.1", port: 80 });
  await open(page, "", "text=No healthy instances: emptied");
  assert.equal(await page.getByText("No healthy instances: prepared").count(), 0);
  for (const x of [prepared, emptied]) await remove("v3/admin/ns/service", x);
});

test("filter: an offset past the end shows the last page of configurations", async page => {
  await open(page, `configurations?ns=${staging.id}&offset=5000`, "table");
  await page
    .locator(".pager")
    .getByText(/–(\d+) of \1$/)
    .waitFor();
  assert.equal(await page.getByRole("link", { name: "create one" }).count(), 0);
});
