/** Bridges to Nacos. */
import { ask, becomes, button, changes, change, open, test } from "./kit.mjs";

const path = "nacre/admin/bridges";
const name = "unreachable";
const bridge = async () => (await ask(path)).bridges.find(x => x.name === name);
const isPaused = async () => (await bridge())?.paused;

test(
  "a bridge says what is wrong, and is paused",
  async page => {
    // Nothing listens on this port.
    await ask(path, { name, servers: "http://127.0.0.1:1" }, { method: "POST" });
    await becomes(isPaused, false);
    await open(page, "bridges", "text=Needs attention");
    const pause = () => change(page, "Pause…", "Pause");
    await changes(page, isPaused, pause, true);
    await pause();
    await becomes(isPaused, true);
    await button(page, "Resume").click();
    await becomes(isPaused, false);
    await ask(path, { name }, { method: "DELETE" });
    await becomes(bridge, undefined);
    await page.getByText("A bridge syncs services").waitFor();
  },
  { expects: /bridges\/clients/ },
);

/** Lets each node report this about its bridge, which has no Nacos in these tests. */
async function pretend(page, services) {
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.route(/admin\/bridges\/clients/, x =>
    x.fulfill({ json: { clients: [], missing: [] } }),
  );
  await page.route(/admin\/live/, async route => {
    const text = await (await route.fetch()).text();
    const json = JSON.parse(text, (key, x) => {
      if (key !== "bridges") return x;
      const configurations = { equal: 1, ageMs: 0, problem: "", conflicts: [] };
      return x.map(y => ({
        ...y,
        configurations,
        services: { ...y.services, problem: "", ...services },
      }));
    });
    await route.fulfill({ json });
  });
  await page.reload();
}

test(
  "a bridge shows the age of its comparison, and removals can be accepted",
  async page => {
    await ask(path, { name, servers: "http://127.0.0.1:1" }, { method: "POST" });
    // `pretend` only replaces some figures, so each node must have its own first.
    const hasFigures = x => !!x.answer?.bridges.find(y => y.name === name)?.services;
    await becomes(async () => (await ask(path, { node: "all" })).nodes.every(hasFigures), true);
    await open(page, "bridges", "text=Needs attention");
    const comparedAgo = ageMs => ({ comparison: { found: 0, differences: [], ageMs } });
    await pretend(page, comparedAgo(41_000));
    await page.getByText("41 sec ago").waitFor();
    await page.getByText("Nacos can be stopped").waitFor();
    await pretend(page, comparedAgo(3_600_000));
    await page.getByText("Keep Nacos running").waitFor();
    await pretend(page, { doubtfulRemovals: [{ instances: 7 }] });
    await change(page, "Confirm removal…", "Remove instances");
    await page.getByText("Instances removed").waitFor();
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await ask(path, { name }, { method: "DELETE" });
    await becomes(bridge, undefined);
  },
  { expects: /bridges\/clients/ },
);
