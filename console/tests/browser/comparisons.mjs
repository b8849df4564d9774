/** Two namespaces, key by key. */
import assert from "node:assert/strict";
import { content, keyOf, publish, put } from "./config-steps.mjs";
import { becomes, button, change, keepPicture, open, test } from "./kit.mjs";
import { staging } from "./sample.mjs";

async function compare(page, dataId, left, right) {
  await publish(dataId, left);
  await put(keyOf(dataId, "public"), right);
  await open(page, `compare?ns=${staging.id}&to=public&config=${dataId}`);
}

test("compare: the elements of a list are deleted one by one", async page => {
  await compare(page, "list.yaml", "list: [x, y, z]\n", "list: [x]\n");
  await button(page, "Use this for list[1]").click();
  await page.getByText("not published yet").waitFor();
  const other = await page.locator("tbody tr > :nth-child(3)").allInnerTexts();
  assert.deepEqual(other, ["missing", "missing"]);
  await keepPicture(page, "compare-list");
  await button(page, "Use this for list[1]").click();
  await change(page, "Publish…", "Publish");
  await becomes(content("list.yaml", staging.id), "list: [x]\n");
});

test("compare: texts with the same values are shown line by line", async page => {
  await compare(page, "same.yaml", "a: x # mine\n", "a: 'x'\n");
  await page.getByText("have the same values").waitFor();
  await page.locator(".cm-content >> text=mine").first().waitFor();
  await keepPicture(page, "compare-same");
});
