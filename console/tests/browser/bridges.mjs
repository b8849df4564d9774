/** Bridges to Nacos. */
import { ask, becomes, button, changes, change, keepPicture, open, test } from "./kit.mjs";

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
    await open(page, "bridges", "text=Applications can't move yet");
    await page.getByText("127.0.0.1:1 doesn't say who still uses it").waitFor();
    await keepPicture(page, "bridge-unreachable");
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
  { expects: /status 404: GET .*bridges\/verdict/ },
);
