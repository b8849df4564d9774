/** Prompts, skills and AgentSpecs. */
import assert from "node:assert/strict";
import { ask, becomes, button, change, changes, keepPicture, open, plan, test } from "./kit.mjs";
import { agentSpec, markup, production, prompt, skill, strange, users } from "./sample.mjs";

const namespaceId = production.id;
const placeOf = (kind, name, more = "") => `ai/${name}?ns=${namespaceId}&kind=${kind}${more}`;
const link = (page, name) => page.locator("main").getByRole("link", { name, exact: true });
const rowOf = (page, name) =>
  page.getByRole("row").filter({ has: page.getByRole("rowheader", { name, exact: true }) });
const showsText = (page, text) => page.locator("main pre").filter({ hasText: text }).waitFor();

const promptPath = "v3/admin/ai/prompt";
const servedPrompt = async key => (await ask("v3/client/ai/prompt", key))?.data;
const conflict = { expects: /status 409/ };

test("prompts: one is created, gets a second version, and goes back", async page => {
  const key = { promptKey: "greeting", namespaceId: "public" };
  const read = async () => {
    const x = await servedPrompt(key);
    return x && [x.version, x.template, x.variables?.[0].name];
  };
  await open(page, "ai?ns=public", "table");
  await change(page, "Create prompt…", "Publish", {
    Name: "greeting",
    Template: "Hello {{who}}",
    Variables: '[{"name": "who", "maximum": 9223372036854775807}]',
  });
  await becomes(read, ["1.0.0", "Hello {{who}}", "who"]);
  await link(page, "greeting").click();
  await showsText(page, "Hello {{who}}");

  const publish = async () => {
    await button(page, "Publish version…").click();
    const dialog = page.getByRole("dialog");
    assert.match(await dialog.getByLabel("Variables").inputValue(), /9223372036854775807/);
    await dialog.getByLabel("Template").fill(markup);
    await keepPicture(page, "prompt-dialog");
    await button(dialog, "Publish").click();
    await showsText(page, markup);
  };
  await changes(page, read, publish, ["1.0.1", markup, "who"]);
  await showsText(page, "Hello {{who}}");
  assert.equal(
    (await ask(`${promptPath}/version`, { ...key, version: "1.0.1" })).data.status,
    "offline",
  );
  await ask(promptPath, key, { method: "DELETE" });
  await page.getByText("greeting doesn't exist in this namespace.").waitFor();
});

test(
  "prompts: a dialog refuses mistakes, and versions that the user has not seen",
  async page => {
    const key = { promptKey: "contested", namespaceId: "public" };
    const publish = version =>
      ask(promptPath, { ...key, version, template: version }, { method: "POST" });
    await publish("1.9.0");
    await publish("1.10.0");
    await open(page, "ai?ns=public", "text=contested");
    await button(page, "Create prompt…").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name").fill("contested");
    await dialog.getByLabel("Template").fill("mine");
    await button(dialog, "Publish").click();
    await dialog.getByText("A prompt with this name already exists.").waitFor();
    await button(dialog, "Cancel").click();

    await open(page, "ai/contested?ns=public&kind=prompt", "pre >> text=1.10.0");
    await button(page, "Publish version…").click();
    assert.equal(await dialog.getByLabel("Version").inputValue(), "1.10.1");
    for (const [label, wrong, hint, right] of [
      ["Version", "1.9.0", "This version already exists.", "2.0.0"],
      ["Version", "two", "Enter a version such as 1.0.0.", "2.0.0"],
      ["Version", "01.9.0", "Enter a version such as 1.0.0.", "2.0.0"],
      ["Variables", "[1]", "Enter a JSON array of objects.", ""],
    ]) {
      const field = dialog.getByLabel(new RegExp(`^${label}`));
      await field.fill(wrong);
      await dialog.getByText(hint).waitFor();
      assert.ok(await button(dialog, "Publish").isDisabled());
      await field.fill(right);
    }
    await dialog.getByLabel("Template").fill("mine");
    await publish("1.11.0");
    await page.getByText("Clients get version 1.11.0 by default.").waitFor();
    await button(dialog, "Publish").click();
    await dialog.getByText("Someone else has changed contested").waitFor();
    await dialog.getByText("1.10.0 → 1.11.0").first().waitFor();
    assert.equal((await servedPrompt(key)).version, "1.11.0");
    assert.equal(await dialog.getByLabel("Template").inputValue(), "mine");
    await button(dialog, "Publish").click();
    await becomes(async () => (await servedPrompt(key)).version, "2.0.0");
    await ask(promptPath, key, { method: "DELETE" });
  },
  conflict,
);

