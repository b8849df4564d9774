// What the prebuilt Swagger UI contains. Its package names the libraries, but has neither their
// versions nor their licences.
import { readFileSync } from "node:fs";

const read = path => readFileSync(new URL(path, import.meta.url), "utf8");
const fromViewer = name => read(`../node_modules/swagger-ui-dist/${name}`);

export const { version } = JSON.parse(fromViewer("package.json"));
export const libraries = fromViewer("log.bundle-sizes.swagger-ui.txt")
  .match(/^[@\w][^:]*/gm)
  .sort();

/** The text that follows the viewer's own licence. */
export function viewerNotices() {
  const collected = read("swagger-ui.txt");
  const missing = libraries.filter(x => !collected.includes(`Contains ${x} (`));
  if (missing.length > 0)
    throw new Error(`No licence of ${missing.join(", ")}: run node licences/update.mjs`);
  return [fromViewer("NOTICE"), fromViewer("swagger-ui-bundle.js.LICENSE.txt"), collected].join(
    "\n",
  );
}
