/** Each page and each of its tabs follows a change from outside. A new one needs a row here. */
import assert from "node:assert/strict";
import { withApplications } from "./applications.mjs";
import { ask, becomes, button, open, order, plan, test } from "./kit.mjs";
import {
  addNamespace,
  addUser,
  keyOf,
  nowhere,
  post,
  publish,
  put,
  register,
  remove,
  submit,
  withdraw,
} from "./live-steps.mjs";

const elsewhere = {
  login: "live-first-admin.mjs",
  reference: "it only leads to a document that can't change",
};

const prompt = (promptKey, version) =>
  post("v3/admin/ai/prompt", { promptKey, version, template: `text of ${version}` });

const agent = (name, url) => ({
  agentName: name,
  registrationType: "URL",
  agentCard: JSON.stringify({
    name,
    version: "1.0.0",
    protocolVersion: "0.3.0",
    preferredTransport: "JSONRPC",
    url,
  }),
});

const beat = (serviceName, ip) => post("v3/client/ns/instance", { serviceName, ip, port: 80 });

const ofService = (tab, shows, change, first = name => register(name, 1)) => ({
  place: `services/${tab}?tab=${tab}`,
  first: () => first(tab),
  change: () => change(tab),
  shows,
});

const ofConfig = (tab, shows, change) => ({
  place: `configurations/${tab}.txt?tab=${tab}`,
  first: () => publish(`${tab}.txt`, "first text"),
  change: sees => change(`${tab}.txt`, sees),
  shows,
});

const ofPrompt = (tab, shows, change = name => prompt(name, "2.0.0")) => ({
  place: `ai/${tab}?kind=prompt&tab=${tab}`,
  first: () => prompt(tab, "1.0.0"),
  change: () => change(tab),
  shows,
});

const withBridge = async (name, sees) => {
  await post("nacre/admin/bridges", { name, servers: nowhere });
  await sees().finally(() => remove("nacre/admin/bridges", { name }));
};

/**
 * `first` prepares the nodes. `{}` in `place` stands for its result, which `change` gets too.
 * `prepare` opens a part of the page. `shows` matches the page only after `change`, which can call
 * `sees` to wait for that before it cleans up.
 */
const rows = [
  { place: "", change: () => publish("recent.txt", "x"), shows: /recent\.txt/ },
  { place: "search/sought", change: () => publish("sought.txt", "x"), shows: /sought\.txt/ },
  {
    place: "address/127.0.0.3",
    change: () => register("arrived", 1, { ip: "127.0.0.3" }),
    shows: /arrived/,
  },
  {
    place: "address/127.0.0.1",
    change: () => register("requested", 1),
    shows: /Result\n.*requested/,
  },
  { place: "services", change: () => register("listed", 1), shows: /listed/ },
  ofService("instances", /127\.0\.0\.2:4711/, x => register(x, 4711)),
  ofService("history", /127\.0\.0\.2:4711/, x => register(x, 4711)),
  ofService(
    "trace",
    /127\.0\.0\.4/,
    x => beat(x, "127.0.0.4"),
    x => beat(x, "127.0.0.3"),
  ),
  {
    place: `services/${plan.subscribed}?tab=subscribers`,
    first: () => register(plan.subscribed, 1),
    change: () => order("connect", "basket"),
    shows: /basket/,
  },
  ofService(
    "nodes",
    /\t2\b/,
    x => beat(x, "127.0.0.4"),
    x => beat(x, "127.0.0.3"),
  ),
  ofService("settings", /owner/, serviceName =>
    put("v3/admin/ns/service", { serviceName, protectThreshold: 0.5, metadata: '{"owner":"x"}' }),
  ),
  { place: "configurations", change: () => publish("listed.txt", "x"), shows: /listed\.txt/ },
  ofConfig("content", /second text/, x => publish(x, "second text")),
  ofConfig("clients", /127\.0\.0\.6/, (x, sees) => withApplications(keyOf(x), ["127.0.0.6"], sees)),
  ofConfig("gray", /127\.0\.0\.7/, x =>
    post(
      "v3/console/cs/config",
      { ...keyOf(x), content: "gray" },
      { headers: { betaIps: "127.0.0.7" } },
    ),
  ),
  ofConfig("history", /second text/, x => publish(x, "second text")),
  {
    place: "configurations/~new?dataId=taken.txt",
    change: () => publish("taken.txt", "x"),
    shows: /already exists/,
  },
  {
    place: "compare?to=left",
    first: () => addNamespace("left"),
    change: () => publish("compared.txt", "x", "left"),
    shows: /compared\.txt/,
  },
  {
    place: "compare?to=right&config=keys.txt",
    first: () => addNamespace("right").then(() => publish("keys.txt", "first text")),
    change: () => publish("keys.txt", "other text", "right"),
    shows: /other text/,
  },
  {
    place: "drafts?ns=reviewed&tab=open",
    first: () => submit("first.txt"),
    change: () => submit("open.txt"),
    shows: /open\.txt/,
  },
  {
    place: "drafts?ns=reviewed&tab=closed",
    first: () => submit("closed.txt"),
    change: (_, id) => withdraw(id),
    shows: /closed\.txt/,
  },
  {
    place: "drafts/{}?ns=reviewed",
    first: () => submit("one.txt"),
    change: (_, id) => withdraw(id),
    shows: /Withdrawn by carol/,
  },
  { place: "ai", change: () => prompt("greeting", "1.0.0"), shows: /greeting/ },
  {
    place: "ai?about=agent",
    first: () => post("v3/console/ai/a2a", agent("planner", "http://127.0.0.1:1/first")),
    prepare: async page => {
      await button(page.getByRole("row", { name: "planner" }), "Details").click();
      await page.getByText("/first").waitFor();
    },
    change: () => put("v3/console/ai/a2a", agent("planner", "http://127.0.0.1:1/second")),
    shows: /\/second/,
  },
  ofPrompt("content", /text of 2\.0\.0/),
  ofPrompt("versions", /2\.0\.0/),
  ofPrompt("labels", /stable/, promptKey =>
    put("v3/admin/ai/prompt/labels", { promptKey, labels: '{"stable":"1.0.0"}' }),
  ),
  {
    place: "ai/notes?kind=skill",
    first: () => order("upload", "before"),
    change: () => order("upload", "afterwards"),
    shows: /afterwards/,
  },
  { place: "namespaces", change: () => addNamespace("created"), shows: /created/ },
  { place: "users?tab=users", change: () => addUser("dave", "public"), shows: /dave/ },
  { place: "users?tab=roles", change: () => addUser("erin", "public"), shows: /erin/ },
  {
    place: "users?tab=callers",
    change: () =>
      fetch(`http://${plan.nodes[1]}/nacos/v1/cs/configs?dataId=wanted.txt&group=DEFAULT_GROUP`),
    shows: /wanted\.txt/,
  },
  {
    place: "audit",
    change: () => publish("audited.txt", "x"),
    shows: /Result.*\n.*\n.*audited\.txt/,
  },
  { place: "clients", change: () => order("connect", "checkout"), shows: /checkout/ },
  { place: "bridges", change: sees => withBridge("moving", sees), shows: /moving/ },
  {
    place: "actors?tab=tree",
    change: sees => withBridge("branch", sees),
    shows: /1 links? to Nacos/,
  },
  { place: "actors?tab=list&text=named", change: () => register("named", 1), shows: /named/ },
  {
    place: "actors?tab=messages&text=site",
    change: () => post("nacre/admin/sites", { name: "west", servers: nowhere }),
    shows: /Share of time/,
  },
  {
    place: "sites",
    change: () => post("nacre/admin/sites", { name: "east", servers: nowhere }),
    shows: /east/,
  },
  {
    place: `node/${plan.nodes[1]}`,
    change: () => ask("v3/admin/ns/ops/switches"),
    shows: /ops\/switches/,
  },
  // The last one, because the node stays down.
  { place: "cluster", change: () => order("kill", 2), shows: /1 of 3 nodes is down/ },
];