test("prompts: a typed template stays until it is published, and the page then shows it", async page => {
  const key = { promptKey: "kept", namespaceId: "public" };
  await ask(promptPath, { ...key, version: "1.0.0", template: "old" }, { method: "POST" });
  await open(page, "ai/kept?ns=public&kind=prompt&version=1.0.0", "pre >> text=old");
  const dialog = page.getByRole("dialog");
  const template = dialog.getByLabel("Template");
  await button(page, "Publish version…").click();
  await template.fill("a slip");
  await button(dialog, "Discard changes").click();
  await becomes(() => template.inputValue(), "old");
  await template.fill("long work");
  await page.keyboard.press("Escape");
  await page.reload();
  await button(page, "Publish version…").click();
  assert.equal(await template.inputValue(), "long work");
  await keepPicture(page, "prompt-kept");
  await button(dialog, "Publish").click();
  await showsText(page, "long work");
  await button(page, "Publish version…").click();
  await template.waitFor();
  assert.equal(await button(dialog, "Discard changes").count(), 0);
  await ask(promptPath, key, { method: "DELETE" });
});

test("skills: a tapped file comes into view on a phone", async page => {
  await page.setViewportSize({ width: 390, height: 700 });
  await open(page, placeOf("skill", skill), ".files");
  const last = page.locator(".files a").last();
  const path = await last.innerText();
  await last.click();
  const title = page.getByRole("heading", { name: path });
  await becomes(async () => Math.abs((await title.boundingBox()).y - 325) < 250, true);
  await keepPicture(page, "skill-phone");
});

test("prompts: a long list has pages and a filter", async page => {
  const names = Array.from({ length: 51 }, (_, i) => `many-${100 + i}`);
  const each = (method, fields) =>
    Promise.all(names.map(promptKey => ask(promptPath, { promptKey, ...fields }, { method })));
  await each("POST", { version: "1.0.0", template: "text" });
  await open(page, "ai?ns=public", "text=1–50 of 51");
  await button(page, "Next").click();
  await page.getByText("51–51 of 51").waitFor();
  await page.getByLabel("Prompts: filter by name").fill("Y-12");
  await page.getByText("1–10 of 10").waitFor();
  await link(page, "many-125").waitFor();
  await each("DELETE");
});

for (const [kind, name, path, key] of [
  ["prompt", prompt, `${promptPath}/governance`, { promptKey: prompt, namespaceId }],
  ["skill", skill, "v3/admin/ai/skills", { skillName: skill, namespaceId }],
])
  test(`${kind}s: labels are added, moved and removed`, async page => {
    const read = async () => (await ask(path, key)).data.labels;
    const others = { [strange]: "1.1.0", latest: "1.1.0" };
    const before = { ...others, stable: "1.0.0" };
    const check = async (action, confirm, fields, label, wanted) => {
      const steps = () => change(page, action, confirm, fields, label && rowOf(page, label));
      await changes(page, read, steps, wanted);
      // The next dialog starts from what the page shows.
      const shown = () => page.locator("main tbody code").allTextContents();
      await becomes(async () => (await shown()).sort(), Object.values(before).sort());
    };
    await open(page, placeOf(kind, name, "&tab=labels"), "table");
    await check("Move…", "Move", {}, "stable", { ...before, stable: "1.1.0" });
    await check("Move…", "Move", {}, "latest", { ...before, latest: "1.0.0" });
    await check("Remove…", "Remove", {}, "stable", others);
    const fields = { Label: "canary", Version: { option: "1.0.0" } };
    await check("Add label…", "Add", fields, undefined, { ...before, canary: "1.0.0" });
    assert.equal(await button(rowOf(page, "latest"), "Remove…").count(), 0);
  });

