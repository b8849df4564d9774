/** The actors of a node, and their messages. */
import assert from "node:assert/strict";
import { addLongNames, addTrouble } from "./inspector-answers.mjs";
import { becomes, button, open, plan, test } from "./kit.mjs";
import { strange, strangeService } from "./sample.mjs";

const selected = page => page.getByRole("complementary", { name: "Selected actor" });
const rows = page => page.locator("tbody tr");

test("actors: those in trouble come first, with the reason and without numbers", async page => {
  await addTrouble(page);
  await open(page, "actors", "text=2 actors need attention");
  const notices = await page.locator("main .notice").allInnerTexts();
  assert.match(notices[0], /store-writer\s+Stuck on write_round for 12 sec/);
  assert.ok(notices[1].includes(strange));
  assert.equal(await page.getByText("No backlog").count(), 0);
  const [root, ...blocks] = await page.locator(".actors button").allInnerTexts();
  assert.match(root, /^node/);
  assert.match(blocks.join(), /^store-writer\s+stuck,push-engine\s+restarting/);
  assert.doesNotMatch(await selected(page).innerText(), /Messages|Queued|Uptime/);
  await open(page, "actors?tab=list&kind=store-writer", "table");
  assert.match(await rows(page).innerText(), /–\s+–\s+Stuck on/);
});

/** The texts in the tree that don't fit into their element. */
const cutOff = page =>
  page
    .locator(".actors :is(button, span)")
    .evaluateAll(all =>
      all
        .filter(x => x.scrollWidth > x.clientWidth + 1 || x.scrollHeight > x.clientHeight + 1)
        .map(x => x.textContent),
    );

for (const language of ["en-GB", "zh-CN"])
  test(
    `actors: the first screen has connections and services with whole names, ${language}`,
    async page => {
      const names = [
        `providers:com.example.mall.${"WarehouseStock".repeat(8)}:1.0.0:gray`,
        "订单中心华东区域库存预占与释放服务".repeat(3),
      ];
      await addLongNames(page, names);
      await open(page, "actors", ".actors");
      const firstBelow = kind =>
        page.locator(`.actors button:has-text("${kind}") + ul button`).first();
      for (const width of [1366, 960, 390]) {
        await page.setViewportSize({ width, height: 768 });
        for (const kind of ["connection-registry", "service-registry"]) {
          const { y, height } = await firstBelow(kind).boundingBox();
          assert.ok(y + height <= 768, `${kind} at ${width} pixels: ${y + height}`);
        }
        assert.deepEqual(await cutOff(page), []);
        assert.ok(await page.evaluate("document.body.scrollWidth <= innerWidth"));
      }
      await page.locator(".actors").getByText(names[1]).first().waitFor();
      // The tree leaves out the namespace, the group and the package.
      await page.locator(".actors button", { hasText: "WarehouseStock" }).first().press("Enter");
      await page.locator(".actor .facts").getByText(`public@@DEFAULT_GROUP@@${names[0]}`).waitFor();
    },
    { language },
  );

test("actors: a service is found by name, with its details", async page => {
  await open(page, "actors", ".actors");
  await page.getByLabel("Search actors").fill(strangeService.name);
  await becomes(() => rows(page).count(), 1);
  await button(rows(page), "service").click();
  await selected(page)
    .locator(".values")
    .getByText(strangeService.instances[0].ip)
    .first()
    .waitFor();
  await page.getByRole("link", { name: "View service" }).click();
  await page.getByRole("heading", { name: strangeService.name, level: 1 }).waitFor();
});

test("actors: the search offers kinds, and stays when the node changes", async page => {
  const [first, second, third] = plan.nodes;
  await open(page, `node/${second}`, ".charts");
  await page.locator("main").getByRole("link", { name: "Actors" }).click();
  await page.getByLabel("Search actors").fill("distro_sy");
  await button(page, "distro-sync 2").click();
  const peers = async () => (await rows(page).locator("th div").allInnerTexts()).sort();
  await becomes(peers, [first, third].sort());
  await page.getByRole("combobox", { name: "Node" }).selectOption(third);
  await becomes(peers, [first, second].sort());
});

test("actors: a restart on another node shows the new actor", async page => {
  const [first, second] = plan.nodes;
  await open(page, `actors/${second}?tab=list&kind=distro-verify&text=${first}`, "table");
  assert.equal(await button(page, "Restart…").count(), 0);
  await button(rows(page), "distro-verify").click();
  await button(selected(page), "Restart…").click();
  await button(page.getByRole("dialog"), "Restart").click();
  await page.getByText(`distro-peer ${first} restarted distro-verify ${first}`).waitFor();
  await selected(page).getByText("requested by an administrator").waitFor();
  await page.getByText(`nacre actors --server ${second}`).waitFor();
});

test("actors: the list has pages", async page => {
  await open(page, "actors?tab=list", "text=1–50 of");
  await button(page, "Next").click();
  await page.getByText(/^51–/).waitFor();
});

test("actors: messages have rates and Nacos' names, the busiest first", async page => {
  await open(page, "actors?tab=messages", "table");
  const shares = (await page.locator(".time-share").allInnerTexts()).map(x => parseFloat(x) || 0);
  assert.ok(shares[0] > shares.at(-1));
  await page.getByLabel("Search messages").fill("ClientRegisterServiceEvent");
  await becomes(() => rows(page).filter({ hasNotText: "ClientRegisterServiceEvent" }).count(), 0);
  await rows(page).first().locator("[data-label='Per second']").getByText(/\d/).waitFor();
});

test(
  "actors: a phone scrolls to the details",
  async page => {
    await open(page, "actors", ".actors");
    await page.locator(".actors li li button").first().click();
    await becomes(async () => (await selected(page).boundingBox()).y < 900, true);
  },
  { width: 375 },
);
