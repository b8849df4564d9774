/** A person leads a rollout, while applications listen. */
import assert from "node:assert/strict";
import { withApplications } from "./applications.mjs";
import { append, content, edit, gray, keyOf, publish, put } from "./config-steps.mjs";
import { ask, becomes, button, change, keepPicture, open, plan, test } from "./kit.mjs";
import { production, staging, users } from "./sample.mjs";

const [old, next] = ["pool: 10\n", "pool: 10\ntimeout: 5s"];
const addresses = Array.from({ length: 9 }, (_, i) => `127.0.3.${i + 11}`);

const reached = all => all.filter(x => x.content === next).map(x => x.address);

const openTab = (page, dataId, tab, shown) =>
  open(page, `configurations/${dataId}?ns=${staging.id}&tab=${tab}`, shown);

/** Another user starts a rollout. Returns the parameters of its steps. */
async function start(dataId, namespaceId = staging.id, more = {}) {
  const key = keyOf(dataId, namespaceId);
  await put(key, old);
  const { id } = await ask(
    "nacre/admin/rollouts",
    { ...key, content: next, ...more },
    { method: "POST", node: 0 },
  );
  return { ...key, id };
}

test("rollout: it reaches one address, a quarter and all, and is published", async page => {
  await edit(page, "steps.yaml", old);
  await withApplications(keyOf("steps.yaml", staging.id), addresses, async all => {
    await append(page, "timeout: 5s");
    await change(page, "Publish…", "Start rollout", {
      "In steps": true,
      "Change message": "a timeout",
    });
    await page.getByText("No client has the new version yet.").waitFor();
    await open(page, "", "text=Open rollouts");
    await page
      .locator("section", { hasText: "Open rollouts" })
      .getByRole("link", { name: "steps.yaml" })
      .click();
    assert.deepEqual(reached(all), []);
    for (const count of [1, 3, 9]) {
      await change(page, "Next step…", "Next step");
      await becomes(() => reached(all).length, count);
      const rows = page.getByRole("row", { name: "has the new version" }).getByRole("rowheader");
      await becomes(
        async () => (await rows.allTextContents()).map(x => x.trim()).sort(),
        reached(all),
      );
      await keepPicture(page, `rollout-${count}`);
    }
    assert.equal(await content("steps.yaml", staging.id)(), old);
    await change(page, "Publish to all…", "Publish to all");
    await becomes(content("steps.yaml", staging.id), next);
    await becomes(gray("steps.yaml", staging.id), []);
    await openTab(page, "steps.yaml", "history", "text=rollout finished");
    await page.getByRole("row", { name: "rollout started" }).getByText("a timeout").waitFor();
  });
});

test("rollout: an address that has left is shown, and a stop takes the version back", async page => {
  const rollout = await start("stopped.yaml");
  const [shared, crashing] = addresses;
  await withApplications(rollout, [shared, ...addresses], async all => {
    await ask(
      "nacre/admin/rollouts/widen",
      { ...rollout, addresses: `${shared},${crashing}` },
      { method: "POST", node: 0 },
    );
    await becomes(() => reached(all), [shared, shared, crashing]);
    await openTab(page, "stopped.yaml", "gray", "table");
    await page.getByRole("row", { name: shared }).getByText("shared").waitFor();
    all.find(x => x.address === crashing).stop();
    await page.getByText(`No longer listening: ${crashing}`).waitFor();
    await change(page, "Stop…", "Stop rollout", { Reason: "it crashes" });
    await becomes(() => reached(all), [crashing]);
    await openTab(page, "stopped.yaml", "history", "text=rollout stopped");
    await page.getByRole("row", { name: "rollout stopped" }).getByText("it crashes").waitFor();
    assert.equal(await button(page, "Restore…").count(), 0);
  });
});

test("rollout: the next step needs the listeners of all nodes", async page => {
  const rollout = await start("incomplete.yaml");
  await page.route(/admin\/configs\?/, async route => {
    const json = await (await route.fetch()).json();
    json.nodes.push({ node: "10.0.0.9:8848", error: "not connected" });
    await route.fulfill({ json });
  });
  await withApplications(rollout, addresses, async () => {
    await openTab(page, "incomplete.yaml", "gray");
    await button(page, "Next step…").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("10.0.0.9:8848 didn't respond").waitFor();
    assert.ok(await button(dialog, "Next step").isDisabled());
  });
  await ask("nacre/admin/rollouts/stop", rollout, { method: "POST", node: 0 });
});

