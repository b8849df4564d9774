// Writes swagger-ui.txt from the packages that Swagger UI is built of: node licences/update.mjs
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { libraries, version } from "./viewer.mjs";

const folder = mkdtempSync(join(tmpdir(), "licences-"));
const placeOf = name => join(folder, "node_modules", name);
const flags = ["--ignore-scripts", "--no-audit", "--legacy-peer-deps", "--loglevel=error"];
const install = names => execFileSync("npm", ["install", ...flags, "--prefix", folder, ...names]);

/** The licence's name, and the texts that have to go with the library. */
function licenceOf(name) {
  const read = file =>
    readFileSync(join(placeOf(name), file), "utf8")
      .replace(/[ \t\r]+$/gm, "")
      .trim();
  const about = JSON.parse(read("package.json"));
  const texts = readdirSync(placeOf(name), { withFileTypes: true })
    .filter(x => x.isFile() && /licen[cs]e|^notice/i.test(x.name))
    .map(x => read(x.name));
  const author = about.author?.name ?? about.author ?? "its authors";
  return [about.license ?? about.licenses[0].type, texts.join("\n\n") || `Copyright ${author}`];
}

try {
  install([`swagger-ui@${version}`]);
  // Its bundler adds replacements for modules of Node.js.
  install(libraries.filter(x => !existsSync(placeOf(x))));
  const headings = new Map();
  for (const name of libraries) {
    const [licence, text] = licenceOf(name);
    headings.set(text, `${headings.get(text) ?? ""}Contains ${name} (${licence})\n`);
  }
  const sections = [...headings].map(([text, heading]) => `${heading}\n${text}\n`);
  writeFileSync(new URL("swagger-ui.txt", import.meta.url), sections.join("\n\n"));
} finally {
  rmSync(folder, { recursive: true });
}
