/** Opens pages as a user does, and notices what a user or the browser would complain about. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual, stripVTControlCharacters } from "node:util";
import { chromium } from "playwright-core";

/** The nodes and users that the caller has prepared: see tests/system/console/. */
export const plan = JSON.parse(process.env.CONSOLE_PLAN);

/** Nothing takes this long, not even on a machine that does many other things. */
const timeoutMs = Number(process.env.BROWSER_TIMEOUT_MS ?? 120_000);

const browser = await chromium.launch({
  executablePath: plan.chromium,
  timeout: timeoutMs,
  args: [
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    "--disable-gpu",
    "--host-resolver-rules=MAP console.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  ],
});

// --- nodes ---

const tokens = new Map(Object.entries(plan.tokens ?? {}));

export async function tokenOf(user) {
  if (!user) return "";
  if (!tokens.has(user)) {
    const form = new URLSearchParams({ username: user, password: plan.passwords[user] });
    const path = `http://${plan.nodes[0]}/nacos/v3/auth/user/login`;
    const answer = await (await fetch(path, { method: "POST", body: form })).json();
    tokens.set(user, answer.accessToken);
  }
  return tokens.get(user);
}

/** Sends a request as the administrator, to another node than the one whose pages are open. */
export async function ask(path, fields = {}, { method = "GET", node = 1, headers } = {}) {
  const query = new URLSearchParams(fields);
  const address = `http://${plan.nodes[node] ?? plan.nodes[0]}/nacos/${path}`;
  const hasForm = method === "POST" || method === "PUT";
  const answer = await fetch(hasForm ? address : `${address}?${query}`, {
    method,
    headers: { Authorization: `Bearer ${await tokenOf(plan.admin)}`, ...headers },
    ...(hasForm && { body: query }),
  });
  const value = await answer.json();
  // Nacos has a code of its own for services that don't exist.
  if (answer.status === 404 || value.code === 21008) return undefined;
  assert.ok(answer.ok, `${method} ${path} ${query}: ${JSON.stringify(value)}`);
  return value;
}

/** Waits until `read` returns `wanted`: nodes receive the changes of others a moment later. */
export async function becomes(read, wanted) {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    const seen = await read();
    if (isDeepStrictEqual(seen, wanted)) return;
    if (Date.now() > deadline) assert.deepStrictEqual(seen, wanted);
    await sleep(100);
  }
}

const replies = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** Asks the caller to `kill`, `start`, `freeze` or `thaw` a node, or to run `password` there. */
export async function order(deed, node) {
  console.log(`order ${deed} ${node}`);
  await replies.next();
}

// --- pages ---

/** What went wrong on the pages of a context. */
function watch(context, node) {
  const complaints = [];
  context.on("console", x => {
    // Refused requests are in the list already, with their addresses.
    if (/error|warning/.test(x.type()) && !x.text().startsWith("Failed to load resource"))
      complaints.push(`${x.type()} on the console: ${x.text()}`);
  });
  context.on("weberror", x => complaints.push(`exception: ${x.error().stack}`));
  context.on("dialog", x => {
    if (x.type() === "beforeunload") return void x.accept();
    complaints.push(`a script has opened a dialog: ${x.message()}`);
    void x.dismiss();
  });
  context.on("request", x => {
    if (!/^(data|blob):/.test(x.url()) && new URL(x.url()).host !== node)
      complaints.push(`request to another host: ${x.url()}`);
  });
  context.on("requestfailed", x => {
    // Pages stop waiting for changes that nobody looks at any more.
    if (x.failure()?.errorText !== "net::ERR_ABORTED")
      complaints.push(`failed request: ${x.url()} ${x.failure()?.errorText}`);
  });
  context.on("response", x => {
    if (x.status() >= 400)
      complaints.push(`status ${x.status()}: ${x.request().method()} ${x.url()}`);
  });
  return complaints;
}

/** Shows the files of a folder instead of those that the program contains. */
async function replaceFiles(context) {
  const fileOf = url => join(plan.console, new URL(url).pathname.split("/").at(-1) || "index.html");
  await context.route(
    url => /^\/(nacos|registry)\/[^/]*$/.test(url.pathname) && existsSync(fileOf(url)),
    async route => {
      const file = fileOf(route.request().url());
      // The headers of the page forbid many things.
      const isPage = file.endsWith(".html");
      const body = readFileSync(file, "utf8")
        .replaceAll("%BASE%", "")
        .replace("%AUTHENTICATION%", plan.admin ? "on" : "off");
      await route.fulfill(isPage ? { response: await route.fetch(), body } : { path: file });
    },
  );
}

/**
 * Opens the console of a node.
 * @param user empty: without a login
 * @param hasOwnClock the test moves the time of the page, with `page.clock`
 */
export async function arrive({
  user = plan.admin,
  node = 0,
  theme = "light",
  language = "en-GB",
  width = 1366,
  address = `http://${plan.nodes[node]}/nacos/`,
  hasOwnClock = false,
} = {}) {
  const context = await browser.newContext({
    viewport: { width, height: 900 },
    colorScheme: theme,
    locale: language,
  });
  context.setDefaultTimeout(timeoutMs);
  if (plan.console) await replaceFiles(context);
  const complaints = watch(context, new URL(address).host);
  const token = await tokenOf(user);
  await context.addInitScript(x => {
    // The empty page before the first one has no storage.
    if (location.host && x && !localStorage.length) localStorage.setItem("nacre-token", x);
  }, token);
  if (hasOwnClock) await context.clock.install();
  else
    await context.addInitScript(() => {
      // On a slow machine, requests must not time out, and a message must stay until it is used.
      const { setTimeout } = window;
      window.setTimeout = (f, ms, ...more) => setTimeout(f, ms > 10_000 ? 100 * ms : ms, ...more);
    });
  const page = await context.newPage();
  page.address = address;

  return { context, page, complaints };
}