test("rollout: a rollback to the published content ends it", async page => {
  for (const x of [old, "pool: 5\n"]) await publish("back.yaml", x);
  await start("back.yaml");
  await openTab(page, "back.yaml", "history", "td >> text=To go back, stop the rollout");
  const dialog = page.getByRole("dialog");
  await button(page.getByRole("row", { name: "created" }), "Roll back…").click();
  await dialog.getByText("This ends the rollout of back.yaml immediately.").waitFor();
  await button(dialog, "Roll back").click();
  await becomes(gray("back.yaml", staging.id), []);
  assert.equal(await content("back.yaml", staging.id)(), old);
});

test("rollout: an edit of details points to the stop, and another content ends it", async page => {
  for (const x of [old, "pool: 5\n"]) await publish("replaced.yaml", x);
  await start("replaced.yaml");
  await openTab(page, "replaced.yaml", "history", "td >> text=To go back, stop the rollout");
  const dialog = page.getByRole("dialog");
  await button(page, "Roll back…").click();
  await dialog.getByText("This ends the rollout of replaced.yaml immediately.").waitFor();
  await button(dialog, "Cancel").click();
  await openTab(page, "replaced.yaml", "content", ".cm-content");
  await page.getByText("Description, tags and application").click();
  await page.getByLabel("Description", { exact: true }).fill("the pool");
  await button(page, "Publish…").click();
  await dialog.getByText("To go back, stop the rollout instead.").waitFor();
  await button(dialog, "Cancel").click();
  await append(page, "fixed: true");
  await button(page, "Publish…").click();
  await dialog.getByText("This ends the rollout of replaced.yaml immediately.").waitFor();
  await dialog.getByRole("radio", { name: "In steps" }).waitFor({ state: "detached" });
  await button(dialog, "Publish").click();
  await dialog.waitFor({ state: "detached" });
  await openTab(page, "replaced.yaml", "history", "text=rollout replaced");
});

test(
  "rollout: a dialog doesn't act on the successor of a rollout that has ended",
  async page => {
    const first = await start("ended.yaml");
    await openTab(page, "ended.yaml", "gray");
    await button(page, "Publish to all…").click();
    const dialog = page.getByRole("dialog");
    await dialog.waitFor();
    await ask("nacre/admin/rollouts/stop", first, { method: "POST", node: 0 });
    await start("ended.yaml", staging.id, { message: "the successor" });
    await button(dialog, "Publish to all").click();
    await dialog.getByText("This rollout has already ended").waitFor();
    assert.equal(await content("ended.yaml", staging.id)(), old);
    await button(dialog, "Cancel").click();
    await page.getByText("the successor").waitFor();
    await change(page, "Stop…", "Stop rollout");
    await becomes(gray("ended.yaml", staging.id), []);
  },
  { expects: /status 409/ },
);

test("rollout: undoing a deletion brings the configuration back without it", async page => {
  await start("deleted.yaml");
  await openTab(page, "deleted.yaml", "content", ".cm-content");
  await button(page, "Delete…").click();
  await page.getByText("This ends the rollout of deleted.yaml").waitFor();
  await button(page.getByRole("dialog"), "Delete").click();
  await becomes(content("deleted.yaml", staging.id), undefined);
  await button(page, "Undo").click();
  await becomes(content("deleted.yaml", staging.id), old);
  assert.deepEqual(await gray("deleted.yaml", staging.id)(), []);
});

if (plan.admin)
  test(
    "rollout: a reader sees it, without buttons",
    async page => {
      const rollout = await start("read.yaml", production.id);
      await open(page, `configurations/read.yaml?ns=${production.id}&tab=gray`, ".cm-content");
      await page.getByText("No client has the new version yet.").waitFor();
      assert.equal(
        await page
          .getByRole("button", { name: /…$/ })
          .filter({ hasText: /Next step|Publish|Stop/ })
          .count(),
        0,
      );
      await ask("nacre/admin/rollouts/stop", rollout, { method: "POST", node: 0 });
    },
    { user: users.reader },
  );
