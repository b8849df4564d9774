// Bundles the console: node build.mjs FOLDER
// The folder gets index.html, the files it loads with hashes in their names, and licences.txt.
import { build } from "esbuild";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
const folder = process.argv[2];
if (!folder) {
  console.error("usage: node build.mjs FOLDER");
  process.exit(2);
}

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const { metafile } = await build({
  absWorkingDir: here,
  entryPoints: ["src/main.tsx", "src/styles/all.css", "src/logo.svg"],
  outdir: resolve(folder),
  entryNames: "[name]-[hash]",
  chunkNames: "[name]-[hash]",
  assetNames: "[name]-[hash]",
  loader: { ".svg": "copy", ".lazy.css": "file" },
  bundle: true,
  splitting: true,
  minify: true,
  format: "esm",
  target: ["chrome100", "firefox100", "safari15.4"],
  charset: "utf8",
  legalComments: "none", // licences.txt has the licences
  metafile: true,
});

/** The name of the file that was built from `source`. */
function builtFrom(source) {
  const found = Object.entries(metafile.outputs).find(
    ([name, x]) => x.entryPoint === source || (source.endsWith(".svg") && name.endsWith(".svg")),
  );
  return found[0].split("/").at(-1);
}

/** The files that `name` needs before it can run. */
function neededBy(name, found = new Set()) {
  for (const x of metafile.outputs[name].imports)
    if (x.kind === "import-statement" && !found.has(x.path)) neededBy(x.path, found.add(x.path));
  return found;
}

// The node replaces %BASE% with the folder of these files, seen from the page.
let page = readFileSync(join(here, "src/index.html"), "utf8");
const outputOf = source =>
  Object.entries(metafile.outputs).find(([, x]) => x.entryPoint === source)[0];
// The start page is loaded with the frame, instead of after it.
const startPage = outputOf("src/pages/find/find.tsx");
const early = [...neededBy(startPage, neededBy(outputOf("src/main.tsx"))), startPage].map(
  x => `<link rel="modulepreload" href="%BASE%${x.split("/").at(-1)}" />`,
);

page = page.replace("  </head>", `    ${early.join("\n    ")}\n  </head>`);
for (const source of ["src/main.tsx", "src/styles/all.css", "src/logo.svg"])
  page = page.replaceAll(`%${source}%`, `%BASE%${builtFrom(source)}`);
writeFileSync(join(folder, "index.html"), page);

/** The folders of the npm packages whose code is in the bundle. */
const packages = new Set();
for (const output of Object.values(metafile.outputs))
  for (const input of Object.keys(output.inputs)) {
    const found = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(input);
    if (found) packages.add(found[0]);
  }

const licences = [...packages].sort().map(name => {
  const place = join(here, name);
  const about = JSON.parse(readFileSync(join(place, "package.json"), "utf8"));
  const file = readdirSync(place).find(x => /^licen[cs]e/i.test(x));
  if (!file || !existsSync(join(place, file)))
    throw new Error(`${relative(here, place)} has no file with its licence`);
  const text = readFileSync(join(place, file), "utf8").trim();
  return `${about.name} ${about.version} (${about.license})\n\n${text}\n`;
});
writeFileSync(
  join(folder, "licences.txt"),
  `The web console of nacre contains these libraries.\n\n${licences.join(`\n${"-".repeat(80)}\n\n`)}`,
);
