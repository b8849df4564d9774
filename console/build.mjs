// Bundles the console: node build.mjs FOLDER
// The folder gets the pages, the files they load with hashes in their names, and licences.txt.
import { build } from "esbuild";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import { viewerNotices } from "./licences/viewer.mjs";

const here = import.meta.dirname;
const folder = process.argv[2];
if (!folder) {
  console.error("usage: node build.mjs FOLDER");
  process.exit(2);
}

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

/** Returns esbuild's description of the files that it has written. */
async function bundle(entryPoints, options) {
  const { metafile } = await build({
    absWorkingDir: here,
    entryPoints,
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
    ...options,
  });
  return metafile.outputs;
}

const viewer = "node_modules/swagger-ui-dist";
const outputs = {
  ...(await bundle(["src/main.tsx", "src/styles/all.css", "src/logo.svg"])),
  // On its own, because shared code would split the console's first page into more files.
  // The reference is only in English.
  ...(await bundle(["src/reference/reference.ts", "src/reference/reference.css"], {
    splitting: false,
    external: ["./zh"],
  })),
  ...(await bundle([`${viewer}/swagger-ui-bundle.js`, `${viewer}/swagger-ui.css`], {
    loader: { ".js": "copy", ".css": "copy" },
  })),
};

/** The file that was built or copied from `source`. */
const outputOf = source =>
  Object.keys(outputs).find(x => outputs[x].entryPoint === source) ??
  Object.keys(outputs).find(x => source in outputs[x].inputs);

/** The text of a page, with the names of the built files instead of marks like %src/main.tsx%. */
const pageOf = (name, base) =>
  readFileSync(join(here, "src", name), "utf8").replace(
    /%(\w+\/[^%]+)%/g,
    (_, source) => base + basename(outputOf(source)),
  );

/** The files that `name` needs before it can run. */
function neededBy(name, found = new Set()) {
  for (const x of outputs[name].imports)
    if (x.kind === "import-statement" && !found.has(x.path)) neededBy(x.path, found.add(x.path));
  return found;
}

// The start page is loaded with the frame, instead of after it.
const startPage = outputOf("src/pages/find/find.tsx");
const early = [...neededBy(startPage, neededBy(outputOf("src/main.tsx"))), startPage].map(
  x => `<link rel="modulepreload" href="%BASE%${basename(x)}" />`,
);

// The node replaces %BASE% with the folder of these files, seen from the page.
writeFileSync(
  join(folder, "index.html"),
  pageOf("index.html", "%BASE%").replace("  </head>", `    ${early.join("\n    ")}\n  </head>`),
);
writeFileSync(join(folder, "reference.html"), pageOf("reference.html", ""));

/** The folders of the npm packages whose code is in the bundle. */
const packages = new Set();
for (const output of Object.values(outputs))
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
  const more = name === viewer ? `\n${viewerNotices()}` : "";
  return `${about.name} ${about.version} (${about.license})\n\n${text}\n${more}`;
});
writeFileSync(
  join(folder, "licences.txt"),
  `The web console of nacre contains these libraries.\n\n${licences.join(`\n${"-".repeat(80)}\n\n`)}`,
);
