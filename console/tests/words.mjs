// Checks that each text of the pages has a Chinese translation, and that no translation is unused.
import { build } from "esbuild";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { tmpdir } from "node:os";
import ts from "typescript";

const source = join(import.meta.dirname, "../src");
/** Functions that translate, with the number of texts that they take at most. */
const translators = { t: 1, phrase: 1, sentence: 1, plural: 1 };

function filesOf(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap(x =>
    x.isDirectory() ? filesOf(join(folder, x.name)) : [join(folder, x.name)],
  );
}

/** The texts that a file translates, with the line of each. */
function textsOf(file) {
  const tree = ts.createSourceFile(file, readFileSync(file, "utf8"), ts.ScriptTarget.Latest, true);
  const found = [];
  const add = node => {
    if (ts.isStringLiteralLike(node))
      found.push({
        text: node.text,
        at: `${file}:${tree.getLineAndCharacterOfPosition(node.pos).line + 1}`,
      });
    else if (ts.isConditionalExpression(node)) {
      add(node.whenTrue);
      add(node.whenFalse);
    } else if (ts.isParenthesizedExpression(node)) add(node.expression);
    else if (ts.isCallExpression(node) && node.expression.getText() === "byCount")
      add(node.arguments[2]);
  };
  const visit = node => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression)) {
      const name = node.expression.text;
      if (name in translators) {
        // The first argument of `plural` is the number.
        const argument = node.arguments[name === "plural" ? 1 : 0];
        if (argument) add(argument);
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
}

/** The translations of a module: `zh` with all of them, and `terms` with words of the node. */
async function load(entry) {
  const folder = mkdtempSync(join(tmpdir(), "words-"));
  try {
    const outfile = join(folder, "words.mjs");
    await build({ entryPoints: [join(source, entry)], outfile, bundle: true, format: "esm" });
    return await import(pathToFileURL(outfile).href);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const { zh: common } = await load("words/zh.ts");
const { inspector } = await load("words/zh/inspector.ts");
const zh = { ...common, ...inspector };
const { terms } = await load("words/zh/terms.ts");
const used = filesOf(source)
  .filter(x => /\.tsx?$/.test(x) && !x.includes("/src/words/"))
  .flatMap(textsOf);
const complaints = [
  ...used
    .filter(x => !(x.text in (x.at.includes("/pages/inspector/") ? zh : common)))
    .map(x => `${x.at}: no translation of "${x.text}"`),
  ...Object.keys(zh)
    .filter(x => !(x in terms) && !used.some(y => y.text === x))
    .map(x => `words/zh: nothing uses "${x}"`),
  ...Object.entries(zh)
    .filter(
      ([en, text]) =>
        [...en.matchAll(/\{\d\}/g)].map(String).sort().join() !==
        [...text.matchAll(/\{\d\}/g)].map(String).sort().join(),
    )
    .map(([en]) => `words/zh: other places for values than in "${en}"`),
];
for (const x of new Set(complaints)) console.error(x);
process.exit(complaints.length > 0 ? 1 : 0);
