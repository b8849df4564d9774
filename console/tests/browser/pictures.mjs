/** Saves a picture of every page. */
import { join } from "node:path";
import { open, plan, test } from "./kit.mjs";
import { allPages } from "./pages.mjs";

for (const theme of ["light", "dark"])
  for (const width of [1366, 390])
    for (const language of ["en-GB", "zh-CN"]) {
      const kind = `${theme}-${width}-${language.slice(0, 2)}`;
      test(
        `pictures ${kind}`,
        async page => {
          for (const x of allPages) {
            await open(page, x.place, x.content);
            const path = join(plan.pictures, `${x.name}-${kind}.png`);
            await page.screenshot({ path, fullPage: true });
          }
        },
        { theme, width, language },
      );
    }
