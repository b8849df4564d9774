/** Drafts and rollbacks of prompts and skills. The namespace `finance` requires a review. */
import assert from "node:assert/strict";
import { Blob, Buffer } from "node:buffer";
import {
  arrive,
  ask,
  becomes,
  button,
  change,
  keepPicture,
  open,
  plan,
  test,
  tokenOf,
} from "./kit.mjs";
import { finance, users } from "./sample.mjs";

const prompts = "v3/admin/ai/prompt";
const skills = "v3/admin/ai/skills";
const post = (path, fields, method = "POST") => ask(path, fields, { method, node: 0 });
const conflict = { expects: /status 409/ };

const skillKey = { skillName: "sorter" };
const skillPlace = "ai/sorter?ns=public&kind=skill";
const removeSkill = () => post(skills, skillKey, "DELETE");

async function upload(archive, query = "") {
  const body = new globalThis.FormData();
  body.append("file", new Blob([Buffer.from(plan.archives[archive], "base64")]), "skill.zip");
  const headers = { Authorization: `Bearer ${await tokenOf(plan.admin)}` };
  const address = `http://${plan.nodes[0]}/nacos/${skills}/upload?${query}`;
  const answer = await fetch(address, { method: "POST", headers, body });
  assert.ok(answer.ok, await answer.text());
}

const changeOf = (page, path) =>
  page
    .locator("dialog details")
    .filter({ has: page.locator("summary").getByText(path, { exact: true }) });
const shows = (page, path, text) => changeOf(page, path).getByText(text).first().waitFor();
const summaries = async page => (await page.locator("dialog summary").allTextContents()).sort();

test(
  "release: a draft shows each file that differs, and is only submitted as it was shown",
  async page => {
    const latest = async () => (await ask(skills, skillKey)).data.labels.latest;
    await upload("first", "online=true");
    await upload("draft");
    await open(page, skillPlace, ".files");
    await button(page, "Submit draft…").click();
    await shows(page, "run.py", "print(2)");
    assert.deepEqual(await summaries(page), [
      "SKILL.md changed",
      "__init__.py added",
      "clean.bat added",
      "gone.txt removed",
      "logo.png changed",
      "page.html added",
      "run.py changed",
    ]);
    await changeOf(page, "run.py").locator(".cm-specialChar").waitFor();
    await shows(page, "clean.bat", "del build");
    await shows(page, "gone.txt", "obsolete");
    await shows(page, "page.html", "<script>alert(1)</script>");
    await shows(page, "__init__.py", "This file is empty.");
    await shows(page, "logo.png", "Draft 2.0.0: a binary file of 6 B");

    await upload("many", "overwrite=true");
    const dialog = page.getByRole("dialog");
    await button(dialog, "Submit draft").click();
    await dialog.getByText("Someone else has changed sorter").waitFor();
    await dialog.getByText("31 files differ, and only the first 20 are open.").waitFor();
    await dialog.getByText("The differences above are new.").waitFor();
    await keepPicture(page, "submit-conflict");
    assert.equal(await changeOf(page, "run.py").count(), 0);
    assert.equal(await latest(), "1.0.0");
    await changeOf(page, "many/129.txt").locator("summary").click();
    await shows(page, "many/129.txt", "text 129");
    await button(dialog, "Submit draft").click();
    await becomes(latest, "2.0.0");
    await removeSkill();
  },
  conflict,
);

test(
  "release: a draft is compared again if the latest version has changed",
  async page => {
    const key = { promptKey: "overtaken" };
    const variables = '[{"name": "who"}]';
    await post(`${prompts}/draft`, { ...key, targetVersion: "2.0.0", template: "mine", variables });
    await open(page, "ai/overtaken?ns=public&kind=prompt", "pre");
    await button(page, "Submit draft…").click();
    await shows(page, "Variables", "who");
    await post(prompts, { ...key, version: "1.0.0", template: "an urgent fix" });
    await button(page.getByRole("dialog"), "Submit draft").click();
    await shows(page, "Template", "an urgent fix");
    await button(page.getByRole("dialog"), "Submit draft").click();
    await page.getByText("Clients get version 2.0.0 by default.").waitFor();
    await post(prompts, key, "DELETE");
  },
  conflict,
);

test(
  "release: a colleague's rollback is not repeated",
  async page => {
    const key = { promptKey: "twice" };
    for (const version of ["1.0.0", "1.1.0", "1.2.0"])
      await post(prompts, { ...key, version, template: version });
    await open(page, "ai/twice?ns=public&kind=prompt", "pre");
    await button(page, "Roll back…").click();
    const dialog = page.getByRole("dialog");
    await post(`${prompts}/offline`, { ...key, version: "1.2.0", replacement: "1.1.0" });
    await button(dialog, "Roll back").click();
    await dialog.getByText("1.2.0 is already offline.").waitFor();
    assert.ok(await button(dialog, "Roll back").isDisabled());
    await post(prompts, key, "DELETE");
  },
  conflict,
);

