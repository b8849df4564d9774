// Checks that mistakes are found, and that single values can be taken from one text into another.
import { build } from "esbuild";
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { pathToFileURL } from "node:url";

const source = join(import.meta.dirname, "../src");
const folder = mkdtempSync(join(tmpdir(), "editor-"));
globalThis.document ??= { documentElement: {} };
// A browser that never complains about XML.
globalThis.DOMParser ??= class {
  parseFromString = () => ({ querySelector: () => null });
};
await build({
  stdin: {
    contents: `export { findMistakes } from "./editor/mistakes/mistakes";
      export { mergeTexts } from "./editor/merge";
      export { compareKeys, takeKey } from "./editor/keys/keys";`,
    resolveDir: source,
  },
  outfile: join(folder, "editor.mjs"),
  bundle: true,
  format: "esm",
  logLevel: "error",
});
const { findMistakes, compareKeys, takeKey, mergeTexts } = await import(
  pathToFileURL(join(folder, "editor.mjs")).href
);
rmSync(folder, { recursive: true });

const found = (text, type) =>
  findMistakes(text, type).map(x => [text.slice(0, x.from).split("\n").length, x.text]);

for (const [type, text, line, words] of [
  ["yaml", "a: 1\nb:\n\tc: 1\n", 3, /Tabs/],
  ["yaml", "a: 1\nb: 2\na: 3\n", 3, /key a, first defined on line 1/],
  ["yaml", "x:\n  a: 1\n  b: 2\n  a: 3\n", 4, /key a, first defined on line 2/],
  ["yaml", "a: 1\n---\nb: 'x\n", 4, /Missing/],
  ["yaml", "a:\n  b: 1\n   c: 2\n", 3, /one key per line/],
  ["yaml", "a:\n  b: 1\n\n  # c\n    d: 2\n", 5, /indentation/],
  ["yaml", "a: b: c\nd: 1\n", 1, /one key per line/],
  ["yaml", "a:\n  - x\n - y\nb: 1\n", 3, /one key per line/],
  ["yaml", "a: *nowhere\n", 1, /anchor/],
  ["json", '{\n  "a": 1,\n}', 3, /Trailing comma/],
  ["json", '{"a": 1\n "b": 2}', 2, /comma/],
  ["json", '{"a": {"b": 1,\n"b": 2}}', 2, /key b, first defined on line 1/],
  ["json", "[1, 2] x", 1, /after the end/],
  ["json", "[01]", 1, /comma|value/],
  ["json", '["a\n"]', 1, /Unterminated/],
  ["json", "// no\n{}", 1, /Comments/],
  ["xml", "<a>\n<b>\n</a>", 3, /Unclosed <b> from line 2/],
  ["xml", "<a>\n<b x=1/></a>", 2, /unquoted/],
  ["xml", "<a>x & y</a>", 1, /&amp;/],
  ["xml", "<a>\n", 1, /Unclosed/],
  ["properties", "a=1\nb=2\na = 3\n", 3, /key a, first defined on line 1/],
  ["toml", 'a = "x\n', 1, /Unterminated/],
  ["toml", "a = 1\n[b]\na = 1\na = 2\n", 4, /key b\.a, first defined on line 3/],
  ["toml", "a = [1,\n2\n", 1, /Unclosed/],
])
  test(`a mistake in ${type} is found: ${JSON.stringify(text)}`, () => {
    const all = found(text, type);
    assert.equal(all.length, 1, JSON.stringify(all));
    assert.equal(all[0][0], line, JSON.stringify(all));
    assert.match(all[0][1], words);
  });

