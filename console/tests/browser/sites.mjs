/** Joined sites. The node must follow the site of tests/system/console/other_site.py. */
import assert from "node:assert/strict";
import { ask, button, keepPicture, open, plan, test } from "./kit.mjs";

/** @param names those of sites. `here` is this one. */
async function whileEvacuated(names, steps) {
  const send = (method, name) =>
    ask("nacre/admin/sites/evacuation", { name }, { method, headers: plan.credential });
  for (const name of names) await send("POST", name);
  try {
    await steps();
  } finally {
    for (const name of names) await send("DELETE", name);
  }
}

test("page of sites with a mirror", async page => {
  await open(page, "sites", "text=No data from other sites is stale.");
  const row = name => page.getByRole("table", { name }).getByRole("row", { name: /east/ });
  await row("Followed sites").getByText("1 service").waitFor();
  await row("Mirrored groups").getByText("Current").waitFor();
  await keepPicture(page, "sites");
  const scrolling = await page
    .getByRole("table")
    .evaluateAll(all => all.filter(x => x.offsetWidth > x.parentElement.clientWidth).length);
  assert.equal(scrolling, 0, "A long name makes a table too wide.");
});

test("page of a service that only another site has", async page => {
  await open(page, "services/east-only?ns=public", "text=Consumers get 2 instances from east.");
  await page.getByRole("row", { name: /10\.1\.0\.1:8080.*east/ }).waitFor();
  await keepPicture(page, "foreign-service");
});

test("page of a service at an evacuated site", page =>
  whileEvacuated(["here"], async () => {
    await open(
      page,
      "services/east-and-west?ns=public",
      "text=Consumers get 1 instance from east.",
    );
    await page.getByRole("row", { name: /10\.2\.0\.1:8080.*this site is evacuated/ }).waitFor();
    await keepPicture(page, "evacuated-service");
  }));

test("page of the cluster with a warning for each evacuated site", page =>
  whileEvacuated(["here", "east"], async () => {
    await open(page, "cluster", "text=The site east is evacuated");
    await page.getByText("This site is evacuated").waitFor();
    await keepPicture(page, "evacuated-cluster");
  }));

test("page of services with one that only another site has", async page => {
  await open(page, "services?ns=public&text=east-only", "text=2 at other sites");
  await keepPicture(page, "foreign-service-list");
});

test("page of a mirrored configuration", async page => {
  await open(
    page,
    "configurations/SHARED@@shared.yaml?ns=public",
    "text=Change it at the site east",
  );
  await page.locator(".cm-content").getByText("timeout: 3").waitFor();
  assert.equal(await button(page, "Delete…").count(), 0);
  assert.equal(await page.getByRole("link", { name: "site east" }).count(), 0);
  await keepPicture(page, "mirror");
});