test(
  "release: a rollback withdraws the version that the dialog names",
  async page => {
    const key = { promptKey: "faulty" };
    const publish = version => post(prompts, { ...key, version, template: version });
    for (const x of ["1.0.0", "1.1.0", "1.2.0"]) await publish(x);
    await post(`${prompts}/labels`, { ...key, labels: '{"stable":"1.2.0","old":"1.0.0"}' }, "PUT");
    await open(page, "ai/faulty?ns=public&kind=prompt&tab=labels", "text=stable");
    await button(page, "Roll back…").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("1.2.0 goes offline").waitFor();
    assert.equal(await dialog.getByRole("combobox").inputValue(), "1.1.0");
    assert.deepEqual(await dialog.locator(".tag").allTextContents(), ["stable", "latest"]);
    await publish("1.3.0");
    await page.getByText("Clients get version 1.3.0 by default.").waitFor();
    await button(dialog, "Roll back").click();
    await dialog.getByText("1.3.0 goes offline").waitFor();
    await button(dialog, "Roll back").click();
    await page.getByText("Clients get version 1.2.0 by default.").waitFor();
    await change(page, "Roll back…", "Roll back", { "Back to version": { option: "1.0.0" } });
    const read = async () => {
      const { labels, versionDetails } = (await ask(`${prompts}/governance`, key)).data;
      return [labels, versionDetails.filter(x => x.status === "offline").map(x => x.version)];
    };
    await becomes(read, [{ latest: "1.0.0", stable: "1.0.0", old: "1.0.0" }, ["1.3.0", "1.2.0"]]);
    await post(prompts, key, "DELETE");
  },
  conflict,
);

for (const [language, submit, rollBack] of [
  ["en-GB", "Submit draft…", "Roll back…"],
  ["zh-CN", "提交草稿…", "回滚…"],
])
  for (const width of [1366, 390])
    test(
      `release: the dialogs fit into ${width} pixels, ${language}`,
      async page => {
        const look = async (action, content, name) => {
          await button(page, action).click();
          const dialog = page.getByRole("dialog");
          await dialog.locator(content).first().waitFor();
          assert.deepEqual(
            await dialog.evaluate(x => [x.scrollWidth - x.clientWidth, x.scrollTop]),
            [0, 0],
          );
          await keepPicture(page, `${name}-${width}-${language}`);
          await page.keyboard.press("Escape");
        };
        await upload("first", "online=true");
        await upload("draft", "commitMsg=Sorts faster");
        await open(page, skillPlace, ".files");
        await look(submit, ".cm-content", "submit");
        await post(`${skills}/submit`, skillKey);
        await look(rollBack, ".tag", "roll-back");
        await removeSkill();
      },
      { language, width },
    );

if (plan.admin)
  test(
    "release: under a review, one user creates a draft, and another submits it",
    async page => {
      const key = { promptKey: "reviewed", namespaceId: finance.id };
      const place = `ai/reviewed?ns=${finance.id}&kind=prompt`;
      const served = async () => (await ask("v3/client/ai/prompt", key))?.data.template;
      const dialog = page.getByRole("dialog");
      await open(page, `ai?ns=${finance.id}`);
      await button(page, "Create prompt…").click();
      await dialog.getByLabel("Name").fill("reviewed");
      await dialog.getByLabel("Template").fill("Be brief.");
      await dialog.getByText("No client gets this draft until another user submits it.").waitFor();
      await keepPicture(page, "draft-create");
      await button(dialog, "Create draft").click();
      await page.getByText("Created the draft 1.0.0 of reviewed.").waitFor();
      assert.equal(await served(), undefined);

      await open(page, place, "pre");
      for (const [action, text, confirm, picture] of [
        ["Submit draft…", "so another user must submit it", "Submit draft", "draft-own"],
        ["Create draft…", "There is already the draft 1.0.0.", "Create draft", "draft-second"],
      ]) {
        await button(page, action).click();
        await dialog.getByText(text).waitFor();
        await dialog.locator(".cm-content, textarea").first().waitFor();
        assert.ok(await button(dialog, confirm).isDisabled());
        await keepPicture(page, picture);
        await button(dialog, "Cancel").click();
      }

      const other = await arrive();
      await open(other.page, place, "pre");
      await change(other.page, "Submit draft…", "Submit draft");
      await other.context.close();
      assert.deepEqual(other.complaints, []);
      await becomes(served, "Be brief.");
      await open(page, `${place}&tab=versions`, `td >> text="${plan.admin}"`);

      const headers = { Authorization: `Bearer ${await tokenOf(users.author)}` };
      const remove = more => ask(prompts, key, { method: "DELETE", node: 0, ...more });
      await assert.rejects(remove({ headers }), /is recorded/);
      await page.getByText(`${users.author} has asked to delete it.`).waitFor();
      await keepPicture(page, "draft-request");
      await remove();
      await page.getByText("reviewed doesn't exist").waitFor();
    },
    { user: users.author },
  );