for (const [type, text] of [
  ["yaml", "a: 1\n---\na: 2\n"],
  ["yaml", "base: &b {x: 1}\nother:\n  <<: *b\n  x: 2\n"],
  ["yaml", "- a: 1\n- a: 2\n"],
  ["yaml", "text: |\n  a: 1\n  a: 1\nurl: http://x:1/\n# end"],
  ["json", '\n{"a": [1.5e3, -0, true, null, "\\u00e9\\n"], "b": {}, "c": []}\n'],
  ["properties", "# a=1\n# a=1\na=1\nlong=x\\\n  a=1\nb\n"],
  ["toml", "a = 1\n[[x]]\na = 1\n[x.y]\na = 1\n[[x]]\na = 2\n[x.y]\nd = 2024-01-02 03:04:05Z\n"],
  [
    "toml",
    's = """\na = "\n"""\nl = [\n  "x", # y\n  { a = 1, "b c" = \'d\' },\n]\n"q.r" = inf\nt.u = 1',
  ],
  [
    "xml",
    '<?xml version="1.0"?>\n<!DOCTYPE a [<!ENTITY b "c">]>\n<!-- <x> -->\n<a b=\'>\'>&b;&#10;<![CDATA[<x>&]]><c/></a>\n',
  ],
  ["text", "a: 1\n\ta"],
])
  test(`there is no mistake in ${type}: ${JSON.stringify(text)}`, () =>
    assert.deepEqual(found(text, type), []));

const production = `# The shop
server:
  port: 8080   # http

routes:
- path: /orders/**
  timeout: 2s
- path: /search


limits:
  # Partners have their own limits.
  anonymous: 20
  partner: 400
flow: {a: 1, b: [1,2]}
origins:
  - https://shop.example.org
`;
const staging = `server:
    port: 8081
    shutdown: graceful
routes:
    - path: /orders/**
      timeout: 5s
      retries: 1
    - path: /search
    - path: /loyalty/**
      service: loyalty
limits:
    anonymous: 500
flow: {a: 1, b: [1,2,3], c: 4}
origins:
    - https://staging.example.org
    - http://localhost:3000
text: |
    two
    lines
`;

const differing = (a, b, type) => compareKeys(a, b, type).filter(x => x.left !== x.right);

test("values are taken over one by one until both texts are equal", () => {
  let text = production;
  const names = [];
  for (
    let [next] = differing(text, staging, "yaml");
    next;
    [next] = differing(text, staging, "yaml")
  ) {
    names.push(next.name);
    const taken = takeKey(text, staging, next.path, "yaml");
    assert.ok(taken, `${next.name} in\n${text}`);
    text = taken;
    assert.ok(names.length < 30);
  }
  assert.deepEqual(names, [
    "server.port",
    "server.shutdown",
    "routes[0].timeout",
    "routes[0].retries",
    "routes[2]",
    "limits.anonymous",
    "limits.partner",
    "flow.b[2]",
    "flow.c",
    "origins[0]",
    "origins[1]",
    "text",
  ]);
  assert.equal(
    text,
    `# The shop
server:
  port: 8081   # http
  shutdown: graceful

routes:
- path: /orders/**
  timeout: 5s
  retries: 1
- path: /search
- path: /loyalty/**
  service: loyalty


limits:
  # Partners have their own limits.
  anonymous: 500
flow: {a: 1, b: [1,2,3], c: 4}
origins:
  - https://staging.example.org
  - http://localhost:3000
text: |
    two
    lines
`,
  );
});

test("the same works for JSON", () => {
  const a = '{\n  "a": 1,\n  "gone": [1, 2],\n  "b": { "x": true }\n}\n';
  const b = '{"a": 2, "b": {"x": true, "y": [1, {"z": "w"}]}, "c": null}';
  let text = a;
  for (let [next] = differing(text, b, "json"); next; [next] = differing(text, b, "json"))
    text = takeKey(text, b, next.path, "json");
  assert.equal(text, '{\n  "a": 2,\n  "b": { "x": true, "y": [1, {"z": "w"}] },\n  "c": null\n}\n');
});

test("the same works for properties and TOML", () => {
  const properties = ["a=1\n# one\nb = 2\nd=4", "a=1\nb=3\nc=x\\\n  y\n"];
  const toml = ['a = 1\n[s]\nx = "1" # one\n', 'a = 1\n[s]\nx = "2"\ny = 3\n[t]\nz = [\n 1 ]\n'];
  const result = ([text, other], type) => {
    for (let [next] = differing(text, other, type); next; [next] = differing(text, other, type))
      text = takeKey(text, other, next.path, type);
    return text;
  };
  assert.equal(result(properties, "properties"), "a=1\n# one\nb = 3\nc=x\\\n  y\n");
  assert.equal(result(toml, "toml"), 'a = 1\n[s]\nx = "2" # one\ny = 3\n\n[t]\nz = [\n 1 ]\n');
});

