/** Whether people with any abilities can use the pages, in both themes, and on phones. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { open, visit } from "./kit.mjs";
import { allPages } from "./pages.mjs";
import { finance, production, staging } from "./sample.mjs";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The serious faults that axe-core finds. */
async function faults(page) {
  const { violations } = await page.evaluate(
    `${axe}; axe.run(document, { resultTypes: ["violations"] })`,
  );
  return violations
    .filter(x => ["serious", "critical"].includes(x.impact))
    .flatMap(x => x.nodes.map(y => `${x.id}: ${y.html}\n${y.failureSummary}`));
}

for (const theme of ["light", "dark"])
  for (const x of allPages)
    visit(
      `page ${x.name}, ${theme}`,
      async page => {
        await open(page, x.place, x.content);
        assert.deepEqual(await faults(page), []);
      },
      { theme },
    );

/** The texts that have the id of a namespace without its name. Commands need the id. */
const bareIds = page =>
  page.evaluate(
    namespaces => {
      const { document, NodeFilter } = globalThis;
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const found = [];
      while (texts.nextNode()) {
        const { data, parentElement: parent } = texts.currentNode;
        const around = (parent.closest("tr") ?? parent).textContent;
        if (
          !parent.closest(".command") &&
          namespaces.some(x => data.includes(x.id) && !around.includes(x.name))
        )
          found.push(data);
      }
      return found;
    },
    [production, staging, finance],
  );

for (const width of [1366, 390])
  for (const language of ["en-GB", "zh-CN"])
    for (const x of allPages)
      visit(
        `page ${x.name} at ${width} pixels, ${language}`,
        async page => {
          await open(page, x.place, x.content);
          const [whole, window] = await page.evaluate("[document.body.scrollWidth, innerWidth]");
          assert.ok(whole <= window, `The page is ${whole} pixels wide.`);
          assert.deepEqual(await bareIds(page), []);
        },
        { width, language },
      );