/** Opens a page, such as `services/orders?ns=public`. `content` selects what it shows at last. */
export async function open(page, place, content = "h1") {
  await page.goto(`${page.address}#/${place}`);
  await page.locator("main").locator(content).filter({ visible: true }).first().waitFor();
}

let reloads = 0;

/**
 * Reloads the page with all changes so far. The node shares each answer between pages for a moment,
 * so this gives the parts of the page names that no earlier read has had.
 */
export async function reloadCurrent(page) {
  const caughtUp = { serviceName: "any", consistency: "linearizable" };
  await ask("v1/ns/instance/list", caughtUp, { node: 0 });
  const mark = `reload=${++reloads}`;
  await page.route(/admin\/live/, route => {
    const url = new URL(route.request().url());
    const parts = url.searchParams.getAll("part");
    url.searchParams.delete("part");
    for (const x of parts)
      url.searchParams.append("part", x + (x.includes("?") ? "&" : "?") + mark);
    return route.continue({ url: url.href });
  });
  await page.reload();
}

/** Lets `edit` change each part of the page that contains `path` before the page gets it. */
export const rewrite = (page, path, edit) =>
  page.route(/admin\/live/, async route => {
    const query = new URL(route.request().url()).searchParams;
    if (query.has("revision")) return; // nothing changes later
    const json = await route
      .fetch()
      .then(x => x.json())
      .catch(() => undefined);
    if (!json) return; // the test has closed its page
    query.getAll("part").forEach((x, i) => x.includes(path) && edit(json.parts[i].answer));
    await route.fulfill({ json });
  });

/** Saves a picture if the test runs with `--screenshots`. */
export async function keepPicture(page, name) {
  if (plan.pictures) await page.screenshot({ path: join(plan.pictures, `${name}.png`) });
}

export const button = (place, name) => place.getByRole("button", { name, exact: true }).first();

/**
 * Presses the button `name`, fills in the dialog that it opens, and confirms it.
 * @param fields values by the start of their label. `true` chooses a radio button, `{ option }` one of a list.
 * @param place the part of the page that has the button
 */
export async function change(page, name, confirm, fields = {}, place = page.locator("main")) {
  await button(place, name).click();
  const dialog = page.getByRole("dialog");
  for (const [label, value] of Object.entries(fields))
    if (value === true) await dialog.getByRole("radio", { name: label, exact: true }).check();
    else if (value.option) await dialog.getByLabel(label).selectOption({ label: value.option });
    else await dialog.getByLabel(new RegExp(`^${label}`)).fill(value);
  await button(dialog, confirm).click();
  await dialog.waitFor({ state: "detached" });
}

export async function logIn(page, user, password = plan.passwords[user]) {
  await page.getByLabel("Username").fill(user);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await button(page, "Log in").click();
}

/** Checks that `steps` change what another node returns, and that "Undo" restores it. */
export async function changes(page, read, steps, wanted) {
  const before = await read();
  await steps();
  await becomes(read, wanted);
  await button(page, "Undo").click();
  await becomes(read, before);
}

// --- tests ---

const tests = [];

/**
 * A test that starts with a new page.
 * @param options those of `arrive`. `expects` matches complaints that belong to the test.
 */
export function test(name, steps, { expects, ...options } = {}) {
  tests.push({ name, steps, expects, options });
}

/** A test that leaves nothing behind. The next one reloads its page, since new ones are slow. */
export function visit(name, steps, options = {}) {
  tests.push({ name, steps, options, isVisit: true });
}

/** The page of the last visit, and its options. */
let visitor = {};

async function arriveFor({ options, isVisit }) {
  const key = isVisit && JSON.stringify(options);
  if (key && visitor.key === key) return visitor;
  await visitor.context?.close();
  visitor = {};
  const arrived = await arrive(options);
  if (isVisit) visitor = { key, ...arrived };
  return arrived;
}

async function run(x) {
  const start = Date.now();
  const { context, page, complaints } = await arriveFor(x);
  const failures = [];
  try {
    await x.steps(page);
  } catch (failed) {
    failures.push(failed.stack);
  }
  failures.push(...complaints.splice(0).filter(y => !x.expects?.test(y)));
  const seconds = ((Date.now() - start) / 1000).toFixed(1);
  console.log(failures.length > 0 ? "failed" : "passed", `${x.name}, ${seconds} s`);
  if (failures.length > 0) {
    const picture = join(plan.failures, `${x.name.replace(/\W+/g, "-")}.png`);
    await page.screenshot({ path: picture, fullPage: true }).catch(() => undefined);
    // A page that is drawn again and again repeats its mistakes.
    const different = [...new Set(failures)].slice(0, 10);
    console.log(stripVTControlCharacters([...different, `picture: ${picture}`].join("\n")));
  }
  if (x.isVisit) await page.goto("about:blank");
  else await context.close();
  return failures.length === 0;
}

/** Runs the tests whose names contain one of the texts, or all of them. */
export async function runAll(texts) {
  const chosen = tests.filter(x => texts.length === 0 || texts.some(y => x.name.includes(y)));
  let failed = 0;
  for (const x of chosen) if (!(await run(x))) ++failed;
  await browser.close();
  console.log(`${chosen.length - failed} passed, ${failed} failed`);
  process.exit(failed ? 1 : 0);
}
