/**
 * How much a browser loads for the first page, and for the editor. Only the program compresses its
 * files, so those of another folder may be larger.
 */
import assert from "node:assert/strict";
import { becomes, open, plan, test } from "./kit.mjs";
import { gateway } from "./sample.mjs";

const kB = 1000;

/** Adds up what is loaded from now on, without the answers of the API. */
function count(page) {
  const loads = [];
  page.on("requestfinished", x => {
    if (/\/nacos\/[^/]*$/.test(new URL(x.url()).pathname)) loads.push(x.sizes());
  });
  return async () => {
    const sizes = (await Promise.all(loads)).map(x => x.responseHeadersSize + x.responseBodySize);
    return [sizes.length, sizes.reduce((sum, x) => sum + x, 0)];
  };
}

test("the first page is small, and the editor not large", async page => {
  const read = count(page);
  const start = Date.now();
  await open(page, "");
  const ms = Date.now() - start;
  await open(page, "", ".events");
  const [requests, first] = await read();
  console.log(`first page: ${requests} requests, ${first} bytes, heading after ${ms} ms`);
  assert.ok(first <= 80 * kB || plan.console, `${first} bytes`);
  await open(page, "configurations?ns=public", "table");
  const [before, without] = await read();
  await open(page, `configurations/${gateway}?ns=public`, ".cm-content");
  const [after, all] = await read();
  console.log(`editor: ${after - before} more requests, ${all - without} more bytes`);
  assert.ok(all - without <= 200 * kB || plan.console, `${all - without} bytes`);
});

test("the first page needs at most three requests that wait for each other", async page => {
  // Requests are answered in rounds: one that needs an earlier answer is in a later round.
  const waiting = [];
  await page.route("**/*", route => void waiting.push(route));
  const isRequested = text => waiting.some(x => x.request().url().includes(text));
  const answerAll = () => Promise.all(waiting.splice(0).map(x => x.fallback()));
  const loaded = page.goto(page.address, { waitUntil: "commit" });
  await becomes(() => waiting.length, 1);
  await answerAll();
  await loaded;
  await page.waitForFunction("document.readyState !== 'loading'", null, { polling: 100 });
  const files = await page
    .locator("script[src], link[rel=modulepreload], link[rel=stylesheet]")
    .evaluateAll(all => all.map(x => x.src ?? x.href));
  await becomes(() => files.every(isRequested), true);
  await answerAll();
  await becomes(() => ["admin/me", "admin/live"].every(isRequested), true);
  await answerAll();
  await page.locator(".events a").first().waitFor();
});