/** A page, whether it shows one item, and its tab. */
function viewOf(place) {
  const url = new URL(place.replace(/^#\//, ""), "http://console.test");
  const [, page, name] = url.pathname.split("/");
  return { page, view: `${page}${name ? "/…" : ""} ${url.searchParams.get("tab") ?? ""}` };
}

const textOf = page =>
  page.locator("main").evaluate(main => {
    const editors = [...main.querySelectorAll("*")].map(x => x.shadowRoot?.textContent ?? "");
    return main.innerText + editors.join("");
  });

/** Returns once the page has all its parts, so that a late first read can't pass for an update. */
async function openCompletely(page, place, prepare) {
  let lastAt = Date.now();
  const reading = new Set();
  const end = x => reading.delete(x) && (lastAt = Date.now());
  page.on("request", x => /revision=/.test(x.url()) || reading.add(x));
  page.on("requestfinished", end).on("requestfailed", end);
  await open(page, place);
  await prepare?.(page);
  await becomes(() => reading.size === 0 && Date.now() - lastAt > 700, true);
}

test("live: each page has a row", () => {
  const covered = [...rows.map(x => viewOf(x.place).page), ...Object.keys(elsewhere)];
  assert.deepEqual([...new Set(covered)].sort(), [...plan.pages].sort());
});

for (const { place, first, prepare, change, shows } of rows)
  test(
    `live: page ${place || "overview"}`,
    async page => {
      const made = await first?.();
      await openCompletely(page, place.replace("{}", made), prepare);
      assert.doesNotMatch(await textOf(page), shows);
      const tabs = await page.locator("main .tabs a").evaluateAll(x => x.map(y => y.hash));
      const views = rows.map(x => viewOf(x.place).view);
      // The link to the first tab may not name it.
      const isCovered = (x, i) => views.includes(viewOf(x).view) || (i === 0 && !/tab=/.test(x));
      assert.deepEqual(
        tabs.filter((x, i) => !isCovered(x, i)),
        [],
        "tabs without a row",
      );
      const sees = () =>
        becomes(() => textOf(page).then(x => shows.test(x) || `no ${shows} in: ${x}`), true);
      let seen;
      await change(() => (seen = sees()), made);
      await (seen ?? sees());
    },
    { expects: /bridges\/(verdict|clients)/ },
  );
