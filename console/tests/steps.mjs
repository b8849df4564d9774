// Checks which addresses the steps of a rollout select.
import { build } from "esbuild";
import assert from "node:assert/strict";
import { join } from "node:path";
import test from "node:test";

const { outputFiles } = await build({
  entryPoints: [join(import.meta.dirname, "../src/pages/configurations/rollout-steps.ts")],
  bundle: true,
  format: "esm",
  write: false,
});
const { byAddress, nextStep } = await import(
  `data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`
);

const addresses = count => Array.from({ length: count }, (_, i) => `10.0.${i >> 8}.${i & 255}`);

/** How many addresses have the version after each step, before the one for all. */
function sizesOf(listening) {
  const chosen = new Set();
  const sizes = [];
  for (;;) {
    const added = nextStep(7, [...chosen], listening);
    if (added[0] === "*") return sizes;
    assert.ok(added.length > 0 && added.every(x => listening.includes(x) && !chosen.has(x)));
    for (const x of added) chosen.add(x);
    sizes.push(chosen.size);
  }
}

for (const [count, sizes] of [
  [1, [1]],
  [4, [1]],
  [5, [1, 2]],
  [12, [1, 3]],
  [5000, [1, 1000]],
])
  test(`the steps for ${count} addresses`, () =>
    assert.deepEqual(sizesOf(addresses(count)), sizes));

test("an address that no longer listens is replaced, instead of going on to all", () => {
  assert.deepEqual(nextStep(7, ["10.9.9.9"], ["10.0.0.1"]), ["10.0.0.1"]);
});

test("texts that the node refuses as addresses are never selected", () => {
  const wrong = ["*", "", "a,b", "10.0.0.0/8", "-x", "a".repeat(65)];
  assert.deepEqual(nextStep(7, [], wrong), []);
  assert.deepEqual(nextStep(7, [], [...wrong, "fe80::1%eth0"]), ["fe80::1%eth0"]);
});

test("each address is the first one of some rollout", () => {
  const first = Array.from({ length: 200 }, (_, id) => nextStep(id, [], addresses(8))[0]);
  assert.equal(new Set(first).size, 8);
});

test("listeners with another gray version don't count", () => {
  const listeners = [
    ["a", ""],
    ["a", "(rollout)"],
    ["a", "tag_x"],
    ["b", "beta"],
  ].map(([ip, grayVersion]) => ({ ip, grayVersion }));
  assert.deepEqual([...byAddress(listeners)], [["a", listeners.slice(0, 2)]]);
});
