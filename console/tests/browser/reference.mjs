/** The API reference. Chromium logs each violation of the page's policy, which fails a test. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { content } from "./config-steps.mjs";
import { ask, becomes, button, keepPicture, logIn, open, plan, test, tokenOf } from "./kit.mjs";

const openReference = (page, rest = "") => page.goto(`${page.address}reference.html${rest}`);
const search = (page, text) => page.getByRole("searchbox", { name: "Search the calls" }).fill(text);
const callOf = (page, method, path) =>
  page.locator(`.opblock-${method}:has([data-path="${path}"])`);

async function tryOut(page, method, path) {
  await search(page, `${method} ${path}`);
  // The search starts after a delay, and the tour may have the same call.
  await page.locator('[data-tag="Start here"]').waitFor({ state: "detached" });
  const call = callOf(page, method, path);
  await call.locator(".opblock-summary-method").click();
  await button(call, "Try it out").click();
  return call;
}

/** Returns the request, after the page has shown that it succeeded. */
async function execute(call, fields = {}) {
  for (const [name, value] of Object.entries(fields)) {
    const field = call.getByPlaceholder(name, { exact: true });
    await field.fill(value);
    await field.blur();
  }
  const [sent] = await Promise.all([
    call.page().waitForRequest(x => x.resourceType() === "fetch"),
    button(call, "Execute").click(),
  ]);
  assert.match(
    await call.locator(".live-responses-table .response td").first().innerText(),
    /^200/,
  );
  return sent;
}

/** Such as `GET /nacre/admin/status`, from the top of the page. */
const shownCalls = page =>
  page
    .locator(".opblock-summary")
    .evaluateAll(all =>
      all.map(
        x =>
          `${x.querySelector(".opblock-summary-method").textContent} ${x.querySelector("[data-path]").dataset.path}`,
      ),
    );

test("reference: it opens with the tour, whose calls also stay in their topics", async page => {
  await openReference(page);
  const first = page.locator(".opblock-tag").first();
  assert.equal(await first.getAttribute("data-tag"), "Start here");
  await becomes(() => shownCalls(page), plan.tour);
  await keepPicture(page, "reference-tour");

  const path = "/nacos/v3/client/ns/instance/list";
  await search(page, path);
  await becomes(() => shownCalls(page), [`GET ${path}`]);
  assert.equal(await first.getAttribute("data-tag"), "Instances");
  await search(page, "");
  await becomes(() => shownCalls(page), plan.tour);
  await first.click();
  await becomes(() => shownCalls(page), []);

  for (const section of ["Instances", "Start here"]) {
    await page.goto("about:blank");
    await openReference(page, `#/${encodeURIComponent(section)}/listInstancesClientV3`);
    const call = page.locator(".opblock.is-open");
    assert.match(await call.getAttribute("id"), new RegExp(section.replace(" ", "_")));
    await button(call, "Try it out").click();
    await execute(call, { serviceName: "reference" });
  }
});

test("reference: a call sends only what the user has entered", async page => {
  const loaded = [];
  page.on("request", x => loaded.push(x.url()));
  await open(page, "", ".events");
  assert.doesNotMatch(loaded.join(), /swagger|reference|openapi/);
  const [answer] = await Promise.all([
    page.waitForResponse(/reference\.html/),
    page.getByRole("link", { name: "API reference" }).click(),
  ]);
  assert.match(
    answer.headers()["content-security-policy"],
    /default-src 'none'; script-src 'self';/,
  );

  const path = "v3/admin/cs/config";
  const key = { dataId: "reference.txt", groupName: "DEFAULT_GROUP" };
  const form = { ...key, content: "# two\nlines" };
  const publish = await tryOut(page, "post", `/nacos/${path}`);
  assert.deepEqual((await execute(publish, form)).postDataJSON(), form);
  await becomes(content(key.dataId, "public", key.groupName), form.content);
  await button(publish, "Reset").click();
  await publish.locator("[data-property-name=desc]").getByText("Send empty value").click();
  assert.deepEqual((await execute(publish, form)).postDataJSON(), { ...form, desc: "" });

  const read = await execute(await tryOut(page, "get", `/nacos/${path}`), key);
  assert.deepEqual(Object.fromEntries(new URL(read.url()).searchParams), key);
  if (plan.admin) assert.ok(!(await page.content()).includes(await tokenOf(plan.admin)));
  await keepPicture(page, "reference");
  const removal = await tryOut(page, "delete", `/nacos/${path}/batch`);
  assert.equal(await removal.getByPlaceholder("ids", { exact: true }).inputValue(), "");
  await ask(path, key, { method: "DELETE" });
});

test(
  "reference: a phone finds a call by its summary, and the address configures nothing",
  async page => {
    const path = "/nacos/v1/ns/instance/beat";
    const { paths } = await ask("nacre/admin/openapi.json");
    await openReference(page, "?url=missing.json&configUrl=missing.json");
    await search(page, "nothing-like-this");
    await page.getByText("No call matches").waitFor();
    await search(page, paths[path].put.summary.toUpperCase());
    await callOf(page, "put", path).waitFor();
    await tryOut(page, "put", path);
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 375);
    await keepPicture(page, "reference-phone");
  },
  { width: 375, theme: "dark" },
);

/** Like the manual's proxy, it has the node's `/nacos/` at `/registry/`, and nothing else. */
const proxy = createServer((from, to) => {
  const [, path] = /^\/registry\/(.*)/.exec(from.url) ?? [];
  if (path === undefined) return void to.writeHead(404).end();
  const { method, headers } = from;
  const passed = request(`http://${plan.nodes[0]}/nacos/${path}`, { method, headers }, answer =>
    answer.pipe(to.writeHead(answer.statusCode, answer.headers)),
  );
  from.pipe(passed).on("error", () => to.destroy());
}).listen(0, "127.0.0.1");
await once(proxy, "listening");

test(
  "reference: behind a proxy, a link leads through the login to its call",
  async page => {
    const path = "/nacre/admin/status";
    const { tags, operationId } = (await ask("nacre/admin/openapi.json")).paths[path].get;
    await openReference(page, `#/${encodeURIComponent(tags[0])}/${operationId}`);
    if (plan.admin) await logIn(page, plan.admin);
    const status = callOf(page, "get", path);
    await button(status, "Try it out").click();
    await execute(status);
    await execute(await tryOut(page, "get", "/nacos/v3/admin/core/namespace/list"));
    await page.getByRole("link", { name: "Console", exact: true }).first().click();
    await page.locator("main .events").waitFor();
  },
  { user: "", address: `http://127.0.0.1:${proxy.address().port}/registry/` },
);

test("reference: a prompt's template keeps its line breaks", async page => {
  const key = { promptKey: "two-lines", namespaceId: "public" };
  const template = "one\ntwo";
  await openReference(page);
  const call = await tryOut(page, "post", "/nacos/v3/admin/ai/prompt");
  await execute(call, { promptKey: key.promptKey, version: "1.0.0", template });
  await becomes(async () => (await ask("v3/client/ai/prompt", key))?.data.template, template);
  await ask("v3/admin/ai/prompt", key, { method: "DELETE" });
});