test(
  "skills: a label that somebody else has moved stays",
  async page => {
    const labels = more => JSON.stringify({ [strange]: "1.1.0", ...more });
    const key = { skillName: skill, namespaceId };
    const set = x =>
      ask("v3/admin/ai/skills/labels", { ...key, labels: labels(x) }, { method: "PUT" });
    await open(page, placeOf("skill", skill, "&tab=labels"), "table");
    await button(rowOf(page, "stable"), "Move…").click();
    const dialog = page.getByRole("dialog");
    assert.deepEqual(await dialog.locator("option").allTextContents(), ["1.1.0", "1.0.0"]);
    await keepPicture(page, "label-dialog");
    await set({});
    await page.locator("main tbody").getByText("stable").waitFor({ state: "detached" });
    await button(dialog, "Move").click();
    await dialog.getByText(`Someone else has changed ${skill}`).waitFor();
    await dialog.getByText("1.0.0 → none").waitFor();
    assert.equal((await ask("v3/admin/ai/skills", key)).data.labels.stable, undefined);
    await set({ stable: "1.0.0" });
  },
  conflict,
);

test("skills: files are shown as text, also HTML and scripts", async page => {
  await open(page, `ai?ns=${namespaceId}`, "table");
  await rowOf(page, skill).getByText(strange).waitFor();
  await rowOf(page, skill).getByText("draft 2.0.0").waitFor();
  await link(page, skill).click();
  await showsText(page, "version: 1.1.0");
  assert.ok((await page.locator("main pre").textContent()).includes(markup));
  assert.equal(await page.locator("main pre *").count(), 0);
  for (const [path, text] of [
    ["forms/page.html", "<script>alert(1)</script>"],
    ["forms/<img src=x onerror=alert(4)>.svg", 'onload="alert(5)"'],
    ["forms/logo.png", "This binary file has 5 B."],
    ["empty.txt", "This file is empty."],
    ["reference/long.txt", "Only the first 200,000 characters are shown."],
    ["reference/说明.md", "# 说明"],
  ]) {
    await link(page, path).click();
    await page.locator(".files section").getByText(text).waitFor();
    assert.equal(await page.locator(".files :is(script, img, svg, iframe)").count(), 0);
  }
  await page.getByRole("link", { name: "Versions" }).click();
  await rowOf(page, "2.0.0").getByText("draft").waitFor();
  await link(page, "2.0.0").click();
  await showsText(page, "version: 2.0.0");
  await page.locator("main").getByRole("combobox").selectOption("1.0.0");
  await showsText(page, "version: 1.0.0");
});

test("AgentSpecs: any name leads to its files", async page => {
  await open(page, `ai?ns=${namespaceId}`, "table");
  await link(page, agentSpec).click();
  await showsText(page, "suggested_name");
  await link(page, "config/SOUL.md").click();
  await page.reload();
  await showsText(page, "You review code.");
});

if (plan.admin) {
  const actions = page => page.locator("main").getByRole("button", { name: /…$/ });

  test(
    "prompts: a reader can change nothing",
    async page => {
      await open(page, `ai?ns=${namespaceId}`, `text=${skill}`);
      assert.equal(await actions(page).count(), 0);
      await open(page, placeOf("prompt", prompt, "&tab=labels"), "text=stable");
      assert.equal(await actions(page).count(), 0);
    },
    { user: users.reader },
  );

  test(
    "prompts: a permission for one name opens only its page",
    async page => {
      const resource = `${namespaceId}:DEFAULT_GROUP:ai/${prompt}`;
      const permission = { role: users.author, resource, action: "rw" };
      await ask("v3/auth/permission", permission, { method: "POST", node: 0 });
      try {
        await open(page, placeOf("prompt", prompt, "&tab=labels"), "table");
        const read = async () => (await servedPrompt({ promptKey: prompt, namespaceId })).version;
        const move = () => change(page, "Move…", "Move", {}, rowOf(page, "latest"));
        await changes(page, read, move, "1.0.0");
        for (const place of [placeOf("skill", skill), `ai?ns=${namespaceId}`])
          await open(page, place, "text=doesn't have permission");
      } finally {
        await ask("v3/auth/permission", permission, { method: "DELETE" });
      }
    },
    { user: users.author },
  );
}