test("values that only look different are equal", () => {
  const same = (a, b) => assert.deepEqual(differing(a, b, "yaml"), []);
  same("a: x", "a: 'x'");
  same("b: 1\na: {x: 1}", "a:\n  x: 1\nb: 1");
  assert.equal(differing("v: 1.10", "v: 1.1", "yaml").length, 1);
  assert.equal(differing("v: '1'", "v: 1", "yaml").length, 1);
});

test("quotes make a difference where they change the type of a value", () => {
  for (const value of ["[a, b]", "{a: 1}", "[]", "off", "Yes", "010", "0o7", "1_000", "12:30", "~"])
    assert.deepEqual(
      differing(`a: ${value}`, `a: "${value}"`, "yaml").map(x => [x.left, x.right]),
      [[value, `"${value}"`]],
    );
  for (const value of ["10s", "jdbc:mysql://db/shop?a=b", "two words", "a, b", "订单"])
    assert.deepEqual(differing(`a: ${value}`, `a: "${value}"`, "yaml"), []);
  assert.equal(takeKey("ssl: off\n", 'ssl: "off"\n', ["ssl"], "yaml"), 'ssl: "off"\n');
});

test("texts without keys are compared by lines", () => {
  for (const text of ["", "a: 1\n---\nb: 1", "a: [", "only text"])
    assert.equal(compareKeys(text, "a: 1", "yaml"), undefined);
  assert.equal(compareKeys("a", "a", "text"), undefined);
});

test("a value that other places use through an alias stays as it is", () => {
  const text = "base: &b\n  x: 1\nuse: *b\n";
  assert.equal(takeKey(text, "base:\n  x: 1\nuse:\n  x: 2\n", ["use", "x"], "yaml"), undefined);
});

test("a byte order mark in front of JSON is no error", () => {
  assert.deepEqual(found('\uFEFF{"a": 1}', "json"), []);
});

// Each letter is a line. A conflict is written as <mine|theirs>.
for (const [base, mine, theirs, wanted] of [
  ["a", "ab", "X", "Xb"],
  ["abc", "Xbc", "abY", "XbY"],
  ["abc", "aXc", "aXc", "aXc"],
  ["abc", "ac", "abcd", "acd"],
  ["abc", "aXc", "aYc", "a<X|Y>c"],
  ["abc", "ac", "aYc", "a<|Y>c"],
  ["ab", "abX", "abY", "ab<X|Y>"],
  ["abcd", "aXYd", "abZd", "a<XY|bZ>d"],
  [undefined, "aXc", "abc", "a<X|b>c"],
])
  test(`merging ${mine} and ${theirs} from ${base}`, () => {
    const lines = x => x && [...x].join("\n");
    const hunks = mergeTexts(lines(base), lines(mine), lines(theirs));
    const shown = hunks.map(x => x.lines?.join("") ?? `<${x.mine.join("")}|${x.theirs.join("")}>`);
    assert.equal(shown.join(""), wanted);
  });

test("damaged JSON has an error exactly if JSON.parse rejects it", () => {
  const valid = '{"a": [1.5e3, -0, true, false, null, "\\u00e9\\n"], "bb": {}}';
  const parses = text => {
    try {
      JSON.parse(text);
      return true;
    } catch {
      return false;
    }
  };
  for (let at = 0; at < valid.length; ++at)
    for (const put of ["", valid[at].toUpperCase(), ...'"\\,:.-0e{}[] \n'])
      for (const removed of [0, 1]) {
        const text = valid.slice(0, at) + put + valid.slice(at + removed);
        assert.equal(found(text, "json").length === 0, parses(text), text);
      }
});
