/** The console behind nginx over plain HTTP: see tests/system/peers/with_nginx.py. */
import assert from "node:assert/strict";
import { append, content } from "./config-steps.mjs";
import { becomes, button, change, logIn, open, plan, test } from "./kit.mjs";
import { awkwardConfigs, production } from "./sample.mjs";

test(
  "the guide's example allows a login and a publish of 2 MB",
  async page => {
    const { group, dataId } = awkwardConfigs.large;
    const read = content(dataId, production.id, group);
    const before = await read();
    assert.ok(before.length >= 2_000_000);
    await open(page, `configurations/${group}@@${dataId}?ns=${production.id}`);
    await logIn(page, plan.admin);
    await append(page, "through=nginx");
    await change(page, "Publish…", "Publish");
    await becomes(async () => (await read()) === `${before}through=nginx`, true);
    await page.locator(".terminal").getByRole("button").first().click();
    await page.getByText("Copied").waitFor();
  },
  { user: "", address: plan.documented },
);

test(
  "a login through a proxy that drops the Host header says so",
  async page => {
    await open(page, "");
    await logIn(page, plan.admin);
    await page.getByText("A proxy must pass on the Host header").waitFor();
    await button(page, "Log in").waitFor();
  },
  { user: "", address: plan.withoutHost, expects: /status 403/ },
);
